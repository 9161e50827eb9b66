/* SPDX-License-Identifier: Apache-2.0 */
/* Repeats the world's Redis faults on the servers that real members use. */
#include "sim/hosts/real/stores.h"

/* The world has counted the keys of its own store, which nobody uses. */
static void count_keys(struct real_run *run, uint32_t primary, struct muster_record *r)
{
    struct muster_flat_value count;
    if (r->store.what == MUSTER_STORE_CRASH) {
        r->store.counted = run->scenario->store.persistence == MUSTER_PERSIST_NONE;
        return;
    }
    struct muster_flat_reader reply =
        muster_flat_reader_of(run->store_kind->ask(run->store, primary, WORDS("DBSIZE")));
    r->store.counted = muster_flat_next(&reply, &count) == 0 && count.type == MUSTER_FLAT_INTEGER;
    r->store.keys = r->store.counted ? (uint64_t)count.integer : 0;
}

void strike_store(struct real_run *run, const struct muster_entry *e, struct muster_record *r)
{
    assert(e->verb == MUSTER_DO_STORE);
    assert(r->kind == MUSTER_EVENT_STORE);
    const enum muster_store_fault fault = e->store.fault;
    if (fault == MUSTER_STORE_SLOW || fault == MUSTER_STORE_LOSE_REPLY ||
        fault == MUSTER_STORE_RESET)
        return; /* the relays do these, because they know whose connection is whose */
    const uint32_t master = run->scenario->store.masters > 1 ? (uint32_t)r->store.instance : 0;
    const struct store_target t = run->store_kind->target(run->store, master);
    const struct store_fault f = store_fault_of(run->scenario, e);
    run->store_kind->follow(run->store);
    if (store_fault_begin(&t, &f))
        muster_outside_changed_store(run->world, master, e);
    if (fault == MUSTER_STORE_CRASH && store_fault_victim(t.group, &f) == t.group->primary) {
        /* A refused connection leaves no trace, so any use of this master counts. */
        muster_outside_changed_store(run->world, master, e);
        if (run->is_used[master])
            muster_outside_acted(run->world, e);
    }
    if (r->store.counted)
        count_keys(run, master + t.group->primary, r);
}

void end_store_fault(struct real_run *run, const struct muster_entry *e)
{
    run->store_kind->follow(run->store);
    for (uint32_t master = 0; master < run->scenario->store.masters; master++) {
        const struct store_target t = run->store_kind->target(run->store, master);
        store_fault_end(&t, store_fault_of(run->scenario, e).layer.id);
    }
}
