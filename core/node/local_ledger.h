/* SPDX-License-Identifier: Apache-2.0 */
/* The local ledger: what a member must know of its own local actions after a restart, such as
 * cooldowns and limits.
 *
 * It is a text of the orchestrator (recovery/orchestrator.h) in a file of the member's own disk
 * (core/base/durable.h), with a stamp: the time while the member was down counts. No action waits
 * until it is written, because local actions go on with a full disk. After a start no action runs
 * before the file was read, or the disk has failed or was silent for a while. A damaged file is
 * noted, and counts as if no local action had run. */
#ifndef MUSTER_CORE_NODE_LOCAL_LEDGER_H
#define MUSTER_CORE_NODE_LOCAL_LEDGER_H

#include "core/base/durable.h"
#include "core/recovery/orchestrator.h"

#define MUSTER_LOCAL_LEDGER_FILE  6 /* number of the file; lease/voter_state.h has the others */
#define MUSTER_LOCAL_LEDGER_PLACE 4096
#define MUSTER_LOCAL_LEDGER_MAX                                                                    \
    (MUSTER_LOCAL_LEDGER_PLACE - MUSTER_DURABLE_HEAD - MUSTER_DURABLE_STAMP) /* bytes of the text */

struct muster_local_ledger {
    struct muster_durable file;
    uint64_t boot;             /* of this machine (muster_durable_boot); 0: keeps no ledger */
    muster_time awaited_until; /* no action runs before, unless the file was read */
    uint64_t written, writing; /* versions of the text */
};

/* again: the pause after a failure. */
void muster_local_ledger_init(struct muster_local_ledger *l, muster_dur again);
/* The input START, of a member that keeps a local ledger. wait: how long a silent disk keeps
 * actions from running. */
void muster_local_ledger_start(struct muster_local_ledger *l, const struct muster_input *in,
                               muster_dur wait);
static inline bool muster_local_ledger_is_awaited(const struct muster_local_ledger *l,
                                                  muster_time now)
{
    return now < l->awaited_until;
}

/* version: of the text, as the orchestrator tells it now. */
static inline bool muster_local_ledger_is_saved(const struct muster_local_ledger *l,
                                                uint64_t version)
{
    return l->boot == 0 || l->written == version;
}
static inline muster_time muster_local_ledger_deadline(const struct muster_local_ledger *l,
                                                       uint64_t version)
{
    return l->boot == 0 ? MUSTER_NEVER : muster_durable_deadline(&l->file, l->written != version);
}
/* Begin what is due: read the file. True: write this version with muster_local_ledger_write. */
static inline bool muster_local_ledger_advance(struct muster_local_ledger *l, muster_time now,
                                               uint64_t version, struct muster_effects *out)
{
    return l->boot != 0 && muster_durable_advance(&l->file, now, out) && l->written != version;
}
void muster_local_ledger_write(struct muster_local_ledger *l, muster_time now, uint64_t version,
                               struct muster_bytes text, struct muster_effects *out);

/* The content of the file. */
struct muster_local_ledger_found {
    struct muster_bytes text; /* valid during the call; empty: nothing is known */
    muster_dur passed;        /* since it was written, as far as that is known */
    bool is_damaged;
};
/* The input DISK, of an effect of l->file. True: the file was read at the start. */
bool muster_local_ledger_ended(struct muster_local_ledger *l, const struct muster_input *in,
                               struct muster_local_ledger_found *ret_found,
                               struct muster_effects *out);

#endif
