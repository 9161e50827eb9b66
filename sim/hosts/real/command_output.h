/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a program's lines into events, by the patterns of its config. */
#ifndef MUSTER_SIM_HOSTS_REAL_COMMAND_OUTPUT_H
#define MUSTER_SIM_HOSTS_REAL_COMMAND_OUTPUT_H

#include "sim/hosts/real/command_process.h"

/* Closed when zeroed. */
struct service_matcher {
    struct muster_memory memory;
    struct service_pattern *pattern;
    uint32_t count;
    uint32_t term; /* the capture group of `leads.output` that holds it; 0: none */
};

/* Compile the patterns, in place of any earlier ones. `process` is the scenario's. */
void service_matcher_open(struct service_matcher *m, const struct muster_service_config *config,
                          const struct muster_process *process);
void service_matcher_close(struct service_matcher *m);
/* Call `found` with a note for each pattern that a line matches; `until` overrides `leads`. The
 * record has no process yet, and is valid during the call. */
void service_matcher_read(const struct service_matcher *m, const char *line,
                          void (*found)(void *cookie, const struct muster_record *r), void *cookie);

/* A leader_elected or leader_lost note. */
struct muster_record service_leader_record(bool leads, uint64_t term);

#endif
