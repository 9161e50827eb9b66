/* SPDX-License-Identifier: Apache-2.0 */
/* See damage_signs.h. */
#include "sim/judge/programs/damage_signs.h"

#include "core/base/crc32c.h"
#include "sim/history/workload.h"
#include "sim/judge/thresholds.h"

#include <stdio.h>

#define USUAL_RATE UINT32_MAX /* a variant whose "age" is the number of calls in a window */

const char *damage_kind_name(enum damage_kind kind)
{
    static const char *const names[] = {"thread", "throwing", "flooding", "leaderless", "silent"};
    return names[kind];
}

muster_time damage_end_of_load(const struct muster_scenario *s)
{
    return s->workload ? muster_time_min(s->workload->until, s->duration) : MUSTER_NEVER;
}

/* ---- nodes that can stand in for each other ---- */

static bool are_rivals(const struct sign_facts *run, uint32_t a, uint32_t b)
{
    return muster_member_set_has(run->kin[a].rivals, b);
}

static bool are_alike(const struct sign_facts *run, uint32_t a, uint32_t b)
{
    return muster_member_set_has(run->kin[a].alike, b);
}

static bool is_overdue(struct census_pulse p, muster_time now)
{
    return p.last == 0 ||
           muster_time_since(now, p.last) > muster_time_max(2 * p.longest_gap, SILENCE_MIN);
}

