/* SPDX-License-Identifier: Apache-2.0 */
/* Changes how long a run and its load last: see services.h. */
#include "sim/fuzz/services.h"

#include "sim/history/workload.h"
#include "sim/scenario/fuzz_faults.h"

/* An outage is cheap only while the programs mostly sleep, so a stretch has a budget of waits. A
 * run that far exceeds it is stopped, and later stretches are shorter. */
#define WAITS_BUDGET UINT64_C(30000) /* for a stretch; a few CPU seconds */
#define SAMPLE_WAITS (WAITS_BUDGET / 16)  /* give the rate in a stretch */
#define STRETCH_MIN  (60 * MUSTER_SECOND) /* a shorter one is not worth that */
#define STRETCH_MAX  (UINT64_C(8) * 3600 * MUSTER_SECOND)
/* One input in so many ends its load early. The others show what requests do after a fault, which
 * is all the more important if the history is the only check. */
#define EARLY_END_ONE_IN         3
#define EARLY_END_HISTORY_ONE_IN 8

static muster_time end_of(const struct muster_plan_entry *e)
{
    return e->when.at + e->when.then + muster_time_since(e->count, 1) * e->every + e->lasts;
}

/* The scenario's own entries keep their times, so a stretch must follow them. */
static muster_time earliest_stretch(const struct muster_plan *p, const struct muster_plan_frame *f)
{
    const struct muster_workload *load = f->scenario->workload;
    muster_time at = muster_time_max(plan_steady(p, f->baseline), load ? load->from : 0);
    for (uint32_t i = 0; i < p->given.count; i++) {
        const struct muster_plan_entry *e = &p->given.entry[i];
        at = muster_time_max(at, end_of(e) - e->lasts);
    }
    return at;
}

muster_time plan_end_of_load(const struct muster_plan *p)
{
    const struct muster_workload *load = p->scenario->workload;
    return load && load->until > 0 ? muster_time_min(load->until, p->calm) : p->calm;
}

/* A script may count on the time at which its scenario says that faults end. A finding always
 * states that time. */
static bool has_deadline(const struct muster_plan_frame *f)
{
    const struct muster_scenario *s = f->scenario;
    const muster_time usual = s->duration - s->duration / 3;
    const bool is_stated =
        f->finding ? f->base->calm / MUSTER_MILLISECOND != usual / MUSTER_MILLISECOND
                   : plan_sets(f, "until");
    return s->recovery == MUSTER_RECOVERY_WAIVED || (s->rules && is_stated);
}

bool plan_is_worth_stretching(const struct muster_plan_frame *f, muster_dur by)
{
    return by >= muster_time_max(STRETCH_MIN, 2 * f->base->duration);
}

/* The end of the baseline has no start-up. */
static muster_dur usual_time_per_wait(const struct muster_plan_frame *f)
{
    const struct muster_plan *p = f->base;
    const struct muster_baseline *b = f->baseline;
    const bool has_end = p->duration - p->calm >= p->duration / 8;
    const uint64_t waits = b->waits.count - (has_end ? b->waits_until_calm : 0);
    return (p->duration - (has_end ? p->calm : 0)) / (waits + 1);
}

static muster_dur affordable_at_baseline_rate(const struct muster_plan_frame *f)
{
    const muster_dur per_wait = usual_time_per_wait(f);
    const muster_dur limit = muster_time_min(per_wait, STRETCH_MAX / WAITS_BUDGET) * WAITS_BUDGET;
    return plan_is_worth_stretching(f, limit) ? limit : 0;
}

bool plan_excludes_long_outages(const struct muster_plan_frame *f)
{
    return muster_fault_list_of(muster_doc_get(f->scenario->root, "fuzz"), "without").variants &
           MUSTER_VARIANT_LONG_OUTAGE;
}

muster_dur plan_stretch_limit(const struct muster_plan_frame *f)
{
    const struct muster_plan *p = f->base;
    if (f->baseline->waits.count == 0 || plan_sets(f, "length") || p->stretch.by > 0 ||
        plan_excludes_long_outages(f) || has_deadline(f) ||
        earliest_stretch(p, f) + MUSTER_MILLISECOND >= plan_end_of_load(p))
        return 0;
    /* A stretch thins the load, so a baseline with load does not show what one costs. */
    return f->scenario->workload ? STRETCH_MAX : affordable_at_baseline_rate(f);
}

