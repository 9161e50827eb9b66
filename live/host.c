/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a process on a real machine: hands in inputs, emits records, carries out effects. */
#include "live/host.h"

#include "core/flat.h"
#include "live/health/health_file.h"
#include "live/log/reason_limit.h"
#include "live/log/tap.h"
#include "live/port_memory.h"
#include "live/reserve.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/timerfd.h>
#include <unistd.h>

struct muster_live_host {
    struct muster_live_host_options o;
    uv_loop_t *loop;
    void *self;
    struct muster_effects *out;
    struct muster_live_store *store;
    struct muster_live_disk *disk;
    struct muster_live_health *health;
    uint8_t fixed_sample[MUSTER_FLAT_HEAD + 64];
    struct muster_live_executor *executor;
    struct muster_live_duty *duty;
    struct muster_live_tap *tap; /* null, except under `muster run --real` */
    bool started, inside, stopped, closing;
    muster_time last_now;
    uint64_t records, messages;
    uint64_t drawn[3]; /* random: the incarnation and the seed */

    int timer_fd; /* on CLOCK_BOOTTIME, like the deadlines (R6) */
    uv_poll_t timer;
    bool has_timer;
    muster_time armed; /* the time it is set to */

    uv_idle_t later; /* delivers the inputs in `owed` */
    struct muster_input owed[MUSTER_EFFECTS_MAX];
    uint32_t owed_count;

    uint32_t open; /* number of handles and ports that are not closed yet */
    void (*closed)(void *cookie);
    void *closed_cookie;
};

static void deliver(struct muster_live_host *h, struct muster_input *in);

/* ---- records ---- */

static uint64_t emit(struct muster_live_host *h, struct muster_record *r)
{
    r->number = ++h->records;
    r->time = h->last_now;
    r->process = (uint16_t)h->o.place.index;
    if (h->o.record)
        h->o.record(h->o.cookie, r);
    return r->number;
}

static void emit_effect(struct muster_live_host *h, const struct muster_effect *e, uint64_t cause)
{
    bool note = e->kind == MUSTER_OUT_NOTE;
    struct muster_record r = {.cause = cause, .tag = e->tag, .data = e->data};
    r.kind = (uint16_t)(note ? MUSTER_EVENT_NOTE + e->note : MUSTER_EVENT_EFFECT + e->kind);
    const bool sends = !note && e->kind != MUSTER_OUT_CANCEL && e->kind != MUSTER_OUT_EXTEND;
    r.message = sends ? ++h->messages : 0;
    memcpy(r.arg, e->arg, sizeof r.arg);
    emit(h, &r);
    h->stopped |= note && e->note == MUSTER_NOTE_STOPPED;
}

/* ---- ports ---- */

static void on_port_input(void *host, const struct muster_input *in)
{
    struct muster_live_host *h = host;
    struct muster_input copy = *in;
    if (!h->closing)
        deliver(h, &copy);
}

static void on_port_say(void *host, enum muster_live_level level, const char *event,
                        const char *text)
{
    struct muster_live_host *h = host;
    if (h->o.say)
        h->o.say(h->o.cookie, level, event, text);
}

/* Deliver the answers of missing ports, from the loop. */
static void deliver_owed(uv_idle_t *idle)
{
    struct muster_live_host *h = idle->data;
    struct muster_input owed[MUSTER_EFFECTS_MAX];
    uint32_t count = h->owed_count;
    memcpy(owed, h->owed, count * sizeof *owed);
    h->owed_count = 0;
    uv_idle_stop(idle);
    for (uint32_t i = 0; i < count && !h->closing; i++)
        deliver(h, &owed[i]);
}

static struct muster_input *owe_input(struct muster_live_host *h, const struct muster_effect *e,
                                      enum muster_input_kind kind, enum muster_status status)
{
    assert(h->owed_count < MUSTER_EFFECTS_MAX);
    struct muster_input *in = &h->owed[h->owed_count++];
    *in = (struct muster_input){.kind = (uint16_t)kind, .status = (uint16_t)status, .tag = e->tag};
    uv_idle_start(&h->later, deliver_owed);
    return in;
}

static void owe_fixed_health(struct muster_live_host *h, const struct muster_effect *e)
{
    struct muster_flat_writer w = muster_flat_writer_in(h->fixed_sample, sizeof h->fixed_sample);
    muster_flat_text(&w, MUSTER_FLAT_BULK, h->o.fixed_health);
    assert(!w.full);
    struct muster_input *in = owe_input(h, e, MUSTER_IN_REPLY, MUSTER_STATUS_OK);
    in->reply.endpoint = MUSTER_ENDPOINT_HEALTH;
    in->data = muster_flat_written(&w);
}

