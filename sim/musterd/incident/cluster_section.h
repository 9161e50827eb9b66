/* SPDX-License-Identifier: Apache-2.0 */
/* The section `cluster` of an incident's scenario. A recording has every key of the config; the
 * section has only those that differ from what muster would derive. So it is short, and with
 * another `lease_ttl` the other times follow as they would in the daemon's file. */
#ifndef MUSTER_TOOLS_INCIDENT_CLUSTER_SECTION_H
#define MUSTER_TOOLS_INCIDENT_CLUSTER_SECTION_H

#include "sim/musterd/incident/findings.h"

/* The section as YAML, with its key. It lives as long as the evidence. */
const char *cluster_section_write(struct findings *f, const struct muster_registry *registry);

#endif
