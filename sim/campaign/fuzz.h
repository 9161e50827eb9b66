/* SPDX-License-Identifier: Apache-2.0 */
/* `muster fuzz`: a campaign of random plans and mutations.
 *
 * Inputs pass through a sliding window. Workers finish them in any order, but results are merged in
 * the order of the inputs, and the window is refilled after each. So an input depends only on its
 * number and on the results before its window, and the number of workers does not matter.
 *
 * An `input` parameter is a slot of the window. */
#ifndef MUSTER_SIM_CAMPAIGN_FUZZ_H
#define MUSTER_SIM_CAMPAIGN_FUZZ_H

#include "core/base/crc32c.h"
#include "sim/campaign/finding_file.h"
#include "sim/campaign/run_profile.h"
#include "sim/campaign/shard_checks.h"
#include "sim/campaign/shard_state.h"
#include "sim/coverage/coverage.h"
#include "sim/coverage/event_order.h"
#include "sim/fuzz/baseline.h"
#include "sim/fuzz/guide.h"
#include "sim/fuzz/plan/plan.h"
#include "sim/fuzz/schedule.h"
#include "sim/fuzz/tally.h"
#include "sim/fuzz/turns.h"
#include "sim/judge/programs/census.h"
#include "sim/runner/jobs.h"
#include "sim/shrink/known_finding.h"

#include <string.h>

#define MUSTER_FUZZ_WINDOW       256  /* slots */
#define MUSTER_FUZZ_FINDINGS_MAX 512
#define MUSTER_FUZZ_VARIANTS_MAX 5    /* of one finding */
#define MUSTER_FUZZ_FOLDER_MAX   200  /* bytes of the path of the folder for findings */
#define MUSTER_FUZZ_FIRST_INPUTS 40   /* whose patterns are reported */
#define MUSTER_FUZZ_CHECKED_EVERY 64  /* one input in so many is run twice */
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
    bool is_shard;       /* it keeps its state in `out` */
    uint32_t jobs;       /* 0: the campaign sets it to what fits the machine */
    bool stops_at_first; /* the first failure ends the campaign */
    bool unguided;       /* random inputs only: no baseline, patterns or mutation */
    struct muster_skipped skipped;
};

#define MUSTER_FUZZ_HANGS_MAX 16

/* How to run an input. */
struct muster_fuzz_order {
    bool is_checked;       /* twice, for determinism */
    bool may_test_snapshot; /* by running twice, if no input has done so yet */
    uint32_t cost_max;     /* in baselines, after which it is postponed; 0: no limit */
    muster_time early_end; /* when it may end if all is well; 0: at its duration */
    /* Hashes of the symptoms of the frame's liveness findings, new or known, up to the first 0. A
     * run that shows one of them again need not wait for recovery in full. */
    uint32_t hangs[MUSTER_FUZZ_HANGS_MAX];
    uint8_t shortcuts;   /* enum muster_shortcut, for its first run */
    uint64_t known_hash; /* of a failed baseline, which this input repeats; else 0 */
};

/* The user's scenario of a frame. Its name may be that of another file, too. */
struct muster_fuzz_subject {
    const char *label; /* for messages; null: its name will do */
    uint64_t origin;   /* see fuzz_origins.c, below */
};

/* Where a stored input comes from. Zero for a generated one. */
struct muster_fuzz_source {
    const char *path;
    uint64_t origin;                    /* only if it is no plan; see fuzz_origins.c, below */
    enum muster_failure_cause reported; /* as a finding, by a shard; else none */
    bool has_passed;  /* here, nevertheless */
    char property[64], identity[MUSTER_IDENTITY_SIZE], message[512]; /* of that report */
    struct muster_evidence evidence;
};

