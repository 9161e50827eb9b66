/* SPDX-License-Identifier: Apache-2.0 */
/* Selects what led up to each piece of evidence, what surrounded the faults, and the unusual
 * lines, and prints them in order with the faults. */
#include "reports/logs/excerpt.h"

#include "config/yaml/inert_text.h"
#include "reports/logs/log_lines.h"

#include <assert.h>
#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_SERVICE_##id)

/* How many records are shown: */
#define LAST_LINES     8  /* if there is no evidence */
#define CONTEXT_LINES  3  /* before a piece of evidence or a crash */
#define FAILURE_LINES  40 /* of a node that has failed: an error and its stack */
#define MESSAGES       16 /* before a piece of evidence: enough for two short transactions */
#define FEW_MESSAGES   4  /* of a client operation, or around the end of a node */
#define FILE_CHANGES   6
#define CRASHES        2
#define LANDMARKS      12
#define UNUSUAL_BYTES  4000
#define UNUSUAL_LINES  32
#define SELECTED_MAX   1024
#define CANDIDATES_MAX 1024

#define BURST_GAP   (20 * MUSTER_MILLISECOND) /* between lines that tell of the same incident */
#define AFTERMATH   MUSTER_SECOND             /* of the last evidence */
#define DELAY_SHOWN (100 * MUSTER_MILLISECOND)

struct excerpt {
    const struct muster_story *story;
    const struct muster_trace *trace;
    size_t selected[SELECTED_MAX], count; /* indices of records, ascending */
    size_t unusual_left_out;
};

static void select_record(struct excerpt *x, size_t index)
{
    size_t i = 0;
    while (i < x->count && x->selected[i] < index)
        i++;
    if (i < x->count && x->selected[i] == index)
        return;
    assert(x->count < SELECTED_MAX);
    memmove(&x->selected[i + 1], &x->selected[i], (x->count++ - i) * sizeof *x->selected);
    x->selected[i] = index;
}

/* ---- what led up to a record ---- */

enum topic { LINES, TRAFFIC, FILES, EVENTS, LOSSES };

/* The records from `first` to before `end` that concern a node, or MUSTER_ANY. */
struct range {
    size_t first, end;
    uint32_t node;
};

/* Binary heartbeats would displace the messages that a reader can understand. */
static bool is_readable(struct muster_bytes payload)
{
    bool is_text = payload.size > 0;
    for (size_t i = 0, letters = 0; i < payload.size; i++) {
        letters = isalpha(payload.at[i]) ? letters + 1 : 0;
        is_text &= isprint(payload.at[i]) || isspace(payload.at[i]);
        if (letters == 5)
            return true;
    }
    return is_text;
}

static bool is_about(const struct excerpt *x, const struct muster_record *r, enum topic topic,
                     uint32_t node)
{
    const bool is_own = node == MUSTER_ANY || r->process == node;
    switch (topic) {
    case LINES:
        return is_own && r->kind == MUSTER_LOG_LINE;
    case FILES:
        return is_own && muster_log_is_file_operation(r);
    case EVENTS:
        return muster_log_is_landmark(x->trace, r);
    case LOSSES:
        return is_own && r->kind == MUSTER_EVENT_NET_LOST;
    case TRAFFIC:
        break;
    }
    if (!muster_log_is_traffic(x->trace, r))
        return false;
    if (r->kind == MUSTER_EVENT_NET_SENT)
        return (is_own || r->net_sent.peer == node) && is_readable(r->data);
    return is_own && r->kind != MUSTER_EVENT_NET_LOST && r->kind != MUSTER_EVENT_NET_OPENED &&
           r->kind != MUSTER_EVENT_NET_CLOSED && r->kind != MUSTER_EVENT_NET_HALF_CLOSED;
}

static void select_last(struct excerpt *x, struct range range, enum topic topic, uint32_t count)
{
    for (size_t i = range.end; count > 0 && i-- > range.first;) {
        if (!is_about(x, muster_trace_at(x->trace, i), topic, range.node))
            continue;
        select_record(x, i);
        count--;
    }
}

static void select_first(struct excerpt *x, struct range range, enum topic topic, uint32_t count)
{
    for (size_t i = range.first; count > 0 && i < range.end; i++) {
        if (!is_about(x, muster_trace_at(x->trace, i), topic, range.node))
            continue;
        select_record(x, i);
        count--;
    }
}

static void select_evidence(struct excerpt *x, size_t index)
{
    const struct muster_record r = *muster_trace_at(x->trace, index);
    const bool has_failed = r.kind == NOTE(FAILED);
    struct range range = {.end = index, .node = r.process};
    if (!has_failed) /* that is the failure message itself */
        select_record(x, index);
    for (size_t i = 0; i < x->story->operation_count; i++) {
        if (x->story->operation[i].ended != index)
            continue;
        range.first = x->story->operation[i].invoked;
        select_last(x, range, TRAFFIC, FEW_MESSAGES);
        return;
    }
    select_last(x, range, LINES, has_failed ? FAILURE_LINES : CONTEXT_LINES);
    select_last(x, range, TRAFFIC, has_failed ? FEW_MESSAGES : MESSAGES);
    select_last(x, range, FILES, FILE_CHANGES);
}

