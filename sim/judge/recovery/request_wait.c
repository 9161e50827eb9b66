/* SPDX-License-Identifier: Apache-2.0 */
/* See request_wait.h. */
#include "sim/judge/recovery/request_wait.h"

#include "sim/judge/question.h"
#include "sim/judge/programs/damage_signs.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/recovery/request_sources.h"
#include "sim/judge/thresholds.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

/* ---- sources ---- */

bool request_wait_fails_without_faults(const struct muster_world *w, uint32_t source)
{
    const struct request_tally t = source_before_faults(w, source);
    return t.relapses >= (recovery_wait_has_had_fault(w) ? 3 : 1) &&
           t.relapses == t.failure_streak &&
           source_tally(w, source, source_senders(w, source), t.last_ended).answers == 0;
}

static bool is_unsent(const struct muster_world *w, struct request_query q)
{
    const muster_time began = w->recovery->request_wait.began;
    const bool is_function = q.sources & REQUESTS_OF_HISTORY;
    const struct request_query own = {q.sources, q.nodes, began};
    q.from = muster_time_max(requests_tally(w, own).last_ended, began);
    q.sources = REQUESTS_OF_HISTORY;
    return began > 0 && is_function && requests_tally(w, q).requests > UNSENT_AFTER;
}

/* ---- doubts ---- */

