/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a decision that is applied is the answer of a quorum. */
#include "core/base/configured.h"
#include "core/coordinator/redis_state.h"
#include "core/lease/electorate.h"
#include "core/legacy_wire/astra_member.h"
#include "sim/musterd/check/store_traffic.h"
#include "sim/scenario.h"
#include "sim/world/digest_words.h"
#include "sim/world/observe/open_requests.h"

#define ANSWERS 4 /* of either question; 0: UNKNOWN */

/* On its way to the store. */
struct vote {
    uint64_t message, circuit, mode;
};

/* When the store last heard each answer of a voter, 1 + true time; 0: never. */
struct voter {
    RING(struct vote, 32) votes;
    muster_time circuit[ANSWERS], mode[ANSWERS];
    bool was_witness;
};

/* How many voters had said each answer when a decision was made, and how many had to. */
struct decision {
    uint64_t epoch, sequence;
    uint32_t decider, needed;
    uint8_t circuit[ANSWERS], mode[ANSWERS];
};

struct state {
    RING(struct decision, 64) decisions;
};

/* ---- what is said ---- */

HANDLER(on_request, struct voter, v)
{
    const uint64_t ask = r->tag & 0xff;
    if (ask == MUSTER_ASK_RECORD) {
        v->was_witness |= config_of(w, r)->witness;
        const struct muster_member_record *said = muster_check_heartbeat(w, r);
        if (said && said->circuit < ANSWERS && said->mode < ANSWERS)
            *RING_ADD(&v->votes) = (struct vote){r->message, said->circuit, said->mode};
    } else if (MUSTER_LEGACY_WIRE && ask == MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_VOTE) {
        struct muster_astra_vote said = {.circuit = MUSTER_CIRCUIT_UNKNOWN};
        const struct muster_bytes text = muster_check_set_value(r->data);
        if (text.size > 0 && muster_astra_vote_parse(&said, text) == 0)
            *RING_ADD(&v->votes) = (struct vote){r->message, said.circuit, said.mode};
    }
}

/* A vote counts from here: it may have been held up on its way for longer than its voter lived. */
HANDLER(on_executed, struct voter, v)
{
    uint64_t kept = RING_KEPT(&v->votes);
    for (uint64_t i = 0; i < kept; i++) {
        const struct vote *vote = RING_NEWEST(&v->votes, i); /* older ones have lower numbers */
        if (vote->message == r->message)
            v->circuit[vote->circuit] = v->mode[vote->mode] = r->time + 1;
        if (vote->message <= r->message)
            return;
    }
    if (RING_FORGETS(&v->votes)) /* what this vote said is forgotten: it may be anything */
        for (uint32_t a = 0; a < ANSWERS; a++)
            v->circuit[a] = v->mode[a] = r->time + 1;
}

/* A store that is back in its past says again what voters once said. */
HANDLER(on_store, void, none)
{
    for (uint32_t p = 0; muster_check_shows_past(w, r) && p < muster_world_places(w); p++) {
        struct voter *v = muster_state_of(w, p);
        for (uint32_t a = 0; a < ANSWERS; a++) {
            v->circuit[a] = v->circuit[a] ? r->time + 1 : 0;
            v->mode[a] = v->mode[a] ? r->time + 1 : 0;
        }
    }
}

/* ---- what is decided ---- */

/* A vote is heard for three heartbeats, and read up to one poll and one answer later; what it said
 * before may have been counted then. */
static bool was_said(muster_time said, muster_time now, const struct muster_config *c)
{
    return said != 0 &&
           now - (said - 1) <= 4 * c->heartbeat_every + c->poll_every + c->request_timeout;
}

/* The decider counts what it thinks at that moment, said or not: it has said everything. */
HANDLER(on_decided, void, own)
{
    struct state *s = muster_shared(w);
    const struct muster_config *c = config_of(w, r);
    const struct muster_place *place = muster_world_place(w, r->process);
    struct decision *d = RING_ADD(&s->decisions);
    uint32_t voters = muster_electorate_size(place, MUSTER_ELECTORATE_NOW);
    *d = (struct decision){.epoch = r->consensus.epoch,
                           .sequence = r->consensus.sequence,
                           .decider = r->process,
                           .needed = muster_config_votes_needed(voters, c->quorum_threshold_ppm)};
    for (uint32_t i = 0; i < place->voters; i++) {
        const struct voter *v = muster_state_of(w, i);
        if (!muster_electorate_has(place, MUSTER_ELECTORATE_NOW, i))
            continue;
        const bool abstains =
            v->was_witness && was_said(v->circuit[MUSTER_CIRCUIT_UNKNOWN], r->time, c);
        for (uint32_t a = 0; a < ANSWERS; a++) {
            d->circuit[a] += i == r->process || abstains || was_said(v->circuit[a], r->time, c);
            d->mode[a] += i == r->process || abstains || was_said(v->mode[a], r->time, c);
        }
    }
}

