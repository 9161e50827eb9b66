/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a step of a chain is taken if its condition is true, and passed over if it is false. */
#include "core/base/text.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

/* An anomaly at one member: its reports, and its failed actions. Times are lease clock. */
struct anomaly {
    char type[MUSTER_NAME_MAX + 1];
    muster_time first_told, last_told;
    uint32_t severity_ppm, confidence_ppm, recurrence;
    uint32_t worst_ppm; /* the highest severity since first_told */
    uint32_t failures;  /* in a row, at most */
    /* Bit i: the last run of action i has failed. Of some ends that is not known. */
    uint64_t failed, may_have_failed;
    bool is_over;       /* its source has withdrawn it, as a stale health file does */
    bool phase_answers; /* a phase has chosen an action itself, which is no step */
};

struct run {
    uint64_t intent; /* 0: a free place */
    uint64_t action;
    uint32_t anomaly;
    muster_time began;
};

struct process {
    struct anomaly anomaly[MUSTER_CHECK_ANOMALIES];
    uint32_t count;
    bool is_crowded; /* it was told of more types than this property can follow */
    struct run run[MUSTER_RUNS_MAX];
};

static struct anomaly *find_anomaly(struct process *p, struct muster_bytes type)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (muster_text_equal(type, p->anomaly[i].type))
            return &p->anomaly[i];
    return NULL;
}

/* The run of an intent, or with 0 a free place; null: there is none. */
static struct run *find_run(struct process *p, uint64_t intent)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (p->run[i].intent == intent)
            return &p->run[i];
    return NULL;
}

/* A member that forgets anomalies evaluates its conditions without them. */
static bool may_have_forgotten(const struct process *p)
{
    return p->count > MUSTER_ANOMALIES_MAX;
}

static bool is_active(const struct muster_enhanced_config *e, const struct anomaly *x,
                      muster_time now)
{
    return !x->is_over && now < muster_time_add(x->last_told, e->active_for);
}

/* ---- reports ---- */

HANDLER(on_command, struct process, p)
{
    if (r->in_command.verb == MUSTER_VERB_ANOMALY_OVER) {
        struct anomaly *over = find_anomaly(p, muster_check_read_report(r->data).type);
        if (over)
            over->is_over = true;
    }
    if (r->in_command.verb != MUSTER_VERB_ANOMALY)
        return;
    const struct muster_check_report report = muster_check_read_report(r->data);
    const muster_time now = clock_of(w, r);
    struct anomaly *x = find_anomaly(p, report.type);
    p->is_crowded |= !x && p->count == MUSTER_CHECK_ANOMALIES;
    if (p->is_crowded)
        return;
    if (!x || !is_active(config_of(w, r)->enhanced, x, now)) {
        x = x ? x : &p->anomaly[p->count++];
        *x = (struct anomaly){.first_told = now};
        memcpy(x->type, report.type.at, report.type.size);
    }
    x->last_told = now;
    x->severity_ppm = report.severity_ppm;
    x->confidence_ppm = report.confidence_ppm;
    if (report.severity_ppm != MUSTER_FACT_UNKNOWN && report.severity_ppm > x->worst_ppm)
        x->worst_ppm = report.severity_ppm;
}

/* The count of recurrences is the member's own: recurrence_counted judges it. */
HANDLER(on_decided, struct process, p)
{
    struct muster_bytes rest = r->data, type = muster_text_token(&rest);
    if (type.size > 0 && (type.at[type.size - 1] == ':' || type.at[type.size - 1] == ','))
        type.size--;
    struct anomaly *x = find_anomaly(p, type);
    if (!x)
        return;
    x->recurrence = (uint32_t)r->anomaly.recurrence;
    x->phase_answers |= config_of(w, r)->enhanced->phases_decide &&
                        !muster_check_contains(rest, ": left to its policy");
}

/* ---- conditions ---- */

static struct muster_condition_facts facts_of(const struct muster_enhanced_config *e,
                                              const struct process *p, const struct anomaly *x,
                                              muster_time now)
{
    struct muster_condition_facts facts = {.duration = muster_time_since(now, x->first_told),
                                           .severity_ppm = x->severity_ppm,
                                           .confidence_ppm = x->confidence_ppm,
                                           .recurrence_count = x->recurrence};
    for (uint32_t i = 0; i < p->count; i++) {
        if (!is_active(e, &p->anomaly[i], now))
            continue;
        uint32_t type = muster_anomaly_type_find(&e->types, muster_text_bytes(p->anomaly[i].type));
        facts.active |= type == MUSTER_NAME_NONE ? 0 : UINT64_C(1) << type;
        facts.simultaneous_faults++;
    }
    return facts;
}

/* Whether a condition can have this value, whichever way the doubtful ends count. */
static bool may_be(bool value, const struct muster_condition *condition, const struct anomaly *x,
                   struct muster_condition_facts facts)
{
    const uint64_t doubtful = x->may_have_failed & ~x->failed;
    for (uint64_t some = doubtful;; some = (some - 1) & doubtful) {
        facts.failed = x->failed | some;
        if (muster_condition_holds(condition, &facts) == value)
            return true;
        if (some == 0)
            return false;
    }
}

/* Whether the policy has a step with this action whose condition can have this value now. */
static bool has_step(const struct muster_enhanced_config *e, const struct process *p,
                     const struct anomaly *x, uint64_t action, bool value, muster_time now)
{
    const struct muster_chain_policy *policy = muster_check_policy(e, x->type);
    struct muster_condition_facts facts = facts_of(e, p, x, now);
    for (uint32_t i = 0; policy && i < policy->count; i++) {
        const struct muster_policy_step *step = &e->step[policy->first + i];
        bool begins = i > 0 || x->worst_ppm >= policy->severity_threshold_ppm;
        facts.step = i + 1;
        if (step->action == action && begins && may_be(value, &step->condition, x, facts))
            return true;
    }
    return false;
}

