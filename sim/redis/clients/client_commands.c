/* SPDX-License-Identifier: Apache-2.0 */
/* CLIENT: who is connected, under which name, and who must go. */
#include "sim/redis/clients/session.h"

int64_t muster_client_id(const struct muster_redis *r, uint32_t client)
{
    uint64_t id = r->clients[client].id;
    return id ? (int64_t)id : (int64_t)client + 1;
}

MUSTER_COMMAND(client_id, muster_reply_integer(c, muster_client_id(c->r, c->client)))

/* label: what an error calls the attribute. */
static bool set_attribute(struct muster_call *c, enum muster_session kind,
                          struct muster_bytes label, struct muster_bytes name)
{
    struct muster_keyspace *k = c->r->session;
    struct muster_bytes key = muster_client_key(&c->client);
    for (size_t i = 0; i < name.size; i++) {
        if (name.at[i] < '!' || name.at[i] > '~')
            return muster_reply_errorf(
                c, "ERR %s cannot contain spaces, newlines or special characters.", label);
    }
    uint32_t old = muster_keyspace_find(k, kind, key);
    if (name.size == 0) {
        if (old)
            muster_keyspace_remove(k, old);
        return true;
    }
    if (muster_keyspace_put(k, kind, key, MUSTER_ENTRY_STRING, name))
        return true;
    return muster_reply_error(c, MUSTER_OOM);
}

bool muster_client_set_name(struct muster_call *c, struct muster_bytes name)
{
    return set_attribute(c, MUSTER_SESSION_NAMES, muster_text("Client names"), name);
}

void muster_run_client_setinfo(struct muster_call *c)
{
    const bool is_name = muster_text_is(c->argv[2], "lib-name");
    if (!is_name && !muster_text_is(c->argv[2], "lib-ver"))
        muster_reply_errorf(c, "ERR Unrecognized option '%s'", c->argv[2]);
    else if (set_attribute(c, is_name ? MUSTER_SESSION_LIBRARIES : MUSTER_SESSION_VERSIONS,
                           c->argv[2], c->argv[3]))
        muster_reply_ok(c);
}

void muster_run_client_setname(struct muster_call *c)
{
    if (muster_client_set_name(c, c->argv[2]))
        muster_reply_ok(c);
}

void muster_run_client_getname(struct muster_call *c)
{
    const struct muster_keyspace *k = c->r->session;
    uint32_t n = muster_keyspace_find(k, MUSTER_SESSION_NAMES, muster_client_key(&c->client));
    if (n)
        muster_reply_bulk(c, muster_keyspace_value(k, n));
    else
        muster_flat_nil(c->reply);
}

/* --- listing --- */

static struct muster_bytes told(const struct muster_redis *r, enum muster_session kind,
                                uint32_t client)
{
    uint32_t n = muster_keyspace_find(r->session, kind, muster_client_key(&client));
    return n ? muster_keyspace_value(r->session, n) : (struct muster_bytes){(const uint8_t *)"", 0};
}

/* The half of a client's addresses: its own, and the one it is connected to. */
static struct muster_bytes address(const struct muster_redis *r, uint32_t client, bool local)
{
    struct muster_bytes both = told(r, MUSTER_SESSION_ADDRESSES, client);
    const uint8_t *blank = both.size ? memchr(both.at, ' ', both.size) : NULL;
    size_t first = blank ? (size_t)(blank - both.at) : both.size;
    if (!local || !blank)
        return (struct muster_bytes){both.at, first};
    return (struct muster_bytes){blank + 1, both.size - first - 1};
}

