/* SPDX-License-Identifier: Apache-2.0 */
/* See lua_model.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/history/checkers.h"
#include "sim/history/lua_model.h"
#include "sim/history/lua_values.h"

#include <lauxlib.h>
#include <sys/mman.h>

#define SLICE      10000
#define SLICES_MAX 1000
#define STEP_COST  25 /* in steps of a built-in model */

/* Numbers the states by their contents. The model gets copies, which it may change. */
static const char driver[] =
    "local model = ...\n"
    "if type(model) ~= 'table' or type(model.step) ~= 'function' then\n"
    "  error('a model must return {init = STATE, step = function(state, op)}', 0)\n"
    "end\n"
    "for k in pairs(model) do\n"
    "  if k ~= 'init' and k ~= 'step' and k ~= 'generate' and k ~= 'final' then\n"
    "    error('a model has init, step, generate and final, but no ' .. tostring(k), 0)\n"
    "  end\n"
    "end\n"
    "local final = model.final or {}\n"
    "if type(final) ~= 'table' or final.f then error('final must be a list of operations', 0) end\n"
    "local function copy(v)\n"
    "  if type(v) ~= 'table' then return v end\n"
    "  local t = {}\n"
    "  for k, x in pairs(v) do t[k] = copy(x) end\n"
    "  return t\n"
    "end\n"
    "local function spell(v, depth)\n"
    "  local kind = type(v)\n"
    "  if kind == 'number' then return ('%.17g'):format(v) end\n"
    "  if kind == 'string' then return #v .. ':' .. v end\n"
    "  if kind == 'boolean' or v == nil then return tostring(v) end\n"
    "  if kind ~= 'table' or depth == 0 or getmetatable(v) then\n"
    "    error('a state must be plain data: no functions, metatables, cycles or table keys', 0)\n"
    "  end\n"
    "  local t = {}\n"
    "  for k, x in pairs(v) do t[#t + 1] = spell(k, 0) .. '=' .. spell(x, depth - 1) end\n"
    "  table.sort(t)\n"
    "  return '{' .. table.concat(t, ',') .. '}'\n"
    "end\n"
    "local states, numbers, count = {model.init}, {[spell(model.init, 64)] = 1}, 1\n"
    "local function number(state, legal, ...)\n"
    "  if type(legal) ~= 'boolean' then\n"
    "    error('step must return true or false first, not ' .. type(legal), 0)\n"
    "  end\n"
    "  if not legal then return 0 end\n"
    "  if select('#', ...) > 0 then state = ... end\n"
    "  local text = spell(state, 64)\n"
    "  if not numbers[text] then\n"
    "    count = count + 1\n"
    "    numbers[text], states[count] = count, copy(state)\n"
    "  end\n"
    "  return numbers[text]\n"
    "end\n"
    "return function(n, op)\n"
    "  local state = copy(states[n])\n"
    "  return number(state, model.step(state, copy(op)))\n"
    "end, function(id, n, prompted, context)\n"
    "  local op = final[n] or model.generate\n"
    "  if type(op) == 'function' then return op(id, prompted, context) end\n"
    "  return op\n"
    "end, model.generate, #final\n";

static struct muster_lua_model *model_of(lua_State *l)
{
    void *self;
    (void)lua_getallocf(l, &self);
    return self;
}

static void count_slice(lua_State *l, lua_Debug *)
{
    if (++model_of(l)->slices > SLICES_MAX)
        (void)luaL_error(l, "%d instructions in one call: an endless loop?", SLICE * SLICES_MAX);
}

static int random_number(lua_State *l)
{
    struct muster_random *r = model_of(l)->random;
    const int count = lua_gettop(l);
    if (!r)
        return luaL_error(l, "math.random is available only in generate");
    if (count == 0) {
        lua_pushnumber(l, (lua_Number)(muster_random_next(r) >> 32) / (lua_Number)(1ULL << 32));
        return 1;
    }
    const int64_t low = count > 1 ? luaL_checkint(l, 1) : 1, high = luaL_checkint(l, count);
    luaL_argcheck(l, low <= high, count, "interval is empty");
    lua_pushinteger(l, low + (int64_t)muster_random_between(r, 0, (uint64_t)(high - low)));
    return 1;
}

