/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with search.h: the best scenario so far, the next tries, and the steps. Only for
 * sim/shrink. */
#ifndef MUSTER_SIM_SHRINK_SEARCH_INSIDE_H
#define MUSTER_SIM_SHRINK_SEARCH_INSIDE_H

#include "sim/document/document_parts.h"
#include "sim/shrink/search.h"

#define AHEAD      16      /* tries of one batch of removals; more would often be wasted */
#define SEEDS      20      /* other seeds to try: 1..SEEDS … */
#define SEEDS_COST 2000000 /* … or fewer, if their runs would have more events than this */

/* How a try must fail to be successful. */
struct goal {
    char property[64];
    int32_t code;
    uint32_t limits;
    uint32_t warnings;   /* at most so many; those of the best scenario */
    uint64_t events_max; /* limit for a try */
    bool expectation, script_error;
    uint32_t down, cut; /* for an expectation: at most so many */
    char way[80];       /* what an expectation must see instead, or which script error */
    bool is_free;       /* any scenario within the system's limits will do: see search.h */
    uint32_t symptom;   /* otherwise this must stay */
    bool needs_fault;   /* the property holds in a control run, without the faults */
    char excused[64];   /* another property that failed in the first control run; else empty */
    muster_time until;  /* of a try */
    bool at_end;        /* liveness of another process than muster's, judged at the end … */
    muster_dur quiet;   /* … after at least so long without a fault … */
    uint32_t members;   /* … and with no larger share of the members down than `down` of these */
    uint32_t changes;   /* for liveness: at least so many */
    uint8_t shortcuts; /* as in a try */
    bool is_named_crash; /* it has a place or a message, so its symptom must stay in any case */
    bool may_hit_first_start;
};

/* Limits for the changes to a timeline, from the keys `fuzz` and `finding`. */
struct shrink_bounds {
    muster_time from, until; /* of faults; until is 0 if none may end later than it does */
    muster_dur shortest;
    bool spares_nodes, has_sampled_surroundings;
    const struct muster_doc *own_entries; /* of the fuzzed scenario; null: none */
};

/* A scenario to try. */
struct candidate {
    struct muster_memory memory; /* owns the document and its text */
    const struct muster_doc *root;
    struct muster_shrink_try try;
};

#define FAILED_TRIES_MAX 4096 /* a power of two; most searches have fewer tries */
#define STAGES           2

struct search {
    const struct muster_shrink_request *request;
    struct goal goal;
    struct shrink_bounds bounds;
    struct candidate best;
    struct muster_shrink_outcome outcome; /* outcome of the best one */
    struct candidate batch[MUSTER_SHRINK_BATCH_MAX];
    uint32_t count; /* tries in the batch */
    struct muster_shrink_stats stats;
    bool over;
    bool needs_first_start; /* as in the result */
    bool is_in_rounds; /* whose tries are all optional */
    uint64_t failed_try[FAILED_TRIES_MAX]; /* their hashes; 0: unused */
    /* For real programs: the scenario before and after entries were first removed; else null. */
    const struct muster_doc *stage[STAGES];
    struct muster_shrink_rate rate;
};

/* Add a try to the batch, which must not be full: the best scenario with edits, and a seed. */
void shrink_offer(struct search *s, const struct muster_doc_edit *edits, size_t count,
                  uint64_t seed);
/* Add a try with another document, which is copied. */
void shrink_offer_root(struct search *s, const struct muster_doc *root, uint64_t seed);
/* Add a try of the best scenario and its seed, in which `with` replaces `at`; null removes it. Does
 * nothing if the batch is full. */
void shrink_offer_edit(struct search *s, const struct muster_doc *at,
                       const struct muster_doc *with);
bool shrink_is_full(const struct search *s);
/* The number of other seeds to try. */
uint64_t shrink_other_seeds(const struct search *s);
/* Run the batch, and empty it. The first try, in order, that fails as the goal demands becomes the
 * best scenario. Returns its index, or -1 if there is none. */
int shrink_take_first(struct search *s);

/* The steps. Each one goes through the scenario once, and returns true if it made it smaller.
 * Pointers into the best scenario are invalid afterwards. */
