/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the status of a wrapped Raft into the notes that its properties judge. */
#include "wrap/raft_properties.h"

#include "core/base/crc32c.h"

#include <string.h>

/* Traces keep integers below 2^53. */
static uint64_t fold(uint64_t digest)
{
    return (digest ^ digest >> 53) & MUSTER_INTEGER_MAX;
}

static uint64_t *term_at(const struct muster_raft_observer *o, uint64_t index)
{
    return &o->terms[index - o->seen.snapshot_index - 1];
}

static void observe_snapshot(struct muster_raft_observer *o, const struct muster_raft_status *now)
{
    struct muster_raft_status *seen = &o->seen;
    if (now->snapshot_index <= seen->snapshot_index)
        return;
    if (seen->last > now->snapshot_index)
        memmove(o->terms, term_at(o, now->snapshot_index + 1),
                (seen->last - now->snapshot_index) * sizeof *o->terms);
    else
        seen->last = now->snapshot_index;
    seen->snapshot_index = now->snapshot_index;
    muster_wrap_note(MUSTER_RAFT_COMPACTED, now->snapshot_index, now->snapshot_term, 0, 0);
}

/* One call of the library may both cut the log and fill it again. Going back from the end, the
 * first entry that has kept its term shows where. */
static void observe_cut(struct muster_raft_observer *o, const struct muster_raft_status *now)
{
    struct muster_raft_status *seen = &o->seen;
    uint64_t kept = seen->last < now->last ? seen->last : now->last;
    while (kept > seen->snapshot_index &&
           now->entry(muster_wrap_state(), kept).term != *term_at(o, kept))
        kept--;
    kept = kept > seen->snapshot_index ? kept : seen->snapshot_index;
    if (kept == seen->last)
        return;
    seen->last = kept;
    seen->stored = seen->stored < kept ? seen->stored : kept;
    muster_wrap_note(MUSTER_RAFT_CUT, kept, 0, 0, 0);
}

static void observe_entries(struct muster_raft_observer *o, const struct muster_raft_status *now)
{
    struct muster_raft_status *seen = &o->seen;
    while (seen->last < now->last) {
        const uint64_t index = ++seen->last;
        if (index - seen->snapshot_index > o->capacity) {
            o->capacity = 2 * o->capacity + 64;
            o->terms = muster_wrap_realloc(o->terms, o->capacity * sizeof *o->terms);
        }
        const struct muster_raft_entry entry = now->entry(muster_wrap_state(), index);
        *term_at(o, index) = entry.term;
        muster_wrap_note(MUSTER_RAFT_LOGGED, index, entry.term,
                         muster_crc32c(0, entry.data.at, entry.data.size), 0);
    }
}

/* The order matters: a member stops leading before its log changes, and leads with its new log. */
void muster_raft_observe(struct muster_raft_observer *o, const struct muster_raft_status *now)
{
    struct muster_raft_status *seen = &o->seen;
    const bool still_leads = seen->leads && now->leads && seen->term == now->term;
    if (seen->leads && !still_leads)
        muster_wrap_note(MUSTER_NOTE_LEADER_LOST, seen->term, 0, 0, 0);
    if (!o->loaded || now->term != seen->term || now->vote != seen->vote)
        muster_wrap_note(MUSTER_RAFT_TERM, now->term, now->vote, 0, 0);
    observe_snapshot(o, now);
    observe_cut(o, now);
    observe_entries(o, now);
    if (!o->loaded)
        muster_wrap_note(MUSTER_RAFT_LOADED, 0, 0, 0, 0);
    if (now->stored != seen->stored)
        muster_wrap_note(MUSTER_RAFT_STORED, now->stored, 0, 0, 0);
    if (now->leads && !still_leads) /* a lease that ends now means: there is no lease */
        muster_wrap_note(MUSTER_NOTE_LEADER_ELECTED, now->term, 0, muster_wrap_now(), 0);
    if (now->committed > seen->committed)
        muster_wrap_note(MUSTER_RAFT_COMMITTED, now->committed, 0, 0, 0);
    if (now->applied != seen->applied)
        muster_wrap_note(MUSTER_RAFT_APPLIED, now->applied, fold(now->digest), 0, 0);
    const uint64_t snapshot_index = seen->snapshot_index, last = seen->last;
    *seen = *now;
    seen->snapshot_index = snapshot_index;
    seen->last = last;
    o->loaded = true;
}
