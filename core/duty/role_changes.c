/* SPDX-License-Identifier: Apache-2.0 */
/* Tells `on_change` when this member gains or loses the leadership, and when it learns that another
 * member has gained it. The first call says "follower": a former life may have died as the leader.
 * A change of mode or phase repeats the last role. */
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

/* A member works in PRIMARY until it knows better. */
static enum muster_fallback_mode mode_of(const struct muster_duty_view *v)
{
    return v->mode == MUSTER_MODE_UNKNOWN ? MUSTER_MODE_PRIMARY : v->mode;
}

static const char *phase_of(const struct muster_duty_view *v)
{
    return v->phase ? v->phase : "";
}

/* what: "role", "phase" or "mode". */
static void call(struct muster_duty *d, const struct muster_duty_view *v,
                 const struct muster_role_change *change, const char *what,
                 struct muster_effects *out)
{
    struct muster_role_changes *c = &d->changes;
    char room[MUSTER_NODE_NAME_MAX + MUSTER_NAME_MAX + 32];
    struct muster_text t = muster_text_in(c->phase, sizeof c->phase);
    muster_text_add(&t, phase_of(v));
    c->mode = mode_of(v);
    const char *const words[] = {change->leader, what, muster_mode_text(c->mode), c->phase};
    t = muster_text_in(room, sizeof room);
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        muster_text_add(&t, i > 0 ? "," : "");
        muster_text_add(&t, words[i]);
    }
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_PROGRAM);
    c->calls++;
    c->is_called = true;
    e->tag = role_changes_tag(c);
    e->program.operation =
        change->leads ? MUSTER_PROGRAM_TELL_LEADER : MUSTER_PROGRAM_TELL_FOLLOWER;
    e->program.epoch = change->epoch;
    e->program.kill_at = muster_time_add(v->now, d->cfg->on_change_timeout);
    muster_effects_data(out, e, room, t.length);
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
    if (c->is_called)
        return;
    if (c->count > 0) {
        call(d, v, &c->waiting[0], "role", out);
        remove_oldest(c);
    } else if (!v->draining && strcmp(c->phase, phase_of(v)) != 0) {
        call(d, v, &c->last, "phase", out);
    } else if (!v->draining && c->mode != mode_of(v)) {
        call(d, v, &c->last, "mode", out);
    }
}

void role_changes_ended(struct muster_duty *d, const struct muster_input *in,
                        struct muster_effects *out)
{
    d->changes.is_called = false;
    if (in->program.how != MUSTER_END_EXITED || in->program.code != 0)
        muster_put_note(out, MUSTER_NOTE_ON_CHANGE_FAILED, in->program.how, in->program.code);
}
