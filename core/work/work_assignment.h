/* SPDX-License-Identifier: Apache-2.0 */
/* The leader, which assigns work items to members, and the assignee, which runs them. The board
 * asks both about each record. */
#ifndef MUSTER_CORE_WORK_WORK_ASSIGNMENT_H
#define MUSTER_CORE_WORK_WORK_ASSIGNMENT_H

#include "core/work/work_state.h"

#define WORK_STARTS_MAX 4 /* runs begun in one input */

/* The items that will run after this reading of the board. Set `count` to 0 before it. */
struct work_starts {
    uint32_t count;
    struct muster_work_record record[WORK_STARTS_MAX];
};

/* Whether an assignment must not be granted yet, because its assignee has not confirmed it. */
bool work_awaits_assignee(const struct muster_work *w, const struct muster_work_turn *t,
                          const struct muster_work_record *r);

/* The run of this intent; with 0, a free place. Null: there is none. */
static inline struct muster_work_run *work_find_run(struct muster_work *w, uint64_t intent)
{
    for (uint32_t i = 0; i < w->runs_used; i++)
        if (w->run[i].intent == intent)
            return &w->run[i];
    return NULL;
}

/* False if work_run has nothing to do with the record, as with most. */
static inline bool work_may_concern_assignee(struct muster_work *w,
                                             const struct muster_work_record *r)
{
    return r->life == w->life || work_find_run(w, r->intent);
}

/* The assignee: confirm an item that was given to this member, add it to `starts`, or report the
 * end of its run. True: *ret_next must replace the record. */
bool work_run(struct muster_work *w, struct muster_work_turn *t, const struct muster_work_record *r,
              struct work_starts *starts, struct muster_work_record *ret_next);
/* Keep the result of a run, so that its grant is never run again. */
void work_remember(struct muster_work *w, const struct muster_work_run *run,
                   enum muster_result result);
/* Begin the runs, after work_run has seen every record. */
void work_begin_runs(struct muster_work *w, const struct muster_work_turn *t,
                     const struct work_starts *starts);
/* The leader: assign the item to a member when that is needed. The result is as of work_run. */
bool work_assign(struct muster_work *w, struct muster_work_turn *t,
                 const struct muster_work_record *r, struct muster_work_record *ret_next);
/* Whether the submitter of a claim is live, so that the claim can be assigned. */
bool work_has_caller(const struct muster_work *w, const struct muster_work_turn *t,
                     const struct muster_work_record *r);
/* Whether there is another member that may be given work. */
bool work_has_taker(const struct muster_work *w, const struct muster_work_turn *t);
/* The leader removes a record that does not run and whose submitter is gone. The submitter puts it
 * back when it returns. */
bool work_is_abandoned(const struct muster_work *w, const struct muster_work_turn *t,
                       const struct muster_work_record *r);

#endif
