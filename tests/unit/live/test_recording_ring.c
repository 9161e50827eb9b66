/* SPDX-License-Identifier: Apache-2.0 */
/* A recording keeps to its size, each of its segments replays by itself, and a disk that is full or
 * slow stops nobody. The member is one of a simulated cluster, so that hours take seconds. */
#include "live/log/recorder.h"
#include "live/log/segments.h"
#include "sim/trace/player.h"
#include "tests/lib/faulty_io.h"
#include "tests/lib/simulate.h"

#include <errno.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define MAX_SIZE (UINT64_C(1) << 20)
#define DAY      (86400 * MUSTER_SECOND)

/* A member with faults of every kind that it notices, again and again … */
static const char among_three[] =
    "version: 2\nname: ring\nduration: 1h\ncluster: {nodes: 3}\ntimeline:\n"
    "  - {at: 5m, every: 10m, count: 5, for: 40s, partition: [[n1], [n2, n3, store]]}\n"
    "  - {at: 7m, every: 10m, count: 5, for: 30s, store: crash}\n"
    "  - {at: 9m, every: 10m, count: 5, for: 60s, health: {n1: {failed_components: 2}}}\n";

/* … and one that is its own cluster, so that a month passes in seconds. */
static const char alone[] =
    "version: 2\nname: ring\nduration: 1h\n"
    "cluster: {nodes: 1, config: {coordinator: {type: local}}}\n"
    "timeline:\n"
    "  - {at: 5m, every: 10m, count: 5, for: 60s, disk: full, of: n1}\n"
    "  - {at: 7m, every: 10m, count: 5, for: 20s, pause: n1}\n"
    "  - {at: 9m, every: 10m, count: 5, for: 60s, health: {n1: {failed_components: 2}}}\n";

static struct fixture {
    char folder[64], path[80];
    struct muster_trace *run;
    struct muster_player *player;
    const struct muster_scenario *scenario;
    struct muster_live_recorder *recorder;
    char said[8][160];
    uint32_t said_count;
    bool slow; /* the disk; else it keeps up with the hours that pass in no time */
} f;

static struct muster_segments *segments; /* of the recorder */
struct muster_segments *__real_muster_segments_open(const char *path, uint64_t max_size);
struct muster_segments *__wrap_muster_segments_open(const char *path, uint64_t max_size);
struct muster_segments *__wrap_muster_segments_open(const char *path, uint64_t max_size)
{
    return segments = __real_muster_segments_open(path, max_size);
}

static struct muster_trace *run_cluster(const char *scenario_text)
{
    return simulate_traced(scenario_from(scenario_text, &muster_registry_builtin), f.path);
}

static int prepare(const char *scenario)
{
    static struct muster_diagnostics d;
    memset(&faulty_io, 0, sizeof faulty_io);
    memset(&f, 0, sizeof f);
    snprintf(f.folder, sizeof f.folder, "/tmp/test_recording_ring.XXXXXX");
    assert_non_null(mkdtemp(f.folder));
    snprintf(f.path, sizeof f.path, "%s/n1.jsonl", f.folder);
    f.run = run_cluster(scenario);
    f.player = muster_player_open(f.run, &muster_registry_builtin, &d);
    assert_non_null(f.player);
    f.scenario = muster_player_scenario(f.player);
    return 0;
}

static int member(void **state)
{
    return prepare(among_three);
}

static int lonely_member(void **state)
{
    return prepare(alone);
}

static int tear_down(void **state)
{
    char command[128];
    muster_player_close(f.player);
    muster_trace_free(f.run);
    snprintf(command, sizeof command, "rm -r %s", f.folder);
    return system(command);
}

/* ---- the member ---- */

static void write_state(void *cookie, struct muster_text *t)
{
    void *self = (void *)(uintptr_t)muster_player_state(f.player, 0);
    f.scenario->process->write_state(self, t);
}

static void say(void *cookie, enum muster_live_level level, const char *event, const char *text)
{
    assert_true(f.said_count < 8);
    snprintf(f.said[f.said_count++], sizeof f.said[0], "%s %s", event, text);
}

static void open_recorder(void)
{
    char text[256];
    static struct muster_place place;
    place = f.scenario->place[0];
    place.index = 0;
    const struct muster_recorder_options o = {.path = f.path,
                                              .max_size = MAX_SIZE,
                                              .config = f.scenario->config,
                                              .place = &place,
                                              .state = write_state,
                                              .say = say};
    f.recorder = muster_live_recorder_open(&o, text, sizeof text);
    assert_non_null(f.recorder);
}

/* The bytes of all segments; *ret_count: how many there are. */
static uint64_t measure(size_t *ret_count)
{
    char pattern[96];
    glob_t found;
    uint64_t size = 0;
    struct stat st;
    snprintf(pattern, sizeof pattern, "%s/*", f.folder);
    *ret_count = glob(pattern, 0, NULL, &found) == 0 ? found.gl_pathc : 0;
    for (size_t i = 0; i < *ret_count; i++)
        size += stat(found.gl_pathv[i], &st) == 0 ? (uint64_t)st.st_size : 0;
    globfree(&found);
    return size;
}

/* Let the member live through its hour once more, `shift` later, and record it. Returns the longest
 * time that a record has taken, in ns. */
