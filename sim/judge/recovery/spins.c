/* SPDX-License-Identifier: Apache-2.0 */
/* See spins.h. */
#include "sim/judge/recovery/spins.h"

#include "sim/shortcuts.h"
#include "sim/world/scenario_hash.h"
#include "sim/world/world_inside.h"

bool spin_is_known(struct muster_world *w, const char *group, uint64_t point)
{
    struct spin_memory *spin = &w->spin;
    if (!spin->is_known)
        return false;
    spin->run_key = muster_hash_mix(w->hash, "spin", point);
    spin->presumed_key = muster_hash_mix(w->hash, "presumed spin", point);
    spin->group_key = muster_hash_mix(0, group, 0);
    if (spin->is_known(spin->run_key))
        return true;
    const bool presumes =
        (w->shortcuts & MUSTER_PRESUMED_SPINS && spin->is_known(spin->group_key)) ||
        (spin->is_repeat && spin->is_known(spin->presumed_key));
    w->shortcuts_taken |= presumes ? MUSTER_PRESUMED_SPINS : 0;
    return presumes;
}
