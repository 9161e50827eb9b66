/* SPDX-License-Identifier: Apache-2.0 */
/* A program that a run has started, in a process group of its own, and the lines that it prints. */
#ifndef MUSTER_REAL_CHILD_H
#define MUSTER_REAL_CHILD_H

#include "config/yaml/memory.h"
#include "sim/hosts/command/sockets.h"

#define CHILD_END_ROOM 64
#define CHILD_EXTRA_FD 3

/* Not running when zeroed. */
struct child {
    pid_t pid;            /* of the group's first process; 0: none runs */
    struct watch *output; /* standard output and error; null: closed */
    size_t used;          /* bytes of `line` that have come without its end */
    char *line;           /* has room for a 0 after them */
    bool after_return;
    char last[400]; /* the last line that was not empty; a cut is marked */
};

struct child_options {
    const char *program;          /* without a slash it is looked up in PATH; null: words[0] */
    const char *const *words;     /* ends with null */
    const char *const *variables; /* "NAME=VALUE" besides our own; later ones win; may be null */
    const char *folder;           /* where it runs */
    int extra_fd;                 /* becomes its CHILD_EXTRA_FD; 0: none */
};

/* Standard input is /dev/null. Its output wakes the loop. The first start takes `line` from
 * *memory. Returns 0, or -errno. */
int child_start(struct child *c, uv_loop_t *loop, struct muster_memory *memory,
                const struct child_options *options);
/* Send a signal to the group, if it runs. */
void child_signal(const struct child *c, int number);
/* Whether the first process has ended. Its output can still be read. */
bool child_has_ended(const struct child *c);
/* Kill the group, if it runs, and close its output. Returns the wait status of the first process.
 */
int child_kill(struct child *c);
/* Read what a pipe can hold at most. on_line gets each line without its end; it may be null.
 * Returns the number of bytes. */
size_t child_read(struct child *c, void (*on_line)(void *cookie, const char *line), void *cookie);

/* "exited with status 1", "died of signal 11 (Segmentation fault)". Returns `room`. */
const char *child_end(int status, char room[CHILD_END_ROOM]);
/* Find a program in PATH. False if there is none. */
bool find_in_path(const char *name, char path[PATH_MAX]);

muster_time boot_time(void);

#endif
