/* SPDX-License-Identifier: Apache-2.0 */
/* What must hold of a Raft, judged by what the members really have in memory and have applied:
 * figure 3 of the paper, and that it gets anywhere at all. */
#include "examples/raft/raft.h"
#include "sim/world.h"

#include <inttypes.h>
#include <string.h>

#define TWINS_MAX  8 /* processes that may come to those that are there at first */
#define NOTE(note) (uint16_t)(MUSTER_EVENT_NOTE + (note))

/* A scenario of this program may be about another process. */
static bool is_raft(const struct muster_world *w)
{
    return muster_world_scenario(w)->process == &raft_process;
}

/* What a member has in memory; null while it is down. */
static const struct raft *member(const struct muster_world *w, uint32_t i)
{
    return is_raft(w) ? muster_world_state(w, i) : NULL;
}

/* ---- election safety ---- */

#define TERMS_MAX 4096 /* later ones share a place with those long past */

struct winner {
    uint64_t term;
    uint32_t process;
};

static size_t winners_size(const struct muster_world *w)
{
    (void)w;
    return TERMS_MAX * sizeof(struct winner);
}

static void see_election(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct winner *winner = (struct winner *)self + r->arg[0] % TERMS_MAX;
    if (r->kind != NOTE(RAFT_ELECTED) || !is_raft(w))
        return; /* of one's own notes every kind is shown */
    muster_judged(w);
    if (winner->term == r->arg[0] && winner->process != r->process)
        muster_violated(w, "%s and %s both lead in term %" PRIu64,
                        muster_world_name(w, winner->process), muster_world_name(w, r->process),
                        r->arg[0]);
    *winner = (struct winner){r->arg[0], r->process};
}

static const uint16_t elections[] = {NOTE(RAFT_ELECTED), 0};

static const struct muster_property election_safety = {
    .name = "raft_election_safety",
    .rule = "at most one member leads in a term",
    .explain = "A member votes once in a term and keeps its vote on disk; two majorities share a "
               "member. Two leaders of a term would number different entries alike.",
    .class = MUSTER_SAFETY,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .kinds = elections,
    .size = winners_size,
    .see = see_election,
};

/* ---- elected by a majority ---- */

struct ballot {
    uint64_t term, vote; /* the latest vote that is on its disk */
};

static size_t ballots_size(const struct muster_world *w)
{
    return (muster_world_members(w) + TWINS_MAX) * sizeof(struct ballot);
}

/* Whoever has voted in a later term since is taken to have voted for this one, too. */
static void see_ballot(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct ballot *b = self;
    if (r->kind == NOTE(RAFT_VOTED))
        b[r->process] = (struct ballot){r->arg[0], r->arg[1]};
    if (r->kind != NOTE(RAFT_ELECTED) || !is_raft(w))
        return;
    uint32_t count = 0, members = muster_world_members(w);
    for (uint32_t q = 0; q < members; q++)
        count += b[q].term > r->arg[0] || (b[q].term == r->arg[0] && b[q].vote == r->process);
    muster_judged(w);
    if (count <= members / 2)
        muster_violated(w,
                        "%s leads in term %" PRIu64 ", in which %" PRIu32 " of %" PRIu32
                        " members can have voted for it",
                        muster_world_name(w, r->process), r->arg[0], count, members);
}

static const uint16_t ballots[] = {NOTE(RAFT_VOTED), NOTE(RAFT_ELECTED), 0};

static const struct muster_property elected_by_majority = {
    .name = "raft_elected_by_majority",
    .rule = "whoever leads has the votes of more than half of the members, given in that term",
    .explain = "Two leaders of a term need an unlucky second candidate; one that counted a vote "
               "twice, or an old one, or too few, is wrong without. Judged by the votes that are "
               "on disk.",
    .class = MUSTER_SAFETY,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .kinds = ballots,
    .size = ballots_size,
    .see = see_ballot,
};

/* ---- log matching ---- */

static size_t nothing(const struct muster_world *w)
{
    (void)w;
    return 0;
}

/* An entry against the one before it, and against its like in the other logs. */
static void match_entry(struct muster_world *w, uint32_t p, uint64_t i)
{
    const struct raft *a = member(w, p);
    if (a->log[i].term < a->log[i - 1].term)
        muster_violated(w, "the terms in the log of %s go down at entry %" PRIu64,
                        muster_world_name(w, p), i);
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct raft *b = member(w, q);
        if (q == p || !b || i > b->length || b->log[i].term != a->log[i].term)
            continue;
        muster_judged(w);
        if (memcmp(&a->log[i], &b->log[i], sizeof a->log[i]) != 0 ||
            a->log[i - 1].term != b->log[i - 1].term)
            muster_violated(w,
                            "entry %" PRIu64 " of term %" PRIu32
                            " or what stands before it differs between %s and %s",
                            i, a->log[i].term, muster_world_name(w, p), muster_world_name(w, q));
    }
}

