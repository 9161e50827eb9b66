/* SPDX-License-Identifier: Apache-2.0 */
/* Executors and targets: carry out the actions of processes.
 *
 * An executor runs on the machine of its process: it stops when the process is paused, and reads
 * the lease clock again before it starts an action (R14). A target compares the epoch of an action
 * with the highest one it knows, and recognizes repeated ones by intent and attempt. An action that
 * has left the executor arrives even if the sender cancels it: only the target can stop it.
 * A crash of the sender can, too, if the action is a command on that machine (`on_crash`).
 * The guard of a cluster action cancels it at the end of its lease, even if the process is paused.
 *
 * A target may be busy, as the lock of muster-fence makes it: while it runs an action of a leader,
 * other actions and seals wait. An action that is still waiting at its not_after ends as FENCED.
 */
#include "core/base/effect_ids.h"
#include "core/base/text.h"
#include "sim/system.h"
#include "sim/world/limit_reached.h"
#include "sim/world/machines/action_harm.h"
#include "sim/world/machines/action_labels.h"
#include "sim/world/machines/network.h"
#include "sim/world/machines/targets.h"
#include "sim/world/observe/mistakes.h"
#include "sim/world/timeline/entry_effects.h"

#include <stdio.h>
#include <string.h>

#define SEEN       (sizeof((struct target *)0)->seen / sizeof((struct target *)0)->seen[0])
#define ITEMS_MAX  (UINT32_C(1) << 17)
#define LOOK_EVERY (50 * MUSTER_MILLISECOND) /* whether a target is still busy */
#define OVERDUE    (5 * MUSTER_SECOND) /* after its timeout muster-fence ends a command by itself */

/* Create the table of work items: twice as many entries as the timeline can submit. An entry with
 * `whenever` counts SEEN times. */
static bool items_create(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    uint64_t items = 0, size = 1;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->verb == MUSTER_DO_WORK)
            items += (uint64_t)e->count * w->process_capacity * (e->whenever ? SEEN : 1);
    }
    if (items == 0)
        return true;
    while (size < 2 * items && size < ITEMS_MAX)
        size *= 2;
    w->item = muster_arena_take(w->arena, size * sizeof *w->item);
    w->item_mask = (uint32_t)size - 1;
    return w->item != NULL;
}

/* Find the entry of a work item: its own, a free one or, in a full table, that of another item. */
static struct item *find_item(struct muster_world *w, uint64_t intent)
{
    for (uint32_t i = 0; i <= w->item_mask; i++) {
        struct item *item = &w->item[(intent + i) & w->item_mask];
        if (item->intent == intent || item->intent == 0)
            return item;
    }
    return &w->item[intent & w->item_mask];
}

bool target_create(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    if (!items_create(w))
        return false;
    w->target_count = s->target_count + 1;
    w->target = muster_arena_take(w->arena, w->target_count * sizeof *w->target);
    if (!w->target)
        return false;
    for (uint32_t i = 0; i < s->target_count; i++)
        w->target[i].config = s->target[i];
    struct muster_target_config *other = &w->target[s->target_count].config;
    snprintf(other->name, sizeof other->name, "default");
    other->takes = 100 * MUSTER_MILLISECOND;
    other->heals = MUSTER_ANY;
    other->fences = other->deduplicates = true;
    other->on_crash = s->action_on_crash;
    return true;
}

/* Find the target of an action: its own, the scenario's `default`, or the built-in one. */
static uint32_t target_of(const struct muster_world *w, struct muster_bytes action)
{
    uint32_t others = w->target_count - 1;
    for (uint32_t i = 0; i + 1 < w->target_count; i++) {
        if (muster_text_equal(action, w->target[i].config.runs))
            return i;
        if (strcmp(w->target[i].config.runs, "default") == 0)
            others = i;
    }
    return others;
}

/* Find the target of an effect. The name of the action is the first text in its data. */
static uint32_t find_target(const struct muster_world *w, struct muster_bytes data)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(data);
    int error = muster_flat_next(&r, &v); /* the array, then its first element */
    if (error == 0)
        error = muster_flat_next(&r, &v);
    return error == 0 ? target_of(w, v.bytes) : w->target_count - 1;
}

