/* SPDX-License-Identifier: Apache-2.0 */
/* From the recordings of an incident to a scenario that reproduces it
 * (docs/musterd/simulated-members.md).
 *
 *   read_recording.c, align_clocks.c   the evidence: what each member saw, on one time axis
 *   find_*.c                           the findings: faults with their reasons, and the elections
 *   draft.c, cluster_section.c         the findings as a scenario
 *   recovery_goal.c                    the actions and commands that it must repeat
 *   reproduce.c, trial.c               the seed with which it does, and elects the same leaders
 *   incident.c                         the file, with a report on how well it fits
 *   needed_faults.c                    the fewest entries with which it still does */
#ifndef MUSTER_TOOLS_INCIDENT_INCIDENT_H
#define MUSTER_TOOLS_INCIDENT_INCIDENT_H

#include "sim/shrink/search.h"
#include "sim/trace/trace.h"

/* The recordings of one cluster. */
struct muster_incident;

/* Never null: the program ends when memory is short. The registry outlives the incident. */
struct muster_incident *muster_incident_new(const struct muster_registry *registry);
void muster_incident_free(struct muster_incident *x);

/* Add a recording, or the trace of a simulated run of muster's own process; in any order. The trace
 * is not kept. False after an error, which is in *d. */
bool muster_incident_add(struct muster_incident *x, const struct muster_trace *t,
                         struct muster_diagnostics *d);

/* One end of the part of the recordings that is wanted. */
struct muster_incident_limit {
    enum {
        MUSTER_INCIDENT_NO_LIMIT,
        MUSTER_INCIDENT_AT,         /* ns since 1970, UTC */
        MUSTER_INCIDENT_BEFORE_END, /* ns before the recordings end */
    } kind;
    uint64_t value;
};

/* A daemon's config file, which the scenario includes in place of the recorded settings. */
struct muster_incident_config {
    const char *path;        /* absolute; null: there is none */
    const char *in_scenario; /* the same file, as the scenario names it */
};

/* Its texts live as long as the incident. */
struct muster_incident_result {
    const char *text;    /* the scenario; null: there is none … */
    const char *summary; /* … and this says why; else lines that say what it reproduces */
    bool is_reproduced;  /* the same leaders in the same order, and the same recovery */
};

/* Make the scenario, once, after all recordings were added. The same recordings give the same
 * text. Runs the simulator some hundred times, in child processes. */
struct muster_incident_result muster_incident_write(struct muster_incident *x,
                                                    struct muster_incident_limit since,
                                                    struct muster_incident_limit until,
                                                    struct muster_incident_config config);

/* Shrink a scenario that expects `leaders` and passes with request->seed: find the fewest entries
 * with which all its expectations still hold and the elections keep their times, with this seed
 * or another. Their comments stay.
 * request->ops is not used. deadline: by muster_runner_now(); then the best so far is the result.
 * Sets text, size, seed and stats of *ret, which lives in *memory.
 * Errors: MUSTER_E_NOTFOUND if it is no such scenario. */
int muster_incident_shrink(const struct muster_shrink_request *request, muster_time deadline,
                           struct muster_memory *memory, struct muster_shrink_result *ret);

#endif