muster_dur plan_cheap_stretch(const struct muster_plan_frame *f)
{
    return muster_time_min(f->baseline->stretch_max, affordable_at_baseline_rate(f));
}

muster_time plan_stretch_start(const struct aim *a)
{
    const muster_time end = plan_end_of_load(a->p) - 1;
    const muster_time first = muster_time_min(earliest_stretch(a->p, a->f), end);
    const muster_dur lag = muster_random_between(a->r, (end - first) / 8, (end - first) / 3);
    return (first + lag) / MUSTER_MILLISECOND * MUSTER_MILLISECOND;
}

void plan_stretch(const struct aim *a, muster_time at, muster_dur by)
{
    struct muster_plan *p = a->p;
    assert(at < plan_end_of_load(p) && by <= a->f->baseline->stretch_max);
    if (by < MUSTER_SECOND)
        return;
    assert(p->stretch.by == 0);
    p->stretch = (struct muster_stretch){at, by / MUSTER_SECOND * MUSTER_SECOND};
    p->duration += p->stretch.by;
    p->calm += p->stretch.by;
    /* Its faults end within the stretch, and each request may start a program. So the full load
     * resumes only for as long as other inputs leave after their faults. */
    const struct muster_workload *load = p->scenario->workload;
    const muster_time until = at + (p->duration - p->calm);
    if (load && until > at && until < load->until)
        p->load_until = until + p->stretch.by;
}

bool plan_is_stretched(const struct muster_plan *p, const struct muster_plan_frame *f)
{
    return p->stretch.by > f->base->stretch.by;
}

struct muster_cost_watch plan_watch_cost(const struct muster_plan *p,
                                         const struct muster_plan_frame *f)
{
    if (!plan_is_stretched(p, f))
        return (struct muster_cost_watch){0};
    return (struct muster_cost_watch){.stretch = p->stretch,
                                      .waits_max = f->baseline->waits.count + 2 * WAITS_BUDGET,
                                      .usual_per_wait = usual_time_per_wait(f)};
}

/* Only heartbeats are sure to go on. Retries may back off at any time, however steady they are, so
 * what exceeds the baseline's rate does not count, nor does a rate that is still falling. */
muster_time plan_foresee_exhaustion(struct muster_cost_watch *x, uint64_t waits, muster_time now)
{
    const muster_time end = x->stretch.at + x->stretch.by;
    if (x->waits_max == 0 || now <= x->stretch.at || now >= end)
        return 0;
    if (waits > x->waits_max)
        return now;
    if (x->sampled_at == 0) { /* no sooner, or it would depend on the snapshot */
        x->sampled_at = now;
        x->sampled_waits = waits;
    }
    if (waits - x->sampled_waits < SAMPLE_WAITS)
        return 0;
    const muster_dur per_wait = (now - x->sampled_at) / (waits - x->sampled_waits);
    const bool is_steady = per_wait <= x->sampled_per_wait + x->sampled_per_wait / 4;
    x->sampled_at = now;
    x->sampled_waits = waits;
    x->sampled_per_wait = per_wait;
    const muster_dur left = (x->waits_max - waits) * muster_time_max(per_wait, x->usual_per_wait);
    return is_steady && left < (end - now) / 4 * 3 ? now + left : 0;
}

void plan_end_load_early(const struct muster_strategy_turn *t, struct muster_random *r)
{
    struct muster_plan *p = t->plan;
    const struct muster_scenario *s = t->frame->scenario;
    const struct muster_workload *load = s->workload;
    const struct muster_plan_entry *last = NULL;
    if (!load || p->stretch.by > 0 || (s->final_count == 0 && !load->has_model) ||
        !one_in(r, s->final_count > 0 ? EARLY_END_ONE_IN : EARLY_END_HISTORY_ONE_IN))
        return;
    for (uint32_t i = 0; i < plan_size(p); i++) {
        const struct muster_plan_entry *e = plan_at(p, i);
        if (plan_is_held(e))
            return; /* it lasts until the load makes progress */
        if (!last || end_of(e) >= end_of(last))
            last = e;
    }
    if (!last || last->when.event != 0)
        return;
    /* A final check may demand that some request has succeeded. */
    const muster_time start = muster_time_max(load->from, plan_steady(p, t->frame->baseline));
    /* A request that is still open when the fault ends would repair the damage, too. */
    const muster_time until = end_of(last) - last->lasts / 2;
    if (p->count > 0 && p->entry[0].when.at > start + p->pace && until > start &&
        until < load->until)
        p->load_until = until;
}
