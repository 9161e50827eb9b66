/* SPDX-License-Identifier: Apache-2.0 */
/* The simulator, or with -DDAEMON the daemon. */
#include "core/recovery/policy.h"
#include "live/daemon_main.h"
#include "sim/process.h"

extern const struct muster_policy failover_policy;

int main(int argc, char **argv)
{
    if (!muster_policy_register(&failover_policy))
        return 1;
#ifdef DAEMON
    return muster_daemon_main(argc, argv);
#else
    return muster_main(argc, argv, NULL);
#endif
}
