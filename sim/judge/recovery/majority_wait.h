/* SPDX-License-Identifier: Apache-2.0 */
/* The first step of the wait for recovery, in a scenario with `tolerates`. If faults without `for`
 * keep no more nodes away than it allows, the others must make progress. The workload continues
 * until they have. Then the faults with `until_progress` end, and recovery is judged as usual.
 *
 * With `whenever`, such a fault moves: each firing ends the previous one. A cluster that is stuck
 * fires no further event, so it stays stuck until it is judged. A cluster that has lost its
 * majority would idle just the same, so such a timeline's faults also end once no progress is owed.
 *
 * majority_wait.h and recovery_wait.h are one mechanism. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_MAJORITY_WAIT_H
#define MUSTER_SIM_JUDGE_RECOVERY_MAJORITY_WAIT_H

#include "sim/history/workload.h"
#include "sim/shared_machines.h"
#include "sim/world.h"

/* The key `tolerates`. */
struct muster_tolerance {
    uint32_t most[MUSTER_MEMBERS_MAX + 1]; /* nodes that may be away, by muster_group_of */
    uint16_t voters_event;                 /* the kind of record that reports them; 0: none does */
    struct muster_member_set idle;         /* nodes that only host commands or a client */
};

enum majority_stage { MAJORITY_COMPLETE, MAJORITY_AWAITED, MAJORITY_JUDGED, MAJORITY_RELEASED };

struct voters_report {
    struct muster_member_set half[2]; /* of a joint configuration; else the second is empty */
    uint64_t index;                   /* in the log, if they are committed; else 0 */
};

/* A part of struct recovery_wait. Zeroed at first. */
struct majority_wait {
    enum majority_stage stage;
    muster_time judged_at;
    struct majority_command {
        bool is_lacking;
        bool fails_without_faults; /* the rule for requests says so */
    } command[MUSTER_WORKLOAD_COMMANDS_MAX];
    bool was_demanded, lacks_only_commands;
    bool is_premature;   /* a node was lost before the system was prepared */
    bool may_be_corrupt; /* a node may have run after it lost synced data, or was duplicated */
    char failure[512]; /* empty: none */
    const char *lack;  /* a static word for it, like the next a part of its evidence */
    bool is_half_connected;
    struct muster_member_set former_leaders;
    uint16_t blocker[MUSTER_MEMBERS_MAX]; /* by node: 1 + the one that its start waits for, or 0 */
    struct voters_report *voters; /* by node: its latest one */
};

extern const struct muster_property muster_majority_property;

/* Whether an entry with this verb can keep a node away. */
static inline bool majority_is_outage(enum muster_verb_kind verb)
{
    return verb == MUSTER_DO_CRASH || verb == MUSTER_DO_STOP || verb == MUSTER_DO_PAUSE ||
           verb == MUSTER_DO_PARTITION;
}

static inline bool majority_hangs_disk(const struct muster_entry *e)
{
    return e->verb == MUSTER_DO_DISK && e->disk.latency == MUSTER_NEVER;
}

/* Whether a fault may have `until_progress`. A deployment may be able to end a pause. */
static inline bool majority_can_hold(const struct muster_scenario *s, bool is_pause)
{
    return s->tolerance || (is_pause && muster_is_deployment(s));
}

/* A timeline entry has acted. */
void majority_note_fault(struct muster_world *w, const struct muster_entry *e);
/* Whether the timeline entry with this index has `until_progress`, and is in force. */
bool majority_is_held(const struct muster_world *w, uint32_t entry);
/* Call this when a fault has begun or ended. It may schedule the end of one that is held. */
void majority_review(struct muster_world *w);
/* Whether the workload must continue beyond its `until`. */
bool majority_is_awaited(const struct muster_world *w);
/* Call this at each step of the wait. Returns whether that is still so. */
bool majority_advance(struct muster_world *w);
/* Then end the faults with `until_progress`. Returns true for the one call that does. */
bool majority_release(struct muster_world *w);
/* For a finished run: null if it has judged the progress of the others, or else why it has not. */
const char *majority_why_unjudged(const struct muster_world *w);

#endif
