/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a process waits longer and longer before it connects to the store again. */
#include "core/coordinator/reconnect.h"
#include "sim/musterd/check/check.h"

HANDLER(on_pause, void, none)
{
    const muster_dur pause = r->reconnect_pause.pause;
    const uint64_t in_vain = r->reconnect_pause.in_vain;
    muster_dur most = in_vain < 2 ? 0 : MUSTER_RECONNECT_PAUSE_MIN;
    for (uint64_t i = 2; i < in_vain && most < MUSTER_RECONNECT_PAUSE_MAX; i++)
        most *= 2;
    most = muster_time_min(most, MUSTER_RECONNECT_PAUSE_MAX);
    JUDGE(w, r, pause >= most / 2 && pause <= most,
          "pauses for " SECONDS " before it connects to the store again; after " U64
          " connections without a write it takes " SECONDS " to " SECONDS,
          SECONDS_OF(pause), in_vain, SECONDS_OF(most / 2), SECONDS_OF(most));
}

static const struct muster_on on[] = {{EVENT(RECONNECT_PAUSE), on_pause}, {0}};

const struct muster_property muster_check_reconnects_paced = {
    .name = "reconnects_paced",
    .rule = "a process that has lost its connection to the store connects again after pauses that "
            "grow from 100 ms to 1 s, and that begin anew once a write was taken",
    .explain =
        "After a failover the address may lead to the old primary for seconds: DNS and proxies "
        "notice late. Members that connect again at once, over and over, keep a server busy that "
        "is in trouble already; members that wait long come late to the new primary. So the first "
        "try is at once, and the time from one try to the next doubles up to a second, half of it "
        "by chance, so that members do not come in step. Only a write that was taken begins the "
        "pauses anew: a new connection may lead to the read-only replica again. A violation means "
        "that members hammer a replica, or are still slow long after the failover is over.",
    .by_default = true,
    .on = on,
};
