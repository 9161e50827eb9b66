/* SPDX-License-Identifier: Apache-2.0 */
/* Plans: the random inputs of `muster fuzz`.
 *
 * A plan is drawn, or made from an earlier one, and written as an ordinary scenario. That text is
 * what runs, so every bug that is found has a scenario already.
 *
 * A plan has two parts. Until `calm`, faults occur. Then all members are restarted, and no further
 * faults occur for as long as liveness properties need. No fault breaks an assumption that the
 * scenario makes.
 *
 * A plan depends on nothing but the seed and the frame: not on times, addresses or hashes.
 */
#ifndef MUSTER_SIM_FUZZ_PLAN_PLAN_H
#define MUSTER_SIM_FUZZ_PLAN_PLAN_H

#include "core/base/text.h"
#include "core/random.h"
#include "sim/arena.h"
#include "sim/fuzz/plan/plan_entry.h"
#include "sim/judge/hidden_failures.h"
#include "sim/luck.h"
#include "sim/scenario/config_choices.h"
#include "sim/scenario/fuzz_faults.h"
#include "sim/stretch.h"
#include "sim/system.h"

#define MUSTER_PLAN_ENTRIES_MAX   48
#define MUSTER_PLAN_HEAD_MAX      16384
#define MUSTER_PLAN_PART_MAX      1024
#define MUSTER_PLAN_TEXT_MAX      (4 << 20) /* bytes of a plan as YAML; too many for the stack */
#define MUSTER_PLAN_CHANGES_MAX   8         /* of luck */

/* Data that all plans of one origin share. */
struct muster_plan_frame {
    const char *name; /* plans are named NAME-SEED */
    const struct muster_system *system;
    uint32_t members;
    const char *names[MUSTER_MEMBERS_MAX];
    struct muster_fuzz_bounds bounds;
    uint32_t crash_variants; /* that the scenario allows; see fuzz_faults.h */
    bool spares_members; /* the scenario's `nodes` leaves some out, and one of them may lead */
    uint32_t items;      /* work items that the scenario's own timeline submits to each member */
    uint32_t file_kib;   /* of the scenario's disks; 0: it does not say */
    const struct muster_doc *cluster; /* the scenario's section; null: there is no scenario */
    struct muster_plan *base;         /* the plan of the scenario; null: clusters are drawn, too */
    const struct muster_scenario *scenario; /* null: there is none */
    bool adapts;        /* the system has no generators of its own, so it needs a baseline */
    bool real_programs; /* runs are slow, and timers leave no records */
    struct muster_memory memory;
    /* Set by the campaign: */
    bool unguided;                          /* use no fault patterns */
    const struct muster_baseline *baseline; /* null: none has run */
    const struct muster_avoidance *avoidance; /* of settings; null: none are avoided */
    const struct muster_scenario *finding;  /* that it searches around; else null */
    /* For real programs, in `memory`; else null. The second has what files say about it. */
    struct muster_matrix *matrix, *stored_matrix;
    muster_fault_set withheld;              /* kinds that are not due yet */
};

/* The scenario's own entries, which all its plans have unchanged. The frame owns the arrays. */
struct muster_plan_given {
    const struct muster_plan_entry *entry;          /* in the order of the file */
    const struct muster_plan_entry *const *by_time; /* the same entries */
    uint32_t count;
    bool is_sorted; /* this plan has them by time */
};

