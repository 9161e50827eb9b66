/* SPDX-License-Identifier: Apache-2.0 */
/* Answers health requests in turn: from the file, read on a thread, or from a probe. */
#include "live/health/health_file.h"

#include "core/flat.h"
#include "live/health/health_numbers.h"
#include "live/health/health_probe.h"
#include "live/os/file_io.h"
#include "live/port_memory.h"
#include "live/worker.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define WHY_MAX    800
#define SAID_EVERY (60 * MUSTER_SECOND)

struct request {
    uint64_t tag;
    uint64_t due; /* deadline, by uv_hrtime */
};

struct muster_live_health {
    struct muster_live_sink sink;
    uv_loop_t *loop;
    uv_timer_t timer;
    struct live_worker worker;
    struct request request[MUSTER_HEALTH_REQUESTS_MAX];
    uint32_t count;
    bool reading; /* a thread reads the file, or its result is being reported */
    bool is_answering; /* on_read is running, for the application's answer */
    bool wanted;  /* request[0], for which the file is read, has not timed out */
    uint32_t open_handles;
    void (*closed)(void *cookie); /* null: open */
    void *cookie;
    char said[WHY_MAX];    /* the trouble that was logged last; empty: there is none */
    uint64_t said_at;      /* by uv_hrtime; 0: none was logged yet */
    muster_dur active_for; /* 0: the process does not handle anomalies … */
    bool told_so;          /* … and a warning about that was logged */
    struct muster_live_told told;
    uint64_t told_at; /* when the anomalies were last read, by uv_hrtime */
    char next_path[MUSTER_HEALTH_PATH_MAX + 1]; /* becomes `path` when a reading begins */
    struct muster_live_health_config options;
    struct muster_health_probe *probe; /* null: the source is the file */
    void (*ask)(void *cookie);         /* the application, if that is the source */
    void *ask_cookie;
    bool told_failure;                 /* the log says that the probe fails */

    /* Used by the worker while it reads. */
    char path[MUSTER_HEALTH_PATH_MAX + 1];
    muster_dur max_age;
    const struct muster_policy *policy;
    const char *stale; /* why the file is stale; null: it is not, or that is unknown */
    char why[WHY_MAX]; /* what is wrong; empty: nothing is */
    uint32_t status;   /* enum muster_status */
    uint8_t reply[MUSTER_FLAT_HEAD + MUSTER_LIVE_HEALTH_TEXT_ROOM]; /* valid if status is OK */
    size_t reply_size;
    struct muster_live_anomalies found; /* valid if status is OK */
};

/* ---- on the worker's thread ---- */

/* Why the file is stale; null if it is not. A time in the future counts too, or a clock that was
 * set back would hide a dead writer. */
static const char *why_stale(const struct stat *s, muster_dur max_age)
{
    struct timespec now;
    if (max_age == 0 || clock_gettime(CLOCK_REALTIME, &now) != 0)
        return NULL;
    const double age = difftime(now.tv_sec, s->st_mtim.tv_sec) * (double)MUSTER_SECOND +
                       (double)(now.tv_nsec - s->st_mtim.tv_nsec);
    if (age > (double)max_age)
        return "not modified within 'max_age'; have its writer renew it, or set 'max_age: none'";
    if (-age > (double)max_age)
        return "modified more than 'max_age' in the future; correct the clock of its writer or of "
               "this machine, and write it again";
    return NULL;
}

/* Open the file and check its type and size. Returns the descriptor, or -1 with the reason in why.
 */
