/* SPDX-License-Identifier: Apache-2.0 */
/* What a member and the guard of its program (tools/guard) say to each other.
 *
 * The member runs `muster-guard LOCK PROGRAM [ARGUMENT…]` with a SOCK_SEQPACKET socket as
 * descriptor MUSTER_GUARD_FD, in which the first limits wait already. Each packet is one of the
 * structs below. After an upgrade a running member starts the new guard, so they never change.
 *
 * For an action, a hook or a probe, an option takes the place of LOCK. */
#ifndef MUSTER_LIVE_OS_GUARD_PROTOCOL_H
#define MUSTER_LIVE_OS_GUARD_PROTOCOL_H

#include "core/port.h"

#define MUSTER_GUARD_NAME "muster-guard"
#define MUSTER_GUARD_FD   3

#define MUSTER_GUARD_LOCK_NAME "program.lock" /* LOCK, in the state directory */

#define MUSTER_GUARD_ACTION_OPTION "--action"
#define MUSTER_GUARD_HOOK_OPTION   "--hook"
#define MUSTER_GUARD_PROBE_OPTION  "--probe"
#define MUSTER_GUARD_RESULT_FD     4 /* the guard passes it to an action as descriptor 3 */

/* At its limits a command is stopped with all its descendants. The kinds differ in what happens
 *
 *            when the first process exits in time      when the member dies
 *   PROGRAM  all descendants are stopped               it is stopped
 *   ACTION   the process group is stopped after 0.2 s  it runs on, up to its limits
 *   PROBE    all descendants are stopped               it runs on, up to its limits
 *   HOOK     nothing is stopped                        it runs on, up to its limits
 *
 * The limits of a program and of a cluster action lie within the lease. */
enum muster_guard_kind {
    MUSTER_GUARD_PROGRAM,
    MUSTER_GUARD_ACTION,
    MUSTER_GUARD_HOOK,
    MUSTER_GUARD_PROBE
};

/* Exit codes as in a shell. */
#define MUSTER_CODE_CANNOT_RUN 126
#define MUSTER_CODE_NOT_FOUND  127
#define MUSTER_CODE_SIGNAL     128 /* + its number */

/* From the member. The times are of CLOCK_BOOTTIME. Limits replace the former ones until the guard
 * has begun to stop the program; from then on they can only bring KILL forward. */
struct muster_guard_limits {
    muster_time term_at, kill_at;
    muster_dur stop_timeout; /* from TERM to KILL, when the guard stops the program by itself */
};

/* From the guard: once when the program has started, and once when all its processes are gone. */
struct muster_guard_report {
    uint32_t has_ended;
    int32_t pid;   /* of the program, and of its process group; 0: it never started */
    uint32_t end;  /* enum muster_program_end */
    /* Of a program's first process, as in a shell. Of an action or a hook: the status of waitpid(),
     * or with MUSTER_END_SKIPPED the errno of the failed start. */
    uint32_t code;
};

#endif
