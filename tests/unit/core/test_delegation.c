/* SPDX-License-Identifier: Apache-2.0 */
/* Both sides of an action that runs on its subject, with messages lost, repeated and late. */
#include "core/flat.h"
#include "core/node/delegation_leader.h"
#include "core/node/delegation_subject.h"
#include "core/notes.h"
#include "tests/lib/unit_test.h"

#define S      MUSTER_SECOND
#define AHEAD  (1000 * S) /* the subject's clock */
#define INTENT 4711
#define EPOCH  3
#define UNTIL  (12 * S)

static const char *const names[] = {"n1", "n2"};
static const struct muster_place places[] = {{0, 2, 2, names}, {1, 2, 2, names}};
static struct muster_config config;
static struct muster_delegation_leader leader;
static struct muster_delegation_subject subject;
static struct muster_effects out;
static struct muster_leadership leadership;

static void restart_subject(uint64_t number)
{
    subject = (struct muster_delegation_subject){&config, &places[1], number};
}

static struct muster_effect *dispatch(const char *whom)
{
    static uint8_t room[128];
    const char *const texts[] = {"safe_mode", whom, "it is ill", "{\"a\": \"1:2 3\"}"};
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 4);
    for (uint32_t i = 0; i < 4; i++)
        muster_flat_text(&w, MUSTER_FLAT_BULK, texts[i]);
    struct muster_effect *e = muster_effects_add(&out, MUSTER_OUT_ACTION);
    *e = (struct muster_effect){.kind = MUSTER_OUT_ACTION,
                                .tag = INTENT,
                                .action = {EPOCH, 1, UNTIL, 30 * S},
                                .data = muster_flat_written(&w)};
    muster_delegation_intercept(&leader, 0, e, &out);
    return e;
}

static void begin(void)
{
    muster_config_defaults(&config);
    muster_config_finish(&config);
    config.max_clock_drift_ppm = 10000;
    config.recovery.action[MUSTER_ACTION_SAFE_MODE].runs_on = MUSTER_RUNS_ON_SUBJECT;
    leader = (struct muster_delegation_leader){&config, &places[0]};
    leadership = (struct muster_leadership){EPOCH, "n1", UNTIL};
    restart_subject(100);
    out.count = out.used = 0;
    assert_int_equal(dispatch("n2")->note, MUSTER_NOTE_ACTION_DELEGATED);
}

static struct muster_delegation_message over_the_wire(const struct muster_delegation_message *m)
{
    char room[MUSTER_DELEGATION_TEXT_MAX];
    struct muster_text t = muster_text_in(room, sizeof room);
    struct muster_delegation_message read;
    assert_non_null(m);
    muster_delegation_write(m, &t);
    assert_true(muster_delegation_parse(muster_text_written(&t), &read));
    return read;
}

static struct muster_delegation_message sent(muster_time now)
{
    return over_the_wire(muster_delegation_next(&leader, now));
}

static void answer(muster_time now)
{
    struct muster_delegation_message m;
    while (muster_tickets_answer(&subject, AHEAD + now, &m)) {
        m = over_the_wire(&m);
        muster_delegation_answered(&leader, now, &m, &leadership);
    }
}

static void deliver(struct muster_delegation_message m, muster_time now)
{
    muster_tickets_asked(&subject, AHEAD + now, &m, false, &out);
    answer(now);
}

static struct muster_delegation_message granted(void)
{
    begin();
    deliver(sent(0), 0);
    return sent(0);
}

static uint32_t count(uint16_t kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < out.count; i++)
        n += out.at[i].kind == kind;
    return n;
}

static void finish(uint64_t result, muster_time now)
{
    const struct muster_input in = {.tag = INTENT, .action = {result, 1, EPOCH}};
    assert_true(muster_tickets_ended(&subject, &in));
    answer(now);
}

static struct muster_input result_at(muster_time now)
{
    struct muster_input in;
    assert_true(muster_delegation_result(&leader, now, &in, &out));
    assert_int_equal(muster_delegation_due(&leader, true), MUSTER_NEVER);
    return in;
}

TEST(own_action_stays_with_the_executor)
{
    begin();
    assert_int_equal(dispatch("n1")->kind, MUSTER_OUT_ACTION);
}

TEST(repeated_grant_starts_once_with_its_texts)
{
    const struct muster_delegation_message grant = granted();
    assert_string_equal(grant.params, "{\"a\": \"1:2 3\"}");
    deliver(grant, S);
    deliver(grant, S);
    finish(MUSTER_RESULT_TIMED_OUT, 2 * S);
    deliver(grant, 2 * S);
    assert_int_equal(count(MUSTER_OUT_ACTION), 1);
    assert_int_equal(result_at(2 * S).action.result, MUSTER_RESULT_TIMED_OUT);
}

TEST(deadline_allows_for_both_clocks_drifting)
{
    const struct muster_delegation_message grant = granted();
    assert_in_range(grant.time, AHEAD + UNTIL * 97 / 100, AHEAD + UNTIL * 99 / 101);
    deliver(grant, grant.time - AHEAD);
    assert_int_equal(count(MUSTER_OUT_ACTION), 0);
    assert_int_equal(result_at(UNTIL).action.result, MUSTER_RESULT_FENCED);
}

