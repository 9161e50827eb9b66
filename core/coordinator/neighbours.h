/* SPDX-License-Identifier: Apache-2.0 */
/* Finds another cluster that uses the same Redis by mistake.
 *
 * Two clusters with the same name and database would share their leader record. They differ in
 * their voters. When a member that is not configured here publishes its state or leads, this member
 * reads its settings. If the two clusters have no voter in common, a member that is joining refuses
 * to start, and a member that has joined goes on and names the stranger in the log. During a
 * rolling restart that adds or removes members, the lists differ but still have voters in common.
 * Common names prove nothing, though, if this member lacks the stranger's identity and its config
 * states no change of voters.
 *
 * All databases of a Redis share its channels. So each message names its database (0 if it does
 * not), and a question about a twin counts only in the same database. A configured member that
 * speaks from another database and has no live record in this one is reported: its `database`
 * setting is wrong. */
#ifndef MUSTER_CORE_COORDINATOR_NEIGHBOURS_H
#define MUSTER_CORE_COORDINATOR_NEIGHBOURS_H

#include "core/coordinator/redis_state.h"

/* Append " database=N" to a message, unless the database is 0. */
void neighbours_add_database(const struct muster_redis_coordinator *c, struct muster_text *t);
/* True if a message comes from this member's database. */
bool neighbours_has_our_database(const struct muster_redis_coordinator *c,
                                 struct muster_bytes message);

/* A member has published its state on the channel: "S <id> …". False: it is known to be of
 * this cluster, so nothing has changed. */
bool neighbours_on_state(struct muster_redis_coordinator *c, struct muster_bytes message,
                         struct muster_effects *out);
/* A member has become the leader. */
void neighbours_on_new_leader(struct muster_redis_coordinator *c, const char *name);
/* True if these settings are of a cluster whose identity this member lacks, and which has a voter
 * that its config does not account for. */
bool neighbours_have_other_voters(const struct muster_redis_coordinator *c,
                                  struct muster_bytes settings);
/* The stranger's settings were read; an empty span: it has none. True: it belongs to another
 * cluster, and this member must refuse to start. */
bool neighbours_on_settings(struct muster_redis_coordinator *c, struct muster_bytes text,
                            struct muster_effects *out);

#endif
