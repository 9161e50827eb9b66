/* SPDX-License-Identifier: Apache-2.0 */
/* Runs and observes one input of `muster fuzz`, in a worker. */
#include "sim/campaign/fuzz.h"
#include "sim/campaign/recent_activity.h"
#include "sim/fuzz/services.h"
#include "sim/judge/all_runs/check_tally.h"
#include "sim/judge/all_runs/exercised.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/judge/end_of_properties.h"
#include "sim/judge/recovery/flood_guard.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/verdict.h"
#include "sim/runner/run_judge.h"
#include "sim/runner/snapshots.h"
#include "sim/world/world_inside.h"

#include <assert.h>
#include <string.h>

#define POISON 0 /* of the arena: the cheapest */
/* After `duration`, a system that has recovered needs about a second to show it. */
#define OVERDUE_AFTER (2 * MUSTER_SECOND)

/* The observers of a run. */
struct watch {
    const struct muster_fuzz *fuzz;
    struct muster_coverage_watch coverage;
    struct muster_run_log *log; /* null: the input is run once */
    struct muster_plan *plan;         /* null: the input has no frame that adapts */
    const struct muster_world *world; /* null: nothing has been observed */
    bool *notes;
    struct muster_baseline *observed;
    struct muster_order_watch order;
    struct muster_baseline_watch baseline;
    struct muster_operation_watch *operations; /* null: the frame has no guide */
    struct muster_run_profile *profile;        /* null: it is no baseline of real programs */
    struct muster_line_watch lines;
    struct muster_member_set unwatched; /* nodes whose lines are yet to be watched */
    struct muster_cost_watch cost;
    muster_time *stopped_at; /* receives the time at which the run exceeds that, or would */
    _Atomic uint8_t *stage;
    const _Atomic bool *is_late;
    uint32_t input;
    bool has_programs;
    struct muster_recent_activity recent; /* of those */
};

static void observe(struct watch *x, const struct muster_world *w, const struct muster_record *r)
{
    const struct muster_plan *p = x->plan;
    if (r->process >= p->scenario->members || (p->trigger && p->trigger(r->kind) != r->kind))
        return;
    x->world = w;
    muster_baseline_record_use(x->observed, r);
    if (x->baseline.result)
        muster_baseline_record(&x->baseline, w, r);
    const uint32_t class = muster_event_class(r, p->scenario->process->message_names);
    if (class == 0)
        return;
    muster_order_record(&x->order, r, class);
    if (x->baseline.result && r->time >= p->first && r->time < p->calm &&
        muster_plan_can_wait_for(p, r->kind))
        muster_sample_add(&x->observed->events, r, class);
}

static void prepare_lines(struct watch *watch, struct muster_fuzz *x, uint32_t input)
{
    const struct muster_guide *guide = x->baselines[x->frame_of[input]].guide;
    const struct muster_plan *p = watch->plan;
    struct muster_fuzz_observations *seen = &x->seen[input];
    watch->unwatched =
        x->learns ? muster_member_set_first(p->scenario->members) : guide->usual_lines.nodes;
    for (uint32_t node = 0; node < p->scenario->members; node++) /* a JVM's baseline has no lines */
        if (x->baselines[x->frame_of[input]].observed.places[node] > 0)
            muster_member_set_add(&watch->unwatched, node);
    seen->has_lines = muster_host_of(p->scenario)->watch_lines && (p->possible & FAULT(STALL)) &&
                      !muster_strategy_is_skipped(&x->request.skipped, "holds") &&
                      (x->learns || p->count > 0) && muster_member_set_count(watch->unwatched) > 0;
    if (!seen->has_lines)
        return;
    memset(&seen->lines, 0, offsetof(struct muster_reached_lines, at));
    watch->lines = (struct muster_line_watch){&seen->lines, &guide->usual_lines, p->calm};
}

