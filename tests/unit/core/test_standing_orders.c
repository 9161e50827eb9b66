/* SPDX-License-Identifier: Apache-2.0 */
/* Standing orders: on the disk, in the ledger, and which of two words holds (R16). */
#include "tests/lib/enhanced_fixture.h"

#include "core/records/ledger.h"

static struct muster_phase_config *const phases = &enhanced.phases;
static uint8_t disk[2 * MUSTER_ORDERS_PLACE];
static enum muster_status write_ends;
static struct muster_orders o;

static uint32_t phase(const char *name)
{
    uint32_t found = muster_phase_find(phases, muster_text_bytes(name));
    assert_true(found < phases->phase_count);
    return found;
}

static int clean(void **state)
{
    memset(disk, 0, sizeof disk);
    memset(&o, 0, sizeof o);
    write_ends = MUSTER_STATUS_OK;
    return set_up(state);
}

/* ---- words ---- */

static struct muster_orders dry(bool on, uint64_t epoch)
{
    struct muster_orders x = {.dry_run_given = false};
    muster_orders_set_dry_run(&x, on, epoch);
    return x;
}

TEST_IN(clean, newer_order_wins_only_if_a_later_leader_got_it)
{
    /* own, the last leader's -> in force */
    static const struct {
        bool mine;
        uint64_t epoch;
        bool theirs;
        uint64_t their_epoch;
        bool on;
        uint64_t then;
    } rows[] = {
        {true, 3, false, 5, false, 5}, /* ended under a later leader */
        {true, 5, false, 3, true, 5},  /* begun under a later one, who could not hand it on */
        {true, 5, false, 5, true, 5},  /* the same one: nobody knows */
        {true, 0, false, 5, true, 0},  /* said to a follower, at any time */
        {true, 3, false, 0, true, 3},   {false, 5, true, 3, true, 3},
        {false, 0, true, 0, true, 0},   {true, 3, true, 5, true, 5},
        {true, 0, true, 5, true, 0},    {true, 5, true, 0, true, 0},
        {true, 5, true, 3, true, 5},    {false, 0, false, 5, false, 5},
        {false, 5, false, 3, false, 5},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct muster_orders theirs = dry(rows[i].theirs, rows[i].their_epoch);
        o = dry(rows[i].mine, rows[i].epoch);
        muster_orders_join(&o, &theirs, &enhanced.phases);
        assert_int_equal(o.dry_run, rows[i].on);
        assert_int_equal(o.dry_run_epoch, rows[i].then);
        assert_int_equal(o.phases, 0);
    }
    struct muster_orders nothing = {.dry_run_given = false};
    o = dry(true, 3);
    muster_orders_join(&o, &nothing, &enhanced.phases);
    assert_true(o.dry_run);
    muster_orders_join(&nothing, &o, &enhanced.phases);
    assert_true(muster_orders_are_equal(&nothing, &o));
}

#define V(n) (MUSTER_PHASE_VERSION_FIRST + (n))

enum { LAUNCH = 1, DEPLOYMENT = 2, NOMINAL = 4, PAYLOAD = 8, SAFE_MODE = 16 };

static void join_with(uint32_t set, uint64_t version)
{
    const struct muster_orders other = {.phases = set, .phase_version = version};
    muster_orders_join(&o, &other, phases);
}

static void assert_phases(uint32_t set, const char *name, uint64_t version)
{
    assert_int_equal(o.phases, set);
    assert_int_equal(o.phase, phase(name));
    assert_int_equal(o.phase_version, version);
}

TEST_IN(clean, higher_version_replaces_a_phase_and_a_lower_one_does_not)
{
    join_with(LAUNCH, V(3));
    join_with(PAYLOAD, V(5));
    join_with(SAFE_MODE, V(4));
    assert_phases(PAYLOAD, "PAYLOAD_OPS", V(5));
}

