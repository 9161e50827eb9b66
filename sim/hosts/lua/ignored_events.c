/* SPDX-License-Identifier: Apache-2.0 */
/* See ignored_events.h. This follows every path that such an event can take, and gives up at the
 * first instruction that could have an effect or raise an error. The bytecode is always that of our
 * own Lua 5.1 compiler (lopcodes.h, ldump.c). */
#include "sim/hosts/lua/ignored_events.h"

#include <assert.h>
#include <string.h>

#define DUMP_MAX    16384 /* bytes; a longer function gets all events */
#define HEADER_SIZE 12
#define REGISTERS   256 /* an operand from here on means a constant */
#define STEPS_MAX   256 /* on all paths together */
#define JUMP_BIAS   131071

enum opcode {
    OP_MOVE = 0,
    OP_LOADK = 1,
    OP_LOADBOOL = 2,
    OP_LOADNIL = 3,
    OP_GETUPVAL = 4,
    OP_GETTABLE = 6,
    OP_JMP = 22,
    OP_EQ = 23,
    OP_TEST = 26,
    OP_RETURN = 30,
};

enum value {
    VALUE_UNKNOWN,
    VALUE_EVENT,    /* the table `e` */
    VALUE_NAME,     /* e.event */
    VALUE_NIL,      /* from here on: constants */
    VALUE_FALSE,
    VALUE_KEY,      /* the string "event" */
    VALUE_CONSTANT, /* any other */
};

struct function {
    uint8_t dump[DUMP_MAX];
    size_t size, read;
    const uint8_t *code;
    uint32_t length; /* in instructions */
    uint32_t steps;
    bool may_deny;
};

struct path {
    uint32_t next;                /* instruction */
    uint8_t value[2 * REGISTERS]; /* enum value, by operand */
};

struct instruction {
    uint32_t opcode, a, b, c, jump;
};

/* ---- the dump ---- */

static int append(lua_State *l, const void *data, size_t size, void *cookie)
{
    struct function *f = cookie;
    (void)l;
    if (size > sizeof f->dump - f->size)
        return 1;
    if (size > 0)
        memcpy(f->dump + f->size, data, size);
    f->size += size;
    return 0;
}

static const uint8_t *take(struct function *f, size_t size)
{
    assert(size <= f->size - f->read);
    f->read += size;
    return f->dump + f->read - size;
}

static uint32_t take_count(struct function *f)
{
    int count;
    memcpy(&count, take(f, sizeof count), sizeof count);
    return (uint32_t)count;
}

static enum value take_string(struct function *f)
{
    size_t size;
    memcpy(&size, take(f, sizeof size), sizeof size);
    const uint8_t *text = take(f, size);
    return size == sizeof "event" && memcmp(text, "event", size) == 0 ? VALUE_KEY : VALUE_CONSTANT;
}

static enum value take_constant(struct function *f)
{
    const uint8_t type = *take(f, 1);
    if (type == LUA_TSTRING)
        return take_string(f);
    if (type != LUA_TNIL)
        (void)take(f, type == LUA_TNUMBER ? sizeof(lua_Number) : 1);
    return VALUE_CONSTANT;
}

static void read_function(struct function *f, struct path *start)
{
    (void)take(f, HEADER_SIZE);
    (void)take_string(f);           /* the source's name */
    (void)take(f, 2 * sizeof(int)); /* its lines */
    const uint8_t parameters = take(f, 4)[1];
    start->value[0] = parameters > 0 ? VALUE_EVENT : VALUE_UNKNOWN;
    f->length = take_count(f);
    f->code = take(f, f->length * sizeof(uint32_t));
    const uint32_t constants = take_count(f);
    for (uint32_t i = 0; i < constants && i < REGISTERS; i++)
        start->value[REGISTERS + i] = (uint8_t)take_constant(f);
}

/* ---- paths ---- */

static struct instruction fetch(const struct function *f, struct path *p)
{
    uint32_t word;
    assert(p->next < f->length);
    memcpy(&word, f->code + p->next++ * sizeof word, sizeof word);
    return (struct instruction){.opcode = word & 0x3f,
                                .a = word >> 6 & 0xff,
                                .c = word >> 14 & 0x1ff,
                                .b = word >> 23,
                                .jump = (word >> 14) - JUMP_BIAS};
}

/* False if the instruction may do more than set registers or jump. */
static bool execute(struct path *p, struct instruction i)
{
    if (i.opcode == OP_MOVE) {
        p->value[i.a] = p->value[i.b];
    } else if (i.opcode == OP_LOADK) {
        p->value[i.a] = VALUE_CONSTANT;
    } else if (i.opcode == OP_LOADBOOL) {
        p->value[i.a] = i.b ? VALUE_CONSTANT : VALUE_FALSE;
        p->next += i.c ? 1 : 0;
    } else if (i.opcode == OP_LOADNIL) {
        memset(&p->value[i.a], VALUE_NIL, i.b - i.a + 1);
    } else if (i.opcode == OP_GETUPVAL) {
        p->value[i.a] = VALUE_UNKNOWN;
    } else if (i.opcode == OP_GETTABLE && p->value[i.b] == VALUE_EVENT) {
        p->value[i.a] = p->value[i.c] == VALUE_KEY ? VALUE_NAME : VALUE_UNKNOWN;
    } else if (i.opcode == OP_JMP) {
        p->next += i.jump;
    } else {
        return false;
    }
    return true;
}

static bool returns_nothing(const struct function *f, const struct path *p, struct instruction i)
{
    const uint32_t results = i.b - 1;
    const uint8_t first = p->value[i.a];
    return results == 0 ||
           (results == 1 && (first == VALUE_NIL || (f->may_deny && first == VALUE_FALSE)));
}

/* A test either skips the next instruction, or does not. */
static bool is_inert(struct function *f, struct path p)
{
    while (f->steps++ < STEPS_MAX) {
        const struct instruction i = fetch(f, &p);
        const uint8_t left = p.value[i.b], right = p.value[i.c];
        /* No metamethod takes part in a comparison with a constant. */
        const bool compares = i.opcode == OP_EQ && (left >= VALUE_NIL || right >= VALUE_NIL);
        if (i.opcode == OP_RETURN)
            return returns_nothing(f, &p, i);
        if (compares && (left == VALUE_NAME || right == VALUE_NAME)) {
            p.next += i.a; /* they differ, and `a` is the result that does not skip */
        } else if (compares || i.opcode == OP_TEST) {
            if (!is_inert(f, p))
                return false;
            p.next++;
        } else if (!execute(&p, i)) {
            return false;
        }
    }
    return false;
}

bool script_ignores_unnamed_events(lua_State *l, bool may_deny)
{
    struct function f = {.may_deny = may_deny};
    struct path start = {0};
    if (lua_dump(l, append, &f) != 0)
        return false;
    read_function(&f, &start);
    return is_inert(&f, start);
}
