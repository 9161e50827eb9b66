/* SPDX-License-Identifier: Apache-2.0 */
/* One command under way (struct muster_call), its server, and how a command reaches the keyspace,
 * its reply and the stream.
 *
 * The table of commands, and what runs commands, are one mechanism whose files call each other:
 * command_table.c has all commands, and among those are EXEC (transactions.c) and EVAL (lua.c,
 * lua_redis.c), which run others. */
#ifndef MUSTER_SIM_REDIS_CALL_H
#define MUSTER_SIM_REDIS_CALL_H

#include "sim/redis/durability.h"
#include "sim/redis/keys/keyspace.h"
#include "sim/redis/lua/lua.h"

#include <string.h>

#define MUSTER_REDIS_ARGUMENTS 4096  /* a longer command is refused */
#define MUSTER_REDIS_QUEUE     16384 /* bytes for the commands of all open MULTIs */
#define MUSTER_REDIS_WATCHES   64
#define MUSTER_REDIS_LISTING   4096 /* bytes */
#define MUSTER_REDIS_LEVELS    3 /* of commands under way: a client's, of its EXEC, of a script */

#define MUSTER_REDIS_VERSION "7.0.15"

enum {                         /* CLIENT REPLY */
       MUSTER_SILENT_OFF = 1,  /* no replies at all */
       MUSTER_SILENT_SKIP = 2, /* the next command has none */
       MUSTER_SILENT_NOW = 3,  /* that is this one */
};

struct muster_redis_client {
    uint64_t id;       /* as CLIENT ID tells it; 0: one more than the client's number */
    uint32_t database; /* an owner of keys: muster_database() */
    uint8_t protocol;  /* 2 or 3, of RESP; 0: a simulated client, who reads core/flat.h */
    bool multi;
    bool broken;    /* EXEC will answer EXECABORT */
    bool touched;   /* a watched key has changed: EXEC will answer nil */
    bool ends;      /* its connection is to be closed once it has its replies */
    bool waits;     /* for data: its command stands in the session */
    uint8_t silent; /* CLIENT REPLY */
    uint32_t queued;
    uint32_t channels;          /* subscribed to, patterns included */
    uint32_t shards;            /* subscribed to by SSUBSCRIBE */
    uint64_t since_ms, last_ms; /* when it came, and its last command */
    const struct muster_command *command;
    uint64_t offset; /* of its last write */
    struct muster_durability_wait durability;
};

struct muster_redis_watch {
    uint32_t client;
    uint32_t database;
    bool existed;
    bool expired; /* it had expired when it was watched, and nobody has removed it yet */
    uint64_t key; /* hash */
    uint64_t expires;
};

struct muster_set_source { /* of a union, of SORT: an entry and what it weighs */
    uint32_t n, by;
    double weight;
};

/* What the first line of a script says. */
enum {
    MUSTER_SCRIPT_HAS_HEAD = 1, /* it says something: what it does not say is not so */
    MUSTER_SCRIPT_NO_WRITES = 2,
    MUSTER_SCRIPT_ALLOW_OOM = 4,
};

struct muster_redis_script {
    char sha[40];                /* hexadecimal, lower case, as EVALSHA names it */
    struct muster_lua_code code; /* without a function: the slot was never used */
    uint32_t flags;
    uint64_t number; /* counts up: the least is the oldest */
};

/* The values of the last reply to HGETALL or SMEMBERS. All members read the table of work after a
 * change. They are stale when any key was touched, or the keyspace has another version. */
struct muster_listing {
    uint32_t entry; /* of the key; 0: stale */
    uint64_t version;
    size_t size;
    uint8_t flat[MUSTER_REDIS_LISTING];
};