TEST_IN(clean, phases_of_one_version_both_apply_and_safe_mode_leads)
{
    join_with(NOMINAL, V(3));
    join_with(DEPLOYMENT, V(3));
    assert_phases(NOMINAL | DEPLOYMENT, "NOMINAL_OPS", V(4));
    join_with(NOMINAL, V(4));
    assert_phases(NOMINAL | DEPLOYMENT, "NOMINAL_OPS", V(4));
    join_with(NOMINAL | DEPLOYMENT | SAFE_MODE, V(4));
    assert_phases(NOMINAL | DEPLOYMENT | SAFE_MODE, "SAFE_MODE", V(4));
}

TEST_IN(clean, pending_order_survives_versions_that_did_not_know_it)
{
    join_with(NOMINAL, V(3));
    muster_orders_set_phase(&o, phase("SAFE_MODE"));
    join_with(NOMINAL, V(3));
    assert_phases(SAFE_MODE, "SAFE_MODE", V(4));
    join_with(PAYLOAD, V(9));
    assert_phases(SAFE_MODE | PAYLOAD, "SAFE_MODE", V(10));
    muster_orders_confirm_phase(&o);
    join_with(NOMINAL, V(11));
    assert_phases(NOMINAL, "NOMINAL_OPS", V(11));
}

TEST_IN(clean, pending_order_replaces_only_what_this_member_has_sent)
{
    muster_orders_set_phase(&o, phase("LAUNCH"));
    muster_orders_set_phase(&o, phase("DEPLOYMENT"));
    assert_phases(DEPLOYMENT, "DEPLOYMENT", V(0));
    o.phases_sent = DEPLOYMENT;
    muster_orders_set_phase(&o, phase("NOMINAL_OPS"));
    join_with(DEPLOYMENT, V(0));
    assert_phases(NOMINAL, "NOMINAL_OPS", V(1));
    join_with(SAFE_MODE, V(0));
    assert_phases(NOMINAL | SAFE_MODE, "SAFE_MODE", V(2));
}

TEST_IN(clean, phase_with_the_epoch_of_an_old_leader_is_concurrent_with_any)
{
    join_with(NOMINAL, 7);
    assert_phases(NOMINAL, "NOMINAL_OPS", V(0));
    join_with(PAYLOAD, V(20));
    join_with(SAFE_MODE, 8);
    assert_phases(PAYLOAD | SAFE_MODE, "SAFE_MODE", V(21));
}

/* ---- text ---- */

static struct muster_bytes written(const struct muster_orders *x)
{
    static char room[MUSTER_ORDERS_TEXT_MAX + 1];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_orders_write(x, phases, &t);
    assert_false(muster_text_is_cut(&t));
    return muster_text_written(&t);
}

TEST_IN(clean, text_is_read_as_it_was_written)
{
    struct muster_orders back;
    assert_int_equal(written(&o).size, 0);
    muster_orders_set_phase(&o, phase("SAFE_MODE"));
    assert_true(muster_text_equal(written(&o), "dry_run - 0 phase 1 SAFE_MODE 1000000000000000"));
    muster_orders_set_dry_run(&o, false, 0);
    o.phases |= 1u << phase("LAUNCH");
    muster_orders_confirm_phase(&o);
    o.phase_version = 7;
    assert_true(muster_text_equal(written(&o), "dry_run off 0 phase 2 SAFE_MODE LAUNCH 7"));
    struct muster_bytes text = written(&o);
    assert_true(muster_orders_read(&back, phases, &text));
    assert_true(muster_orders_are_equal(&back, &o));
    assert_int_equal(text.size, 0);
    text = muster_text_bytes("ended 0 open 0");
    assert_true(muster_orders_read(&back, phases, &text));
    assert_false(muster_orders_are_given(&back));
    assert_true(muster_text_equal(text, "ended 0 open 0"));
}

