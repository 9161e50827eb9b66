/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the switch when `muster` begins a run. Linked with --wrap=muster_world_create. */
#include "sim/world.h"
#include "tests/mutate/mutation/switch.h"

__typeof__(muster_world_create) create_world __asm__("__real_muster_world_create");
__typeof__(muster_world_create) report_and_create_world __asm__("__wrap_muster_world_create");

struct muster_world *report_and_create_world(struct muster_arena *a,
                                             const struct muster_scenario *s, uint64_t seed)
{
    mutate_begin_run(seed);
    return create_world(a, s, seed);
}
