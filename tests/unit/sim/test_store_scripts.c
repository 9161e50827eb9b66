/* SPDX-License-Identifier: Apache-2.0 */
/* The scripts of the native wire (core/records/records.h), run by the fake Redis. */
#include "core/records/records.h"
#include "tests/lib/redis_fixture.h"

#define OTHER "H 7 b 3 n2 ef 0 0"

/* arguments: the number of keys, the keys and ARGV, separated by '|'. */
static const char *run_script(enum muster_script script, const char *arguments)
{
    static char line[4096];
    snprintf(line, sizeof line, "EVAL|%s|%s", muster_script_text(script), arguments);
    return ask(line);
}

static void set(const char *key, const char *value)
{
    char line[512];
    snprintf(line, sizeof line, "SET|%s|%s", key, value);
    EXPECT(line, "+OK");
}

/* ---- ACQUIRE ---- */

/* n1 tries with the attempt "a" and a floor of 5, and leaves out 100 epochs below the floor. */
static const char *acquire(const char *dead)
{
    char arguments[256];
    snprintf(arguments, sizeof arguments, "2|leader|epoch|5|a|n1 cd|15000|%s|100", dead);
    return run_script(MUSTER_SCRIPT_ACQUIRE, arguments);
}

TEST_IN(set_up, record_of_a_leader_is_replaced_only_if_it_is_known_to_be_dead)
{
    set("epoch", "7");
    set("leader", OTHER);
    assert_string_equal(acquire(""), OTHER);
    assert_string_equal(acquire("H 7 b 2 n2 ef 0 0"), OTHER);
    assert_string_equal(acquire(OTHER), "H 8 a 0 n1 cd 0 0");
}

TEST_IN(set_up, value_that_is_too_long_for_a_record_counts_as_missing)
{
    char value[MUSTER_RECORD_MAX + 1] = "";
    set("epoch", "7");
    memset(value, 'H', MUSTER_RECORD_MAX - 1);
    set("leader", value);
    assert_string_equal(acquire(""), value);
    value[MUSTER_RECORD_MAX - 1] = 'H';
    set("leader", value);
    assert_string_equal(acquire(""), "H 8 a 0 n1 cd 0 0");
}

TEST_IN(set_up, epoch_that_is_no_number_or_out_of_range_counts_as_missing)
{
    static const char *const cases[][2] = {
        {"4503599627370495", "4503599627370496"}, /* MUSTER_FLOOR_MAX */
        {"4503599627370496", "106"},
        {"-1", "106"},
        {"garbage", "106"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        ask("DEL|leader");
        set("epoch", cases[i][0]);
        acquire("");
        EXPECT("GET|epoch", cases[i][1]);
    }
}

/* ---- WORK ---- */

/* Change a board of at most two items. changes: the arguments from the first change on. */
static const char *change(bool remembers, const char *changes)
{
    char arguments[256];
    snprintf(arguments, sizeof arguments, "%s|%s", remembers ? "2|work|ended|2|1000" : "1|work|2",
             changes);
    return run_script(MUSTER_SCRIPT_WORK, arguments);
}

TEST_IN(set_up, new_item_replaces_no_other_and_does_not_overfill_the_board)
{
    for (int remembers = 0; remembers < 2; remembers++) {
        ask("DEL|work");
        change(remembers, "a||first|a||second|b||third|c||fourth|state|");
        EXPECT("HGETALL|work", "[a first b third]");
    }
}

TEST_IN(set_up, item_is_changed_only_if_it_exists_and_begins_as_expected)
{
    for (int remembers = 0; remembers < 2; remembers++) {
        ask("HSET|work|a|O 1;rest|b|O 1;rest");
        change(remembers, "missing|O 1;|A 2;|a|O 0;|A 1;|b|O 1;|A 2;|state|");
        EXPECT("HGETALL|work", "[a O 1;rest b A 2;rest]");
    }
}

TEST_IN(set_up, message_is_published_unless_it_is_empty)
{
    ask_as(1, "SUBSCRIBE|state");
    for (int remembers = 0; remembers < 2; remembers++) {
        change(remembers, "a||first|state|");
        EXPECT_PUSHES("");
        change(remembers, "a||first|state|I 2 -");
        assert_non_null(strstr(render_all(&f.out.pushes), "[message state I 2 -]"));
    }
}

TEST_IN(set_up, remembered_id_keeps_only_a_new_item_from_the_board)
{
    ask("HSET|work|a|D 1;rest");
    change(true, "a|D 1;||state|");
    assert_string_equal(change(true, "a||O 0 new|state|"), "[a]");
    EXPECT("HGETALL|work", "[]");
    assert_string_equal(change(true, "a||O 2 put back|state|"), "[]");
    EXPECT("HGETALL|work", "[a O 2 put back]");
}

TEST_IN(set_up, newest_1024_ids_are_remembered)
{
    f.limits = (struct muster_redis_limits){2048, 65536, 4, 8}; /* room for the ids */
    f.redis = muster_redis_create(&f.arena, &f.limits, muster_lua_create(&f.arena, 256 << 10));
    assert_non_null(f.redis);
    ask("EVAL|for i = 1, 1024 do redis.call('ZADD', KEYS[1], 1e14 + i, i) end|1|ended");
    ask("ZADD|ended|200000000000000|newest");
    change(true, "a||first|state|");
    EXPECT("ZCARD|ended", ":1024");
    EXPECT("ZRANGE|ended|0|0", "[2]");
}