TEST_IN(clean, longest_text_fits)
{
    while (phases->phase_count < MUSTER_PHASES_MAX) {
        char name[MUSTER_NAME_MAX + 1] = {0};
        uint32_t index;
        memset(name, 'A' + (int)phases->phase_count, MUSTER_NAME_MAX);
        assert_int_equal(muster_phase_config_add(phases, muster_text_bytes(name), &index), 0);
    }
    for (uint32_t i = 0; i < MUSTER_PHASES_MAX; i++)
        memset(phases->phase[i].name, 'A' + (int)i, MUSTER_NAME_MAX);
    o = dry(false, MUSTER_INTEGER_MAX);
    muster_orders_set_phase(&o, 9);
    o.phase_version = MUSTER_INTEGER_MAX;
    o.phases = UINT16_MAX;
    assert_true(written(&o).size <= MUSTER_ORDERS_TEXT_MAX);
}

TEST_IN(clean, unreadable_orders_are_a_dry_run)
{
    static const char *const texts[] = {
        "dry_run",
        "dry_run maybe 0 phase 0 0 ended",
        "dry_run off x phase 0 0 ended",
        "dry_run off 0 phase 1 NO_SUCH_PHASE 0 ended",
        "dry_run off 0 phase 2 LAUNCH NO_SUCH_PHASE 0 ended",
        "dry_run off 0 phase 17 LAUNCH 0 ended",
        "dry_run off 0 phase 0 9007199254740992 ended",
        "dry_run off 0 faces 0 0 ended",
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct muster_bytes text = muster_text_bytes(texts[i]);
        assert_false(muster_orders_read(&o, phases, &text));
        assert_true(o.dry_run && o.dry_run_given && o.phases == 0);
        assert_true(text.size < strlen(texts[i]));
    }
    struct muster_bytes text = muster_text_bytes("dry_run off 0 phase 1 NO_SUCH_PHASE 0 ended 0");
    assert_false(muster_orders_read(&o, phases, &text));
    assert_true(muster_text_equal(muster_text_token(&text), "ended")); /* the rest is sound */
}

/* ---- lives ---- */

/* Carry out what was asked of the file of orders, and what that asks for. */
static void serve_once(muster_time now)
{
    for (uint32_t i = 0; i < out.count; i++) {
        struct muster_effect f = out.at[i];
        if (f.kind != MUSTER_OUT_DISK || f.disk.file != MUSTER_ORDERS_FILE)
            continue;
        struct muster_input in = {.kind = MUSTER_IN_DISK, .now = now, .tag = f.tag};
        in.disk.operation = f.disk.operation;
        assert_true(table->owns(e, f.tag));
        if (f.disk.operation == MUSTER_DISK_WRITE && write_ends == MUSTER_STATUS_OK) {
            assert_true(f.disk.offset + f.data.size <= sizeof disk);
            memcpy(disk + f.disk.offset, f.data.at, f.data.size);
        }
        if (f.disk.operation == MUSTER_DISK_READ)
            in.data = (struct muster_bytes){disk, sizeof disk};
        else
            in.status = (uint16_t)write_ends;
        out.at[i].kind = 0; /* done */
        table->disk(e, &in, &out);
    }
}

/* Until nothing more is asked: a word goes into two places. */
static void serve(muster_time now)
{
    serve_once(now);
    while (muster_orders_deadline(&e->orders_file) <= now) {
        advance(now);
        serve_once(now);
    }
}

/* A new incarnation. */
static void restart(muster_time now)
{
    size_t size = table->size(&config, &place);
    memset(e, 0, size);
    table->init(e, &config, &place, BASE);
    struct muster_turn t = turn(now, &follower);
    table->advance(e, &t);
    serve_once(now);
}

static void say(muster_time now, uint64_t verb, const char *text, const struct muster_authority *a)
{
    event_as(now, verb, text, a);
    serve(now);
}

