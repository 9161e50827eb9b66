/* SPDX-License-Identifier: Apache-2.0 */
/* Fires the entries of the timeline, at a time or on an event, and ends them. */
#include "sim/reply_faults.h"
#include "sim/verb.h"
#include "sim/world/machines/action_labels.h"
#include "sim/world/machines/store_client.h"
#include "sim/world/observe/event_filter.h"
#include "sim/world/outside.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

/* cause: number of the record that fires the entry; 0: its time has come. */
static struct event *schedule_entry(struct muster_world *w, uint32_t entry, muster_time t,
                                    enum event_type type, uint64_t cause)
{
    uint32_t slot = world_event(w, type, MUSTER_NOBODY);
    world_at(w, slot)->tag = entry;
    world_at(w, slot)->cause = cause;
    world_push(w, t, MUSTER_CLASS_FAULT, slot);
    return world_at(w, slot);
}

/* When an entry with `at` fires for the first time. */
static muster_time first_time(const struct muster_world *w, const struct muster_entry *e)
{
    if (e->spread == 0)
        return e->at;
    struct muster_random r = muster_random_named(w->seed, muster_entry_unmasked(e), e->same);
    return muster_random_between(&r, e->at, e->at + e->spread);
}

bool timeline_create(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    w->entry = muster_arena_take(w->arena, (s->entry_count + 1) * sizeof *w->entry);
    if (!w->entry)
        return false;
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].when != 0)
            w->interest[kind_index(s->timeline[i].when)] |= INTEREST_TIMELINE;
    return true;
}

void timeline_schedule(struct muster_world *w, muster_time from, muster_time until)
{
    const struct muster_scenario *s = w->scenario;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->when == 0 && e->at >= from && e->at < until)
            schedule_entry(w, i, first_time(w, e), EV_ENTRY, 0);
    }
}

/* An event without a node does until every node is set up. */
static bool belongs_to_setup(const struct muster_world *w, const struct muster_record *r)
{
    for (uint32_t p = 0; p < w->scenario->members; p++)
        if ((r->process == p || r->process == MUSTER_NOBODY) && muster_outside_is_setting_up(w, p))
            return true;
    return false;
}

/* A fault of one reply cannot be postponed, and its `reset` must name an end of the connection. */
static bool can_spoil_reply(struct muster_world *w, const struct muster_entry *e,
                            const struct muster_record *r)
{
    if (r->connection == 0 || w->now < w->quiet_until)
        return false;
    for (uint32_t i = 0; i < e->who.count; i++) {
        const struct muster_selector *who = &e->who.at[i].selector;
        if (select_matches(w, who, r->process) ||
            (r->net_sent.peer < w->process_count &&
             select_matches(w, who, (uint32_t)r->net_sent.peer)))
            return true;
    }
    return false;
}

/* Counts the record towards `nth`. */
static bool is_awaited(struct muster_world *w, const struct muster_entry *e,
                       struct entry_state *state, const struct muster_record *r)
{
    if (w->now < e->at || (e->until > 0 && w->now > e->until))
        return false;
    if (e->has_of && !select_matches_record(w, &e->of, r) &&
        (r->process == MUSTER_NOBODY || !select_matches(w, &e->of, r->process)))
        return false;
    if (e->skips_setup && belongs_to_setup(w, r))
        return false;
    if (e->verb == MUSTER_DO_RESET && e->reset.reply && !can_spoil_reply(w, e, r))
        return false;
    return event_filter_matches(w, e->filter, r) &&
           (state->matches >= e->nth || ++state->matches >= e->nth);
}

