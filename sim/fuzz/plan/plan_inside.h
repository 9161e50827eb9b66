/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with plan.h: functions that the files in sim/fuzz share.
 *
 * p is the plan, f its frame, and r the generator that a function draws from. Never draw in two
 * arguments of one call: compilers evaluate them in different orders. */
#ifndef MUSTER_SIM_FUZZ_PLAN_PLAN_INSIDE_H
#define MUSTER_SIM_FUZZ_PLAN_PLAN_INSIDE_H

#include "config/yaml/document_write.h"
#include "sim/document/document_parts.h"
#include "sim/fuzz/plan/plan.h"
#include "sim/hosts.h"
#include "sim/scenario/fault_traits.h"

/* The default `from` of a frame that does not adapt. Before it, voters write their first state. */
#define PLAN_FIRST (2 * MUSTER_SECOND)

#define X(id, name, what) | MUSTER_ASSUME_##id
enum { PLAN_ASSUMPTIONS = 0 MUSTER_ASSUMPTIONS(X) }; /* all assumptions */
#undef X

/* The longest latency of a slow Redis, in renewals: enough for two attempts to become leader. */
#define SLOWEST 4

/* Sets of faults. */
#define FAULT(id)  MUSTER_FAULT_SET(id)
#define TAKES_DOWN (FAULT(CRASH) | FAULT(CRASH_TORN) | FAULT(CRASH_LOST) | FAULT(STOP))
#define PLAN_STORE_BIT(id, name, what) | FAULT(STORE_##id)
#define PLAN_DISK_BIT(id, name, what)  | FAULT(DISK_##id)

#define NETWORK_FAULTS                                                                             \
    (FAULT(PARTITION) | FAULT(PARTITION_ONE_WAY) | FAULT(LINK) | FAULT(RESET) | FAULT(RESET_SILENT))
/* Only a host of real programs adds these to its fuzz profile. */
#define STREAM_FAULTS  (FAULT(ANSWER) | FAULT(SHORT_READS) | FAULT(NO_REPLY))
#define PROGRAM_FAULTS faults_with(FAULT_FOR_PROGRAMS)
#define STORE_FAULTS (FAULT(CLOCK_STORE) MUSTER_STORE_FAULTS(PLAN_STORE_BIT))
#define DISK_FAULTS  (FAULT(CRASH_TORN) | FAULT(CRASH_LOST) MUSTER_DISK_FAULTS(PLAN_DISK_BIT))

/* Events that an entry can wait for. */
#define NOTE(id)     (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)
#define DISK_REQUEST (MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK)

/* Whether network, clocks, disk and stories are drawn, and do not come from a scenario. */
static inline bool plan_has_own_surroundings(const struct muster_plan_frame *f)
{
    return !f->base || f->bounds.surroundings;
}

/* Whether the scenario's `fuzz` section has this key. */
static inline bool plan_sets(const struct muster_plan_frame *f, const char *key)
{
    return f->scenario && muster_doc_get(muster_doc_get(f->scenario->root, "fuzz"), key);
}

static inline bool plan_runs_programs(const struct muster_plan *p)
{
    return p->scenario && !(muster_host_of(p->scenario)->capabilities & MUSTER_HOST_SNAPSHOTS);
}

/* Whether runs of real programs have shown which faults can matter. */
static inline bool plan_is_guided(const struct muster_plan_frame *f)
{
    return f->real_programs && f->baseline;
}

/* Whether the entry lasts until the other nodes have made progress. */
static inline bool plan_is_held(const struct muster_plan_entry *e)
{
    return e->lasts == 0 && entry_value(e, "until_progress");
}

/* Whether the entry crashes a member that is not restarted. */
static inline bool plan_crash_is_for_good(const struct muster_plan_entry *e)
{
    return e->fault == MUSTER_FAULT_CRASH && e->lasts == 0 && !plan_is_held(e);
}

/* Remove the entries from `from` to before `to`, if there are any. */
static inline void plan_remove_entries(struct muster_plan *p, uint32_t from, uint32_t to)
{
    if (from >= to)
        return;
    memmove(&p->entry[from], &p->entry[to], (p->count - to) * sizeof p->entry[0]);
    p->count -= to - from;
}

/* How many more entries fit. */
static inline uint32_t plan_room(const struct muster_plan *p)
{
    return MUSTER_PLAN_ENTRIES_MAX - p->count;
}

/* ---- plan_timeline.c: a position counts given and generated entries ---- */

static inline uint32_t plan_size(const struct muster_plan *p)
{
    return p->given.count + p->count;
}

const struct muster_plan_entry *plan_at(const struct muster_plan *p, uint32_t position);
/* The position of p->entry[index]. */
uint32_t plan_position(const struct muster_plan *p, uint32_t index);
uint32_t plan_generated_before(const struct muster_plan *p, uint32_t position);
/* Sort the timeline by time. Simultaneous entries keep their order. */
void plan_sort(struct muster_plan *p);

