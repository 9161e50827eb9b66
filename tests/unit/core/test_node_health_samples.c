/* SPDX-License-Identifier: Apache-2.0 */
/* When a member asks for its health, and what it makes of the answer. */
#include "tests/lib/played_parts_fixture.h"

#define HEALTHY "system=HEALTHY failed=0 total=7 circuit=CLOSED retry=STABLE"

static const struct muster_effect *last_request(void)
{
    assert_non_null(node_effect(n, MUSTER_OUT_REQUEST));
    return &node_effect(n, MUSTER_OUT_REQUEST)->effect;
}

/* ---- requests ---- */

TEST_IN(with_played_parts, health_is_asked_for_at_the_start_and_with_each_heartbeat)
{
    played.orchestrator.local_ledger = NULL; /* else the first sample waits for it */
    node_start(n, false);
    assert_int_equal(last_request()->request.endpoint, MUSTER_ENDPOINT_HEALTH);
    assert_int_equal(last_request()->request.timeout, n->config.request_timeout);
    assert_int_equal(last_request()->request.master, 0);
    assert_int_equal(muster_node_deadline(n->node), NODE_START + n->config.heartbeat_every);
    node_stall(n, n->config.heartbeat_every + 7);
    node_timer(n);
    assert_int_equal(muster_node_deadline(n->node), n->now + n->config.heartbeat_every);
}

TEST_IN(with_played_parts, an_orchestrator_that_is_not_ready_delays_the_first_sample)
{
    played.is_ready = false;
    node_start(n, false);
    assert_int_equal(node_requests(n, ""), 0);
    assert_int_equal(muster_node_deadline(n->node), NODE_START + n->config.heartbeat_every);
}

TEST_IN(started_with_played_parts, an_input_can_make_the_next_sample_more_urgent)
{
    played.sample_at = n->now + S(1);
    node_command(n, MUSTER_VERB_TRIGGER, "");
    assert_int_equal(muster_node_deadline(n->node), played.sample_at);
}

TEST_IN(with_played_parts, only_one_request_is_under_way)
{
    n->answer[MUSTER_TAG_SAMPLE] = NODE_HANG;
    node_start(n, false);
    node_wait(n, 3 * n->config.heartbeat_every);
    assert_int_equal(node_requests(n, ""), 1);
}

TEST_IN(with_played_parts, a_reply_counts_only_with_the_tag_of_the_open_request)
{
    played.orchestrator.local_ledger = NULL; /* else the first sample waits for it */
    node_start(n, false);
    struct muster_input former = {.kind = MUSTER_IN_REPLY, .tag = last_request()->tag};
    struct muster_input untagged = {.kind = MUSTER_IN_REPLY};
    node_wait(n, S(1));
    forget_calls();
    node_input(n, &untagged);
    node_run(n, NODE_START + n->config.heartbeat_every);
    node_input(n, &former);
    assert_int_equal(calls("observe"), 0);
    node_wait(n, NODE_ROUND_TRIP);
    assert_int_equal(calls("observe"), 1);
}

/* ---- replies ---- */

/* Answer the next request with these bytes. */
static void reply_with(enum muster_status status, enum muster_flat_type type,
                       struct muster_bytes text)
{
    static uint8_t room[4096];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_bytes(&w, type, text.at, text.size);
    node_run(n, muster_node_deadline(n->node));
    struct muster_input in = {.kind = MUSTER_IN_REPLY,
                              .status = (uint16_t)status,
                              .tag = last_request()->tag,
                              .data = muster_flat_written(&w)};
    in.reply.endpoint = MUSTER_ENDPOINT_HEALTH;
    forget_calls();
    node_input(n, &in);
    assert_int_equal(calls("observe"), 1);
}

static void sample(const char *text)
{
    reply_with(MUSTER_STATUS_OK, MUSTER_FLAT_BULK, muster_text_bytes(text));
}

static int healthy(void **state)
{
    started_with_played_parts(state);
    n->answer[MUSTER_TAG_SAMPLE] = NODE_HANG;
    sample(HEALTHY);
    assert_int_equal(played.health.system, MUSTER_SYSTEM_HEALTHY);
    return 0;
}

