/* SPDX-License-Identifier: Apache-2.0 */
/* How a hook in a language's runtime offers its code for stalls, failpoints and coverage. The Java
 * agent includes this file, and muster_stalls.py repeats its numbers.
 *
 *     prctl(HOOK_OPTION, request, first, second)
 *
 * The call takes no time and is not hashed. In its result, bit 0 is set, bit 1 is a flag, and the
 * rest is a delay in µs. The hook sleeps for that long itself, because it must release its
 * runtime's locks meanwhile. */
#ifndef MUSTER_SIM_SUPERVISOR_HOOK_PROTOCOL_H
#define MUSTER_SIM_SUPERVISOR_HOOK_PROTOCOL_H

#include <stdint.h>

#define HOOK_OPTION     0x6d757374
#define HOOK_PLACES_MAX (1 << 22) /* in one process */

enum { HOOK_ANSWERED = 1, HOOK_FLAG = 2, HOOK_DELAY_SHIFT = 2 };

enum hook_request {
    /* See test_machine.h. The flag tells whether the seed of the run has changed. */
    HOOK_BEGIN_TESTS,
    /* The address of a byte of enum hook_mark for each place, and that of a hook_log or null. */
    HOOK_ATTACH,
    /* A text and its size: "0" or, for a dependency, "1", and the source file; then a line
     * "FUNCTION\tLINE LINE …" for each function, with the lines of its places. A function's first
     * place is its entry. The places of a process are numbered from 0, as they are declared. */
    HOOK_DECLARE,
    /* A place that is about to run, and those of its marks that apply. If the result has a delay,
     * the hook sends its stack, sleeps, and sends a null stack. */
    HOOK_REACH,
    /* The thread's stack (sim/match/call_stack.h) and its size, valid until the next. */
    HOOK_STACK,
    /* A warning and its size. */
    HOOK_WARN,
};

/* The supervisor writes the first three whenever they change, and leaves the last to the hook. */
enum hook_mark { HOOK_AT_ENTRY = 1, HOOK_AT_LINE = 2, HOOK_MAY_STALL = 4, HOOK_UNSEEN = 8 };

/* The places that have run, each once. The supervisor reads it at each system call, so a crash
 * loses nothing, and the program runs in the same way whether or not anybody is interested. */
struct hook_log {
    uint32_t count;
    uint32_t place[HOOK_PLACES_MAX];
};

#endif