/* Data that a run reports besides its result, in memory that worker and parent share. */
struct muster_fuzz_observations {
    _Atomic enum muster_run_stage stage; /* the parent reads it during the run */
    _Atomic bool is_late;  /* the parent sets this when the time is up */
    muster_fault_set fired; /* the kinds of entries that did */
    struct muster_run_work work;
    muster_dur cpu; /* of its runs from scratch, with their controls */
    uint32_t fresh_count;
    uint32_t fresh[MUSTER_FUZZ_FRESH_MAX];
    bool exercised;                              /* see muster_exercised_any */
    bool judged[MUSTER_JUDGED_MAX];              /* by property of the frame's scenario */
    muster_fault_set tried;                     /* see muster_coverage_tried */
    uint64_t effective;                         /* see muster_plan_effective */
    struct muster_unjudged_demands demands;
    bool notes[MUSTER_TURNS_NOTES];     /* custom notes that were emitted */
    uint64_t shown[MUSTER_EXAMPLES_MAX]; /* hashes of the notes that it shows; 0 ends them */
    uint8_t shortcuts; /* that it has taken; with MUSTER_GIVES_UP_EARLY, a failure only counts */
    struct muster_hidden_failures hidden; /* if its failure is known, or may not be judged */
    struct muster_known_finding *hiding;  /* whose failure it has, besides that reported */
    bool needs_power;                    /* as in the key of its failure */
    bool needs_full_length;             /* its early end has given no verdict */
    muster_time stopped_at; /* by its cost */
    bool is_postponed;      /* it was stopped at its `cost_max` */
    bool was_repeated;      /* from scratch */
    uint32_t starts;        /* of the nodes' programs */
    muster_dur spent;       /* CPU time, with its snapshot, controls and repeats */
    bool is_flooded;        /* see flood_guard.h */
    /* Only if the frame adapts: */
    struct muster_features features;
    struct muster_baseline observed; /* only its resources, unless the run is the baseline */
    struct muster_operations operations; /* only if the frame has a guide */
    bool has_lines;                      /* they were watched */
    struct muster_reached_lines lines;
    struct muster_run_profile profile;   /* only for a baseline of real programs */
    bool is_written_baseline;            /* see muster_fuzz_accept_baseline */
    bool has_branched;                   /* that run has begun at a snapshot */
};

/* The inputs that were not judged for one reason. All are saved. */
struct muster_fuzz_unjudged {
    uint64_t count;
    uint32_t frame;            /* of the first, like the next two */
    char text[512], path[512]; /* the path is empty if nothing is written */
};

struct muster_pattern_totals {
    uint64_t runs, failed;             /* known failures too */
    uint64_t faults, effective_faults; /* generated entries */
    uint64_t new_coverage;             /* points of any kind that its runs reached first */
    muster_dur cpu;                    /* as `spent` */
};

struct muster_fuzz_baseline {
    struct muster_baseline observed;
    /* For real programs; else null. It is in shared memory, because each start of a program forks,
     * which copies the page tables of all else. Workers only read what the baseline has set. */
    struct muster_guide *guide;
    struct muster_avoidance avoidance;
    struct muster_skipped skipped; /* by the request or by the scenario */
    struct muster_run_profile profile;
    struct census *usual; /* see run_order.h; shared like the guide */
    uint64_t ended_early, repeated_in_full; /* inputs */
    uint16_t noted_unjudged;                 /* a bit for each enum muster_unjudged */
    bool owes_own_start;                    /* see muster_fuzz_share_start */
    uint64_t made; /* inputs, including those of a campaign that this one resumes */
    bool failed; /* and has yet to be repeated as an input, which reports it */
    uint64_t hash;
    struct muster_run_work work;
    uint32_t starts;
    struct muster_plan *example[MUSTER_EXAMPLES_MAX]; /* for those of the tally; owned, or null */
};

/* A failure with the symptom of a finding that lacks one of its kinds of faults. It may have
 * another cause, so its input is kept. */
