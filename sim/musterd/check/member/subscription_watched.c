/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member finds out within 10 s that its subscription has died in silence. */
#include "core/coordinator/redis_state.h"
#include "sim/musterd/check/check.h"

/* The docs' number, and not the constants of subscription.h: those are under test. */
#define NOTICED_WITHIN (10 * MUSTER_SECOND)

struct process {
    bool works;       /* a message has come since it last subscribed */
    bool was_held_up; /* it was paused or slow, or its clock was changed */
    muster_time died; /* true time; 0: the subscription lives, or there is none */
};

struct state {
    bool is_delayed; /* a link was changed: a message may be on its way for long */
};

static void judge_silence(const struct process *p, struct muster_world *w, uint32_t process)
{
    const struct state *s = muster_shared(w);
    if (p->died == 0 || p->was_held_up || s->is_delayed)
        return;
    const muster_dur silence = muster_world_now(w) - p->died;
    muster_judged(w);
    if (silence > muster_check_with_drift(muster_check_config_of(w, process), NOTICED_WITHIN) +
                      muster_world_round_trip(w, process))
        muster_violated(w, "%s has kept a dead subscription for " SECONDS "; the bound is " SECONDS,
                        muster_world_name(w, process), SECONDS_OF(silence),
                        SECONDS_OF(NOTICED_WITHIN));
}

/* A message that was on its way may still arrive. */
HANDLER_DOES(on_push, struct process, p, p->works = true, p->died = p->died ? r->time : 0)

HANDLER(on_reset, struct process, p)
{
    if (r->reset.silent && p->works)
        p->died = r->time;
}

/* A subscription gets its reply when it ends. */
HANDLER(on_reply, struct process, p)
{
    if ((r->tag & 0xff) != MUSTER_ASK_SUBSCRIBE)
        return;
    judge_silence(p, w, r->process);
    p->works = false;
    p->died = 0;
}

HANDLER_DOES(on_gone, struct process, p, p->works = false, p->died = 0)
HANDLER_DOES(on_link, void, own, ((struct state *)muster_shared(w))->is_delayed = true)

HANDLER(on_held_up, struct process, p)
{
    if (p) /* else the store's clock */
        p->was_held_up = true;
}

static void end(void *self, struct muster_world *w)
{
    for (uint32_t i = 0; i < muster_world_members(w); i++)
        judge_silence(muster_state_of(w, i), w, i);
}

static const struct muster_on on[] = {
    {INPUT(PUSH), on_push},     {INPUT(REPLY), on_reply},
    {EVENT(RESET), on_reset},   {EVENT(CRASH), on_gone},
    {NOTE(STOPPED), on_gone},   {EVENT(LINK), on_link},
    {EVENT(PAUSE), on_held_up}, {EVENT(SLOW), on_held_up},
    {EVENT(CLOCK), on_held_up}, {0},
};
static const uint8_t tags[] = {MUSTER_ASK_SUBSCRIBE, 0};

const struct muster_property muster_check_subscription_watched = {
    .name = "subscription_watched",
    .rule = "a member detects a silently dropped subscription within 10 s",
    .explain =
        "Firewalls drop idle connections first, and a dead subscription looks like a quiet one. "
        "The member still polls, but switchovers then take polls instead of round trips. A "
        "subscription is therefore probed after 5 s of silence and dropped 5 s later (rule R10). "
        "Checked after a silent reset, unless the member or a link was ever delayed. A violation "
        "means that only TCP keepalive ends such a connection.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_native_wire,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
    .end = end,
};