static bool call(struct muster_lua_model *m, lua_CFunction function, void *argument)
{
    lua_State *l = m->memory.state;
    m->slices = 0;
    if (lua_cpcall(l, function, argument) == 0)
        return true;
    const char *name = m->model->script_name;
    const char *text = lua_type(l, -1) == LUA_TSTRING ? lua_tostring(l, -1) : "error";
    const bool is_located = strncmp(text, name, strlen(name)) == 0;
    snprintf(m->error, sizeof m->error, "%s%s%s", is_located ? "" : name, is_located ? "" : ": ",
             text);
    lua_settop(l, 0);
    return false;
}

static int load(lua_State *l)
{
    /* These could catch the error that ends an endless loop. */
    static const char *const hidden[] = {"pcall", "xpcall", "coroutine", NULL};
    struct muster_lua_model *m = model_of(l);
    const char *script = m->model->script;
    muster_lua_open_libraries(l);
    lua_pushvalue(l, LUA_GLOBALSINDEX);
    muster_lua_remove_fields(l, hidden);
    lua_getglobal(l, "math");
    muster_lua_set_function(l, "random", random_number);
    const char *name = lua_pushfstring(l, "@%s", m->model->script_name);
    if (script[0] == LUA_SIGNATURE[0])
        return luaL_error(l, "precompiled code is not accepted");
    if (luaL_loadbuffer(l, driver, sizeof driver - 1, "=muster") ||
        luaL_loadbuffer(l, script, strlen(script), name))
        return lua_error(l);
    lua_call(l, 0, 1);
    lua_call(l, 1, 4);
    m->finals = (uint32_t)lua_tointeger(l, -1);
    m->generates = lua_isfunction(l, -2);
    lua_pop(l, 2);
    lua_setfield(l, LUA_REGISTRYINDEX, "generate");
    lua_setfield(l, LUA_REGISTRYINDEX, "step");
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, "operations");
    return 0;
}

bool muster_lua_model_open(struct muster_lua_model *m, const struct muster_model *model, void *span,
                           size_t size)
{
    *m = (struct muster_lua_model){.model = model, .error = "not enough memory"};
    if (!span || !muster_lua_new_state(&m->memory, span, size, NULL))
        return false;
    lua_sethook(m->memory.state, count_slice, LUA_MASKCOUNT, SLICE);
    return call(m, load, NULL);
}

/* ---- generating ---- */

struct generation {
    uint32_t id, final;
    bool is_prompted;
    const char *json;
};

static int choose(lua_State *l)
{
    const struct muster_lua_context *c = model_of(l)->context;
    if (!c || lua_gettop(l) < 2 || lua_type(l, 1) != LUA_TSTRING)
        return luaL_error(l, "choose takes a name and values, such as choose('reads', 1, 10)");
    lua_pushvalue(l, 2 + (int)c->choose(c->world, lua_tostring(l, 1), (uint32_t)lua_gettop(l) - 1));
    return 1;
}

static void push_context(lua_State *l, const struct muster_lua_context *c)
{
    lua_createtable(l, 0, 5);
    lua_pushstring(l, c->node);
    lua_setfield(l, -2, "node");
    lua_pushstring(l, c->leader);
    lua_setfield(l, -2, "leader");
    lua_pushstring(l, c->victim);
    lua_setfield(l, -2, "victim");
    lua_pushboolean(l, c->is_late);
    lua_setfield(l, -2, "late");
    muster_lua_set_function(l, "choose", choose);
}

