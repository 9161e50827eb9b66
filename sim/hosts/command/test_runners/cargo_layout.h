/* SPDX-License-Identifier: Apache-2.0 */
/* Where Cargo puts test binaries. It keeps those with earlier hashes. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_TEST_RUNNERS_CARGO_LAYOUT_H
#define MUSTER_SIM_HOSTS_COMMAND_TEST_RUNNERS_CARGO_LAYOUT_H

#include <fnmatch.h>

#define CARGO_HASH "????????????????" /* a pattern */

enum cargo_layout {
    CARGO_NONE,   /* the path is not that of a test binary of Cargo's */
    CARGO_SHARED, /* deps/TARGET-HASH */
    CARGO_APART   /* build/PACKAGE/HASH/out/TARGET-HASH, as in Cargo 1.100 */
};

static inline enum cargo_layout cargo_layout_of(const char *path)
{
    if (fnmatch("*/" CARGO_HASH "/out/*-" CARGO_HASH, path, 0) == 0)
        return CARGO_APART;
    return fnmatch("*/deps/*-" CARGO_HASH, path, 0) == 0 ? CARGO_SHARED : CARGO_NONE;
}

#endif
