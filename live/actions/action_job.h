/* SPDX-License-Identifier: Apache-2.0 */
/* A running action: a guarded command (live/os/guarded.h) that leads a session, and its output.
 *
 * Standard input is /dev/null. Standard output and error share one pipe. Descriptor 3 is the result
 * pipe. The command inherits no other descriptor that is marked close-on-exec. Pipes that a
 * detached process keeps open are not waited for.
 */
#ifndef MUSTER_LIVE_ACTION_JOB_H
#define MUSTER_LIVE_ACTION_JOB_H

#include "live/actions/action_output.h"
#include "live/os/guarded.h"

#define MUSTER_LIVE_RESULT_FD 3

struct muster_live_pipe {
    uv_poll_t poll;
    int fd; /* the end that we read; -1: none */
    bool is_polled;
};

struct muster_live_job {
    struct muster_guarded command;
    void (*closed)(void *owner);
    struct muster_live_pipe output_pipe, report_pipe;
    struct muster_live_tail output;
    struct muster_live_report report;
};

/* The loop calls `ended` once, after a start that returned 0. */
void muster_live_job_init(struct muster_live_job *job, void *owner, void (*ended)(void *owner));
/* Start a command. options: all but the kind and the descriptors. Returns 0, or libuv's error if
 * nothing was started. Either way, close the job afterwards. */
int muster_live_job_start(struct muster_live_job *job, uv_loop_t *loop,
                          struct muster_guarded_options options);
/* Read the remaining output of a command that has ended. */
void muster_live_job_end(struct muster_live_job *job);
/* Close the handles. Returns their number: the loop calls `closed` once for each. */
uint32_t muster_live_job_close(struct muster_live_job *job, void (*closed)(void *owner));

#endif