/* Other runs than the baseline begin with their first fault, which follows any snapshot. */
static void start_lines(struct watch *x, const struct muster_world *w,
                        const struct muster_record *r)
{
    const struct muster_plan *p = x->plan;
    if (!w->outside ||
        (p->count > 0 && (r->kind != MUSTER_EVENT_FIRED || r->time < p->entry[0].when.at)))
        return;
    for (uint32_t node = 0; node < p->scenario->members; node++)
        if (muster_member_set_has(x->unwatched, node))
            w->host->watch_lines(node, &x->lines);
    x->unwatched = (struct muster_member_set){{0}};
}

static void start_observing(struct watch *watch, struct muster_fuzz *x, uint32_t input)
{
    struct muster_fuzz_observations *seen = &x->seen[input];
    memset(seen->notes, 0, sizeof seen->notes);
    watch->notes = seen->notes;
    if (!x->plans[input].scenario || x->request.unguided)
        return;
    memset(&seen->features, 0, sizeof seen->features);
    memset(&seen->observed, 0, sizeof seen->observed);
    watch->plan = &x->plans[input];
    watch->observed = &seen->observed;
    seen->observed.events.random.state = watch->plan->seed;
    watch->order.features = &seen->features;
    watch->order.salt = x->frame_of[input];
    watch->order.reads_text = x->frames[x->frame_of[input]].real_programs;
    watch->baseline.result = x->learns ? &seen->observed : NULL;
    watch->baseline.until = watch->plan->calm;
    watch->baseline.real_programs = watch->order.reads_text;
    const struct muster_guide *guide = x->baselines[x->frame_of[input]].guide;
    if (guide) {
        static struct muster_operation_watch operations; /* too large to clear for every model */
        watch->operations = &operations;
        watch->profile = x->learns ? &seen->profile : NULL;
        muster_guide_watch(guide, watch->plan, &operations, &seen->operations);
        prepare_lines(watch, x, input);
        watch->cost = plan_watch_cost(watch->plan, &x->frames[x->frame_of[input]]);
        watch->stopped_at = &seen->stopped_at;
    }
}

/* In a baseline of real programs: faults begin only at `at`. Forget
 * the targets that were observed so far. The parent takes the time from the plan. */
static void begin_faults(struct watch *x, const struct muster_world *w, muster_time at)
{
    assert(x->plan && x->operations);
    x->plan->first = x->baseline.set_up = at;
    x->observed->events = (struct muster_event_sample){.random.state = x->plan->seed};
    if (w->waits)
        x->observed->waits_until_first = w->waits->count;
    muster_operations_restart(x->operations, at);
}

static void watch_setup(struct watch *x, const struct muster_world *w,
                        const struct muster_record *r)
{
    const bool was_set_up = x->profile->is_set_up;
    muster_run_profile_record(x->profile, w, r);
    if (was_set_up || !x->profile->is_set_up)
        return;
    const muster_time at = muster_fuzz_skip_setup(x->fuzz, x->fuzz->frame_of[0], x->profile);
    if (at > 0)
        begin_faults(x, w, x->observed->first_start.began = at);
}

static void watch_preparation(struct watch *x, const struct muster_world *w,
                              const struct muster_record *r)
{
    assert(x->plan);
    struct muster_first_start *start = &x->observed->first_start;
    if (!muster_first_start_record(start, w->scenario, x->plan->calm, r) ||
        start->faults_from <= x->plan->first)
        return;
    begin_faults(x, w, start->faults_from);
    x->observed->file_events = (struct muster_event_sample){0};
}

static void watch_cost(struct watch *x, const struct muster_world *w, muster_time now)
{
    const uint64_t waits = w->waits->count;
    if (now <= x->plan->first)
        x->observed->waits_until_first = waits;
    if (now <= x->plan->calm)
        x->observed->waits_until_calm = waits;
    const muster_time exhausted = w->failed ? 0 : plan_foresee_exhaustion(&x->cost, waits, now);
    if (exhausted == 0)
        return;
    *x->stopped_at = exhausted;
    world_fail_with((struct muster_world *)(uintptr_t)w, MUSTER_CAUSE_LIMIT, "limits",
                    EVIDENCE(TOO_BUSY), "its programs are too busy", (struct muster_mark){0});
}