static int open_file(struct muster_live_health *h)
{
    struct stat s;
    int fd = open(h->path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &s) != 0) {
        uv_strerror_r(uv_translate_sys_error(errno), h->why, sizeof h->why);
    } else if (!S_ISREG(s.st_mode)) {
        (void)snprintf(h->why, sizeof h->why, "not a regular file");
    } else if (s.st_size > MUSTER_HEALTH_FILE_MAX) {
        (void)snprintf(h->why, sizeof h->why, "larger than %d bytes", MUSTER_HEALTH_FILE_MAX);
    } else if ((h->stale = why_stale(&s, h->max_age))) {
        (void)snprintf(h->why, sizeof h->why, "%s", h->stale);
    } else {
        return fd;
    }
    if (fd >= 0)
        (void)close(fd);
    return -1;
}

/* Read the whole file. Returns its size, or SIZE_MAX with the reason in why. */
static size_t read_file(struct muster_live_health *h, int fd, uint8_t *room)
{
    size_t size = 0;
    int error = muster_live_file_read(fd, 0, room, MUSTER_HEALTH_FILE_MAX + 1, &size);
    if (error != 0)
        uv_strerror_r(uv_translate_sys_error(error), h->why, sizeof h->why);
    else if (size > MUSTER_HEALTH_FILE_MAX)
        (void)snprintf(h->why, sizeof h->why, "larger than %d bytes", MUSTER_HEALTH_FILE_MAX);
    else
        return size;
    return SIZE_MAX;
}

static void set_reply(struct muster_live_health *h, const char *text)
{
    struct muster_flat_writer w = muster_flat_writer_in(h->reply, sizeof h->reply);
    muster_flat_text(&w, MUSTER_FLAT_BULK, text);
    assert(!w.full);
    h->reply_size = muster_flat_written(&w).size;
}

static uint32_t translate(struct muster_live_health *h, struct muster_bytes json)
{
    char room[MUSTER_LIVE_HEALTH_TEXT_ROOM];
    struct muster_text text = muster_text_in(room, sizeof room);
    if (muster_health_text(json, &text, &h->found, h->why, sizeof h->why) != 0)
        return MUSTER_STATUS_REFUSED;
    muster_health_check_numbers(h->policy, room, h->why, sizeof h->why);
    set_reply(h, room);
    return MUSTER_STATUS_OK;
}

static void read_health(void *owner)
{
    struct muster_live_health *h = owner;
    uint8_t *room = malloc(MUSTER_HEALTH_FILE_MAX + 1); /* only the used part takes memory */
    h->why[0] = 0;
    h->stale = NULL;
    h->status = MUSTER_STATUS_REFUSED;
    int fd = room ? open_file(h) : -1;
    if (!room)
        (void)snprintf(h->why, sizeof h->why, "out of memory");
    if (!room && live_reserve_in_use())
        live_memory_failed();
    if (fd >= 0) {
        size_t size = read_file(h, fd, room);
        (void)close(fd);
        if (size != SIZE_MAX)
            h->status = translate(h, (struct muster_bytes){room, size});
    }
    free(room);
}

/* ---- on the loop ---- */

/* Pass over a value in a complaint, or a number: "system.status is 'x', not HEALTHY, …". */
static const char *skip_value(const char *at)
{
    const char *end = strncmp(at, " is ", 4) == 0 ? strstr(at, ", not ") : NULL;
    return end ? end : at + strspn(at, "0123456789");
}

/* Whether two complaints differ at most in values. */
static bool is_same_trouble(const char *a, const char *b)
{
    while (*a && *b) {
        a = skip_value(a);
        b = skip_value(b);
        if (*a != *b)
            return false;
        a += *a != 0;
        b += *b != 0;
    }
    return *a == *b;
}

/* Log a trouble and its end. A value that is wrong in another way at every reading must not fill
 * the log: it is named once in SAID_EVERY. */
static void log_state(struct muster_live_health *h, const char *why)
{
    char text[MUSTER_HEALTH_PATH_MAX + WHY_MAX + 8];
    const uint64_t now = uv_hrtime();
    const bool is_early = now - h->said_at < SAID_EVERY && is_same_trouble(h->said, why);
    if (h->closed || strcmp(h->said, why) == 0 || is_early)
        return;
    h->said_at = now;
    (void)snprintf(text, sizeof text, "%s: %s", h->path, why[0] ? why : "valid again");
    (void)snprintf(h->said, sizeof h->said, "%s", why);
    h->sink.say(h->sink.host, why[0] ? MUSTER_LIVE_WARNING : MUSTER_LIVE_INFO,
                why[0] ? "health_unknown" : "health_known", text);
}

