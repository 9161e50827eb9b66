/* SPDX-License-Identifier: Apache-2.0 */
/* See bytecode.h. */
#include "sim/hosts/lua/bytecode.h"

#include <assert.h>
#include <string.h>

#define HEADER_SIZE 12
#define JUMP_BIAS   131071

struct dump {
    uint8_t *at; /* null while it is only measured */
    size_t size, read;
    struct muster_memory *memory;
};

static int append(lua_State *, const void *data, size_t size, void *cookie)
{
    struct dump *d = cookie;
    if (d->at && size > 0)
        memcpy(d->at + d->size, data, size);
    d->size += size;
    return 0;
}

static const uint8_t *take(struct dump *d, size_t size)
{
    assert(size <= d->size - d->read);
    d->read += size;
    return d->at + d->read - size;
}

static uint32_t word_at(const uint8_t *words, uint32_t index)
{
    uint32_t word;
    memcpy(&word, words + index * sizeof word, sizeof word);
    return word;
}

static uint32_t take_count(struct dump *d)
{
    return word_at(take(d, sizeof(uint32_t)), 0);
}

static const char *take_string(struct dump *d)
{
    size_t size;
    memcpy(&size, take(d, sizeof size), sizeof size);
    return size > 0 ? (const char *)take(d, size) : "";
}

static const char *take_constant(struct dump *d)
{
    const uint8_t type = *take(d, 1);
    if (type == LUA_TSTRING)
        return take_string(d);
    if (type != LUA_TNIL)
        (void)take(d, type == LUA_TNUMBER ? sizeof(lua_Number) : 1);
    return NULL;
}

static struct bytecode take_function(struct dump *d)
{
    struct bytecode f = {.source = take_string(d)};
    (void)take(d, 2 * sizeof(uint32_t)); /* its first and last line */
    const uint8_t *counts = take(d, 4);
    f.upvalues = counts[0];
    f.parameters = counts[1];
    f.length = take_count(d);
    f.code = take(d, f.length * sizeof(uint32_t));
    f.constant_count = take_count(d);
    f.strings = muster_memory_take(d->memory, (f.constant_count + 1) * sizeof *f.strings);
    for (uint32_t i = 0; i < f.constant_count; i++)
        f.strings[i] = take_constant(d);
    const uint32_t inner = take_count(d);
    f.inner = muster_memory_take(d->memory, (inner + 1) * sizeof *f.inner);
    for (uint32_t i = 0; i < inner; i++)
        f.inner[i] = take_function(d);
    const uint32_t lines = take_count(d);
    assert(lines == f.length);
    f.lines = take(d, lines * sizeof(uint32_t));
    for (uint32_t locals = take_count(d); locals > 0; locals--) {
        (void)take_string(d);
        (void)take(d, 2 * sizeof(uint32_t));
    }
    for (uint32_t upvalues = take_count(d); upvalues > 0; upvalues--)
        (void)take_string(d);
    return f;
}

struct bytecode bytecode_of(lua_State *l, struct muster_memory *m)
{
    struct dump d = {0};
    assert(lua_isfunction(l, -1) && !lua_iscfunction(l, -1));
    (void)lua_dump(l, append, &d);
    d = (struct dump){.at = muster_memory_take(m, d.size), .read = HEADER_SIZE, .memory = m};
    (void)lua_dump(l, append, &d);
    return take_function(&d);
}

struct instruction bytecode_fetch(const struct bytecode *f, uint32_t index)
{
    assert(index < f->length);
    const uint32_t word = word_at(f->code, index);
    return (struct instruction){.opcode = word & 0x3f,
                                .a = word >> 6 & 0xff,
                                .c = word >> 14 & 0x1ff,
                                .b = word >> 23,
                                .bx = word >> 14,
                                .jump = (word >> 14) - JUMP_BIAS};
}

uint32_t bytecode_line(const struct bytecode *f, uint32_t index)
{
    assert(index < f->length);
    return word_at(f->lines, index);
}
