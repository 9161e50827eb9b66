/* SPDX-License-Identifier: Apache-2.0 */
/* Changes of settings: see changed_settings.h. */
#include "sim/fuzz/changed_settings.h"

#include "sim/fuzz/plan_inside.h"

#include <stdio.h>
#include <string.h>

#define ALL  5 /* the most members that one change restarts */
#define LONG 8 /* a long lease_ttl, in renewals */

/* With Redis as the authority, members of version 0.1.0 consider a leader dead after their own
 * lease_ttl. So lease_ttl is raised only together with the upgrade. */
static const struct settings_change changes[] = {
    {.name = "longer", .other_lease = LONG},
    {.name = "longer", .other_lease = LONG},
    {.name = "shorter", .lease = LONG},
    {.name = "shorter", .lease = LONG},
    {.name = "newer", .first = "release: 0.1.0", .other = "release: this", .old = true},
    {.name = "newer",
     .other_lease = LONG,
     .first = "release: 0.1.0",
     .other = "release: this",
     .old = true,
     .voters = 3},
    {.name = "older", .other = "release: 0.1.0", .old = true},
    {.name = "older", .lease = LONG, .other = "release: 0.1.0", .old = true, .voters = 3},
    {.name = "store", .other = "authority: store", .trusts = true, .voters = 3},
    {.name = "voters",
     .first = "authority: store",
     .other = "authority: voters",
     .trusts = true,
     .voters = 3},
    {.name = "without_history", .other = "hold_history: false"},
    {.name = "with_history", .first = "hold_history: false", .other = "hold_history: true"},
    {.name = "careful", .other = "seal_targets: true, quorum_threshold: 0.7, stop_time: 200ms"},
    {.name = "careless",
     .other_lease = LONG,
     .first = "stop_time: 200ms",
     .other = "stop_time: 0s, max_clock_drift_ppm: 2000"},
};
#define CHANGES (sizeof changes / sizeof changes[0])

const struct settings_change *settings_change_draw(uint32_t voters, struct muster_random *r)
{
    const struct settings_change *c = &changes[muster_random_below(r, CHANGES)];
    return voters >= c->voters ? c : &changes[0];
}

/* ---- restarts ---- */

static bool has_room(const struct muster_plan *p, uint32_t entries)
{
    const uint64_t needed = MUSTER_FAULT_BIT(CRASH) | MUSTER_FAULT_BIT(RESTART);
    return (p->allowed & needed) == needed && p->count + entries <= MUSTER_PLAN_ENTRIES_MAX;
}

static struct muster_plan_entry *add_entry(struct muster_plan *p, uint32_t fault, muster_time at,
                                           muster_dur lasts)
{
    struct muster_plan_entry *e = &p->entry[p->count++];
    *e = (struct muster_plan_entry){.fault = (uint8_t)fault, .at = at, .lasts = lasts};
    return e;
}

static void write_restart(struct muster_plan_entry *e, const char *who, const char *config)
{
    snprintf(e->what, sizeof e->what, "restart: %s, config: %s", who, config);
}

/* Stop or crash one member, and restart it with a configuration. */
static void restart_member(struct muster_plan *p, muster_time at, const char *who,
                           const char *config, struct muster_random *r)
{
    bool stops = p->allowed & MUSTER_FAULT_BIT(STOP) && muster_random_below(r, 3) != 0;
    muster_dur away = draw_length(r, MUSTER_MILLISECOND, p->pace);
    struct muster_plan_entry *e =
        add_entry(p, stops ? MUSTER_FAULT_STOP : MUSTER_FAULT_CRASH, at, 4 * p->pace);
    snprintf(e->what, sizeof e->what, "%s: %s", stops ? "stop" : "crash", who);
    e = add_entry(p, MUSTER_FAULT_RESTART, at, 0);
    e->event = stops ? MUSTER_EVENT_NOTE + MUSTER_NOTE_STOPPED : MUSTER_EVENT_CRASH;
    e->own = true;
    e->then = away;
    write_restart(e, who, config);
}

/* Restart members one after the other from `first` on, as operators do: all or some of them;
 * sometimes the first one is changed back. Returns the time at which that is over. */
static muster_time change_in_turn(struct muster_plan *p, const struct muster_plan_frame *f,
                                  uint32_t first, const char *config, struct muster_random *r)
{
    uint32_t most = f->members < ALL ? f->members : ALL;
    uint32_t some = muster_random_below(r, 4) ? 1 + (uint32_t)muster_random_below(r, most) : most;
    muster_time at = muster_random_between(r, p->first, (p->first + p->calm) / 2);
    bool back = muster_random_below(r, 4) == 0;
    for (uint32_t i = 0; i < some + back && at < p->calm && has_room(p, 2); i++) {
        restart_member(p, at, f->names[(first + i % some) % f->members],
                       i < some ? config : "first", r);
        at += draw_length(r, p->pace / 2, 6 * p->pace);
    }
    return at;
}

