/* SPDX-License-Identifier: Apache-2.0 */
/* The fake Redis: command semantics on the level of replies, in bounded memory, time handed in.
 *
 * One struct muster_redis is one server: a keyspace, its script cache, its subscribers. The
 * keyspace links its entries by numbers and offsets, so that a dump, a full resync and the
 * image an AOF would give back are plain copies. Time stands still inside a command, scripts
 * included, as in Redis. Semantics and error texts follow Redis 7.0. What is not implemented
 * answers "ERR unknown command ..." as Redis does for a command it does not know.
 */
#ifndef MUSTER_SIM_REDIS_REDIS_H
#define MUSTER_SIM_REDIS_REDIS_H

#include "core/flat.h"
#include "sim/arena.h"

struct muster_redis;
struct muster_keyspace;
struct muster_lua; /* a Lua 5.1 state in the arena, shared by all servers of a world */

#define MUSTER_REDIS_DATABASES 16

struct muster_redis_limits {
    uint32_t keys;    /* keys and all that they hold, at most 2^28 */
    uint64_t data;    /* bytes of keys and values, at most 50 GiB */
    uint32_t clients; /* client numbers are 0..clients-1 */
    uint32_t scripts; /* cached scripts */
    /* What follows may be 0: then it is what a simulated store has, which must stay small. */
    uint32_t arguments;     /* of one command: 4096 */
    uint32_t watches;       /* keys watched by all clients: 64 */
    uint32_t subscriptions; /* of all clients: two for each client, and 8 */
    uint64_t queued;        /* bytes of commands in open MULTIs, and of those that wait: 16384 */
    /* Keys, data, scripts, watches, subscriptions and the queue start at these sizes and grow in
     * the arena. So does the Lua heap, and scripts may run 20 million instructions. */
    bool grows;
};

/* Values besides those of core/flat.h, for clients that have said HELLO or are served: of MAP, SET
 * and PUSH the length is the number of values that follow. */
enum muster_reply_type {
    MUSTER_REPLY_MAP = '%',
    MUSTER_REPLY_SET = '~',
    MUSTER_REPLY_PUSH = '>',
    MUSTER_REPLY_DOUBLE = ',', /* as text */
    MUSTER_REPLY_VERBATIM = '=',
    MUSTER_REPLY_BOOLEAN = '#', /* t or f */
    MUSTER_REPLY_BIG_NUMBER = '(',
    MUSTER_REPLY_NO_ARRAY = 'n', /* RESP2's other nil, in place of an array */
};

/* What a command asks the world to do besides its reply: entries for the replication stream (each a
 * flat argument vector, deterministic: SET with PXAT, DEL for what expired, scripts by their
 * effects) and messages to subscribers. The caller owns the room. */
struct muster_redis_out {
    struct muster_flat_writer reply;
    struct muster_flat_writer stream; /* flat argument vectors back to back */
    struct muster_flat_writer
        pushes; /* per message: INTEGER client, then array ("message", channel, payload) */
};

/* Lua: made once per world (84 us), its memory is `size` bytes of the arena (256 KiB is plenty).
 * Sandboxed like Redis's: no io, os (but os.clock), require, loadfile, global writes; math
 * with Redis's random; `redis`, cjson, cmsgpack, bit and struct. A script that runs for
 * more than 1,000,000 VM instructions ends with the error of a timeout. */
struct muster_lua *muster_lua_create(struct muster_arena *a, size_t size);
/* Let scripts do more: see replies of so many bytes, run for so many instructions.
 * False when the arena is full. */
bool muster_lua_widen(struct muster_lua *lua, struct muster_arena *a, size_t reply, uint64_t steps);

struct muster_redis *muster_redis_create(struct muster_arena *a,
                                         const struct muster_redis_limits *limits,
                                         struct muster_lua *lua);

/* A limit that a simulated server (`grows`) has reached, as words that follow "Redis";
 * null: none. From then on its replies and its data may differ from a real server's. */
const char *muster_redis_limit_reached(const struct muster_redis *r);

/* Commands write nothing to muster_redis_out.stream from now on: for a server without readers of
 * its stream. */
void muster_redis_omit_stream(struct muster_redis *r);

/* Roles and states that the world scripts. */
enum muster_redis_mode {
    MUSTER_REDIS_MASTER,
    MUSTER_REDIS_REPLICA,    /* writes answer READONLY, reads are served */
    MUSTER_REDIS_LOADING,    /* everything but PING's own LOADING answers LOADING */
    MUSTER_REDIS_MASTERDOWN, /* replica-serve-stale-data no: MASTERDOWN */
    MUSTER_REDIS_MISCONF,    /* writes answer MISCONF */
    MUSTER_REDIS_OOM,        /* writes that need memory answer OOM */
    MUSTER_REDIS_BUSY,       /* everything but SCRIPT KILL, SHUTDOWN NOSAVE answers BUSY */
    MUSTER_REDIS_NOREPLICAS, /* writes answer NOREPLICAS */
    MUSTER_REDIS_NOAUTH,     /* everything but AUTH and HELLO answers NOAUTH */
    MUSTER_REDIS_UNKILLABLE, /* as BUSY, but SCRIPT KILL is refused; in BUSY it ends the mode */
    MUSTER_REDIS_NOPERM,     /* everything but AUTH answers NOPERM */
    MUSTER_REDIS_MOVED,      /* whatever names a key answers MOVED, as where the slot has gone */
    MUSTER_REDIS_ASK,        /* the same with ASK */
};
void muster_redis_set_mode(struct muster_redis *r, enum muster_redis_mode mode);
enum muster_redis_mode muster_redis_get_mode(const struct muster_redis *r);
/* The mode in which a server answers errors that begin with a word, such as LOADING; MASTER for a
 * word of none. UNKILLABLE is BUSY that SCRIPT KILL does not end. */
