/* SPDX-License-Identifier: Apache-2.0 */
/* How the runner reports to its caller: outcome codes and messages. */
#ifndef MUSTER_SIM_OS_OUTCOME_H
#define MUSTER_SIM_OS_OUTCOME_H

#include "sim/cause.h"

/* How a run ended. The values are exit codes of the program. */
enum muster_report_code {
    MUSTER_REPORT_PASSED = 0,
    MUSTER_REPORT_VIOLATED = 1, /* a safety property was violated */
    MUSTER_REPORT_UNMET = 2,    /* an expectation or a liveness property was not met */
    MUSTER_REPORT_DIVERGED = 3, /* two runs or a replay differ */
    MUSTER_REPORT_INVALID = 65, /* the scenario's file is invalid … */
    MUSTER_REPORT_INTERNAL = 70,
    MUSTER_REPORT_IO = 74, /* … or cannot be read */
};

/* Exit codes besides those of a run. */
#define MUSTER_EXIT_USAGE       64
#define MUSTER_EXIT_INVALID     65
#define MUSTER_EXIT_INTERNAL    70
#define MUSTER_EXIT_IO          74
#define MUSTER_EXIT_INTERRUPTED 130

/* The more serious of two exit codes, in the order 70, 74, 65, 64, 3, 1, 2, 0. */
int muster_more_severe(int a, int b);

/* Receives an error or a warning: one line, without its newline. */
typedef void (*muster_message_sink)(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