/* The first messages that others send to a node while it is down. */
static void select_missed(struct excerpt *x, size_t crash, uint32_t node)
{
    for (size_t i = crash, count = 0; i < x->trace->count && count < FEW_MESSAGES; i++) {
        const struct muster_record *r = muster_trace_at(x->trace, i);
        if (r->kind == MUSTER_EVENT_RESTART && r->process == node)
            return;
        if (!is_about(x, r, TRAFFIC, node))
            continue;
        select_record(x, i);
        count++;
    }
}

static void select_crashes(struct excerpt *x)
{
    const struct muster_kinds crash = muster_kinds_of(MUSTER_EVENT_CRASH);
    size_t i = x->trace->count;
    for (int n = 0; n < CRASHES; n++) {
        if ((i = muster_trace_find_back(x->trace, &crash, i)) == MUSTER_NO_RECORD)
            return;
        const struct range range = {.end = i, .node = muster_trace_at(x->trace, i)->process};
        select_last(x, range, FILES, FILE_CHANGES);
        select_last(x, range, LINES, CONTEXT_LINES);
        select_last(x, range, TRAFFIC, FEW_MESSAGES);
        select_missed(x, i, range.node);
    }
}

/* A program that ignores an I/O error prints nothing, and the damage shows on another node. */
static void select_disk_error(struct excerpt *x)
{
    const struct muster_kinds refused = muster_kinds_of(MUSTER_EVENT_DISK_REFUSED);
    const size_t i = muster_trace_find(x->trace, &refused, 0);
    if (i == MUSTER_NO_RECORD)
        return;
    const struct range range = {i, x->trace->count, muster_trace_at(x->trace, i)->process};
    select_first(x, range, FILES, FILE_CHANGES);
}

/* How the last paused node carried on. */
static void select_resumption(struct excerpt *x)
{
    const struct muster_kinds resume = muster_kinds_of(MUSTER_EVENT_RESUME);
    const size_t i = muster_trace_find_back(x->trace, &resume, x->trace->count);
    if (i == MUSTER_NO_RECORD)
        return;
    const struct range range = {i, x->trace->count, muster_trace_at(x->trace, i)->process};
    select_first(x, range, TRAFFIC, FEW_MESSAGES);
}

/* ---- unusual lines ---- */

struct candidate {
    size_t index, size;
    uint32_t depth; /* how many came before it in its burst */
};

static int compare_candidates(const void *left, const void *right)
{
    const struct candidate *a = left, *b = right;
    if (a->depth != b->depth)
        return a->depth < b->depth ? -1 : 1;
    return (a->index < b->index) - (a->index > b->index);
}

/* Each wording once. If there are too many, the first lines of every burst are preferred. */
static void select_unusual(struct excerpt *x)
{
    const struct muster_trace *t = x->trace;
    const struct muster_step *last = &x->story->step[x->story->step_count - 1];
    const muster_time until = muster_trace_at(t, last->record)->time + AFTERMATH;
    const size_t end = last->is_evidence ? muster_trace_until(t, until) : t->count;
    struct muster_memory memory = {0};
    struct muster_wordings *seen = muster_memory_take(&memory, sizeof *seen);
    struct candidate *all = muster_memory_take(&memory, CANDIDATES_MAX * sizeof *all);
    muster_time burst_ends[MUSTER_PROCESSES_MAX] = {0};
    uint32_t depth[MUSTER_PROCESSES_MAX] = {0};
    size_t found = 0, shown = 0;
    for (size_t i = x->story->step[0].record; i < end; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->process >= t->name_count || !muster_line_is_unusual(x->story->baseline, t, r) ||
            !muster_wordings_add(seen, muster_line_wording(r->data, t->names, t->members)))
            continue;
        depth[r->process] = r->time < burst_ends[r->process] ? depth[r->process] + 1 : 0;
        burst_ends[r->process] = r->time + BURST_GAP;
        all[found++ % CANDIDATES_MAX] = (struct candidate){i, r->data.size, depth[r->process]};
    }
    qsort(all, found < CANDIDATES_MAX ? found : CANDIDATES_MAX, sizeof *all, compare_candidates);
    for (size_t bytes = 0; shown < found && shown < UNUSUAL_LINES && bytes < UNUSUAL_BYTES;) {
        bytes += all[shown].size;
        select_record(x, all[shown++].index);
    }
    x->unusual_left_out = found - shown;
    muster_memory_free(&memory);
}

/* ---- printing ---- */

