/* SPDX-License-Identifier: Apache-2.0 */
/* The properties of Raft: figure 3 of the paper, what a restart must keep, and progress. They use
 * only public headers, so this file can be copied and changed. Election safety is built in, as
 * `one_leader_per_epoch`. */
#include "wrap/raft_properties.h"

#include "sim/world.h"

#include <inttypes.h>
#include <string.h>

#define NOTE(note) (uint16_t)(MUSTER_EVENT_NOTE + (note))
#define WINDOW     2048                 /* the newest indexes that are compared */
#define PATIENCE   (10 * MUSTER_SECOND) /* without faults, to elect a leader and to catch up */
#define ASSUMES    (MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE)

/* ---- the logs of the members, rebuilt from their notes ---- */

struct entry {
    uint64_t index; /* 0: the place is unused */
    uint64_t term, digest;
};

struct member {
    uint64_t stored; /* it takes its log for durable up to here */
    bool loaded;
    uint64_t term;
    uint64_t snapshot_index, snapshot_term;
    uint64_t last, committed;
    struct entry log[WINDOW];
};

/* An entry of the log; null if there is none, or it is too old to be known. */
static const struct entry *entry_at(const struct member *m, uint64_t index)
{
    const struct entry *e = &m->log[index % WINDOW];
    return index > m->snapshot_index && index <= m->last && e->index == index ? e : NULL;
}

/* The term of an entry; 0 if it is not known. */
static uint64_t term_at(const struct member *m, uint64_t index)
{
    const struct entry *e = entry_at(m, index);
    return e ? e->term : index == m->snapshot_index ? m->snapshot_term : 0;
}

/* True if the log is known not to have this entry. */
static bool lacks(const struct member *m, const struct entry *e)
{
    const uint64_t term = term_at(m, e->index);
    return e->index > m->last || (term != 0 && term != e->term);
}

static void follow_log(void *own, struct muster_world *, const struct muster_record *r)
{
    struct member *m = own;
    switch (r->kind - MUSTER_EVENT_NOTE) {
    case MUSTER_RAFT_TERM:
        m->term = r->arg[0];
        break;
    case MUSTER_RAFT_COMPACTED:
        m->snapshot_index = r->arg[0];
        m->snapshot_term = r->arg[1];
        m->last = m->last > r->arg[0] ? m->last : r->arg[0];
        break;
    case MUSTER_RAFT_CUT:
        m->last = r->arg[0];
        m->stored = m->stored < m->last ? m->stored : m->last;
        break;
    case MUSTER_RAFT_LOGGED:
        m->last = r->arg[0];
        m->log[m->last % WINDOW] = (struct entry){r->arg[0], r->arg[1], r->arg[2]};
        break;
    case MUSTER_RAFT_STORED:
        m->stored = r->arg[0];
        break;
    case MUSTER_RAFT_LOADED:
        m->loaded = true;
        break;
    default: /* the process has ended */
        memset(m, 0, offsetof(struct member, log));
        break;
    }
}

/* The rows that keep a `struct member`. The first row for a kind counts, so a property's own rows
 * come before these. */
#define FOLLOW_LOG                                                                                 \
    {NOTE(MUSTER_RAFT_TERM), follow_log}, {NOTE(MUSTER_RAFT_COMPACTED), follow_log},               \
        {NOTE(MUSTER_RAFT_CUT), follow_log}, {NOTE(MUSTER_RAFT_LOGGED), follow_log},               \
        {NOTE(MUSTER_RAFT_STORED), follow_log}, {NOTE(MUSTER_RAFT_LOADED), follow_log},            \
        {NOTE(MUSTER_NOTE_STOPPED), follow_log},                                                   \
    {                                                                                              \
        MUSTER_EVENT_CRASH, follow_log                                                             \
    }

/* A program's scenarios may be about another process. */
static bool is_wrapped(const struct muster_world *w, uint32_t)
{
    return muster_process_is_wrapped(muster_world_scenario(w)->process);
}

/* ---- what was committed: the first member that commits an index decides ---- */

struct commit {
    struct entry entry;
    uint64_t during; /* the term of that member at the time */
    uint32_t process;
};

struct history {
    uint64_t last;
    struct commit at[WINDOW];
};