TEST_IN(clean, dry_run_outlives_a_restart)
{
    restart(LATER);
    say(LATER, MUSTER_VERB_DRY_RUN, "on", &follower);
    const struct muster_effect *kept = note(MUSTER_NOTE_ORDERS_KEPT);
    assert_non_null(kept);
    assert_int_equal(kept->arg[0], 1);
    assert_int_equal(kept->arg[1], MUSTER_PHASES_MAX); /* of that nothing was said */
    restart(LATER + S(1));
    assert_non_null(note(MUSTER_NOTE_DRY_RUN));
    assert_true(says("dry_run=on"));
    event_as(LATER + S(2), MUSTER_VERB_TRIGGER, "cache_purge", &follower);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_DRY_RUN);
    say(LATER + S(3), MUSTER_VERB_DRY_RUN, "off", &follower);
    restart(LATER + S(4));
    assert_true(says("dry_run=off"));
    assert_null(note(MUSTER_NOTE_ORDERS_LOST));
}

TEST_IN(clean, phase_outlives_a_restart)
{
    enhanced.restricted[phase("SAFE_MODE")] = 1u << PURGE;
    restart(LATER);
    say(LATER, MUSTER_VERB_PHASE, "SAFE_MODE", &leader);
    assert_int_equal(note(MUSTER_NOTE_ORDERS_KEPT)->arg[1], phase("SAFE_MODE"));
    restart(LATER + S(1));
    assert_true(says("phase=SAFE_MODE"));
    event_as(LATER + S(2), MUSTER_VERB_TRIGGER, "cache_purge", &follower);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION);
}

TEST_IN(clean, nothing_starts_before_the_disk_has_answered)
{
    memset(e, 0, table->size(&config, &place));
    table->init(e, &config, &place, BASE);
    assert_int_equal(table->sample_at(e), MUSTER_NEVER);
    assert_false(table->poll(e, LATER));
    event_as(LATER, MUSTER_VERB_TRIGGER, "cache_purge", &follower);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_PAUSED);
    serve(LATER + S(1));
    assert_int_equal(table->sample_at(e), LATER + S(1)); /* the first cycle was waiting for it */
    assert_true(table->poll(e, LATER + S(1)));
    event_as(LATER + S(1), MUSTER_VERB_TRIGGER, "cache_purge", &follower);
    assert_int_equal(started(), PURGE);
}

TEST_IN(clean, nothing_is_written_where_nothing_was_said)
{
    restart(LATER);
    advance(LATER + S(100));
    assert_int_equal(out.count, 0);
    assert_false(e->base.intents.news);
    assert_int_equal(disk[0], 0);
}

TEST_IN(clean, refused_write_is_tried_again_and_not_acknowledged)
{
    restart(LATER);
    write_ends = MUSTER_STATUS_NOSPACE;
    say(LATER, MUSTER_VERB_DRY_RUN, "on", &follower);
    assert_null(note(MUSTER_NOTE_ORDERS_KEPT));
    assert_true(says("dry_run=on")); /* it holds at once */
    assert_false(table->saved(e));   /* and a shutdown waits for it */
    assert_int_equal(table->deadline(e), LATER + MUSTER_ORDERS_AGAIN);
    write_ends = MUSTER_STATUS_OK;
    advance(LATER + MUSTER_ORDERS_AGAIN);
    serve(LATER + MUSTER_ORDERS_AGAIN);
    assert_non_null(note(MUSTER_NOTE_ORDERS_KEPT));
    assert_int_equal(table->deadline(e), MUSTER_NEVER);
    assert_true(table->saved(e));
}

TEST_IN(clean, newest_word_is_acknowledged_and_no_other)
{
    restart(LATER);
    event_as(LATER, MUSTER_VERB_DRY_RUN, "on", &follower);
    struct muster_effects first = out;
    event_as(LATER, MUSTER_VERB_DRY_RUN, "off", &follower);
    assert_null(note(MUSTER_NOTE_ORDERS_KEPT));
    for (uint32_t i = 0; i < first.count; i++) {
        if (first.at[i].kind != MUSTER_OUT_DISK)
            continue;
        struct muster_input in = {.kind = MUSTER_IN_DISK, .now = LATER, .tag = first.at[i].tag};
        out.count = out.used = 0;
        table->disk(e, &in, &out);
        assert_null(note(MUSTER_NOTE_ORDERS_KEPT));
    }
    advance(LATER);
    serve(LATER);
    assert_int_equal(note(MUSTER_NOTE_ORDERS_KEPT)->arg[0], 0);
    restart(LATER + S(1));
    assert_true(says("dry_run=off"));
}