/* A run that may be about to fail goes on. */
static void watch_budget(struct watch *x, const struct muster_world *w,
                         const struct muster_record *r)
{
    struct muster_fuzz_observations *seen = &x->fuzz->seen[x->input];
    seen->starts += r->kind == MUSTER_EVENT_PROCESS_STARTED && r->process_started.parent == 0;
    if (w->failed || *x->stage != MUSTER_STAGE_RUNNING || r->time >= w->scenario->duration ||
        !muster_fuzz_is_too_costly(x->fuzz, x->input, seen->starts, muster_world_work(w)))
        return;
    if (judge_history_so_far((struct muster_world *)(uintptr_t)w, false) ||
        (w->host->is_flooding && w->host->is_flooding(w->outside))) {
        *x->stage = MUSTER_STAGE_SUSPECTED;
        return;
    }
    seen->is_postponed = true;
    seen->stopped_at = r->time;
    world_fail_with((struct muster_world *)(uintptr_t)w, MUSTER_CAUSE_LIMIT, "limits",
                    EVIDENCE(TOO_BUSY), "it costs too much for now", (struct muster_mark){0});
}

/* A run that is still in the first stage soon after the time is up gets no verdict. */
static void watch_stage(struct watch *x, const struct muster_world *w,
                        const struct muster_record *r)
{
    if (r->time > w->scenario->duration + OVERDUE_AFTER)
        *x->stage = MUSTER_STAGE_OVERDUE;
    else if (*x->is_late && r->kind > MUSTER_EVENT_OP_INVOKE && r->kind <= MUSTER_EVENT_OP_INFO &&
             judge_history_so_far((struct muster_world *)(uintptr_t)w, false))
        *x->stage = MUSTER_STAGE_SUSPECTED;
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct watch *x = cookie;
    if (x->log)
        muster_run_log_keep(x->log, w, r);
    if (x->has_programs)
        muster_recent_activity_add(&x->recent, r);
    if (x->has_programs && *x->stage == MUSTER_STAGE_RUNNING)
        watch_stage(x, w, r);
    if (x->has_programs)
        watch_budget(x, w, r);
    if (x->lines.result)
        start_lines(x, w, r);
    if (x->plan && w->waits)
        watch_cost(x, w, r->time);
    if (x->profile) {
        watch_setup(x, w, r);
        watch_preparation(x, w, r);
    }
    if (x->baseline.result && r->kind == MUSTER_EVENT_DNS_LOOKUP)
        muster_lookups_add(&x->baseline.result->lookups, muster_world_scenario(w), r);
    if (x->plan && x->operations && (!x->plan->trigger || x->plan->trigger(r->kind) == r->kind))
        muster_operations_record(x->operations, r);
    if (x->plan && !muster_event_is_activity(r->kind))
        observe(x, w, r);
    if (x->baseline.result && muster_event_is_file(r->kind) && r->time < x->baseline.until &&
        r->time >= x->baseline.result->first_start.faults_from)
        muster_sample_add(&x->baseline.result->file_events, r, r->kind);
    if (r->kind < MUSTER_EVENT_WORLD)
        return; /* most records are inputs and effects, which coverage ignores */
    const uint32_t note = (uint32_t)r->kind - MUSTER_EVENT_NOTE - MUSTER_NOTE_CUSTOM;
    if (note < MUSTER_TURNS_NOTES)
        x->notes[note] = true;
    muster_coverage_record(&x->coverage, w, r);
}

static void open_watch(struct watch *watch, struct muster_fuzz *x, uint32_t input,
                       bool has_programs)
{
    struct muster_fuzz_observations *seen = &x->seen[input];
    memset(watch, 0, sizeof *watch);
    watch->fuzz = x;
    watch->input = input;
    seen->starts = 0;
    watch->coverage.seen = &x->coverage;
    watch->coverage.fresh = seen->fresh;
    watch->coverage.fresh_count = seen->fresh_count;
    watch->coverage.fresh_most = MUSTER_FUZZ_FRESH_MAX;
    watch->stage = &seen->stage;
    watch->is_late = &seen->is_late;
    watch->has_programs = has_programs;
    start_observing(watch, x, input);
}

