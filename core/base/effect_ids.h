/* SPDX-License-Identifier: Apache-2.0 */
/* The numbers in effects that executors, targets and disks interpret. */
#ifndef MUSTER_CORE_BASE_EFFECT_IDS_H
#define MUSTER_CORE_BASE_EFFECT_IDS_H

#include "core/port.h"

#define MUSTER_HISTORY_FILE 1 /* the one file on disk that can be trimmed */
#define MUSTER_RUNS_MAX     8 /* intents under way, with those being verified */

/* The tags of seals are in [2^52, 3 * 2^51): above the intents of orchestrators (history.h) and
 * below those of work (work_record.h). */
#define MUSTER_SEAL_TAG      (UINT64_C(1) << 52)
#define MUSTER_SEAL_TAG_MASK ((UINT64_C(1) << 51) - 1)
#define MUSTER_SEAL_PROBE    (UINT64_C(1) << 50) /* set in the tags of probes */

/* True for the tag of a seal or a probe. */
static inline bool muster_seal_owns(uint64_t tag)
{
    return tag >= MUSTER_SEAL_TAG && tag <= (MUSTER_SEAL_TAG | MUSTER_SEAL_TAG_MASK);
}
/* True for the tag of a probe. */
static inline bool muster_seal_is_probe(uint64_t tag)
{
    return muster_seal_owns(tag) && (tag & MUSTER_SEAL_PROBE) != 0;
}

/* Intents of work items lie in [3 * 2^51, 2^53). Those of the orchestrators, and tags of seals
 * (node/seal.h), are smaller: targets, executors and the node tell them apart by that. */
#define MUSTER_WORK_INTENTS      (UINT64_C(3) << 51)
#define MUSTER_WORK_INTENTS_MASK ((UINT64_C(1) << 51) - 1)

static inline bool muster_work_is_intent(uint64_t intent)
{
    return intent >= MUSTER_WORK_INTENTS && intent <= MUSTER_INTEGER_MAX;
}

/* When the executor cancels an ACTION unless it is extended. MUSTER_NEVER: it needs no lease, as a
 * local action, a seal or a work item. */
static inline muster_time muster_action_lease_end(const struct muster_effect *e)
{
    const bool is_leased =
        e->action.epoch != 0 && e->action.attempt != 0 && !muster_work_is_intent(e->tag);
    return is_leased ? e->action.not_after : MUSTER_NEVER;
}

/* True if an EXTEND is for this action. */
static inline bool muster_extension_covers(const struct muster_effect *e, uint64_t intent,
                                           uint64_t epoch)
{
    return e->extend.epoch == epoch && (e->tag == 0 || e->tag == intent);
}

static inline void muster_put_extension(struct muster_effects *out, uint64_t intent, uint64_t epoch,
                                        muster_time until)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_EXTEND);
    e->tag = intent;
    e->extend.epoch = epoch;
    e->extend.until = until;
}

#endif
