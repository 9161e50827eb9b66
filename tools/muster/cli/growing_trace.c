/* SPDX-License-Identifier: Apache-2.0 */
/* See growing_trace.h. The trace comes through a pipe, so that its file does not change while it is
 * being read. */
#include "tools/muster/cli/growing_trace.h"

#include "sim/os/temporary_file.h"
#include "sim/runner/trace_run.h"
#include "tools/muster/cli/trace_file.h"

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

struct reader {
    struct muster_temporary_file file;
    int ends[2]; /* of the pipe; the second is -1 once it is closed */
    void (*see)(void *cookie, const struct muster_trace *t);
    void *cookie;
    bool is_whole;
};

static int read_from_child(void *cookie, pid_t child)
{
    struct reader *x = cookie;
    (void)close(x->ends[1]);
    x->ends[1] = -1;
    x->is_whole = follow(x->ends[0], &x->file, x->see, x->cookie);
    if (!x->is_whole)
        (void)kill(child, SIGKILL);
    return muster_subprocess_wait(child);
}

struct muster_trace *muster_growing_trace(const struct muster_scenario *s, uint64_t seed,
                                          muster_time until,
                                          void (*see)(void *cookie, const struct muster_trace *t),
                                          void *cookie)
{
    struct reader x = {.see = see, .cookie = cookie};
    char path[32];
    struct muster_trace_run run = {path, true, until, .wait = read_from_child, .cookie = &x};
    if (!muster_temporary_file_open_large(&x.file))
        return NULL;
    if (muster_subprocess_pipe(x.ends)) {
        (void)snprintf(path, sizeof path, "/dev/fd/%d", x.ends[1]);
        (void)muster_trace_run(s, seed, &run);
        (void)close(x.ends[0]);
        if (x.ends[1] >= 0)
            (void)close(x.ends[1]);
    }
    struct muster_trace *t = x.is_whole ? read_trace(&x.file) : NULL;
    muster_temporary_file_close(&x.file);
    return t;
}
