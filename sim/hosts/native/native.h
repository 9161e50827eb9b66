/* SPDX-License-Identifier: Apache-2.0 */
/* The host of unmodified programs in virtual time: `process: command` with `time: virtual`. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NATIVE_H
#define MUSTER_SIM_HOSTS_NATIVE_NATIVE_H

/* Make the host available. Call it once, before any scenario is loaded. */
void muster_native_register(void);

extern const struct muster_coverage_source muster_native_coverage; /* only with the supervisor */

#endif