static uint32_t smaller(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

static struct request_survey *order_of(const struct muster_world *w)
{
    const struct muster_question *q = w->question;
    return q && muster_topics[q->topic].is_order ? q->data : NULL;
}

/* Whether this run takes its sample in short rounds, which stay below a rate limit. */
static bool is_light(const struct muster_world *w)
{
    return w->question && muster_topics[w->question->topic].is_light;
}

/* Whether this run repeats rounds that have worked, unlike the unbroken load. */
static bool checks_storm(const struct muster_world *w)
{
    return w->question && w->question->topic == MUSTER_ASK_LONGER_ROUNDS;
}

/* is_owed: it must get an answer, even if none of its requests has failed. */
static enum request_damage find_damage(const struct muster_world *w, uint32_t source, uint32_t node,
                                       bool is_owed)
{
    const struct request_query q = source_query_after_faults(w, source, node);
    const struct request_tally t = requests_tally(w, q);
    const uint32_t share =
        STREAK_AFTER_RELAPSE / (node == MUSTER_ANY ? 1 : source_count_peers(w, source));
    const uint32_t streak = t.relapses == 0
                                ? smaller(1 + t.requests - t.answers, STREAK_AFTER_OUTAGE)
                                : smaller(1 + share + 2 * t.longest_gap, STREAK_MAX);
    const uint32_t least =
        checks_storm(w) && t.answers < t.requests && node == MUSTER_ANY ? STREAK_AFTER_STORM : 0;
    if ((t.streak >= streak && t.streak >= least) || (t.requests == 0 && !is_owed) ||
        is_unsent(w, q))
        return DAMAGE_NONE;
    if (t.answers == 0)
        return DAMAGE_TOTAL;
    if (w->recovery->request_wait.precedes_finals)
        return DAMAGE_NONE;
    const struct request_tally before = source_before_faults(w, source);
    const struct request_rate after =
        requests_rate(source_tally_on(w, source, MUSTER_ANY, q.from, 0));
    if (before.relapses > 0 && after.requests >= COMPARED_MIN && t.streak > 0 &&
        !requests_fall_short(after, requests_rate(before), DOUBTFUL_GAP))
        return DAMAGE_NONE;
    return DAMAGE_PARTIAL;
}

/* Null if the arena is full. */
static struct request_survey *open_survey(struct muster_world *w)
{
    struct request_wait *x = &w->recovery->request_wait;
    if (!x->survey)
        x->survey = muster_world_allocate(w, sizeof *x->survey);
    return x->survey;
}

/* Whether the sample has begun, and has enough failures to count. */
static bool fails_in_sample(const struct muster_world *w, uint32_t source, uint32_t node)
{
    const muster_time from = w->recovery->request_wait.survey->from;
    const struct request_tally t = source_tally_on(w, source, node, from, 0);
    return from > 0 && t.requests - t.answers >= 2;
}

static void doubt(struct muster_world *w, uint32_t source, uint32_t node, bool is_owed)
{
    struct request_wait *x = &w->recovery->request_wait;
    const enum request_damage damage = find_damage(w, source, node, is_owed);
    if (damage == DAMAGE_PARTIAL && !recovery_wait_is_restored(w)) {
        if (source_tally_on(w, source, node, requests_last_fault_end(w), 0).relapses > 0)
            muster_remark(w, false,
                          "the share of requests that succeed is not judged while a node "
                          "stays down or a link stays changed");
        return;
    }
    if (damage == DAMAGE_NONE || !open_survey(w))
        return;
    struct request_sample *s = &x->survey->sample[source];
    x->survey->needed_retries |= damage == DAMAGE_TOTAL && source_is_command(source);
    /* A control run must show that the very node gets answers. One that has gone quiet, as behind
     * another's lock, must not take the place of one that still fails. */
    if (damage > s->damage ||
        (damage == s->damage && damage == DAMAGE_PARTIAL &&
         (fails_in_sample(w, source, node) || !fails_in_sample(w, source, s->node)))) {
        s->damage = damage;
        s->node = node;
    }
    x->is_active = true;
}

/* More requests could repair what those are to find, so a command must only have worked at all. */
static bool is_needed_by_finals(const struct muster_world *w, uint32_t source, uint32_t main_update)
{
    if (!source_is_command(source))
        return source == main_update && w->scenario->workload->write;
    return source_tally(w, source, source_senders(w, source), 0).answers == 0;
}

static void review_source(struct muster_world *w, uint32_t source, uint32_t main_update)
{
    const struct muster_member_set senders = source_senders(w, source);
    const bool is_owed = source_is_command(source) || source == main_update;
    if (muster_member_set_count(senders) == 0 || request_wait_fails_without_faults(w, source) ||
        (!is_owed && source_tally(w, source, senders, 0).successes == 0))
        return;
    doubt(w, source, MUSTER_ANY, is_owed);
    if (source_count_peers(w, source) == 1)
        return;
    for (uint32_t p = 0; p < w->scenario->members; p++)
        if (muster_member_set_has(senders, p))
            doubt(w, source, p, source_is_command(source));
}

/* Whether too few requests have followed the last fault to raise a doubt. Each command that is
 * judged owes an equal part of them, and so does a history. */
static bool lacks_evidence(const struct muster_world *w)
{
    const struct muster_workload *load = w->scenario->workload;
    const struct request_wait *x = &w->recovery->request_wait;
    const uint64_t history = REQUESTS_OF_HISTORY & ~REQUESTS_OF(REQUEST_OTHER);
    uint32_t parts = 0, fewest = EVIDENCE_MIN;
    if (order_of(w) || x->precedes_finals || w->now >= x->began + ROUND_PAUSE_MAX)
        return false;
    for (uint32_t i = 0; i <= load->command_count; i++) {
        const bool is_history = i == load->command_count;
        const struct request_query q = {is_history ? history : REQUESTS_OF(i),
                                        .from = requests_last_fault_end(w)};
        if (is_history ? muster_member_set_count(source_senders(w, REQUEST_COMMANDS)) == 0
                       : (load->commands[i].may_fail && !load->commands[i].invariants) ||
                             request_wait_fails_without_faults(w, i))
            continue;
        parts++;
        fewest = smaller(fewest, requests_tally(w, q).requests);
    }
    return parts > 0 && parts * fewest < EVIDENCE_MIN && recovery_wait_is_restored(w);
}

/* ---- samples ---- */

static uint32_t source_of_sample(struct muster_world *w, const struct request_survey *survey,
                                 uint32_t i)
{
    return source_is_command(i) ? i : requests_source_of(w, survey->sample[i].function);
}

static bool has_stopped(const struct muster_world *w, struct request_query q, uint32_t failures)
{
    return requests_tally(w, q).failure_streak >= failures * muster_member_set_count(q.nodes);
}

static void record_sample(const struct muster_world *w, uint32_t source, muster_time from,
                          struct request_sample *s)
{
    const struct request_query q = source_query(w, source, s->node, from, 0);
    const struct request_tally t = requests_tally(w, q);
    const char *error = source_tally_on(w, source, s->node, requests_last_fault_end(w), 0).error;
    s->rate = (struct request_rate){t.requests, t.answers};
    const struct request_tally all = source_tally(w, source, (struct muster_member_set){0}, from);
    s->elsewhere = (struct request_rate){all.requests - t.requests, all.answers - t.answers};
    s->has_stopped = t.answers == 0 || has_stopped(w, q, STOPPED_AFTER) ||
                     (t.answers < s->size && is_unsent(w, q));
    const struct request_tally whole = source_tally_on(w, source, s->node, 0, 0);
    s->has_relapsed = whole.relapses > 0;
    s->is_limited = whole.longest_outage >= SAMPLE_FAILURES;
    /* A client that cannot release a lock leaves only refusals to all the others. */
    if (!source_is_command(source) && w->scenario->workload->model.kind == MUSTER_MODEL_MUTEX) {
        s->has_relapsed =
            requests_tally(w, (struct request_query){REQUESTS_OF_HISTORY}).relapses > 0;
        s->has_stopped |= s->has_relapsed && t.successes == 0;
    }
    (void)snprintf(s->error, sizeof s->error, "%s", error ? error : "");
}

bool request_wait_sustains_load(const struct muster_world *w)
{
    return w->question && muster_topics[w->question->topic].sustains_load;
}

/* In a run that follows an order. */
static bool needs_more(struct muster_world *w, uint32_t source, struct request_sample *s)
{
    const muster_time from = order_of(w)->from;
    const struct request_query q = source_query(w, source, s->node, from, 0);
    const struct request_tally t = requests_tally(w, q);
    if (w->question->topic == MUSTER_ASK_FULL_LOAD || w->question->topic == MUSTER_ASK_LATE_LOAD) {
        const struct request_tally all =
            source_tally_on(w, source, s->node, requests_last_fault_end(w), 0);
        const uint32_t streak = STREAK_UNDER_LOAD + all.requests - all.answers;
        if (all.streak >= (s->is_late ? smaller(streak, STREAK_MAX) : streak))
            s->damage = DAMAGE_NONE;
    }
    if (request_wait_sustains_load(w))
        return s->damage != DAMAGE_NONE && t.requests < SAMPLE_SIZE &&
               w->now < w->scenario->workload->until;
    if (has_stopped(w, q, STOPPED_AFTER) || t.requests >= CONTROL_MAX ||
        w->now >= from + CONTROL_TIME || is_unsent(w, q))
        return false;
    return is_light(w) ? t.requests < SAMPLE_SIZE : t.answers < s->size || t.streak == 0;
}

static void follow_order(struct muster_world *w, struct request_survey *order)
{
    struct request_wait *x = &w->recovery->request_wait;
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        struct request_sample *s = &order->sample[i];
        const uint32_t source = s->damage ? source_of_sample(w, order, i) : REQUEST_OTHER;
        struct request_survey *survey = source == REQUEST_OTHER ? NULL : open_survey(w);
        if (!survey)
            continue;
        survey->from = order->from;
        if (!needs_more(w, source, s))
            continue;
        survey->sample[source] = *s;
        x->is_active = true;
    }
}

