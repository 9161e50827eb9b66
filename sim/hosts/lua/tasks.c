/* SPDX-License-Identifier: Apache-2.0 */
/* The tasks of a script: coroutines that wait. An input goes to the one that waits for it, or to
 * those whose time has come, in the order in which they began to wait. */
#include "sim/history/lua_values.h"
#include "sim/hosts/lua/member.h"

#include <assert.h>

/* ---- waiting ---- */

int script_task_wait(lua_State *l, enum script_wait what, uint64_t tag, muster_time wake)
{
    struct script_member *m = script_member_of(l);
    struct script_task *t = m->running;
    assert(t);
    t->waits = what;
    t->order = ++m->orders;
    t->tag = tag;
    t->wake = wake;
    return lua_yield(l, 0);
}

static int reserve_slots(lua_State *l)
{
    luaL_checkstack(l, *(const int *)lua_touserdata(l, 1), "arguments");
    return 0;
}

/* A new coroutine has no error handler, so it must allocate inside a protected call. */
static void grow_stack(lua_State *l, lua_State *thread, int slots)
{
    if (lua_cpcall(thread, reserve_slots, &slots) || !lua_checkstack(thread, slots))
        (void)script_fail(l, "too many arguments for task()");
}

void script_task_start(lua_State *l)
{
    struct script_member *m = script_member_of(l);
    struct script_task *t = m->task;
    while (t < m->task + SCRIPT_TASKS_MAX && t->waits != SCRIPT_FREE)
        t++;
    if (t == m->task + SCRIPT_TASKS_MAX) {
        (void)script_fail(script_at_limit(l, SCRIPT_FIXED), "more than %d tasks", SCRIPT_TASKS_MAX);
        return;
    }
    lua_State *thread = lua_newthread(l);
    lua_insert(l, 1);
    if (lua_gettop(l) > LUA_MINSTACK)
        grow_stack(l, thread, lua_gettop(l));
    lua_xmove(l, thread, lua_gettop(l) - 1);
    *t = (struct script_task){.thread = thread,
                              .place = luaL_ref(l, LUA_REGISTRYINDEX),
                              .waits = SCRIPT_TIME,
                              .order = ++m->orders,
                              .wake = m->in->now};
}

muster_time script_tasks_wake(const struct script_member *m)
{
    muster_time wake = MUSTER_NEVER;
    for (const struct script_task *t = m->task; t < m->task + SCRIPT_TASKS_MAX; t++)
        if (t->waits != SCRIPT_FREE)
            wake = muster_time_min(wake, t->wake);
    return wake;
}

/* ---- going on ---- */

/* What the call that waited returns. */
static int push_results(lua_State *l, const struct script_task *t, const struct muster_input *in)
{
    switch (t->waits) {
    case SCRIPT_REPLY:
        return script_push_reply(l, in);
    case SCRIPT_DISK:
        return script_push_disk(l, in);
    case SCRIPT_ACTION:
        return script_push_action(l, in);
    case SCRIPT_MESSAGE:
        return script_push_message(l, in);
    case SCRIPT_OPERATION:
        muster_lua_push_json(l, in->data);
        return 1;
    case SCRIPT_TIME:
    case SCRIPT_FREE:
    case SCRIPT_RUNS:
        break;
    }
    lua_pushboolean(l, 1);
    return 1;
}

/* Called protected, by the main coroutine, which takes what there is no memory for. */
static int go_on(lua_State *l)
{
    struct script_member *m = script_member_of(l);
    struct script_task *t = lua_touserdata(l, 1);
    bool begins = lua_status(t->thread) == 0;
    int results = begins ? 0 : push_results(l, t, m->in);
    lua_xmove(l, t->thread, results);
    m->running = t;
    t->waits = SCRIPT_RUNS;
    if (begins)
        results = lua_gettop(t->thread) - 1; /* its arguments, above the function */
    int status = lua_resume(t->thread, results);
    if (status > LUA_YIELD) {
        script_machine_failed(&m->machine, t->thread, status);
        m->failed = true;
    } else if (status == 0) {
        t->waits = SCRIPT_FREE;
        m->main = m->main == t->thread ? NULL : m->main;
        luaL_unref(l, LUA_REGISTRYINDEX, t->place);
    }
    return 0;
}

static void resume(struct script_member *m, struct script_task *t)
{
    if (!script_machine_call(&m->machine, go_on, t))
        m->failed = true;
    m->running = NULL;
}

/* The one that has waited longest, of those that an input is for; null: nobody. `newest`: tasks
 * that have begun to wait since are not meant. */
static struct script_task *find(struct script_member *m, uint64_t newest)
{
    static const enum script_wait ends[] = {
        [MUSTER_IN_REPLY] = SCRIPT_REPLY,     [MUSTER_IN_DISK] = SCRIPT_DISK,
        [MUSTER_IN_ACTION] = SCRIPT_ACTION,   [MUSTER_IN_MESSAGE] = SCRIPT_MESSAGE,
        [MUSTER_IN_COMMAND] = SCRIPT_MESSAGE,
    };
    struct script_task *found = NULL;
    const struct muster_input *in = m->in;
    bool is_operation = in->kind == MUSTER_IN_COMMAND && in->command.verb == MUSTER_VERB_OPERATION;
    bool is_time = in->kind == MUSTER_IN_TIMER || in->kind == MUSTER_IN_START;
    for (struct script_task *t = m->task; t < m->task + SCRIPT_TASKS_MAX; t++) {
        if (t->waits == SCRIPT_FREE || t->order > newest || (found && t->order > found->order))
            continue;
        bool tagged = t->waits != SCRIPT_MESSAGE;
        if (is_time        ? t->wake <= in->now
            : is_operation ? t->waits == SCRIPT_OPERATION
                           : t->waits == ends[in->kind] && (!tagged || t->tag == in->tag))
            found = t;
    }
    return found;
}

void script_tasks_hear(struct script_member *m)
{
    const uint64_t newest = m->orders;
    bool is_time = m->in->kind == MUSTER_IN_TIMER || m->in->kind == MUSTER_IN_START;
    struct script_task *t = find(m, newest);
    while (t && !m->failed) {
        resume(m, t);
        t = is_time ? find(m, newest) : NULL;
    }
}
