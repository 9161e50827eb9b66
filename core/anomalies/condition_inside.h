/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with condition.h: variables, relations and tokens, for the files of the condition
 * language alone. */
#ifndef MUSTER_CORE_ANOMALIES_CONDITION_INSIDE_H
#define MUSTER_CORE_ANOMALIES_CONDITION_INSIDE_H

#include "core/anomalies/condition.h"
#include "core/base/text.h"

#define MUSTER_VARIABLES(X)                                                                        \
    X(SEVERITY, "severity", "how severe the latest report of the anomaly is, from 0 to 1")         \
    X(CONFIDENCE, "confidence", "how certain that report is, from 0 to 1")                         \
    X(RECURRENCE, "recurrence_count",                                                              \
      "how often this type has occurred lately, with this time; also written recurrence")          \
    X(DURATION, "duration", "seconds since the anomaly became active")                             \
    X(STEP, "step", "the number of the chain's current step, from 1; 0 while the chain rests")     \
    X(SIMULTANEOUS, "simultaneous_faults",                                                         \
      "how many anomalies are active on that member, with this one")

enum muster_variable {
#define X(name, text, meaning) MUSTER_VARIABLE_##name,
    MUSTER_VARIABLES(X)
#undef X
        MUSTER_VARIABLE_COUNT
};

enum muster_relation {
    MUSTER_RELATION_AT_LEAST,
    MUSTER_RELATION_AT_MOST,
    MUSTER_RELATION_ABOVE,
    MUSTER_RELATION_BELOW,
    MUSTER_RELATION_EQUAL,
    MUSTER_RELATION_UNEQUAL,
};

enum muster_token_kind {
    MUSTER_TOKEN_END,
    MUSTER_TOKEN_OR,
    MUSTER_TOKEN_AND,
    MUSTER_TOKEN_NOT,
    MUSTER_TOKEN_OPEN,
    MUSTER_TOKEN_CLOSE,
    MUSTER_TOKEN_RELATION,
    MUSTER_TOKEN_NUMBER,
    MUSTER_TOKEN_WORD,   /* a run of letters, digits, '_' and '.' that is no number */
    MUSTER_TOKEN_QUOTED, /* with its quotes */
    MUSTER_TOKEN_STRAY,  /* not a token of the language */
};

struct muster_token {
    enum muster_token_kind kind;
    enum muster_relation relation; /* of RELATION */
    const char *instead;           /* of STRAY: the operator that was probably meant, or null */
    struct muster_bytes text;      /* within the source; empty at the end */
};

/* The first token at or after text.at[offset]. The next search begins where it ends. */
struct muster_token muster_token_next(struct muster_bytes text, size_t offset);
/* A NUMBER's value. Errors: MUSTER_E_INVALID when it is finer than a millionth, MUSTER_E_NOSPACE
 * when it is too large; *value_ppm is then untouched. */
int muster_token_number(struct muster_bytes text, uint64_t *value_ppm);
/* The action that `STEM_failed` refers to, or MUSTER_NAME_NONE. */
uint32_t muster_condition_action(const struct muster_condition_names *names,
                                 struct muster_bytes stem);
/* The word of a variable; "?" outside the range. */
const char *muster_condition_variable_text(uint64_t variable);
/* The variable of that name; MUSTER_VARIABLE_COUNT when there is none. */
enum muster_variable muster_condition_variable(struct muster_bytes word);
/* Whether it is the same word, in upper or lower case. */
bool muster_word_equal(struct muster_bytes word, const char *text);
/* Cut the ending off a word; false when the word does not end so, or has nothing before it. */
bool muster_word_strip(struct muster_bytes *word, const char *ending);

#endif
