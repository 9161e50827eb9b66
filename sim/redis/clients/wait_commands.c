/* SPDX-License-Identifier: Apache-2.0 */
/* WAIT and WAITAOF: see durability.h. */
#include "sim/redis/call.h"

void muster_redis_set_durability(struct muster_redis *r, struct muster_durability_source source)
{
    r->durability = source;
}

struct muster_durability muster_redis_durability(const struct muster_redis *r, uint64_t offset)
{
    return r->durability.query ? r->durability.query(r->durability.self, r, offset)
                               : (struct muster_durability){0};
}

uint64_t muster_redis_offset(const struct muster_redis *r)
{
    return r->offset;
}

uint64_t muster_redis_client_offset(const struct muster_redis *r, uint32_t client)
{
    return r->clients[client].offset;
}

bool muster_redis_awaits_durability(const struct muster_redis *r)
{
    return r->awaits_durability;
}

struct muster_durability_wait *muster_durability_wait_of(struct muster_redis *r, uint32_t client)
{
    assert(client < r->limits.clients);
    return &r->clients[client].durability;
}

bool muster_durability_is_met(const struct muster_redis *r, const struct muster_durability_wait *x)
{
    const struct muster_durability d = muster_redis_durability(r, x->offset);
    return (x->is_aof ? d.synced : d.acknowledged) >= x->replicas &&
           (d.is_synced || !x->needs_local);
}

void muster_durability_reply(const struct muster_redis *r, const struct muster_durability_wait *x,
                             struct muster_flat_writer *reply)
{
    const struct muster_durability d = muster_redis_durability(r, x->offset);
    if (x->is_aof) {
        muster_flat_array(reply, 2);
        muster_flat_integer(reply, d.is_synced);
    }
    muster_flat_integer(reply, x->is_aof ? d.synced : d.acknowledged);
}

bool muster_durability_poll(struct muster_redis *r, uint64_t now_ms, uint32_t client,
                            struct muster_flat_writer *reply)
{
    struct muster_durability_wait *x = muster_durability_wait_of(r, client);
    if (!x->is_pending || muster_redis_is_replica(r)) /* a resynchronization forgets clients */
        muster_flat_text(reply, MUSTER_FLAT_ERROR,
                         "UNBLOCKED force unblock from blocking operation, instance state changed "
                         "(master -> replica?)");
    else if ((x->until_ms && now_ms > x->until_ms) || muster_durability_is_met(r, x))
        muster_durability_reply(r, x, reply);
    else
        return false;
    *x = (struct muster_durability_wait){0};
    return true;
}

/* The last argument, in milliseconds. False after replying with an error. */
static bool read_timeout(struct muster_call *c, uint64_t *until_ms)
{
    int64_t ms;
    if (!muster_text_integer(c->argv[c->argc - 1], &ms))
        return muster_reply_error(c, "ERR timeout is not an integer or out of range");
    if (ms < 0)
        return muster_reply_error(c, "ERR timeout is negative");
    if (ms > INT64_MAX - (int64_t)c->r->now_ms)
        return muster_reply_error(c, "ERR timeout is out of range");
    *until_ms = ms ? c->r->now_ms + (uint64_t)ms : 0;
    return true;
}

static void await_durability(struct muster_call *c, struct muster_durability_wait x)
{
    struct muster_redis_client *client = &c->r->clients[c->client];
    x.offset = client->offset;
    if (c->scripted || c->is_queued || muster_durability_is_met(c->r, &x)) {
        muster_durability_reply(c->r, &x, c->reply);
        return;
    }
    if (c->may_wait) {
        muster_wait(c, x.until_ms);
        if (!client->waits)
            return; /* out of memory */
        c->r->awaits_durability = true;
    }
    x.is_pending = true;
    client->durability = x;
}

void muster_run_wait(struct muster_call *c)
{
    struct muster_durability_wait x = {0};
    if (muster_redis_is_replica(c->r))
        muster_reply_error(c, "ERR WAIT cannot be used with replica instances. Please also note "
                              "that since Redis 4.0 if a replica is configured to be writable "
                              "(which is not the default) writes to replicas are just local and "
                              "are not propagated.");
    else if (muster_argument_integer(c, 1, &x.replicas) && read_timeout(c, &x.until_ms))
        await_durability(c, x);
}

void muster_run_waitaof(struct muster_call *c)
{
    struct muster_durability_wait x = {.is_aof = true};
    int64_t local;
    if (!muster_argument_integer(c, 1, &local) ||
        muster_error_if(c, local < 0 || local > 1,
                        "ERR value is out of range, value must between 0 and 1") ||
        !muster_argument_count(c, 2, 0, "ERR value is out of range, must be positive",
                               &x.replicas) ||
        !read_timeout(c, &x.until_ms))
        return;
    x.needs_local = local == 1;
    if (muster_redis_is_replica(c->r))
        muster_reply_error(c, "ERR WAITAOF cannot be used with replica instances. Please also note "
                              "that writes to replicas are just local and are not propagated.");
    else if (x.needs_local && !muster_redis_durability(c->r, 0).has_aof)
        muster_reply_error(
            c, "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.");
    else
        await_durability(c, x);
}
