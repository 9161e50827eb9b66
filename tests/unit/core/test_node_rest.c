/* SPDX-License-Identifier: Apache-2.0 */
/* When the parts of a member rest, and what ends that. tests/musterd/resting compares whole
 * runs. */
#include "core/coordinator/redis_state.h"
#include "core/node/node_rest.h"
#include "tests/lib/node_fixture.h"

/* A member that has led for long, between two polls. */
static int resting(void **state)
{
    settled(state);
    node_wait(n, S(40));
    while (!coordinator_rests(n->node) || n->node->coordinator_rest.poll_at == MUSTER_NEVER)
        node_wait(n, NODE_ROUND_TRIP);
    assert_true(node_says(n, "lease=leading"));
    node_mark(n);
    return 0;
}

static struct muster_redis_coordinator *coordinator(void)
{
    return n->node->coordinator;
}

static struct muster_basic_recovery *orchestrator(void)
{
    return n->node->orchestrator;
}

static bool may_coordinator_rest(void)
{
    return muster_redis_rest(coordinator(), n->now).until > 0;
}

static bool may_orchestrator_rest(void)
{
    return muster_basic_recovery_rests(orchestrator(), n->now);
}

/* The part may rest, but not while the field has this value. */
#define ASSERT_NO_REST(may_rest, field, value)                                                     \
    do {                                                                                           \
        const __typeof__(field) before = field;                                                    \
        assert_true(may_rest());                                                                   \
        (field) = value;                                                                           \
        assert_false(may_rest());                                                                  \
        (field) = before;                                                                          \
    } while (0)

TEST_IN(resting, coordinator_rests_only_while_no_rule_waits_for_time_to_pass)
{
    struct muster_redis_coordinator *c = coordinator();
    ASSERT_NO_REST(may_coordinator_rest, c->life, MUSTER_LIFE_LEAVING);
    ASSERT_NO_REST(may_coordinator_rest, c->lease.leader.fresh_from, n->now);
    ASSERT_NO_REST(may_coordinator_rest, c->lease.record.release_at, n->now + S(1));
    ASSERT_NO_REST(may_coordinator_rest, c->lease.state, MUSTER_LEASE_CONFIRMING);
    ASSERT_NO_REST(may_coordinator_rest, c->stuck.writes, true);
    ASSERT_NO_REST(may_coordinator_rest, c->stuck.asks.epoch, 1);
    ASSERT_NO_REST(may_coordinator_rest, c->stuck.unreached_since, n->now);
    ASSERT_NO_REST(may_coordinator_rest, c->self.unanswered, 1);
    ASSERT_NO_REST(may_coordinator_rest, c->replication.file.owed_since, n->now);
}

TEST_IN(resting, coordinator_rests_only_while_an_answer_of_the_store_is_no_news)
{
    struct muster_redis_coordinator *c = coordinator();
    ASSERT_NO_REST(may_coordinator_rest, c->store_lost, true);
    ASSERT_NO_REST(may_coordinator_rest, c->answered, c->heartbeat_at - n->config.renew_deadline);
    ASSERT_NO_REST(may_coordinator_rest, c->tag[MUSTER_ASK_SUBSCRIBE], 0);
    ASSERT_NO_REST(may_coordinator_rest, c->subscription.ended, 1);
}

TEST_IN(following, follower_rests_too)
{
    assert_true(may_coordinator_rest());
    assert_true(n->node->orchestrator_rests);
}

TEST_IN(resting, orchestrator_rests_only_without_intents_blocks_cooldowns_and_news)
{
    struct muster_basic_recovery *r = orchestrator();
    const uint32_t last = r->cfg->action_count - 1;
    ASSERT_NO_REST(may_orchestrator_rest, r->is_blocked, true);
    ASSERT_NO_REST(may_orchestrator_rest, r->again_at, n->now + 1);
    ASSERT_NO_REST(may_orchestrator_rest, r->intents.cooldowns.until[0], n->now + 1);
    ASSERT_NO_REST(may_orchestrator_rest, r->intents.cooldowns.until[last], n->now + 1);
    ASSERT_NO_REST(may_orchestrator_rest, r->intents.cooling, 1);
    ASSERT_NO_REST(may_orchestrator_rest, r->intents.news, true);
    ASSERT_NO_REST(may_orchestrator_rest, r->intents.withdrawn, true);
    r->intents.cooldowns.until[0] = n->now;
    assert_true(may_orchestrator_rest());
    assert_true(n->node->orchestrator_rests);
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_false(n->node->orchestrator_rests);
}

TEST_IN(resting, resting_coordinator_polls_once_and_in_time)
{
    const struct muster_redis_rest rest = {.until = n->now + 3, .poll_at = n->now + 2};
    n->node->coordinator_rest = rest;
    n->now = rest.poll_at - 1;
    node_timer(n);
    assert_int_equal(node_requests(n, "MGET {muster:muster}:leader"), 0);
    assert_int_equal(muster_node_deadline(n->node), rest.poll_at);
    n->now = rest.poll_at;
    node_timer(n);
    node_timer(n);
    assert_int_equal(node_requests(n, "MGET {muster:muster}:leader"), 1);
    assert_int_equal(n->node->coordinator_rest.until, rest.until);
}