/* Two words were said; every place has the second one. */
static void two_words(void **state)
{
    clean(state);
    restart(LATER);
    say(LATER, MUSTER_VERB_PHASE, "DEPLOYMENT", &follower);
    say(LATER, MUSTER_VERB_PHASE, "NOMINAL_OPS", &follower);
    assert_non_null(note(MUSTER_NOTE_ORDERS_KEPT));
}

TEST_IN(clean, one_place_that_cannot_be_read_has_lost_nothing)
{
    for (size_t at = 0; at < 2 * MUSTER_ORDERS_PLACE; at += 7) {
        two_words(state);
        size_t within = at % MUSTER_ORDERS_PLACE;
        if (disk[at] == 0 && within >= MUSTER_DURABLE_HEAD)
            continue; /* behind the record nothing counts */
        disk[at] ^= 1;
        restart(LATER + S(1));
        assert_null(note(MUSTER_NOTE_ORDERS_LOST));
        assert_true(says("phase=NOMINAL_OPS dry_run=off"));
        advance(LATER + S(1));
        serve(LATER + S(1)); /* it is copied from the other one, which may be next */
        memset(disk + (at < MUSTER_ORDERS_PLACE ? MUSTER_ORDERS_PLACE : 0), 'x', 9);
        restart(LATER + S(2));
        assert_null(note(MUSTER_NOTE_ORDERS_LOST));
        assert_true(says("phase=NOMINAL_OPS dry_run=off"));
    }
}

TEST_IN(clean, damage_of_both_is_a_dry_run_until_an_operator_ends_it)
{
    two_words(state);
    disk[5] ^= 1;
    disk[MUSTER_ORDERS_PLACE + 5] ^= 1;
    restart(LATER + S(1));
    assert_non_null(note(MUSTER_NOTE_ORDERS_LOST));
    assert_true(says("dry_run=on"));
    say(LATER + S(2), MUSTER_VERB_DRY_RUN, "off", &follower);
    assert_non_null(note(MUSTER_NOTE_ORDERS_KEPT));
    restart(LATER + S(3));
    assert_null(note(MUSTER_NOTE_ORDERS_LOST));
    assert_true(says("dry_run=off"));
}

TEST_IN(clean, word_that_one_place_has_is_copied_to_the_other)
{
    two_words(state);
    memset(disk + MUSTER_ORDERS_PLACE, 0, MUSTER_ORDERS_PLACE); /* the crash came between them */
    restart(LATER + S(1));
    assert_true(says("phase=NOMINAL_OPS"));
    advance(LATER + S(1));
    serve(LATER + S(1));
    assert_non_null(note(MUSTER_NOTE_ORDERS_KEPT));
    memset(disk, 'x', 9);
    restart(LATER + S(2));
    assert_true(says("phase=NOMINAL_OPS dry_run=off"));
}

TEST_IN(clean, very_first_word_may_be_torn)
{
    memcpy(disk, "recrd1", 6);
    restart(LATER);
    assert_null(note(MUSTER_NOTE_ORDERS_LOST));
    assert_true(says("dry_run=off"));
    assert_int_equal(muster_orders_deadline(&e->orders_file), MUSTER_NEVER); /* nothing to copy */
    say(LATER, MUSTER_VERB_DRY_RUN, "on", &follower);
    restart(LATER + S(1));
    assert_true(says("dry_run=on"));
}

