/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member refuses a work item for its shutdown only if it cannot see the item end. */
#include "core/work/work_submitter.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/claims.h"
#include "sim/world.h"

/* Times are true time; 0: it is not so. */
struct process {
    muster_time drains;  /* since when */
    muster_time healthy; /* since when */
    bool is_foreign;     /* it has met another cluster of this name, and may refuse to take part */
};

static bool takes_work(const struct muster_world *w, uint32_t process)
{
    return muster_to_one_config(w, process) && muster_check_config(w)->work_items > 0;
}

/* Within which a member sees another one's record advance, and reads what it says. */
static muster_dur time_to_know(const struct muster_config *c)
{
    return muster_check_with_drift(c, 3 * c->heartbeat_every + 2 * c->poll_every);
}

/* Whether a member has long been able to run an item, so that all others know of it. */
static bool is_taker(const struct muster_world *w, uint32_t q)
{
    const struct muster_config *c = muster_check_config(w);
    const struct process *p = muster_state_of(w, q);
    const muster_dur length = time_to_know(c);
    return p->healthy > 0 && p->healthy + length <= muster_world_now(w) &&
           muster_check_is_steady(w, q, length) && muster_check_is_near(w, q, c);
}

static void judge_draining(const struct process *p, struct muster_world *w,
                           const struct muster_record *r)
{
    const uint64_t harmful = VERBS_THAT_DELAY | VERB(PARTITION) | VERB(DISK);
    const struct muster_config *c = config_of(w, r);
    const muster_time joined = muster_world_observed(w, r->process)->joined;
    if ((*(const uint64_t *)muster_shared(w) & harmful) || joined == 0 ||
        joined + time_to_know(c) > p->drains || !muster_check_is_near(w, r->process, c))
        return;
    const bool is_late = muster_check_with_drift(c, r->time - p->drains) >= 2 * c->poll_every;
    for (uint32_t q = 0; q < muster_world_members(w); q++)
        JUDGE(w, r, is_late || !is_taker(w, q),
              "refuses an item " SECONDS " after it was told to stop, and %s could run it",
              SECONDS_OF(r->time - p->drains), muster_world_name(w, q));
}

HANDLER(on_refused, const struct process, p)
{
    if (r->work_refused.reason != MUSTER_WORK_REFUSED_DRAINING || p->is_foreign ||
        muster_world_observed(w, r->process)->refuses)
        return;
    JUDGE(w, r, p->drains > 0, "refuses an item because it shuts down, and it was not told to");
    if (p->drains > 0 && !musterd_is_claim_id(muster_world_scenario(w), muster_check_refused_id(r)))
        judge_draining(p, w, r);
}

HANDLER(on_health, struct process, p)
{
    if (r->health.class != MUSTER_HEALTH_HEALTHY)
        p->healthy = 0;
    else if (p->healthy == 0)
        p->healthy = muster_time_max(r->time, 1);
}

HANDLER_DOES(on_draining, struct process, p, p->drains = muster_time_max(r->time, 1))
HANDLER_DOES(on_foreign, struct process, p, p->is_foreign = true)

static const struct muster_on on[] = {
    {NOTE(WORK_REFUSED), on_refused},
    {NOTE(DRAINING), on_draining},
    {NOTE(HEALTH), on_health},
    {NOTE(FOREIGN_CLUSTER), on_foreign},
    {NOTE(WRONG_CLUSTER), on_foreign},
    {EVENT(RESTART), muster_forget},
    {EVENT(FIRED), muster_check_add_verbs},
    {0},
};

const struct muster_property muster_check_work_taken = {
    .name = "work_taken",
    .rule = "a member refuses a work item for its shutdown only after it was told to stop, and not "
            "within two poll_every while another member can run it",
    .explain =
        "Clients go on sending items to a member until they learn that it stops. So it takes them "
        "for two more poll_every, has another member run them, and waits for their end. The other "
        "member must have been up and healthy for three heartbeats, and no fault may have "
        "affected the network, the store or a disk. A violation means that a rolling restart "
        "refuses work that the cluster could do. A claim is refused at once, since no other "
        "member can run it.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = takes_work,
    .shared = sizeof(uint64_t),
    .per_process = sizeof(struct process),
    .on = on,
};
