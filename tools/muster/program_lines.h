/* SPDX-License-Identifier: Apache-2.0 */
/* Shows the last output of real programs below a failure summary. */
#ifndef MUSTER_TOOLS_MUSTER_PROGRAM_LINES_H
#define MUSTER_TOOLS_MUSTER_PROGRAM_LINES_H

#include "sim/trace/trace.h"

/* Lines are never cut short. Prints nothing unless the trace is of `process: command`. */
void muster_program_lines_print(FILE *out, const struct muster_trace *t);

#endif
