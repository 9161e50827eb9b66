/* SPDX-License-Identifier: Apache-2.0 */
/* See check_tally.h. */
#include "sim/judge/all_runs/check_tally.h"

#include "sim/judge/all_runs/must_reach.h"
#include "sim/judge/all_runs/vacuity.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/verdict.h"
#include "sim/match/event_names.h"
#include "sim/world/observe/private_traits.h"
#include "sim/world/world_inside.h"

size_t muster_check_tally_size(const struct muster_scenario *s)
{
    return sizeof(struct muster_check_tally) + s->entry_count + s->expect_count;
}

/* Returns whether this call has set it. */
static bool set_bit(uint64_t *set, uint32_t i)
{
    const uint64_t bit = UINT64_C(1) << i % 64;
    return !(set[i / 64] & bit) && !(__atomic_fetch_or(&set[i / 64], bit, __ATOMIC_RELAXED) & bit);
}

/* Each load of a scenario creates the properties of its script again, so names must match them. */
static void add_properties(struct muster_check_tally *t, const struct muster_world *w)
{
    const struct muster_scenario *s = t->scenario;
    const struct muster_mistakes *made = &w->mistakes;
    for (uint32_t own = 0; own < w->use_count; own++) {
        const struct muster_property *p = w->use[own].property;
        const uint32_t i = own < s->property_count && s->properties[own].property == p
                               ? own
                               : muster_scenario_property_index(s, p->name);
        if (i == s->property_count ||
            (muster_exercised_has(t->exercised, i) && !(p->traits & MUSTER_GIVES_EXCUSE)))
            continue;
        const char *reason = muster_unexercised_reason(w, own);
        if (w->use[own].judged > 0 || w->use[own].failed)
            (void)set_bit(t->exercised, i);
        else if (reason && reason[0] && set_bit(t->explained, i))
            (void)snprintf(t->reason[i], sizeof t->reason[i], "%s", reason);
        for (const struct muster_mistake *m = made->at; m < made->at + made->count; m++)
            if (m->kind == MUSTER_MISTAKE_UNEXERCISED && strcmp(m->text, p->name) == 0)
                (void)set_bit(t->missed, i);
    }
}

static void widen(uint32_t *bound, uint32_t value, bool is_lower)
{
    uint32_t old = __atomic_load_n(bound, __ATOMIC_RELAXED);
    while ((old == 0 || (is_lower ? value < old : value > old)) &&
           !__atomic_compare_exchange_n(bound, &old, value, false, __ATOMIC_RELAXED,
                                        __ATOMIC_RELAXED))
        continue;
}

void muster_check_tally_add_operations(struct muster_check_tally *t, uint32_t count)
{
    widen(&t->fewest_operations, count + 1, true);
    widen(&t->most_operations, count + 1, false);
}

static void add_checks(struct muster_check_tally *t, const struct muster_world *w)
{
    const struct request_query load = {REQUESTS_OF_HISTORY & ~REQUESTS_OF(REQUEST_OTHER),
                                       .until = w->scenario->duration};
    if (w->recorder)
        muster_check_tally_add_operations(t, requests_tally(w, load).successes);
    add_properties(t, w);
    muster_goals_add(&t->goals, w->arena);
    if (w->counting.has_led && !t->has_leader)
        t->has_leader = true;
    for (uint32_t p = 0; p < w->process_count && !t->has_token; p++)
        if (w->process[p].claim.epoch != 0)
            t->has_token = true;
    if (w->recovery && w->recovery->waivers)
        t->waivers |= w->recovery->waivers;
}

/* A search drops `expect`, since `count: 0` may be meant for the written timeline alone. An event
 * that this timeline has too, in another window or on another node, cannot go under `never`. */
static void add_unexpected_events(struct muster_check_tally *t, const struct muster_world *w,
                                  bool is_as_written)
{
    for (uint32_t i = 0; i < t->scenario->expect_count; i++) {
        const struct muster_expectation *x = &t->scenario->expect[i];
        if (x->kind != MUSTER_EXPECT_EVENT || x->max > 0 || !muster_world_has_emitted(w, x->event))
            continue;
        const char *name = scenario_event_name(t->scenario, x->event);
        muster_goals_remark(&t->goals, MUSTER_GOAL_NOTE, is_as_written,
                            "the event '%s' occurred under added faults, to which `count: 0` does "
                            "not apply; to make that a failure, write `never: [%s]`", name, name);
    }
}

void muster_check_tally_add(struct muster_check_tally *t, const struct muster_arena *a)
{
    const struct muster_world *w = (const void *)a->base;
    const struct muster_scenario *s = w->scenario;
    assert(s->entry_count == t->scenario->entry_count);
    assert(s->expect_count == t->scenario->expect_count);
    add_checks(t, w);
    muster_world_entries(a, t->deeds);
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (w->entry[i].has_matched)
            __atomic_fetch_or(&t->deeds[i], MUSTER_ENTRY_MATCHED, __ATOMIC_RELAXED);
    add_unexpected_events(t, w, true);
    muster_vacuity_add(a, t->deeds + s->entry_count);
    if (w->stopped && judge_verdict(w)->expected_failure)
        t->failed_as_expected = true;
    else if (!w->failed)
        t->passed = true;
}

/* A search reorders the entries and rewrites their text, but keeps their timing. */
static bool is_same_entry(const struct muster_entry *a, const struct muster_entry *b)
{
    return a->verb == b->verb && a->when == b->when && a->at == b->at && a->nth == b->nth &&
           a->delay == b->delay && a->lasts == b->lasts && a->has_of == b->has_of &&
           a->of.index == b->of.index && !a->filter == !b->filter;
}

/* The counterpart of an entry in a variant, or its entry_count. Those alike keep their order. */
static uint32_t find_entry(const struct muster_scenario *s, uint32_t entry,
                           const struct muster_scenario *variant)
{
    const struct muster_entry *e = &s->timeline[entry];
    uint32_t earlier = 0, i = 0;
    for (uint32_t k = 0; k < entry; k++)
        earlier += is_same_entry(&s->timeline[k], e);
    while (i < variant->entry_count && (!is_same_entry(&variant->timeline[i], e) || earlier-- > 0))
        i++;
    return i;
}

void muster_check_tally_add_variant(struct muster_check_tally *t, const struct muster_arena *a)
{
    const struct muster_world *w = (const void *)a->base;
    struct muster_memory m = {0};
    uint8_t *deeds = NULL;
    add_checks(t, w);
    add_unexpected_events(t, w, false);
    for (uint32_t i = 0; i < t->scenario->entry_count; i++) {
        if (t->deeds[i] & MUSTER_ENTRY_MATCHED &&
            muster_entry_took_effect(t->scenario, i, t->deeds[i]))
            continue;
        const uint32_t own = find_entry(t->scenario, i, w->scenario);
        if (own == w->scenario->entry_count || !w->entry[own].has_matched)
            continue;
        if (!deeds)
            muster_world_entries(a, deeds = muster_memory_take(&m, w->scenario->entry_count));
        /* It is not the scenario's mistake if an added fault gets in the way of this one. */
        const uint8_t deed = deeds[own] & ~(MUSTER_ENTRY_CUT_SHORT | MUSTER_ENTRY_SKIPPED);
        __atomic_fetch_or(&t->deeds[i], deed | MUSTER_ENTRY_MATCHED, __ATOMIC_RELAXED);
    }
    muster_memory_free(&m);
}
