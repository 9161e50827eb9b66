/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with plan.h: functions that the files in sim/fuzz share. */
#ifndef MUSTER_SIM_FUZZ_PLAN_INSIDE_H
#define MUSTER_SIM_FUZZ_PLAN_INSIDE_H

#include "sim/fuzz/plan.h"

/* The earliest time of a fault that is not `early`. Before it, voters write their first state. */
#define PLAN_FIRST (2 * MUSTER_SECOND)

#define X(id, name, what) | MUSTER_ASSUME_##id
enum { PLAN_ASSUMPTIONS = 0 MUSTER_ASSUMPTIONS(X) }; /* all assumptions */
#undef X

/* The longest latency of a slow Redis, in renewals: enough for two attempts to become leader. */
#define SLOWEST 4

/* Draw a number from low to high, with the same chance for every order of magnitude. 0 < low. */
uint64_t draw_wide(struct muster_random *r, uint64_t low, uint64_t high);
/* Draw the index of one of the bits that are set; 0 if none is. */
uint32_t draw_bit(struct muster_random *r, uint64_t set);

/* Draw a length in whole microseconds: short to read, but fine enough to hit between two events. */
muster_dur draw_length(struct muster_random *r, muster_dur low, muster_dur high);

/* moment.c: draw a whole entry for a fault that the plan allows. False if that is impossible. */
bool entry_draw(struct muster_plan_entry *e, const struct muster_plan *p,
                const struct muster_plan_frame *f, uint32_t fault, struct muster_random *r);
/* fault_series.c: sometimes add a series of faults that do harm only together. */
void series_draw(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r);
/* series.c: sometimes add one of the series that most other faults would spoil. True if it has
 * dropped other faults, and the plan should get no more. */
bool series_draw_delicate(struct muster_plan *p, const struct muster_plan_frame *f,
                          const struct muster_random *r);
/* series_often.c: in half of the plans, put a series in place of the drawn faults, if the
 * scenario's `often` calls for one. True if it has. */
bool series_draw_often(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_random *r);
/* series_recovery.c: sometimes put a series around actions, orders or work in place of faults. */
void series_draw_recovery(struct muster_plan *p, const struct muster_plan_frame *f,
                          struct muster_random *r);
/* series_founding.c: sometimes add a power cut while a drawn cluster is founded. */
void series_draw_founding(struct muster_plan *p, const struct muster_plan_frame *f,
                          const struct muster_random *r);
/* series_rules.c: sometimes put a series around a rule that stops actions in place of faults. */
void series_draw_rules(struct muster_plan *p, const struct muster_plan_frame *f,
                       const struct muster_random *r);
/* entry.c: draw what an entry does, and which members it hits. False if that is impossible. */
bool entry_draw_what(struct muster_plan_entry *e, const struct muster_plan *p,
                     const struct muster_plan_frame *f, struct muster_random *r);
/* The members that faults may hit, a bit each. */
struct muster_member_set plan_members(const struct muster_plan_frame *f);
/* The index of one of them. */
uint32_t draw_index(const struct muster_plan_frame *f, struct muster_random *r);
/* Whether faults may hit all members. Only then can entries name roles such as `leader`. */
bool is_everybody(const struct muster_plan_frame *f);
const char *draw_member(const struct muster_plan_frame *f, struct muster_random *r);
/* moment.c: draw the time or event of an entry, and its length. */
muster_time draw_time(const struct muster_plan *p, struct muster_random *r);
void entry_draw_when(struct muster_plan_entry *e, const struct muster_plan *p,
                     const struct muster_plan_frame *f, struct muster_random *r);
/* Whether a fault lasts for some time. */
enum entry_kind { ENTRY_INSTANT, ENTRY_LASTS, ENTRY_EITHER };
enum entry_kind entry_kind(uint32_t fault);

/* draw.c: draw the conditions of a cluster, if no scenario gives them. */
void draw_network(struct muster_plan *p, struct muster_random *r);
void draw_clocks(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r);
void draw_disk(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r);
static inline bool plan_has_own_surroundings(const struct muster_plan_frame *f)
{
    return !f->base || f->bounds.surroundings;
}

/* drawn_config.c: draw the keys of `fuzz: {config: …}`. Draws nothing if the frame has none. */
void draw_config(struct muster_plan *p, const struct muster_plan_frame *f, struct muster_random *r);
/* plan.c: append a document as YAML, in one line. */
void plan_put_node(struct muster_text *t, const struct muster_doc *node);

/* repair_plan.c: move all entries into their bounds, and sort them. */
void plan_repair(struct muster_plan *p);
/* words: a list that ends with null. */
static inline bool plan_word_is_one_of(const char *word, const char *const *words)
{
    while (*words && strcmp(*words, word) != 0)
        words++;
    return *words != NULL;
}
/* Whether the entry crashes a member that is not restarted. */
static inline bool plan_crash_is_for_good(const struct muster_plan_entry *e)
{
    return e->fault == MUSTER_FAULT_CRASH && e->lasts == 0 && !e->pinned;
}

/* ---- fault_limits.c ---- */

/* Features of a cluster that decide which faults make sense. */
struct plan_makeup {
    uint32_t replicas;
    bool trusted; /* for at least one member, leases depend on the data in Redis */
    bool old;     /* some members run as version 0.1.0 */
    bool changes; /* members can be restarted with another configuration */
};

/* Faults that do nothing in such a cluster, or that it does not promise to survive. */
uint64_t plan_senseless(struct plan_makeup m);
#define PLAN_ENHANCED_FAULTS                                                                       \
    (MUSTER_FAULT_BIT(ANOMALY) | MUSTER_FAULT_BIT(PHASE) | MUSTER_FAULT_BIT(DRY_RUN) |             \
     MUSTER_FAULT_BIT(ACKNOWLEDGE))
/* The time without faults that liveness properties need, from the times of a config. */
muster_dur plan_quiet_time(muster_dur lease_ttl, muster_dur renew, muster_dur beat,
                           muster_dur poll);
/* The faults that make sense in a scenario … */
uint64_t plan_possible(const struct muster_scenario *s, const struct muster_plan_frame *f);
/* … and the faults that break one of these assumptions. */
uint64_t plan_breaking(uint32_t assumptions);
/* The time without faults that liveness properties need at the end. */
muster_dur plan_quiet(const struct muster_scenario *s);

#endif
