/* SPDX-License-Identifier: Apache-2.0 */
/* What the parts of `muster fuzz` share. */
#ifndef MUSTER_TOOLS_FUZZ_COMMAND_H
#define MUSTER_TOOLS_FUZZ_COMMAND_H

#include "reports/json_text.h"
#include "sim/campaign/fuzz.h"
#include "tools/muster/cli/suite.h"
#include "tools/muster/results/config_coverage_files.h"
#include "tools/muster/results/result_files.h"
#include "tools/muster/results/written_run.h"

struct muster_fuzz_command {
    struct muster_fuzz campaign;
    muster_time began; /* unlike the campaign's `started`, before all work */
    struct muster_suite suite, known;
    struct muster_shared_options shared;
    struct muster_paths merge; /* inputs of earlier campaigns */
    struct muster_paths shard_files; /* the states of the shards among those */
    struct muster_shard_state *shards; /* the same, read and sorted */
    size_t shard_count;
    const char *coverage, *cobertura, *new_scenarios; /* null: not written */
    uint32_t min_coverage;                            /* in percent; 0: none */
    struct muster_config_coverage *rules;             /* null without any of those */
    uint32_t saved_scenarios;
    bool lacks_time_for_rules;
    bool is_refused; /* it cannot start, but its reports can be written */
    const char *stock;         /* names of stock configs, with commas; null: all */
    uint32_t nodes;
    bool quiet, verbose, lists_left_out;
    struct muster_warnings warnings;
    struct muster_left_out excluded[MUSTER_PLAN_EXCLUDED_MAX]; /* from any frame */
    struct muster_written_run *written; /* of each entry of `suite`; null: none has run */
    muster_dur time_for_seeds;          /* of each of those; 0: no limit */
    struct muster_check_list *checks;   /* of each frame, once judged */
    struct muster_plan *bases;       /* of each frame */
    struct muster_scenario **loaded; /* the stock configs that frames use; ends with null */
};

/* For the callbacks of its campaign. */
static inline struct muster_fuzz_command *muster_fuzz_command_of(const struct muster_fuzz *x)
{
    return (void *)((uintptr_t)x - offsetof(struct muster_fuzz_command, campaign));
}

/* Whether it generates no inputs. */
static inline bool muster_fuzz_only_merges(const struct muster_fuzz_command *c)
{
    return c->campaign.request.first > c->campaign.request.last;
}

/* fuzz_options.c: read the command line. Returns 0, or an exit code after a message. */
extern const struct muster_option muster_fuzz_options[];
int muster_fuzz_read(struct muster_options *o, struct muster_fuzz_command *c);

/* fuzz_merge.c: add a directory's inputs and shards. Returns 0, or an exit code after a message. */
int muster_fuzz_add_merged(struct muster_fuzz_command *c, const char *directory);
/* The first failure with a symptom becomes the finding, so this order avoids shrinking it again. */
void muster_fuzz_put_shrunk_first(struct muster_paths *paths);
/* Read the shards' states, fail for those that are missing or unfinished, and take their errors. */
void muster_fuzz_judge_shards(struct muster_fuzz_command *c);
/* Print what they have done. A merge without runs of its own takes their totals or, without
 * shards, those of its files. */
void muster_fuzz_total_shards(struct muster_fuzz_command *c);
/* The shards as a further member of a JSON object, if there are any. */
void muster_fuzz_write_shards(json_t *object, const struct muster_fuzz_command *c);

/* fuzz_reports.c: write the requested reports of a campaign that ended with `code`. Returns 0, or
 * an exit code after a message. */
int muster_fuzz_write_reports(const struct muster_fuzz_command *c, int code);
/* The JSON for muster_results_report_refusal. */
void muster_fuzz_write_refusal(FILE *out, const struct muster_report_suite *suite);

/* fuzz_written.c: run the user's scenarios as they are written, before the campaign. That runs the
 * first seed of real programs itself. */
enum muster_jobs_end muster_fuzz_open_checks(struct muster_fuzz_command *c);
/* Set a part of the budget aside for the next function. */
void muster_fuzz_reserve_time(const struct muster_fuzz_command *c, bool has_finding);
/* After a search that has ended so: run the other seeds of real programs, and try the checks if
 * nothing was found. Returns how the whole has ended. */
enum muster_jobs_end muster_fuzz_finish_checks(struct muster_fuzz_command *c,
                                               enum muster_jobs_end end);
void muster_fuzz_close_checks(struct muster_fuzz_command *c);

/* fuzz_rules.c: before the campaign, try to reach the rules in c->rules that are not covered.
 * Scenarios that fail are added to c->merge. */
