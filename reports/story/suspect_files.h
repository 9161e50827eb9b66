/* SPDX-License-Identifier: Apache-2.0 */
/* The files that power failures have damaged before a run failed, and which of them are to blame.
 * A trace only suggests that. A command confirms it by experiments (reports/story/blame.h). */
#ifndef MUSTER_REPORTS_STORY_SUSPECT_FILES_H
#define MUSTER_REPORTS_STORY_SUSPECT_FILES_H

#include "config/yaml/memory.h"
#include "sim/trace/trace.h"

#define MUSTER_BLAMED_MAX 8

struct muster_damaged_file {
    uint32_t node;
    const char *name; /* as `text` quotes it; of a rename, the new name */
    const char *text; /* what has happened to it */
    /* The latest such texts about a missing sync of the file, and of its directory; or null. */
    const char *of_content, *of_name;
    bool was_renamed;
    muster_time damaged;
    uint64_t opened;    /* higher if its node has read it more recently; 0: not since then */
    int rank;           /* the higher, the likelier it is the cause */
};

struct muster_damaged_files {
    struct muster_damaged_file *at; /* the likeliest first */
    uint32_t count;
};

/* t: the verified trace of a failure, here and below. Results live in *m. Each file comes
 * with its latest damage up to `until`, which may be MUSTER_NEVER. */
struct muster_damaged_files muster_damaged_files_of(const struct muster_trace *t, muster_time until,
                                                    struct muster_memory *m);
/* The entry of the same node and name as *f, or null. */
struct muster_damaged_file *muster_damaged_files_find(struct muster_damaged_files all,
                                                      const struct muster_damaged_file *f);
/* How many other files in the directory of *f the same crash has damaged in the same way. A trace
 * omits some if there are over a thousand. */
uint32_t muster_damaged_files_alike(const struct muster_trace *t,
                                    const struct muster_damaged_file *f, struct muster_memory *m);
/* What to print for a `text`, or for the data of a `disk.damaged` event. */
const char *muster_damage_words(struct muster_bytes data, struct muster_memory *m);

enum { MUSTER_SYNC_OF_FILE = 1, MUSTER_SYNC_OF_DIRECTORY = 2 };

/* What the experiments have shown. */
struct muster_blame {
    enum muster_blame_state {
        MUSTER_BLAME_UNFINISHED,   /* they have run out of time, or not begun */
        MUSTER_BLAME_INCONCLUSIVE, /* no few files must survive for the run to pass */
        MUSTER_BLAME_CONFIRMED,    /* without files: the run fails although all survive */
    } state;
    uint32_t count;                   /* of files whose damage alone is enough for the failure */
    uint32_t file[MUSTER_BLAMED_MAX]; /* indexes in that list, ascending */
    muster_time until;                /* their later damage is not needed; 0: unknown */
    uint32_t syncs;                   /* MUSTER_SYNC_OF_* that those files lack; 0: unknown */
};
/* Keep it for all processes of this command, and for every trace of the same run. */
void muster_blame_remember(const struct muster_trace *t, const struct muster_blame *blame);
bool muster_blame_recall(const struct muster_trace *t, struct muster_blame *ret);

/* The files that a summary names: those to blame if that is known, and otherwise at most one
 * suspect on each node, from among those whose damage is known to be enough, if any. */
struct muster_damaged_files muster_damaged_files_named(const struct muster_trace *t,
                                                       struct muster_memory *m,
                                                       enum muster_blame_state *ret_state);

#endif
