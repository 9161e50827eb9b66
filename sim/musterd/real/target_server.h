/* SPDX-License-Identifier: Apache-2.0 */
/* The scenario's targets for real daemons. An action is a real command behind the real
 * muster-fence. That command (target_client.c) tells the run that it has begun, and is told when to
 * end, and how. */
#ifndef MUSTER_REAL_TARGET_SERVER_H
#define MUSTER_REAL_TARGET_SERVER_H

#include "sim/hosts/real/real_run.h"

struct targets;

/* May give up the run. */
struct targets *targets_open(struct real_run *run);
/* A daemon has handed an action to its executor, or has cancelled one. r: has its number. */
void targets_on_effect(struct targets *t, const struct muster_record *r);
/* A daemon is about to get the result of an action. Tells the world what the fence has done. */
void targets_on_result(struct targets *t, const struct muster_record *r);
/* End the actions whose time is over. Returns when the next one's is. */
muster_time targets_tend(struct targets *t);
/* Listen on a socket of that name in the run's folder. May give up the run. */
struct watch *listen_for_commands(struct real_run *run, const char *name,
                                  void (*ready)(void *cookie), void *cookie);

#endif
