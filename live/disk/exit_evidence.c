/* SPDX-License-Identifier: Apache-2.0 */
/* Evidence that the previous daemon has exited: see exit_evidence.h. */
#include "live/disk/exit_evidence.h"

#include "live/forks.h"
#include "live/os/clock.h"
#include "live/os/guard_protocol.h"

#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define RETRY_MS  20
#define MARK_ROOM 256
#define DIGITS    16 /* of an incarnation */

/* Writes the part of a mark that identifies the two locks. Returns its length; 0 on errors. */
static size_t identify_locks(int program_lock, const char *state, char mark[MARK_ROOM])
{
    char boot[MUSTER_LIVE_BOOT_ROOM], path[PATH_MAX];
    struct stat daemon, program;
    muster_live_boot(boot);
    (void)snprintf(path, sizeof path, "%s/lock", state);
    if (!boot[0] || lstat(path, &daemon) != 0 || fstat(program_lock, &program) != 0 ||
        !S_ISREG(program.st_mode))
        return 0;
    return (size_t)snprintf(mark, MARK_ROOM, "%s %ju:%ju %ju:%ju ", boot, (uintmax_t)daemon.st_dev,
                            (uintmax_t)daemon.st_ino, (uintmax_t)program.st_dev,
                            (uintmax_t)program.st_ino);
}

static void try_lock(uv_timer_t *timer)
{
    struct muster_exit_evidence *e = timer->data;
    const bool is_free = flock(e->lock, LOCK_EX | LOCK_NB) == 0;
    if (is_free || muster_live_clock() >= e->give_up_at)
        (void)uv_timer_stop(timer);
    if (!is_free)
        return;
    (void)flock(e->lock, LOCK_UN);
    e->tell(e->cookie, e->predecessor);
}

/* A mark that stays after an error is still true: it names a daemon that used these locks. */
static void write_mark(const struct muster_exit_evidence *e, const char *mark)
{
    if (ftruncate(e->lock, 0) == 0 && mark[0] && pwrite(e->lock, mark, strlen(mark), 0) < 0)
        return;
}

void muster_exit_evidence_open(struct muster_exit_evidence *e, uv_loop_t *loop, const char *state,
                               uint64_t incarnation, muster_dur wait)
{
    char path[PATH_MAX], mark[MARK_ROOM], found[MARK_ROOM];
    (void)uv_timer_init(loop, &e->timer);
    e->timer.data = e;
    e->give_up_at = muster_time_add(muster_live_clock(), wait);
    (void)snprintf(path, sizeof path, "%s/" MUSTER_GUARD_LOCK_NAME, state);
    e->lock = live_own(open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600));
    const size_t length = e->lock >= 0 ? identify_locks(e->lock, state, mark) : 0;
    if (length == 0)
        return;
    if (pread(e->lock, found, sizeof found, 0) == (ssize_t)(length + DIGITS + 1) &&
        memcmp(found, mark, length) == 0) {
        memcpy(e->predecessor, found + length, DIGITS);
        (void)uv_timer_start(&e->timer, try_lock, 0, RETRY_MS);
    }
    (void)snprintf(mark + length, sizeof mark - length, "%016" PRIx64 "\n", incarnation);
    write_mark(e, incarnation != 0 ? mark : "");
}

void muster_exit_evidence_close(struct muster_exit_evidence *e, bool has_stopped)
{
    if (!e->timer.data)
        return; /* it was never opened */
    uv_close((uv_handle_t *)&e->timer, NULL);
    if (e->lock < 0)
        return;
    if (has_stopped)
        write_mark(e, "");
    (void)close(e->lock);
}