bool action_waits(const struct process *x, uint32_t run, uint32_t generation)
{
    return (x->run_mask >> run & 1) && x->run[run].generation == generation;
}

static uint32_t find_run(struct process *x, uint64_t intent)
{
    for (uint32_t left = x->run_mask; left != 0; left &= left - 1)
        if (x->run[__builtin_ctz(left)].intent == intent)
            return (uint32_t)__builtin_ctz(left);
    return MUSTER_ANY;
}

/* Schedule the result of a run for its process. */
static struct event *report_result(struct muster_world *w, uint32_t p, uint32_t run, muster_time t,
                                   enum muster_result result, uint64_t epoch, uint64_t cause)
{
    struct run *x = &w->process[p].run[run];
    x->state = RUN_DONE;
    x->due = MUSTER_NEVER;
    struct event *e = process_input(w, p, t, MUSTER_IN_ACTION, x->message, cause);
    e->other = (uint16_t)run;
    e->generation = x->generation;
    e->tag = x->intent;
    e->arg[0] = result;
    e->arg[1] = x->attempt;
    e->arg[2] = epoch;
    return e;
}

void action_begin(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                  uint64_t message, uint64_t cause)
{
    struct process *x = &w->process[p];
    if (x->run_mask == (UINT32_C(1) << RUNS_MAX) - 1) {
        world_full(w, MUSTER_FULL_ACTIONS, p, RUNS_MAX);
        x->run_mask >>= 1;
    }
    uint32_t i = (uint32_t)__builtin_ctz(~x->run_mask);
    struct run *run = &x->run[i];
    uint32_t generation = run->generation + 1;
    *run = (struct run){.state = RUN_WAITING,
                        .generation = generation,
                        .intent = e->tag,
                        .attempt = e->action.attempt,
                        .epoch = e->action.epoch,
                        .message = message,
                        .not_after = e->action.not_after,
                        .until = muster_action_lease_end(e),
                        .due = MUSTER_NEVER,
                        .timeout = e->action.timeout,
                        .end_slot = NO_SLOT};
    run->target = (uint16_t)find_target(w, e->data);
    if (w->system->answers_caller && w->system->answers_caller(w, p, e->data, &run->caller_leaves))
        run->caller_leaves = muster_time_max(run->caller_leaves, 1);
    else if (run->target > 0 && run->target == w->target_count - 1)
        mistake_in_action(w, p, e); /* the scenario has targets, but none for it */
    x->run_mask |= UINT32_C(1) << i;
    uint32_t slot = world_event(w, EV_EXECUTE, (uint16_t)p);
    struct event *ev = world_at(w, slot);
    ev->incarnation = x->incarnation;
    ev->other = (uint16_t)i;
    ev->generation = generation;
    ev->cause = cause;
    const struct muster_latency start = {20 * MUSTER_MICROSECOND, 300 * MUSTER_MICROSECOND, 0, 0};
    world_push(w, w->now + world_draw(w, &start, &x->executor), MUSTER_CLASS_DELIVERY, slot);
}

static void send_to_target(struct muster_world *w, uint32_t p, uint32_t i, uint64_t cause)
{
    struct process *x = &w->process[p];
    struct run *run = &x->run[i];
    uint32_t slot = world_event(w, EV_TARGET, (uint16_t)p);
    struct event *e = world_at(w, slot);
    run->end_slot = slot;
    e->other = run->target;
    e->generation = run->generation;
    e->incarnation = x->incarnation;
    e->message = run->message;
    e->cause = cause;
    e->tag = run->intent;
    e->arg[0] = run->epoch;
    e->arg[1] = run->attempt;
    e->arg[2] = i;
    e->arg[3] = w->host->has_token && w->host->has_token(x->self, run->intent);
    e->action.not_after = muster_clock_when(&x->lease, run->not_after);
    e->action.timeout = run->timeout;
    muster_dur d = network_latency(w, endpoint_of_process(w, p), endpoint_of_target(w, run->target),
                                   0, &x->executor);
    world_push(w, w->now + d, MUSTER_CLASS_DELIVERY, slot);
}

