/* SPDX-License-Identifier: Apache-2.0 */
/* The electorates: who votes, and how one electorate replaces another (R8).
 *
 * The electorate is configured, never counted from the members that are present. Every voter keeps
 * its generation and digest on disk and publishes them; a voter with another digest does not count.
 * To change the electorate, an operator restarts the members one by one, with the next generation
 * and the voters of the old one in the config (muster_place). At most one voter joins and one
 * leaves.
 *
 *   old       The voters of the old generation elect leaders by a majority of the old set, as
 *             before.
 *   joint     A restarted voter writes the new generation to its disk, with its promise, before it
 *             publishes it, and never goes back. A candidate of the new generation needs a
 *             majority of the new set and one of the old set, of voters that have the new
 *             generation. So does a lease, of echoes.
 *   settled   After the first such election the old set does not count any more. The elected
 *             leader publishes that in its record. Every reader may rely on it, since it stays
 *             true, and voters keep it on disk. Members that have left the electorate do not vote.
 *
 * Why this is safe (joint consensus, Ongaro 2014, section 4.3): any majority of the old set shares
 * a voter with the old half of a joint majority. That voter promised the new pair a full lease_ttl
 * after its restart (R5), when no lease depended any more on what it had echoed before. A majority
 * of the old set has the new generation by then, so the old generation elects nobody again. And any
 * leader that the new set elects alone later shares a voter with the new half.
 *
 * A leader of the old generation keeps its lease meanwhile: restarted voters go on echoing the pair
 * that they had promised, and R5's wait follows each echo. Its majority shares a voter with the old
 * half of any joint majority, so the first joint election comes after its lease or its release.
 *
 * The next change may begin when this one is settled on every voter's disk. A state that is not
 * known to be settled is not valid in the generation after it, nor with a config that leaves the
 * old electorate out. */
#ifndef MUSTER_CORE_LEASE_ELECTORATE_H
#define MUSTER_CORE_LEASE_ELECTORATE_H

#include "core/config.h"
#include "core/lease/voter_state.h"

enum muster_electorate {
    MUSTER_ELECTORATE_NOW,    /* the generation of the place */
    MUSTER_ELECTORATE_BEFORE, /* the one before it; the same unless the electorate changes */
};

/* The number of the generation, from 1; a place without one is of the first. */
uint64_t muster_electorate_generation(const struct muster_place *p);
static inline bool muster_electorate_changes(const struct muster_place *p)
{
    return (p->joining | p->leaving) != 0;
}

static inline bool muster_electorate_has(const struct muster_place *p, enum muster_electorate which,
                                         uint32_t member)
{
    uint64_t without = which == MUSTER_ELECTORATE_NOW ? p->leaving : p->joining;
    return member < p->voters && (without >> member & 1) == 0;
}
uint32_t muster_electorate_size(const struct muster_place *p, enum muster_electorate which);

/* A digest of the voters' names, in any order, and from the second generation on of its number. */
uint64_t muster_electorate_digest(const struct muster_place *p, enum muster_electorate which);

/* How a voter state of this cluster relates to the electorate of a place. */
enum muster_electorate_match {
    MUSTER_VOTER_STATE_FOREIGN, /* of another electorate: the voter has no state */
    MUSTER_VOTER_STATE_CURRENT, /* of this electorate: valid */
    MUSTER_VOTER_STATE_BEFORE,  /* of the electorate before: to be taken over first */
};
enum muster_electorate_match muster_electorate_match_state(const struct muster_place *p,
                                                           const struct muster_voter_state *s);

#endif
