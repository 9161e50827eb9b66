/* SPDX-License-Identifier: Apache-2.0 */
/* What the halves of cjson share: its settings, which scripts may change. */
#ifndef MUSTER_SIM_REDIS_LUA_LUA_JSON_H
#define MUSTER_SIM_REDIS_LUA_LUA_JSON_H

#include "sim/redis/lua/lua_library.h"

struct muster_json_settings {
    int sparse_converts; /* a sparse array becomes an object; else it is an error */
    int sparse_ratio;    /* of the greatest index to the number of elements; 0: any */
    int sparse_safe;     /* greatest index that is never sparse */
    int encode_depth, decode_depth;
    int encode_invalid; /* infinite numbers and NaN: 0 error, 1 as they are, 2 null */
    int decode_invalid; /* accept them, and hexadecimal ones */
    int precision;      /* digits of a number */
    int keeps_buffer;   /* told back, without effect */
};

/* Both expect the settings as their first upvalue. */
int muster_json_encode(lua_State *l);
int muster_json_decode(lua_State *l);

#endif
