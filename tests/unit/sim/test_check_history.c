/* SPDX-License-Identifier: Apache-2.0 */
/* The history on disk: which lines a TRIM takes, and the property that judges what is there. */
#include "core/base/text.h"
#include "core/recovery/intents.h"
#include "sim/world/machines/history_lines.h"
#include "tests/lib/check_world.h"

/* Append a line as core/recovery/history.c writes it, as far as readers care; returns
 * the new size. */
static size_t add_line(char *file, size_t used, size_t size, uint64_t intent, const char *result)
{
    size_t line = used + (size_t)snprintf(file + used, size - used,
                                          "intent=%d action=a result=%s ended=1 reason=\"%0*d\"",
                                          (int)intent, result, 142, 0);
    uint32_t sum = UINT32_C(2166136261);
    for (size_t i = used; i < line; i++)
        sum = (sum ^ (uint8_t)file[i]) * UINT32_C(16777619);
    return line + (size_t)snprintf(file + line, size - line, " check=%08x\n", sum);
}

/* The disk of n1 acknowledges the file as it is: its record shows the last 512 bytes. */
static void acknowledge(muster_time t, const char *file, size_t size)
{
    size_t shown = size < 512 ? size : 512;
    show_data(t, 0, MUSTER_EVENT_DURABLE, 1, size,
              (struct muster_bytes){(const uint8_t *)file + size - shown, shown});
}

TEST(acknowledged_history_is_on_disk)
{
    char file[4096];
    open_world(&muster_check_history_kept);
    size_t size = 0;
    for (uint64_t intent = 1; intent <= 20; intent++) {
        ENDED(S(intent), 0, intent, MUSTER_RESULT_FAILED, 2);
        size = add_line(file, size, sizeof file, intent, "failed");
        acknowledge(S(intent), file, size);
        SEE(S(intent), 0, NOTE(HISTORY_DURABLE), intent, intent);
        if (size > 3000)
            break;
    }
    SEE(S(21), 0, MUSTER_EVENT_CRASH, 0);
    holds();
    SEE(S(22), 0, NOTE(HISTORY_DURABLE), 99, 21);
    fires("n1 says that the record of intent 99 is durable, but its disk does not hold it");
    world.violated = 0;
    acknowledge(S(23), file, size - 100);
    assert_int_equal(world.violated, 1);
    assert_non_null(strstr(world.text, "bytes acknowledged and has only"));
}

TEST(a_large_sync_is_not_judged_by_what_it_does_not_show)
{
    char file[4096];
    open_world(&muster_check_history_kept);
    size_t size = 0;
    for (uint64_t intent = 1; intent <= 5; intent++) {
        ENDED(S(1), 0, intent, MUSTER_RESULT_FAILED, 2);
        size = add_line(file, size, sizeof file, intent, "failed");
    }
    acknowledge(S(2), file, size);
    SEE(S(2), 0, NOTE(HISTORY_DURABLE), 1, 1);
    holds();
}

TEST(invented_history_is_found)
{
    char file[4096] = "intent=7 torn half of a line\n";
    open_world(&muster_check_history_kept);
    ENDED(S(1), 0, 1, MUSTER_RESULT_FAILED, 2);
    size_t size = add_line(file, strlen(file), sizeof file, 1, "failed");
    acknowledge(S(1), file, size);
    SEE(S(1), 0, NOTE(HISTORY_DURABLE), 1, 1);
    holds();
    size = add_line(file, size, sizeof file, 1, "success");
    acknowledge(S(2), file, size);
    fires("the history on the disk of n1 says that intent 1 ended as success, which it "
          "never did");
}

/* ---- what goes ---- */

/* A history of so many lines; of those that went the disk knows the size. */
struct kept {
    char file[65536];
    size_t size, trimmed;
};

