/* SPDX-License-Identifier: Apache-2.0 */
/* The keyspace: slots, entries and records, joined by numbers and offsets only. */
#include "core/base/little_endian.h"
#include "sim/redis/keys/keyspace_inside.h"
#include "sim/redis/keys/keyspace_tree.h"

#include <assert.h>
#include <string.h>

#define UNIT          MUSTER_KEYSPACE_UNIT
#define RECORD_MAX    (UINT32_C(1) << 30)
#define RECORD_HEAD   MUSTER_KEYSPACE_HEAD
#define GARBAGE_LEAST 4096
#define GROWS_FROM    1024 /* a value of this size that grows gets more than it asks for */

static uint32_t *slots_of(const struct muster_keyspace *k)
{
    return (uint32_t *)((uintptr_t)k->block + (uintptr_t)k->slots_at);
}

static uint8_t *record(const struct muster_keyspace *k, uint32_t at)
{
    return (uint8_t *)(uintptr_t)k->block + k->data_at + (uint64_t)at * UNIT;
}

static struct muster_keyspace_entry *entry(const struct muster_keyspace *k, uint32_t n)
{
    return muster_entry(k, n);
}

uint32_t muster_keyspace_last(const struct muster_keyspace *k)
{
    return k->last;
}

/* A database gets a key (1), or loses one (-1). */
static void count_key(struct muster_keyspace *k, uint32_t database, int change)
{
    k->keys[database ? UINT32_MAX - database : 0] += (uint32_t)change;
    k->version++;
}

uint32_t muster_keyspace_keys(const struct muster_keyspace *k, uint32_t database)
{
    return k->keys[database ? UINT32_MAX - database : 0];
}

uint64_t muster_keyspace_used(const struct muster_keyspace *k)
{
    return (uint64_t)k->slots * sizeof(uint32_t) +
           (uint64_t)k->taken * sizeof(struct muster_keyspace_entry) + k->live;
}

uint64_t muster_keyspace_soonest(const struct muster_keyspace *k)
{
    return k->soonest;
}

void muster_keyspace_set_soonest(struct muster_keyspace *k, uint64_t soonest)
{
    k->soonest = soonest;
}

static void clear_slots(struct muster_keyspace *k)
{
    memset(slots_of(k), 0, (size_t)k->slots * sizeof(uint32_t));
}

void muster_keyspace_clear(struct muster_keyspace *k)
{
    clear_slots(k);
    k->last = 0;
    k->free = 0;
    k->taken = 0;
    memset(k->keys, 0, sizeof(k->keys));
    k->fresh = 0;
    k->live = 0;
    k->version++;
    k->soonest = UINT64_MAX;
}

/* Fewer than eight bytes as a number. */
static inline uint64_t load_le(const uint8_t *at, size_t size)
{
    if (size >= 4)
        return muster_flat_u32(at) | (uint64_t)muster_flat_u32(at + size - 4) << 8 * (size - 4);
    uint64_t v = 0;
    for (size_t i = 0; i < size; i++)
        v |= (uint64_t)at[i] << 8 * i;
    return v;
}

static inline uint64_t hash_of(uint64_t seed, struct muster_bytes data)
{
    uint64_t h = (seed + data.size + 1) * UINT64_C(0x9e3779b97f4a7c15);
    const uint8_t *at = data.at;
    size_t left = data.size;
    for (; left > 8; left -= 8, at += 8) {
        h = (h ^ muster_word_get(at)) * UINT64_C(0xd6e8feb86659fd93);
        h ^= h >> 32;
    }
    /* The tail overlaps what came before where it can: one load instead of up to eight. */
    uint64_t tail = data.size >= 8 ? muster_word_get(at + left - 8) : load_le(at, left);
    h = (h ^ tail) * UINT64_C(0xd6e8feb86659fd93);
    h ^= h >> 32;
    h *= UINT64_C(0xa0761d6478bd642f);
    return h ^ h >> 29;
}

