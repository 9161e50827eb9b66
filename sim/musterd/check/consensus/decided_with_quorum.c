/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a decision is made with a quorum alive, and applied only with the epoch of the leader
 * that there was when it was read. */
#include "core/coordinator/votes.h"
#include "core/lease/electorate.h"
#include "sim/musterd/check/check.h"
#include "sim/scenario.h"
#include "sim/world.h"
#include "sim/world/digest_words.h"
#include "sim/world/observe/open_requests.h"

#define INSTANCES    (1 + MUSTER_REPLICAS_MAX)
#define RECORD_SLACK (100 * MUSTER_MILLISECOND) /* the store's clock may run slower */

/* A command at the store, and the epoch that was won last on that instance: the answer shows none
 * that is older. */
struct execution {
    uint64_t message, newest;
    muster_time at; /* true time */
};

struct process {
    muster_time started;  /* true time; of its present life */
    muster_time executed; /* 1 + when the store last executed a command of it; 0: never */
    muster_dur longer;    /* than its time may the store keep what that has written */
    RING(struct execution, 32) executions; /* as many as a process has under way */
    struct execution read; /* the command whose answer came last; all 0 when that is forgotten */
    uint64_t instance;     /* of the store, where it was last heard */
    /* Its last leadership: the records between which it sent as a leader, and when the store last
     * executed something that it had sent then. */
    uint64_t led, led_from, led_to;
    uint64_t acquired; /* record of its last bid that the store took */
    muster_time renewed;
};

struct state {
    struct muster_elections elections;
    uint64_t newest[INSTANCES]; /* the epoch that was won there last, since it was put back */
    muster_time back;      /* 1 + when the store last showed its past, with what voters once said */
    muster_time disturbed; /* when the store's clock was set: a record may live for longer */
    muster_time moved;     /* when what stands in the store was last replaced, or is another's */
};

/* ---- the store ---- */

HANDLER(on_executed, struct process, p)
{
    const struct state *s = muster_shared(w);
    p->executed = r->time + 1;
    p->instance = r->executed.instance;
    *RING_ADD(&p->executions) = (struct execution){r->message, s->newest[p->instance], r->time};
    if (r->cause >= p->led_from && r->cause < p->led_to)
        p->renewed = r->time;
}

HANDLER(on_reply, struct process, p)
{
    p->read = (struct execution){0, 0, 0};
    if (r->in_reply.endpoint != MUSTER_ENDPOINT_STORE)
        return;
    for (uint64_t i = 0; i < RING_KEPT(&p->executions); i++) {
        const struct execution *x = RING_NEWEST(&p->executions, i);
        if (x->message != r->message)
            continue;
        p->read = *x;
        return;
    }
}

HANDLER(on_ended, void, none)
{
    struct state *s = muster_shared(w);
    if (muster_check_shows_past(w, r))
        s->back = r->time + 1;
}

/* A store that was restarted or restored shows its own past, in good faith. */
HANDLER(on_store, void, none)
{
    struct state *s = muster_shared(w);
    uint64_t what = r->store.what, instance = r->store.instance;
    s->moved = r->time;
    if (what == MUSTER_STORE_CRASH || what == MUSTER_STORE_RESTART || what == MUSTER_STORE_RESTORE)
        s->newest[instance] = 0;
    /* The old master's alone stands; or all go by the replica. */
    for (uint64_t i = 0; i < INSTANCES; i++)
        if ((what == MUSTER_STORE_FAILOVER && i != instance) || what == MUSTER_STORE_DEMOTE)
            s->newest[i] = 0;
    on_ended(none, w, r);
}

/* A store whose clock is set back keeps what it has for so much longer. */
HANDLER(on_clock, void, own)
{
    int64_t step = (int64_t)r->clock_changed.step;
    if (own)
        return; /* a process's */
    ((struct state *)muster_shared(w))->disturbed = r->time;
    for (uint32_t i = 0; step < 0 && i < muster_world_places(w); i++) {
        struct process *p = muster_state_of(w, i);
        p->longer = muster_time_add(p->longer, (muster_dur)-step);
    }
}

/* ---- leaderships ---- */

HANDLER_DOES(on_acquired, struct process, p, p->acquired = r->number)

