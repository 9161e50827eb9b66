/* SPDX-License-Identifier: Apache-2.0 */
/* MULTI, EXEC, DISCARD. The commands of all open MULTIs share one bounded queue. */
#include "sim/redis/call.h"

#include <assert.h>
#include <string.h>

#define RECORD_HEAD 8 /* client, size */

static void read_head(const struct muster_redis *r, uint64_t at, uint32_t *client, uint32_t *size)
{
    assert(at + RECORD_HEAD <= r->queue_used);
    memcpy(client, r->queue + at, 4);
    memcpy(size, r->queue + at + 4, 4);
}

void muster_multi_forget(struct muster_redis *r, uint32_t client)
{
    uint64_t to = 0;
    uint32_t size = 0;
    for (uint64_t at = 0; at < r->queue_used; at += RECORD_HEAD + size) {
        uint32_t owner;
        read_head(r, at, &owner, &size);
        if (owner == client)
            continue;
        memmove(r->queue + to, r->queue + at, RECORD_HEAD + size);
        to += RECORD_HEAD + size;
    }
    r->queue_used = to;
    struct muster_redis_client *state = &r->clients[client];
    state->multi = false;
    state->broken = false;
    state->queued = 0;
}

void muster_queue_reserve(const struct muster_call *c)
{
    struct muster_redis *r = c->r;
    uint64_t needed = r->queue_used + RECORD_HEAD + MUSTER_FLAT_HEAD;
    for (uint32_t i = 0; i < c->argc; i++)
        needed += MUSTER_FLAT_HEAD + c->argv[i].size;
    uint8_t *larger = needed > r->limits.queued
                          ? muster_redis_enlarge(r, r->queue, r->queue_used, 2 * needed)
                          : NULL;
    if (larger) {
        r->queue = larger;
        r->limits.queued = 2 * needed;
    }
}

void muster_multi_queue(struct muster_call *c)
{
    struct muster_redis *r = c->r;
    struct muster_redis_client *state = &r->clients[c->client];
    muster_queue_reserve(c);
    uint64_t left = r->limits.queued - r->queue_used;
    struct muster_flat_writer w =
        muster_flat_writer_in(r->queue + r->queue_used + RECORD_HEAD,
                              left > RECORD_HEAD ? left - RECORD_HEAD : 0);
    muster_flat_array(&w, c->argc);
    for (uint32_t i = 0; i < c->argc; i++)
        muster_flat_bytes(&w, MUSTER_FLAT_BULK, c->argv[i].at, c->argv[i].size);
    if (w.full) {
        state->broken = true;
        muster_reply_error(c, MUSTER_OOM);
        return;
    }
    uint32_t size = (uint32_t)w.used;
    memcpy(r->queue + r->queue_used, &c->client, 4);
    memcpy(r->queue + r->queue_used + 4, &size, 4);
    r->queue_used += RECORD_HEAD + size;
    state->queued++;
    muster_flat_text(c->reply, MUSTER_FLAT_STATUS, "QUEUED");
}

void muster_run_multi(struct muster_call *c)
{
    struct muster_redis_client *state = &c->r->clients[c->client];
    if (muster_error_if(c, state->multi, "ERR MULTI calls can not be nested"))
        return;
    state->multi = true;
    muster_reply_ok(c);
}

static void run_queued(struct muster_call *c)
{
    struct muster_redis *r = c->r;
    uint32_t size = 0;
    for (uint64_t at = 0; at < r->queue_used; at += RECORD_HEAD + size) {
        uint32_t owner;
        read_head(r, at, &owner, &size);
        if (owner != c->client)
            continue;
        struct muster_call queued = *c;
        queued.may_wait = false;
        queued.is_queued = true;
        queued.argv = r->argv[1];
        queued.argc = muster_argv_split((struct muster_bytes){r->queue + at + RECORD_HEAD, size},
                                        r->argv[1], r->limits.arguments);
        assert(queued.argc > 0);
        queued.command = muster_command_find(queued.argv, queued.argc);
        assert(queued.command);
        muster_call_run(&queued);
    }
}

void muster_multi_flags(struct muster_redis *r, uint32_t client, uint32_t *some, uint32_t *every)
{
    uint32_t size = 0;
    for (uint64_t at = 0; at < r->queue_used; at += RECORD_HEAD + size) {
        uint32_t owner;
        read_head(r, at, &owner, &size);
        if (owner != client)
            continue;
        uint32_t argc = muster_argv_split((struct muster_bytes){r->queue + at + RECORD_HEAD, size},
                                          r->argv[1], r->limits.arguments);
        const struct muster_command *command = muster_command_find(r->argv[1], argc);
        assert(command);
        *some |= command->flags;
        *every &= command->flags;
    }
}

void muster_run_exec(struct muster_call *c)
{
    struct muster_redis_client *state = &c->r->clients[c->client];
    if (muster_error_if(c, !state->multi, "ERR EXEC without MULTI"))
        return;
    bool failed = muster_watch_failed(c->r, c->client);
    bool broken = state->broken;
    uint32_t queued = state->queued;
    muster_watch_forget(c->r, c->client);
    state->multi = false; /* the queued commands run, they are not queued again */
    if (broken) {
        muster_reply_error(c, "EXECABORT Transaction discarded because of previous errors.");
    } else if (failed) {
        muster_reply_no_array(c);
    } else {
        muster_flat_array(c->reply, queued);
        run_queued(c);
    }
    muster_multi_forget(c->r, c->client);
}

void muster_run_discard(struct muster_call *c)
{
    if (muster_error_if(c, !c->r->clients[c->client].multi, "ERR DISCARD without MULTI"))
        return;
    muster_multi_forget(c->r, c->client);
    muster_watch_forget(c->r, c->client);
    muster_reply_ok(c);
}
