/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage: cells and their names, merging, files, and what a run reaches. */
#include "reports/coverage_report.h"
#include "tests/lib/unit_test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct muster_coverage one, two, both;

static void clear(void)
{
    memset(&one, 0, sizeof one);
    memset(&two, 0, sizeof two);
    memset(&both, 0, sizeof both);
}

TEST(every_name_is_found_again_and_none_twice)
{
    char text[64];
    for (uint32_t i = 0; i < MUSTER_COVERED_STATES; i++) {
        muster_coverage_state_name(i, text, sizeof text);
        assert_int_equal(muster_coverage_state_by_name(text), i);
    }
    for (uint32_t i = 0; i < MUSTER_COVERED_RULES; i++) {
        const char *name = muster_coverage_rule_name(i);
        if (name)
            assert_int_equal(muster_coverage_rule_by_name(name), i);
    }
    assert_int_equal(muster_coverage_rule_by_name("no such rule"), MUSTER_ANY);
    assert_int_equal(muster_coverage_state_by_name("follower"), MUSTER_ANY);
    assert_non_null(muster_coverage_rule_name(muster_coverage_rule_by_name("target_refused")));
}

TEST(a_cell_is_new_once)
{
    clear();
    assert_false(muster_coverage_has(&one, 77));
    assert_true(muster_coverage_add(&one, 77));
    assert_false(muster_coverage_add(&one, 77));
    assert_true(muster_coverage_has(&one, 77));
    assert_int_equal(muster_coverage_count(&one), 1);
}

static void add_named(struct muster_coverage *c, uint32_t fault, uint32_t state, const char *rule)
{
    struct muster_cell cell = {fault, MUSTER_COVERED_AFTER, state,
                               muster_coverage_rule_by_name(rule)};
    assert_int_not_equal(cell.rule, MUSTER_ANY);
    muster_coverage_add(c, muster_cell_index(cell));
}

TEST(a_file_adds_up)
{
    char path[] = "/tmp/muster-coverage-XXXXXX";
    int fd = mkstemp(path);
    assert_true(fd >= 0);
    close(fd);
    unlink(path);
    clear();
    add_named(&one, MUSTER_FAULT_CRASH, 13, "leader_elected");
    add_named(&one, MUSTER_FAULT_CRASH, 13, "action_skipped:skipped_cooldown");
    add_named(&one, MUSTER_FAULT_WORK, 0, "target_refused");
    add_named(&two, MUSTER_FAULT_CRASH, 14, "note.47");
    assert_int_equal(muster_coverage_save(path, &one, NULL), 0);
    assert_int_equal(muster_coverage_save(path, &two, NULL), 0);
    assert_int_equal(muster_coverage_load(path, &both, NULL), 0);
    assert_int_equal(muster_coverage_count(&both), 4);
    assert_memory_equal(&both, &two, sizeof both);
    unlink(path);
}

static int load_text(const char *text)
{
    char path[] = "/tmp/muster-coverage-XXXXXX";
    int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    close(fd);
    clear();
    int code = muster_coverage_load(path, &one, NULL);
    unlink(path);
    return code;
}

TEST(names_of_another_version_are_left_out)
{
    assert_int_equal(load_text("{\"muster_coverage\": 1, \"cells\": {\"comet\": {}, \"crash\": "
                               "{\"never\": {}, \"after\": {\"odd\": [\"campaign\"], "
                               "\"new no_leader level idle\": [\"odd\", 7, \"campaign\"]}}}}"),
                     0);
    assert_int_equal(muster_coverage_count(&one), 1);
}

TEST(what_is_no_coverage_is_refused_and_kept)
{
    assert_int_equal(load_text("{\"muster_coverage\": 2, \"cells\": {}}"), 65);
    assert_int_equal(load_text("[1, 2"), 65);
    assert_int_equal(load_text(""), 65);
    assert_int_equal(muster_coverage_load("/", &one, NULL), 65);
    assert_int_equal(muster_coverage_load("/no/such/file", &one, NULL), 0);
    assert_int_equal(muster_coverage_save("/no/such/folder/file", &one, NULL), 74);
}

/* ---- a run ---- */

enum { PAUSE_FOR, RESET, CRASH, PAUSE, STOP, PARTITION, HEAL, ENTRIES };
static struct muster_entry entries[ENTRIES] = {
    [PAUSE_FOR] = {.verb = MUSTER_DO_PAUSE, .lasts = MUSTER_SECOND},
    [RESET] = {.verb = MUSTER_DO_RESET},
    [CRASH] = {.verb = MUSTER_DO_CRASH},
    [PAUSE] = {.verb = MUSTER_DO_PAUSE},
    [STOP] = {.verb = MUSTER_DO_STOP},
    [PARTITION] = {.verb = MUSTER_DO_PARTITION},
    [HEAL] = {.verb = MUSTER_DO_HEAL},
};
static struct muster_scenario scenario = {.timeline = entries, .entry_count = ENTRIES};

/* The watch asks its world for nothing but the scenario. */
const struct muster_scenario *__wrap_muster_world_scenario(const struct muster_world *w);
const struct muster_scenario *__wrap_muster_world_scenario(const struct muster_world *w)
{
    (void)w;
    return &scenario;
}