struct muster_plan {
    const char *name;    /* the name of the frame */
    uint64_t seed;       /* the number of the input; the seed of the run, or of its last change */
    uint64_t first_seed; /* the seed of the run, if its luck changes or `keeps_seed` */
    bool keeps_seed;
    uint8_t file_system; /* that its seed must select: MUSTER_MODEL_EXT4 or _XFS; 0: any */
    bool has_set_up_commands; /* the timeline prepares the system: see first_start.h */
    uint8_t pattern;  /* that has generated it: an index of muster_patterns */
    uint32_t depth;   /* how many follow-ups (guide.h) lead to it from a fresh input */
    const struct muster_doc *date; /* its `clocks.date` if the other clocks are drawn; else null */
    /* If the frame adapts, sections are written from its scenario, and `head` has only the sampled
     * `config`, if any. So a corpus always runs the current script. Otherwise null. */
    const struct muster_scenario *scenario;
    const struct muster_scenario *origin; /* what a stored copy takes changes or secrets from */
    struct muster_luck_change change[MUSTER_PLAN_CHANGES_MAX];
    uint32_t change_count;
    /* For each key of `fuzz.config`, the class of its value (avoidance.h); 0: none was drawn. */
    uint8_t setting[MUSTER_FUZZ_CHOICES_MAX];
    bool is_trial; /* later inputs would share settings that may not start, so they wait for it */
    muster_dur duration;
    struct muster_stretch stretch; /* `duration`, `calm` and `load_until` include it */
    muster_time load_until;        /* replaces `workload.until`; 0: that stays */
    struct muster_hidden_failure hidden; /* what its run judges first */
    bool daemons; /* the real musterd runs it */
    muster_time first, calm; /* faults are drawn between these times */
    uint32_t voters, replicas, targets;
    uint32_t assumptions;     /* the assumptions (MUSTER_ASSUME_*) that hold … */
    uint32_t upheld;          /* … and those that the scenario declares as true */
    uint32_t dropped;         /* those that the fuzz profile drops for this config */
    uint32_t drift_ppm;       /* the largest drift that the assumption allows */
    muster_dur pace;          /* renew_every, or a 30th of the duration: the scale of all times */
    muster_dur deadline;      /* renew_deadline */
    muster_fault_set possible;        /* a bit for each enum muster_fault that makes sense … */
    muster_fault_set allowed; /* … and for each that breaks no assumption: these are drawn */
    const char *const *notes; /* notes of a process other than `muster`; ends with null */
    uint16_t (*trigger)(uint16_t kind); /* `fuzz_trigger` of the host; may be null */
    char target[MUSTER_NAME_MAX + 1]; /* a target for faults; empty: none */
    char anomaly[MUSTER_PLAN_ANOMALIES_MAX][MUSTER_NAME_MAX + 1]; /* types that policies handle */
    uint32_t anomalies;
    char phase[MUSTER_PLAN_PHASES_MAX][MUSTER_NAME_MAX + 1]; /* phases in all configurations */
    uint32_t phases;
    char config[MUSTER_CONFIGS_MAX][MUSTER_NAME_MAX + 1]; /* configurations for restarts */
    uint32_t configs;
    struct muster_plan_given given;
    /* muster_plan_copy copies only the used part of the fields from here on. */
    char head[MUSTER_PLAN_HEAD_MAX];    /* sections as YAML, except those below */
    char network[MUSTER_PLAN_PART_MAX]; /* one line, or empty */
    char clocks[MUSTER_PLAN_PART_MAX];
    char disk[MUSTER_PLAN_PART_MAX];
    uint32_t count;
    struct muster_plan_entry entry[MUSTER_PLAN_ENTRIES_MAX]; /* the generated ones */
};

/* Create a frame for a number of nodes (1..MUSTER_MEMBERS_MAX), or from a scenario. *base gets the
 * plan of the scenario, and must live as long as the frame, as the scenario must. Returns false
 * with *problem if the scenario is too large or leaves no fault to draw. */
void muster_plan_frame_empty(struct muster_plan_frame *f, uint32_t nodes);
bool muster_plan_frame_of(struct muster_plan_frame *f, struct muster_plan *base,
                          const struct muster_scenario *s, const char **problem);
/* Free a frame that was created. Its plans become invalid. */
void muster_plan_frame_free(struct muster_plan_frame *f);
/* The kinds of faults that are never added to a scenario, by reason. A set may be empty. Those that
 * its system excludes come first. */
#define MUSTER_PLAN_REASONS (MUSTER_PLAN_EXCLUDED_MAX + 14)
struct muster_left_out {
    muster_fault_set faults;
    const char *reason;
    uint32_t variants; /* of crashes */
    const char *key;   /* of `fuzz`, which can turn them on; null: none can */
};
void muster_plan_left_out(const struct muster_scenario *s,
                          struct muster_left_out ret[MUSTER_PLAN_REASONS]);

/* The kinds of faults that apply to a scenario, whatever its `fuzz` section says. */
muster_fault_set muster_plan_faults(const struct muster_scenario *s);

/* Copy the used part. The rest of *to is undefined. */
void muster_plan_copy(struct muster_plan *to, const struct muster_plan *from);

/* Draw the plan of a seed. */
void muster_plan_draw(struct muster_plan *p, const struct muster_plan_frame *f, uint64_t seed);
/* Mutate a plan: *p gets a copy of *from with changes, some with entries of *other, which may be
 * the same plan. */
void muster_plan_mutate(struct muster_plan *p, const struct muster_plan_frame *f,
                        const struct muster_plan *from, const struct muster_plan *other,
                        uint64_t seed);

/* The seed with which the run of a plan begins. */
static inline uint64_t muster_plan_first_seed(const struct muster_plan *p)
{
    return p->change_count > 0 || p->keeps_seed ? p->first_seed : p->seed;
}

/* Whether records of this kind have a name that `when` accepts. The frame must adapt. */
bool muster_plan_can_wait_for(const struct muster_plan *p, uint16_t kind);

/* A bit for each of p->entry that had an effect in the finished run in an arena. s: the scenario
 * that was loaded from the plan's text. */
uint64_t muster_plan_effective(const struct muster_plan *p, const struct muster_scenario *s,
                               const struct muster_arena *a);
static_assert(MUSTER_PLAN_ENTRIES_MAX <= 64, "a set of entries is a word");

/* Write a plan as YAML. Every plan fits. Returns the length. */
size_t muster_plan_write(const struct muster_plan *p, char text[MUSTER_PLAN_TEXT_MAX]);
/* Read a plan back from a scenario that was loaded from such a text. False if it belongs to another
 * frame, lacks one of the entries of the frame's scenario, or does not fit. */
bool muster_plan_read(struct muster_plan *p, const struct muster_plan_frame *f,
                      const struct muster_scenario *s);

#endif
