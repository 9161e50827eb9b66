/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a wrapped member, and the functions that the files of the kit share. Private to
 * them. */
#ifndef MUSTER_WRAP_WRAPPED_MEMBER_H
#define MUSTER_WRAP_WRAPPED_MEMBER_H

#include "core/random.h"
#include "sim/memory/heap.h"
#include "wrap/wrap.h"

struct wrap_config {
    const struct muster_wrapped *library;
    uint64_t memory_kib;
    muster_dur restart_after;                 /* 0: never */
    uint64_t value[MUSTER_WRAP_SETTINGS_MAX]; /* by index of the library's setting */
};

/* Something that waits in a queue. It lives in the member's heap, followed by its bytes. */
struct wrap_item {
    struct wrap_item *next;
    void (*callback)(void *arg); /* null: an input or an effect */
    union {
        struct {
            void *arg;
            muster_time due;   /* of a timer */
            muster_dur period; /* of a timer; 0: once */
        };
        struct muster_input input;
        struct muster_effect effect;
    };
    uint8_t bytes[];
};

struct wrap_queue {
    struct wrap_item *first, *last;
};

struct wrap_file {
    uint8_t *bytes; /* a copy of the whole file */
    size_t size, capacity;
    /* Callbacks of the sync in the background, and of the one after it. */
    struct wrap_queue syncing, waiting;
};

/* The tag of a blocking sync. Other disk operations have 0. */
#define WRAP_BLOCKING 1

#define WRAP_PARTIALS 4 /* large messages that can be put together at the same time */

/* A large message of which some pieces have arrived. */
struct wrap_partial {
    uint8_t *bytes; /* null: unused */
    uint64_t from, id;
    uint64_t missing; /* a bit for each piece */
};

/* The beginning of a member's block. The library's state and the heap follow. */
struct wrap_member {
    const struct wrap_config *config;
    struct muster_place place;
    struct muster_random random;
    muster_time now;
    void *state;
    struct muster_heap *heap;
    size_t allocated; /* bytes of the heap in use */

    uint32_t unread; /* files that have not been read to their end yet */
    bool started;    /* the library's `start` was called */
    bool blocked;    /* a blocking sync is under way */
    bool exiting;    /* no more calls of the library; the last effect ends the process */

    struct wrap_queue inbox;  /* inputs, and callbacks of finished syncs */
    size_t inbox_bytes;       /* of the datagrams in it */
    struct wrap_queue timers; /* sorted by `due` */
    struct wrap_queue outbox; /* effects that wait */
    struct wrap_queue handed; /* effects of the last call, whose bytes the world was reading */

    struct wrap_file file[MUSTER_DISK_FILES];
    struct wrap_partial partial[WRAP_PARTIALS];
    uint32_t partial_next; /* the oldest one */
    uint64_t message_id;   /* of the last large message that was sent */
};

/* wrap_loop.c */
void wrap_handle(void *self, const struct muster_input *in, struct muster_effects *out);
muster_time wrap_deadline(const void *self);
/* The member whose code runs. Aborts if there is none. */
struct wrap_member *wrap_current(void);
/* Print why the run cannot go on, and abort. */
void wrap_abort(const char *format, ...) __attribute__((noreturn, format(printf, 1, 2)));
/* Add an effect to the outbox, with a copy of its data. */
void wrap_enqueue(const struct muster_effect *effect);
/* End the process now: drop the effects that wait. */
void wrap_die(struct wrap_member *m, const char *reason);

/* wrap_queues.c */
/* A zeroed item with a copy of these bytes. muster_wrap_free frees it. */
struct wrap_item *wrap_item_new(struct muster_bytes data);
void wrap_queue_add(struct wrap_queue *q, struct wrap_item *item);
/* Remove the first item; null if there is none. */
struct wrap_item *wrap_queue_take(struct wrap_queue *q);
/* Move all items of one queue to the end of another. */
void wrap_queue_move(struct wrap_queue *to, struct wrap_queue *from);
void wrap_queue_free(struct wrap_queue *q);

/* wrap_timers.c: call the first timer, which must be due. */
void wrap_timer_fire(struct wrap_member *m);

/* wrap_files.c */
void wrap_files_read(const struct wrap_member *m); /* begin the next read, if one is left */
void wrap_files_on_disk(struct wrap_member *m, const struct muster_input *in);

/* wrap_messages.c: give a datagram to the library, if it is a whole message or completes one. */
void wrap_message_deliver(struct wrap_member *m, const struct muster_input *in);

#endif
