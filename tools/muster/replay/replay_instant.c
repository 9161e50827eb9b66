/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the state at one point of a trace: of its processes, from the player, and of everything
 * around them, from the records. */
#include "config/yaml/inert_text.h"
#include "reports/report.h"
#include "sim/redis/fault_model.h"
#include "tools/muster/replay/replay_options.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define LISTED_MAX 6 /* effects or faults that are listed; the rest is counted */

static void print_record(const struct muster_replay_view *x, uint64_t number, const char *before)
{
    char line[400];
    const struct muster_record *r = muster_trace_at(x->trace, (size_t)number - 1);
    const char *name = r->process == MUSTER_NOBODY ? NULL : x->trace->names[r->process];
    muster_report_record(line, sizeof line, r, name, muster_player_scenario(x->player));
    muster_inert_printf(stdout, "%s#%-6" PRIu64 " %s\n", before, r->number, line);
}

void muster_instant_record(const struct muster_replay_view *x)
{
    size_t position = muster_player_position(x->player);
    if (position == 0)
        printf("#0      before the first record\n");
    else
        print_record(x, position, "");
}

/* ---- one process ---- */

static void print_state(const struct muster_replay_view *x, uint16_t process)
{
    char text[4096], time[32];
    const struct muster_process *table = muster_player_scenario(x->player)->process;
    const void *self = muster_player_state(x->player, process);
    struct muster_digest digest = {.now = muster_player_clock(x->player, process)};
    muster_time due = table->deadline(self);
    muster_report_instant(digest.now, time, sizeof time);
    printf("%s, last input at %s of its clock, ",
           muster_player_past(x->player, process)->paused ? "paused" : "up", time);
    muster_report_instant(due, time, sizeof time);
    printf("timer %s\n", time);
    if (table->describe && table->describe(self, text, sizeof text) > 0)
        muster_inert_printf(stdout, "    %s\n", text);
    if (!table->digest)
        return;
    table->digest(self, &digest);
    printf("    digest %016" PRIx64 "\n", digest.hash);
}

/* Print the effects of this incarnation that have not ended. */
static void print_waiting(const struct muster_replay_view *x,
                          const struct muster_process_past *past)
{
    const uint32_t listed = past->open_count < LISTED_MAX ? past->open_count : LISTED_MAX;
    const uint64_t more = past->open_count - listed + past->unlisted;
    for (uint32_t i = 0; i < listed; i++)
        print_record(x, past->open[i].record, "    waits for ");
    if (more > 0)
        printf("    waits for %" PRIu64 " more\n", more);
}

/* The newest of the records `durable` that is before record `limit`; 0: there is none. */
static uint64_t durable_before(const struct muster_process_past *past, uint64_t limit)
{
    uint64_t newest = 0;
    for (uint32_t i = 0; i < MUSTER_DISK_FILES; i++)
        if (past->durable[i] < limit && past->durable[i] > newest)
            newest = past->durable[i];
    return newest;
}

/* Print for each file what the disk has last acknowledged, the newest first. */
static void print_disk(const struct muster_replay_view *x, const struct muster_process_past *past)
{
    for (uint64_t number = UINT64_MAX; (number = durable_before(past, number)) > 0;) {
        const struct muster_record *r = muster_trace_at(x->trace, (size_t)number - 1);
        printf("    file %" PRIu64 ": %" PRIu64 " bytes are durable since #%" PRIu64 "\n",
               r->durable.file, r->durable.size, number);
    }
}

void muster_instant_process(const struct muster_replay_view *x, uint16_t process)
{
    const struct muster_process_past *past = muster_player_past(x->player, process);
    printf("%-5s ", x->trace->names[process]);
    if (muster_player_state(x->player, process)) {
        print_state(x, process);
        print_waiting(x, past);
    } else if (past->started_or_ended > 0) {
        printf("down since #%" PRIu64 "\n", past->started_or_ended);
    } else {
        printf("not started yet\n");
    }
    print_disk(x, past);
}

/* ---- network and faults ---- */

/* Print the datagrams that were sent before this point and arrive, or are lost, after it. */
static bool print_datagrams(const struct muster_replay_view *x)
{
    const struct muster_trace *t = x->trace;
    const size_t position = muster_player_position(x->player);
    uint64_t count = 0;
    for (size_t i = position; i < t->count && i - position < t->longest_flight; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        const bool arrives = r->kind == MUSTER_IN_MESSAGE || r->kind == MUSTER_EVENT_LOST;
        if (!arrives || r->cause == 0 || r->cause > position)
            continue;
        if (count++ < LISTED_MAX)
            print_record(x, r->cause, "    in flight ");
    }
    if (count > LISTED_MAX)
        printf("    on their way %" PRIu64 " more\n", count - LISTED_MAX);
    return count > 0;
}

