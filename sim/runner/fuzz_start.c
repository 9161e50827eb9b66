/* SPDX-License-Identifier: Apache-2.0 */
/* Lets inputs with real programs share their start-up, so that they can run from a snapshot.
 *
 * Such an input begins with the seed of an earlier one, and `luck` gives it its own seed when
 * start-up is over. So it is an ordinary scenario, whether or not a snapshot is used. */
#include "sim/runner/fuzz.h"
#include "sim/runner/snapshots.h"

#include "sim/fuzz/plan_inside.h"
#include "sim/hosts.h"

#define OWN_START_EVERY 32 /* one input in so many keeps its own seed from the beginning */
/* Inputs that share a seed. Programs seed their generators during start-up, so a campaign needs
 * many starts, and a short one needs them soon. */
#define GROUP_MIN 16
#define GROUP_MAX 128

static bool can_share(const struct muster_plan_frame *f)
{
    return f->baseline && muster_host_of(f->scenario)->freeze && !f->bounds.surroundings;
}

static muster_time end_of_start(const struct muster_plan *p, const struct muster_plan_frame *f)
{
    return plan_steady(p, f->baseline) / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
}

static bool starts_silently(const struct muster_fuzz *x, const struct muster_plan_frame *f)
{
    return can_share(f) && !x->baselines[f - x->frames].failed && !muster_interrupted &&
           end_of_start(f->base, f) == 0 && !plan_sets(f, "from");
}

bool muster_fuzz_open_snapshots(const struct muster_fuzz *x)
{
    bool is_useful = false;
    for (const struct muster_plan_frame *f = x->frames; f < x->frames + x->frame_count; f++) {
        is_useful |= can_share(f);
        if (f->baseline && f->real_programs && f->bounds.surroundings)
            x->say("%s runs without a start-up snapshot: `surroundings` varies its start", f->name);
        if (starts_silently(x, f))
            x->say("%s runs without a start-up snapshot: no output shows when its start is over; "
                   "for faster runs, set `fuzz: {from: TIME}`",
                   f->name);
    }
    return is_useful && muster_snapshots_open(x->request.jobs, x->registry, x->say);
}

/* A seed of the group that has this position in the shard. Its parity selects the file system, so
 * that alternates. */
static uint64_t seed_of_group(const struct muster_fuzz *x, uint64_t position)
{
    const struct muster_fuzz_request *r = &x->request;
    uint64_t size = GROUP_MIN;
    while (size < GROUP_MAX && size * 4 <= position)
        size *= 2;
    return r->first + position / size * size * r->shards + r->shard + position / size % 2;
}

muster_time muster_fuzz_shared_until(const struct muster_fuzz *x, uint32_t input)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    const struct muster_plan *p = &x->plans[input];
    if (x->text[input] || !can_share(f) || (p->change_count == 0 && !p->keeps_seed))
        return 0;
    const muster_time until = p->change_count > 0 ? p->change[0].at : end_of_start(p, f);
    for (uint32_t i = p->given.count; i < plan_size(p); i++)
        if (plan_at(p, i)->when.at < until)
            return 0;
    return until;
}

void muster_fuzz_share_start(struct muster_fuzz *x, uint32_t input)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    struct muster_plan *p = &x->plans[input];
    const uint64_t position = (p->seed - x->request.first) / x->request.shards;
    if (!can_share(f) || p->keeps_seed)
        return;
    p->first_seed = seed_of_group(x, position);
    p->change[0] = (struct muster_luck_change){.at = end_of_start(p, f), .seed = p->seed};
    p->change_count = 1;
    if (position % OWN_START_EVERY == OWN_START_EVERY / 4 || !muster_fuzz_shared_until(x, input))
        p->change_count = 0;
}