void timeline_on_record(struct muster_world *w, const struct muster_record *r)
{
    const struct muster_scenario *s = w->scenario;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        struct entry_state *state = &w->entry[i];
        if (e->when != r->kind || (state->triggered && !e->whenever))
            continue;
        const bool goes_on = state->unfinished && state->unfinished == r->connection &&
                             state->caller_port == r->net_sent.local_port;
        if (!goes_on && !is_awaited(w, e, state, r))
            continue;
        const bool awaits_all = e->verb != MUSTER_DO_RESET || e->reset.reply != MUSTER_REPLY_UNSENT;
        if (r->is_partial && awaits_all && (goes_on || event_filter_names_call(e->filter, r))) {
            state->unfinished = r->connection;
            state->caller_port = (uint16_t)r->net_sent.local_port;
            continue;
        }
        state->unfinished = goes_on ? 0 : state->unfinished;
        state->triggered = true;
        struct event *due = schedule_entry(w, i, w->now + e->delay, EV_ENTRY, r->number);
        if (r->kind == MUSTER_EVENT_NET_SENT) {
            due->arg[1] = r->connection;
            due->arg[2] = r->offset;
        }
        if (s->selects_subject && action_subject_of(w, r) != MUSTER_ANY)
            due->arg[0] = 1 + action_subject_of(w, r);
    }
}

/* subject: 1 + that of the action which has fired the entry; 0: there is none. */
static bool begin_for(struct muster_world *w, uint32_t entry, uint32_t subject)
{
    const uint32_t latest = w->labels.subject;
    w->labels.subject = subject > 0 ? subject : latest;
    const bool found = fault_begin(w, entry);
    w->labels.subject = latest;
    return found;
}

/* Makes an entry without `for` ready for timeline_end. */
static void release(struct muster_world *w, uint32_t entry)
{
    assert(!w->entry[entry].undone);
    w->entry[entry].undone = true;
    w->entry[entry].active = true;
    w->active_faults++;
}

static uint64_t say_fired(struct muster_world *w, uint32_t entry)
{
    const struct muster_entry *e = &w->scenario->timeline[entry];
    struct muster_record r = {.kind = MUSTER_EVENT_FIRED,
                              .process = MUSTER_NOBODY,
                              .cause = w->because,
                              .arg = {entry},
                              .data = muster_text_bytes(muster_entry_unmasked(e))};
    r.whole_entry = strcmp(e->text, e->whole_text) != 0 ? e->whole_text : NULL;
    return world_emit(w, &r);
}

void timeline_fire(struct muster_world *w, const struct event *due)
{
    const uint32_t entry = (uint32_t)due->tag, subject = (uint32_t)due->arg[0];
    const uint64_t cause = due->cause;
    const struct muster_entry *e = &w->scenario->timeline[entry];
    struct entry_state *state = &w->entry[entry];
    if (world_is_prolonged(w))
        return;
    state->postponed = w->now < w->quiet_until;
    if (state->postponed) {
        schedule_entry(w, entry, w->quiet_until, EV_ENTRY, cause)->arg[0] = subject;
        return;
    }
    w->hooks->entry_is_due(w, entry);
    state->skipped |= state->active;
    if (state->active)
        return; /* `whenever`: not again while it is active */
    if (w->hooks->is_held(w, entry)) { /* the outage moves on */
        release(w, entry);
        timeline_end(w, entry);
    }
    state->undone = false;
    state->fired = true;
    state->changed_at = w->now;
    state->connection = due->arg[1];
    state->offset = due->arg[2];
    w->because = cause;
    state->record = say_fired(w, entry);
    /* Work is not a fault, and may continue to the end; nor is a name. */
    if (e->verb == MUSTER_DO_EXEC && state->rounds > 0)
        w->repeated_exec_at = w->now;
    else if (e->verb != MUSTER_DO_WORK && e->verb != MUSTER_DO_NAME)
        world_fault_lasts(w, w->now);
    if (++state->rounds < e->count)
        schedule_entry(w, entry, w->now + e->every, EV_ENTRY, cause)->arg[0] = subject;
    w->because = state->record;
    bool found = begin_for(w, entry, subject);
    w->because = 0;
    if (!found) {
        state->undone = e->until_progress;
        if (e->optional)
            return;
        char text[256];
        entry_explain_miss(w, entry, text, sizeof text);
        world_fail(w, MUSTER_CAUSE_TIMELINE, "timeline", text, e->mark);
        return;
    }
    state->has_matched = true;
    w->hooks->entry_has_acted(w, entry);
    if (e->lasts > 0) {
        state->active = true;
        w->active_faults++;
        schedule_entry(w, entry, w->now + e->lasts, EV_ENTRY_END, state->record);
    }
    w->hooks->faults_have_changed(w);
}