static const struct commit *commit_at(const struct history *h, uint64_t index)
{
    return h->at[index % WINDOW].entry.index == index ? &h->at[index % WINDOW] : NULL;
}

static uint64_t oldest_known(uint64_t last)
{
    return last > WINDOW ? last - WINDOW + 1 : 1;
}

static void follow_commit(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct history *h = muster_shared(w);
    struct member *m = own;
    m->committed = r->arg[0] < m->last ? r->arg[0] : m->last;
    for (uint64_t i = h->last + 1; i <= m->committed; i++) {
        const struct entry *e = entry_at(m, i);
        if (e)
            h->at[i % WINDOW] = (struct commit){*e, m->term, r->process};
        h->last = i;
    }
}

/* ---- term and vote are kept ---- */

struct ballot {
    uint64_t term, vote;
};

static void check_ballot(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct ballot *old = own;
    const struct ballot new = {r->arg[0], r->arg[1]};
    const char *name = muster_world_name(w, r->process);
    muster_judged(w);
    if (new.term < old->term)
        muster_violated(w, "%s goes back from term %" PRIu64 " to term %" PRIu64, name, old->term,
                        new.term);
    else if (new.term == old->term && old->vote != 0 && new.vote != old->vote)
        muster_violated(w, "%s %s its vote of term %" PRIu64, name,
                        new.vote == 0 ? "has forgotten" : "changes", new.term);
    *old = new;
}

static const struct muster_property vote_kept = {
    .name = "raft_vote_kept",
    .rule = "a member's term never goes back, and its vote in a term never changes",
    .explain = "Term and vote must be on disk before others hear of them. A member that forgets "
               "them in a crash can vote twice in one term. This shows with one crash, long "
               "before there are two leaders.",
    .class = MUSTER_SAFETY,
    .assumes = ASSUMES,
    .by_default = true,
    .on = (const struct muster_on[]){{NOTE(MUSTER_RAFT_TERM), check_ballot}, {0}},
    .per_process = sizeof(struct ballot),
    .applies = is_wrapped,
};

/* ---- log matching ---- */

static void check_new_entry(void *own, struct muster_world *w, const struct muster_record *r)
{
    const struct member *m = own;
    const uint64_t index = r->arg[0];
    follow_log(own, w, r);
    const uint64_t before = term_at(m, index - 1);
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct member *other = muster_state_of(w, q);
        const struct entry *twin = entry_at(other, index);
        if (q == r->process || !twin || twin->term != r->arg[1])
            continue;
        const uint64_t other_before = term_at(other, index - 1);
        const bool follows_alike = before == other_before || before == 0 || other_before == 0;
        muster_judged(w);
        if (twin->digest != r->arg[2] || !follows_alike)
            muster_violated(w, "%s and %s both have entry %" PRIu64 " of term %" PRIu64 ", but %s",
                            muster_world_name(w, q), muster_world_name(w, r->process), index,
                            twin->term,
                            follows_alike ? "with different data" : "after different entries");
    }
}

static const struct muster_property log_matching = {
    .name = "raft_log_matching",
    .rule = "two logs that have an entry of one index and term are the same up to there",
    .explain = "An append names its preceding entry, and is rejected if that entry is missing. If "
               "two logs differ at or before a common entry, one was truncated or appended to "
               "incorrectly.",
    .class = MUSTER_SAFETY,
    .assumes = ASSUMES,
    .by_default = true,
    .on = (const struct muster_on[]){{NOTE(MUSTER_RAFT_LOGGED), check_new_entry}, FOLLOW_LOG, {0}},
    .per_process = sizeof(struct member),
    .applies = is_wrapped,
};

/* ---- the log is kept ---- */

/* The first entry up to `last` that was committed and that the log lacks; null if there is none. */
static const struct commit *find_lost(const struct history *h, const struct member *m,
                                      uint64_t last)
{
    for (uint64_t i = oldest_known(h->last); i <= last && i <= h->last; i++)
        if (commit_at(h, i) && lacks(m, &commit_at(h, i)->entry))
            return commit_at(h, i);
    return NULL;
}

struct keeper {
    struct member member;
    uint64_t owed; /* it has taken the committed entries up to here for durable */
};

