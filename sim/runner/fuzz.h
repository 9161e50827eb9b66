/* SPDX-License-Identifier: Apache-2.0 */
/* `muster fuzz`: a campaign of random plans and mutations, in rounds.
 *
 * Input n of a campaign depends only on its number and on the results of the previous rounds. The
 * results of a round are merged in the order of its inputs. So the number of workers does not
 * matter.
 */
#ifndef MUSTER_SIM_RUNNER_FUZZ_H
#define MUSTER_SIM_RUNNER_FUZZ_H

#include "core/base/crc32c.h"
#include "sim/coverage/coverage.h"
#include "sim/coverage/event_order.h"
#include "sim/fuzz/baseline.h"
#include "sim/fuzz/guide.h"
#include "sim/fuzz/plan.h"
#include "sim/fuzz/schedule.h"
#include "sim/fuzz/tally.h"
#include "sim/fuzz/turns.h"
#include "sim/runner/jobs.h"
#include "sim/runner/shrink_pool.h"
#include "sim/shrink/known_finding.h"

#include <string.h>

#define MUSTER_FUZZ_ROUND        256  /* inputs in a round */
#define MUSTER_FUZZ_FINDINGS_MAX 512
#define MUSTER_FUZZ_VARIANTS_MAX 5    /* of one finding */
#define MUSTER_FUZZ_FOLDER_MAX   200  /* bytes of the path of the folder for findings */
#define MUSTER_FUZZ_FRESH_MAX    4096 /* new cells that one run can report */

struct muster_fuzz_request {
    const char *corpus, *out; /* folders that exist; null: not written */
    uint64_t first, last; /* numbers of inputs */
    bool seeded;          /* --seeds was given */
    uint64_t runs;        /* 0: limited by time only */
    muster_dur time;      /* 0: limited by runs only */
    muster_dur cpu_time;  /* as muster_jobs_cpu counts it; 0: no limit */
    bool is_default_time; /* the user has set no limit, so real programs may take longer */
    bool shrinks;
    muster_dur shrink_time; /* for each finding; 0: limited by a number of runs */
    uint32_t shard, shards;
    uint32_t jobs;
    bool stops_at_first; /* the first failure ends the campaign */
    bool unguided;       /* random inputs only: no baseline, patterns or mutation */
    uint64_t skipped;    /* a bit for each strategy that is switched off */
};

/* Data that a run reports besides its result, in memory that worker and parent share. */
struct muster_fuzz_told {
    uint32_t fresh_count;
    uint32_t fresh[MUSTER_FUZZ_FRESH_MAX];
    bool exercised;                              /* see muster_exercised_any */
    bool judged[MUSTER_JUDGED_MAX];              /* by property of the frame's scenario */
    muster_fault_set tried;                     /* see muster_coverage_tried */
    uint64_t effective;                         /* see muster_plan_effective */
    bool notes[MUSTER_TURNS_NOTES];     /* custom notes that were emitted */
    /* Only if the frame adapts: */
    struct muster_features features;
    struct muster_baseline observed; /* only `events`, unless the run is the baseline */
    struct muster_operations operations; /* only if the frame has a guide */
};

struct muster_strategy_totals {
    uint64_t runs, failed;             /* known failures too */
    uint64_t faults, effective_faults; /* generated entries */
    uint64_t new_coverage;             /* points of any kind that its runs reached first */
};

struct muster_fuzz_baseline {
    struct muster_baseline observed;
    struct muster_guide *guide; /* for real programs; else null */
    struct muster_avoidance avoidance;
    uint64_t made; /* inputs, including those of a campaign that this one resumes */
    bool failed; /* and has yet to be repeated as an input, which reports it */
};

/* A failure with the symptom of a finding that lacks one of its kinds of faults. It may have
 * another cause, so its input is kept. */
struct muster_fuzz_variant {
    muster_fault_set faults;
    uint64_t count; /* part of the finding's */
    uint32_t input; /* index in the round that found it */
    char path[512]; /* in OUT/unshrunk; empty: not written */
};

/* A campaign that looks for one symptom. It makes no findings. */
struct muster_fuzz_target {
    struct muster_failure_key key;
    bool aims_at_files; /* otherwise an input that does is only counted, under `deeper` */
    uint64_t deeper;
    char *text; /* the input that showed it, for the caller to free; null: none did */
    struct muster_run_result result; /* of that input */
    uint64_t others;                 /* failures with other symptoms */
};

/* Failures of one scenario with one symptom. The first input is written at once, and shrunk after
 * the round. */
