/* SPDX-License-Identifier: Apache-2.0 */
/* EVAL, EVALSHA, SCRIPT: the cache of compiled scripts, by SHA-1. */
#include "core/base/little_endian.h"
#include "sim/redis/call.h"

#include <assert.h>
#include <string.h>

/* Where the search for a script begins: anywhere, but always the same. */
static uint32_t home_of(const struct muster_redis *r, const char sha[40])
{
    const uint64_t mixed = muster_word_get((const uint8_t *)sha) * UINT64_C(0x9e3779b97f4a7c15);
    return (uint32_t)(mixed >> 32) % r->limits.scripts;
}

/* The slot of a script; without it the one where it could go, null when all are taken. A slot that
 * was never used ends the search: nothing has had to step aside over it. */
static struct muster_redis_script *slot_of(struct muster_redis *r, const char sha[40])
{
    uint32_t most = r->limits.scripts;
    uint32_t i = home_of(r, sha);
    for (uint32_t steps = 0; steps < most; steps++, i = i + 1 == most ? 0 : i + 1)
        if (!r->scripts[i].code.function || memcmp(r->scripts[i].sha, sha, 40) == 0)
            return &r->scripts[i];
    return NULL;
}

static struct muster_redis_script *cached(struct muster_redis *r, const char sha[40])
{
    struct muster_redis_script *s = slot_of(r, sha);
    return s && s->code.function ? s : NULL;
}

static struct muster_redis_script *oldest(struct muster_redis *r)
{
    struct muster_redis_script *s = &r->scripts[0];
    for (uint32_t i = 1; i < r->limits.scripts; i++)
        if (r->scripts[i].number < s->number)
            s = &r->scripts[i];
    return s;
}

/* Double a cache that is full. */
static bool grow_cache(struct muster_redis *r)
{
    const struct muster_redis_script *old = r->scripts;
    const uint32_t count = r->limits.scripts;
    struct muster_redis_script *larger = muster_redis_enlarge(r, old, 0, 2 * sizeof *old * count);
    if (!larger)
        return false;
    r->scripts = larger;
    r->limits.scripts *= 2;
    for (uint32_t i = 0; i < count; i++)
        *slot_of(r, old[i].sha) = old[i];
    return true;
}

/* By a name as a client gives it, in any case. */
static struct muster_redis_script *named(struct muster_redis *r, struct muster_bytes name)
{
    char sha[40];
    if (name.size != sizeof(sha))
        return NULL;
    struct muster_redis_script *s = cached(r, (const char *)name.at);
    if (s)
        return s;
    for (size_t i = 0; i < sizeof(sha); i++)
        sha[i] = (char)(name.at[i] >= 'A' && name.at[i] <= 'F' ? name.at[i] | 32 : name.at[i]);
    return cached(r, sha);
}

bool muster_redis_has_scripts(const struct muster_redis *r)
{
    for (uint32_t i = 0; i < r->limits.scripts; i++)
        if (r->scripts[i].code.function)
            return true;
    return false;
}

void muster_scripts_forget(struct muster_redis *r)
{
    for (uint32_t i = 0; i < r->limits.scripts; i++) {
        if (r->scripts[i].code.function)
            muster_lua_drop(r->lua, r->scripts[i].code);
        r->scripts[i] = (struct muster_redis_script){.code = {0}};
    }
}

/* Compile into the cache, or find it there; null after replying the error. When it is full and
 * cannot grow, the oldest goes: its users will see NOSCRIPT, as after any SCRIPT FLUSH. */
static struct muster_redis_script *load(struct muster_call *c, struct muster_bytes source)
{
    struct muster_redis *r = c->r;
    char sha[40];
    char error[256];
    muster_sha1_hex(source, sha);
    struct muster_redis_script *s = cached(r, sha);
    if (s)
        return s;
    uint32_t flags;
    if (!muster_script_head(&source, &flags, error)) {
        muster_reply_errorf(c, "ERR %s", muster_text(error));
        return NULL;
    }
    struct muster_lua_code code = {0};
    if (r->lua)
        code = muster_lua_compile(r->lua, source, error);
    if (!code.function) {
        muster_reply_errorf(c, "ERR Error compiling script (new function): %s",
                            muster_text(r->lua ? error : "no Lua"));
        return NULL;
    }
    s = slot_of(r, sha);
    if (!s && grow_cache(r))
        s = slot_of(r, sha);
    if (!s) {
        s = oldest(r);
        muster_lua_drop(r->lua, s->code);
    }
    s->number = ++r->scripts_loaded;
    memcpy(s->sha, sha, sizeof(sha));
    s->code = code;
    s->flags = flags;
    return s;
}

