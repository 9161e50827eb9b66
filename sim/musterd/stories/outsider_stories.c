/* SPDX-License-Identifier: Apache-2.0 */
/* Stories in which a member or Redis does not know the state of the cluster, while operators give
 * commands and submit jobs. */
#include "core/work/work_claim.h"
#include "sim/musterd/stories/story_parts.h"

/* Give a member one of the ORDERS, with any value. Only a leader takes a pause. */
static void add_any_order(struct muster_plan *p, uint32_t order, muster_time at, const char *who,
                          struct muster_random *r)
{
    const char *value = order == MUSTER_FAULT_PHASE ? draw_phase(p, r)
                        : one_in(r, 2)              ? "true"
                                                    : "false";
    add_entry(p, order, at, 0, WORD(muster_fault_names[order], value),
              WORD("on", order == MUSTER_FAULT_PAUSE_RECOVERY ? "leader" : who));
}

/* A member is down while the others get commands. The power fails, and Redis restarts from a
 * snapshot that has none of them. That member is back first, and gets the next command. */
void story_old_snapshot(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const uint32_t order = draw_bit(r, p->allowed & ORDERS), absent = draw_index(f, r);
    const uint32_t missed = 1 + below(r, 4);
    if (plan_room(p) < 4 + missed + f->members)
        return;
    const muster_time start = draw_led_start(p, 16 * p->pace, r);
    const muster_time failure = start + (1 + missed) * p->pace;
    add_entry(p, MUSTER_FAULT_STORE_DUMP, start, 0, WORD("store", "dump"));
    add_entry(p, MUSTER_FAULT_CRASH, start, failure - start + p->pace / 4,
              WORD("crash", f->names[absent]));
    for (uint32_t i = 1; i <= missed; i++)
        add_any_order(p, order, start + i * p->pace, f->names[draw_other_index(f, absent, r)], r);
    for (uint32_t i = 0; i < f->members; i++)
        if (i != absent)
            add_entry(p, MUSTER_FAULT_CRASH, failure, draw_stay(f, 4 * p->pace, 8 * p->pace, r),
                      WORD("crash", f->names[i]));
    add_entry(p, MUSTER_FAULT_STORE_RESTORE, failure + p->pace / 8, 0, WORD("store", "restore"));
    const muster_dur then = draw_length(r, p->pace / 2, 4 * p->pace);
    add_any_order(p, order, failure + then, f->names[absent], r);
}

/* A member runs another config while the phase changes several times. It may get the first config
 * back, and may then be made the leader. */
void story_older_config(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    if (p->configs == 0 || plan_room(p) < 8)
        return;
    const uint32_t older = draw_index(f, r);
    const char *who = f->names[older], *config = p->config[muster_random_below(r, p->configs)];
    muster_time at = draw_led_start(p, 10 * p->pace, r);
    add_entry(p, MUSTER_FAULT_CRASH, at, p->pace, WORD("crash", who));
    add_entry(p, MUSTER_FAULT_RESTART, at + MUSTER_MILLISECOND, 0, WORD("restart", who),
              WORD("config", config));
    for (uint32_t i = 0; i < 3; i++) {
        at += draw_length(r, p->pace, 2 * p->pace);
        add_any_order(p, MUSTER_FAULT_PHASE, at, f->names[draw_other_index(f, older, r)], r);
    }
    if (one_in(r, 2)) {
        add_entry(p, MUSTER_FAULT_CRASH, at + p->pace, p->pace, WORD("crash", who));
        add_entry(p, MUSTER_FAULT_RESTART, at + p->pace + MUSTER_MILLISECOND, 0,
                  WORD("restart", who), WORD("config", "first"));
    }
    if ((p->allowed & FAULT(SWITCHOVER)) && one_in(r, 2))
        add_entry(p, MUSTER_FAULT_SWITCHOVER, at + 5 * p->pace, 0, WORD("switchover", who));
}

/* A process with a blank disk takes the place of a member, as one of another cluster would that
 * was pointed at this Redis. Its operator gives it commands and jobs. */
void story_stranger(struct muster_plan *p, const struct muster_plan_frame *f,
                    struct muster_random *r)
{
    const char *who = draw_member(f, r);
    const muster_dur away = draw_stay(f, p->pace / 4, 4 * p->pace, r);
    muster_time at = draw_led_start(p, away + 8 * p->pace, r);
    add_entry(p, MUSTER_FAULT_CRASH_LOST, at, away, WORD("crash", who), WORD("disk", "lost"));
    at += away;
    for (uint32_t i = 0; i < 3; i++) {
        const muster_fault_set kinds = p->allowed & (FAULT(PHASE) | FAULT(DRY_RUN) | FAULT(WORK));
        if (kinds == 0)
            return;
        const uint32_t kind = draw_bit(r, kinds);
        at += draw_length(r, p->pace / 16, 3 * p->pace);
        if (kind != MUSTER_FAULT_WORK) {
            add_any_order(p, kind, at, who, r);
            continue;
        }
        const char *action = one_in(r, 2) ? MUSTER_WORK_CLAIM : "cache_purge";
        add_entry(p, kind, at, 0, MAP("work", FORMAT("id", "s%u", i), WORD("action", action)),
                  WORD("on", who));
    }
}
