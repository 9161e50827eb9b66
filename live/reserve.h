/* SPDX-License-Identifier: Apache-2.0 */
/* Lets an embedded member stop when memory is short, so that its program lives on.
 *
 * Each member has a reserve of heap blocks, which its threads use while they work for it. A failed
 * allocation *taps* the reserve. From then on the member handles no input and carries out no
 * effect, and it closes its parts at the end of the turn. There are three kinds of allocations:
 *
 *   - Those of the ports, which are few and bounded, get a block of the reserve. If no block fits,
 *     the thread waits until the heap has room.
 *   - A parser can need any amount. It runs in live_memory_try, which abandons it.
 *   - Libraries report their failures, and the caller calls live_memory_failed or treats the
 *     failure like any other error of that library. Two of them cannot be trusted to: jansson,
 *     whose allocator is therefore wrapped, and libuv (live_loop_init). */
#ifndef MUSTER_LIVE_RESERVE_H
#define MUSTER_LIVE_RESERVE_H

#include <uv.h>

struct live_reserve;

/* Null if memory is short already. It takes about 12 MiB of address space, which is hardly used. */
struct live_reserve *live_reserve_new(void);
/* Write to this eventfd when the reserve is tapped. Call it before another thread uses r. */
void live_reserve_wake(struct live_reserve *r, int eventfd);
/* r may be null, here and below. */
void live_reserve_free(struct live_reserve *r);
bool live_reserve_is_tapped(const struct live_reserve *r);

/* Make r the reserve of the calling thread. Returns the previous one. */
struct live_reserve *live_reserve_use(struct live_reserve *r);
struct live_reserve *live_reserve_in_use(void);

/* Whether the calling thread's reserve is tapped. */
bool live_memory_is_short(void);
/* A library has run out of memory: tap the calling thread's reserve, or exit if it has none. */
void live_memory_failed(void);
/* Call work(cookie), which must take no lock and change nothing that outlives a failure. False if
 * it was abandoned at a failed allocation, in which case its memory leaks. A nested call abandons
 * the outermost one. Until the process has had a reserve, a failure ends it as usual. */
bool live_memory_try(void (*work)(void *cookie), void *cookie);

/* uv_loop_init and uv_loop_close, for a loop that does not abort when memory is short. */
int live_loop_init(uv_loop_t *loop);
int live_loop_close(uv_loop_t *loop);

#endif
