/* SPDX-License-Identifier: Apache-2.0 */
/* COMMAND: what the server tells of its commands, for clients that complete, route or hint.
 *
 * There is no COMMAND DOCS: without it redis-cli falls back to the hints that it has of its own. */
#include "sim/redis/call.h"

static const char *const flag_names[] = {
    "write",       "readonly",          "denyoom",          "admin",
    "pubsub",      "noscript",          "blocking",         "loading",
    "stale",       "skip_monitor",      "skip_slowlog",     "fast",
    "no_auth",     "no_mandatory_keys", "no_async_loading", "no_multi",
    "movablekeys", "allow_busy"};
#define FLAGS (sizeof(flag_names) / sizeof(flag_names[0]))

struct category { /* all bits of one of the two numbers */
    const char *name;
    uint32_t groups, flags;
};

/* In the order in which Redis tells them. */
static const struct category categories[] = {
    {"@keyspace", MUSTER_GROUP_KEYSPACE, 0},
    {"@read", 0, MUSTER_COMMAND_READONLY},
    {"@write", 0, MUSTER_COMMAND_WRITE},
    {"@set", MUSTER_GROUP_SET, 0},
    {"@sortedset", MUSTER_GROUP_SORTEDSET, 0},
    {"@list", MUSTER_GROUP_LIST, 0},
    {"@hash", MUSTER_GROUP_HASH, 0},
    {"@string", MUSTER_GROUP_STRING, 0},
    {"@bitmap", MUSTER_GROUP_BITMAP, 0},
    {"@stream", MUSTER_GROUP_STREAM, 0},
    {"@pubsub", 0, MUSTER_COMMAND_PUBSUB},
    {"@admin", 0, MUSTER_COMMAND_ADMIN},
    {"@fast", 0, MUSTER_COMMAND_FAST},
    {"@slow", 0, 0}, /* what is not fast */
    {"@blocking", 0, MUSTER_COMMAND_BLOCKING},
    {"@dangerous", MUSTER_GROUP_DANGEROUS, MUSTER_COMMAND_ADMIN},
    {"@connection", MUSTER_GROUP_CONNECTION, 0},
    {"@transaction", MUSTER_GROUP_TRANSACTION, 0},
    {"@scripting", MUSTER_GROUP_SCRIPTING, 0},
};
#define CATEGORIES (sizeof(categories) / sizeof(categories[0]))

static bool is_in(const struct muster_command *row, const struct category *category)
{
    if (!category->groups && !category->flags)
        return !(row->flags & MUSTER_COMMAND_FAST);
    if (category->flags == MUSTER_COMMAND_READONLY && row->groups & MUSTER_GROUP_SCRIPTING)
        return false;
    return row->groups & category->groups || row->flags & category->flags;
}

static bool is_subcommand(const struct muster_command *row, const struct muster_command *of)
{
    size_t size = strlen(of->name);
    return strncmp(row->name, of->name, size) == 0 && row->name[size] == '|';
}

static void put_status(struct muster_call *c, const char *text)
{
    muster_flat_text(c->reply, MUSTER_FLAT_STATUS, text);
}

static void describe(struct muster_call *c, const struct muster_command *row)
{
    uint32_t count = 0;
    muster_flat_array(c->reply, 10);
    muster_reply_bulk(c, muster_text(row->name));
    muster_reply_integer(c, row->arity);
    for (uint32_t i = 0; i < FLAGS; i++)
        count += row->flags >> i & 1;
    muster_reply_many(c, MUSTER_REPLY_SET, count);
    for (uint32_t i = 0; i < FLAGS; i++)
        if (row->flags >> i & 1)
            put_status(c, flag_names[i]);
    muster_reply_integer(c, row->first);
    muster_reply_integer(c, row->last);
    muster_reply_integer(c, row->step);
    count = 0;
    for (uint32_t i = 0; i < CATEGORIES; i++)
        count += is_in(row, &categories[i]);
    muster_reply_many(c, MUSTER_REPLY_SET, count);
    for (uint32_t i = 0; i < CATEGORIES; i++)
        if (is_in(row, &categories[i]))
            put_status(c, categories[i].name);
    muster_reply_many(c, MUSTER_REPLY_SET, 0); /* tips and key specifications: none are told */
    muster_reply_many(c, MUSTER_REPLY_SET, 0);
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    count = 0;
    for (uint32_t i = 0; row->flags & MUSTER_COMMAND_SUBCOMMANDS && i < muster_command_count; i++) {
        if (!is_subcommand(&muster_commands[i], row))
            continue;
        describe(c, &muster_commands[i]);
        count++;
    }
    muster_reply_end(c, mark, count);
}

static bool is_top(const struct muster_command *row)
{
    return !strchr(row->name, '|');
}

static uint32_t count_commands(void)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < muster_command_count; i++)
        count += is_top(&muster_commands[i]);
    return count;
}

/* A command by its name, a subcommand as container|name. */
static const struct muster_command *named(struct muster_bytes name)
{
    const uint8_t *bar = name.size ? memchr(name.at, '|', name.size) : NULL;
    size_t size = bar ? (size_t)(bar - name.at) : name.size;
    struct muster_bytes parts[2] = {{name.at, size}};
    if (bar)
        parts[1] = (struct muster_bytes){bar + 1, name.size - size - 1};
    const struct muster_command *row = muster_command_find(parts, bar ? 2 : 1);
    return row && is_top(row) == !bar ? row : NULL;
}

void muster_run_command(struct muster_call *c)
{
    muster_flat_array(c->reply, count_commands());
    for (uint32_t i = 0; i < muster_command_count; i++)
        if (is_top(&muster_commands[i]))
            describe(c, &muster_commands[i]);
}

void muster_run_command_info(struct muster_call *c)
{
    if (c->argc == 2) {
        muster_run_command(c);
        return;
    }
    muster_flat_array(c->reply, c->argc - 2);
    for (uint32_t i = 2; i < c->argc; i++) {
        const struct muster_command *row = named(c->argv[i]);
        if (row)
            describe(c, row);
        else
            muster_reply_no_array(c);
    }
}

MUSTER_COMMAND(command_count, muster_reply_integer(c, count_commands()))

void muster_run_command_list(struct muster_call *c)
{
    bool all = c->argc == 2;
    bool by_pattern = c->argc == 5 && muster_text_is(c->argv[2], "filterby") &&
                      muster_text_is(c->argv[3], "pattern");
    if (muster_error_if(c, !all && !by_pattern, MUSTER_SYNTAX))
        return;
    uint32_t count = 0;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    for (uint32_t i = 0; i < muster_command_count; i++) {
        struct muster_bytes name = muster_text(muster_commands[i].name);
        if (!all && !muster_glob(c->argv[4], name))
            continue;
        muster_reply_bulk(c, name);
        count++;
    }
    muster_reply_end(c, mark, count);
}