/* Only committed entries are owed: a leader may have had the others replaced just before the end.
 */
static void on_process_end(void *own, struct muster_world *w, const struct muster_record *r)
{
    const struct history *h = muster_shared(w);
    struct keeper *k = own;
    const struct commit *lost = find_lost(h, &k->member, k->member.stored);
    const uint64_t stored = k->member.stored < h->last ? k->member.stored : h->last;
    if (k->member.loaded)
        k->owed = lost ? lost->entry.index - 1 : stored;
    follow_log(own, w, r);
}

static void check_loaded(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct keeper *k = own;
    follow_log(own, w, r);
    if (k->owed == 0)
        return;
    const struct commit *lost = find_lost(muster_shared(w), &k->member, k->owed);
    muster_judged(w);
    if (lost)
        muster_violated(w,
                        "%s restarts without entry %" PRIu64 " of term %" PRIu64
                        ", which it had stored",
                        muster_world_name(w, r->process), lost->entry.index, lost->entry.term);
}

static const struct muster_on log_kept_rows[] = {
    {NOTE(MUSTER_RAFT_TERM), follow_log},         {NOTE(MUSTER_RAFT_COMPACTED), follow_log},
    {NOTE(MUSTER_RAFT_CUT), follow_log},          {NOTE(MUSTER_RAFT_LOGGED), follow_log},
    {NOTE(MUSTER_RAFT_STORED), follow_log},       {NOTE(MUSTER_RAFT_LOADED), check_loaded},
    {NOTE(MUSTER_RAFT_COMMITTED), follow_commit}, {NOTE(MUSTER_NOTE_STOPPED), on_process_end},
    {MUSTER_EVENT_CRASH, on_process_end},         {0},
};

static const struct muster_property log_kept = {
    .name = "raft_log_kept",
    .rule = "a member that restarts has every committed entry that it had stored",
    .explain = "A leader commits an entry when a majority has stored it. If that means less than "
               "durable, a power failure of that majority loses the entry. This shows with one "
               "crash.",
    .class = MUSTER_SAFETY,
    .assumes = ASSUMES,
    .by_default = true,
    .on = log_kept_rows,
    .shared = sizeof(struct history),
    .per_process = sizeof(struct keeper),
    .applies = is_wrapped,
};

/* ---- leader completeness ---- */

static void check_leader(void *own, struct muster_world *w, const struct muster_record *r)
{
    const struct history *h = muster_shared(w);
    for (uint64_t i = oldest_known(h->last); i <= h->last; i++) {
        const struct commit *c = commit_at(h, i);
        if (!c || c->during >= r->leader_elected.epoch)
            continue; /* the votes for this leader were given before that commit */
        muster_judged(w);
        if (lacks(own, &c->entry))
            muster_violated(w,
                            "%s leads in term %" PRIu64 " without entry %" PRIu64
                            " of term %" PRIu64 ", which %s has committed",
                            muster_world_name(w, r->process), r->leader_elected.epoch, i,
                            c->entry.term, muster_world_name(w, c->process));
    }
}

static const struct muster_property leader_completeness = {
    .name = "raft_leader_completeness",
    .rule = "a new leader has every entry that was committed in an earlier term",
    .explain = "A vote goes only to a log that is at least as up to date as the voter's, and a "
               "majority has each committed entry. So no leader can lack one.",
    .class = MUSTER_SAFETY,
    .assumes = ASSUMES,
    .by_default = true,
    .on = (const struct muster_on[]){{NOTE(MUSTER_NOTE_LEADER_ELECTED), check_leader},
                                     {NOTE(MUSTER_RAFT_COMMITTED), follow_commit},
                                     FOLLOW_LOG,
                                     {0}},
    .shared = sizeof(struct history),
    .per_process = sizeof(struct member),
    .applies = is_wrapped,
};

/* ---- state machine safety ---- */

struct machines {
    struct history history;
    struct commit state[WINDOW]; /* the digest of the first state machine that reached an index */
};