/* Remove request i from the queue and answer it. */
static void answer_request(struct muster_live_health *h, uint32_t i, uint32_t status)
{
    struct muster_input in = {.kind = MUSTER_IN_REPLY,
                              .status = (uint16_t)status,
                              .tag = h->request[i].tag};
    assert(i < h->count);
    in.reply.endpoint = MUSTER_ENDPOINT_HEALTH;
    if (status == MUSTER_STATUS_OK)
        in.data = (struct muster_bytes){h->reply, h->reply_size};
    h->count--;
    memmove(&h->request[i], &h->request[i + 1], (h->count - i) * sizeof h->request[0]);
    h->sink.input(h->sink.host, &in);
}

/* Report the anomalies in the file to the process, before the reply to its request. */
static void report_anomalies(struct muster_live_health *h)
{
    bool comes[MUSTER_LIVE_ANOMALIES_MAX];
    if (h->active_for == 0 && h->found.count > 0 && !h->told_so)
        h->sink.say(h->sink.host, MUSTER_LIVE_WARNING, "anomalies_ignored",
                    "the health file lists anomalies, which are ignored without "
                    "'orchestrator: enhanced'");
    h->told_so = h->told_so || h->found.count > 0;
    if (h->active_for == 0)
        return;
    h->told_at = uv_hrtime();
    muster_live_anomalies_compare(&h->told, &h->found, h->told_at, h->active_for, comes);
    for (uint32_t i = 0; i < h->found.count && !h->closed; i++) {
        char room[MUSTER_LIVE_ANOMALY_TEXT_MAX];
        struct muster_text text = muster_text_in(room, sizeof room);
        muster_live_anomaly_text(&h->found.at[i], comes[i], &text);
        struct muster_input in = {.kind = MUSTER_IN_COMMAND, .data = muster_text_written(&text)};
        in.command.verb = MUSTER_VERB_ANOMALY;
        h->sink.input(h->sink.host, &in);
    }
}

/* A reading has failed. Withdraw the file's anomalies if it is stale, or if none has succeeded for
 * max_age, as when the file was deleted. */
static void withdraw_anomalies(struct muster_live_health *h, bool is_stale)
{
    if (!is_stale && (h->max_age == 0 || uv_hrtime() - h->told_at <= h->max_age))
        return;
    for (uint32_t i = 0; i < h->told.active.count && !h->closed; i++) {
        char text[sizeof "type=" + MUSTER_NAME_MAX];
        (void)snprintf(text, sizeof text, "type=%s", h->told.active.at[i].type);
        struct muster_input in = {.kind = MUSTER_IN_COMMAND, .data = muster_text_bytes(text)};
        in.command.verb = MUSTER_VERB_ANOMALY_OVER;
        h->sink.input(h->sink.host, &in);
    }
    h->told.last.count = h->told.active.count = 0;
}

static void free_when_closed(struct muster_live_health *h)
{
    if (h->open_handles > 0 || h->probe)
        return;
    void (*closed)(void *cookie) = h->closed;
    void *cookie = h->cookie;
    free(h);
    closed(cookie);
}

static void on_timeout(uv_timer_t *timer);

/* Set the timer for the next request that is due, or stop it. The loop's time may lag behind, so
 * the timer may fire too early. */
