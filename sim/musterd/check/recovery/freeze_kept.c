/* SPDX-License-Identifier: Apache-2.0 */
/* Property: with `store_lost: freeze` nothing starts while the store does not answer. */
#include "sim/musterd/check/check.h"

struct process {
    muster_time
        answered; /* own clock: when the store did last, or when the process began to wait */
};

static bool freezes(const struct muster_world *w, uint32_t process)
{
    return muster_to_clustered(w, process) &&
           muster_check_config_of(w, process)->store_lost_freezes;
}

/* A process that has stood still can only find out afterwards; and the life of a slow one begins
 * long after it was started. */
HANDLER(on_news, struct process, p)
{
    if (p) /* else it is the store's clock */
        p->answered = r->clock ? r->clock : clock_of(w, r);
}

HANDLER(on_reply, void, own)
{
    if (r->in_reply.endpoint == MUSTER_ENDPOINT_STORE && r->status == MUSTER_STATUS_OK)
        on_news(own, w, r);
}

HANDLER(on_started, const struct process, p)
{
    muster_dur silent = muster_time_since(clock_of(w, r), p->answered);
    muster_dur deadline = config_of(w, r)->renew_deadline;
    JUDGE(w, r, silent <= deadline + MUSTER_MILLISECOND,
          "started intent " U64 " though the store had not answered it for " SECONDS
          ", and its config says freeze after " SECONDS,
          r->action_started.intent, SECONDS_OF(silent), SECONDS_OF(deadline));
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply}, {NOTE(ACTION_STARTED), on_started},
    {INPUT(START), on_news},  {EVENT(RESTART), on_news},
    {EVENT(RESUME), on_news}, {EVENT(SLOW), on_news},
    {EVENT(CLOCK), on_news},  {0},
};

const struct muster_property muster_check_freeze_kept = {
    .name = "freeze_kept",
    .rule = "with `store_lost: freeze` a member starts nothing while the store does not answer it",
    .explain =
        "The config says whether a member that has lost the store goes on with its local actions, "
        "or freezes. Whoever chooses `freeze` does not want a member that nobody sees to act at "
        "all. Judged by the answers that have really reached the member: after a renew_deadline "
        "without one, by its own clock, no action may start until the next. A violation means that "
        "the switch is looked at for cluster actions only, which could not start anyway.",
    .by_default = true,
    .applies = freezes,
    .per_process = sizeof(struct process),
    .on = on,
};