/* On the legacy wire no epoch stands in the store, so no poll can show that one was won. */
HANDLER(on_elected, struct process, p)
{
    struct state *s = muster_shared(w);
    const struct muster_config *c = config_of(w, r);
    p->led = r->leader_elected.epoch;
    p->led_from = p->acquired; /* a candidate renews, too */
    p->led_to = UINT64_MAX;
    p->renewed = r->time;
    muster_elections_add(w, &s->elections, r);
    /* A member that hears of it only now may have won in a store that is gone. */
    if ((!c || c->wire != MUSTER_WIRE_ASTRA) && p->read.at > s->moved)
        s->newest[p->instance] = r->leader_elected.epoch;
}

HANDLER_DOES(on_leadership_over, struct process, p,
             p->led_to = p->led_to < r->number ? p->led_to : r->number)

HANDLER(on_start, struct process, p)
{
    p->started = r->time;
    on_leadership_over(p, w, r);
}

/* ---- decisions ---- */

/* Whether a voter was heard within three heartbeats, and half of one for the way and the drift. A
 * store that is back in its past says what the voter once said anew. */
static bool is_heard(const struct muster_world *w, uint32_t voter, muster_dur window)
{
    const struct state *s = muster_shared(w);
    const struct process *p = muster_state_of(w, voter);
    return p->executed != 0 &&
           muster_world_now(w) - (muster_time_max(p->executed, s->back) - 1) <= window;
}

HANDLER(on_decided, void, own)
{
    const struct muster_config *c = config_of(w, r);
    const struct muster_place *place = muster_world_place(w, r->process);
    if (!c || r->consensus.outcome != MUSTER_OUTCOME_DECIDED)
        return;
    muster_dur window = c->heartbeat_every / 2 * 7;
    uint32_t voters = muster_electorate_size(place, MUSTER_ELECTORATE_NOW), heard = 0;
    uint32_t needed = muster_config_votes_needed(voters, c->quorum_threshold_ppm);
    for (uint32_t i = 0; i < place->voters; i++) /* its own vote needs no store */
        heard += muster_electorate_has(place, MUSTER_ELECTORATE_NOW, i) &&
                 (i == r->process || is_heard(w, i, window));
    JUDGE(w, r, heard >= needed,
          "decided (sequence " U64 ", " U64
          " votes by its own count), but the store has heard %u of %u voters (itself included) "
          "within " SECONDS "; needed are %u",
          r->consensus.sequence, r->consensus.votes, heard, voters, SECONDS_OF(window), needed);
}

/* Since when the record of a leader can have stood in the store no more, by the last command that
 * has come of it: a decision stands there for longer. */
static muster_time record_gone_at(const struct muster_world *w, const struct muster_election *won)
{
    const struct state *s = muster_shared(w);
    const struct process *leader = muster_state_of(w, won->process);
    const struct muster_config *c = muster_check_config_of(w, won->process);
    if (!c)
        return MUSTER_NEVER;
    muster_time last = muster_time_max(leader->executed, s->disturbed);
    muster_dur lives =
        muster_check_with_drift(c, muster_check_lease_length(c, won->attempt)) + RECORD_SLACK;
    return muster_time_add(muster_time_add(last, lives), leader->longer);
}

/* Only a member that has seen a record change since it was started can know that its leader renews
 * it: then the store has executed something of that leader since. Replicas may be late. */
static bool is_of_the_dead(const struct process *leader, const struct process *reader,
                           const struct muster_world *w, uint64_t epoch)
{
    const struct state *s = muster_shared(w);
    muster_dur late = muster_world_scenario(w)->store.lag + RECORD_SLACK;
    return leader->led == epoch && s->moved < reader->started && s->back <= reader->started &&
           leader->renewed + late < reader->started;
}

