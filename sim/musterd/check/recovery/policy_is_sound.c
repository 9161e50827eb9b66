/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no decision of a recovery policy is dropped. */
#include "sim/musterd/check/check.h"

HANDLER_DOES(on_decided, void, own, muster_judged(w))
HANDLER_DOES(on_fault, void, own,
             JUDGE(w, r, false, "drops a decision of its policy: %.*s", (int)r->data.size,
                   (const char *)r->data.at))

static const struct muster_on on[] = {
    {NOTE(ACTION_PREPARED), on_decided},
    {NOTE(POLICY_STATE), on_decided},
    {NOTE(POLICY_FAULT), on_fault},
    {0},
};

const struct muster_property muster_check_policy_is_sound = {
    .name = "policy_is_sound",
    .rule = "a recovery policy decides alike in equal situations, and makes only valid requests",
    .explain = "The leader calls the policy twice, and compares the requests and the state. It "
               "also validates both. A violation means that a daemon would drop this decision and "
               "log policy_fault, so the fault that it answers would stay unhandled.",
    .by_default = true,
    .applies = muster_to_policies,
    .on = on,
};
