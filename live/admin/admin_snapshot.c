/* SPDX-License-Identifier: Apache-2.0 */
/* Facts derived from a snapshot, for all the forms in which it is shown. */
#include "live/admin/admin_snapshot.h"

#include <stdlib.h>

void admin_snapshot_release(struct admin_snapshot *s)
{
    if (s && atomic_fetch_sub(&s->references, 1) == 1)
        free(s);
}

const char *admin_why_not_ready(const struct muster_node_report *r)
{
    const struct muster_standing *s = &r->standing;
    if (s->is_stranger)
        return "this Redis belongs to another cluster; correct 'store' or 'state', and restart "
               "this member";
    if (s->refused)
        return "another daemon runs under this member's name; stop one of them";
    if (r->is_draining)
        return "this member is shutting down";
    if (r->store_is_lost)
        return "Redis does not answer";
    if (!s->joined)
        return "this member has not joined the cluster yet";
    if (r->is_stale)
        return "Redis answers reads with errors; the log says why";
    if (r->store_refuses)
        return "Redis answers, but does not take this member's heartbeats; the log says why";
    if (s->forming && !r->has_store)
        return "this member is still reading its state";
    if (s->forming)
        return "this new voter has no vote yet; it waits for the other members, and a new "
               "cluster needs 'bootstrap' in the config";
    if (s->unfit && r->voter_count == 1 && r->has_store)
        return "this sole voter has no valid state; at its first start run 'musterctl voter-init "
               "0', and otherwise fix the disk, or give voter-init a floor above every epoch";
    if (s->unfit)
        return "this voter has no valid state on its disk; fix the disk, or use voter-init";
    if (r->members[r->index].needs_election)
        return "this voter can back only a leader with a higher epoch; unless the leader takes "
               "one soon, run musterctl switchover";
    if (r->members[r->index].owes_promise)
        return "this voter does not back the leader yet; it waits until older leases are over";
    return NULL;
}

const char *admin_start_warning(const struct admin_snapshot *s)
{
    if (!s->report.has_store || s->report.voter_count > 1 || !s->counters.has_first_epoch ||
        s->counters.notes[MUSTER_NOTE_VOTER_INITIALISED] > 0)
        return NULL;
    return "this sole voter found no epoch on its disk or in Redis, and began at 1; unless this is "
           "its first start, epochs and cron jobs can repeat (muster docs deployment)";
}

const char *admin_why_not_leading(const struct muster_node_report *r)
{
    /* A short stall holds actions back (R13), but not the program, and so not its traffic. */
    if (r->lease_until != 0 && !r->standing.yielding && !r->is_draining)
        return NULL;
    const char *not_ready = admin_why_not_ready(r);
    if (not_ready)
        return not_ready;
    if (r->standing.yielding)
        return "this member is handing over";
    if (r->members[r->index].is_witness)
        return "this member is a witness";
    if (r->leader[0])
        return "another member leads";
    if (!r->members[r->index].is_voter)
        return "this member is no voter";
    if (r->standing.lacks_program)
        return "this member lacks the singleton service that another voter has; start that "
               "voter, or add 'while_leading' here";
    if (r->standing.refusal == MUSTER_RESULT_SKIPPED_NO_QUORUM)
        return "this member waits for the promises of a majority of the voters";
    if (admin_voters_live(r) <= r->voter_count / 2)
        return "no leader is known, and no majority of the voters is live";
    return "no leader is known; an election follows when the last lease is surely over";
}

bool admin_member_can_vote(const struct muster_member_report *m)
{
    return m->is_voter && m->liveness == MUSTER_MEMBER_LIVE && m->state != MUSTER_MEMBER_UNFIT &&
           m->state != MUSTER_MEMBER_JOINING && !m->cannot_promise;
}

uint32_t admin_voters_live(const struct muster_node_report *r)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < r->member_count; i++)
        count += admin_member_can_vote(&r->members[i]);
    return count;
}

uint32_t admin_voters_spare(const struct muster_node_report *r)
{
    uint32_t backers = 0, candidates = 0;
    for (const struct muster_member_report *m = r->members; m < r->members + r->member_count; m++) {
        backers += admin_member_can_vote(m) && !m->owes_promise;
        candidates += admin_member_can_vote(m) && !m->is_witness;
    }
    const uint32_t needed = r->trusts_store ? 1 : r->voter_count / 2 + 1;
    if (backers < needed || candidates == 0)
        return 0;
    return backers - needed < candidates ? backers - needed : candidates - 1;
}

const char *admin_outcome_text(uint32_t outcome)
{
    static const char *const outcomes[] = {"none", "decided", "no_quorum", "split_brain"};
    return outcomes[outcome];
}

const char *admin_liveness_text(enum muster_liveness liveness)
{
    static const char *const words[] = {"unknown", "live", "suspect", "gone"};
    return words[liveness];
}