struct muster_fuzz_finding {
    char scenario[256], symptom[MUSTER_SYMPTOM_SIZE];
    char shrunk[MUSTER_SIGNATURE_SIZE]; /* the signature after shrinking; empty: not shrunk */
    muster_fault_set faults;            /* that its file adds to the scenario */
    struct muster_fuzz_variant variants[MUSTER_FUZZ_VARIANTS_MAX];
    uint32_t variant_count, variants_settled;
    uint64_t runs_needed; /* of its frame, up to the first failure */
    uint32_t same;  /* 0, or 1 + index of a finding that shrank to the same */
    bool tried;     /* write it to a file */
    uint32_t input; /* index in the round that found it */
    uint8_t strategy; /* of that input */
    uint64_t count;
    int32_t code;
    enum muster_failure_kind kind;
    char property[64];
    char message[512];
    uint32_t frame;
    uint64_t seed; /* with which its file fails */
    struct muster_shrink_rate rate;
    struct muster_known_finding *known; /* that it turned out to be after shrinking; or null */
    char path[288];    /* empty: the finding is only counted */
    char aside[512];   /* its path in OUT/unshrunk instead; else empty */
    bool unrepeatable; /* the file does not fail like this when it is run alone */
    char difference[MUSTER_DIFFERENCE_SIZE]; /* where two runs differ; else empty */
};

struct muster_fuzz {
    /* Set and owned by the caller. */
    struct muster_fuzz_request request;
    const struct muster_registry *registry;
    const char *program;
    struct muster_plan_frame *frames;
    struct muster_turns *turns;     /* of each frame */
    uint32_t frame_count;
    muster_message_sink say;
    struct muster_known_finding *known; /* failures like these are only counted there */
    uint32_t known_count;
    struct muster_fuzz_target *target; /* null: any failure is a finding */
    /* Called after each run. shrinking: the pool that works on findings[settled], or null. May be
     * null. */
    void (*progress)(const struct muster_fuzz *x, const struct muster_shrink_pool *shrinking);
    /* Called when a finding that is worth repeating has been written: `text` is its scenario. */
    void (*found)(const struct muster_fuzz *x, const struct muster_fuzz_finding *f,
                  const char *text);

    /* The current round. */
    struct muster_plan *plans; /* MUSTER_FUZZ_ROUND entries */
    uint32_t frame_of[MUSTER_FUZZ_ROUND];
    char *text[MUSTER_FUZZ_ROUND]; /* of a scenario that matches no frame; else null */
    uint32_t count;
    struct muster_fuzz_told *told;     /* for each plan, in shared memory */
    struct muster_run_result *results; /* for each plan, in shared memory; `seed` is the index */
    bool done[MUSTER_FUZZ_ROUND];
    uint32_t merged; /* number of merged results: all before the first missing one */

    struct muster_fuzz_kept kept[MUSTER_FUZZ_CORPUS_MAX];
    uint64_t kept_count; /* in total; `kept` has the newest */
    struct muster_coverage coverage;
    uint32_t cells;
    struct muster_strategy_totals strategies[MUSTER_STRATEGY_COUNT];
    struct muster_tally tally;
    struct muster_features features;
    struct muster_fuzz_baseline *baselines; /* of each frame */
    struct muster_fuzz_finding findings[MUSTER_FUZZ_FINDINGS_MAX];
    uint32_t finding_count, ways; /* ways: findings that differ after shrinking */
    uint32_t settled;             /* findings that have been shrunk */

    struct muster_runner runner; /* used by a worker */
    muster_time started;
    muster_time shrinks_until; /* all findings of an extended campaign; 0: not set */
    muster_dur cpu_before; /* muster_jobs_cpu() at `started` */
    uint64_t runs, events, failed, invalid;
    uint64_t left_out;                       /* number of files that could not be used … */
    char left_out_first[512];                /* … and a message about the first */
    char problem[768]; /* why the campaign fails, other than by a finding; else empty */
    struct muster_mistakes mistakes;
    uint64_t others; /* files with other clusters that passed */
    muster_dur simulated;
    uint64_t next;     /* number of the next input to create */
    bool learns;       /* the round has baselines, whose results are not merged */
    bool draws;        /* the round has new inputs, not files */
    muster_time noted; /* when `next` was last written to the corpus */
    int code;
};

/* Run a campaign: first the files in `paths`, then new inputs. The caller has set the first
 * group of fields and zeroed the rest. The results are in *x; nothing needs to be freed. */
enum muster_jobs_end muster_fuzz_campaign(struct muster_fuzz *x, char *const *paths, size_t count);

/* fuzz_inputs.c: allocate and free what a campaign learns. */
void muster_fuzz_open_inputs(struct muster_fuzz *x);
void muster_fuzz_close_inputs(struct muster_fuzz *x);
/* Make the baseline of frame i the only input of the round, and learn from its run. */
void muster_fuzz_make_baseline(struct muster_fuzz *x, uint32_t i);
void muster_fuzz_learn_baseline(struct muster_fuzz *x, uint32_t i);
/* Generate input number `seed` in place i of the round, and learn from its run. */
void muster_fuzz_make_input(struct muster_fuzz *x, uint32_t i, uint64_t seed);
void muster_fuzz_learn(struct muster_fuzz *x, uint32_t i);

