/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the policy's history of actions: see situation_truth.h. */
#include "sim/musterd/check/situation/situation_truth.h"

/* ---- the truth ---- */

static struct true_run *find_intent(struct true_cluster *c, uint64_t intent)
{
    for (uint64_t i = 0; i < RING_KEPT(&c->runs); i++)
        if (RING_NEWEST(&c->runs, i)->intent == intent)
            return RING_NEWEST(&c->runs, i);
    return NULL;
}

static void take_grant(struct muster_world *w, struct true_run *run, const struct muster_record *r)
{
    struct true_cluster *c = muster_shared(w);
    if (!run) {
        const char *subject = muster_world_place(w, r->process)->names[r->action_started.subject];
        run = RING_ADD(&c->runs);
        *run = (struct true_run){.intent = r->action_started.intent,
                                 .epoch = r->action_started.epoch,
                                 .process = r->process,
                                 .action = muster_name_hash(r->action->name),
                                 .subject = muster_name_hash(subject)};
    }
    if (r->kind == NOTE(ACTION_STARTED) && !run->has_started) {
        run->has_started = true;
        run->started = r->time;
    }
}

void situation_take_action(struct muster_world *w, const struct muster_record *r)
{
    struct true_run *run = find_intent(muster_shared(w), r->arg[0]); /* all begin with the intent */
    if (r->kind == NOTE(ACTION_PREPARED) || r->kind == NOTE(ACTION_STARTED)) {
        if (r->action && r->action_started.epoch != 0)
            take_grant(w, run, r);
    } else if (run && r->kind == NOTE(ACTION_ENDED)) {
        run->has_ended = true;
        run->ended = r->time;
        run->result = (enum muster_result)r->action_ended.result;
    } else if (run) {
        run->has_succeeded |=
            r->kind == EVENT(TARGET_REPEATED) || r->target_ended.result == MUSTER_RESULT_SUCCESS;
    }
}

/* ---- the checks ---- */

/* The runs of one action for one member. Null if there is none, or it is forgotten. */
struct runs {
    const char *action, *member;
    const struct true_run *granted, *started; /* the newest of each */
    bool is_running;                          /* at the leader */
};

static struct runs find_runs(const struct situation_check *x, uint32_t action, uint32_t member)
{
    const struct true_cluster *c = muster_shared(x->w);
    const struct muster_open_action *open = muster_world_observed(x->w, x->leader)->open;
    struct runs found = {x->config->policy->actions[action], x->s->members[member].name};
    const uint32_t name = muster_name_hash(found.action), subject = muster_name_hash(found.member);
    for (uint64_t i = 0; i < RING_KEPT(&c->runs) && !found.started; i++) {
        const struct true_run *run = RING_NEWEST(&c->runs, i);
        if (run->action != name || run->subject != subject ||
            (x->config->local && run->process != x->leader))
            continue;
        found.granted = found.granted ? found.granted : run;
        found.started = run->has_started ? run : NULL;
    }
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        found.is_running |=
            open[i].intent != 0 && open[i].subject == member &&
            strcmp(x->config->recovery.action[open[i].action].name, found.action) == 0;
    return found;
}

static void check_result(const struct situation_check *x, const struct muster_policy_run *shown,
                         const struct runs *r)
{
    const struct true_run *run = r->started;
    const char *result = muster_result_text(shown->result);
    const bool is_own = run == r->granted && run->epoch == x->standing.epoch;
    if (shown->result == MUSTER_RESULT_UNKNOWN && !is_own)
        return; /* its leader may have been lost before it stored the result */
    DEMAND(x, run->has_ended && run->result == shown->result,
           "%s for %s has the result %s, but it is %s", r->action, r->member, result,
           run->has_ended ? muster_result_text(run->result) : "unknown");
    DEMAND(x, shown->result != MUSTER_RESULT_SUCCESS || run->has_succeeded,
           "%s for %s has succeeded, but it has not at its target", r->action, r->member);
    const muster_dur ago = x->now - run->ended;
    DEMAND(x,
           shown->ago <= situation_stretch(x->config, ago) &&
               (!is_own || ago <= situation_stretch(x->config, shown->ago)),
           "%s for %s ended " SECONDS " ago, but it is " SECONDS, r->action, r->member,
           SECONDS_OF(shown->ago), SECONDS_OF(ago));
}

/* shown: null if the history has no run of this action for this member. */
static void check_pair(const struct situation_check *x, const struct muster_policy_run *shown,
                       const struct runs *r)
{
    const struct true_cluster *c = muster_shared(x->w);
    if (shown)
        DEMAND(x, shown->running == r->is_running, "%s for %s %s", r->action, r->member,
               shown->running ? "is running, but it is not" : "has ended, but it is running");
    if (!muster_check_hands_on(x->w, x->leader) || c->has_clock_step || c->has_lost_data)
        return;
    if (!shown) {
        DEMAND(x,
               !r->started ||
                   situation_stretch(x->config, x->now - r->started->started) >= x->s->history_span,
               "%s has not run for %s in the last " SECONDS ", but it has", r->action, r->member,
               SECONDS_OF(x->s->history_span));
    } else if (!r->granted) {
        DEMAND(x, RING_FORGETS(&c->runs), "%s has run for %s, but it has not", r->action,
               r->member);
    } else if (shown->never_started) {
        DEMAND(x, !r->granted->has_started, "%s for %s never started, but it did", r->action,
               r->member);
    } else if (r->started && !shown->running) {
        check_result(x, shown, r);
    }
}

static bool is_same_run(const struct muster_policy_run *a, const struct muster_policy_run *b)
{
    return a->action == b->action && a->running == b->running && a->result == b->result &&
           a->ago == b->ago && a->never_started == b->never_started;
}

static void check_member(const struct situation_check *x, uint32_t member)
{
    const struct muster_situation *s = x->s;
    const struct muster_policy_run *shown[MUSTER_ACTIONS_MAX] = {NULL}, *newest = NULL;
    for (const struct muster_policy_run *run = s->history; run < s->history + s->history_count;
         run++) {
        if (run->member != member)
            continue;
        newest = newest ? newest : run;
        shown[run->action] = run;
    }
    const struct muster_policy_run *last = &s->members[member].last;
    DEMAND(x, newest ? is_same_run(last, newest) : last->action == MUSTER_NO_ACTION,
           "the last run for %s is another than its newest in the history",
           s->members[member].name);
    for (uint32_t action = 0; x->config->policy->actions[action]; action++) {
        const struct runs r = find_runs(x, action, member);
        check_pair(x, shown[action], &r);
    }
}

void situation_check_history(const struct situation_check *x)
{
    const struct true_cluster *c = muster_shared(x->w);
    for (uint32_t i = 0; i < x->s->member_count && c->runs.count + x->s->history_count > 0; i++)
        check_member(x, i);
}
