/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: the parts that have nothing to do are left alone. Private to
 * core/node.
 *
 * A part rests from the end of an input at which it says so, until the next call that may change
 * it: such calls go through `touch` and `wake`. The coordinator's rest also ends at a set time.
 * A rest changes no effect and no deadline, which tests/musterd/resting compares.
 *
 * Only the Redis coordinator, the orders that it carries and the basic orchestrator rest. A program
 * that has copied one of their tables may have put an `advance` of its own into it. */
#ifndef MUSTER_CORE_NODE_NODE_REST_H
#define MUSTER_CORE_NODE_NODE_REST_H

#include "core/node/node_state.h"
#include "core/recovery/basic_recovery.h"

/* ---- the coordinator ---- */

static inline bool coordinator_rests(const struct muster_node *n)
{
    return n->now < n->coordinator_rest.until;
}

/* The parts ask for the standing about twelve times per input, but it changes once or twice. */
static inline const struct muster_standing *standing(struct muster_node *n)
{
    if (n->standing_known)
        return &n->standing;
    if (n->kind == &muster_coordinator_redis)
        muster_redis_standing(n->coordinator, n->now, &n->standing);
    else
        n->standing = n->kind->standing(n->coordinator, n->now);
    n->standing_known = true;
    return &n->standing;
}

/* The coordinator, for a call that may change it. */
static inline void *touch(struct muster_node *n)
{
    n->standing_known = false;
    n->coordinator_rest.until = 0;
    return n->coordinator;
}

/* Pass a REPLY or a PUSH to the coordinator. */
static inline void tell_coordinator(struct muster_node *n, const struct muster_input *in,
                                    struct muster_effects *out)
{
    if (!coordinator_rests(n))
        n->kind->handle(touch(n), in, out);
    else if (muster_redis_take(n->coordinator, in, out))
        (void)touch(n);
    else if (in->kind == MUSTER_IN_REPLY)
        n->standing.unsaid = muster_redis_is_unsaid(n->coordinator);
}

static inline void advance_coordinator(struct muster_node *n, struct muster_effects *out)
{
    if (!coordinator_rests(n)) {
        n->kind->advance(touch(n), n->now, out);
    } else if (n->now >= n->coordinator_rest.poll_at) {
        n->coordinator_rest.poll_at = MUSTER_NEVER;
        muster_redis_poll(n->coordinator, n->now, out);
    }
}

/* The deadline of the coordinator at the end of an input. Its rest begins here. */
static inline muster_time coordinator_deadline(struct muster_node *n)
{
    if (!coordinator_rests(n) && n->kind == &muster_coordinator_redis)
        n->coordinator_rest = muster_redis_rest(n->coordinator, n->now);
    if (!coordinator_rests(n))
        return n->kind->deadline(n->coordinator);
    return muster_time_min(n->coordinator_rest.until, n->coordinator_rest.poll_at);
}

/* ---- the orchestrator, with its local ledger ---- */

/* The orchestrator, for a call that may change it. */
static inline void *wake(struct muster_node *n)
{
    n->orchestrator_rests = false;
    return n->orchestrator;
}

static inline uint64_t local_version(const struct muster_node *n)
{
    return n->plan->local_ledger ? n->plan->local_ledger(n->orchestrator, n->now, NULL) : 0;
}

/* The deadline of the orchestrator at the end of an input. Its rest begins here. */
static inline muster_time orchestrator_deadline(struct muster_node *n)
{
    if (n->orchestrator_rests)
        return MUSTER_NEVER;
    muster_time t = muster_local_ledger_deadline(&n->local_ledger, local_version(n));
    n->orchestrator_rests = n->plan == &muster_orchestrator_recovery && t == MUSTER_NEVER &&
                            muster_basic_recovery_rests(n->orchestrator, n->now);
    return n->plan->deadline ? muster_time_min(t, n->plan->deadline(n->orchestrator)) : t;
}

/* ---- the orders ---- */

/* They rest while no member has any, and no new leader or electorate must ask for them.
 * node_orders_deadline begins the rest, and node_exchange_wake ends it. */
static inline bool orders_rest(struct muster_node *n)
{
    if (!n->orders_idle || n->orders.edits != 0)
        return false;
    const struct muster_standing *s = standing(n);
    return !s->is_joint && (s->epoch == 0 || s->epoch == n->informed);
}

#endif
