/* SPDX-License-Identifier: Apache-2.0 */
/* See ignored_events.h. This follows every path that such an event can take, and gives up at the
 * first instruction that could have an effect or raise an error. */
#include "sim/hosts/lua/ignored_events.h"

#include "sim/hosts/lua/bytecode.h"

#include <string.h>

#define STEPS_MAX 256 /* on all paths together */

enum value : uint8_t {
    VALUE_UNKNOWN,
    VALUE_EVENT,    /* the table `e` */
    VALUE_NAME,     /* e.event */
    VALUE_NIL,      /* from here on: constants */
    VALUE_FALSE,
    VALUE_KEY,      /* the string "event" */
    VALUE_CONSTANT, /* any other */
};

struct function {
    struct bytecode code;
    uint32_t steps;
    bool may_deny;
};

struct path {
    uint32_t next;                /* instruction */
    enum value value[2 * REGISTERS]; /* by operand */
};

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
        const struct instruction i = bytecode_fetch(&f->code, p.next++);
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
    if (lua_iscfunction(l, -1))
        return false;
    struct muster_memory m = {0};
    struct function f = {.code = bytecode_of(l, &m), .may_deny = may_deny};
    struct path start = {.value = {f.code.parameters > 0 ? VALUE_EVENT : VALUE_UNKNOWN}};
    for (uint32_t i = 0; i < f.code.constant_count && i < REGISTERS; i++) {
        const bool is_key = f.code.strings[i] && strcmp(f.code.strings[i], "event") == 0;
        start.value[REGISTERS + i] = is_key ? VALUE_KEY : VALUE_CONSTANT;
    }
    const bool ignores = is_inert(&f, start);
    muster_memory_free(&m);
    return ignores;
}