/* Each load of a scenario creates the properties of its script again, so names must match them. */
static void report_judged(struct muster_fuzz_observations *seen,
                          const struct muster_scenario *of_frame, const struct muster_scenario *s,
                          const struct muster_verdict *v)
{
    seen->exercised = muster_exercised_any(v->judged, s);
    for (uint32_t i = 0; of_frame && i < of_frame->property_count; i++) {
        const struct muster_property *p = of_frame->properties[i].property;
        const uint32_t own = i < s->property_count && s->properties[i].property == p
                                 ? i
                                 : muster_scenario_property_index(s, p->name);
        seen->judged[i] = own < s->property_count && muster_exercised_has(v->judged, own);
    }
}

/* kept: cells of an earlier attempt, which this worker would not report again. */
static void clear_seen(struct muster_fuzz_observations *seen, uint32_t kept)
{
    seen->fresh_count = kept;
    seen->exercised = seen->has_lines = false;
    memset(seen->judged, 0, sizeof seen->judged);
    seen->tried = 0;
    seen->effective = seen->shown[0] = 0;
    seen->stopped_at = 0;
    seen->is_flooded = seen->is_postponed = false;
    seen->fired = MUSTER_FAULT_SET_ALL; /* in case the worker dies */
    seen->hidden.count = 0;
}

/* Up to its early end, a run is the same as at full length. After that only a pass counts, because
 * checks that come sooner than the scenario says may fail on a correct program. */
static bool is_conclusive(const struct muster_world *w, const struct muster_verdict *v)
{
    if (v->code != MUSTER_RUN_PASSED)
        return v->ended < w->scenario->duration;
    return w->recovery && w->recovery->stage == RECOVERY_WAIT_PASSED;
}

static muster_fault_set fired_kinds(const struct muster_world *w)
{
    muster_fault_set kinds = 0;
    for (uint32_t i = 0; i < w->scenario->entry_count; i++)
        if (w->entry[i].fired)
            kinds |= muster_fault_only(muster_fault_of(&w->scenario->timeline[i]));
    return kinds;
}

static void count_work(struct muster_fuzz_observations *seen, const struct muster_world *w)
{
    seen->work = muster_world_work(w);
    if (w->waits)
        seen->observed.waits = *w->waits;
    if (w->recovery)
        muster_operations_add_actions(&seen->operations, w->recovery->repair.actions);
}

static struct watch baseline_watch;

muster_record_sink muster_fuzz_watch_baseline(struct muster_fuzz *x, void **ret_cookie)
{
    assert(x->learns);
    memset(&x->seen[0], 0, sizeof x->seen[0]);
    x->plans[0].first = x->frames[x->frame_of[0]].base->first;
    open_watch(&baseline_watch, x, 0, true);
    *ret_cookie = &baseline_watch;
    return on_record;
}

void muster_fuzz_accept_baseline(struct muster_fuzz *x, const struct muster_world *w)
{
    static char room[MUSTER_PLAN_TEXT_MAX];
    struct muster_scenario *s =
        muster_scenario_of_text("plan.yaml", muster_fuzz_text_of(x, 0, room), x->registry, NULL);
    count_work(&x->seen[0], w);
    x->seen[0].is_written_baseline = s;
    /* It can serve as a control, but a plan has no changes of luck. */
    if (s && w->scenario->change_count == s->change_count && !w->failed)
        muster_judge_remember_pass(s, s->seed_first, judge_verdict(w));
    muster_scenario_free(s);
}

static void report_work(struct muster_fuzz_observations *seen, const struct watch *watch,
                        const struct muster_world *w, const struct muster_verdict *v,
                        struct muster_run_result *result)
{
    seen->fresh_count = watch->coverage.fresh_count;
    seen->fired = fired_kinds(w);
    count_work(seen, w);
    seen->is_flooded = w->flood.has_stopped;
    if (!seen->is_flooded)
        return;
    struct muster_text t = muster_text_in(result->text, sizeof result->text);
    muster_text_add(&t, v->text);
    muster_recent_activity_describe(&watch->recent, w->scenario, &t);
}

