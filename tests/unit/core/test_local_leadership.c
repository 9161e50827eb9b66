/* SPDX-License-Identifier: Apache-2.0 */
/* The local coordinator while it leads: its lease, its decisions, pauses, and the shutdown. */
#include "core/base/layout.h"
#include "tests/lib/coordinator_fixture.h"

#define EPOCH 7

static uint64_t attempt;

/* The process has just been elected, with EPOCH. */
static int leading(void **state)
{
    set_up_cluster(1, 1);
    kind = &muster_coordinator_local;
    put_state(former_state());
    start(0);
    assert_int_equal(standing().epoch, EPOCH);
    attempt = state_on_disk().attempt;
    voter_file.writes = 0;
    forget_notes();
    return 0;
}

static muster_time lease_end(void)
{
    return now + config.lease_ttl - config.margin;
}

/* ---- the lease ---- */

TEST_IN(leading, lease_ends_a_margin_before_its_ttl)
{
    assert_int_equal(standing().until, lease_end());
    assert_true(kind->standing(coordinator, lease_end() - 1).leads);
    assert_false(kind->standing(coordinator, lease_end()).leads);
}

TEST_IN(leading, renewals_and_heartbeats_each_keep_their_pace)
{
    const muster_time began = now;
    assert_int_equal(kind->deadline(coordinator), began + config.renew_every);
    advance_by(config.renew_every - 1);
    assert_no_notes();
    advance_by(1);
    assert_notes({MUSTER_NOTE_LEASE_EXTENDED, {EPOCH, attempt, lease_end(), 1}});
    assert_int_equal(kind->deadline(coordinator), began + config.heartbeat_every);
    advance_by(config.heartbeat_every - config.renew_every);
    assert_int_equal(kind->deadline(coordinator), began + 2 * config.renew_every);
}

TEST_IN(leading, stall_ends_the_lease_and_it_is_renewed_at_once)
{
    now += S(1);
    kind->stalled(coordinator, now);
    assert_false(standing().leads);
    advance();
    assert_notes({MUSTER_NOTE_LEASE_EXTENDED, {EPOCH, attempt, lease_end(), 1}});
    assert_int_equal(voter_file.writes, 0);
}

TEST_IN(leading, fenced_leader_has_no_lease_and_renews_none)
{
    voter_file.hangs = true;
    hear(20);
    assert_notes({MUSTER_NOTE_LEADER_LOST, {EPOCH, attempt, MUSTER_LOST_FENCED}});
    assert_int_equal(standing().until, 0);
    assert_int_equal(kind->deadline(coordinator), now + config.heartbeat_every);
}

TEST_IN(leading, each_leadership_counts_its_renewals_from_one)
{
    advance_by(config.renew_every);
    hear(20);
    forget_notes();
    now += 1;
    kind->stalled(coordinator, now);
    advance();
    assert_notes({MUSTER_NOTE_LEASE_EXTENDED, {21, state_on_disk().attempt, lease_end(), 1}});
}

/* ---- decisions ---- */

/* Vote, and let a heartbeat pass. Returns the note of a new decision; null: there is none. */
static const struct muster_effect *decide(enum muster_circuit_state circuit,
                                          enum muster_fallback_mode mode)
{
    forget_notes();
    kind->vote(coordinator, &(struct muster_self){.circuit = circuit, .mode = mode});
    advance_by(config.heartbeat_every);
    const struct muster_effect *last = &noted[noted_count - 1]; /* there is a renewal at least */
    return last->note == MUSTER_NOTE_CONSENSUS ? last : NULL;
}

static void assert_decides(uint64_t epoch, uint64_t sequence, enum muster_circuit_state circuit,
                           enum muster_fallback_mode mode)
{
    struct muster_agreement a;
    const struct muster_effect *e = decide(circuit, mode);
    const uint64_t expected[4] = {epoch, sequence, MUSTER_OUTCOME_DECIDED, 1};
    assert_non_null(e);
    assert_memory_equal(e->arg, expected, sizeof expected);
    assert_true(kind->decision(coordinator, &a));
    assert_int_equal(a.epoch, epoch);
    assert_int_equal(a.sequence, sequence);
    assert_int_equal(a.circuit, circuit);
    assert_int_equal(a.mode, mode);
    assert_false(kind->decision(coordinator, &a));
}

TEST_IN(leading, each_change_of_circuit_or_mode_is_the_next_decision)
{
    assert_decides(EPOCH, 1, MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_PRIMARY);
    assert_null(decide(MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_PRIMARY));
    assert_decides(EPOCH, 2, MUSTER_CIRCUIT_OPEN, MUSTER_MODE_PRIMARY);
    assert_decides(EPOCH, 3, MUSTER_CIRCUIT_OPEN, MUSTER_MODE_SAFE);
}

TEST_IN(leading, new_leadership_decides_anew_and_counts_from_one)
{
    assert_decides(EPOCH, 1, MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_PRIMARY);
    hear(20);
    assert_decides(21, 1, MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_PRIMARY);
}

/* ---- members ---- */

TEST_IN(leading, own_failed_components_are_unknown_until_the_first_vote)
{
    assert_int_equal(kind->member(coordinator, now, 0).failed_components, MUSTER_COUNT_UNKNOWN);
    kind->vote(coordinator, &(struct muster_self){.failed = 3, .unanswered = 8});
    assert_int_equal(kind->member(coordinator, now, 0).failed_components, 3);
}

TEST_IN(leading, other_processes_of_the_place_are_never_seen)
{
    place.count = place.voters = 2;
    start(0);
    assert_true(kind->member(coordinator, now, 0).live);
    const struct muster_member_view other = kind->member(coordinator, now, 1);
    assert_false(other.seen || other.live || other.fresh);
}

/* ---- commands ---- */

TEST_IN(leading, handover_is_refused_and_nothing_else_happens)
{
    command(MUSTER_VERB_STEP_DOWN, "");
    assert_notes({MUSTER_NOTE_HANDOVER_REFUSED, {MUSTER_REFUSAL_ALONE}});
}

/* ---- the shutdown ---- */

TEST_IN(leading, draining_leader_stays_active_and_decides_on)
{
    kind->drain(coordinator);
    assert_true(kind->member(coordinator, now, 0).draining);
    assert_says("life=active lease=leading");
    assert_decides(EPOCH, 1, MUSTER_CIRCUIT_CLOSED, MUSTER_MODE_PRIMARY);
}

TEST_IN(leading, draining_process_does_not_repeat_the_write_of_an_epoch)
{
    voter_file.status = MUSTER_STATUS_IOERROR;
    hear(20);
    kind->drain(coordinator);
    advance_by(config.renew_every);
    assert_int_equal(voter_file.writes, 1);
}

/* ---- a reload ---- */

TEST_IN(leading, leadership_goes_on_from_the_text_of_its_state)
{
    char room[4096], wrong[64];
    struct muster_state before = {0}, after = {0};
    struct muster_text t = muster_text_in(room, sizeof room);
    kind->state(coordinator, &before);
    muster_state_write(&before, &t);
    create();
    kind->state(coordinator, &after);
    assert_null(muster_state_read(&after, muster_text_written(&t), wrong, sizeof wrong));
    advance_by(config.renew_every);
    assert_notes({MUSTER_NOTE_LEASE_EXTENDED, {EPOCH, attempt, lease_end(), 1}});
}
