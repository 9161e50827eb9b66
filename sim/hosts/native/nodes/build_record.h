/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers the contents of the sources from which a test binary was built, in
 * $XDG_CACHE_HOME/muster/builds. A binary has one file there, which a rebuild replaces. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NODES_BUILD_RECORD_H
#define MUSTER_SIM_HOSTS_NATIVE_NODES_BUILD_RECORD_H

#include "config/yaml/memory.h"
#include "sim/redis/server/resp.h"

struct build_record {
    struct muster_memory *memory;
    const char *path;          /* null: there is no cache */
    struct muster_buffer text; /* the binary's hash; then those of a source's path and contents */
    bool has_grown;
};

enum source_state { SOURCE_UNKNOWN, SOURCE_SAME, SOURCE_CHANGED };

/* The record is empty unless the binary is unchanged. *m must outlive it. */
struct build_record build_record_open(const char *binary, struct muster_memory *m);
/* Record that the binary matches the present contents of a file. It may match several versions,
 * such as those that differ in a comment. */
void build_record_add(struct build_record *r, const char *source);
enum source_state build_record_compare(const struct build_record *r, const char *source);
/* Save and free it. If saving fails, its sources stay unknown. */
void build_record_close(struct build_record *r);

#endif
