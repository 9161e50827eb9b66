/* SPDX-License-Identifier: Apache-2.0 */
/* The rules of orders, and their text (R16). */
#include "core/orders/orders_text.h"
#include "tests/lib/unit_test.h"

#include <stdio.h>

#define V(n)  (MUSTER_ORDER_FIRST + (n))
#define PHASE MUSTER_ORDER_PHASE
#define NOW   (10 * MUSTER_SECOND)

static struct muster_orders o;

static int clean(void **state)
{
    o = (struct muster_orders){0};
    return 0;
}

static void hear(uint64_t version, const char *values)
{
    muster_orders_join(&o, PHASE, version, muster_text_bytes(values));
}

static void assert_order(uint64_t version, const char *values)
{
    assert_int_equal(o.of[PHASE].version, version);
    assert_string_equal(o.of[PHASE].values, values);
}

static void agree_after(muster_dur delay)
{
    muster_orders_agree(&o, PHASE, NOW + delay, MUSTER_SECOND);
}

TEST_AFTER(clean, higher_version_replaces_and_equal_versions_join)
{
    hear(V(3), "B");
    hear(V(5), "D C");
    hear(V(4), "E");
    hear(V(6), "");
    hear(V(5), "CC A C");
    assert_order(V(5), " A C CC D");
    const uint64_t changes = o.changes;
    hear(V(5), "A");
    assert_int_equal(o.changes, changes);
}

TEST_AFTER(clean, only_a_held_version_has_a_successor)
{
    hear(V(3), "A");
    o.held = 1 << PHASE;
    muster_orders_give(&o, PHASE, "B", NOW);
    assert_order(V(4), " B");
    muster_orders_give(&o, PHASE, "C", NOW);
    assert_order(V(4), " C");
}

TEST_AFTER(clean, open_command_joins_the_order_that_replaces_it_and_begins_again)
{
    muster_orders_give(&o, PHASE, "SAFE", NOW);
    agree_after(0);
    hear(V(9), "NORMAL");
    assert_order(V(9), " NORMAL SAFE");
    assert_int_equal(o.own[PHASE].stage, MUSTER_ORDER_ASKED);
}

TEST_AFTER(clean, command_is_confirmed_after_two_agreements_and_a_write)
{
    muster_orders_give(&o, PHASE, "A", NOW);
    agree_after(0);
    muster_orders_kept(&o);
    assert_order(V(1), " A");
    agree_after(0);
    assert_int_equal(o.confirmed, 0);
    muster_orders_kept(&o);
    assert_int_equal(o.confirmed, 1 << PHASE);
    hear(V(2), "B");
    assert_order(V(2), " B");
}

TEST_AFTER(clean, raise_drops_a_value_that_was_seen_only_if_the_command_is_recent)
{
    static const struct {
        const char *heard, *then;
        muster_dur delay;
    } rows[] = {{"A", " B", MUSTER_SECOND}, {"A", " A B", MUSTER_SECOND + 1}, {"A C", " A B C", 0}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        clean(NULL);
        hear(V(3), "A");
        muster_orders_give(&o, PHASE, "B", NOW);
        hear(V(3), rows[i].heard);
        agree_after(rows[i].delay);
        assert_order(V(4), rows[i].then);
    }
}

TEST_AFTER(clean, command_besides_replaces_nothing)
{
    hear(V(3), "A");
    o.held = 1 << PHASE;
    muster_orders_give_besides(&o, PHASE, "B");
    agree_after(0);
    assert_order(V(4), " A B");
}

TEST_AFTER(clean, too_many_values_become_one_that_restricts_everything)
{
    char name[MUSTER_NAME_MAX + 1];
    for (int i = 0; i < MUSTER_ORDER_VALUES_MAX; i++) {
        snprintf(name, sizeof name, "%031d", i);
        hear(V(1), name);
    }
    assert_int_equal(strlen(o.of[PHASE].values), MUSTER_ORDER_PHASES_ROOM);
    hear(V(1), "A");
    hear(V(1), "B");
    assert_order(V(1), " *");
    assert_true(muster_dry_run_is_on(" *"));
    hear(V(2), "A");
    assert_order(V(2), " A");
}

TEST(short_form_is_read_as_it_was_written)
{
    char room[MUSTER_ORDERS_TEXT_MAX + 1];
    struct muster_text t = muster_text_in(room, sizeof room);
    struct muster_written_order found[MUSTER_ORDER_KINDS];
    muster_orders_write_short(&(struct muster_standing_order){V(1), " off on"},
                              &(struct muster_standing_order){V(2), " A B"}, &t);
    muster_text_add(&t, " ended");
    struct muster_bytes text = muster_text_written(&t);
    assert_true(muster_orders_read_short(&text, found));
    assert_true(muster_text_equal(text, " ended"));
    assert_true(muster_text_equal(found[MUSTER_ORDER_DRY_RUN].values, "on"));
    assert_true(muster_text_equal(found[PHASE].values, " A B"));
    assert_int_equal(found[PHASE].version, V(2));
}

TEST(malformed_short_forms_are_refused)
{
    static const char *const texts[] = {"dry_run yes 1 phase 0 0", "dry_run on x phase 0 0",
                                        "dry_run on 1 phases 0 0", "dry_run on 1 phase 17 0",
                                        "dry_run on 1 phase 2 A 5"};
    struct muster_written_order found[MUSTER_ORDER_KINDS];
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        struct muster_bytes text = muster_text_bytes(texts[i]);
        assert_false(muster_orders_read_short(&text, found));
    }
}

TEST(pause_of_the_latest_leader_counts)
{
    const struct muster_pause newest =
        muster_newest_pause(muster_text_bytes(" * 10.2 9.7 x.1 11.x"), (struct muster_pause){3, 1});
    assert_int_equal(newest.epoch, 10);
    assert_int_equal(newest.count, 2);
}
