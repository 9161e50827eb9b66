/* SPDX-License-Identifier: Apache-2.0 */
/* Streams. Everything is ordered, so everything is a tree of the keyspace:
 *
 *   stream        value: struct muster_stream; its members are the entries, named by their IDs
 *     groups      the stream's child: its members are the consumer groups, by name
 *       group     value: struct muster_group
 *         consumers   the group's child: its members are the consumers, by name
 *           pending   the child of that: what was delivered and is not acknowledged, by ID
 */
#ifndef MUSTER_SIM_REDIS_TYPES_STREAM_ENTRIES_H
#define MUSTER_SIM_REDIS_TYPES_STREAM_ENTRIES_H

#include "sim/redis/keys/keyspace_tree.h"
#include "sim/redis/types/stream_ids.h"

struct muster_stream {
    struct muster_stream_id last;    /* the greatest that an entry has ever had */
    struct muster_stream_id deleted; /* the greatest that XDEL has removed */
    uint64_t added;                  /* entries ever */
};

struct muster_group {
    struct muster_stream_id last; /* delivered */
    int64_t read;                 /* entries delivered; -1: not known */
};

struct muster_pending { /* before the consumer's name */
    uint64_t delivered_ms;
    uint64_t deliveries;
};

/* --- entries; of a stream or of what is pending --- */

struct muster_stream_id muster_entry_id(const struct muster_keyspace *k, uint32_t m);
/* The first entry from an ID on, 0 when there is none. */
uint32_t muster_entry_from(const struct muster_keyspace *k, uint32_t n, struct muster_stream_id id);
uint32_t muster_entry_find(const struct muster_keyspace *k, uint32_t n, struct muster_stream_id id);
/* Add one at its place; 0 when there is no room. */
uint32_t muster_entry_add(struct muster_keyspace *k, uint32_t n, struct muster_stream_id id,
                          struct muster_bytes value);
/* [ID, [field, value, …]] */
void muster_reply_entry(struct muster_call *c, uint32_t m);

/* --- streams and groups --- */

/* An empty stream; 0 when there is no room. */
uint32_t muster_stream_make(struct muster_call *c, struct muster_bytes key);
/* Put into each consumer's `prev` how many entries are pending for it. */
void muster_consumers_count(struct muster_keyspace *k, uint32_t g);

struct muster_stream muster_stream_get(const struct muster_keyspace *k, uint32_t n);
void muster_stream_set(struct muster_keyspace *k, uint32_t n, const struct muster_stream *s);
struct muster_group muster_group_get(const struct muster_keyspace *k, uint32_t g);
void muster_group_set(struct muster_keyspace *k, uint32_t g, const struct muster_group *group);
/* A member by name of the child of an entry; made when `make`. 0 when there is none, or no room. */
uint32_t muster_child_member(struct muster_keyspace *k, uint32_t n, struct muster_bytes name,
                             bool make, struct muster_bytes value);
/* The stream of argument i and a group in it; false after replying that there is none. */
bool muster_argument_group(struct muster_call *c, uint32_t i, struct muster_bytes name, uint32_t *n,
                           uint32_t *g);
/* The consumer, made when it is new, who is seen now. 0 when there is no room. */
uint32_t muster_consumer_seen(struct muster_call *c, uint32_t g, struct muster_bytes name);
/* The container of what is pending in a group. */
static inline uint32_t muster_group_pending(const struct muster_keyspace *k, uint32_t g)
{
    uint32_t consumers = muster_keyspace_entry(k, g)->child;
    return muster_keyspace_entry(k, consumers)->child;
}
/* How many entries had been added when an entry was; -1: not known. */
int64_t muster_stream_position(const struct muster_keyspace *k, uint32_t n,
                               struct muster_stream_id id);
/* Whether entries after an ID have been deleted, so that counting does not tell how many come. */
bool muster_stream_has_gaps(const struct muster_keyspace *k, uint32_t n,
                            struct muster_stream_id from);

struct muster_delivery { /* to whom, and what replicas are told of it */
    uint32_t stream, group;
    struct muster_bytes key, group_name, consumer;
};
/* Note that an entry is pending now; false when there is no room. */
bool muster_deliver(struct muster_call *c, const struct muster_delivery *d,
                    struct muster_stream_id id, struct muster_pending pending);
struct muster_pending muster_pending_get(const struct muster_keyspace *k, uint32_t p);
struct muster_bytes muster_pending_consumer(const struct muster_keyspace *k, uint32_t p);
/* Tell replicas of a group's position. */
void muster_stream_group(struct muster_call *c, const struct muster_delivery *d);

#endif