uint64_t muster_bytes_hash(uint64_t seed, struct muster_bytes data)
{
    return hash_of(seed, data);
}

/* --- the table --- */

static inline uint32_t find_hashed(const struct muster_keyspace *k, uint32_t owner,
                                   struct muster_bytes key, uint32_t hash)
{
    const uint32_t *slots = slots_of(k);
    uint32_t mask = k->slots - 1;
    uint32_t index = k->index_mask;
    for (uint32_t i = hash & mask; slots[i]; i = (i + 1) & mask) {
        if ((slots[i] ^ hash) & ~index)
            continue;
        uint32_t n = slots[i] & index;
        const struct muster_keyspace_entry *e = entry(k, n);
        if (e->hash == hash && e->owner == owner && e->key_size == key.size &&
            (key.size == 0 || memcmp(record(k, e->at) + RECORD_HEAD, key.at, key.size) == 0))
            return n;
    }
    return 0;
}

uint32_t muster_keyspace_find(const struct muster_keyspace *k, uint32_t owner,
                              struct muster_bytes key)
{
    return find_hashed(k, owner, key, (uint32_t)hash_of(owner, key));
}

static void table_insert(struct muster_keyspace *k, uint32_t n)
{
    uint32_t *slots = slots_of(k);
    uint32_t mask = k->slots - 1;
    uint32_t hash = entry(k, n)->hash;
    uint32_t i = hash & mask;
    while (slots[i])
        i = (i + 1) & mask;
    slots[i] = (hash & ~k->index_mask) | n;
}

/* Twice as many slots, before the table becomes slow. */
static void table_grow(struct muster_keyspace *k)
{
    if (k->taken < k->slots / 2 || !muster_keyspace_reserve_slots(k, 2 * k->slots))
        return;
    k->slots *= 2;
    clear_slots(k);
    for (uint32_t n = 1; n <= k->last; n++) {
        uint32_t type = entry(k, n)->type;
        if (type != MUSTER_ENTRY_FREE && type < MUSTER_ENTRY_NAMELESS)
            table_insert(k, n);
    }
}

/* Removal shifts back what had to step aside, so there are no tombstones. */
static void table_remove(struct muster_keyspace *k, uint32_t n)
{
    uint32_t *slots = slots_of(k);
    uint32_t mask = k->slots - 1;
    uint32_t i = entry(k, n)->hash & mask;
    while ((slots[i] & k->index_mask) != n) {
        assert(slots[i]);
        i = (i + 1) & mask;
    }
    for (uint32_t j = (i + 1) & mask; slots[j]; j = (j + 1) & mask) {
        uint32_t home = entry(k, slots[j] & k->index_mask)->hash & mask;
        if (((j - home) & mask) < ((j - i) & mask))
            continue;
        slots[i] = slots[j];
        i = j;
    }
    slots[i] = 0;
}

/* --- the data: records one after the other, garbage closed up when it outweighs what lives --- */

static void record_head(struct muster_keyspace *k, uint32_t at, uint32_t n, uint32_t capacity)
{
    memcpy(record(k, at), &n, 4);
    memcpy(record(k, at) + 4, &capacity, 4);
}

static void compact(struct muster_keyspace *k)
{
    uint64_t to = 0;
    uint64_t size = 0;
    for (uint64_t from = 0; from < k->fresh; from += size) {
        uint32_t n;
        uint32_t capacity;
        uint8_t *old = record(k, (uint32_t)(from / UNIT));
        memcpy(&n, old, 4);
        memcpy(&capacity, old + 4, 4);
        size = RECORD_HEAD + (uint64_t)capacity;
        if (n == 0)
            continue;
        struct muster_keyspace_entry *e = entry(k, n);
        assert(e->at == from / UNIT);
        if (to != from)
            memmove(record(k, (uint32_t)(to / UNIT)), old, size);
        e->at = (uint32_t)(to / UNIT);
        to += size;
    }
    assert(to == k->live);
    k->fresh = to;
}

