/* SPDX-License-Identifier: Apache-2.0 */
/* The files of a recording: a ring of segments that together keep to a size.
 *
 * PATH is the newest, PATH.1 the one before, and so on. When there is no room for more, the oldest
 * is removed: at the size, or when the disk has less than MUSTER_SEGMENTS_SPARE left, so that the
 * recording never takes the last room from a member's own state.
 *
 * PATH may also be a FIFO, or another file without an end. It gets one segment that never ends, and
 * a new one when its reader has gone and another has come.
 *
 * A thread does all that touches the disk. The others only fill a queue, so a disk that is slow or
 * hangs stops nobody. */
#ifndef MUSTER_LIVE_LOG_SEGMENTS_H
#define MUSTER_LIVE_LOG_SEGMENTS_H

#include "core/types.h"

#define MUSTER_SEGMENTS_QUEUE ((size_t)4 << 20)    /* bytes that may wait for the disk */
#define MUSTER_SEGMENTS_SPARE (UINT64_C(16) << 20) /* bytes; of a small disk an eighth */

struct muster_segments;

/* True if the path is a file without an end, such as a FIFO. */
bool muster_segments_is_stream(const char *path);
/* path: copied. max_size: in bytes, of all segments together. Null when memory is short. */
struct muster_segments *muster_segments_open(const char *path, uint64_t max_size);
/* Begin a new segment. The error of the last one is forgotten. keep: else the last one is
 * overwritten, because it has nothing worth keeping. */
void muster_segments_begin(struct muster_segments *s, bool keep);
/* Write to the newest segment. Returns 0, or an errno: its file takes no more bytes, or ENOBUFS:
 * the disk is too slow, and the queue is full. Begin a new segment after an error. */
int muster_segments_write(struct muster_segments *s, struct muster_bytes bytes);
/* The error of the newest segment, or 0. *ret_idle: nothing waits for the disk. */
int muster_segments_error(struct muster_segments *s, bool *ret_idle);
/* Wait until nothing waits for the disk, or the time has passed. Returns whether it is so. */
bool muster_segments_wait(struct muster_segments *s, muster_dur patience);
/* Write what waits, and free everything; but if the disk takes longer than `patience`, leave it. */
void muster_segments_close(struct muster_segments *s, muster_dur patience);

#endif
