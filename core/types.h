/* SPDX-License-Identifier: Apache-2.0 */
/* Basic types: time, spans of bytes, errors. */
#ifndef MUSTER_CORE_TYPES_H
#define MUSTER_CORE_TYPES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The name of a struct's member `class`, which is a keyword of C++: there it is `class_`. */
#ifdef __cplusplus
#define MUSTER_CLASS class_
#else
#define MUSTER_CLASS class
#endif

/* A point in time, in nanoseconds. The name or comment says which clock it belongs to. `now` is the
 * process's own lease clock (CLOCK_BOOTTIME in production), never a wall clock. */
typedef uint64_t muster_time;
/* A length of time, in nanoseconds. */
typedef uint64_t muster_dur;

#define MUSTER_NEVER       UINT64_MAX
#define MUSTER_MICROSECOND ((muster_dur)1000)
#define MUSTER_MILLISECOND ((muster_dur)1000000)
#define MUSTER_SECOND      ((muster_dur)1000000000)

/* The largest integer that every JSON reader keeps exactly (2^53 - 1). Epochs, counters and event
 * numbers stay within it, because they pass through Lua numbers and JSON traces. */
#define MUSTER_INTEGER_MAX ((UINT64_C(1) << 53) - 1)

/* The highest epoch that an operator or target may report. As many epochs remain above it. */
#define MUSTER_FLOOR_MAX (MUSTER_INTEGER_MAX / 2)

/* One million. Scores and ratios are parts per million, so no state contains a floating-point
 * number. */
#define MUSTER_PPM UINT32_C(1000000)

/* Bytes that somebody else owns. An empty span may have a null pointer. */
struct muster_bytes {
    const uint8_t *at;
    size_t size;
};

/* Errors of the core, all negative. Functions return 0 or one of these. */
#define MUSTER_ERRORS(X)                                                                           \
    X(INVALID, -1, "invalid argument or malformed data")                                           \
    X(NOSPACE, -2, "does not fit into the space given")                                            \
    X(NOTFOUND, -3, "no such thing")                                                               \
    X(CORRUPT, -4, "checksum or format does not match")

enum muster_error_code {
#define X(name, value, text) MUSTER_E_##name = (value),
    MUSTER_ERRORS(X)
#undef X
};

/* The sum of a time and a length. It never wraps; the greatest result is MUSTER_NEVER. */
static inline muster_time muster_time_add(muster_time t, muster_dur d)
{
    return d > MUSTER_NEVER - t ? MUSTER_NEVER : t + d;
}

/* The time from `earlier` to `later`; 0 if `later` comes first. */
static inline muster_dur muster_time_since(muster_time later, muster_time earlier)
{
    return later > earlier ? later - earlier : 0;
}

static inline muster_time muster_time_min(muster_time a, muster_time b)
{
    return a < b ? a : b;
}

static inline muster_time muster_time_max(muster_time a, muster_time b)
{
    return a > b ? a : b;
}

#endif