static void answer_caller(struct muster_world *w, uint32_t p, uint32_t i, uint64_t cause)
{
    const struct run *run = &w->process[p].run[i];
    if (w->now >= run->caller_leaves) {
        report_result(w, p, i, w->now, MUSTER_RESULT_FAILED, 0, cause);
        return;
    }
    struct muster_record r = {.kind = MUSTER_EVENT_TARGET_STARTED,
                              .process = (uint16_t)p,
                              .message = run->message,
                              .cause = cause,
                              .arg = {run->intent, 0, run->attempt, run->target}};
    w->target[run->target].accepted++;
    r.cause = world_emit(w, &r);
    r.kind = MUSTER_EVENT_TARGET_ENDED;
    r.target_ended.result = MUSTER_RESULT_SUCCESS;
    report_result(w, p, i, w->now, MUSTER_RESULT_SUCCESS, 0, world_emit(w, &r));
}

void action_execute(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    uint32_t p = e->process, i = e->other;
    struct process *x = &w->process[p];
    if (e->incarnation == x->incarnation && x->running && x->paused) {
        list_add(w, &x->backlog, slot);
        return;
    }
    bool current = e->incarnation == x->incarnation && x->running &&
                   action_waits(x, i, e->generation) && x->run[i].state == RUN_WAITING;
    uint64_t cause = e->cause;
    world_release(w, slot);
    if (!current)
        return;
    struct run *run = &x->run[i];
    if (run->caller_leaves > 0) {
        answer_caller(w, p, i, cause);
        return;
    }
    muster_time clock = muster_time_max(muster_clock_read(&x->lease, w->now), x->last_now);
    bool late = run->epoch != 0 && clock > run->not_after;
    struct muster_record r = {.process = (uint16_t)p,
                              .message = run->message,
                              .cause = cause,
                              .arg = {run->intent, run->epoch, run->not_after, clock}};
    r.kind = late ? MUSTER_EVENT_EXECUTOR_DROPPED : MUSTER_EVENT_EXECUTOR_STARTED;
    bool silent = !late && run->attempt == 0; /* a seal starts no action */
    uint64_t number = silent ? cause : world_emit(w, &r);
    if (late) {
        report_result(w, p, i, w->now, MUSTER_RESULT_FENCED, 0, number);
        return;
    }
    run->state = RUN_SENT;
    run->due = muster_time_add(clock, run->timeout);
    send_to_target(w, p, i, number);
    process_arm(w, p);
}

static void send_result(struct muster_world *w, const struct event *e, enum muster_result result,
                        uint64_t epoch, uint64_t cause)
{
    struct process *x = &w->process[e->process];
    uint32_t i = (uint32_t)e->arg[2];
    if (e->incarnation != x->incarnation || !x->running || !action_waits(x, i, e->generation) ||
        x->run[i].state == RUN_DONE)
        return;
    uint32_t from = endpoint_of_target(w, e->other);
    muster_time t = w->now + network_latency(w, from, e->process, 0, &x->executor);
    muster_time due = x->run[i].due;
    report_result(w, e->process, i, t, result, epoch, cause)->from = from + 1;
    x->run[i].due = due; /* the executor's timeout applies until the result arrives */
}

/* Handle a seal. A target that does not fence reports an error. */
static void handle_seal(struct muster_world *w, const struct event *e)
{
    struct target *t = &w->target[e->other];
    struct muster_record r = {.kind = MUSTER_EVENT_TARGET_SEALED,
                              .process = e->process,
                              .message = e->message,
                              .cause = e->cause,
                              .arg = {e->tag, e->arg[0], t->highest, e->other}};
    if (!t->config.fences) {
        send_result(w, e, MUSTER_RESULT_FAILED, 0, e->cause);
    } else if (muster_seal_is_probe(e->tag) && e->arg[0] <= t->highest) {
        send_result(w, e, MUSTER_RESULT_SUCCESS, t->highest, e->cause); /* no news */
    } else if (e->arg[0] < t->highest) {
        r.kind = MUSTER_EVENT_TARGET_REFUSED;
        send_result(w, e, MUSTER_RESULT_FENCED, t->highest, world_emit(w, &r));
    } else {
        t->highest = e->arg[0];
        send_result(w, e, MUSTER_RESULT_SUCCESS, t->highest, world_emit(w, &r));
    }
}

