/* SPDX-License-Identifier: Apache-2.0 */
/* The Trace Event Format, as JSON. Every lane of the run's story is a process: the faults, the
 * store, each member, and the actions. Its tracks are the kinds of spans that it has; members and
 * the store have one more, for what they do.
 *
 * A member takes no virtual time to handle an input, and arrows need a slice to begin and end in.
 * So all that it does at one instant is a slice of up to 1 us. */
#include "reports/export/export.h"
#include "reports/export/flat_words.h"
#include "reports/json_text.h"
#include "reports/output_buffer.h"
#include "reports/story/story.h"

#include <stdlib.h>
#include <string.h>

#define SLICE        MUSTER_MICROSECOND
#define ROWS         8   /* tracks of one kind, for spans that overlap */
#define DEEDS        200 /* track of what a lane does */
#define LANES_MAX    (MUSTER_PROCESSES_MAX + 3)
#define TEXT_SIZE    400
#define DETAILS_SIZE ((size_t)4 * TEXT_SIZE)
#define HEAD_SIZE    80 /* of an event up to its name */

struct events {
    const struct muster_export *x;
    const struct muster_story *story;
    bool has_begun; /* an event was written */
    struct muster_output out;
};

/* ---- events ---- */

/* A time in microseconds, with its nanoseconds. */
static void put_time(struct muster_output *out, muster_time t)
{
    char *at = muster_line_decimal(muster_output_room(out, MUSTER_LINE_NUMBER + 4), t / 1000);
    const uint32_t ns = (uint32_t)(t % 1000);
    *at++ = '.';
    *at++ = (char)('0' + ns / 100);
    *at++ = (char)('0' + ns / 10 % 10);
    *at++ = (char)('0' + ns % 10);
    muster_output_keep(out, at);
}

/* Begin an event: its phase and track. Its name must follow; then more keys may, then "}". */
static struct muster_output *put_event(struct events *e, char phase, uint32_t lane, uint32_t track)
{
    char *at = muster_output_room(&e->out, HEAD_SIZE);
    if (e->has_begun)
        *at++ = ',';
    at = muster_line_put(at, "\n{\"ph\":\"");
    *at++ = phase;
    at = muster_line_decimal(muster_line_put(at, "\",\"pid\":"), lane + 1);
    at = muster_line_decimal(muster_line_put(at, ",\"tid\":"), track);
    muster_output_keep(&e->out, muster_line_put(at, ",\"name\":"));
    e->has_begun = true;
    return &e->out;
}

static void put_name(struct events *e, const char *what, uint32_t lane, uint32_t track,
                     const char *name)
{
    struct muster_output *out = put_event(e, 'M', lane, track);
    muster_json_add_text(out, what);
    muster_output_text(out, ",\"args\":{\"name\":");
    muster_json_add_text(out, name);
    muster_output_text(out, "}}");
}

static void put_lane(struct events *e, uint32_t lane)
{
    put_name(e, "process_name", lane, 0, e->story->lane[lane].name);
    struct muster_output *out = put_event(e, 'M', lane, 0);
    muster_output_text(out, "\"process_sort_index\",\"args\":{\"sort_index\":");
    muster_output_decimal(out, lane);
    muster_output_text(out, "}}");
}

static void put_slice(struct events *e, uint32_t lane, uint32_t track, const char *name,
                      muster_time from, muster_time until, const char *more)
{
    struct muster_output *out = put_event(e, 'X', lane, track);
    muster_json_add_text(out, name);
    muster_output_text(out, ",\"ts\":");
    put_time(out, from);
    muster_output_text(out, ",\"dur\":");
    put_time(out, until - from);
    if (*more) {
        muster_output_text(out, ",\"args\":{\"more\":");
        muster_json_add_text(out, more);
        muster_output_text(out, "}");
    }
    muster_output_text(out, "}");
}

/* ---- the spans of the story ---- */

/* The track of a span: the first of its kind that is free. Times on which two members lead are a
 * part of a leadership, and have a track of their own. */
static uint32_t choose_track(const struct muster_span *s, muster_time busy[MUSTER_SPAN_COUNT][ROWS])
{
    uint32_t row = 0;
    while (row + 1 < ROWS && busy[s->kind][row] > s->from)
        row++;
    return 1 + s->kind * ROWS + row;
}

static void put_spans(struct events *e)
{
#define X(id, name) name,
    static const char *const names[] = {MUSTER_SPANS(X)};
#undef X
    const struct muster_story *story = e->story;
    muster_time busy[MUSTER_SPAN_COUNT][ROWS];
    char name[32];
    for (size_t i = 0; i < story->span_count; i++) {
        const struct muster_span *s = &story->span[i];
        if (i == 0 || story->span[i - 1].lane != s->lane)
            memset(busy, 0, sizeof busy);
        if (s->lane >= story->lane_count || s->kind == MUSTER_SPAN_UP)
            continue;
        muster_time from = muster_time_max(s->from, e->x->from);
        muster_time to = muster_time_min(s->to > s->from ? s->to : s->from + SLICE, e->x->until);
        uint32_t track = choose_track(s, busy);
        muster_time *end = &busy[s->kind][(track - 1) % ROWS];
        if (from >= to || *end > s->from)
            continue;
        if (*end == 0) {
            snprintf(name, sizeof name, "%s", names[s->kind]);
            for (char *c = name; *c; c++)
                *c = *c == '_' ? ' ' : *c;
            put_name(e, "thread_name", s->lane, track, name);
        }
        *end = s->to > s->from ? s->to : s->from + SLICE;
        put_slice(e, s->lane, track, s->words, from, to, s->more);
    }
}

/* ---- what each lane does ---- */

