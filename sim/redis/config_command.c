/* SPDX-License-Identifier: Apache-2.0 */
/* CONFIG: the parameters of a Redis without persistence. What is set is told again, and changes
 * nothing else. */
#include "sim/redis/clients/session.h"

struct parameter {
    const char *name, *value;
};

static const struct parameter parameters[] = {
#define X(name, value) {name, value},
#include "sim/redis/config_rows.h"
#undef X
};
#define PARAMETERS (sizeof(parameters) / sizeof(parameters[0]))

struct muster_bytes muster_config(const struct muster_redis *r, const char *name)
{
    uint32_t n = muster_keyspace_find(r->session, MUSTER_SESSION_CONFIG, muster_text(name));
    size_t i = 0;
    if (n)
        return muster_keyspace_value(r->session, n);
    while (i < PARAMETERS && strcmp(parameters[i].name, name) != 0)
        i++;
    return muster_text(i < PARAMETERS ? parameters[i].value : "");
}

static bool is_wanted(const struct muster_call *c, const char *name)
{
    for (uint32_t i = 2; i < c->argc; i++)
        if (muster_text_is(c->argv[i], name) || muster_glob(c->argv[i], muster_text(name)))
            return true;
    return false;
}

void muster_run_config_get(struct muster_call *c)
{
    uint32_t count = 0;
    for (size_t i = 0; i < PARAMETERS; i++)
        count += is_wanted(c, parameters[i].name);
    muster_reply_many(c, MUSTER_REPLY_MAP, 2 * count);
    for (size_t i = 0; i < PARAMETERS; i++) {
        if (!is_wanted(c, parameters[i].name))
            continue;
        muster_reply_bulk(c, muster_text(parameters[i].name));
        muster_reply_bulk(c, muster_config(c->r, parameters[i].name));
    }
}

static const struct parameter *find(struct muster_bytes name)
{
    for (size_t i = 0; i < PARAMETERS; i++)
        if (muster_text_is(name, parameters[i].name))
            return &parameters[i];
    return NULL;
}

/* 100mb as Redis tells it: in bytes. */
static struct muster_bytes in_bytes(const struct parameter *p, struct muster_bytes value,
                                    char room[24])
{
    static const struct {
        const char *name;
        int64_t factor;
    } units[] = {{"kb", 1024}, {"mb", 1 << 20}, {"gb", 1 << 30},
                 {"k", 1000},  {"m", 1000000},  {"g", 1000000000}};
    int64_t v;
    if (!muster_text_integer(muster_text(p->value), &v))
        return value;
    for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
        size_t size = strlen(units[i].name);
        struct muster_bytes number = {value.at, value.size - size};
        if (value.size > size &&
            muster_text_is((struct muster_bytes){value.at + number.size, size}, units[i].name) &&
            muster_text_integer(number, &v) && v < INT64_MAX / units[i].factor)
            return muster_integer_text(v * units[i].factor, room);
    }
    return value;
}

void muster_run_config_set(struct muster_call *c)
{
    if (muster_error_if(c, c->argc % 2, "ERR wrong number of arguments for 'config|set' command"))
        return;
    for (uint32_t i = 2; i < c->argc; i += 2) {
        if (find(c->argv[i]))
            continue;
        muster_reply_errorf(c, "ERR Unknown option or number of arguments for CONFIG SET - '%s'",
                            c->argv[i]);
        return;
    }
    for (uint32_t i = 2; i < c->argc; i += 2) {
        char room[24];
        const struct parameter *p = find(c->argv[i]);
        struct muster_bytes value = in_bytes(p, c->argv[i + 1], room);
        if (!muster_keyspace_put(c->r->session, MUSTER_SESSION_CONFIG, muster_text(p->name),
                                 MUSTER_ENTRY_STRING, value)) {
            muster_reply_error(c, MUSTER_OOM);
            return;
        }
    }
    muster_reply_ok(c);
}

MUSTER_COMMAND(config_resetstat, muster_reply_ok(c))
MUSTER_COMMAND(config_rewrite,
               muster_reply_error(c, "ERR The server is running without a config file"))