struct muster_redis {
    struct muster_redis_limits limits;
    const char *limit_reached; /* see muster_redis_limit_reached */
    enum muster_redis_mode mode;
    uint64_t now_ms;           /* of the command under way: time stands still inside it */
    uint32_t database;         /* of the command under way: an owner of keys */
    uint32_t applied_database; /* of the master's stream */
    struct muster_keyspace *keys;
    struct muster_keyspace *session; /* what clients have told of themselves: session.h */
    struct muster_lua *lua;
    struct muster_redis_client *clients;
    struct muster_redis_script *scripts;
    uint64_t scripts_loaded;
    bool ending;        /* a client has begun to end */
    bool shut;          /* by SHUTDOWN */
    bool has_no_stream; /* see muster_redis_omit_stream */
    uint64_t saved_ms;  /* when SAVE was said last */
    uint64_t since_ms;  /* of its first command, or of its restart */
    uint64_t run_id;
    uint64_t connected;            /* clients so far */
    uint64_t commands;             /* the same */
    uint64_t next_timeout;         /* of those who wait; may be too early */
    uint32_t swept;                /* the last entry that muster_redis_sweep_some has looked at */
    uint64_t random;               /* the state of its generator */
    struct muster_set_source *sources;              /* room for as many as there are arguments */
    struct muster_bytes *argv[MUSTER_REDIS_LEVELS]; /* room for the arguments of each level */
    uint8_t *queue;                                 /* records of client, size, argument vector */
    uint64_t queue_used;
    uint32_t watch_count;
    struct muster_redis_watch *watches;
    uint32_t own_guess; /* the entry that muster_lookup_own found last */
    uint64_t offset;    /* entries of the replication stream so far */
    struct muster_durability_source durability;
    bool awaits_durability; /* see muster_redis_awaits_durability */
    struct muster_listing listing;
};

/* One command under way. */
struct muster_call {
    struct muster_redis *r;
    const struct muster_command *command;
    const struct muster_bytes *argv;
    uint32_t argc;
    uint32_t client;
    uint8_t protocol; /* the client's; 0 for a script's commands */
    bool scripted;    /* from redis.call */
    bool may_wait;    /* not in a script or a transaction, nor for a simulated client */
    bool is_queued;   /* from EXEC */
    bool applied;     /* from a master's stream: expiry is the master's business */
    const struct muster_bytes
        *only; /* the key that has data, for a client that has waited for it */
    struct muster_flat_writer *reply;
    struct muster_flat_writer *stream; /* null when applied, or nobody reads it */
    struct muster_flat_writer *pushes; /* null when applied */
};

/* server.c: copy `used` bytes of a table to `size` new ones. Null if the server cannot grow. */
void *muster_redis_enlarge(struct muster_redis *r, const void *table, size_t used, size_t size);
/* transactions.c: make room for the command behind the queued ones, if the server can grow. */
void muster_queue_reserve(const struct muster_call *c);

/* Flags of a command, in the order in which Redis tells them; the last four are ours: it runs in a
 * connection that has subscribed, it is executed and not queued in a MULTI, it names keys, it has
 * subcommands. */
#define MUSTER_COMMAND_FLAGS(X)                                                                    \
    X(WRITE)                                                                                       \
    X(READONLY)                                                                                    \
    X(DENYOOM)                                                                                     \
    X(ADMIN)                                                                                       \
    X(PUBSUB)                                                                                      \
    X(NOSCRIPT)                                                                                    \
    X(BLOCKING)                                                                                    \
    X(LOADING)                                                                                     \
    X(STALE)                                                                                       \
    X(SKIP_MONITOR)                                                                                \
    X(SKIP_SLOWLOG)                                                                                \
    X(FAST)                                                                                        \
    X(NO_AUTH)                                                                                     \
    X(NO_KEYS)                                                                                     \
    X(NO_ASYNC)                                                                                    \
    X(NO_MULTI)                                                                                    \
    X(MOVABLE)                                                                                     \
    X(BUSY)                                                                                        \
    X(SUBSCRIBED)                                                                                  \
    X(UNQUEUED)                                                                                    \
    X(KEYS)                                                                                        \
    X(SUBCOMMANDS)

/* Categories of the ACL that do not follow from the flags. */
#define MUSTER_COMMAND_GROUPS(X)                                                                   \
    X(KEYSPACE)                                                                                    \
    X(SET)                                                                                         \
    X(SORTEDSET)                                                                                   \
    X(LIST)                                                                                        \
    X(HASH)                                                                                        \
    X(STRING)                                                                                      \
    X(BITMAP)                                                                                      \
    X(STREAM)                                                                                      \
    X(DANGEROUS)                                                                                   \
    X(CONNECTION)                                                                                  \
    X(TRANSACTION)                                                                                 \
    X(SCRIPTING)

