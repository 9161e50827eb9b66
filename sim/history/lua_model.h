/* SPDX-License-Identifier: Apache-2.0 */
/* A model written in Lua: a script that returns {init, step, generate, final}. */
#ifndef MUSTER_SIM_HISTORY_LUA_MODEL_H
#define MUSTER_SIM_HISTORY_LUA_MODEL_H

#include "core/random.h"
#include "sim/history/model.h"
#include "sim/lua/lua_base.h"

#define MUSTER_LUA_GENERATOR_SIZE ((size_t)1 << 20) /* bytes for a model that only generates */

struct muster_lua_model {
    struct muster_lua_memory memory; /* first */
    const struct muster_model *model;
    struct muster_random *random; /* null outside generate() */
    const struct muster_lua_context *context; /* likewise */
    uint32_t slices;              /* of instructions in the current call */
    bool generates;
    uint32_t finals; /* number of final operations */
    char error[200];
};

/* Run the script in `size` bytes at `span`, aligned to 16, which hold all its state. False: see
 * m->error. */
bool muster_lua_model_open(struct muster_lua_model *m, const struct muster_model *model, void *span,
                           size_t size);

/* The third argument of generate(). */
struct muster_lua_context {
    const char *node, *leader, *victim; /* names; the last two may be null */
    bool is_late;                       /* the workload has outlasted its `until` */
    const struct muster_world *world;
    uint32_t (*choose)(const struct muster_world *w, const char *name, uint32_t count);
};

/* The JSON of generate(id, is_prompted, context), or of final operation number `final` if that is
 * not 0. Valid until the next call. Null: see m->error. */
const char *muster_lua_model_generate(struct muster_lua_model *m, uint32_t id, uint32_t final,
                                      bool is_prompted, const struct muster_lua_context *context,
                                      struct muster_random *r);

#endif
