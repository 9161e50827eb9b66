/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are musterd: starts them, keeps their health files, passes an operator's commands
 * on, and turns each step that they tell of (live/log/tap.h) into records. */
#include "sim/musterd/real/daemons.h"

#include "core/version.h"
#include "live/operator_fifo.h"
#include "sim/musterd/real/daemon_files.h"
#include "sim/musterd/real/program_server.h"
#include "sim/musterd/real/target_server.h"
#include "sim/redis/server/resp.h"
#include "trace/step.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

#define OPEN_EFFECTS_MAX 256
#define HEALTH_ROOM      (MUSTER_HEALTH_TEXT_MAX + 64)
#define TELL_AGAIN       (5 * MUSTER_MILLISECOND)
#define START_WAIT       (60 * MUSTER_SECOND)
#define START_POLL_MS    100
#define TAP_BUFFER       (4 << 20) /* bytes, or as many as the system allows */

/* An effect whose end the daemon has not got yet. */
struct open_effect {
    uint16_t ends_in; /* enum muster_input_kind */
    uint64_t tag, message, record;
};

struct daemon {
    struct open_effect open[OPEN_EFFECTS_MAX]; /* the oldest first */
    uint32_t open_count;
    char health[HEALTH_ROOM];    /* as in its file */
    struct muster_buffer orders; /* lines for its FIFO, which it may not have opened yet */
};

struct daemons {
    struct real_run *run;
    const char *musterd;
    struct watch *steps;
    int tap;          /* the other end of that */
    uint32_t waiting; /* daemons that are ready, and have not been let begin */
    struct targets *targets;
    struct stubs *stubs;
    struct daemon daemon[MUSTER_MEMBERS_MAX];
    struct muster_process_step step;
    uint8_t room[MUSTER_STEP_MAX];
};

/* ---- opening ---- */

/* The path of a program that lies beside this one, or else in PATH. */
static const char *find_program(struct real_run *run, const char *self, const char *name)
{
    char path[PATH_MAX];
    const char *beside = run_text(run, "%s/%s", run_folder_of(run, self), name);
    if (access(beside, X_OK) == 0)
        return beside;
    if (find_in_path(name, path))
        return run_text(run, "%s", path);
    run_give_up(run, "there is no %s beside '%s', nor in PATH", name, self);
    return name;
}

static void link_program(struct real_run *run, const char *path, const char *name)
{
    if (symlink(path, run_text(run, "%s/%s", run->folder, name)) != 0)
        run_give_up(run, "cannot link to '%s': %s", path, strerror(errno));
}

static void *open_daemons(struct real_run *run)
{
    struct daemons *x = muster_memory_take(&run->memory, sizeof *x);
    char self[PATH_MAX] = "";
    const int buffer = TAP_BUFFER;
    int pair[2];
    x->run = run;
    if (readlink("/proc/self/exe", self, sizeof self - 1) < 0 ||
        socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) != 0) {
        run_give_up(run, "cannot prepare for daemons: %s", strerror(errno));
        return x;
    }
    x->steps = watch_open(&run->loop, pair[0], NULL, NULL);
    x->tap = pair[1];
    (void)setsockopt(x->tap, SOL_SOCKET, SO_SNDBUF, &buffer, sizeof buffer);
    x->musterd = find_program(run, self, "musterd");
    link_program(run, find_program(run, self, "muster-fence"), DAEMON_FENCE);
    link_program(run, self, DAEMON_MUSTER);
    x->targets = targets_open(run);
    x->stubs = stubs_open(run);
    return x;
}

/* ---- to the daemons ---- */

static void update_health(struct daemons *x, uint32_t p)
{
    char text[HEALTH_ROOM];
    muster_outside_health(x->run->world, p, text, sizeof text);
    if (strcmp(text, x->daemon[p].health) == 0)
        return;
    memcpy(x->daemon[p].health, text, sizeof text);
    write_daemon_health(x->run, p, text);
}

static void start(void *self, uint32_t p, uint64_t flags)
{
    struct daemons *x = self;
    struct real_run *run = x->run;
    struct daemon *d = &x->daemon[p];
    const struct child_options options = {.words = WORDS(x->musterd, "--config", DAEMON_CONFIG),
                                          .variables =
                                              WORDS(run_text(run, MUSTER_STEP_VARIABLE "=%d",
                                                             CHILD_EXTRA_FD)),
                                          .folder = run->member[p].folder,
                                          .extra_fd = x->tap};
    d->open_count = 0;
    d->orders.used = 0;
    d->health[0] = 0; /* the file may have been lost with the disk */
    update_health(x, p);
    write_daemon_config(run, p, flags & MUSTER_START_BOOTSTRAP);
    const int error = child_start(&run->member[p].child, &run->loop, &run->memory, &options);
    if (error)
        run_give_up(run, "cannot start '%s': %s", x->musterd, strerror(-error));
}

