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
    .rule = "a process reconnects to Redis with a backoff from 100 ms to 1 s, which resets after "
            "a successful write",
    .explain =
        "After a failover, DNS and proxies may point to the old primary for seconds. Tight "
        "reconnect loops overload it, while long waits delay reaching the new one. The first "
        "retry is therefore immediate, and the delay then doubles up to a second, half of it "
        "random to desynchronize members. Only a successful write resets the backoff, because a "
        "new connection may reach the read-only replica again. A violation means that members "
        "hammer a replica, or stay slow long after the failover.",
    .by_default = true,
    .on = on,
};
