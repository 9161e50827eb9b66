/* SPDX-License-Identifier: Apache-2.0 */
/* Finds shell syntax in an argument list. `[true, '&&', check]` succeeds, and checks nothing. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_CONFIG_SHELL_OPERATOR_H
#define MUSTER_SIM_HOSTS_COMMAND_CONFIG_SHELL_OPERATOR_H

#include "config/document.h"

/* Add a note about the first argument that looks like an operator. list: a program and its
 * arguments, all scalars; not empty. */
void shell_operator_note(const struct muster_doc *list, struct muster_diagnostics *d);

#endif
