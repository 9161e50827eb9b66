/* SPDX-License-Identifier: Apache-2.0 */
/* ioctl on the files that the kernel serves. Many requests change a file, or its whole file system,
 * through a descriptor that is open only for reading. So only known ones reach the kernel. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <linux/fiemap.h>
#include <linux/fs.h>

static long set_flags(struct sv_thread *t)
{
    int flags;
    PEEK(t, t->arg[2], flags);
    if (flags & (FS_IMMUTABLE_FL | FS_APPEND_FL | FS_JOURNAL_DATA_FL)) /* only the real root may */
        return sv_refuse_probe(t, "a privileged file attribute", EPERM);
    sv_prepare_descriptor(t, (int)t->arg[0]);
    return sv_after_change(t, NATIVE, 0);
}

long sv_file_ioctl(struct sv_thread *t)
{
    const unsigned request = t->arg[1];
    t->call.is_free = true;
    if (sv_is_generic_ioctl(request) || !sv_is_open(t, (int)t->arg[0]))
        return NATIVE;
    switch (request) {
    case FIGETBSZ:
    case FS_IOC_FIEMAP:
    case FS_IOC_FSGETXATTR:
    case FS_IOC_GETFLAGS:
    case FS_IOC_GETVERSION:
        return NATIVE;
    case FS_IOC_SETFLAGS:
        return set_flags(t);
    case FICLONE: /* as on ext4; every `cp` tries it */
    case FICLONERANGE:
    case FIDEDUPERANGE:
        return -EOPNOTSUPP;
    default:
        return sv_refuse_probe(t, sv_format("request %#x", request), ENOTTY);
    }
}
