/* SPDX-License-Identifier: Apache-2.0 */
/* Property: each step of an escalation chain is started, or refused with a reason. */
#include "core/base/text.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

#define CHAINS MUSTER_CHECK_ANOMALIES

enum progress { RESTS, DUE, RUNS };

/* Times are true time. */
struct chain {
    char type[MUSTER_NAME_MAX + 1]; /* empty: a free place */
    const struct muster_chain_policy *policy;
    muster_time last_told, first_told;
    uint32_t severity_ppm; /* when it was answered last */
    enum progress progress;
    uint32_t step;     /* that is due or runs, from 0 */
    uint32_t beyond;   /* the one behind the furthest that ran */
    uint32_t failures; /* in a row, unless `unsure` */
    bool unsure;       /* what ended meanwhile may count or not: nothing is said of failures */
    bool lost;         /* it may have been taken up again, or not: it is followed no further */
    uint64_t blocked;  /* bit i: a rule that time clears has stopped step i, which may come again */
    bool is_over;      /* its source has withdrawn it, so no further step is due */
    bool comes_again;  /* the step is one of these, and the last */
    uint64_t intent;   /* RUNS */
    muster_time since; /* DUE; MUSTER_NEVER: a storm holds the step up, and it said so */
};

/* Whose an intent is, up to its terminal record: several may be verified at once. */
struct run {
    uint64_t intent; /* 0: a free place */
    uint32_t chain;
    muster_time began;
};

struct process {
    muster_time formed;  /* see muster_check_await_vote */
    muster_time changed; /* dry run or phase */
    struct chain chain[CHAINS];
    struct run run[MUSTER_RUNS_MAX];
};

static bool policies_decide(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) &&
           !muster_check_config_of(w, process)->enhanced->phases_decide;
}

/* ---- judging ---- */

static uint32_t action_of(const struct muster_enhanced_config *e, const struct chain *x)
{
    return e->step[x->policy->first + x->step].action;
}

static void judge_step(struct muster_world *w, uint32_t process, const struct chain *x)
{
    const struct muster_config *c = muster_check_config_of(w, process);
    const struct process *p = muster_state_of(w, process);
    if (x->progress != DUE)
        return;
    uint32_t action = action_of(c->enhanced, x);
    muster_time until = muster_time_min(muster_world_now(w),
                                        muster_time_add(x->last_told, c->enhanced->active_for));
    muster_time from = muster_time_max(x->since, muster_check_free_since(w, process, action));
    from = muster_time_max(from, p->formed);
    if (muster_time_since(until, from) <= muster_check_time_to_act(c))
        return;
    muster_judged(w);
    muster_violated(w,
                    "step %u of %s, %s, has been due at %s since " SECONDS
                    ", and nothing was said of it",
                    x->step + 1, x->type, c->recovery.action[action].name,
                    muster_world_name(w, process), SECONDS_OF(x->since));
}

static bool is_escalated(const struct muster_enhanced_config *e, const struct chain *x)
{
    return e->auto_escalate && !x->unsure && x->failures > 0 &&
           x->failures >= e->escalation_failure_threshold;
}

/* Then it is not known whether the chain is at rest: a report may bring newer facts only. */
static bool may_have_escalated(const struct chain *x)
{
    return x->unsure && x->beyond > 0 && x->beyond < x->policy->count;
}

/* ---- reports ---- */

/* Its place, or a free one, or that of the one told of longest ago. Where a process has more than
 * it can keep, those at rest may have been forgotten without a word. */
static struct chain *place_of(struct process *p, struct muster_bytes type)
{
    struct chain *place = &p->chain[0];
    uint32_t taken = 0;
    for (uint32_t i = 0; i < CHAINS; i++) {
        if (muster_text_equal(type, p->chain[i].type))
            return &p->chain[i];
        taken += p->chain[i].type[0] != 0;
        if (p->chain[i].last_told < place->last_told)
            place = &p->chain[i];
    }
    bool crowded = taken >= MUSTER_ANOMALIES_MAX;
    for (uint32_t i = 0; i < CHAINS; i++)
        p->chain[i].unsure |= crowded;
    *place = (struct chain){.unsure = crowded};
    memcpy(place->type, type.at, type.size);
    return place;
}

/* A fault that only stands, and is no worse than when it was answered, is not answered again. */
static bool is_answered(const struct chain *x, const struct muster_check_report *report)
{
    return report->stands && x->policy && x->first_told > 0 &&
           x->severity_ppm != MUSTER_FACT_UNKNOWN &&
           x->severity_ppm >= x->policy->severity_threshold_ppm;
}

HANDLER_DOES(on_vote, struct process, p, muster_check_await_vote(w, r, &p->formed))

