/* SPDX-License-Identifier: Apache-2.0 */
/* The top of a script, all that it does before it first waits, run by itself: there it declares its
 * events, its counters and its properties. */
#ifndef MUSTER_SIM_SCRIPT_SCRIPT_TOP_H
#define MUSTER_SIM_SCRIPT_SCRIPT_TOP_H

#include "sim/hosts/lua/machine.h"

/* Registry: what was declared. EVENTS and COUNTERS are lists of names, PROPERTIES too, and has each
 * one's function under its name. KINDS has the declaring function, such as "always", for each. */
#define SCRIPT_EVENTS     "events"
#define SCRIPT_COUNTERS   "counters"
#define SCRIPT_PROPERTIES "properties"
#define SCRIPT_FILTERS    "filters of %s" /* a list for each property that has any */
#define SCRIPT_KINDS      "kinds"
#define SCRIPT_OF_MODULE " of a module" /* follows the kind of a property that one declares */

/* Open a machine in which the script can run so far and no further, as the part of `place`. False:
 * m->error says why. */
bool script_top_open(struct script_machine *m, const struct muster_script_config *config,
                     const struct muster_place *place, void *memory);
/* Run it. False: m->error says why. */
bool script_top_run(struct script_machine *m);

#endif
