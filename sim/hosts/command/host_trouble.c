/* SPDX-License-Identifier: Apache-2.0 */
/* See host_trouble.h. */
#include "sim/hosts/command/host_trouble.h"

#include "sim/world/world_inside.h"

#include <sys/statvfs.h>
#include <unistd.h>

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

void host_trouble_check(struct muster_world *w, const char *directory, const char *error)
{
    if (!error && is_full(directory))
        error = "the host's temporary directory is full; free some space in $TMPDIR or /tmp";
    if (!error)
        return;
    w->failed = false;
    w->verdict.evidence = (struct muster_evidence){0};
    world_fail(w, MUSTER_CAUSE_MACHINE, "machine", error, (struct muster_mark){0});
}