HANDLER(on_command, struct process, p)
{
    const struct muster_enhanced_config *e = config_of(w, r)->enhanced;
    muster_check_await_vote(w, r, &p->formed);
    if (r->in_command.verb == MUSTER_VERB_ANOMALY_OVER) {
        struct chain *over = place_of(p, muster_check_read_report(r->data).type);
        judge_step(w, r->process, over);
        over->progress = over->progress == DUE ? RESTS : over->progress;
        over->lost = over->is_over = true;
    }
    if (r->in_command.verb != MUSTER_VERB_ANOMALY)
        return;
    const struct muster_check_report report = muster_check_read_report(r->data);
    const uint32_t severity = report.severity_ppm;
    struct chain *x = place_of(p, report.type);
    if (x->policy && r->time >= muster_time_add(x->last_told, e->active_for)) {
        judge_step(w, r->process, x);
        x->progress = x->progress == DUE ? RESTS : x->progress;
        x->first_told = r->time;
        x->failures = x->beyond = 0;
        x->severity_ppm = MUSTER_FACT_UNKNOWN; /* it comes anew */
        x->lost = false;
    }
    if (!x->policy)
        x->first_told = r->time;
    const bool answered = is_answered(x, &report);
    /* Then it may be answered anew, as it may when it was forgotten meanwhile. */
    x->lost |= answered && (x->unsure || p->changed >= x->first_told);
    x->policy = muster_check_policy(e, x->type);
    x->last_told = r->time;
    x->is_over = false;
    x->severity_ppm = answered ? x->severity_ppm : severity;
    x->comes_again &= answered;
    if (x->progress != RESTS || !x->policy || x->policy->count == 0 ||
        severity == MUSTER_FACT_UNKNOWN || severity < x->policy->severity_threshold_ppm ||
        may_have_escalated(x) || answered || x->lost)
        return;
    x->progress = DUE;
    x->step = 0;
    x->blocked = 0;
    x->since = r->time;
}

HANDLER_DOES(on_orders_changed, struct process, p, p->changed = r->time)

/* ---- steps begin ---- */

/* Whether a chain of which that was not known has escalated: it shows now. */
static bool has_escalated(const struct muster_enhanced_config *e, const struct chain *x,
                          uint64_t action)
{
    return x->progress == RESTS && x->policy && may_have_escalated(x) &&
           e->step[x->policy->first + x->beyond].action == action;
}

/* A chain at rest takes up a step that a cooldown or the like had stopped: it shows now. */
static void take_blocked_step(const struct muster_enhanced_config *e, struct chain *x,
                              uint64_t action)
{
    for (uint32_t i = 0; x->progress == RESTS && x->policy && i < x->policy->count; i++) {
        if ((x->blocked >> i & 1) == 0 || e->step[x->policy->first + i].action != action)
            continue;
        x->blocked &= ~(UINT64_C(1) << i);
        x->progress = DUE;
        x->step = i;
        x->comes_again = true;
    }
}

/* A chain that seemed to be at rest has come to this action. */
static void take_up(const struct muster_enhanced_config *e, struct chain *x, uint64_t action)
{
    take_blocked_step(e, x, action); /* if it may be either, this one promises less */
    if (has_escalated(e, x, action)) {
        x->progress = DUE;
        x->step = x->beyond;
    }
}

/* The run of an intent, or with 0 a free place; null: there is none. */
static struct run *find_run(struct process *p, uint64_t intent)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (p->run[i].intent == intent)
            return &p->run[i];
    return NULL;
}

HANDLER(on_begun, struct process, p)
{
    const struct muster_enhanced_config *e = config_of(w, r)->enhanced;
    uint64_t intent = r->action_started.intent, action = r->action_started.action;
    struct run *run = find_run(p, intent), *place = find_run(p, 0);
    if (run) {
        run->began = r->time; /* it had been prepared */
        return;
    }
    for (uint32_t i = 0; i < CHAINS; i++) {
        struct chain *x = &p->chain[i];
        if (!muster_check_answers(w, r, x->type))
            continue;
        if (place)
            *place = (struct run){intent, i, r->time};
        else
            x->unsure = true;
        take_up(e, x, action);
        if (x->progress != DUE || action_of(e, x) != action)
            continue;
        muster_judged(w);
        if (x->step > 0 && is_escalated(e, x))
            x->failures = 0;
        x->progress = RUNS;
        x->intent = intent;
        x->beyond = x->beyond > x->step ? x->beyond : x->step + 1;
    }
}

static void next_step(struct chain *x, muster_time now)
{
    x->step++;
    x->progress = x->step < x->policy->count && !x->comes_again && !x->is_over ? DUE : RESTS;
    x->comes_again = false;
    x->since = now;
}

static bool ends_with(struct muster_bytes text, const char *end)
{
    size_t size = strlen(end);
    return text.size >= size && memcmp(text.at + text.size - size, end, size) == 0;
}

