/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a program on PATH, such as docker, and collects its output. */
#ifndef MUSTER_SIM_OS_EXTERNAL_TOOL_H
#define MUSTER_SIM_OS_EXTERNAL_TOOL_H

#include "config/yaml/memory_format.h"

#include <stdio.h>

struct muster_tool_result {
    bool is_installed, has_succeeded;
    const char *output, *errors; /* never null; without final white space */
};

/* Run a null-terminated command without a shell or input, and wait. The strings live in *m. */
struct muster_tool_result muster_tool_run(const char *const *words, struct muster_memory *m);
/* The rest of a stream, without a byte-order mark and with "\n" line ends; closes it. Null, with
 * errno, if `in` is null, on errors, beyond 16 MiB (EFBIG), and for UTF-16 or UTF-32 (EILSEQ). */
char *muster_tool_read(FILE *in, struct muster_memory *m);

#endif
