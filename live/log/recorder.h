/* SPDX-License-Identifier: Apache-2.0 */
/* The recording of a member: traces of one process, for `muster replay`.
 *
 * A recording is a ring of segments (live/log/segments.h). Each is a trace that needs no other
 * file: it contains a generated scenario with the members' names and the core's config, and all but
 * the first begin with the state of the process as text. Passwords never reach the core, but the
 * `params` of actions do. Its readers mask those (sim/trace/masked_trace.h).
 *
 * What belongs to an input is handed to the disk's thread before the next input is handled. So the
 * recording of a killed daemon lacks at most its end, and replays up to there. The member never
 * waits for the disk. When that is full or too slow, the segment ends, and a new one is tried every
 * minute. */
#ifndef MUSTER_LIVE_LOG_RECORDER_H
#define MUSTER_LIVE_LOG_RECORDER_H

#include "core/base/text.h"
#include "core/config.h"
#include "live/os/ports.h"
#include "trace/record.h"

struct muster_live_recorder;

struct muster_recorder_options {
    const char *path;                   /* copied */
    uint64_t max_size;                  /* bytes of all segments together */
    const struct muster_config *config; /* outlives the recorder, as does place */
    const struct muster_place *place;
    /* Append the state of the process. Called between two inputs. */
    void (*state)(void *cookie, struct muster_text *t);
    /* Tell an operator that the recording has stopped, or goes on. */
    void (*say)(void *cookie, enum muster_live_level level, const char *event, const char *text);
    void *cookie;
};

/* Create the file. Null, with an explanation in `text`, if the path cannot be used; a full disk is
 * no reason. */
struct muster_live_recorder *muster_live_recorder_open(const struct muster_recorder_options *o,
                                                       char *text, size_t size);
/* The member has another config from its next input on: begin a new segment with that. */
void muster_live_recorder_reconfigure(struct muster_live_recorder *r,
                                      const struct muster_config *config);
/* Add a record. */
void muster_live_recorder_add(struct muster_live_recorder *r, const struct muster_record *record);
/* Write the last line, and close the file. Waits a second for the disk at most. */
void muster_live_recorder_close(struct muster_live_recorder *r);

#endif
