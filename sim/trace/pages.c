/* SPDX-License-Identifier: Apache-2.0 */
/* Gives access to any record of a trace in bounded memory: see reader.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/trace/reader.h"

#include <assert.h>
#include <stdlib.h>

#define STRETCHES_FIRST 64
#define STRETCHES_MAX   8192 /* then every two become one */

/* ---- the records of a page ---- */

/* Add what a recording leaves out (trace/repeats.h). */
static void complete_brief(struct muster_record_line *line,
                           const struct muster_reader_place *before)
{
    struct muster_record *record = line->record;
    if (!line->has_process)
        record->process = before->process;
    if (record->kind < MUSTER_EVENT_EFFECT)
        record->clock = record->clock > 0 ? record->clock : record->time;
    else if (record->cause == 0)
        record->cause = before->input;
}

/* Add the clocks that a compact trace leaves out of an input. */
static void complete_compact(struct muster_reader *r, struct muster_record_line *line)
{
    struct muster_record *record = line->record;
    struct muster_last_input *last = &r->last_input[record->process];
    const struct muster_last_input expected = muster_last_input_at(last, record->time);
    record->clock = line->has_clock ? record->clock : expected.clock;
    record->wall = line->has_wall ? record->wall : expected.wall;
    *last = (struct muster_last_input){record->time, record->clock, record->wall};
}

static bool can_follow(struct muster_reader *r, const struct muster_record *record,
                       const struct muster_reader_place *before)
{
    if (before->records == 0 && record->number > 1)
        muster_reader_fail(
            r,
            "'i' is %llu, but record 1 is next: this is a part of a trace, without its "
            "first records; " MUSTER_READER_USE_WHOLE_FILE,
            (unsigned long long)record->number);
    else if (record->number != before->records + 1)
        muster_reader_fail(r, "'i' is %llu, but record %zu is next",
                           (unsigned long long)record->number, before->records + 1);
    else if (record->time < before->time)
        muster_reader_fail(r, "'t' goes back: %llu after %llu", (unsigned long long)record->time,
                           (unsigned long long)before->time);
    else if (record->kind < MUSTER_EVENT_WORLD && record->process == MUSTER_NOBODY)
        muster_reader_fail(r, "%s without 'p'", muster_event_type(record->kind)->name);
    return !r->failed;
}

/* Add the next line's record to the page. False if there is none. */
static bool add_record(struct muster_reader *r, struct muster_reader_page *page,
                       struct muster_trace_lines *lines)
{
    struct muster_reader_place *end = &page->end;
    struct muster_record_line line;
    line.before = end->records;
    line.data = &page->data;
    line.record = &page->record[page->count];
    if (!muster_reader_next_line(r, lines, &line.text) || !muster_reader_record(r, &line))
        return false;
    const bool is_input = line.record->kind < MUSTER_EVENT_EFFECT;
    if (r->trace->format == MUSTER_TRACE_FORMAT_BRIEF)
        complete_brief(&line, end);
    if (!can_follow(r, line.record, end))
        return false;
    if (r->trace->format == MUSTER_TRACE_FORMAT_COMPACT && is_input)
        complete_compact(r, &line);
    page->count++;
    *end = (struct muster_reader_place){.records = end->records + 1,
                                        .offset = muster_trace_lines_offset(lines),
                                        .line = lines->number,
                                        .input = is_input ? line.record->number : end->input,
                                        .time = line.record->time,
                                        .process = line.record->process};
    return true;
}

/* ---- the pages that are kept ---- */

/* The page that was used least recently, or a new one. Null if memory is short. */
static struct muster_reader_page *spare_page(struct muster_reader *r)
{
    struct muster_reader_page *oldest = NULL;
    for (uint32_t i = 0; i < MUSTER_READER_PAGES; i++) {
        if (!r->page[i] && !(r->page[i] = calloc(1, sizeof *r->page[i]))) {
            muster_reader_fail(r, "out of memory");
            return NULL;
        }
        if (!oldest || r->page[i]->used_at < oldest->used_at)
            oldest = r->page[i];
        if (oldest->used_at == 0)
            break;
    }
    return oldest;
}

