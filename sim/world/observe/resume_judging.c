/* SPDX-License-Identifier: Apache-2.0 */
/* Returns to a property between two records: see resume_judging.h. */
#include "sim/world/observe/resume_judging.h"

#include "sim/world/world_inside.h"

void world_resume_judging(struct muster_world *w, const struct muster_property *p)
{
    w->judging = 0;
    while (w->judging < w->use_count && w->use[w->judging].property != p)
        w->judging++;
    assert(w->judging < w->use_count);
}
