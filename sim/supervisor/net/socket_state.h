/* SPDX-License-Identifier: Apache-2.0 */
/* Sockets. The kernel never sees an address: its placeholder for a socket of any family
 * is a Unix socket that is neither bound nor connected. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_SOCKET_STATE_H
#define MUSTER_SIM_HOSTS_NATIVE_SOCKET_STATE_H

#include "sim/supervisor/supervisor_state.h"
#include "sim/supervisor/net/http_stream.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>

#define FIRST_PORT   32768       /* of the ephemeral ports, as on Linux */
#define FIRST_HOST   0x0a000001U /* the address of node 0 */
#define BUFFER_BYTES (256 << 10) /* of a stream socket, in each direction, by default */
#define BUFFER_MAX   212992      /* net.core.rmem_max and wmem_max; the default for UDP */
#define SEGMENT_MAX  1448        /* the MSS of Ethernet, with TCP timestamps */
#define DEFAULT_TTL  64
#define BACKLOG_MAX  4096
#define ANY_EVENT    (POLLIN | POLLOUT | POLLHUP)

/* An Internet address. With `is_v6`, the hosts 0.0.0.0, 127.0.0.1 and 10.0.K.N stand for ::, ::1
 * and fd00::KN. */
struct sv_address {
    uint32_t host;
    uint16_t port;
    bool is_v6;
};

/* A socket address as programs write it. */
struct sv_name {
    socklen_t size; /* 0: none */
    union {
        sa_family_t family;
        struct sockaddr_in in;
        struct sockaddr_in6 in6;
        struct sockaddr_un un;
        struct sockaddr_storage storage;
    };
};

/* What control messages say about a message. */
struct sv_ancillary {
    struct sv_address local; /* the source when sending (host 0: any), else the destination */
    bool has_ttl, has_tos;   /* when sending: they override the socket's options */
    uint8_t ttl, tos;
    int64_t arrived_at; /* by the wall clock; 0: it is no UDP datagram */
    struct ucred sender; /* on a Unix socket */
};

/* What accompanies the data of a message. */
struct sv_envelope {
    struct sv_name name;      /* of the destination when sending, of the source when receiving */
    struct sv_rights *rights; /* descriptors; owned by the envelope */
    size_t full_size;         /* of a received datagram */
    struct sv_ancillary ancillary;
};

struct sv_message {
    STAILQ_ENTRY(sv_message) in_queue;
    struct sv_envelope envelope;
    size_t size, taken;
    char data[];
};

enum sv_socket_state { FRESH, LISTENING, CONNECTING, ACCEPTING, CONNECTED, DISCONNECTED };

/* What http_proxy.c knows of one end of a connection. Zeroed at first. */
struct sv_http {
    struct sv_http_stream written;
    /* Of a client: */
    bool has_requested;
    uint64_t received; /* when it began its last request */
    int pending;       /* the status for that request, until it is known to be one; 0: none */
    /* Of a server: */
    int status;        /* that its end answers; 0: none */
    uint64_t from;     /* the sequence number of that request */
    bool has_answered; /* so the client no longer sees the server's data */
};

/* What reply_faults.c knows of one end of a connection, mostly the client's. Zeroed at first. */
struct sv_reply_fault {
    enum {
        REPLY_UNSPOILED,
        REPLY_AWAITED,
        REPLY_DELIVERED, /* the connection has yet to be idle */
        REPLY_CUT,       /* nothing more arrives */
        REPLY_HELD,      /* what arrives is acknowledged, but the program does not get it */
        REQUEST_CUT,     /* at the server: nothing from `offset` on arrives */
    } stage;
    struct muster_supervisor_reply how;
    uint32_t tag;
    uint32_t request; /* as the request reader knows it */
    bool holds_fin;
    uint64_t offset; /* of the request's last write */
    pid_t writer;    /* the thread that has made the latest write */
    int64_t replied_at;
    struct sv_bytes held;
    struct sv_event timer;
};

/* Bytes of a stream, and what they say: the same, unless they are decrypted. The text of TLS goes
 * with the first byte of its records, and may be empty. */
struct sv_payload {
    const char *data;
    size_t size;
    const char *text;
    size_t text_size;
};