static void record_free(struct muster_keyspace *k, uint32_t at, uint32_t capacity)
{
    record_head(k, at, 0, capacity);
    k->live -= RECORD_HEAD + (uint64_t)capacity;
}

static uint32_t capacity_for(size_t bytes)
{
    return (uint32_t)((bytes + RECORD_HEAD + UNIT - 1) / UNIT * UNIT - RECORD_HEAD);
}

/* Room for a record of entry n; there is enough. */
static uint32_t record_take(struct muster_keyspace *k, uint32_t n, uint32_t capacity)
{
    uint64_t size = RECORD_HEAD + (uint64_t)capacity;
    if (k->fresh + size > k->room || k->fresh > 2 * k->live + GARBAGE_LEAST)
        compact(k);
    assert(k->fresh + size <= k->room);
    uint32_t at = (uint32_t)(k->fresh / UNIT);
    record_head(k, at, n, capacity);
    k->fresh += size;
    k->live += size;
    return at;
}

/* Whether there is room for a record of so many bytes in place of one of `old` bytes' capacity. */
static bool fits(struct muster_keyspace *k, uint32_t old, size_t bytes)
{
    uint64_t given = old ? RECORD_HEAD + (uint64_t)old : 0;
    uint64_t needed = k->live - given + RECORD_HEAD + capacity_for(bytes);
    return bytes <= RECORD_MAX && (needed <= k->data || muster_keyspace_reserve_data(k, needed));
}

/* Store key and value of an entry. The old record goes first, so the room is sure to be enough. */
static void record_store(struct muster_keyspace *k, uint32_t n, struct muster_bytes key,
                         struct muster_bytes value)
{
    struct muster_keyspace_entry *e = entry(k, n);
    uint32_t capacity = capacity_for(key.size + value.size);
    bool in_place = e->capacity >= capacity && e->capacity / 4 <= capacity;
    if (!in_place) {
        if (e->capacity)
            record_free(k, e->at, e->capacity);
        e->capacity = 0;
        e->at = record_take(k, n, capacity);
        e->capacity = capacity;
        if (key.size)
            memcpy(record(k, e->at) + RECORD_HEAD, key.at, key.size);
    }
    e->key_size = (uint32_t)key.size;
    e->value_size = (uint32_t)value.size;
    if (value.size)
        memcpy(record(k, e->at) + RECORD_HEAD + key.size, value.at, value.size);
}

/* Another record for an entry, with what of the old one fits; both exist for a moment. */
static bool record_move(struct muster_keyspace *k, uint32_t n, struct muster_bytes key,
                        uint32_t value_size, size_t spare)
{
    struct muster_keyspace_entry *e = entry(k, n);
    size_t bytes = key.size + value_size + spare;
    if (!fits(k, 0, bytes) && !fits(k, 0, bytes -= spare))
        return false;
    uint32_t capacity = capacity_for(bytes);
    uint32_t at = record_take(k, n, capacity);
    uint32_t kept = e->value_size < value_size ? e->value_size : value_size;
    const uint8_t *old = record(k, e->at) + RECORD_HEAD;
    uint8_t *new = record(k, at) + RECORD_HEAD;
    memcpy(new, key.at ? key.at : old, key.size);
    memcpy(new + key.size, old + e->key_size, kept);
    record_free(k, e->at, e->capacity);
    e->at = at;
    e->capacity = capacity;
    e->key_size = (uint32_t)key.size;
    e->value_size = kept;
    return true;
}

uint8_t *muster_keyspace_resize(struct muster_keyspace *k, uint32_t n, uint32_t size)
{
    struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    struct muster_bytes same = {NULL, e->key_size};
    size_t spare = size >= GROWS_FROM ? size / 4 : 0;
    if ((uint64_t)e->key_size + size > e->capacity && !record_move(k, n, same, size, spare))
        return NULL;
    uint8_t *value = record(k, e->at) + RECORD_HEAD + e->key_size;
    if (size > e->value_size)
        memset(value + e->value_size, 0, size - e->value_size);
    e->value_size = size;
    return value;
}

