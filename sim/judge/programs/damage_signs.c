/* SPDX-License-Identifier: Apache-2.0 */
/* See damage_signs.h. */
#include "sim/judge/programs/damage_signs.h"

#include "sim/judge/allowed.h"
#include "sim/judge/thresholds.h"

#include <stdio.h>

struct muster_evidence damage_evidence(const struct muster_scenario *s,
                                       const struct damage_sign *sign)
{
    static const char *const names[] = {"dead_thread", "throwing", "flooding", "leaderless",
                                        "stopped_work"};
    /* Whichever error has ended a thread, it is the same bug. */
    return *EVIDENCE(LASTING_DAMAGE, .detail = names[sign->kind], .node = s->names[sign->node],
                     .subject = sign->kind == SIGN_THREAD     ? sign->thread
                                : sign->kind == SIGN_THROWING ? nullptr
                                                              : sign->text,
                     .quote = sign->kind == SIGN_THROWING ? sign->text : nullptr);
}

static bool are_rivals(const struct sign_facts *run, uint32_t a, uint32_t b)
{
    return muster_member_set_has(run->kin[a].rivals, b);
}

/* That of a node's whole election. */
static struct census_pulse leadership(const struct sign_facts *run, const struct census *c,
                                      uint32_t node)
{
    struct census_pulse all = {0};
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (are_rivals(run, node, p))
            all =
                (struct census_pulse){muster_time_max(all.last, c->node[p].led.last),
                                      muster_time_max(all.longest_gap, c->node[p].led.longest_gap)};
    return all;
}

/* The most calls in *c of the node's group, or of a node that has all but stopped making them. */
static uint64_t usual_calls(const struct sign_facts *run, const struct census *c,
                            const struct damage_sign *sign)
{
    uint64_t most = 0;
    CENSUS_EACH (h, c) {
        if (h->name != sign->habit)
            continue;
        const struct census_habit *now = census_find(run->census, h->node, h->name);
        if (run->kin[h->node].group == run->kin[sign->node].group || !now ||
            census_recent_calls(run->census, now) * STOPPED_DIVISOR < sign->level)
            most = muster_time_max(most, c == run->census ? h->count_before_faults : h->count);
    }
    return most;
}

/* Whether so many calls in a window are `factor` times as frequent as `usual` in `time`. */
static bool exceeds(uint64_t calls, uint64_t factor, uint64_t usual, muster_dur time)
{
    return calls * (muster_time_max(time, CENSUS_WINDOW) / MUSTER_MILLISECOND) >=
           factor * usual * (CENSUS_WINDOW / MUSTER_MILLISECOND);
}

/* ---- suspicion ---- */

struct search {
    const struct sign_facts *run;
    const struct census *usual; /* may be null */
    struct damage_signs *found;
};

static bool is_allowed(const struct sign_facts *run, struct damage_sign sign, uint32_t node)
{
    sign.node = node;
    const struct muster_evidence e = damage_evidence(run->scenario, &sign);
    return !sign.is_demanded && allow_covers(run->scenario, &e);
}

/* A node with another config than in the control run may differ on purpose. */
static bool is_watched(const struct sign_facts *run, const struct damage_sign *sign)
{
    const struct node_kin *n = &run->kin[sign->node];
    for (uint32_t p = 0; sign->kind == SIGN_LEADERLESS && p < run->scenario->members; p++)
        if (are_rivals(run, sign->node, p) && is_allowed(run, *sign, p))
            return false;
    return n->is_active && !is_allowed(run, *sign, sign->node) &&
           (sign->kind == SIGN_THREAD || sign->kind == SIGN_THROWING || n->has_group_config);
}

static void add(const struct search *x, struct damage_sign sign, const char *text)
{
    (void)snprintf(sign.text, sizeof sign.text, "%s", text);
    if ((x->usual && damage_sign_is_usual(x->run, &sign, x->usual)) || !is_watched(x->run, &sign))
        return;
    x->found->has_more = x->found->count == DAMAGE_SIGNS_MAX;
    if (!x->found->has_more)
        x->found->at[x->found->count++] = sign;
}

static void find_dead_threads(const struct search *x, uint32_t node)
{
    const struct node_kin *n = &x->run->kin[node];
    for (uint32_t i = 0; i < n->dead_thread_count; i++) {
        struct damage_sign sign = {SIGN_THREAD, node};
        (void)snprintf(sign.thread, sizeof sign.thread, "%s", n->dead_threads[i].name);
        add(x, sign, n->dead_threads[i].error);
    }
}

static void find_recurring_trace(const struct search *x, const struct census_habit *h)
{
    if (h->kind == HABIT_TRACE && h->bursts >= 2 && h->pulse.last > x->run->faults_ended &&
        x->run->census->now - h->pulse.last <= 2 * muster_time_max(h->gaps[0], h->gaps[1]))
        add(x, (struct damage_sign){SIGN_THROWING, h->node, h->name}, h->text);
}