/* Sequence numbers count bytes from 0; FIN counts as one. */
struct sv_tcp {
    uint64_t connection;
    struct sv_node *remote_node;
    bool is_client, is_silenced, has_fin, is_connect_pending;
    bool closed_first;
    unsigned burst;              /* data packets sent since the last acknowledgment */
    struct muster_random random; /* for splitting and coalescing */
    struct sv_bytes output;                  /* from `acknowledged` on */
    uint64_t acknowledged, sent, end, limit; /* `limit`: the end of the peer's window */
    uint64_t received, advertised;
    int retries, backoff, probes;
    int64_t last_arrival;            /* of the packets that it has sent */
    int64_t received_at;             /* when data last came in; 0: never */
    int64_t heard_at, waiting_since; /* by the node's monotonic clock */
    int64_t round_trip, variation;   /* smoothed; 0 before the first sample */
    int64_t echo;                    /* for the next packet */
    struct sv_event retransmission, keepalive;
    struct sv_http http;
    struct sv_tls *tls; /* shared with the other end; null: it is not decrypted */
    void *requests; /* the state of the request reader; may be null */
    struct sv_reply_fault fault;
};

/* An accepted socket inherits these. */
struct sv_socket_options {
    int reuses_address, reuses_port, is_v6_only;
    int keepalive, keepalive_idle, keepalive_interval, keepalive_count; /* times in s */
    int syn_retries, user_timeout_ms;
    int no_delay, binds_freely;
    int buffers[2]; /* bytes for receiving and sending; 0: the default */
    int wants_credentials, wants_timeval, wants_timespec;
    struct sv_ip_options {
        int ttl, tos, wants_destination, wants_ttl, wants_tos;
    } ip[2]; /* IPv4, IPv6 */
    struct linger linger;
    int64_t timeouts[2]; /* of receiving and sending; 0: none */
    int hints[40];       /* options without effect, by their row in sys_socket_option.c */
};

/* A client that asks one server again and again. */
struct sv_retry {
    uint32_t host;
    uint16_t port;
    unsigned rounds, detours; /* the latter since the last round */
    int64_t began, answered_at;
};

enum sv_socket_key {
    BY_BOUND_PORT,     /* the oldest socket comes first */
    BY_INHERITED_PORT, /* of a listener's connections */
    BY_CONNECTION,
    SOCKET_KEYS
};

struct sv_socket {
    struct sv_file file;
    const struct sv_protocol *protocol;
    TAILQ_ENTRY(sv_socket) in_node, in_listener;
    LIST_ENTRY(sv_socket) in_index[SOCKET_KEYS];
    TAILQ_HEAD(, sv_socket) unaccepted; /* of a listener */
    int family, type;
    enum sv_socket_state state;
    int error;
    bool input_ended, output_ended;
    bool is_orphan; /* closed, but TCP still has work to do */
    struct sv_socket_options options;
    STAILQ_HEAD(, sv_message) input;
    size_t input_bytes, input_count;
    int backlog, waiting;       /* of a listener: the limit and number of connections to accept */
    struct sv_socket *listener; /* until it is accepted */
    struct sv_name name, peer_name;
    struct muster_supervisor_connection *endpoint; /* if it is built in */
    /* Internet */
    struct sv_address local, remote;
    struct sv_address requested; /* by bind */
    uint64_t bind_order;
    struct sv_tcp tcp;
    struct { /* see retry_loops.c */
        bool is_client, awaits_answer;
        bool is_held; /* the program can see neither its input nor its state */
        int64_t asked_at, gap; /* that may precede this request in a tight loop */
        struct sv_retry loop; /* this and the rest: while it is held */
        struct sv_event release;
        LIST_ENTRY(sv_socket) in_held;
    } retry;
    /* Unix */
    struct sv_socket *peer;
    bool was_full;
    bool has_guests;      /* other nodes have connected or sent to it */
    uint64_t bound_inode; /* UINT64_MAX: an abstract name */
    struct ucred creator, peer_creator;
};

/* A closed TCP connection that still holds its port. */
struct sv_time_wait {
    TAILQ_ENTRY(sv_time_wait) in_node;
    struct sv_address local, remote;
    int family;
    bool reuses_address, reuses_port;
    int64_t until;
};

