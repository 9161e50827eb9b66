/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the lines of a recording, or of a compact trace, short. An idle member asks the same and
 * hears nearly the same again and again, so a line tells only how its data differs from that of an
 * earlier record:
 *
 *   {"i":812,"t":…,"k":"in.reply",…,"as":790,"edits":[61,"394",212,"7"]}
 *
 * The data is that of record 790, but for the bytes from 61 on and from 212 on. Edits count in the
 * bytes that the process gets (core/flat.h).
 *
 * A recording (format 2) also leaves out the process `p` if the record before has the same; the
 * cause `c` of an effect if it is the last input; the `clock` of an input if it equals `t`.
 *
 * A compact trace (format 3) also leaves out the `clock` and the `wall` of an input if they have
 * advanced as true time has since the process's last input in the same page. It has all other keys.
 *
 * `as` names a record whose line has its data, or one of the same page. So a reader can begin at
 * any page, and needs at most one line from before it for each of its lines. */
#ifndef MUSTER_TRACE_REPEATS_H
#define MUSTER_TRACE_REPEATS_H

#include "trace/record.h"

#define MUSTER_TRACE_PAGE       256  /* records: numbers 1 to 256 are the first page */
#define MUSTER_REPEATS_DATA_MAX 8192 /* longer data is always written in full */

/* The clocks of a process at its last input; zero before its first one in a page. */
struct muster_last_input {
    muster_time time, clock;
    uint64_t wall;
};

/* The clocks at a later time, if they go as true time does. */
static inline struct muster_last_input muster_last_input_at(const struct muster_last_input *last,
                                                            muster_time now)
{
    return (struct muster_last_input){now, last->clock + (now - last->time),
                                      last->wall + (now / MUSTER_MILLISECOND -
                                                    last->time / MUSTER_MILLISECOND)};
}

struct muster_repeats;

struct muster_repeats *muster_repeats_new(bool compact); /* null when memory is short */
void muster_repeats_free(struct muster_repeats *x);      /* may be null */
/* As muster_line_record, with the same room. */
char *muster_repeats_line(struct muster_repeats *x, char *at, const struct muster_record *r,
                          const char *name, const char *note);

#endif
