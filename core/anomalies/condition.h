/* SPDX-License-Identifier: Apache-2.0 */
/* Conditions of policies: compiled once when the config is loaded, evaluated at run time.
 *
 *   condition  = and { "or" and }
 *   and        = not { "and" not }
 *   not        = "not" not | "(" condition ")" | comparison | boolean
 *   comparison = value (">=" | "<=" | ">" | "<" | "==" | "!=") value
 *   value      = variable | number | level, bare or in "double" or 'single' quotes
 *   boolean    = "always" | ACTION "_failed" | TYPE, which ends in "_fault"
 *
 * The words of the language (or, and, not, always, the levels) may be in upper or lower case; all
 * other names are exact. Numbers are decimals, exact to a millionth. Variables: severity,
 * confidence, recurrence_count (short: recurrence), duration in seconds, step, simultaneous_faults.
 * A comparison has a variable on at least one side. A level (LOW, MEDIUM, HIGH, CRITICAL) compares
 * with severity alone, by its class. ACTION_failed is true if the last run of the action in this
 * chain failed, TYPE if an anomaly of that type is active.
 *
 * Unknown names and wrong types are errors of compilation. Evaluation cannot fail: a comparison
 * with an unknown fact is false. So with an unknown severity both `severity >= 0.7` and `severity <
 * 0.7` are false, but `not severity >= 0.7` is true.
 */
#ifndef MUSTER_CORE_ANOMALIES_CONDITION_H
#define MUSTER_CORE_ANOMALIES_CONDITION_H

#include "core/base/name_list.h"
#include "core/config.h"

#define MUSTER_CONDITION_TOKENS_MAX  50
#define MUSTER_CONDITION_NUMBERS_MAX 12   /* comparisons that fit into so many tokens */
#define MUSTER_CONDITION_TEXT_MAX    1024 /* bytes of source */
#define MUSTER_CONDITION_ACTIONS_MAX 64   /* one bit of the facts each */
#define MUSTER_CONDITION_WORD_MAX    40   /* any word of a condition, with the final 0 */
#define MUSTER_ANOMALY_TYPES_MAX     32

/* Classes of severity: from 0.4 MEDIUM, from 0.7 HIGH, from 0.9 CRITICAL. */
#define MUSTER_LEVELS(X) X(LOW) X(MEDIUM) X(HIGH) X(CRITICAL)

enum muster_level {
#define X(name) MUSTER_LEVEL_##name,
    MUSTER_LEVELS(X)
#undef X
        MUSTER_LEVEL_COUNT
};

enum muster_level muster_level_of(uint32_t severity_ppm);
/* The word of a level; "?" outside the range. */
const char *muster_level_text(uint64_t level);
/* The level with this name, in upper or lower case. Errors: MUSTER_E_NOTFOUND; *ret_level is then
 * untouched. */
int muster_level_parse(struct muster_bytes word, enum muster_level *ret_level);

/* The names of anomaly types. The core refers to a type by its index here. */
struct muster_anomaly_types {
    char name[MUSTER_ANOMALY_TYPES_MAX][MUSTER_NAME_MAX + 1];
    uint32_t count;
};

/* The index of a type, or MUSTER_NAME_NONE. */
uint32_t muster_anomaly_type_find(const struct muster_anomaly_types *types,
                                  struct muster_bytes name);

/* The names that a condition may use. They are the caller's. */
struct muster_condition_names {
    struct muster_names actions; /* at most MUSTER_CONDITION_ACTIONS_MAX */
    struct muster_anomaly_types *types;
    bool types_open; /* compiling adds a new type to the list, instead of refusing it */
};

/* Steps of a program, in postfix order: comparisons and booleans push a value, the others combine
 * values. */
enum muster_condition_kind {
    MUSTER_CONDITION_ALWAYS = 1,
    MUSTER_CONDITION_NUMBER,   /* variable, relation, operand: index of a number */
    MUSTER_CONDITION_LEVEL,    /* severity's class, relation, operand: level */
    MUSTER_CONDITION_VARIABLE, /* variable, relation, operand: another variable */
    MUSTER_CONDITION_FAILED,   /* operand: index of an action */
    MUSTER_CONDITION_ACTIVE,   /* operand: index of an anomaly type */
    MUSTER_CONDITION_NOT,
    MUSTER_CONDITION_AND,
    MUSTER_CONDITION_OR,
};

struct muster_condition_step {
    uint8_t kind;
    uint8_t variable;
    uint8_t relation;
    uint8_t operand;
};

/* A compiled condition: plain data, the same bytes for the same text and names. All zero: a
 * condition that is never true. */
struct muster_condition {
    uint64_t number_ppm[MUSTER_CONDITION_NUMBERS_MAX];
    struct muster_condition_step step[MUSTER_CONDITION_TOKENS_MAX];
    uint32_t step_count;
    uint32_t number_count;
};

/* The words that a caller may suggest in place of one that was not understood. */
enum muster_condition_offer {
    MUSTER_CONDITION_OFFER_NOTHING,
    MUSTER_CONDITION_OFFER_NAMES,  /* all words but the levels */
    MUSTER_CONDITION_OFFER_LEVELS, /* LOW … CRITICAL */
};

/* The first error in a text: where, in bytes (length 0 at its end), and a message in printable
 * ASCII, without capital or full stop. */
struct muster_condition_error {
    uint32_t offset;
    uint32_t length;
    enum muster_condition_offer offer;
    char text[128];
};

/* Compile a text. Errors: MUSTER_E_INVALID; *error then says why, *ret_condition is never true, and
 * the names are as before. */
int muster_condition_compile(struct muster_bytes text, const struct muster_condition_names *names,
                             struct muster_condition *ret_condition,
                             struct muster_condition_error *error);
/* `always`, for a policy without a condition. */
void muster_condition_always(struct muster_condition *ret_condition);

/* Write the suggestion with index i; false when there are no more. */
bool muster_condition_candidate(const struct muster_condition_names *names,
                                enum muster_condition_offer offer, uint32_t i,
                                char room[MUSTER_CONDITION_WORD_MAX]);

#define MUSTER_FACT_UNKNOWN UINT32_MAX

struct muster_condition_facts {
    muster_dur duration; /* of the anomaly so far, compared in whole µs; MUSTER_NEVER: unknown */
    uint64_t failed;     /* bit i: the last run of action i in this chain failed */
    uint64_t active;     /* bit i: an anomaly of type i is active */
    /* MUSTER_FACT_UNKNOWN: the source did not say. */
    uint32_t severity_ppm;
    uint32_t confidence_ppm;
    uint32_t recurrence_count;
    uint32_t step; /* of the chain, from 1 */
    uint32_t simultaneous_faults;
};

/* Nothing known, nothing failed, nothing active. */
void muster_condition_facts_init(struct muster_condition_facts *f);

bool muster_condition_holds(const struct muster_condition *c,
                            const struct muster_condition_facts *f);
/* Bit i is the value of the operand whose last step is i. */
uint64_t muster_condition_values(const struct muster_condition *c,
                                 const struct muster_condition_facts *f);
/* False if its result tells the value of its only comparison or boolean. */
static inline bool muster_condition_is_compound(const struct muster_condition *c)
{
    return c->step_count > 2;
}

/* Write the text of a condition, with no more parentheses than it needs. Compiled with the same
 * names it gives the same bytes again. A condition that is never true has no text. */
void muster_condition_write(const struct muster_condition *c,
                            const struct muster_condition_names *names, struct muster_text *t);

#endif
