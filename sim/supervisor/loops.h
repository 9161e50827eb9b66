/* SPDX-License-Identifier: Apache-2.0 */
/* Programs that loop without waiting, mostly because a fault keeps them from succeeding.
 *
 * Computing takes no virtual time, so such a loop would make 30,000 rounds in each second of an
 * outage. Once it is recognized, each round takes an eighth of the time that the loop has lasted,
 * up to a limit. The number of rounds then grows with the logarithm of the outage, and whatever
 * the program does by the clock in that loop is late by at most an eighth. This depends only on
 * virtual time and on counts, so it is part of the run, like any other delay.
 *
 *   net/retry_loops.c         a peer refuses each request: its answers are delayed
 *   busy_loops.c              a thread never blocks, and gets nothing done: its pauses grow
 *   tracee/thread_watchdog.c  a thread spins without a system call: the run ends
 *
 * Each loop that is slowed causes MUSTER_SV_NOTED. */
#ifndef MUSTER_SIM_SUPERVISOR_LOOPS_H
#define MUSTER_SIM_SUPERVISOR_LOOPS_H

#include <stdint.h>

/* Each gets the cookie of the supervisor's options, and must not call the supervisor. */
struct muster_loop_callbacks {
    bool (*has_had_fault)(void *cookie);
    bool (*is_disturbed)(void *cookie); /* a fault is in effect */
    /* A thread has computed for unusually long, as every spin does first. True ends the run as if
     * it had reached `spin_limit`. point: identifies the run so far. */
    bool (*is_known_spin)(void *cookie, int node, uint64_t point);
};

/* Without this call, no loop of the open run is slowed. The struct must outlive the run. */
void muster_supervisor_watch_loops(const struct muster_loop_callbacks *callbacks);
/* Deliver all delayed answers now, because the next attempt may succeed. */
void muster_supervisor_hurry_retries(void);
/* What the node repeats at present, as a clause such as "retries without a pause while
 * db:5432 refuses connections"; null: nothing. Valid until the next step. */
const char *muster_supervisor_loop(int node);

struct muster_spin {
    int node;
    const char *place; /* such as "in count (app.c:2); stack: ..." */
};

/* The spin that has caused muster_supervisor_error, or null. Valid until the run is closed. */
const struct muster_spin *muster_supervisor_spin(void);

#endif
