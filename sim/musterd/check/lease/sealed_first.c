/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader acts only when it has told its targets of its epoch, or tried to. */
#include "core/node/seal.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

struct process {
    uint64_t sealed; /* the epoch with which it has sealed last */
    uint64_t epoch;  /* of the last seal that it has handed out … */
    uint64_t told;   /* … and how many there were of that one */
};

static bool seals(const struct muster_world *w, uint32_t process)
{
    const struct muster_config *c = muster_check_config_of(w, process);
    return c && c->seal_targets;
}

/* Each action of the cluster has a target. */
static uint64_t count_targets(const struct muster_config *c)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < c->recovery.action_count; i++)
        n += c->recovery.action[i].enabled && c->recovery.action[i].scope == MUSTER_SCOPE_CLUSTER;
    return n;
}

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    uint64_t epoch = r->out_action.epoch;
    if (epoch != 0 && r->out_action.attempt == 0 && !muster_seal_is_probe(r->tag)) {
        p->told = p->epoch == epoch ? p->told + 1 : 1;
        p->epoch = epoch;
    }
    if (epoch == 0 || !muster_check_is_action(r))
        return; /* a local action; a seal; work, which its submitter has granted */
    JUDGE(w, r, p->sealed == epoch,
          "handed out intent " U64 " with epoch " U64 " before it had sealed its targets", r->tag,
          epoch);
}

/* It must account for all of its targets, and claim no more than it has told. */
HANDLER(on_sealed, struct process, p)
{
    uint64_t sealed = r->sealed.sealed, all = count_targets(config_of(w, r));
    uint64_t told = p->epoch == r->sealed.epoch ? p->told : 0;
    muster_judged(w);
    p->sealed = r->sealed.epoch;
    if (sealed > told || sealed + r->sealed.unsealed < all)
        VIOLATED(w, r,
                 "says that it has sealed its targets with epoch " U64 ": it has told " U64
                 " of " U64,
                 r->sealed.epoch, told, all);
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    {NOTE(SEALED), on_sealed},
    {0},
};

const struct muster_property muster_check_sealed_first = {
    .name = "sealed_first",
    .rule = "a leader dispatches no cluster action before it has sealed its targets with its "
            "epoch, or has said which it could not",
    .explain =
        "A target rejects a former leader only after seeing a higher epoch, so a new leader first "
        "sends a no-op seal (rule R14). A violation means that a leader acts while a target would "
        "still accept its predecessor's in-flight actions, or fails to report that risk.",
    .by_default = true,
    .applies = seals,
    .per_process = sizeof(struct process),
    .on = on,
};