static void check_commit(void *own, struct muster_world *w, const struct muster_record *r)
{
    const struct history *h = muster_shared(w);
    const struct member *m = own;
    const uint64_t from = m->committed + 1;
    follow_commit(own, w, r);
    for (uint64_t i = from; i <= m->committed; i++) {
        const struct commit *first = commit_at(h, i);
        const struct entry *e = entry_at(m, i);
        if (!first || !e)
            continue;
        muster_judged(w);
        if (e->term != first->entry.term || e->digest != first->entry.digest)
            muster_violated(w,
                            "%s commits an entry of term %" PRIu64 " at index %" PRIu64
                            "; %s has committed another, of term %" PRIu64,
                            muster_world_name(w, r->process), e->term, i,
                            muster_world_name(w, first->process), first->entry.term);
    }
}

static void check_applied(void *, struct muster_world *w, const struct muster_record *r)
{
    struct commit *first = &((struct machines *)muster_shared(w))->state[r->arg[0] % WINDOW];
    if (first->entry.index < r->arg[0])
        *first = (struct commit){{r->arg[0], 0, r->arg[1]}, 0, r->process};
    if (first->entry.index == r->arg[0] && first->entry.digest != r->arg[1])
        muster_violated(w, "the state machine of %s after entry %" PRIu64 " is not what %s had",
                        muster_world_name(w, r->process), r->arg[0],
                        muster_world_name(w, first->process));
}

static const struct muster_property state_machine_safety = {
    .name = "raft_state_machine_safety",
    .rule = "all members commit the same entry at an index, and reach the same state with it",
    .explain = "This is what Raft is for: all state machines see one sequence of commands. It "
               "breaks if an entry is committed too early, applied twice or left out, or if a "
               "snapshot is wrong.",
    .class = MUSTER_SAFETY,
    .assumes = ASSUMES,
    .by_default = true,
    .on = (const struct muster_on[]){{NOTE(MUSTER_RAFT_COMMITTED), check_commit},
                                     {NOTE(MUSTER_RAFT_APPLIED), check_applied},
                                     FOLLOW_LOG,
                                     {0}},
    .shared = sizeof(struct machines),
    .per_process = sizeof(struct member),
    .applies = is_wrapped,
};

/* ---- a commit is final ---- */

/* True if a majority would vote for a member, by the logs as they are now. */
static bool could_win(const struct muster_world *w, const struct member *candidate)
{
    const uint64_t term = term_at(candidate, candidate->last);
    uint32_t votes = 0;
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct member *voter = muster_state_of(w, q);
        const uint64_t own = term_at(voter, voter->last);
        const bool is_known = voter->loaded && (own != 0 || voter->last == 0);
        votes += is_known && (term > own || (term == own && candidate->last >= voter->last));
    }
    return votes > muster_world_members(w) / 2;
}

static void check_finality(void *own, struct muster_world *w, const struct muster_record *r)
{
    const struct history *h = muster_shared(w);
    const uint64_t before = h->last;
    follow_commit(own, w, r);
    const struct commit *c = h->last > before ? commit_at(h, h->last) : NULL;
    for (uint32_t q = 0; c && q < muster_world_members(w); q++) {
        const struct member *other = muster_state_of(w, q);
        muster_judged(w);
        if (other->loaded && lacks(other, &c->entry) && could_win(w, other))
            muster_violated(w,
                            "%s commits entry %" PRIu64 " of term %" PRIu64 " in term %" PRIu64
                            ", and %s could still be elected without it",
                            muster_world_name(w, r->process), c->entry.index, c->entry.term,
                            c->during, muster_world_name(w, q));
    }
}

static const struct muster_property commit_is_final = {
    .name = "raft_commit_is_final",
    .rule = "once an entry is committed, no member that lacks it can be elected",
    .explain = "A leader may commit an entry only when a majority has it, and an entry of the "
               "leader's own term with it (figure 8 of the paper). At each new commit this asks "
               "who would vote for whom, so it needs no unlucky election to show.",
    .class = MUSTER_SAFETY,
    .assumes = ASSUMES,
    .by_default = true,
    .on =
        (const struct muster_on[]){{NOTE(MUSTER_RAFT_COMMITTED), check_finality}, FOLLOW_LOG, {0}},
    .shared = sizeof(struct history),
    .per_process = sizeof(struct member),
    .applies = is_wrapped,
};

/* ---- progress ---- */