struct input_job {
    struct muster_fuzz *fuzz;
    struct muster_scenario *scenario; /* valid in the worker */
    uint32_t input, earlier_cells;
    muster_time early_end; /* 0, or the duration of the first run */
    muster_dur duration;   /* of the input */
    uint8_t shortcuts;     /* that the run may take */
    enum muster_purpose purpose;
    bool is_kept; /* as in a run order, like the next */
    struct muster_run_work baseline;
    struct muster_run_result result;
    bool can_repeat;
};

/* Only the baseline may fill it, because inputs run in no fixed order. */
static struct census *usual_for(const struct muster_fuzz *x, uint32_t input)
{
    struct census *usual = x->baselines[x->frame_of[input]].usual;
    return usual && !x->text[input] && (x->learns || usual->now > 0) ? usual : NULL;
}

static struct muster_run_order order_of(const struct input_job *job, struct muster_scenario *s,
                                        struct muster_shared_start *start, struct watch *watch)
{
    struct muster_fuzz *x = job->fuzz;
    static struct muster_shrink_outcome outcome; /* the baseline can serve as a control */
    memset(&outcome, 0, x->learns ? sizeof outcome : 0);
    s->duration = job->early_end > 0 ? job->early_end : job->duration;
    return (struct muster_run_order){
        s, s->seed_first, start ? start->arena : &x->runner.first, start, POISON, on_record, watch,
        .baseline = job->baseline,
        .usual = usual_for(x, job->input),
        .purpose = job->purpose,
        .shortcuts = job->shortcuts & (job->is_kept ? ~MUSTER_NO_ITEM_CONTROL : ~0),
        .is_kept = job->is_kept,
        .outcome = x->learns ? &outcome : NULL,
        .stage = watch->stage};
}

/* start: null for a run from scratch. Returns whether the run can be compared with a repeat. */
static bool run_scenario(struct input_job *job, struct muster_scenario *s,
                         struct muster_shared_start *start)
{
    struct muster_fuzz *x = job->fuzz;
    const uint32_t input = job->input;
    struct muster_fuzz_observations *seen = &x->seen[input];
    struct watch watch;
    struct muster_verdict v = {.code = MUSTER_RUN_INTERNAL};
    open_watch(&watch, x, input, muster_runner_confirms(s));
    if (!start && (x->orders[input].is_checked || muster_runner_confirms(s)))
        watch.log = &x->runner.log;
    muster_run_log_begin(&x->runner.log, 1);
    const struct muster_run_order order = order_of(job, s, start, &watch);
    const struct muster_world *w = muster_run_seed(&order, &v, &job->result);
    if (!w)
        return false;
    report_work(seen, &watch, w, &v, &job->result);
    if (seen->stopped_at > 0)
        return false;
    const bool is_brief = job->early_end > 0 || job->shortcuts & MUSTER_SHORT_WAITS;
    seen->shortcuts = w->shortcuts_taken;
    if (is_brief && !seen->is_flooded)
        seen->needs_full_length = seen->shortcuts & MUSTER_GIVES_UP_EARLY
                                      ? !muster_fuzz_is_listed_hang(x, input, s, &job->result)
                                      : job->early_end > 0 && !is_conclusive(w, &v);
    if (judge_has_found(w, ROW_SPIN)) { /* the same for all, whichever worker has waited */
        seen->shortcuts |= MUSTER_PRESUMED_SPINS;
        seen->needs_full_length = job->early_end > 0 && !is_conclusive(w, &v) &&
                                  !muster_fuzz_is_listed_hang(x, input, s, &job->result);
    }
    if (x->learns || (is_brief && seen->needs_full_length))
        return false;
    const struct input_facts facts = muster_fuzz_facts_of(x, input, s, &job->result);
    if (!x->text[input] && v.code != MUSTER_RUN_PASSED &&
        (muster_fuzz_known_for(x, input, s, &job->result) || judge_may_abstain(&facts)))
        seen->hidden = muster_world_hidden_failures((struct muster_world *)(uintptr_t)w, &v);
    report_judged(seen, x->frames[x->frame_of[input]].scenario, s, &v);
    if (x->tallies && !x->text[input])
        muster_check_tally_add_variant(x->tallies[x->frame_of[input]], order.arena);
    if (watch.world)
        muster_order_finish(&watch.order, watch.world);
    muster_fuzz_list_shown(seen, w);
    seen->tried = muster_coverage_tried(order.arena, s);
    seen->effective = muster_plan_effective(&x->plans[input], s, order.arena);
    if (w)
        muster_demands_review(&seen->demands, w);
    return watch.log;
}

