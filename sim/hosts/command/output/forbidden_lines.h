/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the patterns of `events` that `never` forbids. Such a pattern is not expected to match, so
 * nothing else shows that it is in the wrong group, or that the program logs to a file. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_FORBIDDEN_LINES_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_FORBIDDEN_LINES_H

#include "sim/hosts/command/command_process.h"

#include <stdio.h>

/* Watches the lines of one incarnation of a node. Closed when zeroed. */
struct forbidden_lines {
    struct muster_world *world;
    const struct muster_service_config *config;
    struct foreign_pattern *foreign; /* of other groups, for events that this config lacks */
    bool has_printed;
};

/* Compile the patterns into *memory, which must last until forbidden_lines_close. */
void forbidden_lines_open(struct forbidden_lines *f, struct muster_world *w,
                          const struct muster_service_config *config, struct muster_memory *memory);
void forbidden_lines_close(struct forbidden_lines *f);
/* Take a line without color codes, and note a foreign pattern that matches it. */
void forbidden_lines_read(struct forbidden_lines *f, const char *line);
/* If a config has a forbidden pattern, note that its group prints nothing. A line of that group in
 * any run refutes the note. */
void forbidden_lines_expect(struct muster_world *w, const struct muster_service_config *config);
/* Whether a config has a forbidden pattern. */
bool forbidden_lines_apply(const struct muster_scenario *s, const struct muster_service_config *c);
/* The name of a forbidden event of the config that a line in the rest of a file matches. Null if
 * there is none before the end, or before the first binary data. */
const char *forbidden_lines_find(const struct muster_scenario *s,
                                 const struct muster_service_config *c, FILE *in);

#endif
