/* SPDX-License-Identifier: Apache-2.0 */
/* The state folder of a daemon keeps to its bound, whatever happens in a month. The member is a
 * simulated one; what it writes goes into a real folder, as the daemon's disk writes it. */
#include "core/node/node.h"
#include "core/recovery/history.h"
#include "live/disk/disk_files.h"
#include "live/disk/history_notes.h"
#include "sim/world.h"
#include "tests/lib/scratch.h"
#include "tests/lib/simulate.h"

#define MIB          (UINT64_C(1) << 20)
#define FOLDER_BOUND (64 * MIB) /* as in docs/musterd/deployment.md */
#define FAULTS       8000       /* at least, in the month */

/* Two faults that never end, so that an action is due every five minutes; and everything that a
 * daemon meets: crashes, pauses, a full disk, and operators. */
static const char month[] =
    "version: 2\nname: month\nduration: 720h\n"
    "cluster:\n  nodes: 1\n  config:\n"
    "    {coordinator: {type: local}, orchestrator: enhanced, poll_interval: 1m,\n"
    "     heartbeat_every: 1m, cooldowns: {cache_purge: 300s, safe_mode: 300s},\n"
    "     advanced: {max_history_entries: 100, max_actions_per_hour: 64,\n"
    "                max_safe_mode_entries_per_day: 64, verify_recovery_success: false}}\n"
    "health: {n1: [{at: 20s, retry: 60, failed_components: 2}]}\n"
    "timeline:\n"
    "  - {at: 3h, every: 8h, count: 85, for: 3m, crash: n1}\n"
    "  - {at: 4h, every: 12h, count: 55, for: 20m, disk: full, of: n1}\n"
    "  - {at: 5h, every: 9h, count: 70, for: 2m, pause: n1}\n"
    "  - {at: 6h, every: 24h, count: 25, dry_run: true, on: n1}\n"
    "  - {at: 7h, every: 24h, count: 25, dry_run: false, on: n1}\n";

static struct folder {
    struct disk_files files;
    struct muster_words words;
    const char *actions[MUSTER_ACTIONS_MAX];
    uint64_t started, most_bytes, measured_at;
} f;

static int set_up(void **state)
{
    char text[256];
    if (access("/dev/shm", W_OK) == 0) /* a sync costs nothing there */
        (void)setenv("TMPDIR", "/dev/shm", 0);
    memset(&f, 0, sizeof f);
    assert_int_equal(scratch_make(), 0);
    assert_true(disk_files_open(&f.files, scratch, text, sizeof text));
    return 0;
}

static int tear_down(void **state)
{
    disk_files_close(&f.files);
    return scratch_remove();
}

/* The history is full already, with the longest texts. */
static int after_years(void **state)
{
    struct muster_live_history_line line = {.kind = "skipped", .began_ns = INT64_MAX};
    (void)set_up(state);
    line.ended_ns = INT64_MAX;
    memset(line.action, 'a', sizeof line.action - 1);
    memset(line.subject, 's', sizeof line.subject - 1);
    memset(line.result, 'r', sizeof line.result - 1);
    memset(line.reason, 'x', sizeof line.reason - 1);
    for (uint32_t i = 0; i < 2 * MUSTER_LIVE_HISTORY_ROWS; i++) {
        assert_int_equal(disk_files_note(&f.files, &line), MUSTER_STATUS_OK);
        if (i % 500 == 499)
            assert_int_equal(disk_files_commit_notes(&f.files), MUSTER_STATUS_OK);
    }
    return 0;
}

static uint64_t folder_bytes;
static int add_file(const char *path, const struct stat *s, int type, struct FTW *where)
{
    uint64_t blocks = (uint64_t)s->st_blocks * 512, size = (uint64_t)s->st_size;
    folder_bytes += type == FTW_F ? (blocks > size ? blocks : size) : 0;
    return 0;
}

static void measure(muster_time now)
{
    folder_bytes = 0;
    f.measured_at = now;
    assert_int_equal(nftw(scratch, add_file, 8, FTW_PHYS), 0);
    f.most_bytes = folder_bytes > f.most_bytes ? folder_bytes : f.most_bytes;
    assert_true(folder_bytes <= FOLDER_BOUND);
}

/* What the daemon does with an effect, and with a note that belongs into the history. */
static void carry_out(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct muster_live_history_line line;
    uint64_t operation = r->out_disk.operation, file = r->out_disk.file;
    uint32_t status = MUSTER_STATUS_OK;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED)
        f.started++;
    if (muster_live_history_note_line(r, &f.words, r->time / MUSTER_MILLISECOND, &line)) {
        status = disk_files_note(&f.files, &line);
    } else if (r->kind != MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK) {
        return;
    } else if (operation == MUSTER_DISK_WRITE || operation == MUSTER_DISK_APPEND) {
        status = disk_files_write(&f.files, file,
                                  operation == MUSTER_DISK_APPEND ? DISK_END : r->out_disk.offset,
                                  r->data, r->time / MUSTER_MILLISECOND);
    } else if (operation == MUSTER_DISK_TRIM) {
        /* The simulated disk is too small for the longest history; this one is not. */
        status = disk_files_trim(&f.files, file, MUSTER_HISTORY_ENTRIES_MAX, 0);
    } else if (operation == MUSTER_DISK_SYNC) {
        status = disk_files_sync(&f.files, file);
    }
    assert_int_equal(status, MUSTER_STATUS_OK);
    if (r->time - f.measured_at > 3600 * MUSTER_SECOND)
        measure(r->time);
}

static void live_for_a_month(void)
{
    struct muster_scenario *s = scenario_from(month, &muster_registry_builtin);
    const struct muster_config *config = s->config;
    for (uint32_t i = 0; i < config->recovery.action_count; i++)
        f.actions[i] = config->recovery.action[i].name;
    f.words = (struct muster_words){.members = s->place[0].names,
                                    .member_count = s->place[0].count,
                                    .actions = f.actions,
                                    .action_count = config->recovery.action_count};
    for (uint32_t i = 0; i < MUSTER_DISK_FILES; i++)
        if (muster_node_disk_room(config, i) > 0)
            assert_int_equal(disk_files_reserve(&f.files, i, muster_node_disk_room(config, i)), 0);
    const struct muster_verdict verdict = simulate(s, 1, carry_out, NULL);
    if (verdict.code != MUSTER_RUN_PASSED)
        fail_msg("%s: %s", verdict.property, verdict.text);
    muster_scenario_free(s);
    measure(0);
    print_message("%llu actions, %llu KiB at most\n", (unsigned long long)f.started,
                  (unsigned long long)(f.most_bytes / 1024));
}

TEST_IN(after_years, month_of_faults_stays_below_the_bound)
{
    live_for_a_month();
    assert_true(f.started >= FAULTS);
}
