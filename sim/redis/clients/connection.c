/* SPDX-License-Identifier: Apache-2.0 */
/* Commands about the connection. */
#include "sim/redis/clients/session.h"

#define WRONGPASS "WRONGPASS invalid username-password pair or user is disabled."

void muster_run_ping(struct muster_call *c)
{
    if (muster_error_if(c, c->argc > 2, "ERR wrong number of arguments for 'ping' command"))
        return;
    struct muster_bytes text = c->argc == 2 ? c->argv[1] : muster_text("");
    const struct muster_redis_client *state = &c->r->clients[c->client];
    if (c->protocol != 3 && (state->channels || state->shards)) {
        muster_flat_array(c->reply, 2);
        muster_reply_bulk(c, muster_text("pong"));
        muster_reply_bulk(c, text);
    } else if (c->argc == 2) {
        muster_reply_bulk(c, text);
    } else {
        muster_flat_text(c->reply, MUSTER_FLAT_STATUS, "PONG");
    }
}

MUSTER_COMMAND(echo, muster_reply_bulk(c, c->argv[1]))

/* The number of a database, as its keys' owner; false after replying why not. */
bool muster_argument_database(struct muster_call *c, uint32_t i, uint32_t *database)
{
    int64_t v;
    if (!muster_argument_integer(c, i, &v))
        return false;
    if (v < INT32_MIN || v > INT32_MAX)
        return muster_reply_error(c,
                                  "ERR value is out of range, value must between -2147483648 and "
                                  "2147483647");
    if (v < 0 || v >= MUSTER_REDIS_DATABASES)
        return muster_reply_error(c, "ERR DB index is out of range");
    *database = muster_database((uint32_t)v);
    return true;
}

void muster_run_select(struct muster_call *c)
{
    if (!muster_argument_database(c, 1, &c->r->database))
        return;
    if (!c->scripted && !c->applied)
        c->r->clients[c->client].database = c->r->database;
    muster_reply_ok(c);
}

static bool is_default_user(struct muster_bytes name)
{
    return muster_bytes_same(name, muster_text("default"));
}

/* No password is ever right: how a client gets past NOAUTH is for the scenario to say. */
void muster_run_auth(struct muster_call *c)
{
    bool open = c->r->mode != MUSTER_REDIS_NOAUTH;
    if (c->argc > 3)
        muster_reply_error(c, MUSTER_SYNTAX);
    else if (open && c->argc == 2)
        muster_reply_error(c, "ERR AUTH <password> called without any password configured for the "
                              "default user. Are you sure your configuration is correct?");
    else if (open && c->argc == 3 && is_default_user(c->argv[1]))
        muster_reply_ok(c);
    else
        muster_reply_error(c, WRONGPASS);
}

/* --- HELLO --- */

/* AUTH user password, SETNAME name; false after replying what is wrong. */
static bool read_hello_options(struct muster_call *c, uint32_t i, bool authenticated)
{
    while (i < c->argc) {
        uint32_t more = c->argc - 1 - i;
        if (muster_text_is(c->argv[i], "auth") && more >= 2) {
            if (!authenticated || !is_default_user(c->argv[i + 1]))
                return muster_reply_error(c, WRONGPASS);
            i += 3;
        } else if (muster_text_is(c->argv[i], "setname") && more) {
            if (!muster_client_set_name(c, c->argv[i + 1]))
                return false;
            i += 2;
        } else {
            return muster_reply_errorf(c, "ERR Syntax error in HELLO option '%s'", c->argv[i]);
        }
    }
    return true;
}

static void put_pair(struct muster_call *c, const char *name, const char *value)
{
    muster_reply_bulk(c, muster_text(name));
    muster_reply_bulk(c, muster_text(value));
}

static void say_hello(struct muster_call *c)
{
    bool replica = muster_redis_is_replica(c->r);
    muster_reply_many(c, MUSTER_REPLY_MAP, 14);
    put_pair(c, "server", "redis");
    put_pair(c, "version", MUSTER_REDIS_VERSION);
    muster_reply_bulk(c, muster_text("proto"));
    muster_reply_integer(c, c->protocol == 3 ? 3 : 2);
    muster_reply_bulk(c, muster_text("id"));
    muster_reply_integer(c, muster_client_id(c->r, c->client));
    put_pair(c, "mode", "standalone");
    put_pair(c, "role", replica ? "replica" : "master");
    muster_reply_bulk(c, muster_text("modules"));
    muster_flat_array(c->reply, 0);
}

void muster_run_hello(struct muster_call *c)
{
    int64_t version = 0;
    bool authenticated = c->r->mode != MUSTER_REDIS_NOAUTH;
    if (muster_error_if(c, c->argc > 1 && !muster_text_integer(c->argv[1], &version),
                        "ERR Protocol version is not an integer or out of range"))
        return;
    if (muster_error_if(c, c->argc > 1 && version != 2 && version != 3,
                        "NOPROTO unsupported protocol version"))
        return;
    if (!read_hello_options(c, 2, authenticated))
        return;
    if (muster_error_if(c, !authenticated,
                        "NOAUTH HELLO must be called with the client already authenticated, "
                        "otherwise the HELLO AUTH <user> <pass> option can be used to "
                        "authenticate the client and select the RESP protocol version at "
                        "the same time"))
        return;
    struct muster_redis_client *state = &c->r->clients[c->client];
    if (version && state->protocol)
        c->protocol = state->protocol = (uint8_t)version;
    say_hello(c);
}

/* --- the end --- */

void muster_run_quit(struct muster_call *c)
{
    c->r->clients[c->client].ends = true;
    c->r->ending = true;
    muster_reply_ok(c);
}

void muster_run_reset(struct muster_call *c)
{
    struct muster_redis_client *state = &c->r->clients[c->client];
    muster_multi_forget(c->r, c->client);
    muster_watch_forget(c->r, c->client);
    muster_session_reset(c->r, c->client);
    *state = (struct muster_redis_client){.id = state->id,
                                          .protocol = state->protocol ? 2 : 0,
                                          .since_ms = state->since_ms};
    c->protocol = state->protocol;
    muster_flat_text(c->reply, MUSTER_FLAT_STATUS, "RESET");
}