/* A target's knowledge about an effect. */
struct memory {
    bool stale; /* it has accepted this work item with a higher number */
    bool seen;  /* it has executed this effect before */
};

static struct memory find_effect(struct muster_world *w, const struct target *t,
                                 const struct event *e)
{
    struct memory m = {0};
    if (w->item && muster_work_is_intent(e->tag)) {
        const struct item *item = find_item(w, e->tag);
        bool known = item->intent == e->tag;
        return (struct memory){known && e->arg[1] < item->number,
                               known && e->arg[1] == item->number};
    }
    for (uint32_t i = 0; i < SEEN; i++)
        m.seen |= t->seen[i].intent == e->tag && t->seen[i].attempt == e->arg[1];
    return m;
}

static void remember_effect(struct muster_world *w, struct target *t, const struct event *e)
{
    if (w->item && muster_work_is_intent(e->tag)) {
        struct item *item = find_item(w, e->tag);
        if (item->intent != 0 && item->intent != e->tag)
            muster_limit_reached(w,
                                 "the targets remember %u work items; submit them "
                                 "with `count` in place of `whenever`, up to %u",
                                 (unsigned)w->item_mask + 1, (unsigned)ITEMS_MAX);
        *item = (struct item){e->tag, e->arg[1]};
        return;
    }
    t->seen[t->seen_next].intent = e->tag;
    t->seen[t->seen_next].attempt = e->arg[1];
    t->seen_next = (t->seen_next + 1) % SEEN;
}

/* Note at the sender's run, if that still waits, how far its event at the target is. */
static void follow_run(struct muster_world *w, uint32_t slot, enum run_state state)
{
    const struct event *e = world_at(w, slot);
    struct process *x = &w->process[e->process];
    uint32_t i = (uint32_t)e->arg[2];
    if (e->incarnation != x->incarnation || !action_waits(x, i, e->generation) ||
        x->run[i].state == RUN_DONE)
        return;
    x->run[i].state = (uint8_t)state;
    x->run[i].end_slot = slot;
}

/* ---- busy targets ---- */

/* True if an effect or a seal takes the lock of its target. A local action does not: it runs on the
 * machine of its member. */
static bool needs_lock(const struct target *t, const struct event *e)
{
    return t->config.fences && t->config.busy != MUSTER_BUSY_NEVER && e->arg[0] != 0;
}

static bool is_busy_for(const struct target *t, const struct event *e)
{
    return needs_lock(t, e) && t->running > 0 &&
           (t->config.busy == MUSTER_BUSY_ALWAYS || t->running_epoch != e->arg[0]);
}

static void release_lock(struct muster_world *w, struct event *e)
{
    w->target[e->other].running -= e->action.keeps_busy;
    e->action.keeps_busy = false;
}

static void wait_for_lock(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    if (e->type == EV_TARGET) {
        struct muster_record r = {.kind = MUSTER_EVENT_TARGET_BUSY,
                                  .process = e->process,
                                  .message = e->message,
                                  .cause = e->cause,
                                  .arg = {e->tag, e->arg[0], w->target[e->other].running_epoch,
                                          e->other}};
        e->cause = world_emit(w, &r);
        e->type = EV_TARGET_WAIT;
        follow_run(w, slot, RUN_QUEUED);
    }
    world_push(w, w->now + LOOK_EVERY, MUSTER_CLASS_DELIVERY, slot);
}

/* True if an effect or a seal waits no longer: its executor has killed it, or it is too late. */
static bool gives_up(struct muster_world *w, const struct event *e)
{
    const bool too_late = e->arg[1] != 0 && w->now > e->action.not_after;
    if (too_late)
        send_result(w, e, MUSTER_RESULT_FENCED, 0, e->cause);
    return too_late || e->late;
}

/* ---- at the target ---- */

