/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the names in properties: see rule_names.h. One pass over a function tracks which registers
 * hold the event or a part of it. Where paths join, it forgets what only one of them has set. */
#include "sim/hosts/lua/rule_names.h"

#include "sim/hosts/lua/bytecode.h"
#include "sim/hosts/lua/script_top.h"

#include <string.h>

#define DEPTH_MAX 3 /* of calls */

struct value {
    enum { UNKNOWN, EVENT, NODES, FIELD, ARGUMENT, STRING, UPVALUE, GLOBAL } kind;
    const char *text; /* of a string, or the name of a field or global */
    uint32_t upvalue;
    uint32_t set_at; /* 1 + the instruction */
};

struct search {
    lua_State *l;
    const struct muster_lua_script *script;
    const struct muster_script_text *text;
    struct muster_memory *memory;
    const char *property;
    struct rule_name *names;
};

struct frame {
    struct search *search;
    struct bytecode code;
    uint32_t depth, at;
    uint32_t *jump_from; /* by instruction: 1 + the first that jumps there, or 0 */
    struct value value[REGISTERS];
};

static void scan(struct search *s, uint32_t event_register, uint32_t depth);

static void add(const struct frame *f, enum rule_name_use use, const char *field, const char *value)
{
    struct search *s = f->search;
    struct rule_name **end = &s->names;
    for (; *end; end = &(*end)->next)
        if ((*end)->property == s->property && (*end)->use == use &&
            strcmp((*end)->field, field) == 0 && strcmp((*end)->value, value) == 0)
            return;
    struct muster_mark mark = {s->text->file, s->text->line, 1};
    const bool is_in_module = strcmp(f->code.source + strlen("@"), s->script->name) != 0;
    if (!s->text->name && !is_in_module)
        mark.line = bytecode_line(&f->code, f->at);
    *end = muster_memory_take(s->memory, sizeof **end);
    **end = (struct rule_name){NULL, s->property, use, field, value, mark, is_in_module};
}

static struct value constant(const struct frame *f, uint32_t index)
{
    const char *text = index < f->code.constant_count ? f->code.strings[index] : NULL;
    return (struct value){text ? STRING : UNKNOWN, text};
}

static struct value operand(const struct frame *f, uint32_t index)
{
    return index < REGISTERS ? f->value[index] : constant(f, index - REGISTERS);
}

static void set(struct frame *f, uint32_t first, uint32_t last, struct value value)
{
    value.set_at = f->at + 1;
    for (uint32_t i = first; i <= last && i < REGISTERS; i++)
        f->value[i] = value;
}

static struct value look_up(const struct frame *f, struct instruction i)
{
    const struct value table = operand(f, i.b), key = operand(f, i.c);
    if (table.kind == ARGUMENT && key.kind == STRING)
        add(f, RULE_READS_ARGUMENT, key.text, "");
    if (table.kind != EVENT)
        return (struct value){UNKNOWN};
    if (key.kind != STRING)
        return (struct value){i.c >= REGISTERS ? ARGUMENT : UNKNOWN};
    add(f, RULE_READS, key.text, "");
    return (struct value){FIELD, key.text};
}

static void compare(const struct frame *f, struct value left, struct value right)
{
    if (left.kind == FIELD && right.kind == STRING)
        add(f, RULE_COMPARES, left.text, right.text);
}

static void follow_call(const struct frame *f, struct instruction i)
{
    lua_State *l = f->search->l;
    const struct value callee = f->value[i.a];
    const int top = lua_gettop(l);
    if (callee.kind == GLOBAL) {
        if (strcmp(callee.text, "ipairs") == 0 && operand(f, i.a + 1).kind == NODES)
            add(f, RULE_LISTS_NODES, "", "");
        lua_pushstring(l, callee.text);
        lua_rawget(l, LUA_GLOBALSINDEX);
    } else if (callee.kind != UPVALUE || !lua_getupvalue(l, -1, (int)callee.upvalue + 1)) {
        return;
    }
    for (uint32_t argument = 1; argument < i.b; argument++)
        if (operand(f, i.a + argument).kind == EVENT)
            scan(f->search, argument - 1, f->depth + 1);
    lua_settop(l, top);
}

