/* SPDX-License-Identifier: Apache-2.0 */
/* See atomic_file.h. */
#include "sim/runner/atomic_file.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DRAFT_SIZE (PATH_MAX + 1) /* a name that is cut to this is still too long to open */

FILE *muster_atomic_open(const char *path)
{
    char draft[DRAFT_SIZE];
    snprintf(draft, sizeof draft, "%s.tmp", path);
    errno = 0;
    return fopen(draft, "we");
}

bool muster_atomic_commit(FILE *out, const char *path, bool sync)
{
    char draft[DRAFT_SIZE];
    if (!out)
        return false;
    snprintf(draft, sizeof draft, "%s.tmp", path);
    const bool written = fflush(out) == 0 && !ferror(out) && (!sync || fsync(fileno(out)) == 0);
    if (fclose(out) == 0 && written && rename(draft, path) == 0)
        return true;
    const int error = errno ? errno : EIO;
    unlink(draft);
    errno = error;
    return false;
}

void muster_make_parents(const char *path)
{
    char part[DRAFT_SIZE];
    for (const char *slash = strchr(path, '/'); slash; slash = strchr(slash + 1, '/')) {
        snprintf(part, sizeof part, "%.*s", (int)(slash - path), path);
        (void)mkdir(part, 0777);
    }
}

bool muster_atomic_write(const char *path, const char *text)
{
    struct stat status;
    muster_make_parents(path);
    const bool is_special = lstat(path, &status) == 0 && !S_ISREG(status.st_mode);
    FILE *out = is_special ? fopen(path, "we") : muster_atomic_open(path);
    if (!out)
        return false;
    const bool is_written = fputs(text, out) >= 0;
    return is_special ? fclose(out) == 0 && is_written : muster_atomic_commit(out, path, false);
}