static void see(struct muster_coverage_watch *x, muster_time t, uint16_t kind, uint16_t process,
                uint64_t a)
{
    const struct muster_record r = {.kind = kind, .process = process, .time = t, .arg = {a}};
    muster_coverage_record(x, NULL, &r);
}

static bool has(uint32_t fault, uint32_t moment, const char *state, const char *rule)
{
    return muster_coverage_has(&one, muster_cell_index(
                                         (struct muster_cell){fault, moment,
                                                              muster_coverage_state_by_name(state),
                                                              muster_coverage_rule_by_name(rule)}));
}

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

TEST(a_record_is_a_cell_of_each_fault_that_is_there)
{
    clear();
    uint32_t fresh[8];
    struct muster_coverage_watch x = {.seen = &one, .fresh = fresh, .fresh_most = 8};
    const muster_time s = MUSTER_SECOND;
    see(&x, 1 * s, NOTE(JOINED), 0, 0);
    assert_true(
        has(MUSTER_FAULT_NONE, MUSTER_COVERED_ACTIVE, "follower no_leader level idle", "joined"));
    see(&x, 2 * s, MUSTER_EVENT_FIRED, MUSTER_NOBODY, PAUSE_FOR);
    see(&x, 2 * s, MUSTER_EVENT_FIRED, MUSTER_NOBODY, RESET);
    see(&x, 2 * s, NOTE(CAMPAIGN), 0, 4);
    assert_true(has(MUSTER_FAULT_PAUSE, MUSTER_COVERED_ACTIVE, "candidate no_leader level idle",
                    "campaign"));
    assert_true(has(MUSTER_FAULT_RESET, MUSTER_COVERED_AFTER, "candidate no_leader level idle",
                    "campaign"));
    assert_int_equal(x.fresh_count, 3);
    see(&x, 3 * s, MUSTER_EVENT_ENDED, MUSTER_NOBODY, PAUSE_FOR);
    see(&x, 4 * s, NOTE(LEADER_ELECTED), 0, 5);
    see(&x, 4 * s, NOTE(ACTION_STARTED), 1, 0);
    assert_true(has(MUSTER_FAULT_PAUSE, MUSTER_COVERED_AFTER, "new one_leader behind acting",
                    "action_started"));
    assert_false(has(MUSTER_FAULT_PAUSE, MUSTER_COVERED_ACTIVE, "new one_leader behind acting",
                     "action_started"));
    see(&x, 30 * s, MUSTER_EVENT_CRASH, 0, 0);
    see(&x, 30 * s, NOTE(STALLED), 1, 0);
    assert_true(
        has(MUSTER_FAULT_NONE, MUSTER_COVERED_ACTIVE, "new no_leader behind acting", "stalled"));
}

/* Whether only this fault is there a minute after it began, and none a minute after its end. */
static void lasts_until(uint32_t entry, uint16_t hit, uint32_t fault, uint16_t end)
{
    const char *state = "new no_leader level idle";
    const muster_time s = MUSTER_SECOND;
    clear();
    struct muster_coverage_watch x = {.seen = &one};
    see(&x, 1 * s, MUSTER_EVENT_FIRED, MUSTER_NOBODY, entry);
    if (hit) {
        see(&x, 1 * s, hit, 0, 0);
        see(&x, 1 * s, hit, 1, 0);
    }
    see(&x, 61 * s, NOTE(STALLED), 2, 0);
    assert_true(has(fault, MUSTER_COVERED_ACTIVE, state, "stalled"));
    assert_false(has(MUSTER_FAULT_NONE, MUSTER_COVERED_ACTIVE, state, "stalled"));
    if (end == MUSTER_EVENT_FIRED) {
        see(&x, 62 * s, end, MUSTER_NOBODY, HEAL);
    } else {
        see(&x, 62 * s, end, 0, 0);
        assert_true(x.active != 0); /* the other one is held up still */
        see(&x, 62 * s, end, 1, 0);
    }
    assert_int_equal(x.active, 0);
    see(&x, 63 * s, NOTE(STALLED), 2, 0);
    assert_true(has(fault, MUSTER_COVERED_AFTER, state, "stalled"));
    see(&x, 122 * s, NOTE(STALLED), 2, 0);
    see(&x, 122 * s, NOTE(STALLED), 2, 0);
    assert_true(has(MUSTER_FAULT_NONE, MUSTER_COVERED_ACTIVE, state, "stalled"));
}

TEST(a_fault_for_good_lasts_until_it_is_undone)
{
    lasts_until(CRASH, MUSTER_EVENT_CRASH, MUSTER_FAULT_CRASH, MUSTER_EVENT_RESTART);
    lasts_until(PAUSE, MUSTER_EVENT_PAUSE, MUSTER_FAULT_PAUSE, MUSTER_EVENT_RESUME);
    lasts_until(STOP, NOTE(STOPPED), MUSTER_FAULT_STOP, MUSTER_EVENT_RESTART);
    lasts_until(PARTITION, 0, MUSTER_FAULT_PARTITION, MUSTER_EVENT_FIRED);
}