static void print_client(struct muster_call *c, uint32_t client)
{
    const struct muster_redis *r = c->r;
    const struct muster_redis_client *s = &r->clients[client];
    struct muster_bytes from = address(r, client, false);
    struct muster_bytes to = address(r, client, true);
    struct muster_bytes name = told(r, MUSTER_SESSION_NAMES, client);
    uint32_t patterns = muster_session_patterns(r, client);
    char flags[8] = "";
    size_t used = 0;
    if (s->channels || s->shards)
        flags[used++] = 'P';
    if (s->multi)
        flags[used++] = 'x';
    if (s->waits)
        flags[used++] = 'b';
    if (s->touched)
        flags[used++] = 'd';
    if (!used)
        flags[used++] = 'N';
    muster_reply_print(
        c,
        "id=%lld addr=%.*s laddr=%.*s fd=%u name=%.*s age=%llu idle=%llu flags=%s db=%u "
        "sub=%u psub=%u ssub=%u multi=%d qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 rbs=16384 "
        "rbp=0 obl=0 oll=0 omem=0 tot-mem=0 events=r cmd=%s user=default redir=-1 resp=%u",
        (long long)muster_client_id(r, client), (int)from.size, (const char *)from.at, (int)to.size,
        (const char *)to.at, client + 8, (int)name.size, (const char *)name.at,
        (unsigned long long)(r->now_ms - s->since_ms) / 1000,
        (unsigned long long)(r->now_ms - s->last_ms) / 1000, flags,
        s->database ? UINT32_MAX - s->database : 0, s->channels - patterns, patterns, s->shards,
        s->multi ? (int)s->queued : -1, s->command ? s->command->name : "NULL",
        s->protocol == 3 ? 3 : 2);
    const struct muster_bytes library = told(r, MUSTER_SESSION_LIBRARIES, client);
    const struct muster_bytes version = told(r, MUSTER_SESSION_VERSIONS, client);
    if (library.size > 0 || version.size > 0) /* Redis 7.0 has no such fields */
        muster_reply_print(c, " lib-name=%.*s lib-ver=%.*s", (int)library.size,
                           (const char *)library.at, (int)version.size, (const char *)version.at);
    muster_reply_print(c, "\n");
}

static bool is_connected(const struct muster_redis *r, uint32_t client)
{
    return r->clients[client].protocol && !r->clients[client].ends;
}

enum type { ANY, NORMAL, PUBSUB, NOBODY /* masters and replicas: there are none */ };

static bool read_type(struct muster_call *c, struct muster_bytes word, enum type *type)
{
    *type = muster_text_is(word, "normal")   ? NORMAL
            : muster_text_is(word, "pubsub") ? PUBSUB
            : muster_text_is(word, "master") || muster_text_is(word, "replica") ||
                    muster_text_is(word, "slave")
                ? NOBODY
                : ANY;
    if (*type == ANY)
        muster_reply_errorf(c, "ERR Unknown client type '%s'", word);
    return *type != ANY;
}

static bool is_of(const struct muster_redis *r, uint32_t client, enum type type)
{
    bool subscribed = r->clients[client].channels || r->clients[client].shards;
    return type == ANY || type == (subscribed ? PUBSUB : NORMAL);
}

static bool names_client(const struct muster_call *c, uint32_t client)
{
    int64_t id;
    for (uint32_t i = 3; i < c->argc; i++)
        if (muster_text_integer(c->argv[i], &id) && id == muster_client_id(c->r, client))
            return true;
    return false;
}

void muster_run_client_list(struct muster_call *c)
{
    int64_t id;
    enum type type = ANY;
    bool by_id = c->argc > 3 && muster_text_is(c->argv[2], "id");
    if (c->argc == 4 && muster_text_is(c->argv[2], "type")) {
        if (!read_type(c, c->argv[3], &type))
            return;
    } else if (c->argc != 2 && !by_id) {
        muster_reply_error(c, MUSTER_SYNTAX);
        return;
    }
    for (uint32_t i = 3; by_id && i < c->argc; i++) {
        if (muster_error_if(c, !muster_text_integer(c->argv[i], &id), "ERR Invalid client ID"))
            return;
    }
    size_t mark = muster_reply_begin_text(c);
    for (uint32_t i = 0; i < c->r->limits.clients; i++)
        if (is_connected(c->r, i) && is_of(c->r, i, type) && (!by_id || names_client(c, i)))
            print_client(c, i);
    muster_reply_end_text(c, mark);
}

void muster_run_client_info(struct muster_call *c)
{
    size_t mark = muster_reply_begin_text(c);
    print_client(c, c->client);
    muster_reply_end_text(c, mark);
}

/* --- CLIENT KILL --- */

struct kill {
    struct muster_bytes from, to; /* addresses; null: any */
    enum type type;
    int64_t id; /* 0: any */
    bool skip_me;
};

