/* SPDX-License-Identifier: Apache-2.0 */
/* The fake Redis: no client can tell where it saves work. */
#include "tests/lib/redis_fixture.h"

#define EXPECT_READONLY(line) assert_non_null(strstr(ask(line), "modify a readonly table"))

/* ---- repeated MGETs ---- */

static void expect_thrice(const char *line, const char *reply)
{
    for (int i = 0; i < 3; i++)
        EXPECT(line, reply);
}

TEST_IN(set_up, a_repeated_mget_sees_keys_come_change_and_go)
{
    expect_thrice("MGET|a|b", "[nil nil]");
    EXPECT("MSET|a|1|b|2", "+OK");
    expect_thrice("MGET|a|b", "[1 2]");
    EXPECT("SET|a|a value that needs a larger record", "+OK");
    expect_thrice("MGET|a|b", "[a value that needs a larger record 2]");
    EXPECT("RENAME|a|c", "+OK");
    expect_thrice("MGET|a|b", "[nil 2]");
    EXPECT("HSET|a|f|v", ":1");
    expect_thrice("MGET|a|b", "[nil 2]");
    EXPECT("DEL|b", ":1");
    EXPECT("HSET|a|b|field", ":1"); /* takes the entry of the key b */
    expect_thrice("MGET|a|b", "[nil nil]");
}

TEST_IN(set_up, a_repeated_mget_reads_the_database_of_its_client)
{
    EXPECT("MSET|a|1|b|2", "+OK");
    expect_thrice("MGET|a|b", "[1 2]");
    EXPECT("SELECT|1", "+OK");
    expect_thrice("MGET|a|b", "[nil nil]");
    EXPECT("SELECT|0", "+OK");
    expect_thrice("MGET|a|b", "[1 2]");
}

TEST_IN(set_up, a_repeated_mget_sees_a_key_expire_or_be_flushed)
{
    EXPECT("SET|a|1|PX|10", "+OK");
    EXPECT("SET|b|2", "+OK");
    expect_thrice("MGET|a|b|a", "[1 2 1]");
    f.now += 11;
    EXPECT("MGET|a|b|a", "[nil 2 nil]");
    EXPECT_STREAM("[UNLINK a]");
    expect_thrice("MGET|a|b|a", "[nil 2 nil]");
    EXPECT("FLUSHALL", "+OK");
    expect_thrice("MGET|a|b|a", "[nil nil nil]");
}

TEST_IN(set_up, a_repeated_mget_sees_the_keys_of_another_server_after_a_resync)
{
    struct muster_redis *other = f.redis;
    EXPECT("MSET|b|2|a|1", "+OK");
    f.redis = muster_redis_create(&f.arena, &f.limits, NULL);
    EXPECT("MSET|a|3|b|4", "+OK"); /* as many changes */
    expect_thrice("MGET|a|b", "[3 4]");
    muster_redis_resync(f.redis, muster_redis_keyspace(other));
    expect_thrice("MGET|a|b", "[1 2]");
}

TEST_IN(set_up, different_mgets_take_turns)
{
    EXPECT("MSET|a|1|b|2", "+OK");
    for (int i = 0; i < 2; i++) {
        expect_thrice("MGET|a|b", "[1 2]");
        expect_thrice("MGET|b|a", "[2 1]");
        expect_thrice("MGET|a|a", "[1 1]");
        expect_thrice("MGET|b|b", "[2 2]");
    }
}

/* ---- the kept listing (struct muster_listing) ---- */

TEST_IN(set_up, a_repeated_hgetall_sees_each_change)
{
    EXPECT("HSET|h|a|1|b|2", ":2");
    EXPECT("SADD|s|x|y", ":2");
    expect_thrice("HGETALL|h", "[a 1 b 2]");
    expect_thrice("SMEMBERS|s", "[x y]");
    EXPECT("SREM|s|x", ":1");
    expect_thrice("SMEMBERS|s", "[y]");
    expect_thrice("HGETALL|h", "[a 1 b 2]");
    EXPECT("HINCRBY|h|a|2", ":3");
    expect_thrice("HGETALL|h", "[a 3 b 2]");
    EXPECT("PEXPIRE|h|10", ":1");
    expect_thrice("HGETALL|h", "[a 3 b 2]");
    f.now += 11;
    expect_thrice("HGETALL|h", "[]");
}

