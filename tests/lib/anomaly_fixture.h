/* SPDX-License-Identifier: Apache-2.0 */
/* The enhanced orchestrator with policies that each test writes itself, and questions about all its
 * notes. For one program file each. */
#ifndef MUSTER_TESTS_LIB_ANOMALY_FIXTURE_H
#define MUSTER_TESTS_LIB_ANOMALY_FIXTURE_H

#include "core/records/ledger.h"
#include "tests/lib/enhanced_fixture.h"

#define T(n)        (LATER + S(n))
#define NEVER_TRUE  "not always"
#define NO_LIMITS   "limits actions 0 safe_mode 0"
#define NOTHING_RAN "ended 0 open 0 storm 0 0 " NO_LIMITS

enum { LAUNCH, DEPLOYMENT, NOMINAL_OPS, PAYLOAD_OPS, SAFE_MODE };

/* Severities, in ppm, of each class; and confidences above and below both minimums. */
enum { LOW = 100000, MEDIUM = 500000, HIGH = 750000, CRITICAL = 950000 };
enum { SURE = 900000, UNSURE = 200000 };

/* ---- configs ---- */

static inline void remove_policies(void)
{
    memset(enhanced.policy, 0, sizeof enhanced.policy);
    memset(enhanced.step, 0, sizeof enhanced.step);
    enhanced.policy_count = enhanced.step_count = 0;
}

/* The only policy is that of power_fault, from a severity of 0.7. The test adds its steps. */
static inline int with_one_policy(void **state)
{
    set_up(state);
    remove_policies();
    add_policy("power_fault", 700000);
    return 0;
}

/* Begin a life in which the phases decide. */
static inline void start_in(uint32_t phase)
{
    enhanced.phases_decide = true;
    enhanced.phases.initial = phase;
    start();
}

/* Begin a life whose disk has not answered yet. */
static inline void start_unread(const struct muster_place *where)
{
    memset(e, 0, table->size(&config, where));
    table->init(e, &config, where, BASE);
}

/* A rule of a phase that answers with an action of its own. */
static inline void add_rule(uint32_t phase, const char *condition, uint32_t action)
{
    struct muster_phase_rule *rule = &enhanced.phases.rule[enhanced.phases.rule_count++];
    struct muster_condition_names known = {{action_names, ACTIONS}, &enhanced.types, true};
    struct muster_condition_error error;
    rule->phase = phase;
    rule->response = (struct muster_response){MUSTER_DECISION_CONTROLLED_ACTION, action, false};
    assert_int_equal(muster_condition_compile(muster_text_bytes(condition), &known,
                                              &rule->condition, &error),
                     0);
}

/* ---- inputs ---- */

static inline void report_of(muster_time now, const char *type, uint32_t severity_ppm,
                             uint32_t confidence_ppm, const struct muster_authority *a)
{
    char text[128];
    snprintf(text, sizeof text, "type=%s severity_ppm=%u confidence_ppm=%u", type, severity_ppm,
             confidence_ppm);
    event_as(now, MUSTER_VERB_ANOMALY, text, a);
}

static inline void power_fault(muster_time now, uint32_t severity_ppm)
{
    report_of(now, "power_fault", severity_ppm, SURE, &leader);
}

static inline void power_fault_persists(muster_time now, uint32_t severity_ppm,
                                        uint32_t confidence_ppm)
{
    char text[128];
    snprintf(text, sizeof text, "type=power_fault severity_ppm=%u confidence_ppm=%u stands=yes",
             severity_ppm, confidence_ppm);
    report(now, text);
}

static inline void advance_as(muster_time now, const struct muster_authority *a)
{
    struct muster_turn t = turn(now, a);
    table->advance(e, &t);
}

/* End the run of an action for this member. */
static inline void finish(muster_time now, uint32_t action, enum muster_result result)
{
    uint64_t intent = muster_intents_runs(&e->base.intents, action, 0);
    assert_int_not_equal(intent, 0);
    ends(now, intent, result);
}

static inline void succeeds(muster_time now, uint32_t action)
{
    finish(now, action, MUSTER_RESULT_SUCCESS);
}

static inline void fails(muster_time now, uint32_t action)
{
    finish(now, action, MUSTER_RESULT_FAILED);
}

static inline void inherit(muster_time now, const char *ledger)
{
    struct muster_turn t = turn(now, &leader);
    table->inherit(e, &t, muster_text_bytes(ledger), 0);
    table->advance(e, &t);
}

/* The last leader has ended the action at T(0), and it cools down until T(seconds). */
static inline void cool_down(uint32_t action, uint32_t seconds)
{
    char ledger[128];
    config.recovery.action[action].cooldown = S(seconds);
    snprintf(ledger, sizeof ledger, "ended 1 %s 0 open 0 storm 0 0 " NO_LIMITS,
             action_names[action]);
    inherit(T(0), ledger);
}

/* The text of the next version of the ledger; empty: none is due. */
static inline const char *next_ledger(muster_time now)
{
    static char room[MUSTER_LEDGER_MAX + 1];
    struct muster_text t = muster_text_in(room, sizeof room);
    return table->account(e, now, &t) ? room : "";
}

/* ---- what was put out ---- */

static inline uint32_t count_notes(uint16_t which)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < out.count; i++)
        count += out.at[i].kind == MUSTER_OUT_NOTE && out.at[i].note == which;
    return count;
}

static inline const char *text_of(const struct muster_effect *n)
{
    static char room[1024];
    assert_non_null(n);
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add_bytes(&t, n->data);
    return room;
}

/* The last note of this kind has these three integers. */
static inline void assert_note(uint16_t which, uint64_t first, uint64_t second, uint64_t third)
{
    const struct muster_effect *n = note(which);
    assert_non_null(n);
    assert_int_equal(n->arg[0], first);
    assert_int_equal(n->arg[1], second);
    assert_int_equal(n->arg[2], third);
}

/* Whether the action was noted as condition_not_met, and as cleared by this remedy. */
static inline bool is_refused(uint32_t action, const char *remedy)
{
    for (uint32_t i = 0; i < out.count; i++) {
        const struct muster_effect *n = &out.at[i];
        if (n->kind == MUSTER_OUT_NOTE && n->note == MUSTER_NOTE_ACTION_SKIPPED &&
            n->arg[0] == MUSTER_RESULT_CONDITION_NOT_MET && n->arg[1] == action)
            return strcmp(strstr(text_of(n), "cleared by ") + strlen("cleared by "), remedy) == 0;
    }
    return false;
}

/* No action has started, and none was noted as skipped. */
static inline void assert_quiet(void)
{
    assert_int_equal(started(), ACTIONS);
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_SKIPPED), 0);
}

static inline void assert_begins(const char *text, const char *beginning)
{
    if (strncmp(text, beginning, strlen(beginning)) != 0)
        fail_msg("'%s' does not begin with '%s'", text, beginning);
}

#endif
