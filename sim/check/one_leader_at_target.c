/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a target that can be busy never runs actions of two leaders side by side. */
#include "sim/check/handlers.h"
#include "sim/world.h"

struct target {
    uint64_t epoch; /* of the actions that run */
    uint64_t count;
};

struct state {
    struct target target[MUSTER_TARGETS_MAX];
    struct muster_check_table running; /* 1 + how many, by intent and by attempt and target */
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
          "started intent " U64 " with epoch " U64 " at target %s, which still runs an action "
          "of epoch " U64,
          r->target_started.intent, epoch, scenario->target[index].name, t->epoch);
    t->epoch = epoch;
    t->count++;
    const uint64_t key = r->target_started.attempt * MUSTER_TARGETS_MAX + index;
    const uint64_t before = muster_check_get(&s->running, r->target_started.intent, key);
    muster_check_put(w, &s->running, r->target_started.intent, key, before ? before + 1 : 2);
}

HANDLER(on_ended, struct state, s)
{
    const uint64_t index = r->target_ended.target;
    const uint64_t key = r->target_ended.attempt * MUSTER_TARGETS_MAX + index;
    const uint64_t before = muster_check_get(&s->running, r->target_ended.intent, key);
    if (index >= MUSTER_TARGETS_MAX || before < 2)
        return;
    s->target[index].count--;
    muster_check_put(w, &s->running, r->target_ended.intent, key, before - 1);
}

static const struct muster_on on[] = {
    {EVENT(TARGET_STARTED), on_started},
    {EVENT(TARGET_ENDED), on_ended},
    {0},
};

const struct muster_property muster_check_one_leader_at_target = {
    .name = "one_leader_at_target",
    .rule = "a fencing target that can be busy never runs cluster actions of two epochs at once",
    .explain =
        "An action keeps running at its target after its leader dies or loses the lease. Epochs "
        "cannot stop it, so muster-fence holds a lock until the command ends, and the next leader "
        "waits (rule R14). A violation means that the lock is released early or not awaited. "
        "Targets with `busy: never` or `fences: false` are not checked.",
    .by_default = true,
    .shared = sizeof(struct state),
    .on = on,
};
