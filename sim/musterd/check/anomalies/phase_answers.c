/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action that begins for an anomaly is what the present phase answers it with. */
#include "core/base/text.h"
#include "sim/musterd/check/orders.h"

/* The reports of one type. A phase answers a report when it comes, and a new phase is asked about
 * the newest one. */
struct report {
    char type[MUSTER_NAME_MAX + 1]; /* empty: a free place */
    muster_time at;
    uint8_t newest;                    /* a bit for its level of severity; 0: not known */
    uint8_t levels[MUSTER_PHASES_MAX]; /* by phase: all that were told in it */
};

struct process {
    uint32_t phase; /* MUSTER_PHASES_MAX: not known, after a restart */
    struct report report[MUSTER_CHECK_ANOMALIES];
    RING(uint64_t, MUSTER_RUNS_MAX) begun; /* intents: prepared and started are one */
};

static bool phases_decide(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) &&
           muster_check_config_of(w, process)->enhanced->phases_decide;
}

static void init(void *self, const struct muster_world *w)
{
    for (uint32_t i = 0; muster_to_enhanced(w, MUSTER_NOBODY) && i < muster_world_places(w); i++)
        ((struct process *)muster_state_of(w, i))->phase =
            muster_check_config(w)->enhanced->phases.initial;
}

HANDLER_DOES(on_restart, struct process, p, *p = (struct process){.phase = MUSTER_PHASES_MAX})

/* ---- reports ---- */

/* Its place, or that of the one told of longest ago. */
static struct report *place_of(struct process *p, struct muster_bytes type)
{
    struct report *place = &p->report[0];
    for (uint32_t i = 0; i < MUSTER_CHECK_ANOMALIES; i++) {
        if (muster_text_equal(type, p->report[i].type))
            return &p->report[i];
        place = p->report[i].at < place->at ? &p->report[i] : place;
    }
    bool crowded_out = place->type[0] != 0; /* perhaps this one, too, and not by its process */
    *place = (struct report){.at = 0};
    memset(place->levels, crowded_out ? UINT8_MAX : 0, sizeof place->levels);
    memcpy(place->type, type.at, type.size);
    return place;
}

HANDLER(on_command, struct process, p)
{
    if (r->in_command.verb != MUSTER_VERB_ANOMALY)
        return;
    const struct muster_check_report told = muster_check_read_report(r->data);
    struct report *report = place_of(p, told.type);
    report->at = r->time;
    report->newest = told.severity_ppm == MUSTER_FACT_UNKNOWN
                         ? 0
                         : (uint8_t)(1 << muster_level_of(told.severity_ppm));
    if (p->phase < MUSTER_PHASES_MAX) /* else the next one is asked about the newest */
        report->levels[p->phase] |= report->newest;
}

HANDLER(on_phase, struct process, p)
{
    p->phase = (uint32_t)r->phase.phase;
    for (uint32_t i = 0; i < MUSTER_CHECK_ANOMALIES && p->phase < MUSTER_PHASES_MAX; i++)
        p->report[i].levels[p->phase] |= p->report[i].newest;
}

/* ---- answers ---- */

/* Rules of a phase may make its answer stronger, by facts that only a member knows. */
static bool has_rules(const struct muster_phase_config *c, uint32_t phase)
{
    for (uint32_t i = 0; i < c->rule_count; i++)
        if (c->rule[i].phase == phase)
            return true;
    return false;
}

/* An answer of a phase is its own action, or what the anomaly's policy says. A weaker one is taken
 * where confidence is low or a list forbids the action. */
static bool answers_with(const struct muster_phase_config *c, uint32_t phase, uint32_t level,
                         uint32_t action)
{
    enum muster_decision most = c->phase[phase].decision[level];
    for (uint32_t i = 0; i < level && most == MUSTER_DECISION_ESCALATE_SAFE_MODE; i++)
        if (c->phase[phase].decision[i] == MUSTER_DECISION_CONTROLLED_ACTION)
            return true;
    for (uint32_t i = 0; i <= most; i++)
        if (c->action_of[i] == action)
            return true;
    return most == MUSTER_DECISION_CONTROLLED_ACTION;
}

static bool may_answer(const struct muster_phase_config *c, uint32_t phase,
                       const struct report *report, uint32_t action)
{
    uint32_t levels = report->newest | report->levels[phase];
    for (uint32_t i = 0; i < MUSTER_LEVEL_COUNT; i++)
        if ((levels >> i & 1) != 0 && answers_with(c, phase, i, action))
            return true;
    return false;
}

HANDLER(on_begun, struct process, p)
{
    const struct muster_phase_config *c = &config_of(w, r)->enhanced->phases;
    uint64_t intent = r->action_started.intent; /* of action_prepared, too */
    uint32_t action = (uint32_t)r->action_started.action;
    for (uint64_t i = 0; i < RING_KEPT(&p->begun); i++)
        if (p->begun.at[i] == intent)
            return;
    *RING_ADD(&p->begun) = intent;
    if (p->phase >= c->phase_count || has_rules(c, p->phase))
        return;
    for (uint32_t i = 0; i < MUSTER_CHECK_ANOMALIES; i++) {
        const struct report *report = &p->report[i];
        if (report->newest == 0 || !muster_check_answers(w, r, report->type))
            continue;
        JUDGE(w, r, may_answer(c, p->phase, report, action),
              "began %s for %s (intent " U64 ") in %s, which answers such a fault otherwise",
              muster_check_config(w)->recovery.action[action].name, report->type, intent,
              c->phase[p->phase].name);
    }
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},      {NOTE(PHASE), on_phase},
    {NOTE(ACTION_PREPARED), on_begun}, {NOTE(ACTION_STARTED), on_begun},
    {EVENT(RESTART), on_restart},      {0},
};

const struct muster_property muster_check_phase_answers = {
    .name = "phase_answers",
    .rule = "an action started for an anomaly is the current phase's response to that fault",
    .explain =
        "The same fault may call for safe mode at launch but only a log entry during payload "
        "work. If the phase changes during a chain or while a response is queued, the new phase "
        "decides the remaining steps. Checked against the process's reported phase and the "
        "severity it received, in phases without escalation rules; phase_restrictions_kept checks "
        "that the phase is obeyed. A violation means that a chain outlived its phase.",
    .by_default = true,
    .applies = phases_decide,
    .per_process = sizeof(struct process),
    .init = init,
    .on = on,
};
