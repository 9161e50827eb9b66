/* SPDX-License-Identifier: Apache-2.0 */
/* Lets inputs with real programs share their start-up, so that they can run from a snapshot.
 *
 * Such an input begins with the seed of an earlier one, and `luck` gives it its own seed when
 * start-up is over, or at its first fault. So it is an ordinary scenario, whether or not a snapshot
 * is used.
 *
 * The snapshot is taken once the baseline stops showing new kinds of events, or at `fuzz.from` or
 * the end of the preparation if that is later. So a program that starts silently needs that key or
 * a `ready` probe. Repeats and the last run of a finding begin from scratch, which also tests the
 * snapshot.
 *
 * MUSTER_SNAPSHOTS=off saves the memory and disk space of snapshots, and changes no result.
 * MUSTER_SNAPSHOTS=check compares every run from a snapshot with one from scratch. */
#include "sim/campaign/fuzz.h"
#include "sim/os/host_capacity.h"
#include "sim/runner/budget.h"
#include "sim/runner/snapshots.h"

#include "sim/fuzz/plan/plan_inside.h"
#include "sim/hosts.h"

#define OWN_START_EVERY 32 /* one input in so many keeps its own seed from the beginning */
#define OWN_START_FIRST 9
/* Inputs that share a seed. Programs seed their generators during start-up, so a campaign needs
 * many starts, and a short one needs them soon. */
#define GROUP_MIN 16
#define GROUP_MAX 128
/* They also share the values of `fuzz.config`, of which a campaign needs even more. */
#define CONFIG_GROUP_MIN 4
#define CONFIG_GROUP_MAX 16
#define EARLY_GROUPS 4 /* few inputs have early faults, so those of so many groups share a seed */
/* Follow-ups return to older seeds. If memory allows, keep snapshots for so many more workers. */
#define SPARE_WORKERS 6
#define WORKER_MEMORY (UINT64_C(32) << 20) /* bytes, without programs */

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

uint64_t muster_fuzz_run_memory(const struct muster_fuzz *x)
{
    uint64_t nodes = 0;
    for (const struct muster_plan_frame *f = x->frames; f < x->frames + x->frame_count; f++)
        nodes = muster_time_max(nodes, f->real_programs ? f->members : 0);
    const uint64_t frozen = x->lessons ? muster_budget_largest_process() : 0;
    return WORKER_MEMORY + nodes * muster_time_max(muster_largest_child_memory(), frozen);
}

bool muster_fuzz_open_snapshots(const struct muster_fuzz *x, uint64_t memory)
{
    const uint64_t affordable = memory / (2 * muster_fuzz_run_memory(x));
    const uint32_t spare =
        (uint32_t)muster_time_min(muster_time_since(affordable, x->request.jobs), SPARE_WORKERS);
    bool is_useful = false;
    for (const struct muster_plan_frame *f = x->frames; f < x->frames + x->frame_count; f++) {
        const char *name = muster_fuzz_label(x, (uint32_t)(f - x->frames));
        is_useful |= can_share(f);
        if (f->baseline && f->real_programs && f->bounds.surroundings)
            x->say("%s runs without a start-up snapshot: `surroundings` varies its start", name);
        if (starts_silently(x, f))
            x->say("%s runs without a start-up snapshot: no output shows when its start is over; "
                   "for faster runs, set `from: TIME` under `fuzz`",
                   name);
    }
    return is_useful && muster_snapshots_open(x->request.jobs + spare, x->registry, x->say);
}

/* A seed of the group that has this position in the shard. Its parity selects the file system, so
 * that alternates. */
static uint64_t seed_of_group(const struct muster_fuzz *x, uint64_t position, bool has_config,
                              uint32_t file_system)
{
    const struct muster_fuzz_request *r = &x->request;
    const uint64_t most = has_config ? CONFIG_GROUP_MAX : GROUP_MAX, groups = has_config ? 12 : 4;
    uint64_t size = has_config ? CONFIG_GROUP_MIN : GROUP_MIN;
    while (size < most && size * groups <= position)
        size *= 2;
    const uint64_t seed =
        r->first + position / size * size * r->shards + r->shard + position / size % 2;
    return seed + (file_system != 0 && seed % 2 != (file_system == MUSTER_MODEL_XFS));
}