static void add_switchover(struct muster_plan *p, muster_time at, const char *who)
{
    if (p->allowed & MUSTER_FAULT_BIT(SWITCHOVER))
        snprintf(add_entry(p, MUSTER_FAULT_SWITCHOVER, at, 0)->what, MUSTER_PLAN_WHAT_MAX,
                 "switchover: %s", who);
}

/* A member leads, and crashes for good. The member before it, which is the last to be changed, is
 * paused from then until faults are over. The rest must elect a leader with the settings that they
 * have by then. */
static void lose_leader(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t who,
                        struct muster_random *r)
{
    muster_dur stay =
        muster_time_min(draw_length(r, 10 * p->pace, 16 * p->pace), f->bounds.longest);
    if (!(p->allowed & MUSTER_FAULT_BIT(PAUSE)) || !is_everybody(f) || !has_room(p, 3))
        return;
    muster_time at = muster_time_since(p->calm, stay);
    add_switchover(p, muster_time_since(at, 3 * p->pace), f->names[who]);
    snprintf(add_entry(p, MUSTER_FAULT_CRASH, at, 0)->what, MUSTER_PLAN_WHAT_MAX, "crash: %s",
             f->names[who]);
    snprintf(add_entry(p, MUSTER_FAULT_PAUSE, at, stay)->what, MUSTER_PLAN_WHAT_MAX, "pause: %s",
             f->names[(who + f->members - 1) % f->members]);
}

/* Pause the leader for about as long as its lease, and remove its record from Redis. Only what the
 * other members know about that lease keeps them from leading, and some of them may have other
 * settings by now. Mostly `who` is made the leader before, not earlier than `from`. */
static void forget_leader(struct muster_plan *p, const struct muster_plan_frame *f, const char *who,
                          muster_time from, const char *config, struct muster_random *r)
{
    const uint64_t needed = MUSTER_FAULT_BIT(PAUSE) | MUSTER_FAULT_BIT(STORE_EVICT);
    bool switches = muster_random_below(r, 4) != 0;
    bool restarts = muster_random_below(r, 2) == 0;
    if ((p->allowed & needed) != needed || !is_everybody(f) || !has_room(p, 5))
        return;
    muster_dur stay = muster_random_between(r, 5 * p->pace, (LONG + 1) * p->pace);
    stay = muster_time_min(stay, f->bounds.longest) / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
    muster_time last = muster_time_max(p->first, muster_time_since(p->calm, stay));
    muster_time at = muster_random_between(r, muster_time_min(from + 6 * p->pace, last), last);
    if (switches)
        add_switchover(p, muster_time_since(at, 3 * p->pace), who);
    snprintf(add_entry(p, MUSTER_FAULT_PAUSE, at, stay)->what, MUSTER_PLAN_WHAT_MAX,
             "pause: leader");
    at += draw_length(r, MUSTER_MILLISECOND, p->pace);
    snprintf(add_entry(p, MUSTER_FAULT_STORE_EVICT, at, 0)->what, MUSTER_PLAN_WHAT_MAX,
             "store: evict, key: leader");
    if (!restarts)
        return;
    snprintf(add_entry(p, MUSTER_FAULT_CRASH, at, 2 * p->pace)->what, MUSTER_PLAN_WHAT_MAX,
             "crash: followers");
    at += draw_length(r, MUSTER_MILLISECOND, p->pace);
    write_restart(add_entry(p, MUSTER_FAULT_RESTART, at, 0), "all", config);
}

void settings_change_add(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_random *r)
{
    if (p->configs == 0 || !has_room(p, 2))
        return;
    char config[MUSTER_NAME_MAX + 1]; /* a copy, because new entries are written to the same plan */
    memcpy(config, p->config[muster_random_below(r, p->configs)], sizeof config);
    bool back = muster_random_below(r, 3) == 0;
    uint32_t first = (uint32_t)muster_random_below(r, f->members);
    muster_time changed = p->first;
    if (back || muster_random_below(r, 4) != 0)
        changed = change_in_turn(p, f, first, config, r);
    if (muster_random_below(r, 2) == 0)
        forget_leader(p, f, f->names[first], changed, back ? "first" : config, r);
    else if (muster_random_below(r, 2) == 0)
        lose_leader(p, f, first, r);
}

int settings_write_restart(const struct muster_plan *p, const char *who, struct muster_random *r,
                           char *text, size_t size)
{
    uint32_t i = (uint32_t)muster_random_below(r, p->configs + 1);
    return snprintf(text, size, "restart: %s, config: %s", who,
                    i < p->configs ? p->config[i] : "first");
}
