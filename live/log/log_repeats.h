/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a lasting trouble from filling the log: the same line is written once a minute at most.
 *
 * The first line of a trouble is written at once. Further ones within a minute are counted, and the
 * last of them is written when the minute is over. A line that says that the trouble is over is
 * held only if the log has not told that it was back. So the last line about a trouble is right
 * within a minute, and good news is never late. Times are of the lease clock. */
#ifndef MUSTER_LIVE_LOG_LOG_REPEATS_H
#define MUSTER_LIVE_LOG_LOG_REPEATS_H

#include "core/types.h"

#define MUSTER_LOG_REPEAT_EVERY (60 * MUSTER_SECOND)
#define MUSTER_LOG_REPEATS_MAX  32 /* different lines; for a new one the oldest is forgotten */

struct muster_log_repeat {
    uint64_t topic, key;
    bool is_end;      /* the line says that the trouble is over */
    uint64_t written; /* when it was last written, counted in lines; 0: the place is free */
    muster_time quiet_until;
    uint64_t count; /* of lines that were held since then */
    char *held;     /* the last of them; null: none waits */
};

/* Zero it, and set `write`. */
struct muster_log_repeats {
    /* Write a line. count: how often it has come since it was last written; 0: it comes now. */
    void (*write)(void *cookie, const char *line, uint64_t count);
    void *cookie;
    uint64_t lines;
    struct muster_log_repeat at[MUSTER_LOG_REPEATS_MAX];
};

/* Write a line, or hold a copy of it. event and text are those in the line; text may be empty. Only
 * the events in the table of log_repeats.c are ever held. */
void muster_log_repeats_add(struct muster_log_repeats *r, muster_time now, const char *event,
                            struct muster_bytes text, const char *line);

/* When a held line is due; MUSTER_NEVER: none waits. */
muster_time muster_log_repeats_deadline(const struct muster_log_repeats *r);
/* Write the held lines that are due. With MUSTER_NEVER that is all of them, and no memory stays. */
void muster_log_repeats_flush(struct muster_log_repeats *r, muster_time now);

#endif
