/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the stack traces of Python, the JVM, Node, Go and Rust in a program's output. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_STACK_TRACE_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_STACK_TRACE_H

#define STACK_TRACE_ERROR_SIZE 200

/* Zero it before a program's first line. */
struct stack_trace_reader {
    char error[STACK_TRACE_ERROR_SIZE]; /* the exception or panic of the latest trace */
    /* Private: */
    char heading[STACK_TRACE_ERROR_SIZE]; /* the line that a trace would now belong to */
    unsigned heading_age;                 /* lines since then, if it names an error; else 0 */
    enum {
        STACK_TRACE_OUTSIDE,
        STACK_TRACE_BEFORE_EXCEPTION, /* in a Python traceback */
        STACK_TRACE_BEFORE_MESSAGE,   /* of a Rust panic */
        STACK_TRACE_IN_FRAMES,        /* of a trace that has been reported */
    } stage;
};

/* Take a line, which may hold a whole trace as a JSON string. Returns true if that has made the
 * error of another trace known. */
bool stack_trace_read(struct stack_trace_reader *r, const char *line);

#endif
