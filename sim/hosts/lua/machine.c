/* SPDX-License-Identifier: Apache-2.0 */
/* See machine.h. */
#include "sim/hosts/lua/machine.h"
#include "sim/hosts/lua/value_text.h"
#include "sim/redis/lua/lua_library.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define PLACE_SIZE  160
#define STEPS_SLICE 10000 /* a coroutine is counted so often */

struct script_machine *script_machine_of(lua_State *l)
{
    void *self;
    (void)lua_getallocf(l, &self);
    return self;
}

static const char *name_of(const struct script_machine *m)
{
    return m->config->script->name;
}

int script_machine_line(lua_State *l)
{
    lua_Debug at;
    const char *name = name_of(script_machine_of(l));
    for (int i = 0; l && lua_getstack(l, i, &at); i++)
        if (lua_getinfo(l, "Sl", &at) && at.source[0] == '@' && strcmp(at.source + 1, name) == 0)
            return at.currentline;
    return 0;
}

/* Write "file:line" of the innermost call in the script or a module, or else the script's name. */
static const char *locate(const struct script_machine *m, lua_State *l, char text[PLACE_SIZE])
{
    lua_Debug at;
    for (int i = 0; l && lua_getstack(l, i, &at); i++) {
        if (lua_getinfo(l, "Sl", &at) && at.source[0] == '@') {
            snprintf(text, PLACE_SIZE, "%s:%d", at.source + 1, at.currentline);
            return text;
        }
    }
    return name_of(m);
}

int script_fail(lua_State *l, const char *format, ...)
{
    char text[200], place[PLACE_SIZE];
    va_list ap;
    va_start(ap, format);
    (void)vsnprintf(text, sizeof text, format, ap);
    va_end(ap);
    lua_pushfstring(l, "%s: %s", locate(script_machine_of(l), l, place), text);
    return lua_error(l);
}

int script_function_line(lua_State *l, int index)
{
    lua_Debug info;
    lua_pushvalue(l, index);
    (void)lua_getinfo(l, ">S", &info);
    return strcmp(info.source + 1, name_of(script_machine_of(l))) == 0 ? info.linedefined : 0;
}

/* ---- bounds ---- */

lua_State *script_at_limit(lua_State *l, const char *remedy)
{
    script_machine_of(l)->remedy = remedy;
    return l;
}

static int check_steps(lua_State *l)
{
    const struct script_machine *m = script_machine_of(l);
    if (m->steps < m->config->steps)
        return 0;
    if (m->config->steps == MUSTER_SCRIPT_STEPS)
        return script_fail(l, "a million steps without waiting: an endless loop?");
    return script_fail(l, "%" PRIu64 " steps without waiting: an endless loop?", m->config->steps);
}

/* Gets the results of a protected call, and raises again what must not be caught. */
static int check_bounds(lua_State *l)
{
    const struct script_machine *m = script_machine_of(l);
    return m->remedy || m->memory.exhausted ? lua_error(l) : check_steps(l);
}

/* Called after every slice of instructions. */
static void count_steps(lua_State *l, lua_Debug *)
{
    script_machine_of(l)->steps += STEPS_SLICE;
    (void)check_steps(l);
}

/* ---- what every script can call ---- */

/* As Lua's, but keys must have an order that does not come from an address. */
static int ordered_next(lua_State *l)
{
    luaL_checktype(l, 1, LUA_TTABLE);
    lua_settop(l, 2);
    if (!lua_next(l, 1)) {
        lua_pushnil(l);
        return 1;
    }
    int type = lua_type(l, -2);
    if (type == LUA_TSTRING || type == LUA_TNUMBER || type == LUA_TBOOLEAN)
        return 2;
    return script_fail(l, "a %s as key has no order that pairs() could go by",
                       lua_typename(l, type));
}

static int pairs(lua_State *l)
{
    luaL_checktype(l, 1, LUA_TTABLE);
    lua_pushvalue(l, lua_upvalueindex(1)); /* next */
    lua_pushvalue(l, 1);
    lua_pushnil(l);
    return 3;
}

