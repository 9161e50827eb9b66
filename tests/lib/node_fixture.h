/* SPDX-License-Identifier: Apache-2.0 */
/* The node `n` of a test, and the situations in which tests begin. For one program file each. */
#ifndef MUSTER_TESTS_LIB_NODE_FIXTURE_H
#define MUSTER_TESTS_LIB_NODE_FIXTURE_H

#include "core/lease/voter_state.h"
#include "tests/lib/scripted_node.h"
#include "tests/lib/unit_test.h"

#define S(seconds) ((muster_dur)(seconds)*MUSTER_SECOND)

static struct scripted_node *n;

static inline int tear_down(void **state)
{
    assert_int_equal(n->spins, 0);
    node_close(n);
    return 0;
}

/* n has not started. It is n1 of three voters; the others promise and echo what they read. */
static inline int set_up(void **state)
{
    n = node_open(&(struct node_options){.peers_vote = true});
    return 0;
}

/* n has just started in a new cluster. */
static inline int fresh(void **state)
{
    set_up(state);
    node_start(n, true);
    return 0;
}

/* n2 leads with (1, NODE_ATTEMPT), which n has promised. */
static inline int following(void **state)
{
    fresh(state);
    node_wait(n, S(13));
    node_foreign_leader(n, 1, NODE_ATTEMPT, 0);
    node_wait(n, S(4));
    assert_true(node_says(n, "promise=1"));
    return 0;
}

static inline int leading(void **state)
{
    fresh(state);
    node_wait(n, S(17));
    assert_true(node_says(n, "lease=leading epoch=1"));
    return 0;
}

/* As `leading`, three seconds later, and the log is empty. */
static inline int settled(void **state)
{
    leading(state);
    node_wait(n, S(3));
    node_mark(n);
    return 0;
}

/* What n has last written about itself: to Redis, and to its disk. */
static inline struct muster_member_record own_record(void)
{
    struct muster_member_record r;
    assert_int_equal(muster_member_record_parse(&r, muster_text_bytes(n->own)), 0);
    return r;
}

static inline struct muster_voter_state own_state(void)
{
    struct muster_voter_state s;
    assert_int_equal(muster_voter_state_decode(&s, (struct muster_bytes){n->disk, n->disk_size}),
                     0);
    return s;
}

#endif
