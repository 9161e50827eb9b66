/* SPDX-License-Identifier: Apache-2.0 */
/* `musterctl once`: claims the current period of a job, and becomes the job if it wins.
 *
 * The work item is only the claim. The job therefore has the caller's user, environment and
 * output, and no timeout, failover or restart of a daemon interrupts it. */
#include "config/document.h"
#include "core/base/text.h"
#include "tools/musterctl/subcommands.h"
#include "tools/musterctl/terminal_text.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#define JOB_MAX     (MUSTER_NAME_MAX - 11) /* an ID also has two colons and up to 9 hex digits */
#define JOB_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-."
#define DAY_S       86400L
#define DAYS_MAX    100 /* the ledger keeps a period for at most 194 */

#define FIRST_TURN_S 15 /* how long one of several members gets to decide at first */
#define LAST_TURN_S  5  /* a shorter wait is not divided */

struct claim {
    char id[2 * MUSTER_NAME_MAX];
    long period_s, wait_s;
    bool lost_answer; /* which may have been the grant */
};

/* Seconds; 0 after a message. */
static long read_period(const char *text)
{
    struct muster_diagnostics unheard = {0};
    const struct muster_doc node = {.kind = MUSTER_NODE_SCALAR, .text = text};
    const muster_dur most = (muster_dur)DAYS_MAX * DAY_S * MUSTER_SECOND;
    muster_dur period;
    if (muster_doc_duration(&node, MUSTER_SECOND, most, false, &period, &unheard) == 0 &&
        period % MUSTER_SECOND == 0)
        return (long)(period / MUSTER_SECOND);
    ctl_complain("the period must be from 1s to %dd, such as 5m, 1h or 1d, not '%s'", DAYS_MAX,
                 text);
    return 0;
}

/* False after a message. */
static bool make_claim(struct claim *c, const char *job, const char *period)
{
    const size_t length = strspn(job, JOB_LETTERS);
    if (length == 0 || length > JOB_MAX || job[length]) {
        ctl_complain("a job's name has 1 to %d letters, digits, '_', '-' and '.', unlike '%s'",
                     JOB_MAX, job);
        return false;
    }
    const long seconds = read_period(period);
    if (seconds == 0)
        return false;
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now); /* time() may lag behind the clock of cron */
    (void)snprintf(c->id, sizeof c->id, "%s:%lx:%llx", job, (unsigned long)seconds,
                   (unsigned long long)(now.tv_sec / seconds));
    c->period_s = seconds;
    return true;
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

static void ask_member(const struct ctl_survey *s, const struct claim *c, struct ctl_exchange *x,
                       long wait_s)
{
    char path[64], body[sizeof c->id + 64];
    (void)snprintf(path, sizeof path, "/claim?wait=%ld", wait_s);
    (void)snprintf(body, sizeof body, "{\"id\": \"%s\", \"seconds\": %ld}", c->id, c->period_s);
    json_decref(x->answer);
    ctl_send(&(struct ctl_request){path, body, s->token.text, wait_s + CTL_TIMEOUT_S}, x, 1);
}

/* Whether the member is gone, undecided, unable to take the claim now, busy or stopping. */
static bool is_worth_retrying(const struct ctl_exchange *x)
{
    return x->status == 0 || x->status == 202 || x->status == 429 || x->status == 503 ||
           (x->status == 409 && !has_flag(x, "taken") && !has_flag(x, "misconfigured"));
}

/* Turns double, for slow clusters, but each leaves time to ask another member. */
static long turn_length(const struct ctl_survey *s, long wanted_s, long left_s)
{
    if (s->count == 1 || s->arguments->options[OPTION_MEMBER])
        return left_s;
    return MIN(wanted_s, left_s > LAST_TURN_S ? left_s / 2 : left_s);
}

/* Asks the members in turn until the claim is decided or the wait is over. */
static struct ctl_exchange send_claim(struct ctl_survey *s, struct claim *c)
{
    const long deadline = monotonic_s() + c->wait_s;
    json_t *cluster = json_incref(json_object_get(s->chosen->answer, "cluster"));
    struct ctl_exchange x = {0};
    long turn_s = FIRST_TURN_S;
    for (long left_s = c->wait_s; left_s > 0; left_s = deadline - monotonic_s()) {
        if (s->chosen && json_equal(cluster, json_object_get(s->chosen->answer, "cluster"))) {
            memcpy(x.address, s->chosen->address, sizeof x.address);
            ask_member(s, c, &x, turn_length(s, turn_s, left_s));
            if (!is_worth_retrying(&x))
                break;
            c->lost_answer |= x.status == 0;
            turn_s = x.status == 202 ? MIN(2 * turn_s, left_s) : turn_s;
        }
        if (monotonic_s() >= deadline)
            break;
        (void)sleep(1);
        ctl_survey_run(s, CTL_TIMEOUT_S);
        ctl_survey_choose_after(s, x.address);
    }
    json_decref(cluster);
    return x;
}

static enum ctl_exit claim(struct ctl_survey *s, struct claim *c, bool *ret_won)
{
    ctl_survey_run(s, CTL_TIMEOUT_S);
    enum ctl_exit code = ctl_survey_check(s);
    if (code != CTL_OK)
        return code;
    if (ctl_has_lost_store(s->chosen))
        ctl_survey_choose_after(s, s->chosen->address);
    struct ctl_exchange x = send_claim(s, c);
    code = ctl_report_trouble(&x);
    if (code == CTL_OK && s->arguments->options[OPTION_JSON])
        ctl_print_json(x.answer);
    *ret_won = code == CTL_OK && x.status == 200;
    if (code == CTL_OK && !*ret_won && !has_flag(&x, "taken")) {
        ctl_complain("%s was not started: %s: %s", s->arguments->operands[0],
                     ctl_text(x.answer, "member"), ctl_text(x.answer, "message"));
        code = has_flag(&x, "misconfigured") ? CTL_CONFIG : CTL_UNDECIDED;
    } else if (code == CTL_OK && !*ret_won && c->lost_answer) {
        ctl_complain("%s may have run nowhere: its period is claimed, perhaps by this call, whose "
                     "member did not answer", s->arguments->operands[0]);
        code = CTL_UNREACHABLE;
    }
    json_decref(x.answer);
    return code;
}

enum ctl_exit ctl_once(struct ctl_survey *s)
{
    const struct ctl_arguments *a = s->arguments;
    struct claim c = {.wait_s = CTL_WAIT_MOST_S};
    bool won = false;
    if (!ctl_check_arguments(a, CTL_BIT(WAIT), 3, INT_MAX, "JOB PERIOD -- COMMAND [ARGUMENT…]") ||
        !ctl_number_option(a, OPTION_WAIT, 1, CTL_WAIT_MOST_S, &c.wait_s) ||
        !make_claim(&c, a->operands[0], a->operands[1]))
        return CTL_USAGE;
    const enum ctl_exit code = claim(s, &c, &won);
    if (!won)
        return code;
    (void)fflush(stdout);
    execvp(a->operands[2], a->operands + 2);
    const int error = errno;
    ctl_complain("cannot start '%s': %s", a->operands[2], strerror(error));
    return error == ENOENT ? CTL_NOT_FOUND : CTL_NOT_EXECUTABLE;
}