/* When the guard stops an action that runs at its target, in true time; or MUSTER_NEVER. */
static muster_time guard_time(const struct muster_world *w, const struct event *e)
{
    const struct process *x = &w->process[e->process];
    const struct run *run = &x->run[e->arg[2]];
    const bool is_guarded = e->incarnation == x->incarnation &&
                            action_waits(x, (uint32_t)e->arg[2], e->generation) &&
                            run->state == RUN_RUNNING && run->until != MUSTER_NEVER;
    return is_guarded ? muster_clock_when(&x->lease, run->until) : MUSTER_NEVER;
}

/* A request that reaches its target after the guard's time is out of the guard's reach. */
static void await_end(struct muster_world *w, uint32_t slot)
{
    const struct event *e = world_at(w, slot);
    const muster_time guard = guard_time(w, e), end = e->action.ends_at;
    world_push(w, guard > w->now && guard < end ? guard : end, MUSTER_CLASS_DELIVERY, slot);
}

/* The target accepts an effect and starts it. */
static void accept_effect(struct muster_world *w, uint32_t slot, struct muster_record *r)
{
    struct event *e = world_at(w, slot);
    struct target *t = &w->target[e->other];
    remember_effect(w, t, e);
    t->accepted++;
    r->kind = MUSTER_EVENT_TARGET_STARTED;
    e->cause = world_emit(w, r);
    e->type = EV_TARGET_END;
    follow_run(w, slot, RUN_RUNNING);
    muster_dur takes = t->config.takes;
    if (needs_lock(t, e)) {
        const muster_dur longest = muster_time_add(e->action.timeout, OVERDUE);
        e->action.keeps_busy = true;
        e->action.overdue = takes > longest;
        takes = muster_time_min(takes, longest);
        t->running++;
        t->running_epoch = e->arg[0];
    }
    e->action.ends_at = muster_time_add(w->now, takes);
    await_end(w, slot);
}

void action_arrive(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    uint32_t from = endpoint_of_process(w, e->process), to = endpoint_of_target(w, e->other);
    if (e->type == EV_TARGET && network_holds(w, from, to, slot))
        return;
    if (e->type == EV_TARGET_WAIT ? gives_up(w, e) : e->late) {
        world_release(w, slot);
        return;
    }
    layers_observe(w, w->target[e->other].layers, LAYERS_ALL, 0);
    if (is_busy_for(&w->target[e->other], e)) {
        wait_for_lock(w, slot);
        return;
    }
    if (e->arg[1] == 0) {
        handle_seal(w, e);
        world_release(w, slot);
        return;
    }
    struct target *t = &w->target[e->other];
    struct muster_record r = {.process = e->process,
                              .message = e->message,
                              .cause = e->cause,
                              .arg = {e->tag, e->arg[0], e->arg[1], e->other}};
    struct memory known = find_effect(w, t, e);
    const bool has_token = e->arg[0] != 0 || e->arg[3];
    if (t->config.fences && ((has_token && e->arg[0] < t->highest) || known.stale)) {
        r.kind = MUSTER_EVENT_TARGET_REFUSED;
        r.arg[2] = t->highest;
        send_result(w, e, MUSTER_RESULT_FENCED, t->highest, world_emit(w, &r));
        world_release(w, slot);
        return;
    }
    if (e->arg[0] > t->highest)
        t->highest = e->arg[0];
    if (t->config.deduplicates && known.seen) {
        r.kind = MUSTER_EVENT_TARGET_REPEATED;
        send_result(w, e, MUSTER_RESULT_SUCCESS, t->highest, world_emit(w, &r));
        world_release(w, slot);
        return;
    }
    accept_effect(w, slot, &r);
}

void action_end(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    struct target *t = &w->target[e->other];
    if (w->now < e->action.ends_at) {
        if (guard_time(w, e) <= w->now)
            action_cancel(w, e->process, e->tag, e->cause);
        await_end(w, slot);
        return;
    }
    layers_observe(w, t->layers, LAYERS_ALL, 0);
    release_lock(w, e);
    if (!e->late) { /* late: the action was killed */
        enum muster_result result = e->action.overdue ? MUSTER_RESULT_TIMED_OUT
                                    : t->config.result == MUSTER_TARGET_FAIL
                                        ? MUSTER_RESULT_FAILED
                                        : MUSTER_RESULT_SUCCESS;
        struct muster_record r = {.kind = MUSTER_EVENT_TARGET_ENDED,
                                  .process = e->process,
                                  .message = e->message,
                                  .cause = e->cause,
                                  .arg = {e->tag, result, e->arg[1], e->other}};
        uint64_t number = world_emit(w, &r);
        if (result == MUSTER_RESULT_SUCCESS)
            action_take_effect(w, e->other, action_subject_of(w, &r));
        send_result(w, e, result, t->highest, number);
    }
    world_release(w, slot);
}