static void complete_order(struct muster_world *w, struct request_survey *order)
{
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++)
        if (order->sample[i].damage && source_of_sample(w, order, i) != REQUEST_OTHER)
            record_sample(w, source_of_sample(w, order, i), order->from, &order->sample[i]);
    order->waited = w->now - requests_last_fault_end(w);
    order->is_complete = true;
}

static bool is_sample_complete(const struct muster_world *w)
{
    const struct request_wait *x = &w->recovery->request_wait;
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        const struct request_sample *s = &x->survey->sample[i];
        if (s->damage == DAMAGE_NONE)
            continue;
        const struct request_query q = source_query(w, i, s->node, x->survey->from, 0);
        const bool is_total = source_tally_on(w, i, s->node, x->began, 0).answers == 0;
        if (!has_stopped(w, q, is_total ? ROUND_FAILURES : STOPPED_AFTER) &&
            requests_tally(w, q).requests < SAMPLE_SIZE)
            return false;
    }
    return true;
}

/* ---- the result ---- */

static muster_dur usual_duration(const struct muster_scenario *s)
{
    return muster_stretch_undo(s->workload->stretch, s->duration);
}

/* The first pauses are short. This is when they are over. */
static muster_time end_of_first_rounds(const struct muster_scenario *s)
{
    return s->duration + muster_time_max(usual_duration(s), STORM_END_MIN);
}

