/* SPDX-License-Identifier: Apache-2.0 */
/* `decrypt`, the nodes whose TLS connections are read and may get a proxy's errors. */
#ifndef MUSTER_SIM_SCENARIO_DECRYPTED_NODES_H
#define MUSTER_SIM_SCENARIO_DECRYPTED_NODES_H

#include "sim/scenario.h"

/* Give a document without that key its default: the servers of `fuzz.proxied` and of `answer`. So
 * the scenarios that are derived from it agree on them, whatever their timelines and bounds. */
const struct muster_doc *muster_decrypt_pin(const struct muster_doc *root, struct muster_memory *m);
/* Reports each word of the key that is not `all`, a node or a group in *d, which may be null. */
struct muster_member_set muster_decrypted_nodes(const struct muster_scenario *s,
                                                struct muster_diagnostics *d);

#endif
