/* SPDX-License-Identifier: Apache-2.0 */
/* The log names each setting of another voter that does not go with the own one, and says when they
 * agree again. */
#include "tests/lib/settings_fixture.h"

#define DIFFERS MUSTER_NOTE_SETTING_DIFFERS
#define AGREES  MUSTER_NOTE_SETTING_AGREES

TEST_IN(three_voters, equal_settings_are_not_mentioned)
{
    exchange();
    assert_int_equal(out.count, 0);
}

TEST_IN(three_voters, other_hold_history_is_reported_once)
{
    static const char *const texts[] = {
        "hold_history is off here and on at n3: cluster actions start only while a majority of the "
        "voters has it on",
        "hold_history is on here and off at n3: cluster actions start only while a majority of the "
        "voters has it on",
    };
    for (int is_on = 0; is_on < 2; is_on++) {
        config.hold_history = is_on;
        start();
        member[N3].settings.hold_history = !is_on;
        exchange();
        exchange();
        assert_int_equal(out.count, 1);
        assert_int_equal(note(DIFFERS, 0)->arg[0], N3);
        assert_string_equal(text_of(note(DIFFERS, 0)), texts[is_on]);
    }
}

TEST_IN(three_voters, other_voters_of_the_same_generation_are_reported_once)
{
    member[N3].record.electorate++;
    member[N3].record.generation = c->lease.electorate.generation + 1;
    exchange();
    assert_int_equal(notes(DIFFERS), 0);
    member[N3].record.generation--;
    exchange();
    exchange();
    assert_int_equal(notes(DIFFERS), 1);
    assert_non_null(strstr(text_of(note(DIFFERS, 0)), "the list of voters differs at n3"));
}

TEST_IN(three_voters, agreement_is_reported_once_when_the_last_difference_is_gone)
{
    for (int round = 0; round < 2; round++) {
        forget_notes();
        member[N3].settings.trusts_store = true;
        member[N3].settings.hold_history = false;
        exchange();
        assert_int_equal(notes(DIFFERS), 2);
        assert_non_null(strstr(text_of(note(DIFFERS, 0)), "authority"));
        assert_non_null(strstr(text_of(note(DIFFERS, 1)), "hold_history"));
        member[N3].settings.trusts_store = false;
        exchange();
        assert_int_equal(notes(AGREES), 0);
        member[N3].settings.hold_history = true;
        exchange();
        exchange();
        assert_int_equal(notes(AGREES), 1);
        assert_int_equal(note(AGREES, 0)->arg[0], N3);
    }
}

TEST_IN(three_voters, settings_are_compared_only_with_the_record_of_their_incarnation)
{
    exchange();
    begin_restart(N2);
    member[N2].settings.hold_history = false;
    exchange();
    assert_int_equal(notes(DIFFERS), 0);
    end_restart(N2);
    poll_store();
    assert_int_equal(notes(DIFFERS), 1);
}

TEST_IN(three_voters, settings_of_an_absent_voter_are_not_compared)
{
    exchange();
    member[N2].is_up = false;
    begin_restart(N2);
    member[N2].settings.hold_history = false;
    exchange();
    assert_int_equal(notes(DIFFERS), 0);
}
