/* SPDX-License-Identifier: Apache-2.0 */
/* See host_trouble.h. */
#include "sim/hosts/command/host_trouble.h"

#include "sim/judge/verdict.h"
#include "sim/world/world_inside.h"

#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/statvfs.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#define FREE_BYTES_MIN (64 << 10)

static bool is_full(const char *directory)
{
    struct statvfs disk;
    if (statvfs(directory, &disk) != 0)
        return false;
    const uint64_t blocks = geteuid() == 0 ? disk.f_bfree : disk.f_bavail;
    /* Some file systems have no fixed number of blocks or inodes, and report 0. */
    return (disk.f_blocks > 0 && blocks * disk.f_frsize < FREE_BYTES_MIN) ||
           (disk.f_files > 0 && disk.f_favail == 0);
}

static bool is_limited(int resource)
{
    struct rlimit limit;
    return getrlimit(resource, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY;
}

/* Programs inherit our limits, and allocate unseen. So only their last words tell of a refusal. */
static bool has_hit_memory_limit(const struct muster_world *w)
{
    static const char *const phrases[] = {
        "out of memory",     "MemoryError",         "not allocate",   "failed to allocate",
        "memory allocation", "insufficient memory", "bad_alloc",      "memory exhausted",
        "not reserve",       "failed to reserve",   "failed to map",  "hs_err_pid",
        "start new thread",  "pthread_create",      "Fatal process OOM"};
    if (!judge_failure(w) || !(is_limited(RLIMIT_AS) || is_limited(RLIMIT_DATA)))
        return false;
    for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
        if (strcasestr(judge_failure(w)->evidence.quote, phrases[i]))
            return true;
    return false;
}

/* A shell reports the signal in its exit code. Of a request, only the error is known. */
static bool has_hit_filter(const struct muster_world *w)
{
#ifdef __linux__
    if (!judge_failure(w))
        return false;
    const struct muster_evidence *e = &judge_failure(w)->evidence;
    const bool has_died = e->has_status ? muster_evidence_signal(e) == SIGSYS ||
                                              e->status == (128 + SIGSYS) << 8
                                        : strstr(e->quote, strsignal(SIGSYS)) != NULL;
    return has_died && prctl(PR_GET_SECCOMP) != 0;
#else
    (void)w;
    return false;
#endif
}

void host_trouble_check(struct muster_world *w, const char *directory, const char *error)
{
    if (!error && is_full(directory))
        error = "the host's temporary directory is full; free some space in $TMPDIR or /tmp";
    if (!error && has_hit_memory_limit(w))
        error = "a program lacks memory under the host's limit; raise `ulimit -v` and `ulimit -d`";
    if (!error && has_hit_filter(w))
        error = "a program died of SIGSYS: the host's seccomp filter forbids a system call";
    if (error)
        judge_report_trouble(w, MUSTER_CAUSE_MACHINE, error);
}
