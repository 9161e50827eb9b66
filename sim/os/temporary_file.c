/* SPDX-License-Identifier: Apache-2.0 */
/* See temporary_file.h. */
#include "sim/os/temporary_file.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

static const char *temporary_folder(void)
{
    const char *folder = getenv("TMPDIR");
    return folder && folder[0] ? folder : "/tmp";
}

/* A file that never has a name in a folder, so it is gone however the program ends. False where
 * there are no such files, or no /proc to name them by, as in a chroot. */
static bool open_unnamed(struct muster_temporary_file *file, bool is_on_disk)
{
    file->has_name = false;
#ifdef __linux__
    file->descriptor = is_on_disk ? open(temporary_folder(), O_TMPFILE | O_RDWR | O_CLOEXEC, 0600)
                                  : memfd_create("muster", MFD_CLOEXEC);
    if (file->descriptor < 0)
        return false;
    snprintf(file->path, sizeof file->path, "/proc/self/fd/%d", file->descriptor);
    if (access(file->path, R_OK | W_OK) == 0)
        return true;
    close(file->descriptor);
#else
    (void)is_on_disk;
#endif
    return false;
}

static bool open_on_disk(struct muster_temporary_file *file)
{
    snprintf(file->path, sizeof file->path, "%s/muster-XXXXXX", temporary_folder());
    file->has_name = true;
    file->descriptor = mkstemp(file->path);
    if (file->descriptor < 0)
        return false;
    fcntl(file->descriptor, F_SETFD, FD_CLOEXEC);
    return true;
}

bool muster_temporary_file_open(struct muster_temporary_file *file)
{
    return open_unnamed(file, false) || open_on_disk(file);
}

/* Where /proc can name the file, it needs no name in its folder, and is gone however the program
 * ends. */
static void drop_name(struct muster_temporary_file *file)
{
    char path[32];
    snprintf(path, sizeof path, "/proc/self/fd/%d", file->descriptor);
    if (access(path, R_OK | W_OK) != 0)
        return;
    unlink(file->path);
    snprintf(file->path, sizeof file->path, "%s", path);
    file->has_name = false;
}

bool muster_temporary_file_open_large(struct muster_temporary_file *file)
{
    if (open_unnamed(file, true))
        return true;
    if (!open_on_disk(file))
        return open_unnamed(file, false);
    drop_name(file);
    return true;
}

void muster_temporary_file_close(struct muster_temporary_file *file)
{
    if (file->has_name)
        unlink(file->path);
    close(file->descriptor);
}

static int take_descriptor(const struct muster_temporary_file *file)
{
    if (file->has_name)
        unlink(file->path);
    return file->descriptor;
}

int muster_temporary_file_unnamed(void)
{
    struct muster_temporary_file file;
    return muster_temporary_file_open(&file) ? take_descriptor(&file) : -1;
}

int muster_temporary_file_large_unnamed(void)
{
    struct muster_temporary_file file;
    return muster_temporary_file_open_large(&file) ? take_descriptor(&file) : -1;
}
