/* SPDX-License-Identifier: Apache-2.0 */
/* The result of a reload, for another process: see reload_report.h. */
#include "live/reload_report.h"

#include "core/base/text.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sysexits.h>
#include <unistd.h>

#define PATIENCE (80 * MUSTER_SECOND) /* systemd gives a reload 90 s by default */
#define POLL_MS  20

bool muster_reload_report_write(const char *path, muster_time began,
                                const struct muster_reload_result *result)
{
    char next[PATH_MAX + sizeof ".new"];
    (void)snprintf(next, sizeof next, "%s.new", path);
    (void)unlink(next);
    FILE *file = fopen(next, "wxe"); /* others may write to the directory: follow no link */
    if (!file)
        return false;
    (void)fprintf(file, "%d %" PRIu64 " %s %s", (int)getpid(), began,
                  result->is_taken ? "taken" : "refused", result->text);
    return fclose(file) == 0 && rename(next, path) == 0;
}

bool muster_reload_report_parse(struct muster_bytes rest, pid_t pid, muster_time since,
                                struct muster_reload_result *ret_result)
{
    uint64_t writer, began;
    if (muster_text_parse_u64(muster_text_token(&rest), &writer) != 0 ||
        muster_text_parse_u64(muster_text_token(&rest), &began) != 0)
        return false;
    ret_result->is_taken = muster_text_equal(muster_text_token(&rest), "taken");
    struct muster_text text = muster_text_in(ret_result->text, sizeof ret_result->text);
    muster_text_add_bytes(&text, rest);
    return writer == (uint64_t)pid && began >= since;
}

static bool read_report(const char *path, pid_t pid, muster_time since,
                        struct muster_reload_result *ret_result)
{
    uint8_t room[MUSTER_RELOAD_TEXT_MAX + 64];
    FILE *file = path ? fopen(path, "re") : NULL;
    if (!file)
        return false;
    struct muster_bytes rest = {room, fread(room, 1, sizeof room, file)};
    (void)fclose(file);
    return muster_reload_report_parse(rest, pid, since, ret_result);
}

static int finish(int code, const char *what, const char *detail)
{
    const char *priority = code != 0 && muster_live_is_journal(STDERR_FILENO) ? "<3>" : "";
    (void)fprintf(stderr, "%smusterd: %s: %s\n", priority, what, detail + strspn(detail, " "));
    return code;
}

int muster_reload_request(pid_t pid)
{
    struct muster_reload_result result;
    const char *path = getenv(MUSTER_RELOAD_VARIABLE);
    const bool reports = read_report(path, pid, 0, &result);
    const muster_time asked = muster_live_clock();
    if (kill(pid, SIGHUP) != 0)
        return finish(EX_IOERR, "cannot signal the daemon", strerror(errno));
    if (!reports)
        return finish(0, "sent SIGHUP, but only the log has the result",
                      "the daemon has not written $" MUSTER_RELOAD_VARIABLE);
    while (!read_report(path, pid, asked, &result)) {
        if (kill(pid, 0) != 0 || muster_live_clock() - asked > PATIENCE)
            return finish(EX_IOERR, "the reload has no result", "see the daemon's log");
        uv_sleep(POLL_MS);
    }
    return result.is_taken ? finish(0, "reloaded", result.text)
                           : finish(EX_DATAERR, "reload refused", result.text);
}