enum { /* numbers of the bits */
#define X(flag) MUSTER_COMMAND_BIT_##flag,
       MUSTER_COMMAND_FLAGS(X)
#undef X
};
enum {
#define X(group) MUSTER_GROUP_BIT_##group,
    MUSTER_COMMAND_GROUPS(X)
#undef X
};
enum {
#define X(flag) MUSTER_COMMAND_##flag = 1 << MUSTER_COMMAND_BIT_##flag,
    MUSTER_COMMAND_FLAGS(X)
#undef X
#define X(group) MUSTER_GROUP_##group = 1 << MUSTER_GROUP_BIT_##group,
        MUSTER_COMMAND_GROUPS(X)
#undef X
};

struct muster_command {
    const char *name; /* lower case; of a subcommand: container|name */
    uint16_t name_size;
    int16_t arity; /* with the name; negative: at least so many */
    uint32_t flags;
    uint32_t groups;          /* categories of the ACL that do not follow from the flags */
    int8_t first, last, step; /* where its keys are; last counts from the end when negative */
    void (*run)(struct muster_call *c);
};

/* The command or subcommand that the first two arguments name, in any case; the container when the
 * subcommand is unknown or missing; null when there is none. */
const struct muster_command *muster_command_find(const struct muster_bytes *argv, uint32_t argc);
static inline bool muster_command_arity(const struct muster_command *command, uint32_t argc)
{
    assert(command->arity != 0);
    if (command->arity > 0)
        return argc == (uint32_t)command->arity;
    return argc >= (uint32_t)-command->arity;
}
/* Whether it is a container although there is a second argument: no subcommand has that name. */
static inline bool muster_command_is_vague(const struct muster_command *command, uint32_t argc)
{
    return command->flags & MUSTER_COMMAND_SUBCOMMANDS && argc > 1;
}
extern const struct muster_command muster_commands[];
extern const uint32_t muster_command_count;

/* refusals.c: why the server's mode refuses a command (the text after the '-'), null when it does
 * not. By what the command does; then, behind the gate for subscribers, by what the server does. */
const char *muster_refusal_of_command(const struct muster_call *c);
const char *muster_refusal_of_state(const struct muster_call *c);
/* The same for a script whose first line says something; for a command of a script, which may have
 * called one that writes before. */
const char *muster_refusal_of_script(const struct muster_call *c, uint32_t flags);
const char *muster_refusal_in_script(const struct muster_call *c, bool has_written);
/* Run a command that has passed the gates; leaves one value in c->reply. */
static inline void muster_call_run(struct muster_call *c)
{
    assert(muster_command_arity(c->command, c->argc));
    c->command->run(c);
}
/* Split a flat argument vector into at most `most` arguments. Returns their number, 0 when it is
 * not one. */
uint32_t muster_argv_split(struct muster_bytes flat, struct muster_bytes *argv, uint32_t most);

/* --- replies --- */

/* All return false, for functions that tell whether a command may go on. */
static inline bool muster_reply_error(struct muster_call *c, const char *text)
{
    muster_flat_text(c->reply, MUSTER_FLAT_ERROR, text);
    return false;
}
/* One %s is filled with at most 128 bytes of `part`. Line breaks become blanks, at the end
 * they go. */
bool muster_reply_errorf(struct muster_call *c, const char *format, struct muster_bytes part);
/* The parts of it: copy for a line of text at most `most` bytes, up to a zero as C would print
 * it; fill the %s of a format. */
#define MUSTER_REPLY_PART 128
#define MUSTER_REPLY_LINE 1024
void muster_reply_quote(char *to, size_t most, struct muster_bytes part);
void muster_reply_fill(char text[MUSTER_REPLY_LINE], const char *format, struct muster_bytes part);
/* The same with two %s; '...' after both is up to the format. */
bool muster_reply_errorf2(struct muster_call *c, const char *format, struct muster_bytes first,
                          struct muster_bytes second);
