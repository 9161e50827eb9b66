/* SPDX-License-Identifier: Apache-2.0 */
/* The two kinds of Redis, and the faults that are the same for both. */
#ifndef MUSTER_REAL_STORES_H
#define MUSTER_REAL_STORES_H

#include "sim/hosts/real/real_run.h"

extern const struct store_kind fake_store;    /* one for each master, in this process */
extern const struct store_kind redis_servers; /* a process for each master and each replica */

/* Whether a redis-server can be made to answer in this mode. */
bool redis_server_can_answer(enum muster_redis_mode mode);

/* Carry out an entry with `store:`. r: the world's record of it, which then tells how many keys the
 * real instance has left. */
void strike_store(struct real_run *run, const struct muster_entry *e, struct muster_record *r);
void end_store_fault(struct real_run *run, const struct muster_entry *e);

#endif