static void find_flood(const struct search *x, const struct census_habit *h)
{
    const struct census *c = x->run->census;
    const struct damage_sign sign = {SIGN_FLOODING, h->node, h->name, census_recent_calls(c, h)};
    if (h->kind == HABIT_CALL && sign.level >= FLOOD_MIN &&
        exceeds(sign.level, FLOOD_SUSPECT, usual_calls(x->run, c, &sign), c->before_faults))
        add(x, sign, h->text);
}

static void find_leaderless(const struct search *x, uint32_t node)
{
    for (uint32_t i = 0; i < x->found->count; i++)
        if (x->found->at[i].kind == SIGN_LEADERLESS &&
            are_rivals(x->run, node, x->found->at[i].node))
            return;
    if (x->run->kin[node].can_lead &&
        census_is_overdue(leadership(x->run, x->run->census, node), x->run->census->now))
        add(x, (struct damage_sign){SIGN_LEADERLESS, node}, "");
}

/* A node's calls say best what it has stopped, so an entry of `allow` for one covers its lines. */
static void find_stopped_work(const struct search *x, uint32_t node)
{
    bool may_stop = false;
    for (enum habit_kind kind = HABIT_CALL; kind <= HABIT_CONTACT; kind++) {
        const bool is_covered = may_stop;
        CENSUS_EACH (h, x->usual) {
            if (h->node != node || h->kind != kind || !work_recurs(x->run, x->usual, h) ||
                (is_covered && !work_is_demanded(x->run->scenario, h)) ||
                work_state_of(x->run, x->usual, h) != WORK_HAS_STOPPED)
                continue;
            const uint32_t before = x->found->count;
            add(x,
                (struct damage_sign){SIGN_STOPPED_WORK, node, h->name, .habit_kind = kind,
                                     .is_demanded = work_is_demanded(x->run->scenario, h)},
                h->text);
            may_stop |= x->found->count == before;
        }
    }
}

void damage_signs_find(const struct sign_facts *run, const struct census *usual,
                       struct damage_signs *ret)
{
    const struct search x = {run, usual, ret};
    const uint32_t members = run->scenario->members;
    ret->count = 0;
    ret->has_more = false;
    for (uint32_t p = 0; p < members; p++)
        find_dead_threads(&x, p);
    CENSUS_EACH (h, run->census)
        find_recurring_trace(&x, h);
    CENSUS_EACH (h, run->census)
        find_flood(&x, h);
    for (uint32_t p = 0; p < members; p++)
        find_leaderless(&x, p);
    /* A server may only lack its clients, so those come first. */
    for (uint32_t i = 0; usual && i < 2 * members; i++)
        if (usual->node[i % members].is_server == (i >= members))
            find_stopped_work(&x, i % members);
}

/* ---- confirmation ---- */

static bool has_stopped_work(const struct sign_facts *run, const struct damage_sign *sign,
                             const struct census *usual)
{
    const struct census_habit *h = census_find(usual, sign->node, sign->habit);
    return h && work_recurs(run, usual, h) && work_state_of(run, usual, h) == WORK_HAS_STOPPED;
}

bool damage_sign_has_cleared(const struct sign_facts *run, const struct damage_sign *sign,
                             const struct census *usual)
{
    const struct census *c = run->census;
    const struct census_habit *h = census_find(c, sign->node, sign->habit);
    switch (sign->kind) {
    case SIGN_THREAD:
        return c->node[sign->node].old_threads >= sign->level;
    case SIGN_THROWING: {
        const muster_dur gap = h ? muster_time_max(h->gaps[0], h->gaps[1]) : 0;
        return !h || c->now - h->pulse.last >
                         muster_time_min(muster_time_max(4 * gap, TRACES_END), PERIOD_MAX);
    }
    case SIGN_FLOODING:
        return !h || census_recent_calls(c, h) < muster_time_max(FLOOD_MIN, sign->level / 10) / 2;
    case SIGN_LEADERLESS:
        return leadership(run, c, sign->node).last >= c->mark;
    case SIGN_STOPPED_WORK:
        return !has_stopped_work(run, sign, usual);
    }
    return true;
}

bool damage_sign_is_usual(const struct sign_facts *run, const struct damage_sign *sign,
                          const struct census *usual)
{
    const struct census_node *n = &usual->node[sign->node];
    switch (sign->kind) {
    case SIGN_THREAD:
        return (run->stage == SIGNS_DECIDED ? n->old_threads : n->threads) <=
               run->census->node[sign->node].old_threads;
    case SIGN_THROWING:
        CENSUS_EACH (h, usual)
            if (h->name == sign->habit && h->pulse.last > usual->now / 2)
                return true;
        return false;
    case SIGN_FLOODING: {
        const uint64_t calls = usual_calls(run, usual, sign);
        return calls < 2 || !exceeds(sign->level, FLOOD_FACTOR, calls, usual->now);
    }
    case SIGN_LEADERLESS:
        return !census_is_regular(leadership(run, usual, sign->node), usual->now);
    case SIGN_STOPPED_WORK:
        return !has_stopped_work(run, sign, usual);
    }
    return true;
}
