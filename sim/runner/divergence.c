/* SPDX-License-Identifier: Apache-2.0 */
/* Compares two runs record by record: see divergence.h. */
#include "sim/hosts.h"
#include "sim/run/kept_record.h"
#include "sim/runner/divergence.h"
#include "sim/secrets/redaction.h"
#include "trace/line.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEPT_LEAST ((size_t)1 << 20)
#define KEPT_MOST  ((size_t)32 << 20) /* a quarter of a million records */
#define LINE_SHOWN 800
#define DATA_SHOWN 16 /* bytes from the first one that differs */

void muster_run_log_begin(struct muster_run_log *log, uint64_t first)
{
    if (log->file)
        (void)fclose(log->file);
    *log = (struct muster_run_log){.bytes = log->bytes, .capacity = log->capacity, .first = first};
    (void)clock_gettime(CLOCK_REALTIME, &log->began);
}

static bool make_room(struct muster_run_log *log, size_t size)
{
    if (size <= log->capacity)
        return true;
    const size_t larger = log->capacity > 0 ? 2 * log->capacity : KEPT_LEAST;
    uint8_t *moved = larger <= KEPT_MOST ? realloc(log->bytes, larger) : NULL;
    if (!moved)
        return false;
    log->bytes = moved;
    log->capacity = larger;
    return size <= log->capacity;
}

static void append(struct muster_run_log *log, const void *data, size_t size)
{
    if (size > 0 && log->file)
        (void)fwrite(data, 1, size, log->file); /* read_kept notices a failure */
    else if (size > 0)
        memcpy(log->bytes + log->used, data, size);
    log->used += size;
}

void muster_run_log_keep(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct muster_run_log *log = cookie;
    const size_t size = log->used + sizeof *r + r->data.size;
    if (r->number < log->first || log->full)
        return;
    if (log->count == 0 && muster_host_of(muster_world_scenario(w))->log_calls)
        log->file = tmpfile();
    log->full = size > KEPT_MOST || !make_room(log, log->file ? r->data.size : size);
    if (log->full)
        return;
    append(log, r, sizeof *r);
    append(log, r->data.at, r->data.size);
    log->count++;
}

static bool read_kept(struct muster_run_log *log, struct muster_record *ret)
{
    if ((log->compared == 0 && fseek(log->file, 0, SEEK_SET) != 0) || ferror(log->file) ||
        fread(ret, sizeof *ret, 1, log->file) != 1)
        return false;
    ret->data.at = log->bytes;
    return ret->data.size == 0 || fread(log->bytes, ret->data.size, 1, log->file) == 1;
}

/* Take the next record of the first run. False if there is none. */
static bool take_kept(struct muster_run_log *log, struct muster_record *ret)
{
    if (log->compared == log->used)
        return false;
    if (!log->file) {
        memcpy(ret, log->bytes + log->compared, sizeof *ret);
        ret->data.at = log->bytes + log->compared + sizeof *ret;
    } else if (!read_kept(log, ret)) {
        snprintf(log->difference, sizeof log->difference,
                 "the records of the first run are lost; check whether /tmp is full\n");
        return false;
    }
    log->compared += sizeof *ret + ret->data.size;
    return true;
}

/* The log has no labels, and they are not compared. */
static struct muster_record shown_of(const struct muster_scenario *s, struct muster_record r,
                                     struct muster_memory *m)
{
    muster_record_drop_labels(&r);
    return muster_redact_record(s->redaction, NULL, &r, m);
}

/* r: null if the run has ended. */
static void add_record(struct muster_text *t, const char *side, const struct muster_scenario *s,
                       const struct muster_record *r)
{
    char line[LINE_SHOWN] = "(it has ended)";
    const char *name = !r || r->process == MUSTER_NOBODY ? NULL
                       : r->process < s->members         ? s->names[r->process]
                                                         : "a twin";
    size_t length = 0;
    if (r) {
        struct muster_memory m = {0};
        const struct muster_record shown = shown_of(s, *r, &m);
        length = muster_trace_line(line, sizeof line, &shown, name, s->process->note_names);
        muster_memory_free(&m);
    }
    muster_text_add(t, side);
    muster_text_add(t, line);
    muster_text_add(t, length < sizeof line ? "\n" : "…\n");
}

static void add_bytes(struct muster_text *t, const char *side, struct muster_bytes data,
                      size_t from)
{
    muster_text_add(t, side);
    for (size_t i = from; i < data.size && i < from + DATA_SHOWN; i++) {
        char hex[4];
        snprintf(hex, sizeof hex, " %02x", data.at[i]);
        muster_text_add(t, hex);
    }
    muster_text_add(t, from < data.size ? "\n" : " (they end here)\n");
}

/* In a long or binary message the lines alone do not show where the difference is. */
static void add_data(struct muster_text *t, struct muster_bytes a, struct muster_bytes b)
{
    size_t same = 0;
    while (same < a.size && same < b.size && a.at[same] == b.at[same])
        same++;
    if (same == a.size && same == b.size)
        return;
    muster_text_add(t, "their data differ from byte ");
    muster_text_add_u64(t, same);
    muster_text_add(t, " on (padding of a struct? an address?):\n");
    add_bytes(t, "first: ", a, same);
    add_bytes(t, "second:", b, same);
}

static void write_difference(struct muster_run_log *log, const struct muster_scenario *s,
                             const struct muster_record *first, const struct muster_record *second)
{
    struct muster_text t = muster_text_in(log->difference, sizeof log->difference);
    add_record(&t, "first:  ", s, first);
    add_record(&t, "second: ", s, second);
    struct muster_memory m = {0};
    if (first && second && first->kind == second->kind)
        add_data(&t, shown_of(s, *first, &m).data, shown_of(s, *second, &m).data);
    muster_memory_free(&m);
}

/* Compare all that the run hash covers. */
static bool are_equal(const struct muster_record *a, const struct muster_record *b)
{
    return a->number == b->number && a->time == b->time && a->clock == b->clock &&
           a->wall == b->wall && a->message == b->message && a->cause == b->cause &&
           a->tag == b->tag && a->kind == b->kind && a->process == b->process &&
           a->status == b->status && memcmp(a->arg, b->arg, sizeof a->arg) == 0 &&
           a->data.size == b->data.size &&
           (a->data.size == 0 || memcmp(a->data.at, b->data.at, a->data.size) == 0);
}

void muster_run_log_compare(void *cookie, const struct muster_world *w,
                            const struct muster_record *r)
{
    struct muster_run_log *log = cookie;
    struct muster_record kept;
    if (r->number < log->first || log->difference[0])
        return;
    if (!take_kept(log, &kept)) {
        if (!log->full && !log->difference[0])
            write_difference(log, muster_world_scenario(w), NULL, r);
    } else if (!are_equal(&kept, r)) {
        write_difference(log, muster_world_scenario(w), &kept, r);
    }
}

void muster_run_log_end(struct muster_run_log *log, const struct muster_scenario *s)
{
    struct muster_record kept;
    if (!log->difference[0] && take_kept(log, &kept))
        write_difference(log, s, &kept, NULL);
}
