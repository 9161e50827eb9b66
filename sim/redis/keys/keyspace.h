/* SPDX-License-Identifier: Apache-2.0 */
/* The keyspace of one server: its keys and what they hold.
 *
 * Everything is an entry: a key, a field of a hash, a member of a set, an element of a list. What a
 * key holds has an owner, the key's entry; a key's owner is its database. Keys, fields and members
 * are found by name in one open-addressing table. What a hash or a set holds is linked in the order
 * of insertion; what a list, a sorted set or a stream holds stands in a tree (keyspace_tree.h).
 *
 * Entries are numbered from 1 and keep their number for life, so that a SCAN cursor is a number.
 * Functions that store invalidate spans into the keyspace, and must not be handed such spans. */
#ifndef MUSTER_SIM_REDIS_KEYS_KEYSPACE_H
#define MUSTER_SIM_REDIS_KEYS_KEYSPACE_H

#include "sim/redis/redis.h"

enum muster_entry_type : uint32_t {
    MUSTER_ENTRY_FREE = 0,
    MUSTER_ENTRY_STRING, /* also fields and members */
    MUSTER_ENTRY_HASH,
    MUSTER_ENTRY_SET,
    MUSTER_ENTRY_LIST,
    MUSTER_ENTRY_SORTED, /* a sorted set */
    MUSTER_ENTRY_STREAM,
    MUSTER_ENTRY_NAMELESS, /* from here on: not in the table, reached from its owner only */
    MUSTER_ENTRY_INDEX = MUSTER_ENTRY_NAMELESS, /* a second tree of an entry: see `child` */
    MUSTER_ENTRY_ITEM,                          /* an element of a list, an entry of a stream */
};

struct muster_keyspace_entry {
    union {
        uint64_t expires; /* of a key: wall ms, the last in which it is there; 0: never expires */
        double score;     /* of a member of a sorted set */
    };
    uint32_t hash;
    uint32_t owner;      /* of a key: its database */
    uint32_t next, prev; /* siblings in a hash or set; of a free entry: the next free one */
    uint32_t first, last,
        count;         /* what an entry holds; of a tree only first, the root, and count */
    uint32_t at;       /* where its record is in the data, in units of 16 bytes */
    uint32_t capacity; /* bytes there for key and value */
    uint32_t key_size;
    uint32_t value_size;
    enum muster_entry_type type;
    uint32_t child; /* an entry of type INDEX that belongs to this one and goes with it; 0: none */
};

/* A value, or a name, of no bytes. */
#define MUSTER_NOTHING ((struct muster_bytes){NULL, 0})

uint64_t muster_bytes_hash(uint64_t seed, struct muster_bytes data);

/* The owner of the keys of database 0 to 15: no entry has such a number. One more is for results
 * that have no name yet. */
#define MUSTER_DATABASE_SCRATCH MUSTER_REDIS_DATABASES

static inline uint32_t muster_database(uint32_t number)
{
    return number ? UINT32_MAX - number : 0;
}

static inline bool muster_is_database(uint32_t owner)
{
    return owner == 0 || owner >= UINT32_MAX - MUSTER_DATABASE_SCRATCH;
}

static inline uint32_t muster_entry_is_key(const struct muster_keyspace_entry *e)
{
    return e->type != MUSTER_ENTRY_FREE && muster_is_database(e->owner);
}

#define MUSTER_KEYSPACE_SEGMENTS 24

/* The fields are for the files of the keyspace. Others use the functions below, of which those that
 * every command calls are inline. */
struct muster_keyspace {
    uint32_t entries;    /* capacity of the block */
    uint32_t slots;      /* in use, a power of two, at least twice the entries taken */
    uint32_t slots_most; /* for which there is room */
    uint32_t index_mask; /* of a slot: the entry's number; the rest is a tag of the hash */
    uint64_t data;       /* bytes that live records may take */
    uint64_t room;       /* bytes there are: a quarter more, so that compaction stays cheap */
    uint64_t slots_at, entries_at, data_at; /* offsets from the block */
    uint64_t fresh;               /* data from here on is unused */
    uint64_t live;                /* bytes of live records */
    uint64_t soonest;
    uint64_t version;
    uint32_t last;  /* highest entry ever used */
    uint32_t free;  /* first free entry at or below last */
    uint32_t taken; /* entries in use */
    uint32_t keys[MUSTER_DATABASE_SCRATCH + 1];
    bool exhausted;             /* it could not grow, or is a copy of one that could not */
    struct muster_arena *arena; /* into which it grows; null: it has a fixed size */
    /* Entries never move. Beyond the block, segment i has those from 2^i to 2^(i+1) - 1. */
    uint64_t segment_at[MUSTER_KEYSPACE_SEGMENTS]; /* offsets from the block; 0: not allocated */
    uint64_t block[]; /* slots, entries, data */
};

#define MUSTER_KEYSPACE_UNIT 16 /* of a record's place */
#define MUSTER_KEYSPACE_HEAD 8  /* of a record: number of the entry, capacity */

