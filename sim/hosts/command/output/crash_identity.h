/* SPDX-License-Identifier: Apache-2.0 */
/* The identity (sim/cause.h) of a program's crash: its failed assertion, the place of its panic or
 * exception, or its top stack frames. It is not part of a run's hash. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_CRASH_IDENTITY_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_CRASH_IDENTITY_H

#include "sim/hosts/command/output/test_identity.h"

/* Whether a wait status tells of a bug, such as SIGSEGV or SIGABRT, directly or through a shell. */
bool service_is_fatal(int status);
const char *service_fatal_signal(int status); /* its name, or null */

/* Of one program with its child processes. Empty when zeroed. */
struct service_crash {
    char identity[400]; /* of the latest exit; empty: only its message describes it */
    bool is_assertion;  /* the identity is a failed assertion */
    /* Private to crash_identity.c. */
    char assertion[200];
    struct crash_frame {
        char function[96], place[TEST_PLACE_SIZE]; /* each may be empty */
    } frame, traceback; /* of the error that a message would quote; the latest of a traceback */
    char others[2 * TEST_PLACE_SIZE]; /* ", PLACE" for each earlier member of its exception group */
    const char *kind;   /* of that error, if the rest of it is only data */
    bool has_error, awaits_frame;
    int code; /* of the latest exit with a stack, as a shell passes it on; 0: none */
};

enum crash_error {
    CRASH_BEFORE_FRAMES,
    CRASH_AFTER_FRAMES, /* the exception of a Python traceback */
    CRASH_LATER_MEMBER, /* likewise, and the previous error was in the same exception group */
};

/* Take a line of output that begins an error, at `error`. Null: the last error is now too old to
 * explain an exit. */
void service_crash_set_error(struct service_crash *c, const char *error, enum crash_error position);
/* Take any line of output, without color codes, after service_crash_set_error. */
void service_crash_read(struct service_crash *c, const char *line);
/* The program has ended with this wait status, or a child process has crashed: set c->identity.
 * stack: at the fatal signal, as in sim/supervisor/code/stacks.h; may be null. */
void service_crash_identify(struct service_crash *c, int status, const char *stack);

#endif
