/* SPDX-License-Identifier: Apache-2.0 */
/* The values that `trace_payloads: 0` keeps out of artifacts: the scenario's variables, the `env`
 * values and templates of its programs, and `cluster.secrets`. A generated scenario has a
 * placeholder for each, such as <<secret cluster.config.env.TOKEN>>, which names a value in its
 * origin (origin.h). Documents have their templates embedded. All results live in *m. */
#ifndef MUSTER_SIM_SCENARIO_SECRET_VALUES_H
#define MUSTER_SIM_SCENARIO_SECRET_VALUES_H

#include "config/yaml/memory.h"
#include "sim/scenario.h"

/* Whether a document, which may be null, runs programs with `trace_payloads: 0`. */
bool secrets_are_hidden(const struct muster_doc *root);

/* A document whose `cluster.secrets` also lists the values of its variables. Searches drop `env`
 * and `parameters` once they are substituted, but keep the cluster. */
const struct muster_doc *secrets_list_variables(const struct muster_doc *root,
                                                struct muster_memory *m);
/* What the runs of a scenario with this document must mask; null: nothing. */
const struct muster_redaction *secrets_load(const struct muster_scenario *s,
                                            const struct muster_doc *root, struct muster_memory *m,
                                            struct muster_diagnostics *d);

/* A copy with placeholders. `origin` may be null. */
const struct muster_doc *secrets_hide(const struct muster_doc *root,
                                      const struct muster_doc *origin, struct muster_memory *m);
/* A copy without those placeholders that `origin` has a value for. */
const struct muster_doc *secrets_restore(const struct muster_doc *root,
                                         const struct muster_doc *origin, struct muster_memory *m);
/* Report each placeholder as an error. */
void secrets_require(const struct muster_doc *node, struct muster_diagnostics *d);

#endif
