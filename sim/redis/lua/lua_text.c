/* SPDX-License-Identifier: Apache-2.0 */
/* Text that grows while a script's library writes it. */
#include "sim/redis/lua/lua_library.h"

#include <string.h>

#define ROOM_FIRST 256

void muster_lua_text_open(struct muster_lua_text *t, lua_State *l)
{
    t->l = l;
    t->at = lua_newuserdata(l, ROOM_FIRST);
    t->slot = lua_gettop(l);
    t->used = 0;
    t->room = ROOM_FIRST;
}

char *muster_lua_text_grow(struct muster_lua_text *t, size_t size)
{
    if (size > t->room - t->used) {
        size_t room = 2 * (t->used + size);
        char *at = lua_newuserdata(t->l, room);
        memcpy(at, t->at, t->used);
        lua_replace(t->l, t->slot);
        t->at = at;
        t->room = room;
    }
    t->used += size;
    return t->at + t->used - size;
}

void muster_lua_text_add(struct muster_lua_text *t, const char *at, size_t size)
{
    memcpy(muster_lua_text_grow(t, size), at, size);
}

void muster_lua_text_add_number(struct muster_lua_text *t, uint64_t v, int size)
{
    char *at = muster_lua_text_grow(t, (size_t)size);
    for (int i = size - 1; i >= 0; i--, v >>= 8)
        at[i] = (char)(v & 0xff);
}
