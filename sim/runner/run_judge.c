/* SPDX-License-Identifier: Apache-2.0 */
/* See run_judge.h. */
#include "sim/runner/run_judge.h"

#include "core/base/crc32c.h"
#include "sim/control.h"
#include "sim/judge/verdict.h"
#include "sim/runner/budget.h"
#include "sim/runner/control_run.h"
#include "sim/runner/jobs.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/run_costs.h"
#include "sim/runner/run_key.h"
#include "sim/runner/scrambled_messages.h"
#include "sim/runner/watchdog.h"
#include "sim/shrink/one_try.h"
#include "sim/trace/stored_failure.h"
#include "sim/world/scenario_hash.h"
#include "sim/world/world_inside.h"

void muster_judge_open(void)
{
    muster_cache_open();
    muster_costs_open();
}

/* ---- outcomes ---- */

static uint64_t key_of_outcome(uint64_t run, bool has_shortcut, uint8_t allowed)
{
    return muster_hash_mix(run, "outcome", has_shortcut ? 1 + (allowed & MUSTER_SHORT_WAITS) : 0);
}

/* A model's runs are so many and so short that only failures and controls are worth the space. */
static void remember(const struct muster_run_order *order, bool has_shortcut,
                     const struct muster_shrink_outcome *o)
{
    const struct muster_scenario *s = order->scenario;
    const bool is_cheap = o->code == MUSTER_RUN_PASSED && !muster_runner_confirms(s) &&
                          order->purpose != MUSTER_FOR_CONTROL;
    const bool is_lasting = o->cause != MUSTER_CAUSE_MACHINE && o->cause != MUSTER_CAUSE_EVENTS_MAX;
    /* The lines of a script move when its scenario is written again. */
    if (!is_cheap && is_lasting && !strstr(o->evidence.quote, s->path))
        muster_cache_add(
            key_of_outcome(muster_run_key(s, order->seed), has_shortcut, order->shortcuts), o,
            sizeof *o);
}

void muster_judge_remember_pass(const struct muster_scenario *s, uint64_t seed,
                                const struct muster_verdict *v)
{
    static struct muster_shrink_outcome o;
    assert(v->code == MUSTER_RUN_PASSED);
    o = (struct muster_shrink_outcome){.loaded = true, .events = v->events, .members = s->members};
    muster_cache_add(key_of_outcome(muster_run_key(s, seed), false, 0), &o, sizeof o);
}

/* The result must be that of a simulation, because what is cached depends on the number of jobs. */
bool muster_judge_recall(const struct muster_scenario *s, const struct muster_shrink_try *t,
                         struct muster_shrink_outcome *o)
{
    static struct muster_shrink_outcome known;
    const uint64_t run = muster_run_key(s, t->seed);
    bool is_known = muster_cache_find(key_of_outcome(run, false, 0), &known, sizeof known) &&
                    !(t->shortcuts & MUSTER_SHORT_WAITS && known.has_hung);
    if (!is_known && t->shortcuts & (MUSTER_SHORT_WAITS | MUSTER_NO_ITEM_CONTROL))
        is_known =
            muster_cache_find(key_of_outcome(run, true, t->shortcuts), &known, sizeof known);
    if (!is_known || known.events >= s->events_max)
        return false;
    known.limits = o->limits;
    known.warnings = o->warnings;
    if (t->until > 0 && known.failed_at > t->until)
        known.code = MUSTER_RUN_PASSED;
    *o = known;
    return true;
}

void muster_judge_control(const struct muster_scenario *s, const struct muster_doc *own,
                          uint64_t seed, struct muster_arena *a, struct muster_shrink_outcome *o)
{
    struct muster_memory m = {0};
    const struct muster_scenario control = muster_without_added_faults(s, own, &m);
    const struct muster_run_order order = {&control, seed, a, .purpose = MUSTER_FOR_CONTROL,
                                           .outcome = o};
    if (!muster_judge_recall(&control, &(struct muster_shrink_try){.seed = seed}, o))
        (void)muster_judge_run(&order, &(struct muster_verdict){0});
    muster_memory_free(&m);
}

