/* SPDX-License-Identifier: Apache-2.0 */
/* Names the time of a lease that does not fit the others, and one that does. */
#ifndef MUSTER_CONFIG_NODE_TIME_ADVICE_H
#define MUSTER_CONFIG_NODE_TIME_ADVICE_H

#include "config/yaml/fields.h"
#include "core/config.h"

struct muster_time_advice {
    const char *key;         /* of the time to change … */
    muster_dur given, works; /* … from this to that */
};

/* Derive all times that the mapping (null: it is empty) does not give: those that follow from
 * lease_ttl, and those of muster_config_finish. */
void muster_times_derive(struct muster_config *c, const struct muster_doc *mapping);

/* Whether a complaint of muster_config_check with this key is about the order of the lease's times
 * (R6). */
bool muster_time_is_ordered(const char *key);

/* Find the one given time without which the others fit. If there is none, it is lease_ttl. said:
 * the config before muster_times_derive. False: no lease_ttl helps either. */
bool muster_time_advise(const struct muster_config *said, const struct muster_doc *mapping,
                        struct muster_time_advice *ret_advice);

/* Warn of times with which the votes of healthy members do not count. Call it after
 * muster_times_derive. */
void muster_times_warn_of_votes(const struct muster_config *c, const struct muster_doc *mapping,
                                struct muster_diagnostics *d);
/* The same for the further times with which a blast radius takes healthy members for a storm. */
void muster_times_warn_of_storms(const struct muster_config *c, const struct muster_doc *mapping,
                                 struct muster_diagnostics *d);

/* "lease_ttl 30s, renew_every 6s, …": the times of the lease, given or derived. */
void muster_times_tell(const struct muster_config *c, struct muster_text *t);

#endif
