/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the scenarios and findings of earlier releases into today's explicit keys. The loader does
 * this to every scenario, wherever its text comes from, so no other code asks for a version or for
 * a finding's format. config/node/old_keys.h has the keys of musterd's config.
 *
 * Each result is its argument or a copy in *m. Nodes keep their positions, and an added key has
 * that of `version`. What is malformed stays as it is, for the loader to report. */
#ifndef MUSTER_SIM_SCENARIO_STORED_MIGRATION_H
#define MUSTER_SIM_SCENARIO_STORED_MIGRATION_H

#include "config/document.h"
#include "config/yaml/memory.h"

#define MUSTER_SCENARIO_VERSION 2 /* of every file that muster writes */

/* What a finding up to 0.10.0 quotes instead of the members of a Python exception group. */
#define MUSTER_OLD_GROUP_QUOTE "+------------------------------------"

/* Rename the old keys of one file, before it is merged with files that may use the current ones. */
const struct muster_doc *muster_migrate_file(const struct muster_doc *root, struct muster_memory *m,
                                             struct muster_diagnostics *d);

/* State the defaults of version 1 in a scenario, after its includes and options have been merged.
 * In a finding of an earlier release, also state the variables that its programs had.
 * An unknown version is an error in *d. */
const struct muster_doc *muster_migrate_scenario(const struct muster_doc *root,
                                                 struct muster_memory *m,
                                                 struct muster_diagnostics *d);

/* Replace `fuzz.faults` and the waivers of 0.10.0. Call it when no later change can override the
 * former, or remove the group or command that one of the latter names. */
const struct muster_doc *muster_migrate_last(const struct muster_doc *root,
                                             struct muster_memory *m);
/* Its part in old_waivers.c, which turns keys such as `may_stay` into entries of `allow`. */
const struct muster_doc *muster_migrate_waivers(const struct muster_doc *root,
                                                struct muster_memory *m);

/* Up to 0.10.0, naming some rules of a history under `always` turned the others off. Say so in
 * `allow`, unless the scenario has that key. found: a rule that stays on; may be null. */
const struct muster_doc *muster_migrate_rules(const struct muster_doc *root, const char *found,
                                              struct muster_memory *m);

/* The scenario `base` as a finding or a copy, `root`, sees it. A file of today's version has been
 * written against the migrated scenario. Any other is combined with the scenario as it is, and the
 * result is migrated. Either argument may be null. */
const struct muster_doc *muster_migrate_base(const struct muster_doc *base,
                                             const struct muster_doc *root,
                                             struct muster_memory *m);

/* Migrate musterd's configs in a scenario, after their includes have been merged, so that no file
 * written from it has old keys or a Redis login. It is silent, because loading a config has
 * reported them. */
const struct muster_doc *muster_migrate_configs(const struct muster_doc *root,
                                                struct muster_memory *m);

struct muster_scenario;
/* Up to 0.10.0, the wait for recovery was two minutes, unless `duration` or `workload.within` was
 * long. Returns that wait if it is longer than today's default, or if *s is a finding of that time
 * which it has ended. Otherwise 0. *s has its workload. */
muster_dur muster_old_recovery_time(const struct muster_scenario *s);

/* As muster_scenario_resolve, but without the migration, so that a stored hash of the result stays
 * valid. Null if the scenario does not load. */
const struct muster_doc *muster_scenario_as_written(const char *path,
                                                    struct muster_sources *sources,
                                                    struct muster_memory *memory);

/* The release that wrote a finding, such as "0.6.0", if it scheduled programs differently than this
 * one does, or had other rules for musterd's core. Otherwise null. */
const char *muster_finding_older_release(const struct muster_doc *root);

#endif
