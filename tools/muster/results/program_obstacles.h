/* SPDX-License-Identifier: Apache-2.0 */
/* Explains what in the simulated machine may have made a real program fail. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_PROGRAM_OBSTACLES_H
#define MUSTER_TOOLS_MUSTER_RESULTS_PROGRAM_OBSTACLES_H

#include "sim/trace/trace.h"

#include <stdio.h>

/* Both take a verified trace, and print nothing for a run that passed. The first lists the refused
 * calls and missing special files, if a program has failed to start. */
void muster_program_obstacles_print(FILE *out, const struct muster_trace *t);
/* A hint, if the output has a certificate error that `date`, the scenario's, may explain. */
void muster_certificate_hint_print(FILE *out, const struct muster_trace *t, uint64_t date);

#endif
