/* SPDX-License-Identifier: Apache-2.0 */
/* What goes wrong with a served store: the store faults of scenarios, as clients meet them. */
#include "sim/redis/server/server.h"

#include "sim/redis/identity.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

enum ending { ENDS, IS_RESET, IS_DEMOTED };

/* All connections but that of who has ordered it. */
static void end_connections(struct server *s, const struct client *but, enum ending how)
{
    for (uint32_t i = 0; i < MUSTER_CLIENTS_MAX; i++) {
        struct client *c = s->client[i];
        if (!c || c == but)
            continue;
        if (how == ENDS)
            client_close(c);
        else if (how == IS_RESET)
            client_reset(c);
        else
            client_demote(c);
    }
}

/* The server that answers from now on has the keys of a copy. */
static void replace(struct server *s, enum muster_served_copy with, struct client *by)
{
    end_connections(s, by, ENDS);
    if (by)
        by->is_behind = false;
    muster_served_replace(&s->store, with);
}

/* Not after a failover: the replica has been running all the time. */
static void reset_uptime(struct server *s)
{
    muster_redis_reset_uptime(s->store.redis, muster_served_now(&s->store));
}

static void come_back(struct server *s)
{
    if (!s->faults.down)
        return;
    s->faults.down = false;
    s->faults.downed_by = NULL;
    s->faults.until[MUSTER_STORE_CRASH] = 0;
    reset_uptime(s);
    server_listen_again(s);
}

static void crash(struct server *s, const struct muster_fault_order *o)
{
    if (!s->faults.down)
        server_listen_no_more(s);
    s->faults.down = true;
    s->faults.downed_by = o->lasts_ms ? NULL : o->by;
    replace(s, o->word ? MUSTER_COPY_NONE : MUSTER_COPY_ON_DISK, o->by);
}

static void fail_over(struct server *s, struct client *by)
{
    struct muster_follower *replica = &s->store.copy[MUSTER_COPY_OF_REPLICA];
    replace(s, MUSTER_COPY_OF_REPLICA, by);
    if (replica->pace == MUSTER_STAYS)
        replica->exists = false; /* the next replica follows */
}

/* The old primary follows the new one and keeps its connections. */
static void demote(struct server *s, const struct client *by)
{
    muster_served_replace(&s->store, MUSTER_COPY_OF_REPLICA);
    end_connections(s, by, IS_DEMOTED);
    s->faults.leads_behind = s->faults.is_stale;
}

const char server_evict_script[] = "for _, key in ipairs(redis.call('KEYS', '*')) do "
                                   "if key:find(ARGV[1], 1, true) then redis.call('DEL', key) end "
                                   "end";

static void evict(struct server *s, const char *key)
{
    muster_served_operate(&s->store,
                          (const char *const[]){"EVAL", server_evict_script, "0", key, NULL});
}

static void set(struct server *s, const struct muster_fault_order *o)
{
    char left[24];
    (void)snprintf(left, sizeof left, "%llu", (unsigned long long)o->lasts_ms);
    muster_served_operate(&s->store, (const char *const[]){"SET", o->word, o->value,
                                                           o->lasts_ms ? "PX" : NULL, left, NULL});
}

static void lose_reply(struct server *s, const char *command)
{
    s->faults.loses_reply = true;
    (void)snprintf(s->faults.loses_command, sizeof s->faults.loses_command, "%s",
                   command ? command : "");
}

bool server_loses_reply(struct server *s, struct muster_bytes command)
{
    const char *wanted = s->faults.loses_command;
    bool found = !*wanted || (command.size == strlen(wanted) &&
                              strncasecmp((const char *)command.at, wanted, command.size) == 0);
    s->faults.loses_reply = !found;
    return found;
}

static const char *strike(struct server *s, const struct muster_fault_order *o)
{
    static const char *const no_room = "there is no memory for a second copy of the keys";
    switch (o->fault) {
    case MUSTER_STORE_FLUSHALL:
        muster_served_operate(&s->store, (const char *const[]){"FLUSHALL", NULL});
        break;
    case MUSTER_STORE_CRASH:
        crash(s, o);
        break;
    case MUSTER_STORE_RESTART:
        replace(s, o->word ? MUSTER_COPY_NONE : MUSTER_COPY_ON_DISK, o->by);
        reset_uptime(s);
        come_back(s);
        break;
    case MUSTER_STORE_FAILOVER:
        fail_over(s, o->by);
        break;
    case MUSTER_STORE_REJOIN: /* who talks to the old primary connects anew */
        end_connections(s, o->by, ENDS);
        break;
    case MUSTER_STORE_DUMP:
        if (muster_served_copy(&s->store, MUSTER_COPY_ASIDE, MUSTER_STAYS, 0))
            return no_room;
        break;
    case MUSTER_STORE_RESTORE:
        replace(s, s->store.copy[MUSTER_COPY_ASIDE].exists ? MUSTER_COPY_ASIDE : MUSTER_COPY_NONE,
                o->by);
        reset_uptime(s);
        break;
    case MUSTER_STORE_ANSWER:
        muster_redis_set_mode(s->store.redis, muster_redis_mode_that_answers(o->word));
        break;
    case MUSTER_STORE_SLOW:
        s->faults.slow_ms = o->latency_ms;
        break;
    case MUSTER_STORE_RESET:
        end_connections(s, o->by, IS_RESET);
        break;
    case MUSTER_STORE_EVICT:
        evict(s, o->word);
        break;
    case MUSTER_STORE_LOSE_REPLY:
        lose_reply(s, o->word);
        break;
    case MUSTER_STORE_FORGET_SCRIPTS:
        muster_served_operate(&s->store, (const char *const[]){"SCRIPT", "FLUSH", NULL});
        break;
    case MUSTER_STORE_SET:
        set(s, o);
        break;
    case MUSTER_STORE_DEMOTE:
        demote(s, o->by);
        break;
    case MUSTER_STORE_STALE_ADDRESS:
        s->faults.is_stale = true;
        break;
    case MUSTER_STORE_FAULT_COUNT:
        break;
    }
    return NULL;
}

const char *server_strike(struct server *s, const struct muster_fault_order *o)
{
    s->faults.until[o->fault] = o->lasts_ms ? uv_now(s->loop) + o->lasts_ms : 0;
    return strike(s, o);
}

static void end(struct server *s, enum muster_store_fault fault)
{
    s->faults.until[fault] = 0;
    if (fault == MUSTER_STORE_CRASH)
        come_back(s);
    else if (fault == MUSTER_STORE_ANSWER)
        muster_redis_set_mode(s->store.redis, MUSTER_REDIS_MASTER);
    else if (fault == MUSTER_STORE_SLOW)
        s->faults.slow_ms = 0;
    else if (fault == MUSTER_STORE_STALE_ADDRESS)
        s->faults.is_stale = s->faults.leads_behind = false;
}

bool server_has_faults(const struct server *s)
{
    bool has = s->faults.down;
    for (int i = 0; i < MUSTER_STORE_FAULT_COUNT; i++)
        has = has || s->faults.until[i];
    return has;
}

void server_end_faults(struct server *s)
{
    bool abandoned = s->faults.down && s->faults.downed_by && s->faults.downed_by->closing;
    if (abandoned)
        come_back(s);
    for (int i = 0; i < MUSTER_STORE_FAULT_COUNT; i++)
        if (s->faults.until[i] && uv_now(s->loop) >= s->faults.until[i])
            end(s, (enum muster_store_fault)i);
}
