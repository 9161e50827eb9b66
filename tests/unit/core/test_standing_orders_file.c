/* SPDX-License-Identifier: Apache-2.0 */
/* Standing orders as values, as text, and in the two places of their file. */
#include "tests/lib/anomaly_fixture.h"

static struct muster_orders_file file;
static uint8_t disk[2 * MUSTER_ORDERS_PLACE];

static struct muster_orders orders_of(const char *text)
{
    struct muster_orders o;
    struct muster_bytes rest = muster_text_bytes(text);
    assert_true(muster_orders_read(&o, &enhanced.phases, &rest));
    return o;
}

static void assert_orders(const struct muster_orders *o, const char *text)
{
    char room[MUSTER_ORDERS_TEXT_MAX + 1];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_orders_write(o, &enhanced.phases, &t);
    assert_string_equal(room, text);
}

/* Begin the next step of the file. False: there is none. */
static bool begin_step(const struct muster_orders *o)
{
    out.count = out.used = 0;
    muster_orders_advance(&file, T(0), o, &enhanced.phases, &out);
    return out.count > 0;
}

/* End the effects of that step. Returns the event that they bring about. */
static enum muster_orders_event end_step(struct muster_orders *ret_found)
{
    enum muster_orders_event event = MUSTER_ORDERS_NOTHING;
    for (uint32_t i = 0; i < out.count; i++) {
        struct muster_input in = {.kind = MUSTER_IN_DISK, .now = T(0), .tag = out.at[i].tag};
        if (out.at[i].disk.operation == MUSTER_DISK_READ)
            in.data = (struct muster_bytes){disk, sizeof disk};
        enum muster_orders_event one =
            muster_orders_disk(&file, &enhanced.phases, &in, ret_found, &out);
        event = one != MUSTER_ORDERS_NOTHING ? one : event;
    }
    return event;
}

static enum muster_orders_event read_file(const char *older, const char *newer,
                                          struct muster_orders *ret_found)
{
    memset(disk, 0, sizeof disk);
    (void)muster_durable_encode(2, muster_text_bytes(older), disk);
    (void)muster_durable_encode(3, muster_text_bytes(newer), disk + MUSTER_ORDERS_PLACE);
    file = (struct muster_orders_file){.read = false};
    muster_orders_init(&file);
    *ret_found = orders_of("");
    assert_true(begin_step(ret_found));
    return end_step(ret_found);
}

TEST_IN(set_up, orders_that_differ_in_one_word_are_not_equal)
{
    static const char *const texts[] = {
        "dry_run - 0 phase 2 LAUNCH SAFE_MODE 3",   "dry_run off 0 phase 2 LAUNCH SAFE_MODE 3",
        "dry_run on 0 phase 2 LAUNCH SAFE_MODE 3",  "dry_run on 1 phase 2 LAUNCH SAFE_MODE 3",
        "dry_run on 1 phase 2 LAUNCH DEPLOYMENT 3", "dry_run on 1 phase 2 DEPLOYMENT LAUNCH 3",
        "dry_run on 1 phase 2 DEPLOYMENT LAUNCH 4",
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        const struct muster_orders a = orders_of(texts[i]);
        assert_orders(&a, texts[i]);
        for (size_t k = 0; k < sizeof texts / sizeof texts[0]; k++) {
            const struct muster_orders b = orders_of(texts[k]);
            assert_int_equal(muster_orders_are_equal(&a, &b), i == k);
        }
    }
}

TEST_IN(set_up, epoch_without_an_order_is_read_as_zero)
{
    struct muster_orders o = orders_of("dry_run - 5 phase 1 SAFE_MODE 3");
    assert_orders(&o, "dry_run - 0 phase 1 SAFE_MODE 3");
    o = orders_of("dry_run on 5 phase 0 3");
    assert_orders(&o, "dry_run on 5 phase 0 0");
}

TEST_IN(set_up, unknown_phase_before_a_known_one_is_malformed)
{
    struct muster_orders o;
    struct muster_bytes text = muster_text_bytes("dry_run off 1 phase 2 ORBIT LAUNCH 3");
    assert_false(muster_orders_read(&o, &enhanced.phases, &text));
}

TEST_IN(set_up, pending_phase_is_read_with_its_base)
{
    static const char text[] = "dry_run - 0 phase 1 LAUNCH 1000000000000005 pending 7";
    struct muster_orders o;
    assert_int_equal(read_file(text, text, &o), MUSTER_ORDERS_READ);
    assert_true(o.phase_pending);
    assert_int_equal(o.phase_base, 7);
}

TEST_IN(set_up, phase_with_an_epoch_is_read_as_the_first_version_and_pending)
{
    static const char text[] = "dry_run - 0 phase 1 SAFE_MODE 3";
    struct muster_orders o;
    assert_int_equal(read_file(text, text, &o), MUSTER_ORDERS_READ);
    assert_orders(&o, "dry_run - 0 phase 1 SAFE_MODE 1000000000000000");
    assert_true(o.phase_pending);
    assert_int_equal(o.phase_base, 0);
}

TEST_IN(set_up, records_that_are_no_orders_are_lost_orders)
{
    struct muster_orders o;
    assert_int_equal(read_file("ended 0", "ended 0", &o), MUSTER_ORDERS_LOST);
    assert_orders(&o, "dry_run on 0 phase 0 0");
}

TEST_IN(set_up, dry_run_is_copied_over_a_malformed_place)
{
    struct muster_orders o;
    assert_int_equal(read_file("dry_run on 0 phase 0 0", "dry_run maybe", &o), MUSTER_ORDERS_READ);
    assert_true(begin_step(&o));
    assert_int_equal(end_step(&o), MUSTER_ORDERS_KEPT);
}

TEST_IN(set_up, order_that_comes_during_a_write_is_kept_after_two_more_writes)
{
    struct muster_orders o;
    (void)read_file("dry_run on 0 phase 0 0", "dry_run on 0 phase 0 0", &o);
    muster_orders_set_phase(&o, DEPLOYMENT);
    muster_orders_changed(&file);
    assert_true(begin_step(&o));
    muster_orders_set_phase(&o, SAFE_MODE);
    muster_orders_changed(&file);
    for (uint32_t i = 0; i < 2; i++) {
        assert_int_equal(end_step(&o), MUSTER_ORDERS_NOTHING);
        assert_true(begin_step(&o));
    }
    assert_int_equal(end_step(&o), MUSTER_ORDERS_KEPT);
    assert_false(begin_step(&o));
}
