/* SPDX-License-Identifier: Apache-2.0 */
/* Ends runs that reach a limit of the simulator, and finds out what has reached it. */
#include "sim/world/limit_reached.h"
#include "sim/world/run_limits.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#define NAMED_MAX 4 /* processes or lines that a verdict names */

/* What an event belongs to. */
enum source { ENTRY, MESSAGE, REQUEST, DISK, ACTION, TIMER, OTHER };

static enum source source_of(const struct event *e)
{
    switch ((enum event_type)e->type) {
    case EV_ENTRY:
    case EV_ENTRY_END:
        return ENTRY;
    case EV_DATAGRAM:
        return MESSAGE;
    case EV_CONNECT:
    case EV_COMMAND:
        return REQUEST;
    case EV_DISK:
        return DISK;
    case EV_EXECUTE:
    case EV_TARGET:
    case EV_TARGET_WAIT:
    case EV_TARGET_END:
        return ACTION;
    case EV_INPUT:
        return e->kind == MUSTER_IN_MESSAGE                              ? MESSAGE
               : e->kind == MUSTER_IN_REPLY || e->kind == MUSTER_IN_PUSH ? REQUEST
               : e->kind == MUSTER_IN_DISK                               ? DISK
               : e->kind == MUSTER_IN_ACTION                             ? ACTION
                                                                         : OTHER;
    case EV_FREE:
    case EV_REPLICATE:
    case EV_LUCK:
    case EV_WORKLOAD:
    case EV_HEALTH:
    case EV_HARM:
    case EV_START:
    case EV_GUARD:
    case EV_FAULT_END:
    case EV_EXPECT:
        break;
    }
    return OTHER;
}

static void count(struct muster_world *w, const struct event *e)
{
    const enum source source = source_of(e);
    uint32_t process = e->process;
    if (source == MESSAGE) /* who has sent it */
        process = e->type == EV_DATAGRAM ? e->other : (uint32_t)e->arg[0];
    w->sources[source]++;
    if (source == ENTRY)
        w->entry[e->tag].recent++;
    else if (process < w->process_count)
        w->process[process].recent[source]++;
}

static void forget_counts(struct muster_world *w)
{
    memset(w->sources, 0, sizeof w->sources);
    for (uint32_t i = 0; i < w->scenario->entry_count; i++)
        w->entry[i].recent = 0;
    for (uint32_t p = 0; p < w->process_count; p++)
        memset(w->process[p].recent, 0, sizeof w->process[p].recent);
}

void limits_approach(struct muster_world *w, bool near)
{
    if (near)
        forget_counts(w);
    w->near_limits = near;
}

void limits_count(struct muster_world *w, uint32_t slot)
{
    if (!(slot & MUSTER_QUEUE_TIMER)) {
        count(w, world_at(w, slot));
        return;
    }
    w->sources[TIMER]++;
    w->process[slot & ~MUSTER_QUEUE_TIMER].recent[TIMER]++;
}

/* ---- words ---- */

static enum source main_source(const struct muster_world *w)
{
    enum source most = ENTRY;
    for (uint32_t i = 0; i < MUSTER_SOURCES; i++)
        most = w->sources[i] > w->sources[most] ? (enum source)i : most;
    return most;
}

/* Write "9 and 10": the lines of the entries with at least a tenth of all events. */
static void write_lines(const struct muster_world *w, char *text, size_t size)
{
    size_t used = 0;
    uint32_t named = 0, last = 0;
    text[0] = 0;
    for (uint32_t i = 0; i < w->scenario->entry_count && named < NAMED_MAX; i++) {
        const uint32_t line = w->scenario->timeline[i].mark.line;
        if (w->entry[i].recent < w->sources[ENTRY] / 10 || line == last)
            continue;
        used += (size_t)snprintf(text + used, size - used, "%s%" PRIu32, named > 0 ? " and " : "",
                                 line);
        last = line;
        named++;
    }
}

/* Write "n1 and n3": the processes with at least a tenth of the events of a source. */
static void write_names(const struct muster_world *w, enum source source, char *text, size_t size)
{
    size_t used = 0;
    uint32_t named = 0;
    snprintf(text, size, "the members");
    for (uint32_t p = 0; p < w->process_count && named < NAMED_MAX; p++) {
        if (w->process[p].recent[source] == 0 ||
            w->process[p].recent[source] < w->sources[source] / 10)
            continue;
        used += (size_t)snprintf(text + used, size - used, "%s%s", named > 0 ? " and " : "",
                                 w->process[p].name);
        named++;
    }
}

/* Write what most of the counted events are, and what to do. */
static void write_reason(const struct muster_world *w, char *text, size_t size)
{
    static const char *const words[MUSTER_SOURCES] = {
        [MESSAGE] = "messages from", [REQUEST] = "requests of", [DISK] = "disk operations of",
        [ACTION] = "actions of",     [TIMER] = "timers of",     [OTHER] = "inputs of",
    };
    const enum source most = main_source(w);
    char who[96];
    if (most == ENTRY) {
        write_lines(w, who, sizeof who);
        snprintf(text, size,
                 "the entries in line %s of the scenario trigger each other; let them happen once, "
                 "with 'when', or end them with 'until'",
                 who);
        return;
    }
    write_names(w, most, who, sizeof who);
    snprintf(text, size, "most are %s %s", words[most], who);
}