/* None of these blocks; they return -EAGAIN instead. */
struct sv_protocol {
    int number; /* IPPROTO_* */
    long (*bind)(struct sv_socket *s, const struct sv_name *name);
    long (*connect)(struct sv_socket *s, const struct sv_name *name);
    long (*send)(struct sv_socket *s, struct sv_io *io);
    /* The rest may be null. */
    bool (*is_full)(const struct sv_socket *s);
    void (*drained)(struct sv_socket *s); /* input was read */
    void (*end_output)(struct sv_socket *s); /* for Unix sockets, also the end of input */
    void (*close)(struct sv_socket *s); /* calls sv_socket_free, now or later */
};
extern const struct sv_protocol sv_tcp, sv_udp, sv_unix, sv_netlink;

/* ---- socket_queue.c ---- */

extern const struct sv_file_type sv_socket_type;
struct sv_socket *sv_socket_new(struct sv_node *n, const struct sv_protocol *p, int family,
                                int type);
/* A new connection of a listener, in state ACCEPTING. */
struct sv_socket *sv_socket_spawn(struct sv_socket *listener);
/* It is connected, and its listener, if any, can accept it. */
void sv_socket_establish(struct sv_socket *s);
struct sv_socket *sv_socket_accept(struct sv_socket *listener); /* null: none is waiting */
void sv_socket_drop_input(struct sv_socket *s);
void sv_socket_free(struct sv_socket *s);
void sv_socket_changed(struct sv_socket *s, unsigned events);
struct sv_message *sv_socket_enqueue(struct sv_socket *s, const void *data, size_t size);
int sv_socket_take_error(struct sv_socket *s);
void sv_sockets_power_off(struct sv_node *n);
/* Reset the connections that a listener has not accepted. */
void sv_socket_drop_waiting(struct sv_socket *listener);

/* ---- retry_loops.c: the last two of the `see` functions may set `is_held` ---- */

void sv_retry_see_connect(struct sv_socket *s);
void sv_retry_see_request(struct sv_socket *s);
void sv_retry_see_input(struct sv_socket *s, const char *data, size_t size);
void sv_retry_see_change(struct sv_socket *s);
void sv_retry_forget(struct sv_socket *s); /* before it is freed */

/* ---- socket_index.c ---- */

void sv_socket_index(struct sv_socket *s, enum sv_socket_key key, uint64_t value);
void sv_socket_unindex(struct sv_socket *s, enum sv_socket_key key); /* it need not be indexed */
/* The first of a list with all sockets that were indexed by this value, and some others. */
struct sv_socket *sv_socket_candidates(enum sv_socket_key key, uint64_t value);
#define FOR_EACH_CANDIDATE(s, key, value)                                                          \
    for (struct sv_socket *(s) = sv_socket_candidates(key, value); (s);                            \
         (s) = LIST_NEXT(s, in_index[key]))

/* ---- sys_socket_option.c ---- */

struct sv_socket_options sv_default_socket_options(void);
size_t sv_socket_capacity(const struct sv_socket *s, bool sends); /* bytes */
uint8_t sv_tcp_state(const struct sv_socket *s);                  /* TCP_ESTABLISHED and so on */

/* ---- socket_refusals.c: report by name what is not supported; each returns -errno ---- */

long sv_refuse_socket(const struct sv_thread *t, int family, int type, int protocol);
long sv_refuse_option(const struct sv_thread *t, int level, int name, int error);
long sv_refuse_request(const struct sv_thread *t, unsigned request);

/* ---- sys_socket.c ---- */

/* The socket in the first argument; otherwise the handler returns an error. */
struct sv_socket *sv_socket_of(const struct sv_thread *t);
int64_t sv_socket_timeout(const struct sv_socket *s, bool sends); /* for sv_block */
struct sv_name sv_peek_name(const struct sv_thread *t, uint64_t from, socklen_t size);
/* Store a result whose room and size are in the socklen_t at `size_at`. Returns 0. */
long sv_poke_sized(const struct sv_thread *t, uint64_t to, uint64_t size_at, const void *from,
                   socklen_t size);

/* ---- net_ip.c ---- */

static inline bool sv_is_loopback(uint32_t host)
{
    return host >> 24 == IN_LOOPBACKNET;
}

/* The node whose addresses, ports and links `n` uses. Its sockets remain its own. */
static inline const struct sv_node *sv_network_of(const struct sv_node *n)
{
    return n->network ? n->network : n;
}

