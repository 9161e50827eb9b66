/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks which of `leads`, `acts` and `events` have matched, for each config and group. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_MATCHES_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_COMMAND_MATCHES_H

#include "sim/hosts/command/command_process.h"

/* Ends the text of each goal, which reads as the warning that it causes if no run reaches it. */
#define SERVICE_UNMATCHED " never matched, so it checks nothing"

/* Empty when zeroed. */
struct service_matches {
    struct config_matches {
        bool has_started, has_led;
        uint8_t notes[MUSTER_SERVICE_NOTES_MAX / 8]; /* a bit each, from MUSTER_NOTE_CUSTOM on */
    } of[MUSTER_SERVICE_CONFIGS_MAX]; /* as in muster_service_config_at */
};

/* A node has started (MUSTER_IN_START), or has a record of another kind. */
void service_matches_see(struct service_matches *m, const struct muster_world *w, uint32_t node,
                         uint16_t kind);
/* At the end, make a goal of each pattern that was in use. A run that a failure has cut short
 * only reports those that matched, and one whose match it was waiting for. */
void service_matches_declare(const struct service_matches *m, struct muster_world *w);
/* Where the pattern of such a goal is written. For any other goal, the start of the scenario. */
struct muster_mark service_matches_locate(const struct muster_scenario *s, const char *goal);

/* The goal of a scenario whose `write` and `read` run on idle nodes. */

#endif
