/* SPDX-License-Identifier: Apache-2.0 */
/* The user's programs and their guards: see programs.h. */
#include "sim/world/machines/programs.h"

#include "sim/world/draws.h"
#include "sim/world/timeline/entry_effects.h"
#include "sim/world/world_inside.h"

#define START_TAKES_MAX (20 * MUSTER_MILLISECOND)
#define CALL_TAKES_MAX  (200 * MUSTER_MILLISECOND) /* of `on_change` */
#define CODE_TERM       143
#define CODE_KILL       137

/* A time of up to `most`, from a generator of its own for each record. */
static muster_dur draw_time(struct muster_world *w, const struct process *x, muster_dur most)
{
    struct muster_random r = muster_random_named(w->seed, x->name, ~w->numbers);
    return world_draw(w, &(struct muster_latency){.max = most}, &r);
}

/* ---- what the guard does ---- */

static uint64_t emit(struct muster_world *w, uint32_t p, uint16_t kind, enum muster_program_end end,
                     uint64_t code)
{
    const struct guard *g = &w->process[p].programs.running;
    struct muster_record r = {.kind = kind,
                              .process = (uint16_t)p,
                              .cause = g->cause,
                              .arg = {g->epoch, end, code}};
    return world_emit(w, &r);
}

static void report_end(struct muster_world *w, uint32_t p, struct guard *g,
                       enum muster_program_end end, uint64_t code)
{
    struct event *e = process_input(w, p, w->now, MUSTER_IN_PROGRAM, g->message, g->cause);
    e->incarnation = g->incarnation; /* a later life of the member hears nothing */
    e->tag = g->tag;
    e->arg[0] = end;
    e->arg[1] = code;
    g->exists = false;
}

static void tell_of_predecessor(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    char room[sizeof "ffffffffffffffff"];
    struct muster_text text = muster_text_in(room, sizeof room);
    if (x->programs.predecessor == 0 || !x->running || x->programs.running.exists)
        return;
    muster_text_add_hex(&text, x->programs.predecessor, 1);
    struct event *e = process_input(w, p, w->now, MUSTER_IN_COMMAND, 0, w->numbers);
    e->arg[0] = MUSTER_VERB_PREDECESSOR;
    world_data(w, e, muster_text_written(&text));
    x->programs.predecessor = 0;
}

static void end_program(struct muster_world *w, uint32_t p, enum muster_program_end end,
                        uint64_t code)
{
    struct guard *g = &w->process[p].programs.running;
    g->cause = emit(w, p, MUSTER_EVENT_PROGRAM_DOWN, end, code);
    report_end(w, p, g, end, code);
    tell_of_predecessor(w, p);
}

/* Unless the scenario says how long the program takes to stop, one run in five needs KILL. */
static void send_term(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    struct guard *g = &x->programs.running;
    muster_dur takes = layers_value(x->layers, NODE_PROGRAM_STOPS_IN, MUSTER_NEVER);
    if (takes == MUSTER_NEVER)
        takes = draw_time(w, x, g->stop_timeout + g->stop_timeout / 4);
    else
        entry_acted(w, layers_owner(x->layers, NODE_PROGRAM_STOPS_IN));
    g->is_stopping = true;
    g->stops_at = muster_time_add(w->now, takes);
    g->cause = emit(w, p, MUSTER_EVENT_PROGRAM_TERM, 0, 0);
}

static muster_time exit_time(const struct process *x)
{
    const struct guard *g = &x->programs.running;
    return g->stops_at != MUSTER_NEVER
               ? g->stops_at
               : muster_time_add(g->starts_at,
                                 layers_value(x->layers, NODE_PROGRAM_EXITS_AFTER, MUSTER_NEVER));
}

static void watch_running(struct muster_world *w, uint32_t p, muster_time clock)
{
    struct process *x = &w->process[p];
    const struct guard *g = &x->programs.running;
    if (g->stops_at == MUSTER_NEVER && w->now >= exit_time(x)) {
        entry_acted(w, layers_owner(x->layers, NODE_PROGRAM_EXITS_AFTER));
        end_program(w, p, MUSTER_END_EXITED,
                    (uint32_t)layers_value(x->layers, NODE_PROGRAM_CODE, 1));
        return;
    }
    if (g->stops_at == MUSTER_NEVER && clock >= g->term_at)
        send_term(w, p);
    if (w->now >= g->stops_at)
        end_program(w, p, MUSTER_END_STOPPED, CODE_TERM);
    else if (clock >= g->kill_at)
        end_program(w, p, MUSTER_END_KILLED, CODE_KILL);
}

static void watch_waiting(struct muster_world *w, uint32_t p, muster_time clock)
{
    struct programs *m = &w->process[p].programs;
    if (clock >= m->waiting.term_at) {
        report_end(w, p, &m->waiting, MUSTER_END_SKIPPED, 0);
    } else if (!m->running.exists && w->now >= m->waiting.starts_at) {
        m->running = m->waiting;
        m->running.starts_at = w->now;
        m->waiting.exists = false;
        emit(w, p, MUSTER_EVENT_PROGRAM_UP, 0, 0);
    }
}

/* ---- time ---- */

