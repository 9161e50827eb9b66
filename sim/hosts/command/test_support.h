/* SPDX-License-Identifier: Apache-2.0 */
/* What commands need from the host of nodes with `test: true`, beyond records and a verdict. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_TEST_SUPPORT_H
#define MUSTER_SIM_HOSTS_COMMAND_TEST_SUPPORT_H

#include "sim/scenario.h"

#include <stdio.h>

/* Watches a run with one test node, and does not change it. Strings are valid during a call. */
struct muster_test_observer {
    void *cookie;
    /* The suite starts. project: the host's directory that it sees as /muster/project. */
    void (*launched)(void *cookie, const char *project);
    /* Its start-up is over. It is idle around `at`, and no thread could be stalled earlier. */
    void (*began)(void *cookie, muster_time at);
    /* It has reported a failed test, perhaps not for the first time. */
    void (*failed)(void *cookie, const char *test);
    /* It has exited with an error, and would pass with those tests under `ignored_tests`. */
    void (*explained)(void *cookie);
    /* The run is over. open_file: reads the regular file at the path of an event, or gives null. */
    void (*ended)(void *cookie, FILE *(*open_file)(int node, const char *path));
    /* It has succeeded, but its runner has found no test, or skipped all. */
    void (*ran_nothing)(void *cookie);
};

struct muster_test_support {
    /* Applies to later runs of this process, which it must outlive; null: none. */
    void (*observe)(const struct muster_test_observer *observer);
    /* Why a test binary of the scenario is out of date, with the remedy, in *m; or null.
     * *ret_doubt: likewise, if only times suggest it. Records the sources of current binaries. */
    const char *(*find_stale_binary)(const struct muster_scenario *s, const char **ret_doubt,
                                     struct muster_memory *m);
};

#endif