HANDLER(on_skipped, struct process, p)
{
    const struct muster_enhanced_config *e = config_of(w, r)->enhanced;
    const uint64_t result = r->action_skipped.result;
    const bool passes = result == MUSTER_RESULT_SKIPPED_COOLDOWN ||
                        result == MUSTER_RESULT_SKIPPED_RATE_LIMIT ||
                        result == MUSTER_RESULT_SKIPPED_CIRCUIT_OPEN;
    for (uint32_t i = 0; i < CHAINS && !muster_check_is_obstacle(result); i++) {
        struct chain *x = &p->chain[i];
        if (!muster_check_answers(w, r, x->type))
            continue;
        if (ends_with(r->data, "cleared by fewer anomalies at a time")) {
            *x = (struct chain){.unsure = true};
            continue;
        }
        if (passes && has_escalated(e, x, r->action_skipped.action))
            take_up(e, x, r->action_skipped.action);
        if (x->progress != DUE || action_of(e, x) != r->action_skipped.action)
            continue;
        if (r->action_skipped.result == MUSTER_RESULT_SKIPPED_BLAST_RADIUS) {
            x->since = MUSTER_NEVER;
            continue;
        }
        JUDGE(w, r,
              x->step == 0 || !is_escalated(e, x) ||
                  !ends_with(r->data, "cleared by its condition"),
              "passed step %u of %s over for its condition, although %u failures in a row escalate",
              x->step + 1, x->type, x->failures);
        x->blocked |= (uint64_t)passes << x->step;
        next_step(x, r->time);
    }
}

/* ---- steps end ---- */

static void go_on(struct process *p, uint64_t intent, muster_time now)
{
    for (uint32_t i = 0; i < CHAINS; i++)
        if (p->chain[i].progress == RUNS && p->chain[i].intent == intent)
            next_step(&p->chain[i], now);
}

/* Whether a success will be verified: the next step need not wait for that. */
ATTEMPT_HANDLER(on_came_back, void, own)
{
    if (r->in_action.result == MUSTER_RESULT_SUCCESS &&
        config_of(w, r)->enhanced->intents.verify_delay > 0)
        go_on(own, r->tag, r->time);
}

static bool only_tells(const struct muster_world *w, uint64_t action)
{
    const char *name = muster_check_config(w)->recovery.action[action].name;
    return strcmp(name, "alert_ground") == 0 || strcmp(name, "log_detailed_state") == 0;
}

static void count(struct chain *x, const struct muster_world *w, const struct muster_record *r,
                  muster_time began)
{
    uint64_t result = r->action_ended.result;
    if (result == MUSTER_RESULT_CANCELLED || result == MUSTER_RESULT_FENCED ||
        began < x->first_told)
        return;
    if (result != MUSTER_RESULT_SUCCESS)
        x->failures++;
    else if (!only_tells(w, r->action_ended.action))
        x->failures = 0;
}

HANDLER(on_ended, struct process, p)
{
    const struct muster_enhanced_config *e = config_of(w, r)->enhanced;
    struct run *run = find_run(p, r->action_ended.intent);
    if (!run)
        return;
    struct chain *x = &p->chain[run->chain];
    if (x->policy)
        count(x, w, r, run->began);
    run->intent = 0;
    go_on(p, r->action_ended.intent, r->time);
    if (x->policy && !x->lost && x->progress == RESTS && x->beyond > 0 && is_escalated(e, x) &&
        x->beyond < x->policy->count) {
        x->progress = DUE;
        x->step = x->beyond;
        x->since = r->time;
    }
}

/* An action that is cut short ends as if it had failed, and proves nothing. */
HANDLER(on_cut_short, struct process, p)
{
    for (uint32_t i = 0; i < CHAINS; i++)
        p->chain[i].unsure = true;
}

HANDLER_DOES(on_new_life, struct process, p, *p = (struct process){.changed = p->changed})

static void end(void *self, struct muster_world *w)
{
    for (uint32_t p = 0; muster_to_enhanced(w, MUSTER_NOBODY) && p < muster_world_members(w); p++) {
        const struct process *x = muster_state_of(w, p);
        for (uint32_t i = 0; i < CHAINS; i++)
            judge_step(w, p, &x->chain[i]);
    }
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    ON_RESULT(on_came_back),
    {NOTE(ACTION_PREPARED), on_begun},
    {NOTE(ACTION_STARTED), on_begun},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(DRY_RUN), on_orders_changed},
    {NOTE(PHASE), on_orders_changed},
    {NOTE(LEADER_LOST), on_cut_short},
    {NOTE(DRAINING), on_cut_short},
    {INPUT(DISK), on_vote},
    {EVENT(DURABLE), on_vote},
    {NOTE(VOTER_UNFIT), on_vote},
    {EVENT(CRASH), on_new_life},
    {EVENT(RESTART), on_new_life},
    {0},
};

const struct muster_property muster_check_chains_followed = {
    .name = "chains_followed",
    .rule = "each step of an escalation chain that is taken up is started, or refused with a "
            "reason, and failures in a row escalate",
    .explain =
        "A chain escalates from its least invasive step. Each step must start, or be skipped with "
        "a reason, within a lease and two chain pauses, while its process is up, leading and idle "
        "and faults have ended, even if other anomalies displace this one. After "
        "escalation_failure_threshold consecutive failures a step runs regardless of its "
        "condition, even if the failure appears after the chain went idle. Not checked when "
        "mission phases handle anomalies. A violation means that a step never runs or its reason "
        "is not recorded.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DRIFT,
    .applies = policies_decide,
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
