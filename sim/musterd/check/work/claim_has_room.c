/* SPDX-License-Identifier: Apache-2.0 */
/* Property: jobs of other periods do not crowd a job out of the ledger. */
#include "core/lease/voter_state.h"
#include "core/recovery/claimed_periods.h"
#include "core/work/work.h"
#include "sim/musterd/check/check.h"
#include "sim/musterd/claims.h"
#include "sim/world.h"

/* The second key of the table. */
enum fact {
    IS_KNOWN, /* of an id's hash */
    IDS,      /* of a period's hash: how many ids have it */
};

struct cluster {
    struct muster_check_table facts;
    uint64_t periods; /* how many different ones the callers have named */
};

static bool has_claims(const struct muster_world *w, uint32_t process)
{
    return muster_to_native_wire(w, process) && musterd_has_claims(muster_world_scenario(w));
}

static size_t size(const struct muster_world *w)
{
    return has_claims(w, MUSTER_NOBODY) ? sizeof(struct cluster) : 0;
}

static uint64_t hash_of(struct muster_bytes text)
{
    return muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, text.at, text.size) | 1;
}

/* Of JOB:SECONDS:NUMBER. All other ids count as having one period. */
static uint64_t period_of(struct muster_bytes id)
{
    struct muster_bytes job, seconds;
    const bool has_one = muster_text_split(&id, ':', &job) && muster_text_split(&id, ':', &seconds);
    return hash_of(has_one ? seconds : muster_text_bytes(""));
}

HANDLER(on_command, struct cluster, x)
{
    struct muster_work_record item = {0};
    if (r->in_command.verb != MUSTER_VERB_WORK || muster_work_record_submit(&item, r->data) != 0 ||
        !work_is_claim(&item))
        return;
    const struct muster_bytes id = muster_text_bytes(item.id);
    if (muster_check_get(&x->facts, hash_of(id), IS_KNOWN))
        return;
    const uint64_t ids = muster_check_get(&x->facts, period_of(id), IDS);
    x->periods += ids == 0;
    muster_check_put(w, &x->facts, hash_of(id), IS_KNOWN, 1);
    muster_check_put(w, &x->facts, period_of(id), IDS, ids + 1);
}

HANDLER(on_refused, struct cluster, x)
{
    const uint64_t reason = r->work_refused.reason;
    if (reason != MUSTER_WORK_REFUSED_LEDGER_FULL && reason != MUSTER_WORK_REFUSED_MERGED &&
        reason != MUSTER_WORK_REFUSED_MERGED_ANY)
        return;
    const struct muster_bytes id = muster_check_refused_id(r);
    const uint64_t ids = muster_check_get(&x->facts, period_of(id), IDS);
    JUDGE(w, r, ids * x->periods >= MUSTER_PERIODS_MAX,
          "refuses %.*s because the ledger is full, though only %u ids have had its period",
          (int)id.size, (const char *)id.at, (unsigned)ids);
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {NOTE(WORK_REFUSED), on_refused},
    {0},
};

const struct muster_property muster_check_claim_has_room = {
    .name = "claim_has_room",
    .rule = "a full ledger refuses a job only if jobs with the same period have taken their share "
            "of its 100 places",
    .explain =
        "The ledger remembers a job of `musterctl once` for a whole period, which can be 100 days. "
        "Such jobs must not lock out those with another period. A share is 100 places divided by "
        "the number of different periods that callers have named. A violation means that a "
        "regular job does not run until unrelated entries have expired.",
    .by_default = true,
    .applies = has_claims,
    .size = size,
    .on = on,
};