struct muster_fuzz_variant {
    muster_fault_set faults;
    uint64_t count; /* part of the finding's */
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

/* A failed input that has left the window, and waits until earlier findings are shrunk. */
struct muster_fuzz_failure {
    struct muster_fuzz_failure *next;
    uint32_t finding, frame;
    muster_fault_set faults;
    uint64_t count; /* with later ones of the same finding and faults; 0: it made the finding */
    char *text;     /* as in the window; owned */
    struct muster_fuzz_source source;
    struct muster_run_result result;
    struct muster_plan plan;
    muster_dur cpu; /* as in `seen` */
};

/* Failures of one scenario with one symptom. The first input is written at once, and shrunk while
 * the search goes on. */
struct muster_fuzz_finding {
    char scenario[256], symptom[MUSTER_SYMPTOM_SIZE];
    uint64_t origin;                    /* of that scenario; see fuzz_origins.c, below */
    char shrunk[MUSTER_SYMPTOM_SIZE];   /* identifies it after shrinking; empty: not shrunk */
    muster_fault_set faults;            /* that its file adds to the scenario */
    struct muster_fault_list debatable; /* those that it needs, and that a user may rule out */
    struct muster_fuzz_variant variants[MUSTER_FUZZ_VARIANTS_MAX];
    uint32_t variant_count;
    uint64_t runs_needed; /* of its frame, up to the first failure */
    uint32_t same;  /* 0, or 1 + index of a finding that shrank to the same */
    bool had_wipe;  /* its first input had one of MUSTER_STORE_WIPES; never for musterd */
    bool needs_power; /* as in the key of that input's failure */
    bool tried;     /* write it to a file */
    uint8_t pattern; /* of that input */
    uint64_t count;
    int32_t code;
    enum muster_failure_cause cause;
    char property[64];
    char message[512], identity[MUSTER_IDENTITY_SIZE];
    struct muster_evidence evidence;
    uint32_t frame;
    uint64_t seed; /* with which its file fails */
    struct muster_shrink_rate rate;
    struct muster_known_finding *known; /* that it turned out to be after shrinking; or null */
    char path[288];    /* empty: the finding is only counted */
    char aside[512];   /* its path in OUT/unshrunk instead; else empty */
    char input[512];   /* its first input, saved there because the draft failed; else empty */
    bool unrepeatable; /* the file does not fail like this when it is run alone */
    bool needs_first_start; /* see struct muster_shrink_result */
    bool is_trace_lost; /* set by `found`, which has reported it */
    char clues[4096];   /* likewise: inert lines for the summary */
    char difference[MUSTER_DIFFERENCE_SIZE]; /* where two runs differ; else empty */
};

/* What the parent shares with the worker that shrinks a finding. */
struct muster_fuzz_shrinker {
    /* From the parent: */
    _Atomic uint32_t jobs;
    _Atomic bool shares_budget; /* the search goes on */
    /* From the worker: */
    _Atomic muster_dur cpu;
    _Atomic muster_dur reserve; /* of the budget, to finish the finding */
    struct muster_shrink_pool progress; /* a copy, only for display */
    char message[512];                  /* of the saved result, once `is_shrunk` */
    _Atomic bool is_shrunk;             /* and not yet announced; its rate is being measured */
    bool is_done;                       /* the next two are valid */
    int error;
    struct muster_fuzz_finding finding;
};

struct muster_fuzz {
    /* Set and owned by the caller. */
    struct muster_fuzz_request request;
    const struct muster_registry *registry;
    const char *program;
    struct muster_plan_frame *frames;
    struct muster_turns *turns;     /* of each frame */
    struct muster_fuzz_subject *subjects; /* likewise; may be null */
    struct muster_check_tally **tallies; /* likewise, in shared memory; may be null */
    struct muster_shard_checks *elsewhere; /* with those: of other shards, or earlier attempts */
    uint32_t frame_count;
    muster_message_sink say;
    struct muster_known_finding *known; /* failures like these are only counted there */
    uint32_t known_count;
    struct muster_fuzz_target *target; /* null: any failure is a finding */
    /* Called frequently. shrinking: the pool that works on findings[settled], or null. May be
     * null. */
    void (*progress)(const struct muster_fuzz *x, const struct muster_shrink_pool *shrinking);
    /* Called for each frame of real programs, to run its first seed as it is written. If `learns`
     * is set, that run may serve as the baseline: see muster_fuzz_watch_baseline. May be null. */
    enum muster_jobs_end (*run_written)(struct muster_fuzz *x, uint32_t frame);
    /* Called when a new finding has been saved, before it is shrunk. May be null. */
    void (*announce)(const struct muster_fuzz *x, const struct muster_fuzz_finding *f);
    /* Called when it is shrunk and saved again, before its rate is measured. May be null. */
    void (*announce_shrunk)(const struct muster_fuzz_finding *f, const char *message);
    /* Called in a worker that has written a finding worth repeating. */
    void (*found)(const struct muster_fuzz *x, struct muster_fuzz_finding *f,
                  const struct muster_finding_file *file);

