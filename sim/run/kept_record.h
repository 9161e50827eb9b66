/* SPDX-License-Identifier: Apache-2.0 */
/* A record's data and labels, such as `call` and `stack`, are valid only while a sink is shown the
 * record. Whoever keeps a record, or passes it to another process, must copy or drop them. */
#ifndef MUSTER_SIM_RUN_KEPT_RECORD_H
#define MUSTER_SIM_RUN_KEPT_RECORD_H

#include "config/yaml/memory.h"
#include "trace/record.h"

/* Returns a record whose data and labels belong to `m`. */
struct muster_record muster_record_keep(struct muster_memory *m, const struct muster_record *r);

/* Sets every label to null, without reading it. The data stays. */
void muster_record_drop_labels(struct muster_record *r);

#endif
