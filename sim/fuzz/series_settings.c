/* SPDX-License-Identifier: Apache-2.0 */
/* Series of faults in which members with different settings or versions lose their leader. */
#include "sim/fuzz/series.h"

/* Restart a member with another configuration, and make it the leader once it may campaign.
 * Returns the time at which it has led for a while. */
static muster_time add_changed_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                                      muster_time at, struct muster_random *r)
{
    const char *who = draw_member(f, r);
    char config[MUSTER_NAME_MAX + 1]; /* a copy, because new entries are written to the same plan */
    memcpy(config, p->config[muster_random_below(r, p->configs)], sizeof config);
    add_entry(p, MUSTER_FAULT_CRASH, at, p->pace, "crash: %s", who);
    add_entry(p, MUSTER_FAULT_RESTART, at + MUSTER_MILLISECOND, 0, "restart: %s, config: %s", who,
              config);
    at += draw_length(r, 3 * p->pace, 5 * p->pace);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0, "switchover: %s", who);
    return at + draw_length(r, p->pace, 3 * p->pace);
}

/* The leader is paused for longer than a lease, and Redis loses its record. So the others go by
 * their own idea of how long that lease is. Where members may change their configuration, the
 * leader has just done so, and the others may be restarted with the first one. */
void series_forgotten_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                             struct muster_random *r)
{
    const uint64_t change =
        MUSTER_FAULT_BIT(CRASH) | MUSTER_FAULT_BIT(RESTART) | MUSTER_FAULT_BIT(SWITCHOVER);
    const muster_dur lease = usual_lease(p), stay = draw_stay(f, 3 * lease / 2, 2 * lease, r);
    if (!is_everybody(f) ||
        !has_room(p, MUSTER_FAULT_BIT(PAUSE) | MUSTER_FAULT_BIT(STORE_EVICT), 5))
        return;
    const bool changes = p->configs > 0 && has_room(p, change, 7);
    muster_time at = draw_start(p, stay + (changes ? 8 * p->pace : 0), r);
    at = muster_time_max(at, lease + 2 * p->pace); /* a new cluster has a leader by then */
    if (changes)
        at = add_changed_leader(p, f, at, r);
    add_entry(p, MUSTER_FAULT_PAUSE, at, stay, "pause: leader");
    add_entry(p, MUSTER_FAULT_STORE_EVICT, at + draw_length(r, MUSTER_MILLISECOND, p->pace), 0,
              "store: evict, key: leader");
    if (!changes || muster_random_below(r, 2) == 0)
        return;
    at += draw_length(r, MUSTER_MILLISECOND, p->pace / 2);
    add_entry(p, MUSTER_FAULT_CRASH, at, p->pace, "crash: followers");
    add_entry(p, MUSTER_FAULT_RESTART, at + MUSTER_MILLISECOND, 0, "restart: all, config: first");
}

/* A member is made the leader, and crashes for good. Another one is cut off until that lease is
 * over, so a third campaigns first, whether its settings let it win or not. */
void series_lost_leader(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const uint64_t needed =
        MUSTER_FAULT_BIT(CRASH) | MUSTER_FAULT_BIT(PARTITION) | MUSTER_FAULT_BIT(SWITCHOVER);
    if (!is_everybody(f) || f->members < 3 || !has_room(p, needed, 3))
        return;
    const uint32_t who = draw_index(f, r);
    const uint32_t other =
        (who + 1 + (uint32_t)muster_random_below(r, f->members - 1)) % f->members;
    const muster_dur stay = draw_stay(f, 2 * usual_lease(p), 3 * usual_lease(p), r);
    const muster_time at = muster_time_since(p->calm, stay);
    add_entry(p, MUSTER_FAULT_SWITCHOVER, muster_time_since(at, 2 * p->pace), 0, "switchover: %s",
              f->names[who]);
    add_entry(p, MUSTER_FAULT_CRASH, at, 0, "crash: %s", f->names[who]);
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, "partition: [[%s], [store]]", f->names[other]);
}