static bool is_regular(struct census_pulse p, muster_time now)
{
    return !is_overdue(p, now) && p.longest_gap <= PERIOD_MAX;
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

/* A standby may be silent, and which node that is may change. */
static uint32_t count_senders(const struct sign_facts *run, const struct census *c, uint32_t node,
                              muster_time until)
{
    uint32_t count = 0;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        count +=
            are_alike(run, node, p) && !is_overdue(c->node[p].sent, muster_time_min(until, c->now));
    return count;
}

/* The habit of that name with the highest count on any node like this one; all zero: none. */
static struct census_habit busiest(const struct sign_facts *run, const struct census *c,
                                   uint32_t node, uint32_t name)
{
    struct census_habit most = {0};
    for (const struct census_habit *h = c->habit; h < c->habit + c->habit_count; h++) {
        if (h->name != name || !are_alike(run, node, h->node))
            continue;
        most.count = muster_time_max(most.count, h->count);
        most.count_before_faults =
            muster_time_max(most.count_before_faults, h->count_before_faults);
        most.last = muster_time_max(most.last, h->last);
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
    const struct harmless_signs *harmless;
    struct damage_signs *found;
};

/* A node with another config than in the control run may differ on purpose. */
static bool is_watched(const struct sign_facts *run, uint32_t node, enum damage_kind kind)
{
    const struct node_kin *n = &run->kin[node];
    for (uint32_t p = 0; kind == SIGN_LEADERLESS && p < run->scenario->members; p++)
        if (are_rivals(run, node, p) && run->kin[p].may_stay >> kind & 1)
            return false;
    return n->is_active && !(n->may_stay >> kind & 1) &&
           (kind == SIGN_THREAD || kind == SIGN_THROWING || n->has_group_config);
}

/* variant: tells apart the signs of one kind and program. */
static uint32_t key_of(const struct sign_facts *run, const struct damage_sign *sign,
                       uint32_t variant)
{
    const uint32_t parts[] = {sign->kind, run->kin[sign->node].group, sign->habit, variant};
    return muster_crc32c(0, parts, sizeof parts);
}

static void add(struct search *x, struct damage_sign sign, uint32_t variant)
{
    sign.key = key_of(x->run, &sign, variant);
    sign.since = muster_time_max(sign.since, x->run->faults_ended);
    const struct harmless_sign seen = {sign.key,
                                       muster_time_since(x->run->census->now, sign.since)};
    if (is_watched(x->run, sign.node, sign.kind) && !harmless_signs_cover(x->harmless, seen) &&
        x->found->count < DAMAGE_SIGNS_MAX)
        x->found->at[x->found->count++] = sign;
}

static void find_missing_thread(struct search *x, uint32_t node)
{
    const struct node_kin *n = &x->run->kin[node];
    struct damage_sign sign = {SIGN_THREAD, node, .level = n->threads_before};
    if (!n->dead_thread || x->run->census->node[node].threads >= sign.level)
        return;
    (void)snprintf(sign.subject, sizeof sign.subject, "%s", n->dead_thread);
    (void)snprintf(sign.error, sizeof sign.error, "%s", n->thread_error);
    add(x, sign, muster_crc32c(0, n->dead_thread, strlen(n->dead_thread)));
}

static void find_recurring_trace(struct search *x, const struct census_habit *h)
{
    struct damage_sign sign = {SIGN_THROWING, h->node, h->name};
    if (h->is_call || h->count < 2 || h->last <= x->run->faults_ended ||
        x->run->census->now - h->last > 2 * muster_time_max(h->gaps[0], h->gaps[1]))
        return;
    memcpy(sign.error, h->text, sizeof sign.error);
    add(x, sign, 0);
}

static void find_flood(struct search *x, const struct census_habit *h)
{
    const struct census *c = x->run->census;
    struct damage_sign sign = {SIGN_FLOODING, h->node, h->name, census_recent_calls(c, h)};
    const struct harmless_sign rate = {key_of(x->run, &sign, USUAL_RATE), sign.level};
    if (sign.level < FLOOD_MIN || harmless_signs_cover(x->harmless, rate) ||
        !exceeds(sign.level, FLOOD_SUSPECT,
                 busiest(x->run, c, h->node, h->name).count_before_faults, c->before_faults))
        return;
    (void)snprintf(sign.subject, sizeof sign.subject, "%.47s", h->text);
    add(x, sign, (uint32_t)__builtin_clz(sign.level)); /* a harmless rate excuses no higher one */
}

static void find_leaderless(struct search *x, uint32_t node)
{
    const struct census_pulse led = leadership(x->run, x->run->census, node);
    for (uint32_t i = 0; i < x->found->count; i++)
        if (x->found->at[i].kind == SIGN_LEADERLESS &&
            are_rivals(x->run, node, x->found->at[i].node))
            return;
    if (x->run->kin[node].can_lead && is_overdue(led, x->run->census->now))
        add(x, (struct damage_sign){SIGN_LEADERLESS, node, .since = led.last}, 0);
}

static void find_silence(struct search *x, uint32_t node)
{
    const struct census *c = x->run->census;
    const muster_time until = damage_end_of_load(x->run->scenario);
    if (c->node[node].is_client && is_overdue(c->node[node].sent, muster_time_min(until, c->now)))
        add(x, (struct damage_sign){SIGN_SILENT, node, .since = c->node[node].sent.last},
            count_senders(x->run, c, node, until));
}

void damage_signs_find(const struct sign_facts *run, const struct harmless_signs *harmless,
                       struct damage_signs *ret)
{
    struct search x = {run, harmless, ret};
    const struct census *c = run->census;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        find_missing_thread(&x, p);
    for (uint32_t i = 0; i < c->habit_count; i++)
        find_recurring_trace(&x, &c->habit[i]);
    for (uint32_t i = 0; i < c->habit_count; i++)
        find_flood(&x, &c->habit[i]);
    for (uint32_t p = 0; p < run->scenario->members; p++)
        find_leaderless(&x, p);
    for (uint32_t p = 0; p < run->scenario->members; p++)
        find_silence(&x, p);
}

/* ---- confirmation ---- */

bool damage_sign_has_cleared(const struct sign_facts *run, const struct damage_sign *sign,
                             muster_time from)
{
    const struct census *c = run->census;
    const struct census_habit *h = census_find(c, sign->node, sign->habit);
    switch (sign->kind) {
    case SIGN_THREAD:
        return c->node[sign->node].threads >= sign->level;
    case SIGN_THROWING: {
        const muster_dur gap = h ? muster_time_max(h->gaps[0], h->gaps[1]) : 0;
        return !h ||
               c->now - h->last > muster_time_min(muster_time_max(4 * gap, TRACES_END), PERIOD_MAX);
    }
    case SIGN_FLOODING:
        return !h || census_recent_calls(c, h) < muster_time_max(FLOOD_MIN, sign->level / 10) / 2;
    case SIGN_LEADERLESS:
        return leadership(run, c, sign->node).last >= from;
    case SIGN_SILENT:
        return c->node[sign->node].sent.last >= from;
    }
    return true;
}

bool damage_sign_is_usual(const struct sign_facts *run, const struct damage_sign *sign,
                          const struct census *seen, const struct census *control,
                          muster_time until)
{
    const struct census_habit usual = busiest(run, control, sign->node, sign->habit);
    switch (sign->kind) {
    case SIGN_THREAD:
        return control->node[sign->node].threads <= seen->node[sign->node].threads;
    case SIGN_THROWING:
        return usual.last > control->now / 2;
    case SIGN_FLOODING:
        return usual.count < 2 || !exceeds(sign->level, FLOOD_FACTOR, usual.count, control->now);
    case SIGN_LEADERLESS:
        return !is_regular(leadership(run, control, sign->node), control->now);
    case SIGN_SILENT:
        return control->node[sign->node].sent.longest_gap > PERIOD_MAX ||
               count_senders(run, control, sign->node, until) <=
                   count_senders(run, seen, sign->node, until);
    }
    return true;
}

void damage_signs_learn_rates(const struct sign_facts *run, const struct census *control,
                              struct harmless_signs *harmless)
{
    const uint64_t windows = control->now / CENSUS_WINDOW + 1;
    for (const struct census_habit *h = control->habit; h < control->habit + control->habit_count;
         h++) {
        const struct damage_sign sign = {SIGN_FLOODING, h->node, h->name};
        const uint64_t most = FLOOD_SUSPECT * h->count / windows;
        if (h->is_call && most >= 2 * FLOOD_MIN)
            harmless_signs_add(harmless,
                               (struct harmless_sign){key_of(run, &sign, USUAL_RATE), most});
    }
}
