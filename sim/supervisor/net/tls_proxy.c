/* SPDX-License-Identifier: Apache-2.0 */
/* Decrypts the TLS connections to some nodes, with the private keys that their programs have read.
 *
 * What a program writes is decrypted at once, passes http_proxy.c, and enters its stream encrypted
 * for the other program. So TCP and its faults deal only with real records, and each flight of the
 * handshake takes its time. Events and the request reader get the plain text. */
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/net/tls_relay.h"
#include "sim/supervisor/tracee/fast_path_state.h"

#include <fcntl.h>

#define KEY_FILE_MAX (64 << 10) /* bytes */
#define RECORD_MAX   (16 << 10) /* bytes of plain text */

struct sv_tls_key {
    struct sv_tls_key *next;
    const struct sv_node *node;
    char text[];
};

/* Where the records of one write begin in a stream, and how much text they have. */
struct mark {
    uint64_t offset;
    size_t size;
};

struct sv_tls {
    struct tls_relay *relay;
    struct sv_node *node[2];     /* this and the next two by enum tls_end */
    struct sv_socket *socket[2]; /* null: it is gone */
    struct on_way {
        struct sv_bytes marks, text; /* what that end has sent, until it arrives */
    } sent[2];
    void *records; /* the state of the request reader for the client's encrypted writes */
    struct muster_supervisor_request unread; /* from that, for the next event of the client */
};

static enum tls_end end_of(const struct sv_socket *s)
{
    return s->tcp.is_client ? TLS_CLIENT : TLS_SERVER;
}

static enum tls_end peer_of(const struct sv_socket *s)
{
    return s->tcp.is_client ? TLS_SERVER : TLS_CLIENT;
}

/* ---- keys ---- */

static const char *key_of(const struct sv_node *n, size_t index)
{
    for (const struct sv_tls_key *k = sv.tls_keys; k; k = k->next)
        if (k->node == n && index-- == 0)
            return k->text;
    return NULL;
}

static const char *give_key(void *cookie, enum tls_end end, size_t index)
{
    return key_of(((const struct sv_tls *)cookie)->node[end], index);
}

void sv_tls_see_open(const struct sv_node *n, const char *path, const char *real)
{
    struct stat status;
    if (!sv.options.callbacks.decrypts || !sv_may_hold_key(path) || stat(real, &status) != 0 ||
        !S_ISREG(status.st_mode) || status.st_size > KEY_FILE_MAX)
        return;
    char *text = sv_scratch((size_t)status.st_size + 1);
    const int fd = open(real, O_RDONLY | O_CLOEXEC);
    const ssize_t size = fd < 0 ? 0 : read(fd, text, (size_t)status.st_size);
    if (fd >= 0)
        close(fd);
    text[MAX(size, 0)] = 0;
    if (!strstr(text, "PRIVATE KEY-----") || strstr(text, "ENCRYPTED"))
        return;
    for (const struct sv_tls_key *k = sv.tls_keys; k; k = k->next)
        if (k->node == n && strcmp(k->text, text) == 0)
            return;
    struct sv_tls_key *new = sv_alloc(sizeof *new + strlen(text) + 1);
    *new = (struct sv_tls_key){sv.tls_keys, n};
    memcpy(new->text, text, strlen(text));
    sv.tls_keys = new;
}

/* The connection fails, because it is too late to step aside. Later ones pass as they are. */
static void give_up_without_key(const struct sv_tls *t)
{
    for (enum tls_end end = TLS_CLIENT; end <= TLS_SERVER; end++) {
        if (!tls_relay_lacks_key(t->relay, end) || t->node[TLS_SERVER]->stays_encrypted)
            continue;
        t->node[TLS_SERVER]->stays_encrypted = true;
        sv_warn(t->node[end],
                sv_format("a TLS connection to %s has failed, because muster lacks the key of %s's "
                          "certificate; let %s read it from a PEM file such as tls.key, or write "
                          "`decrypt: []`",
                          t->node[TLS_SERVER]->name, t->node[end]->name, t->node[end]->name));
    }
}

/* ---- connections ---- */

static void begin(struct sv_socket *client, const char *data, size_t size)
{
    struct sv_node *node = client->tcp.remote_node;
    if (!client->tcp.is_client || client->tcp.end > 0 || client->tcp.http.has_requested ||
        size < 2 || memcmp(data, "\x16\3", 2) != 0 || !key_of(node, 0) || node->stays_encrypted ||
        sv_share_network(node, client->file.node) || !sv.options.callbacks.decrypts ||
        !sv.options.callbacks.decrypts(sv.options.cookie, node->index))
        return;
    struct sv_socket *server = sv_tcp_find_end(client->tcp.connection, false);
    if (!server)
        return;
    struct sv_tls *t = sv_alloc(sizeof *t);
    *t = (struct sv_tls){.node = {client->file.node, node}, .socket = {client, server}};
    t->relay = tls_relay_open(
        sv_hash(client->tcp.random.state, &client->tcp.connection, sizeof client->tcp.connection),
        give_key, t);
    if (!t->relay)
        sv_fail(NULL, "OpenSSL cannot start, so TLS cannot be decrypted; write `decrypt: []`");
    client->tcp.tls = server->tcp.tls = t;
}

