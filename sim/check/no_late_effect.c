/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no cluster action starts after its time. */
#include "sim/check/handlers.h"

HANDLER(on_started, void, none)
{
    muster_time clock = r->executor_started.clock, not_after = r->executor_started.not_after;
    if (r->executor_started.epoch == 0)
        return; /* a local action: it needs no lease */
    muster_judged(w);
    if (clock > not_after)
        muster_violated(w,
                        "the executor of %s started intent " U64 " of epoch " U64 " " SECONDS
                        " too late, by the clock it had just read",
                        name_of(w, r), r->executor_started.intent, r->executor_started.epoch,
                        SECONDS_OF(clock - not_after));
}

static const struct muster_on on[] = {{EVENT(EXECUTOR_STARTED), on_started}, {0}};

const struct muster_property muster_check_no_late_effect = {
    .name = "no_late_effect",
    .rule = "no cluster action starts when its executor's clock has passed its not_after",
    .explain =
        "Between the decision and the action a process may stand still: a garbage collection, a "
        "stopped virtual machine, a full queue (Kleppmann 2016). So each action carries the time "
        "after which it must not start, and the executor reads its lease clock once more and drops "
        "a late one (rules R13 and R14). A violation means that an executor started something "
        "without looking at its clock. What is already on its way only the target can refuse.",
    .by_default = true,
    .on = on,
};