/* A daemon that ends instead is reaped and reported when the time runs. */
static void wait_for_start(void *self)
{
    struct daemons *x = self;
    struct pollfd steps = {watch_fd(x->steps), POLLIN, 0};
    const muster_time deadline = boot_time() + START_WAIT;
    while (boot_time() < deadline) {
        uint32_t started = 0;
        for (uint32_t p = 0; p < x->run->scenario->members; p++) {
            if (child_has_ended(&x->run->member[p].child))
                return;
            started += x->run->member[p].child.pid != 0;
        }
        if (x->waiting >= started)
            return;
        if (poll(&steps, 1, START_POLL_MS) == 1)
            x->waiting += read(steps.fd, x->room, sizeof x->room) == MUSTER_STEP_READY_SIZE;
    }
    run_give_up(x->run, "'%s' does not report to muster; is it of version " MUSTER_VERSION "?",
                x->musterd);
}

static void command(void *self, uint32_t p, const struct muster_input *in)
{
#define X(id, word) [MUSTER_VERB_##id] = word " ",
    static const char *const words[] = {MUSTER_TELL_VERBS(X)};
#undef X
    struct daemons *x = self;
    struct muster_buffer *orders = &x->daemon[p].orders;
    if (in->command.verb == MUSTER_VERB_SHUTDOWN)
        return;
    assert(in->command.verb < sizeof words / sizeof *words && words[in->command.verb]);
    muster_buffer_append(orders, words[in->command.verb], strlen(words[in->command.verb]));
    if (in->data.size > 0)
        muster_buffer_append(orders, in->data.at, in->data.size);
    muster_buffer_append(orders, "\n", 1);
}

/* A write of one line is whole or nothing. False if lines are left. */
static bool send_orders(struct daemons *x, uint32_t p)
{
    struct muster_buffer *orders = &x->daemon[p].orders;
    char path[PATH_MAX];
    if (orders->used == 0 || !x->run->member[p].child.pid)
        return true;
    (void)snprintf(path, sizeof path, "%s/" DAEMON_STATE "/tell", x->run->member[p].folder);
    const int fifo = open(path, O_WRONLY | O_NONBLOCK | O_CLOEXEC);
    while (fifo >= 0 && orders->used > 0) {
        const uint8_t *end = memchr(orders->at, '\n', orders->used);
        const size_t size = (size_t)(end - orders->at) + 1;
        if (write(fifo, orders->at, size) < 0)
            break;
        orders->used -= size;
        memmove(orders->at, orders->at + size, orders->used);
    }
    if (fifo >= 0)
        close(fifo);
    return orders->used == 0;
}

static muster_time tend(void *self)
{
    struct daemons *x = self;
    muster_time next = targets_tend(x->targets);
    next = muster_time_min(next, stubs_tend(x->stubs));
    for (; x->waiting > 0; x->waiting--)
        (void)send(watch_fd(x->steps), "", MUSTER_STEP_READY_SIZE, MSG_NOSIGNAL);
    for (uint32_t p = 0; p < x->run->scenario->members; p++) {
        update_health(x, p);
        if (!send_orders(x, p))
            next = muster_time_min(next, run_now(x->run) + TELL_AGAIN);
    }
    return next;
}

/* ---- from the daemons ---- */

static void forget_effect(struct daemon *d, uint32_t i)
{
    d->open_count--;
    memmove(&d->open[i], &d->open[i + 1], (d->open_count - i) * sizeof *d->open);
}

static void remember_effect(struct daemon *d, uint16_t ends_in, const struct muster_record *r)
{
    if (d->open_count == OPEN_EFFECTS_MAX)
        forget_effect(d, 0);
    d->open[d->open_count++] = (struct open_effect){ends_in, r->tag, r->message, r->number};
}

/* Give an input the message of the effect that it ends, if any. */
static void match_effect(struct daemon *d, struct muster_record *r)
{
    for (uint32_t i = 0; i < d->open_count; i++) {
        if (d->open[i].ends_in != r->kind || d->open[i].tag != r->tag)
            continue;
        r->message = d->open[i].message;
        r->cause = d->open[i].record;
        forget_effect(d, i);
        return;
    }
}

