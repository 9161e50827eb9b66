/* SPDX-License-Identifier: Apache-2.0 */
/* A running command. */
#include "live/actions/action_job.h"

#include "live/forks.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

#define READ_MAX 4096
/* Enough to empty a full pipe after the command has ended. More would come from a process outside
 * the group. */
#define READS_AFTER_END 16

void muster_live_job_init(struct muster_live_job *job, void *owner, void (*ended)(void *owner))
{
    memset(job, 0, sizeof *job);
    job->command.owner = owner;
    job->command.ended = ended;
    job->output_pipe.fd = job->report_pipe.fd = -1;
}

/* Read up to READ_MAX bytes. False if there is nothing to read; *ret_open tells whether more may
 * come. */
static bool read_some(struct muster_live_job *job, struct muster_live_pipe *pipe, bool *ret_open)
{
    uint8_t room[READ_MAX];
    ssize_t size = read(pipe->fd, room, sizeof room);
    *ret_open = size > 0 || (size < 0 && (errno == EAGAIN || errno == EINTR));
    if (size <= 0)
        return false;
    struct muster_bytes data = {room, (size_t)size};
    if (pipe == &job->output_pipe)
        muster_live_tail_add(&job->output, data);
    else
        muster_live_report_add(&job->report, data);
    return true;
}

static void on_readable(uv_poll_t *poll, int status, int)
{
    struct muster_live_job *job = poll->data;
    bool is_output = poll == &job->output_pipe.poll;
    bool open = false;
    if (status == 0)
        read_some(job, is_output ? &job->output_pipe : &job->report_pipe, &open);
    if (!open)
        uv_poll_stop(poll);
}

static void drain(struct muster_live_job *job, struct muster_live_pipe *pipe)
{
    bool open;
    for (int i = 0; i < READS_AFTER_END; i++)
        if (!read_some(job, pipe, &open))
            return;
}

void muster_live_job_end(struct muster_live_job *job)
{
    drain(job, &job->output_pipe);
    drain(job, &job->report_pipe);
    muster_live_report_end(&job->report);
}

/* Create a pipe and watch the end that we read; *ret_fd is the other end. Both are close-on-exec.
 */
static int open_pipe(struct muster_live_job *job, struct muster_live_pipe *pipe, uv_loop_t *loop,
                     int *ret_fd)
{
    uv_file end[2];
    int error = uv_pipe(end, UV_NONBLOCK_PIPE, 0);
    if (error != 0)
        return error;
    pipe->fd = live_own(end[0]);
    *ret_fd = end[1];
    error = uv_poll_init(loop, &pipe->poll, pipe->fd);
    if (error != 0)
        return error;
    pipe->poll.data = job;
    pipe->is_polled = true;
    return uv_poll_start(&pipe->poll, UV_READABLE, on_readable);
}

int muster_live_job_start(struct muster_live_job *job, uv_loop_t *loop,
                          struct muster_guarded_options options)
{
    int output = -1, report = -1;
    assert(options.argument[0]);
    int error = open_pipe(job, &job->output_pipe, loop, &output);
    if (error == 0)
        error = open_pipe(job, &job->report_pipe, loop, &report);
    options.kind = MUSTER_GUARD_ACTION;
    options.stdio[STDIN_FILENO] = -1;
    options.stdio[STDOUT_FILENO] = options.stdio[STDERR_FILENO] = output;
    options.result_fd = report;
    if (error == 0)
        error = muster_guarded_start(&job->command, loop, &options);
    if (output >= 0)
        close(output);
    if (report >= 0)
        close(report);
    return error;
}

static void on_closed(uv_handle_t *handle)
{
    const struct muster_live_job *job = handle->data;
    job->closed(job->command.owner);
}

static uint32_t close_pipe(struct muster_live_pipe *pipe)
{
    if (pipe->is_polled)
        uv_close((uv_handle_t *)&pipe->poll, on_closed);
    if (pipe->fd >= 0)
        close(pipe->fd);
    pipe->fd = -1;
    return pipe->is_polled;
}

uint32_t muster_live_job_close(struct muster_live_job *job, void (*closed)(void *owner))
{
    job->closed = closed;
    return close_pipe(&job->output_pipe) + close_pipe(&job->report_pipe) +
           muster_guarded_close(&job->command, closed);
}
