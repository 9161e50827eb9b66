/* SPDX-License-Identifier: Apache-2.0 */
/* The history: which actions were run and how they ended, and which were not run and why. Memory
 * has the newest records of both kinds in a ring; the disk has those of actions that were run.
 *
 * A record with an intent is terminal: the only end of that intent. It is appended to a file as a
 * line of text and synced, and the note HISTORY_DURABLE says when the disk has acknowledged it. One
 * batch of lines is written at a time. A batch that failed is written again by the next
 * muster_history_save, which begins with one line alone. So a line can be in the file twice:
 * readers compare the intents. A line is
 *   intent=N action=NAME subject=NAME result=NAME epoch=N attempts=N began=N ended=N
 *   reason="TEXT" check=HEX
 * with blanks between, times in ns of the member's lease clock, and a 32-bit FNV-1a of everything
 * before " check=". After a failure or a restart the last line may be torn, so the next one begins
 * with a line break. Readers skip lines without a valid check.
 *
 * The file is bounded. Each batch, and every MUSTER_HISTORY_TRIM_EVERY, comes with a TRIM. It drops
 * the oldest lines until at most entries_max valid ones are left, and all lines up to the newest
 * one that is older than the retention. The age of a line is known only if it was written since the
 * machine has booted, because the lease clock begins anew with each boot. Therefore a line may stay
 * for longer than the retention, but it is never dropped sooner. A TRIM that failed is made up for
 * by the next.
 */
#ifndef MUSTER_CORE_RECOVERY_HISTORY_H
#define MUSTER_CORE_RECOVERY_HISTORY_H

#include "core/base/effect_ids.h"
#include "core/base/text.h"
#include "core/config.h"
#include "core/port.h"

#define MUSTER_HISTORY_RECORDS  128 /* capacity of the ring */
#define MUSTER_HISTORY_TEXT_MAX 31  /* bytes of an operator's reason, without the final 0 */
#define MUSTER_HISTORY_BATCH    8   /* lines of one sync */
#define MUSTER_HISTORY_LINE_MAX 512

#define MUSTER_HISTORY_DAY         (86400 * MUSTER_SECOND)
#define MUSTER_HISTORY_DAYS_MAX    36500
#define MUSTER_HISTORY_ENTRIES_MIN 10 /* more than a batch: what was just written stays */
#define MUSTER_HISTORY_ENTRIES_MAX 100000
#define MUSTER_HISTORY_TRIM_EVERY  (3600 * MUSTER_SECOND)

/* Tags of the history's disk effects: 2^52 … 2^53 - 1. Intents are smaller. */
#define MUSTER_HISTORY_TAGS (UINT64_C(1) << 52)

/* The cause of an action, and the meaning of `value` in its record. */
enum muster_cause {
    MUSTER_CAUSE_CIRCUIT_OPEN = 1,  /* value: ns it has been open */
    MUSTER_CAUSE_RETRY_FAILURES,    /* value: failures in the last hour */
    MUSTER_CAUSE_FAILED_COMPONENTS, /* value: how many */
    MUSTER_CAUSE_ACCURACY,          /* value: ppm */
    MUSTER_CAUSE_MANUAL,            /* an operator's trigger; text: the reason given */
    MUSTER_CAUSE_ANOMALY,           /* text: its type; value: severity, ppm; UINT64_MAX: not said */
    MUSTER_CAUSE_POLICY,            /* a policy's request; text: the reason given */
    MUSTER_CAUSE_SYSTEM_FAILED,
};

struct muster_history_record {
    uint64_t intent; /* 0: a why-not record */
    uint64_t epoch;  /* in which a cluster action was decided; 0 for a local one and for why-not */
    uint64_t value;  /* see enum muster_cause */
    muster_time began; /* the first attempt; why-not: when the rule was asked */
    muster_time ended; /* why-not: until when the rule stops it; 0 when no time clears it */
    uint8_t action;    /* MUSTER_ACTIONS_MAX in the why-not of an unknown one */
    uint8_t subject;
    uint8_t result; /* enum muster_result */
    uint8_t cause;  /* enum muster_cause */
    uint32_t attempts;
    char text[MUSTER_HISTORY_TEXT_MAX + 1];
};

/* How much the file keeps. The defaults are those of the enhanced orchestrator. */
struct muster_history_bounds {
    uint32_t entries_max; /* 1000; MUSTER_HISTORY_ENTRIES_MIN..MAX */
    muster_dur retention; /* 30 days; one at least, MUSTER_HISTORY_DAYS_MAX at most */
};

struct muster_history {
    struct muster_history_bounds bounds;
    muster_time trim_at; /* the next TRIM without a batch; 0: nothing was saved yet */
    uint64_t next;    /* number of the next record; number n lives in slot n modulo the capacity */
    uint64_t dropped; /* records that newer ones have pushed out of the ring … */
    uint64_t unsaved; /* … and those of them that should have been on disk and were not */
    uint64_t durable; /* terminal records that the disk has acknowledged */
    uint64_t looked;  /* records with a lower number are on disk, in the batch, or need not be */
    uint64_t batches; /* begun so far; part of their tags */
    uint64_t batch_intent[MUSTER_HISTORY_BATCH];
    uint64_t batch_number[MUSTER_HISTORY_BATCH];
    uint32_t batch_count; /* 0: nothing under way */
    uint16_t batch_failed;
    uint16_t torn; /* the file may end within a line */
    struct muster_history_record at[MUSTER_HISTORY_RECORDS];
};

void muster_history_bounds_defaults(struct muster_history_bounds *b);
void muster_history_init(struct muster_history *h, const struct muster_history_bounds *bounds);
/* Add a record. When the ring is full, the oldest is dropped. */
void muster_history_add(struct muster_history *h, const struct muster_history_record *record);
/* Number of the oldest record kept; h->next when there is none. */
uint64_t muster_history_oldest(const struct muster_history *h);
/* A record by its number; null when the ring does not have it. */
const struct muster_history_record *muster_history_at(const struct muster_history *h,
                                                      uint64_t number);

/* Write the next batch of terminal records, and trim the file when it is time. Does nothing while a
 * batch is being written. */
void muster_history_save(struct muster_history *h, const struct muster_recovery_config *cfg,
                         const struct muster_place *place, muster_time now,
                         struct muster_effects *out);
/* The input DISK, with a tag of the history. Writes the next batch, unless the disk failed. */
void muster_history_disk(struct muster_history *h, const struct muster_recovery_config *cfg,
                         const struct muster_place *place, const struct muster_input *in,
                         struct muster_effects *out);
bool muster_history_owns(uint64_t tag);
/* Every terminal record in the ring is on disk. */
bool muster_history_saved(const struct muster_history *h);

/* Cut a given reason to what a record can keep. A character that could forge a line of the history
 * becomes '_'. */
void muster_history_copy_reason(char text[MUSTER_HISTORY_TEXT_MAX + 1], struct muster_bytes reason);
/* The cause of the action, for people: "circuit OPEN for 320s", "manual: <text>". */
void muster_history_reason(struct muster_text *t, const struct muster_history_record *record);

#endif