static void run_input(void *data, const char *text, struct muster_shared_start *start)
{
    struct input_job *job = data;
    struct muster_fuzz *x = job->fuzz;
    struct muster_scenario *s =
        start ? muster_scenario_of_text("plan.yaml", text, x->registry, NULL) : job->scenario;
    assert(s);
    if (start && x->learns) {
        static struct muster_reached_lines unused; /* the programs still report to that watch */
        baseline_watch.lines.result = &unused;
        muster_fuzz_take_lessons(x);
    }
    if (!start)
        clear_seen(&x->seen[job->input], job->earlier_cells);
    job->can_repeat = run_scenario(job, s, start);
}

static bool needs_repeat(const void *data)
{
    const struct input_job *job = data;
    struct muster_fuzz *x = job->fuzz;
    const struct muster_fuzz_observations *seen = &x->seen[job->input];
    const struct muster_fuzz_order *order = &x->orders[job->input];
    if (seen->stopped_at > 0 || seen->is_flooded || job->result.hung ||
        order->known_hash == job->result.hash)
        return false;
    if (job->result.cause == MUSTER_CAUSE_LIMIT && !order->is_checked &&
        job->result.evidence.reason == MUSTER_REASON_LASTING_DAMAGE && x->draws)
        return false; /* it will not be judged */
    return order->is_checked ||
           !(job->result.code == MUSTER_REPORT_PASSED || seen->shortcuts & MUSTER_GIVES_UP_EARLY ||
             (job->early_end > 0 && seen->needs_full_length) ||
             muster_fuzz_is_duplicate(x, job->input, job->scenario, &job->result));
}

/* Whether a run has failed before any shortcut made a difference. Its repeat then takes none, and
 * so serves as a run of the input as it will be saved. */
static bool is_whole_failure(const struct input_job *job)
{
    const struct muster_fuzz_observations *seen = &job->fuzz->seen[job->input];
    return job->result.code != MUSTER_REPORT_PASSED && !(seen->shortcuts & MUSTER_GIVES_UP_EARLY) &&
           !(job->early_end > 0 && seen->needs_full_length);
}

static void repeats(void *data, const void *from_snapshot)
{
    struct input_job *job = data;
    job->purpose = MUSTER_FOR_REPEAT;
    job->fuzz->seen[job->input].was_repeated = true;
    job->is_kept = is_whole_failure(from_snapshot);
    job->shortcuts = job->is_kept ? 0 : job->shortcuts;
    job->early_end = job->is_kept ? 0 : job->early_end;
}

/* A run from a snapshot counts as the first of the two that show determinism, but only if they
 * agree. Otherwise two runs from scratch decide whose fault that is. */
static bool agrees(void *data, const void *from_snapshot)
{
    struct input_job *job = data;
    const struct input_job *other = from_snapshot;
    struct muster_run_result *r = &job->result;
    if (other->result.hash == r->hash && other->result.code == r->code)
        return true;
    job->fuzz->runner.shortcuts = job->shortcuts & MUSTER_SHORT_WAITS;
    muster_runner_repeat(&job->fuzz->runner, job->scenario, job->scenario->seed_first, r);
    return r->difference[0] || r->hung;
}

