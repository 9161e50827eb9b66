/* SPDX-License-Identifier: Apache-2.0 */
/* The properties about phases and dry runs: which commands bind which member, and until when. */
#include "tests/lib/check_enhanced.h"

#define CONCURRENT (world.config.request_timeout)

static uint64_t records;

/* A member gets a command, and notes that it has taken a phase. */
static void command(muster_time t, uint16_t p, uint64_t verb, const char *text)
{
    const struct muster_bytes data = muster_text_bytes(text);
    show((struct muster_record){.time = t, .process = p, .kind = INPUT(COMMAND),
                                .number = ++records, .arg = {verb}, .data = data});
    if (verb == MUSTER_VERB_PHASE)
        show((struct muster_record){
            .time = t, .process = p, .kind = NOTE(PHASE), .cause = records, .data = data});
}

/* n1 hands out an action that SAFE_MODE forbids. */
static void purge(uint64_t epoch)
{
    hand_out(1, 1, epoch, "cache_purge");
}

static void open_phases(void)
{
    open_enhanced(&muster_check_phase_restrictions_kept);
    enhanced.restricted[muster_phase_find(&enhanced.phases, muster_text_bytes("SAFE_MODE"))] =
        1U << PURGE;
}

/* ---- dry runs ---- */

#define IN_DRY_RUN "n1 handed intent 1 out (attempt 1) in dry run"

TEST(own_dry_run_binds_until_a_newer_or_concurrent_command_ends_it)
{
    open_enhanced(&muster_check_dry_run_runs_nothing);
    command(S(1), 1, MUSTER_VERB_DRY_RUN, "off");
    command(S(1) + CONCURRENT, 0, MUSTER_VERB_DRY_RUN, "on");
    purge(0);
    command(S(10), 0, MUSTER_VERB_DRY_RUN, "on");
    command(S(20), 1, MUSTER_VERB_DRY_RUN, "off");
    purge(0);
    says_nothing();
    command(S(30), 0, MUSTER_VERB_DRY_RUN, "on");
    purge(0);
    fires(IN_DRY_RUN);
}

TEST(own_dry_run_outlasts_a_restart_once_it_is_kept)
{
    for (int is_kept = 0; is_kept < 2; is_kept++) {
        open_enhanced(&muster_check_dry_run_runs_nothing);
        command(S(1), 0, MUSTER_VERB_DRY_RUN, "on");
        if (is_kept)
            SEE(S(1), 0, NOTE(ORDERS_KEPT), 1);
        SEE(S(2), 0, MUSTER_EVENT_RESTART, 0);
        purge(0);
        if (is_kept)
            fires(IN_DRY_RUN);
        else
            says_nothing();
    }
}

TEST(confirmed_dry_run_binds_a_leader_that_campaigns_later)
{
    open_enhanced(&muster_check_dry_run_runs_nothing);
    command(S(1), 1, MUSTER_VERB_DRY_RUN, "on");
    SEE(S(2), 0, NOTE(CAMPAIGN), 6);
    SEE(S(3), 1, NOTE(ORDERS_HELD), 1, 0, 0, MUSTER_VERB_DRY_RUN);
    purge(7);
    says_nothing();
    SEE(S(4), 0, NOTE(CAMPAIGN), 7);
    purge(8);
    fires("n1 handed intent 1 out with epoch 8, though a dry run was confirmed before its "
          "election, and nobody has ended it");
}

/* ---- phases ---- */

#define FORBIDDEN "n1 handed cache_purge out (intent 1), which SAFE_MODE does not allow; "

TEST(member_obeys_the_phase_that_it_reports)
{
    open_phases();
    purge(0);
    holds();
    said(S(1), NOTE(PHASE), 0, 0, 0, "LAUNCH besides=SAFE_MODE");
    purge(0);
    fires(FORBIDDEN "it is in that phase");
}

TEST(older_phase_may_not_replace_the_own_command)
{
    open_phases();
    command(S(1), 1, MUSTER_VERB_PHASE, "NOMINAL_OPS");
    command(S(10), 0, MUSTER_VERB_PHASE, "SAFE_MODE");
    said(S(20), NOTE(PHASE), 0, 0, 0, "NOMINAL_OPS");
    purge(0);
    fires(FORBIDDEN "it was told to enter that phase");
}

TEST(confirmed_phase_binds_a_leader_that_campaigns_later_until_the_next_command)
{
    for (int is_ended = 0; is_ended < 2; is_ended++) {
        open_phases();
        command(S(1), 1, MUSTER_VERB_PHASE, "SAFE_MODE");
        SEE(S(2), 1, NOTE(ORDERS_HELD), 0, 0, 0, MUSTER_VERB_PHASE);
        SEE(S(3), 0, NOTE(CAMPAIGN), 6);
        if (is_ended)
            command(S(4), 2, MUSTER_VERB_PHASE, "NOMINAL_OPS");
        purge(7);
        if (is_ended)
            holds();
        else
            fires(FORBIDDEN "that phase was confirmed before its election");
    }
}

/* ---- strangers ---- */

TEST(phase_that_only_a_voter_without_a_state_was_told_may_not_spread)
{
    open_enhanced(&muster_check_stranger_stays_out);
    world.config.authority = MUSTER_AUTHORITY_VOTERS;
    command(S(1), 2, MUSTER_VERB_PHASE, "NOMINAL_OPS");
    holds();
    said(S(2), NOTE(PHASE), 0, 0, 0, "NOMINAL_OPS");
    fires("n1 obeys 'NOMINAL_OPS', which only n3 was told, and that member has no vote yet");
}