/* Empty a page, so that it takes the records from a place on. */
static void begin_page(struct muster_reader *r, struct muster_reader_page *page,
                       struct muster_reader_place begin)
{
    assert(begin.records % MUSTER_TRACE_PAGE == 0);
    muster_reader_release(&page->data);
    page->first = begin.records;
    page->count = 0;
    page->end = begin;
    page->used_at = ++r->uses;
    r->newest = NULL;
    if (r->trace->format == MUSTER_TRACE_FORMAT_COMPACT)
        memset(r->last_input, 0, sizeof r->last_input);
}

static bool has_record(const struct muster_reader_page *page, size_t index)
{
    return page && index - page->first < page->count;
}

static struct muster_reader_page *kept_page(const struct muster_reader *r, size_t index)
{
    for (uint32_t i = 0; i < MUSTER_READER_PAGES; i++)
        if (has_record(r->page[i], index))
            return r->page[i];
    return NULL;
}

const struct muster_record *muster_reader_kept(const struct muster_reader *r, size_t index)
{
    const struct muster_reader_page *page = kept_page(r, index);
    if (page)
        return &page->record[index - page->first];
    return r->trace->records ? &r->trace->records[index] : NULL;
}

/* ---- the index ---- */

static void halve_index(struct muster_reader *r)
{
    for (size_t i = 0; i < r->stretches / 2; i++) {
        r->stretch[i] = r->stretch[2 * i];
        for (uint32_t k = 0; k < MUSTER_KINDS_WORDS; k++)
            r->stretch[i].kinds.bits[k] |= r->stretch[2 * i + 1].kinds.bits[k];
    }
    r->stretches /= 2;
    r->stride *= 2;
}

/* The stretch of the next page that is read for the first time. Null if memory is short. */
static struct muster_reader_stretch *front_stretch(struct muster_reader *r)
{
    if (r->front.records < r->stretches * r->stride)
        return &r->stretch[r->stretches - 1];
    if (r->stretches == STRETCHES_MAX)
        halve_index(r);
    if (r->stretches == r->stretch_room) {
        const size_t room = r->stretch_room > 0 ? 2 * r->stretch_room : STRETCHES_FIRST;
        struct muster_reader_stretch *moved = realloc(r->stretch, room * sizeof *moved);
        if (!moved) {
            muster_reader_fail(r, "out of memory");
            return NULL;
        }
        r->stretch = moved;
        r->stretch_room = room;
    }
    r->stretch[r->stretches] = (struct muster_reader_stretch){.begin = r->front};
    return &r->stretch[r->stretches++];
}

/* ---- the first reading ---- */

static void note_flight(struct muster_trace *t, const struct muster_record *record)
{
    const bool ends_flight = record->kind == MUSTER_IN_MESSAGE || record->kind == MUSTER_EVENT_LOST;
    if (ends_flight && record->cause > 0 && record->cause < record->number &&
        record->number - record->cause > t->longest_flight)
        t->longest_flight = (size_t)(record->number - record->cause);
}

struct muster_reader_page *muster_reader_next_page(struct muster_reader *r)
{
    struct muster_reader_stretch *stretch = r->ended || r->failed ? NULL : front_stretch(r);
    struct muster_reader_page *page = stretch ? spare_page(r) : NULL;
    if (!page)
        return NULL;
    begin_page(r, page, r->front);
    while (page->count < MUSTER_TRACE_PAGE && add_record(r, page, &r->unread)) {
        const struct muster_record *record = &page->record[page->count - 1];
        muster_kinds_add(&stretch->kinds, record->kind);
        note_flight(r->trace, record);
        r->trace->count++;
    }
    r->front = page->end;
    r->ended = page->count < MUSTER_TRACE_PAGE;
    return page->count > 0 ? page : NULL;
}

/* ---- reading again ---- */

/* The last known place at or before the beginning of a record's page. */
static struct muster_reader_place place_before(const struct muster_reader *r, size_t index)
{
    struct muster_reader_place best = r->stretch[index / r->stride].begin;
    for (uint32_t i = 0; i < MUSTER_READER_PAGES && r->page[i]; i++) {
        const struct muster_reader_page *page = r->page[i];
        if (page->count == MUSTER_TRACE_PAGE && page->end.records > best.records &&
            page->end.records <= index)
            best = page->end;
    }
    return best;
}

