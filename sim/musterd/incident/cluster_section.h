/* SPDX-License-Identifier: Apache-2.0 */
/* The section `cluster` of an incident's scenario. A recording has every key of the config; the
 * section has only those that differ from what muster would derive. So it is short, and with
 * another `lease_ttl` the other times follow as they would in the daemon's file. */
#ifndef MUSTER_TOOLS_INCIDENT_CLUSTER_SECTION_H
#define MUSTER_TOOLS_INCIDENT_CLUSTER_SECTION_H

#include "sim/musterd/incident/findings.h"

/* The section as YAML, with its key. The texts live as long as the evidence. */
struct cluster_section {
    const char *recorded; /* with the recorded settings */
    const char *in_file;  /* the same, or with the user's file in their place */
    const char *error;    /* why that file does not load; else null */
};

/* path, in_scenario: as in struct muster_incident_config; null: no file is included. */
struct cluster_section cluster_section_write(struct findings *f,
                                             const struct muster_registry *registry,
                                             const char *path, const char *in_scenario);

#endif
