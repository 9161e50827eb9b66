/* SPDX-License-Identifier: Apache-2.0 */
/* The scenario's targets for real daemons: see target_server.h. */
#include "sim/musterd/real/target_server.h"

#include "core/flat.h"
#include "core/node/seal.h"
#include "sim/musterd/real/daemon_files.h"
#include "sim/world/machines/action_labels.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/un.h>
#include <unistd.h>

#define BACKLOG      64
#define MESSAGE_ROOM 128

/* An action that a daemon has handed to its executor. */
struct attempt {
    struct attempt *next;
    uint16_t member;
    uint32_t target, subject;
    uint64_t intent, number, epoch, not_after;
    uint64_t message, cause; /* cause: its last record */
    bool has_started, is_cancelled;
    struct caller *caller; /* while its command runs */
    muster_time ends;
};

/* The connection of a command. */
struct caller {
    struct targets *targets;
    struct watch *socket;
    struct attempt *attempt; /* null: it has not said yet which it is */
};

struct targets {
    struct real_run *run;
    struct watch *listener;
    struct attempt *attempts;                 /* the newest first */
    uint64_t highest[MUSTER_TARGETS_MAX + 1]; /* the epoch that each fence is known to have */
};

/* number: 0 for a seal; MUSTER_ANY: whichever. */
static struct attempt *find_attempt(const struct targets *t, uint32_t member, uint64_t intent,
                                    uint64_t number)
{
    struct attempt *a = t->attempts;
    while (a && (a->member != member || a->intent != intent ||
                 (number != MUSTER_ANY && a->number != number)))
        a = a->next;
    return a;
}

/* Every record about an attempt has its intent as the first of four integers. */
static void tell(struct targets *t, struct attempt *a, uint16_t kind, uint64_t second,
                 uint64_t third, uint64_t fourth)
{
    struct muster_record r = {.kind = kind,
                              .process = a->member,
                              .message = a->message,
                              .cause = a->cause,
                              .arg = {a->intent, second, third, fourth}};
    a->cause = run_record(t->run, &r);
    a->subject = action_subject_of(t->run->world, &r);
}

/* ---- commands ---- */

static void hang_up(struct caller *c)
{
    if (c->attempt)
        c->attempt->caller = NULL;
    watch_close(&c->socket);
    free(c);
}

static void end_attempt(struct targets *t, struct attempt *a, enum muster_result result)
{
    tell(t, a, MUSTER_EVENT_TARGET_ENDED, result, a->number, a->target);
    hang_up(a->caller);
}

/* Its executor or its daemon has ended the command. */
static void end_killed(struct targets *t, struct attempt *a)
{
    end_attempt(t, a, a->is_cancelled ? MUSTER_RESULT_CANCELLED : MUSTER_RESULT_TIMED_OUT);
}

static struct attempt *attempt_named(const struct targets *t, struct muster_bytes message)
{
    const struct muster_scenario *s = t->run->scenario;
    uint64_t target, intent, number;
    const bool has_target = muster_text_take_u64(&message, s->target_count, &target);
    const struct muster_bytes node = muster_text_token(&message);
    if (!has_target || !muster_text_take_u64(&message, UINT64_MAX, &intent) ||
        !muster_text_take_u64(&message, UINT64_MAX, &number))
        return NULL;
    for (uint32_t p = 0; p < s->members; p++) {
        struct attempt *a =
            muster_text_equal(node, s->names[p]) ? find_attempt(t, p, intent, number) : NULL;
        if (a && a->target == target)
            return a;
    }
    return NULL;
}

/* The fence lets a command run when the one before has ended, which the loop may not have seen. */
static void end_dead_commands(struct targets *t)
{
    uint8_t byte;
    for (struct attempt *a = t->attempts; a; a = a->next)
        if (a->caller && recv(watch_fd(a->caller->socket), &byte, 1, MSG_PEEK) == 0)
            end_killed(t, a);
}

static void begin_attempt(struct caller *c, struct attempt *a)
{
    struct targets *t = c->targets;
    const muster_dur takes = muster_outside_target(t->run->world, a->target)->takes;
    end_dead_commands(t);
    c->attempt = a;
    a->caller = c;
    a->has_started = true;
    a->ends = muster_time_add(run_now(t->run), takes);
    t->highest[a->target] = muster_time_max(t->highest[a->target], a->epoch);
    tell(t, a, MUSTER_EVENT_EXECUTOR_STARTED, a->epoch, a->not_after, boot_time());
    tell(t, a, MUSTER_EVENT_TARGET_STARTED, a->epoch, a->number, a->target);
}

static void on_caller(void *cookie)
{
    struct caller *c = cookie;
    struct targets *t = c->targets;
    uint8_t room[MESSAGE_ROOM];
    const ssize_t size = read(watch_fd(c->socket), room, sizeof room);
    if (size < 0 && (errno == EAGAIN || errno == EINTR))
        return;
    if (c->attempt) {
        end_killed(t, c->attempt);
        return;
    }
    t->run->member_kind->observe(t->run->members); /* the step that has handed it on */
    struct attempt *a =
        size > 0 ? attempt_named(t, (struct muster_bytes){room, (size_t)size}) : NULL;
    if (a && !a->caller)
        begin_attempt(c, a);
    else
        hang_up(c);
}

