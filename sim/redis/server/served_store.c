/* SPDX-License-Identifier: Apache-2.0 */
/* The store that is served: see served_store.h.
 *
 * Its room is address space, which the system backs with memory only where something is written. So
 * no limit needs to be chosen, and the fake stays what it is in the simulator: one block. */
#include "sim/redis/server/served_store.h"

#include "sim/redis/identity.h"
#include "sim/redis/server/key_events.h"

#include <string.h>
#include <sys/mman.h>
#include <time.h>

#define GIB           (UINT64_C(1) << 30)
#define ROOM          (4 * GIB) /* for a reply, for what goes to replicas, for messages */
#define ROOM_KEPT     (UINT64_C(16) << 20) /* of it stays in memory */
#define LUA_MEMORY    GIB
#define SCRIPT_REPLY  GIB
#define SCRIPT_STEPS  UINT64_C(1000000000) /* some ten seconds */
#define ENTRIES_MAX   (UINT32_C(1) << 26)
#define DATA_MAX      (32 * GIB)
#define DATA_LEAST    (GIB / 16)
#define SWEEP_ENTRIES 10000              /* looked at in one go, some 20 us */

static bool create(struct muster_served_store *s, const struct muster_redis_limits *limits)
{
    size_t size = muster_keyspace_size(limits) + LUA_MEMORY + SCRIPT_REPLY + 8 * GIB;
    if (muster_arena_map(&s->arena, size, NULL))
        return false;
    struct muster_lua *lua = muster_lua_create(&s->arena, LUA_MEMORY);
    if (lua && muster_lua_widen(lua, &s->arena, SCRIPT_REPLY, SCRIPT_STEPS))
        s->redis = muster_redis_create(&s->arena, limits, lua);
    if (!s->redis)
        muster_arena_unmap(&s->arena);
    return s->redis;
}

