/* SPDX-License-Identifier: Apache-2.0 */
/* A Lua state in a given block, in which a script runs under bounds: of memory, and of steps from
 * one wait to the next. All that can fail does so as a text that names file and line. */
#ifndef MUSTER_SIM_SCRIPT_MACHINE_H
#define MUSTER_SIM_SCRIPT_MACHINE_H

#include "core/random.h"
#include "sim/hosts/lua/script.h"
#include "sim/lua/lua_base.h"

#include <lauxlib.h>
#include <lualib.h>

/* The loader appends a call of this global to a script. On a node it never returns, so that the
 * top-level variables stay readable. */
#define SCRIPT_PARK "_muster_park"

struct script_machine {
    struct muster_lua_memory memory; /* first, for script_machine_of */
    lua_State *lua;           /* null: not open */
    const struct muster_script_config *config;
    const struct muster_place *place;
    struct muster_random random; /* of math.random */
    uint64_t steps;
    struct muster_world *checks; /* the world, once a property runs here; else null */
    bool is_silent;              /* that property's `print` does nothing */
    const char *remedy; /* set once a resource limit is reached: what the user can do */
    char error[256]; /* of the last failure */
};

/* What a machine is opened for. */
struct script_machine_use {
    const struct muster_script_config *config;
    const struct muster_place *place; /* whose part it plays */
    uint64_t seed;
    void (*add_calls)(
        lua_State *l); /* to the table on top: the script's globals; may raise errors */
};

/* Make the state in `memory`, muster_script_memory bytes aligned to 16, with the libraries,
 * `config`, `me`, `members` and the calls. False: m->error says why. */
bool script_machine_open(struct script_machine *m, const struct script_machine_use *use,
                         void *memory);

/* Call a C function with a light argument; it may raise errors, also for want of memory. False:
 * m->error says why. */
bool script_machine_call(struct script_machine *m, lua_CFunction function, void *argument);

/* Push the compiled script as a function, or what runs before every script. Raise errors. */
void script_machine_push(lua_State *l);
void script_machine_push_prelude(lua_State *l);

/* Keep what the error of a coroutine says. status: lua_resume's. */
void script_machine_failed(struct script_machine *m, lua_State *thread, int status);

/* Write the last failure and, if a bound caused it, the remedy. Returns `text`. */
#define SCRIPT_EXPLANATION_SIZE 384
const char *script_machine_explain(const struct script_machine *m,
                                   char text[SCRIPT_EXPLANATION_SIZE]);

/* The machine of a state or of one of its coroutines. */
struct script_machine *script_machine_of(lua_State *l);
/* The line of the script at which a coroutine stands, whatever it has called there; 0: none. */
int script_machine_line(lua_State *l);
/* Raise an error with that line in front. Never returns; `return script_fail(…)` reads well. */
int script_fail(lua_State *l, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Return `l`, after marking the error about to be raised as a resource limit, which pcall() cannot
 * catch: script_fail(script_at_limit(l, "wait in between"), …). `remedy` is a constant. */
lua_State *script_at_limit(lua_State *l, const char *remedy);
/* The line at which the function at a stack index is defined; 0: not in the main script. */
int script_function_line(lua_State *l, int index);

#endif
