/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a scenario over real processes in real time: programs of any kind (`process: command`), or
 * musterd in place of simulated members. No process, port or file outlives a run. */
#ifndef MUSTER_REAL_REAL_H
#define MUSTER_REAL_REAL_H

#include "sim/hosts/command/guard.h"
#include "sim/world.h"

struct muster_real_request {
    const struct muster_scenario *scenario;
    uint64_t seed;
    const struct muster_real_folder *folder;
    const char *trace; /* where to write it; null: the records only go to `sink` */
    struct muster_check_tally *tally; /* shared memory */
    muster_record_sink sink;
    void *cookie;
};

struct muster_real_result {
    struct muster_verdict verdict;
    muster_dur late;     /* real time: the longest that the machine kept muster itself waiting */
    char unmatched[256]; /* names the patterns that matched no line; empty: there is none */
};

/* A table, so that the command line can be linked without this folder and libuv. */
struct muster_real_runner {
    /* Whether real processes can play a scenario. If not, `why` says so: "`twin` needs …". */
    bool (*can_play)(const struct muster_scenario *s, char *why, size_t size);
    /* Create the folder in $TMPDIR. Returns 0, or -errno. */
    int (*open)(struct muster_real_folder *f);
    /* Returns when every run has been cleared up, and the folder is gone. */
    void (*close)(struct muster_real_folder *f);
    /* Play one seed of a scenario that can be played. If the machine lacks something for it, the
     * verdict is MUSTER_RUN_INTERNAL. */
    void (*run)(const struct muster_real_request *request, struct muster_real_result *result);
};
extern const struct muster_real_runner muster_real_runner;

/* musterd runs `muster --as-target SOCKET INDEX` for each action, and with the name of the key in
 * place of INDEX for `while_leading` and `on_change`. Returns the exit code. */
#define MUSTER_REAL_TARGET_OPTION "--as-target"
int muster_real_target(const char *socket_path, const char *index);

#endif
