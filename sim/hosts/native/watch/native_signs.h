/* SPDX-License-Identifier: Apache-2.0 */
/* Serves the judge's search for signs of lasting damage (sim/judge/programs/damage_signs.h). The
 * supervisor must be open. `self` is the run. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_SIGNS_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_SIGNS_H

#include "sim/hosts/native/native_run.h"

/* Bring run->census and run->kin up to date. */
void native_signs_take(struct native_run *run);
/* These two are as in struct muster_host. */
bool native_is_flooding(void *self);
bool native_watch_signs(void *self, struct sign_watch *watch);

#endif
