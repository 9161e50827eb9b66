/* SPDX-License-Identifier: Apache-2.0 */
/* Stories around a scenario's `voter_init`: the voter listens to the others before it forms a new
 * state, and one of them, the informant, is hard to hear. */
#include "sim/musterd/stories/story_parts.h"

struct init {
    muster_time at;
    const char *voter, *informant;
};

/* Find the scenario's last voter_init, and draw the informant. False: there is none of the two, or
 * faults may not hit the voter. */
static bool draw_init(struct init *ret, const struct muster_plan *p,
                      const struct muster_plan_frame *f, struct muster_random *r)
{
    const struct muster_plan_entry *found = NULL;
    for (uint32_t i = 0; i < p->given.count; i++)
        if (p->given.entry[i].fault == MUSTER_FAULT_VOTER_INIT)
            found = &p->given.entry[i];
    if (!found)
        return false;
    const uint64_t named = plan_members(f).word[0]; /* voters come first */
    for (uint32_t i = 0; i < p->voters; i++) {
        const uint64_t others = named & ((UINT64_C(1) << p->voters) - 1) & ~(UINT64_C(1) << i);
        if (!(named >> i & 1) || others == 0 || !entry_says(found, "voter_init", f->names[i]))
            continue;
        *ret = (struct init){found->when.at, f->names[i], f->names[draw_bit(r, others)]};
        return true;
    }
    return false;
}

static void add_restart(struct muster_plan *p, const struct muster_plan_frame *f, const char *who,
                        muster_time at, struct muster_random *r)
{
    add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, p->pace / 4, r),
              WORD("crash", who));
}

/* The informant restarts after about one heartbeat, and the voter misses the beginning of its new
 * life. */
void story_missed_restart(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    struct init init;
    if (!(p->allowed & AWAY) || !has_room(p, FAULT(CRASH), 2) || !draw_init(&init, p, f, r))
        return;
    const muster_time at = init.at + draw_length(r, p->pace / 2, 3 * p->pace / 2);
    add_restart(p, f, init.informant, at, r);
    add_absence(p, init.voter, at, draw_stay(f, 3 * p->pace, 5 * p->pace, r), r);
}

/* The informant restarts, and Redis keeps evicting the settings that it writes. */
void story_evicted_settings(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    struct init init;
    if (!has_room(p, FAULT(CRASH) | FAULT(STORE_EVICT), 2) || !draw_init(&init, p, f, r))
        return;
    const muster_time at = init.at + draw_length(r, 2 * p->pace, usual_lease(p) + 2 * p->pace);
    add_restart(p, f, init.informant, at, r);
    struct muster_plan_entry *evict = add_entry(p, MUSTER_FAULT_STORE_EVICT, at, 0,
                                                WORD("store", "evict"), WORD("key", "settings"));
    evict->every = draw_length(r, p->pace / 50, p->pace / 10);
    evict->count = (uint32_t)(draw_length(r, 6 * p->pace, 12 * p->pace) / evict->every);
}

/* The informant is cut off from before the order until a voter that has just started has waited for
 * a lease. Its delayed heartbeats then arrive before its settings. */
void story_late_informant(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r)
{
    struct init init;
    if (!has_room(p, FAULT(PARTITION), 1) || !draw_init(&init, p, f, r))
        return;
    const muster_dur lease = usual_lease(p);
    const muster_dur stay = draw_stay(f, lease + p->pace / 2, lease + 3 * p->pace / 2, r);
    const muster_time at = muster_time_since(init.at, draw_length(r, p->pace / 2, p->pace));
    add_entry(p, MUSTER_FAULT_PARTITION, at, stay, CUT(init.informant, "store"));
}
