/* SPDX-License-Identifier: Apache-2.0 */
/* A world (check_world.h) whose members have joined, and in which entries of a timeline fire. For
 * one program file each. */
#ifndef MUSTER_TESTS_LIB_CHECK_TIMELINE_H
#define MUSTER_TESTS_LIB_CHECK_TIMELINE_H

#include "core/base/text.h"
#include "tests/lib/check_world.h"

#define SAY(t, p, k, text, ...)                                                                    \
    show((struct muster_record){.time = (t),                                                       \
                                .process = (p),                                                    \
                                .kind = (k),                                                       \
                                .arg = {__VA_ARGS__},                                              \
                                .data = muster_text_bytes(text)})

static inline void join_all(void)
{
    for (uint16_t p = 0; p < MEMBERS; p++)
        SEE(S(1), p, NOTE(JOINED), 0);
}

/* An entry with this verb fires, and ends the calm. */
static inline void fire(muster_time t, enum muster_verb_kind verb)
{
    static struct muster_entry entry;
    entry.verb = verb;
    world.scenario.timeline = &entry;
    world.scenario.entry_count = 1;
    SEE(t, MUSTER_NOBODY, EVENT(FIRED), 0);
    world.calm = t;
}

/* A write of a file ends. */
static inline void end_write(muster_time t, uint16_t p, uint64_t file, enum muster_status status)
{
    show((struct muster_record){.time = t,
                                .process = p,
                                .kind = INPUT(DISK),
                                .status = (uint16_t)status,
                                .arg = {MUSTER_DISK_WRITE, file}});
}

#endif
