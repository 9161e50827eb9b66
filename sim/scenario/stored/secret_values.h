/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the secrets of a scenario that runs programs or musterd: `cluster.secrets`, and the
 * credentials in its variables, commands, requests, templates and `params` (credentials.h). For
 * programs, also those in the project's .env files, and in muster's environment if they inherit it.
 * A generated scenario has a placeholder for each, such as <<secret cluster.config.env.TOKEN>>,
 * which names a value in its origin (origin.h). Documents have their templates and configs
 * embedded. All results live in *m. */
#ifndef MUSTER_SIM_SCENARIO_STORED_SECRET_VALUES_H
#define MUSTER_SIM_SCENARIO_STORED_SECRET_VALUES_H

#include "config/yaml/memory.h"
#include "sim/scenario.h"
#include "sim/secrets/redaction.h"

#define MUSTER_SECRET_PLACEHOLDER "<<secret " /* how one begins */

/* A document whose `cluster.secrets` also lists the variables that are named like credentials.
 * Searches drop `env` and `parameters` once they are substituted, but keep the cluster. */
const struct muster_doc *secrets_list_variables(const struct muster_doc *root,
                                                struct muster_memory *m);
/* Add the secrets of a document to *found, which lives in *m. */
void secrets_collect(struct muster_redaction *found, const struct muster_doc *root,
                     struct muster_memory *m);
/* What the runs of a scenario with this document must mask; null: nothing. */
const struct muster_redaction *secrets_load(const struct muster_doc *root, struct muster_memory *m,
                                            struct muster_diagnostics *d);
/* Set `is_secret` in the sources that have a secret, even an overridden one, and mask the messages.
 * Refuses a secret on the command line. secrets: from secrets_load. It and root may be null. */
void secrets_protect_sources(const struct muster_doc *root, const struct muster_redaction *secrets,
                             struct muster_sources *sources, struct muster_diagnostics *d);

/* A copy of `part` with placeholders, or `part` itself if it has no secret. part: `root`, or some
 * of its keys. origin: may be null. from: the scenario that a search was given, whose `--with` may
 * have secrets that the origin lacks; may be null. */
const struct muster_doc *secrets_hide(const struct muster_doc *part, const struct muster_doc *root,
                                      const struct muster_doc *origin,
                                      const struct muster_scenario *from, struct muster_memory *m);
/* A copy without those placeholders that `origin` has a value for. */
const struct muster_doc *secrets_restore(const struct muster_doc *root,
                                         const struct muster_doc *origin, struct muster_memory *m);
/* Whether a document has a placeholder. */
bool secrets_are_missing(const struct muster_doc *node);
/* False, with one error, if a document has placeholders. lost_origin: the path of its origin if
 * that does not load; otherwise null. */
bool secrets_require(const struct muster_doc *node, const char *lost_origin,
                     struct muster_diagnostics *d);

#endif
