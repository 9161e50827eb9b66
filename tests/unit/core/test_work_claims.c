/* SPDX-License-Identifier: Apache-2.0 */
/* Claims beside members of release 0.9.0, and records that must not release a period. */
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

TEST_IN(timed_bench, claim_that_an_older_leader_assigns_is_refused)
{
    offer("id=a action=muster.claim");
    show("A 1 5 100 n1 1 2");
    assert_int_equal(b->actions, 0);
    assert_int_equal(noted(NOTE(REFUSED))->arg[0], MUSTER_WORK_REFUSED_OLD_LEADER);
    assert_int_equal(noted(NOTE(ENDED))->arg[2], MUSTER_RESULT_FAILED);
}

TEST_IN(timed_bench, claim_of_an_older_member_is_assigned_only_when_its_period_is_stored)
{
    lead_with_foreign_claim("O 0 0 0 - 0 0");
    assert_shown("a", "O 0 ");
    store_ledger();
    assert_shown("a", "A 1 ");
}

TEST_IN(timed_bench, only_the_withdrawal_of_a_granted_claim_releases_its_period)
{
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

TEST_IN(timed_bench, claim_is_refused_with_its_reason_when_the_ledger_is_full)
{
    b->periods.count = MUSTER_PERIODS_MAX;
    for (uint32_t i = 0; i < MUSTER_PERIODS_MAX; i++)
        b->periods.at[i] = (struct muster_claimed_period){i, 1, 1, MUSTER_NEVER, 1, false};
    b->standing.leads = true;
    b->ledger = MUSTER_WORK_LEDGER_READY;
    submit("id=a action=muster.claim");
    wait_for(POLL_EVERY);
    assert_int_equal(b->actions, 0);
    assert_int_equal(noted(NOTE(REFUSED))->arg[0], MUSTER_WORK_REFUSED_LEDGER_FULL);
}
