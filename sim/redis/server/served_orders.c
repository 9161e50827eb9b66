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

/* Inject a fault, which lasts for a time if that is not null. */
static const char *inject(struct client *c, struct store_layer layer, const char *time)
{
    struct server *s = c->server;
    uint64_t ms;
    if (!is_time(time, &ms))
        return no_time;
    layer.id = server_order_id(s, layer.fault);
    layer.instance = MUSTER_ANY;
    layer.lasts = ms * MUSTER_MILLISECOND;
    const struct store_fault f = {.layer = layer, .survives_failover = true};
    const bool promotes =
        layer.fault == MUSTER_STORE_FAILOVER || layer.fault == MUSTER_STORE_DEMOTE;
    const struct store_target t = server_target(s);
    s->faults.by = c;
    if (promotes && store_fault_successor(t.group, &f) == MUSTER_ANY) { /* replicas never run out */
        store_faults_end(&t, MUSTER_STORE_FAILOVER);
        store_faults_end(&t, MUSTER_STORE_CRASH);
    }
    if (layer.fault == MUSTER_STORE_ANSWER || layer.fault == MUSTER_STORE_SLOW)
        store_faults_end(&t, layer.fault); /* also a scenario's */
    if (layer.fault == MUSTER_STORE_CRASH)
        s->faults.downed_by = ms ? NULL : c;
    server_strike(s, &f, uv_now(s->loop));
    if (layer.fault == MUSTER_STORE_FAILOVER)
        server_end_fault(s, layer.id); /* nobody stays with the old primary */
    s->faults.by = NULL;
    return NULL;
}

static const char *strike(struct client *c, enum muster_store_fault fault, const char *time)
{
    return inject(c, (struct store_layer){.fault = fault}, time);
}

static const char *answer(struct client *c, const char *const *words)
{
    const struct store_layer layer = {.fault = MUSTER_STORE_ANSWER,
                                      .mode = muster_redis_mode_that_answers(words[0])};
    bool known = strcmp(words[0], "OK") == 0 || layer.mode;
    return known ? inject(c, layer, words[1])
                 : "it answers READONLY, LOADING, MASTERDOWN, MISCONF, OOM, BUSY, UNKILLABLE, "
                   "NOREPLICAS, NOAUTH, NOPERM, MOVED, ASK or OK";
}

static const char *crash(struct client *c, const char *const *words)
{
    return strike(c, MUSTER_STORE_CRASH, words[0]);
}

static const char *demote(struct client *c, const char *const *words)
{
    const char *error = words[0] ? strike(c, MUSTER_STORE_STALE_ADDRESS, words[0]) : NULL;
    return error ? error : strike(c, MUSTER_STORE_DEMOTE, NULL);
}

static const char *failover(struct client *c, const char *const *)
{
    return strike(c, MUSTER_STORE_FAILOVER, NULL);
}

static const char *lag(struct client *c, const char *const *)
{
    bool done = muster_served_copy(&c->server->store, MUSTER_COPY_OF_REPLICA, MUSTER_STAYS, 0) == 0;
    return done ? NULL : "there is no memory for a replica";
}

static const char *lose_reply(struct client *c, const char *const *words)
{
    struct muster_faults *f = &c->server->faults;
    (void)snprintf(f->loses_command, sizeof f->loses_command, "%s", words[0] ? words[0] : "");
    return strike(c, MUSTER_STORE_LOSE_REPLY, NULL);
}

static const char *reset(struct client *c, const char *const *)
{
    return strike(c, MUSTER_STORE_RESET, NULL);
}

static const char *restart(struct client *c, const char *const *words)
{
    if (words[0] && strcasecmp(words[0], "EMPTY") != 0)
        return "it restarts with its keys, or EMPTY";
    struct muster_faults *f = &c->server->faults;
    const bool forgets = f->forgets;
    f->forgets = words[0] != NULL;
    const char *error = strike(c, MUSTER_STORE_RESTART, NULL);
    f->forgets = forgets;
    return error;
}

static const char *slow(struct client *c, const char *const *words)
{
    uint64_t ms;
    if (!is_time(words[0], &ms))
        return no_time;
    const struct store_layer layer = {.fault = MUSTER_STORE_SLOW,
                                      .latency = ms * MUSTER_MILLISECOND};
    return inject(c, layer, words[1]);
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
