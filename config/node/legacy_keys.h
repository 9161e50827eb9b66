/* SPDX-License-Identifier: Apache-2.0 */
/* The keys `redis`, `services` and `logging` of the AstraGuard package's files. */
#ifndef MUSTER_CONFIG_NODE_LEGACY_KEYS_H
#define MUSTER_CONFIG_NODE_LEGACY_KEYS_H

#include "config/document.h"

/* Note for each of them in a config, and for each key within, what it is called here. */
void muster_legacy_keys_explain(const struct muster_doc *config, struct muster_diagnostics *d);

#endif
