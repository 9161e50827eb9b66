/* SPDX-License-Identifier: Apache-2.0 */
/* Tells from the bytecode of a script how it uses global variables and upvalues.
 *
 * Lua shows bytecode only as a dump, in the machine's byte order (ldump.c and lopcodes.h of 5.1):
 * a header, and a function. A function is the name of its source, a few numbers, its instructions,
 * its constants, its inner functions, and names for messages. */
#include "sim/redis/lua/lua_state.h"

#include <string.h>

#define HEADER      "\033Lua\x51\0" /* version 5.1, the official format */
#define HEADER_SIZE 12
#define NUMBERS     (2 * sizeof(int) + 4) /* first and last line, four sizes */

#define DUMP_ROOM      4096 /* a longer script passes no test */
#define CONSTANTS_MOST 256

enum opcode {
    GETUPVAL = 4,
    GETGLOBAL = 5,
    GETTABLE = 6,
    SETGLOBAL = 7,
    SETUPVAL = 8,
    ADD = 12,
    SUB = 13,
    LEN = 20,
    CLOSURE = 36
};

/* a is the register for the result; b and c are registers, or from 256 on constants. */
struct instruction {
    uint32_t opcode, a, b, c;
    uint32_t constant; /* of GETGLOBAL, in place of b and c */
};

struct function {
    const uint8_t *code;
    uint32_t count;
    bool is_harmless[CONSTANTS_MOST]; /* the constant names a global that plain scripts may use */
    uint32_t inner;                   /* functions */
};

/* ---- reading a dump ---- */

/* A lua_Writer that keeps as much of the dump as fits. */
static int keep_dump(lua_State *, const void *part, size_t size, void *writer)
{
    struct muster_flat_writer *w = writer;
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

static bool take_text(struct muster_bytes *dump, struct muster_bytes *text)
{
    if (!take(dump, &text->size, sizeof(text->size)))
        return false;
    text->at = dump->at;
    return take(dump, NULL, text->size);
}

/* Functions that lead to no table of the sandbox. A text of a dump ends with a zero. */
static bool is_harmless(struct muster_bytes text)
{
    const char *name = (const char *)text.at;
    return text.size == strlen(name) + 1 &&
           (strcmp(name, "tonumber") == 0 || strcmp(name, "tostring") == 0 ||
            strcmp(name, "type") == 0);
}

static bool take_constant(struct muster_bytes *dump, bool *harmless)
{
    uint8_t type;
    struct muster_bytes text;
    *harmless = false;
    if (!take(dump, &type, 1))
        return false;
    if (type != LUA_TSTRING)
        return take(dump, NULL, type == LUA_TNUMBER ? sizeof(lua_Number) : type == LUA_TBOOLEAN);
    if (!take_text(dump, &text))
        return false;
    *harmless = is_harmless(text);
    return true;
}

/* Take a function up to the end of its instructions. */
static bool take_code(struct muster_bytes *dump, struct function *f)
{
    struct muster_bytes source;
    if (!take_text(dump, &source) || !take(dump, NULL, NUMBERS) ||
        !take(dump, &f->count, sizeof(f->count)))
        return false;
    f->code = dump->at;
    return take(dump, NULL, f->count * sizeof(uint32_t));
}

/* Take a function up to the beginning of its first inner one. */
static bool take_function(struct muster_bytes *dump, struct function *f)
{
    uint32_t constants;
    if (!take_code(dump, f) || !take(dump, &constants, sizeof(constants)) ||
        constants > CONSTANTS_MOST)
        return false;
    for (uint32_t i = 0; i < constants; i++)
        if (!take_constant(dump, &f->is_harmless[i]))
            return false;
    return take(dump, &f->inner, sizeof(f->inner));
}

/* The dump of the function on top of the stack, behind its header; empty for another format. */
static struct muster_bytes dump_of(lua_State *l, uint8_t room[DUMP_ROOM])
{
    struct muster_flat_writer w = muster_flat_writer_in(room, DUMP_ROOM);
    (void)lua_dump(l, keep_dump, &w);
    if (w.used < HEADER_SIZE || memcmp(room, HEADER, sizeof(HEADER) - 1) != 0)
        return MUSTER_NOTHING;
    return (struct muster_bytes){room + HEADER_SIZE, w.used - HEADER_SIZE};
}

static struct instruction instruction_at(const struct function *f, uint32_t i)
{
    uint32_t word;
    memcpy(&word, f->code + i * sizeof(word), sizeof(word));
    return (struct instruction){word & 63, word >> 6 & 255, word >> 23, word >> 14 & 511,
                                word >> 14};
}

/* ---- tests ---- */

/* Inner functions are not examined: a script that has one may assign. */
bool muster_lua_may_assign_globals(lua_State *l)
{
    uint8_t room[DUMP_ROOM];
    struct muster_bytes dump = dump_of(l, room);
    struct function script;
    if (!take_code(&dump, &script))
        return true;
    for (uint32_t i = 0; i < script.count; i++) {
        const uint32_t opcode = instruction_at(&script, i).opcode;
        if (opcode == SETGLOBAL || opcode == CLOSURE)
            return true;
    }
    return false;
}

/* True if the instructions from i on replace the table in a register by its length or by one of its
 * values, and do nothing before but compute the index, as in ARGV[n - 1]. */
static bool only_looks_into(const struct function *f, uint32_t i, uint32_t table)
{
    for (; i < f->count; i++) {
        const struct instruction x = instruction_at(f, i);
        if (x.opcode == LEN || x.opcode == GETTABLE)
            return x.a == table && x.b == table && (x.opcode == LEN || x.c != table);
        if ((x.opcode != ADD && x.opcode != SUB) || x.a == table || x.b == table || x.c == table)
            return false;
    }
    return false;
}

static bool is_plain(const struct function *f)
{
    for (uint32_t i = 0; i < f->count; i++) {
        const struct instruction x = instruction_at(f, i);
        if (x.opcode == SETGLOBAL || x.opcode == SETUPVAL ||
            (x.opcode == GETGLOBAL && !f->is_harmless[x.constant]) ||
            (x.opcode == GETUPVAL && !only_looks_into(f, i + 1, x.a)))
            return false;
    }
    return f->inner == 0;
}

/* A text such as "end, function()" compiles inside a maker, and gives it a second function. */
bool muster_lua_makes_plain(lua_State *l)
{
    uint8_t room[DUMP_ROOM];
    struct muster_bytes dump = dump_of(l, room);
    struct function maker, script;
    return take_function(&dump, &maker) && maker.inner == 1 && take_function(&dump, &script) &&
           is_plain(&script);
}