bool muster_keyspace_store(struct muster_keyspace *k, uint32_t n, struct muster_bytes value)
{
    uint8_t *at = muster_keyspace_resize(k, n, (uint32_t)value.size);
    if (at && value.size)
        memcpy(at, value.at, value.size);
    return at;
}

bool muster_keyspace_store_like(struct muster_keyspace *k, uint32_t n, uint32_t other)
{
    struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    struct muster_bytes all = {NULL, 0};
    bool nameless = e->type >= MUSTER_ENTRY_NAMELESS;
    uint32_t key = nameless ? entry(k, other)->key_size : 0;
    all.size = key + entry(k, other)->value_size;
    uint8_t *at = muster_keyspace_resize(k, n, (uint32_t)all.size); /* may move the other one */
    all.at = nameless ? muster_keyspace_key(k, other).at : muster_keyspace_value(k, other).at;
    if (at && all.size)
        memcpy(at, all.at, all.size);
    if (at && nameless) {
        e->key_size = key;
        e->value_size -= key;
    }
    return at;
}

/* --- entries --- */

static uint32_t entry_take(struct muster_keyspace *k, uint32_t owner, enum muster_entry_type type)
{
    uint32_t n = k->free;
    if (n)
        k->free = entry(k, n)->next;
    else if (muster_keyspace_reserve_entry(k, k->last + 1))
        n = ++k->last;
    if (n) {
        k->taken++;
        *entry(k, n) = (struct muster_keyspace_entry){.type = type, .owner = owner};
    }
    return n;
}

static void link_into(struct muster_keyspace *k, uint32_t owner, uint32_t n)
{
    struct muster_keyspace_entry *o = entry(k, owner);
    struct muster_keyspace_entry *e = entry(k, n);
    e->prev = o->last;
    if (o->last)
        entry(k, o->last)->next = n;
    else
        o->first = n;
    o->last = n;
    o->count++;
}

static void unlink_from(struct muster_keyspace *k, uint32_t owner, uint32_t n)
{
    struct muster_keyspace_entry *o = entry(k, owner);
    struct muster_keyspace_entry *e = entry(k, n);
    assert(o->count > 0);
    if (e->prev)
        entry(k, e->prev)->next = e->next;
    else
        o->first = e->next;
    if (e->next)
        entry(k, e->next)->prev = e->prev;
    else
        o->last = e->prev;
    o->count--;
}

/* What an entry holds, and what belongs to it. */
static void drop_contents(struct muster_keyspace *k, uint32_t n)
{
    struct muster_keyspace_entry *e = entry(k, n);
    if (muster_type_is_tree(e->type)) {
        muster_tree_clear(k, n);
    } else if (e->type == MUSTER_ENTRY_HASH || e->type == MUSTER_ENTRY_SET) {
        uint32_t next = 0;
        for (uint32_t m = e->first; m; m = next) {
            next = entry(k, m)->next;
            muster_entry_drop(k, m);
        }
        e->first = 0;
        e->last = 0;
        e->count = 0;
    }
    if (e->child)
        muster_entry_drop(k, e->child);
    e->child = 0;
}

void muster_entry_drop(struct muster_keyspace *k, uint32_t n)
{
    struct muster_keyspace_entry *e = entry(k, n);
    drop_contents(k, n);
    if (e->type < MUSTER_ENTRY_NAMELESS)
        table_remove(k, n);
    record_free(k, e->at, e->capacity);
    if (muster_is_database(e->owner))
        count_key(k, e->owner, -1);
    k->taken--;
    *e = (struct muster_keyspace_entry){.next = k->free};
    k->free = n;
}

