/* SPDX-License-Identifier: Apache-2.0 */
/* What every Lua 5.1 state of a world begins with: memory inside of the arena, and the libraries
 * without what differs from run to run or from machine to machine. */
#ifndef MUSTER_SIM_LUA_LUA_BASE_H
#define MUSTER_SIM_LUA_LUA_BASE_H

#include "sim/arena.h"

#include <lua.h>

#include <stddef.h>

#define MUSTER_LUA_HEAPS 12

/* The memory of a Lua state. */
struct muster_lua_memory {
    lua_State *state;
    struct muster_arena *arena; /* supplies further heaps; null: the state cannot grow */
    size_t size;                /* bytes in the newest heap */
    ptrdiff_t budget;           /* bytes to allocate before the fill level is checked again */
    bool exhausted;             /* an allocation has failed; the owner may reset this */
    uint32_t count;
    struct muster_heap *heap[MUSTER_LUA_HEAPS]; /* in ascending order of address */
};

/* Create a state in `size` bytes at `span`, which is aligned to 16. `arena` is null, or the arena
 * that the span was taken from. lua_getallocf returns `m`. Null if the span is too small. */
lua_State *muster_lua_new_state(struct muster_lua_memory *m, void *span, size_t size,
                                struct muster_arena *arena);

/* Open the basic functions, string, table and math. Files, precompiled code, addresses and libc's
 * generator are left out: there is no math.random, the caller adds its own. Raises Lua errors. */
void muster_lua_open_libraries(lua_State *l);

/* Give the table on top of the stack a function, or take fields from it (names end with null). */
void muster_lua_set_function(lua_State *l, const char *name, lua_CFunction f);
void muster_lua_remove_fields(lua_State *l, const char *const *names);

#endif
