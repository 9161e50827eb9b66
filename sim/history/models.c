/* SPDX-License-Identifier: Apache-2.0 */
/* See models.h. */
#include "sim/history/models.h"

#include "sim/history/checkers.h"
#include "sim/history/recorder_inside.h"

#define F(name)      (1U << MUSTER_F_##name)
#define RULE(name)   (1U << MUSTER_RULE_##name)
#define ITEM_RULES   (RULE(NO_LOST) | RULE(NO_DUPLICATE) | RULE(NO_UNEXPECTED))
#define WEIGHTS(...) ((const uint32_t[MUSTER_F_COUNT]){__VA_ARGS__})
#define READ_MOSTLY  WEIGHTS([MUSTER_F_READ] = 2, [MUSTER_F_WRITE] = 1, [MUSTER_F_CAS] = 1)

const struct muster_model_row muster_models[MUSTER_MODEL_NONE + 1] = {
    [MUSTER_MODEL_REGISTER] = {"register", F(READ) | F(WRITE) | F(CAS), RULE(LINEARIZABLE),
                               "the register model has only read, write and cas",
                               history_check_register, workload_generate_mix, READ_MOSTLY,
                               .has_values = true},
    [MUSTER_MODEL_KV] = {"kv", F(READ) | F(WRITE) | F(CAS) | F(APPEND) | F(DELETE),
                         RULE(LINEARIZABLE),
                         "the kv model has only read, write, cas, append and delete",
                         history_check_register, workload_generate_mix, READ_MOSTLY, .keys = 3,
                         .has_values = true},
    [MUSTER_MODEL_MUTEX] = {"mutex", F(ACQUIRE) | F(RELEASE), RULE(LINEARIZABLE),
                            "the mutex model has only acquire and release", history_check_mutex,
                            .generate = workload_generate_lock},
    [MUSTER_MODEL_SET] = {"set", F(ADD) | F(READ), ITEM_RULES,
                          "the set model has only add and read", history_check_items,
                          workload_generate_mix, WEIGHTS([MUSTER_F_ADD] = 1), .has_items = true},
    [MUSTER_MODEL_QUEUE] = {"queue", F(ENQUEUE) | F(DEQUEUE) | F(DRAIN), ITEM_RULES,
                            "the queue model has only enqueue, dequeue and drain",
                            history_check_items, workload_generate_mix,
                            WEIGHTS([MUSTER_F_ENQUEUE] = 1, [MUSTER_F_DEQUEUE] = 1),
                            .has_items = true},
    [MUSTER_MODEL_TRANSACTIONS] = {"transactions", F(TXN), RULE(ISOLATION),
                                   "the transactions model has only txn",
                                   history_check_transactions, workload_generate_transaction,
                                   .keys = 5, .has_items = true},
    [MUSTER_MODEL_LUA] = {"lua", .rules = RULE(LINEARIZABLE), .check = history_check_lua,
                          .generate = workload_generate_lua},
    [MUSTER_MODEL_NONE] = {.name = "none"},
};
