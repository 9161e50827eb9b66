/* SPDX-License-Identifier: Apache-2.0 */
/* The periods of cron jobs that have been given to a claim (work/work_claim.h). Leaders pass them
 * on in the ledger (R16), so they do not depend on the store.
 *
 * The id of a claim is JOB:SECONDS:NUMBER, with both numbers in hexadecimal. Any other id is a job
 * with a single period. An entry is needed until no call of its period can arrive any more: for the
 * length of the period and MUSTER_PERIODS_MARGIN. That is elapsed time, so a caller with a wrong
 * clock cannot block a job for longer. The newest period of a job stays until its place is needed.
 *
 * Forgetting an entry that is still needed can refuse a claim, but never grants one:
 *   - An entry that makes way for others closes all earlier periods of its job.
 *   - In a full table, jobs of the most frequent length make way for those of other lengths. They
 *     are merged into one entry, which closes its period and earlier ones for each job of that
 *     length without an entry. Such a job can get no entry up to that period, so a job that has one
 *     was not merged. Entries of unknown length are merged into one that closes every length.
 *   - If the ledger is damaged or has no room even then, any period that may have begun by then
 *     counts as forgotten.
 *
 * In the ledger the table is two entries. Their numbers have a fixed width, in digits of 6 bits:
 *
 *   @once:<seconds of doubt: 4>{<job: 8><period: 6><holder: 8><seconds left: 4><closes: 1>} 0
 *   @jobs:<seconds of doubt: 4>{<length: 4>}{<size: 1><name>} 0
 *
 * The second has the names that fit (node/job_names.h keeps all). Release 0.10.0 knows only the
 * first, and no merged entries, so beside one of those the first doubt is total, and the second one
 * counts.
 *
 * Arguments named `now` are lease clock. */
#ifndef MUSTER_CORE_RECOVERY_CLAIMED_PERIODS_H
#define MUSTER_CORE_RECOVERY_CLAIMED_PERIODS_H

#include "core/base/text.h"
#include "core/config.h"

#define MUSTER_PERIODS_MAX      100
#define MUSTER_PERIODS_MARGIN   (600 * MUSTER_SECOND) /* the longest wait, and clock differences */
#define MUSTER_PERIODS_TEXT_MIN 27 /* bytes that the text needs without any entry */

struct muster_claimed_period {
    uint64_t job;      /* hash of its name and the length of its period; merged: that length */
    uint64_t period;   /* 1 + its number; 0: the id has none */
    uint64_t holder;   /* part of the claim's intent; 0: the period was released */
    muster_time until; /* the entry is needed until then */
    uint64_t version;  /* of this leader's ledger that has it; 0: none, as it was inherited */
    bool closes;       /* earlier periods of the job without an entry may have run */
    uint64_t length;   /* of its period, in seconds; 0: the id has none, or it is unknown */
    char name[MUSTER_NAME_MAX + 1]; /* only for people; empty: unknown */
};

/* How many jobs were merged into this entry; 0: it is one job's, whose holder is odd or 0. */
static inline uint64_t muster_period_merged_jobs(const struct muster_claimed_period *e)
{
    return e->holder % 2 == 0 ? e->holder / 2 : 0;
}

/* Empty when zeroed. */
struct muster_claimed_periods {
    bool news;               /* the ledger must be written again */
    muster_time doubt_until; /* entries were forgotten, and the longest would be needed till then */
    bool was_written; /* so an empty table is written too, and replaces an older one */
    uint64_t removal; /* the version of this leader's ledger that has its last removal */
    uint32_t count;
    struct muster_claimed_period at[MUSTER_PERIODS_MAX];
};

/* The entry that a claim asks for. seconds: its least lifetime, if the id has no longer period. */
struct muster_claimed_period muster_period_of(const char *id, uint64_t intent, uint64_t seconds,
                                              muster_time now);

enum muster_period_answer {
    MUSTER_PERIOD_RESERVED, /* it has become this claim's, or was already */
    MUSTER_PERIOD_TAKEN,    /* another claim has it */
    MUSTER_PERIOD_CLOSED,   /* a later period of the job has closed it */
    MUSTER_PERIOD_FORGOTTEN,
    MUSTER_PERIOD_NO_ROOM,
};

/* Give the period to the claim if it is free. That counts only once it is stored. */
enum muster_period_answer muster_periods_reserve(struct muster_claimed_periods *p, muster_time now,
                                                 const struct muster_claimed_period *claim);
/* Whether the period is reserved for this claim. */
bool muster_periods_has(const struct muster_claimed_periods *p,
                        const struct muster_claimed_period *claim);
/* Free the period if this claim has it. The claim must never start its job, and never have. */
void muster_periods_release(struct muster_claimed_periods *p,
                            const struct muster_claimed_period *claim);
/* Whether every later leader will know the period as it is now. If it was inherited, this makes a
 * new version due. stored: the newest stored version of this leader's ledger. */
bool muster_periods_settle(struct muster_claimed_periods *p,
                           const struct muster_claimed_period *claim, uint64_t stored);

/* The merged entry that closes the claim's period; null: there is none. */
const struct muster_claimed_period *muster_periods_merged_into(
    const struct muster_claimed_periods *p, const struct muster_claimed_period *claim);
/* Give this name to the entries that have none, if their hash shows that it is theirs. */
void muster_periods_name(struct muster_claimed_periods *p, struct muster_bytes name);

/* Remove all entries of a job, which may then run again. Returns how many it had. */
uint32_t muster_periods_remove(struct muster_claimed_periods *p, uint64_t job);
/* Whether entry i is its job's newest, and still needed. The others make way without harm. */
bool muster_periods_takes_place(const struct muster_claimed_periods *p, uint32_t i,
                                muster_time now);

/* False: the ledger needs no words for it. */
bool muster_periods_are_kept(const struct muster_claimed_periods *p, muster_time now);
/* Append the ledger's two entries, with as many periods as fit into `room` further bytes. Names
 * leave `spared` of those free. Returns how many it has used. */
size_t muster_periods_write(const struct muster_claimed_periods *p, muster_time now, size_t room,
                            size_t spared, struct muster_text *t);
/* That text was handed to the coordinator as this version. */
void muster_periods_entrusted(struct muster_claimed_periods *p, uint64_t version);
/* Continue from a ledger that was read `passed` ago. If it has no table, the own one stays. */
void muster_periods_inherit(struct muster_claimed_periods *p, muster_time now,
                            struct muster_bytes ledger, muster_dur passed, bool is_damaged);

#endif
