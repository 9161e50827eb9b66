/* SPDX-License-Identifier: Apache-2.0 */
/* `muster run` for scenarios over real processes. Such a run cannot be repeated, so each writes its
 * trace at once, and the reports are made of that. */
#ifndef MUSTER_TOOLS_RUN_REAL_H
#define MUSTER_TOOLS_RUN_REAL_H

#include "reports/story/story_lines.h"
#include "sim/hosts.h"
#include "sim/hosts/real/real.h"
#include "sim/runner/run_scenario.h"
#include "tools/muster/run/run_options.h"

/* Only the program `muster` has a runner, and says so before it reads its command line. */
void muster_real_runs_use(const struct muster_real_runner *runner);

/* True, after a message, if the scenario's host cannot do what a command needs. */
bool muster_host_lacks(const struct muster_scenario *s, enum muster_host_capability needed);

/* Whether a scenario has the real processes that a clock (time_option.h; may be null) asks for.
 * False after a message. As in `muster run`, it is a usage error if no scenario has them. */
bool muster_clock_applies(const struct muster_scenario *s, const char *clock);

/* The real runs of one command. None when zeroed. */
struct muster_real_runs {
    const struct muster_run_request *request;
    struct muster_real_folder folder; /* without a path: not open */
    uint32_t played, skipped;         /* scenarios */
    struct muster_memory memory;
    muster_record_sink watch; /* sees every record; may be null */
    void *watch_cookie;
};

/* Decide whether real processes play a scenario that has loaded, and set real_traces, not_played or
 * problem in its report. */
void muster_real_runs_add(struct muster_real_runs *x, const struct muster_run_request *request,
                          const struct muster_suite_entry *e, struct muster_report_scenario *s);
/* The number of workers, if the command line names none: real processes mostly wait. */
uint32_t muster_real_runs_jobs(const struct muster_real_runs *x);
/* In a worker: run a seed. Overwrites *result except `scenario`. */
void muster_real_runs_play(const struct muster_real_runs *x, const struct muster_scenario *scenario,
                           const struct muster_report_scenario *s, uint64_t seed,
                           struct muster_check_tally *tally, struct muster_run_result *result);
/* Wait until all is cleared up. Returns 0, or an exit code after a message if every scenario of the
 * suite was skipped. */
int muster_real_runs_close(struct muster_real_runs *x, uint32_t scenarios);

/* The trace of a run that has ended; null if it has left none. */
struct muster_trace *muster_real_trace(const struct muster_report_scenario *s, uint64_t seed);
/* Its story, with the last lines that the members have printed. From the heap, or null. */
char *muster_real_story(const struct muster_report_scenario *s, uint64_t seed,
                        const struct muster_story_look *look);

#endif