struct pace {
    bool leads;
    uint64_t applied;
    uint64_t due; /* the last entry that it logged as the leader, PATIENCE / 2 before the end */
};

/* The cluster in the quiet period, which is the last PATIENCE of the run. */
struct quiet_period {
    bool led, advanced;
    bool logged[2];   /* by a leader, in each half */
    uint64_t applied; /* the highest index so far … */
    uint64_t due;     /* … and at half time */
};

static void follow_pace(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct pace *p = own;
    struct quiet_period *quiet = muster_shared(w);
    const muster_dur left = muster_time_since(muster_world_scenario(w)->duration, r->time);
    const bool is_early = left >= PATIENCE / 2, is_quiet = left <= PATIENCE;
    quiet->led |= p->leads && is_quiet;
    if (r->kind == NOTE(MUSTER_RAFT_APPLIED)) {
        p->applied = r->arg[0];
        if (p->applied <= quiet->applied)
            return;
        quiet->applied = p->applied;
        quiet->advanced = is_quiet;
        quiet->due = is_early ? p->applied : quiet->due;
    } else if (r->kind == NOTE(MUSTER_RAFT_LOGGED)) {
        p->due = p->leads && is_early ? r->arg[0] : p->due;
        quiet->logged[!is_early] |= p->leads && is_quiet;
    } else {
        *p = (struct pace){r->kind == NOTE(MUSTER_NOTE_LEADER_ELECTED), p->applied, 0};
    }
}

static void check_progress(void *self, struct muster_world *w)
{
    const struct pace *leader = NULL;
    const struct quiet_period *quiet = self;
    uint32_t running = 0;
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct pace *p = muster_state_of(w, q);
        running += muster_world_running(w, q);
        leader = p->leads && (!leader || p->due > leader->due) ? p : leader;
    }
    if (!is_wrapped(w, 0) || running <= muster_world_members(w) / 2 ||
        muster_time_since(muster_world_now(w), muster_world_calm_since(w)) < PATIENCE)
        return;
    muster_judged(w);
    if (!leader && !quiet->led)
        muster_violated(w, "no member leads, although a majority is up and the faults are over");
    if (quiet->logged[0] && quiet->logged[1] && !quiet->advanced)
        muster_violated(w, "leaders log entries, but none was applied in the last 10 s");
    const uint64_t due = leader && leader->due > quiet->due ? leader->due : quiet->due;
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct pace *p = muster_state_of(w, q);
        if (muster_world_running(w, q) && p->applied < due)
            muster_violated(w, "%s has applied %" PRIu64 " of its leader's %" PRIu64 " entries",
                            muster_world_name(w, q), p->applied, due);
    }
}

static const struct muster_on progress_rows[] = {
    {NOTE(MUSTER_NOTE_LEADER_ELECTED), follow_pace},
    {NOTE(MUSTER_NOTE_LEADER_LOST), follow_pace},
    {NOTE(MUSTER_RAFT_LOGGED), follow_pace},
    {NOTE(MUSTER_RAFT_APPLIED), follow_pace},
    {NOTE(MUSTER_NOTE_STOPPED), muster_forget},
    {MUSTER_EVENT_CRASH, muster_forget},
    {0},
};

static const struct muster_property progress = {
    .name = "raft_progress",
    .rule = "in 10 s without faults a majority has a leader, and all apply what it logs",
    .explain = "A cluster that does nothing breaks no other rule. If the last 10 s of a run had no "
               "fault, a member must lead at some time in them, and a log that keeps growing must "
               "be applied. Each running member must reach what any member had applied, or the "
               "current leader had logged, 5 s before the end. An election at the end is fine.",
    .class = MUSTER_LIVENESS,
    .assumes = ASSUMES,
    .end = check_progress,
    .on = progress_rows,
    .shared = sizeof(struct quiet_period),
    .per_process = sizeof(struct pace),
    .applies = is_wrapped,
};

/* Weak, so that a copy of this file that is linked before libmuster.a replaces the original. */
__attribute__((weak)) const struct muster_property *const muster_raft_properties[] = {
    &vote_kept,       &log_matching, &log_kept, &leader_completeness, &state_machine_safety,
    &commit_is_final, &progress,     NULL,
};