static void execute(struct frame *f, struct instruction i)
{
    const struct value unknown = {UNKNOWN};
    if (i.opcode == OP_MOVE) {
        set(f, i.a, i.a, operand(f, i.b));
    } else if (i.opcode == OP_LOADK) {
        set(f, i.a, i.a, constant(f, i.bx));
    } else if (i.opcode == OP_GETUPVAL) {
        set(f, i.a, i.a, (struct value){UPVALUE, .upvalue = i.b});
    } else if (i.opcode == OP_GETGLOBAL) {
        set(f, i.a, i.a, (struct value){GLOBAL, constant(f, i.bx).text});
    } else if (i.opcode == OP_GETTABLE) {
        set(f, i.a, i.a, look_up(f, i));
    } else if (i.opcode == OP_SETTABLE) {
        if (f->value[i.a].kind == EVENT && operand(f, i.b).kind == STRING)
            add(f, RULE_WRITES, operand(f, i.b).text, "");
    } else if (i.opcode == OP_EQ) {
        compare(f, operand(f, i.b), operand(f, i.c));
        compare(f, operand(f, i.c), operand(f, i.b));
    } else if (i.opcode == OP_JMP) {
        const uint32_t target = f->at + 1 + i.jump;
        if (target < f->code.length && f->jump_from[target] == 0)
            f->jump_from[target] = f->at + 1;
    } else if (i.opcode == OP_CLOSURE) {
        set(f, i.a, i.a, unknown);
        f->at += f->code.inner[i.bx].upvalues; /* each is listed as if it were an instruction */
    } else if (i.opcode != OP_SETGLOBAL && i.opcode != OP_SETUPVAL && i.opcode != OP_RETURN &&
               (i.opcode < OP_EQ || i.opcode > OP_TEST)) {
        if (i.opcode == OP_CALL || i.opcode == OP_TAILCALL)
            follow_call(f, i);
        if (i.opcode == OP_LEN && operand(f, i.b).kind == NODES)
            add(f, RULE_LISTS_NODES, "", "");
        const bool sets_many = i.opcode >= OP_CALL || i.opcode == OP_SELF || i.opcode == OP_LOADNIL;
        set(f, i.a, sets_many ? REGISTERS : i.a, unknown);
    }
}

/* The value on top of the stack, if it is a Lua function. */
static void scan(struct search *s, uint32_t event_register, uint32_t depth)
{
    if (depth > DEPTH_MAX || !lua_isfunction(s->l, -1) || lua_iscfunction(s->l, -1))
        return;
    luaL_checkstack(s->l, 2, "property");
    struct frame f = {.search = s, .code = bytecode_of(s->l, s->memory), .depth = depth};
    if (event_register >= f.code.parameters)
        return;
    f.jump_from = muster_memory_take(s->memory, f.code.length * sizeof *f.jump_from);
    f.value[event_register].kind = EVENT;
    if (depth == 0 && f.code.parameters > 1)
        f.value[1].kind = NODES;
    for (; f.at < f.code.length; f.at++) {
        for (uint32_t i = 0; f.jump_from[f.at] > 0 && i < REGISTERS; i++)
            if (f.value[i].set_at > f.jump_from[f.at])
                f.value[i].kind = UNKNOWN;
        execute(&f, bytecode_fetch(&f.code, f.at));
    }
}

const struct rule_name *rule_names_find(lua_State *l, const struct muster_lua_script *script,
                                        const struct muster_script_text *text,
                                        struct muster_memory *m)
{
    struct search s = {l, script, text, m};
    lua_getfield(l, LUA_REGISTRYINDEX, SCRIPT_PROPERTIES);
    for (const struct muster_property *const *p = script->property; *p; p++) {
        s.property = (*p)->name;
        lua_getfield(l, -1, s.property);
        scan(&s, 0, 0);
        lua_pop(l, 1);
    }
    lua_pop(l, 1);
    return s.names;
}