static bool open_writer(struct muster_flat_writer *w)
{
    void *room = mmap(NULL, ROOM, PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (room == MAP_FAILED)
        return false;
    *w = muster_flat_writer_in(room, ROOM);
    return true;
}

static uint64_t monotonic_ns(void)
{
    struct timespec t;
#ifdef CLOCK_BOOTTIME
    clock_gettime(CLOCK_BOOTTIME, &t);
#else
    clock_gettime(CLOCK_MONOTONIC, &t); /* on macOS this one goes on while the machine sleeps */
#endif
    return (uint64_t)t.tv_sec * 1000000000 + (uint64_t)t.tv_nsec;
}

int muster_served_open(struct muster_served_store *s)
{
    struct timespec wall;
    struct muster_redis_limits limits = {.keys = ENTRIES_MAX,
                                         .data = DATA_MAX,
                                         .clients = MUSTER_CLIENTS_MAX + 1,
                                         .scripts = 1 << 16,
                                         .arguments = 1 << 20,
                                         .watches = 1 << 20,
                                         .subscriptions = 1 << 20,
                                         .queued = GIB};
    *s = (struct muster_served_store){0};
    while (!create(s, &limits)) {
        limits.data /= 2;
        limits.keys /= 2;
        if (limits.data < DATA_LEAST)
            return -1;
    }
    s->limits = limits;
    clock_gettime(CLOCK_REALTIME, &wall);
    s->started_ms = (uint64_t)wall.tv_sec * 1000 + (uint64_t)wall.tv_nsec / 1000000;
    s->started_ns = monotonic_ns();
    muster_redis_set_run_id(s->redis, s->started_ns);
    if (open_writer(&s->out.reply) && open_writer(&s->out.stream) && open_writer(&s->out.pushes))
        return 0;
    muster_served_close(s);
    return -1;
}

void muster_served_close(struct muster_served_store *s)
{
    struct muster_flat_writer *writers[] = {&s->out.reply, &s->out.stream, &s->out.pushes};
    for (int i = 0; i < 3; i++)
        if (writers[i]->at)
            (void)munmap(writers[i]->at, ROOM);
    for (int i = 0; i < MUSTER_COPIES; i++)
        muster_follower_close(&s->copy[i]);
    muster_arena_unmap(&s->arena);
}

uint64_t muster_served_now(const struct muster_served_store *s)
{
    if (s->given_ms)
        return s->given_ms;
    uint64_t passed = (monotonic_ns() - s->started_ns) / 1000000;
    return s->started_ms + passed + (uint64_t)s->offset_ms;
}

/* Empty a writer; what a large reply took goes back to the system. */
static void reset(struct muster_flat_writer *w)
{
    if (w->used > ROOM_KEPT)
        (void)madvise(w->at, w->used, MADV_DONTNEED);
    *w = muster_flat_writer_in(w->at, ROOM);
}

static void reset_all(struct muster_served_store *s)
{
    reset(&s->out.reply);
    reset(&s->out.stream);
    reset(&s->out.pushes);
}

/* What has been written goes to the copies that there are, and to who wants to hear of keys. */
static void feed(struct muster_served_store *s)
{
    if (s->out.stream.used == 0)
        return;
    muster_key_events(s->redis, muster_flat_written(&s->out.stream), &s->out.pushes);
    for (int i = 0; i < MUSTER_COPIES; i++)
        if (s->copy[i].exists)
            muster_follower_feed(&s->copy[i], muster_served_now(s),
                                 muster_flat_written(&s->out.stream),
                                 muster_redis_offset(s->redis));
}

bool muster_served_next(struct muster_served_store *s, uint32_t *client)
{
    reset_all(s);
    bool served = muster_redis_serve(s->redis, muster_served_now(s), client, &s->out);
    feed(s);
    return served;
}

void muster_served_execute(struct muster_served_store *s, uint32_t client,
                           const struct muster_bytes *argv, uint32_t argc)
{
    reset_all(s);
    muster_redis_execute_argv(s->redis, muster_served_now(s), client, argv, argc, &s->out);
    feed(s);
}

void muster_served_operate(struct muster_served_store *s, const char *const *words)
{
    struct muster_bytes argv[8];
    uint32_t argc = 0;
    enum muster_redis_mode mode = muster_redis_get_mode(s->redis);
    for (; words[argc]; argc++)
        argv[argc] = (struct muster_bytes){(const uint8_t *)words[argc], strlen(words[argc])};
    muster_redis_set_mode(s->redis, MUSTER_REDIS_MASTER);
    muster_served_execute(s, MUSTER_SERVED_OPERATOR, argv, argc);
    muster_redis_set_mode(s->redis, mode);
}

int muster_served_copy(struct muster_served_store *s, enum muster_served_copy which,
                       enum muster_follower_pace pace, uint64_t lag_ms)
{
    struct muster_follower *f = &s->copy[which];
    f->pace = pace;
    f->lag_ms = lag_ms;
    return muster_follower_copy(f, &s->limits, s->redis);
}

void muster_served_replace(struct muster_served_store *s, enum muster_served_copy which)
{
    muster_redis_set_run_id(s->redis, monotonic_ns());
    if (which == MUSTER_COPY_NONE)
        muster_served_operate(s, (const char *const[]){"FLUSHALL", NULL});
    else if (which < MUSTER_COPIES && s->copy[which].exists)
        muster_redis_resync(s->redis, muster_follower_keys(&s->copy[which], muster_served_now(s)));
    muster_served_operate(s, (const char *const[]){"SCRIPT", "FLUSH", NULL});
    for (int i = 0; i < MUSTER_COPIES; i++) {
        struct muster_follower *f = &s->copy[i];
        if (f->exists && f->pace != MUSTER_STAYS)
            (void)muster_follower_copy(f, &s->limits, s->redis);
    }
}

void muster_served_cut_copies(struct muster_served_store *s)
{
    for (int i = 0; i < MUSTER_COPIES; i++)
        if (s->copy[i].exists)
            muster_follower_cut(&s->copy[i], muster_served_now(s));
}

void muster_served_jump(struct muster_served_store *s, int64_t by_ms)
{
    s->offset_ms += by_ms;
    reset_all(s);
    (void)muster_redis_sweep(s->redis, muster_served_now(s), UINT32_MAX, &s->out.stream);
    feed(s);
}

void muster_served_sweep(struct muster_served_store *s)
{
    reset_all(s);
    muster_redis_sweep_some(s->redis, muster_served_now(s), SWEEP_ENTRIES, &s->out.stream);
    feed(s);
}