enum muster_redis_mode muster_redis_mode_that_answers(const char *word);
/* Whether it follows another server, be the link to that one up or down. */
bool muster_redis_is_replica(const struct muster_redis *r);

/* Execute one command (flat argument vector) of a client at wall time now_ms. Unless it blocks, it
 * leaves one value in out->reply (an error when the reply does not fit). Expired keys are removed
 * lazily, and by a bounded active sweep of muster_redis_sweep. */
void muster_redis_execute(struct muster_redis *r, uint64_t now_ms, uint32_t client,
                          struct muster_bytes flat, struct muster_redis_out *out);

/* The same for arguments that are apart already. */
void muster_redis_execute_argv(struct muster_redis *r, uint64_t now_ms, uint32_t client,
                               const struct muster_bytes *argv, uint32_t argc,
                               struct muster_redis_out *out);

/* Apply one entry of a master's stream to a replica (or to the image of an AOF); no reply. */
void muster_redis_apply(struct muster_redis *r, uint64_t now_ms, struct muster_bytes flat);

/* Remove up to `most` keys that have expired; stream gets their DELs. Returns how many. */
uint32_t muster_redis_sweep(struct muster_redis *r, uint64_t now_ms, uint32_t most,
                            struct muster_flat_writer *stream);
/* The same for a large store: look at some entries, and the next time at those that follow. */
void muster_redis_sweep_some(struct muster_redis *r, uint64_t now_ms, uint32_t entries,
                             struct muster_flat_writer *stream);

/* A client that speaks RESP2 has come, and is told apart from who had the number before. addresses:
 * its own and the one it is connected to, with a blank between them. */
void muster_redis_connect(struct muster_redis *r, uint32_t client, uint64_t now_ms,
                          const char *addresses);
/* Whether its connection is to be closed: it has said QUIT, or somebody CLIENT KILL. The other
 * function tells whether that has happened to anybody since it was called last. */
bool muster_redis_ends(const struct muster_redis *r, uint32_t client);
bool muster_redis_ending(struct muster_redis *r);
/* Whether somebody has said SHUTDOWN. */
bool muster_redis_is_shut(const struct muster_redis *r);
/* 2 or 3, what it speaks now; 0 for who was never connected. */
uint8_t muster_redis_protocol(const struct muster_redis *r, uint32_t client);
/* Whether a client's last command has left no reply because it waits for data: BLPOP and its kind.
 * Such a command answers a simulated client that there is nothing. For WAIT, see durability.h. */
bool muster_redis_waits(const struct muster_redis *r, uint32_t client);
bool muster_redis_has_waiting(const struct muster_redis *r);
/* Serve a client whose wait has ended, by what others have written or because its time is over: out
 * has its reply. To be called after each command and now and then, until it returns false. */
bool muster_redis_serve(struct muster_redis *r, uint64_t now_ms, uint32_t *client,
                        struct muster_redis_out *out);
/* The connection of a client is gone: its subscriptions, MULTI and WATCH state too. */
void muster_redis_forget(struct muster_redis *r, uint32_t client);

/* The server begins to follow another one: it has that one's keys; connections and scripts stay. */
void muster_redis_resync(struct muster_redis *r, const struct muster_keyspace *keys);
/* For the program around the server. Publish a message; whether a database has a key; what CONFIG
 * SET has made of a setting, valid until the next one (empty: nobody has set it). */
void muster_redis_publish(struct muster_redis *r, struct muster_flat_writer *pushes,
                          struct muster_bytes channel, struct muster_bytes message);
bool muster_redis_has(const struct muster_redis *r, uint32_t database, struct muster_bytes key);
struct muster_bytes muster_redis_setting(const struct muster_redis *r, const char *name);
/* Whether it has scripts in its cache. */
bool muster_redis_has_scripts(const struct muster_redis *r);
/* The process restarted: script cache, subscribers and client states are gone; the keyspace is what
 * `image` holds (null: empty). Also used to restore a dump. */
void muster_redis_restart(struct muster_redis *r, const struct muster_keyspace *image);
struct muster_keyspace *muster_redis_keyspace(struct muster_redis *r);
size_t muster_keyspace_size(const struct muster_redis_limits *limits);
/* An empty one of the same limits, in the arena: for dumps and AOF images. */
struct muster_keyspace *muster_keyspace_create(struct muster_arena *a,
                                               const struct muster_redis_limits *limits);
void muster_keyspace_copy(struct muster_keyspace *to, const struct muster_keyspace *from);

#endif