static inline bool sv_share_network(const struct sv_node *a, const struct sv_node *b)
{
    return sv_network_of(a) == sv_network_of(b);
}

struct sv_node *sv_node_at(int index);        /* accepts MUSTER_SUPERVISOR_DNS; null: none */
const char *sv_host_text(uint32_t host);      /* scratch memory */
uint32_t sv_host_of(const struct sv_node *n); /* its current address */
/* The node that has the address, or once had it, as seen from `self`. May be null. */
struct sv_node *sv_node_with(struct sv_node *self, uint32_t host);
bool sv_is_local(const struct sv_node *n, uint32_t host);
struct sv_address sv_address_of_ipv6(const struct in6_addr *ip, uint16_t port);
/* Keep the port of a connection for a minute. */
void sv_time_wait_add(const struct sv_socket *s);
void sv_time_waits_expire(struct sv_node *n, int64_t now);
/* A bad name makes the current handler return an error. */
struct sv_address sv_address_of(const struct sv_socket *s, const struct sv_name *name);
struct sv_name sv_name_of(int family, struct sv_address a);
long sv_ip_bind(struct sv_socket *s, const struct sv_name *name);
long sv_ip_bind_to(struct sv_socket *s, struct sv_address a); /* port 0: any */
struct sv_route {
    struct sv_node *from, *to;
    struct sv_address source, destination;
};
/* Give the socket a port if it has none, and find the route. */
long sv_ip_route(struct sv_socket *s, struct sv_address to, struct sv_route *route);
struct sv_route sv_ip_reverse(const struct sv_route *route);
/* Make the route's source and destination the addresses of the socket. */
void sv_ip_attach(struct sv_socket *s, const struct sv_route *route);
/* The listener or UDP socket at the end of a route, or null. */
struct sv_socket *sv_ip_receiver(const struct sv_route *route, const struct sv_protocol *protocol);
struct sv_packet {
    struct sv_route route;
    void (*arrive)(const struct sv_packet *p, const char *data);
    size_t size;
    unsigned flags; /* this and the next two lines: TCP's */
    uint64_t connection, sequence, acknowledged, limit;
    int64_t sent_at, echo; /* `echo`: `sent_at` of the packet that this answers, or 0 */
    uint8_t ttl, tos;      /* UDP's */
    struct sv_event arrival;
};
/* Returns when the packet arrives, at least `not_before`; just that if it is lost. */
int64_t sv_ip_send(const struct sv_packet *p, const void *data, int64_t not_before);

/* ---- net_tcp.c, net_udp.c, net_unix.c, net_interfaces.c ---- */

long sv_tcp_connect(struct sv_socket *s, struct sv_address to);
void sv_tcp_write(struct sv_socket *s, const void *data, size_t size); /* without a limit */
void sv_tcp_put(struct sv_socket *s, struct sv_payload p); /* the same, once it is encrypted */
/* An end of a connection that is established there or about to be, or null. */
struct sv_socket *sv_tcp_find_end(uint64_t connection, bool is_client);
/* Whether reading all input would send a window update. */
bool sv_tcp_owes_window(const struct sv_socket *s);
void sv_tcp_update_keepalive(struct sv_socket *s);
void sv_tcp_cancel_connect(struct sv_socket *s);
/* As when a RST, or a FIN, arrives. The first may free the socket. */
void sv_tcp_reset(struct sv_socket *s);
void sv_tcp_end_input(struct sv_socket *s);
/* Free what a socket's `tcp` holds, and cancel its timers. */
void sv_tcp_release(struct sv_socket *s);
/* Reset or silence a node's ends of its connections with another. Returns how many. */
int sv_tcp_break(struct sv_node *n, const struct sv_node *other, bool is_silent);
void sv_udp_send(struct sv_packet p, const void *data, int64_t not_before);
/* Wake the threads that may wait to connect or send to a socket. */
void sv_socket_wake_callers(const struct sv_socket *s);
void sv_unix_join(struct sv_socket *a, struct sv_socket *b);
long sv_socket_ioctl(struct sv_thread *t, struct sv_socket *s);

/* ---- http_proxy.c ---- */

