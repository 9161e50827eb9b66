/* SPDX-License-Identifier: Apache-2.0 */
/* See call_effects.h. */
#include "sim/fuzz/matrix/call_effects.h"

#include "sim/match/call_patterns.h"

#include <ctype.h>
#include <string.h>

static bool begins_with_one_of(const char *name, const char *words)
{
    return word_listed((struct muster_bytes){(const uint8_t *)name, strcspn(name, " ")}, words);
}

/* RPC protocols send everything with POST, and name the operation last. */
static enum call_effect effect_of_request(const char *name)
{
    const char *last = name + strlen(name);
    while (!strchr("/ ", last[-1]))
        last--;
    size_t size = last[0] != '\0';
    while (islower((unsigned char)last[size]))
        size++;
    const bool reads = word_listed((struct muster_bytes){(const uint8_t *)last, size},
                                   "GET LIST READ RANGE WATCH QUERY SEARCH FIND DESCRIBE CHECK "
                                   "HEALTH STATUS ");
    return !reads && begins_with_one_of(name, "POST PUT PATCH DELETE ") ? CALL_CHANGES : CALL_READS;
}

static enum call_effect effect_of_statement(const char *name)
{
    if (strstr(name, "lock") && strncmp(name, "SELECT FROM", strlen("SELECT FROM")) != 0 &&
        begins_with_one_of(name, "SELECT "))
        return CALL_CHANGES; /* an advisory lock */
    if (begins_with_one_of(name, "BEGIN START PREPARE DEALLOCATE DISCARD SET RESET SHOW USE SQL "
                                 "PING SYNC CLOSE DESCRIBE ROLLBACK SAVEPOINT RELEASE COMMAND ") ||
        strcmp(name, "SELECT") == 0 || strcmp(name, "SELECT version") == 0 ||
        strstr(name, "SELECT current_") || strstr(name, "SELECT FROM pg_"))
        return CALL_MANAGES;
    if (begins_with_one_of(name, "INSERT UPDATE DELETE MERGE REPLACE UPSERT WITH COPY NOTIFY "))
        return CALL_CHANGES_LATER;
    return begins_with_one_of(name, "COMMIT END CALL XA ") ? CALL_CHANGES : CALL_READS;
}

/* JetStream's API is subjects such as $JS.API.CONSUMER.INFO.ORDERS.billing. */
static enum call_effect effect_of_jetstream(const char *subject)
{
    static const char *const changes[] = {".CREATE", ".UPDATE", ".DELETE", ".PURGE"};
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
        if (strstr(subject, changes[i]))
            return CALL_CHANGES;
    return CALL_READS;
}

/* Of Redis, memcached, beanstalkd, AMQP, MQTT, NATS, MongoDB and Kafka. */
static enum call_effect effect_of_command(const char *name)
{
    if (strncmp(name, "PUB $JS.API.", strlen("PUB $JS.API.")) == 0)
        return effect_of_jetstream(name);
    if (begins_with_one_of(
            name, "CONNECT AMQP CONNECTION.START-OK CONNECTION.SECURE-OK CONNECTION.TUNE-OK "
                  "CONNECTION.OPEN ISMASTER SASLSTART SASLCONTINUE APIVERSIONS SASLHANDSHAKE "
                  "SASLAUTHENTICATE "))
        return CALL_OPENS;
    if (begins_with_one_of(
            name, "PING INFO COMMAND PINGREQ DISCONNECT UNSUB CONNECTION.CLOSE CONNECTION.CLOSE-OK "
                  "CHANNEL.OPEN CHANNEL.CLOSE CHANNEL.CLOSE-OK BASIC.QOS BASIC.CANCEL TX.SELECT "
                  "CONFIRM.SELECT TX.ROLLBACK BUILDINFO ENDSESSIONS KILLCURSORS ABORTTRANSACTION "
                  "METADATA FINDCOORDINATOR INITPRODUCERID ADDPARTITIONSTOTXN ADDOFFSETSTOTXN "
                  "GETTELEMETRYSUBSCRIPTIONS PUSHTELEMETRY ") ||
        strcmp(name, "SUB _INBOX") == 0)
        return CALL_MANAGES;
    if (begins_with_one_of(name, "OP_MSG OP_COMPRESSED ")) /* for all we know */
        return CALL_CHANGES_LATER;
    const bool changes = begins_with_one_of(
        name, "MULTI EXEC EVAL EVALSHA FCALL SET SETEX SETNX PSETEX MSET GETSET GETDEL APPEND DEL "
              "UNLINK INCR INCRBY DECR DECRBY EXPIRE PEXPIRE RENAME LPUSH RPUSH LPOP RPOP BLPOP "
              "BRPOP LMOVE BLMOVE RPOPLPUSH BRPOPLPUSH LREM LTRIM LSET HSET HSETNX HMSET HDEL "
              "HINCRBY SADD SREM SPOP SMOVE ZADD ZREM ZINCRBY ZPOPMIN BZPOPMIN XADD XACK XDEL "
              "XREADGROUP XCLAIM XAUTOCLAIM PUBLISH PUB HPUB PUT ADD REPLACE CAS DELETE WRITE "
              "RESERVE RELEASE LOCK UNLOCK "
              "BASIC.PUBLISH BASIC.GET BASIC.ACK BASIC.NACK BASIC.REJECT TX.COMMIT QUEUE.PURGE "
              "QUEUE.DELETE EXCHANGE.DELETE PUBACK PUBREC PUBREL ACK NAK TERM "
              "INSERT UPDATE FINDANDMODIFY BULKWRITE COMMITTRANSACTION DROP "
              "PRODUCE OFFSETCOMMIT TXNOFFSETCOMMIT ENDTXN SHAREACKNOWLEDGE CREATETOPICS "
              "DELETETOPICS DELETERECORDS ");
    return changes ? CALL_CHANGES : CALL_READS;
}

enum call_effect call_effect_of(const char *name, bool is_sql)
{
    if (strstr(name, " /"))
        return effect_of_request(name);
    if (begins_with_one_of(name, "SSLREQUEST STARTUP PASSWORD LOGIN HELLO AUTH CLIENT TLS ") ||
        strcmp(name, "HTTP/2 preface") == 0 || (!is_sql && strcmp(name, "SELECT") == 0))
        return CALL_OPENS;
    if (call_is_anonymous(name))
        return CALL_CHANGES_LATER; /* for all we know */
    return is_sql ? effect_of_statement(name) : effect_of_command(name);
}

bool call_starts_sql(const char *name)
{
    return begins_with_one_of(name, "STARTUP LOGIN ");
}

bool call_is_anonymous(const char *name)
{
    return isdigit((unsigned char)name[0]);
}
