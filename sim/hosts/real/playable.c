/* SPDX-License-Identifier: Apache-2.0 */
/* Which scenarios real processes can play: see playable.h. Each why_not function returns a reason,
 * or null. */
#include "sim/hosts/real/playable.h"

#include "sim/hosts/real/stores.h"
#include "sim/scenario/start_date.h"
#include "sim/world/machines/virtual_disk.h"

#include <stdio.h>

bool uses_redis_server(const struct muster_scenario *s)
{
    return !service_config_of(s) || service_config_of(s)->redis == MUSTER_SERVICE_REAL_REDIS;
}

bool changes_clock(const struct muster_scenario *s, enum muster_clock_which which)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_CLOCK && s->timeline[i].clock.which == which)
            return true;
    return false;
}

/* ---- what nobody sees ---- */

static bool needs_simulator(const struct muster_scenario *s, const struct muster_property *p)
{
    const struct member_kind *kind = member_kind_of(s);
    return kind->needs_simulator && kind->needs_simulator(s, p);
}

static bool is_unseen(uint16_t kind)
{
    return kind == MUSTER_EVENT_EXECUTED || kind == MUSTER_EVENT_KEY_EXPIRED ||
           kind == MUSTER_EVENT_TARGET_BUSY || kind == MUSTER_EVENT_RECONNECT_PAUSE ||
           kind == MUSTER_EVENT_REPLICA_LEFT || muster_event_is_activity(kind);
}

/* ---- entries ---- */

/* Whether it names a target or a health source, which are reached without a network. */
static bool is_local(struct muster_endpoint_ref e)
{
    return e.kind == MUSTER_AT_TARGET || e.kind == MUSTER_AT_HEALTH;
}

static bool has_local(const struct muster_selection *sides, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t k = 0; k < sides[i].count; k++)
            if (sides[i].at[k].is_endpoint && is_local(sides[i].at[k].endpoint))
                return true;
    return false;
}

static const char no_network[] = "no network lies between a member and its target or health file";
static const char server_clock[] = "a redis-server goes by the machine's clock";

static const char *why_not_store(const struct muster_scenario *s, const struct muster_entry *e)
{
    if (!uses_redis_server(s))
        return e->store.stay.count > 0 ? "the fake Redis keeps no old master; say `redis: real`"
                                       : NULL;
    if (e->store.fault == MUSTER_STORE_ANSWER &&
        !redis_server_can_answer(muster_redis_mode_that_answers(e->store.word)))
        return "a redis-server cannot be made to answer that";
    if (e->store.fault == MUSTER_STORE_ANSWER && store_entry_names_clients(e) &&
        !service_config_of(s))
        return "a redis-server gives all clients the same error";
    return NULL;
}

static const char *why_not_clock(const struct muster_scenario *s, const struct muster_entry *e)
{
    if (e->clock.which == MUSTER_CLOCK_STORE)
        return uses_redis_server(s) ? server_clock : NULL;
    if (!service_config_of(s))
        return MACHINE_CLOCKS;
    if (e->clock.has_drift)
        return "the clock of a running program cannot change its speed";
    bool fakes_monotonic = service_config_of(s)->speed > 1 || changes_clock(s, MUSTER_CLOCK_LEASE);
    for (uint32_t i = 0; i < s->members; i++)
        fakes_monotonic = fakes_monotonic || s->clock[i].drift_ppm != 0;
    return e->clock.which == MUSTER_CLOCK_WALL && fakes_monotonic
               ? "libfaketime cannot step the time of day alone while it changes the other clocks"
               : NULL;
}

static const char *why_not_target(const struct muster_scenario *s, const struct muster_entry *e)
{
    const struct muster_target_config *before = &s->target[e->target.index],
                                      *after = &e->target.config;
    const bool same = before->fences == after->fences &&
                      before->deduplicates == after->deduplicates &&
                      strcmp(before->runs, after->runs) == 0;
    return same ? NULL : "a running musterd keeps the commands of its actions";
}