/* ---- drawn_values.c ---- */

static inline unsigned below(struct muster_random *r, uint32_t n)
{
    return (unsigned)muster_random_below(r, n);
}

static inline bool one_in(struct muster_random *r, uint32_t n)
{
    return muster_random_below(r, n) == 0;
}

/* A weighted choice in one pass: whether this candidate replaces the one chosen so far. *total is
 * the sum of the earlier weights. */
static inline bool draw_replaces(struct muster_random *r, uint64_t weight, uint64_t *total)
{
    *total += weight;
    return weight > 0 && muster_random_below(r, *total) < weight;
}

/* A generator whose draws leave those of *r as they are. salt: any constant, one for each use. */
static inline struct muster_random side_generator(const struct muster_random *r, uint64_t salt)
{
    return (struct muster_random){r->state ^ salt};
}

/* Draw a number from low to high, with the same chance for every order of magnitude. 0 < low. */
uint64_t draw_wide(struct muster_random *r, uint64_t low, uint64_t high);
/* Draw the index of one of the bits that are set; 0 if none is. */
uint32_t draw_bit(struct muster_random *r, muster_fault_set set);
/* Draw a length in whole microseconds: short to read, but fine enough to hit between two events. */
muster_dur draw_length(struct muster_random *r, muster_dur low, muster_dur high);
/* The same, but no longer than faults may last. */
muster_dur draw_stay(const struct muster_plan_frame *f, muster_dur low, muster_dur high,
                     struct muster_random *r);

/* The members that faults may hit. */
struct muster_member_set plan_members(const struct muster_plan_frame *f);
/* Whether these are all members. Only then can entries name roles such as `leader`. */
bool is_everybody(const struct muster_plan_frame *f);
/* Draw the index, or the name, of one of them. */
uint32_t draw_index(const struct muster_plan_frame *f, struct muster_random *r);
const char *draw_member(const struct muster_plan_frame *f, struct muster_random *r);

/* Draw a type of anomaly, or a phase. The plan must allow that fault. */
const char *draw_anomaly(const struct muster_plan *p, struct muster_random *r);
const char *draw_phase(const struct muster_plan *p, struct muster_random *r);

/* ---- entries ---- */

/* moment.c: draw a whole entry of a fault that the plan allows, and append it. False, and no entry,
 * for MUSTER_FAULT_NONE, a full plan, or keys that do not fit. */
bool plan_add_drawn(struct muster_plan *p, const struct muster_plan_frame *f, uint32_t fault,
                    struct muster_random *r);
/* moment.c: draw the time or event of an entry, and its length. */
void entry_draw_when(struct muster_plan_entry *e, const struct muster_plan *p,
                     const struct muster_plan_frame *f, struct muster_random *r);
/* moment.c: draw a time from `first` to `calm`. */
muster_time draw_time(const struct muster_plan *p, struct muster_random *r);
/* entry.c: draw what an entry does, and which members it hits. False if that is impossible. */
bool entry_draw_what(struct muster_plan_entry *e, const struct muster_plan *p,
                     const struct muster_plan_frame *f, struct muster_random *r);
/* moment.c: whether this kind of fault always has a `for`. */
bool plan_fault_lasts(uint32_t fault);
/* entry.c: the names of some members and then `last`, which may be null. Ends with null. */
struct plan_names {
    const char *at[MUSTER_MEMBERS_MAX + 2];
};
struct plan_names plan_names(const struct muster_plan_frame *f, struct muster_member_set members,
                             const char *last);
/* For ENTRY_SET: one name, or a list of several. */
#define NODES(key, f, members) plan_one_or_list(key, plan_names(f, members, NULL).at)
static inline struct plan_value plan_one_or_list(const char *key, const char *const *names)
{
    return names[0] && !names[1] ? WORD(key, names[0]) : WORDS(key, names);
}
/* The same for all members that faults may hit. */
#define ALL_NODES(key, f) plan_one_or_list(key, plan_all_names(f).at)
struct plan_names plan_all_names(const struct muster_plan_frame *f);
/* entry.c: make the entry a partition of two lists of names, as ENTRY_SET would. */
bool entry_partition(struct muster_plan_entry *e, const char *const *from, const char *const *to);
/* read_entries.c: set base->given, in f->memory. */
void plan_read_given(struct muster_plan *base, struct muster_plan_frame *f);
/* read_entries.c: read the timeline of a written plan. False as for muster_plan_read. */
bool plan_read_entries(struct muster_plan *p, const struct muster_scenario *s);
/* repair_plan.c: move all entries into their bounds, and sort them. */
void plan_repair(struct muster_plan *p);
/* fit_model.c: change or remove the entries of a repaired plan that break `without` or `at_once`.
 * Returns whether it has removed any. */
bool plan_fit_model(struct muster_plan *p, const struct muster_plan_frame *f,
                    struct muster_random *r);

