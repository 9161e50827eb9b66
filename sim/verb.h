/* SPDX-License-Identifier: Apache-2.0 */
/* A verb of the timeline, such as `crash` or `partition`: all that is known of it.
 *
 * To add one: a row in MUSTER_VERBS (sim/scenario.h), and a file in sim/verbs/ with the struct
 * below and its functions. Loader, warnings, world, JSON Schema and reference page follow. */
#ifndef MUSTER_SIM_VERB_H
#define MUSTER_SIM_VERB_H

#include "core/base/field.h"
#include "sim/scenario.h"

#ifdef __cplusplus
extern "C" {
#endif

struct loader;      /* sim/scenario/load/scenario_inside.h */
struct entry_state; /* sim/world/world_inside.h */
struct muster_world;

/* Which of the processes that an entry names it can be done to. */
enum muster_hits {
    MUSTER_HITS_ANY,
    MUSTER_HITS_RUNNING,
    MUSTER_HITS_AWAKE, /* running, and not paused */
    MUSTER_HITS_PAUSED,
    MUSTER_HITS_DOWN,
};

struct muster_timeline_verb {
    struct muster_field field;         /* its name, what stands behind it, what it does */
    const struct muster_field *fields; /* further keys of the entry; may be null */

    /* Read an entry whose times are known; value: what stands behind the verb. Returns how many
     * entries it makes: several where each member has its own. Null: `fields` are members of struct
     * muster_entry, and the value is whom it hits. */
    uint32_t (*read)(struct loader *l, const struct muster_doc *node,
                     const struct muster_doc *value, struct muster_entry *e);
    /* Warn of an entry that does nothing; may be null. */
    void (*warn)(const struct muster_scenario *s, uint32_t entry, struct muster_diagnostics *d);
    /* Its kind, for coverage and the fuzzer; fault_of may be null. */
    enum muster_fault fault;
    enum muster_fault (*fault_of)(const struct muster_entry *e);
    /* The assumptions (MUSTER_ASSUME_*) that it breaks; null: none. */
    uint32_t (*breaks)(const struct muster_scenario *s, const struct muster_entry *e);

    /* Of verbs that only tell processes something: the COMMAND (sim/musterd/order_verbs.c). */
    enum muster_verb tells;
    /* Do it to one process, and undo it when `for` is over; undo may be null. Returns the process
     * that `undo` gets: the same, or a twin of it. */
    enum muster_hits hits;
    uint32_t (*act)(struct muster_world *w, uint32_t process, const struct muster_entry *e);
    void (*undo)(struct muster_world *w, uint32_t process, const struct muster_entry *e);
    /* Unused: layers resolve overlapping faults (sim/world/machines/layers.h). */
    bool (*replaces)(const struct muster_entry *later, const struct muster_entry *earlier);
    /* The same of what is not about processes; null: act and undo. False: it matched nothing. */
    bool (*begin)(struct muster_world *w, const struct muster_entry *e, struct entry_state *state);
    void (*end)(struct muster_world *w, const struct muster_entry *e, struct entry_state *state);

    /* An entry has had an effect when it has hit a process in the state that `hits` names, or when
     * its code says so (entry_acted), or when this number of packets has grown while it lasts; may
     * be null. */
    uint64_t (*touched)(const struct muster_world *w, const struct muster_entry *e,
                        const struct entry_state *state);
    /* Why an entry had no effect, such as "nothing was cut off"; idle_of: by entry. Null: it always
     * has one. */
    const char *idle;
    const char *(*idle_of)(const struct muster_scenario *s, const struct muster_entry *e);
};

/* The keys of every entry, beside its verb's. */
extern const struct muster_field muster_entry_fields[];

/* By enum muster_verb_kind; ends with null. */
extern const struct muster_timeline_verb *const muster_verbs[MUSTER_VERB_COUNT + 1];

#ifdef __cplusplus
}
#endif

#endif
