/* SPDX-License-Identifier: Apache-2.0 */
/* Failovers in the world: who talks to which server, and after which pauses. */
#include "sim/scenario.h"
#include "sim/world.h"
#include "tests/lib/simulate.h"

#include <stdio.h>
#include <string.h>

#define MEMBERS 3

/* What was seen of the run so far. */
struct seen {
    muster_time last[MEMBERS][2]; /* a command of a member was executed by a server */
    uint32_t left[MEMBERS];       /* connections that a member ended as its server is a replica */
    uint32_t pauses[MEMBERS];     /* that made a member wait */
    muster_dur longest[MEMBERS];  /* of them */
    muster_time refused[2];       /* first and last request that was refused */
};

static void look(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct seen *s = cookie;
    (void)w;
    if (r->kind == MUSTER_EVENT_EXECUTED)
        s->last[r->process][r->arg[0]] = r->time;
    if (r->kind == MUSTER_EVENT_REPLICA_LEFT)
        s->left[r->process]++;
    if (r->kind == MUSTER_EVENT_RECONNECT_PAUSE) {
        s->pauses[r->process]++;
        if (r->arg[1] > s->longest[r->process])
            s->longest[r->process] = r->arg[1];
    }
    if (r->kind == MUSTER_EVENT_INPUT + MUSTER_IN_REPLY && r->status == MUSTER_STATUS_REFUSED) {
        s->refused[0] = s->refused[0] ? s->refused[0] : r->time;
        s->refused[1] = r->time;
    }
}

/* Run a timeline of three members, a primary and a replica. */
static struct seen run(const char *timeline)
{
    char text[1024];
    struct seen seen = {0};
    snprintf(text, sizeof text,
             "version: 2\nname: t\nduration: 60s\nseeds: 3\ncluster: {nodes: 3}\n"
             "store: {replicas: 1}\ntimeline:\n%s",
             timeline);
    struct muster_scenario *s = scenario_from(text, &muster_registry_builtin);
    assert_int_equal(simulate(s, 3, look, &seen).code, MUSTER_RUN_PASSED);
    muster_scenario_free(s);
    return seen;
}

TEST(members_leave_a_demoted_primary_by_themselves)
{
    const struct seen s = run("  - {at: 30s, store: demote}\n");
    for (uint32_t p = 0; p < MEMBERS; p++) {
        assert_int_equal(s.left[p], 1);
        assert_int_equal(s.pauses[p], 0);
        assert_in_range(s.last[p][0], 30 * MUSTER_SECOND, 36 * MUSTER_SECOND); /* a heartbeat */
        assert_true(s.last[p][1] > 55 * MUSTER_SECOND);
    }
    assert_int_equal(s.refused[0], 0);
}

TEST(a_demoted_primary_can_be_promoted_again)
{
    const struct seen s = run("  - {at: 20s, store: demote}\n  - {at: 40s, store: demote}\n");
    for (uint32_t p = 0; p < MEMBERS; p++) {
        assert_int_equal(s.left[p], 2);
        assert_true(s.last[p][0] > 55 * MUSTER_SECOND);
    }
}

TEST(a_stale_address_leads_back_to_the_old_primary)
{
    const struct seen s = run("  - {at: 20s, for: 20s, store: stale_address}\n"
                              "  - {at: 20s, store: demote}\n");
    for (uint32_t p = 0; p < MEMBERS; p++) {
        /* which is no primary any more, so nothing is handed over to it */
        assert_in_range(s.last[p][0], 20 * MUSTER_SECOND, 26 * MUSTER_SECOND);
        assert_true(s.left[p] > 3);
        assert_true(s.last[p][1] > 55 * MUSTER_SECOND);
    }
}

TEST(tries_to_reach_a_dead_server_are_paced)
{
    const struct seen s = run("  - {at: 20s, for: 20s, store: crash}\n");
    for (uint32_t p = 0; p < MEMBERS; p++) {
        assert_true(s.pauses[p] > 3);
        assert_in_range(s.longest[p], 500 * MUSTER_MILLISECOND, MUSTER_SECOND);
        assert_int_equal(s.left[p], 0);
    }
    assert_in_range(s.refused[0], 20 * MUSTER_SECOND, 22 * MUSTER_SECOND);
    assert_in_range(s.refused[1], 38 * MUSTER_SECOND, 41 * MUSTER_SECOND);
}

/* A failover that moves its clients asks nothing of them. */
TEST(clients_of_a_failover_are_moved)
{
    const struct seen s = run("  - {at: 20s, store: failover, stay: [n1]}\n"
                              "  - {at: 30s, reset: all}\n  - {at: 40s, store: rejoin}\n");
    assert_in_range(s.last[0][0], 38 * MUSTER_SECOND, 41 * MUSTER_SECOND);
    assert_in_range(s.last[1][0], 18 * MUSTER_SECOND, 21 * MUSTER_SECOND);
    for (uint32_t p = 0; p < MEMBERS; p++) {
        assert_int_equal(s.left[p], 0);
        assert_true(s.last[p][1] > 55 * MUSTER_SECOND);
    }
}
