/* SPDX-License-Identifier: Apache-2.0 */
/* What a policy sees of members, commands and cancelled grants, and how commands are answered. */
#include "core/recovery/labels.h"
#include "core/recovery/policy_numbers.h"
#include "tests/lib/recovery_fixture.h"

#define NAMES(...) ((const char *const[]){__VA_ARGS__, NULL})
#define S          MUSTER_SECOND

static void (*behave)(struct muster_situation *s);
static struct muster_member_status status[MEMBERS];
static struct muster_policy_run last;
static uint32_t history_count;
static char long_text[400];

static void decide(struct muster_situation *s)
{
    last = s->members[1].last;
    history_count = s->history_count;
    if (behave)
        behave(s);
}

static const struct muster_policy policy = {
    .name = "p",
    .actions = NAMES("safe_mode", "cache_purge"),
    .requests = NAMES("safe_mode"),
    .messages = (const struct muster_policy_message[]){
        {"go"}, {"skip", .has_member = true}, {"say", .has_text = true}, {0}},
    .numbers = (const struct muster_policy_number[]){{"lag"}, {"load"}, {0}},
    .labels = NAMES("zone"),
    .decide = decide};

static void begin(void)
{
    set_up(NULL);
    config.policy = &policy;
    config.recovery.action[MUSTER_ACTION_SAFE_MODE].cooldown_per = MUSTER_COOLDOWN_PER_MEMBER;
    muster_basic_recovery_use_policy(&r, &config);
    leader.holds = true;
    memset(long_text, 'x', sizeof long_text - 1);
}

static void command(uint64_t verb, const char *text, const struct muster_authority *a)
{
    struct muster_turn t = turn(S, a);
    clear_out();
    muster_basic_recovery_command(&r, &t, verb, muster_text_bytes(text));
}

static void decision(muster_time now, void (*behavior)(struct muster_situation *s))
{
    const struct muster_sight sight = {&status[0].health, subjects, MEMBERS, status};
    struct muster_turn t = turn(now, &leader);
    behave = behavior;
    clear_out();
    muster_basic_recovery_cycle(&r, &t, &sight);
}

static void advance(muster_time now, const struct muster_authority *a)
{
    struct muster_turn t = turn(now, a);
    clear_out();
    muster_orchestrator_recovery.advance(&r, &t);
}

static void assert_refused(const char *why, bool by_policy)
{
    const struct muster_effect *e = find(MUSTER_OUT_NOTE, MUSTER_NOTE_POLICY_REFUSED);
    assert_non_null(e);
    if (!memmem(e->data.at, e->data.size, why, strlen(why)))
        fail_msg("'%.*s' lacks '%s'", (int)e->data.size, (const char *)e->data.at, why);
    assert_int_equal(e->arg[0], by_policy);
}

static void request_for_n2(struct muster_situation *s)
{
    muster_policy_request(s, 0, 1, NULL);
}

static void refuse_at_length(struct muster_situation *s)
{
    muster_policy_accept(s);
    muster_policy_refuse(s, long_text);
}

/* ---- commands ---- */

TEST(invalid_commands_never_reach_the_policy)
{
    static const struct {
        uint64_t verb;
        const char *text, *why;
    } cases[] = {
        {MUSTER_VERB_REQUEST, "cache_purge n1", "no such request; it takes safe_mode"},
        {MUSTER_VERB_REQUEST, "safe_mode", "needs a member"},
        {MUSTER_VERB_REQUEST, "safe_mode n4", "no member has that name"},
        {MUSTER_VERB_TELL, "", "it takes go, skip, say"},
        {MUSTER_VERB_TELL, "go n1", "no member or text"},
        {MUSTER_VERB_TELL, "skip n1 n2", "takes no text"},
        {MUSTER_VERB_TELL, long_text, "too long"},
    };
    char line[300];
    begin();
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        command(cases[i].verb, cases[i].text, &leader);
        assert_refused(cases[i].why, false);
    }
    snprintf(line, sizeof line, "say %.256s", long_text);
    command(MUSTER_VERB_TELL, line, &leader);
    assert_refused("over 255 bytes", false);
    line[strlen(line) - 1] = 0;
    command(MUSTER_VERB_TELL, line, &leader);
    assert_int_equal(out.count, 0);
}