void sv_tls_release(struct sv_socket *s)
{
    struct sv_tls *t = s->tcp.tls;
    s->tcp.tls = NULL;
    if (!t)
        return;
    t->socket[end_of(s)] = NULL;
    if (t->socket[peer_of(s)])
        return;
    tls_relay_close(t->relay);
    if (t->records)
        sv.options.request_reader->forget(t->records);
    for (struct on_way *w = t->sent; w < t->sent + COUNT(t->sent); w++) {
        sv_free(w->marks.at);
        sv_free(w->text.at);
    }
    sv_free(t);
}

/* ---- sending ---- */

size_t sv_tls_pending(const struct sv_socket *s)
{
    return s->tcp.tls ? tls_relay_pending(s->tcp.tls->relay, peer_of(s)) : 0;
}

/* A write's name as an encrypted one is its alias, or its name if it has no text. */
void sv_tls_name_write(struct sv_socket *s, struct muster_supervisor_request *request)
{
    struct muster_supervisor_request *unread = &s->tcp.tls->unread;
    if (!request->name[0] && strncmp(unread->name, "TLS", strlen("TLS")) == 0)
        memcpy(request->name, unread->name, sizeof request->name);
    memcpy(request->alias, unread->name, sizeof request->alias);
    *unread = (struct muster_supervisor_request){0};
}

void sv_tls_write(struct sv_socket *s, const char *text, size_t size)
{
    struct sv_tls *t = s->tcp.tls;
    struct on_way *w = &t->sent[end_of(s)];
    if (size > 0) {
        sv_bytes_add(&w->marks, &(struct mark){s->tcp.end + sv_tls_pending(s), size},
                     sizeof(struct mark));
        sv_bytes_add(&w->text, text, size);
        tls_relay_encrypt(t->relay, peer_of(s), text, size);
    }
    const size_t pending = sv_tls_pending(s);
    if (pending == 0)
        return;
    char *records = sv_scratch(pending);
    tls_relay_give(t->relay, peer_of(s), records);
    sv_tcp_put(s, (struct sv_payload){records, pending, text, size});
}

void sv_tls_finish(struct sv_socket *s)
{
    if (!s->tcp.tls)
        return;
    tls_relay_finish(s->tcp.tls->relay, peer_of(s));
    sv_tls_write(s, NULL, 0);
}

/* Send what has come of a program's writes. Returns whether that is anything. */
static bool pass_on(struct sv_socket *s)
{
    struct tls_relay *relay = s->tcp.tls->relay;
    const uint64_t before = s->tcp.end;
    struct sv_bytes text = {0};
    char record[RECORD_MAX];
    for (size_t size; (size = tls_relay_decrypt(relay, end_of(s), record, sizeof record)) > 0;)
        sv_bytes_add(&text, record, size);
    if (text.size > 0 && !sv_proxy_takes_output(s, text.at + text.start, text.size))
        sv_tls_write(s, text.at + text.start, text.size);
    sv_free(text.at);
    if (tls_relay_has_ended(relay, end_of(s)))
        tls_relay_finish(relay, peer_of(s));
    if (s->state == CONNECTED && !s->output_ended)
        sv_tls_write(s, NULL, 0);
    return s->tcp.end > before;
}

bool sv_tls_takes_output(struct sv_socket *s, const char *data, size_t size)
{
    if (!s->tcp.tls)
        begin(s, data, size);
    struct sv_tls *t = s->tcp.tls;
    if (!t)
        return false;
    if (s->tcp.is_client && sv.options.request_reader) {
        const struct muster_supervisor_request request =
            sv.options.request_reader->write(&t->records, data, size, sv_now());
        t->unread = t->unread.name[0] ? t->unread : request;
    }
    tls_relay_take(t->relay, end_of(s), data, size);
    give_up_without_key(t);
    /* The relay's own answer waits for the peer's, if that is due, so that it comes no sooner. */
    const bool waits = pass_on(s) && tls_relay_is_shaking_hands(t->relay, peer_of(s));
    struct sv_socket *peer = t->socket[peer_of(s)];
    if (!waits && peer && peer->state == CONNECTED && !peer->output_ended)
        (void)pass_on(peer);
    return true;
}

/* ---- receiving ---- */

static struct mark mark_at(const struct on_way *w, size_t at)
{
    struct mark m;
    memcpy(&m, w->marks.at + w->marks.start + at, sizeof m);
    return m;
}

struct sv_payload sv_tls_payload(const struct sv_socket *s, uint64_t offset, const char *data,
                                 size_t size)
{
    if (!s->tcp.tls)
        return (struct sv_payload){data, size, data, size};
    const struct on_way *w = &s->tcp.tls->sent[peer_of(s)];
    size_t text = 0;
    for (size_t at = 0; at < w->marks.size && mark_at(w, at).offset < offset + size;
         at += sizeof(struct mark))
        text += mark_at(w, at).size;
    return (struct sv_payload){data, size, text ? w->text.at + w->text.start : NULL, text};
}

void sv_tls_see_receipt(const struct sv_socket *s, struct sv_payload p)
{
    struct sv_tls *t = s->tcp.tls;
    if (!t)
        return;
    struct on_way *w = &t->sent[peer_of(s)];
    if (s->tcp.is_client && t->records)
        sv.options.request_reader->receive(t->records, p.data, p.size);
    for (size_t left = p.text_size; left > 0; sv_bytes_drop(&w->marks, sizeof(struct mark)))
        left -= mark_at(w, 0).size;
    sv_bytes_drop(&w->text, p.text_size);
}
