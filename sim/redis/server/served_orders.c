/* SPDX-License-Identifier: Apache-2.0 */
/* Commands of our own, by which a test makes things go wrong: MUSTER.FAILOVER and its kind. */
#include "config/document.h"
#include "sim/redis/server/server.h"

#include <stdio.h>
#include <string.h>

#define WORDS_MAX 3
#define WORD_MAX  256
#define TIME_MOST (UINT64_C(100) * 365 * 86400 * 1000000000)

struct order {
    const char *name;
    uint32_t least, most; /* arguments */
    const char *help;
    /* Returns null, or what is wrong. Words that were not given are null. */
    const char *(*obey)(struct client *c, const char *const *words);
};

static bool is_time(const char *word, uint64_t *ms)
{
    struct muster_diagnostics d = {0};
    const struct muster_doc node = {.kind = MUSTER_NODE_SCALAR, .text = word};
    muster_dur v = 0;
    bool good = !word || muster_doc_duration(&node, 0, TIME_MOST, true, &v, &d) == 0;
    *ms = v / 1000000;
    return good;
}

static const char no_time[] = "a time is a number with a unit, such as 1.5s or 200ms";

static const char *advance(struct client *c, const char *const *words)
{
    bool back = words[0][0] == '-';
    uint64_t ms;
    if (!is_time(words[0] + back, &ms))
        return no_time;
    muster_served_jump(&c->server->store, back ? -(int64_t)ms : (int64_t)ms);
    return NULL;
}

/* A fault that a word may describe, and that may last for a time. */
static const char *strike(struct client *c, enum muster_store_fault fault, const char *word,
                          const char *time)
{
    struct muster_fault_order o = {.fault = fault, .word = word, .by = c};
    return is_time(time, &o.lasts_ms) ? server_strike(c->server, &o) : no_time;
}

static const char *answer(struct client *c, const char *const *words)
{
    bool known = strcmp(words[0], "OK") == 0 || muster_redis_mode_that_answers(words[0]);
    return known ? strike(c, MUSTER_STORE_ANSWER, words[0], words[1])
                 : "it answers READONLY, LOADING, MASTERDOWN, MISCONF, OOM, BUSY, UNKILLABLE, "
                   "NOREPLICAS, NOAUTH, NOPERM, MOVED, ASK or OK";
}

static const char *crash(struct client *c, const char *const *words)
{
    return strike(c, MUSTER_STORE_CRASH, NULL, words[0]);
}

static const char *demote(struct client *c, const char *const *words)
{
    const char *error = words[0] ? strike(c, MUSTER_STORE_STALE_ADDRESS, NULL, words[0]) : NULL;
    return error ? error : strike(c, MUSTER_STORE_DEMOTE, NULL, NULL);
}

static const char *failover(struct client *c, const char *const *words)
{
    (void)words;
    return strike(c, MUSTER_STORE_FAILOVER, NULL, NULL);
}

static const char *lag(struct client *c, const char *const *words)
{
    (void)words;
    bool done = muster_served_copy(&c->server->store, MUSTER_COPY_OF_REPLICA, MUSTER_STAYS, 0) == 0;
    return done ? NULL : "there is no memory for a replica";
}

static const char *lose_reply(struct client *c, const char *const *words)
{
    return strike(c, MUSTER_STORE_LOSE_REPLY, words[0], NULL);
}

static const char *reset(struct client *c, const char *const *words)
{
    (void)words;
    return strike(c, MUSTER_STORE_RESET, NULL, NULL);
}

static const char *restart(struct client *c, const char *const *words)
{
    if (words[0] && strcasecmp(words[0], "EMPTY") != 0)
        return "it restarts with its keys, or EMPTY";
    return strike(c, MUSTER_STORE_RESTART, words[0], NULL);
}

static const char *slow(struct client *c, const char *const *words)
{
    struct muster_fault_order o = {.fault = MUSTER_STORE_SLOW, .by = c};
    if (!is_time(words[0], &o.latency_ms) || !is_time(words[1], &o.lasts_ms))
        return no_time;
    return server_strike(c->server, &o);
}

static const struct order orders[] = {
    {"ADVANCE", 1, 1, "TIME -- so much time passes at once; -TIME: the clock jumps back", advance},
    {"ANSWER", 1, 2, "ERROR [TIME] -- answer READONLY, LOADING, MISCONF, OOM, …; OK ends it",
     answer},
    {"CRASH", 0, 1, "[TIME] -- refuse connections; without a time until MUSTER.RESTART", crash},
    {"DEMOTE", 0, 1,
     "[TIME] -- a replica takes over; connections stay and lead to a replica, for "
     "that time new ones, too",
     demote},
    {"FAILOVER", 0, 0, "-- a replica takes over; connections end, and it knows no scripts",
     failover},
    {"LAG", 0, 0, "-- the replica gets nothing from now on, and lacks it when it takes over", lag},
    {"LOSE_REPLY", 0, 1,
     "[COMMAND] -- the next command (of that name) is executed; instead of its "
     "reply comes a reset",
     lose_reply},
    {"RESET", 0, 0, "-- every connection is reset", reset},
    {"RESTART", 0, 1, "[EMPTY] -- connections end, scripts are gone, and with EMPTY all keys",
     restart},
    {"SLOW", 1, 2, "LATENCY [TIME] -- every command waits so long; 0 ends it", slow},
};
#define ORDERS (sizeof orders / sizeof *orders)

static void put(struct muster_buffer *to, const char *text)
{
    muster_buffer_append(to, text, strlen(text));
}

static void put_help(struct muster_buffer *to)
{
    char line[256];
    (void)snprintf(line, sizeof line, "*%zu\r\n", ORDERS);
    put(to, line);
    for (size_t i = 0; i < ORDERS; i++) {
        (void)snprintf(line, sizeof line, "+MUSTER.%s %s\r\n", orders[i].name, orders[i].help);
        put(to, line);
    }
}

static const char *obey(struct client *c, const struct order *order,
                        const struct muster_bytes *argv, uint32_t count)
{
    char text[WORDS_MAX][WORD_MAX];
    const char *words[WORDS_MAX] = {NULL};
    if (count < order->least || count > order->most)
        return "wrong number of arguments; MUSTER.HELP tells them";
    for (uint32_t i = 0; i < count; i++) {
        (void)snprintf(text[i], WORD_MAX, "%.*s", (int)argv[i].size, (const char *)argv[i].at);
        words[i] = text[i];
    }
    return order->obey(c, words);
}

void server_obey(struct client *c, const struct muster_bytes *argv, uint32_t argc,
                 struct muster_buffer *reply)
{
    const char *name = (const char *)argv[0].at + 7;
    size_t size = argv[0].size - 7;
    const char *error = "no such order; MUSTER.HELP lists them";
    if (size == 4 && strncasecmp(name, "HELP", size) == 0) {
        put_help(reply);
        return;
    }
    for (size_t i = 0; i < ORDERS; i++)
        if (size == strlen(orders[i].name) && strncasecmp(name, orders[i].name, size) == 0)
            error = obey(c, &orders[i], argv + 1, argc - 1);
    put(reply, error ? "-ERR " : "+OK");
    if (error)
        put(reply, error);
    put(reply, "\r\n");
}