enum muster_jobs_end muster_fuzz_aim_at_rules(struct muster_fuzz_command *c);
void muster_fuzz_print_rules(const struct muster_fuzz_command *c);

/* fuzz_checks.c: print a warning, and keep it for the reports. */
void muster_fuzz_warn(struct muster_fuzz_command *c, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Fail the command with exit code 2, and print why. The reports get the first reason. */
void muster_fuzz_fail(struct muster_fuzz_command *c, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Why muster_fuzz_judge has failed the campaign for this scenario; null if it has not. */
const char *muster_fuzz_problem_of(const struct muster_fuzz_command *c,
                                   const struct muster_scenario *s);
/* Add the warnings of a finished campaign. Fail it if it has checked too little, or by --strict. */
void muster_fuzz_judge(struct muster_fuzz_command *c, bool is_complete);
/* Print the likely causes for the first scenario that cannot start. This repeats its run. */
void muster_fuzz_print_start_clues(const struct muster_fuzz_command *c);
void muster_fuzz_print_checks(const struct muster_fuzz_command *c);
/* The same and the warnings, as further members of a JSON object. */
void muster_fuzz_write_checks(json_t *object, const struct muster_fuzz_command *c);

/* fuzz_summary.c: print the faults that had an effect, and the growth of coverage. */
void muster_fuzz_print_search(const struct muster_fuzz *x);
/* The same and the matrices as a new JSON object. */
json_t *muster_fuzz_search_json(const struct muster_fuzz_command *c);
/* Print where the simulations and the CPU time went; write that as a member of a JSON object. */
void muster_fuzz_print_costs(void);
/* If most simulations were no inputs, say so, because the totals count only those. */
void muster_fuzz_print_other_runs(const struct muster_fuzz *x);
void muster_fuzz_write_costs(json_t *object);

/* fuzz_summary.c: a line for each kind of excuse that inputs have had. */
void muster_fuzz_print_excused(const struct muster_fuzz *x);
/* fuzz_matrix.c: print a line for each fault matrix, and its cells if the command is verbose; write
 * them as a member of a JSON object. */
void muster_fuzz_print_matrices(const struct muster_fuzz_command *c);
void muster_fuzz_write_matrices(json_t *object, const struct muster_fuzz_command *c);

/* fuzz_patterns.c: print what each pattern has done; write that, and the same for each strategy, as
 * members of a JSON object. */
void muster_fuzz_print_patterns(const struct muster_fuzz *x);
void muster_fuzz_write_patterns(json_t *object, const struct muster_fuzz *x);

/* finding_faults.c: print the timeline of a finding that has a file. */
void muster_fuzz_print_faults(const struct muster_fuzz *x, const struct muster_fuzz_finding *f);
/* MUSTER_VARIANT_* for the bursts and long outages that a saved finding adds to its scenario. */
uint32_t muster_fuzz_added_variants(const struct muster_finding_file *file);
/* Without these, an ordinary crash or a broken connection still takes their place. */
#define MUSTER_FAULTS_WITH_MILDER                                                                  \
    (FAULT(CRASH_TORN) | FAULT(CRASH_LOST) | FAULT(NO_REPLY) | FAULT(STORE_CRASH) |                \
     FAULT(STORE_FAILOVER) | FAULT(STORE_RESTORE))
/* Whether a saved finding passes without these faults. False if there is no time for that run. */
bool muster_fuzz_needs(const struct muster_finding_file *file, struct muster_fault_list faults);

/* fuzz_exclusion.c: set f->debatable for a saved finding. This may take a run for each fault. */
void muster_fuzz_find_debatable(const struct muster_fuzz *x, struct muster_fuzz_finding *f,
                                const struct muster_finding_file *file, bool blames_dependency);
/* Print how to exclude the debatable faults of a finding that has a file. */
void muster_fuzz_print_exclusion(const struct muster_fuzz *x, const struct muster_fuzz_finding *f);

/* fuzz_untried.c: for each scenario, print how many faults never had an effect (which, if the
 * command is verbose), and the events that never happened. */
void muster_fuzz_print_untried(const struct muster_fuzz_command *c);

/* fuzz_frames.c: create the frames of plans: from the scenarios on the command line, else from
 * random and stock configs. Returns 0, or an exit code after a message. */
int muster_fuzz_make_frames(struct muster_fuzz_command *c);
/* What messages call one of the scenarios: its path if another file has the same name. */
const char *muster_fuzz_label_of(const struct muster_fuzz_command *c,
                                 const struct muster_scenario *s);
/* Print the faults that the system under test is not meant to survive, and why. */
void muster_fuzz_print_excluded(const struct muster_fuzz_command *c);
void muster_fuzz_free_frames(struct muster_fuzz_command *c);

#endif
