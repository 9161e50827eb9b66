/* SPDX-License-Identifier: Apache-2.0 */
/* Executes random streams of commands and applies what they replicate to a second store: both must
 * hold the same keys after each command. Streams that leave a difference are shrunk.
 *
 * Usage: compare-replica SEED COMMANDS */
#include "sim/redis/keys/keyspace_tree.h"
#include "sim/redis/redis_digest.h"
#include "sim/redis/server/served_store.h"
#include "tests/redis/live-redis/smaller.h"

#include <stdio.h>
#include <stdlib.h>

#define CONNECTIONS 2
#define WRONG_MAX   10 /* then it stops */

static bool is_same(struct muster_served_store *s)
{
    struct muster_follower *f = &s->copy[MUSTER_COPY_OF_REPLICA];
    const struct muster_keyspace *keys = muster_follower_keys(f, muster_served_now(s));
    return muster_keyspace_digest(muster_redis_keyspace(s->redis), 0) ==
           muster_keyspace_digest(keys, 0);
}

static uint32_t run(void *cookie, const struct stream *s)
{
    struct muster_served_store *store = cookie;
    uint32_t client;
    muster_redis_restart(store->redis, NULL);
    if (muster_served_copy(store, MUSTER_COPY_OF_REPLICA, MUSTER_FOLLOWS_LATER, 0))
        exit(2);
    for (uint32_t i = 0; i < CONNECTIONS; i++)
        muster_redis_connect(store->redis, i, muster_served_now(store), "");
    for (uint32_t i = 0; i < s->count; i++) {
        const struct step *step = &s->step[i];
        struct muster_bytes argv[ARGUMENTS_MAX];
        for (uint32_t a = 0; a < step->count; a++)
            argv[a] = (struct muster_bytes){(const uint8_t *)s->text + step->argument[a].at,
                                            step->argument[a].size};
        if (muster_redis_waits(store->redis, step->connection))
            continue;
        muster_served_execute(store, step->connection, argv, step->count);
        while (muster_served_next(store, &client))
            continue;
        if (!is_same(store))
            return i;
    }
    return STREAM_GOOD;
}

int main(int argc, char **argv)
{
    static struct muster_served_store store;
    static struct stream s;
    uint64_t executed = 0;
    if (argc != 3 || muster_served_open(&store)) {
        fprintf(stderr, "usage: compare-replica SEED COMMANDS\n");
        return 2;
    }
    uint64_t seed = strtoull(argv[1], NULL, 10), commands = strtoull(argv[2], NULL, 10);
    uint32_t wrong = 0;
    for (; executed < commands && wrong < WRONG_MAX; seed++) {
        generate(&s, seed, STEPS_MAX, CONNECTIONS);
        executed += s.count;
        if (run(&store, &s) == STREAM_GOOD || !stream_make_smaller(&s, run, &store))
            continue;
        wrong++;
        printf("seed %llu: a replica has other keys after\n", (unsigned long long)seed);
        stream_print(&s);
    }
    printf("%llu commands, %u streams left other keys\n", (unsigned long long)executed, wrong);
    muster_served_close(&store);
    return wrong > 0;
}