/* One filter; false after replying what is wrong. */
static bool read_filter(struct muster_call *c, struct kill *k, struct muster_bytes name,
                        struct muster_bytes value)
{
    bool yes = muster_text_is(value, "yes");
    if (muster_text_is(name, "id")) {
        if (muster_text_integer(value, &k->id) && k->id > 0)
            return true;
        return muster_reply_error(c, "ERR client-id should be greater than 0");
    }
    if (muster_text_is(name, "type"))
        return read_type(c, value, &k->type);
    if (muster_text_is(name, "addr")) {
        k->from = value;
    } else if (muster_text_is(name, "laddr")) {
        k->to = value;
    } else if (muster_text_is(name, "skipme") && (yes || muster_text_is(value, "no"))) {
        k->skip_me = yes;
    } else if (muster_text_is(name, "user")) {
        if (muster_bytes_same(value, muster_text("default")))
            return true;
        return muster_reply_errorf(c, "ERR No such user '%s'", value);
    } else {
        return muster_reply_error(c, MUSTER_SYNTAX);
    }
    return true;
}

static bool is_meant(const struct muster_call *c, const struct kill *k, uint32_t client)
{
    const struct muster_redis *r = c->r;
    return is_connected(r, client) && is_of(r, client, k->type) &&
           (!k->id || k->id == muster_client_id(r, client)) &&
           (!k->from.at || muster_bytes_same(k->from, address(r, client, false))) &&
           (!k->to.at || muster_bytes_same(k->to, address(r, client, true))) &&
           !(k->skip_me && client == c->client);
}

void muster_run_client_kill(struct muster_call *c)
{
    struct kill k = {.skip_me = c->argc > 3};
    if (c->argc == 3)
        k.from = c->argv[2];
    for (uint32_t i = 2; c->argc > 3 && i < c->argc; i += 2) {
        if (muster_error_if(c, i + 1 == c->argc, MUSTER_SYNTAX))
            return;
        if (!read_filter(c, &k, c->argv[i], c->argv[i + 1]))
            return;
    }
    int64_t killed = 0;
    for (uint32_t i = 0; i < c->r->limits.clients; i++) {
        if (!is_meant(c, &k, i))
            continue;
        c->r->clients[i].ends = true;
        c->r->ending = true;
        killed++;
    }
    if (c->argc > 3)
        muster_reply_integer(c, killed);
    else if (killed)
        muster_reply_ok(c);
    else
        muster_reply_error(c, "ERR No such client");
}

void muster_run_client_unblock(struct muster_call *c)
{
    int64_t id;
    struct muster_redis *r = c->r;
    bool error = c->argc == 4 && muster_text_is(c->argv[3], "error");
    if (c->argc > 4) {
        muster_reply_errorf(c,
                            "ERR unknown subcommand or wrong number of arguments for '%s'. Try "
                            "CLIENT HELP.",
                            c->argv[1]);
        return;
    }
    if (muster_error_if(c, c->argc == 4 && !error && !muster_text_is(c->argv[3], "timeout"),
                        "ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR"))
        return;
    if (!muster_argument_integer(c, 2, &id))
        return;
    uint32_t client = 0;
    while (client < r->limits.clients &&
           !(r->clients[client].waits && muster_client_id(r, client) == id))
        client++;
    bool found = client < r->limits.clients;
    if (found && c->pushes) {
        muster_flat_integer(c->pushes, client);
        muster_client_release(r, client,
                              error ? "UNBLOCKED client unblocked via CLIENT UNBLOCK" : NULL,
                              c->pushes);
    }
    muster_reply_integer(c, found);
}

/* --- switches --- */

void muster_run_client_reply(struct muster_call *c)
{
    struct muster_redis_client *s = &c->r->clients[c->client];
    if (muster_text_is(c->argv[2], "on")) {
        s->silent = 0;
        muster_reply_ok(c);
    } else if (muster_text_is(c->argv[2], "off")) {
        s->silent = MUSTER_SILENT_OFF;
    } else if (muster_text_is(c->argv[2], "skip")) {
        if (s->silent != MUSTER_SILENT_OFF)
            s->silent = MUSTER_SILENT_SKIP;
    } else {
        muster_reply_error(c, MUSTER_SYNTAX);
    }
}

/* Nobody is ever evicted. */
void muster_run_client_no_evict(struct muster_call *c)
{
    if (muster_text_is(c->argv[2], "on") || muster_text_is(c->argv[2], "off"))
        muster_reply_ok(c);
    else
        muster_reply_error(c, MUSTER_SYNTAX);
}

MUSTER_COMMAND(client_getredir, muster_reply_integer(c, -1))
