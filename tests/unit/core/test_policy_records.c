/* SPDX-License-Identifier: Apache-2.0 */
/* What a policy's leader stores and reads: its state, the recent runs and the members' status. */
#include "core/node/status_record.h"
#include "core/recovery/policy_state.h"
#include "core/recovery/recent_runs.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>

#define MEMBERS 40
#define S       MUSTER_SECOND

static char name_texts[MEMBERS][8], room[MUSTER_STATUS_TEXT_MAX];
static const char *names[MEMBERS];
static const struct muster_place place = {.count = MEMBERS, .names = names};
static struct muster_config config;

static struct muster_recent_names all_names(void)
{
    for (int i = 0; i < MEMBERS; i++) {
        snprintf(name_texts[i], sizeof *name_texts, "n%d", i);
        names[i] = name_texts[i];
    }
    muster_config_defaults(&config);
    return (struct muster_recent_names){&config.recovery, &place};
}

static void add_run(struct muster_recent_runs *r, muster_time now, uint32_t member, uint64_t epoch)
{
    muster_recent_add(
        r, (struct muster_recent_run){muster_recent_clock(r, now), .subject = (uint8_t)member},
        epoch);
}

/* Runs, late results and failovers at random, with ledgers that are often too small. */
TEST(no_run_ever_looks_older_than_it_is)
{
    const struct muster_recent_names all = all_names();
    struct muster_recent_runs r = {0};
    muster_time ended[MEMBERS] = {0}, now = 0;
    uint64_t random = 1;
    uint32_t exact = 0;
    for (int step = 0; step < 3000; step++) {
        random = random * 6364136223846793005U + 1442695040888963407U;
        const uint32_t drawn = (uint32_t)(random >> 33), member = drawn % MEMBERS;
        ended[member] = now += drawn % S;
        add_run(&r, now, member, drawn % 7 > 0);
        if (drawn % 101 == 0) {
            struct muster_text t = muster_text_in(room, sizeof room);
            muster_recent_write(&r, all, now, drawn % 1500, &t);
            r = drawn % 2 ? r : (struct muster_recent_runs){0};
            muster_recent_inherit(&r, all, now += S, muster_text_written(&t), S);
            r.epoch = 1;
        }
        for (uint32_t i = 0; i < MEMBERS; i++) {
            const muster_dur age = muster_recent_age(&r, now, 0, i);
            assert_true(ended[i] == 0 || age <= now - ended[i]);
            exact += age == now - ended[i];
        }
    }
    assert_true(exact > 3000 * MEMBERS / 4);
}

TEST(unreadable_runs_count_as_just_ended)
{
    const char *const ledgers[] = {"", "@runs:ff", "@runs:x 9000", "@runs:ff 9999999999999999",
                                   "@runs:ff:x 9000", "@runs:ff:1.x 9000", "@runs:ff:1.1.63.1 9000",
                                   "@runs:ff:1.1.0.ffff 9000", "@runs:ff:1.1.0.0 9000"};
    for (size_t i = 0; i < sizeof ledgers / sizeof *ledgers; i++) {
        struct muster_recent_runs r = {0};
        muster_recent_inherit(&r, all_names(), S, muster_text_bytes(ledgers[i]), 0);
        assert_int_equal(muster_recent_age(&r, 3 * S, 0, 0), 2 * S);
    }
}

struct counter {
    uint32_t n;
};

TEST(state_is_lost_unless_every_value_has_a_place)
{
    static const struct muster_field fields[] = {
        FIELD("n", NUMBER, "", INTO(counter, n), .most = 9), {0}};
    const struct muster_policy p = {.name = "p", .state = fields};
    const struct {
        const char *ledger, *shown;
        bool is_lost;
    } cases[] = {{"@policy:p:n:7: 0", " cluster.n=7", false},
                 {"@policy:p:old,n:0,7: 0", " cluster.n=7", false},
                 {"@policy:p: 0", "", false},
                 {"@policy:p:n:7: 1", " cluster.n=7", true},
                 {"@policy:p:old,n:1,7: 0", " cluster.n=7", true},
                 {"@policy:p:n:7:m:1=1 0", " cluster.n=7", true},
                 {"@policy:p:n:a: 0", "", true},
                 {"@policy:p:n:x: 0", "", true},
                 {"@policy:other:n:7: 0", "", true},
                 {"safe_mode 5", "", true}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct muster_policy_state s;
        struct muster_text t = muster_text_in(room, sizeof room);
        muster_policy_from_ledger(&p, all_names().place, muster_text_bytes(cases[i].ledger), &s);
        muster_policy_describe(&p, &place, &s, &t);
        assert_string_equal(room, cases[i].shown);
        assert_int_equal(s.is_lost, cases[i].is_lost);
    }
}

static bool accepts_anomaly(const char *fields)
{
    struct muster_status_head head;
    struct muster_member_status status;
    snprintf(room, sizeof room,
             "form=1 head{ sequence=1 } status{ anomaly_count=1 anomaly.0{ %s } }", fields);
    return muster_status_parse(muster_text_bytes(room), &head, &status);
}

TEST(published_anomalies_are_checked_like_own_ones)
{
    assert_true(accepts_anomaly("type=hot report_id=1 of_a_later_version=1"));
    assert_false(accepts_anomaly("type=hot"));
    assert_false(accepts_anomaly("report_id=1"));
    assert_false(accepts_anomaly("type=hot report_id=1 metadata=text"));
    assert_false(accepts_anomaly("type=hot report_id=1 severity_ppm=1000001"));
    assert_false(accepts_anomaly("type=hot report_id=1 confidence_ppm=1000001"));
}

TEST(full_list_of_anomalies_drops_the_oldest)
{
    struct muster_member_status s = {0};
    (void)all_names();
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++)
        muster_status_anomaly(&s, muster_text_bytes(names[i]))->reported_ago = i == 5 ? 2 * S : S;
    assert_ptr_equal(muster_status_anomaly(&s, muster_text_bytes("new")), &s.anomaly[5]);
    muster_status_age(&s, S, 2 * S);
    assert_int_equal(s.anomaly_count, 1);
    assert_string_equal(s.anomaly[0].type, "new");
}
