/* SPDX-License-Identifier: Apache-2.0 */
/* Messages about keys that change.
 *
 * What a command has done stands in its replication stream, so the events are read from there, once
 * it is done: the fake Redis itself knows nothing of them. */
#include "sim/redis/server/key_events.h"

#include "core/flat.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define ARGUMENTS_MOST 8 /* that are looked at */

struct change {
    struct muster_redis *redis;
    struct muster_flat_writer *pushes;
    const char *wanted; /* the setting */
    uint32_t database;
    struct muster_bytes argv[ARGUMENTS_MOST];
    uint32_t argc;
};

static bool wants(const struct change *c, char class)
{
    return strchr(c->wanted, class) || (class != 'm' && class != 'n' && strchr(c->wanted, 'A'));
}

static void tell(const struct change *c, char class, const char *event, struct muster_bytes key)
{
    char channel[600];
    struct muster_bytes name = {(const uint8_t *)event, strlen(event)};
    if (!wants(c, class))
        return;
    if (strchr(c->wanted, 'K')) {
        int size = snprintf(channel, sizeof channel, "__keyspace@%u__:%.*s", c->database,
                            (int)(key.size < 512 ? key.size : 512), (const char *)key.at);
        muster_redis_publish(c->redis, c->pushes,
                             (struct muster_bytes){(uint8_t *)channel, (size_t)size}, name);
    }
    if (strchr(c->wanted, 'E')) {
        int size = snprintf(channel, sizeof channel, "__keyevent@%u__:%s", c->database, event);
        muster_redis_publish(c->redis, c->pushes,
                             (struct muster_bytes){(uint8_t *)channel, (size_t)size}, key);
    }
}

static bool is(struct muster_bytes word, const char *text)
{
    return word.size == strlen(text) && strncasecmp((const char *)word.at, text, word.size) == 0;
}

static bool has_word(const struct change *c, const char *text)
{
    for (uint32_t i = 2; i < c->argc; i++)
        if (is(c->argv[i], text))
            return true;
    return false;
}

/* Commands whose first argument is the key. Where the event has no name it is the command's. */
static const struct {
    const char *command;
    char class;
    const char *event;
} plain[] = {
    {"append", '$', 0},
    {"setrange", '$', 0},
    {"setbit", '$', 0},
    {"incr", '$', "incrby"},
    {"incrby", '$', 0},
    {"decr", '$', "incrby"},
    {"decrby", '$', "incrby"},
    {"pexpireat", 'g', "expire"},
    {"persist", 'g', 0},
    {"lpush", 'l', 0},
    {"rpush", 'l', 0},
    {"lpushx", 'l', "lpush"},
    {"rpushx", 'l', "rpush"},
    {"lpop", 'l', 0},
    {"rpop", 'l', 0},
    {"linsert", 'l', 0},
    {"lset", 'l', 0},
    {"lrem", 'l', 0},
    {"ltrim", 'l', 0},
    {"sadd", 's', 0},
    {"srem", 's', 0},
    {"hset", 'h', 0},
    {"hmset", 'h', "hset"},
    {"hsetnx", 'h', "hset"},
    {"hincrby", 'h', 0},
    {"hdel", 'h', 0},
    {"zadd", 'z', 0},
    {"zincrby", 'z', "zincr"},
    {"zrem", 'z', 0},
    {"zpopmin", 'z', 0},
    {"zpopmax", 'z', 0},
    {"zremrangebyrank", 'z', 0},
    {"zremrangebyscore", 'z', 0},
    {"zremrangebylex", 'z', 0},
    {"xadd", 't', 0},
    {"xdel", 't', 0},
    {"xtrim", 't', 0},
    {"xsetid", 't', 0},
    {"sinterstore", 's', 0},
    {"sunionstore", 's', 0},
    {"sdiffstore", 's', 0},
    {"zinterstore", 'z', 0},
    {"zunionstore", 'z', 0},
    {"zdiffstore", 'z', 0},
    {"zrangestore", 'z', 0},
    {"del", 'g', 0},
    {"unlink", 'x', "expired"},
};

static void tell_if_gone(const struct change *c, struct muster_bytes key)
{
    if (!muster_redis_has(c->redis, c->database, key))
        tell(c, 'g', "del", key);
}