/* Whether it failed even after those. That means nothing if it often does so anyway. */
static bool heals_late(const struct muster_world *w, uint32_t source)
{
    const muster_time calm = requests_last_fault_end(w), soon = end_of_first_rounds(w->scenario);
    const muster_time from = muster_time_max(calm, w->scenario->duration);
    const struct request_tally before = source_before_faults(w, source);
    const struct request_tally first = source_tally_on(w, source, MUSTER_ANY, from, soon);
    return source_tally_on(w, source, MUSTER_ANY, calm, 0).last_failed > soon &&
           ((first.requests > 0 && first.answers == 0) ||
            (before.relapses == 0 && before.answers >= LOAD_REQUESTS_MIN));
}

/* Whether the written load ended badly, although it worked again after a pause. */
static bool may_be_storm(const struct muster_world *w, uint32_t source)
{
    const struct muster_scenario *s = w->scenario;
    const muster_time calm = requests_last_fault_end(w), until = s->workload->until;
    if (!recovery_wait_is_restored(w) || source_may_move_leader(w, source))
        return false;
    struct request_query q = source_query(w, source, MUSTER_ANY, calm, 0);
    if (until <= calm || requests_tally(w, q).last_failed > end_of_first_rounds(s))
        return heals_late(w, source);
    q.from = until - calm < 2 * STORM_SIGN_MIN ? calm : calm + (until - calm) / 2;
    q.until = w->recovery->request_wait.began;
    const struct request_tally late = requests_tally(w, q);
    const struct request_tally before = source_before_faults(w, source);
    const struct request_rate rate = {late.requests, late.answers};
    return late.requests >= 3 && 10 * late.answers <= 7 * late.requests &&
           late.streak < STREAK_AFTER_OUTAGE &&
           (before.relapses == 0 || requests_fall_short(rate, requests_rate(before), DOUBTFUL_GAP));
}

static void conclude_healed(const struct muster_world *w, uint32_t source, struct request_sample *s)
{
    const muster_time calm = requests_last_fault_end(w);
    const struct request_tally t = source_tally_on(w, source, MUSTER_ANY, calm, 0);
    *s = (struct request_sample){.node = MUSTER_ANY};
    if (t.streak == 0)
        return;
    if (source_before_faults(w, source).relapses == 0)
        s->slowness = muster_time_since(t.last_failed, calm);
    if (may_be_storm(w, source))
        s->damage = DAMAGE_UNDER_LOAD;
    s->is_late = s->damage == DAMAGE_UNDER_LOAD && heals_late(w, source);
}

