/* SPDX-License-Identifier: Apache-2.0 */
/* The output of a probe's command: see probe_output.h. */
#include "live/health/probe_output.h"

#include "live/forks.h"
#include "live/health/health_json.h"
#include "live/health/health_report.h"
#include "live/port_memory.h"

#include <string.h>
#include <unistd.h>

#define CHUNK      16384
#define KEPT_MAX   (MUSTER_HEALTH_FILE_MAX + 1)
#define CHUNKS_MAX (KEPT_MAX / CHUNK + 1) /* at a time, so that a flood cannot hold up the loop */

struct muster_probe_output {
    uv_poll_t poll;
    int fd;
    uint8_t *kept;
    size_t size;
};

static void read_some(struct muster_probe_output *o)
{
    uint8_t chunk[CHUNK];
    for (uint32_t i = 0; i < CHUNKS_MAX; i++) {
        const ssize_t got = read(o->fd, chunk, sizeof chunk);
        if (got == 0)
            (void)uv_poll_stop(&o->poll);
        if (got <= 0)
            return;
        const size_t more = (size_t)got < KEPT_MAX - o->size ? (size_t)got : KEPT_MAX - o->size;
        memcpy(o->kept + o->size, chunk, more);
        o->size += more;
    }
}

static void on_readable(uv_poll_t *poll, int status, int events)
{
    (void)status, (void)events;
    read_some(poll->data);
}

int muster_probe_output_open(uv_loop_t *loop, struct muster_probe_output **ret, int *ret_fd)
{
    int end[2];
    int error = uv_pipe(end, UV_NONBLOCK_PIPE, 0);
    if (error != 0)
        return error;
    struct muster_probe_output *o = live_alloc(sizeof *o);
    error = uv_poll_init(loop, &o->poll, end[0]);
    if (error != 0) {
        (void)close(end[0]);
        (void)close(end[1]);
        free(o);
        return error;
    }
    o->poll.data = o;
    o->fd = live_own(end[0]);
    o->kept = muster_memory_need(KEPT_MAX); /* only the used part takes memory */
    (void)uv_poll_start(&o->poll, UV_READABLE, on_readable);
    *ret = o;
    *ret_fd = end[1];
    return 0;
}

struct muster_bytes muster_probe_output_report(struct muster_probe_output *o, char *why,
                                               size_t size)
{
    read_some(o);
    const struct muster_bytes output = {o->kept, o->size};
    return muster_health_is_report(output, why, size) ? output : (struct muster_bytes){NULL, 0};
}

static void on_closed(uv_handle_t *poll)
{
    struct muster_probe_output *o = poll->data;
    (void)close(o->fd);
    free(o->kept);
    free(o);
}

void muster_probe_output_close(struct muster_probe_output *o)
{
    if (o)
        uv_close((uv_handle_t *)&o->poll, on_closed);
}
