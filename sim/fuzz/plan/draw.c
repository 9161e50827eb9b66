/* SPDX-License-Identifier: Apache-2.0 */
/* Draws a plan: the cluster and its conditions, unless a scenario gives them, then the faults. Each
 * plan uses only a few kinds of faults, so that frequent kinds do not hide rare ones. */
#include "sim/fuzz/plan/plan_inside.h"

#include "sim/fuzz/adaptive.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void plan_append(struct plan_line *o, const char *format, ...)
{
    va_list ap;
    va_start(ap, format);
    int n = vsnprintf(o->at + o->used, o->size - o->used, format, ap);
    va_end(ap);
    if (n > 0 && (size_t)n < o->size - o->used)
        o->used += (size_t)n;
    else
        o->at[o->used] = 0;
}

/* ---- conditions ---- */

/* Latency and sync stay low enough for the failover bound, which holds while a round trip and a
 * sync take at most renew_every / 12. */
void draw_network(struct muster_plan *p, struct muster_random *r)
{
    unsigned most = (unsigned)draw_wide(r, 500, p->pace / 60 / MUSTER_MICROSECOND);
    unsigned least = most / (1 + below(r, 8));
    struct plan_line o = {p->network, sizeof p->network, 0};
    plan_append(&o, "network: {latency: %uus..%uus", least, most);
    if (one_in(r, 2)) {
        unsigned loss = below(r, 3) ? below(r, 5) : 0, twice = below(r, 10), late = below(r, 20);
        plan_append(&o, ", datagram: {loss: %u%%, duplicate: %u%%, reorder: %u%%}", loss, twice,
                    late);
    }
    plan_append(&o, "}");
}

void draw_clocks(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r)
{
    struct plan_line o = {p->clocks, sizeof p->clocks, 0};
    p->clocks[0] = 0;
    if (one_in(r, 3) || p->drift_ppm == 0)
        return;
    const char *before = "";
    plan_append(&o, "clocks: {");
    for (uint32_t i = 0; i < f->members && i < 8; i++) {
        unsigned drift = (unsigned)muster_random_between(r, 0, p->drift_ppm);
        const char *sign = below(r, 2) ? "-" : "";
        unsigned offset = (unsigned)draw_wide(r, 1, 86400);
        plan_append(&o, "%s%s: {drift: %s%uppm, offset: %us}", before, f->names[i],
                    drift ? sign : "", drift, offset);
        before = ", ";
    }
    plan_append(&o, "}");
}

void draw_disk(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r)
{
    unsigned most = (unsigned)draw_wide(r, 100, p->pace / 60 / MUSTER_MICROSECOND);
    struct plan_line o = {p->disk, sizeof p->disk, 0};
    plan_append(&o, "disk: {sync: %uus..%uus", most / (1 + below(r, 4)), most);
    const struct muster_doc *disk = f->scenario ? muster_doc_get(f->scenario->root, "disk") : NULL;
    if (muster_doc_get(disk, "model"))
        plan_append(&o, ", model: %s", muster_doc_get(disk, "model")->text);
    if (f->file_kib > 0)
        plan_append(&o, ", file_kib: %u", (unsigned)f->file_kib);
    plan_append(&o, "}");
}

/* One plan in four drops one assumption. Only a fuzz profile drops `consistent_store`. */
void draw_assumptions(struct muster_plan *p, struct muster_random *r)
{
    if (one_in(r, 4))
        p->assumptions &= ~(UINT32_C(1) << draw_bit(r, PLAN_ASSUMPTIONS & ~MUSTER_ASSUME_STORE));
    p->allowed = p->possible & ~plan_breaking(p->assumptions);
}

static void draw_surroundings(struct muster_plan *p, const struct muster_plan_frame *f,
                              struct muster_random *r)
{
    draw_network(p, r);
    draw_clocks(p, f, r);
    draw_disk(p, f, r);
}

/* ---- the plan ---- */

/* In one plan of four, all faults hit the same member, so that they meet. */
static void draw_victim(struct muster_plan_frame *f, struct muster_random *r)
{
    struct muster_member_set victim = {{0}};
    if (!one_in(r, 4))
        return;
    muster_member_set_add(&victim, draw_index(f, r));
    f->bounds.named = victim;
}

/* Generators whose states are a few steps apart draw the same numbers, and plans then share most of
 * their faults. So the state is drawn from the seed, not computed from it. */
struct muster_random plan_generator(uint64_t seed)
{
    struct muster_random mixer = {seed};
    return (struct muster_random){muster_random_next(&mixer)};
}

struct muster_random plan_begin(struct muster_plan *p, const struct muster_plan_frame *f,
                                uint64_t seed)
{
    struct muster_random random = plan_generator(seed), *r = &random;
    static const struct muster_plan empty;
    muster_plan_copy(p, f->base ? f->base : &empty);
    p->name = f->name;
    p->seed = seed;
    if (!f->base)
        plan_generators_of(f->system)->cluster(p, f, r);
    else if (f->bounds.surroundings)
        draw_assumptions(p, r);
    if (plan_has_own_surroundings(f))
        draw_surroundings(p, f, r);
    draw_config(p, f, r);
    if (plan_is_guided(f))
        p->allowed = plan_relevant(p, f);
    if (p->allowed & ~f->withheld)
        p->allowed &= ~f->withheld;
    return random;
}

void plan_finish(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r)
{
    if (f->system->add_faults && !f->unguided)
        f->system->add_faults(p, p->first, p->calm, r);
    plan_repair(p);
}

void muster_plan_draw(struct muster_plan *p, const struct muster_plan_frame *f, uint64_t seed)
{
    struct muster_random random = plan_begin(p, f, seed), *r = &random;
    muster_fault_set enabled = f->bounds.often_kinds;
    struct muster_plan_frame aimed = *f;
    draw_victim(&aimed, r);
    for (uint32_t kinds = 1 + below(r, 8); kinds > 0; kinds--)
        enabled |= muster_fault_only(draw_bit(r, p->allowed));
    uint64_t left = draw_wide(r, f->bounds.low, f->bounds.high);
    for (; left > 0 && plan_room(p) > 0; left--)
        plan_add_drawn(p, &aimed, draw_bit(r, enabled & p->allowed), r);
    if (!f->adapts && !f->unguided)
        plan_generators_of(f->system)->patterns(p, f, &aimed, r);
    plan_finish(p, f, r);
}
