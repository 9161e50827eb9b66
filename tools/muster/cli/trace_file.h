/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the traces that a command line names, to be read as streams (sim/trace/trace.h). */
#ifndef MUSTER_TOOLS_MUSTER_CLI_TRACE_FILE_H
#define MUSTER_TOOLS_MUSTER_CLI_TRACE_FILE_H

#include "sim/trace/trace.h"

#include <stdio.h>

/* Open a trace and read its header; the path may be "-". The reader needs a file in UTF-8 in which
 * it can go back, so standard input, and a file in another encoding, are copied to a temporary file
 * first. Secrets are masked (sim/trace/masked_trace.h). Null after an error, which is in *d. */
struct muster_trace *muster_trace_file_open(const char *path, struct muster_diagnostics *d);

/* The same with whatever secrets the file has, for an exact replay. */
struct muster_trace *muster_trace_file_unmasked(const char *path, struct muster_diagnostics *d);

/* Open a trace, and verify it. */
struct muster_trace *muster_trace_file_verified(const char *path, struct muster_diagnostics *d);

/* Add a warning to *d if a verified trace has no end line. */
void muster_trace_file_warn_of_cut(const struct muster_trace *t, struct muster_diagnostics *d);

/* The exit code for a trace that could not be opened or verified. */
int muster_trace_file_code(const struct muster_diagnostics *d);

#endif
