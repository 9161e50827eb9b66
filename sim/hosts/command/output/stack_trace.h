/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the stack traces of Python, the JVM, Node, Go and Rust in a program's output. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_STACK_TRACE_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_STACK_TRACE_H

#include <stdint.h>

#define STACK_TRACE_ERROR_SIZE 200
#define STACK_TRACE_PARTS      128 /* frames and types that a place tells apart */

/* Zero it before a program's first line. */
struct stack_trace_reader {
    /* Of the latest complete trace: */
    char error[STACK_TRACE_ERROR_SIZE]; /* its exception or panic */
    /* A hash of its frames and the type of its error, with those of the causes. Messages,
     * addresses, directories and the depth of a recursion do not count. Each member of a Python
     * exception group is a trace of its own, and so is a cause that Python prints first. */
    uint32_t place;
    /* Private: */
    char heading[STACK_TRACE_ERROR_SIZE]; /* the line that a trace would now belong to */
    unsigned heading_age;                 /* lines since then, if it names an error; else 0 */
    enum {
        STACK_TRACE_OUTSIDE,
        STACK_TRACE_BEFORE_EXCEPTION, /* in a Python traceback */
        STACK_TRACE_BEFORE_MESSAGE,   /* of a Rust panic */
        STACK_TRACE_IN_FRAMES,        /* which follow their error */
        STACK_TRACE_IN_GOROUTINE,     /* likewise, but functions are not indented */
    } stage;
    uint32_t part[STACK_TRACE_PARTS], parts; /* hashes for the place, each once */
    uint32_t group_parts;                    /* the first ones, which all members share */
    bool in_group, is_chained;
};

/* Take a line, which may hold a whole trace as a JSON string. Returns true if another trace is now
 * complete. One of Python or in a string is complete with its last line. Any other is complete only
 * with the line after it, which may come much later or never: see stack_trace_end. */
bool stack_trace_read(struct stack_trace_reader *r, const char *line);
/* The program has printed nothing for a while, so no more frames will follow. Call this before the
 * next line, and at the end. Returns true if the last line has thus completed a trace. */
bool stack_trace_end(struct stack_trace_reader *r);

#endif
