/* SPDX-License-Identifier: Apache-2.0 */
/* The examples at the end of each command's help. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_COMMAND_EXAMPLES_H
#define MUSTER_TOOLS_MUSTER_CLI_COMMAND_EXAMPLES_H

/* Print them on standard output as one paragraph; nothing for a command that has none. */
void muster_command_examples_print(const char *command);

#endif