/* The lane on which a record is a deed: a member's, or the store's. False: none. */
static bool lane_of(const struct muster_trace *t, const struct muster_record *r, uint32_t *lane)
{
    bool executed = r->kind == MUSTER_EVENT_EXECUTED;
    *lane = executed ? MUSTER_LANE_STORE : MUSTER_LANE_OF_MEMBER(r->process);
    return executed || (r->process < t->name_count && *lane < LANES_MAX &&
                        (r->kind < MUSTER_EVENT_WORLD || r->kind >= MUSTER_EVENT_NOTE));
}

/* The end of a slice whose lane's records of that instant end before index `next`: slices must not
 * overlap, so it ends early if the lane's next deed begins. */
static muster_time end_of_slice(const struct muster_trace *t, uint32_t lane, muster_time now,
                                size_t next)
{
    for (size_t i = next; i < t->count; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        uint32_t other;
        if (r->time >= now + SLICE)
            break;
        if (lane_of(t, r, &other) && other == lane)
            return r->time;
    }
    return now + SLICE;
}

/* An arrow from a request to the store and back, or from a member to another. */
static void put_arrow(struct events *e, const struct muster_record *r, uint32_t lane)
{
    const uint16_t kind = r->kind;
    bool sends = kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST ||
                 kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND;
    bool ends =
        (kind == MUSTER_IN_REPLY && r->status == MUSTER_STATUS_OK) || kind == MUSTER_IN_MESSAGE;
    if (r->message == 0 || !(sends || ends || kind == MUSTER_EVENT_EXECUTED))
        return;
    struct muster_output *out = put_event(e, sends ? 's' : ends ? 'f' : 't', lane, DEEDS);
    muster_output_text(out, "\"message\",\"ts\":");
    put_time(out, r->time);
    muster_output_text(out, ",\"cat\":\"message\",\"id\":");
    muster_output_decimal(out, r->message);
    if (!sends)
        muster_output_text(out, ",\"bp\":\"e\"");
    muster_output_text(out, "}");
}

/* The details of a slice: the sentence of each record, with its command or reply. */
struct details {
    size_t used;
    char at[DETAILS_SIZE + sizeof(struct muster_told) + TEXT_SIZE]; /* room for one too many */
};

/* Add a record, unless the details get too long. */
static void add_detail(struct details *d, const struct muster_record *r, const char *sentence)
{
    char *begin = d->used > 0 ? muster_line_put(d->at + d->used, "; ") : d->at;
    char *end = muster_line_put(begin, sentence);
    const bool is_flat = muster_event_type(r->kind)->form == MUSTER_DATA_FLAT;
    const size_t words = is_flat ? muster_flat_words(r->data, end + 2, TEXT_SIZE) : 0;
    if (d->used + (size_t)(end - begin) + words + 8 >= DETAILS_SIZE)
        return;
    if (words > 0)
        end = muster_line_put(end, ": ") + words;
    d->used = (size_t)(end - d->at);
}

/* All records of an instant in one slice. That with the greatest weight names it. */
static void put_deed(struct events *e, size_t first, uint32_t lane)
{
    const struct muster_trace *t = e->x->trace;
    const muster_time now = muster_trace_at(t, first)->time;
    struct details details;
    struct muster_told named;
    muster_story_told(e->story, first, &named);
    size_t i = first + 1;
    details.used = 0;
    add_detail(&details, muster_trace_at(t, first), named.words);
    for (const struct muster_record *r; (r = muster_trace_at(t, i)) && r->time == now; i++) {
        uint32_t other;
        if (!lane_of(t, r, &other) || other != lane)
            continue;
        struct muster_told told;
        muster_story_told(e->story, i, &told);
        if (told.weight > named.weight)
            named = told;
        add_detail(&details, r, told.words);
    }
    details.at[details.used] = 0;
    put_slice(e, lane, DEEDS, named.words, now, end_of_slice(t, lane, now, i), details.at);
}

static void put_deeds(struct events *e)
{
    const struct muster_trace *t = e->x->trace;
    muster_time last[LANES_MAX]; /* 1 + the time of the last slice */
    size_t first, end;
    memset(last, 0, sizeof last);
    muster_export_range(e->x, &first, &end);
    for (size_t i = first; i < end; i++) {
        /* A copy, without use of its data: a deed may have many records. */
        const struct muster_record r = *muster_trace_at(t, i);
        uint32_t lane;
        if (!lane_of(t, &r, &lane))
            continue;
        if (last[lane] == 0)
            put_name(e, "thread_name", lane, DEEDS, "what it does");
        if (last[lane] != 1 + r.time)
            put_deed(e, i, lane);
        last[lane] = 1 + r.time;
        put_arrow(e, &r, lane);
    }
}

/* A mark across all tracks. */
static void put_cut(struct events *e)
{
    struct muster_output *out = put_event(e, 'i', MUSTER_LANE_FAULTS, 0);
    muster_json_add_text(out, MUSTER_EXPORT_CUT_WORDS);
    muster_output_text(out, ",\"ts\":");
    put_time(out, e->story->ended);
    muster_output_text(out, ",\"s\":\"g\"}");
}

bool muster_export_perfetto(const struct muster_export *x)
{
    struct muster_story *story = muster_story_tell(x->trace);
    struct events e = {.x = x, .story = story};
    muster_output_begin(&e.out, x->out);
    muster_output_text(&e.out, "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[");
    for (uint32_t i = 0; i < story->lane_count; i++)
        put_lane(&e, i);
    put_spans(&e);
    put_deeds(&e);
    if (!x->trace->complete && story->ended <= x->until)
        put_cut(&e);
    muster_output_text(&e.out, "\n]}\n");
    muster_output_flush(&e.out);
    muster_story_free(story);
    return true;
}