/* End an action wherever it is: in flight, waiting at its target, or running. */
static void kill_run(struct muster_world *w, uint32_t p, const struct run *run,
                     enum muster_result result)
{
    struct event *e = world_at(w, run->end_slot);
    e->late = true;
    release_lock(w, e);
    if (run->state == RUN_RUNNING)
        world_say(w, MUSTER_EVENT_TARGET_ENDED, (uint16_t)p, run->intent, result, run->attempt,
                  run->target, NULL);
}

/* Stop a run: kill the action if its target can be reached; else its result is UNKNOWN. */
static void stop_run(struct muster_world *w, uint32_t p, uint32_t i, enum muster_result result,
                     uint64_t cause)
{
    struct run *run = &w->process[p].run[i];
    bool reachable =
        !network_blocked(w, endpoint_of_process(w, p), endpoint_of_target(w, run->target));
    if ((run->state == RUN_RUNNING || run->state == RUN_QUEUED) && reachable)
        kill_run(w, p, run, result);
    else if (run->state != RUN_WAITING)
        result = MUSTER_RESULT_UNKNOWN;
    report_result(w, p, i, w->now, result, 0, cause);
}

void action_cancel(struct muster_world *w, uint32_t p, uint64_t intent, uint64_t cause)
{
    uint32_t i = find_run(&w->process[p], intent);
    if (i != MUSTER_ANY && w->process[p].run[i].state != RUN_DONE)
        stop_run(w, p, i, MUSTER_RESULT_CANCELLED, cause);
}

void action_extend(struct process *x, const struct muster_effect *e)
{
    for (uint32_t left = x->run_mask; left != 0; left &= left - 1) {
        struct run *run = &x->run[__builtin_ctz(left)];
        if (muster_extension_covers(e, run->intent, run->epoch))
            run->until = muster_time_max(run->until, e->extend.until);
    }
}

muster_time action_due(const struct process *p)
{
    muster_time due = MUSTER_NEVER;
    for (uint32_t left = p->run_mask; left != 0; left &= left - 1)
        due = muster_time_min(due, p->run[__builtin_ctz(left)].due);
    return due;
}

void action_timeouts(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    muster_time clock = muster_clock_read(&x->lease, w->now);
    for (uint32_t left = x->run_mask; left != 0; left &= left - 1) {
        uint32_t i = (uint32_t)__builtin_ctz(left);
        if (x->run[i].due <= clock)
            stop_run(w, p, i, MUSTER_RESULT_TIMED_OUT, 0);
    }
}

static bool dies_in_crash(const struct muster_world *w, const struct run *run)
{
    const struct muster_target_config *c = &w->target[run->target].config;
    if (run->state == RUN_WAITING || run->state == RUN_DONE || run->attempt == 0)
        return false;
    struct muster_random r = muster_random_named(w->seed, c->name, run->intent + run->attempt);
    return c->on_crash == MUSTER_ON_CRASH_DIES ||
           (c->on_crash == MUSTER_ON_CRASH_RANDOM && muster_random_chance(&r, MUSTER_PPM / 2));
}

void action_crash(struct muster_world *w, uint32_t p, uint32_t runs)
{
    for (; runs != 0; runs &= runs - 1) {
        const struct run *run = &w->process[p].run[__builtin_ctz(runs)];
        if (dies_in_crash(w, run))
            kill_run(w, p, run, MUSTER_RESULT_CANCELLED);
    }
}

void action_orphan(struct muster_world *w, uint32_t p)
{
    w->process[p].run_mask = 0; /* actions at their targets continue without a receiver */
}
