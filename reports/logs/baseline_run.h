/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a seed without its faults, to learn what its programs normally print. */
#ifndef MUSTER_REPORTS_LOGS_BASELINE_RUN_H
#define MUSTER_REPORTS_LOGS_BASELINE_RUN_H

#include "reports/logs/wording.h"

/* t: the verified trace of the run with faults. Returns null if that had no faults or no programs
 * in virtual time, or if the fault-free run did not complete. The caller frees the result. */
struct muster_wordings *muster_baseline_run(const struct muster_scenario *s,
                                            const struct muster_trace *t);

#endif