/* Say so if the first byte of a TCP message came late, or not at all. */
static void print_arrival(FILE *out, const struct muster_story *s, size_t index)
{
    const struct muster_kinds received = muster_kinds_of(MUSTER_EVENT_NET_RECEIVED);
    const struct muster_record sent = *muster_trace_at(s->trace, index);
    if (sent.kind != MUSTER_EVENT_NET_SENT || sent.connection == 0)
        return;
    while ((index = muster_trace_find(s->trace, &received, index + 1)) != MUSTER_NO_RECORD) {
        const struct muster_record *r = muster_trace_at(s->trace, index);
        if (r->connection != sent.connection || r->process != sent.net_sent.peer ||
            r->net_received.local_port != sent.net_sent.peer_port ||
            r->offset + r->net_received.size <= sent.offset)
            continue;
        if (r->time - sent.time >= DELAY_SHOWN)
            fprintf(out, "  [arrives at %" PRIu64 ".%03" PRIu64 " s]", r->time / MUSTER_SECOND,
                    r->time / MUSTER_MILLISECOND % 1000);
        return;
    }
    if (s->ended - sent.time >= DELAY_SHOWN)
        fputs("  [does not arrive]", out);
}

static void print_warnings(FILE *out, const struct muster_trace *t)
{
    for (size_t i = 0; i < t->count; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->kind == NOTE(WARNING) && r->data.size > 0)
            muster_inert_printf(out, "\n    %.*s\n", (int)r->data.size, (const char *)r->data.at);
    }
}

static bool is_stack_line(const struct muster_record *r)
{
    return r->kind == MUSTER_LOG_LINE && (r->arg[0] & SERVICE_LINE_IS_STACK);
}

/* Those of a test that hangs. Returns whether there are any. */
static bool print_stacks(FILE *out, const struct muster_trace *t)
{
    size_t lines = 0;
    for (size_t i = 0; t->property && i < t->count; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (is_stack_line(r) && r->data.size > 0)
            muster_inert_printf(out, "%s      %.*s\n", lines++ ? "" : "\n    Threads:\n",
                                (int)r->data.size, (const char *)r->data.at);
    }
    return lines > 0;
}

/* How many of the selected records after one of them say the same again. */
static size_t count_repeats(const struct excerpt *x, size_t first)
{
    size_t next = first + 1;
    for (; next < x->count; next++) {
        const struct muster_record *a = muster_trace_at(x->trace, x->selected[first]);
        const struct muster_record *b = muster_trace_at(x->trace, x->selected[next]);
        const bool is_same =
            a->kind == MUSTER_EVENT_NET_REFUSED
                ? a->net_refused.peer == b->net_refused.peer &&
                      a->net_refused.peer_port == b->net_refused.peer_port
                : a->kind == MUSTER_LOG_LINE && a->data.size == b->data.size &&
                      (a->data.size == 0 || memcmp(a->data.at, b->data.at, a->data.size) == 0);
        if (!is_same || a->kind != b->kind || a->process != b->process)
            break;
    }
    return next - first - 1;
}

void muster_excerpt_print(FILE *out, const struct muster_story *s)
{
    struct excerpt x = {.story = s, .trace = s->trace};
    const struct range all = {.end = s->trace->count, .node = MUSTER_ANY};
    if (!muster_trace_has_programs(s->trace))
        return;
    print_warnings(out, s->trace);
    if (print_stacks(out, s->trace))
        return;
    for (uint32_t i = 0; i < s->step_count; i++)
        if (s->step[i].is_evidence)
            select_evidence(&x, s->step[i].record);
    const bool lacks_evidence = x.count <= 1;
    if (lacks_evidence)
        select_last(&x, all, LINES, LAST_LINES);
    if (lacks_evidence && s->trace->property) {
        select_last(&x, all, TRAFFIC, MESSAGES);
        select_last(&x, all, LOSSES, FEW_MESSAGES);
    }
    if (s->trace->property) {
        select_crashes(&x);
        select_disk_error(&x);
        select_resumption(&x);
    }
    if (s->baseline && s->step_count > 0)
        select_unusual(&x);
    if (x.count == 0)
        return;
    select_last(&x, all, EVENTS, LANDMARKS);
    fprintf(out, "\n    Log excerpt%s:\n",
            s->baseline ? " (! marks wording that a fault-free run does not print)" : "");
    for (size_t i = 0; i < x.count; i++) {
        fputs("    ", out);
        muster_log_print(out, s, x.selected[i]);
        print_arrival(out, s, x.selected[i]);
        const size_t repeats = count_repeats(&x, i);
        if (repeats > 0)
            fprintf(out, "  [%zu times]", repeats + 1);
        i += repeats;
        fputc('\n', out);
    }
    if (x.unusual_left_out > 0)
        fputs("    `muster logs --unusual` prints the other marked lines.\n", out);
}
