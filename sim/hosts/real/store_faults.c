/* SPDX-License-Identifier: Apache-2.0 */
/* Faults of Redis that are a command to it, and the count of the keys that a fault leaves. */
#include "sim/hosts/real/stores.h"

#include "sim/redis/server/server.h"

#include <inttypes.h>
#include <stdio.h>

static void set_key(struct real_run *run, uint32_t instance, const struct muster_entry *e)
{
    char left[24];
    (void)snprintf(left, sizeof left, "%" PRIu64, e->lasts / MUSTER_MILLISECOND);
    (void)run->store_kind->ask(run->store, instance,
                               WORDS("SET", e->store.word, e->store.value,
                                     e->lasts >= MUSTER_MILLISECOND ? "PX" : NULL, left));
}

/* The world has counted the keys of its own store, which nobody uses. */
static void count_keys(struct real_run *run, const struct muster_entry *e, struct muster_record *r)
{
    struct muster_flat_value count;
    if (e->store.fault == MUSTER_STORE_CRASH) {
        r->store.counted = run->scenario->store.persistence == MUSTER_PERSIST_NONE;
        return;
    }
    const bool fails_over = e->store.fault == MUSTER_STORE_FAILOVER;
    const uint32_t instance = fails_over ? e->store.instance : (uint32_t)r->store.instance;
    struct muster_flat_reader reply =
        muster_flat_reader_of(run->store_kind->ask(run->store, instance, WORDS("DBSIZE")));
    r->store.counted = muster_flat_next(&reply, &count) == 0 && count.type == MUSTER_FLAT_INTEGER;
    r->store.keys = r->store.counted ? (uint64_t)count.integer : 0;
}

void strike_store(struct real_run *run, const struct muster_entry *e, struct muster_record *r)
{
    const struct store_kind *kind = run->store_kind;
    const uint32_t instance = (uint32_t)r->store.instance;
    assert(e->verb == MUSTER_DO_STORE);
    assert(r->kind == MUSTER_EVENT_STORE);
    kind->follow(run->store); /* an earlier entry of this instant may have changed the master */
    if (e->store.fault == MUSTER_STORE_FLUSHALL)
        (void)kind->ask(run->store, instance, WORDS("FLUSHALL"));
    else if (e->store.fault == MUSTER_STORE_FORGET_SCRIPTS)
        (void)kind->ask(run->store, instance, WORDS("SCRIPT", "FLUSH"));
    else if (e->store.fault == MUSTER_STORE_EVICT)
        (void)kind->ask(run->store, instance,
                        WORDS("EVAL", server_evict_script, "0", e->store.word));
    else if (e->store.fault == MUSTER_STORE_SET)
        set_key(run, instance, e);
    else
        kind->strike(run->store, instance, e->store.fault);
    if (r->store.counted)
        count_keys(run, e, r);
}