TEST(later_epoch_refuses_a_grant_and_tells_the_leader)
{
    const struct muster_delegation_message grant = granted();
    subject.highest = EPOCH + 1;
    deliver(grant, S);
    const struct muster_input in = result_at(S);
    assert_int_equal(count(MUSTER_OUT_ACTION), 0);
    assert_int_equal(in.action.result, MUSTER_RESULT_FENCED);
    assert_int_equal(in.action.epoch, EPOCH + 1);
}

TEST(next_epoch_waits_until_the_cancelled_command_has_exited)
{
    struct muster_delegation_message next = granted();
    deliver(next, S);
    next.intent++;
    next.epoch++;
    next.ticket++;
    next.verb = MUSTER_DELEGATION_ASK;
    deliver(next, S);
    muster_tickets_enforce(&subject, AHEAD + S, false, &out);
    next.verb = MUSTER_DELEGATION_RUN;
    deliver(next, S);
    assert_int_equal(count(MUSTER_OUT_CANCEL), 1);
    assert_int_equal(count(MUSTER_OUT_ACTION), 1);
    finish(MUSTER_RESULT_CANCELLED, 2 * S);
    deliver(next, 2 * S);
    assert_int_equal(count(MUSTER_OUT_ACTION), 2);
}

TEST(restarted_subject_ignores_the_grant_and_its_refusal_counts_for_nothing)
{
    begin();
    const struct muster_delegation_message ask = sent(0);
    deliver(ask, 0);
    const struct muster_delegation_message grant = sent(0);
    restart_subject(200);
    deliver(ask, S);
    deliver(grant, S);
    subject.highest = EPOCH + 1;
    deliver(ask, S);
    assert_int_equal(count(MUSTER_OUT_ACTION), 0);
    assert_true(muster_delegation_has_grants(&leader));
    assert_true(muster_delegation_due(&leader, false) > UNTIL + config.stop_time);
    assert_int_equal(result_at(2 * UNTIL).action.result, MUSTER_RESULT_UNKNOWN);
}

TEST(only_a_running_command_gets_a_later_deadline)
{
    const struct muster_delegation_message grant = granted();
    struct muster_delegation_message ask = grant;
    ask.verb = MUSTER_DELEGATION_ASK;
    leadership.until = 2 * UNTIL;
    deliver(ask, S);
    assert_int_equal(sent(2 * S).time, grant.time);
    deliver(grant, 2 * S);
    assert_int_equal(muster_tickets_due(&subject), grant.time);
    deliver(sent(2 * S), 2 * S);
    assert_true(muster_tickets_due(&subject) > grant.time + UNTIL / 2);
}

TEST(cancel_that_overtakes_the_grant_prevents_the_start)
{
    const struct muster_delegation_message grant = granted();
    struct muster_effect cancel = {.kind = MUSTER_OUT_CANCEL, .tag = INTENT};
    muster_delegation_intercept(&leader, S, &cancel, &out);
    deliver(sent(S), S);
    deliver(grant, S);
    assert_int_equal(count(MUSTER_OUT_ACTION), 0);
    assert_int_equal(result_at(S).action.result, MUSTER_RESULT_CANCELLED);
}

TEST(subject_that_shuts_down_refuses)
{
    begin();
    const struct muster_delegation_message ask = sent(0);
    muster_tickets_asked(&subject, AHEAD, &ask, true, &out);
    answer(0);
    assert_int_equal(result_at(0).action.result, MUSTER_RESULT_FAILED);
}

TEST(subject_whose_tickets_all_run_issues_no_other)
{
    begin();
    for (uint32_t i = 0; i < MUSTER_TICKETS_MAX; i++)
        subject.at[i] = (struct muster_ticket){.intent = i + 1, .state = MUSTER_DELEGATION_RUNS};
    deliver(sent(0), 0);
    assert_int_equal(subject.next_number, 100);
    for (uint32_t i = 0; i < MUSTER_TICKETS_MAX; i++)
        assert_int_equal(subject.at[i].intent, i + 1);
}

TEST(malformed_messages_are_rejected)
{
    static const char *const texts[] = {
        "",
        "G walk 0 n2 a 1 1 1 1 1 1 0 0 0: 0: 0:",
        "G run 0 n2 a 0 1 1 1 1 1 0 0 0: 0: 0:",
        "G run 0 n2 a 1 0 1 1 1 1 0 0 0: 0: 0:",
        "G run 0 n2 a 1 1 0 1 1 1 0 0 0: 0: 0:",
        "G run 0 n2 a 4503599627370496 1 1 1 1 1 0 0 0: 0: 0:",
        "G ended 0 n2 a 1 1 1 1 1 1 7 0 0: 0: 0:",
        "G run 0 n2 an_action_whose_name_is_too_long 1 1 1 1 1 1 0 0 0: 0: 0:",
        "G run 0 n2 a 1 1 1 1 1 1 0 0 0: 0: 2:x",
        "G run 0 n2 a 1 1 1 1 1 1 0 0 0: 0 0: 0:",
        "G run 0 n2 a 1 1 1 1 1 1 0 0 0: 0:"};
    struct muster_delegation_message m;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        assert_false(muster_delegation_parse(muster_text_bytes(texts[i]), &m));
    assert_true(muster_delegation_parse(
        muster_text_bytes("G run 0 n2 a 1 1 1 1 1 1 0 0 0: 0: 1:x of a later version"), &m));
}
