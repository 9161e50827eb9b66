/* SPDX-License-Identifier: Apache-2.0 */
/* The refusals of the fake Redis beside those of a real Redis 7.0 in the same trouble, where one is
 * installed. */
#include "tests/lib/redis_fixture.h"
#include "tests/lib/redis_server.h"

#include <hiredis/hiredis.h>

#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

TESTS_NEED(redis_server_is_installed)

#define TRIES   2000
#define TRY_MS  5
#define NOTHING "0000000000000000000000000000000000000000"

/* One connection's commands, in this order; words are separated by '|'. */
static const char *const lines[] = {
    "PING",
    "GET|a",
    "SET|a|1",
    "DEL|a|b",
    "EXPIRE|a|100",
    "MGET|a|b",
    "TYPE|a",
    "ECHO|x",
    "SELECT|0",
    "CLIENT|SETNAME|x",
    "CLIENT|GETNAME",
    "PUBLISH|c|m",
    "WAIT|0|0",
    "WAIT|x|0",
    "EVAL|return 1|0",
    "EVAL|return redis.call('get',KEYS[1])|1|a",
    "EVAL|return redis.call('set','a','1')|0",
    "EVAL|return redis.pcall('set','a','1')|0",
    "EVAL|return redis.call('del','a')|0",
    "EVAL|redis.call('hdel','h','a') return redis.call('hset','h','b',2)|1|h",
    "EVAL|redis.call('get','a') return redis.call('hset','h','b',2)|1|h",
    "EVAL|syntax here|0",
    "EVALSHA|" NOTHING "|0",
    "SCRIPT|LOAD|return 2",
    "EVALSHA|7f923f79fe76194c868d7e1d0820de36700eb649|0",
    ("SCRIPT|EXISTS|" NOTHING),
    "WATCH|a",
    "UNWATCH",
    "EXEC",
    "MULTI",
    "GET|a",
    "DISCARD",
    "MULTI",
    "GET|a",
    "EXEC",
    "MULTI",
    "SET|a|1",
    "EXEC",
    "MULTI",
    "EXEC",
    "NOPE",
    "GET",
    "SUBSCRIBE|c",
    "GET|a",
    "SET|a|1",
    "UNSUBSCRIBE|c",
};

/* ---- the real one ---- */

struct real {
    struct redis_server server;
    redisContext *operator, * client;
    int busy; /* a socket on which a script runs for ever; -1: none */
};

static redisContext *connect_to(const struct redis_server *server)
{
    char path[96];
    snprintf(path, sizeof path, "%s/socket", server->folder);
    redisContext *c = redisConnectUnix(path);
    assert_non_null(c);
    assert_int_equal(c->err, 0);
    return c;
}

static void render_real(const redisReply *r, char *to, size_t size)
{
    size_t used = strlen(to);
    if (r->type == REDIS_REPLY_INTEGER) {
        snprintf(to + used, size - used, ":%lld", r->integer);
    } else if (r->type == REDIS_REPLY_NIL) {
        snprintf(to + used, size - used, "nil");
    } else if (r->type == REDIS_REPLY_ARRAY) {
        strcat(to, "[");
        for (size_t i = 0; i < r->elements; i++) {
            if (i > 0)
                strcat(to, " ");
            render_real(r->element[i], to, size);
        }
        strcat(to, "]");
    } else {
        snprintf(to + used, size - used, "%s%s",
                 r->type == REDIS_REPLY_STATUS  ? "+"
                 : r->type == REDIS_REPLY_ERROR ? "-"
                                                : "",
                 r->str);
    }
}

static const char *ask_real(redisContext *c, const char *line)
{
    static char copy[1024], text[4096];
    const char *argv[8];
    int argc = 0;
    snprintf(copy, sizeof copy, "%s", line);
    for (char *at = copy, *word; (word = strsep(&at, "|"));)
        argv[argc++] = word;
    redisReply *r = redisCommandArgv(c, argc, argv, NULL);
    text[0] = '\0';
    assert_non_null(r);
    render_real(r, text, sizeof text);
    freeReplyObject(r);
    return text;
}

/* Ask until the answer begins so. */
static void wait_for(redisContext *c, const char *line, const char *beginning)
{
    const struct timespec pause = {0, TRY_MS * 1000000};
    for (int i = 0; i < TRIES; i++) {
        if (strncmp(ask_real(c, line), beginning, strlen(beginning)) == 0)
            return;
        nanosleep(&pause, NULL);
    }
    fail_msg("'%s' is not answered with '%s'", line, beginning);
}

static void set_replica(struct real *real, const char *serve_stale)
{
    char line[64];
    snprintf(line, sizeof line, "CONFIG|SET|replica-serve-stale-data|%s", serve_stale);
    assert_string_equal(ask_real(real->operator, line), "+OK");
    /* of itself: the link never comes up */
    snprintf(line, sizeof line, "REPLICAOF|127.0.0.1|%u", real->server.port);
    assert_string_equal(ask_real(real->operator, line), "+OK");
}

