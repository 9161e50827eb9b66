/* SPDX-License-Identifier: Apache-2.0 */
/* A member that runs a script: its tasks, and what each of them waits for. */
#ifndef MUSTER_SIM_SCRIPT_MEMBER_H
#define MUSTER_SIM_SCRIPT_MEMBER_H

#include "core/flat.h"
#include "sim/hosts/lua/machine.h"

#define SCRIPT_TASKS_MAX 16 /* below the requests and actions that a process may have under way */
#define SCRIPT_FIXED     "this limit is fixed" /* remedies for script_at_limit */
#define SCRIPT_YIELD     "call sleep(0) in between"

#define SCRIPT_TABLE_MESSAGE 1 /* the message type of a table; that of a string is 0 */

enum script_wait {
    SCRIPT_FREE, /* no task */
    SCRIPT_RUNS,
    SCRIPT_TIME,  /* sleep(), or its first turn */
    SCRIPT_REPLY, /* an answer of the store */
    SCRIPT_DISK,
    SCRIPT_ACTION,
    SCRIPT_MESSAGE,
    SCRIPT_OPERATION,
};

struct script_task {
    lua_State *thread; /* its coroutine, kept in the registry under `place` */
    int place;
    enum script_wait waits;
    bool has_token;   /* ACTION: act() was given one */
    uint64_t order;   /* of its waiting: who has waited longest goes first */
    uint64_t tag;     /* REPLY, DISK, ACTION: of the effect that must end */
    muster_time wake; /* TIME, MESSAGE: it waits no longer; else MUSTER_NEVER */
};

struct script_member {
    struct script_machine machine; /* first: script_machine_of gives the member */
    const struct muster_script_config *config;
    struct muster_place place;
    bool failed; /* nothing runs any more */
    bool stops;  /* an operator has asked it to */
    bool leads;
    uint64_t token;        /* of its newest leadership */
    uint64_t orders, tags; /* the newest of them */
    uint32_t taken, kept;  /* messages: received since the inbox was empty, and still in it */
    struct script_task task[SCRIPT_TASKS_MAX];
    struct script_task *running;
    lua_State *main;               /* the coroutine of the top-level code; null after a `return` */
    const struct muster_input *in; /* these two only while the door is open */
    struct muster_effects *out;
    alignas(16) uint8_t memory[]; /* of the Lua state */
};

/* tasks.c */
/* The member that runs a coroutine. */
static inline struct script_member *script_member_of(lua_State *l)
{
    return (struct script_member *)(void *)script_machine_of(l);
}
/* Start a task: the stack of `l` holds its function, then its arguments. Raises errors. */
void script_task_start(lua_State *l);
/* The running task waits: for the end of the effect with this tag, or a time. To be returned. */
int script_task_wait(lua_State *l, enum script_wait what, uint64_t tag, muster_time wake);
/* Hand an input to those that wait for it. */
void script_tasks_hear(struct script_member *m);
/* When the next one wakes. */
muster_time script_tasks_wake(const struct script_member *m);

/* basic_calls.c */
/* An effect of the running step. Raises an error when there are too many. */
struct muster_effect *script_effect(lua_State *l, uint16_t kind);
/* Append bytes to the room of the effects; returns the copy. Raises an error when it is full. */
const uint8_t *script_room_add(lua_State *l, const void *data, size_t size);
/* Copy bytes into the newest effect. Raises an error when there are too many. */
void script_effect_data(lua_State *l, struct muster_effect *e, const void *data, size_t size);
/* Write all values on the stack as print() does. Returns the length. Raises errors. */
#define SCRIPT_TEXT_MAX 1000
size_t script_print_text(lua_State *l, char text[SCRIPT_TEXT_MAX]);
/* An argument in milliseconds as a length. */
muster_dur script_length(lua_State *l, int argument, const char *function);
/* An argument as a fencing token. */
uint64_t script_token(lua_State *l, int argument, uint64_t otherwise);

/* Add the functions to the table on top of the stack. Raise errors. */
void script_add_basic_calls(lua_State *l);  /* basic_calls.c: time, tasks, leadership, events */
void script_add_store_calls(lua_State *l);  /* store_calls.c: redis */
void script_add_member_calls(lua_State *l); /* member_calls.c: messages, disk, actions */

/* Push what a task has waited for, from the input; returns how many values. Raise errors. */
int script_push_reply(lua_State *l, const struct muster_input *in);
int script_push_disk(lua_State *l, const struct muster_input *in);
int script_push_action(lua_State *l, const struct muster_input *in);
int script_push_message(lua_State *l, const struct muster_input *in);
/* Push the next flat value. A nil inside a list becomes false. */
void script_push_flat(lua_State *l, struct muster_flat_reader *r, bool is_inside);
/* Keep the message that has come, as nobody waits for it. Called protected. */
int script_keep_message(lua_State *l);

#endif
