/* SPDX-License-Identifier: Apache-2.0 */
/* When the program of `while_leading` starts, until when it may run, and what follows its end. */
#include "core/duty/duty_parts.h"

#include <assert.h>

static void order(struct muster_leader_program *p, enum muster_program_operation operation,
                  muster_time term_at, muster_time kill_at, struct muster_effects *out)
{
    struct muster_effect *e = muster_effects_add(out, MUSTER_OUT_PROGRAM);
    e->tag = program_tag(p);
    e->program.operation = operation;
    e->program.epoch = p->epoch;
    e->program.term_at = term_at;
    e->program.kill_at = p->kill_at = kill_at;
}

/* TERM comes so early that the program has all of its stop_timeout within the lease. */
static muster_time term_time(const struct muster_duty *d, const struct muster_duty_view *v)
{
    return muster_time_since(v->until, d->cfg->stop_timeout);
}

static void start_program(struct muster_duty *d, const struct muster_duty_view *v,
                          struct muster_effects *out)
{
    struct muster_leader_program *p = &d->program;
    assert(p->state == MUSTER_PROGRAM_IDLE);
    p->state = MUSTER_PROGRAM_RUNNING;
    p->runs++;
    p->epoch = v->epoch;
    p->started_at = v->now;
    muster_put_note(out, MUSTER_NOTE_PROGRAM_STARTED, p->epoch, p->runs);
    order(p, MUSTER_PROGRAM_START, term_time(d, v), v->until, out);
}

static void stop_program(struct muster_duty *d, const struct muster_duty_view *v,
                         enum muster_stop_reason reason, struct muster_effects *out)
{
    struct muster_leader_program *p = &d->program;
    assert(p->state == MUSTER_PROGRAM_RUNNING);
    muster_time kill_at = muster_time_add(v->now, d->cfg->stop_timeout);
    p->state = MUSTER_PROGRAM_STOPPING;
    muster_put_note(out, MUSTER_NOTE_PROGRAM_STOPPING, p->epoch, reason);
    order(p, MUSTER_PROGRAM_STOP, v->now, muster_time_min(kill_at, p->kill_at), out);
}

static void supervise(struct muster_duty *d, const struct muster_duty_view *v, bool lasts,
                      struct muster_effects *out)
{
    if (!lasts)
        stop_program(d, v, MUSTER_STOP_LEADER_LOST, out);
    else if (v->draining)
        stop_program(d, v, MUSTER_STOP_SHUTDOWN, out);
    else if (v->yielding)
        stop_program(d, v, MUSTER_STOP_HANDOVER, out);
    else if (v->until > d->program.kill_at)
        order(&d->program, MUSTER_PROGRAM_EXTEND, term_time(d, v), v->until, out);
}

void leader_program_advance(struct muster_duty *d, const struct muster_duty_view *v,
                            struct muster_effects *out)
{
    struct muster_leader_program *p = &d->program;
    const bool lasts = v->is_own && v->epoch == p->epoch;
    if (!lasts) /* each leadership begins with all its restarts */
        p->failures = 0;
    if (!lasts || v->now >= p->restart_at)
        p->restart_at = 0;
    if (p->state == MUSTER_PROGRAM_RUNNING)
        supervise(d, v, lasts, out);
    else if (p->state == MUSTER_PROGRAM_IDLE && p->restart_at == 0 && v->may_start &&
             !v->draining && v->now < term_time(d, v))
        start_program(d, v, out);
}

/* ---- after the end ---- */

static muster_dur pause_after(const struct muster_duty_config *cfg, uint32_t failures)
{
    muster_dur pause = cfg->restart_pause;
    for (uint32_t i = 1; i < failures && pause < MUSTER_RESTART_PAUSE_MAX; i++)
        pause = muster_time_min(2 * pause, MUSTER_RESTART_PAUSE_MAX);
    return pause;
}

/* Plan the restart even if a handover is due: there may be no member to take over. */
static enum muster_duty_wish count_failure(struct muster_duty *d, muster_time now,
                                           struct muster_effects *out)
{
    struct muster_leader_program *p = &d->program;
    p->failures++;
    const muster_dur pause = pause_after(d->cfg, p->failures);
    const bool gives_up = p->failures > d->cfg->max_restarts;
    p->restart_at = muster_time_add(now, pause);
    muster_put_note(out, MUSTER_NOTE_PROGRAM_FAILED, p->epoch, p->failures, pause, gives_up);
    return gives_up ? MUSTER_DUTY_HAND_OVER : MUSTER_DUTY_GO_ON;
}

enum muster_duty_wish leader_program_ended(struct muster_duty *d, const struct muster_input *in,
                                           struct muster_effects *out)
{
    struct muster_leader_program *p = &d->program;
    const bool was_wanted = p->state == MUSTER_PROGRAM_RUNNING;
    p->state = MUSTER_PROGRAM_IDLE;
    muster_put_note(out, MUSTER_NOTE_PROGRAM_ENDED, p->epoch, in->program.how, in->program.code);
    if (muster_time_since(in->now, p->started_at) >= d->cfg->reset_after)
        p->failures = 0;
    if (d->cfg->on_exit == MUSTER_ON_EXIT_ONCE && in->program.how != MUSTER_END_SKIPPED)
        return MUSTER_DUTY_SHUT_DOWN;
    /* The guard ends a healthy program, too, when the member stands still. That is no failure. */
    if (in->program.how != MUSTER_END_EXITED)
        return MUSTER_DUTY_GO_ON;
    if (d->cfg->on_exit == MUSTER_ON_EXIT_STOP)
        return MUSTER_DUTY_SHUT_DOWN;
    return was_wanted ? count_failure(d, in->now, out) : MUSTER_DUTY_GO_ON;
}