TEST_IN(healthy, a_request_that_fails_makes_the_health_unknown_whatever_its_bytes)
{
    reply_with(MUSTER_STATUS_UNKNOWN, MUSTER_FLAT_BULK, muster_text_bytes(HEALTHY));
    assert_int_equal(played.health.system, MUSTER_SYSTEM_UNKNOWN);
    sample(HEALTHY);
    reply_with(MUSTER_STATUS_OK, MUSTER_FLAT_ERROR, muster_text_bytes(HEALTHY));
    assert_int_equal(played.health.system, MUSTER_SYSTEM_UNKNOWN);
}

TEST_IN(healthy, each_sample_counts_however_much_it_resembles_an_earlier_one)
{
    static const struct {
        const char *text;
        uint64_t failed;
    } row[] = {
        {"failed=12", 12}, {"failed=12", 12},          {"failed=1", 1},   {"failed=12", 12},
        {"failed=13", 13}, {"", MUSTER_COUNT_UNKNOWN}, {"failed=14", 14}, {"failed=13", 13},
    };
    for (size_t i = 0; i < sizeof row / sizeof row[0]; i++) {
        sample(row[i].text);
        assert_int_equal(played.health.failed_components, row[i].failed);
        assert_int_equal(played.vote.failed, row[i].failed);
    }
}

TEST_IN(healthy, a_sample_of_null_bytes_is_unknown)
{
    static const uint8_t nulls[sizeof HEALTHY - 1];
    reply_with(MUSTER_STATUS_OK, MUSTER_FLAT_BULK, (struct muster_bytes){nulls, sizeof nulls});
    assert_int_equal(played.health.system, MUSTER_SYSTEM_UNKNOWN);
}

TEST_IN(healthy, a_long_sample_is_read_to_its_end_and_is_replaced_like_any_other)
{
    char text[3000];
    memset(text, 'x', sizeof text);
    memcpy(text + sizeof text - sizeof " failed=4", " failed=4", sizeof " failed=4");
    sample(text);
    assert_int_equal(played.health.failed_components, 4);
    sample("");
    assert_int_equal(played.health.failed_components, MUSTER_COUNT_UNKNOWN);
}

TEST_IN(healthy, health_is_noted_when_its_score_its_circuit_or_its_failures_change)
{
    static const struct {
        const char *text;
        uint32_t notes;
    } row[] = {
        {HEALTHY, 0},
        {"system=HEALTHY failed=0 total=8 circuit=CLOSED retry=STABLE", 0},
        {"system=HEALTHY failed=0 total=8 circuit=CLOSED retry=ELEVATED", 1},
        {"system=HEALTHY failed=2 total=8 circuit=CLOSED retry=ELEVATED", 1},
        {"system=HEALTHY failed=2 total=8 circuit=UNKNOWN retry=ELEVATED", 1},
        {"system=HEALTHY failed=2 total=8 circuit=HALF_OPEN retry=ELEVATED", 1}, /* same score */
    };
    for (size_t i = 0; i < sizeof row / sizeof row[0]; i++) {
        sample(row[i].text);
        assert_int_equal(node_notes(n, MUSTER_NOTE_HEALTH), row[i].notes);
    }
    const uint64_t expected[4] = {400000 + 175000 + 125000, MUSTER_HEALTH_DEGRADED, 2,
                                  MUSTER_CIRCUIT_HALF_OPEN};
    assert_memory_equal(node_note(n, MUSTER_NOTE_HEALTH)->effect.arg, expected, sizeof expected);
}

TEST_IN(set_up, health_is_noted_before_the_action_that_it_calls_for)
{
    n->health = "circuit=OPEN open_s=301";
    node_start(n, true);
    node_wait(n, S(1));
    assert_non_null(node_note(n, MUSTER_NOTE_HEALTH));
    assert_non_null(node_note(n, MUSTER_NOTE_ACTION_STARTED));
    assert_true(node_note(n, MUSTER_NOTE_HEALTH) < node_note(n, MUSTER_NOTE_ACTION_STARTED));
}

TEST_IN(healthy, a_cycle_follows_the_observation_of_the_one_sample_that_it_was_due_for)
{
    played.wants_cycle = true;
    sample(HEALTHY);
    assert_true(first_call("observe") < first_call("cycle"));
    played.wants_cycle = false;
    sample(HEALTHY);
    assert_int_equal(calls("cycle"), 0);
}