static void see_log(void *self, struct muster_world *w, const struct muster_record *r)
{
    (void)self;
    const struct raft *m = member(w, r->process);
    if (!m)
        return;
    if (r->kind == NOTE(RAFT_LOGGED) && r->arg[0] <= m->length)
        match_entry(w, r->process, r->arg[0]);
    for (uint64_t i = 1; r->kind == NOTE(RAFT_LOADED) && i <= m->length; i++)
        match_entry(w, r->process, i);
}

static const uint16_t logs[] = {NOTE(RAFT_LOGGED), NOTE(RAFT_LOADED), 0};

static const struct muster_property log_matching = {
    .name = "raft_log_matching",
    .rule = "two logs that have an entry of one index and term are the same up to there",
    .explain = "An append says which entry it follows on, and is refused where that one is not. "
               "When two logs differ below a common entry, one of them was cut or joined wrongly.",
    .class = MUSTER_SAFETY,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .kinds = logs,
    .size = nothing,
    .see = see_log,
};

/* ---- what was told is kept ---- */

struct word_given {
    uint64_t term, vote; /* the latest term in which it told of its vote, and for whom (+ 1) */
    uint64_t index;      /* entries that it told of, as far as they were not cut off since */
};

static size_t words_size(const struct muster_world *w)
{
    return (muster_world_members(w) + TWINS_MAX) * sizeof(struct word_given);
}

static void see_vote(struct muster_world *w, const struct muster_record *r, struct word_given *g,
                     uint64_t vote, uint64_t term)
{
    muster_judged(w);
    if (term < g->term || (term == g->term && vote != g->vote))
        muster_violated(w, "%s votes in term %" PRIu64 " after it has voted in term %" PRIu64,
                        muster_world_name(w, r->process), term, g->term);
    g->term = term;
    g->vote = vote;
}

static void see_telling(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct word_given *g = (struct word_given *)self + r->process;
    struct raft_message told = {0};
    if (!is_raft(w))
        return;
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND)
        memcpy(&told, r->data.at, sizeof told);
    if (told.term > 0 && r->arg[1] == RAFT_VOTE_ASK)
        see_vote(w, r, g, r->process + UINT64_C(1), told.term);
    else if (told.term > 0 && r->arg[1] == RAFT_VOTE)
        see_vote(w, r, g, r->arg[0] + 1, told.term);
    else if (told.term > 0 && r->arg[1] == RAFT_APPENDED)
        g->index = told.index > g->index ? told.index : g->index;
    else if (r->kind == NOTE(RAFT_CUT))
        g->index = r->arg[0] < g->index ? r->arg[0] : g->index;
    else if (r->kind == NOTE(RAFT_LOADED) && (r->arg[0] < g->index || r->arg[1] < g->term ||
                                              (r->arg[1] == g->term && r->arg[2] != g->vote)))
        muster_violated(w,
                        "%s comes back with term %" PRIu64 ", vote %" PRIu64 " and %" PRIu64
                        " entries, but has told of %" PRIu64 ", %" PRIu64 " and %" PRIu64,
                        muster_world_name(w, r->process), r->arg[1], r->arg[2], r->arg[0], g->term,
                        g->vote, g->index);
}

static const uint16_t tellings[] = {MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND, NOTE(RAFT_CUT),
                                    NOTE(RAFT_LOADED), 0};

static const struct muster_property word_kept = {
    .name = "raft_word_kept",
    .rule = "a member votes once in a term, and a restart forgets nothing that it told others",
    .explain = "Others count on a vote and on an entry once they have heard of it: a candidate "
               "leads, a leader commits. So both must be on disk before anybody hears, and be "
               "found there again. Read off the datagrams and off what a start loads.",
    .class = MUSTER_SAFETY,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .kinds = tellings,
    .size = words_size,
    .see = see_telling,
};

/* ---- what was applied ---- */

struct applied {
    struct raft_entry entry;
    uint32_t process, during; /* who was the first, and in which term it was then */
};

struct history {
    uint64_t length;
    struct applied at[RAFT_LOG_MAX + 1];
};

static size_t history_size(const struct muster_world *w)
{
    (void)w;
    return sizeof(struct history);
}