/* A snapshot cannot be written where a folder stands in its way. */
static void set_misconf(struct real *real)
{
    char path[96];
    snprintf(path, sizeof path, "%s/dump.rdb", real->server.folder);
    assert_int_equal(mkdir(path, 0700), 0);
    assert_string_equal(ask_real(real->operator, "CONFIG|SET|save|3600 1"), "+OK");
    assert_string_equal(ask_real(real->operator, "BGSAVE"), "+Background saving started");
    wait_for(real->operator, "PING", "-MISCONF");
    assert_int_equal(rmdir(path), 0);
}

/* Somebody else's command, which lasts as long as the connection does. */
static void keep_busy(struct real *real, const char *command, const char *script)
{
    redisContext *c = connect_to(&real->server);
    int done = 0;
    assert_int_equal(redisAppendCommand(c, command, script), REDIS_OK);
    while (!done)
        assert_int_equal(redisBufferWrite(c, &done), REDIS_OK);
    real->busy = c->fd; /* the rest of the connection may go */
    c->fd = -1;
    redisFree(c);
}

static void set_busy(struct real *real, const char *script)
{
    assert_string_equal(ask_real(real->operator, "CONFIG|SET|busy-reply-threshold|1"), "+OK");
    keep_busy(real, "EVAL %s 0", script);
    wait_for(real->operator, "GET|a", "-BUSY");
}

/* The options make it load 50 keys a second, and look at its clients between them. */
static void set_loading(struct real *real)
{
    assert_string_equal(ask_real(real->operator, "DEBUG|POPULATE|500|key|2000"), "+OK");
    keep_busy(real, "DEBUG RELOAD", NULL);
    wait_for(real->operator, "GET|a", "-LOADING");
}

static void bring_into(struct real *real, enum muster_redis_mode mode)
{
    redisContext *o = real->operator;
    real->client = connect_to(&real->server);
    switch (mode) {
    case MUSTER_REDIS_REPLICA:
        set_replica(real, "yes");
        break;
    case MUSTER_REDIS_MASTERDOWN:
        set_replica(real, "no");
        break;
    case MUSTER_REDIS_MISCONF:
        set_misconf(real);
        break;
    case MUSTER_REDIS_OOM:
        assert_string_equal(ask_real(o, "CONFIG|SET|maxmemory|1"), "+OK");
        break;
    case MUSTER_REDIS_NOREPLICAS:
        assert_string_equal(ask_real(o, "CONFIG|SET|min-replicas-to-write|1"), "+OK");
        break;
    case MUSTER_REDIS_LOADING:
        set_loading(real);
        break;
    case MUSTER_REDIS_BUSY:
        set_busy(real, "while true do end");
        break;
    case MUSTER_REDIS_UNKILLABLE:
        set_busy(real, "redis.call('set','z',1) while true do end");
        break;
    case MUSTER_REDIS_NOAUTH:
        assert_string_equal(ask_real(o, "CONFIG|SET|requirepass|secret"), "+OK");
        redisFree(real->client);
        real->client = connect_to(&real->server);
        break;
    case MUSTER_REDIS_NOPERM:
        assert_string_equal(ask_real(o, "ACL|SETUSER|default|-@all"), "+OK");
        break;
    default:
        break;
    }
}

/* ---- comparing ---- */

static uint32_t compare(enum muster_redis_mode mode)
{
    static const char *const options[] = {"--enable-debug-command",
                                          "yes",
                                          "--rdbcompression",
                                          "no",
                                          "--key-load-delay",
                                          "20000",
                                          "--loading-process-events-interval-bytes",
                                          "1024",
                                          NULL};
    struct real real = {.busy = -1};
    uint32_t differ = 0;
    assert_int_equal(redis_server_start(&real.server, options), 0);
    real.operator= connect_to(&real.server);
    bring_into(&real, mode);
    muster_redis_restart(f.redis, NULL);
    muster_redis_set_mode(f.redis, mode);
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        const char *told = ask_real(real.client, lines[i]);
        if (strcmp(ask_as(1, lines[i]), told) == 0)
            continue;
        print_message("mode %d, '%s'\n  fake: %s\n  real: %s\n", mode, lines[i], f.text, told);
        differ++;
    }
    if (real.busy >= 0)
        close(real.busy);
    redisFree(real.client);
    redisFree(real.operator);
    redis_server_stop(&real.server);
    return differ;
}

TEST_IN(set_up, every_refusal_is_that_of_redis)
{
    static const enum muster_redis_mode modes[] = {MUSTER_REDIS_MASTER,     MUSTER_REDIS_REPLICA,
                                                   MUSTER_REDIS_MASTERDOWN, MUSTER_REDIS_MISCONF,
                                                   MUSTER_REDIS_OOM,        MUSTER_REDIS_NOREPLICAS,
                                                   MUSTER_REDIS_BUSY,       MUSTER_REDIS_UNKILLABLE,
                                                   MUSTER_REDIS_NOAUTH,     MUSTER_REDIS_NOPERM,
                                                   MUSTER_REDIS_LOADING};
    uint32_t differ = 0;
    if (!redis_server_is_like_the_fake())
        skip();
    for (size_t i = 0; i < sizeof modes / sizeof modes[0]; i++)
        differ += compare(modes[i]);
    assert_int_equal(differ, 0);
}