static const char *why_not_entry(const struct muster_scenario *s, const struct muster_entry *e)
{
    if (is_unseen(e->when))
        return "only the simulator sees that event";
    switch (e->verb) {
    case MUSTER_DO_CRASH:
        return e->crash.disk == MUSTER_DISK_TORN ? "a real disk tears no write on order" : NULL;
    case MUSTER_DO_PARTITION:
        return has_local(e->partition.side, e->partition.sides) ? no_network : NULL;
    case MUSTER_DO_LINK:
        return is_local(e->link.a) || is_local(e->link.b) ? no_network : NULL;
    case MUSTER_DO_STORE:
        return why_not_store(s, e);
    case MUSTER_DO_CLOCK:
        return why_not_clock(s, e);
    case MUSTER_DO_TARGET:
        return why_not_target(s, e);
    case MUSTER_DO_SLOW:
        return "the inputs of a real process cannot all be delayed";
    case MUSTER_DO_DISK:
        return "a real disk does not fail on order";
    case MUSTER_DO_TWIN:
        return "no second process is started with a member's name";
    case MUSTER_DO_COMMAND:
        return "only simulated members take such commands";
    case MUSTER_DO_RESTART:
    case MUSTER_DO_PAUSE:
    case MUSTER_DO_RESUME:
    case MUSTER_DO_STOP:
    case MUSTER_DO_HEAL:
    case MUSTER_DO_RESET:
    case MUSTER_DO_NAME:
        return NULL;
    default: /* health, and an operator's orders */
        return service_config_of(s) ? "only musterd understands that" : NULL;
    }
}

/* ---- the rest of a scenario ---- */

static const char *why_not_surroundings(const struct muster_scenario *s)
{
    if (!member_kind_of(s))
        return "its members exist only in the simulator";
    if (muster_service_is_virtual(s))
        return "it has `time: virtual`; override that with `--clock real`";
    if (s->workload)
        return "a `workload` needs `time: virtual`, which keeps the order of the nodes' output";
    if (muster_doc_get(s->root, "recurs"))
        return "`recurs` needs virtual time";
    if (muster_date_is_explicit(s))
        return "a `date` other than `now` needs virtual time";
    if (s->luck_count > 0 || s->change_count > 0)
        return "only the simulator can order events as `schedule` says";
    if (uses_redis_server(s) && (s->store.clock_offset || s->store.drift_ppm))
        return server_clock;
    for (uint32_t i = 0; i < s->link_count; i++)
        if (is_local(s->links[i].a) || is_local(s->links[i].b))
            return no_network;
    return member_kind_of(s)->why_not(s);
}

/* The name or text of what the scenario demands and real processes do not show; else null. */
static const char *unseen_demand(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->property_count; i++) {
        const struct muster_property *p = s->properties[i].property;
        if (needs_simulator(s, p) && (s->properties[i].named || p == s->expect_failure))
            return p->name;
    }
    for (uint32_t i = 0; i < s->expect_count; i++) {
        const struct muster_expectation *x = &s->expect[i];
        if (x->kind == MUSTER_EXPECT_EVENT && is_unseen(x->event))
            return x->text;
    }
    return NULL;
}

bool real_can_play(const struct muster_scenario *s, char *why, size_t size)
{
    const char *reason = why_not_surroundings(s);
    if (reason) {
        (void)snprintf(why, size, "%s", reason);
        return false;
    }
    for (uint32_t i = 0; i < s->entry_count; i++) {
        reason = why_not_entry(s, &s->timeline[i]);
        if (reason) {
            (void)snprintf(why, size, "%s: %s", reason, s->timeline[i].text);
            return false;
        }
    }
    reason = unseen_demand(s);
    if (reason)
        (void)snprintf(why, size, "only the simulator can check %s", reason);
    return !reason;
}

void real_adapt(struct muster_scenario *to, const struct muster_scenario *from,
                struct muster_memory *memory)
{
    struct muster_entry *timeline =
        muster_memory_take(memory, (from->entry_count + 1) * sizeof *timeline);
    struct muster_property_use *properties =
        muster_memory_take(memory, (from->property_count + 1) * sizeof *properties);
    *to = *from;
    to->timeline = timeline;
    to->properties = properties;
    to->property_count = 0;
    for (uint32_t i = 0; i < from->entry_count; i++) {
        timeline[i] = from->timeline[i];
        if (timeline[i].verb == MUSTER_DO_CRASH && timeline[i].crash.disk == MUSTER_DISK_KEPT)
            timeline[i].crash.disk = MUSTER_DISK_CACHED;
    }
    for (uint32_t i = 0; i < from->property_count; i++)
        if (!needs_simulator(from, from->properties[i].property))
            properties[to->property_count++] = from->properties[i];
}
