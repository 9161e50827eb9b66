/* SPDX-License-Identifier: Apache-2.0 */
/* From the text of a script to what members run: its code, and the names that it declares. */
#include "config/yaml/path_beside.h"
#include "config/yaml/source_text.h"
#include "sim/hosts/lua/rule_names.h"
#include "sim/hosts/lua/script_properties.h"
#include "sim/hosts/lua/script_top.h"

#include <stdio.h>
#include <string.h>

#define CODE_FACTOR 16 /* bytes of memory per byte of source */
#define NAMES_MAX 64 /* of events, and of properties */

/* What is being loaded, for the functions that run inside of Lua. */
struct loading {
    const struct muster_script_text *text;
    struct muster_lua_script *script;
    struct muster_memory *memory;
};

/* ---- code ---- */

struct code {
    struct muster_memory *memory;
    char *at;
    size_t used, room;
};

static int write_code(lua_State *, const void *data, size_t size, void *cookie)
{
    struct code *c = cookie;
    if (c->room - c->used < size) {
        c->room = 2 * (c->room + size);
        char *larger = muster_memory_take(c->memory, c->room);
        if (c->used > 0)
            memcpy(larger, c->at, c->used);
        c->at = larger;
    }
    memcpy(c->at + c->used, data, size);
    c->used += size;
    return 0;
}

/* The function on top of the stack. */
static struct muster_bytes dump(lua_State *l, struct muster_memory *memory)
{
    struct code code = {.memory = memory};
    (void)lua_dump(l, write_code, &code);
    return (struct muster_bytes){(const uint8_t *)code.at, code.used};
}

/* Empty lines in front of the text keep the line numbers of its file. */
struct reader {
    uint32_t lines;
    struct muster_bytes text, suffix;
};

static const char *read_text(lua_State *, void *cookie, size_t *ret_size)
{
    struct reader *x = cookie;
    struct muster_bytes newline = muster_text_bytes("\n");
    struct muster_bytes *part = x->lines > 0 ? &newline : x->text.size > 0 ? &x->text : &x->suffix;
    x->lines -= x->lines > 0;
    *ret_size = part->size;
    part->size = 0;
    return (const char *)part->at;
}

/* The suffix is left out if the text does not compile with it, as after a final `return`. */
static struct muster_bytes compile_file(lua_State *l, const char *name, struct reader with,
                                        struct muster_memory *memory)
{
    struct reader without = {with.lines, with.text};
    const char *chunk = lua_pushfstring(l, "@%s", name);
    if (with.text.size > 0 && with.text.at[0] == LUA_SIGNATURE[0])
        (void)luaL_error(l, "%s: this is compiled code; the text is wanted", name);
    if ((with.suffix.size == 0 || lua_load(l, read_text, &with, chunk)) &&
        lua_load(l, read_text, &without, chunk))
        (void)lua_error(l);
    const struct muster_bytes code = dump(l, memory);
    lua_settop(l, 1);
    return code;
}

static int compile(lua_State *l)
{
    struct loading *x = lua_touserdata(l, 1);
    struct muster_lua_script *s = x->script;
    const struct reader top = {x->text->line - 1,
                               {(const uint8_t *)x->text->text, x->text->size},
                               muster_text_bytes("\nrepeat " SCRIPT_PARK "() until true")};
    s->code = compile_file(l, s->name, top, x->memory);
    s->receives = memmem(s->code.at, s->code.size, "receive", strlen("receive"));
    for (const struct muster_script_module *m = x->text->modules; m; m = m->next) {
        struct muster_script_module *own = muster_memory_take(x->memory, sizeof *own);
        const struct reader text = {0, {(const uint8_t *)m->text, m->size}};
        *own = (struct muster_script_module){s->modules, m->name, m->path};
        s->modules = own;
        const struct muster_bytes code = compile_file(l, m->path, text, x->memory);
        own->text = (const char *)code.at;
        own->size = code.size;
        s->receives |= memmem(code.at, code.size, "receive", strlen("receive")) != NULL;
    }
    script_machine_push_prelude(l);
    s->prelude = dump(l, x->memory);
    return 0;
}

/* ---- names ---- */

/* Copy the names of a list of the registry behind those that are there; the array ends with
 * null. */
