/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a target that can be busy never runs actions of two leaders side by side. */
#include "sim/check/handlers.h"
#include "sim/world.h"

#define RUNNING_MAX 32 /* actions of one leader at one target; further ones are not followed */

struct target {
    uint64_t epoch; /* of the actions that run */
    uint32_t count;
    struct {
        uint64_t intent, attempt;
    } running[RUNNING_MAX];
};

struct state {
    struct target target[MUSTER_TARGETS_MAX];
};

static bool locks(const struct muster_target_config *t)
{
    return t->fences && t->busy != MUSTER_BUSY_NEVER;
}

/* True if a target has its lock during the whole run. */
static bool always_locks(const struct muster_scenario *s, uint64_t target)
{
    if (target >= s->target_count)
        return false;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->verb == MUSTER_DO_TARGET && e->target.index == target && !locks(&e->target.config))
            return false;
    }
    return locks(&s->target[target]);
}

HANDLER(on_started, struct state, s)
{
    const struct muster_scenario *scenario = muster_world_scenario(w);
    const uint64_t epoch = r->target_started.epoch, index = r->target_started.target;
    if (epoch == 0 || !always_locks(scenario, index))
        return;
    struct target *t = &s->target[index];
    JUDGE(w, r, t->count == 0 || t->epoch == epoch,
          "started intent " U64 " with epoch " U64 " at target %s, which still runs intent " U64
          " of epoch " U64,
          r->target_started.intent, epoch, scenario->target[index].name, t->running[0].intent,
          t->epoch);
    t->epoch = epoch;
    if (t->count == RUNNING_MAX)
        return;
    t->running[t->count].intent = r->target_started.intent;
    t->running[t->count++].attempt = r->target_started.attempt;
}

HANDLER(on_ended, struct state, s)
{
    if (r->target_ended.target >= MUSTER_TARGETS_MAX)
        return;
    struct target *t = &s->target[r->target_ended.target];
    for (uint32_t i = 0; i < t->count; i++) {
        if (t->running[i].intent == r->target_ended.intent &&
            t->running[i].attempt == r->target_ended.attempt) {
            t->running[i] = t->running[--t->count];
            return;
        }
    }
}

static const struct muster_on on[] = {
    {EVENT(TARGET_STARTED), on_started},
    {EVENT(TARGET_ENDED), on_ended},
    {0},
};

const struct muster_property muster_check_one_leader_at_target = {
    .name = "one_leader_at_target",
    .rule = "a target that can be busy starts no action while it runs one of another epoch",
    .explain =
        "An action goes on at its target when its leader dies or loses the lease. Comparing "
        "epochs does not stop what has begun, so muster-fence keeps a lock until the command has "
        "ended, and the next leader waits for it (rule R14). A violation means that the lock is "
        "released before the command has ended, or is not waited for. Targets with `busy: never` "
        "or `fences: false` are not judged.",
    .by_default = true,
    .shared = sizeof(struct state),
    .on = on,
};
