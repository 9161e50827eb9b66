/* SPDX-License-Identifier: Apache-2.0 */
/* What a server in trouble refuses, in the words and in the order of Redis 7.0 (processCommand in
 * its server.c, scriptCall in its script.c). */
#include "sim/redis/call.h"

#include <assert.h>
#include <string.h>

/* What a command asks for: its own flags; those of all that is queued, when it is EXEC. */
struct demand {
    uint32_t some;  /* flags that one of them has */
    uint32_t every; /* flags that each of them has */
};

static bool is_script(const struct muster_command *command)
{
    return command->run == muster_run_eval || command->run == muster_run_evalsha ||
           command->run == muster_run_eval_ro || command->run == muster_run_evalsha_ro;
}

static struct demand demand_of(const struct muster_call *c)
{
    uint32_t flags = c->command->flags;
    if (is_script(c->command) && muster_text_is(c->argv[2], "0"))
        flags &= ~(uint32_t)MUSTER_COMMAND_KEYS;
    struct demand d = {flags, flags};
    if (c->command->run == muster_run_exec)
        muster_multi_flags(c->r, c->client, &d.some, &d.every);
    return d;
}

/* A write that the server refuses whoever asks; null: it does not. */
static const char *write_refused(enum muster_redis_mode mode)
{
    switch (mode) {
    case MUSTER_REDIS_REPLICA:
    case MUSTER_REDIS_MASTERDOWN:
        return "READONLY You can't write against a read only replica.";
    case MUSTER_REDIS_MISCONF:
        return "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to "
               "persist to disk. Commands that may modify the data set are disabled, because this "
               "instance is configured to report errors during writes if RDB snapshotting fails "
               "(stop-writes-on-bgsave-error option). Please check the Redis logs for details "
               "about the RDB error.";
    case MUSTER_REDIS_NOREPLICAS:
        return "NOREPLICAS Not enough good replicas to write.";
    default:
        return NULL;
    }
}

/* In a MULTI whatever would be queued takes memory, which there is none of. */
static bool takes_memory(const struct muster_call *c, const struct demand *d)
{
    void (*run)(struct muster_call * c) = c->command->run;
    bool ends = run == muster_run_exec || run == muster_run_discard || run == muster_run_quit ||
                run == muster_run_reset;
    return d->some & MUSTER_COMMAND_DENYOOM || (c->r->clients[c->client].multi && !ends);
}

const char *muster_refusal_of_command(const struct muster_call *c)
{
    const enum muster_redis_mode mode = c->r->mode;
    const struct demand d = demand_of(c);
    if (mode == MUSTER_REDIS_NOAUTH && !(c->command->flags & MUSTER_COMMAND_NO_AUTH))
        return "NOAUTH Authentication required.";
    if (mode == MUSTER_REDIS_MOVED && d.some & MUSTER_COMMAND_KEYS)
        return "MOVED 0 127.0.0.1:6380";
    if (mode == MUSTER_REDIS_ASK && d.some & MUSTER_COMMAND_KEYS)
        return "ASK 0 127.0.0.1:6380";
    if (mode == MUSTER_REDIS_OOM && takes_memory(c, &d))
        return MUSTER_OOM;
    bool writes = d.some & MUSTER_COMMAND_WRITE ||
                  (mode == MUSTER_REDIS_MISCONF && c->command->run == muster_run_ping);
    return writes ? write_refused(mode) : NULL;
}

const char *muster_refusal_of_state(const struct muster_call *c)
{
    const struct demand d = demand_of(c);
    switch (c->r->mode) {
    case MUSTER_REDIS_MASTERDOWN:
        return d.every & MUSTER_COMMAND_STALE ? NULL : MUSTER_MASTERDOWN;
    case MUSTER_REDIS_LOADING:
        return d.every & MUSTER_COMMAND_LOADING ? NULL
                                                : "LOADING Redis is loading the dataset in memory";
    case MUSTER_REDIS_BUSY:
    case MUSTER_REDIS_UNKILLABLE:
        return c->command->flags & MUSTER_COMMAND_BUSY
                   ? NULL
                   : "BUSY Redis is busy running a script. You can only call "
                     "SCRIPT KILL or SHUTDOWN NOSAVE.";
    default:
        return NULL;
    }
}

const char *muster_refusal_of_script(const struct muster_call *c, uint32_t flags)
{
    if (flags & MUSTER_SCRIPT_NO_WRITES)
        return NULL;
    if (c->r->mode == MUSTER_REDIS_OOM && !(flags & MUSTER_SCRIPT_ALLOW_OOM))
        return MUSTER_OOM;
    return write_refused(c->r->mode);
}

const char *muster_refusal_in_script(const struct muster_call *c, bool has_written)
{
    const enum muster_redis_mode mode = c->r->mode;
    const uint32_t flags = c->command->flags;
    if ((mode == MUSTER_REDIS_MOVED || mode == MUSTER_REDIS_ASK) && flags & MUSTER_COMMAND_KEYS)
        return "ERR Script attempted to access a non local key in a cluster node";
    if (has_written) /* it is not torn in two */
        return NULL;
    if (mode == MUSTER_REDIS_OOM && flags & MUSTER_COMMAND_DENYOOM)
        return MUSTER_OOM;
    return flags & MUSTER_COMMAND_WRITE ? write_refused(mode) : NULL;
}
