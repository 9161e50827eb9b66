/* SPDX-License-Identifier: Apache-2.0 */
/* The names of cron jobs, for which a full ledger has no room (recovery/claimed_periods.h).
 *
 * The leader keeps them in the store's key `jobs`, separated by blanks, and a new leader that has
 * inherited entries without a name reads that key. Only people need the names, and each is checked
 * against its entry's hash, so no decision depends on what the store loses or restores. */
#ifndef MUSTER_CORE_NODE_JOB_NAMES_H
#define MUSTER_CORE_NODE_JOB_NAMES_H

#include "core/port.h"
#include "core/recovery/claimed_periods.h"

/* Empty when zeroed. */
struct muster_job_names {
    uint64_t requests; /* so far */
    uint64_t tag;      /* of the request in flight; 0: none */
    uint64_t epoch;    /* in which the key was read, or was not needed */
    uint64_t asked_in; /* the epoch of the read in flight; 0: it is a write */
    uint64_t version;  /* of the stored ledger when the names were last written */
    muster_time again_at; /* no request before then, because the last one has failed */
};

/* This member leads in `epoch`, and that `version` of its ledger is stored. Sends at most one
 * request. */
void muster_job_names_advance(struct muster_job_names *x, const struct muster_config *cfg,
                              const struct muster_claimed_periods *p, muster_time now,
                              uint64_t epoch, uint64_t version, struct muster_effects *out);
/* Take the reply with x->tag, and name the entries of *p. */
void muster_job_names_reply(struct muster_job_names *x, const struct muster_config *cfg,
                            struct muster_claimed_periods *p, const struct muster_input *in);

#endif