bool shrink_one_entry(struct search *s);
bool shrink_fewer_entries(struct search *s); /* timeline_steps.c */
bool shrink_fewer_entries_by_other_seeds(struct search *s);
bool shrink_fewer_idle_entries(struct search *s);
bool shrink_less_time(struct search *s);
bool shrink_earlier(struct search *s);
bool shrink_at_for_when(struct search *s);
bool shrink_in_order(struct search *s);
bool shrink_fewer_repetitions(struct search *s); /* repetitions.c */
bool shrink_fewer_nodes(struct search *s);       /* nodes.c */
bool shrink_one_config(struct search *s);        /* one_config.c */
bool shrink_fewer_keys(struct search *s);        /* values.c */
bool shrink_fewer_keys_by_other_seeds(struct search *s);
bool shrink_smaller_counts(struct search *s);
bool shrink_simpler_values(struct search *s);
/* early_faults.c: move faults from the first start to after this time, at which the preparation
 * ends without them. */
bool shrink_leave_first_start(struct search *s, muster_time prepared);
/* stall_steps.c: replace samples of places by the few stalls that matter. Sets s->stage in *m. */
void shrink_sampled_stalls(struct search *s, struct muster_memory *m);

/* adversity.c: which changes leave a scenario that correct code passes. With goal.is_free, all do.
 * `item` is one of the best scenario's timeline. */
struct shrink_bounds shrink_bounds_of(const struct search *s, struct muster_memory *m);
/* Set `gone` for an item and, transitively, for the faults that it may heal. Two steps of a clock
 * may each undo the other, so they can only go together. */
void shrink_mark_with_healed(const struct search *s, uint32_t index, bool *gone);
/* `gone` says for each item whether a step wants to remove it. Clear it for those that must stay,
 * and set it for those that only healed a removed fault. Returns how many are set. */
uint32_t shrink_settle_removal(const struct search *s, bool *gone);
/* Whether an item is a fault that no other item is paired with, so that it may be changed. */
bool shrink_may_edit(const struct search *s, const struct muster_doc *item);
/* Whether an item is no harsher without this key of it, or this element of such a key's list. */
bool shrink_is_milder_without(const struct muster_doc *key, const struct muster_doc *element);
/* The earliest time to which a fault at `at` may move. */
muster_time shrink_earliest(const struct search *s, const struct muster_doc *item, muster_time at);
bool shrink_may_remove_nodes(const struct search *s);
/* Whether a fault that steps may remove names its nodes at an event, which may need that fault. */
bool shrink_names_at_event(const struct search *s);

/* rename_nodes.c: rename or remove nodes. */
struct renaming {
    const char *const *from; /* old names; ends with null */
    const char *const *to;   /* new names, by the same index; null: the node is removed */
};
/* Rename the nodes in a scenario. Entries, expectations, health points, clocks and links that need
 * a removed node are removed, too. `nodes` and `voters` of the cluster do not change. */
const struct muster_doc *shrink_rename_nodes(const struct muster_doc *root,
                                             const struct renaming *r, struct muster_memory *m);
/* Rename the nodes in one entry; null if nothing is left of it. */
const struct muster_doc *shrink_rename_in(const struct muster_doc *node, const struct renaming *r,
                                          struct muster_memory *m);

/* The timeline of the best scenario, or null; and the number of its items. */
const struct muster_doc *shrink_timeline(const struct search *s);
uint32_t shrink_items(const struct search *s);
/* Whether a `cluster` runs real programs, so that a try takes about a second. It may be null. */
bool shrink_runs_programs(const struct muster_doc *cluster);
/* Whether an item of a timeline waits for an event. */
bool shrink_waits(const struct muster_doc *item);
/* A copy of an item, in *m, that fires at a time instead of its own trigger. One with `calls` fires
 * at the first such call from then on. */
struct muster_doc *shrink_timed_item(const struct muster_doc *item, muster_time at,
                                     struct muster_memory *m);
/* The duration under a key; of a range, its lower end. 0 if there is none. mapping may be null. */
muster_dur shrink_duration_of(const struct muster_doc *mapping, const char *key);
/* The earliest time at which an item can fire, apart from its `then`. */
muster_time shrink_start_of(const struct muster_doc *item);
/* Read a duration such as "1.5s". False if it is not one. */
bool shrink_read_duration(const struct muster_doc *node, muster_dur *ret_value);

/* regression.c: replace the best scenario if a variant fails on more seeds, and set s->rate. */
void shrink_make_regression(struct search *s);

/* finish.c: write the best scenario, with comments, a name and `defends`. */
void shrink_finish(struct search *s, struct muster_memory *m, struct muster_shrink_result *ret);
/* Set all of a result but its text and seed. shrink_finish does that, too. */
void shrink_describe(const struct search *s, struct muster_shrink_result *ret);
/* Copy the request's scenario without keys that do not affect the run: names, tags, other
 * expectations … */
const struct muster_doc *shrink_strip(struct search *s, struct muster_memory *m);

#endif
