/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a target that fences and deduplicates (R14), as muster-fence keeps it.
 *
 * `muster-fence --state FILE COMMAND …` turns a command into such a target. Under a lock
 * (live/disk/fence_file.h) it reads the state, calls muster_fence_admit, makes the new state
 * durable, runs the command, and makes its outcome durable. An attempt that started but has no
 * outcome is never repeated: it may have partly executed.
 *
 * The state is a small text:
 *   muster-fence 1
 *   highest 12              the highest epoch known
 *   123 1 begun             intent, attempt, outcome, oldest first: `begun` or an exit code
 *   124 1 0
 *   crc 1a2b3c4d            CRC-32C of everything before this line
 *
 * Pure functions: no clock, no files, no libuv.
 */
#ifndef MUSTER_LIVE_DISK_FENCE_H
#define MUSTER_LIVE_DISK_FENCE_H

#include "core/base/text.h"

#define MUSTER_FENCE_ENTRIES_MAX 128 /* the oldest are forgotten */
#define MUSTER_FENCE_TEXT_MAX    8192
#define MUSTER_FENCE_BEGUN       UINT32_MAX /* outcome: started, no end recorded */

/* Exit codes of muster-fence, besides the command's own. With these the command was not run. */
enum muster_fence_exit {
    MUSTER_FENCE_EXIT_USAGE = 64,   /* invalid arguments or environment */
    MUSTER_FENCE_EXIT_DAMAGED = 70, /* the state file is damaged */
    MUSTER_FENCE_EXIT_SYSTEM = 71,  /* no process could be created */
    MUSTER_FENCE_EXIT_DISK = 74,    /* the state cannot be read, locked or written */
    MUSTER_FENCE_EXIT_UNKNOWN = 75, /* started earlier, outcome unknown; or the lock stayed taken */
    MUSTER_FENCE_EXIT_FENCED = 76,  /* late, or of an old epoch, or a later attempt has run */
};

struct muster_fence_entry {
    uint64_t intent, attempt;
    uint32_t outcome; /* exit code 0..255, or MUSTER_FENCE_BEGUN */
};

/* New when zeroed. */
struct muster_fence {
    uint64_t highest;
    uint32_t count;
    struct muster_fence_entry entry[MUSTER_FENCE_ENTRIES_MAX]; /* oldest first */
};

/* An effect, as the executor describes it in the environment of a command
 * (live/actions/action.h). */
struct muster_fence_request {
    uint64_t epoch; /* 0: a local action, deduplicated but not fenced */
    uint64_t intent, attempt;
    muster_time not_after; /* on the lease clock; ignored if epoch is 0 */
};

enum muster_fence_verdict {
    MUSTER_FENCE_RUN,         /* run it once the new state is durable */
    MUSTER_FENCE_LATE,        /* the lease clock is past not_after */
    MUSTER_FENCE_STALE,       /* its epoch is below the highest known */
    MUSTER_FENCE_OVERTAKEN,   /* a later attempt of its intent has run */
    MUSTER_FENCE_REPEATED,    /* it has run; *ret_outcome is its exit code */
    MUSTER_FENCE_INTERRUPTED, /* it started, and its outcome is unknown */
};

/* True if it is too late to start the effect. now: on the lease clock. */
static inline bool muster_fence_is_late(const struct muster_fence_request *r, muster_time now)
{
    return r->epoch != 0 && now > r->not_after;
}

/* Decide whether an effect may run. RUN records it in the state. OVERTAKEN, REPEATED and
 * INTERRUPTED may raise the highest epoch; LATE and STALE leave the state as it is. */
enum muster_fence_verdict muster_fence_admit(struct muster_fence *f,
                                             const struct muster_fence_request *r, muster_time now,
                                             uint32_t *ret_outcome);
/* Record the outcome of an effect that was admitted with RUN. outcome: an exit code 0..255. */
void muster_fence_end(struct muster_fence *f, const struct muster_fence_request *r,
                      uint32_t outcome);
/* Raise the highest epoch. False if the highest epoch is above `epoch` already. */
bool muster_fence_seal(struct muster_fence *f, uint64_t epoch);

/* Write the state as text, which takes at most MUSTER_FENCE_TEXT_MAX bytes. */
void muster_fence_encode(const struct muster_fence *f, struct muster_text *t);
/* Read a state. Returns 0, or MUSTER_E_CORRUPT if the text is not a complete and valid state; *f is
 * then undefined. An empty text is corrupt, too. */
int muster_fence_decode(struct muster_fence *f, struct muster_bytes text);

/* Parse a fencing token: decimal, at most MUSTER_INTEGER_MAX, because no leader could campaign
 * above that. False if the text is something else. */
bool muster_fence_parse_epoch(const char *text, uint64_t *ret_epoch);
/* Read an effect from the environment. False if a variable is missing or malformed; `error` then
 * names the variable and what it should be. */
bool muster_fence_request_read(struct muster_fence_request *r, struct muster_text *error);

#endif
