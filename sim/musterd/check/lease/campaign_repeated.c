/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a campaign that Redis has refused is soon followed by another. */
#include "core/coordinator/redis_state.h"
#include "core/coordinator/reply_errors.h"
#include "sim/musterd/check/check.h"
#include "sim/scenario.h"

struct process {
    bool campaigns; /* its script under way is an acquire */
};

struct state {
    uint64_t unanswered;    /* scripts that may have written a leader record, or still may */
    muster_time refused_at; /* true time; 0: no campaign is owed */
    uint16_t refused;       /* the member */
};

/* A pause after the error, a heartbeat that shows the voters again, a poll and a jitter. */
static muster_dur time_to_repeat(const struct muster_config *c)
{
    return muster_check_with_drift(c, 2 * c->renew_every + c->heartbeat_every + c->poll_every);
}

static void judge_wait(struct muster_world *w)
{
    const struct state *s = muster_shared(w);
    if (s->refused_at == 0 || s->unanswered > 0 || !muster_check_agrees(w))
        return;
    const muster_dur bound = time_to_repeat(muster_check_config_of(w, s->refused));
    const muster_time from = muster_time_max(s->refused_at, muster_world_calm_since(w));
    const muster_dur waited = muster_time_since(muster_world_now(w), from);
    muster_judged(w);
    if (waited > bound)
        muster_violated(
            w,
            "Redis has refused the campaign of %s, and nobody has campaigned for " SECONDS
            " without a fault; the bound is " SECONDS,
            muster_world_name(w, s->refused), SECONDS_OF(waited), SECONDS_OF(bound));
}

/* Something else than the refusal may keep the members from campaigning now. */
HANDLER_DOES(on_excused, void, own, ((struct state *)muster_shared(w))->refused_at = 0)

HANDLER(on_store, void, own)
{
    if (r->store.what != MUSTER_STORE_ANSWER)
        on_excused(own, w, r);
}

HANDLER(on_campaign, struct process, p)
{
    judge_wait(w);
    on_excused(p, w, r);
    p->campaigns = true;
}

HANDLER_DOES(on_request, void, own, ((struct state *)muster_shared(w))->unanswered++)

HANDLER(on_reply, struct process, p)
{
    struct state *s = muster_shared(w);
    struct muster_flat_value v;
    const bool campaigns = p->campaigns;
    p->campaigns = false;
    if (r->status != MUSTER_STATUS_OK || muster_check_values(r->data, &v, 1) == 0)
        return;
    s->unanswered--;
    if (v.type != MUSTER_FLAT_ERROR) {
        s->refused_at = 0; /* there is a leader record, or there was one until now */
    } else if (muster_reply_error_reaction(v.bytes) == MUSTER_REACTION_LOAD_SCRIPT) {
        p->campaigns = campaigns; /* it sends the script again, with its text */
    } else if (campaigns && muster_reply_error_is_of_state(v.bytes)) {
        s->refused_at = r->time;
        s->refused = r->process;
    }
}

static void end(void *self, struct muster_world *w)
{
    judge_wait(w);
}

static const struct muster_on on[] = {
    {NOTE(CAMPAIGN), on_campaign}, {EFFECT(REQUEST), on_request},   {INPUT(REPLY), on_reply},
    {EVENT(STORE), on_store},      {NOTE(PROMISED), on_excused},    {NOTE(DRAINING), on_excused},
    {EVENT(CRASH), on_excused},    {EVENT(DISK_FAULT), on_excused}, {0},
};
static const uint8_t tags[] = {MUSTER_ASK_SCRIPT, 0};

const struct muster_property muster_check_campaign_repeated = {
    .name = "campaign_repeated",
    .rule = "once Redis takes writes again, a campaign that it has refused is followed by another "
            "within two renewals, a heartbeat and a poll",
    .explain =
        "A command that Redis answers with an error such as READONLY was not executed, so there "
        "is nothing to wait for (rule R10). The voters have waited for the former lease already. "
        "leader_returns allows a whole lease_ttl after each fault, and does not see a candidate "
        "that wastes it. Not checked after a script without an answer, which may have left a "
        "leader record, or when a member crashes or shuts down meanwhile. A violation means that "
        "a candidate takes a refusal for an unknown outcome.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .applies = muster_to_native_wire,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
    .end = end,
};