TEST_IN(set_up, a_repeated_hgetall_sees_the_keys_of_another_server_after_a_resync)
{
    struct muster_redis *other = f.redis;
    EXPECT("HSET|h|a|1", ":1");
    f.redis = muster_redis_create(&f.arena, &f.limits, NULL);
    EXPECT("HSET|h|a|2", ":1");
    expect_thrice("HGETALL|h", "[a 2]");
    muster_redis_resync(f.redis, muster_redis_keyspace(other));
    expect_thrice("HGETALL|h", "[a 1]");
}

/* ---- finding keys and commands ---- */

TEST_IN(set_up, a_command_does_not_use_the_entry_that_the_one_before_found)
{
    EXPECT("HSET|h|f|v", ":1");
    EXPECT("SET|a|1", "+OK");
    EXPECT("GET|a", "1");
    EXPECT("SELECT|1", "+OK");
    EXPECT("GET|a", "nil");
    EXPECT("SELECT|0", "+OK");
    EXPECT("GETDEL|a", "1");
    EXPECT("GET|", "nil"); /* a free entry has a name of no bytes */
    EXPECT("SET|a|1", "+OK");
    EXPECT("GETDEL|a", "1");
    EXPECT("HSET|h|a|field", ":1"); /* takes the entry of the key a */
    EXPECT("GET|a", "nil");
}

TEST_IN(set_up, a_command_is_found_in_any_case_and_by_no_similar_name)
{
    static const char *const similar[] = {"GEET|a", "\007ET|a", "HINCxBYFLOAT|a", "EVAL\177RO|a"};
    EXPECT("gEt|a", "nil");
    EXPECT("Eval_Ro|return 1|0", ":1");
    for (size_t i = 0; i < sizeof similar / sizeof similar[0]; i++)
        assert_non_null(strstr(ask(similar[i]), "unknown command"));
}

/* ---- scripts ---- */

TEST_IN(set_up, tonumber_reads_digits_as_it_reads_other_numbers)
{
    EXPECT("EVAL|return {tonumber('64'), tonumber('-7'), tonumber('007'), tonumber(' 1e2'), "
           "tonumber('10', 16), tonumber(3), tonumber('9007199254740993')}|0",
           "[:64 :-7 :7 :100 :16 :3 :9007199254740992]");
    EXPECT("EVAL|return tostring(tonumber('-0')) .. type(tonumber(''))|0", "-0nil");
    assert_non_null(strstr(ask("EVAL|local n = tonumber()|0"), "bad argument #1 to 'tonumber'"));
}

TEST_IN(set_up, no_script_assigns_a_global)
{
    EXPECT_READONLY("EVAL|x = 1|0");
    EXPECT_READONLY("EVAL|redis = nil|0");
    EXPECT_READONLY("EVAL|function g() end|0");
    EXPECT_READONLY("EVAL|local function g() x = 1 end g()|0");
    EXPECT_READONLY("EVAL|_G.x = 1|0");
    EXPECT_READONLY("EVAL|rawset(_G, 'x', 1)|0");
    EXPECT_READONLY("EVAL|loadstring('x = 1')()|0");
    EXPECT_READONLY("EVAL|cjson.x = 1|0");
    assert_non_null(strstr(ask("EVAL|return x|0"), "nonexistent global variable 'x'"));
}

TEST_IN(set_up, a_long_script_assigns_no_global_at_its_end)
{
    static char line[16384];
    size_t used = (size_t)snprintf(line, sizeof(line), "EVAL|local n = 0 ");
    for (uint32_t i = 0; i < 1500; i++)
        used += (size_t)snprintf(line + used, sizeof(line) - used, "n=n+1 ");
    (void)snprintf(line + used, sizeof(line) - used, "x = n|0");
    EXPECT_READONLY(line);
}

TEST_IN(set_up, a_server_without_a_stream_only_replies)
{
    muster_redis_omit_stream(f.redis);
    EXPECT("SET|a|1|PX|10", "+OK");
    EXPECT_STREAM("");
    EXPECT("EVAL|return redis.call('INCR', 'a')|0", ":2");
    EXPECT_STREAM("");
}

