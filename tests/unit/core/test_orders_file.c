/* SPDX-License-Identifier: Apache-2.0 */
/* The orders on a disk, also those of earlier releases (R16). */
#include "core/orders/orders_file.h"
#include "tests/lib/unit_test.h"

#define V(n)    (MUSTER_ORDER_FIRST + (n))
#define PHASE   MUSTER_ORDER_PHASE
#define DRY_RUN MUSTER_ORDER_DRY_RUN
#define REST    " dry_run 0 0 pause 0 0 storm 0 0"

static struct muster_orders o;
static struct muster_orders_file f;
static uint8_t disk[2 * MUSTER_ORDERS_PLACE];
static enum muster_status status;
static muster_time now;

static void restart(void)
{
    o = (struct muster_orders){0};
    f = (struct muster_orders_file){0};
    muster_orders_file_init(&f);
}

static int clean(void **state)
{
    memset(disk, 0, sizeof disk);
    status = MUSTER_STATUS_OK;
    now = MUSTER_SECOND;
    restart();
    return 0;
}

/* Carry out at most so many steps. Returns the number of writes. */
static uint32_t serve(uint32_t steps)
{
    static struct muster_effects out;
    uint32_t writes = 0;
    while (steps-- > 0) {
        out.count = out.used = 0;
        muster_orders_file_advance(&f, now, &o, &out);
        for (uint32_t i = 0; i < out.count; i++) {
            const struct muster_effect *e = &out.at[i];
            struct muster_input in = {.kind = MUSTER_IN_DISK, .now = now, .tag = e->tag};
            in.status = status;
            in.data = (struct muster_bytes){disk, sizeof disk};
            writes += e->disk.operation == MUSTER_DISK_WRITE;
            if (e->disk.operation == MUSTER_DISK_WRITE && status == MUSTER_STATUS_OK)
                memcpy(disk + e->disk.offset, e->data.at, e->data.size);
            muster_orders_file_ended(&f, &o, &in, &out);
        }
    }
    return writes;
}

static void put(const char *older, const char *newer)
{
    (void)muster_durable_encode(2, muster_text_bytes(older), disk);
    (void)muster_durable_encode(3, muster_text_bytes(newer), disk + MUSTER_ORDERS_PLACE);
}

TEST_AFTER(clean, nothing_is_written_where_nothing_was_commanded)
{
    assert_int_equal(serve(9), 0);
    assert_true(o.is_read && !o.is_lost && muster_orders_are_stored(&f, &o));
    assert_int_equal(muster_orders_file_deadline(&f, &o), MUSTER_NEVER);
}

TEST_AFTER(clean, open_command_is_stored_after_two_writes_and_outlives_a_restart)
{
    (void)serve(9);
    muster_orders_give(&o, PHASE, "SAFE_MODE", now);
    muster_orders_give(&o, MUSTER_ORDER_PAUSE, "4.1", now);
    assert_int_equal(serve(1), 1);
    assert_false(muster_orders_are_stored(&f, &o));
    assert_int_equal(serve(9), 1);
    assert_true(muster_orders_are_stored(&f, &o) && o.kept == o.edits);
    restart();
    assert_int_equal(serve(9), 0);
    assert_string_equal(o.of[PHASE].values, " SAFE_MODE");
    assert_string_equal(o.of[MUSTER_ORDER_PAUSE].values, " 4.1");
    assert_true(muster_orders_is_open(&o, PHASE) && muster_orders_are_stored(&f, &o));
    assert_false(muster_orders_is_open(&o, MUSTER_ORDER_PAUSE));
}

TEST_AFTER(clean, command_during_a_write_takes_two_more)
{
    (void)serve(9);
    muster_orders_give(&o, DRY_RUN, "on", now);
    (void)serve(1);
    muster_orders_give(&o, DRY_RUN, "off", now);
    assert_int_equal(serve(9), 2);
}

TEST_AFTER(clean, refused_write_is_repeated_after_a_pause)
{
    (void)serve(9);
    muster_orders_give(&o, DRY_RUN, "on", now);
    status = MUSTER_STATUS_NOSPACE;
    assert_int_equal(serve(9), 1);
    assert_false(muster_orders_are_stored(&f, &o));
    status = MUSTER_STATUS_OK;
    now = muster_orders_file_deadline(&f, &o);
    assert_int_equal(serve(9), 2);
    assert_true(muster_orders_are_stored(&f, &o));
}

TEST_AFTER(clean, one_malformed_place_has_lost_nothing_and_is_overwritten_first)
{
    put("orders phase 1 A 1000000000000007" REST, "orders phase 1 B 1000000000000008 dry");
    (void)serve(3);
    restart();
    (void)serve(9);
    assert_false(o.is_lost);
    assert_string_equal(o.of[PHASE].values, " A");
}

TEST_AFTER(clean, two_unreadable_places_stay_lost_across_a_restart)
{
    put("nonsense", "orders phase 0 0" REST " open phase");
    (void)serve(9);
    restart();
    (void)serve(9);
    assert_true(o.is_lost);
    muster_orders_found(&o);
    (void)serve(9);
    restart();
    (void)serve(9);
    assert_false(o.is_lost);
}

TEST_AFTER(clean, orders_are_lost_only_while_the_disk_cannot_be_read)
{
    status = MUSTER_STATUS_IOERROR;
    (void)serve(9);
    assert_true(o.is_read && o.is_lost);
    status = MUSTER_STATUS_OK;
    now += MUSTER_ORDERS_AGAIN;
    (void)serve(9);
    assert_false(o.is_lost);
}

TEST_AFTER(clean, command_of_this_life_comes_after_a_disk_that_answers_late)
{
    const char *text = "orders phase 1 A 1000000000000007 dry_run 1 on 1000000000000002 pause 0 0 "
                       "storm 0 0 open phase A";
    put(text, text);
    muster_orders_give(&o, PHASE, "B", now);
    assert_int_equal(serve(9), 2);
    assert_string_equal(o.of[PHASE].values, " B");
    assert_int_equal(o.of[PHASE].version, V(7));
    assert_string_equal(o.of[DRY_RUN].values, " on");
}

TEST_AFTER(clean, files_of_earlier_releases_keep_their_phase_and_dry_run)
{
    static const struct {
        const char *text, *phases, *dry_run;
        uint64_t version, dry_run_version;
        bool is_open;
    } rows[] = {
        {"dry_run on 3 phase 1 B 1000000000000004", " B", " on", V(4), 3, false},
        {"dry_run on 0 phase 0 0", "", " on", 0, V(0) - 1, false},
        {"dry_run - 0 phase 2 B A 1000000000000004 pending 7", " A B", "", V(4), 0, true},
        {"dry_run off 5 phase 1 A 9", " A", " off", V(0), 5, false},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        clean(NULL);
        put(rows[i].text, rows[i].text);
        (void)serve(9);
        assert_string_equal(o.of[PHASE].values, rows[i].phases);
        assert_int_equal(o.of[PHASE].version, rows[i].version);
        assert_string_equal(o.of[DRY_RUN].values, rows[i].dry_run);
        assert_int_equal(o.of[DRY_RUN].version, rows[i].dry_run_version);
        assert_int_equal(muster_orders_is_open(&o, PHASE), rows[i].is_open);
    }
}
