/* SPDX-License-Identifier: Apache-2.0 */
/* Handing over when a leader is unhealthy: see health_failover.h. */
#include "core/coordinator/health_failover.h"

#include "core/coordinator/operator_commands.h"

static enum muster_eligibility eligibility_of(const struct muster_redis_coordinator *c,
                                              uint32_t voter)
{
    return c->settings.known[voter] ? c->settings.of[voter].eligibility : MUSTER_ELIGIBILITY_NONE;
}

/* ---- this member's health ---- */

/* Track since when a condition holds. True once it has held for `length`. */
static bool has_held(muster_time *since, bool holds, muster_time now, muster_dur length)
{
    if (!holds)
        *since = 0;
    else if (*since == 0)
        *since = now;
    return holds && muster_time_since(now, *since) >= length;
}

/* Only the leader counts, because the settings of a dead member stay in the store. */
static bool has_stable_leader(const struct muster_redis_coordinator *c)
{
    for (uint32_t i = 0; i < c->place->voters; i++)
        if (eligibility_of(c, i) == MUSTER_ELIGIBILITY_STABLE &&
            strcmp(c->leader.id, c->place->names[i]) == 0)
            return !muster_lease_sees_no_leader(&c->lease);
    return false;
}

static enum muster_eligibility evaluate(struct muster_redis_coordinator *c, muster_time now)
{
    struct muster_failover *f = &c->failover;
    const bool is_skipped = c->self.check == MUSTER_HEALTH_CHECK_SKIPPED;
    const bool fails = c->self.check == MUSTER_HEALTH_CHECK_FAILED;
    const bool is_stable =
        has_held(&f->passes_since, !fails && !is_skipped, now, c->cfg->health_recovery_time);
    f->is_failing = has_held(&f->fails_since, fails, now, MUSTER_FAILOVER_CONFIRM);
    if (f->is_failing)
        f->has_failed = true;
    else if (is_stable || (is_skipped && has_stable_leader(c)))
        f->has_failed = false;
    if (f->has_failed)
        return MUSTER_ELIGIBILITY_FAILED;
    if (is_stable && c->cfg->health_failover == MUSTER_FAILOVER_PROGRAM)
        return MUSTER_ELIGIBILITY_STABLE;
    return is_skipped || c->self.check == MUSTER_HEALTH_CHECK_PASSED ? MUSTER_ELIGIBILITY_READY
                                                                     : MUSTER_ELIGIBILITY_DEGRADED;
}

void health_failover_advance(struct muster_redis_coordinator *c, muster_time now,
                             struct muster_effects *out)
{
    struct muster_failover *f = &c->failover;
    if (!f->has_sample)
        return;
    f->has_sample = false;
    const enum muster_eligibility next = evaluate(c, now);
    if (next != f->eligibility) {
        f->eligibility = next;
        c->settings.publish = true;
        muster_put_note_text(out, MUSTER_NOTE_ELIGIBILITY, muster_eligibility_text(next), next);
    }
    if (!f->is_failing || c->lease.state != MUSTER_LEASE_LEADING) {
        f->seeks_since = 0;
        f->told = false;
    } else if (f->seeks_since == 0) {
        f->seeks_since = c->settings.at = now;
    } else {
        c->settings.at = muster_time_min(c->settings.at, muster_time_add(now, c->cfg->poll_every));
    }
}

/* ---- handing over ---- */

/* The next eligible voter in the list; place->voters: there is none. */
static uint32_t find_successor(const struct muster_redis_coordinator *c, muster_time now)
{
    enum muster_refusal refusal;
    for (uint32_t i = 1; i < c->place->voters; i++) {
        const uint32_t next = (c->place->index + i) % c->place->voters;
        const enum muster_eligibility e = eligibility_of(c, next);
        if ((e == MUSTER_ELIGIBILITY_READY || e == MUSTER_ELIGIBILITY_STABLE) &&
            operator_can_follow(c, now, next, &refusal))
            return next;
    }
    return c->place->voters;
}

void health_failover_decide(struct muster_redis_coordinator *c, muster_time now,
                            struct muster_effects *out)
{
    struct muster_failover *f = &c->failover;
    if (f->seeks_since == 0 || c->settings.asked < f->seeks_since || c->yielding ||
        c->lease.draining || !muster_lease_leads(&c->lease, now))
        return;
    const uint32_t successor = find_successor(c, now);
    const bool hands_over = successor < c->place->voters;
    if (hands_over || !f->told)
        muster_put_note_text(out, MUSTER_NOTE_UNHEALTHY,
                             hands_over ? "it hands over"
                                        : "it keeps leading, as no other voter is eligible",
                             c->lease.pair.epoch, hands_over, successor);
    f->told = true;
    if (hands_over)
        operator_fail_over(c, successor, out);
}

bool health_failover_would_return(const struct muster_redis_coordinator *c, uint32_t voter)
{
    return eligibility_of(c, voter) == MUSTER_ELIGIBILITY_FAILED && !c->failover.has_failed;
}