/* fuzz_start.c: after the baselines. True: call muster_snapshots_close. */
bool muster_fuzz_open_snapshots(const struct muster_fuzz *x);
/* Give a new plan of the round a start-up that others share, if it can have one. */
void muster_fuzz_share_start(struct muster_fuzz *x, uint32_t input);
/* The time up to which an input runs like others; 0: its start-up is its own. */
muster_time muster_fuzz_shared_until(const struct muster_fuzz *x, uint32_t input);

/* fuzz_findings.c: count the failure of an input as known, or towards a finding, new or not. */
void muster_fuzz_add_failure(struct muster_fuzz *x, uint32_t input);
/* Whether the failure of an input, whose scenario is s, would only be counted. */
bool muster_fuzz_is_duplicate(const struct muster_fuzz *x, uint32_t input,
                              const struct muster_scenario *s,
                              const struct muster_run_result *result);
/* After a round: shrink its findings and save its variants. shared_time: how long all findings of
 * the campaign may take together; 0: each has its own budget. */
void muster_fuzz_settle_findings(struct muster_fuzz *x, muster_dur shared_time);
/* The known finding that excuses a symptom in the scenario of this name, or null. */
struct muster_known_finding *muster_fuzz_find_known(const struct muster_fuzz *x,
                                                    const char *scenario, const char *symptom);
/* The user's timeline, to which an input adds faults; null if there is none. */
const struct muster_doc *muster_fuzz_own_entries(const struct muster_fuzz *x, uint32_t input);

/* fuzz_run.c: run the plans of the round, and fill results and told. */
enum muster_jobs_end muster_fuzz_run(struct muster_fuzz *x);
/* fuzz.c: merge the results that are complete, and write them at once, so that a killed campaign
 * loses little. */
void muster_fuzz_merge(struct muster_fuzz *x);
/* True if time is up, or if the one failure that was asked for is found. */
bool muster_fuzz_is_over(const struct muster_fuzz *x);

/* fuzz_files.c. Errors go to `say`; functions that return int return an exit code.
 * Write a plan into the corpus folder, unless it is there already. */
int muster_fuzz_save_plan(const struct muster_fuzz *x, const struct muster_plan *p);
/* Save the number of the next input, so that the next campaign continues there. */
int muster_fuzz_save_next(const struct muster_fuzz *x, uint64_t next);
uint64_t muster_fuzz_load_next(const struct muster_fuzz *x);
/* Write the input that failed into the folder of findings, and its path into *f. */
int muster_fuzz_save_draft(struct muster_fuzz *x, struct muster_fuzz_finding *f);
/* Shrink the finding and write it in place of the draft. If it shrinks to the same
 * as an earlier finding, delete the draft and set f->same. */
int muster_fuzz_save_finding(struct muster_fuzz *x, struct muster_fuzz_finding *f);
void muster_fuzz_drop_draft(struct muster_fuzz_finding *f);
/* Keep a finding that will not be shrunk in OUT/unshrunk instead. Returns 0 or MUSTER_EXIT_IO. */
int muster_fuzz_set_aside(struct muster_fuzz *x, struct muster_fuzz_finding *f);
/* Write a variant there, too. */
int muster_fuzz_save_variant(struct muster_fuzz *x, struct muster_fuzz_variant *v);
/* fuzz_shrink.c: shrink a scenario that violates `property`, within the budget. *result lives in
 * *memory. False if the scenario should stay as it is. */
bool muster_fuzz_shrink(const struct muster_fuzz *x, const struct muster_shrink_request *request,
                        struct muster_memory *memory, struct muster_shrink_result *result);
/* fuzz_confirm.c: whether `muster run` of a scenario with this text fails as the finding did. True
 * also if that could not be tried. */
bool muster_fuzz_confirm(struct muster_fuzz *x, const struct muster_fuzz_finding *f,
                         const char *text);
/* Run each known finding, and set its `still_fails`. */
enum muster_jobs_end muster_fuzz_rerun_known(struct muster_fuzz *x);
/* fuzz_files.c: use a file as the next input of the round: as a plan, or as it stands if it matches
 * no frame. A file that cannot be used is counted. */
void muster_fuzz_load_input(struct muster_fuzz *x, const char *path);
/* The scenario of an input as text. room: used for a plan. */
const char *muster_fuzz_text_of(const struct muster_fuzz *x, uint32_t input,
                                char room[static MUSTER_PLAN_TEXT_MAX]);
/* Load a scenario from a text. Null on errors, which are in *d. */
struct muster_scenario *muster_fuzz_load_text(const struct muster_fuzz *x, const char *path,
                                              const char *text, struct muster_diagnostics *d);

#endif
