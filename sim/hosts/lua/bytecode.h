/* SPDX-License-Identifier: Apache-2.0 */
/* The instructions and constants of a Lua function. They always come from our own Lua 5.1 compiler
 * (lopcodes.h, ldump.c), never from a user's file. */
#ifndef MUSTER_SIM_HOSTS_LUA_BYTECODE_H
#define MUSTER_SIM_HOSTS_LUA_BYTECODE_H

#include "sim/hosts/lua/machine.h"

#define REGISTERS 256 /* an operand from here on means a constant */

enum opcode {
    OP_MOVE = 0,
    OP_LOADK = 1,
    OP_LOADBOOL = 2,
    OP_LOADNIL = 3,
    OP_GETUPVAL = 4,
    OP_GETGLOBAL = 5,
    OP_GETTABLE = 6,
    OP_SETGLOBAL = 7,
    OP_SETUPVAL = 8,
    OP_SETTABLE = 9,
    OP_SELF = 11,
    OP_LEN = 20,
    OP_JMP = 22,
    OP_EQ = 23,
    OP_TEST = 26,
    OP_CALL = 28,
    OP_TAILCALL = 29,
    OP_RETURN = 30,
    OP_CLOSURE = 36,
};

struct instruction {
    uint32_t opcode, a, b, c;
    uint32_t bx;   /* b and c as one operand */
    uint32_t jump; /* that as a distance, modulo 2^32 */
};

struct bytecode {
    const char *source; /* the chunk's name */
    uint32_t parameters, upvalues;
    uint32_t length; /* in instructions */
    const uint8_t *code, *lines;
    uint32_t constant_count;
    const char **strings;   /* by constant; null for one of another type */
    struct bytecode *inner; /* the functions that it defines */
};

/* Of the Lua function on top of the stack, which stays there. The result lives in *m. */
struct bytecode bytecode_of(lua_State *l, struct muster_memory *m);
struct instruction bytecode_fetch(const struct bytecode *f, uint32_t index);
uint32_t bytecode_line(const struct bytecode *f, uint32_t index);

#endif
