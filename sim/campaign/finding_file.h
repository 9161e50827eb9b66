/* SPDX-License-Identifier: Apache-2.0 */
/* What every search does with an input that has failed: describe, shrink, confirm, name and save
 * it. Nothing here may be called while jobs of this process run.
 *
 * finding_file.h, fuzz.h, nearby_search.h and nearby_stalls.h are one mechanism: a finding has a
 * search of its own. */
#ifndef MUSTER_SIM_CAMPAIGN_FINDING_FILE_H
#define MUSTER_SIM_CAMPAIGN_FINDING_FILE_H

#include "sim/runner/jobs.h"
#include "sim/runner/shrink_pool.h"
#include "sim/scenario/stored/stored_finding.h"

struct muster_finding_file {
    /* Set by the caller. */
    const struct muster_registry *registry;
    const char *program; /* the name by which muster was called */
    muster_message_sink say;
    struct muster_memory *memory;         /* for all texts */
    const struct muster_scenario *origin; /* that the search was given; may be null */
    const char *path;                     /* null: the caller prints `stored` */
    bool is_copy;                         /* see struct muster_finding_draft */
    uint64_t runs_needed;                 /* to find it; 0: unknown */
    const struct muster_doc *variables;   /* see struct muster_finding */
    /* Receives a copy that is shrunk and confirmed, before its rate is measured. May be null. */
    void (*on_shrunk)(const void *cookie, struct muster_finding_file *shrunk);
    const void *cookie;
    const struct muster_finding_file *early; /* private: that copy, or null */
    /* Set by the caller, and updated. */
    const char *text; /* the scenario that fails; it needs no other file */
    struct muster_run_result failure; /* with its seed */
    /* Results. */
    struct muster_shrink_result shrunk; /* valid after shrinking, even if that fails */
    struct muster_run_result rerun;     /* of the last confirmation */
    const char *stored; /* the text of the file */
};

/* Set f->text to an input with a heading and the key `finding`. command: such as "fuzz". name, own:
 * those of the scenario to which the search added faults, and its timeline, which may be null. */
void muster_finding_describe(struct muster_finding_file *f, const char *command,
                             const struct muster_doc *input, const char *name,
                             const struct muster_doc *own);

/* Whether `muster run` of the file that f->text will become fails in the same property. This is its
 * last run, which leaves its trace in the cache and its message in *f. A cached repeat from
 * scratch counts as such. Also true after an interrupt, or if the run is too slow to repeat. */
bool muster_finding_confirm(struct muster_finding_file *f);
/* Turn a failure that did not repeat into one of determinism. */
void muster_finding_reject(struct muster_finding_file *f);

enum muster_shrinking { MUSTER_SHRUNK, MUSTER_SHRINKING_FAILED, MUSTER_SHRUNK_DOES_NOT_REPEAT };
/* Shrink f->text, and confirm the result, which only then replaces it. pool: closed, with its jobs
 * and budget set. from: names the input in the heading. duplicates: see muster_shrink_request. */
enum muster_shrinking muster_finding_shrink(struct muster_finding_file *f,
                                            struct muster_shrink_pool *pool, const char *from,
                                            const char *const *duplicates);

/* The n-th of STEM.yaml, STEM-2.yaml, …, from 1. */
const char *muster_finding_nth_path(const char *stem, uint32_t n, struct muster_memory *m);
/* Claim the first of those that is free (muster_atomic_claim). The caller writes or releases it. */
const char *muster_finding_unused_path(const char *stem, struct muster_memory *m);
/* The path of the trace beside a finding. */
const char *muster_finding_trace_path(const char *path, struct muster_memory *m);

/* Set f->stored, and write it. Returns 0, or MUSTER_EXIT_IO after a message. */
int muster_finding_save(struct muster_finding_file *f);
/* Load f->stored as `muster run` will. The caller frees the result, which may be null. */
struct muster_scenario *muster_finding_load(const struct muster_finding_file *f);

#endif
