/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action that an anomaly calls for is started, or refused by a rule that lasts. */
#include "core/base/text.h"
#include "sim/musterd/check/orders.h"

/* An action that an anomaly calls for, and that nothing was said of yet. */
struct call {
    bool open;
    uint32_t action;
    uint64_t decision;
    muster_time since; /* true time */
};

struct anomaly {
    char type[MUSTER_NAME_MAX + 1]; /* empty: a free place */
    muster_time last_told, asked;   /* asked: 1 + when it was noted what it calls for */
    uint32_t severity_ppm;
    bool called;              /* this outbreak has called for its policy */
    struct call step, answer; /* the policy's first, and the phase-aware handler's */
    uint32_t refused_in_storm; /* bit i: action i; the same block is reported only once */
    uint64_t intent;          /* runs for it; 0: none */
};

struct process {
    muster_time formed;    /* see muster_check_await_vote */
    struct anomaly *told; /* newest report; null: none, or its place was taken */
    struct anomaly *due;  /* and one that stands, and has to be asked about anew: at once */
    muster_time changed;  /* 1 + when phase or dry run did last */
    uint64_t dry_run;     /* 1 + as it was noted last; 0: not known */
    bool has_storm;
    struct anomaly anomaly[MUSTER_CHECK_ANOMALIES];
};

static void init(void *self, const struct muster_world *w)
{
    for (uint32_t i = 0; muster_to_enhanced(w, MUSTER_NOBODY) && i < muster_world_places(w); i++)
        ((struct process *)muster_state_of(w, i))->dry_run =
            1 + muster_check_config(w)->enhanced->dry_run;
}

/* ---- what is called for ---- */

static void call_policy(struct anomaly *a, const struct muster_enhanced_config *e, muster_time now)
{
    const struct muster_chain_policy *policy = muster_check_policy(e, a->type);
    if (a->called || !policy || policy->count == 0 || a->severity_ppm == MUSTER_FACT_UNKNOWN ||
        a->severity_ppm < policy->severity_threshold_ppm)
        return;
    a->called = true;
    if (a->intent == 0) /* else the chain of an earlier outbreak is still under way */
        a->step = (struct call){true, e->step[policy->first].action, 0, now};
}

/* While a stronger answer is held up, a weaker one is not asked for again. */
static void call_answer(struct anomaly *a, uint32_t action, uint64_t decision, muster_time now)
{
    if (!a->answer.open || decision >= a->answer.decision)
        a->answer = (struct call){true, action, decision, now};
}

/* ---- judging ---- */

static void judge_call(struct muster_world *w, uint32_t process, const struct anomaly *a,
                       const struct call *call)
{
    const struct muster_config *c = muster_check_config_of(w, process);
    const struct process *p = muster_state_of(w, process);
    if (!call->open || (p->has_storm && (a->refused_in_storm >> call->action & 1)))
        return;
    muster_time until = muster_time_min(muster_world_now(w),
                                        muster_time_add(a->last_told, c->enhanced->active_for));
    muster_time from =
        muster_time_max(call->since, muster_check_free_since(w, process, call->action));
    from = muster_time_max(from, p->formed);
    if (muster_time_since(until, from) <= muster_check_time_to_act(c))
        return;
    muster_judged(w);
    muster_violated(w,
                    "%s was told of %s, which has called for %s since " SECONDS
                    ": neither was it started nor does a rule that lasts forbid it",
                    muster_world_name(w, process), a->type, c->recovery.action[call->action].name,
                    SECONDS_OF(call->since));
}

static void judge_calls(struct muster_world *w, uint32_t process, const struct anomaly *a)
{
    judge_call(w, process, a, &a->step);
    judge_call(w, process, a, &a->answer);
}

/* An action that was refused in a dry run, or in another phase, is not refused now: a fault that
 * stands is answered anew, and that is noted with the report. */
static void judge_due(struct muster_world *w, uint32_t process)
{
    struct process *p = muster_state_of(w, process);
    const struct anomaly *a = p->due;
    if (!a || (a->last_told == muster_world_now(w)))
        return;
    p->due = NULL;
    muster_judged(w);
    muster_violated(w,
                    "%s was told at " SECONDS " that %s still stands, and has not asked what that "
                    "calls for since phase or dry run changed at " SECONDS,
                    muster_world_name(w, process), SECONDS_OF(a->last_told), a->type,
                    SECONDS_OF(p->changed - 1));
}

/* ---- reports ---- */

/* Its place, or that of the one told of longest ago. */
static struct anomaly *place_of(struct process *p, struct muster_bytes type)
{
    struct anomaly *place = &p->anomaly[0];
    for (uint32_t i = 0; i < MUSTER_CHECK_ANOMALIES; i++) {
        if (muster_text_equal(type, p->anomaly[i].type))
            return &p->anomaly[i];
        if (p->anomaly[i].last_told < place->last_told)
            place = &p->anomaly[i];
    }
    *place = (struct anomaly){.intent = 0};
    memcpy(place->type, type.at, type.size);
    return place;
}

HANDLER_DOES(on_vote, struct process, p, muster_check_await_vote(w, r, &p->formed))