/* The kinds of records that may end the harm which a record begins. False: it begins none. */
static bool find_undoing(const struct muster_record *r, struct muster_kinds *ret)
{
    *ret = muster_kinds_of(r->kind); /* the next setting replaces this one */
    switch (r->kind) {
    case MUSTER_EVENT_PARTITION:
        *ret = muster_kinds_of(MUSTER_EVENT_HEAL);
        return true;
    case MUSTER_EVENT_CRASH:
        *ret = muster_kinds_of(MUSTER_IN_START);
        return true;
    case MUSTER_EVENT_PAUSE:
        *ret = muster_kinds_of(MUSTER_IN_START);
        muster_kinds_add(ret, MUSTER_EVENT_RESUME);
        muster_kinds_add(ret, MUSTER_EVENT_CRASH);
        return true;
    case MUSTER_EVENT_SLOW:
        return r->slow.delay > 0;
    case MUSTER_EVENT_DISK_FAULT:
        return r->disk_fault.what == MUSTER_DISK_FAULT_FULL ||
               r->disk_fault.what == MUSTER_DISK_FAULT_ERROR ||
               r->disk_fault.what == MUSTER_DISK_FAULT_SLOW ||
               r->disk_fault.what == MUSTER_DISK_FAULT_READ_ONLY;
    default:
        return r->kind == MUSTER_EVENT_LINK;
    }
}

/* The entry whose firing caused a record; null if there is none. */
static const struct muster_entry *entry_of(const struct muster_replay_view *x,
                                           const struct muster_record *r)
{
    const struct muster_scenario *s = muster_player_scenario(x->player);
    const struct muster_record *fired = muster_trace_at(x->trace, (size_t)r->cause - 1);
    if (!fired || fired->kind != MUSTER_EVENT_FIRED || fired->fired.entry >= s->entry_count)
        return NULL;
    return &s->timeline[fired->fired.entry];
}

/* The ends of the link that a record `link` changes. The record has only their numbers; the entry
 * that caused it tells of which kind they are. False if there is no such entry. */
static bool find_ends(const struct muster_replay_view *x, const struct muster_record *r,
                      struct muster_endpoint_ref ret[static 2])
{
    const struct muster_entry *e = entry_of(x, r);
    if (!e || e->verb != MUSTER_DO_LINK)
        return false;
    ret[0] = (struct muster_endpoint_ref){e->link.a.kind, (uint32_t)r->link.from};
    ret[1] = (struct muster_endpoint_ref){e->link.b.kind, (uint32_t)r->link.to};
    for (uint32_t i = 0; i < 2 && e->ends; i++)
        if (e->ends[i].at[0].is_endpoint)
            ret[i] = e->ends[i].at[0].endpoint;
    return true;
}

static bool covers(struct muster_endpoint_ref all, struct muster_endpoint_ref one)
{
    return all.kind == one.kind && (all.index == MUSTER_ANY || all.index == one.index);
}

/* Whether a later record, of a kind that find_undoing has named, ends a harm. */
static bool undoes(const struct muster_replay_view *x, const struct muster_record *r,
                   const struct muster_record *harm)
{
    struct muster_endpoint_ref later[2], earlier[2];
    if (r->kind == MUSTER_EVENT_HEAL)
        return r->heal.from == harm->partition.from && r->heal.to == harm->partition.to;
    if (r->kind == MUSTER_EVENT_LINK)
        return r->cause != harm->cause && find_ends(x, r, later) && find_ends(x, harm, earlier) &&
               (entry_of(x, harm)->says & ~entry_of(x, r)->says) == 0 &&
               ((covers(later[0], earlier[0]) && covers(later[1], earlier[1])) ||
                (covers(later[0], earlier[1]) && covers(later[1], earlier[0])));
    if (r->kind == MUSTER_EVENT_SLOW && r->slow.delay == harm->slow.delay)
        return false;
    if (r->kind == MUSTER_EVENT_DISK_FAULT && r->disk_fault.what != MUSTER_DISK_FAULT_GOOD &&
        (r->disk_fault.what != harm->disk_fault.what ||
         (r->disk_fault.on && r->disk_fault.what != MUSTER_DISK_FAULT_SLOW)))
        return false;
    return r->process == harm->process;
}

