/* SPDX-License-Identifier: Apache-2.0 */
/* The memory calls that stop: those that load code, and those that would reveal the address range
 * that memory_layout.c reserves. */
#include "sim/supervisor/code/modules.h"
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/mman.h>
#include <sys/resource.h>

#define ADDRESS_SPACE_BYTES (UINT64_C(1) << 47)

/* Stops only for MAP_FIXED_NOREPLACE, and for file mappings that are executable or can change the
 * file; see sv_install_filter. */
static long call_mmap(struct sv_thread *t)
{
    const uint64_t address = t->arg[0], size = t->arg[1], offset = t->arg[5];
    const int access = (int)t->arg[2], fd = (int)t->arg[4];
    int flags = (int)t->arg[3];
    if ((flags & MAP_FIXED_NOREPLACE) && sv_layout_is_reserved(t, address, size))
        flags = (flags & ~MAP_FIXED_NOREPLACE) | MAP_FIXED;
    const long start = KERNEL(t, mmap, address, size, access, flags, fd, offset);
    if (start > 0 && (access & PROT_WRITE) && (flags & (MAP_SHARED | MAP_ANONYMOUS)) == MAP_SHARED)
        sv_disk_mapped(t, fd);
    if (start > 0 && !(flags & (MAP_SHARED | MAP_ANONYMOUS)))
        sv_patch_code(t, &(struct sv_mapping){.start = start,
                                              .end = start + size,
                                              .offset = offset,
                                              .access = access,
                                              .name = sv_real_proc(t, sv_format("fd/%d", fd))});
    if (start > 0 && (access & PROT_EXEC))
        sv_modules_changed(t->process, start, start + size);
    return start;
}

/* Paging takes no virtual time, so locking would have no effect. */
static long call_mlockall(struct sv_thread *t)
{
    const int scope = (int)t->arg[0] & ~MCL_ONFAULT;
    return scope && !(scope & ~(MCL_CURRENT | MCL_FUTURE)) ? 0 : -EINVAL;
}

long sv_limit_address_space(struct sv_thread *t, const struct sv_process *p, uint64_t new_at,
                            uint64_t old_at)
{
    rlim_t wanted[2] = {0}, old[2];
    if (new_at)
        PEEK(t, new_at, wanted);
    for (size_t i = 0; i < COUNT(wanted); i++)
        wanted[i] += wanted[i] < ADDRESS_SPACE_BYTES ? sv.reserved_bytes : 0;
    if (syscall(SYS_prlimit64, p->real_pid, RLIMIT_AS, new_at ? wanted : NULL, old) != 0)
        return -errno;
    for (size_t i = 0; i < COUNT(old); i++)
        old[i] -= old[i] - sv.reserved_bytes < ADDRESS_SPACE_BYTES ? sv.reserved_bytes : 0;
    return POKE(t, old_at, old);
}

static long call_rlimit(struct sv_thread *t)
{
    const int resource = (int)t->arg[0];
    const uint64_t limit_at = t->arg[1];
    if (resource != RLIMIT_AS || !limit_at)
        return NATIVE;
    return t->call.number == SYS_setrlimit ? sv_limit_address_space(t, t->process, limit_at, 0)
                                           : sv_limit_address_space(t, t->process, 0, limit_at);
}

const struct sv_syscall sv_memory_calls[] = {
    {SYS(mmap), call_mmap, FREE},
    {SYS(mlockall), call_mlockall, FREE},
    {SYS(getrlimit), call_rlimit, FREE},
    {SYS(setrlimit), call_rlimit, FREE},
    {0},
};