/* The first time that an index is applied decides what stands there. Whether this is it. */
static bool remember(struct history *h, const struct muster_world *w, const struct muster_record *r)
{
    uint64_t i = r->arg[0];
    if (r->kind != NOTE(RAFT_APPLIED) || h->at[i].entry.term != 0)
        return false;
    const struct raft *m = member(w, r->process);
    h->at[i] = (struct applied){m->log[i], r->process, m->term};
    h->length = i > h->length ? i : h->length;
    return true;
}

static void see_applied(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct history *h = self;
    if (!is_raft(w) || r->kind != NOTE(RAFT_APPLIED) || remember(h, w, r))
        return;
    const struct applied *first = &h->at[r->arg[0]];
    muster_judged(w);
    if (memcmp(&first->entry, &member(w, r->process)->log[r->arg[0]], sizeof first->entry) != 0)
        muster_violated(w,
                        "%s applies an entry of term %" PRIu64 " at index %" PRIu64
                        ", %s has applied another, of term %" PRIu32,
                        muster_world_name(w, r->process), r->arg[1], r->arg[0],
                        muster_world_name(w, first->process), first->entry.term);
}

static bool takes_part(const struct raft *m)
{
    return m && m->role != RAFT_LOADING && m->role != RAFT_HALTED;
}

/* Whether a majority would vote for a member with the log that it has now. */
static bool could_win(const struct muster_world *w, const struct raft *candidate)
{
    uint32_t count = 0, term = candidate->log[candidate->length].term;
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct raft *m = member(w, q);
        if (takes_part(m))
            count += term > m->log[m->length].term ||
                     (term == m->log[m->length].term && candidate->length >= m->length);
    }
    return count > muster_world_members(w) / 2;
}

static void see_commit(void *self, struct muster_world *w, const struct muster_record *r)
{
    if (!is_raft(w) || !remember(self, w, r))
        return;
    muster_judged(w);
    for (uint32_t q = 0; q < muster_world_members(w); q++) {
        const struct raft *m = member(w, q);
        if (!takes_part(m) || (r->arg[0] <= m->length && m->log[r->arg[0]].term == r->arg[1]) ||
            !could_win(w, m))
            continue;
        muster_violated(w,
                        "%s applies entry %" PRIu64 " of term %" PRIu64
                        ", and %s could still be elected without it",
                        muster_world_name(w, r->process), r->arg[0], r->arg[1],
                        muster_world_name(w, q));
        return;
    }
}

static void see_leader(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct history *h = self;
    if (is_raft(w))
        remember(h, w, r);
    const struct raft *m = r->kind == NOTE(RAFT_ELECTED) ? member(w, r->process) : NULL;
    for (uint64_t i = 1; m && i <= h->length; i++) {
        if (h->at[i].entry.term == 0 || h->at[i].during > r->arg[0])
            continue; /* a leader of a term that is long over need not know */
        muster_judged(w);
        if (i <= m->length && m->log[i].term == h->at[i].entry.term)
            continue;
        muster_violated(w,
                        "%s leads in term %" PRIu64 " without entry %" PRIu64 " of term %" PRIu32
                        ", which %s has applied",
                        muster_world_name(w, r->process), r->arg[0], i, h->at[i].entry.term,
                        muster_world_name(w, h->at[i].process));
        return;
    }
}

static const uint16_t applications[] = {NOTE(RAFT_APPLIED), 0};
static const uint16_t applications_and_elections[] = {NOTE(RAFT_APPLIED), NOTE(RAFT_ELECTED), 0};

static const struct muster_property state_machine_safety = {
    .name = "raft_state_machine_safety",
    .rule = "what was applied at an index is the same on every member, for ever",
    .explain = "This is what Raft is for: the members' state machines see one sequence of "
               "commands. When it breaks, an entry was committed that a majority did not hold, or "
               "one that was committed was replaced.",
    .class = MUSTER_SAFETY,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .kinds = applications,
    .size = history_size,
    .see = see_applied,
};

static const struct muster_property commit_is_final = {
    .name = "raft_commit_is_final",
    .rule = "once an entry is applied, nobody who lacks it can be elected any more",
    .explain =
        "An entry is committed when a majority has it on disk, and a later one of the "
        "leader's own term or itself of that term: then no majority is left that would vote "
        "for somebody without it. Judged by asking, at the first application, who would vote "
        "for whom: so neither too small a majority nor figure 8 of the paper needs an "
        "unlucky election to be seen.",
    .class = MUSTER_SAFETY,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .kinds = applications,
    .size = history_size,
    .see = see_commit,
};

