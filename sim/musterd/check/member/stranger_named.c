/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member that finds another cluster under its own name says so, and does not join. */
#include "core/base/text.h"
#include "core/coordinator/redis_state.h"
#include "core/records/member_settings.h"
#include "sim/musterd/check/check.h"

struct process {
    bool may_tell;    /* it has read the settings of another cluster's member … */
    bool must_tell;   /* … while it worked, and not said so */
    bool must_refuse; /* it had not joined by then, and the stranger has a vote */
};

static bool is_member(const struct muster_place *place, struct muster_bytes name)
{
    for (uint32_t i = 0; i < place->count; i++)
        if (muster_text_equal(name, place->names[i]))
            return true;
    return false;
}

/* Whether settings list voters, as "voter=NAME:DISK", and none of them is a member here. */
static bool has_other_voters(const struct muster_place *place, struct muster_bytes settings)
{
    bool has_voters = false;
    while (settings.size > 0) {
        struct muster_bytes key, name, word = muster_text_token(&settings);
        if (!muster_text_split(&word, '=', &key) || !muster_text_equal(key, "voter"))
            continue;
        (void)muster_text_split(&word, ':', &name);
        if (is_member(place, name))
            return false;
        has_voters = true;
    }
    return has_voters;
}

static void judge_told(const struct process *p, struct muster_world *w, uint32_t process)
{
    if (p->must_tell)
        muster_violated(w, "%s has read the settings of another cluster, and does not say so",
                        muster_world_name(w, process));
}

HANDLER(on_reply, struct process, p)
{
    const struct muster_place *place = muster_world_place(w, r->process);
    const struct muster_observed *o = muster_world_observed(w, r->process);
    struct muster_member_settings settings;
    struct muster_flat_value v;
    if ((r->tag & 0xff) != MUSTER_ASK_STRANGER || r->status != MUSTER_STATUS_OK ||
        muster_check_values(r->data, &v, 1) != 1 ||
        muster_member_settings_parse(&settings, place, v.bytes) != 0 ||
        !has_other_voters(place, v.bytes))
        return;
    p->may_tell = true;
    if (o->refuses || o->drains)
        return;
    muster_judged(w);
    p->must_tell = true;
    p->must_refuse = o->joined == 0 && !settings.is_blank;
}

HANDLER(on_told, struct process, p)
{
    JUDGE(w, r, p->may_tell, "takes a member for one of another cluster, though it is not");
    p->may_tell = p->must_tell = false;
}

HANDLER(on_joined, const struct process, p)
{
    if (p->must_refuse)
        VIOLATED(w, r, "joins, though another cluster has this one's name in the same Redis");
}

HANDLER_DOES(on_restart, struct process, p, judge_told(p, w, r->process), *p = (struct process){0})

static void end(void *self, struct muster_world *w)
{
    for (uint32_t i = 0; i < muster_world_members(w); i++)
        judge_told(muster_state_of(w, i), w, i);
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {NOTE(FOREIGN_CLUSTER), on_told},
    {NOTE(JOINED), on_joined},
    {EVENT(RESTART), on_restart},
    {0},
};
static const uint8_t tags[] = {MUSTER_ASK_STRANGER, 0};

const struct muster_property muster_check_stranger_named = {
    .name = "stranger_named",
    .rule = "a member that finds another cluster under its own name in Redis says so, and does not "
            "join if it has not yet",
    .explain =
        "Two clusters with one name and one Redis share the leader record, so each keeps the "
        "other from having a leader. Their members have no voter in common, while those of one "
        "cluster have, also during a change of voters (rule R9). Checked against the settings "
        "that a member really gets when it asks about a name that it does not know. A violation "
        "means that two clusters merge in silence, or that a new member is taken for a stranger.",
    .by_default = true,
    .applies = muster_to_native_wire,
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
    .end = end,
};
