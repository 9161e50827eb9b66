/* SPDX-License-Identifier: Apache-2.0 */
/* The fake Redis: no client can tell where it saves work. */
#include "tests/lib/redis_fixture.h"

#define EXPECT_READONLY(line) assert_non_null(strstr(ask(line), "modify a readonly table"))

TEST_IN(set_up, mget_does_not_answer_with_the_entry_that_it_found_before)
{
    EXPECT("MSET|a|1|b|2", "+OK");
    EXPECT("MGET|a|b", "[1 2]");
    EXPECT("MGET|b|a", "[2 1]");
    EXPECT("SELECT|1", "+OK");
    EXPECT("MGET|b", "[nil]");
    EXPECT("SELECT|0", "+OK");
    EXPECT("MGET|a|b", "[1 2]");
    EXPECT("DEL|a", ":1");
    EXPECT("MGET||b", "[nil 2]"); /* a free entry has a name of no bytes */
    EXPECT("HSET|h|f|v", ":1");
    EXPECT("DEL|b", ":1");
    EXPECT("HSET|h|b|field", ":1"); /* takes the entry of the key b */
    EXPECT("MGET|h|b", "[nil nil]");
}

TEST_IN(set_up, mget_sees_a_key_expire_or_be_flushed_that_it_found_before)
{
    EXPECT("SET|a|1|PX|10", "+OK");
    EXPECT("SET|b|2", "+OK");
    EXPECT("MGET|a|b", "[1 2]");
    f.now += 11;
    EXPECT("MGET|a|b", "[nil 2]");
    EXPECT_STREAM("[UNLINK a]");
    EXPECT("FLUSHALL", "+OK");
    EXPECT("MGET|a|b", "[nil nil]");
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