static const struct muster_property leader_completeness = {
    .name = "raft_leader_completeness",
    .rule = "a new leader has every entry that was applied in its term or before",
    .explain = "A vote goes only to a log that is at least as complete as the voter's, and a "
               "committed entry is on the disks of a majority: so no leader can lack it, and what "
               "was committed is never lost.",
    .class = MUSTER_SAFETY,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .kinds = applications_and_elections,
    .size = history_size,
    .see = see_leader,
};

/* ---- progress ---- */

struct progress {
    uint64_t term;                        /* of the newest leader; 0: none yet */
    uint32_t leader;                      /* who that is */
    muster_time since;                    /* when a member was last started or lost */
    muster_time logged[RAFT_LOG_MAX + 1]; /* when the newest leader took the entry in */
    muster_time advanced;                 /* when an entry was last applied for the first time */
    muster_time deposed;                  /* when a leader last stepped down */
    uint64_t applied, due; /* the highest index: so far, and when the quiet period began */
};

static size_t progress_size(const struct muster_world *w)
{
    (void)w;
    return sizeof(struct progress);
}

/* How long the members may take, without faults, to elect and to catch up. */
static muster_dur patience(const struct muster_world *w)
{
    const struct raft_config *c = muster_world_config(w);
    return 30 * c->election;
}

static void see_progress(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct progress *p = self;
    if (r->kind == MUSTER_EVENT_RESTART || r->kind == MUSTER_EVENT_CRASH)
        p->since = muster_world_now(w);
    if (r->kind == NOTE(MUSTER_NOTE_LEADER_LOST))
        p->deposed = r->time;
    if (r->kind == NOTE(RAFT_APPLIED) && r->arg[0] > p->applied) {
        p->applied = r->arg[0];
        p->advanced = r->time;
        if (r->time + patience(w) <= muster_world_scenario(w)->duration)
            p->due = p->applied;
    }
    if (r->kind == NOTE(RAFT_ELECTED) && r->arg[0] > p->term) {
        p->term = r->arg[0];
        p->leader = r->process;
    }
    if (r->kind == NOTE(RAFT_LOGGED) && r->process == p->leader && r->arg[0] <= RAFT_LOG_MAX)
        p->logged[r->arg[0]] = muster_world_now(w);
}

static uint32_t running(const struct muster_world *w)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < muster_world_members(w); i++)
        count += member(w, i) && member(w, i)->role != RAFT_HALTED;
    return count;
}

static void end_progress(void *self, struct muster_world *w)
{
    const struct progress *p = self;
    muster_time calm = muster_world_calm_since(w);
    calm = calm > p->since ? calm : p->since;
    if (running(w) <= muster_world_members(w) / 2 || muster_world_now(w) - calm < patience(w))
        return;
    muster_judged(w);
    const struct raft *leader = p->term > 0 ? member(w, p->leader) : NULL;
    const bool leads = leader && leader->role == RAFT_LEADER;
    const muster_time quiet = muster_world_now(w) - patience(w);
    /* An election may be under way, if the log has advanced or an idle leader has just lost. */
    const bool was_idle = leader && p->deposed > quiet && leader->length <= p->applied;
    if (!leads && p->advanced <= quiet && !was_idle) {
        muster_violated(w, "nobody leads, although a majority is up and nothing is wrong");
        return;
    }
    uint64_t due = leads ? leader->length : p->due; /* later entries may be under way */
    while (due > p->due && p->logged[due] > quiet)
        due--;
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct raft *m = member(w, i);
        if (m && m->role != RAFT_HALTED && m->applied < due)
            muster_violated(w,
                            "%s has applied %" PRIu32 " of the %" PRIu64 " entries of its leader",
                            muster_world_name(w, i), m->applied, due);
    }
}

static const uint16_t happenings[] = {NOTE(RAFT_APPLIED),
                                      NOTE(MUSTER_NOTE_LEADER_LOST),
                                      NOTE(RAFT_ELECTED),
                                      NOTE(RAFT_LOGGED),
                                      MUSTER_EVENT_RESTART,
                                      MUSTER_EVENT_CRASH,
                                      0};

static const struct muster_property progress = {
    .name = "raft_progress",
    .rule = "once faults are over and a majority is up, somebody leads, and all apply what it has",
    .explain = "Safety alone is easy: a cluster that does nothing applies nothing wrong. Thirty "
               "election times after the last fault every running member must have applied what "
               "its leader had taken in by then. A member that its disk has halted does not count. "
               "An election at the very end is fine if the cluster made progress until then.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .kinds = happenings,
    .size = progress_size,
    .see = see_progress,
    .end = end_progress,
};

const struct muster_property *const raft_properties[] = {
    &election_safety, &elected_by_majority, &log_matching, &word_kept, &state_machine_safety,
    &commit_is_final, &leader_completeness, &progress,     NULL,
};
