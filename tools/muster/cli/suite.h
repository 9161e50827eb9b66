/* SPDX-License-Identifier: Apache-2.0 */
/* The loaded scenarios of a command. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_SUITE_H
#define MUSTER_TOOLS_MUSTER_CLI_SUITE_H

#include "reports/report.h"
#include "sim/scenario.h"
#include "sim/scenario/time_option.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/results/warning_list.h"

/* A scenario with options of its own. */
struct muster_suite_item {
    const char *path;
    const char *process;   /* value of --process; null: the scenario's own process */
    const char *change;    /* value of --with; null: none */
    const uint64_t *seeds; /* to run, in ascending order; count 0: those of the scenario */
    uint32_t seed_count;
};

struct muster_suite_entry {
    const char *path;
    struct muster_scenario *scenario;       /* null: the file did not load */
    char *problem;                          /* the first error then … */
    struct muster_report_problem *problems; /* … all errors, with texts of their own … */
    uint32_t problem_count;
    bool unreadable; /* … and whether the file could not be read */
    struct muster_warnings warnings;
    char *name; /* of the scenario (its path if another has that name), and what was changed */
    const char *change;    /* as in the request; null: nothing */
    const char *process;   /* the same */
    const uint64_t *seeds; /* of its item; count 0: none are chosen */
    uint32_t seed_count;
    char *trace_name; /* "<name>" in "<name>-<seed>.jsonl"; unique in the suite */
};

struct muster_suite {
    struct muster_paths paths;
    struct muster_suite_entry *at;
    uint32_t count;
    int code;                    /* the most serious exit code for paths and files */
    struct muster_warnings said; /* the warnings and notes so far */
};

#define MUSTER_SUITE_TAGS_MAX 32
#define MUSTER_SUITE_SEEDS_MAX 10000000 /* of one scenario: each takes memory in the report */

#define MUSTER_SUITE_UNCHANGED "unchanged"

struct muster_suite_request {
    const struct muster_registry *registry;
    const char *tags[MUSTER_SUITE_TAGS_MAX + 1]; /* load those with any of these; none: all */
    /* Load those with any of these texts in their name or path; none: all. */
    const char *names[MUSTER_SUITE_TAGS_MAX + 1];
    bool runs_own_seeds; /* more than MUSTER_SUITE_SEEDS_MAX of them are an error */
    bool only_reads;     /* nothing will run, so no image is fetched */
    bool lint;   /* look for warnings … */
    bool hushed; /* … and do not print them */
    /* Load each scenario once with each of these changes of its config; ends with null; null: once,
     * as it is. See muster_scenario_change_config; MUSTER_SUITE_UNCHANGED changes nothing. */
    const char *const *changes;
    const char *process; /* script to run instead of each scenario's process; may be null */
    const char *time;    /* see time_option.h; may be null */
    const char *search;  /* see search_keys.h; may be null */
    const struct muster_suite_item *items; /* load these, not the paths; null: the paths */
    size_t item_count;
};

/* Load one scenario with the options of its item and of the request, as muster_scenario_load does.
 * Prints nothing. */
struct muster_scenario *muster_suite_load_one(const struct muster_suite_item *item,
                                              struct muster_sources *sources,
                                              const struct muster_suite_request *request,
                                              struct muster_diagnostics *d);
/* Load the files in s->paths, in place of what was loaded before. Diagnostics go to standard
 * error, each warning and note once: a file may be included by several scenarios. */
void muster_suite_load(struct muster_suite *s, const struct muster_suite_request *request);
/* Warn of each tag and name in the request that selected nothing. False if there is one. */
bool muster_suite_check_filters(const struct muster_suite *s,
                                const struct muster_suite_request *request);
void muster_suite_free(struct muster_suite *s);

#endif