static void fail_as_changed(struct muster_reader *r)
{
    muster_reader_fail(r, "the file was changed while it was read");
}

/* Null if the reader has failed. */
static struct muster_reader_page *read_page_again(struct muster_reader *r, size_t index)
{
    struct muster_reader_place place = place_before(r, index);
    struct muster_reader_page *page = spare_page(r);
    muster_trace_lines_seek(&r->again, place.offset, place.line);
    while (page && !r->failed && place.records <= index) {
        begin_page(r, page, place);
        while (page->count < MUSTER_TRACE_PAGE && page->end.records < r->trace->count && !r->failed)
            if (!add_record(r, page, &r->again))
                fail_as_changed(r);
        place = page->end;
    }
    return r->failed ? NULL : page;
}

bool muster_reader_line_of(struct muster_reader *r, size_t index, struct muster_text_line *ret)
{
    const struct muster_reader_place place = place_before(r, index);
    muster_trace_lines_seek(&r->named, place.offset, place.line);
    for (size_t i = place.records; i <= index && !r->failed; i++)
        if (!muster_reader_next_line(r, &r->named, ret))
            fail_as_changed(r);
    return !r->failed;
}

/* ---- records by their index ---- */

static struct muster_reader_page *find_page(struct muster_reader *r, size_t index)
{
    struct muster_reader_page *page;
    while (index >= r->trace->count)
        if (!muster_reader_next_page(r))
            return NULL;
    if (!(page = kept_page(r, index)) && !(page = read_page_again(r, index)))
        return NULL;
    page->used_at = ++r->uses;
    return page;
}

/* A record that is not in the newest page. Not inline: that would slow down all others. */
static __attribute__((noinline)) const struct muster_record *find_record(struct muster_reader *r,
                                                                         size_t index)
{
    if ((r->newest = find_page(r, index)))
        return &r->newest->record[index - r->newest->first];
    if (index >= r->trace->count)
        return NULL;
    r->stand_in = (struct muster_record){.number = index + 1,
                                         .time = r->stretch[index / r->stride].begin.time,
                                         .kind = MUSTER_EVENT_CUT,
                                         .process = MUSTER_NOBODY};
    return &r->stand_in;
}

const struct muster_record *muster_trace_at(const struct muster_trace *t, size_t index)
{
    struct muster_reader *r = t->reader;
    if (!r)
        return index < t->count ? &t->records[index] : NULL;
    if (has_record(r->newest, index))
        return &r->newest->record[index - r->newest->first];
    return find_record(r, index);
}

/* False if the index knows that no record of this one's stretch has one of the kinds. */
static bool may_have(const struct muster_reader *r, size_t index, const struct muster_kinds *kinds)
{
    uint64_t common = 0;
    for (uint32_t k = 0; k < MUSTER_KINDS_WORDS; k++)
        common |= r->stretch[index / r->stride].kinds.bits[k] & kinds->bits[k];
    return common != 0;
}

size_t muster_trace_find(const struct muster_trace *t, const struct muster_kinds *kinds,
                         size_t from)
{
    const struct muster_reader *r = t->reader;
    for (size_t i = from; i < t->count; i++) {
        if (r && (i == from || i % MUSTER_TRACE_PAGE == 0) && !may_have(r, i, kinds))
            i += r->stride - 1 - i % r->stride;
        else if (muster_kinds_have(kinds, muster_trace_at(t, i)->kind))
            return i;
    }
    return MUSTER_NO_RECORD;
}

size_t muster_trace_find_back(const struct muster_trace *t, const struct muster_kinds *kinds,
                              size_t before)
{
    const struct muster_reader *r = t->reader;
    assert(before <= t->count);
    for (size_t i = before; i-- > 0;) {
        if (r && (i + 1 == before || (i + 1) % MUSTER_TRACE_PAGE == 0) && !may_have(r, i, kinds))
            i -= i % r->stride;
        else if (muster_kinds_have(kinds, muster_trace_at(t, i)->kind))
            return i;
    }
    return MUSTER_NO_RECORD;
}

size_t muster_trace_until(const struct muster_trace *t, muster_time time)
{
    size_t low = 0, high = t->count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (muster_trace_at(t, middle)->time <= time)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}
