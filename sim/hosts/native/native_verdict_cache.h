/* SPDX-License-Identifier: Apache-2.0 */
/* A failed run is repeated to confirm it, to write its trace and to summarize it. This keeps a
 * message that took long control runs to find, for all processes of one command. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_NATIVE_VERDICT_CACHE_H
#define MUSTER_SIM_HOSTS_NATIVE_NATIVE_VERDICT_CACHE_H

#include "sim/hosts/native/native_run.h"

/* Call this before the first fork. If it fails, or once the cache is full, nothing is kept. */
void native_verdict_cache_open(void);
/* Both take a run whose supervisor is closed. The text is copied. */
void native_verdict_cache_add(const struct native_run *run, const char *text);
/* The text of a run with the same hash, programs and load, or null. It stays valid. */
const char *native_verdict_cache_find(const struct native_run *run);

#endif
