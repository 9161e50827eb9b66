/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the open requests of a process: see open_requests.h. */
#include "sim/world/observe/open_requests.h"

#include "sim/world/world_inside.h"

uint32_t muster_open_request_place(const struct muster_open_requests *open, uint64_t message)
{
    for (uint32_t i = 0; i < open->count; i++)
        if (open->at[i].message == message)
            return i + 1;
    return 0;
}

/* False if the list is full. */
static bool add_request(struct muster_open_requests *open, uint64_t message, uint64_t cause)
{
    if (muster_open_request_place(open, message) > 0)
        return true;
    if (open->count == MUSTER_OPEN_REQUESTS_MAX)
        return false;
    uint32_t i = open->count++;
    for (; i > 0 && open->at[i - 1].message > message; i--)
        open->at[i] = open->at[i - 1];
    open->at[i] = (struct muster_open_request){message, cause};
    return true;
}

void muster_world_sent_requests(const struct muster_world *w, struct muster_sent_requests *ret)
{
    uint16_t count = 0;
    ret->is_complete = true;
    memset(ret->last, 0, w->process_count * sizeof *ret->last);
    for (uint32_t slot = 0; slot < w->pool.count; slot++) {
        const struct event *e = &w->pool.event[slot];
        if (e->type != EV_COMMAND || e->process >= w->process_count)
            continue;
        ret->is_complete = count < MUSTER_SENT_REQUESTS_MAX;
        if (!ret->is_complete)
            return;
        ret->at[count].slot = slot;
        ret->at[count].before = ret->last[e->process];
        ret->last[e->process] = ++count;
    }
}

void muster_world_open_requests(const struct muster_world *w,
                                const struct muster_sent_requests *sent, uint32_t process,
                                struct muster_digest *d, struct muster_open_requests *ret)
{
    const struct process *x = &w->process[process];
    bool complete = sent->is_complete;
    assert(process < w->process_count);
    ret->count = 0;
    for (uint16_t i = sent->last[process]; i > 0; i = sent->at[i - 1].before) {
        const struct event *e = &w->pool.event[sent->at[i - 1].slot];
        complete &= add_request(ret, e->message, e->cause);
    }
    for (uint32_t left = x->request_mask; left != 0; left &= left - 1)
        complete &= add_request(ret, x->request[__builtin_ctz(left)].message, 0);
    if (!complete)
        muster_digest_word(d, w->hash);
}
