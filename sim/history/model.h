/* SPDX-License-Identifier: Apache-2.0 */
/* The specifications that a history can be checked against. */
#ifndef MUSTER_SIM_HISTORY_MODEL_H
#define MUSTER_SIM_HISTORY_MODEL_H

#include "core/types.h"

enum muster_model_kind {
    MUSTER_MODEL_REGISTER,
    MUSTER_MODEL_KV,
    MUSTER_MODEL_MUTEX,
    MUSTER_MODEL_SET,
    MUSTER_MODEL_QUEUE,
    MUSTER_MODEL_TRANSACTIONS,
    MUSTER_MODEL_LUA,
    MUSTER_MODEL_NONE, /* the history is only recorded */
};

/* The functions of the built-in models. */
enum muster_function {
    MUSTER_F_READ,
    MUSTER_F_WRITE,
    MUSTER_F_CAS,
    MUSTER_F_APPEND,
    MUSTER_F_DELETE,
    MUSTER_F_ACQUIRE,
    MUSTER_F_RELEASE,
    MUSTER_F_ADD,
    MUSTER_F_ENQUEUE,
    MUSTER_F_DEQUEUE,
    MUSTER_F_DRAIN,
    MUSTER_F_TXN,
    MUSTER_F_COUNT,
};

/* The first four ascend. A strict level also keeps the order of real time. */
enum muster_isolation {
    MUSTER_READ_UNCOMMITTED,
    MUSTER_READ_COMMITTED,
    MUSTER_SNAPSHOT,
    MUSTER_SERIALIZABLE,
    MUSTER_STRICT_SNAPSHOT,
    MUSTER_STRICT_SERIALIZABLE,
};
#define MUSTER_ISOLATION_LEVELS                                                                    \
    "read-uncommitted, read-committed, snapshot, serializable, strict-snapshot or "                \
    "strict-serializable"

#define MUSTER_MODEL_STEPS      50000000 /* default budgets */
#define MUSTER_MODEL_MEMORY_MIB 512
#define MUSTER_MODEL_MEMORY_MIB_MAX 16384

struct muster_model {
    enum muster_model_kind kind;
    const char *initial;              /* register, kv: the first value as JSON; null: none */
    const char *script, *script_name; /* lua: the source, and its name in messages */
    uint64_t steps, memory_mib;       /* budgets of the linearizability search */
    enum muster_isolation isolation;  /* transactions */
};

/* Names by enum value; null-terminated. */
extern const char *const muster_isolation_names[];
extern const char *const muster_function_names[];

/* The function of a built-in model with this name or alias; MUSTER_F_COUNT if it has none. */
enum muster_function muster_model_function(enum muster_model_kind kind, const char *name);

#endif