static void record_effect(struct daemons *x, uint32_t p, const struct muster_effect *e,
                          uint64_t cause)
{
    static const uint16_t ends_in[MUSTER_EVENT_WORLD - MUSTER_EVENT_EFFECT] = {
        [MUSTER_OUT_REQUEST] = MUSTER_IN_REPLY,
        [MUSTER_OUT_DISK] = MUSTER_IN_DISK,
        [MUSTER_OUT_ACTION] = MUSTER_IN_ACTION};
    const bool is_note = e->kind == MUSTER_OUT_NOTE;
    struct muster_record r = {.process = (uint16_t)p,
                              .cause = cause,
                              .tag = e->tag,
                              .data = e->data};
    r.kind = (uint16_t)(is_note ? MUSTER_EVENT_NOTE + e->note : MUSTER_EVENT_EFFECT + e->kind);
    r.message = ends_in[e->kind] ? ++x->run->messages : 0;
    memcpy(r.arg, e->arg, sizeof r.arg);
    (void)muster_outside_record(x->run->world, &r);
    if (ends_in[e->kind])
        remember_effect(&x->daemon[p], ends_in[e->kind], &r);
    if (e->kind == MUSTER_OUT_ACTION || e->kind == MUSTER_OUT_CANCEL)
        targets_on_effect(x->targets, &r);
}

/* The step gets the time at which the daemon read its clock, unless the world is further. */
static void record_step(struct daemons *x, uint32_t p, const struct muster_process_step *step)
{
    struct muster_world *w = x->run->world;
    const struct muster_input *in = &step->input;
    struct muster_record r = {.kind = in->kind,
                              .process = (uint16_t)p,
                              .status = in->status,
                              .clock = in->now,
                              .wall = in->wall,
                              .tag = in->tag,
                              .data = in->data};
    memcpy(r.arg, in->arg, sizeof r.arg);
    match_effect(&x->daemon[p], &r);
    muster_outside_advance(w, muster_time_since(in->now, x->run->began));
    if (in->kind == MUSTER_IN_REPLY && in->reply.endpoint == MUSTER_ENDPOINT_STORE &&
        in->status == MUSTER_STATUS_OK)
        run_record_executed(x->run, &r, muster_outside_route(w, p, 0));
    if (in->kind == MUSTER_IN_PROGRAM)
        stubs_observe(x->stubs);
    if (in->kind == MUSTER_IN_ACTION)
        targets_on_result(x->targets, &r);
    const uint64_t cause = muster_outside_record(w, &r);
    muster_outside_mirror(w, p, in);
    for (uint32_t i = 0; i < step->count; i++)
        record_effect(x, p, &step->effect[i], cause);
}

/* MUSTER_ANY: that daemon has been killed since. */
static uint32_t find_member(const struct real_run *run, pid_t pid)
{
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->member[p].child.pid == pid && muster_world_running(run->world, p))
            return p;
    return MUSTER_ANY;
}

static void observe(void *self)
{
    struct daemons *x = self;
    for (uint32_t p = 0; p < x->run->scenario->members; p++)
        (void)child_read(&x->run->member[p].child, NULL, NULL);
    while (!muster_outside_has_failed(x->run->world)) {
        const ssize_t size = read(watch_fd(x->steps), x->room, sizeof x->room);
        if (size <= 0)
            return;
        if (size == MUSTER_STEP_READY_SIZE)
            x->waiting++;
        else if (!muster_step_decode((struct muster_bytes){x->room, (size_t)size}, &x->step))
            run_give_up(x->run, "'%s' is not understood; is it of version " MUSTER_VERSION "?",
                        x->musterd);
        else if (find_member(x->run, x->step.pid) != MUSTER_ANY)
            record_step(x, find_member(x->run, x->step.pid), &x->step);
    }
}

static void ended(void *self, uint32_t p, int status)
{
    struct daemons *x = self;
    char how[CHILD_END_ROOM];
    if (!muster_world_running(x->run->world, p))
        return; /* it has said that it stops */
    if (x->run->member[p].is_stopping && WIFSIGNALED(status) && WTERMSIG(status) == SIGTERM)
        muster_outside_died(x->run->world, p); /* before it could catch the signal */
    else
        run_fail(x->run, "no_crash", "the musterd of %s %s: %s", x->run->scenario->names[p],
                 child_end(status, how), x->run->member[p].child.last);
}

static void on_record(void *self, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_HEALTH_SET)
        update_health(self, r->process);
}

const struct member_kind daemon_members = {
    .why_not = why_not_daemons,
    .needs_simulator = daemon_needs_simulator,
    .open = open_daemons,
    .start = start,
    .wait_for_start = wait_for_start,
    .command = command,
    .observe = observe,
    .tend = tend,
    .ended = ended,
    .on_record = on_record,
};
