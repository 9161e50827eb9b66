/* SPDX-License-Identifier: Apache-2.0 */
/* A config in several files, and what is asked of a file before it is read: its kind, the
 * environment. */
#ifndef MUSTER_CONFIG_NODE_INCLUDE_H
#define MUSTER_CONFIG_NODE_INCLUDE_H

#include "config/document.h"
#include "config/yaml/memory.h"

/* Where files and variables come from, and what becomes of them. */
struct muster_reading {
    struct muster_sources *sources;
    const struct muster_doc *env; /* of ${…}; may be null */
    struct muster_memory *memory; /* takes the documents */
    struct muster_diagnostics *d;
    /* Only scenarios set these. */
    const char *const *appended; /* lists of the outermost mapping (muster_doc_merge) */
    const char *suffix;          /* of fragments; any other included file is a scenario */
    const char *what;            /* a file has to be: "a mapping that …" */
    bool raw;                    /* variables stay as they stand */
    bool varies;                 /* comes back: a file may have variables */
    uint32_t files;              /* read so far */
    /* Sees each file before its `include` is read, and may replace *root. If it returns true, it
     * has read that itself, and *root is the result, or null after an error. May be null. */
    bool (*takes_over)(struct muster_reading *r, const struct muster_doc **root);
    bool drops_daemon_keys; /* set by muster_config_include */
};

/* A file as a mapping, with the files beneath it that its `include` names: a path or a list of
 * them, relative to the file in which they are named. Of what two say, mapping by mapping, the
 * later file holds, and the including one above all. Included files may include others, to 8 levels
 * and 64 files. On errors, after complaints, what was read, or null. */
const struct muster_doc *muster_read_file(struct muster_reading *r, const char *path);

/* The same of a mapping that was read already; without its `include`. */
const struct muster_doc *muster_daemon_config_include(const struct muster_doc *config,
                                                      const struct muster_reading *r);
/* The same for a member's config, which may include a daemon's file. The keys of included files
 * that only a daemon has (daemon_fields.h) are left out, and their variables need not be set. */
const struct muster_doc *muster_config_include(const struct muster_doc *config,
                                               const struct muster_reading *r);

/* What `over` says wins; what only `base` says is added, mapping by mapping. Of the lists of the
 * outermost mapping that `appended` names (ends with null; may be null), `over`'s follows upon
 * `base`'s. */
const struct muster_doc *muster_doc_merge(const struct muster_doc *base,
                                          const struct muster_doc *over,
                                          const char *const *appended, struct muster_memory *m,
                                          struct muster_diagnostics *d);

/* The environment of this process as a mapping of scalars. */
const struct muster_doc *muster_environment(struct muster_memory *m);

enum muster_file_kind {
    MUSTER_FILE_SCENARIO,
    MUSTER_FILE_CONFIG, /* of a member: ours, or AstraGuard's */
    MUSTER_FILE_DAEMON, /* musterd's, with a node's config in the same mapping */
};

/* By its top-level keys, misspelt ones last; a file of which nothing is known is taken for a
 * scenario. */
enum muster_file_kind muster_file_kind(const struct muster_doc *root);

#endif
