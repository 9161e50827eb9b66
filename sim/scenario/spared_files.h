/* SPDX-License-Identifier: Apache-2.0 */
/* An option of an experiment on a scenario of programs: some files come through each power failure
 * as if they had been synced, and all others get exactly the damage that they would have had.
 *
 * A disk may be unable to end up like that, so no scenario file can ask for it, and no finding
 * depends on it. */
#ifndef MUSTER_SIM_SCENARIO_SPARED_FILES_H
#define MUSTER_SIM_SCENARIO_SPARED_FILES_H

#include "sim/scenario.h"

#include <string.h>

struct muster_spared_files {
    struct muster_node_file {
        uint32_t node;
        const char *name; /* as in the event `disk.damaged`; a directory stands for its files */
    } *listed;
    uint32_t count;
    bool spares_listed; /* false: it spares all other files */
    muster_time after;  /* all files survive later power failures; 0: there is no such time */
    enum muster_spared_part {
        MUSTER_SPARE_NO_PART,
        MUSTER_SPARE_CONTENTS, /* of all files, as if each write had been synced … */
        MUSTER_SPARE_NAMES,    /* … or each directory after a change */
    } part;
};

static inline bool muster_file_is_spared(const struct muster_spared_files *x, uint32_t node,
                                         const char *file, muster_time now)
{
    bool is_listed = false;
    for (const struct muster_node_file *one = x->listed; one < x->listed + x->count; one++) {
        const size_t size = strlen(one->name);
        is_listed |= one->node == node && strncmp(one->name, file, size) == 0 &&
                     (file[size] == 0 || file[size] == '/');
    }
    return (x->after > 0 && now > x->after) || is_listed == x->spares_listed;
}

#endif
