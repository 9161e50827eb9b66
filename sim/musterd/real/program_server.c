/* SPDX-License-Identifier: Apache-2.0 */
/* See program_server.h. */
#include "sim/musterd/real/program_server.h"

#include "core/config.h"
#include "sim/musterd/real/daemon_files.h"
#include "sim/musterd/real/target_server.h"
#include "sim/world/timeline/entry_effects.h"
#include "sim/world/world_inside.h"

#include <errno.h>
#include <unistd.h>

#define CALL_TAKES_MAX (200 * MUSTER_MILLISECOND)
#define CODE_TERM      (128 + SIGTERM)
#define CODE_KILL      (128 + SIGKILL)

struct stub {
    struct stub *next;
    struct stubs *all;
    struct watch *socket;      /* null: it has ended */
    bool has_started, is_call; /* is_call: of `on_change` */
    uint16_t member;
    uint64_t epoch;
    muster_time started, stops_at;
};

struct stubs {
    struct real_run *run;
    struct watch *listener;
    struct muster_random random;
    struct stub *first;
};

static void record(struct stub *s, uint16_t kind, enum muster_program_end how, uint8_t code)
{
    struct muster_record r = {.kind = kind, .process = s->member, .arg = {s->epoch, how, code}};
    if (!s->is_call)
        (void)run_record(s->all->run, &r);
}

/* A parameter of the verb `program`, whose entry thereby has an effect. */
static uint64_t use(const struct stub *s, uint32_t parameter, uint64_t usual)
{
    struct muster_world *w = s->all->run->world;
    entry_acted(w, layers_owner(w->process[s->member].layers, parameter));
    return layers_value(w->process[s->member].layers, parameter, usual);
}

static void stop_later(struct stub *s, uint32_t parameter, muster_dur most)
{
    const muster_dur drawn = muster_random_between(&s->all->random, 0, most);
    s->stops_at = muster_time_add(run_now(s->all->run), use(s, parameter, drawn));
}

static void end(struct stub *s, enum muster_program_end how, uint8_t code)
{
    (void)send(watch_fd(s->socket), &code, 1, MSG_NOSIGNAL);
    watch_close(&s->socket);
    record(s, MUSTER_EVENT_PROGRAM_DOWN, how, code);
}

void stubs_observe(struct stubs *x)
{
    uint8_t byte;
    for (struct stub *s = x->first; s; s = s->next) {
        const struct muster_config *c = muster_world_config_of(x->run->world, s->member);
        while (s->socket && s->has_started) {
            const ssize_t size = read(watch_fd(s->socket), &byte, 1);
            if (size < 0 && errno == EAGAIN)
                break;
            if (size <= 0) {
                end(s, MUSTER_END_KILLED, CODE_KILL);
            } else if (s->is_call) {
                end(s, MUSTER_END_STOPPED, CODE_TERM);
            } else if (s->stops_at == MUSTER_NEVER) {
                stop_later(s, NODE_PROGRAM_STOPS_IN,
                           c->duty.stop_timeout + c->duty.stop_timeout / 4);
                record(s, MUSTER_EVENT_PROGRAM_TERM, 0, 0);
            }
        }
    }
}

/* "KEY NODE EPOCH" */
static bool identify(struct stub *s, struct muster_bytes message)
{
    const struct muster_scenario *scenario = s->all->run->scenario;
    s->is_call = muster_text_equal(muster_text_token(&message), "on_change");
    const struct muster_bytes node = muster_text_token(&message);
    for (uint32_t p = 0; p < scenario->members; p++) {
        s->member = (uint16_t)p;
        if (muster_text_equal(node, scenario->names[p]))
            return muster_text_take_u64(&message, UINT64_MAX, &s->epoch);
    }
    return false;
}

static void on_message(void *cookie)
{
    struct stub *s = cookie;
    struct real_run *run = s->all->run;
    uint8_t room[128];
    run->member_kind->observe(run->members); /* the step that has caused it */
    stubs_observe(s->all);
    if (s->has_started)
        return;
    const ssize_t size = read(watch_fd(s->socket), room, sizeof room);
    if (size <= 0 || !identify(s, (struct muster_bytes){room, (size_t)size})) {
        watch_close(&s->socket);
        return;
    }
    s->has_started = true;
    s->started = run_now(run);
    if (s->is_call)
        stop_later(s, NODE_PROGRAM_CALL_TAKES, CALL_TAKES_MAX);
    record(s, MUSTER_EVENT_PROGRAM_UP, 0, 0);
}

static void on_connection(void *cookie)
{
    struct stubs *x = cookie;
    const int fd = accept4(watch_fd(x->listener), NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd < 0)
        return;
    struct stub *s = muster_memory_take(&x->run->memory, sizeof *s);
    *s = (struct stub){.next = x->first, .all = x, .stops_at = MUSTER_NEVER};
    s->socket = watch_open(&x->run->loop, fd, on_message, s);
    x->first = s;
}

muster_time stubs_tend(struct stubs *x)
{
    muster_time next = MUSTER_NEVER;
    for (struct stub *s = x->first; s; s = s->next) {
        if (!s->socket || !s->has_started)
            continue;
        const muster_dur lasts = layers_value(x->run->world->process[s->member].layers,
                                              NODE_PROGRAM_EXITS_AFTER, MUSTER_NEVER);
        const bool stops = s->stops_at != MUSTER_NEVER;
        const muster_time at = stops ? s->stops_at : muster_time_add(s->started, lasts);
        if (at > run_now(x->run))
            next = muster_time_min(next, at);
        else if (stops)
            end(s, MUSTER_END_STOPPED, s->is_call ? 0 : CODE_TERM);
        else
            end(s, MUSTER_END_EXITED, (uint8_t)use(s, NODE_PROGRAM_CODE, 1));
    }
    return next;
}

struct stubs *stubs_open(struct real_run *run)
{
    struct stubs *x = muster_memory_take(&run->memory, sizeof *x);
    *x = (struct stubs){.run = run, .random = muster_random_named(run->seed, "programs", 0)};
    x->listener = listen_for_commands(run, DAEMON_PROGRAMS, on_connection, x);
    return x;
}