/* ---- spins ---- */

static bool is_known_spin(uint64_t key)
{
    return muster_cache_find(key, &(bool){false}, sizeof(bool));
}

static void remember_spin(const struct muster_world *w)
{
    if (!judge_has_found(w, ROW_SPIN))
        return;
    const struct spin_memory *spin = &w->spin;
    const bool is_presumed = w->shortcuts_taken & MUSTER_GIVES_UP_EARLY;
    muster_cache_add(is_presumed ? spin->presumed_key : spin->run_key, &(bool){true}, sizeof(bool));
    muster_cache_add(spin->group_key, &(bool){true}, sizeof(bool));
}

/* ---- questions ---- */

/* The other simulations that one run has needed. They are counted after it. */
struct controls {
    uint32_t count;
    struct muster_simulation at[2 * MUSTER_TOPICS];
};

/* Whether the run passes with its checks, and without a shortcut or a question of its own. */
static bool passes(struct muster_world *w)
{
    const bool asks = muster_world_next_question(w);
    muster_world_finish(w, &(struct muster_verdict){0});
    return !asks && !w->failed && !w->shortcuts_taken;
}

bool muster_judge_answer(const struct muster_run_order *order, struct muster_verdict *v)
{
    struct muster_question *q = order->question;
    struct muster_world *w = muster_run_execute(order, NULL).world;
    if (!w || (q && muster_world_answer(w, q) == MUSTER_CAUSE_MACHINE))
        return false;
    if (!q && passes(w))
        muster_judge_remember_pass(order->scenario, order->seed, judge_verdict(w));
    *v = *judge_verdict(w);
    return true;
}

static void simulate(const struct muster_run_order *asker, const struct muster_scenario *s,
                     struct muster_question *q, struct muster_control_reply *reply,
                     struct controls *controls)
{
    muster_control_run(asker, s, q, reply);
    if (reply->run.purpose == MUSTER_FOR_CONTROL)
        controls->at[controls->count++] = reply->run;
}

static uint64_t key_of_distrust(const struct muster_scenario *s)
{
    return muster_hash_mix(muster_shared_start_family(s), "distrust", 0);
}

void muster_judge_distrust(const struct muster_scenario *s)
{
    muster_cache_add(key_of_distrust(s), &(bool){true}, sizeof(bool));
}

static bool is_distrusted(const struct muster_scenario *s)
{
    return muster_cache_find(key_of_distrust(s), &(bool){false}, sizeof(bool));
}

static bool checks_for_lost_items(const struct muster_world *w)
{
    for (uint32_t i = 0; i < w->use_count; i++)
        if (w->use[i].in_force &&
            muster_stored_failure_of(w->use[i].property->name).subject == MUSTER_ABOUT_LOST_ITEMS)
            return true;
    return false;
}

static bool is_known_to_pass(const struct muster_scenario *s, uint64_t seed)
{
    static struct muster_shrink_outcome o;
    return muster_judge_recall(s, &(struct muster_shrink_try){.seed = seed}, &o) &&
           o.code == MUSTER_RUN_PASSED;
}

/* Checks only end a run or prolong it. So one that passes them has lost no item, which zeroed data
 * say. Such a run may be the baseline, and the shrinker needs that of an input in any case. */
static bool answer_by_pass(const struct muster_world *w, const struct muster_question *q,
                           const struct muster_run_order *order, struct muster_control_reply *reply,
                           struct controls *controls)
{
    if (q->topic != MUSTER_ASK_LOST_ITEMS || !checks_for_lost_items(w) ||
        is_distrusted(w->scenario))
        return false;
    struct muster_scenario checked = q->scenario;
    checked.property_count = w->scenario->property_count;
    checked.final_count = w->scenario->final_count;
    checked.sources.sealed = true; /* real programs depend only on the resolved document */
    if (order->purpose == MUSTER_FOR_INPUT && !is_known_to_pass(&checked, w->first_seed))
        simulate(order, &checked, NULL, reply, controls);
    if (!is_known_to_pass(&checked, w->first_seed))
        return false;
    reply->answer = MUSTER_ANSWERED;
    return true;
}