static void start_request(struct muster_live_host *h, const struct muster_effect *e)
{
    if (e->request.endpoint == MUSTER_ENDPOINT_STORE && h->store)
        muster_live_store_request(h->store, e->tag, e->data, e->request.timeout);
    else if (e->request.endpoint == MUSTER_ENDPOINT_HEALTH && h->health)
        muster_live_health_request(h->health, e->tag, e->request.timeout);
    else if (e->request.endpoint == MUSTER_ENDPOINT_HEALTH && h->o.fixed_health)
        owe_fixed_health(h, e);
    else
        owe_input(h, e, MUSTER_IN_REPLY, MUSTER_STATUS_REFUSED)->reply.endpoint =
            e->request.endpoint;
}

static void start_disk(struct muster_live_host *h, const struct muster_effect *e)
{
    if (h->disk) {
        muster_live_disk_begin(h->disk, e);
        return;
    }
    struct muster_input *in = owe_input(h, e, MUSTER_IN_DISK, MUSTER_STATUS_IOERROR);
    in->disk.operation = e->disk.operation;
    in->disk.file = e->disk.file;
}

static void start_action(struct muster_live_host *h, const struct muster_effect *e)
{
    if (h->executor) {
        muster_live_executor_begin(h->executor, e);
        return;
    }
    struct muster_input *in = owe_input(h, e, MUSTER_IN_ACTION, MUSTER_STATUS_OK);
    in->action.result = MUSTER_RESULT_FAILED;
    in->action.attempt = e->action.attempt;
}

static void carry_out(struct muster_live_host *h, const struct muster_effect *e)
{
    switch ((enum muster_effect_kind)e->kind) {
    case MUSTER_OUT_REQUEST:
        start_request(h, e);
        break;
    case MUSTER_OUT_DISK:
        start_disk(h, e);
        break;
    case MUSTER_OUT_ACTION:
        start_action(h, e);
        break;
    case MUSTER_OUT_CANCEL:
        if (h->executor)
            muster_live_executor_cancel(h->executor, e->tag);
        break;
    case MUSTER_OUT_EXTEND:
        if (h->executor)
            muster_live_executor_extend(h->executor, e);
        break;
    case MUSTER_OUT_PROGRAM:
        assert(h->duty);
        muster_live_duty_begin(h->duty, e);
        break;
    case MUSTER_OUT_NOTE:
        if (h->health &&
            (e->note == MUSTER_NOTE_PROGRAM_STARTED || e->note == MUSTER_NOTE_PROGRAM_STOPPING ||
             e->note == MUSTER_NOTE_PROGRAM_ENDED))
            muster_live_health_program(h->health, e->note == MUSTER_NOTE_PROGRAM_STARTED);
        break;
    case MUSTER_OUT_SEND: /* a datagram may be lost */
        break;
    }
}

/* ---- time ---- */

static void set_timer(struct muster_live_host *h)
{
    muster_time next = h->stopped ? MUSTER_NEVER : h->o.process->deadline(h->self);
    if (next == h->armed)
        return;
    struct itimerspec t = {0}; /* zero stops the timer */
    if (next != MUSTER_NEVER) {
        muster_time at =
            next > 0 ? next : 1; /* zero would stop the timer; a time in the past fires at once */
        t.it_value.tv_sec = (time_t)(at / MUSTER_SECOND);
        t.it_value.tv_nsec = (long)(at % MUSTER_SECOND);
    }
    const int error = timerfd_settime(h->timer_fd, TFD_TIMER_ABSTIME, &t, NULL);
    assert(error == 0); /* fails only for invalid arguments */
    (void)error;
    h->armed = next;
}

static void on_timer(uv_poll_t *timer, int status, int events)
{
    struct muster_live_host *h = timer->data;
    uint64_t expirations;
    (void)status, (void)events;
    if (read(h->timer_fd, &expirations, sizeof expirations) < 0 || h->closing)
        return; /* the timer was set anew meanwhile */
    h->armed = MUSTER_NEVER;
    if (h->o.process->deadline(h->self) <= muster_live_clock())
        muster_live_host_wake(h);
    else
        set_timer(h);
}

/* ---- inputs ---- */

static void deliver(struct muster_live_host *h, struct muster_input *in)
{
    assert(!h->inside && h->started);
    if (h->stopped || live_memory_is_short())
        return;
    h->inside = true;
    muster_time clock = muster_live_clock();
    in->now = clock > h->last_now ? clock : h->last_now;
    in->wall = muster_live_wall();
    h->last_now = in->now;
    struct muster_record r = {.kind = in->kind,
                              .status = in->status,
                              .clock = in->now,
                              .wall = in->wall,
                              .tag = in->tag,
                              .data = in->data};
    memcpy(r.arg, in->arg, sizeof r.arg);
    uint64_t cause = emit(h, &r);
    struct muster_effects *out = h->out;
    out->count = out->used = 0;
    h->o.process->handle(h->self, in, out);
    if (h->o.stepped)
        h->o.stepped(h->o.cookie);
    muster_live_tap_step(h->tap, in, out);
    for (uint32_t i = 0; i < out->count; i++)
        emit_effect(h, &out->at[i], cause);
    for (uint32_t i = 0; i < out->count && !live_memory_is_short(); i++)
        carry_out(h, &out->at[i]);
    h->inside = false;
    set_timer(h);
    if (h->stopped && h->o.stopped)
        h->o.stopped(h->o.cookie);
}