/* Whether a Redis fault is active at the position. Feeds the trace to the model of those faults. */
static bool store_fault_lasts(const struct muster_replay_view *x, const struct muster_record *harm)
{
    const struct muster_scenario *s = muster_player_scenario(x->player);
    const uint64_t master = s->store.masters > 1 ? harm->store.instance : 0;
    struct store_group g = {.instances = 1 + s->store.replicas};
    g.capacity = (s->entry_count + 1) * g.instances;
    g.layer = muster_memory_need(g.capacity * sizeof *g.layer);
    const struct store_target t = {.group = &g};
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_FIRED);
    muster_kinds_add(&kinds, MUSTER_EVENT_ENDED);
    uint32_t id = 0;
    for (size_t i = 0;
         (i = muster_trace_find(x->trace, &kinds, i)) < muster_player_position(x->player); i++) {
        const struct muster_record *r = muster_trace_at(x->trace, i);
        const struct muster_entry *e =
            r->fired.entry < s->entry_count ? &s->timeline[r->fired.entry] : NULL;
        if (!e || e->verb != MUSTER_DO_STORE ||
            (e->store.master != MUSTER_ANY && e->store.master != master))
            continue;
        const struct store_fault f = store_fault_of(s, e);
        id = r->number == harm->cause ? f.layer.id : id;
        if (r->kind == MUSTER_EVENT_ENDED)
            store_fault_end(&t, f.layer.id);
        else
            (void)store_fault_begin(&t, &f);
    }
    bool lasts = false;
    for (const struct store_layer *l = g.layer; l < g.layer + g.layers; l++) {
        if (l->id == id)
            lasts = l->fault != MUSTER_STORE_SLOW || l->latency > 0;
        else if (l->fault == harm->store.what && l->fault != MUSTER_STORE_FAILOVER &&
                 l->lasts == 0 &&
                 (l->instance == MUSTER_ANY || master + l->instance == harm->store.instance))
            lasts &= store_entry_names_clients(&s->timeline[l->id - 1]); /* else it is replaced */
    }
    free(g.layer);
    return lasts;
}

/* Whether a record begins a harm that has not been undone before the position. */
static bool lasts_on(const struct muster_replay_view *x, const struct muster_record *harm)
{
    const size_t position = muster_player_position(x->player);
    struct muster_kinds undoing;
    if (harm->kind == MUSTER_EVENT_STORE)
        return harm->store.what != MUSTER_STORE_LOSE_REPLY && store_fault_lasts(x, harm);
    if (!find_undoing(harm, &undoing))
        return false;
    for (size_t i = (size_t)harm->number; (i = muster_trace_find(x->trace, &undoing, i)) < position;
         i++)
        if (undoes(x, muster_trace_at(x->trace, i), harm))
            return false;
    return true;
}

/* Whether the fault of a record `fired` still harms a member, a disk, a link or Redis. The first
 * blocked way stands for a whole partition. */
static bool still_harms(const struct muster_replay_view *x, uint64_t fired)
{
    const muster_time at = muster_trace_at(x->trace, (size_t)fired - 1)->time;
    for (size_t i = (size_t)fired; i < x->trace->count; i++) {
        const struct muster_record r = *muster_trace_at(x->trace, i);
        if (r.time > at)
            break;
        if (r.cause != fired)
            continue;
        if (lasts_on(x, &r))
            return true;
        if (r.kind == MUSTER_EVENT_PARTITION)
            break;
    }
    return false;
}

/* Print the timeline entries whose `for` has started and not ended, and those without `for` that
 * still do harm. */
static bool print_timeline_faults(const struct muster_replay_view *x)
{
    const struct muster_scenario *s = muster_player_scenario(x->player);
    bool any = false;
    for (uint32_t e = 0; e < s->entry_count; e++) {
        const uint64_t fired = muster_player_fired(x->player, e);
        if (fired == 0 || (!s->timeline[e].lasts && !still_harms(x, fired)))
            continue;
        print_record(x, fired, "    lasts ");
        any = true;
    }
    return any;
}

/* Whether a record `ended` before the position names the record of a fault as its cause. */
static bool has_ended(const struct muster_replay_view *x, uint64_t fired)
{
    const struct muster_kinds ended = muster_kinds_of(MUSTER_EVENT_ENDED);
    const size_t position = muster_player_position(x->player);
    for (size_t i = (size_t)fired; (i = muster_trace_find(x->trace, &ended, i)) < position; i++)
        if (muster_trace_at(x->trace, i)->cause == fired)
            return true;
    return false;
}

/* Print the faults of `luck` that have begun and not ended. Their records all have the index behind
 * the timeline's last entry. */
static bool print_luck_faults(const struct muster_replay_view *x)
{
    const struct muster_scenario *s = muster_player_scenario(x->player);
    const struct muster_kinds fired = muster_kinds_of(MUSTER_EVENT_FIRED);
    const size_t position = muster_player_position(x->player);
    bool any = false;
    if (s->luck_count == 0)
        return false;
    for (size_t i = 0; (i = muster_trace_find(x->trace, &fired, i)) < position; i++) {
        const struct muster_record *r = muster_trace_at(x->trace, i);
        if (r->fired.entry < s->entry_count || !still_harms(x, i + 1) || has_ended(x, i + 1))
            continue;
        print_record(x, i + 1, "    lasts ");
        any = true;
    }
    return any;
}

void muster_instant_world(const struct muster_replay_view *x)
{
    printf("world\n");
    bool lasts = print_timeline_faults(x);
    lasts |= print_luck_faults(x);
    if (!print_datagrams(x) && !lasts)
        printf("    no datagram is in flight, and no fault is active\n");
}
