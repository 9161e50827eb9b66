/* SPDX-License-Identifier: Apache-2.0 */
/* Publishing and subscribing: to channels, to patterns, to the channels of shards.
 *
 * A simulated client gets exactly one reply for a command, so of the confirmations of several
 * channels the first is the reply and the others are pushes. */
#include "sim/redis/clients/session.h"

struct kind { /* the words of a kind of subscription */
    enum muster_session root;
    const char *subscribe, *unsubscribe, *message;
};

static const struct kind channels = {MUSTER_SESSION_CHANNELS, "subscribe", "unsubscribe",
                                     "message"};
static const struct kind patterns = {MUSTER_SESSION_PATTERNS, "psubscribe", "punsubscribe",
                                     "pmessage"};
static const struct kind shards = {MUSTER_SESSION_SHARDS, "ssubscribe", "sunsubscribe", "smessage"};

static uint32_t *count_of(struct muster_redis *r, uint32_t client, const struct kind *kind)
{
    struct muster_redis_client *state = &r->clients[client];
    return kind == &shards ? &state->shards : &state->channels;
}

/* The head of a push, and room for `size` bytes behind it; null: they do not fit. */
static uint8_t *put_many(struct muster_flat_writer *w, uint8_t protocol, uint32_t count,
                         size_t size)
{
    enum muster_flat_type type =
        protocol == 3 ? (enum muster_flat_type)MUSTER_REPLY_PUSH : MUSTER_FLAT_ARRAY;
    return muster_flat_put_head(w, type, count, size);
}

/* Confirm a change of subscription. */
static void confirm(struct muster_call *c, const struct kind *kind, bool first, const char *what,
                    const struct muster_bytes *channel)
{
    bool in_reply = first || c->protocol;
    struct muster_flat_writer *w = in_reply ? c->reply : c->pushes;
    if (!w)
        return;
    if (!in_reply)
        muster_flat_integer(w, c->client);
    (void)put_many(w, c->protocol, 3, 0);
    muster_flat_text(w, MUSTER_FLAT_BULK, what);
    if (channel)
        muster_flat_bytes(w, MUSTER_FLAT_BULK, channel->at, channel->size);
    else
        muster_flat_nil(w);
    muster_flat_integer(w, *count_of(c->r, c->client, kind));
}

/* False when there is no room. */
static bool subscribe_to(struct muster_call *c, const struct kind *kind,
                         struct muster_bytes channel)
{
    struct muster_keyspace *k = c->r->session;
    struct muster_bytes client = muster_client_key(&c->client);
    uint32_t n = muster_keyspace_find(k, kind->root, channel);
    if (n && muster_keyspace_find(k, n, client))
        return true;
    if (!n)
        n = muster_keyspace_put(k, kind->root, channel, MUSTER_ENTRY_SET, MUSTER_NOTHING);
    if (!n)
        return false;
    if (!muster_keyspace_put(k, n, client, MUSTER_ENTRY_STRING, MUSTER_NOTHING)) {
        if (muster_keyspace_entry(k, n)->count == 0)
            muster_keyspace_remove(k, n);
        return false;
    }
    (*count_of(c->r, c->client, kind))++;
    return true;
}

static void subscribe(struct muster_call *c, const struct kind *kind)
{
    for (uint32_t i = 1; i < c->argc; i++) {
        if (!subscribe_to(c, kind, c->argv[i])) {
            if (i == 1 || c->protocol)
                muster_reply_error(c, MUSTER_OOM);
            return;
        }
        confirm(c, kind, i == 1, kind->subscribe, &c->argv[i]);
    }
}

static void unsubscribe_from(struct muster_call *c, const struct kind *kind,
                             struct muster_bytes channel)
{
    struct muster_keyspace *k = c->r->session;
    uint32_t n = muster_keyspace_find(k, kind->root, channel);
    uint32_t m = n ? muster_keyspace_find(k, n, muster_client_key(&c->client)) : 0;
    if (!m)
        return;
    muster_keyspace_remove(k, m);
    if (muster_keyspace_entry(k, n)->count == 0)
        muster_keyspace_remove(k, n);
    (*count_of(c->r, c->client, kind))--;
}

/* Without arguments: from everything, in the order in which the channels came to be. */
static void unsubscribe_all(struct muster_call *c, const struct kind *kind)
{
    struct muster_keyspace *k = c->r->session;
    bool first = true;
    uint32_t next = 0;
    for (uint32_t n = muster_keyspace_entry(k, kind->root)->first; n; n = next) {
        next = muster_keyspace_entry(k, n)->next;
        uint32_t m = muster_keyspace_find(k, n, muster_client_key(&c->client));
        if (!m)
            continue;
        muster_keyspace_remove(k, m);
        (*count_of(c->r, c->client, kind))--;
        struct muster_bytes channel = muster_keyspace_key(k, n);
        confirm(c, kind, first, kind->unsubscribe, &channel);
        first = false;
        if (muster_keyspace_entry(k, n)->count == 0)
            muster_keyspace_remove(k, n);
    }
    if (first)
        confirm(c, kind, true, kind->unsubscribe, NULL);
}

static void unsubscribe(struct muster_call *c, const struct kind *kind)
{
    if (c->argc == 1) {
        unsubscribe_all(c, kind);
        return;
    }
    for (uint32_t i = 1; i < c->argc; i++) {
        unsubscribe_from(c, kind, c->argv[i]);
        confirm(c, kind, i == 1, kind->unsubscribe, &c->argv[i]);
    }
}

