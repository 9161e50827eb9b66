/* SPDX-License-Identifier: Apache-2.0 */
/* Which voters count: for a campaign, an election, a pause, the ledger, and a change of the voters
 * (R3, R8, R16). */
#include "core/lease/voter_init.h"
#include "tests/lib/lease_steps_fixture.h"

#include <sys/mman.h>
#include <unistd.h>

/* ---- the election ---- */

TEST_AFTER(under_voters, the_promise_of_a_voter_whose_record_is_gone_elects_nobody)
{
    acquire();
    backs_us(N2, 0);
    is_there[N2] = false;
    poll_at(now);
    assert_false(muster_lease_leads(&l, now));
}

TEST_AFTER(under_voters, the_promises_of_all_others_elect_nobody_before_the_own_is_durable)
{
    campaign();
    execute_script();
    answer_script();
    backs_us(N2, 0);
    backs_us(N3, 0);
    poll_at(now);
    assert_false(muster_lease_leads(&l, now));
    disk_takes();
    poll_at(now);
    assert_true(muster_lease_leads(&l, now));
}

TEST(the_promise_of_a_voter_counts_only_with_its_settings)
{
    for (int are_read = 0; are_read <= 1; are_read++) {
        under_voters(state);
        has_settings[N2] = are_read;
        acquire();
        backs_us(N2, 0);
        poll_at(now);
        assert_int_equal(muster_lease_leads(&l, now), are_read);
    }
}

TEST_AFTER(under_voters, in_a_view_without_settings_every_voter_is_an_old_one)
{
    acquire();
    backs_us(N2, 0);
    struct muster_lease_view v = view();
    v.has_settings = NULL;
    muster_lease_polled(&l, now, &v, effects());
    assert_false(muster_lease_leads(&l, now));
}

/* ---- the hope of a majority ---- */

/* A letter for each member: a active, u unfit, f of another electorate, - no record (the last one
 * was active). A capital, or '_' without a record: without settings. */
static void set_members(const char *letters)
{
    for (uint32_t i = 0; i < MEMBERS; i++) {
        is_there[i] = !strchr("-_", letters[i]);
        has_settings[i] = !strchr("AU_", letters[i]);
        member[i].state = strchr("uU", letters[i]) ? MUSTER_MEMBER_UNFIT : MUSTER_MEMBER_ACTIVE;
        member[i].electorate = l.electorate.digest + (letters[i] == 'f');
    }
}

TEST(a_member_campaigns_only_if_a_majority_can_promise)
{
    static const struct {
        const char *members;
        uint64_t epoch;
        bool campaigns;
    } cases[] = {
        /* Before the first epoch only voters count that are there and have a state. */
        {"a--a", 0, false},
        {"auua", 0, false},
        {"-a--", 0, true},
        {"ua--", 0, true},
        /* Later an absent voter may come back, unless an old voter could lead instead. */
        {"a---", 1, true},
        {"aA--", 1, false},
        {"aU--", 1, true},
        {"a__-", 1, true},
        {"a--A", 1, true},
        {"aAa-", 1, true},
        /* The own record may be one from before the restart. */
        {"faf-", 1, true},
        {"aff-", 1, false},
    };
    for (size_t i = 0; i < COUNT(cases); i++) {
        under_voters(state);
        set_members(cases[i].members);
        store_epoch = cases[i].epoch;
        if (would_campaign(now) != cases[i].campaigns)
            fail_msg("wrong for %s", cases[i].members);
    }
}

/* ---- settling a change of the voters ---- */

static int changing(void **state)
{
    start(&changing_voters, MUSTER_AUTHORITY_VOTERS);
    return 0;
}

TEST_AFTER(changing, a_change_is_settled_once_and_published_when_that_is_durable)
{
    muster_lease_settle(&l, effects());
    assert_note(MUSTER_NOTE_ELECTORATE_SETTLED, 2,
                muster_electorate_digest(&changing_voters, MUSTER_ELECTORATE_NOW));
    assert_true(l.publish);
    muster_lease_settle(&l, effects());
    assert_int_equal(out.count, 0);
    tick_at(now);
    assert_int_equal(published().generation, 2);
    assert_int_equal(published().settled, 0);
    disk_takes();
    assert_int_equal(published().generation, 2);
    assert_int_equal(published().settled, 2);
}

TEST(only_another_voter_of_this_electorate_that_is_there_tells_that_a_change_is_settled)
{
    /* n3 joins, and n4 has no vote. */
    static const struct muster_place growing = {
        .count = 4, .voters = 3, .names = member_names, .generation = 2, .joining = 1 << N3};
    static const struct {
        const char *members;
        uint32_t by;
        bool settles;
    } cases[] = {{"aaaa", N2, true},  {"aaaa", N1, false}, {"aaaa", N4, false},
                 {"a-aa", N2, false}, {"auaa", N2, false}, {"afaa", N2, false}};
    for (size_t i = 0; i < COUNT(cases); i++) {
        start(&growing, MUSTER_AUTHORITY_VOTERS);
        set_members(cases[i].members);
        member[cases[i].by].settled = 2;
        poll_at(now);
        assert_int_equal(l.electorate.settled, cases[i].settles);
    }
}

