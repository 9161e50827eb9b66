/* SPDX-License-Identifier: Apache-2.0 */
/* Situations of the node `n` of node_fixture.h with `wire: bridge`. For one program file each. */
#ifndef MUSTER_TESTS_LIB_BRIDGE_FIXTURE_H
#define MUSTER_TESTS_LIB_BRIDGE_FIXTURE_H

#include "tests/lib/node_fixture.h"

#include <string.h>

#define MS(count) ((muster_dur)(count)*MUSTER_MILLISECOND)

/* Kinds of requests, and how their words begin. */
#define LEGACY_POLL (MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_POLL)
#define LEGACY_LOCK (MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_LOCK)
#define LEGACY_TIME (MUSTER_ASTRA_TAG + MUSTER_ASTRA_ASK_TIME)
#define POLL_WORDS  "MGET astra:"
#define LOCK_WORDS  "EVAL local holder"

/* n has not started. n2 is a bridge, too; n3 speaks the legacy wire and has no native record. */
static inline int bridge(void **state)
{
    set_up(state);
    n->config.wire = MUSTER_WIRE_BRIDGE;
    n->peer[2].up = false;
    n->store_time = UINT64_C(1767225600000042);
    n->error = "READONLY no";
    return 0;
}

/* n wants to campaign, but n3 has the lock. */
static inline int bridge_waiting(void **state)
{
    bridge(state);
    strcpy(n->lock, "n3");
    node_start(n, true);
    node_wait(n, S(20) + MS(200));
    return 0;
}

static inline int bridge_leading(void **state)
{
    bridge(state);
    node_start(n, true);
    node_wait(n, S(20) + MS(200));
    assert_true(node_says(n, "lease=leading"));
    return 0;
}

/* Let time pass until just after the next request that begins with these words. Returns when it was
 * sent. */
static inline muster_time await_request(const char *words)
{
    const uint32_t before = node_requests(n, words);
    const muster_time latest = n->now + S(60);
    while (node_requests(n, words) == before) {
        assert_true(n->now < latest);
        node_wait(n, MS(50));
    }
    return node_request(n, words)->at;
}

/* A twin that is active has answered, and its incarnation is the lower one. */
static inline void refuse_for_twin(void)
{
    node_push(n, "A n1 00000000776f72300000000000001234 00000000000000010000000000000001 A");
    assert_true(node_says(n, "life=refused"));
}

#endif