static void run_and_confirm(struct input_job data, const char *text,
                            struct muster_run_result *result)
{
    struct muster_fuzz *x = data.fuzz;
    struct muster_scenario *s = data.scenario;
    const struct muster_plan *p = &x->plans[data.input];
    struct muster_snapshot_job job = {.text = text,
                                      .seed = s->seed_first,
                                      .run = run_input,
                                      .data = &data,
                                      .size = sizeof data,
                                      .needs_repeat = needs_repeat,
                                      .agrees = agrees,
                                      .purpose = data.purpose,
                                      .is_costly = p->stretch.by > 0 || plan_has_burst(p) ||
                                                   !x->orders[data.input].may_test_snapshot,
                                      .repeats = repeats};
    data.earlier_cells = x->seen[data.input].fresh_count;
    data.result = (struct muster_run_result){.scenario = result->scenario, .seed = result->seed};
    job.until = data.is_kept ? 0 : muster_fuzz_shared_until(x, data.input, &job.slack);
    job.scenario = job.until > 0 ? s : NULL;
    if (!muster_snapshots_run(&job) && data.can_repeat && needs_repeat(&data)) {
        const bool is_whole = is_whole_failure(&data);
        s->duration = is_whole ? data.duration : s->duration;
        x->runner.shortcuts = is_whole ? 0 : data.shortcuts & MUSTER_SHORT_WAITS;
        muster_runner_repeat(&x->runner, s, s->seed_first, &data.result);
        x->seen[data.input].was_repeated = true;
    }
    s->duration = data.duration;
    x->runner.shortcuts = 0;
    *result = data.result;
}

struct muster_known_finding *muster_fuzz_simulate(struct muster_fuzz *x, uint32_t input,
                                                  struct muster_run_result *result)
{
    static char room[MUSTER_PLAN_TEXT_MAX];
    static struct muster_diagnostics d;
    struct muster_fuzz_observations *seen = &x->seen[input];
    const muster_dur before = muster_jobs_cpu(), borrowed = muster_snapshots_borrowed_cpu();
    clear_seen(seen, 0);
    seen->was_repeated = x->orders[input].known_hash != 0;
    seen->cpu = 0;
    seen->needs_full_length = false;
    seen->shortcuts = 0;
    memset(&d, 0, sizeof d);
    const char *text = muster_fuzz_text_of(x, input, room);
    struct muster_scenario *s = muster_scenario_of_text("plan.yaml", text, x->registry, &d);
    if (!s) {
        muster_run_result_fail(result, MUSTER_CAUSE_INVALID, "plan",
                               d.count > 0 ? d.at[0].text : "");
        return NULL;
    }
    const struct muster_fuzz_order *order = &x->orders[input];
    struct input_job job = {x, s, input, .early_end = order->early_end, .duration = s->duration,
                            .purpose = x->learns ? MUSTER_FOR_BASELINE : MUSTER_FOR_INPUT,
                            .is_kept = order->known_hash != 0};
    /* A failure after an early end is repeated in any case. */
    job.shortcuts =
        order->shortcuts | (order->hangs[0] || order->early_end > 0 ? MUSTER_SHORT_WAITS : 0);
    if (x->draws) /* a stored input runs to its end, like `muster run` */
        job.baseline = x->baselines[x->frame_of[input]].work;
    x->runner.usual = usual_for(x, input);
    run_and_confirm(job, text, result);
    if (seen->needs_full_length && result->code != MUSTER_REPORT_DIVERGED) {
        job.early_end = 0;
        job.shortcuts = order->shortcuts;
        if (!result->hung) /* only an input may presume a spin that it has seen */
            job.purpose = MUSTER_FOR_REPEAT;
        run_and_confirm(job, text, result);
    }
    x->runner.usual = NULL;
    if (result->code != MUSTER_REPORT_PASSED)
        seen->cpu = muster_time_since(muster_jobs_cpu(), before);
    muster_fuzz_judge_input(x, input, s, result);
    seen->spent = muster_time_since(muster_jobs_cpu() + muster_snapshots_borrowed_cpu(),
                                    before + borrowed);
    struct muster_known_finding *known = muster_fuzz_known_for(x, input, s, result);
    muster_scenario_free(s);
    return known;
}