/* Whether no run of a command without a timeout has ended in the second half of the sample. */
static bool hangs(const struct muster_world *w, uint32_t source, uint32_t node)
{
    const muster_time began = w->recovery->request_wait.survey->from;
    if (!source_is_command(source) ||
        w->scenario->workload->commands[source].entry.exec.timeout > 0)
        return false;
    const muster_dur pause = w->scenario->workload->commands[source].pause_max;
    return source_tally_on(w, source, node, 0, 0).last_ended + pause <
               began + (w->now - began) / 2 &&
           !has_stopped(w, source_query(w, source, node, began, 0), ROUND_FAILURES);
}

/* Failed requests may have used up stock too, so a control run must have some to spare. */
static void conclude_damaged(const struct muster_world *w, uint32_t source,
                             struct request_sample *s)
{
    const struct request_wait *x = &w->recovery->request_wait;
    const struct request_tally waited = source_tally_on(w, source, s->node, x->began, 0);
    const uint32_t earlier = source_tally_on(w, source, s->node, 0, 0).answers;
    const bool is_hung = hangs(w, source, s->node), is_total = waited.answers == 0 || is_hung;
    s->damage = is_total ? DAMAGE_TOTAL : DAMAGE_PARTIAL;
    s->size = smaller(2 + (waited.answers == 0 ? earlier / 2 : waited.requests), CONTROL_MAX / 2);
    record_sample(w, source, x->survey->from, s);
    if (is_hung)
        s->error[0] = 0;
    else if (s->rate.requests - s->rate.answers < 2 && !(is_total && source_is_command(source)))
        s->damage = DAMAGE_NONE;
}

static void conclude(struct muster_world *w)
{
    struct request_survey *survey = w->recovery->request_wait.survey;
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        struct request_sample *s = &survey->sample[i];
        if (s->damage != DAMAGE_NONE)
            conclude_damaged(w, i, s);
        else if (muster_member_set_count(source_senders(w, i)) > 0)
            conclude_healed(w, i, s);
        if (!source_is_command(i))
            memcpy(s->function, w->requests.function[i - REQUEST_COMMANDS], sizeof s->function);
    }
    survey->has_condition = recovery_wait_has_condition(w);
    survey->waited = w->now - requests_last_fault_end(w);
    survey->is_complete = true;
}

/* ---- rounds ---- */

/* How long the last round runs before its sample. Entries may have expired in the pause. */
static muster_dur warm_up(const struct muster_world *w)
{
    return w->shortcuts & MUSTER_SHORT_WAITS ? 0 : usual_duration(w->scenario) / 2;
}

/* A control run's requests succeed, so it ends its early rounds after as many of those. */
static bool has_failed_round(const struct muster_world *w, uint32_t source, bool is_last)
{
    const struct request_wait *x = &w->recovery->request_wait;
    const muster_time from = is_last ? muster_time_max(x->round, x->survey->from) : x->round;
    const struct request_query q = source_query(w, source, x->survey->sample[source].node, from, 0);
    const struct request_tally t = requests_tally(w, q);
    if (is_last)
        return has_stopped(w, q, SAMPLE_FAILURES);
    const uint32_t count = order_of(w) ? t.requests : t.requests - t.answers;
    /* A function that is seldom sent must not let the others use up the limit. */
    const struct request_query history = {REQUESTS_OF_HISTORY, .from = from};
    return count >= ROUND_FAILURES * muster_member_set_count(q.nodes) ||
           (is_light(w) && !source_is_command(source) &&
            requests_tally(w, history).requests >= LIGHT_ROUND);
}