/* ---- plain scripts (sim/redis/lua/lua_compile.c) ---- */

#define LIST "EVAL|local all = {#KEYS} for i = 1, #ARGV + 1 do all[i + 1] = ARGV[i] end return all|"

TEST_IN(set_up, a_script_sees_no_argument_of_an_earlier_run)
{
    EXPECT(LIST "1|k|a|b|c", "[:1 a b c]");
    EXPECT(LIST "1|k|a|x|c", "[:1 a x c]");
    EXPECT(LIST "0|a|xx", "[:0 a xx]");
    EXPECT(LIST "2|k|l|a|x|c|d", "[:2 a x c d]");
    EXPECT(LIST "0", "[:0]");
    EXPECT(LIST "0|a", "[:0 a]");
    EXPECT("EVAL|return ARGV|0|b|c", "[b c]"); /* not plain */
    EXPECT(LIST "0|a", "[:0 a]");
    EXPECT("EVAL|return _G.ARGV[1]|0|d", "d");
    EXPECT("EVAL|return loadstring('return KEYS[1]')()|1|e", "e");
}

TEST_IN(set_up, a_script_gets_more_arguments_than_are_kept)
{
    EXPECT(LIST "0|a|b|c|d|e|f|g|h|i|j|k|l|m|n|o|p", "[:0 a b c d e f g h i j k l m n o p]");
    EXPECT(LIST "0|a|b|c|d|e|f|g|h|i|j|k|l|m|n|o|p|q", "[:0 a b c d e f g h i j k l m n o p q]");
    EXPECT(LIST "17|a|b|c|d|e|f|g|h|i|j|k|l|m|n|o|p|q|r", "[:17 r]");
    EXPECT(LIST "0|a|b", "[:0 a b]");
}

TEST_IN(set_up, a_script_has_as_many_steps_whichever_way_it_gets_its_arguments)
{
    static const char *const lines[] = {
        "EVAL|while true do redis.call('INCR', KEYS[1]) end|1|n",
        "EVAL|while true do redis.call('INCR', KEYS[1]) end|1|n|a|b|c|d|e|f|g|h|i|j|k|l|m|n|o|p|q",
        "EVAL|while true do redis.call('INCR', KEYS[1]) end return _G|1|n", /* not plain */
    };
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        assert_non_null(strstr(ask(lines[i]), "Script killed"));
        EXPECT("GETDEL|n", "142857"); /* of seven instructions each */
    }
}

TEST_IN(set_up, a_script_that_changes_its_arguments_changes_those_of_no_other)
{
    static const char *const changes[] = {
        "ARGV[1] = 'x'",
        "local t = ARGV t[1] = 'x'",
        "local n local t = ARGV n = #t t[1] = 'x'",
        "local v local t = ARGV v = t[1] t[1] = 'x'",
        "local t = {ARGV} t[1][1] = 'x'",
        "(ARGV or 1)[1] = 'x'",
        "local function g() ARGV[1] = 'x' end g()",
        "table.remove(ARGV)",
        "_G.ARGV[1] = 'x'",
    };
    char line[256];
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        EXPECT(LIST "0|a", "[:0 a]");
        (void)snprintf(line, sizeof line, "EVAL|%s|0|a", changes[i]);
        EXPECT(line, "nil");
        EXPECT(LIST "0|a", "[:0 a]");
    }
}

TEST_IN(set_up, no_script_changes_a_library_or_replaces_its_arguments)
{
    EXPECT_READONLY("EVAL|ARGV = 1|0");
    EXPECT_READONLY("EVAL|redis.call = 1|0");
    EXPECT_READONLY("EVAL|local s = string s.sub = 1|0");
    EXPECT_READONLY("EVAL|local t = {math} t[1].floor = 1|0");
}

TEST_IN(set_up, a_script_is_compiled_as_a_chunk_of_its_own)
{
    EXPECT("EVAL||0", "nil");
    EXPECT("EVAL|return 1 -- no line break|0", ":1");
    EXPECT("EVAL|return #{...}|0", ":0");
    assert_non_null(strstr(ask("EVAL|end, function()|0"), "'<eof>' expected near 'end'"));
    assert_non_null(strstr(ask("EVAL|\n\nreturn ARGV[1] + 1|0"), "on @user_script:3."));
}