    /* The window, by slot. The first four are in shared memory. */
    struct muster_plan *plans;
    uint32_t *frame_of;
    struct muster_fuzz_order *orders;
    struct muster_fuzz_observations *seen;
    struct muster_run_result results[MUSTER_FUZZ_WINDOW];
    char *text[MUSTER_FUZZ_WINDOW]; /* of a scenario that matches no frame; else null */
    struct muster_fuzz_source sources[MUSTER_FUZZ_WINDOW];
    bool done[MUSTER_FUZZ_WINDOW];
    char *suspect[MUSTER_FUZZ_WINDOW]; /* the file of an input that awaits its verdict; or null */
    uint64_t entered, assigned, merged; /* inputs so far; modulo the size, each is a slot */
    uint64_t generation;                /* raise it when workers must see a change: jobs.h */
    char *const *files;                 /* that have yet to enter */
    size_t file_count;

    struct muster_fuzz_kept kept[MUSTER_FUZZ_CORPUS_MAX];
    uint64_t kept_count; /* in total; `kept` has the newest */
    struct muster_coverage coverage;
    uint32_t cells;
    struct muster_pattern_totals patterns[MUSTER_PATTERNS_MAX];
    uint8_t first_patterns[MUSTER_FUZZ_FIRST_INPUTS]; /* of new inputs, in order; 0 ends them */
    struct muster_tally tally;
    struct muster_features features;
    struct muster_fuzz_baseline *baselines; /* of each frame */
    struct muster_fuzz_lessons *lessons; /* in shared memory; null: there is no first keeper */
    uint64_t *programs; /* their identities, or 0 for models; null until they are needed */
    struct muster_fuzz_finding findings[MUSTER_FUZZ_FINDINGS_MAX];
    uint32_t finding_count, ways; /* ways: findings that differ after shrinking */
    uint32_t settled;             /* findings that have been shrunk */
    struct muster_fuzz_failure *queue; /* oldest first; that one has made findings[settled] */
    uint32_t queued;
    bool is_shrinking;
    struct muster_fuzz_shrinker *shrinker; /* in shared memory */