/* Whether failures in a row can have led to this action, whatever its condition says. */
static bool may_escalate(const struct muster_enhanced_config *e, const struct anomaly *x,
                         uint64_t action)
{
    const struct muster_chain_policy *policy = muster_check_policy(e, x->type);
    if (!policy || !e->auto_escalate || x->failures == 0 ||
        x->failures < e->escalation_failure_threshold)
        return false;
    for (uint32_t i = 1; i < policy->count; i++)
        if (e->step[policy->first + i].action == action)
            return true;
    return false;
}

/* ---- steps ---- */

static void judge_step(struct muster_world *w, const struct muster_record *r,
                       const struct process *p, struct anomaly *x)
{
    const struct muster_config *c = config_of(w, r);
    const uint64_t action = r->action_started.action;
    const char *name = c->recovery.action[action].name;
    const muster_time now = clock_of(w, r);
    JUDGE(w, r, is_active(c->enhanced, x, now), "begins %s for %s, which is over", name, x->type);
    if (may_have_forgotten(p) || x->phase_answers || has_step(c->enhanced, p, x, action, true, now))
        return;
    JUDGE(w, r, may_escalate(c->enhanced, x, action),
          "begins %s for %s, though no step of its policy calls for it now", name, x->type);
    x->failures = 0;
}

/* The condition counts when a step is decided, but the anomaly must last until its start. */
HANDLER(on_begun, struct process, p)
{
    const struct muster_bytes type = muster_check_anomaly_in(r->data);
    struct run *run = find_run(p, r->action_started.intent);
    if (run) {
        const struct anomaly *cause = &p->anomaly[run->anomaly];
        run->began = clock_of(w, r);
        JUDGE(w, r,
              may_have_forgotten(p) || is_active(config_of(w, r)->enhanced, cause, run->began),
              "starts intent " U64 " for %s, which is over", run->intent, cause->type);
        return;
    }
    if (type.size == 0 || p->is_crowded || !muster_check_is_own(w, r))
        return;
    struct anomaly *x = find_anomaly(p, type);
    JUDGE(w, r, x, "acts on %.*s, of which it was not told", (int)type.size, (const char *)type.at);
    if (!x)
        return;
    judge_step(w, r, p, x);
    run = find_run(p, 0);
    p->is_crowded |= !run;
    if (run)
        *run = (struct run){r->action_started.intent, r->action_started.action,
                            (uint32_t)(x - p->anomaly), clock_of(w, r)};
}

HANDLER(on_skipped, const struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    const uint64_t action = r->action_skipped.action;
    if (may_have_forgotten(p) || r->action_skipped.result != MUSTER_RESULT_CONDITION_NOT_MET ||
        !muster_check_contains(r->data, "cleared by its condition"))
        return;
    for (const struct anomaly *x = p->anomaly; x < p->anomaly + p->count; x++)
        if (muster_check_answers(w, r, x->type))
            JUDGE(w, r, has_step(c->enhanced, p, x, action, false, clock_of(w, r)),
                  "passes %s for %s over, though its condition is true",
                  c->recovery.action[action].name, x->type);
}

/* While a success is being verified, the action has not failed. */
ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    const struct run *run = r->tag ? find_run(p, r->tag) : NULL;
    if (run && r->in_action.result == MUSTER_RESULT_SUCCESS)
        p->anomaly[run->anomaly].failed &= ~(UINT64_C(1) << run->action);
}

HANDLER(on_ended, struct process, p)
{
    struct run *run = find_run(p, r->action_ended.intent);
    const uint64_t result = r->action_ended.result;
    if (!run)
        return;
    struct anomaly *x = &p->anomaly[run->anomaly];
    const uint64_t bit = UINT64_C(1) << run->action;
    run->intent = 0;
    if (result == MUSTER_RESULT_CANCELLED || result == MUSTER_RESULT_FENCED ||
        run->began < x->first_told)
        return;
    if (result == MUSTER_RESULT_SUCCESS) {
        x->failed &= ~bit;
        x->may_have_failed &= ~bit;
        return;
    }
    x->failures++;
    x->may_have_failed |= bit;
    if (result == MUSTER_RESULT_FAILED) /* other ends may be those of a run that was cut short */
        x->failed |= bit;
}

HANDLER_DOES(on_start, struct process, p, *p = (struct process){0})

static const struct muster_on on[] = {
    {INPUT(START), on_start},
    {INPUT(COMMAND), on_command},
    ON_RESULT(on_came_back),
    {NOTE(ANOMALY), on_decided},
    {NOTE(ACTION_PREPARED), on_begun},
    {NOTE(ACTION_STARTED), on_begun},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(ACTION_ENDED), on_ended},
    {0},
};

const struct muster_property muster_check_steps_called_for = {
    .name = "steps_called_for",
    .rule = "an action for an anomaly begins only while that is active and a step's condition is "
            "true, and a step is skipped only if its condition is false",
    .explain =
        "Policy conditions reserve invasive steps for the cases that need them. The check "
        "recomputes their inputs from the member's reports and action results: severity, "
        "confidence, duration, other active anomalies and failures. The first step must also meet "
        "the policy's threshold; enough consecutive failures override a later step's condition. "
        "Conditions are not checked if a phase chose the action, or with more types than the "
        "member tracks. A violation means that a condition was skipped or evaluated on stale data.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
