/* SPDX-License-Identifier: Apache-2.0 */
/* The coordinator of the legacy wire, called as a node calls it, with the store of
 * astra_fixture.h. For one program file each. */
#ifndef MUSTER_TESTS_LIB_ASTRA_COORDINATOR_FIXTURE_H
#define MUSTER_TESTS_LIB_ASTRA_COORDINATOR_FIXTURE_H

#include "tests/lib/astra_fixture.h"

#include <stdlib.h>

#define EPOCH UINT64_C(1767225600000042) /* the store's clock when `lead` takes the lock */

static const struct muster_coordinator_kind *const astra = &muster_coordinator_astra;
static void *self;

/* Replace the coordinator by one that has not started. */
static inline void init_coordinator(void)
{
    const size_t size = (astra->size(&place) + 15) / 16 * 16;
    free(self);
    self = aligned_alloc(16, size);
    assert_non_null(self);
    memset(self, 0, size);
    astra->init(self, &config, &place);
}

static inline void advance(void)
{
    astra->advance(self, now, &out);
    keep_effects();
    assert_true(astra->deadline(self) > now);
}

static inline void start_with_seed(uint64_t seed)
{
    open_store();
    init_coordinator();
    const struct muster_input in = start_input(seed);
    astra->handle(self, &in, &out);
    advance();
    note_count = 0;
}

/* The member has started, and its first poll is under way. */
static inline int started(void **state)
{
    start_with_seed(42);
    return 0;
}

static inline int tear_down(void **state)
{
    free(self);
    self = NULL;
    return 0;
}

/* Let the timers run until then. No request is answered meanwhile. */
static inline void run_until(muster_time until)
{
    assert_true(until >= now);
    while (astra->deadline(self) <= until) {
        now = astra->deadline(self);
        advance();
    }
    now = until;
}

/* Let the timers run until a request of this kind is under way. */
static inline void await(enum muster_astra_ask ask)
{
    const muster_time latest = now + S(100);
    while (!asked[ask].is_open) {
        assert_true(astra->deadline(self) < latest);
        run_until(astra->deadline(self));
    }
}

static inline void end_request(enum muster_astra_ask ask, enum muster_status status,
                               struct muster_bytes data)
{
    const struct muster_input in = reply_input(ask, status, data);
    astra->handle(self, &in, &out);
    advance();
}

static inline void answer(enum muster_astra_ask ask, struct muster_bytes data)
{
    end_request(ask, MUSTER_STATUS_OK, data);
}

/* Answer the poll that is under way, or else the next one. */
static inline void answer_poll(void)
{
    await(POLL);
    answer(POLL, poll_reply());
}

static inline bool command(enum muster_verb verb)
{
    const struct muster_input in = {.kind = MUSTER_IN_COMMAND, .now = now, .command = {verb}};
    const bool is_taken = astra->command(self, &in, &out);
    advance();
    return is_taken;
}

/* The next poll shows the lock free, and the member takes it when the store's clock is `time`. */
static inline void take_lock(uint64_t time)
{
    static char attempt[MUSTER_ASTRA_ATTEMPT_MAX];
    store.lock = store.attempt = "";
    answer_poll();
    await(LOCK);
    snprintf(attempt, sizeof attempt, "%s", strrchr(asked[LOCK].words, '|') + 1);
    store.lock = "n2";
    store.attempt = attempt;
    answer(LOCK, time_reply(time));
}

/* The member has taken the lock at START. */
static inline int leading(void **state)
{
    started(state);
    take_lock(EPOCH);
    return 0;
}

static inline struct muster_standing standing(void)
{
    return astra->standing(self, now);
}

#endif
