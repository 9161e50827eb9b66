/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps written scenarios and traces valid when the directory tree that holds them is moved. In
 * memory, a program's `directory` is absolute (`pin_paths` in sim/hosts.h); on disk it is relative.
 * All results live in *m. */
#ifndef MUSTER_SIM_SCENARIO_STORED_RELOCATE_H
#define MUSTER_SIM_SCENARIO_STORED_RELOCATE_H

#include "config/document.h"
#include "config/yaml/memory.h"

/* `target`, a real path, as seen from the directory of `file`, which need not exist yet. It stays
 * absolute if the two have only the root directory in common. */
const char *muster_path_from(const char *file, const char *target, struct muster_memory *m);

/* The text of a generated scenario as it is to be stored in `file`. Any other text is unchanged. */
const char *muster_relocate_scenario(const char *text, const char *file, struct muster_memory *m);

/* The name under which a source may be shown: a secret `--with KEY=VALUE` lacks its value. */
const char *muster_source_shown_name(const struct muster_source *s, struct muster_memory *m);
/* Copy a source for a trace. A secret one becomes its name and checksum. */
void muster_source_record(struct muster_sources *to, const struct muster_source *s);
/* Copy sources for a trace at the path `trace`, and add where their files are, as seen from it.
 * The text of secret ones is left out. */
void muster_locations_record(struct muster_sources *to, const struct muster_sources *from,
                             const char *trace);
/* Copy the sources of that trace for loading, and drop locations that no longer exist. Secret ones
 * are read from their files. False after an error in *d. */
bool muster_locations_restore(struct muster_sources *to, const struct muster_sources *from,
                              const char *trace, struct muster_diagnostics *d);
/* Whether a source only says where the file of another one is. */
bool muster_source_is_location(const struct muster_source *source);
/* The path of a source's file; empty for the command line. It lives as long as the sources. */
const char *muster_source_file(const struct muster_source *source);

#endif
