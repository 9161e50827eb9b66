/* SPDX-License-Identifier: Apache-2.0 */
/* Commands about the server. */
#include "sim/redis/call.h"

#include <stdio.h>

void muster_run_time(struct muster_call *c)
{
    char room[24];
    muster_flat_array(c->reply, 2);
    muster_reply_bulk(c, muster_integer_text((int64_t)(c->r->now_ms / 1000), room));
    muster_reply_bulk(c, muster_integer_text((int64_t)(c->r->now_ms % 1000 * 1000), room));
}

void muster_run_role(struct muster_call *c)
{
    if (muster_redis_is_replica(c->r)) {
        bool down = c->r->mode == MUSTER_REDIS_MASTERDOWN;
        muster_flat_array(c->reply, 5);
        muster_reply_bulk(c, muster_text("slave"));
        muster_reply_bulk(c, muster_text("127.0.0.1"));
        muster_reply_integer(c, 6379);
        muster_reply_bulk(c, muster_text(down ? "connect" : "connected"));
        muster_reply_integer(c, down ? -1 : 0);
        return;
    }
    muster_flat_array(c->reply, 3);
    muster_reply_bulk(c, muster_text("master"));
    muster_reply_integer(c, 0);
    muster_flat_array(c->reply, 0);
}
