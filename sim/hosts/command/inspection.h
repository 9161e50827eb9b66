/* SPDX-License-Identifier: Apache-2.0 */
/* A request to end a run of real programs early, and to look at one of its nodes. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_INSPECTION_H
#define MUSTER_SIM_HOSTS_COMMAND_INSPECTION_H

#include "sim/hosts.h"

struct muster_inspection {
    uint32_t node;
    int pid; /* virtual; 0: the node's main process */
    /* The run stops at the first of these three, or else at its end. */
    muster_time time; /* or MUSTER_NEVER */
    uint64_t record;  /* or UINT64_MAX */
    bool at_death;    /* just before `pid` dies of a signal */
    muster_time born; /* of that process; a container may have used its pid before */
    int signal;       /* is then sent, and the run continues for a second; 0: none */
    /* Called once, while the node's processes are stopped and untraced. The environment then has
     * the variables of docs/how-to/debuggers.md. `processes` has a line for each. */
    void (*look)(struct muster_inspection *self, muster_time now, const char *processes);
    bool has_signalled; /* set by the host */
    bool is_over;       /* set by the host, or by the caller to give up */
};

#endif
