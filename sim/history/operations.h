/* SPDX-License-Identifier: Apache-2.0 */
/* A history of client operations, and the checks on it. Independent of the simulated world. */
#ifndef MUSTER_SIM_HISTORY_OPERATIONS_H
#define MUSTER_SIM_HISTORY_OPERATIONS_H

#include "config/yaml/memory.h"
#include "core/base/text.h"
#include "sim/history/model.h"

/* In the order of the events MUSTER_EVENT_OP_*. An operation that stays open counts as INFO. */
enum muster_op_type {
    MUSTER_OP_INVOKE,
    MUSTER_OP_OK,
    MUSTER_OP_FAIL,
    MUSTER_OP_INFO,
    MUSTER_OP_TYPES
};
extern const char *const muster_op_type_names[MUSTER_OP_TYPES];
/* MUSTER_OP_TYPES if the name is null or unknown. */
enum muster_op_type muster_op_type_named(const char *name);

/* The error of an operation that muster did not hand to its node. */
#define MUSTER_OP_REFUSAL "\"not ready\""

struct muster_op {
    const char *f;
    const char *key;            /* canonical JSON (notation.h); null: none */
    const char *value, *result; /* likewise; `result` is null unless the type is OK */
    const char *who;            /* the client's name in messages */
    uint32_t client;
    uint32_t invoked, completed; /* positions in the total order of events */
    uint64_t began, ended;       /* for messages: virtual times, or line numbers */
    enum muster_op_type type;
    enum muster_function function;
    bool final;
    bool refused; /* it failed with MUSTER_OP_REFUSAL, which is no answer */
    bool paired; /* its file writes values as [key, value] */
};

struct muster_op_history {
    struct muster_op *op; /* in order of invocation */
    uint32_t count;
    bool marks_final; /* otherwise the last successful read of a set is its final read */
    bool *is_lost;    /* optional, by operation: a check sets it for each lost item, of all keys */
};

/* Set op->function. Returns null, or why the model cannot interpret the operation. */
const char *muster_op_validate(struct muster_op *op, enum muster_model_kind model);
/* Take `final` and `refused` from the fields (notation.h) of either event of an operation. Returns
 * null or an error. */
const char *muster_op_read_flags(struct muster_op *op, const char *const *field);

static inline bool muster_op_is_answered(const struct muster_op *op)
{
    return op->type == MUSTER_OP_OK || (op->type == MUSTER_OP_FAIL && !op->refused);
}

/* Append a description such as `c1 read "k1" -> 3`. Long values are abbreviated. */
void muster_op_describe(const struct muster_op *op, struct muster_text *t);

/* Read a stored history into *memory. Returns null, or an error and its line. */
const char *muster_history_parse(struct muster_bytes text, enum muster_model_kind model,
                                 struct muster_memory *memory, struct muster_op_history *ret,
                                 uint32_t *reterr_line);

enum muster_history_rule {
    MUSTER_RULE_LINEARIZABLE,
    MUSTER_RULE_NO_LOST,
    MUSTER_RULE_NO_DUPLICATE,
    MUSTER_RULE_NO_UNEXPECTED,
    MUSTER_RULE_ISOLATION,
    MUSTER_HISTORY_RULES,
};
bool muster_model_has_rule(enum muster_model_kind model, enum muster_history_rule rule);

/* A history gets the highest verdict of its keys. */
enum muster_history_verdict {
    MUSTER_HISTORY_VALID,
    MUSTER_HISTORY_UNEXERCISED,
    MUSTER_HISTORY_UNKNOWN, /* a budget ran out */
    MUSTER_HISTORY_VIOLATED,
    MUSTER_HISTORY_MODEL_ERROR,
};

#define MUSTER_CONFLICTS_MAX 8
#define MUSTER_CYCLE_MAX     24

/* Why one transaction must precede another. Traces store these numbers. */
enum muster_relation {
    MUSTER_WRITE_WRITE, /* the second appended after it */
    MUSTER_WRITE_READ,  /* the second read its append */
    MUSTER_READ_WRITE,  /* it missed an append of the second */
    MUSTER_REAL_TIME,   /* it committed before the second began */
    MUSTER_RELATIONS,
};

struct muster_dependency {
    uint32_t from, to; /* indexes in the history */
    enum muster_relation relation;
    struct muster_bytes key, item; /* of that append; they point into the history */
};

struct muster_history_result {
    enum muster_history_verdict verdict;
    char text[480];                                         /* the reason, unless it is valid */
    const struct muster_op *culprit;                        /* of a violation */
    const struct muster_op *conflict[MUSTER_CONFLICTS_MAX]; /* with it, in order of invocation */
    uint32_t conflicts;
    struct muster_dependency cycle[MUSTER_CYCLE_MAX]; /* of a longer one, its start */
    uint32_t cycle_length;
    char anomaly[64]; /* the kind of a violation, such as "stale read"; empty: unknown */
    const char *item; /* the value of a lost or duplicated one, which the history owns; or null */
};

/* Check validated operations against one of the model's rules, each key on its own. */
struct muster_history_result muster_history_check(const struct muster_op_history *h,
                                                  const struct muster_model *model,
                                                  enum muster_history_rule rule);

#endif
