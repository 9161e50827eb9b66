/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no cluster action starts after its time. */
#include "sim/check/handlers.h"
#include "sim/world.h"
#include "trace/failure_evidence.h"

HANDLER(on_started, void, none)
{
    muster_time clock = r->executor_started.clock, not_after = r->executor_started.not_after;
    if (r->executor_started.epoch == 0)
        return; /* a local action: it needs no lease */
    muster_judged(w);
    if (clock > not_after)
        muster_violated_with(w, EVIDENCE(STALE_EFFECT, .detail = "late"),
                             "the executor of %s started intent " U64 " of epoch " U64 " " SECONDS
                             " too late, by the clock it had just read", name_of(w, r),
                             r->executor_started.intent, r->executor_started.epoch,
                             SECONDS_OF(clock - not_after));
}

static const struct muster_on on[] = {{EVENT(EXECUTOR_STARTED), on_started}, {0}};

const struct muster_property muster_check_no_late_effect = {
    .name = "no_late_effect",
    .rule = "no cluster action starts when its executor's clock has passed its not_after",
    .explain =
        "A process may stall between deciding and acting: garbage collection, a suspended VM, a "
        "full queue (Kleppmann 2016). Each action therefore carries a start deadline, and the "
        "executor rereads its lease clock and drops late actions (rules R13 and R14). A violation "
        "means that an executor skipped that check. Only the target can reject an action already "
        "in flight.",
    .by_default = true,
    .on = on,
};