/* ---- verdicts ---- */

static void fail(struct muster_world *w, const char *what)
{
    char reason[200], text[256];
    write_reason(w, reason, sizeof reason);
    snprintf(text, sizeof text, "%s: %s", what, reason);
    struct muster_mark mark = {0};
    for (uint32_t i = 0; i < w->scenario->entry_count && main_source(w) == ENTRY; i++)
        if (!mark.source && w->entry[i].recent >= w->sources[ENTRY] / 10)
            mark = w->scenario->timeline[i].mark;
    world_fail(w, MUSTER_CAUSE_LIMIT, MUSTER_LIMITS, text, mark);
}

void limits_check(struct muster_world *w)
{
    char text[256];
    if (w->instant_events > INSTANT_EVENTS_MAX && main_source(w) != ENTRY) {
        char reason[200];
        write_reason(w, reason, sizeof reason);
        snprintf(text, sizeof text, "more than %d events within one instant; %s",
                 INSTANT_EVENTS_MAX, reason);
        world_fail_with(w, MUSTER_CAUSE_VIOLATION, "no_livelock", EVIDENCE(LIVELOCK), text,
                        (struct muster_mark){0});
    } else if (w->instant_events > INSTANT_EVENTS_MAX) {
        fail(w, "too many events within one instant");
    } else if (w->second_events > SECOND_EVENTS_MAX) {
        snprintf(text, sizeof text, "more than %d events within a second, too many to simulate",
                 SECOND_EVENTS_MAX);
        fail(w, text);
    } else if (w->events >= w->scenario->events_max) {
        char reason[200], whole[256];
        write_reason(w, reason, sizeof reason);
        snprintf(whole, sizeof whole, "the run took more than events_max (%llu) events; %s",
                 (unsigned long long)w->scenario->events_max, reason);
        world_fail(w, MUSTER_CAUSE_EVENTS_MAX, "events_max", whole, (struct muster_mark){0});
    }
}

void muster_limit_reached(struct muster_world *w, const char *format, ...)
{
    char text[FAILURE_TEXT_SIZE];
    va_list ap;
    va_start(ap, format);
    (void)vsnprintf(text, sizeof text, format, ap);
    va_end(ap);
    world_fail(w, MUSTER_CAUSE_LIMIT, MUSTER_LIMITS, text, (struct muster_mark){0});
}

void world_full(struct muster_world *w, enum world_limit limit, uint32_t process, uint64_t number)
{
    const char *name = process < w->process_count ? w->process[process].name : "the world";
    char text[256] = "";
    if (world_has_report(w))
        return;
    switch (limit) {
    case MUSTER_FULL_QUEUE:
    case MUSTER_FULL_MEMORY:
        forget_counts(w);
        for (uint32_t i = 0; i < w->pool.count; i++)
            if (w->pool.event[i].type != EV_FREE)
                count(w, &w->pool.event[i]);
        snprintf(text, sizeof text,
                 limit == MUSTER_FULL_QUEUE ? "more than %" PRIu64 " events wait at once"
                                            : "%" PRIu64 " MiB of memory are full",
                 number);
        fail(w, text);
        return;
    case MUSTER_FULL_DATA:
        snprintf(text, sizeof text,
                 "%s handles %" PRIu64 " bytes in one piece; the simulator takes up to 65536", name,
                 number);
        break;
    case MUSTER_FULL_TWINS:
        snprintf(text, sizeof text, "%s gets no twin: a run can start at most %" PRIu64 " twins",
                 name, number);
        break;
    case MUSTER_FULL_HEALTH:
        snprintf(text, sizeof text,
                 "the health of %s has more than %" PRIu64 " components or %d bytes", name, number,
                 MUSTER_HEALTH_TEXT_MAX - 1);
        break;
    case MUSTER_FULL_FILE:
        snprintf(text, sizeof text,
                 "%s writes more than %" PRIu32 " KiB to file %" PRIu64
                 "; a simulated disk takes no more, unless you raise 'disk: {file_kib: %" PRIu32
                 "}'",
                 name, w->scenario->file_kib, number, w->scenario->file_kib);
        break;
    case MUSTER_FULL_REQUESTS:
        snprintf(text, sizeof text, "%s has more than %" PRIu64 " requests under way", name,
                 number);
        break;
    case MUSTER_FULL_ACTIONS:
        snprintf(text, sizeof text, "%s has more than %" PRIu64 " actions under way", name, number);
        break;
    }
    world_fail(w, MUSTER_CAUSE_LIMIT, MUSTER_LIMITS, text, (struct muster_mark){0});
}