TEST_IN(clean, disk_that_cannot_be_read_is_a_dry_run)
{
    memset(e, 0, table->size(&config, &place));
    table->init(e, &config, &place, BASE);
    struct muster_turn t = turn(LATER, &follower);
    table->advance(e, &t);
    struct muster_input in = {.kind = MUSTER_IN_DISK,
                              .status = MUSTER_STATUS_IOERROR,
                              .now = LATER,
                              .tag = out.at[0].tag};
    table->disk(e, &in, &out);
    assert_non_null(note(MUSTER_NOTE_ORDERS_LOST));
    assert_true(says("dry_run=on"));
}

TEST_IN(clean, dry_run_of_the_config_counts_at_every_start)
{
    enhanced.dry_run = true;
    restart(LATER);
    assert_true(says("dry_run=on"));
    say(LATER, MUSTER_VERB_DRY_RUN, "off", &follower);
    assert_true(says("dry_run=off"));
    restart(LATER + S(1));
    assert_true(says("dry_run=on"));
}

/* ---- leaders ---- */

static char ledger[MUSTER_LEDGER_MAX + 1];

/* What the leader hands in, as version 1 of its epoch. */
static struct muster_bytes account(muster_time now)
{
    struct muster_text t = muster_text_in(ledger, sizeof ledger);
    assert_true(table->account(e, now, &t));
    table->entrusted(e, 1);
    return muster_text_written(&t);
}

static void heir(muster_time now, struct muster_bytes text)
{
    struct muster_turn t = turn(now, &leader);
    table->inherit(e, &t, text, 0);
}

TEST_IN(clean, next_leader_goes_on_with_phase_and_dry_run)
{
    enhanced.restricted[phase("SAFE_MODE")] = 1u << POWER;
    say(LATER, MUSTER_VERB_DRY_RUN, "on", &leader);
    say(LATER, MUSTER_VERB_PHASE, "SAFE_MODE", &leader);
    struct muster_bytes text = account(LATER);
    leader.held = 0;
    advance(LATER + 1);
    assert_null(note(MUSTER_NOTE_ORDERS_HELD));
    leader.held = 1;
    advance(LATER + 2);
    assert_int_equal(note(MUSTER_NOTE_ORDERS_HELD)->arg[0], 1);
    assert_int_equal(note(MUSTER_NOTE_ORDERS_HELD)->arg[1], phase("SAFE_MODE"));
    assert_int_equal(note(MUSTER_NOTE_ORDERS_HELD)->arg[2], leader.epoch);
    advance(LATER + 3);
    assert_null(note(MUSTER_NOTE_ORDERS_HELD)); /* once */
    memset(disk, 0, sizeof disk);
    restart(LATER + S(1)); /* another member */
    assert_true(says("dry_run=off"));
    leader.epoch = 5;
    heir(LATER + S(2), text);
    assert_true(says("phase=SAFE_MODE dry_run=on"));
    assert_non_null(note(MUSTER_NOTE_PHASE));
    assert_non_null(note(MUSTER_NOTE_DRY_RUN));
    assert_true(e->base.intents.news); /* and hands it on */
    advance(LATER + S(2));
    serve(LATER + S(2));
    assert_non_null(note(MUSTER_NOTE_ORDERS_KEPT)); /* its own disk has it, too */
    say(LATER + S(3), MUSTER_VERB_DRY_RUN, "off", &leader);
    event_as(LATER + S(4), MUSTER_VERB_TRIGGER, "reduce_power_load", &leader);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION);
}

TEST_IN(clean, heir_of_an_open_enter_safe_mode_is_in_safe_mode)
{
    enhanced.intents.verify_delay = S(30);
    start();
    leader.holds = true;
    event_as(LATER, MUSTER_VERB_TRIGGER, "enter_safe_mode", &leader);
    struct muster_bytes text = account(LATER);
    assert_true(muster_text_equal((struct muster_bytes){text.at, 56},
                                  "dry_run - 0 phase 2 SAFE_MODE LAUNCH 1000000000000000 en"));
    leader.held = 1;
    advance(LATER);
    assert_int_equal(started(), ENTER_SAFE);
    assert_true(says("phase=LAUNCH")); /* it may still fail */
    ends(LATER + S(1), BASE, MUSTER_RESULT_SUCCESS);
    event_as(LATER + S(2), MUSTER_VERB_PHASE, "NOMINAL_OPS", &leader);
    text = account(LATER + S(2)); /* while it is being verified */
    assert_true(muster_text_equal((struct muster_bytes){text.at, 51},
                                  "dry_run - 0 phase 1 NOMINAL_OPS 1000000000000001 en"));
}