void muster_live_host_start(struct muster_live_host *h)
{
    const uint64_t *drawn = h->drawn;
    char boot[MUSTER_LIVE_BOOT_ROOM];
    muster_live_boot(boot);
    if (!boot[0]) /* unknown: times of the last life count for nothing */
        (void)snprintf(boot, sizeof boot, "%016llx", (unsigned long long)drawn[0]);
    struct muster_input in = {.kind = MUSTER_IN_START,
                              .data = {(const uint8_t *)boot, strlen(boot)}};
    in.start.incarnation_high = drawn[0];
    in.start.incarnation_low = drawn[1];
    in.start.seed = drawn[2];
    in.start.flags = (h->o.bootstrap ? MUSTER_START_BOOTSTRAP : 0) | h->o.process->start_flags;
    assert(!h->started);
    h->started = true;
    deliver(h, &in);
}

void muster_live_host_on_claim(struct muster_live_host *h,
                               bool (*grant)(void *cookie, uint64_t intent), void *cookie)
{
    if (h->executor)
        muster_live_executor_on_claim(h->executor, grant, cookie);
}

void muster_live_host_command(struct muster_live_host *h, uint64_t verb, const char *text)
{
    struct muster_input in = {.kind = MUSTER_IN_COMMAND,
                              .data = {(const uint8_t *)text, strlen(text)}};
    in.command.verb = verb;
    const char *warning = muster_live_reason_warning(verb, text);
    if (warning) {
        char message[2048];
        (void)snprintf(message, sizeof message, "%s: %s", warning, text);
        on_port_say(h, MUSTER_LIVE_WARNING, "reason_truncated", message);
    }
    deliver(h, &in);
}

void muster_live_host_answer_health(struct muster_live_host *h, const char *json)
{
    muster_live_health_answer(h->health, json);
}

void muster_live_host_wake(struct muster_live_host *h)
{
    struct muster_input in = {.kind = MUSTER_IN_TIMER};
    deliver(h, &in);
}

/* ---- another config ---- */

/* A process before its START. The caller frees it. */
static void *create_process(const struct muster_live_host *h, const void *config)
{
    const size_t size = (h->o.process->size(config, &h->o.place) + 15) / 16 * 16;
    void *self = aligned_alloc(16, size);
    self = self ? memset(self, 0, size) : muster_memory_instead(size);
    h->o.process->init(self, config, &h->o.place);
    return self;
}

/* Give a new process the state of the running one. False: it is of no use. */
static bool hand_state_on(struct muster_live_host *h, void *self)
{
    char wrong[64];
    struct muster_text t = muster_text_in(NULL, 0);
    muster_live_host_state(h, &t); /* only to measure it */
    char *room = live_alloc(t.length + 1);
    t = muster_text_in(room, t.length + 1);
    muster_live_host_state(h, &t);
    const bool is_read = t.length > 0 && !h->o.process->read_state(self, muster_text_written(&t),
                                                                   wrong, sizeof wrong);
    free(room);
    return is_read;
}

bool muster_live_host_reconfigure(struct muster_live_host *h, const void *config,
                                  void (*adapt)(void *self, const void *before), const void *before)
{
    assert(h->started && !h->inside);
    if (h->stopped)
        return false;
    void *self = create_process(h, config);
    if (!hand_state_on(h, self)) {
        free(self);
        return false;
    }
    if (adapt)
        adapt(self, before);
    free(h->self);
    h->self = self;
    return true;
}

void muster_live_host_configure_ports(struct muster_live_host *h,
                                      const struct muster_live_host_options *ports)
{
    if (h->store)
        muster_live_store_configure(h->store, ports->store);
    if (h->health) {
        muster_live_health_set_path(h->health, ports->health);
        muster_live_health_configure(h->health, ports->health_options);
    }
    if (h->health && ports->anomalies > 0)
        muster_live_health_tell(h->health, ports->anomalies);
    if (h->executor)
        muster_live_executor_configure(h->executor, ports->actions);
    if (h->duty)
        muster_live_duty_configure(h->duty, ports->duty);
}

const void *muster_live_host_self(const struct muster_live_host *h)
{
    return h->self;
}

/* ---- life ---- */

