/* SPDX-License-Identifier: Apache-2.0 */
/* `musterctl once`: claims the current period of a job, and becomes the job if it wins.
 *
 * The work item is only the claim. The job therefore has the caller's user, environment and
 * output, and no timeout, failover or restart of a daemon interrupts it. */
#include "core/base/text.h"
#include "live/memory_or_exit.h"
#include "tools/musterctl/subcommands.h"
#include "tools/musterctl/terminal_text.h"

#include <errno.h>
#include <limits.h>
#include <time.h>
#include <unistd.h>

#define JOB_MAX     (MUSTER_NAME_MAX - 11) /* an ID also has two colons and up to 9 hex digits */
#define JOB_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-."
#define DAY_S       86400L
#define DAYS_MAX    100 /* `work_remembered` has at most 104 */

/* Seconds; 0 after a message. */
static long read_period(const char *text)
{
    static const char units[] = "smhd";
    static const long seconds[] = {1, 60, 3600, DAY_S};
    char *end;
    const long count = strtol(text, &end, 10);
    const char *unit = end[0] && !end[1] ? strchr(units, end[0]) : NULL;
    if (unit && count > 0 && count <= DAYS_MAX * DAY_S / seconds[unit - units])
        return count * seconds[unit - units];
    ctl_complain("the period must be from 1s to %dd, such as 5m, 1h or 1d, not '%s'", DAYS_MAX,
                 text);
    return 0;
}

/* The body of the request, for free(); null after a message. */
static char *make_claim(const char *job, const char *period)
{
    const size_t length = strspn(job, JOB_LETTERS);
    if (length == 0 || length > JOB_MAX || job[length]) {
        ctl_complain("a job's name has 1 to %d letters, digits, '_', '-' and '.', unlike '%s'",
                     JOB_MAX, job);
        return NULL;
    }
    const long seconds = read_period(period);
    if (seconds == 0)
        return NULL;
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now); /* time() may lag behind the clock of cron */
    json_t *id = json_sprintf("%s:%lx:%llx", job, (unsigned long)seconds,
                              (unsigned long long)(now.tv_sec / seconds));
    json_t *body = json_pack("{so sI}", "id", id, "seconds", (json_int_t)seconds);
    char *text = live_need(json_dumps(body, 0));
    json_decref(body);
    return text;
}

static bool has_flag(const struct ctl_exchange *x, const char *name)
{
    return json_is_true(json_object_get(x->answer, name));
}

static long monotonic_s(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec;
}

/* Retries while the member cannot accept the claim, as when an earlier one is still open there. */
static struct ctl_exchange send_claim(const struct ctl_survey *s, const char *body, long wait_s)
{
    const long deadline = monotonic_s() + wait_s;
    for (;;) {
        char path[64];
        struct ctl_exchange x = *s->chosen;
        (void)snprintf(path, sizeof path, "/claim?wait=%ld", wait_s);
        ctl_send(&(struct ctl_request){path, body, s->token.text, wait_s + CTL_TIMEOUT_S}, &x, 1);
        if (x.status != 409 || has_flag(&x, "taken") || has_flag(&x, "misconfigured"))
            return x;
        (void)sleep(1);
        wait_s = deadline - monotonic_s();
        if (wait_s <= 0)
            return x;
        json_decref(x.answer);
    }
}

static enum ctl_exit claim(struct ctl_survey *s, const char *body, long wait_s, bool *ret_won)
{
    ctl_survey_run(s, CTL_TIMEOUT_S);
    enum ctl_exit code = ctl_survey_check(s);
    if (code != CTL_OK)
        return code;
    struct ctl_exchange x = send_claim(s, body, wait_s);
    code = ctl_report_trouble(&x);
    if (code == CTL_OK && s->arguments->options[OPTION_JSON])
        ctl_print_json(x.answer);
    *ret_won = code == CTL_OK && x.status == 200;
    if (code == CTL_OK && !*ret_won && !has_flag(&x, "taken")) {
        ctl_complain("%s was not started: %s: %s", s->arguments->operands[0],
                     ctl_text(x.answer, "member"), ctl_text(x.answer, "message"));
        code = has_flag(&x, "misconfigured") ? CTL_CONFIG : CTL_UNDECIDED;
    }
    json_decref(x.answer);
    return code;
}

enum ctl_exit ctl_once(struct ctl_survey *s)
{
    const struct ctl_arguments *a = s->arguments;
    long wait_s = CTL_WAIT_MOST_S;
    bool won = false;
    if (!ctl_check_arguments(a, CTL_BIT(WAIT), 3, INT_MAX, "JOB PERIOD -- COMMAND [ARGUMENT…]") ||
        !ctl_number_option(a, OPTION_WAIT, 1, CTL_WAIT_MOST_S, &wait_s))
        return CTL_USAGE;
    char *body = make_claim(a->operands[0], a->operands[1]);
    const enum ctl_exit code = body ? claim(s, body, wait_s, &won) : CTL_USAGE;
    free(body);
    if (!won)
        return code;
    (void)fflush(stdout);
    execvp(a->operands[2], a->operands + 2);
    const int error = errno;
    ctl_complain("cannot start '%s': %s", a->operands[2], strerror(error));
    return error == ENOENT ? CTL_NOT_FOUND : CTL_NOT_EXECUTABLE;
}
