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
        "A member that loses Redis either continues local actions or freezes. With `freeze`, an "
        "isolated member must not act at all: after a renew_deadline without a reply, on its own "
        "clock, no action may start until the next reply. Checked against the replies actually "
        "delivered. A violation means that the setting is applied only to cluster actions, which "
        "could not start anyway.",
    .by_default = true,
    .applies = freezes,
    .per_process = sizeof(struct process),
    .on = on,
};
