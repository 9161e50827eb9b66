/* SPDX-License-Identifier: Apache-2.0 */
/* Finds, in a program's output, the report of a thread that has died of an uncaught exception or a
 * panic, as Python, the JVM and Rust print it. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_THREAD_DEATH_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_THREAD_DEATH_H

struct thread_death {
    char name[48];   /* each number is "N", since threads are numbered as they start */
    char error[160]; /* empty: not known */
    enum {
        THREAD_DEATH_COMPLETE,
        THREAD_DEATH_BEFORE_MESSAGE, /* of a panic */
        THREAD_DEATH_BEFORE_TRACEBACK,
        THREAD_DEATH_IN_TRACEBACK,
        THREAD_DEATH_AFTER_TRACEBACK, /* a chained exception may follow */
    } stage;
    bool in_group; /* see python_group.h */
};

/* Whether a line begins such a report. *ret is overwritten in any case. */
bool thread_death_begin(struct thread_death *ret, const char *line);
/* Take any later line. */
void thread_death_continue(struct thread_death *d, const char *line);

#endif
