/* SPDX-License-Identifier: Apache-2.0 */
/* Mutates a plan: makes a few small changes, and sets another seed. */
#include "sim/fuzz/strategy.h"

#include <string.h>

enum change {
    CHANGE_TIME,
    CHANGE_WHEN,
    CHANGE_WHAT,
    CHANGE_LENGTH,
    CHANGE_ADD,
    CHANGE_ADD_MORE, /* the same: adding is twice as likely as removing */
    CHANGE_REMOVE,
    CHANGE_SPLICE,
    CHANGE_SHIFT,
    CHANGE_CONDITIONS,
    CHANGE_COUNT
};

/* Replace the entries after a random time with those of another plan. */
static void splice_in(struct muster_plan *p, const struct muster_plan *other,
                      struct muster_random *r)
{
    muster_time cut = muster_random_between(r, p->first, p->calm);
    for (uint32_t i = p->count; i > 0; i--)
        if (p->entry[i - 1].when.at >= cut)
            plan_remove_entries(p, i - 1, i);
    for (uint32_t i = 0; i < other->count && plan_room(p) > 0; i++) {
        const struct muster_plan_entry *e = &other->entry[i];
        bool fits = e->when.at >= cut && p->allowed >> e->fault & 1;
        /* An entry fits only if this plan has the targets, replicas and configurations that it
         * needs. */
        if (other->target[0] && entry_names(e, other->target))
            fits = fits && strcmp(p->target, other->target) == 0;
        if (e->fault == MUSTER_FAULT_STORE_FAILOVER || entry_names(e, "store.1"))
            fits = fits && p->replicas >= other->replicas;
        if (e->fault == MUSTER_FAULT_RESTART)
            fits = fits && memcmp(p->config, other->config, sizeof p->config) == 0;
        if (e->fault == MUSTER_FAULT_CLOCK_DRIFT)
            fits = fits && p->assumptions == other->assumptions && p->drift_ppm == other->drift_ppm;
        if (!fits)
            continue;
        p->entry[p->count] = *e;
        p->entry[p->count++].given_after = 0;
    }
}

static void shift(struct muster_plan *p, uint32_t from, struct muster_random *r)
{
    muster_dur by = draw_wide(r, MUSTER_MILLISECOND, p->calm / 2);
    bool earlier = one_in(r, 2);
    for (uint32_t i = from; i < p->count; i++) {
        struct muster_plan_entry *e = &p->entry[i];
        muster_time at = earlier ? muster_time_since(e->when.at, by) : e->when.at + by;
        e->when.at = at / MUSTER_MICROSECOND * MUSTER_MICROSECOND;
    }
}

static void change_conditions(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    uint64_t which = muster_random_below(r, 3);
    if (which == 0)
        draw_config(p, f, r);
    if (!plan_has_own_surroundings(f))
        return; /* the scenario gives them */
    if (which == 0)
        draw_network(p, r);
    else if (which == 1)
        draw_clocks(p, f, r);
    else
        draw_disk(p, f, r);
}

/* Change one entry. It stays as it is if no new one can be drawn. */
static void change_entry(struct muster_plan *p, const struct muster_plan_frame *f,
                         enum change change, uint32_t i, struct muster_random *r)
{
    struct muster_plan_entry *e = &p->entry[i], new = *e;
    muster_dur by = draw_wide(r, MUSTER_MICROSECOND, 4 * p->pace) / MUSTER_MICROSECOND;
    bool less = one_in(r, 2);
    by *= MUSTER_MICROSECOND;
    switch (change) {
    case CHANGE_TIME:
        new.when.at = less ? muster_time_since(e->when.at, by) : e->when.at + by;
        break;
    case CHANGE_LENGTH:
        if (e->lasts == 0)
            return;
        new.lasts = less && e->lasts > by ? e->lasts - by : e->lasts + by;
        break;
    case CHANGE_WHEN:
        entry_draw_when(&new, p, f, r);
        break;
    default:
        if (!entry_draw_what(&new, p, f, r))
            return;
        break;
    }
    *e = new;
}

static void change_once(struct muster_plan *p, const struct muster_plan_frame *f,
                        const struct muster_plan *other, struct muster_random *r)
{
    enum change change = (enum change)muster_random_below(r, CHANGE_COUNT);
    const uint32_t position = plan_size(p) > 0 ? below(r, plan_size(p)) : 0;
    const uint32_t i = plan_generated_before(p, position);
    bool free = i < p->count && !plan_at(p, position)->given && !p->entry[i].early;
    switch (change) {
    case CHANGE_TIME:
    case CHANGE_WHEN:
    case CHANGE_WHAT:
    case CHANGE_LENGTH:
        if (free)
            change_entry(p, f, change, i, r);
        break;
    case CHANGE_ADD:
    case CHANGE_ADD_MORE:
        plan_add_drawn(p, f, draw_bit(r, p->allowed), r);
        break;
    case CHANGE_REMOVE:
        if (free)
            plan_remove_entries(p, i, i + 1);
        break;
    case CHANGE_SPLICE:
        splice_in(p, other, r);
        break;
    case CHANGE_SHIFT:
        shift(p, i, r);
        break;
    case CHANGE_CONDITIONS:
        change_conditions(p, f, r);
        break;
    case CHANGE_COUNT:
        break;
    }
}

void muster_plan_mutate(struct muster_plan *p, const struct muster_plan_frame *f,
                        const struct muster_plan *from, const struct muster_plan *other,
                        uint64_t seed)
{
    struct muster_random random = {seed * UINT64_C(0xd6e8feb86659fd93) + 2}, *r = &random;
    muster_plan_copy(p, from);
    p->seed = seed;
    p->change_count = 0;
    p->keeps_seed = false;
    for (uint64_t left = 1 + muster_random_below(r, 5); left > 0; left--)
        change_once(p, f, other, r);
    plan_repair(p);
}

static const struct muster_fuzz_kept *kept_at(const struct muster_strategy_turn *t, uint64_t age)
{
    return &t->kept[(t->kept_count - 1 - age) % MUSTER_FUZZ_CORPUS_MAX];
}

/* A plan of the frame from the corpus: in half of the cases from its newest quarter, where
 * something new was found last. Null if there is none. */
static const struct muster_fuzz_kept *draw_kept(const struct muster_strategy_turn *t,
                                                struct muster_random *r)
{
    uint16_t ages[MUSTER_FUZZ_CORPUS_MAX];
    uint32_t count = 0;
    for (uint16_t age = 0; age < t->kept_count && age < MUSTER_FUZZ_CORPUS_MAX; age++)
        if (kept_at(t, age)->frame == t->frame_index)
            ages[count++] = age;
    if (count == 0)
        return NULL;
    const bool is_recent = one_in(r, 2);
    return kept_at(t, ages[below(r, is_recent ? count / 4 + 1 : count)]);
}

bool strategy_mutation(const struct muster_strategy_turn *t)
{
    struct muster_random r = plan_generator(t->seed);
    const struct muster_fuzz_kept *from = draw_kept(t, &r);
    if (!from)
        return false;
    const struct muster_plan_frame *f = t->frame;
    muster_plan_mutate(t->plan, f, from->plan, draw_kept(t, &r)->plan, t->seed);
    /* A system with fault patterns of its own has more entries than `count` to begin with. */
    return !f->adapts || !plan_sets(f, "count") ||
           (t->plan->count >= f->bounds.low && t->plan->count <= f->bounds.high);
}
