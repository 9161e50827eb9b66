/* SPDX-License-Identifier: Apache-2.0 */
/* How a command gets the coverage of real programs from their host. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_COVERAGE_SOURCE_H
#define MUSTER_SIM_HOSTS_COMMAND_COVERAGE_SOURCE_H

#include <stdio.h>

struct muster_coverage_source {
    /* Cover all later runs of this process and its children. Returns 0 or an errno. */
    int (*start)(void);
    /* Write what they have reached as lcov, with repetitions. Returns whether hooks were loaded
     * into programs, which changes their runs. */
    bool (*write)(FILE *out);
    void (*stop)(void);
};

#endif