/* Reply an error if something is wrong. Returns whether it is. */
static inline bool muster_error_if(struct muster_call *c, bool is_wrong, const char *text)
{
    return is_wrong && !muster_reply_error(c, text);
}
/* Reply an error unless there is none, which is null. Returns whether there is none. */
static inline bool muster_no_error(struct muster_call *c, const char *text)
{
    return !text || muster_reply_error(c, text);
}
/* true or false; to clients that know no such values 1 or 0. */
void muster_reply_boolean(struct muster_call *c, bool v);
/* Values that are written already, or the next bytes of a text. */
void muster_reply_flat(struct muster_call *c, struct muster_bytes flat);
void muster_reply_ok(struct muster_call *c);
static inline void muster_reply_bulk(struct muster_call *c, struct muster_bytes data)
{
    muster_flat_bytes(c->reply, MUSTER_FLAT_BULK, data.at, data.size);
}
/* The head of a map of pairs, a set, a push; an array for those who know no better. */
void muster_reply_many(struct muster_call *c, enum muster_reply_type type, uint32_t count);
/* A head of which the length is told at the end: of an array the number of values. */
size_t muster_reply_begin(struct muster_call *c, uint32_t type);
void muster_reply_end(struct muster_call *c, size_t mark, uint32_t length);
/* A text that is printed piece by piece. */
size_t muster_reply_begin_text(struct muster_call *c);
void muster_reply_print(struct muster_call *c, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void muster_reply_end_text(struct muster_call *c, size_t mark);
/* Nil in place of an array. */
void muster_reply_no_array(struct muster_call *c);
/* A value of the keyspace, or nil when n is 0. */
static inline void muster_reply_value(struct muster_call *c, uint32_t n)
{
    if (n)
        muster_reply_bulk(c, muster_keyspace_value(c->r->keys, n));
    else
        muster_flat_nil(c->reply);
}
static inline void muster_reply_integer(struct muster_call *c, int64_t v)
{
    muster_flat_integer(c->reply, v);
}

#define MUSTER_STRING_MOST (UINT32_C(512) << 20)
#define MUSTER_STRING_LONG "ERR string exceeds maximum allowed size (proto-max-bulk-len)"
#define MUSTER_SYNTAX      "ERR syntax error"
#define MUSTER_NOT_INTEGER "ERR value is not an integer or out of range"
#define MUSTER_WRONGTYPE   "WRONGTYPE Operation against a key holding the wrong kind of value"
#define MUSTER_OOM         "OOM command not allowed when used memory > 'maxmemory'."
#define MUSTER_MASTERDOWN                                                                          \
    "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."

/* --- the stream --- */

void muster_stream_verbatim(struct muster_call *c);
void muster_stream(struct muster_call *c, uint32_t argc, const struct muster_bytes *argv);
/* The same without a command. */
void muster_stream_put(struct muster_redis *r, struct muster_flat_writer *stream, uint32_t argc,
                       const struct muster_bytes *argv);
/* A key is gone; or has expired, which the stream tells apart by the command. */
void muster_stream_del(struct muster_redis *r, struct muster_flat_writer *stream,
                       struct muster_bytes key);
void muster_stream_expired(struct muster_redis *r, struct muster_flat_writer *stream,
                           struct muster_bytes key);

/* --- the keyspace as a command sees it --- */

static inline bool muster_entry_expired(const struct muster_keyspace_entry *e, uint64_t now_ms)
{
    return e->expires && now_ms > e->expires;
}
/* The result of muster_lookup for a key whose entry n has expired. */
uint32_t muster_lookup_expired(struct muster_call *c, struct muster_bytes key, uint32_t n);
/* Entry n of a key if it is live, else 0. */
static inline uint32_t muster_unless_expired(struct muster_call *c, struct muster_bytes key,
                                             uint32_t n)
{
    bool expired = n && muster_entry_expired(muster_entry(c->r->keys, n), c->r->now_ms);
    return expired ? muster_lookup_expired(c, key, n) : n;
}
/* The entry of a live key, 0 if none. On a master an expired one is removed on the way. */
static inline uint32_t muster_lookup(struct muster_call *c, struct muster_bytes key)
{
    return muster_unless_expired(c, key, muster_keyspace_find(c->r->keys, c->r->database, key));
}
/* The same for a key whose value must be of the type that the command is for; replies WRONGTYPE and
 * returns false when it is not. */
bool muster_lookup_own(struct muster_call *c, struct muster_bytes key, uint32_t *n);
/* An empty value of that type, for a key that there is not yet; 0 when there is no room. */
uint32_t muster_make(struct muster_call *c, struct muster_bytes key);
/* What entry n holds, which may be 0: how much, and one of it by name (0: there is none). */
static inline uint32_t muster_count(const struct muster_call *c, uint32_t n)
{
    return n ? muster_keyspace_entry(c->r->keys, n)->count : 0;
}
static inline uint32_t muster_member(const struct muster_call *c, uint32_t n,
                                     struct muster_bytes name)
{
    return n ? muster_keyspace_find(c->r->keys, n, name) : 0;
}
/* string, hash, … as TYPE tells it; none when n is 0. */
const char *muster_type_name(const struct muster_redis *r, uint32_t n);
/* A result without a name yet, in the scratch database; 0 when there is no room. Storing it under a
 * key replies its size; the key is removed when the result is empty. */
uint32_t muster_result_open(struct muster_call *c, enum muster_entry_type type);
void muster_result_store(struct muster_call *c, uint32_t n, struct muster_bytes key);
/* A key that holds nothing any more is removed: Redis has no empty lists, hashes or sets. */
void muster_drop_empty(struct muster_call *c, uint32_t n);
/* Whoever watches the key, in the database of the command under way, will see EXEC fail. */
void muster_touch(struct muster_redis *r, struct muster_bytes key);
/* The value of the first argument has changed, and replicas are told so by the command itself. */
static inline void muster_changed(struct muster_call *c)
{
    muster_touch(c->r, c->argv[1]);
    muster_stream_verbatim(c);
}
/* The same for all keys: of all databases, or of the one of the command under way. */
void muster_touch_all(struct muster_redis *r, bool one_database);

/* The value of a parameter of CONFIG, empty for one that there is not. */
struct muster_bytes muster_config(const struct muster_redis *r, const char *name);

/* --- text and numbers --- */

static inline struct muster_bytes muster_text(const char *text)
{
    return (struct muster_bytes){(const uint8_t *)text, strlen(text)};
}
static inline bool muster_bytes_same(struct muster_bytes a, struct muster_bytes b)
{
    return a.size == b.size && (a.size == 0 || memcmp(a.at, b.at, a.size) == 0);
}
/* < 0, 0, > 0, as memcmp; of two that begin alike the shorter one is less. */
int muster_bytes_compare(struct muster_bytes a, struct muster_bytes b);
static inline uint8_t muster_lower_case(uint8_t c)
{
    return c >= 'A' && c <= 'Z' ? (uint8_t)(c + 'a' - 'A') : c;
}
/* Whether the bytes are the lower-case word, in any case. */
bool muster_text_is(struct muster_bytes b, const char *word);
bool muster_text_integer(struct muster_bytes b, int64_t *v); /* as strict as Redis */
/* As Redis reads numbers with a point; not a number is none. */
bool muster_text_decimal(struct muster_bytes b, double *v);
/* The number that a text begins with, which ends in a zero; *end: what follows, or `text`. */
double muster_text_begins_with(const char *text, char **end);
/* As a bound of a range, for which Redis takes more: nothing for 0, blanks before a number. */
bool muster_text_bound(struct muster_bytes b, double *v);
bool muster_text_long_decimal(struct muster_bytes b, long double *v);
#define MUSTER_DECIMAL_ROOM 5120
struct muster_bytes muster_decimal_text(double v, char room[MUSTER_DECIMAL_ROOM]);
struct muster_bytes muster_long_decimal_text(long double v, char room[MUSTER_DECIMAL_ROOM]);
void muster_reply_decimal(struct muster_call *c, double v);
struct muster_bytes muster_integer_text(int64_t v, char room[24]);
bool muster_glob(struct muster_bytes pattern, struct muster_bytes text);
/* In hexadecimal, without a zero at the end. */
void muster_sha1_hex(struct muster_bytes data, char hex[40]);

/* Reply an error and return false when argument i is no integer; no number with a point; no integer
 * from `least` on, of which `error` says so (null: Redis's usual words). */
bool muster_argument_integer(struct muster_call *c, uint32_t i, int64_t *v);
bool muster_argument_decimal(struct muster_call *c, uint32_t i, double *v);
bool muster_argument_count(struct muster_call *c, uint32_t i, int64_t least, const char *error,
                           int64_t *v);
/* COUNT n as the last two arguments, from i on. */
bool muster_argument_option_count(struct muster_call *c, uint32_t i, int64_t *count);

/* The number of a database as the owner of its keys. */
bool muster_argument_database(struct muster_call *c, uint32_t i, uint32_t *database);

/* The elements first..last of a list or string, both counted from the end when negative: where they
 * begin and how many there are. False, and none, when there are none. */
bool muster_range(int64_t first, int64_t last, uint32_t length, uint32_t *from, uint32_t *count);

/* --- waiting for data --- */

/* The seconds of argument i as a wall time, 0: for ever; false after replying what is wrong. */
bool muster_argument_timeout(struct muster_call *c, uint32_t i, uint64_t *until);
/* Let the client wait when it may, and else reply that there is nothing. The command is run again
 * for each key that gets data, with c->only, and replies when it can. */
void muster_wait(struct muster_call *c, uint64_t until);
/* Whether a key counts: for a client that has waited only the one that has data now. */
static inline bool muster_counts(const struct muster_call *c, struct muster_bytes key)
{
    return !c->only || muster_bytes_same(*c->only, key);
}
/* A key, in the database of the command under way, has got data. */
void muster_ready(struct muster_redis *r, struct muster_bytes key);
/* All keys are about to go, of all databases or of the one of the command under way. */
void muster_ready_all(struct muster_redis *r, bool one_database);
/* End a client's wait as if its time were over, or with an error; the reply is a value. */
void muster_client_release(struct muster_redis *r, uint32_t client, const char *error,
                           struct muster_flat_writer *reply);

/* --- across files --- */

void muster_watch_forget(struct muster_redis *r, uint32_t client);
/* True when what a client watches has changed, by a command or by its expiry. */
bool muster_watch_failed(const struct muster_redis *r, uint32_t client);
void muster_multi_forget(struct muster_redis *r, uint32_t client);
/* Add to *some the flags of all that a client has queued; leave in *every those that each has. */
void muster_multi_flags(struct muster_redis *r, uint32_t client, uint32_t *some, uint32_t *every);
void muster_multi_queue(struct muster_call *c);
/* Read a script's first line and take it off; false when it is wrong. */
bool muster_script_head(struct muster_bytes *source, uint32_t *flags, char error[256]);
void muster_scripts_forget(struct muster_redis *r);
/* Push a message to all subscribers of a channel (pushes may be null). Returns how many there
 * are. */
uint32_t muster_publish(struct muster_redis *r, struct muster_flat_writer *pushes,
                        struct muster_bytes channel, struct muster_bytes message);

/* A command that is one case of a function for several. */
#define MUSTER_COMMAND(name, call)                                                                 \
    void muster_run_##name(struct muster_call *c)                                                  \
    {                                                                                              \
        call;                                                                                      \
    }

/* A command whose first argument names a value of its type: n, or 0 when there is no such key. */
#define MUSTER_VALUE_COMMAND(name)                                                                 \
    static void run_##name(struct muster_call *c, uint32_t n);                                     \
    void muster_run_##name(struct muster_call *c)                                                  \
    {                                                                                              \
        uint32_t n;                                                                                \
        if (muster_lookup_own(c, c->argv[1], &n))                                                  \
            run_##name(c, n);                                                                      \
    }                                                                                              \
    static void run_##name(struct muster_call *c, uint32_t n)

#define X(name, arity, flags, groups, first, last, step, function)                                 \
    void muster_run_##function(struct muster_call *c);
#include "sim/redis/command_rows.h"
#undef X

#endif