/* A program writes data that is not empty. Returns whether the proxy has dealt with it. */
bool sv_proxy_takes_output(struct sv_socket *s, const char *data, size_t size);
/* The next bytes of a stream have arrived. Returns how many of them the program gets. */
size_t sv_proxy_admits(const struct sv_socket *s, size_t size);
/* Call this once they are counted as received. */
void sv_proxy_after_input(struct sv_socket *s);

/* ---- tls_proxy.c: all but sv_tls_write and sv_tls_name_write take any TCP socket ---- */

/* A program writes data that is not empty. Returns whether the proxy has dealt with it. */
bool sv_tls_takes_output(struct sv_socket *s, const char *data, size_t size);
/* Send the records that are pending, and this text, which may be empty. */
void sv_tls_write(struct sv_socket *s, const char *text, size_t size);
size_t sv_tls_pending(const struct sv_socket *s); /* bytes of those records */
void sv_tls_finish(struct sv_socket *s);          /* send the alert that closes the session */
/* Complete what the request reader has made of a client's text. */
void sv_tls_name_write(struct sv_socket *s, struct muster_supervisor_request *request);
/* The next bytes that the socket receives, with their text. Valid until they are seen. */
struct sv_payload sv_tls_payload(const struct sv_socket *s, uint64_t offset, const char *data,
                                 size_t size);
void sv_tls_see_receipt(const struct sv_socket *s, struct sv_payload p);
void sv_tls_release(struct sv_socket *s);

/* ---- reply_faults.c ---- */

/* A packet other than a RST reaches a socket. Returns whether a fault has used it up. */
bool sv_reply_fault_drops(struct sv_socket *s, const struct sv_packet *p, const char *data);
/* The part of such a packet that a server gets, if its request is to be cut short. */
struct sv_packet sv_reply_fault_trim(struct sv_socket *s, const struct sv_packet *p);
void sv_reply_fault_see_write(struct sv_socket *s);

/* ---- net_events.c: `data` may be null ---- */

#define BUILTIN_CLIENT (UINT64_C(1) << 63) /* in a connection's number: it has no events */
bool sv_endpoint_is_silent(const struct muster_supervisor_connection *c); /* so; accepts null */
void sv_boot(struct sv_node *n); /* run_control.c: power it on, if it is off */
/* A datagram was sent or received, or any packet was lost. */
void sv_notify_packet(const struct sv_packet *p, enum muster_supervisor_event_kind kind,
                      const void *data);
/* An event of a TCP socket. Call these before its sequence numbers or its state change. */
void sv_notify_stream(const struct sv_socket *s, enum muster_supervisor_event_kind kind);
/* The same for data that it writes or receives, which the request reader sees too. */
void sv_notify_write(struct sv_socket *s, struct sv_payload payload);
void sv_notify_receipt(const struct sv_socket *s, uint64_t offset, const void *data, size_t size);
void sv_notify_end(const struct sv_socket *s, int error);

/* ---- descriptor_passing.c ---- */

#define RIGHTS_MAX 253 /* SCM_MAX_FD */
/* Hold a program's descriptors. A bad one makes the current handler return an error. */
struct sv_rights *sv_rights_take(struct sv_thread *t, const int *fds, size_t count);
/* Install up to *count of them, and store their numbers and count. False if some are left. */
bool sv_rights_give(struct sv_thread *t, const struct sv_rights *rights, bool closes_on_exec,
                    int fds[RIGHTS_MAX], size_t *count);
void sv_rights_free(struct sv_rights *rights); /* accepts null */

/* ---- control_messages.c ---- */

/* Read aligned control data. Returns the number of descriptors in it, or -EINVAL. */
long sv_control_parse(const char *control, size_t size, int fds[RIGHTS_MAX],
                      struct sv_ancillary *ancillary);
/* Add the control data of a message to send to *envelope. */
void sv_control_take(struct sv_thread *t, const struct msghdr *message,
                     struct sv_envelope *envelope);
/* Write the control data of a received message, and update its length and flags. */
void sv_control_give(struct sv_thread *t, const struct sv_socket *s,
                     const struct sv_envelope *envelope, struct msghdr *message);

/* ---- builtin_endpoints.c ---- */

void sv_endpoint_changed(struct muster_supervisor_connection *c);
void sv_serve_endpoints(void);
void sv_ignore_endpoints(void); /* instead, once the caller has finished with the run */
void sv_close_endpoints(struct sv_node *n);

#endif
