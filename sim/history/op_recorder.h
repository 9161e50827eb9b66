/* SPDX-License-Identifier: Apache-2.0 */
/* Records the client operations of a run, for any host (docs/reference/histories.md).
 *
 * A workload hands an operation to a client node as a MUSTER_IN_COMMAND with the verb
 * MUSTER_VERB_OPERATION. Its tag is the id, and its data is one line of JSON without the newline:
 *     {"id":7,"f":"cas","key":"k1","value":[3,8]}
 * The invocation has been recorded by then. The node reports the outcome with the same id:
 *     {"id":7,"type":"ok"}   {"id":8,"type":"ok","value":3}   {"id":9,"type":"fail","error":"…"}
 * A node that chooses its own operations reports both ends, without an id. An optional "process"
 * tells its concurrent clients apart:
 *     {"type":"invoke","f":"read","process":2}   {"type":"ok","value":3,"process":2}
 * A timeout or the end of the node completes an operation as `info`; a later report is ignored.
 *
 * The trace gets op_invoke, then at most one of op_ok, op_fail and op_info. `op` is the id, from 1.
 * `client` numbers sequential clients from 0. The data is JSON with "f", "value" and, where they
 * apply, "key", "final" and "error". Just before a history property fails, op_conflict names each
 * operation involved; `culprit` is 1 for the one whose result is impossible. */
#ifndef MUSTER_SIM_HISTORY_OP_RECORDER_H
#define MUSTER_SIM_HISTORY_OP_RECORDER_H

#include "sim/world.h"

/* Whether a line of a program's output is meant as a report: the scenario has a workload, and the
 * line is a JSON object whose "type" is invoke, ok, fail or info, or a damaged one. */
bool muster_history_is_report(const struct muster_world *w, uint32_t process, const char *line);

/* Record a node's report. An invalid one fails the run with a message that quotes it.
 * cause: the number of the record that carried the line, or 0. */
void muster_history_report(struct muster_world *w, uint32_t process, struct muster_bytes line,
                           uint64_t cause);

/* The operations so far, valid until the next one is invoked. The workload must have a model. */
const struct muster_op_history *muster_history_of(const struct muster_world *w);

/* ---- for the world, if its scenario has a workload ---- */

/* False if the arena is full. */
bool muster_history_create(struct muster_world *w);
/* A process has crashed or stopped. */
void muster_history_orphan(struct muster_world *w, uint32_t process);
/* If the record is the event `workload.when`, its node's idle clients send their next operation. */
void muster_history_on_record(struct muster_world *w, const struct muster_record *r);
/* ": " and the reason why a history property was not exercised; "" for any other property. */
const char *muster_history_unexercised(const struct muster_world *w,
                                       const struct muster_property *p);
/* Whether a check is running, which has its own budget and is no hang. Safe in a signal handler. */
bool muster_history_is_checking(const struct muster_world *w);
/* Add the history and the generator's state to a state hash. */
void muster_history_digest(const struct muster_world *w, struct muster_digest *d);

#endif