static uint64_t live(muster_time shift, size_t from, size_t to)
{
    struct muster_divergence divergence;
    uint64_t longest = 0;
    for (size_t i = from; i < to; i++) {
        struct muster_record r = f.run->records[i];
        struct timespec a, b;
        const bool own =
            r.process == 0 && (r.kind < MUSTER_EVENT_WORLD || r.kind >= MUSTER_EVENT_NOTE);
        r.time += shift;
        r.clock += r.clock > 0 ? shift : 0;
        clock_gettime(CLOCK_MONOTONIC, &a);
        if (!f.slow && i % 256 == 0)
            (void)muster_segments_wait(segments, 10 * MUSTER_SECOND);
        if (own)
            muster_live_recorder_add(f.recorder, &r);
        clock_gettime(CLOCK_MONOTONIC, &b);
        uint64_t took = (uint64_t)(b.tv_sec - a.tv_sec) * MUSTER_SECOND + (uint64_t)b.tv_nsec -
                        (uint64_t)a.tv_nsec;
        longest = took > longest ? took : longest;
        if (shift == 0)
            assert_int_equal(muster_player_step(f.player, &divergence), 0);
    }
    return longest;
}

/* Replay every segment. Returns how many there are. */
static size_t replay_all(size_t *ret_records)
{
    static struct muster_diagnostics d;
    char pattern[96];
    glob_t found;
    snprintf(pattern, sizeof pattern, "%s/*", f.folder);
    assert_int_equal(glob(pattern, 0, NULL, &found), 0);
    *ret_records = 0;
    for (size_t i = 0; i < found.gl_pathc; i++) {
        struct muster_divergence divergence;
        struct muster_trace *t = muster_trace_read(found.gl_pathv[i], &d);
        muster_diagnostics_print(&d, stderr);
        assert_non_null(t);
        const int error = muster_trace_replay(t, &muster_registry_builtin, 0, MUSTER_NEVER,
                                              MUSTER_NOBODY, &divergence, &d);
        if (error)
            print_error("%s: %s\n %s\n %s\n", found.gl_pathv[i], divergence.text,
                        divergence.expected, divergence.actual);
        assert_int_equal(error, 0);
        *ret_records += t->count;
        muster_trace_free(t);
    }
    globfree(&found);
    return found.gl_pathc;
}

TEST_IN(member, every_segment_replays_by_itself)
{
    size_t count, records;
    open_recorder();
    live(0, 0, f.run->count);
    muster_live_recorder_close(f.recorder);
    assert_in_range(measure(&count), MAX_SIZE / 2, MAX_SIZE);
    assert_in_range(count, 6, 9);
    assert_int_equal(replay_all(&records), count);
    print_message("%zu segments, %zu records\n", count, records);
    assert_true(records > 5000);
    assert_int_equal(f.said_count, 0);
}

TEST_IN(lonely_member, month_with_faults_keeps_to_its_size)
{
    size_t count;
    uint64_t most = 0;
    open_recorder();
    for (muster_time at = 0; at < 30 * DAY; at += 3600 * MUSTER_SECOND) {
        live(at, 0, f.run->count);
        assert_true(muster_segments_wait(segments, 60 * MUSTER_SECOND));
        const uint64_t size = measure(&count);
        most = size > most ? size : most;
    }
    muster_live_recorder_close(f.recorder);
    print_message("at most %llu bytes\n", (unsigned long long)most);
    assert_in_range(most, MAX_SIZE / 2, MAX_SIZE);
    assert_int_equal(f.said_count, 0);
}

TEST_IN(member, full_disk_stops_the_recording_and_not_the_member)
{
    size_t records;
    const size_t third = f.run->count / 3;
    open_recorder();
    live(0, 0, third);
    faulty_io.write_error = ENOSPC;
    live(0, third, 2 * third);
    assert_int_equal(f.said_count, 1);
    assert_string_equal(f.said[0],
                        "recording_failed No space left on device; the member goes on, and "
                        "so does the recording once it can");
    faulty_io.write_error = 0;
    faulty_io.delay_ms = 1; /* no disk has written bytes at the instant at which it gets them */
    live(0, 2 * third, f.run->count);
    muster_live_recorder_close(f.recorder);
    assert_int_equal(f.said_count, 2);
    assert_string_equal(f.said[1], "recording_resumed ");
    assert_true(replay_all(&records) > 1);
}

TEST_IN(member, end_that_cannot_be_written_is_reported)
{
    open_recorder();
    live(0, 0, f.run->count / 3);
    faulty_io.write_error = ENOSPC;
    muster_live_recorder_close(f.recorder);
    faulty_io.write_error = 0;
    assert_int_equal(f.said_count, 1);
    assert_string_equal(f.said[0], "recording_failed No space left on device");
}

TEST_IN(member, slow_disk_never_holds_the_member_up)
{
    size_t records;
    open_recorder();
    faulty_io.delay_ms = 10000;
    f.slow = true;
    assert_true(live(0, 0, f.run->count) < 500 * MUSTER_MILLISECOND);
    faulty_io.delay_ms = 0;
    muster_live_recorder_close(f.recorder);
    assert_true(replay_all(&records) >= 1);
}

/* As with `recording: /run/n1` and another program that reads there, compresses and stores. */
TEST_IN(member, fifo_gets_one_segment_that_replays)
{
    char command[256];
    size_t records;
    assert_int_equal(mkfifo(f.path, 0600), 0);
    snprintf(command, sizeof command, "cat %s > %s/copy", f.path, f.folder);
    FILE *reader = popen(command, "w");
    assert_non_null(reader);
    open_recorder();
    live(0, 0, f.run->count);
    muster_live_recorder_close(f.recorder);
    assert_int_equal(pclose(reader), 0);
    assert_int_equal(unlink(f.path), 0);
    assert_int_equal(replay_all(&records), 1);
    assert_true(records > 5000);
    assert_int_equal(f.said_count, 0);
}