    struct muster_runner runner; /* used by a worker */
    muster_time started;
    muster_time shrinking_since;
    muster_dur shrinking_took; /* real time, for the earlier findings */
    muster_dur shrinking_cpu;  /* their CPU time, including that outside of runs */
    muster_time shrinks_until; /* all findings of an extended campaign; 0: not set */
    muster_dur cpu_before; /* muster_jobs_cpu() at `started` */
    muster_dur run_cost;   /* in CPU time, from scratch: that of the slowest baseline */
    uint64_t runs, events, failed, invalid;
    uint64_t postponed; /* inputs that were stopped for their cost; they are no runs */
    muster_dur postponed_cpu;
    uint64_t checked, repeated; /* inputs of real programs that were to run twice, and that have */
    struct muster_fuzz_unjudged unjudged[MUSTER_UNJUDGED_KINDS];
    uint64_t left_out;                       /* number of files that could not be used … */
    char left_out_first[512];                /* … and a message about the first */
    char problem[768]; /* why the campaign fails, other than by a finding; else empty */
    struct muster_mistakes mistakes;
    uint64_t others; /* files with other clusters that passed */
    muster_dur simulated;
    uint64_t next;     /* number of the next input to create */
    bool learns;       /* baselines run, whose results are not merged */
    bool draws;        /* new inputs run, not files */
    muster_time noted; /* when the position was last saved … */
    uint64_t noted_runs;               /* … and `runs` at that time */
    uint64_t failed_files;             /* part of `failed` */
    uint64_t file_runs;                /* no part of `runs` … */
    muster_dur file_simulated;         /* … or of `simulated` */
    struct muster_shard_state resumed; /* what earlier attempts of this shard have done */
    int code;
};

/* Run a campaign: first the files in `paths`, then new inputs. The caller has set the first
 * group of fields and zeroed the rest. The results are in *x; nothing needs to be freed. */
enum muster_jobs_end muster_fuzz_campaign(struct muster_fuzz *x, char *const *paths, size_t count);

/* fuzz_resume.c: add the checks in the state file of a shard to x->elsewhere, and its cells to the
 * frames' `stored_matrix`. */
void muster_fuzz_add_checks(struct muster_fuzz *x, const char *path);
/* The muster_program_identity of a frame in the state file of a shard; 0 if that has none. */
uint64_t muster_fuzz_read_program(const struct muster_fuzz *x, uint32_t frame, const char *path);
/* The first frame whose program is not the one in that file; x->frame_count if there is none. */
uint32_t muster_fuzz_find_other_program(struct muster_fuzz *x, const char *path);
/* The matrix that says most about a frame: its own, or else the stored one. May be null. */
const struct muster_matrix *muster_fuzz_matrix_of(const struct muster_plan_frame *f);
/* The sum of those checks and the campaign's own, for a frame that has a tally. */
struct muster_shard_checks muster_fuzz_all_checks(const struct muster_fuzz *x, uint32_t frame);

/* fuzz_inputs.c: allocate and free what a campaign learns. */
void muster_fuzz_open_inputs(struct muster_fuzz *x);
void muster_fuzz_close_inputs(struct muster_fuzz *x);
/* Make the baseline of frame i the input in slot 0, and learn from its run. */
void muster_fuzz_make_baseline(struct muster_fuzz *x, uint32_t i);
void muster_fuzz_learn_baseline(struct muster_fuzz *x, uint32_t i);
/* Generate input number `seed` in slot i, and learn from its run. */
void muster_fuzz_make_input(struct muster_fuzz *x, uint32_t i, uint64_t seed);
void muster_fuzz_learn(struct muster_fuzz *x, uint32_t i);

/* fuzz_start.c: after the baselines. memory: that they may take, in bytes. True: call
 * muster_snapshots_close. */
bool muster_fuzz_open_snapshots(const struct muster_fuzz *x, uint64_t memory);
/* An estimate in bytes for one run of the largest scenario, from the baselines. */
uint64_t muster_fuzz_run_memory(const struct muster_fuzz *x);
/* Give a new plan a start-up that others share, if it can have one. */
void muster_fuzz_share_start(struct muster_fuzz *x, uint32_t input);
/* Once the profile of a baseline shows the end of `setup`: the time at which faults
 * begin. 0: they do not wait for it, as when `fuzz.from` is set. */
muster_time muster_fuzz_skip_setup(const struct muster_fuzz *x, uint32_t frame,
                                   const struct muster_run_profile *profile);
/* The time of the latest snapshot that an input can use; 0: none. *ret_slack: how much earlier an
 * existing one may be. */
muster_time muster_fuzz_shared_until(const struct muster_fuzz *x, uint32_t input,
                                     muster_dur *ret_slack);

/* fuzz_first_start.c: before the written run, start a keeper for it if its inputs could use the
 * snapshot. That sets `lessons`, and snapshots are open then. */
void muster_fuzz_open_first_start(struct muster_fuzz *x);
/* The time of that snapshot, from what the baseline has shown so far; 0: there is none. */
muster_time muster_fuzz_first_snapshot(const struct muster_scenario *s,
                                       const struct muster_first_start *start,
                                       const struct muster_run_profile *profile);
/* After the baseline, tell that keeper what it has shown. */
void muster_fuzz_share_lessons(const struct muster_fuzz *x);
void muster_fuzz_close_first_start(struct muster_fuzz *x);
/* Whether the written run is the same if it resumes a start of the baseline. */
bool muster_fuzz_can_start_as_baseline(const struct muster_scenario *written,
                                       const struct muster_scenario *baseline);
/* For the `lead` of the written run's job (snapshots.h). This observes the start as the baseline,
 * and the run must then pass its further records to `start->watch`. */
muster_time muster_fuzz_lead_first_start(struct muster_fuzz *x, struct muster_shared_start *start,
                                         bool *ret_is_private);
/* In a branch of that keeper, before an input runs. */
void muster_fuzz_take_lessons(struct muster_fuzz *x);

/* fuzz_costs.c: decide whether a new plan runs twice, and what it may cost. */
void muster_fuzz_limit_costs(struct muster_fuzz *x, uint32_t input);
/* In a worker: whether the input has exceeded its `cost_max` with this much so far. */
bool muster_fuzz_is_too_costly(const struct muster_fuzz *x, uint32_t input, uint32_t starts,
                               struct muster_run_work work);
/* In the parent: instead of merging such an input, let its cells wait for the cheap ones. */
void muster_fuzz_postpone(struct muster_fuzz *x, uint32_t input);

/* fuzz_early_end.c: the `early_end` of a new plan. */
muster_time muster_fuzz_early_end(const struct muster_fuzz *x, uint32_t input);
/* Likewise: set its `hangs`, and tell whether a failure is one of them. */
void muster_fuzz_list_hangs(struct muster_fuzz *x, uint32_t input);
bool muster_fuzz_is_listed_hang(const struct muster_fuzz *x, uint32_t input,
                                const struct muster_scenario *s,
                                const struct muster_run_result *result);

/* fuzz_findings.c: count the failure of an input as known, or towards a finding, new or not.
 * Returns the hash of its symptom. */
uint32_t muster_fuzz_add_failure(struct muster_fuzz *x, uint32_t input);
static inline uint32_t muster_fuzz_symptom_hash(const char *symptom)
{
    return muster_crc32c(0, symptom, strlen(symptom));
}
/* The known finding that excuses the failure of an input, whose scenario is s; or null. */
struct muster_known_finding *muster_fuzz_known_for(const struct muster_fuzz *x, uint32_t input,
                                                   const struct muster_scenario *s,
                                                   const struct muster_run_result *result);
/* Whether that would make a new finding. s: the input's scenario. */
bool muster_fuzz_is_new(const struct muster_fuzz *x, uint32_t input,
                        const struct muster_scenario *s, const struct muster_run_result *result);
/* Whether the failure of an input, whose scenario is s, would only be counted. */
bool muster_fuzz_is_duplicate(const struct muster_fuzz *x, uint32_t input,
                              const struct muster_scenario *s,
                              const struct muster_run_result *result);
/* Work through the queue, up to a finding that a worker must shrink. True: there is one. */
bool muster_fuzz_settle_findings(struct muster_fuzz *x);
/* Take that finding as the worker has left it, or as a draft if none has finished it. */
void muster_fuzz_finish_finding(struct muster_fuzz *x);
/* The known finding that excuses a failure in the scenario of this name and origin, or null. The
 * other parameters are those of muster_known_excuses. */
struct muster_known_finding *muster_fuzz_find_known(const struct muster_fuzz *x,
                                                    const char *scenario, uint64_t origin,
                                                    const struct muster_failure_key *key,
                                                    const struct muster_scenario *s,
                                                    muster_fault_set added);
/* The user's timeline, to which an input adds faults; null if there is none. */
const struct muster_doc *muster_fuzz_own_entries(const struct muster_plan_frame *frame);

/* fuzz_hidden.c: in a worker, run an input, and fill its `seen`. */
void muster_fuzz_run(struct muster_fuzz *x, uint32_t input, struct muster_run_result *result);
/* fuzz_run.c: the same, but only for its first failure. Returns the known finding that excuses
 * that, or null. */
struct muster_known_finding *muster_fuzz_simulate(struct muster_fuzz *x, uint32_t input,
                                                  struct muster_run_result *result);
/* In a worker of `run_written`: begin to observe a run as the baseline in slot 0. Returns the sink
 * for its records. A process observes one run at a time. */
muster_record_sink muster_fuzz_watch_baseline(struct muster_fuzz *x, void **ret_cookie);
/* The baseline would have had the verdict of that run, so it need not run. */
void muster_fuzz_accept_baseline(struct muster_fuzz *x, const struct muster_world *w);
/* fuzz_window.c: keep the workers busy until all inputs have run and all findings are settled. */
enum muster_jobs_end muster_fuzz_run_window(struct muster_fuzz *x);
/* A `tick` for runs outside of the window. cookie: the campaign. */
void muster_fuzz_show_progress(void *cookie);
/* Run slot 0 alone, without merging it. */
enum muster_jobs_end muster_fuzz_run_baseline(struct muster_fuzz *x);

/* fuzz.c: put the next file or new input into a free slot. False if none is left. */
bool muster_fuzz_next_input(struct muster_fuzz *x, uint32_t input);
/* Count a result, and write its files at once, so that a killed campaign loses little. */
void muster_fuzz_merge(struct muster_fuzz *x, uint32_t input);
/* How many inputs this shard has before the one with this number. */
uint64_t muster_fuzz_position(const struct muster_fuzz *x, uint64_t seed);
/* True once in each `period` of positions, starting at 0. The place within the period moves on, or
 * it would always meet the same strategy. */
static inline bool muster_fuzz_is_due(uint64_t position, uint64_t period)
{
    return position % period == position / period * 5 % period;
}
bool muster_fuzz_has_real_programs(const struct muster_fuzz *x);
/* Whether the campaign may outlast its default time. */
bool muster_fuzz_is_extended(const struct muster_fuzz *x);
/* Whether the one failure that was asked for is found, so that later results do not count. */
bool muster_fuzz_has_first_failure(const struct muster_fuzz *x);
/* The CPU time since `started`, in ns. */
muster_dur muster_fuzz_cpu(const struct muster_fuzz *x);
/* True if time is up, or if the one failure that was asked for is found. */
bool muster_fuzz_is_over(const struct muster_fuzz *x);

/* fuzz_resume.c: set `next`, and take what an unfinished shard has spent from its budget. */
void muster_fuzz_resume(struct muster_fuzz *x);
/* Save where a restart continues. is_finished: x->code is final, and a restart gets a new budget.
 * An error goes to `say` and x->code. */
void muster_fuzz_save_position(struct muster_fuzz *x, bool is_finished);
/* Record that a restart could not begin, so that the merge does not take the old state for it. */
void muster_fuzz_save_refusal(const struct muster_fuzz *x, int code);
/* The state of this shard before its first run. */
struct muster_shard_state muster_fuzz_identity(const struct muster_fuzz *x);

/* fuzz_files.c. Errors go to `say`; functions that return int return an exit code.
 * Write a plan into the corpus folder, unless it is there already. */
int muster_fuzz_save_plan(const struct muster_fuzz *x, const struct muster_plan *p);
/* Save the number of the next input, so that the next campaign continues there. */
int muster_fuzz_save_next(const struct muster_fuzz *x, uint64_t next);
uint64_t muster_fuzz_load_next(const struct muster_fuzz *x);
/* Write the input that failed into the folder of findings, and its path into *f. */
int muster_fuzz_save_draft(const struct muster_fuzz *x, const struct muster_fuzz_failure *failure,
                           struct muster_fuzz_finding *f);
/* The next three are for the first failure in the queue. Shrink it and write it in place of the
 * draft. If it shrinks to the same as an earlier finding, delete the draft and set f->same. */
int muster_fuzz_save_finding(struct muster_fuzz *x, struct muster_fuzz_finding *f);
/* Keep a finding that will not be shrunk in OUT/unshrunk instead. Returns 0 or MUSTER_EXIT_IO. */
int muster_fuzz_set_aside(const struct muster_fuzz *x, struct muster_fuzz_finding *f);
/* Write a variant there, too. */
int muster_fuzz_save_variant(const struct muster_fuzz *x, struct muster_fuzz_variant *v);
/* fuzz_shrink.c: shrink a finding within the budget. False if it has stayed as it is. */
bool muster_fuzz_shrink(const struct muster_fuzz *x, struct muster_finding_file *file);
/* What is then left of that budget to narrow its damage, in ns. */
muster_dur muster_fuzz_time_for_blame(const struct muster_fuzz *x);
/* fuzz_stored.c: put a file into a slot: as a plan, or as it stands if it matches no frame. False
 * if it cannot be used, which is counted. */
bool muster_fuzz_load_input(struct muster_fuzz *x, uint32_t input, const char *path);
/* Whether a scenario is a finding that has been shrunk. */
static inline bool muster_fuzz_is_shrunk(const char *text)
{
    return strncmp(text, "# Fails: ", strlen("# Fails: ")) == 0;
}
/* The document of a finding with the Lua code that its scenario has now, in *m: with its own copy
 * it would fail forever. finding->root if it comes from no fuzzed scenario with a script. */
const struct muster_doc *muster_fuzz_with_current_script(const struct muster_fuzz *x,
                                                         const struct muster_scenario *finding,
                                                         struct muster_memory *m);
/* The scenario of an input as text. room: used for a plan. */
const char *muster_fuzz_text_of(const struct muster_fuzz *x, uint32_t input,
                                char room[static MUSTER_PLAN_TEXT_MAX]);

/* ---- fuzz_origins.c: an origin is a hash of the real path of a file that the user wrote ---- */

/* 0 is an origin that is not known, so that only names count. */
static inline bool muster_fuzz_origins_agree(uint64_t a, uint64_t b)
{
    return a == 0 || b == 0 || a == b;
}
/* That of a scenario to fuzz, of a frame, and of a finding or corpus input. */
uint64_t muster_fuzz_own_origin(const struct muster_scenario *s);
uint64_t muster_fuzz_frame_origin(const struct muster_fuzz *x, uint32_t frame);
uint64_t muster_fuzz_stored_origin(const struct muster_fuzz *x, const struct muster_scenario *s);
/* Whether a known finding comes from the scenario with this name and origin, or from a frame's. */
bool muster_fuzz_known_is_of(const struct muster_known_finding *known, const char *scenario,
                             uint64_t origin);
bool muster_fuzz_known_is_of_frame(const struct muster_fuzz *x,
                                   const struct muster_known_finding *known, uint32_t frame);
/* What messages call a frame. */
const char *muster_fuzz_label(const struct muster_fuzz *x, uint32_t frame);

/* ---- fuzz_examples.c: a note about an action gets the first input that shows it ---- */

/* In the worker, after a run. */
void muster_fuzz_list_shown(struct muster_fuzz_observations *seen, const struct muster_world *w);
/* When the input is merged. */
void muster_fuzz_keep_examples(struct muster_fuzz *x, uint32_t input);
/* When all workers have ended: write those whose notes no run has refuted, and free all. */
void muster_fuzz_save_examples(struct muster_fuzz *x);

/* ---- fuzz_suspects.c: an input whose run has failed is on disk until it has its verdict ---- */

/* In the parent, often: save the inputs in the window that have come under suspicion. */
void muster_fuzz_save_suspects(struct muster_fuzz *x);
/* Delete the file of an input that has been merged. */
void muster_fuzz_clear_suspect(struct muster_fuzz *x, uint32_t input);
/* The draft of a new finding could not be written: keep its input instead, in `f->input`. */
void muster_fuzz_keep_input(struct muster_fuzz *x, uint32_t input, struct muster_fuzz_finding *f);
/* Once the finding is settled: name that file, or delete it if the finding has a better one. */
void muster_fuzz_settle_input(const struct muster_fuzz *x, struct muster_fuzz_finding *f);
/* When all workers have ended: report the files that are left. Only an interrupt or an error leaves
 * any, so the exit code is not 0. */
void muster_fuzz_report_suspects(struct muster_fuzz *x);
/* Write a plan to OUT/unshrunk/PREFIX-NUMBER.yaml. Returns that path, in *m; null if there is no
 * OUT, or after an error. */
const char *muster_fuzz_save_plan_aside(struct muster_fuzz *x, const struct muster_plan *p,
                                        const char *prefix, struct muster_memory *m);
/* The same for an input, which may have no plan. */
const char *muster_fuzz_save_input(struct muster_fuzz *x, uint32_t input, const char *prefix,
                                   struct muster_memory *m);

/* ---- fuzz_unjudged.c ---- */

/* These two are for a worker, once an input has run. s: its scenario. The second sets r->unjudged,
 * which may take a control run. */
struct input_facts muster_fuzz_facts_of(const struct muster_fuzz *x, uint32_t input,
                                        const struct muster_scenario *s,
                                        const struct muster_run_result *r);
void muster_fuzz_judge_input(struct muster_fuzz *x, uint32_t input, const struct muster_scenario *s,
                             struct muster_run_result *r);
/* In the parent: save the input, tell the user, and ask less from now on. */
void muster_fuzz_learn_unjudged(struct muster_fuzz *x, uint32_t input);

#endif
