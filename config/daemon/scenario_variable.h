/* SPDX-License-Identifier: Apache-2.0 */
/* The environment variables by which a member knows that a scenario runs it. */
#ifndef MUSTER_CONFIG_DAEMON_SCENARIO_VARIABLE_H
#define MUSTER_CONFIG_DAEMON_SCENARIO_VARIABLE_H

/* A scenario sets this for its `daemon`. A missing `authority` or `runs_on` is then a warning,
 * because stored scenarios and findings lack them. */
#define MUSTER_SCENARIO_VARIABLE "MUSTER_IN_SCENARIO"

/* A scenario sets this instead for an embedded member: the path of the config that replaces the
 * application's. */
#define MUSTER_SCENARIO_CONFIG_VARIABLE "MUSTER_SCENARIO_CONFIG"

#endif