TEST_IN(resting, late_poll_is_sent_at_the_time_of_its_input)
{
    n->node->coordinator_rest = (struct muster_redis_rest){.until = n->now + 3, .poll_at = n->now};
    n->node->promised_deadline = n->now++;
    node_timer(n);
    assert_int_equal(coordinator()->poll_sent, n->now);
}

/* An input long before the deadline, which touches both parts. */
static void stir(void)
{
    (void)touch(n->node);
    (void)wake(n->node);
    n->node->promised_deadline = MUSTER_NEVER;
    node_timer(n);
}

TEST_IN(resting, standing_and_rest_go_by_the_time_of_the_input)
{
    stir();
    assert_true(n->node->standing.leads && coordinator_rests(n->node));
    coordinator()->lease.leader.fresh_from = coordinator()->lease.leader.stalling_since = n->now;
    stir();
    assert_false(coordinator_rests(n->node));
}

TEST_IN(following, cooldown_that_counts_once_a_follower_leads_keeps_it_awake)
{
    orchestrator()->intents.cooldowns.until[MUSTER_ACTION_SAFE_MODE] = n->now + 1;
    stir();
    assert_false(n->node->orchestrator_rests);
}

TEST_IN(resting, local_ledger_that_waits_for_its_next_try_keeps_the_orchestrator_awake)
{
    n->node->local_ledger.file.step = MUSTER_DURABLE_TO_READ;
    n->node->local_ledger.file.from = n->now + 1;
    stir();
    node_timer(n);
    assert_int_equal(muster_node_deadline(n->node), n->now + 1);
}

/* A rest that begins anew has other times than this one. */
static bool goes_on_after(const char *message)
{
    const muster_time until = n->node->coordinator_rest.until = n->now + 1;
    node_push(n, message);
    return n->node->coordinator_rest.until == until;
}

TEST_IN(resting, state_of_a_live_member_and_news_of_work_end_no_rest)
{
    assert_true(goes_on_after("S n2 circuit=CLOSED mode=PRIMARY score=1000000"));
    assert_true(goes_on_after("I 2 -"));
    assert_false(goes_on_after("S stranger circuit=CLOSED mode=PRIMARY score=1000000"));
    assert_false(goes_on_after("W n2"));
}

/* The same for the reply to a request of this kind. MUSTER_FLAT_NIL: the request has failed. */
static bool goes_on_after_reply(enum muster_request_kind kind, enum muster_flat_type type)
{
    uint8_t room[32];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    const muster_time until = n->node->coordinator_rest.until = n->now + 1;
    muster_flat_text(&w, type, "OK");
    struct muster_input in = {.kind = MUSTER_IN_REPLY,
                              .tag = coordinator()->tag[kind] = UINT64_C(1) << 40 | kind,
                              .status = type == MUSTER_FLAT_NIL ? MUSTER_STATUS_UNKNOWN : 0,
                              .data = muster_flat_written(&w)};
    node_input(n, &in);
    return n->node->coordinator_rest.until == until;
}

TEST_IN(resting, success_of_a_routine_write_ends_no_rest_unless_the_next_one_waits)
{
    assert_true(goes_on_after_reply(MUSTER_ASK_HEALTH, MUSTER_FLAT_STATUS));
    assert_true(goes_on_after_reply(MUSTER_ASK_STATE, MUSTER_FLAT_STATUS));
    assert_true(goes_on_after_reply(MUSTER_ASK_DECISION, MUSTER_FLAT_STATUS));
    n->node->standing.unsaid = true;
    assert_true(goes_on_after_reply(MUSTER_ASK_RECORD, MUSTER_FLAT_STATUS));
    assert_false(n->node->standing.unsaid);
    assert_false(goes_on_after_reply(MUSTER_ASK_WAKE, MUSTER_FLAT_STATUS));
    assert_false(goes_on_after_reply(MUSTER_ASK_HEALTH, MUSTER_FLAT_ERROR));
    assert_true(goes_on_after_reply(MUSTER_ASK_HEALTH, MUSTER_FLAT_STATUS));
    assert_false(goes_on_after_reply(MUSTER_ASK_HEALTH, MUSTER_FLAT_NIL));
    coordinator()->lease.publish = true;
    assert_false(goes_on_after_reply(MUSTER_ASK_RECORD, MUSTER_FLAT_STATUS));
}

TEST_IN(set_up, copies_of_the_shipped_tables_never_rest)
{
    static struct muster_coordinator_kind own_coordinator;
    static struct muster_orchestrator_kind own_orchestrator;
    own_coordinator = muster_coordinator_redis;
    own_orchestrator = muster_orchestrator_recovery;
    n->parts.coordinator = &own_coordinator;
    n->parts.orchestrator = &own_orchestrator;
    node_start(n, true);
    node_wait(n, S(60));
    assert_true(may_coordinator_rest() && may_orchestrator_rest());
    assert_false(coordinator_rests(n->node) || n->node->orchestrator_rests);
}
