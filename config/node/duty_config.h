/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of the leader's duty (muster_duty_fields) in a member's config. The core needs to know
 * only whether there is a program; musterd reads the commands themselves from the same keys. */
#ifndef MUSTER_CONFIG_NODE_DUTY_CONFIG_H
#define MUSTER_CONFIG_NODE_DUTY_CONFIG_H

#include "config/yaml/fields.h"
#include "core/config.h"

/* Read c->duty from the mapping of a member. Complains to d of what is wrong or has no effect. */
void muster_duty_config_load(struct muster_config *c, const struct muster_doc *mapping,
                             struct muster_diagnostics *d);

/* Append the keys, with a placeholder for each command; nothing if the member has no duty. */
void muster_duty_config_write(const struct muster_config *c, struct muster_text *t);

/* True if the mapping has a command under this key. Any other value is an error. */
bool muster_config_has_command(const struct muster_doc *mapping, const char *key,
                               struct muster_diagnostics *d);

#endif