/* As Lua's: none: a share of 1; one or two: a whole number of 1..m, or m..n. */
static int random_number(lua_State *l)
{
    struct muster_random *r = &script_machine_of(l)->random;
    if (lua_gettop(l) == 0) {
        lua_pushnumber(l, (lua_Number)(muster_random_next(r) >> 32) / (lua_Number)(1ULL << 32));
        return 1;
    }
    int low = lua_gettop(l) == 1 ? 1 : luaL_checkint(l, 1);
    int high = luaL_checkint(l, lua_gettop(l) == 1 ? 1 : 2);
    luaL_argcheck(l, low <= high, lua_gettop(l), "interval is empty");
    uint64_t width = (uint64_t)((int64_t)high - low) + 1;
    lua_pushnumber(l, (lua_Number)(low + (int64_t)muster_random_below(r, width)));
    return 1;
}

/* The function that a module consists of. */
static int load_module(lua_State *l)
{
    if (lua_type(l, 1) != LUA_TSTRING)
        return script_fail(l, "require() takes the name of a module");
    const char *name = lua_tostring(l, 1);
    const struct muster_script_module *m = script_machine_of(l)->config->script->modules;
    while (m && strcmp(m->name, name) != 0)
        m = m->next;
    if (!m)
        return script_fail(l,
                           "module '%.40s' not found: it needs a readable %.40s.lua beside the "
                           "script, and its name in quotes after `require`",
                           name, luaL_gsub(l, name, ".", "/"));
    if (lua_toboolean(l, 2))
        return script_fail(l, "module '%.40s' requires itself, or failed to load before", name);
    return luaL_loadbuffer(l, m->text, m->size, m->path) ? lua_error(l) : 1;
}

/* Lua's pcall() cannot be waited in, so this one runs its function as a coroutine of its own. Past
 * a bound it catches nothing. require() is written in Lua so that modules can wait, too. */
static const char prelude[] =
    "local create, resume, status, yield, check, load = ...\n"
    "local loaded, begun = {cjson = cjson, math = math, string = string, table = table}, {}\n"
    "function require(name)\n"
    "  if loaded[name] == nil then\n"
    "    local run = load(name, begun[name])\n"
    "    begun[name] = true\n"
    "    local result = run(name)\n"
    "    loaded[name] = result == nil or result\n"
    "  end\n"
    "  return loaded[name]\n"
    "end\n"
    "function pcall(f, ...)\n"
    "  local inner = create(function(...) return f(...) end)\n"
    "  local function pass(...)\n"
    "    if status(inner) ~= 'dead' then return pass(resume(inner, yield())) end\n"
    "    check(...)\n"
    "    return ...\n"
    "  end\n"
    "  return pass(resume(inner, ...))\n"
    "end\n";

void script_machine_push_prelude(lua_State *l)
{
    const struct muster_bytes code = script_machine_of(l)->config->script->prelude;
    if (luaL_loadbuffer(l, code.size > 0 ? (const char *)code.at : prelude,
                        code.size > 0 ? code.size : sizeof prelude - 1, "=pcall"))
        (void)lua_error(l);
}

static void run_prelude(lua_State *l)
{
    static const char *const parts[] = {"create", "resume", "status", "yield"};
    script_machine_push_prelude(l);
    lua_getfield(l, LUA_GLOBALSINDEX, LUA_COLIBNAME);
    for (int i = 0; i < 4; i++)
        lua_getfield(l, -1 - i, parts[i]);
    lua_remove(l, -5);
    lua_pushcfunction(l, check_bounds);
    lua_pushcfunction(l, load_module);
    lua_call(l, 6, 0);
}

/* ---- opening ---- */

static void push_value(lua_State *l, const struct muster_script_value *v)
{
    if (!v->text) {
        const lua_Number unit = v->is_length ? (lua_Number)MUSTER_MILLISECOND : 1;
        lua_pushnumber(l, (lua_Number)v->number / unit);
        return;
    }
    lua_pushstring(l, v->text);
    bool is_boolean = strcmp(v->text, "true") == 0 || strcmp(v->text, "false") == 0;
    if (v->is_quoted || !(is_boolean || lua_isnumber(l, -1)))
        return;
    if (is_boolean)
        lua_pushboolean(l, v->text[0] == 't');
    else
        lua_pushnumber(l, lua_tonumber(l, -1));
    lua_remove(l, -2);
}

static void add_surroundings(lua_State *l, const struct script_machine *m)
{
    const struct muster_script_config *c = m->config;
    lua_createtable(l, 0, (int)c->count);
    for (uint32_t i = 0; i < c->count; i++) {
        push_value(l, &c->value[i]);
        lua_setfield(l, -2, c->value[i].key);
    }
    lua_setglobal(l, "config");
    lua_createtable(l, (int)m->place->count, 0);
    for (uint32_t i = 0; i < m->place->count; i++) {
        lua_pushstring(l, m->place->names[i]);
        lua_rawseti(l, -2, (int)i + 1);
    }
    lua_setglobal(l, "members");
    lua_pushstring(l, m->place->names[m->place->index]);
    lua_setglobal(l, "me");
    lua_pushnumber(l, (lua_Number)c->masters);
    lua_setglobal(l, "masters");
}

