/* SPDX-License-Identifier: Apache-2.0 */
/* The keys that follow Compose's life cycle of a service: `restart`, `post_start` and `after`. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_LIFECYCLE_H
#define MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_LIFECYCLE_H

#include "sim/hosts/command/command_process.h"

extern const struct muster_field muster_service_hook_fields[], muster_service_after_fields[];

/* Read `restart`, and check c->post_start. c->keys and the plain fields must be set. */
void muster_service_lifecycle_load(struct muster_service_config *c, struct muster_diagnostics *d);
/* The GROUP of an item {started: GROUP} of `after`; any other item itself. */
const struct muster_doc *muster_service_awaited(const struct muster_doc *item);

#endif
