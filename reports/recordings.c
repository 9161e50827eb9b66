/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the recordings of several members: see recordings.h. */
#include "config/yaml/memory.h"
#include "reports/recordings.h"
#include "sim/os/temporary_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Wall clocks are recorded in ms: recordings whose beginnings seem no further apart than this are
 * of one machine. */
#define SAME_MACHINE (5 * MUSTER_MILLISECOND)
/* A cause in a recording is the last input, so it is at most the effects of one call away. */
#define CAUSES_KEPT (2 * MUSTER_EFFECTS_MAX)

bool muster_recording_fits(const struct muster_trace *a, const struct muster_trace *b)
{
    if (a->members != b->members)
        return false;
    for (uint32_t i = 0; i < a->members; i++)
        if (strcmp(a->names[i], b->names[i]) != 0)
            return false;
    return true;
}

/* The wall clock at the beginning of the recording's own time, in ns; 0: it has no input. */
static muster_time find_beginning(const struct muster_trace *t)
{
    for (size_t i = 0; i < t->count; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->kind < MUSTER_EVENT_EFFECT && r->wall > 0)
            return r->wall * MUSTER_MILLISECOND - r->time;
    }
    return 0;
}

/* A recording while it is joined with others. */
struct part {
    const struct muster_trace *trace;
    muster_time ahead, behind;    /* its beginning, against that of the first; one of them is 0 */
    size_t next;                  /* index of its next record … */
    muster_time next_at;          /* … and the time of that on the common axis */
    uint64_t number[CAUSES_KEPT]; /* of its last records in the joined trace, by their index */
};

static void look_at_next(struct part *p)
{
    const struct muster_record *r = muster_trace_at(p->trace, p->next);
    if (r)
        p->next_at = muster_time_since(muster_time_add(r->time, p->ahead), p->behind);
}

static void begin_part(struct part *p, const struct muster_trace *t, muster_time zero)
{
    const muster_time beginning = find_beginning(t);
    const bool same = beginning + SAME_MACHINE > zero && zero + SAME_MACHINE > beginning;
    *p = (struct part){.trace = t};
    if (!same && beginning != 0) {
        /* A beginning before 1970 has wrapped around, and its distance is still right. */
        const bool is_later = (int64_t)(beginning - zero) > 0;
        p->ahead = is_later ? beginning - zero : 0;
        p->behind = is_later ? 0 : zero - beginning;
    }
    look_at_next(p);
}

/* The part whose next record is the earliest; null if all have ended. */
static struct part *earliest(struct part *parts, size_t count)
{
    struct part *found = NULL;
    for (struct part *p = parts; p < parts + count; p++)
        if (p->next < p->trace->count && (!found || p->next_at < found->next_at))
            found = p;
    return found;
}

/* Write the next record of a part with its new number, and that of its cause. */
static void write_next(struct muster_trace_writer *w, struct part *p, uint64_t number)
{
    struct muster_record r = *muster_trace_at(p->trace, p->next);
    p->number[p->next++ % CAUSES_KEPT] = number;
    const bool is_known = r.cause > 0 && r.cause <= p->next && p->next - r.cause < CAUSES_KEPT;
    r.cause = is_known ? p->number[(r.cause - 1) % CAUSES_KEPT] : 0;
    r.number = number;
    r.time = p->next_at;
    muster_trace_writer_append(w, &r,
                               r.process == MUSTER_NOBODY ? NULL : p->trace->names[r.process]);
    look_at_next(p);
}

/* Returns 0 or -errno. */
static int write_joined(FILE *out, struct muster_trace *const *recordings, size_t count)
{
    const struct muster_trace_output output = muster_trace_output_to(out);
    struct muster_trace_writer *w = muster_trace_rewrite(recordings[0], &output, true);
    if (!w)
        muster_memory_short();
    /* A recording gets no verdict, however its members ended. */
    struct muster_trace_end end = {.verdict = "recorded"};
    struct part *parts = muster_memory_need(count * sizeof *parts), *next;
    const muster_time zero = find_beginning(recordings[0]);
    for (size_t i = 0; i < count; i++)
        begin_part(&parts[i], recordings[i], zero);
    while ((next = earliest(parts, count)))
        write_next(w, next, ++end.records);
    free(parts);
    const int error = muster_trace_writer_close(w, &end);
    return error == 0 && fflush(out) != 0 ? -errno : error;
}

/* Returns the descriptor of a temporary file with the joined trace, or -errno. */
static int join_in_file(struct muster_trace *const *recordings, size_t count)
{
    const int fd = muster_temporary_file_large_unnamed();
    if (fd < 0)
        return -errno;
    FILE *out = fdopen(fd, "w");
    if (!out)
        muster_memory_short();
    int result = write_joined(out, recordings, count);
    if (result == 0 && (result = fcntl(fd, F_DUPFD_CLOEXEC, 0)) < 0)
        result = -errno;
    (void)fclose(out);
    return result;
}

struct muster_trace *muster_recordings_join(struct muster_trace *const *recordings, size_t count,
                                            struct muster_diagnostics *d)
{
    const int fd = join_in_file(recordings, count);
    if (fd < 0) {
        d->io = true;
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, recordings[0]->path, 0,
                           "cannot be joined with the other recordings in a temporary file in "
                           "TMPDIR or /tmp: %s",
                           strerror(-fd));
        return NULL;
    }
    struct muster_trace *joined = muster_trace_open(recordings[0]->path, fd, d);
    bool good = joined && muster_trace_verify(joined, d);
    for (size_t i = 0; i < count; i++)
        good = muster_trace_verify(recordings[i], d) && good;
    for (size_t i = 0; good && i < count; i++)
        joined->cut_recordings += !recordings[i]->complete;
    if (good)
        return joined;
    muster_trace_free(joined);
    return NULL;
}
