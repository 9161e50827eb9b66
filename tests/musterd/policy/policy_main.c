/* SPDX-License-Identifier: Apache-2.0 */
/* The simulator with all test policies, or with -DDAEMON the daemon. */
#include "core/recovery/policy.h"
#include "live/daemon_main.h"
#include "sim/process.h"

extern const struct muster_policy drain_policy, budget_policy, budget_policy_2, responder_policy,
    faulty_policy, fixed_leader_policy, watcher_policy, failover_policy, rolling_policy,
    sentry_policy, roster_policy;

int main(int argc, char **argv)
{
    const struct muster_policy *const all[] = {
        &drain_policy,  &budget_policy,       &budget_policy_2, &responder_policy,
        &faulty_policy, &fixed_leader_policy, &watcher_policy,  &failover_policy,
        &rolling_policy, &sentry_policy, &roster_policy, NULL};
    for (size_t i = 0; all[i]; i++)
        if (!muster_policy_register(all[i]))
            return 1;
#ifdef DAEMON
    return muster_daemon_main(argc, argv);
#else
    return muster_main(argc, argv, NULL);
#endif
}
