/* SPDX-License-Identifier: Apache-2.0 */
/* What a world tells and asks the layers above it: the clients of a workload (sim/history) and the
 * judge (sim/judge). sim/run/assembly.c fills the table, and no function is null. */
#ifndef MUSTER_SIM_WORLD_WORLD_HOOKS_H
#define MUSTER_SIM_WORLD_WORLD_HOOKS_H

#include "sim/world.h"

/* What the wait after the faults demands of a workload. Zeroed: nothing. */
struct load_demand {
    bool continues;      /* beyond its `until`, so that a majority can show progress … */
    muster_time ended;   /* … which it did until this time; 0: it has not */
    bool follows_finals; /* its operations now only test recovery */
    bool is_late;        /* the final checks are over */
};

struct world_hooks {
    /* ---- The clients of a history: see sim/history/op_recorder.h ---- */

    void (*show_to_clients)(struct muster_world *w, const struct muster_record *r);
    void (*report_operation)(struct muster_world *w, uint32_t process, struct muster_bytes line,
                             uint64_t cause);
    void (*orphan_clients)(struct muster_world *w, uint32_t process);
    void (*wake_client)(struct muster_world *w, uint32_t client);
    bool (*is_checking_history)(const struct muster_world *w);

    /* ---- Expectations ---- */

    void (*show_to_expectations)(struct muster_world *w, const struct muster_record *r);
    void (*wake_expectations)(struct muster_world *w);
    /* Evaluate what has changed since the last event, and the leases that expire before `next`. It
     * may advance the time. Returns false if the run has failed. */
    bool (*catch_up)(struct muster_world *w, muster_time next);

    /* ---- The wait after the faults: see sim/judge/recovery/recovery_wait.h ---- */

    void (*entry_is_due)(struct muster_world *w, uint32_t entry);
    void (*entry_has_acted)(struct muster_world *w, uint32_t entry);
    void (*faults_have_changed)(struct muster_world *w);
    /* Whether an entry with `until_progress` is in force. */
    bool (*is_held)(const struct muster_world *w, uint32_t entry);
    struct load_demand (*load_demand)(const struct muster_world *w);
    /* Whether the workload runs in a round that tests recovery. */
    bool (*runs_round)(struct muster_world *w);
};

#endif