/* An answer is known by the scenario that gives it, which other runs may ask about as well. It is
 * also known by the run that asks, because a saved finding has another text than its input. */
static void make_keys(const struct muster_world *w, const struct muster_question *q,
                      uint64_t keys[static 2])
{
    const struct muster_scenario *s = &q->scenario;
    const uint64_t asker = muster_hash_mix(w->hash, "", muster_shared_start_family(s));
    keys[0] = muster_run_key(s, w->first_seed);
    keys[1] = muster_hash_mix(muster_hash_document(asker, muster_doc_get(s->root, "workload")), "",
                              s->duration);
    const uint64_t kind = 4 * q->topic + 2 * is_distrusted(s) + (w->shortcuts & MUSTER_SHORT_WAITS);
    for (int i = 0; i < 2; i++)
        keys[i] = muster_hash_mix(muster_hash_mix(keys[i], "", kind), "",
                                  muster_crc32c(0, q->data, q->size));
}

/* A sign is no failure yet, so it belongs to the search. Only new inputs have a baseline.
 * Under `strict`, an input that is not judged would fail the campaign. */
static bool is_too_late(const struct muster_run_order *order, const struct muster_question *q)
{
    return muster_topics[q->topic].is_about_signs && order->purpose == MUSTER_FOR_INPUT &&
           order->baseline.time > 0 && !order->scenario->strict && muster_budget_is_spent();
}

static void answer(struct muster_world *w, struct muster_question *q,
                   const struct muster_run_order *order, struct controls *controls)
{
    const size_t size = sizeof(struct muster_control_reply) + q->size;
    struct muster_control_reply *reply = muster_subprocess_share(size);
    uint64_t keys[2];
    if (!reply)
        muster_memory_short();
    make_keys(w, q, keys);
    if (!muster_cache_find(keys[0], reply, size) && !muster_cache_find(keys[1], reply, size) &&
        !answer_by_pass(w, q, order, reply, controls))
        simulate(order, &q->scenario, q, reply, controls);
    q->answer = reply->answer == MUSTER_OPEN ? MUSTER_SKIPPED : reply->answer;
    if (reply->answer == MUSTER_OPEN) {
        world_fail(w, MUSTER_CAUSE_MACHINE, "machine",
                   "the control run that shows what the faults have caused could not be completed",
                   (struct muster_mark){0});
    } else {
        muster_cache_add(keys[0], reply, size);
        muster_cache_add(keys[1], reply, size);
        memcpy(q->data, reply->data, q->size);
        memcpy(q->problem, reply->problem, sizeof q->problem);
    }
    muster_subprocess_unshare(reply, size);
}

static void give_up(struct muster_question *q)
{
    q->answer = MUSTER_UNFINISHED;
    (void)snprintf(q->problem, sizeof q->problem, "the time of the campaign was up");
}

static void suspect(const struct muster_run_order *order)
{
    if (order->stage)
        *order->stage = MUSTER_STAGE_SUSPECTED;
}

/* Returns whether the verdict rests on a shortcut, which a reported failure must not. */
static bool settle_questions(const struct muster_run_order *order, struct muster_run_end end,
                             struct controls *controls)
{
    struct muster_world *w = end.world;
    const uint8_t allowed = order->shortcuts | (end.is_cut_short ? MUSTER_NO_OTHER_RUNS : 0);
    for (struct muster_question *q; (q = muster_world_next_question(w));) {
        if (q->topic != MUSTER_ASK_SIGNS_USUAL)
            suspect(order);
        if (allowed & (MUSTER_NO_OTHER_RUNS | muster_topics[q->topic].skipped_by))
            q->answer = MUSTER_SKIPPED;
        else if (is_too_late(order, q))
            give_up(q);
        else
            answer(w, q, order, controls);
        if (q->answer == MUSTER_SKIPPED && !muster_topics[q->topic].is_about_signs)
            w->shortcuts_taken |= MUSTER_NO_OTHER_RUNS;
    }
    return w->shortcuts_taken;
}

/* ---- a run ---- */

