/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the rules of a config that take effect in a run. It reads only records, so it also works
 * for real daemons. If those leave a doubt about which rule has acted, none counts. */
#ifndef MUSTER_SIM_MUSTERD_COVERAGE_RULE_WATCH_H
#define MUSTER_SIM_MUSTERD_COVERAGE_RULE_WATCH_H

#include "sim/musterd/coverage/config_rules.h"
#include "sim/world.h"

/* The observer of one run. Set the first three fields, and zero the rest. */
struct muster_rule_watch {
    const struct muster_config_rules *rules;
    /* Is called whenever a rule takes effect, with its index and the record that shows it. */
    void (*took_effect)(void *cookie, uint32_t rule, const struct muster_record *r);
    void *cookie;

    struct muster_memory memory; /* the caller frees it after the run */
    struct watched_member *member[MUSTER_PROCESSES_MAX];
};

void muster_rule_watch_record(struct muster_rule_watch *x, const struct muster_record *r);

#endif
