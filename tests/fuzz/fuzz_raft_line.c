/* SPDX-License-Identifier: Apache-2.0 */
/* Any bytes as a `raft` line of a consensus node. Its parser, at PARSER_PATH, is written in Lua. */
#include "tests/fuzz/fuzz_target.h"

#include <assert.h>
#include <lauxlib.h>
#include <lualib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    lua_State *lua = luaL_newstate();
    assert(lua);
    luaL_openlibs(lua);
    const int error = luaL_dostring(lua, "members = {'n1', 'n2', 'n3'}") ||
                      luaL_dofile(lua, PARSER_PATH);
    assert(error == 0);
    lua_pushlstring(lua, size ? (const char *)data : "", size);
    const int status = lua_pcall(lua, 1, 2, 0);
    assert(status == 0);
    const int line = lua_type(lua, -2), mistake = lua_type(lua, -1);
    assert((line == LUA_TTABLE) != (mistake == LUA_TSTRING));
    lua_close(lua);
    return 0;
}
