/* SPDX-License-Identifier: Apache-2.0 */
/* A timeline entry of a plan, as data: a kind of fault, a trigger, and the keys of its verb.
 * Only write_plan.c turns it into YAML. Entries are copied by assignment and own no memory. */
#ifndef MUSTER_SIM_FUZZ_PLAN_PLAN_ENTRY_H
#define MUSTER_SIM_FUZZ_PLAN_PLAN_ENTRY_H

#include "sim/scenario/entry_trigger.h"

#define MUSTER_PLAN_KEYS_SIZE 386 /* holds keys that take 383 bytes in YAML */

/* A tree of keys and values, as a sequence of tokens. The verb comes first. Empty when zeroed. */
struct muster_plan_keys {
    uint32_t size; /* MUSTER_PLAN_KEYS_SIZE: they did not fit */
    char tokens[MUSTER_PLAN_KEYS_SIZE];
};

struct muster_plan_entry {
    uint8_t fault; /* enum muster_fault */
    bool early;    /* it may strike before `first`, and only its time changes */
    bool own;      /* without when.of: the event must be one of the node that the fault hits */
    uint16_t cell; /* 1 + the index of the cell that it was made for (matrix.h); 0: none */
    struct muster_entry_trigger when;
    muster_dur lasts;     /* 0: it ends at once or never */
    muster_dur every;     /* the time from one repetition to the next … */
    uint32_t count;       /* … and how often it happens; 0 and 1: once */
    uint32_t given_after; /* how many of the scenario's entries follow it in the timeline */
    const struct muster_doc *given; /* the scenario's entry that it stands for; null: generated */
    struct muster_plan_keys keys;   /* of a generated entry */
};

/* ---- describing a fault ---- */

/* The first byte of a token. From PLAN_KEY on, a string follows it. */
enum plan_token { PLAN_NOTHING, PLAN_LIST, PLAN_MAP, PLAN_END, PLAN_KEY, PLAN_WORD, PLAN_QUOTED };

/* An argument of ENTRY_SET. Make it with the macros below; it lasts until the end of the call. */
struct plan_value {
    enum plan_token form;
    const char *key;                /* null in a list */
    const char *text;               /* of a scalar; null: leave the key out */
    const struct plan_value *items; /* of a collection; ends with PLAN_NOTHING */
    const char *const *words;       /* instead of `items`; ends with null */
};

#define VALUES(...)       ((const struct plan_value[]){__VA_ARGS__, {PLAN_NOTHING}})
#define WORD(key, word)   ((struct plan_value){PLAN_WORD, key, word})
#define QUOTED(key, text) ((struct plan_value){PLAN_QUOTED, key, text})
#define FORMAT(key, ...)  WORD(key, plan_format(__VA_ARGS__).text)
#define LENGTH(key, d)    WORD(key, plan_length(d).text)
#define FLAG(key, is_set) WORD(key, (is_set) ? "true" : NULL)
#define MAP(key, ...)     ((struct plan_value){PLAN_MAP, key, .items = VALUES(__VA_ARGS__)})
#define LIST(key, ...)    ((struct plan_value){PLAN_LIST, key, .items = VALUES(__VA_ARGS__)})
#define WORDS(key, list)  ((struct plan_value){PLAN_LIST, key, .words = (list)})
#define NAMES(key, ...)   WORDS(key, ((const char *const[]){__VA_ARGS__, NULL}))
#define CUT(a, b)         LIST("partition", NAMES(NULL, a), NAMES(NULL, b))

/* Replace or extend the keys of an entry: ENTRY_SET(e, WORD("slow", name), LENGTH("by", delay)).
 * False if these or earlier keys did not fit; the entry must then be dropped. */
#define ENTRY_SET(e, ...) entry_set(e, VALUES(__VA_ARGS__))
#define ENTRY_ADD(e, ...) entry_add(e, VALUES(__VA_ARGS__))
bool entry_set(struct muster_plan_entry *e, const struct plan_value *values);
bool entry_add(struct muster_plan_entry *e, const struct plan_value *values);
/* Remove a key other than the verb, if the entry has it. */
void entry_remove(struct muster_plan_entry *e, const char *key);
/* Add a node of a document, under its key. */
bool entry_add_doc(struct muster_plan_entry *e, const struct muster_doc *node);

/* A scalar. If it is cut, it fits into no entry. */
struct plan_scalar {
    char text[MUSTER_PLAN_KEYS_SIZE];
};
struct plan_scalar plan_format(const char *format, ...) __attribute__((format(printf, 1, 2)));
struct plan_scalar plan_length(muster_dur d);

/* ---- reading it ---- */

/* The value of a key, of a given entry too. Null if it is missing or not a scalar. */
const char *entry_value(const struct muster_plan_entry *e, const char *key);
bool entry_says(const struct muster_plan_entry *e, const char *key, const char *value);
/* The value of the verb, such as the node that crashes. Null if it is not a scalar. */
const char *entry_subject(const struct muster_plan_entry *e);
/* Whether it has any key besides its verb. */
bool entry_has_options(const struct muster_plan_entry *e);
/* The index of the first of these names that the entry has as a value or as an end of its link, in
 * the entry's order; `count` if it has none. */
uint32_t entry_first_name(const struct muster_plan_entry *e, const char *const *names,
                          uint32_t count);
static inline bool entry_names(const struct muster_plan_entry *e, const char *name)
{
    return entry_first_name(e, &name, 1) == 0;
}
bool entry_same_keys(const struct muster_plan_entry *a, const struct muster_plan_entry *b);
/* Append the keys to a mapping. The new nodes live in *m. */
void entry_append_keys(struct muster_doc *mapping, const struct muster_plan_entry *e,
                       struct muster_memory *m);

#endif