static int generate(lua_State *l)
{
    struct generation *g = lua_touserdata(l, 1);
    lua_getfield(l, LUA_REGISTRYINDEX, "generate");
    lua_pushinteger(l, g->id);
    lua_pushinteger(l, g->final);
    if (g->is_prompted) /* otherwise nil, as for a script that predates `when` */
        lua_pushboolean(l, 1);
    else
        lua_pushnil(l);
    push_context(l, model_of(l)->context);
    lua_call(l, 4, 1);
    g->json = (const char *)muster_lua_to_json(l).at;
    lua_setfield(l, LUA_REGISTRYINDEX, "generated");
    return 0;
}

const char *muster_lua_model_generate(struct muster_lua_model *m, uint32_t id, uint32_t final,
                                      bool is_prompted, const struct muster_lua_context *context,
                                      struct muster_random *r)
{
    struct generation g = {id, final, is_prompted, NULL};
    m->random = r;
    m->context = context;
    const bool generated = call(m, generate, &g);
    m->random = NULL;
    m->context = NULL;
    return generated ? g.json : NULL;
}

/* ---- checking ---- */

struct lua_check {
    struct muster_lua_model lua;
    struct key_check *c;
    uint64_t state;
    uint32_t op;
};

static void set_json(lua_State *l, const char *name, const char *json)
{
    muster_lua_push_json(l, muster_text_bytes(json ? json : "null"));
    lua_setfield(l, -2, name);
}

static void push_operation(lua_State *l, const struct muster_op *op)
{
    lua_newtable(l);
    lua_pushfstring(l, "\"%s\"", op->f);
    lua_insert(l, -2);
    set_json(l, "f", lua_tostring(l, -2));
    lua_remove(l, -2);
    set_json(l, "key", op->key);
    set_json(l, "value", op->value);
    set_json(l, "result", op->result);
    lua_pushboolean(l, op->type != MUSTER_OP_OK);
    lua_setfield(l, -2, "unknown");
    lua_pushinteger(l, op->client);
    lua_setfield(l, -2, "client");
}

static int call_step(lua_State *l)
{
    struct lua_check *x = lua_touserdata(l, 1);
    lua_getfield(l, LUA_REGISTRYINDEX, "operations");
    lua_getfield(l, LUA_REGISTRYINDEX, "step");
    lua_pushinteger(l, (lua_Integer)x->state);
    lua_rawgeti(l, 2, (int)x->op + 1);
    if (lua_isnil(l, -1)) {
        lua_pop(l, 1);
        push_operation(l, x->c->op[x->op]);
        lua_pushvalue(l, -1);
        lua_rawseti(l, 2, (int)x->op + 1);
    }
    lua_call(l, 2, 1);
    x->state = (uint64_t)lua_tointeger(l, -1);
    return 0;
}

static void report_error(struct lua_check *x)
{
    if (x->lua.memory.exhausted || !x->lua.memory.state)
        history_conclude(x->c, MUSTER_HISTORY_UNKNOWN,
                         "the model ran out of memory (budget: %" PRIu64 " MiB)",
                         x->c->model->memory_mib);
    else
        history_conclude(x->c, MUSTER_HISTORY_MODEL_ERROR, "%s", x->lua.error);
}

static uint64_t step(void *self, uint64_t state, uint32_t op)
{
    struct lua_check *x = self;
    x->state = state;
    x->op = op;
    if (call(&x->lua, call_step, x))
        return x->state > 0 ? x->state : SPEC_ILLEGAL;
    report_error(x);
    return SPEC_ILLEGAL;
}

void history_check_lua(struct key_check *c)
{
    struct lua_check x = {.c = c};
    const size_t size = c->model->memory_mib << 20;
    /* Little of the budget is usually touched, but a debugging allocator would fill all of it. */
    void *span = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (muster_lua_model_open(&x.lua, c->model, span == MAP_FAILED ? NULL : span, size))
        history_linearize(c, &(struct specification){.self = &x,
                                                     .initial = 1,
                                                     .step = step,
                                                     .extra_cost = STEP_COST - 1});
    else
        report_error(&x);
    if (span != MAP_FAILED)
        (void)munmap(span, size);
}
