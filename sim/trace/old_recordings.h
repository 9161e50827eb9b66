/* SPDX-License-Identifier: Apache-2.0 */
/* Migrates the recordings of sole voters up to release 0.9.0, whose default authority was Redis. */
#ifndef MUSTER_SIM_TRACE_OLD_RECORDINGS_H
#define MUSTER_SIM_TRACE_OLD_RECORDINGS_H

#include "sim/trace/trace.h"

/* State `authority: store` in the scenario of such a recording, unless its config has that key or
 * no use for it. Call it once the header is read. Other traces stay as they are. */
void muster_trace_migrate_recording(struct muster_trace *t);

#endif
