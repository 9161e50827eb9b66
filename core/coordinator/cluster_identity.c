/* SPDX-License-Identifier: Apache-2.0 */
/* The identity of a cluster: see cluster_identity.h. */
#include "core/coordinator/cluster_identity.h"

#define SENTENCE_MAX 400
#define NONE         0

/* ---- strangers ---- */

/* Settings stay in the store for a day, so they count only for a member that joins. */
static uint64_t identity_in_store(const struct muster_redis_coordinator *c, uint32_t i)
{
    const struct muster_member *m = &c->members.at[i];
    if (m->stranger.identity != NONE)
        return m->stranger.identity;
    if (m->present && m->record.identity != NONE)
        return m->record.identity;
    return i < c->place->voters && c->life == MUSTER_LIFE_WATCHING
               ? c->settings.of[i].memory.identity
               : NONE;
}

bool identity_is_of_stranger(const struct muster_redis_coordinator *c,
                             const struct muster_leader_record *r)
{
    for (uint32_t i = 0; c->members.has_stranger && i < c->place->count; i++)
        if (c->members.at[i].stranger.identity != NONE &&
            c->members.at[i].stranger.life == r->incarnation.low)
            return true;
    return false;
}

static bool has_own_leader(const struct muster_redis_coordinator *c,
                           const struct muster_lease_view *v)
{
    for (uint32_t i = 0; v->has_leader && c->leader_renews && i < c->place->voters; i++)
        if (c->members.present[i] && c->members.voter[i].identity == c->members.identity &&
            c->members.voter[i].incarnation.low == v->leader.incarnation.low)
            return true;
    return c->lease.state == MUSTER_LEASE_LEADING;
}

/* A member of the cluster to which this one must leave the store; place->count: there is none. */
static uint32_t find_owner(const struct muster_redis_coordinator *c,
                           const struct muster_lease_view *v)
{
    const bool joins = c->life == MUSTER_LIFE_WATCHING;
    uint32_t ours = 0, others = 0, first = c->place->count;
    if (c->members.identity == NONE)
        return first;
    for (uint32_t i = 0; i < c->place->count; i++) {
        const uint64_t identity = identity_in_store(c, i);
        ours += identity == c->members.identity || (!joins && i == c->place->index);
        if (identity != c->members.identity && identity != NONE && others++ == 0)
            first = i;
    }
    /* Under the voters' authority, a renewed record may be that of a hopeless candidate. */
    const bool loses_tie = v->is_of_stranger && c->leader_renews && c->lease.trusts_store;
    return others + loses_tie > ours && !has_own_leader(c, v) ? first : c->place->count;
}

bool identity_is_wrong(const struct muster_redis_coordinator *c, const struct muster_lease_view *v,
                       struct muster_effects *out)
{
    if (c->members.identity == NONE && c->settings.other_cluster != NONE) {
        muster_put_note_text(out, MUSTER_NOTE_WRONG_CLUSTER,
                             "the cluster in this Redis has other voters than this member's "
                             "config, so this member takes no part: check 'store' and 'members', "
                             "and give each cluster its own Redis or 'cluster' name (muster docs "
                             "deployment)",
                             NONE, c->settings.other_cluster);
        return true;
    }
    const uint32_t other = find_owner(c, v);
    if (other == c->place->count)
        return false;
    char room[SENTENCE_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add(&t, "the ");
    muster_text_add(&t, c->place->names[other]);
    muster_text_add(&t,
                    " in this Redis belongs to another cluster than this member's state, so this "
                    "member takes no part: check 'store' and 'state', and give each cluster "
                    "its own Redis or 'cluster' name (muster docs deployment)");
    muster_put_note_text(out, MUSTER_NOTE_WRONG_CLUSTER, room, c->members.identity,
                         identity_in_store(c, other));
    return true;
}

/* ---- agreeing on one ---- */

/* The one identity in the members' records; NONE if they have none, or several. A sole voter has
 * nobody else to ask, so it also believes what it wrote before it lost its disk. */
static uint64_t identity_of_others(const struct muster_redis_coordinator *c)
{
    uint64_t found = NONE;
    for (uint32_t i = 0; i < c->place->count; i++) {
        const struct muster_member *m = &c->members.at[i];
        if (!m->present || m->record.identity == NONE)
            continue;
        if (found != NONE && found != m->record.identity)
            return NONE;
        found = m->record.identity;
    }
    return found == NONE && c->place->voters == 1 ? c->settings.of[0].memory.identity : found;
}

/* The proposal that a voter is known to have on its disk. */
static uint64_t stored_proposal(const struct muster_redis_coordinator *c, uint32_t i)
{
    if (i == c->place->index)
        return c->settings.memory.disk.proposal;
    return c->settings.known[i] ? c->settings.of[i].memory.proposal : NONE;
}

static uint64_t lowest_proposal(const struct muster_redis_coordinator *c)
{
    uint64_t lowest = NONE;
    for (uint32_t i = 0; i < c->place->voters; i++) {
        const uint64_t proposal = stored_proposal(c, i);
        if (proposal != NONE && (lowest == NONE || proposal < lowest))
            lowest = proposal;
    }
    return lowest;
}

static uint64_t decided_identity(const struct muster_redis_coordinator *c)
{
    uint32_t proposals = 0;
    for (uint32_t i = 0; i < c->place->voters; i++) {
        const uint64_t proposal = stored_proposal(c, i);
        uint32_t equal = 0;
        for (uint32_t k = 0; proposal != NONE && k < c->place->voters; k++)
            equal += stored_proposal(c, k) == proposal;
        if (2 * equal > c->place->voters)
            return proposal;
        proposals += proposal != NONE;
    }
    return proposals == c->place->voters ? lowest_proposal(c) : NONE;
}

static uint64_t new_proposal(const struct muster_redis_coordinator *c)
{
    uint32_t first = 0;
    while (first < c->place->index && !c->members.present[first])
        first++;
    const struct muster_incarnation life =
        first == c->place->index ? c->incarnation : c->members.voter[first].incarnation;
    const uint64_t seen = lowest_proposal(c);
    return seen != NONE ? seen : 1 + life.low % MUSTER_IDENTITY_MAX;
}

void identity_polled(struct muster_redis_coordinator *c)
{
    struct muster_cluster_memory *m = &c->settings.memory.known;
    if (m->identity != NONE || !muster_durable_is_sure(&c->settings.memory.file))
        return;
    m->identity = identity_of_others(c);
    if (m->identity != NONE || c->place->index >= c->place->voters)
        return;
    m->identity = decided_identity(c);
    if (m->identity == NONE && m->proposal == NONE && muster_lease_is_fit(&c->lease) &&
        c->lease.others.unread == 0)
        m->proposal = new_proposal(c);
}

void identity_use(struct muster_redis_coordinator *c, struct muster_effects *out)
{
    const uint64_t identity = c->settings.memory.known.identity;
    if (identity == c->members.identity)
        return;
    c->members.identity = identity;
    c->lease.publish = true;
    muster_put_note(out, MUSTER_NOTE_CLUSTER_IDENTITY, identity);
}
