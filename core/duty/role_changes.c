/* SPDX-License-Identifier: Apache-2.0 */
/* Tells `on_change` when this member gains or loses the leadership, and when it learns that another
 * member has gained it. The first call says "follower": a former life may have died as the leader.
 */
#include "core/duty/duty_parts.h"

#include <assert.h>

static void remove_oldest(struct muster_role_changes *c)
{
    assert(c->count > 0);
    c->count--;
    memmove(c->waiting, c->waiting + 1, c->count * sizeof *c->waiting);
    memset(&c->waiting[c->count], 0, sizeof *c->waiting);
}

static void add_change(struct muster_role_changes *c, bool leads, uint64_t epoch,
                       const char *leader, struct muster_effects *out)
{
    assert(strlen(leader) < sizeof c->last.leader);
    c->last = (struct muster_role_change){.leads = leads, .epoch = epoch};
    memcpy(c->last.leader, leader, strlen(leader));
    if (c->count == MUSTER_ROLE_CHANGES_MAX)
        remove_oldest(c);
    c->waiting[c->count++] = c->last;
    muster_put_note_text(out, MUSTER_NOTE_ROLE_CHANGED, leader, leads, epoch);
}

static void call_with_oldest(struct muster_duty *d, muster_time now, struct muster_effects *out)
{
    struct muster_role_changes *c = &d->changes;
    const struct muster_role_change *change = &c->waiting[0];
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_PROGRAM);
    c->calls++;
    c->is_called = true;
    e->tag = role_changes_tag(c);
    e->program.operation =
        change->leads ? MUSTER_PROGRAM_TELL_LEADER : MUSTER_PROGRAM_TELL_FOLLOWER;
    e->program.epoch = change->epoch;
    e->program.kill_at = muster_time_add(now, d->cfg->on_change_timeout);
    muster_effects_data(out, e, change->leader, strlen(change->leader));
    remove_oldest(c);
}

void role_changes_advance(struct muster_duty *d, const struct muster_duty_view *v,
                          struct muster_effects *out)
{
    struct muster_role_changes *c = &d->changes;
    const bool has_lost = c->last.leads && !(v->is_own && v->epoch == c->last.epoch);
    if (c->calls == 0 || has_lost)
        add_change(c, false, c->last.epoch, "", out);
    const bool is_news = v->is_own ? !c->last.leads : v->epoch > c->last.epoch && !v->draining;
    if (is_news)
        add_change(c, v->is_own, v->epoch, v->leader, out);
    if (!c->is_called && c->count > 0)
        call_with_oldest(d, v->now, out);
}

void role_changes_ended(struct muster_duty *d, const struct muster_input *in,
                        struct muster_effects *out)
{
    d->changes.is_called = false;
    if (in->program.how != MUSTER_END_EXITED || in->program.code != 0)
        muster_put_note(out, MUSTER_NOTE_ON_CHANGE_FAILED, in->program.how, in->program.code);
}
