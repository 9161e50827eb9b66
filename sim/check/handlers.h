/* SPDX-License-Identifier: Apache-2.0 */
/* Helpers of the shipped properties. A property has a handler for each kind of record that it wants
 * (struct muster_on in sim/process.h). Whether a process leads, since when it is up, and which
 * actions it has open the world keeps for all properties (sim/world/observe/observed.h). Here are
 * short names for the rest. Not for others. */
#ifndef MUSTER_SIM_CHECK_HANDLERS_H
#define MUSTER_SIM_CHECK_HANDLERS_H

#include "sim/check/table.h"
#include "sim/world/observe/observed.h"

#include <inttypes.h>

/* A handler need not use all that it gets. */
#pragma GCC diagnostic ignored "-Wunused-parameter"

/* The handler of a kind of record: HANDLER(on_promised, struct voter, v) { … }. Here v is what the
 * property keeps for the process of the record, null when it is of none; w is the world, and r the
 * record. HANDLER_DOES is for one that does a single thing. */
#define HANDLER(name, type, own)                                                                   \
    static void name##_of(type *own, struct muster_world *w, const struct muster_record *r);       \
    static void name(void *own, struct muster_world *w, const struct muster_record *r)             \
    {                                                                                              \
        name##_of(own, w, r);                                                                      \
    }                                                                                              \
    static void name##_of(type *own, struct muster_world *w, const struct muster_record *r)
#define HANDLER_DOES(name, type, own, ...)                                                         \
    HANDLER(name, type, own)                                                                       \
    {                                                                                              \
        __VA_ARGS__;                                                                               \
    }

/* ---- short names ---- */

/* Kinds of records, by the names in core/port.h, trace/record.h and core/notes.h. */
#define INPUT(id)  (MUSTER_EVENT_INPUT + MUSTER_IN_##id)
#define EFFECT(id) (MUSTER_EVENT_EFFECT + MUSTER_OUT_##id)
#define EVENT(id)  MUSTER_EVENT_##id
#define NOTE(id)   (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

/* Rows for all inputs. */
#define ON_EACH_INPUT(record)                                                                      \
    {INPUT(START), record}, {INPUT(TIMER), record}, {INPUT(REPLY), record}, {INPUT(PUSH), record}, \
        {INPUT(MESSAGE), record}, {INPUT(DISK), record}, {INPUT(ACTION), record},                  \
        {INPUT(PROGRAM), record},                                                                  \
    {                                                                                              \
        INPUT(COMMAND), record                                                                     \
    }

/* Integers and times in a violation's text: printf("at " SECONDS, SECONDS_OF(t)). */
#define U64           "%" PRIu64
#define X64           "%" PRIx64
#define SECONDS       U64 ".%03" PRIu64 " s"
#define SECONDS_OF(t) (uint64_t)((t) / MUSTER_SECOND), (uint64_t)((t) / MUSTER_MILLISECOND % 1000)

/* Judge that something holds, of the process of a record: "…" says what it did when it does not. */
#define JUDGE(w, r, holds, ...)                                                                    \
    do {                                                                                           \
        muster_judged(w);                                                                          \
        if (!(holds))                                                                              \
            VIOLATED(w, r, __VA_ARGS__);                                                           \
    } while (0)
/* The text of a violation begins with the name of that process. */
#define VIOLATED muster_check_violated
void muster_check_violated(struct muster_world *w, const struct muster_record *r,
                           const char *format, ...) __attribute__((format(printf, 3, 4)));

/* The newest of something, in an array that is a member: RING(struct start, 8) starts. */
#define RING(type, capacity)                                                                       \
    struct {                                                                                       \
        uint64_t count; /* of all that there have been */                                          \
        type at[capacity];                                                                         \
    }
#define RING_SIZE(ring)      (sizeof(ring)->at / sizeof(ring)->at[0])
#define RING_ADD(ring)       (&(ring)->at[(ring)->count++ % RING_SIZE(ring)])
#define RING_KEPT(ring)      ((ring)->count < RING_SIZE(ring) ? (ring)->count : RING_SIZE(ring))
#define RING_FORGETS(ring)   ((ring)->count > RING_SIZE(ring))
#define RING_NEWEST(ring, i) (&(ring)->at[((ring)->count - 1 - (i)) % RING_SIZE(ring)]) /* from 0 */

/* The name and the true lease clock of the process of a record. */
static inline const char *name_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_world_name(w, r->process);
}
static inline muster_time clock_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_world_clock(w, r->process);
}

/* Whether it is an action of the orchestrator: no seal, which does nothing, and no run of a work
 * item, which knows neither phases nor dry run nor a pause. */
bool muster_check_is_action(const struct muster_record *r);

/* The latest winner of each epoch. */
struct muster_election {
    uint64_t attempt;
    uint32_t process;
};
struct muster_elections {
    struct muster_check_table table;
};
void muster_elections_add(struct muster_world *w, struct muster_elections *e,
                          const struct muster_record *elected);
/* False if nobody has won the epoch. */
bool muster_elections_find(const struct muster_elections *e, uint64_t epoch,
                           struct muster_election *ret_winner);

extern const struct muster_property muster_check_one_leader;

#endif
