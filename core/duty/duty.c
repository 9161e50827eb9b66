/* SPDX-License-Identifier: Apache-2.0 */
/* The duty's way in: passes each call to the program of `while_leading`, or to `on_change`. */
#include "core/duty/duty_parts.h"

void muster_duty_init(struct muster_duty *d, const struct muster_duty_config *cfg)
{
    d->cfg = cfg;
}

enum muster_duty_wish muster_duty_ended(struct muster_duty *d, const struct muster_input *in,
                                        struct muster_effects *out)
{
    if (muster_duty_may_run(d) && in->tag == program_tag(&d->program))
        return leader_program_ended(d, in, out);
    if (d->changes.is_called && in->tag == role_changes_tag(&d->changes))
        role_changes_ended(d, in, out);
    return MUSTER_DUTY_GO_ON;
}

void muster_duty_advance(struct muster_duty *d, const struct muster_duty_view *v,
                         struct muster_effects *out)
{
    if (d->cfg->has_program)
        leader_program_advance(d, v, out);
    if (d->cfg->has_on_change)
        role_changes_advance(d, v, out);
}

muster_time muster_duty_deadline(const struct muster_duty *d)
{
    return d->program.restart_at > 0 ? d->program.restart_at : MUSTER_NEVER;
}

const char *muster_program_state_text(const struct muster_leader_program *p)
{
    static const char *const states[] = {"idle", "running", "stopping"};
    return p->restart_at > 0 ? "restarting" : states[p->state];
}

void muster_duty_describe(const struct muster_duty *d, struct muster_text *t)
{
    if (!d->cfg->has_program)
        return;
    muster_text_add(t, " program=");
    muster_text_add(t, muster_program_state_text(&d->program));
    muster_text_add(t, " failures=");
    muster_text_add_u64(t, d->program.failures);
}