/* On the legacy wire each member decides for itself, under numbers of its own. */
static const struct decision *find_decision(const struct state *s, const struct muster_record *r,
                                            bool own)
{
    for (uint64_t i = 0; i < RING_KEPT(&s->decisions); i++) {
        const struct decision *d = RING_NEWEST(&s->decisions, i);
        if (d->epoch == r->consensus_applied.epoch &&
            d->sequence == r->consensus_applied.sequence && (!own || d->decider == r->process))
            return d;
    }
    return NULL;
}

HANDLER(on_applied, void, own)
{
    const struct decision *d =
        find_decision(muster_shared(w), r, config_of(w, r)->wire == MUSTER_WIRE_ASTRA);
    uint64_t circuit = r->consensus_applied.circuit, mode = r->consensus_applied.mode;
    if (!d)
        return; /* nobody's (decided_with_quorum), or of long ago */
    muster_judged(w);
    if (circuit == 0 || circuit >= ANSWERS || mode == 0 || mode >= ANSWERS)
        VIOLATED(w, r,
                 "applied decision " U64 " of epoch " U64
                 " with an answer that is none: UNKNOWN agrees with nothing",
                 d->sequence, d->epoch);
    else if (d->circuit[circuit] < d->needed || d->mode[mode] < d->needed)
        VIOLATED(w, r,
                 "applied decision " U64 " of epoch " U64
                 ", but only %u (circuit) and %u (mode) of %u voters had said so; needed are %u",
                 d->sequence, d->epoch, d->circuit[circuit], d->mode[mode],
                 muster_electorate_size(muster_world_place(w, d->decider), MUSTER_ELECTORATE_NOW),
                 d->needed);
}

/* Of the votes that were sent only those count that the store has not executed yet. */
static void digest_votes(const struct voter *v, uint64_t message, struct muster_digest *d)
{
    for (uint64_t i = 0; i < RING_KEPT(&v->votes); i++) {
        const struct vote *vote = RING_NEWEST(&v->votes, i);
        if (vote->message == message)
            DIGEST_WORDS(d, vote->circuit, vote->mode);
        if (vote->message <= message) {
            DIGEST_WORDS(d, i);
            return;
        }
    }
    DIGEST_WORDS(d, UINT64_MAX, v->votes.count);
}

static void digest(const void *self, const struct muster_world *w, struct muster_digest *d)
{
    const struct state *s = self;
    struct muster_open_requests open;
    struct muster_sent_requests sent;
    if (!muster_check_config(w)) /* only members of muster vote */
        return;
    digest_memory(d, s->decisions.at, RING_KEPT(&s->decisions) * sizeof *s->decisions.at);
    muster_world_sent_requests(w, &sent);
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        const struct voter *v = muster_state_of(w, p);
        digest_memory(d, v->circuit, sizeof v->circuit);
        digest_memory(d, v->mode, sizeof v->mode);
        muster_world_open_requests(w, &sent, p, d, &open);
        for (uint32_t i = 0; i < open.count; i++)
            if (open.at[i].cause != 0)
                digest_votes(v, open.at[i].message, d);
    }
}

static const struct muster_on on[] = {
    {EFFECT(REQUEST), on_request},
    {EVENT(EXECUTED), on_executed},
    {EVENT(STORE), on_store},
    {EVENT(ENDED), on_store},
    {NOTE(CONSENSUS), on_decided},
    {NOTE(CONSENSUS_APPLIED), on_applied},
    {0},
};
static const uint8_t tags[] = {MUSTER_ASK_RECORD, MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_VOTE, 0};

const struct muster_property muster_check_decision_agreed = {
    .name = "decision_agreed",
    .rule = "a decision that is applied is the answer of a quorum of the voters, and never UNKNOWN",
    .explain =
        "Live voters may disagree. Without a majority for one answer nothing is applied, and each "
        "member uses its own view. UNKNOWN agrees with nothing, not even another UNKNOWN. Checked "
        "against the votes that Redis received or restored in the last heartbeats before the "
        "decision. A violation means that a plurality was taken for a majority, or silence for "
        "consent. A witness without health counts for any answer.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_clustered,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct voter),
    .tags = tags,
    .on = on,
    .digest = digest,
};
