/* SPDX-License-Identifier: Apache-2.0 */
/* Python prints an exception group as a tree, with a margin. This turns it into plain tracebacks:
 * that of the group, which lacks its exception, and then one for each member. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_PYTHON_GROUP_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_PYTHON_GROUP_H

#define PYTHON_TRACEBACK "Traceback (most recent call last):"

/* Take each line of an output, without color codes. *in_group is false before the first one.
 * Returns the end of the line or a constant; either may be empty. Other lines stay as they are. */
const char *python_group_flatten(bool *in_group, const char *line);

#endif
