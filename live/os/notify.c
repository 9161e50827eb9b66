/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a service manager how the daemon is: see notify.h. */
#include "live/os/notify.h"

#include "core/base/text.h"
#include "core/coordinator/coordinator.h"
#include "live/port_memory.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define MESSAGE_MAX 256
#define FEEDS       3 /* within the watchdog's time, so that one may be lost and one late */
#define STOP_MARGIN (60 * MUSTER_SECOND) /* for KILL, the last sync and the release */

struct muster_live_notify {
    int fd;
    struct sockaddr_un address;
    socklen_t address_size;
    uv_timer_t watchdog;
    uint64_t epoch; /* in which the member leads; 0: it does not */
    muster_time busy_until; /* the latest timeout of any command so far */
    bool joined, store_lost, stopping, reload_refused;
};

static void send_message(const struct muster_live_notify *n, const char *message)
{
    (void)sendto(n->fd, message, strlen(message), MSG_DONTWAIT | MSG_NOSIGNAL,
                 (const struct sockaddr *)&n->address, n->address_size);
}

/* first: lines of the protocol, each with its line break. */
static void send_status(const struct muster_live_notify *n, const char *first)
{
    char room[MESSAGE_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add(&t, first);
    muster_text_add(&t, n->stopping ? "STATUS=stopping; " : "STATUS=");
    if (n->epoch > 0)
        muster_text_add_number(&t, "leader, epoch ", n->epoch);
    else
        muster_text_add(&t, n->joined ? "follower" : "joining the cluster");
    muster_text_add(&t, n->store_lost ? "; Redis does not answer" : "");
    muster_text_add(&t, n->reload_refused ? "; the last reload was refused, the log says why" : "");
    send_message(n, room);
}

/* ---- the manager's variables ---- */

/* name: a path, or "@" and a name in the abstract namespace. */
static bool read_address(struct muster_live_notify *n, const char *name)
{
    const size_t size = name ? strlen(name) : 0;
    if (size == 0 || size >= sizeof n->address.sun_path || (name[0] != '/' && name[0] != '@'))
        return false;
    n->address.sun_family = AF_UNIX;
    memcpy(n->address.sun_path, name, size);
    if (name[0] == '@')
        n->address.sun_path[0] = '\0';
    n->address_size = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + size);
    return true;
}

/* 0: the variable is missing, or no number. */
static uint64_t number_in(const char *variable)
{
    const char *text = getenv(variable);
    uint64_t value = 0;
    return text && muster_text_parse_u64(muster_text_bytes(text), &value) == 0 ? value : 0;
}

static void on_watchdog(uv_timer_t *timer)
{
    send_message(timer->data, "WATCHDOG=1");
}

static void start_watchdog(struct muster_live_notify *n)
{
    const uint64_t timeout_us = number_in("WATCHDOG_USEC"), pid = number_in("WATCHDOG_PID");
    const uint64_t every_ms = timeout_us / 1000 / FEEDS + 1;
    if (timeout_us > 0 && (pid == 0 || pid == (uint64_t)getpid()))
        uv_timer_start(&n->watchdog, on_watchdog, 0, every_ms);
}

struct muster_live_notify *muster_live_notify_open(uv_loop_t *loop)
{
    struct muster_live_notify *n = live_alloc(sizeof *n);
    n->fd = read_address(n, getenv("NOTIFY_SOCKET")) ? socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0)
                                                     : -1;
    if (n->fd < 0) {
        free(n);
        return NULL;
    }
    uv_timer_init(loop, &n->watchdog);
    n->watchdog.data = n;
    start_watchdog(n);
    unsetenv("NOTIFY_SOCKET");
    unsetenv("WATCHDOG_USEC");
    unsetenv("WATCHDOG_PID");
    return n;
}

/* ---- news ---- */

void muster_live_notify_ready(struct muster_live_notify *n)
{
    if (n)
        send_status(n, "READY=1\n");
}

void muster_live_notify_reloading(struct muster_live_notify *n)
{
    char message[MESSAGE_MAX];
    if (!n || n->stopping)
        return;
    (void)snprintf(message, sizeof message, "RELOADING=1\nMONOTONIC_USEC=%" PRIu64,
                   uv_hrtime() / 1000);
    send_message(n, message);
}

void muster_live_notify_reloaded(struct muster_live_notify *n, bool is_taken)
{
    if (!n || n->stopping)
        return;
    n->reload_refused = !is_taken;
    send_status(n, "READY=1\n");
}

/* No fixed TimeoutStopSec covers every config. The manager never shortens its timeout for this. */
static void extend_stop_timeout(const struct muster_live_notify *n, muster_time now)
{
    char message[MESSAGE_MAX];
    if (!n->stopping || n->busy_until <= now)
        return;
    (void)snprintf(message, sizeof message, "EXTEND_TIMEOUT_USEC=%" PRIu64,
                   muster_time_add(n->busy_until - now, STOP_MARGIN) / 1000);
    send_message(n, message);
}

static void follow_commands(struct muster_live_notify *n, const struct muster_record *r)
{
    struct muster_effect e;
    memcpy(e.arg, r->arg, sizeof e.arg);
    if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION)
        n->busy_until = muster_time_max(n->busy_until, muster_time_add(r->time, e.action.timeout));
    else if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_PROGRAM)
        n->busy_until = muster_time_max(n->busy_until, e.program.kill_at);
    else if (r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST &&
             (uint8_t)r->tag == MUSTER_TAG_DELEGATION) /* repeated while a subject is busy */
        n->busy_until = muster_time_max(n->busy_until, muster_time_add(r->time, e.request.timeout));
    else
        return;
    extend_stop_timeout(n, r->time);
}

void muster_live_notify_record(struct muster_live_notify *n, const struct muster_record *r)
{
    if (!n)
        return;
    follow_commands(n, r);
    const int note = r->kind - MUSTER_EVENT_NOTE;
    if (note == MUSTER_NOTE_JOINED)
        n->joined = true;
    else if (note == MUSTER_NOTE_LEADER_ELECTED || note == MUSTER_NOTE_LEADER_LOST)
        n->epoch = note == MUSTER_NOTE_LEADER_ELECTED ? r->leader_elected.epoch : 0;
    else if (note == MUSTER_NOTE_STORE_LOST || note == MUSTER_NOTE_STORE_BACK)
        n->store_lost = note == MUSTER_NOTE_STORE_LOST;
    else if (note == MUSTER_NOTE_DRAINING)
        n->stopping = true;
    else
        return;
    send_status(n, note == MUSTER_NOTE_DRAINING ? "STOPPING=1\n" : "");
    extend_stop_timeout(n, r->time);
}

static void on_closed(uv_handle_t *handle)
{
    struct muster_live_notify *n = handle->data;
    close(n->fd);
    free(n);
}

void muster_live_notify_close(struct muster_live_notify *n)
{
    if (n)
        uv_close((uv_handle_t *)&n->watchdog, on_closed);
}
