/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes a file as a whole. */
#include "live/os/file_io.h"

#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

int muster_live_file_read(int fd, uint64_t offset, uint8_t *room, size_t size, size_t *ret_size)
{
    size_t used = 0;
    while (used < size) {
        ssize_t n = pread(fd, room + used, size - used, (off_t)(offset + used));
        if (n < 0 && errno == EINTR)
            continue;
        if (n < 0)
            return errno;
        if (n == 0)
            break;
        used += (size_t)n;
    }
    *ret_size = used;
    return 0;
}

int muster_live_file_write(int fd, uint64_t offset, struct muster_bytes data)
{
    while (data.size > 0) {
        ssize_t n = pwrite(fd, data.at, data.size, (off_t)offset);
        if (n < 0 && errno == EINTR)
            continue;
        if (n <= 0)
            return n < 0 ? errno : EIO;
        data.at += n;
        data.size -= (size_t)n;
        offset += (uint64_t)n;
    }
    return 0;
}

void muster_live_file_make_private(const char *path)
{
    struct stat s;
    if (lstat(path, &s) == 0 && S_ISREG(s.st_mode) && (s.st_mode & (S_IRWXG | S_IRWXO)))
        (void)chmod(path, s.st_mode & S_IRWXU);
}
