/* SPDX-License-Identifier: Apache-2.0 */
/* See temporary_file.h. */
#include "tools/muster/temporary_file.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

/* False where there are no such files, or no /proc to name them by, as in a chroot. */
static bool open_in_memory(struct muster_temporary_file *file)
{
    file->on_disk = false;
#ifdef __linux__
    file->descriptor = memfd_create("muster", MFD_CLOEXEC);
    if (file->descriptor < 0)
        return false;
    snprintf(file->path, sizeof file->path, "/proc/self/fd/%d", file->descriptor);
    if (access(file->path, R_OK | W_OK) == 0)
        return true;
    close(file->descriptor);
#endif
    return false;
}

static bool open_on_disk(struct muster_temporary_file *file)
{
    const char *folder = getenv("TMPDIR");
    snprintf(file->path, sizeof file->path, "%s/muster-XXXXXX",
             folder && folder[0] ? folder : "/tmp");
    file->on_disk = true;
    file->descriptor = mkstemp(file->path);
    if (file->descriptor < 0)
        return false;
    fcntl(file->descriptor, F_SETFD, FD_CLOEXEC);
    return true;
}

bool muster_temporary_file_open(struct muster_temporary_file *file)
{
    return open_in_memory(file) || open_on_disk(file);
}

void muster_temporary_file_close(struct muster_temporary_file *file)
{
    if (file->on_disk)
        unlink(file->path);
    close(file->descriptor);
}

int muster_temporary_file_unnamed(void)
{
    struct muster_temporary_file file;
    if (!muster_temporary_file_open(&file))
        return -1;
    if (file.on_disk)
        unlink(file.path);
    return file.descriptor;
}
