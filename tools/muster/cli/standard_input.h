/* SPDX-License-Identifier: Apache-2.0 */
/* Standard input in place of a file, where a command line names "-". */
#ifndef MUSTER_TOOLS_MUSTER_CLI_STANDARD_INPUT_H
#define MUSTER_TOOLS_MUSTER_CLI_STANDARD_INPUT_H

#include "config/diagnostics.h"

/* True if a path means standard input. A file of that name is written as ./-. */
bool muster_input_is(const char *path);

/* Before a file is loaded: if the path is "-", add what standard input has to *s, under that name.
 * It is read once; several commands may look at it. After an error, the file "-" is missing. */
void muster_input_add(struct muster_sources *s, const char *path);

/* The first bytes of standard input, up to MUSTER_INPUT_BEGINNING, as they are; `stdin` has the
 * rest. Valid until muster_input_add. */
#define MUSTER_INPUT_BEGINNING ((size_t)256 << 10)
struct muster_bytes muster_input_beginning(void);

/* True if standard input has a trace, not a scenario. */
bool muster_input_has_trace(void);

#endif
