/* SPDX-License-Identifier: Apache-2.0 */
/* Property: on the legacy wire, a vote that is older than one that was read before does not count.
 */
#include "core/legacy_wire/astra_member.h"
#include "sim/musterd/check/check.h"
#include "sim/scenario.h"
#include "sim/world.h"

#include <string.h>

#define POLL        (MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_POLL)
#define BEFORE      3 /* values of a poll before the votes: the array's head, lock and attempt */
#define STAMP_KEY   "\"timestamp\": \""
#define STAMP_SIZE  (sizeof "2026-01-01T00:00:00" - 1) /* such texts sort as their times do */
#define IGNORED_FOR (30 * MUSTER_SECOND)

/* A voter, as one member has read it. All times are on that member's lease clock. */
struct voter {
    uint8_t newest[STAMP_SIZE];
    muster_time newest_asked; /* the sending of the poll that first showed that timestamp */
    muster_time old_since;    /* all polls have shown older ones since; 0: the last one did not */
    bool is_live;             /* as the member has said */
};

struct process {
    muster_time asked;    /* the sending of the poll under way … */
    muster_time answered; /* … and of the last one that was answered */
    struct voter voter[MUSTER_VOTERS_MAX];
};

/* A scenario that sets keys itself may write votes of any form. */
static bool has_only_own_votes(const struct muster_world *w, uint32_t process)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_STORE &&
            s->timeline[i].store.fault == MUSTER_STORE_SET)
            return false;
    return muster_to_clustered(w, process) && !muster_to_native_wire(w, process);
}

/* The timestamp of a vote, which stands near its end; null if it has none. */
static const uint8_t *find_stamp(struct muster_bytes vote)
{
    const size_t key = sizeof STAMP_KEY - 1;
    for (size_t end = vote.size; end >= key + STAMP_SIZE; end--) {
        const uint8_t *stamp = vote.at + end - STAMP_SIZE;
        if (memcmp(stamp - key, STAMP_KEY, key) == 0)
            return stamp;
    }
    return NULL;
}

static void read_vote(struct voter *v, const struct process *p, muster_time now,
                      struct muster_bytes vote)
{
    const uint8_t *stamp = find_stamp(vote);
    const int order = stamp ? memcmp(stamp, v->newest, STAMP_SIZE) : 0;
    if (order > 0) {
        memcpy(v->newest, stamp, STAMP_SIZE);
        v->newest_asked = p->asked;
    }
    if (order >= 0 || p->asked - v->newest_asked > IGNORED_FOR)
        v->old_since = 0;
    else if (v->old_since == 0)
        v->old_since = now;
}

/* A member is suspect after three heartbeats without a new vote. The reader has said so after its
 * last poll, which this one follows. */
static void judge_listed(const struct process *p, struct muster_world *w,
                         const struct muster_record *r, uint32_t q)
{
    const struct voter *v = &p->voter[q];
    const struct muster_config *c = config_of(w, r);
    if (v->old_since > 0 && p->answered > v->old_since + 3 * c->heartbeat_every + c->poll_every)
        JUDGE(w, r, !v->is_live,
              "lists %s as live, whose votes have been older than an earlier one for " SECONDS,
              muster_world_name(w, q), SECONDS_OF(p->answered - v->old_since));
}

HANDLER(on_request, struct process, p)
{
    if ((r->tag & 0xff) == POLL)
        p->asked = clock_of(w, r);
}

HANDLER(on_reply, struct process, p)
{
    struct muster_flat_value values[BEFORE + MUSTER_VOTERS_MAX];
    const uint32_t voters = muster_world_voters(w);
    if ((r->tag & 0xff) != POLL || r->status != MUSTER_STATUS_OK ||
        muster_check_values(r->data, values, BEFORE + voters) != BEFORE + voters)
        return;
    /* Time in which a member could not poll is nobody's silence. */
    const bool was_away = p->asked - p->answered > 2 * config_of(w, r)->heartbeat_every;
    for (uint32_t q = 0; q < voters; q++) {
        judge_listed(p, w, r, q);
        if (was_away)
            p->voter[q].old_since = 0;
        read_vote(&p->voter[q], p, r->clock, values[BEFORE + q].bytes);
    }
    p->answered = p->asked;
}

HANDLER(on_member, struct process, p)
{
    const uint64_t member = r->member_live.member; /* of the other two notes, too */
    if (member < MUSTER_VOTERS_MAX)
        p->voter[member].is_live = r->kind == NOTE(MEMBER_LIVE);
}

static const struct muster_on on[] = {
    {EFFECT(REQUEST), on_request},
    {INPUT(REPLY), on_reply},
    {NOTE(MEMBER_LIVE), on_member},
    {NOTE(MEMBER_SUSPECT), on_member},
    {NOTE(MEMBER_GONE), on_member},
    {EVENT(RESTART), muster_forget},
    {0},
};
static const uint8_t tags[] = {POLL, 0};

const struct muster_property muster_check_past_votes_ignored = {
    .name = "past_votes_ignored",
    .rule = "on the legacy protocol, a vote with an earlier timestamp than one that was read "
            "before is ignored for 30 s",
    .explain =
        "Redis may execute a command long after it was sent, or go back to an older state. The "
        "legacy protocol has no sequence numbers, so only its timestamp shows that a vote is of "
        "the past (rule R8). A vote that is ignored is no sign of life either: a voter of which a "
        "member has read only older votes for three heartbeats must not be listed as live. That "
        "also happens when the voter's wall clock is set back. A violation means that every "
        "changed vote is taken for a new one, and can then decide.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = has_only_own_votes,
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
