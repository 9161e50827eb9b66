/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of a server, on libuv's loop. Each calls only parts that stand above it here:
 * connections, what the server listens on, faults, orders, clients. serve.c has the loop. */
#ifndef MUSTER_SERVE_SERVER_H
#define MUSTER_SERVE_SERVER_H

#include "sim/redis/fault_model.h"
#include "sim/redis/server/resp.h"
#include "sim/redis/server/served_store.h"
#include "sim/scenario.h"

#include <strings.h>
#include <uv.h>

struct client {
    union {
        uv_handle_t handle;
        uv_stream_t stream;
        uv_tcp_t tcp;
        uv_pipe_t pipe;
    };
    struct server *server;
    uint32_t number;     /* as the store counts its clients */
    bool closing;        /* no more is read or written */
    bool ends;           /* closes when everything is written */
    bool changed;        /* stands in the list of those with output */
    bool waits;          /* for data: what comes in meanwhile is kept */
    bool is_behind;      /* connected to an old primary, which has become a replica */
    bool is_on_time;     /* its commands have waited as long as a slow store lets them */
    uint64_t held_until; /* ms of the loop: a command has been read, and is executed then; or 0 */
    struct client *next_changed;
    struct muster_resp_reader reader;
    struct muster_buffer input, output;
    struct muster_buffer sending; /* what the system has not taken yet */
    uv_write_t write;
};

/* The faults under way. */
struct muster_faults {
    struct store_group group;
    struct muster_memory memory;
    uint32_t entries;         /* of the scenario; their ids come before those of orders */
    uint64_t *until;          /* by id: ms of the loop; 0: no end is set */
    bool forgets;             /* a restart loses all keys */
    uint32_t replicas;        /* that clients see while no fault is active */
    struct client *by;        /* is injecting a fault, and keeps its connection; may be null */
    struct client *downed_by; /* MUSTER.CRASH ends with this connection */
    bool down;                /* derived: it does not listen */
    uint64_t slow_ms;         /* derived */
    char loses_command[32]; /* in lower case; empty: whatever comes next */
};

struct server {
    uv_loop_t *loop;
    bool is_quiet;           /* it does not say where it listens */
    uv_stream_t *tcp, *pipe; /* what it listens on; pipe may be null */
    uv_connection_cb accept; /* takes a connection that comes in there */
    struct sockaddr_in address;
    const char *socket;
    uv_signal_t signals[2];
    uv_timer_t timer;
    struct muster_served_store store;
    struct client *client[MUSTER_CLIENTS_MAX]; /* by number */
    uint32_t first_free;                       /* no number below is free */
    struct client *changed;                    /* those with output, to be flushed */
    bool released;                             /* some client's wait has ended */
    bool has_failed;                           /* it cannot go on */
    struct muster_faults faults;
    struct muster_scenario *scenario; /* that is played; null: none */
    uint64_t began;                   /* ms of the loop at its time 0 */
    uint32_t *played;                 /* by entry: how often it has begun */
};

/* --- connections.c --- */

/* Where to write what a client is to get. It is sent when the command, or all that came with it, is
 * done: by the next server_flush. */
struct muster_buffer *client_output(struct client *c);
void server_flush(struct server *s);
/* Hand the messages that the last command has published to their subscribers. */
void server_deliver(struct server *s);
/* End a connection; what it has not been sent yet is lost. The client sees an end, or a reset. */
void client_close(struct client *c);
void client_reset(struct client *c);
/* The same for a connection that has got no number. */
void client_turn_away(struct client *c);
/* The connection leads to a replica from now on. */
void client_demote(struct client *c);

/* --- listening.c --- */

/* Listen on loopback, and on a socket if there is one. Returns 0, or -1 after a complaint. */
int server_listen(struct server *s, uint16_t port);
/* Refuse connections for a while. The port stays taken. */
void server_listen_no_more(struct server *s);
void server_stop_listening(struct server *s); /* for good */
void server_listen_again(struct server *s);

/* --- served_faults.c --- */

/* Prepare for the faults of orders and of a scenario, which may be null. */
void server_open_faults(struct server *s, const struct muster_scenario *x);
/* For callers that begin and end faults by their own clock. */
struct store_target server_target(struct server *s);
/* Inject a fault whose duration counts from `at`, in ms of the loop. */
void server_strike(struct server *s, const struct store_fault *f, uint64_t at);
void server_end_fault(struct server *s, uint32_t id);
/* End what was to last until that time; to be called every now and then. */
void server_end_faults(struct server *s, uint64_t at);
/* Update the active faults after a client's command. Returns whether its reply is lost. */
bool server_after_command(struct server *s, struct muster_bytes name);
/* Orders of one kind share an id, so that each replaces the previous one. */
static inline uint32_t server_order_id(const struct server *s, enum muster_store_fault fault)
{
    return s->faults.entries + 1 + fault;
}

/* --- served_orders.c --- */

/* Execute what a client orders of the server itself: MUSTER.CRASH and its kind. */
void server_obey(struct client *c, const struct muster_bytes *argv, uint32_t argc,
                 struct muster_buffer *reply);
static inline bool server_is_order(struct muster_bytes command)
{
    return command.size > 7 && (command.at[0] | 0x20) == 'm' && command.at[6] == '.' &&
           strncasecmp((const char *)command.at, "muster", 6) == 0;
}

/* --- clients.c --- */

/* A connection has come in at a listening handle. */
void server_accept(uv_stream_t *listener, int status);
/* Serve clients that wait for data that is there now, or whose time is over; then send what all
 * have got since the last time. */
void server_settle(struct server *s);
/* Let the timer come as often as somebody needs it. */
void server_pace(struct server *s);
/* Execute the commands that a slow store has let wait. */
void server_release_held(struct server *s);

/* --- play.c --- */

/* Load a scenario whose faults of the store are played from now on, and begin those whose time has
 * come. Loading returns 0, or -1 after a complaint. */
int server_load(struct server *s, const char *path, const struct muster_registry *registry);
void server_play(struct server *s);
/* Keep the copies of the keys that a scenario's replicas and persistence need. Returns 0, or -1
 * after a complaint. */
int server_open_copies(struct server *s, const struct muster_scenario *x);

/* --- serve.c --- */

/* A quiet server on a free port and on the caller's loop, for as long as the program runs. Null
 * after a complaint. */
struct server *server_start(uv_loop_t *loop);

#endif
