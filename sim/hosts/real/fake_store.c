/* SPDX-License-Identifier: Apache-2.0 */
/* The fake Redis for real members: the server of `muster redis`, on the run's own event loop. One
 * server stands for a master and all its replicas. The relays refuse connections while it is down.
 */
#include "sim/hosts/real/stores.h"

#include "sim/redis/server/server.h"

struct fake {
    struct real_run *run;
    struct server *server[MUSTER_MASTERS_MAX];
};

static uint32_t master_of(const struct fake *f, uint32_t instance)
{
    return f->run->scenario->store.masters > 1 ? instance : 0;
}

static void *open_fake(struct real_run *run)
{
    struct fake *f = muster_memory_take(&run->memory, sizeof *f);
    f->run = run;
    for (uint32_t i = 0; i < run->scenario->store.masters; i++) {
        f->server[i] = server_start(&run->loop);
        if (!f->server[i] || server_open_copies(f->server[i], run->scenario) != 0) {
            run_give_up(run, "cannot start the fake Redis");
            break;
        }
    }
    return f;
}

static uint16_t port_of(void *self, uint32_t instance)
{
    const struct fake *f = self;
    return ntohs(f->server[master_of(f, instance)]->address.sin_port);
}

static struct muster_bytes ask(void *self, uint32_t instance, const char *const *words)
{
    const struct fake *f = self;
    struct server *s = f->server[master_of(f, instance)];
    muster_served_operate(&s->store, words);
    server_deliver(s);
    return muster_flat_written(&s->store.out.reply);
}

static struct store_target target_of(void *self, uint32_t master)
{
    const struct fake *f = self;
    return server_target(f->server[master]);
}

static void follow(void *self)
{
    struct fake *f = self;
    const struct real_run *run = f->run;
    const uint32_t masters = run->scenario->store.masters;
    for (uint32_t i = 0; i < masters; i++) {
        struct server *s = f->server[i];
        const struct muster_outside_store wanted = muster_outside_store(run->world, i);
        s->store.given_ms =
            run->began_wall_ms + (uint64_t)(wanted.clock / (int64_t)MUSTER_MILLISECOND);
        server_settle(s); /* clients may have waited until this time */
    }
}

const struct store_kind fake_store = {
    .open = open_fake,
    .port = port_of,
    .ask = ask,
    .target = target_of,
    .follow = follow,
};