static void on_connection(void *cookie)
{
    struct targets *t = cookie;
    const int fd = accept4(watch_fd(t->listener), NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd < 0)
        return;
    struct caller *c = muster_memory_need(sizeof *c);
    *c = (struct caller){.targets = t};
    c->socket = watch_open(&t->run->loop, fd, on_caller, c);
}

muster_time targets_tend(struct targets *t)
{
    const muster_time now = run_now(t->run);
    muster_time next = MUSTER_NEVER;
    for (struct attempt *a = t->attempts; a; a = a->next) {
        if (!a->caller)
            continue;
        if (a->ends > now) {
            next = muster_time_min(next, a->ends);
            continue;
        }
        const struct muster_target_config *config = muster_outside_target(t->run->world, a->target);
        const uint8_t fails = config->result == MUSTER_TARGET_FAIL;
        if (send(watch_fd(a->caller->socket), &fails, 1, MSG_NOSIGNAL) != 1) {
            end_killed(t, a);
            continue;
        }
        end_attempt(t, a, fails ? MUSTER_RESULT_FAILED : MUSTER_RESULT_SUCCESS);
        if (!fails)
            muster_outside_succeeded(t->run->world, a->target, a->subject);
    }
    return next;
}

/* ---- daemons ---- */

void targets_on_effect(struct targets *t, const struct muster_record *r)
{
    struct attempt *a;
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_CANCEL) {
        a = find_attempt(t, r->process, r->tag, MUSTER_ANY);
        if (a)
            a->is_cancelled = true;
        return;
    }
    a = muster_memory_take(&t->run->memory, sizeof *a);
    *a = (struct attempt){.next = t->attempts,
                          .member = r->process,
                          .target = target_of_action(t->run->scenario, muster_flat_first(r->data)),
                          .intent = r->tag,
                          .number = r->out_action.attempt,
                          .epoch = r->out_action.epoch,
                          .not_after = r->out_action.not_after,
                          .message = r->message,
                          .cause = r->number};
    t->attempts = a;
}

void targets_on_result(struct targets *t, const struct muster_record *r)
{
    struct attempt *a = find_attempt(t, r->process, r->tag, r->in_action.attempt);
    if (a && a->caller)
        end_killed(t, a);
    if (!a || a->has_started)
        return;
    const uint64_t before = t->highest[a->target];
    const bool is_done = r->in_action.result == MUSTER_RESULT_SUCCESS;
    const bool is_fenced = r->in_action.result == MUSTER_RESULT_FENCED;
    const bool is_late = r->in_action.epoch <= a->epoch && r->clock > a->not_after;
    if (is_fenced && is_late)
        tell(t, a, MUSTER_EVENT_EXECUTOR_DROPPED, a->epoch, a->not_after, r->clock);
    else if (is_fenced)
        tell(t, a, MUSTER_EVENT_TARGET_REFUSED, a->epoch, r->in_action.epoch, a->target);
    else if (is_done && a->number > 0)
        tell(t, a, MUSTER_EVENT_TARGET_REPEATED, a->epoch, a->number, a->target);
    else if (is_done && (!muster_seal_is_probe(a->intent) || a->epoch > before))
        tell(t, a, MUSTER_EVENT_TARGET_SEALED, a->epoch, before, a->target);
    t->highest[a->target] = muster_time_max(before, r->in_action.epoch);
    if (is_done) /* a command need not print the epoch that it has accepted */
        t->highest[a->target] = muster_time_max(t->highest[a->target], a->epoch);
}

/* The path of the run's folder may be too long for a socket; that of its descriptor is not. */
static int listen_in(const char *folder, const char *name)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const int within = open(folder, O_PATH | O_CLOEXEC);
    if (within < 0)
        return -1;
    (void)snprintf(address.sun_path, sizeof address.sun_path, "/proc/self/fd/%d/%s", within, name);
    const int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
    const bool listens = fd >= 0 &&
                         bind(fd, (const struct sockaddr *)&address, sizeof address) == 0 &&
                         listen(fd, BACKLOG) == 0;
    close(within);
    return listens ? fd : -1;
}

struct watch *listen_for_commands(struct real_run *run, const char *name,
                                  void (*ready)(void *cookie), void *cookie)
{
    const int fd = listen_in(run->folder, name);
    if (fd >= 0)
        return watch_open(&run->loop, fd, ready, cookie);
    run_give_up(run, "cannot listen on '%s': %s", name, strerror(errno));
    return NULL;
}

struct targets *targets_open(struct real_run *run)
{
    struct targets *t = muster_memory_take(&run->memory, sizeof *t);
    t->run = run;
    t->listener = listen_for_commands(run, DAEMON_TARGETS, on_connection, t);
    return t;
}
