/* SPDX-License-Identifier: Apache-2.0 */
/* The key `stretch`: time that is inserted into a run of programs, so that a fault can outlast
 * their timers. The times of a loaded scenario include it. In its document, `duration` and the
 * `until` of `workload` and `fuzz` do not. */
#ifndef MUSTER_SIM_STRETCH_H
#define MUSTER_SIM_STRETCH_H

#include "config/document.h"
#include "core/base/field.h"
#include "sim/scenario.h"

struct muster_stretch {
    muster_time at;
    muster_dur by; /* 0: the run is not stretched */
};

extern const struct muster_field muster_stretch_fields[];

/* That of a scenario's document; zero if it has none. */
struct muster_stretch muster_stretch_of(const struct muster_doc *root);
/* Where a time of the unstretched run ends up, and the reverse. */
muster_time muster_stretch_apply(struct muster_stretch x, muster_time time);
muster_time muster_stretch_undo(struct muster_stretch x, muster_time time);
/* The pause from `now` to the next request or restart: at least `usual`. A stretch has a few dozen
 * of them, however long it is. */
muster_dur muster_stretch_pause(struct muster_stretch x, muster_time now, muster_dur usual);

/* For the loader: check the key, and move the ends of the run and of the faults. */
struct loader;
void load_stretch(struct loader *l, const struct muster_doc *root);

#endif
