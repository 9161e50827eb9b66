/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the key `labels` (core/recovery/labels.h). Errors and warnings go to *d. */
#ifndef MUSTER_CONFIG_NODE_LABEL_CONFIG_H
#define MUSTER_CONFIG_NODE_LABEL_CONFIG_H

#include "config/document.h"
#include "core/recovery/labels.h"

/* Call it after c->policy is loaded. c->labels then points to *labels, or is null. mapping: the
 * whole config. */
void muster_labels_load(struct muster_config *c, struct muster_labels *labels,
                        const struct muster_doc *mapping, struct muster_diagnostics *d);
/* Refuse labels of members that are not among these. */
void muster_labels_check_members(const struct muster_config *c, const char *const *names,
                                 uint32_t count, const struct muster_doc *mapping,
                                 struct muster_diagnostics *d);
/* The first label that the policy reads and the member with this config lacks; else null. A witness
 * needs none. */
const char *muster_missing_label(const struct muster_config *c, const char *member);

#endif
