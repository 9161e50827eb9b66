/* SPDX-License-Identifier: Apache-2.0 */
/* Queues the application's callbacks during a turn, and makes them afterwards. */
#include "live/instance/instance_inside.h"

#include "live/actions/action_task.h"
#include "live/port_memory.h"

#include <stdio.h>
#include <string.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

struct instance_call *instance_call_add(struct muster_instance *m,
                                        void (*make)(struct muster_instance *m,
                                                     struct instance_call *call))
{
    struct instance_call *call = live_alloc(sizeof *call);
    call->make = make;
    *m->calls_end = call;
    m->calls_end = &call->next;
    return call;
}

void instance_calls_make(struct muster_instance *m)
{
    pthread_mutex_lock(&m->lock);
    struct instance_call *call = m->calls;
    m->calls = NULL;
    m->calls_end = &m->calls;
    pthread_mutex_unlock(&m->lock);
    while (call && !instance_is_forked(m)) {
        struct instance_call *next = call->next;
        call->make(m, call);
        free(call);
        call = next;
    }
}

/* ---- health ---- */

static void call_health(struct muster_instance *m, struct instance_call *)
{
    const char *json = m->options.health(m->options.cookie);
    if (instance_is_forked(m))
        return;
    struct live_reserve *previous = live_reserve_use(m->reserve);
    char *copy = json ? strdup(json) : NULL;
    if (json && !copy)
        live_memory_failed();
    (void)live_reserve_use(previous);
    pthread_mutex_lock(&m->lock);
    free(m->health);
    m->health = copy;
    m->has_health = true;
    pthread_mutex_unlock(&m->lock);
    instance_wake(m);
}

void instance_ask_health(void *cookie)
{
    (void)instance_call_add(cookie, call_health);
}

/* ---- tasks ---- */

/* The process may have stalled since the turn, or an earlier callback may have been slow (R14). */
static void call_act(struct muster_instance *m, struct instance_call *call)
{
    void (*act)(void *, struct muster_task *) =
        call->task->attempt > 0 ? m->options.act : m->options.seal;
    if (act && !muster_task_is_cancelled(call->task))
        act(m->options.cookie, call->task);
    else
        muster_task_finish(call->task, MUSTER_RESULT_FAILED, 0);
    muster_task_release(call->task);
}

static void call_cancel(struct muster_instance *m, struct instance_call *call)
{
    if (m->options.cancel && !muster_task_is_finished(call->task))
        m->options.cancel(m->options.cookie, call->task);
    muster_task_release(call->task);
}

void instance_tell_task(void *cookie, struct muster_task *task, bool cancels)
{
    instance_call_add(cookie, cancels ? call_cancel : call_act)->task = task;
}

/* ---- the history ---- */

static void call_history(struct muster_instance *m, struct instance_call *call)
{
    const struct muster_live_history_line *l = &call->line;
    const struct muster_instance_history entry = {l->kind,   l->action, l->subject, l->result,
                                                  l->reason, l->epoch,  l->intent};
    m->options.on_history(m->options.cookie, &entry);
}

/* The place of an intent, or else a free one; null: there is neither. */
static struct instance_intent *find_intent(struct muster_instance *m, uint64_t intent)
{
    struct instance_intent *free_one = NULL;
    for (struct instance_intent *i = m->intents; i < m->intents + MUSTER_RUNS_MAX; i++) {
        if (i->intent == intent)
            return i;
        free_one = i->intent == 0 ? i : free_one;
    }
    return free_one;
}

/* The core itself stores the end of an action, so there is no line for it yet. */
static void tell_end(struct muster_instance *m, const struct muster_record *r)
{
    struct muster_live_history_line *line = &instance_call_add(m, call_history)->line;
    struct instance_intent *open = find_intent(m, r->action_ended.intent);
    const char *action = muster_word_of(r, "action", r->action_ended.action, &m->log.words);
    line->intent = r->action_ended.intent;
    line->epoch = r->action_ended.epoch;
    (void)snprintf(line->kind, sizeof line->kind, "ended");
    (void)snprintf(line->action, sizeof line->action, "%s", action ? action : "");
    (void)snprintf(line->result, sizeof line->result, "%s",
                   muster_result_text(r->action_ended.result));
    if (open) {
        memcpy(line->subject, open->subject, sizeof line->subject);
        *open = (struct instance_intent){0};
    }
}

static void remember_subject(struct muster_instance *m, const struct muster_record *r)
{
    struct instance_intent *open = find_intent(m, r->action_started.intent);
    const char *subject = muster_word_of(r, "subject", r->action_started.subject, &m->log.words);
    if (!open)
        return;
    open->intent = r->action_started.intent;
    (void)snprintf(open->subject, sizeof open->subject, "%s", subject ? subject : "");
}

void instance_tell_history(struct muster_instance *m, const struct muster_record *r,
                           const struct muster_live_history_line *line)
{
    if (!m->options.on_history)
        return;
    if (r->kind == NOTE(ACTION_PREPARED) || r->kind == NOTE(ACTION_STARTED))
        remember_subject(m, r);
    if (r->kind == NOTE(ACTION_ENDED))
        tell_end(m, r);
    else if (line)
        instance_call_add(m, call_history)->line = *line;
}

/* ---- the status ---- */

static void call_change(struct muster_instance *m, struct instance_call *call)
{
    m->options.on_change(m->options.cookie, &call->status);
}

static bool is_same_status(const struct muster_instance_status *a,
                           const struct muster_instance_status *b)
{
    return a->mode == b->mode && a->not_ready == b->not_ready && a->epoch == b->epoch &&
           a->leads == b->leads && a->is_paused == b->is_paused && a->is_dry_run == b->is_dry_run &&
           a->has_stopped == b->has_stopped && strcmp(a->leader, b->leader) == 0 &&
           strcmp(a->phase, b->phase) == 0;
}

void instance_tell_change(struct muster_instance *m)
{
    struct muster_instance_status now;
    if (!m->options.on_change)
        return;
    instance_status_read(m, &now);
    if (!is_same_status(&now, &m->told))
        instance_call_add(m, call_change)->status = m->told = now;
}