static muster_time next_step(const struct process *x)
{
    const struct guard *running = &x->programs.running, *waiting = &x->programs.waiting;
    muster_time t = MUSTER_NEVER;
    if (running->exists) {
        const muster_time limit =
            running->stops_at == MUSTER_NEVER ? running->term_at : running->kill_at;
        t = muster_time_min(exit_time(x), muster_clock_when(&x->lease, limit));
    }
    if (waiting->exists)
        t = muster_time_min(t, muster_clock_when(&x->lease, waiting->term_at));
    if (waiting->exists && !running->exists)
        t = muster_time_min(t, waiting->starts_at);
    return t;
}

void programs_arm(struct muster_world *w, uint32_t p)
{
    struct programs *m = &w->process[p].programs;
    const muster_time t = muster_time_max(next_step(&w->process[p]), w->now);
    if (t == MUSTER_NEVER || (m->wake > 0 && m->wake <= t))
        return; /* the event in the queue comes first, and plans the next one */
    m->wake = t;
    world_push(w, t, MUSTER_CLASS_DELIVERY, world_event(w, EV_GUARD, (uint16_t)p));
}

void programs_wake(struct muster_world *w, uint32_t p)
{
    struct programs *m = &w->process[p].programs;
    const muster_time clock = muster_clock_read(&w->process[p].lease, w->now);
    if (m->wake != w->now)
        return; /* an earlier event has replaced this one */
    m->wake = 0;
    if (m->running.exists)
        watch_running(w, p, clock);
    if (m->waiting.exists)
        watch_waiting(w, p, clock);
    programs_arm(w, p);
}

/* ---- orders of the member ---- */

static void change_limits(const struct process *x, struct guard *g, const struct muster_effect *e,
                          uint64_t cause)
{
    if (!g->exists || g->incarnation != x->incarnation || g->tag != e->tag)
        return;
    g->cause = cause;
    if (g->is_stopping) {
        g->kill_at = muster_time_min(g->kill_at, e->program.kill_at);
        return;
    }
    g->term_at = e->program.term_at;
    g->kill_at = e->program.kill_at;
}

static void call_on_change(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                           uint64_t message, uint64_t cause)
{
    const struct process *x = &w->process[p];
    muster_dur takes = layers_value(x->layers, NODE_PROGRAM_CALL_TAKES, MUSTER_NEVER);
    if (takes == MUSTER_NEVER)
        takes = draw_time(w, x, CALL_TAKES_MAX);
    else
        entry_acted(w, layers_owner(x->layers, NODE_PROGRAM_CALL_TAKES));
    const muster_time ends = muster_time_add(w->now, takes);
    const muster_time killed =
        muster_time_max(w->now, muster_clock_when(&x->lease, e->program.kill_at));
    struct event *in =
        process_input(w, p, muster_time_min(ends, killed), MUSTER_IN_PROGRAM, message, cause);
    in->tag = e->tag;
    in->arg[0] = killed < ends ? MUSTER_END_KILLED : MUSTER_END_EXITED;
    in->arg[1] = killed < ends ? CODE_KILL : 0;
}

void programs_order(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                    uint64_t message, uint64_t cause)
{
    struct process *x = &w->process[p];
    switch ((enum muster_program_operation)e->program.operation) {
    case MUSTER_PROGRAM_START:
        x->programs.waiting = (struct guard){.exists = true,
                                             .incarnation = x->incarnation,
                                             .tag = e->tag,
                                             .epoch = e->program.epoch,
                                             .message = message,
                                             .cause = cause,
                                             .term_at = e->program.term_at,
                                             .kill_at = e->program.kill_at,
                                             .stop_timeout = muster_time_since(e->program.kill_at,
                                                                               e->program.term_at),
                                             .starts_at = w->now + draw_time(w, x, START_TAKES_MAX),
                                             .stops_at = MUSTER_NEVER};
        break;
    case MUSTER_PROGRAM_EXTEND:
    case MUSTER_PROGRAM_STOP:
        change_limits(x, &x->programs.running, e, cause);
        change_limits(x, &x->programs.waiting, e, cause);
        break;
    case MUSTER_PROGRAM_TELL_LEADER:
    case MUSTER_PROGRAM_TELL_FOLLOWER:
        call_on_change(w, p, e, message, cause);
        break;
    }
    programs_arm(w, p);
}

void programs_inherit(struct muster_world *w, uint32_t p, uint64_t incarnation)
{
    struct process *x = &w->process[p];
    if (w->outside || !(w->scenario->process->start_flags & MUSTER_START_RULES))
        return;
    /* A graceful stop removes the evidence, and another config may have kept no ledger. */
    if (x->programs.predecessor != x->programs.incarnation || x->config != x->programs.config)
        x->programs.predecessor = 0;
    x->programs.incarnation = incarnation;
    x->programs.config = x->config;
    tell_of_predecessor(w, p);
}

void programs_orphan(struct muster_world *w, uint32_t p, bool power_cut)
{
    struct process *x = &w->process[p];
    struct guard *g = &x->programs.running;
    x->programs.waiting.exists = false;
    if (power_cut || x->stopped)
        x->programs.incarnation = 0;
    x->programs.predecessor = x->programs.incarnation;
    if (!g->exists)
        return;
    g->cause = w->numbers;
    if (power_cut) {
        end_program(w, p, MUSTER_END_KILLED, 0);
        return;
    }
    const muster_time clock = muster_clock_read(&x->lease, w->now);
    g->is_stopping = true;
    g->term_at = 0;
    g->kill_at = muster_time_min(g->kill_at, muster_time_add(clock, g->stop_timeout));
    programs_arm(w, p);
}