/* Entry by number, unchecked. */
static inline struct muster_keyspace_entry *muster_entry(const struct muster_keyspace *k,
                                                         uint32_t n)
{
    uint64_t at = k->entries_at;
    if (__builtin_expect(n > k->entries, 0)) {
        const int segment = 31 - __builtin_clz(n);
        at = k->segment_at[segment];
        n -= UINT32_C(1) << segment;
    }
    return (struct muster_keyspace_entry *)((uintptr_t)k->block + (uintptr_t)at) + n;
}

/* Entry by number; 1 <= n <= muster_keyspace_last(). May be a free one. */
static inline struct muster_keyspace_entry *muster_keyspace_entry(const struct muster_keyspace *k,
                                                                  uint32_t n)
{
    assert(n > 0 && n <= k->last);
    return muster_entry(k, n);
}

static inline struct muster_bytes muster_keyspace_key(const struct muster_keyspace *k, uint32_t n)
{
    const struct muster_keyspace_entry *e = muster_entry(k, n);
    const uint8_t *record =
        (const uint8_t *)k->block + k->data_at + (uint64_t)e->at * MUSTER_KEYSPACE_UNIT;
    return (struct muster_bytes){record + MUSTER_KEYSPACE_HEAD, e->key_size};
}

static inline struct muster_bytes muster_keyspace_value(const struct muster_keyspace *k, uint32_t n)
{
    const struct muster_bytes key = muster_keyspace_key(k, n);
    return (struct muster_bytes){key.at + key.size, muster_entry(k, n)->value_size};
}

/* Grows whenever a key comes, goes or gets another name. */
static inline uint64_t muster_keyspace_version(const struct muster_keyspace *k)
{
    return k->version;
}

uint32_t muster_keyspace_last(const struct muster_keyspace *k);
/* The number of keys in a database, of which some may have expired. */
uint32_t muster_keyspace_keys(const struct muster_keyspace *k, uint32_t database);
/* Bytes that it takes now. */
uint64_t muster_keyspace_used(const struct muster_keyspace *k);

/* 0 when there is none. Expired keys are found like any other. */
uint32_t muster_keyspace_find(const struct muster_keyspace *k, uint32_t owner,
                              struct muster_bytes key);

/* Whether n, which may be any number, is the entry of this key of a database. */
static inline bool muster_keyspace_is_key(const struct muster_keyspace *k, uint32_t n,
                                          uint32_t database, struct muster_bytes key)
{
    if (n == 0 || n > k->last)
        return false;
    const struct muster_keyspace_entry *e = muster_entry(k, n);
    return e->type != MUSTER_ENTRY_FREE && e->owner == database && e->key_size == key.size &&
           (key.size == 0 || memcmp(muster_keyspace_key(k, n).at, key.at, key.size) == 0);
}

/* Find or create, and store a value; what the entry held is removed. Returns 0 when full, and then
 * nothing has changed. The expiry stays as it is. What is created in a hash or set is its last; in
 * a tree it has no place yet (muster_tree_insert). */
uint32_t muster_keyspace_put(struct muster_keyspace *k, uint32_t owner, struct muster_bytes key,
                             enum muster_entry_type type, struct muster_bytes value);
/* Find or create an entry with the name of another one, wherever that stands. */
uint32_t muster_keyspace_put_like(struct muster_keyspace *k, uint32_t owner, uint32_t other);
/* An entry without a name, of type INDEX or ITEM. Of an ITEM the owner must give it a place. 0 when
 * full. */
uint32_t muster_keyspace_add(struct muster_keyspace *k, uint32_t owner, struct muster_bytes key,
                             enum muster_entry_type type, struct muster_bytes value);
/* Give an entry another value and leave everything else as it is. False when full. */
bool muster_keyspace_store(struct muster_keyspace *k, uint32_t n, struct muster_bytes value);
/* The same with the value and, when it has no name, the key of another entry. */
bool muster_keyspace_store_like(struct muster_keyspace *k, uint32_t n, uint32_t other);
/* Change the size of a value: what is new in it is zero. Returns its bytes, to be written before
 * the keyspace changes again; null when full. */
uint8_t *muster_keyspace_resize(struct muster_keyspace *k, uint32_t n, uint32_t size);
/* Give a key another name or database; there must be no such key yet. False when full. */
bool muster_keyspace_rename(struct muster_keyspace *k, uint32_t n, uint32_t database,
                            struct muster_bytes key);
/* Another key with the same contents and no expiry; there must be no such key yet. 0 when full. */
uint32_t muster_keyspace_copy_key(struct muster_keyspace *k, uint32_t n, uint32_t database,
                                  struct muster_bytes key);
void muster_keyspace_remove(struct muster_keyspace *k, uint32_t n);
void muster_keyspace_clear(struct muster_keyspace *k);
void muster_keyspace_expire(struct muster_keyspace *k, uint32_t n, uint64_t expires);

/* A lower bound of all expiries: nothing expires before. UINT64_MAX: nothing at all. */
uint64_t muster_keyspace_soonest(const struct muster_keyspace *k);
void muster_keyspace_set_soonest(struct muster_keyspace *k, uint64_t soonest);

#endif
