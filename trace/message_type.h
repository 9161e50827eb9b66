/* SPDX-License-Identifier: Apache-2.0 */
/* The type of a message between nodes, for labels and coverage. */
#ifndef MUSTER_TRACE_MESSAGE_TYPE_H
#define MUSTER_TRACE_MESSAGE_TYPE_H

#include "trace/record.h"

#define MUSTER_MESSAGE_TYPE_MAX 40 /* bytes; a longer word in the data is not a type */

/* The type of an `out.send` or `in.message` record. It is the first of these that exists:
 *
 * - the entry of `names` (a process's message_names; may be null), unless that is "message";
 * - the least nested string field `type` or `kind` of a JSON object or Lua table;
 * - the first word of a text or list, if it consists of letters, '_' and '-'.
 *
 * Otherwise it is empty. The result points into `names` or the record's data. */
struct muster_bytes muster_message_type(const struct muster_record *r, const char *const *names);

#endif