static const char **copy_names(lua_State *l, struct muster_memory *memory, const char *list,
                               const char *const *before, int most)
{
    uint32_t n = 0;
    lua_getfield(l, LUA_REGISTRYINDEX, list);
    int count = (int)lua_objlen(l, -1);
    if (count > most)
        (void)script_fail(l, "more than %d %s", most, list);
    while (before && before[n])
        n++;
    const char **names = muster_memory_take(memory, (n + (uint32_t)count + 1) * sizeof *names);
    for (uint32_t i = 0; i < n; i++)
        names[i] = before[i];
    for (int i = 1; i <= count; i++) {
        size_t size;
        lua_rawgeti(l, -1, i);
        const char *name = lua_tolstring(l, -1, &size);
        names[n++] = muster_memory_copy(memory, name, size);
        lua_pop(l, 1);
    }
    return names;
}

static const int *find_property_lines(lua_State *l, struct muster_memory *memory)
{
    lua_getfield(l, LUA_REGISTRYINDEX, SCRIPT_PROPERTIES);
    const size_t count = lua_objlen(l, -1);
    int *lines = muster_memory_take(memory, (count + 1) * sizeof *lines);
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(l, -1, (int)i + 1);
        lua_rawget(l, -2);
        lines[i] = script_function_line(l, -1);
        lua_pop(l, 1);
    }
    return lines;
}

static int take_names(lua_State *l)
{
    struct loading *x = lua_touserdata(l, 1);
    struct muster_lua_script *s = x->script;
    s->process = muster_process_script;
    s->process.note_names =
        copy_names(l, x->memory, SCRIPT_EVENTS, muster_process_script.note_names, NAMES_MAX);
    s->process.counter_names = copy_names(l, x->memory, SCRIPT_COUNTERS, NULL, MUSTER_COUNTERS_MAX);
    const char **names = copy_names(l, x->memory, SCRIPT_PROPERTIES, NULL, NAMES_MAX);
    s->property = script_properties(names, copy_names(l, x->memory, SCRIPT_KINDS, NULL, NAMES_MAX),
                                    x->memory);
    s->property_line = find_property_lines(l, x->memory);
    s->names = rule_names_find(l, s, x->text, x->memory);
    return 0;
}

/* ---- the door ---- */

/* Where the line begins behind its blanks. */
static uint32_t first_column(struct muster_mark mark)
{
    return (uint32_t)strspn((const char *)muster_mark_line(mark).at, " ") + 1;
}

/* "lock.lua:3: what is wrong" as a complaint about that line. */
static void complain(const struct loading *x, const char *error, struct muster_diagnostics *d)
{
    struct muster_mark mark = {x->text->file, x->text->line, 1};
    size_t size = strlen(x->script->name);
    const char *what = error;
    if (!x->text->name && strncmp(error, x->script->name, size) == 0 && error[size] == ':') {
        uint32_t line = 0;
        for (what = error + size + 1; *what >= '0' && *what <= '9'; what++)
            line = line * 10 + (uint32_t)(*what - '0');
        what += strspn(what, ": ");
        mark.line = line > 0 ? line : mark.line;
    }
    mark.column = first_column(mark);
    muster_refuse(d, mark, "%s", what);
}

/* Memory for compiling and holding the code, so that `memory_kib` is left for data. */
static size_t code_memory(const struct muster_script_text *text)
{
    size_t size = text->size;
    for (const struct muster_script_module *m = text->modules; m; m = m->next)
        size += m->size;
    return (size / 1024 + 1) * 1024 * CODE_FACTOR;
}

const struct muster_lua_script *muster_script_load(const struct muster_script_text *text,
                                                   const struct muster_script_config *config,
                                                   const struct muster_place *place,
                                                   struct muster_memory *memory,
                                                   struct muster_diagnostics *d)
{
    struct muster_memory scratch = {0};
    struct muster_lua_script *script = muster_memory_take(memory, sizeof *script);
    struct muster_script_config *own = muster_memory_take(&scratch, sizeof *own);
    struct loading x = {text, script, memory};
    struct script_machine m;
    /* What is said of a run does not depend on where the script stands. */
    script->name = text->name ? text->name : muster_path_name(text->file->path);
    script->line = text->line;
    *own = *config;
    own->script = script;
    script->code_memory = code_memory(text);
    void *block = muster_memory_take(&scratch, muster_script_memory(own));
    bool good = script_top_open(&m, own, place, block) && script_machine_call(&m, compile, &x) &&
                script_top_run(&m) && script_machine_call(&m, take_names, &x);
    if (!good) {
        char error[SCRIPT_EXPLANATION_SIZE];
        complain(&x, script_machine_explain(&m, error), d);
    }
    muster_memory_free(&scratch);
    return good ? script : NULL;
}
