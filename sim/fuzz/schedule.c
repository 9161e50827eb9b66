/* SPDX-License-Identifier: Apache-2.0 */
/* Decides what each input for real programs tries. */
#include "sim/fuzz/guide.h"

#include "sim/fuzz/plan_inside.h"

enum input {
    SWEEP = 's',
    TOUR = 't',
    MAINTENANCE = 'm',
    SERIES = 'r',
    DELAYS = 'd',
    FOLLOW_UP = 'f',
    CONDITIONS = 'c',
    BLIND = 'b',
    MUTATION = 'x',
};

/* A campaign may end within its first round. So that has plain faults, which expose most bugs, and
 * MUSTER_GUIDE_TOURS tours. Follow-ups need the results of an earlier round. */
static enum input input_at(uint64_t number)
{
    static const char rounds[][MUSTER_GUIDE_ROUND + 1] = {
        "smtsdstrsmtsrsdb", /* the first */
        "frsfcfdmfsrftfbs", /* up to MUSTER_GUIDE_YOUNG */
        "frxfcfdmfsrftfbx",
    };
    const int age = (number >= MUSTER_GUIDE_ROUND) + (number >= MUSTER_GUIDE_YOUNG);
    return (enum input)rounds[age][number % MUSTER_GUIDE_ROUND];
}

/* How many inputs of its sweep precede this one. A later round has one input of each sweep. */
static uint64_t step_at(uint64_t number)
{
    uint64_t step = muster_time_since(number, MUSTER_GUIDE_YOUNG) / MUSTER_GUIDE_ROUND;
    for (uint64_t i = 0; i < number && i < MUSTER_GUIDE_YOUNG; i++)
        step += input_at(i) == input_at(number);
    return step;
}

static void add_commands(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    if (!(p->allowed & FAULT(EXEC)) || one_in(r, 2))
        return;
    for (uint32_t left = 1 + below(r, 3); left > 0 && plan_spare(p, f) > 0; left--) {
        struct muster_plan_entry *e = &p->entry[p->count];
        *e = (struct muster_plan_entry){.fault = MUSTER_FAULT_EXEC};
        e->when.at = muster_time_max(draw_time(p, r), plan_steady(p, f->baseline));
        p->count += entry_draw_what(e, p, f, r);
    }
}

/* Make an input that repeats no earlier run. A series replaces a kind that does not apply. */
static void make_fresh(struct muster_guide *g, struct muster_plan *p,
                       const struct muster_plan_frame *f, uint64_t seed, enum input input,
                       uint64_t step)
{
    struct muster_random r = plan_begin(p, f, seed);
    switch (input) {
    case SWEEP:
        muster_plan_sweep(p, f, seed, step);
        break;
    case TOUR:
        plan_add_tour(p, f, &g->toured, &r);
        break;
    case MAINTENANCE:
        plan_add_maintenance(p, f, step, &r);
        break;
    case SERIES:
        plan_add_power_loss(p, f, p->count + plan_spare(p, f), &r);
        break;
    case DELAYS:
        plan_add_delays(p, f, g, &r);
        if (!one_in(&r, 4))
            plan_add_series(p, f, g, &r);
        break;
    case CONDITIONS:
        muster_plan_adapt(p, f, seed);
        return;
    case BLIND:
        muster_plan_draw(p, f, seed);
        return;
    case FOLLOW_UP:
    case MUTATION:
        break;
    }
    if (p->count == 0)
        plan_add_series(p, f, g, &r);
}

bool muster_guide_make(struct muster_guide *g, struct muster_plan *p,
                       const struct muster_plan_frame *f, uint64_t seed, uint32_t shard,
                       uint32_t shards)
{
    assert(f->baseline && shard < shards);
    const uint64_t number = g->made++;
    const enum input input = input_at(number);
    struct muster_random r = plan_generator(~seed);
    const bool follows_up = input == FOLLOW_UP && plan_make_follow_up(g, p, f, seed);
    if (!follows_up)
        make_fresh(g, p, f, seed, input, step_at(number) * shards + shard);
    plan_add_aimed(p, f, muster_time_since(f->bounds.low, p->count), &r);
    if ((input == SWEEP || input == MAINTENANCE) && number >= MUSTER_GUIDE_ROUND && one_in(&r, 2))
        plan_add_delays(p, f, g, &r);
    if (!follows_up)
        add_commands(p, f, &r);
    plan_repair(p);
    return input != MUTATION;
}
