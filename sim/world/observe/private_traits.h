/* SPDX-License-Identifier: Apache-2.0 */
/* Traits of built-in properties, beside enum muster_property_trait. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_PRIVATE_TRAITS_H
#define MUSTER_SIM_WORLD_OBSERVE_PRIVATE_TRAITS_H

/* It checks the user's code, which may be correct only with the scenario's config and targets. */
#define MUSTER_NEEDS_ITS_CONFIG 128
/* Its state begins with a string that says why a run has excused the system, or is empty. Commands
 * print that reason, and searches its count of runs. */
#define MUSTER_GIVES_EXCUSE 256
/* It is not in the built-in list, but holds in any valid cluster, as those do. */
#define MUSTER_HOLDS_IN_ANY_CLUSTER 512
/* It sees no records, and is checked only when another property of the script calls it. */
#define MUSTER_IS_CALLED 1024
/* It holds for any program that starts and then waits. */
#define MUSTER_ONLY_RUNS 2048
/* It judges the commands of `exec` entries. */
#define MUSTER_JUDGES_COMMANDS 4096
/* The scenario's own script declares it, and no module, so some run must exercise it. */
#define MUSTER_IS_STATED 8192

#endif