TEST_AFTER(changing, an_election_settles_nothing_while_the_leader_has_to_ask_for_the_ledger)
{
    config.hold_history = true;
    lead();
    assert_false(l.electorate.settled);
}

TEST_AFTER(changing, a_majority_that_elects_nobody_settles_nothing)
{
    config.hold_history = false;
    acquire();
    backs_us(N2, 0);
    l.lock.until = now;
    poll_at(now);
    assert_false(l.electorate.settled);
}

/* ---- the ledger ---- */

static bool knows_newest_ledger(struct muster_ledger_version own)
{
    const struct muster_lease_view v = view();
    return muster_lease_knows_newest_ledger(&l, &v, own);
}

static uint64_t ledger_stored(struct muster_ledger_version own)
{
    const struct muster_lease_view v = view();
    return muster_lease_ledger_stored(&l, &v, own);
}

static const struct muster_ledger_version older = {1, 4}, newer = {1, 5};

TEST_AFTER(leading_by_voters, the_own_disk_counts_for_the_ledger_not_the_own_record)
{
    member[N2].ledger = newer;
    assert_int_equal(ledger_stored(older), 4);
    member[N1].ledger = newer;
    member[N2].ledger = older;
    assert_true(knows_newest_ledger(older));
}

TEST_AFTER(leading_by_voters, only_voters_that_back_the_leader_vouch_for_its_ledger)
{
    member[N2].ledger = newer;
    assert_false(knows_newest_ledger(older));
    backs_us(N3, 0);
    assert_true(knows_newest_ledger(older));
}

TEST_AFTER(leading_by_store, under_the_store_no_voter_that_is_there_may_have_a_newer_ledger)
{
    member[N3].ledger = newer;
    has_settings[N3] = false;
    assert_false(knows_newest_ledger(older));
    is_there[N3] = false;
    assert_true(knows_newest_ledger(older));
}

TEST_AFTER(changing, the_voters_before_vouch_for_the_ledger_until_the_change_is_settled)
{
    lead();
    backs_us(N4, 0);
    member[N2].ledger = newer;
    assert_false(knows_newest_ledger(older));
    muster_lease_settle(&l, effects());
    assert_true(knows_newest_ledger(older));
}

TEST_AFTER(changing, the_disk_of_a_voter_that_has_left_stores_no_ledger)
{
    lead();
    muster_lease_settle(&l, effects());
    backs_us(N3, 0);
    member[N2].ledger = older;
    member[N3].ledger = newer;
    assert_int_equal(ledger_stored(newer), 4);
}

/* ---- pauses ---- */

TEST_AFTER(under_voters, the_own_pause_is_published_only_when_the_own_disk_has_it)
{
    store_epoch = 6;
    lead();
    muster_lease_pause(&l, (struct muster_pause){8, 1});
    muster_lease_pause(&l, (struct muster_pause){7, 3});
    muster_lease_pause(&l, (struct muster_pause){7, 2});
    tick_at(now);
    assert_int_equal(published().pause.epoch, 0);
    disk_takes();
    assert_int_equal(published().pause.epoch, 7);
    assert_int_equal(published().pause.count, 3);
}

TEST(a_pause_is_learnt_only_from_another_voter_that_is_there)
{
    static const struct {
        const char *members;
        uint32_t by;
        bool is_learnt;
    } cases[] = {{"aaaa", N3, true}, {"aa-a", N3, false}, {"aaaa", N1, false}, {"aaaa", N4, false}};
    for (size_t i = 0; i < COUNT(cases); i++) {
        under_voters(state);
        set_members(cases[i].members);
        member[cases[i].by].known = 3;
        member[cases[i].by].pause = (struct muster_pause){3, 1};
        poll_at(now);
        assert_int_equal(muster_pause_is_on(l.pause), cases[i].is_learnt);
    }
}

/* ---- the view has entries for the voters, and no more ---- */

/* A copy that ends where two pages meet; the second cannot be read. */
static void *copy_before_fence(uint8_t *pages, size_t page, const void *from, size_t size)
{
    assert_int_equal(mprotect(pages + page, page, PROT_NONE), 0);
    return memcpy(pages + page - size, from, size);
}

TEST(nothing_behind_the_last_voter_is_read)
{
    const size_t page = (size_t)sysconf(_SC_PAGESIZE), voters = three_voters.voters;
    uint8_t *pages =
        mmap(NULL, 4 * page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    assert_true(pages != MAP_FAILED);
    leading_by_voters(state);
    struct muster_lease_view v = view();
    v.voter = copy_before_fence(pages, page, member, voters * sizeof member[0]);
    v.present = copy_before_fence(pages + 2 * page, page, is_there, voters * sizeof is_there[0]);
    muster_lease_polled(&l, now, &v, effects());
    assert_true(muster_lease_knows_newest_ledger(&l, &v, older));
    assert_int_equal(muster_lease_ledger_stored(&l, &v, older), 0);

    struct muster_voter_init init;
    start_blank(&three_voters, MUSTER_AUTHORITY_VOTERS);
    muster_voter_init_ask(&init, &l, now, muster_text_bytes("floor=9"), true, effects());
    assert_false(muster_voter_init_polled(&init, &l, now + WAIT, &v, effects()));
    assert_int_equal(munmap(pages, 4 * page), 0);
}