MUSTER_COMMAND(subscribe, subscribe(c, &channels))
MUSTER_COMMAND(unsubscribe, unsubscribe(c, &channels))
MUSTER_COMMAND(psubscribe, subscribe(c, &patterns))
MUSTER_COMMAND(punsubscribe, unsubscribe(c, &patterns))
MUSTER_COMMAND(ssubscribe, subscribe(c, &shards))
MUSTER_COMMAND(sunsubscribe, unsubscribe(c, &shards))

/* --- messages --- */

/* The values of a message to the subscribers of entry n, without the head of their array. */
static struct muster_bytes put_message(struct muster_flat_writer *pushes,
                                       const struct muster_keyspace *k, const struct kind *kind,
                                       uint32_t n, const struct muster_bytes parts[2])
{
    const size_t mark = pushes->used;
    muster_flat_text(pushes, MUSTER_FLAT_BULK, kind->message);
    if (kind == &patterns) {
        struct muster_bytes pattern = muster_keyspace_key(k, n);
        muster_flat_bytes(pushes, MUSTER_FLAT_BULK, pattern.at, pattern.size);
    }
    muster_flat_bytes(pushes, MUSTER_FLAT_BULK, parts[0].at, parts[0].size);
    muster_flat_bytes(pushes, MUSTER_FLAT_BULK, parts[1].at, parts[1].size);
    return (struct muster_bytes){pushes->at + mark, pushes->used - mark};
}

/* Push a message to everybody who has subscribed to entry n of a kind. Returns how many. The
 * message is written for the first subscriber, and copied for the others. */
static uint32_t push(struct muster_redis *r, struct muster_flat_writer *pushes,
                     const struct kind *kind, uint32_t n, const struct muster_bytes parts[2])
{
    const struct muster_keyspace *k = r->session;
    struct muster_bytes message = MUSTER_NOTHING;
    for (uint32_t m = muster_keyspace_entry(k, n)->first; m && pushes;
         m = muster_keyspace_entry(k, m)->next) {
        uint32_t client;
        memcpy(&client, muster_keyspace_key(k, m).at, sizeof(client));
        muster_flat_integer(pushes, client);
        uint8_t *copy =
            put_many(pushes, r->clients[client].protocol, kind == &patterns ? 4 : 3, message.size);
        if (!message.at)
            message = put_message(pushes, k, kind, n, parts);
        else if (copy)
            memcpy(copy, message.at, message.size);
    }
    return muster_keyspace_entry(k, n)->count;
}

uint32_t muster_publish(struct muster_redis *r, struct muster_flat_writer *pushes,
                        struct muster_bytes channel, struct muster_bytes message)
{
    struct muster_keyspace *k = r->session;
    const struct muster_bytes parts[2] = {channel, message};
    uint32_t n = muster_keyspace_find(k, channels.root, channel);
    uint32_t receivers = n ? push(r, pushes, &channels, n, parts) : 0;
    for (uint32_t p = muster_keyspace_entry(k, patterns.root)->first; p;
         p = muster_keyspace_entry(k, p)->next)
        if (muster_glob(muster_keyspace_key(k, p), channel))
            receivers += push(r, pushes, &patterns, p, parts);
    return receivers;
}

MUSTER_COMMAND(publish,
               muster_reply_integer(c, muster_publish(c->r, c->pushes, c->argv[1], c->argv[2])))

void muster_run_spublish(struct muster_call *c)
{
    const struct muster_bytes parts[2] = {c->argv[1], c->argv[2]};
    uint32_t n = muster_keyspace_find(c->r->session, shards.root, c->argv[1]);
    muster_reply_integer(c, n ? push(c->r, c->pushes, &shards, n, parts) : 0);
}

/* --- PUBSUB --- */

static void list_channels(struct muster_call *c, const struct kind *kind)
{
    const struct muster_keyspace *k = c->r->session;
    struct muster_bytes pattern = c->argc > 2 ? c->argv[2] : muster_text("*");
    uint32_t count = 0;
    uint32_t first = muster_keyspace_entry(k, kind->root)->first;
    for (uint32_t n = first; n; n = muster_keyspace_entry(k, n)->next)
        count += muster_glob(pattern, muster_keyspace_key(k, n));
    muster_flat_array(c->reply, count);
    for (uint32_t n = first; n; n = muster_keyspace_entry(k, n)->next)
        if (muster_glob(pattern, muster_keyspace_key(k, n)))
            muster_reply_bulk(c, muster_keyspace_key(k, n));
}

static void count_subscribers(struct muster_call *c, const struct kind *kind)
{
    const struct muster_keyspace *k = c->r->session;
    muster_flat_array(c->reply, 2 * (c->argc - 2));
    for (uint32_t i = 2; i < c->argc; i++) {
        uint32_t n = muster_keyspace_find(k, kind->root, c->argv[i]);
        muster_reply_bulk(c, c->argv[i]);
        muster_reply_integer(c, n ? muster_keyspace_entry(k, n)->count : 0);
    }
}

MUSTER_COMMAND(pubsub_channels, list_channels(c, &channels))
MUSTER_COMMAND(pubsub_shardchannels, list_channels(c, &shards))
MUSTER_COMMAND(pubsub_numsub, count_subscribers(c, &channels))
MUSTER_COMMAND(pubsub_shardnumsub, count_subscribers(c, &shards))
MUSTER_COMMAND(pubsub_numpat,
               muster_reply_integer(c, muster_keyspace_entry(c->r->session, patterns.root)->count))
