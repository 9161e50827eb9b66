/* SPDX-License-Identifier: Apache-2.0 */
/* See host_limits.h. */
#include "sim/supervisor/host_limits.h"

#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/statvfs.h>

#define SPACE "free some space in $TMPDIR or /tmp, and in writable mounts"

void sv_fail_with(const struct sv_thread *t, int error, const char *text)
{
    static const int shortages[] = {ENOSPC, EDQUOT, EFBIG, EMFILE, ENFILE,
                                    EAGAIN, ENOMEM, EPERM, ENOSYS};
    for (size_t i = 0; i < COUNT(shortages) && !sv.error[0]; i++)
        sv.host_lacks |= error == shortages[i];
    sv_fail(t, text);
}

const char *muster_supervisor_host_error(void)
{
    return sv.host_lacks && sv.error[0] ? sv.error : NULL;
}

static void refuse(const struct sv_thread *t, long error, const char *remedy)
{
    sv_fail_with(t, (int)error,
                 sv_format("the host refused %s: %s; %s", sv_syscall_of(t)->name,
                           strerror((int)error), remedy));
}

static bool is_on_full_disk(const char *path)
{
    struct statvfs disk;
    return statvfs(path, &disk) == 0 && disk.f_blocks > 0 && disk.f_bavail == 0;
}

void sv_check_host_space(const struct sv_thread *t, long number, const uint64_t arg[6], long result)
{
    const bool has_size = number == SYS_write || number == SYS_pwrite64;
    const bool is_short = has_size && result > 0 && (uint64_t)result < arg[2];
    struct stat file;
    if (!is_short && result != -ENOSPC && result != -EDQUOT)
        return;
    const char *link = sv_descriptor_link(t, (int)arg[0]);
    if (stat(link, &file) == 0 && S_ISCHR(file.st_mode)) /* /dev/full */
        return;
    if (number == SYS_setxattr || number == SYS_lsetxattr || number == SYS_fsetxattr)
        return; /* the attributes of one file are limited on any disk */
    if (!is_short || is_on_full_disk(link))
        refuse(t, is_short ? ENOSPC : -result, SPACE);
}

/* Whether a process has our limit, and not a lower one of its own choice. */
static bool inherits_limit(const struct sv_thread *t, int resource, rlim_t ours)
{
    struct rlimit its;
    return prlimit(t->real_id, resource, NULL, &its) == 0 && its.rlim_cur >= ours;
}

static struct rlimit own_limit(int resource)
{
    struct rlimit limit = {0};
    getrlimit(resource, &limit);
    return limit;
}

static bool lacks_descriptors(const struct sv_thread *t)
{
    const rlim_t most = own_limit(RLIMIT_NOFILE).rlim_max;
    /* We serve some calls with descriptors of our own. */
    const int spare = fcntl(sv.shared_fd, F_DUPFD_CLOEXEC, 0);
    if (spare >= 0)
        close(spare);
    return spare < 0 || (most < FDS_MAX && inherits_limit(t, RLIMIT_NOFILE, most));
}

/* We do not see the result of most calls of open, so look when the program may report an error. */
static bool has_full_table(const struct sv_thread *t)
{
    static rlim_t most;
    if (t->call.number != SYS_write && t->call.number != SYS_writev)
        return false;
    if (!most)
        most = own_limit(RLIMIT_NOFILE).rlim_max;
    const int last = most == DIRECTORY_FD + 1 ? SHARED_FD - 1 : (int)MIN(most, FDS_MAX) - 1;
    return most < FDS_MAX && sv_is_open(t, last) && sv_is_open(t, last / 3);
}

static bool creates_thread(const struct sv_thread *t)
{
    const char *name = sv_syscall_of(t)->name; /* not every architecture has SYS_fork */
    return t->call.number == SYS_clone || (name && strstr(name, "fork"));
}

void sv_check_host_limits(const struct sv_thread *t, long result)
{
    if (has_full_table(t))
        sv_fail_with(t, EMFILE,
                     "a process uses all the descriptors that the host allows; raise 'ulimit -Hn'");
    if (result == -ENFILE || (result == -EMFILE && lacks_descriptors(t)))
        refuse(t, -result, "raise 'ulimit -n' and 'ulimit -Hn'");
    if (result == -EFBIG && own_limit(RLIMIT_FSIZE).rlim_cur != RLIM_INFINITY &&
        inherits_limit(t, RLIMIT_FSIZE, own_limit(RLIMIT_FSIZE).rlim_cur))
        refuse(t, EFBIG, "raise 'ulimit -f'");
    if ((result == -EAGAIN || result == -ENOMEM) && creates_thread(t) &&
        inherits_limit(t, RLIMIT_NPROC, own_limit(RLIMIT_NPROC).rlim_cur))
        refuse(t, -result, "raise 'ulimit -u' or the container's limits, or lower '--jobs'");
}

void sv_check_host_cpu_limit(const struct sv_thread *t)
{
    const rlim_t most = own_limit(RLIMIT_CPU).rlim_cur;
    if (most != RLIM_INFINITY && inherits_limit(t, RLIMIT_CPU, most))
        sv_fail_with(t, EAGAIN, "a process has used all the CPU time that the host allows; raise "
                                "'ulimit -t'");
}