/* The end of start-up, or the millisecond of the first generated fault if that is earlier. */
static muster_time undisturbed_until(const struct muster_plan *p, const struct muster_plan_frame *f)
{
    muster_time until = end_of_start(p, f);
    for (uint32_t i = 0; i < p->count; i++)
        until = muster_time_min(until, p->entry[i].when.at);
    return until / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
}

/* If an input starts as the written run has, the time at which that may have left a snapshot.
 * Otherwise 0. */
static muster_time end_of_written_start(const struct muster_fuzz *x, uint32_t input)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    const struct muster_plan *p = &x->plans[input];
    const muster_time at = muster_fuzz_first_snapshot(f->scenario, &f->baseline->first_start,
                                                      &x->baselines[x->frame_of[input]].profile);
    return p->change_count > 0 && p->change[0].at >= at && p->first_seed == f->scenario->seed_first
               ? at
               : 0;
}

muster_time muster_fuzz_shared_until(const struct muster_fuzz *x, uint32_t input,
                                     muster_dur *ret_slack)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    const struct muster_plan *p = &x->plans[input];
    *ret_slack = 0;
    if (x->text[input] || !can_share(f) || (p->change_count == 0 && !p->keeps_seed))
        return 0;
    const muster_time late = end_of_start(p, f);
    const muster_time early =
        muster_run_profile_best_snapshot(&x->baselines[x->frame_of[input]].profile, p->first, late);
    const muster_time set_up = end_of_written_start(x, input);
    const muster_time reseeded = p->change_count > 0 ? p->change[0].at : late;
    const muster_time limit = muster_time_min(undisturbed_until(p, f), reseeded);
    if (limit < late)
        return muster_time_max(limit >= early ? early : 0, limit >= set_up ? set_up : 0);
    if (p->keeps_seed) /* too few inputs return to an old seed to pay for a second snapshot */
        *ret_slack = muster_time_since(late, early);
    return late;
}

/* An earlier fault would only delay the setup or start it again. */
muster_time muster_fuzz_skip_setup(const struct muster_fuzz *x, uint32_t frame,
                                   const struct muster_run_profile *profile)
{
    const struct muster_plan_frame *f = &x->frames[frame];
    const muster_time at = (profile->setup_end / MUSTER_MILLISECOND + 1) * MUSTER_MILLISECOND;
    const bool is_fixed = f->scenario->start.max > 0 || plan_sets(f, "from") || x->target;
    return profile->setup_end == 0 || at > f->base->calm / 4 * 3 || is_fixed ? 0 : at;
}

/* After a false start, the rest of the group gets other settings. */
static void share_config(struct muster_plan *p, const struct muster_plan_frame *f)
{
    const uint64_t false_starts = f->avoidance ? f->avoidance->false_starts : 0;
    struct muster_random r = plan_generator(p->first_seed ^ false_starts << 32);
    draw_config(p, f, &r);
    p->is_trial = f->avoidance && muster_avoidance_doubts(f->avoidance, p);
}

void muster_fuzz_share_start(struct muster_fuzz *x, uint32_t input)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    struct muster_fuzz_baseline *b = &x->baselines[x->frame_of[input]];
    struct muster_plan *p = &x->plans[input];
    /* An input that repeats an earlier run cannot have a new seed, so the next gets the turn. */
    b->owes_own_start |=
        b->made >= OWN_START_FIRST &&
        muster_fuzz_is_due(b->made - OWN_START_FIRST, OWN_START_EVERY);
    p->is_trial = false;
    if (p->file_system != 0 && (!can_share(f) || undisturbed_until(p, f) == 0)) {
        p->first_seed = p->seed + (p->seed % 2 != (p->file_system == MUSTER_MODEL_XFS));
        p->keeps_seed = true;
    }
    if (!can_share(f) || p->keeps_seed)
        return;
    p->change[0] = (struct muster_luck_change){.at = undisturbed_until(p, f), .seed = p->seed};
    const uint64_t groups = p->change[0].at < end_of_start(p, f) ? EARLY_GROUPS : 1;
    const bool has_config = f->bounds.choice_count > 0;
    p->first_seed = seed_of_group(x, muster_fuzz_position(x, p->seed) / groups, has_config,
                                  p->file_system);
    const bool has_own_start = b->owes_own_start && p->file_system == 0;
    p->change_count = p->change[0].at > 0 && !has_own_start;
    b->owes_own_start &= !has_own_start;
    if (p->change_count > 0 && has_config)
        share_config(p, f);
}
