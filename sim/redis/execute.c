/* SPDX-License-Identifier: Apache-2.0 */
/* From an argument vector to a reply: the gates in the order of Redis's own, then the command. */
#include "sim/redis/call.h"
#include "sim/redis/unsupported.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define PART_MOST MUSTER_REPLY_PART
#define TEXT_MOST MUSTER_REPLY_LINE

/* What is refused in a MULTI spoils it, and EXEC ends it. */
static bool refuse_text(struct muster_call *c, const char *why)
{
    char text[TEXT_MOST];
    struct muster_redis_client *client = &c->r->clients[c->client];
    client->broken = client->multi;
    if (!c->command || c->command->run != muster_run_exec) {
        return !muster_reply_error(c, why);
    }
    muster_multi_forget(c->r, c->client);
    muster_watch_forget(c->r, c->client);
    const char *bare = strncmp(why, "ERR ", 4) == 0 ? why + 4 : why;
    (void)snprintf(text, sizeof(text), "EXECABORT Transaction discarded because of: %.*s",
                   TEXT_MOST - 64, bare);
    muster_reply_error(c, text);
    return true;
}

/* The same with one %s filled in. */
static bool refuse(struct muster_call *c, const char *format, struct muster_bytes part)
{
    char text[TEXT_MOST];
    muster_reply_fill(text, format, part);
    return refuse_text(c, text);
}

static bool refuse_unknown(struct muster_call *c)
{
    char name[PART_MOST + 1];
    char part[PART_MOST + 1];
    char text[TEXT_MOST];
    if (muster_is_unsupported(c))
        return refuse(c, "ERR unknown command '%s'" MUSTER_UNSUPPORTED, c->argv[0]);
    muster_reply_quote(name, PART_MOST, c->argv[0]);
    int used =
        snprintf(text, sizeof(text), "ERR unknown command '%s', with args beginning with: ", name);
    size_t start = (size_t)used;
    for (uint32_t i = 1; i < c->argc && (size_t)used - start < PART_MOST; i++) {
        muster_reply_quote(part, PART_MOST - ((size_t)used - start), c->argv[i]);
        used += snprintf(text + used, sizeof(text) - (size_t)used, "'%s' ", part);
    }
    return refuse_text(c, text);
}

/* A container whose second argument names none of its subcommands. */
static bool refuse_subcommand(struct muster_call *c)
{
    char format[64];
    char name[16] = "";
    if (muster_is_unsupported(c))
        return refuse(c, "ERR unknown subcommand '%s'" MUSTER_UNSUPPORTED, c->argv[1]);
    for (size_t i = 0; i + 1 < sizeof(name) && c->command->name[i]; i++)
        name[i] = (char)(c->command->name[i] & ~32);
    (void)snprintf(format, sizeof(format), "ERR unknown subcommand '%%s'. Try %s HELP.", name);
    return refuse(c, format, c->argv[1]);
}

/* Reply why the command cannot run, or return false. */
static bool refused(struct muster_call *c)
{
    const struct muster_redis_client *client = &c->r->clients[c->client];
    c->command = muster_command_find(c->argv, c->argc);
    if (!c->command)
        return refuse_unknown(c);
    c->r->clients[c->client].command = c->command;
    const struct muster_bytes name = {(const uint8_t *)c->command->name, c->command->name_size};
    if (!muster_command_arity(c->command, c->argc))
        return refuse(c, "ERR wrong number of arguments for '%s' command", name);
    if (muster_command_is_vague(c->command, c->argc))
        return refuse_subcommand(c);
    if (client->multi && c->command->flags & MUSTER_COMMAND_NO_MULTI)
        return refuse_text(c, "ERR Command not allowed inside a transaction");
    if (c->r->mode == MUSTER_REDIS_NOPERM && !(c->command->flags & MUSTER_COMMAND_NO_AUTH))
        return refuse(c, "NOPERM this user has no permissions to run the '%s' command", name);
    const bool is_well = c->r->mode == MUSTER_REDIS_MASTER;
    const char *why = is_well ? NULL : muster_refusal_of_command(c);
    if (why)
        return refuse_text(c, why);
    bool subscribed = client->protocol != 3 && (client->channels || client->shards);
    if (subscribed && !(c->command->flags & MUSTER_COMMAND_SUBSCRIBED))
        return refuse(
            c,
            "ERR Can't execute '%s': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT "
            "/ RESET are allowed in this context",
            name);
    why = is_well ? NULL : muster_refusal_of_state(c);
    return why && refuse_text(c, why);
}

