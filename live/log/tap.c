/* SPDX-License-Identifier: Apache-2.0 */
/* Sends the steps of a member to `muster run --real`: see tap.h. */
#include "live/log/tap.h"

#include "config/yaml/memory.h"
#include "core/base/text.h"
#include "trace/step.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

struct muster_live_tap {
    int fd;
    uint8_t room[MUSTER_STEP_MAX];
};

struct muster_live_tap *muster_live_tap_open(void)
{
    const char *text = getenv(MUSTER_STEP_VARIABLE);
    uint64_t fd;
    if (!text || muster_text_parse_u64(muster_text_bytes(text), &fd) != 0 || fd > INT_MAX ||
        fcntl((int)fd, F_SETFD, FD_CLOEXEC) != 0)
        return NULL;
    struct muster_live_tap *t = muster_memory_need(sizeof *t);
    t->fd = (int)fd;
    t->room[0] = 0;
    if (send(t->fd, t->room, MUSTER_STEP_READY_SIZE, MSG_NOSIGNAL) > 0)
        (void)recv(t->fd, t->room, MUSTER_STEP_READY_SIZE, 0);
    return t;
}

void muster_live_tap_step(struct muster_live_tap *t, const struct muster_input *in,
                          const struct muster_effects *out)
{
    if (!t)
        return;
    const size_t size = muster_step_encode(t->room, getpid(), in, out);
    while (send(t->fd, t->room, size, MSG_NOSIGNAL) < 0 && errno == EINTR)
        continue;
}
