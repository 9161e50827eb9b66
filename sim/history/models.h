/* SPDX-License-Identifier: Apache-2.0 */
/* What sets each model apart: its operations, how they are generated, and how they are checked.
 * It is one mechanism with operations.c, checkers.c, lua_model.c, workload.c, op_recorder.c,
 * recorder_inside.h and recovery_wait.c. */
#ifndef MUSTER_SIM_HISTORY_MODELS_H
#define MUSTER_SIM_HISTORY_MODELS_H

#include "sim/history/model.h"

struct key_check;
struct muster_world;

struct muster_model_row {
    const char *name;
    uint32_t functions, rules; /* bits, by enum muster_function and enum muster_history_rule */
    const char *unknown;       /* the error for any other function; null: all are allowed */
    void (*check)(struct key_check *c);
    /* Record the next invocation of a client. Null: the model has no clients. */
    void (*generate)(struct muster_world *w, uint32_t client, bool final);
    const uint32_t *weight; /* the default of `operations`, by function; null: no such key */
    uint32_t keys;          /* the default of `keys`; 0: likewise */
    bool has_values;        /* each key is a register, and `initial` applies */
    bool has_items;         /* final reads must return all that was acknowledged */
};

extern const struct muster_model_row muster_models[MUSTER_MODEL_NONE + 1];

#endif
