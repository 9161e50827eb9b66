/* SPDX-License-Identifier: Apache-2.0 */
/* Sealing: before a new leader acts, it tells its targets the new epoch, so that they refuse
 * everything older (R14).
 *
 * Otherwise a target that the new leader has not used yet would still accept late actions of the
 * former one. A seal is an ACTION with attempt 0, one for each enabled cluster action. The target
 * raises its highest epoch and does nothing else. No other cluster action starts before all seals
 * have ended or renew_every has passed. The leader notes each target that it could not seal and
 * does not wait for it: the first real action will protect that target.
 *
 * A probe is a seal that only shows whether the target answers (coordinator/stuck_leader.h): any
 * member may send one, with the epoch of a leader, and it puts out no notes.
 *
 * At most MUSTER_SEALS_MAX seals are under way, and one call returns at most that many notes. */
#ifndef MUSTER_CORE_NODE_SEAL_H
#define MUSTER_CORE_NODE_SEAL_H

#include "core/base/effect_ids.h"
#include "core/config.h"
#include "core/port.h"

#define MUSTER_SEALS_MAX 8

struct muster_seal {
    const struct muster_config *cfg;
    const struct muster_place *place;
    uint64_t epoch;    /* the epoch of the seals; 0: none */
    uint64_t serial;   /* number of the next tag */
    uint32_t next;     /* index of the next action to look at */
    muster_time until; /* a seal that has not ended by then counts as failed */
    bool late;         /* that time has passed, and some failures are not noted yet */
    uint32_t sealed, unsealed;
    uint64_t unreached; /* actions whose targets did not answer, a bit each */
    bool probes;        /* the seals are probes */
    struct {
        uint64_t tag; /* 0: the place is free */
        uint32_t action;
    } at[MUSTER_SEALS_MAX];
};

/* cfg and place outlive it. */
void muster_seal_init(struct muster_seal *s, const struct muster_config *cfg,
                      const struct muster_place *place);

/* This member leads with an epoch, until not_after. Seals the targets if the epoch is new. */
void muster_seal_advance(struct muster_seal *s, muster_time now, uint64_t epoch,
                         muster_time not_after, struct muster_effects *out);
/* This leader has stalled, and may not act until its lease is confirmed. Its seals go on, and their
 * deadline counts from now. Starting them again could cause the next stall, without end. */
void muster_seal_postpone(struct muster_seal *s, muster_time now);
/* This member does not lead any more: cancel the seals. */
void muster_seal_stop(struct muster_seal *s, struct muster_effects *out);
/* An ACTION input has ended a seal. */
void muster_seal_ended(struct muster_seal *s, const struct muster_input *in,
                       struct muster_effects *out);

/* True if cluster actions may start under this epoch. */
static inline bool muster_seal_is_over(const struct muster_seal *s, uint64_t epoch)
{
    return !s->cfg->seal_targets || (s->epoch == epoch && s->until == MUSTER_NEVER);
}
/* When to call muster_seal_advance at the latest; MUSTER_NEVER: no seal is under way. */
static inline muster_time muster_seal_deadline(const struct muster_seal *s)
{
    return s->until;
}

#endif
