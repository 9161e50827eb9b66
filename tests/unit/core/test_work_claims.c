/* SPDX-License-Identifier: Apache-2.0 */
/* Claims that cannot have their period, and records that must not release a period. */
#include "core/work/work_claim.h"
#include "tests/lib/work_steps_fixture.h"

static void lead_with_foreign_claim(const char *head)
{
    b->standing.leads = true;
    b->ledger = MUSTER_WORK_LEDGER_READY;
    put("a", text_with_intent(head, MUSTER_WORK_INTENTS | 2, "n2 n a muster.claim"));
    push("I 1 -");
}

static void store_ledger(void)
{
    muster_periods_entrusted(&b->periods, ++b->standing.ledger_stored);
    wait_for(POLL_EVERY);
}

TEST_IN(timed_bench, only_the_withdrawal_of_a_granted_claim_releases_its_period)
{
    const struct muster_claimed_period own =
        muster_period_of("a", MUSTER_WORK_INTENTS | 2, 0, b->now);
    assert_int_equal(muster_periods_reserve(&b->periods, b->now, &own), MUSTER_PERIOD_RESERVED);
    lead_with_foreign_claim("O 0 0 0 - 0 0");
    store_ledger();
    show("O 1 0 0 - 0 0");
    assert_int_equal(b->records, 0);
    assert_int_not_equal(b->periods.at[0].holder, 0);
    lead_with_foreign_claim("O 2 0 0 - 0 0");
    assert_int_equal(b->periods.at[0].holder, 0);
    assert_int_equal(b->records, 1);
    store_ledger();
    assert_int_equal(b->records, 0);
}

static uint64_t refusal_of(const char *item)
{
    b->standing.leads = true;
    b->ledger = MUSTER_WORK_LEDGER_READY;
    submit(item);
    wait_for(POLL_EVERY);
    assert_int_equal(b->actions, 0);
    return noted(NOTE(REFUSED))->arg[0];
}

TEST_IN(timed_bench, claim_is_refused_with_its_reason_when_the_ledger_is_full)
{
    b->periods.count = MUSTER_PERIODS_MAX;
    for (uint32_t i = 0; i < MUSTER_PERIODS_MAX; i++)
        b->periods.at[i] = (struct muster_claimed_period){i, 1, 1, MUSTER_NEVER, 1, false};
    assert_int_equal(refusal_of("id=a action=muster.claim"), MUSTER_WORK_REFUSED_LEDGER_FULL);
}

TEST_IN(timed_bench, claim_is_refused_when_a_later_period_has_closed_its_own)
{
    b->periods.count = 1;
    b->periods.at[0] = muster_period_of("job:3c:9", 2, 0, b->now);
    b->periods.at[0].closes = true;
    assert_int_equal(refusal_of("id=job:3c:8 action=muster.claim"), MUSTER_WORK_REFUSED_CLOSED);
}

TEST_IN(timed_bench, claim_is_refused_when_its_period_may_have_been_forgotten)
{
    muster_periods_inherit(&b->periods, b->now, muster_text_bytes(""), 0, true);
    assert_int_equal(refusal_of("id=job:3c:8 action=muster.claim"), MUSTER_WORK_REFUSED_FORGOTTEN);
}

TEST_IN(timed_bench, claim_waits_for_the_ledger_of_the_previous_leader)
{
    b->standing.leads = true;
    b->ledger = MUSTER_WORK_LEDGER_AWAITED;
    put("a", text_with_intent("O 0 0 0 - 0 0", MUSTER_WORK_INTENTS | 2, "n2 n a muster.claim"));
    push("I 1 -");
    assert_shown("a", "O 0 ");
    assert_int_equal(b->periods.count, 0);
}

TEST_IN(timed_bench, offered_claim_waits_until_its_submitter_is_live)
{
    b->member[1].live = false;
    lead_with_foreign_claim("O 0 0 0 - 0 0");
    assert_shown("a", "O 0 ");
    b->member[1].live = true;
    wait_for(POLL_EVERY);
    assert_shown("a", "A 1 ");
}

/* The leader has assigned a claim of n2, and n2 confirms it only now. */
static void confirm_foreign_claim(void)
{
    char head[64];
    snprintf(head, sizeof head, "A 1 %u %x n2 1 %u", (unsigned)b->standing.epoch,
             (unsigned)LIFE(1), (unsigned)WORK_PENDING);
    lead_with_foreign_claim(head);
}

TEST_IN(timed_bench, confirmed_claim_gets_its_period)
{
    confirm_foreign_claim();
    assert_int_equal(b->records, 1);
    assert_int_equal(b->periods.count, 1);
}

TEST_IN(timed_bench, confirmed_claim_is_taken_back_if_its_period_cannot_be_stored)
{
    b->standing.lacks_holders = true;
    confirm_foreign_claim();
    assert_int_equal(b->records, 0);
    assert_int_equal(b->periods.count, 0);
}

TEST_IN(timed_bench, confirmed_claim_is_taken_back_if_another_has_got_its_period)
{
    const struct muster_claimed_period rival = muster_period_of("a", 80, 60, b->now);
    assert_int_equal(muster_periods_reserve(&b->periods, b->now, &rival), MUSTER_PERIOD_RESERVED);
    confirm_foreign_claim();
    assert_int_equal(b->records, 0);
    assert_true(muster_periods_has(&b->periods, &rival));
}