static void set_timer(struct muster_live_health *h)
{
    uint64_t now = uv_hrtime(), due = UINT64_MAX;
    for (uint32_t i = 0; i < h->count; i++)
        due = muster_time_min(due, h->request[i].due);
    if (due == UINT64_MAX) {
        (void)uv_timer_stop(&h->timer);
        return;
    }
    uint64_t left_ms = muster_time_since(due, now) / MUSTER_MILLISECOND + 1;
    (void)uv_timer_start(&h->timer, on_timeout, left_ms, 0);
}

static uint32_t find_overdue(const struct muster_live_health *h)
{
    uint32_t i = 0;
    uint64_t now = uv_hrtime();
    while (i < h->count && h->request[i].due > now)
        i++;
    return i;
}

static void on_timeout(uv_timer_t *timer)
{
    struct muster_live_health *h = timer->data;
    for (uint32_t i = find_overdue(h); i < h->count && !h->closed; i = find_overdue(h)) {
        if (i == 0)
            h->wanted = false;
        if (!h->probe)
            log_state(h, "not read in time");
        withdraw_anomalies(h, false);
        if (!h->closed)
            answer_request(h, i, MUSTER_STATUS_UNKNOWN);
    }
    if (!h->closed)
        set_timer(h);
}

static void on_read(void *owner);

static void read_probe(uv_timer_t *timer)
{
    static const struct muster_health_sample none;
    struct muster_live_health *h = timer->data;
    const struct muster_health_sample *s = muster_health_probe_sample(h->probe);
    s = s ? s : &none; /* the program has restarted meanwhile */
    h->reading = h->wanted = true;
    h->status = s->text[0] ? MUSTER_STATUS_OK : MUSTER_STATUS_REFUSED;
    h->found = s->anomalies;
    set_reply(h, s->text);
    (void)snprintf(h->why, sizeof h->why, "%s", s->why);
    muster_health_check_numbers(h->options.policy, s->text, h->why, sizeof h->why);
    on_read(h);
}

/* Read the source for the oldest request. If there can be no thread, the request times out. */
static void read_next(struct muster_live_health *h)
{
    set_timer(h);
    if (h->reading || h->count == 0)
        return;
    memcpy(h->path, h->next_path, sizeof h->path);
    if (h->probe) {
        if (muster_health_probe_sample(h->probe))
            (void)uv_timer_start(&h->timer, read_probe, 0, 0);
        return;
    }
    h->wanted = true;
    h->policy = h->options.policy;
    h->max_age = h->options.max_age;
    const bool asks = h->options.source == MUSTER_HEALTH_FROM_APPLICATION;
    h->reading = asks || live_worker_start(&h->worker) == 0;
    if (asks)
        h->ask(h->ask_cookie);
}

static void on_handle_closed(void *owner)
{
    struct muster_live_health *h = owner;
    h->open_handles--;
    free_when_closed(h);
}

static void on_read(void *owner)
{
    struct muster_live_health *h = owner;
    if (!h->closed)
        log_state(h, h->why);
    if (!h->closed && h->wanted && h->status == MUSTER_STATUS_OK)
        report_anomalies(h);
    else if (h->status != MUSTER_STATUS_OK)
        withdraw_anomalies(h, h->stale || h->options.source == MUSTER_HEALTH_FROM_APPLICATION);
    if (!h->closed && h->wanted) {
        h->wanted = false;
        answer_request(
            h, 0,
            h->status); /* `reading` is still set: a request made during this call must wait */
    }
    h->reading = false;
    if (h->closed)
        live_worker_close(&h->worker, on_handle_closed);
    else
        read_next(h);
}

static void on_probed(void *owner)
{
    struct muster_live_health *h = owner;
    const struct muster_health_sample *s = muster_health_probe_sample(h->probe);
    char text[sizeof h->next_path + sizeof s->error + 2];
    if (h->told_failure ? s->failures == 0 : s->failures >= h->options.failure_threshold) {
        const bool fails = h->told_failure = s->failures > 0;
        (void)snprintf(text, sizeof text, "%s: %s", h->next_path, fails ? s->error : "passes");
        h->sink.say(h->sink.host, fails ? MUSTER_LIVE_WARNING : MUSTER_LIVE_INFO,
                    fails ? "probe_failed" : "probe_passed", text);
    }
    read_next(h);
}

