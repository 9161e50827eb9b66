/* SPDX-License-Identifier: Apache-2.0 */
/* `clocks: {date: …}`, the time of day at which a run starts. */
#ifndef MUSTER_SIM_SCENARIO_START_DATE_H
#define MUSTER_SIM_SCENARIO_START_DATE_H

#include "sim/scenario.h"

#define MUSTER_DEFAULT_DATE (UINT64_C(1767225600) * MUSTER_SECOND) /* 2026-01-01 */

/* The key's value in a scenario's document, or null. A mapping there is the clock of a node. */
const struct muster_doc *muster_date_of(const struct muster_doc *root);
/* Unless the date is explicit, write it as "TIMESTAMP or later", so that findings and shrunk
 * scenarios have it: `now`, or one at which the programs' newest certificate is valid. The default
 * stays unwritten. A new date also becomes one of *sources, so that traces have it; if it is one
 * already, that value holds. With sealed sources, no file is read. */
const struct muster_doc *muster_date_pin(const struct muster_doc *root,
                                         struct muster_sources *sources, struct muster_memory *m);
/* Up to 0.10.0, a finding stored the `now` of its scenario, `base`, as an explicit date. */
const struct muster_doc *muster_date_migrate(const struct muster_doc *finding,
                                             const struct muster_doc *base,
                                             struct muster_memory *m);
/* The date of a pinned document, in ns since 1970. The default after an error in *d. */
uint64_t muster_date_load(const struct muster_doc *root, struct muster_diagnostics *d);
/* Whether the scenario gives just a timestamp, as opposed to `now`, an earliest date or nothing. */
bool muster_date_is_explicit(const struct muster_scenario *s);

#endif