/* One more record, a minute after the last one; `gone` of the oldest lines go with its sync. */
static void keep(struct kept *k, uint64_t intent, muster_time t, uint32_t gone)
{
    ENDED(t, 0, intent, MUSTER_RESULT_FAILED, 2);
    k->size = add_line(k->file, k->size, sizeof k->file, intent, "failed");
    for (; gone > 0; gone--)
        k->trimmed = (size_t)(strchr(k->file + k->trimmed, '\n') - k->file) + 1;
    size_t left = k->size - k->trimmed, shown = left < 512 ? left : 512;
    show((struct muster_record){.time = t,
                                .kind = MUSTER_EVENT_DURABLE,
                                .arg = {1, left, k->trimmed},
                                .data = {(const uint8_t *)k->file + k->size - shown, shown}});
    SEE(t, 0, NOTE(HISTORY_DURABLE), intent, intent);
}

static struct muster_intents_options options;

static void open_bounded(struct kept *k)
{
    open_world(&muster_check_history_kept);
    muster_intents_options_basic(&options);
    options.history = (struct muster_history_bounds){10, MUSTER_HISTORY_DAY};
    world.config.intents = &options;
    world.scenario.assumptions = MUSTER_ASSUME_DRIFT;
    memset(k, 0, sizeof *k);
}

TEST(a_record_may_go_when_there_are_enough_newer_ones)
{
    static struct kept k;
    open_bounded(&k);
    for (uint64_t i = 1; i <= 100; i++)
        keep(&k, i, S(60 * i), i > 10);
    holds();
    keep(&k, 101, S(6060), 2);
    fires("n1 gave up a history record that was 540.000 s old and had 9 newer ones: it keeps "
          "10, and each for 86400.000 s");
    world.violated = 0;
    keep(&k, 102, S(6120), 0);
    holds();
    keep(&k, 103, S(6180), 0);
    fires("the history on the disk of n1 has more than 10 records");
}

TEST(a_record_may_go_when_it_is_old_enough)
{
    static struct kept k;
    open_bounded(&k);
    keep(&k, 1, S(60), 0);
    keep(&k, 2, S(7200), 0);
    keep(&k, 3, S(86400 + 61), 1);
    holds();
    keep(&k, 4, S(86400 + 7200 + 3500), 0); /* a disk may be slow */
    holds();
    keep(&k, 5, S(86400 + 7200 + 3700), 0);
    fires("the history on the disk of n1 has a record that is 90100.000 s old: it keeps each "
          "for 86400.000 s");
    open_bounded(&k);
    keep(&k, 1, S(60), 0);
    keep(&k, 2, S(86400), 1); /* by a clock that may run fast, but not so fast */
    fires("n1 gave up a history record that was 86340.000 s old and had 1 newer ones: it keeps "
          "10, and each for 86400.000 s");
    open_bounded(&k);
    world.scenario.assumptions = 0; /* its clock may have jumped */
    keep(&k, 1, S(60), 0);
    keep(&k, 2, S(86400), 1);
    holds();
}

static size_t excess(const char *file, size_t size, uint64_t most, muster_time before)
{
    return muster_history_excess((struct muster_bytes){(const uint8_t *)file, size}, most, before);
}

TEST(a_trim_counts_whole_lines_only)
{
    char file[4096] = "\nintent=7 torn half of a li";
    size_t torn = strlen(file), one = add_line(file, torn, sizeof file, 1, "failed");
    assert_int_equal(excess(file, one, 1, 0), 0); /* the half has spoiled what came behind it */
    file[torn] = '\n';
    one = add_line(file, torn + 1, sizeof file, 1, "failed");
    size_t two = add_line(file, one, sizeof file, 2, "failed");
    size_t three = add_line(file, two, sizeof file, 3, "failed");
    assert_int_equal(excess(file, three, 3, 1), 0);
    assert_int_equal(excess(file, three, 2, 0), one);
    assert_int_equal(excess(file, three, 1, 0), two);
    assert_int_equal(excess(file, three - 1, 1, 0), one); /* no line yet */
    assert_int_equal(excess(file, three, 3, 2), three);   /* all ended at 1 */
    assert_int_equal(excess("", 0, 1, 5), 0);
}
