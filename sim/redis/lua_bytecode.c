/* SPDX-License-Identifier: Apache-2.0 */
/* Tells from the bytecode of a script whether it may assign a global variable.
 *
 * Lua shows bytecode only as a dump, in the machine's byte order (ldump.c and lopcodes.h of 5.1):
 * a header, the name of the source, a few numbers, the count of instructions, the instructions. */
#include "sim/redis/lua_state.h"

#include <string.h>

#define HEADER      "\033Lua\x51\0" /* version 5.1, the official format */
#define HEADER_SIZE 12
#define NUMBERS     (2 * sizeof(int) + 4) /* first and last line, four sizes */

enum { OPCODE_MASK = 63, OPCODE_SETGLOBAL = 7, OPCODE_CLOSURE = 36 };

/* A lua_Writer that keeps as much of the dump as fits. */
static int keep_dump(lua_State *l, const void *part, size_t size, void *writer)
{
    struct muster_flat_writer *w = writer;
    (void)l;
    if (size > w->size - w->used)
        return 1;
    if (size > 0)
        memcpy(w->at + w->used, part, size);
    w->used += size;
    return 0;
}

/* Take bytes off the dump, and copy them unless `to` is null. False at its end. */
static bool take(struct muster_bytes *dump, void *to, size_t size)
{
    if (size > dump->size)
        return false;
    if (to)
        memcpy(to, dump->at, size);
    *dump = (struct muster_bytes){dump->at + size, dump->size - size};
    return true;
}

/* Inner functions are not examined: a script that has one may assign. */
bool muster_lua_may_assign_globals(lua_State *l)
{
    uint8_t room[4096];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof(room));
    (void)lua_dump(l, keep_dump, &w);
    struct muster_bytes dump = muster_flat_written(&w);
    char header[HEADER_SIZE];
    size_t name_size;
    int count;
    if (!take(&dump, header, sizeof(header)) || memcmp(header, HEADER, sizeof(HEADER) - 1) != 0 ||
        !take(&dump, &name_size, sizeof(name_size)) || !take(&dump, NULL, name_size + NUMBERS) ||
        !take(&dump, &count, sizeof(count)))
        return true;
    for (int i = 0; i < count; i++) {
        uint32_t instruction;
        if (!take(&dump, &instruction, sizeof(instruction)))
            return true;
        const uint32_t opcode = instruction & OPCODE_MASK;
        if (opcode == OPCODE_SETGLOBAL || opcode == OPCODE_CLOSURE)
            return true;
    }
    return false;
}