static void dispatch(struct muster_call *c)
{
    if (refused(c))
        return;
    const struct muster_redis_client *client = &c->r->clients[c->client];
    if (client->multi && !(c->command->flags & MUSTER_COMMAND_UNQUEUED))
        muster_multi_queue(c);
    else
        muster_call_run(c);
}

/* Execute what c->argv has, from the first gate on. */
static void execute(struct muster_call *c)
{
    struct muster_redis *r = c->r;
    struct muster_redis_client *client = &r->clients[c->client];
    size_t mark = c->reply->used;
    const uint64_t offset = r->offset;
    r->database = client->database;
    c->protocol = client->protocol;
    c->may_wait = client->protocol != 0;
    client->last_ms = r->now_ms;
    r->commands++;
    if (!r->since_ms)
        r->since_ms = r->now_ms;
    if (client->silent == MUSTER_SILENT_SKIP)
        client->silent = MUSTER_SILENT_NOW;
    if (c->argc)
        dispatch(c);
    else
        muster_reply_error(c, "ERR Protocol error: invalid multibulk length");
    if (r->offset != offset)
        client->offset = r->offset;
    if (client->silent == MUSTER_SILENT_OFF || client->silent == MUSTER_SILENT_NOW)
        c->reply->used = mark;
    if (client->silent == MUSTER_SILENT_NOW)
        client->silent = 0;
    if (c->reply->full) {
        c->reply->used = mark;
        c->reply->full = false;
        r->limit_reached = "has a reply of more than 64 KiB";
        muster_reply_error(c, "ERR reply exceeds the output buffer");
    }
}

void muster_redis_execute(struct muster_redis *r, uint64_t now_ms, uint32_t client,
                          struct muster_bytes flat, struct muster_redis_out *out)
{
    const uint32_t argc = muster_argv_split(flat, r->argv[0], r->limits.arguments);
    muster_redis_execute_argv(r, now_ms, client, r->argv[0], argc, out);
}

void muster_redis_execute_argv(struct muster_redis *r, uint64_t now_ms, uint32_t client,
                               const struct muster_bytes *argv, uint32_t argc,
                               struct muster_redis_out *out)
{
    assert(client < r->limits.clients);
    struct muster_call c = {.r = r,
                            .argv = argv,
                            .argc = argc,
                            .client = client,
                            .reply = &out->reply,
                            .stream = r->has_no_stream ? NULL : &out->stream,
                            .pushes = &out->pushes};
    r->now_ms = now_ms;
    execute(&c);
}

void muster_redis_apply(struct muster_redis *r, uint64_t now_ms, struct muster_bytes flat)
{
    uint8_t room[256];
    struct muster_flat_writer reply = muster_flat_writer_in(room, sizeof(room));
    struct muster_call c = {.r = r, .argv = r->argv[0], .applied = true, .reply = &reply};
    r->now_ms = now_ms;
    r->database = r->applied_database;
    c.argc = muster_argv_split(flat, r->argv[0], r->limits.arguments);
    assert(c.argc > 0);
    c.command = muster_command_find(c.argv, c.argc);
    assert(c.command);
    assert(c.command->flags & MUSTER_COMMAND_WRITE || c.command->run == muster_run_select);
    muster_call_run(&c);
    r->applied_database = r->database;
}