TEST_IN(clean, phase_of_its_own_is_obeyed_besides_until_one_is_named)
{
    enhanced.restricted[phase("SAFE_MODE")] = 1u << POWER;
    enhanced.restricted[phase("DEPLOYMENT")] = 1u << COOLING;
    say(LATER, MUSTER_VERB_PHASE, "SAFE_MODE", &follower);
    heir(LATER,
         muster_text_bytes("dry_run - 0 phase 1 DEPLOYMENT 3 ended 0 open 0 storm 0 0 limits "
                           "actions 0 safe_mode 0"));
    assert_true(says("phase=SAFE_MODE besides=DEPLOYMENT"));
    assert_true(muster_text_equal(note(MUSTER_NOTE_PHASE)->data, "SAFE_MODE besides=DEPLOYMENT"));
    event_as(LATER, MUSTER_VERB_TRIGGER, "reduce_power_load", &leader);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION);
    event_as(LATER, MUSTER_VERB_TRIGGER, "activate_cooling", &leader);
    assert_int_equal(skipped(), MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION);
    event_as(LATER, MUSTER_VERB_PHASE, "PAYLOAD_OPS", &leader); /* may follow upon neither */
    assert_non_null(note(MUSTER_NOTE_PHASE_REFUSED));
    event_as(LATER, MUSTER_VERB_PHASE, "DEPLOYMENT", &leader); /* this one it is */
    assert_non_null(note(MUSTER_NOTE_PHASE));
    assert_false(says("besides="));
    event_as(LATER, MUSTER_VERB_TRIGGER, "reduce_power_load", &leader);
    assert_int_equal(started(), POWER);
    event_as(LATER, MUSTER_VERB_PHASE, "DEPLOYMENT", &leader);
    assert_non_null(note(MUSTER_NOTE_PHASE_REFUSED)); /* nothing would change */
}

TEST_IN(clean, ledger_of_a_phase_that_the_config_does_not_know_is_a_dry_run)
{
    heir(LATER,
         muster_text_bytes("dry_run off 3 phase 1 NEW_PHASE 3 ended 0 open 0 storm 0 0 limits "
                           "actions 0 safe_mode 0"));
    assert_non_null(note(MUSTER_NOTE_ORDERS_LOST));
    assert_true(says("dry_run=on"));
    assert_int_equal(muster_cooldown_until(&e->base.intents.cooldowns, SAFE, LATER), 0);
}

TEST_IN(clean, damaged_ledger_says_nothing_of_them)
{
    say(LATER, MUSTER_VERB_PHASE, "DEPLOYMENT", &leader);
    heir(LATER, (struct muster_bytes){NULL, 0});
    assert_true(says("phase=DEPLOYMENT dry_run=off"));
}

TEST_IN(clean, each_leadership_says_anew_that_they_are_held)
{
    say(LATER, MUSTER_VERB_DRY_RUN, "on", &leader);
    (void)account(LATER);
    struct muster_turn t = turn(LATER, &follower);
    table->lost(e, &t);
    leader.epoch = 6;
    leader.held = 1;
    advance(LATER + S(1));
    assert_null(note(MUSTER_NOTE_ORDERS_HELD)); /* that version was of another epoch */
    (void)account(LATER + S(2));
    advance(LATER + S(2));
    assert_int_equal(note(MUSTER_NOTE_ORDERS_HELD)->arg[2], 6);
}