/* ---- dns_faults.c ---- */

/* As entry_draw_what. It may move the entry in time. */
bool entry_draw_dns(struct muster_plan_entry *e, const struct muster_plan *p,
                    const struct muster_plan_frame *f, struct muster_random *r);
/* Whether the node may restart with a new address: others must find it by name. */
bool plan_may_readdress(const struct muster_plan *p, const struct muster_plan_frame *f,
                        uint32_t node);
/* "new" or null. Draws nothing unless `who` is such a node. */
const char *draw_address(const struct muster_plan *p, const struct muster_plan_frame *f,
                         const char *who, struct muster_random *r);

/* ---- sections ---- */

struct plan_line {
    char *at;
    size_t size, used;
};
/* draw.c: append to a line. A part that does not fit is left out entirely. */
void plan_append(struct plan_line *o, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* draw.c: the generator of an input. */
struct muster_random plan_generator(uint64_t seed);
/* draw.c: fill a new plan with all but its faults. Returns the generator to continue with. */
struct muster_random plan_begin(struct muster_plan *p, const struct muster_plan_frame *f,
                                uint64_t seed);
/* draw.c: add the faults of the system's hook, and repair the plan. */
void plan_finish(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r);
/* draw.c: sometimes drop an assumption; then derive p->allowed from p->possible. */
void draw_assumptions(struct muster_plan *p, struct muster_random *r);

/* draw.c: draw p->network, p->clocks and p->disk. */
void draw_network(struct muster_plan *p, struct muster_random *r);
void draw_clocks(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r);
void draw_disk(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r);
/* drawn_config.c: draw the keys of `fuzz: {config: …}`. Draws nothing if the frame has none. */
void draw_config(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r);
/* Write what a plan keeps of a cluster that `fuzz.config` of *s varies: `config`, and on a second
 * line the varied keys of `groups`. */
void plan_put_drawn(struct muster_text *t, const struct muster_scenario *s,
                    const struct muster_doc *cluster);
/* Write the scenario's `cluster` with such a text applied. */
void plan_put_cluster(struct muster_text *t, const struct muster_doc *cluster, const char *drawn);

/* ---- write_plan.c ---- */

#define PLAN_NAME_KEPT 127 /* bytes of a scenario's name that begin the names of its plans */

/* Whether plans take over this top-level section of a scenario. */
bool plan_keeps_section(const struct muster_scenario *s, const struct muster_doc *section);
/* The length of a plan as YAML. */
size_t plan_text_length(const struct muster_plan *p);
/* Append the system's liveness properties if the scenario names none: most bugs show in what
 * remains after the faults. */
void plan_put_liveness(struct muster_text *t, const struct muster_scenario *s);
/* Whether an entry is one of those that muster_plan_write adds to end the faults. */
bool plan_is_tail(const struct muster_plan *p, const struct muster_plan_entry *e);

/* ---- fault_limits.c ---- */

/* Operator commands, which a system has to ask for in its fuzz profile. */
#define PLAN_ENHANCED_FAULTS (FAULT(ANOMALY) | FAULT(PHASE) | FAULT(DRY_RUN) | FAULT(ACKNOWLEDGE))
#define PLAN_POLICY_FAULTS   (FAULT(REQUEST) | FAULT(TELL) | FAULT(RELOAD))
#define PLAN_COMMANDS        faults_with(FAULT_FOR_OPERATORS)

/* Faults that do nothing with so many Redis replicas. changes: there are several configs. */
muster_fault_set plan_senseless(uint32_t replicas, bool changes);
/* The faults that break one of these assumptions. */
muster_fault_set plan_breaking(uint32_t assumptions);
/* The system's profile, without the faults that have nothing to act on in this scenario. */
struct muster_fuzz_profile plan_profile(const struct muster_scenario *s);
/* All faults that a profile excludes with a reason. */
muster_fault_set plan_excluded(const struct muster_fuzz_profile *profile);
/* Set p->possible and p->allowed by the profile of the plan's sampled config. */
void plan_limit_faults(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_fuzz_profile *sampled);

/* ---- registered in sim/builtin ---- */

/* Hand-written generators for one system. */
struct plan_generators {
    /* Generate a cluster, for a frame without a scenario. */
    void (*cluster)(struct muster_plan *p, const struct muster_plan_frame *f,
                    struct muster_random *r);
    /* Add the fault patterns that the plan allows. */
    void (*patterns)(struct muster_plan *p, const struct muster_plan_frame *f,
                     const struct muster_plan_frame *aimed, struct muster_random *r);
    /* As entry_draw_what, for an entry whose words only the system knows: one of
     * PLAN_POLICY_FAULTS, or sometimes `health`. */
    bool (*entry)(struct muster_plan_entry *e, const struct muster_plan_frame *f,
                  struct muster_random *r);
};
/* Null for a system without any. */
const struct plan_generators *plan_generators_of(const struct muster_system *system);

#endif
