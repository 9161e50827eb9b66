/* SPDX-License-Identifier: Apache-2.0 */
/* The names of cron jobs in a store that fails, or that has lost or changed them. */
#include "core/flat.h"
#include "core/node/job_names.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>
#include <string.h>

enum { JOBS = 12, EPOCH = 3, VERSION = 7 };

static struct muster_config config;
static struct muster_claimed_periods table;
static struct muster_job_names names;
static struct muster_effects out;
static muster_time now;

/* A new leader has inherited the jobs "job0", "job1", … without their names. */
static int set_up(void **state)
{
    muster_config_defaults(&config);
    muster_config_finish(&config);
    names = (struct muster_job_names){0};
    table = (struct muster_claimed_periods){.count = JOBS};
    now = MUSTER_SECOND;
    for (unsigned i = 0; i < JOBS; i++) {
        char id[32];
        (void)snprintf(id, sizeof id, "job%u:3c:1", i);
        table.at[i] = muster_period_of(id, 2 * i + 2, 0, now);
        memset(table.at[i].name, 0, sizeof table.at[i].name);
    }
    return 0;
}

/* Whether the leader now sends a request that contains this text. */
static bool sends(const char *text)
{
    memset(&out, 0, sizeof out);
    muster_job_names_advance(&names, &config, &table, now, EPOCH, VERSION, &out);
    return out.count == 1 && memmem(out.at[0].data.at, out.at[0].data.size, text, strlen(text));
}

/* text: the one value of the reply; null for none. */
static void reply(uint16_t status, bool is_array, enum muster_flat_type type, const char *text)
{
    static uint8_t room[1 << 16];
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    if (is_array)
        muster_flat_array(&w, text != NULL);
    if (text)
        muster_flat_text(&w, type, text);
    const struct muster_input in = {.now = now, .status = status, .data = {room, w.used}};
    muster_job_names_reply(&names, &config, &table, &in);
}

static void expect_repetition(const char *command)
{
    assert_false(sends(""));
    now += config.heartbeat_every;
    assert_true(sends(command));
}

TEST_AFTER(set_up, failed_request_is_repeated_after_a_heartbeat_and_loses_no_name)
{
    assert_true(sends("MGET"));
    reply(MUSTER_STATUS_UNKNOWN, false, MUSTER_FLAT_BULK, NULL);
    expect_repetition("MGET");
    reply(MUSTER_STATUS_OK, false, MUSTER_FLAT_BULK, NULL);
    expect_repetition("MGET");
    reply(MUSTER_STATUS_OK, true, MUSTER_FLAT_BULK, "job3 other job5 ");
    assert_true(sends("job3 job5 "));
    reply(MUSTER_STATUS_OK, false, MUSTER_FLAT_ERROR, "OOM");
    expect_repetition("job3 job5 ");
    reply(MUSTER_STATUS_OK, false, MUSTER_FLAT_BULK, "OK");
    now += config.heartbeat_every;
    assert_false(sends(""));
}

TEST_AFTER(set_up, value_that_is_missing_or_too_long_names_nothing)
{
    static char huge[1 << 15] = "job3 ";
    memset(huge + strlen("job3 "), 'x', sizeof huge - sizeof "job3 ");
    const struct {
        enum muster_flat_type type;
        const char *text;
    } values[] = {{MUSTER_FLAT_BULK, NULL},
                  {MUSTER_FLAT_ERROR, "job3"},
                  {MUSTER_FLAT_BULK, huge},
                  {MUSTER_FLAT_BULK, huge + sizeof huge - 2 * MUSTER_NAME_MAX}};
    for (size_t i = 0; i < sizeof values / sizeof *values; i++, (void)set_up(NULL)) {
        assert_true(sends("MGET"));
        reply(MUSTER_STATUS_OK, true, values[i].type, values[i].text);
        assert_string_equal(table.at[3].name, "");
        assert_true(sends("SET"));
    }
}