TEST(a_command_is_refused_if_no_decision_will_see_it)
{
    begin();
    command(MUSTER_VERB_TELL, "go", &leader);
    advance(S, &follower);
    assert_refused("go: this member is not the acting leader", false);
    config.recovery.enabled = false;
    command(MUSTER_VERB_TELL, "go", &leader);
    assert_refused("enabled: false", false);
    leader.draining = true;
    command(MUSTER_VERB_TELL, "go", &leader);
    assert_refused("shutting down", false);
    r.intents.policy = NULL;
    command(MUSTER_VERB_TELL, "go", &leader);
    assert_refused("no policy", false);
}

TEST(the_next_command_is_decided_once_the_last_is_stored)
{
    begin();
    command(MUSTER_VERB_TELL, "go", &leader);
    command(MUSTER_VERB_TELL, "skip n1", &leader);
    decision(S, muster_policy_accept);
    muster_intents_entrusted(&r.intents, 1);
    for (leader.held = 0; leader.held <= 1; leader.held++) {
        advance(S, &leader);
        assert_int_equal(muster_basic_recovery_idle(&r), leader.held);
        decision(S, NULL);
        assert_int_equal(count_notes(MUSTER_NOTE_POLICY_REFUSED), leader.held);
    }
    assert_refused("skip n1: the policy has not accepted it", true);
}

TEST(an_acceptance_is_stored_with_the_next_ledger)
{
    begin();
    command(MUSTER_VERB_TELL, "go", &leader);
    decision(S, muster_policy_accept);
    assert_int_equal(count_notes(MUSTER_NOTE_POLICY_ACCEPTED), 1);
    assert_true(r.intents.news);
    muster_intents_entrusted(&r.intents, 2);
    for (leader.held = 1; leader.held <= 3; leader.held++) {
        assert_int_equal(muster_basic_recovery_rests(&r, S), leader.held == 3);
        advance(S, &leader);
        assert_int_equal(count_notes(MUSTER_NOTE_POLICY_STORED), leader.held == 2);
    }
    decision(S, muster_policy_accept); /* the command is gone */
    assert_int_equal(count_notes(MUSTER_NOTE_POLICY_FAULT), 1);
}

TEST(the_ledger_of_a_later_epoch_confirms_nothing)
{
    begin();
    command(MUSTER_VERB_TELL, "go", &leader);
    decision(S, muster_policy_accept);
    muster_intents_entrusted(&r.intents, 1);
    leader.epoch++;
    leader.held = 1;
    advance(S, &leader);
    assert_int_equal(out.count, 0);
}

static void request_nonsense(struct muster_situation *s)
{
    muster_policy_accept(s);
    muster_policy_request(s, 9, 0, NULL);
}

TEST(a_refusal_says_why)
{
    static const struct {
        void (*behavior)(struct muster_situation *s);
        const char *why;
    } cases[] = {{NULL, "has not accepted it"},
                 {refuse_at_length, "xx..."},
                 {request_for_n2, "safe_mode needs the operator's resume"},
                 {request_nonsense, "decision was invalid"}};
    begin();
    leader.paused = true;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        command(MUSTER_VERB_REQUEST, "safe_mode n2", &leader);
        decision(S, cases[i].behavior);
        assert_refused(cases[i].why, cases[i].behavior != request_nonsense);
    }
}

TEST(only_a_grant_for_its_member_accepts_a_request)
{
    for (int matches = 0; matches < 2; matches++) {
        begin();
        command(MUSTER_VERB_REQUEST, matches ? "safe_mode  n2  why" : "safe_mode n3", &leader);
        decision(S, request_for_n2);
        assert_int_equal(count_notes(MUSTER_NOTE_POLICY_ACCEPTED), matches);
        assert_int_equal(count_notes(MUSTER_NOTE_POLICY_REFUSED), !matches);
    }
}

