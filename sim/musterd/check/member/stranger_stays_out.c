/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a voter with a blank disk gives no order and takes no job until it has a vote. */
#include "core/base/crc32c.h"
#include "core/base/text.h"
#include "sim/musterd/check/command_log.h"

#define VALUES_MAX 32

/* A phase, or the dry run's "on", that some member was told. */
struct value {
    uint64_t hash;
    uint32_t stranger; /* 1 + the process, if only that stranger was told it; else 0 */
};

struct state {
    struct value value[VALUES_MAX];
    uint32_t count;
    bool has_several; /* voters have elected a leader, so a sole voter cannot give itself a vote */
};

struct process {
    bool has_voted; /* its disk has had a voter state since it was last replaced */
    bool is_blind;  /* it has had a reason of its own for a dry run */
};

static bool is_stranger(const struct muster_world *w, uint32_t process)
{
    const struct process *p = muster_state_of(w, process);
    return !p->has_voted && muster_check_needs_vote(w, process);
}

static struct value *find(struct state *s, struct muster_bytes text)
{
    for (uint32_t i = 0; i < s->count; i++)
        if (s->value[i].hash == muster_fingerprint(text))
            return &s->value[i];
    return NULL;
}

/* ---- orders ---- */

HANDLER(on_command, struct process, p)
{
    struct state *s = muster_shared(w);
    if (r->in_command.verb != MUSTER_VERB_PHASE && r->in_command.verb != MUSTER_VERB_DRY_RUN)
        return;
    const uint32_t stranger = is_stranger(w, r->process) ? 1U + r->process : 0;
    struct value *known = find(s, r->data);
    if (stranger)
        muster_judged(w);
    if (known && known->stranger != stranger)
        known->stranger = 0;
    else if (!known && s->count < VALUES_MAX)
        s->value[s->count++] = (struct value){muster_fingerprint(r->data), stranger};
}

static void judge_obeyed(struct muster_world *w, const struct muster_record *r,
                         struct muster_bytes text)
{
    struct value *v = find(muster_shared(w), text);
    if (!v || v->stranger == 0 || v->stranger == 1U + r->process)
        return;
    if (is_stranger(w, v->stranger - 1))
        JUDGE(w, r, false, "obeys '%.*s', which only %s was told, and that member has no vote yet",
              (int)text.size, (const char *)text.at, muster_world_name(w, v->stranger - 1));
}

/* enter_safe_mode needs no command, and nor does the initial phase. */
HANDLER(on_phase, void, own)
{
    const struct muster_phase_config *c = &config_of(w, r)->enhanced->phases;
    struct muster_bytes text = r->data, name;
    while ((name = muster_next_phase(&text)).size > 0)
        if (muster_phase_find(c, name) != c->initial && !muster_text_equal(name, "SAFE_MODE"))
            judge_obeyed(w, r, name);
}

HANDLER_DOES(on_orders_lost, struct process, p, p->is_blind = true)

HANDLER(on_dry_run, const struct process, p)
{
    if (r->dry_run.on && !p->is_blind)
        judge_obeyed(w, r, muster_text_bytes("on"));
}

/* ---- jobs ---- */

HANDLER(on_job, void, own)
{
    JUDGE(w, r, !is_stranger(w, r->process), "takes a job of the cluster, and has no vote yet");
}

/* ---- the disk ---- */

HANDLER(on_disk, struct process, p)
{
    struct state *s = muster_shared(w);
    if (p->has_voted || !muster_check_shows_vote(r) ||
        (s->has_several && muster_world_place(w, r->process)->voters == 1))
        return;
    p->has_voted = true;
    for (uint32_t i = 0; i < s->count; i++)
        if (s->value[i].stranger == 1U + r->process)
            s->value[i].stranger = 0;
}

HANDLER(on_elected, void, own)
{
    struct state *s = muster_shared(w);
    s->has_several |= muster_world_place(w, r->process)->voters > 1;
}

HANDLER_DOES(on_crash, struct process, p, p->has_voted &= r->crash.disk != DISK_LOST)

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {NOTE(PHASE), on_phase},
    {NOTE(ORDERS_LOST), on_orders_lost},
    {NOTE(DRY_RUN), on_dry_run},
    {NOTE(WORK_STARTED), on_job},
    {NOTE(DELEGATION_ACCEPTED), on_job},
    {NOTE(LEADER_ELECTED), on_elected},
    {INPUT(DISK), on_disk},
    {EVENT(DURABLE), on_disk},
    {EVENT(CRASH), on_crash},
    {0},
};

const struct muster_property muster_check_stranger_stays_out = {
    .name = "stranger_stays_out",
    .rule = "a voter with a blank disk gives no order and takes no job until the cluster or an "
            "operator has given it a vote",
    .explain =
        "A process of another cluster that is pointed at this Redis by mistake has a member's name "
        "and a blank disk (rule R24), and perhaps a config in which it is the only voter. "
        "No other member may obey a phase or a dry run that only it "
        "was told, and it may start no cron job, no work item and no action of the leader. A "
        "violation means that a staging machine can end production's SAFE_MODE, or use up the "
        "period of its daily job.",
    .assumes = MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_native_wire,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .on = on,
};
