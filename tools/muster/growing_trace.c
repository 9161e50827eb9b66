/* SPDX-License-Identifier: Apache-2.0 */
/* See growing_trace.h. The trace comes through a pipe, so that its file does not change while it is
 * being read. */
#include "tools/muster/growing_trace.h"

#include "sim/runner/jobs.h"
#include "sim/runner/temporary_file.h"
#include "tools/muster/repeat_run.h"
#include "tools/muster/trace_file.h"

#include <poll.h>
#include <unistd.h>

#define PAUSE_MS     100
#define PAUSE_FACTOR 8 /* times as long as the last reading took */

static struct muster_trace *read_trace(const struct muster_temporary_file *file)
{
    static struct muster_diagnostics ignored;
    ignored = (struct muster_diagnostics){0};
    return muster_trace_file_verified(file->path, &ignored);
}

/* False if the file cannot be written. */
static bool follow(int input, const struct muster_temporary_file *file,
                   void (*see)(void *cookie, const struct muster_trace *t), void *cookie)
{
    char block[1 << 16];
    muster_time due = muster_runner_now() + PAUSE_MS * MUSTER_MILLISECOND;
    for (bool has_news = false;;) {
        if (poll(&(struct pollfd){.fd = input, .events = POLLIN}, 1, PAUSE_MS) > 0) {
            const ssize_t size = read(input, block, sizeof block);
            if (size <= 0 || write(file->descriptor, block, (size_t)size) != size)
                return size == 0;
            has_news = true;
            if ((size_t)size < sizeof block / 4) /* or each record would wake us */
                (void)poll(NULL, 0, 1);
        }
        const muster_time now = muster_runner_now();
        if (!has_news || now < due)
            continue;
        struct muster_trace *t = read_trace(file);
        if (t)
            see(cookie, t);
        muster_trace_free(t);
        has_news = false;
        due = now + PAUSE_MS * MUSTER_MILLISECOND + PAUSE_FACTOR * (muster_runner_now() - now);
    }
}

struct muster_trace *muster_growing_trace(const struct muster_scenario *s, uint64_t seed,
                                          muster_time until,
                                          void (*see)(void *cookie, const struct muster_trace *t),
                                          void *cookie)
{
    struct muster_temporary_file file;
    struct muster_trace *t = NULL;
    int ends[2];
    if (!muster_temporary_file_open_large(&file))
        return NULL;
    if (muster_subprocess_pipe(ends)) {
        const pid_t pid = muster_subprocess_fork(true);
        (void)close(ends[pid != 0]);
        if (pid == 0) {
            char path[32];
            (void)snprintf(path, sizeof path, "/dev/fd/%d", ends[1]);
            muster_repeat_in_child(s, seed, path, until);
        }
        const bool is_whole = follow(ends[0], &file, see, cookie);
        (void)close(ends[0]);
        (void)muster_subprocess_wait(pid);
        t = is_whole ? read_trace(&file) : NULL;
    }
    muster_temporary_file_close(&file);
    return t;
}