TEST(a_trigger_runs_only_actions_that_are_not_the_policys)
{
    begin();
    command(MUSTER_VERB_TRIGGER, "cache_purge", &leader);
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_SKIPPED), 1);
    command(MUSTER_VERB_TRIGGER, "circuit_restart", &leader);
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_STARTED), 1);
}

/* ---- members ---- */

static void check_members(struct muster_situation *s)
{
    assert_int_equal(s->members[0].role, MUSTER_MEMBER_VOTER);
    assert_int_equal(s->members[1].role, MUSTER_MEMBER_WITNESS);
    assert_int_equal(s->members[2].role, MUSTER_MEMBER_NON_VOTER);
    assert_string_equal(s->members[0].labels[0], "");
    assert_string_equal(s->members[2].labels[0], "west");
    assert_false(s->members[2].numbers[0].known);
    assert_true(s->members[2].numbers[1].known);
    assert_int_equal(s->members[2].numbers[1].value, 7);
    request_for_n2(s);
}

TEST(a_policy_sees_roles_labels_and_valid_numbers)
{
    static const struct muster_labels labels = {.count = 1, .at = {{"n3", {"west"}}}};
    static const struct muster_place two_voters = {.count = MEMBERS, .voters = 2, .names = names};
    const char *health = "lag=1 component.lag=2 number.lag number.lag=x number.other=3 "
                         "number.lag=9007199254740992 number.load=7";
    begin();
    r.intents.labels = &labels;
    r.intents.place = &two_voters;
    subjects[1].is_witness = true;
    muster_policy_filter_numbers(&policy, muster_text_bytes(health), status[2].numbers);
    assert_string_equal(status[2].numbers, " number.load=7");
    decision(S, check_members);
    assert_int_equal(count_notes(MUSTER_NOTE_ACTION_PREPARED), 1);
}

/* ---- cancelled grants ---- */

enum cancellation { TIMEOUT, PAUSE, DRY_RUN, LOSS, SHUTDOWN, CANCELLATIONS };

/* A run that ends at 1 s, and a grant after its cooldown that is cancelled. */
static void cancel_a_grant(enum cancellation how)
{
    leader.holds = false;
    decision(S, request_for_n2);
    ended(S, BASE, 1, MUSTER_RESULT_SUCCESS, &leader);
    leader.holds = true;
    decision(LATER, request_for_n2);
    muster_intents_entrusted(&r.intents, 1);
    struct muster_authority a = leader;
    struct muster_turn t = turn(LATER, &a);
    a.held = how != TIMEOUT;
    a.paused = how == PAUSE;
    r.intents.restrictions.dry_run = how == DRY_RUN;
    if (how == LOSS)
        muster_intents_lost(&r.intents, &t);
    if (how == SHUTDOWN)
        muster_intents_drain(&r.intents, &t);
    advance(2 * LATER, &a);
}

static muster_dur cooled_for(void)
{
    return muster_recent_age(&r.intents.recent, 2 * LATER, MUSTER_ACTION_SAFE_MODE, 1);
}

static void inherit_own_ledger(void)
{
    char room[MUSTER_LEDGER_MAX];
    struct muster_text text = muster_text_in(room, sizeof room);
    const struct muster_turn t = turn(2 * LATER, &leader);
    assert_true(muster_intents_to_ledger(&r.intents, t.now, &text));
    muster_intents_inherit(&r.intents, &t, muster_text_written(&text), 0);
}

TEST(a_cancelled_grant_is_the_last_run_and_costs_no_cooldown)
{
    for (enum cancellation how = 0; how < CANCELLATIONS; how++) {
        begin();
        cancel_a_grant(how);
        for (int leaders = 0; leaders < 2; leaders++) {
            decision(2 * LATER, NULL);
            assert_true(last.never_started && !last.running);
            assert_int_equal(last.result, MUSTER_RESULT_CANCELLED);
            assert_int_equal(history_count, 1);
            assert_int_equal(cooled_for(), 2 * LATER - S);
            inherit_own_ledger();
        }
    }
}
