/* SPDX-License-Identifier: Apache-2.0 */
/* The keys `root` and `mounts` of a program's config. Paths on the host are relative to the
 * program's working directory, so they stay valid wherever a finding is stored. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_MOUNTS_H
#define MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_MOUNTS_H

#include "config/document.h"
#include "config/yaml/memory.h"
#include "core/base/field.h"

/* The strings live as long as the scenario. */
struct muster_service_root {
    const char *lower; /* the directory that the node gets a private view of; null: shared */
    struct muster_service_mount {
        const char *path;
        const char *host, *volume; /* with both, the volume starts as a copy */
        bool is_writable, is_collected, is_tmpfs, is_shared, is_read_only;
        uint32_t uid, gid; /* of the files from the host, or of a tmpfs */
        int mode;          /* of a tmpfs; -1: not given */
        uint32_t size_kib; /* likewise; 0: unlimited */
    } *mount;
    uint32_t mount_count;
};

extern const struct muster_field muster_service_mount_fields[];

/* The octal `mode` of a mount or file; -1 if it is missing or invalid. `d` may be null. */
int muster_service_mode_of(const struct muster_doc *mapping, struct muster_diagnostics *d);

/* Read both keys from a config or group. */
void muster_service_root_load(struct muster_service_root *root, const struct muster_doc *mapping,
                              struct muster_memory *m, struct muster_diagnostics *d);

#endif
