/* SPDX-License-Identifier: Apache-2.0 */
/* A directory of files that muster can make again, such as $XDG_CACHE_HOME/muster/setups. The
 * modification time of a file is roughly that of its last use. */
#ifndef MUSTER_SIM_OS_CACHE_DIRECTORY_H
#define MUSTER_SIM_OS_CACHE_DIRECTORY_H

#include "config/yaml/memory.h"

#include <dirent.h>

#define MUSTER_NO_CACHE "XDG_CACHE_HOME, HOME and TMPDIR name no writable directory"

/* Create the cache with this name, which only the user may write. Without a home it is under
 * $TMPDIR or /tmp. Returns its real path, in *m; null: MUSTER_NO_CACHE. */
const char *muster_cache_directory(const char *name, struct muster_memory *m);
/* Wait to become the only writer, and remove the files that have been unused for a week, or for an
 * hour if they exceed 1 GiB. closedir unlocks. Null, with errno, on an error. */
DIR *muster_cache_lock(const char *directory);
/* Note the use of a file. */
void muster_cache_touch(const char *path);

#endif