static bool read_key_count(struct muster_call *c, int64_t *keys)
{
    if (!muster_argument_integer(c, 2, keys))
        return false;
    const char *error = NULL;
    if (*keys > (int64_t)c->argc - 3)
        error = "ERR Number of keys can't be greater than number of args";
    else if (*keys < 0)
        error = "ERR Number of keys can't be negative";
    return muster_no_error(c, error);
}

static void run(struct muster_call *c, const struct muster_redis_script *s, int64_t keys)
{
    bool reads = c->command->run == muster_run_eval_ro || c->command->run == muster_run_evalsha_ro;
    const char *refusal = s->flags ? muster_refusal_of_script(c, s->flags) : NULL;
    if (c->r->mode == MUSTER_REDIS_MASTERDOWN)
        refusal = MUSTER_MASTERDOWN;
    else if (!refusal && reads && s->flags == MUSTER_SCRIPT_HAS_HEAD)
        refusal = "ERR Can not execute a script with write flag using *_ro command.";
    if (refusal)
        muster_reply_error(c, refusal);
    else
        muster_lua_run(c->r->lua, s, reads || s->flags & MUSTER_SCRIPT_NO_WRITES, (uint32_t)keys,
                       c);
}

void muster_run_eval(struct muster_call *c)
{
    int64_t keys;
    if (!read_key_count(c, &keys))
        return;
    const struct muster_redis_script *s = load(c, c->argv[1]);
    if (s)
        run(c, s, keys);
}

void muster_run_evalsha(struct muster_call *c)
{
    int64_t keys = 0;
    /* What cannot be a name is answered before the number of keys is looked at. */
    if (c->argv[1].size == 40 && !read_key_count(c, &keys))
        return;
    const struct muster_redis_script *s = named(c->r, c->argv[1]);
    if (s)
        run(c, s, keys);
    else
        muster_reply_error(c, "NOSCRIPT No matching script. Please use EVAL.");
}

MUSTER_COMMAND(eval_ro, muster_run_eval(c))
MUSTER_COMMAND(evalsha_ro, muster_run_evalsha(c))

void muster_run_script_load(struct muster_call *c)
{
    const struct muster_redis_script *s = load(c, c->argv[2]);
    if (s)
        muster_reply_bulk(c, (struct muster_bytes){(const uint8_t *)s->sha, sizeof(s->sha)});
}

void muster_run_script_exists(struct muster_call *c)
{
    muster_flat_array(c->reply, c->argc - 2);
    for (uint32_t i = 2; i < c->argc; i++)
        muster_reply_integer(c, named(c->r, c->argv[i]) != NULL);
}

void muster_run_script_flush(struct muster_call *c)
{
    bool option = c->argc == 2 || (c->argc == 3 && (muster_text_is(c->argv[2], "sync") ||
                                                    muster_text_is(c->argv[2], "async")));
    if (muster_error_if(c, !option, "ERR SCRIPT FLUSH only support SYNC|ASYNC option"))
        return;
    muster_scripts_forget(c->r);
    muster_reply_ok(c);
}

void muster_run_script_kill(struct muster_call *c)
{
    if (c->r->mode == MUSTER_REDIS_UNKILLABLE) {
        muster_reply_error(
            c, "UNKILLABLE Sorry the script already executed write commands against the "
               "dataset. You can either wait the script termination or kill the server "
               "in a hard way using the SHUTDOWN NOSAVE command.");
    } else if (c->r->mode == MUSTER_REDIS_BUSY) {
        c->r->mode = MUSTER_REDIS_MASTER;
        muster_reply_ok(c);
    } else {
        muster_reply_error(c, "NOTBUSY No scripts in execution right now.");
    }
}
