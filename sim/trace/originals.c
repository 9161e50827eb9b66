/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the data that a line repeats (trace/repeats.h). The record that it names may be anywhere
 * before it, so the data of those that were named last is kept, and any other is read again. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/trace/reader.h"

#include <stdlib.h>

#define SETS 256
#define WAYS 4
/* muster names only lines that have their data, or lines of the same page. In a file that another
 * program has written, a line may name one that names another, so many times. */
#define DEPTH_MAX 256

struct original {
    uint64_t number; /* 0: the place is free */
    uint8_t *at;
    size_t size;
};

struct muster_originals {
    struct original set[SETS][WAYS]; /* by the record's number; the one that was used last first */
    uint32_t depth;                  /* of lines that are being read again */
};

void muster_originals_free(struct muster_originals *x)
{
    for (uint32_t i = 0; x && i < SETS; i++)
        for (uint32_t k = 0; k < WAYS; k++)
            free(x->set[i][k].at);
    free(x);
}

/* Move a record's place to the front of its set, and return it. If the record is not kept, that is
 * the place that was used least recently. */
static struct original *use_place(struct muster_originals *x, uint64_t number)
{
    struct original *set = x->set[number % SETS];
    uint32_t way = 0;
    while (way + 1 < WAYS && set[way].number != number)
        way++;
    const struct original used = set[way];
    for (; way > 0; way--)
        set[way] = set[way - 1];
    set[0] = used;
    return set;
}

/* If memory is short the data is not kept, and is read again. */
static void keep(struct muster_originals *x, uint64_t number, struct muster_bytes data)
{
    struct original *place = use_place(x, number);
    uint8_t *room = data.size <= MUSTER_REPEATS_DATA_MAX ? realloc(place->at, data.size) : NULL;
    if (room)
        *place = (struct original){number, memcpy(room, data.at, data.size), data.size};
}

/* Read the data of a record from the file, into *blocks. Empty if the reader has failed. */
static struct muster_bytes read_again(struct muster_reader *r, uint64_t number,
                                      struct muster_reader_block **blocks)
{
    const uint64_t current = r->line;
    struct muster_record record;
    struct muster_record_line line = {.before = (size_t)number - 1,
                                      .data = blocks,
                                      .record = &record};
    char *copy = NULL;
    if (r->originals->depth == DEPTH_MAX)
        muster_reader_fail(r, "'as' leads through more than %d records to one with data",
                           DEPTH_MAX);
    else if (muster_reader_line_of(r, line.before, &line.text))
        copy = muster_reader_take(r, blocks, line.text.size + MUSTER_LINE_PADDING);
    if (!copy)
        return (struct muster_bytes){NULL, 0};
    /* The line may name another one, which would take its place in the buffer. */
    line.text.at = memcpy(copy, line.text.at, line.text.size + MUSTER_LINE_PADDING);
    r->originals->depth++;
    const bool good = muster_reader_record(r, &line);
    r->originals->depth--;
    r->line = current;
    return good ? record.data : (struct muster_bytes){NULL, 0};
}

static uint8_t *copy_data(struct muster_reader *r, struct muster_record_line *line,
                          struct muster_bytes data)
{
    uint8_t *copy = data.size > 0 ? muster_reader_take(r, line->data, data.size) : NULL;
    if (copy)
        line->record->data = (struct muster_bytes){memcpy(copy, data.at, data.size), data.size};
    return copy;
}

uint8_t *muster_reader_repeat(struct muster_reader *r, struct muster_record_line *line,
                              uint64_t number)
{
    if (number == 0 || number > line->before)
        return NULL;
    if (!r->originals && !(r->originals = calloc(1, sizeof *r->originals))) {
        muster_reader_fail(r, "out of memory");
        return NULL;
    }
    const size_t index = (size_t)number - 1;
    const bool is_near = index / MUSTER_TRACE_PAGE == line->before / MUSTER_TRACE_PAGE;
    const struct original *kept = is_near ? NULL : use_place(r->originals, number);
    if (kept && kept->number == number)
        return copy_data(r, line, (struct muster_bytes){kept->at, kept->size});
    const struct muster_record *record = muster_reader_kept(r, index);
    struct muster_reader_block *blocks = NULL;
    uint8_t *copy = copy_data(r, line, record ? record->data : read_again(r, number, &blocks));
    muster_reader_release(&blocks);
    if (copy && !is_near)
        keep(r->originals, number, line->record->data);
    return copy;
}