HANDLER(on_command, struct process, p)
{
    const struct muster_enhanced_config *e = config_of(w, r)->enhanced;
    muster_check_await_vote(w, r, &p->formed);
    judge_due(w, r->process);
    if (r->in_command.verb == MUSTER_VERB_ANOMALY_OVER) {
        struct anomaly *over = place_of(p, muster_check_read_report(r->data).type);
        judge_calls(w, r->process, over);
        over->step.open = over->answer.open = over->called = false;
    }
    if (r->in_command.verb != MUSTER_VERB_ANOMALY)
        return;
    const struct muster_check_report report = muster_check_read_report(r->data);
    struct anomaly *a = place_of(p, report.type);
    if (r->time >= muster_time_add(a->last_told, e->active_for)) {
        judge_calls(w, r->process, a);
        a->step.open = a->answer.open = a->called = false;
    }
    if (report.stands && a->asked > 0 && p->changed > a->asked)
        p->due = a;
    a->last_told = r->time;
    a->severity_ppm = report.severity_ppm;
    p->told = a;
    if (!e->phases_decide)
        call_policy(a, e, r->time);
}

/* An order that is given once more changes nothing. */
HANDLER(on_dry_run, struct process, p)
{
    judge_due(w, r->process);
    if (p->dry_run + r->dry_run.on == 2)
        p->changed = r->time + 1;
    p->dry_run = r->dry_run.on + 1;
}

HANDLER_DOES(on_storm, struct process, p,
             p->has_storm =
                 r->storm.storm == MUSTER_STORM_ON || r->storm.storm == MUSTER_STORM_OVER)

HANDLER(on_phase, struct process, p)
{
    judge_due(w, r->process);
    if (r->phase.phase != r->phase.from)
        p->changed = r->time + 1;
}

/* The phase-aware handler has decided about the newest report. */
HANDLER(on_anomaly, struct process, p)
{
    const struct muster_enhanced_config *e = config_of(w, r)->enhanced;
    uint64_t decision = r->anomaly.decision;
    judge_due(w, r->process);
    if (p->due)
        muster_judged(w);
    p->due = NULL;
    if (p->told)
        p->told->asked = r->time + 1;
    if (!p->told || !e->phases_decide || decision >= MUSTER_DECISION_COUNT)
        return;
    uint32_t action = e->phases.action_of[decision];
    if (action != MUSTER_NAME_NONE && decision != MUSTER_DECISION_NO_ACTION)
        call_answer(p->told, action, decision, r->time);
    else if (decision == MUSTER_DECISION_CONTROLLED_ACTION)
        call_policy(p->told, e, r->time);
    p->told = NULL;
}

/* ---- answers ---- */

static void answer(struct process *p, struct muster_world *w, const struct muster_record *r,
                   uint64_t action, uint64_t intent)
{
    judge_due(w, r->process);
    for (uint32_t i = 0; i < MUSTER_CHECK_ANOMALIES; i++) {
        struct anomaly *a = &p->anomaly[i];
        /* An action counts once, when it is prepared: its start answers no later report. */
        if (!muster_check_answers(w, r, a->type) || (intent > 0 && intent == a->intent))
            continue;
        a->intent = intent > 0 ? intent : a->intent;
        if ((a->step.open && a->step.action == action) ||
            (a->answer.open && a->answer.action == action))
            muster_judged(w);
        if (intent == 0 && r->action_skipped.result == MUSTER_RESULT_SKIPPED_BLAST_RADIUS)
            a->refused_in_storm |= UINT32_C(1) << action;
        a->step.open &= a->step.action != action;
        a->answer.open &= a->answer.action != action;
    }
}

HANDLER(on_skipped, void, own)
{
    if (!muster_check_is_obstacle(r->action_skipped.result))
        answer(own, w, r, r->action_skipped.action, 0);
}

HANDLER_DOES(on_begun, void, own,
             answer(own, w, r, r->action_started.action, r->action_started.intent))

HANDLER(on_ended, struct process, p)
{
    judge_due(w, r->process);
    for (uint32_t i = 0; i < MUSTER_CHECK_ANOMALIES; i++)
        if (p->anomaly[i].intent == r->action_ended.intent)
            p->anomaly[i].intent = 0;
}

HANDLER(on_new_life, struct process, p)
{
    judge_due(w, r->process);
    *p = (struct process){.changed = p->changed};
}

static void end(void *self, struct muster_world *w)
{
    for (uint32_t p = 0; muster_to_enhanced(w, MUSTER_NOBODY) && p < muster_world_members(w); p++) {
        const struct process *x = muster_state_of(w, p);
        judge_due(w, p);
        for (uint32_t i = 0; i < MUSTER_CHECK_ANOMALIES; i++)
            judge_calls(w, p, &x->anomaly[i]);
    }
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {NOTE(ANOMALY), on_anomaly},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(ACTION_PREPARED), on_begun},
    {NOTE(ACTION_STARTED), on_begun},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(DRY_RUN), on_dry_run},
    {NOTE(PHASE), on_phase},
    {NOTE(STORM), on_storm},
    {INPUT(DISK), on_vote},
    {EVENT(DURABLE), on_vote},
    {NOTE(VOTER_UNFIT), on_vote},
    {EVENT(CRASH), on_new_life},
    {EVENT(RESTART), on_new_life},
    {0},
};

const struct muster_property muster_check_anomalies_answered = {
    .name = "anomalies_answered",
    .rule = "an action that an anomaly calls for is started, or refused by a rule that lasts, once "
            "nothing holds it up",
    .explain =
        "An anomaly is reported once, so a step delayed by another action, a lost lease or a "
        "pause must be retried. The policy's first step, or the phase's response, must start or "
        "be refused by a permanent rule within a lease and two chain pauses. This applies to the "
        "process that received the report while it is up, leading and idle, after faults end. A "
        "persisting anomaly is reevaluated when phase or dry run changes. A violation means that "
        "a blocked chain was dropped, or a refusal went unrecorded.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DRIFT,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .init = init,
    .on = on,
    .end = end,
};