/* ---- the port ---- */

void muster_live_health_configure(struct muster_live_health *h,
                                  const struct muster_live_health_config *options)
{
    if (options)
        h->options = *options;
    if (h->probe) {
        muster_health_probe_configure(h->probe, &h->options);
    } else if (muster_health_is_probed(h->options.source)) {
        h->probe = muster_health_probe_new(h->loop, on_probed, h);
        muster_health_probe_configure(h->probe, &h->options);
        muster_health_probe_run(h->probe, !h->options.follows_program);
    }
}

void muster_live_health_on_ask(struct muster_live_health *h, void (*ask)(void *cookie),
                               void *cookie)
{
    h->ask = ask;
    h->ask_cookie = cookie;
}

void muster_live_health_answer(struct muster_live_health *h, const char *json)
{
    assert(h->reading && h->options.source == MUSTER_HEALTH_FROM_APPLICATION);
    const bool is_usable = json && strlen(json) <= MUSTER_HEALTH_FILE_MAX;
    (void)snprintf(h->why, sizeof h->why, "%s",
                   is_usable ? "" : json ? "the text is too long" : "it has returned null");
    h->status = is_usable ? translate(h, muster_text_bytes(json)) : MUSTER_STATUS_REFUSED;
    h->is_answering = true;
    on_read(h);
    h->is_answering = false;
}

void muster_live_health_program(struct muster_live_health *h, bool runs)
{
    if (!h->probe || !h->options.follows_program)
        return;
    h->told_failure = false;
    muster_health_probe_run(h->probe, runs);
}

void muster_live_health_set_path(struct muster_live_health *h, const char *path)
{
    size_t length = strlen(path);
    assert(length <= MUSTER_HEALTH_PATH_MAX);
    memcpy(h->next_path, path, length + 1);
}

struct muster_live_health *muster_live_health_new(uv_loop_t *loop, const char *path,
                                                  const struct muster_live_sink *sink)
{
    struct muster_live_health *h = live_alloc(sizeof *h);
    muster_live_health_set_path(h, path);
    h->sink = *sink;
    h->loop = loop;
    (void)uv_timer_init(loop, &h->timer);
    h->timer.data = h;
    h->worker = (struct live_worker){read_health, on_read, h};
    live_worker_open(&h->worker, loop);
    h->open_handles = 2;
    return h;
}

void muster_live_health_tell(struct muster_live_health *h, muster_dur active_for)
{
    assert(active_for > 0);
    h->active_for = active_for;
}

void muster_live_health_request(struct muster_live_health *h, uint64_t tag, muster_dur timeout)
{
    assert(!h->closed);
    assert(h->count < MUSTER_HEALTH_REQUESTS_MAX); /* a process limits its pending requests */
    h->request[h->count++] = (struct request){tag, muster_time_add(uv_hrtime(), timeout)};
    read_next(h);
}

static void on_timer_closed(uv_handle_t *timer)
{
    on_handle_closed(timer->data);
}

static void on_probe_closed(void *owner)
{
    struct muster_live_health *h = owner;
    h->probe = NULL;
    free_when_closed(h);
}

void muster_live_health_close(struct muster_live_health *h, void (*closed)(void *cookie),
                              void *cookie)
{
    assert(closed && !h->closed);
    h->closed = closed;
    h->cookie = cookie;
    if (h->probe)
        muster_health_probe_close(h->probe, on_probe_closed);
    else if (h->options.source == MUSTER_HEALTH_FROM_APPLICATION)
        h->reading = h->is_answering;
    if (!h->reading)
        live_worker_close(&h->worker, on_handle_closed);
    uv_close((uv_handle_t *)&h->timer, on_timer_closed);
}