/* Get what the system may refuse. False: see errno. */
static bool prepare(struct muster_live_host *h)
{
    if (getrandom(h->drawn, sizeof h->drawn, 0) != (ssize_t)sizeof h->drawn)
        return false;
    h->timer_fd = timerfd_create(CLOCK_BOOTTIME, TFD_CLOEXEC | TFD_NONBLOCK);
    return h->timer_fd >= 0;
}

static void create_handles(struct muster_live_host *h)
{
    h->has_timer = uv_poll_init(h->loop, &h->timer, h->timer_fd) == 0;
    if (h->has_timer)
        uv_poll_start(&h->timer, UV_READABLE, on_timer);
    else
        live_memory_failed(); /* the kernel's, since the descriptor is valid */
    (void)uv_idle_init(h->loop, &h->later);
    h->timer.data = h->later.data = h;
    h->armed = MUSTER_NEVER;
}

static void create_ports(struct muster_live_host *h)
{
    const struct muster_live_sink sink = {h, on_port_input, on_port_say};
    if (h->o.store)
        h->store = muster_live_store_new(h->loop, h->o.store, &sink);
    if (h->o.health) {
        h->health = muster_live_health_new(h->loop, h->o.health, &sink);
        muster_live_health_configure(h->health, h->o.health_options);
        muster_live_health_on_ask(h->health, h->o.ask_health, h->o.cookie);
    }
    if (h->health && h->o.anomalies > 0)
        muster_live_health_tell(h->health, h->o.anomalies);
    if (h->o.actions) {
        h->executor = muster_live_executor_new(h->loop, h->o.actions, &sink);
        muster_live_executor_on_task(h->executor, h->o.tell_task, h->o.cookie);
    }
    if (h->o.duty)
        h->duty = muster_live_duty_new(h->loop, h->o.duty, &sink);
}

struct muster_live_host *muster_live_host_new(uv_loop_t *loop,
                                              const struct muster_live_host_options *options,
                                              char *text, size_t size)
{
    struct muster_live_host *h = live_alloc(sizeof *h);
    if (!prepare(h)) {
        (void)snprintf(text, size, "cannot get a timer and random numbers: %s", strerror(errno));
        free(h);
        return NULL;
    }
    h->o = *options;
    h->loop = loop;
    if (options->state) {
        const struct muster_live_sink sink = {h, on_port_input, on_port_say};
        uint64_t room[MUSTER_DISK_FILES] = {0};
        for (uint32_t i = 0; options->process->disk_room && i < MUSTER_DISK_FILES; i++)
            room[i] = options->process->disk_room(options->config, i);
        h->disk = muster_live_disk_open(loop, options->state, room, &sink, text, size);
        if (!h->disk) {
            close(h->timer_fd);
            free(h);
            return NULL;
        }
    }
    h->self = create_process(h, options->config);
    h->out = live_alloc(sizeof *h->out);
    h->tap = muster_live_tap_open();
    create_handles(h);
    create_ports(h);
    return h;
}

struct muster_live_disk *muster_live_host_disk(struct muster_live_host *h)
{
    return h->disk;
}

void muster_live_host_state(struct muster_live_host *h, struct muster_text *t)
{
    if (h->o.process->write_state)
        h->o.process->write_state(h->self, t);
}

static void on_part_closed(void *cookie)
{
    struct muster_live_host *h = cookie;
    if (--h->open > 0)
        return;
    void (*closed)(void *) = h->closed;
    void *closed_cookie = h->closed_cookie;
    free(h->self);
    free(h->out);
    free(h->tap);
    free(h);
    closed(closed_cookie);
}

static void on_timer_closed(uv_handle_t *handle)
{
    struct muster_live_host *h = handle->data;
    close(h->timer_fd);
    on_part_closed(h);
}

static void on_later_closed(uv_handle_t *handle)
{
    on_part_closed(handle->data);
}

void muster_live_host_close(struct muster_live_host *h, void (*closed)(void *cookie), void *cookie)
{
    assert(!h->closing && !h->inside);
    h->closing = true;
    h->closed = closed;
    h->closed_cookie = cookie;
    h->open =
        2u + (h->store != NULL) + (h->health != NULL) + (h->executor != NULL) + (h->duty != NULL);
    if (h->has_timer)
        uv_close((uv_handle_t *)&h->timer, on_timer_closed);
    else
        on_timer_closed((uv_handle_t *)&h->timer);
    uv_close((uv_handle_t *)&h->later, on_later_closed);
    if (h->store)
        muster_live_store_close(h->store, on_part_closed, h);
    if (h->health)
        muster_live_health_close(h->health, on_part_closed, h);
    if (h->executor)
        muster_live_executor_close(h->executor, on_part_closed, h);
    if (h->duty)
        muster_live_duty_close(h->duty, on_part_closed, h);
    if (h->disk)
        muster_live_disk_close(h->disk);
}
