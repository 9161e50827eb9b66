/* SPDX-License-Identifier: Apache-2.0 */
/* Tells scenarios from other files, by their names and by what they say. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_SCENARIO_FILE_H
#define MUSTER_TOOLS_MUSTER_CLI_SCENARIO_FILE_H

#include <stddef.h>

/* Whether a name has an ending, in small letters or capitals. */
bool muster_ends_with(const char *text, const char *end);
/* Whether a file may be a scenario by its name: one that others include is not. */
bool muster_may_be_scenario(const char *path);
/* Whether a file in a folder is to be read: a scenario, or one that is meant to be one, so that its
 * errors are shown. configs: also the config of a member or of the daemon.
 *
 * Every scenario has `version` and `duration`. A *.yaml with one of them or `include` is read. A
 * *.yml or *.json often belongs to another program, so it must also show more of a scenario. */
bool muster_is_scenario_file(const char *path, bool configs);
/* Whether a text of any name is meant as a scenario, and not as a trace. */
bool muster_is_scenario_text(const char *text, size_t size);

#endif
