/* SPDX-License-Identifier: Apache-2.0 */
/* What `muster new --daemon` needs to know of a daemon's config file. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_DEPLOYED_CONFIG_H
#define MUSTER_TOOLS_MUSTER_NEW_DEPLOYED_CONFIG_H

#include "config/document.h"
#include "config/yaml/memory.h"

struct deployed_config {
    const struct muster_doc *members;   /* a list of names */
    const struct muster_doc *overrides; /* the value of a group's `daemon` */
    /* For its variables that have no default, as a scenario spells them: a harmless value of the
     * shell, a reference to one of `placeholders`, or "" if the variable is unset. */
    const struct muster_doc *env;
    const struct muster_doc *placeholders; /* by name, for the scenario's own `env` */
    bool has_program;       /* `while_leading` */
    muster_dur lease;       /* `lease_ttl` */
    muster_dur policy_time; /* the sum of the times in its policy's settings */
};

/* Read the file with its includes. All results live in *m. False after errors on standard error. */
bool deployed_config_read(struct deployed_config *ret, const char *path, struct muster_memory *m);

#endif
