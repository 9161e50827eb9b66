/* SPDX-License-Identifier: Apache-2.0 */
/* A script as a kind of process: its door, and its table. */
#include "sim/hosts/lua/member.h"
#include "sim/hosts/lua/script_config.h"
#include "sim/hosts/lua/workload_calls.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define TAGS_SHIFT 20 /* tags of one life; above them stand random bits of its start */

static void add_calls(lua_State *l)
{
    script_add_basic_calls(l);
    script_add_store_calls(l);
    script_add_member_calls(l);
    script_add_workload_calls(l);
}

static int begin(lua_State *l)
{
    lua_settop(l, 0);
    script_machine_push(l);
    script_task_start(l);
    script_member_of(l)->main = script_member_of(l)->task[0].thread;
    return 0;
}

static void start(struct script_member *m)
{
    const struct script_machine_use use = {
        .config = m->config,
        .place = &m->place,
        .seed = m->in->start.seed,
        .add_calls = add_calls,
    };
    /* What a former life has begun is not taken for this one's: a target knows actions by tags. */
    m->tags = (m->in->start.incarnation_low & UINT32_MAX) << TAGS_SHIFT;
    m->failed = !script_machine_open(&m->machine, &use, m->memory) ||
                !script_machine_call(&m->machine, begin, NULL);
}

static void say_stopped(struct script_member *m)
{
    muster_effects_note(m->out, MUSTER_NOTE_STOPPED, (uint64_t[4]){0}, NULL);
}

/* The script's function `shutdown`, where it has one, is the last thing that runs. */
static int begin_shutdown(lua_State *l)
{
    struct script_member *m = script_member_of(l);
    lua_settop(l, 0);
    lua_getglobal(l, "shutdown");
    memset(m->task, 0, sizeof m->task);
    if (lua_isfunction(l, 1))
        script_task_start(l);
    return 0;
}

static bool has_tasks(const struct script_member *m)
{
    for (const struct script_task *t = m->task; t < m->task + SCRIPT_TASKS_MAX; t++)
        if (t->waits != SCRIPT_FREE)
            return true;
    return false;
}

static bool is_waited_for(const struct script_member *m)
{
    for (const struct script_task *t = m->task; t < m->task + SCRIPT_TASKS_MAX; t++)
        if (t->waits == SCRIPT_MESSAGE)
            return true;
    return false;
}

static void hear(struct script_member *m)
{
    bool is_command = m->in->kind == MUSTER_IN_COMMAND;
    bool is_message =
        is_command ? m->in->command.verb == MUSTER_VERB_CUSTOM : m->in->kind == MUSTER_IN_MESSAGE;
    if (is_command && m->in->command.verb == MUSTER_VERB_SHUTDOWN) {
        m->stops = true;
        m->failed = !script_machine_call(&m->machine, begin_shutdown, NULL);
    } else if (is_command && m->in->command.verb == MUSTER_VERB_OPERATION) {
        script_hear_operation(m);
    } else if (is_message && !is_waited_for(m)) {
        m->failed = !script_machine_call(&m->machine, script_keep_message, NULL);
    } else if (is_message || !is_command) {
        script_tasks_hear(m);
    }
}

static void handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    struct script_member *m = self;
    if (!m->config->script || m->failed)
        return;
    m->in = in;
    m->out = out;
    if (in->kind == MUSTER_IN_START)
        start(m);
    if (!m->failed)
        hear(m);
    if (m->failed)
        muster_effects_note(out, MUSTER_SCRIPT_FAILED, (uint64_t[4]){0}, m->machine.error);
    else if (m->stops && !has_tasks(m))
        say_stopped(m);
    m->in = NULL;
    m->out = NULL;
}

static muster_time deadline(const void *self)
{
    const struct script_member *m = self;
    return m->failed ? MUSTER_NEVER : script_tasks_wake(m);
}

static size_t size(const void *config, const struct muster_place *)
{
    return sizeof(struct script_member) + muster_script_memory(config);
}

static void init(void *self, const void *config, const struct muster_place *place)
{
    struct script_member *m = self;
    m->config = config;
    m->place = *place;
}

/* role, the lines at which its tasks wait, and how much memory Lua has. */
static int describe(const void *self, char *text, size_t room)
{
    const struct script_member *m = self;
    char lines[SCRIPT_TASKS_MAX * 8] = "-";
    size_t used = 0;
    for (const struct script_task *t = m->task; t < m->task + SCRIPT_TASKS_MAX; t++)
        if (t->waits != SCRIPT_FREE && !m->failed)
            used += (size_t)snprintf(lines + used, sizeof lines - used, "%s%d", used ? "," : "",
                                     script_machine_line(t->thread));
    return snprintf(text, room, "role=%s line=%s lua_kib=%d", m->leads ? "leader" : "follower",
                    lines, m->machine.lua ? lua_gc(m->machine.lua, LUA_GCCOUNT, 0) : 0);
}

void muster_script_place(const void *self, char *text, size_t size)
{
    const struct script_member *m = self;
    text[0] = 0;
    if (m->running)
        snprintf(text, size, "%s:%d", m->config->script->name,
                 script_machine_line(m->running->thread));
}

int muster_script_line(const void *self, uint64_t tag)
{
    const struct script_member *m = self;
    for (const struct script_task *t = m->task; !m->failed && t < m->task + SCRIPT_TASKS_MAX; t++)
        if ((t->waits == SCRIPT_REPLY || t->waits == SCRIPT_ACTION) && t->tag == tag)
            return script_machine_line(t->thread);
    return 0;
}

bool muster_script_has_token(const void *self, uint64_t tag)
{
    const struct script_member *m = self;
    for (const struct script_task *t = m->task; t < m->task + SCRIPT_TASKS_MAX; t++)
        if (t->waits == SCRIPT_ACTION && t->tag == tag)
            return t->has_token;
    return false;
}

static const char *const message_names[] = {"message", "message", NULL}; /* string, table */
static const char *const note_names[] = {"script_failed", "print", NULL};

const struct muster_process muster_process_script = {
    .name = "lua",
    .summary = "a script of yours: `process: FILE.lua` (see `muster docs lua-models`)",
    .config_size = sizeof(struct muster_script_config),
    .config_load = script_config_load,
    .size = size,
    .init = init,
    .handle = handle,
    .deadline = deadline,
    .describe = describe,
    .message_names = message_names,
    .note_names = note_names,
};

bool muster_process_is_script(const struct muster_process *process)
{
    return process && process->handle == handle;
}
