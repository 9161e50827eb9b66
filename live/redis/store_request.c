/* SPDX-License-Identifier: Apache-2.0 */
/* Requests of the store: allocated, queued, ended. */
#include "live/redis/store_request.h"

#include "live/port_memory.h"
#include "live/redis/store_reply.h"

#include <assert.h>
#include <stdlib.h>

struct store_request *store_request_new(struct muster_live_store *s, uint64_t tag,
                                        struct muster_bytes argv, muster_dur timeout)
{
    struct store_request *r = live_alloc(sizeof *r);
    bool room = s->requests < MUSTER_STORE_REQUESTS_MAX;
    s->requests++;
    r->tag = tag;
    r->timeout = timeout;
    r->due = s->is_patient ? MUSTER_NEVER : muster_time_add(muster_live_clock(), timeout);
    r->command = room ? store_reply_command(argv, &r->size) : NULL;
    return r;
}

void store_request_free(struct muster_live_store *s, struct store_request *r)
{
    assert(s->requests > 0);
    s->requests--;
    free(r->command);
    free(r);
}

void store_requests_free(struct muster_live_store *s, struct store_requests *all)
{
    struct store_request *r;
    while ((r = store_request_take(all)))
        store_request_free(s, r);
}

/* ---- queues ---- */

void store_request_put(struct store_requests *to, struct store_request *r)
{
    r->next = NULL;
    if (to->last)
        to->last->next = r;
    else
        to->first = r;
    to->last = r;
}

struct store_request *store_request_take(struct store_requests *from)
{
    struct store_request *r = from->first;
    if (!r)
        return NULL;
    from->first = r->next;
    if (!r->next)
        from->last = NULL;
    return r;
}

/* ---- the end ---- */

void store_request_answer(struct muster_live_store *s, struct store_request *r,
                          struct muster_bytes flat)
{
    uint64_t tag = r->tag;
    store_request_free(s, r); /* free it first: the process may start a request during the call */
    store_tell(s, MUSTER_IN_REPLY, MUSTER_STATUS_OK, tag, flat);
}

void store_request_end(struct muster_live_store *s, struct store_request *r, uint16_t status)
{
    assert(status == MUSTER_STATUS_REFUSED || status == MUSTER_STATUS_UNKNOWN);
    r->status = status;
    store_request_put(&s->ended, r);
    store_wake(s);
}

struct store_request *store_request_placeholder(struct muster_live_store *s)
{
    struct store_request *place = live_alloc(sizeof *place);
    s->requests++;
    place->due = MUSTER_NEVER;
    place->late = true;
    return place;
}

struct store_request *store_request_late(struct muster_live_store *s, struct store_request *r)
{
    struct store_request *place = store_request_placeholder(s);
    place->is_moved = r->is_moved;
    place->is_asking = r->is_asking;
    store_request_end(s, r, MUSTER_STATUS_UNKNOWN);
    return place;
}

void store_requests_tell(struct muster_live_store *s)
{
    struct store_request *last =
        s->ended.last; /* requests that end from now on wait for the next call */
    for (bool more = last != NULL; more && !s->closed;) {
        struct store_request *r = store_request_take(&s->ended);
        uint16_t status = r->status;
        uint64_t tag = r->tag;
        more = r != last;
        store_request_free(s, r);
        store_tell(s, MUSTER_IN_REPLY, status, tag, (struct muster_bytes){0});
    }
}
