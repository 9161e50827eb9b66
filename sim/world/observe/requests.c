/* SPDX-License-Identifier: Apache-2.0 */
/* See requests.h. */
#include "sim/world/observe/requests.h"

#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

static_assert(REQUEST_OTHER < 64, "a set of sources is one word");

uint32_t requests_source_of(struct muster_world *w, const char *function)
{
    for (uint32_t i = 0; i < REQUEST_FUNCTIONS; i++) {
        char *name = w->requests.function[i];
        if (!name[0])
            (void)snprintf(name, REQUEST_NAME_SIZE, "%s", function);
        if (strncmp(name, function, REQUEST_NAME_SIZE - 1) == 0)
            return REQUEST_COMMANDS + i;
    }
    return REQUEST_OTHER;
}

muster_time requests_last_fault_end(const struct muster_world *w)
{
    return muster_time_max(world_undisturbed_since(w), w->requests.last_ready);
}

/* Returns null if the run has failed for lack of memory. */
static void *copy_of(struct muster_world *w, const void *data, size_t size, size_t room)
{
    void *copy = muster_world_allocate(w, room);
    return copy && size > 0 ? memcpy(copy, data, size) : copy;
}

void requests_report(struct muster_world *w, uint32_t source, uint32_t node, muster_time began,
                     enum request_outcome outcome, const char *error)
{
    struct request_table *t = &w->requests;
    assert(source <= REQUEST_OTHER && node < w->scenario->members);
    if ((t->count & (t->count - 1)) == 0) { /* the array doubles at each power of two */
        const size_t size = t->count * sizeof *t->row;
        struct request_row *rows = copy_of(w, t->row, size, 2 * size + sizeof *rows);
        if (!rows)
            return;
        t->row = rows;
    }
    const muster_time fault_end = requests_last_fault_end(w);
    const bool is_preparing = w->preparation.stage == PREPARATION_REQUESTS;
    const bool keeps_error = error && w->outside && (world_is_prolonged(w) || is_preparing);
    t->row[t->count] = (struct request_row){
        .began = began,
        .ended = w->now,
        .error = keeps_error ? copy_of(w, error, strlen(error) + 1, strlen(error) + 1) : NULL,
        .node = (uint16_t)node,
        .source = (uint8_t)source,
        .outcome = (uint8_t)outcome,
        .was_disturbed = t->count > 0 && t->row[t->count - 1].ended < fault_end,
        .spans_fault = began < fault_end};
    t->count++;
}

static void add(struct request_tally *t, const struct request_row *r)
{
    t->requests++;
    t->last_ended = r->ended;
    if (r->outcome == REQUEST_SUCCEEDED) {
        t->first_success = t->successes++ ? t->first_success : r->ended;
        t->last_success = r->ended;
    }
    if (r->outcome != REQUEST_FAILED) {
        t->answers++;
        t->streak++;
        t->failure_streak = 0;
        t->answering_node = r->node;
        return;
    }
    if (t->relapses > 0 && t->streak > t->longest_gap)
        t->longest_gap = t->streak;
    t->relapses += t->answers > 0;
    t->streak = 0;
    t->failure_streak++;
    if (t->answers > 0 && t->failure_streak > t->longest_outage)
        t->longest_outage = t->failure_streak;
    t->last_failed = r->began;
    t->error = r->error;
}

struct request_tally requests_tally(const struct muster_world *w, struct request_query q)
{
    return request_table_tally(&w->requests, q);
}

struct request_tally request_table_tally(const struct request_table *table, struct request_query q)
{
    const bool is_any_node = muster_member_set_count(q.nodes) == 0;
    struct request_tally t = {0};
    uint32_t i = table->count;
    while (i > 0 && table->row[i - 1].ended >= q.from)
        i--;
    for (; i < table->count && (q.until == 0 || table->row[i].ended < q.until); i++) {
        const struct request_row *r = &table->row[i];
        if (q.sources & REQUESTS_OF(r->source) && r->began >= q.from &&
            (is_any_node || muster_member_set_has(q.nodes, r->node)))
            add(&t, r);
    }
    return t;
}

bool requests_worked_everywhere(const struct muster_world *w, uint32_t source,
                                struct muster_member_set nodes)
{
    const struct request_table *t = &w->requests;
    const uint32_t count = muster_member_set_count(nodes);
    struct muster_member_set working = {{0}};
    for (uint32_t i = 0; i < t->count; i++) {
        const struct request_row *r = &t->row[i];
        if (r->was_disturbed)
            working = (struct muster_member_set){{0}};
        if (r->source != source || !muster_member_set_has(nodes, r->node))
            continue;
        if (r->outcome == REQUEST_SUCCEEDED && !r->spans_fault)
            muster_member_set_add(&working, r->node);
        else
            muster_member_set_remove(&working, r->node);
        if (muster_member_set_count(working) == count)
            return true;
    }
    return false;
}

uint64_t requests_reads(const struct muster_world *w)
{
    for (uint32_t i = 0; i < REQUEST_FUNCTIONS; i++)
        if (strcmp(w->requests.function[i], "read") == 0)
            return REQUESTS_OF(REQUEST_COMMANDS + i);
    return 0;
}

uint32_t requests_main_update(const struct muster_world *w, muster_time since)
{
    const struct request_table *t = &w->requests;
    const uint64_t updates = REQUESTS_OF_HISTORY & ~requests_reads(w) & ~REQUESTS_OF(REQUEST_OTHER);
    uint32_t successes[REQUEST_SOURCES] = {0}, best = REQUEST_OTHER, last = 0, late = 0;
    uint64_t late_sources = 0;
    for (const struct request_row *r = t->row; r && r < t->row + t->count; r++) {
        if (!(updates & REQUESTS_OF(r->source)))
            continue;
        successes[r->source] += r->outcome == REQUEST_SUCCEEDED;
        best = best == REQUEST_OTHER || successes[r->source] > successes[best] ? r->source : best;
        if (r->began >= since) {
            late++;
            late_sources |= REQUESTS_OF(last = r->source);
        }
    }
    if (late >= REQUESTS_DELIBERATE && late_sources == REQUESTS_OF(last))
        return last;
    return best == REQUEST_OTHER && requests_reads(w) ? REQUEST_COMMANDS : best;
}

/* ---- statistics ---- */

struct request_rate requests_rate(struct request_tally t)
{
    return (struct request_rate){t.answers + t.relapses, t.answers};
}

static uint64_t permille(struct request_rate r)
{
    assert(r.requests > 0 && r.answers <= r.requests);
    return 1000 * r.answers / r.requests;
}

/* A two-proportion z-test, squared so that it needs only integers. */
bool requests_fall_short(struct request_rate rate, struct request_rate usual,
                         struct request_gap gap)
{
    if (rate.requests == 0 || usual.answers == 0 ||
        100 * permille(rate) > gap.percent * permille(usual))
        return false;
    const struct request_rate both = {rate.requests + usual.requests, rate.answers + usual.answers};
    const uint64_t difference = permille(usual) - permille(rate);
    const uint64_t spread = permille(both) * (1000 - permille(both));
    const uint64_t variance = spread / rate.requests + spread / usual.requests;
    return difference * difference > gap.errors * gap.errors * variance;
}
