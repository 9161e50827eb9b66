/* SPDX-License-Identifier: Apache-2.0 */
/* The checkers for the operations on one key. Private to sim/history. */
#ifndef MUSTER_SIM_HISTORY_CHECKERS_H
#define MUSTER_SIM_HISTORY_CHECKERS_H

#include "sim/history/operations.h"

struct key_check {
    const struct muster_model *model;
    enum muster_history_rule rule;
    const struct muster_op **op; /* in order of invocation */
    uint32_t count;
    bool marks_final;
    const struct muster_op_history *history;
    struct muster_memory memory;         /* freed after the check */
    struct muster_history_result result; /* initially valid */
};

void history_conclude(struct key_check *c, enum muster_history_verdict verdict, const char *format,
                      ...) __attribute__((format(printf, 3, 4)));
void history_name_anomaly(struct key_check *c, const char *name);
/* Add an operation to the conflict, unless it is null, is there already or does not fit. */
void history_involve(struct key_check *c, const struct muster_op *op);

/* A deterministic sequential specification. Equal states must have equal numbers. */
#define SPEC_ILLEGAL UINT64_MAX
enum spec_role {
    SPEC_UPDATES,
    SPEC_READS,      /* it never changes the state */
    SPEC_IRRELEVANT, /* its outcome is unknown, and no result can depend on it */
};
struct specification {
    void *self;
    uint64_t initial;
    /* The state after c->op[op], or SPEC_ILLEGAL. May end the search with history_conclude. */
    uint64_t (*step)(void *self, uint64_t state, uint32_t op);
    enum spec_role (*role)(void *self, uint32_t op); /* null: all are updates */
    uint32_t extra_cost;                             /* of each step, against the step budget */
};

/* Search for a linearization, and set c->result. A violation gets its conflict, but no text. */
void history_linearize(struct key_check *c, const struct specification *spec);

/* Whether a mutex operation has its owner as its value. Otherwise the client is the owner. */
static inline bool history_names_owner(const struct muster_op *op)
{
    return op->value[0] == '"';
}

void history_check_register(struct key_check *c);
void history_check_mutex(struct key_check *c);
void history_check_lua(struct key_check *c);
void history_check_items(struct key_check *c);
void history_check_transactions(struct key_check *c); /* they have no key, so it gets them all */

#endif