static void schedule_round(struct muster_world *w)
{
    struct request_wait *x = &w->recovery->request_wait;
    const muster_time last_round = muster_time_since(x->survey->from, warm_up(w));
    const bool is_last = x->survey->from > 0 && w->now >= last_round && !is_light(w);
    if (is_last && w->now <= x->survey->from)
        x->round = muster_time_min(x->round, w->now);
    if (w->now < x->round)
        return;
    /* One source that fails must not cut short the sample of another. */
    bool is_over = is_last || w->now >= x->round + usual_duration(w->scenario);
    for (uint32_t i = 0; i < REQUEST_SOURCES; i++) {
        if (x->survey->sample[i].damage == DAMAGE_NONE)
            continue;
        const bool has_failed = has_failed_round(w, i, is_last);
        is_over = is_last ? is_over && has_failed : is_over || has_failed;
    }
    if (!is_over)
        return;
    /* Rounds a minute apart would always meet the same phase of a regular refusal. */
    const muster_dur waited = w->now - x->began;
    const bool shifts =
        !order_of(w) && waited > ROUND_PAUSE_MAX && waited / ROUND_PAUSE_MAX % 3 != 0;
    x->round = shifts ? muster_time_max(x->round + SHIFTING_STEP, w->now + ROUND_PAUSE_MAX / 2)
                      : w->now + muster_time_min(waited + MUSTER_SECOND, ROUND_PAUSE_MAX);
}

/* ---- the wait ---- */

/* Decide again which sources are in doubt, and whether the round goes on. */
static void review(struct muster_world *w)
{
    struct request_wait *x = &w->recovery->request_wait;
    const uint32_t main_update = requests_main_update(w, w->scenario->duration);
    x->rows_seen = w->requests.count;
    x->is_active = false;
    for (uint32_t i = 0; x->survey && i < REQUEST_SOURCES; i++)
        x->survey->sample[i].damage = DAMAGE_NONE;
    if (order_of(w))
        follow_order(w, order_of(w));
    for (uint32_t i = 0; !order_of(w) && i < REQUEST_SOURCES; i++)
        if (!x->precedes_finals || is_needed_by_finals(w, i, main_update))
            review_source(w, i, main_update);
    if (x->is_active)
        schedule_round(w);
    else if ((x->is_active = lacks_evidence(w)))
        x->round = w->now;
}

static bool applies(const struct muster_world *w)
{
    const struct recovery_wait *x = w->recovery;
    return w->scenario->workload && w->waits && !w->scenario->is_trial &&
           (order_of(w) || (x->is_demanded && recovery_wait_has_had_fault(w)));
}

/* Returns whether the samples of a run without an order are complete. */
static bool advance_samples(struct muster_world *w)
{
    struct request_survey *survey = w->recovery->request_wait.survey;
    if (survey->from == 0 && recovery_wait_is_overdue(w, w->recovery->request_wait.faults_end)) {
        survey->from = w->now + warm_up(w);
        schedule_round(w);
    }
    return survey->from > 0 && w->now >= survey->from &&
           (is_sample_complete(w) || recovery_wait_has_lost_patience(w, survey->from));
}

bool request_wait_advance(struct muster_world *w, bool precedes_finals)
{
    struct request_wait *x = &w->recovery->request_wait;
    struct request_survey *order = order_of(w);
    if (!applies(w) || (order ? order->is_complete : x->survey && x->survey->is_complete))
        return false;
    if (!x->is_active && (x->began == 0 || x->precedes_finals)) {
        x->began = x->round = w->now;
        if (x->survey)
            x->survey->from = 0;
    }
    x->precedes_finals = precedes_finals;
    if (!x->is_active || x->rows_seen != w->requests.count || w->now % MUSTER_SECOND == 0)
        review(w);
    else if (order)
        schedule_round(w);
    const bool is_over = x->is_active && !order && x->survey && advance_samples(w);
    x->ended = x->is_active ? w->now : x->ended;
    if (x->is_active && !is_over)
        return true;
    x->is_active = false;
    if (order)
        complete_order(w, order);
    else if (x->survey && (is_over || !precedes_finals))
        conclude(w);
    return false;
}

bool request_wait_runs_load(struct muster_world *w)
{
    const struct request_wait *x = &w->recovery->request_wait;
    if (w->recovery->is_prolonged)
        return sign_watch_runs_load(w->question->data, w->now);
    if (x->is_active && x->rows_seen != w->requests.count)
        review(w);
    return x->is_active && w->now >= x->round;
}