void muster_keyspace_remove(struct muster_keyspace *k, uint32_t n)
{
    struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    assert(e->type != MUSTER_ENTRY_FREE);
    if (!muster_is_database(e->owner)) {
        if (muster_type_is_tree(entry(k, e->owner)->type))
            muster_tree_remove(k, n);
        else
            unlink_from(k, e->owner, n);
    }
    muster_entry_drop(k, n);
}

/* Put a new entry, whose record is there, into the table and among its owner's. */
static void place(struct muster_keyspace *k, uint32_t n)
{
    uint32_t owner = entry(k, n)->owner;
    table_insert(k, n);
    if (muster_is_database(owner))
        count_key(k, owner, 1);
    else if (!muster_type_is_tree(entry(k, owner)->type))
        link_into(k, owner, n);
}

uint32_t muster_keyspace_put(struct muster_keyspace *k, uint32_t owner, struct muster_bytes key,
                             enum muster_entry_type type, struct muster_bytes value)
{
    uint32_t hash = (uint32_t)hash_of(owner, key);
    uint32_t n = find_hashed(k, owner, key, hash);
    assert(type < MUSTER_ENTRY_NAMELESS);
    if (!fits(k, n ? entry(k, n)->capacity : 0, key.size + value.size))
        return 0;
    if (n) {
        if (entry(k, n)->type != MUSTER_ENTRY_STRING || entry(k, n)->child)
            drop_contents(k, n);
        entry(k, n)->type = type;
        record_store(k, n, key, value);
        return n;
    }
    table_grow(k);
    n = entry_take(k, owner, type);
    if (!n)
        return 0;
    entry(k, n)->hash = hash;
    record_store(k, n, key, value);
    place(k, n);
    return n;
}

/* The record is taken first: that may move the other one. */
uint32_t muster_keyspace_put_like(struct muster_keyspace *k, uint32_t owner, uint32_t other)
{
    struct muster_bytes key = muster_keyspace_key(k, other);
    uint32_t hash = (uint32_t)hash_of(owner, key);
    uint32_t n = find_hashed(k, owner, key, hash);
    if (n || !fits(k, 0, key.size))
        return n;
    table_grow(k);
    n = entry_take(k, owner, MUSTER_ENTRY_STRING);
    if (!n)
        return 0;
    struct muster_keyspace_entry *e = entry(k, n);
    e->hash = hash;
    uint32_t capacity = capacity_for(key.size);
    e->at = record_take(k, n, capacity);
    e->capacity = capacity;
    e->key_size = (uint32_t)key.size;
    memcpy(record(k, e->at) + RECORD_HEAD, muster_keyspace_key(k, other).at, key.size);
    place(k, n);
    return n;
}

uint32_t muster_keyspace_add(struct muster_keyspace *k, uint32_t owner, struct muster_bytes key,
                             enum muster_entry_type type, struct muster_bytes value)
{
    assert(type >= MUSTER_ENTRY_NAMELESS);
    if (!fits(k, 0, key.size + value.size))
        return 0;
    uint32_t n = entry_take(k, owner, type);
    if (n)
        record_store(k, n, key, value);
    return n;
}

bool muster_keyspace_rename(struct muster_keyspace *k, uint32_t n, uint32_t database,
                            struct muster_bytes key)
{
    struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    assert(muster_is_database(database));
    assert(!muster_keyspace_find(k, database, key));
    if (!record_move(k, n, key, e->value_size, 0))
        return false;
    table_remove(k, n);
    count_key(k, e->owner, -1);
    count_key(k, database, 1);
    e->owner = database;
    e->hash = (uint32_t)hash_of(database, key);
    table_insert(k, n);
    return true;
}

void muster_keyspace_expire(struct muster_keyspace *k, uint32_t n, uint64_t expires)
{
    muster_keyspace_entry(k, n)->expires = expires;
    if (expires && expires < k->soonest)
        k->soonest = expires;
}