HANDLER(on_applied, const struct process, reader)
{
    const struct state *s = muster_shared(w);
    const struct muster_config *c = config_of(w, r);
    uint64_t epoch = r->consensus_applied.epoch, sequence = r->consensus_applied.sequence;
    const char *name = name_of(w, r);
    struct muster_election won;
    if (c && c->wire == MUSTER_WIRE_ASTRA) /* there each member decides for itself */
        return;
    muster_judged(w);
    if (!muster_elections_find(&s->elections, epoch, &won)) {
        muster_violated(w, "%s applied decision " U64 " of epoch " U64 ", which nobody has won",
                        name, sequence, epoch);
        return;
    }
    const struct process *leader = muster_state_of(w, won.process);
    const char *leader_name = muster_world_name(w, won.process);
    if (epoch < reader->read.newest)
        muster_violated(w,
                        "%s applied decision " U64 " of epoch " U64
                        ", though it read it when epoch " U64 " had been won",
                        name, sequence, epoch, reader->read.newest);
    else if (reader->read.at > record_gone_at(w, &won))
        muster_violated(w,
                        "%s applied decision " U64 " of epoch " U64
                        ", though its leader, %s, was last heard " SECONDS
                        " before that was read, and its record was gone",
                        name, sequence, epoch, leader_name,
                        SECONDS_OF(reader->read.at + 1 - leader->executed));
    else if (is_of_the_dead(leader, reader, w, epoch))
        muster_violated(w,
                        "%s applied decision " U64 " of epoch " U64
                        ", whose leader, %s, has not renewed its record since " SECONDS
                        ", before that member was started",
                        name, sequence, epoch, leader_name, SECONDS_OF(leader->renewed));
}

/* ---- for a search ---- */

/* An execution counts until its reply has come; the number of a record counts by the requests that
 * were sent after it. */
static void digest_request(const struct process *p, const struct muster_open_request *q,
                           struct muster_digest *d)
{
    if (q->cause != 0) {
        DIGEST_WORDS(d, q->cause >= p->acquired, q->cause >= p->led_from, q->cause < p->led_to);
        return;
    }
    for (uint64_t i = 0; i < RING_KEPT(&p->executions); i++) {
        const struct execution *x = RING_NEWEST(&p->executions, i);
        if (x->message == q->message) {
            DIGEST_WORDS(d, i, x->newest, x->at);
            return;
        }
    }
}

static void digest(const void *self, const struct muster_world *w, struct muster_digest *d)
{
    struct muster_open_requests open;
    struct muster_sent_requests sent;
    if (!muster_check_config(w)) /* only members of muster decide */
        return;
    digest_memory(d, self, sizeof(struct state));
    muster_world_sent_requests(w, &sent);
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct process *p = muster_state_of(w, i);
        DIGEST_WORDS(d, p->started, p->executed, p->longer, p->read.newest, p->read.at, p->instance,
                     p->led, p->led_to == UINT64_MAX, p->renewed);
        muster_world_open_requests(w, &sent, i, d, &open);
        for (uint32_t k = 0; k < open.count; k++)
            digest_request(p, &open.at[k], d);
    }
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {EVENT(EXECUTED), on_executed},
    {EVENT(STORE), on_store},
    {EVENT(ENDED), on_ended},
    {EVENT(CLOCK), on_clock},
    {NOTE(ACQUIRED), on_acquired},
    {NOTE(LEADER_ELECTED), on_elected},
    {NOTE(LEADER_LOST), on_leadership_over},
    {NOTE(STOPPED), on_leadership_over},
    {EVENT(CRASH), on_leadership_over},
    {INPUT(START), on_start},
    {NOTE(CONSENSUS), on_decided},
    {NOTE(CONSENSUS_APPLIED), on_applied},
    {0},
};

const struct muster_property muster_check_decided_with_quorum = {
    .name = "decided_with_quorum",
    .rule =
        "a decision is made with a quorum of the configured voters alive, and applied only with "
        "the epoch of the newest leader",
    .explain =
        "A quorum of only the votes present is trivially met, so it is counted over the "
        "configured voters (rule R8), and a vote counts only while its sequence advances. Redis "
        "must have executed commands from enough voters, including the decider, within 3.5 "
        "heartbeats. A former leader's messages can arrive at any time (rule R14), so an applied "
        "decision needs the epoch of an elected leader that was the newest when Redis answered "
        "the poll. That leader's record must not have expired, nor may it have been silent since "
        "before the reader started. After a Redis split or rollback, only elections won there "
        "since then count. A violation means that stale votes counted, the quorum had the wrong "
        "denominator, or a decision was spurious or stale.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .on = on,
    .digest = digest,
};