/* The time when the consequences of a fault are over: delayed inputs and timers, disk operations
 * and packets have arrived. */
static muster_time calm_from(const struct muster_world *w)
{
    muster_time from = w->now;
    for (uint32_t p = 0; p < w->process_count; p++) {
        const struct process *x = &w->process[p];
        muster_time inside = muster_time_max(x->slow_until, x->disk_free);
        from = muster_time_max(from, inside);
        if (x->wake_delay > 0 && x->wake != MUSTER_NEVER)
            from = muster_time_max(from, x->wake);
        from = muster_time_max(from, store_client_sent(x));
        for (uint32_t i = 0; i < CONNECTIONS_MAX; i++)
            from = muster_time_max(from, x->to[i].received_until);
    }
    return from;
}

void timeline_fault_is_over(struct muster_world *w)
{
    w->active_faults--;
    world_fault_lasts(w, calm_from(w));
}

void timeline_end(struct muster_world *w, uint32_t entry)
{
    struct entry_state *state = &w->entry[entry];
    assert(state->active);
    w->because = state->record;
    w->because = world_say(w, MUSTER_EVENT_ENDED, MUSTER_NOBODY, entry, 0, 0, 0, NULL);
    fault_end(w, entry);
    w->because = 0;
    state->active = false;
    state->changed_at = w->now;
    timeline_fault_is_over(w);
    w->hooks->faults_have_changed(w);
}

void timeline_end_soon(struct muster_world *w, uint32_t entry)
{
    struct entry_state *state = &w->entry[entry];
    if (state->undone)
        return;
    release(w, entry);
    schedule_entry(w, entry, w->now + 1, EV_ENTRY_END, state->record);
}

/* Postponed entries keep their order. */
static void reschedule(struct muster_world *w, muster_time until)
{
    struct muster_memory memory = {0};
    const uint32_t count = w->queue.count;
    struct muster_queue_entry *all = muster_memory_take(&memory, count * sizeof *all);
    for (uint32_t i = 0; i < count; i++)
        all[i] = muster_queue_pop(&w->queue);
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t slot = muster_queue_slot(all[i]);
        const struct event *e = world_at(w, slot);
        if (e->type == EV_ENTRY_END)
            world_release(w, slot);
        else
            world_push(w, e->type == EV_ENTRY && w->entry[e->tag].postponed ? until : all[i].time,
                       all[i].order >> (MUSTER_QUEUE_SLOT_BITS + MUSTER_QUEUE_SEQUENCE_BITS), slot);
    }
    muster_memory_free(&memory);
}

void timeline_keep_quiet(struct muster_world *w, muster_time until)
{
    assert(w->outside && until >= w->now); /* so the queue has no timers */
    w->quiet_until = until;
    reschedule(w, until);
    for (uint32_t i = 0; i < w->scenario->entry_count && !w->failed; i++) {
        const struct muster_entry *e = &w->scenario->timeline[i];
        struct entry_state *state = &w->entry[i];
        const bool can_end = muster_verbs[e->verb]->end || muster_verbs[e->verb]->undo;
        if (e->lasts == 0 && state->fired && !state->undone && can_end)
            release(w, i);
        if (state->active)
            timeline_end(w, i);
    }
}

/* Fail the run if an entry never fired: the scenario has not tested its fault. */