/* A number of the stream, where nothing else can stand. */
static uint32_t number(struct muster_bytes word)
{
    uint32_t n = 0;
    for (size_t i = 0; i < word.size; i++)
        n = 10 * n + (uint32_t)(word.at[i] - '0');
    return n;
}

static void tell_of_database(const struct change *c, uint32_t database, const char *event,
                             struct muster_bytes key)
{
    struct change there = *c;
    there.database = database;
    tell(&there, 'g', event, key);
}

/* Commands with several keys, or with an event that depends on the rest. */
static bool tell_special(const struct change *c)
{
    const struct muster_bytes *argv = c->argv;
    if (is(argv[0], "set")) {
        tell(c, '$', "set", argv[1]);
        if (has_word(c, "pxat"))
            tell(c, 'g', "expire", argv[1]);
    } else if (is(argv[0], "rename") || is(argv[0], "renamenx")) {
        tell(c, 'g', "rename_from", argv[1]);
        tell(c, 'g', "rename_to", argv[2]);
    } else if (is(argv[0], "copy")) {
        bool elsewhere = c->argc > 4 && is(argv[3], "db");
        tell_of_database(c, elsewhere ? number(argv[4]) : c->database, "copy_to", argv[2]);
    } else if (is(argv[0], "move")) {
        tell(c, 'g', "move_from", argv[1]);
        tell_of_database(c, number(argv[2]), "move_to", argv[1]);
    } else if (is(argv[0], "bitop")) {
        bool there = muster_redis_has(c->redis, c->database, argv[2]);
        tell(c, there ? '$' : 'g', there ? "set" : "del", argv[2]);
    } else if (is(argv[0], "lmove")) {
        tell(c, 'l', is(argv[4], "left") ? "lpush" : "rpush", argv[2]);
        tell(c, 'l', is(argv[3], "left") ? "lpop" : "rpop", argv[1]);
        tell_if_gone(c, argv[1]);
    } else if (is(argv[0], "smove")) {
        tell(c, 's', "srem", argv[1]);
        tell_if_gone(c, argv[1]);
        tell(c, 's', "sadd", argv[2]);
    } else if (is(argv[0], "xgroup")) {
        char event[32] = "xgroup-";
        for (size_t i = 0; i < argv[1].size && i < 20; i++)
            event[7 + i] = (char)(argv[1].at[i] | 0x20);
        bool reads = is(argv[1], "setid") && has_word(c, "entriesread"); /* so a group goes on */
        if (!reads)
            tell(c, 't', event, argv[2]);
    } else {
        return false;
    }
    return true;
}

static void tell_change(const struct change *c)
{
    if (c->argc < 2 || tell_special(c))
        return;
    for (size_t i = 0; i < sizeof plain / sizeof *plain; i++) {
        if (!is(c->argv[0], plain[i].command))
            continue;
        const char *event = plain[i].event ? plain[i].event : plain[i].command;
        if (strcmp(event, "zadd") == 0 && has_word(c, "incr"))
            event = "zincr";
        tell(c, plain[i].class, event, c->argv[1]);
        if (plain[i].class != 'g' && plain[i].class != 'x')
            tell_if_gone(c, c->argv[1]);
        return;
    }
}

void muster_key_events(struct muster_redis *r, struct muster_bytes stream,
                       struct muster_flat_writer *pushes)
{
    char wanted[32];
    struct muster_bytes set = muster_redis_setting(r, "notify-keyspace-events");
    struct muster_flat_value v;
    struct change c = {.redis = r, .pushes = pushes, .wanted = wanted};
    if (set.size == 0)
        return;
    (void)snprintf(wanted, sizeof wanted, "%.*s", (int)set.size, (const char *)set.at);
    struct muster_flat_reader left = muster_flat_reader_of(stream);
    while (muster_flat_next(&left, &v) == 0) {
        struct muster_flat_value word;
        c.argc = 0;
        for (uint32_t i = 0; i < v.count && muster_flat_next(&left, &word) == 0; i++)
            if (i < ARGUMENTS_MOST)
                c.argv[c.argc++] = word.bytes;
        if (is(c.argv[0], "select"))
            c.database = number(c.argv[1]);
        else
            tell_change(&c);
    }
}