static int furnish(lua_State *l)
{
    static const char *const hidden[] = {LUA_COLIBNAME, "collectgarbage", "xpcall", NULL};
    const struct script_machine_use *use = lua_touserdata(l, 1);
    muster_lua_open_libraries(l);
    (void)muster_lua_open_json(l);
    lua_setglobal(l, "cjson");
    run_prelude(l);
    lua_pushvalue(l, LUA_GLOBALSINDEX);
    muster_lua_remove_fields(l, hidden);
    lua_pushcfunction(l, ordered_next);
    lua_pushvalue(l, -1);
    lua_setfield(l, -3, "next");
    lua_pushcclosure(l, pairs, 1);
    lua_setfield(l, -2, "pairs");
    use->add_calls(l);
    lua_getfield(l, -1, "math");
    muster_lua_set_function(l, "random", random_number);
    lua_settop(l, 0);
    add_surroundings(l, script_machine_of(l));
    return 0;
}

bool script_machine_open(struct script_machine *m, const struct script_machine_use *use,
                         void *memory)
{
    *m = (struct script_machine){.config = use->config, .place = use->place};
    m->random.state = use->seed;
    m->lua = muster_lua_new_state(&m->memory, memory, muster_script_memory(use->config), NULL);
    if (m->lua && lua_checkstack(m->lua, SCRIPT_VALUE_SLOTS))         /* for node_variables.c */
        lua_sethook(m->lua, count_steps, LUA_MASKCOUNT, STEPS_SLICE); /* coroutines inherit it */
    else
        script_machine_failed(m, NULL, LUA_ERRMEM);
    return m->lua && script_machine_call(m, furnish, (void *)(uintptr_t)use);
}

/* ---- running ---- */

bool script_machine_call(struct script_machine *m, lua_CFunction function, void *argument)
{
    lua_State *l = m->lua;
    m->steps = 0;
    int status = lua_cpcall(l, function, argument);
    if (status)
        script_machine_failed(m, l, status);
    lua_settop(l, 0);
    return status == 0;
}

void script_machine_push(lua_State *l)
{
    const struct muster_lua_script *s = script_machine_of(l)->config->script;
    if (luaL_loadbuffer(l, (const char *)s->code.at, s->code.size, s->name))
        (void)lua_error(l);
}

static bool names_file(const char *error, const char *file)
{
    return strncmp(error, file, strlen(file)) == 0 && error[strlen(file)] == ':';
}

void script_machine_failed(struct script_machine *m, lua_State *thread, int status)
{
    char room[PLACE_SIZE];
    const char *place = locate(m, thread, room);
    if (status == LUA_ERRMEM || m->memory.exhausted) {
        m->remedy = m->config->has_fixed_limits ? "keep less in its variables, or shorten the run"
                                                : "raise `memory_kib` in `cluster.config`";
        snprintf(m->error, sizeof m->error, "%s: out of memory, of which it has %u KiB", place,
                 (unsigned)(m->config->memory / 1024));
        return;
    }
    /* lua_tostring() of a number would make a string of it, which needs memory. */
    const char *text = lua_type(thread, -1) == LUA_TSTRING ? lua_tostring(thread, -1) : NULL;
    if (!text)
        text = "an error that is no text";
    bool has_place = names_file(text, name_of(m));
    for (const struct muster_script_module *x = m->config->script->modules; x; x = x->next)
        has_place |= names_file(text, x->path);
    if (has_place)
        snprintf(m->error, sizeof m->error, "%s", text);
    else
        snprintf(m->error, sizeof m->error, "%s: %s", place, text);
}

const char *script_machine_explain(const struct script_machine *m,
                                   char text[SCRIPT_EXPLANATION_SIZE])
{
    if (m->remedy)
        snprintf(text, SCRIPT_EXPLANATION_SIZE, "%s; %s", m->error, m->remedy);
    else
        snprintf(text, SCRIPT_EXPLANATION_SIZE, "%s%s", m->error,
                 m->steps < m->config->steps || m->config->has_fixed_limits
                     ? ""
                     : " If not, raise `lua_steps` in `cluster.config`");
    return text;
}