struct listeners {
    const struct muster_run_order *order;
    struct muster_memory memory;
    struct muster_shrink_outcome *outcome; /* may be null, like its observer */
    struct muster_try_observer *observer;
    struct muster_trace_writer *writer; /* may be null; else `file` is open */
    struct muster_temporary_file file;
};

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    const struct listeners *x = cookie;
    if (x->order->sink)
        x->order->sink(x->order->cookie, w, r);
    if (x->observer)
        muster_try_record(x->observer, w, r);
    if (x->writer)
        muster_trace_record(x->writer, w, r);
}

static bool is_enough(void *cookie, muster_time now)
{
    const struct muster_run_order *order = ((const struct listeners *)cookie)->order;
    return order->is_enough && order->is_enough(order->cookie, now);
}

static void open_listeners(struct listeners *x)
{
    const struct muster_run_order *order = x->order;
    const uint64_t limit = order->is_kept ? muster_cache_reserve_trace(order->scenario) : 0;
    x->outcome = order->outcome || !order->is_kept
                     ? order->outcome
                     : muster_memory_take(&x->memory, sizeof *x->outcome);
    if (x->outcome)
        x->observer = muster_try_observe(order->scenario, x->outcome, &x->memory);
    if (limit == 0 || !muster_temporary_file_open_large(&x->file))
        return;
    x->writer = muster_trace_create_as(x->file.path, order->scenario, order->seed, true);
    if (x->writer)
        muster_trace_writer_limit(x->writer, limit);
    else
        muster_temporary_file_close(&x->file);
}

static void close_listeners(struct listeners *x, struct muster_run_end end, bool has_shortcut,
                            const struct muster_verdict *v)
{
    const struct muster_run_order *order = x->order;
    const bool is_whole = end.world && !end.is_cut_short;
    if (x->observer)
        muster_try_conclude(x->observer, end, v);
    if (x->observer && is_whole)
        remember(order, has_shortcut, x->outcome);
    if (x->writer) {
        if (!is_whole || has_shortcut)
            (void)muster_trace_writer_close(x->writer, NULL);
        else if (muster_trace_close(x->writer, v) == 0)
            muster_cache_add_trace(order->scenario, order->seed, &x->file);
        muster_temporary_file_close(&x->file);
    }
    muster_memory_free(&x->memory);
}

static bool is_confirming;

bool muster_judge_is_confirming(void)
{
    return is_confirming;
}

struct muster_run_end muster_judge_run(const struct muster_run_order *order,
                                       struct muster_verdict *v)
{
    const muster_dur before = muster_jobs_cpu();
    struct listeners x = {.order = order};
    struct muster_run_order heard = *order;
    heard.is_known_spin = is_known_spin;
    open_listeners(&x);
    if (x.observer) {
        heard.sink = on_record;
        heard.is_enough = is_enough;
        heard.cookie = &x;
    }
    muster_watchdog_begin(order->arena);
    is_confirming = order->is_kept;
    const struct muster_run_end end = muster_run_execute(&heard, muster_runner_now);
    is_confirming = false;
    if (end.world && judge_failure(end.world) &&
        muster_cause_traits(judge_failure(end.world)->cause).is_bug)
        suspect(order);
    struct controls controls;
    controls.count = 0;
    const bool has_shortcut = end.world && settle_questions(order, end, &controls);
    if (end.world) {
        muster_world_finish(end.world, v);
        muster_message_scramble(v->text, order->scenario->names);
        remember_spin(end.world);
        const struct muster_simulation run = muster_costs_describe(order, v);
        muster_costs_add_run(&run);
    }
    for (uint32_t i = 0; i < controls.count; i++)
        muster_costs_add_run(&controls.at[i]);
    muster_watchdog_end();
    if (end.world && muster_cause_traits(v->cause).is_bug)
        suspect(order);
    close_listeners(&x, end, has_shortcut, v);
    if (!order->start) /* else only the snapshot's keeper knows the time */
        muster_costs_add_cpu(order->purpose, (int64_t)muster_time_since(muster_jobs_cpu(), before));
    return end;
}
