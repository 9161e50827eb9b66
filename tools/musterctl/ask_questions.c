/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands that only ask. */
#include "tools/musterctl/cluster_view.h"
#include "tools/musterctl/merged_history.h"
#include "tools/musterctl/subcommands.h"
#include "tools/musterctl/terminal_text.h"

#include <curl/curl.h>
#include <poll.h>
#include <string.h>
#include <time.h>

#define WAIT_MOST_S  86400
#define ASK_AGAIN_MS 200

static enum ctl_exit survey(struct ctl_survey *s, unsigned options)
{
    if (!ctl_check_arguments(s->arguments, options, 0, 0, ""))
        return CTL_USAGE;
    ctl_survey_run(s, CTL_TIMEOUT_S);
    return ctl_survey_check(s);
}

static void print(const struct ctl_survey *s, json_t *answer,
                  void (*show)(const struct ctl_survey *s, const json_t *answer))
{
    if (s->asks_stopped)
        (void)json_object_set_new(answer, "unreachable", ctl_survey_unreachable(s));
    if (s->arguments->options[OPTION_JSON])
        ctl_print_json(answer);
    else
        show(s, answer);
}

static enum ctl_exit ask(struct ctl_survey *s, const char *path,
                         void (*show)(const struct ctl_survey *s, const json_t *answer))
{
    enum ctl_exit code = survey(s, 0);
    if (code != CTL_OK)
        return code;
    const struct ctl_exchange x = ctl_survey_ask(s, path);
    code = ctl_report_trouble(&x);
    if (code == CTL_OK)
        print(s, x.answer, show);
    json_decref(x.answer);
    return code;
}

enum ctl_exit ctl_list(struct ctl_survey *s)
{
    s->asks_stopped = true;
    return ask(s, "/members", ctl_show_members);
}

enum ctl_exit ctl_status(struct ctl_survey *s)
{
    return ask(s, "/status", ctl_show_status);
}

enum ctl_exit ctl_why_not(struct ctl_survey *s)
{
    return ask(s, "/why-not", ctl_show_why_not);
}

enum ctl_exit ctl_consensus(struct ctl_survey *s)
{
    return ask(s, "/consensus", ctl_show_consensus);
}

enum ctl_exit ctl_history(struct ctl_survey *s)
{
    static const enum ctl_option filters[] = {OPTION_KIND, OPTION_ACTION};
    char path[512];
    long limit = 20;
    if (!ctl_number_option(s->arguments, OPTION_LIMIT, 1, 1000, &limit))
        return CTL_USAGE;
    (void)snprintf(path, sizeof path, "/history?limit=%ld", limit);
    for (size_t i = 0; i < sizeof filters / sizeof *filters; i++) {
        const char *value = s->arguments->options[filters[i]];
        char *escaped = value ? curl_easy_escape(NULL, value, (int)strnlen(value, 64)) : NULL;
        if (escaped)
            (void)snprintf(path + strlen(path), sizeof path - strlen(path), "&%s=%s",
                           ctl_option_name(filters[i]), escaped);
        curl_free(escaped);
    }
    s->asks_stopped = !s->arguments->options[OPTION_MEMBER];
    enum ctl_exit code = survey(s, CTL_BIT(LIMIT) | CTL_BIT(KIND) | CTL_BIT(ACTION));
    if (code != CTL_OK)
        return code;
    json_t *answer = ctl_merge_histories(s, path, (size_t)limit, &code);
    if (answer)
        print(s, answer, ctl_show_history);
    json_decref(answer);
    return code;
}

/* ---- for scripts ---- */

static double clock_seconds(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* Run the survey until `is_met`, or until --wait is over. CTL_OK: a member has answered. */
static enum ctl_exit wait_for(struct ctl_survey *s, bool (*is_met)(const struct ctl_survey *s))
{
    long wait_s = 0;
    if (!ctl_check_arguments(s->arguments, CTL_BIT(WAIT), 0, 0, "") ||
        !ctl_number_option(s->arguments, OPTION_WAIT, 0, WAIT_MOST_S, &wait_s))
        return CTL_USAGE;
    const double end = clock_seconds() + (double)wait_s;
    ctl_survey_run(s, CTL_TIMEOUT_S);
    while (!(s->chosen && is_met(s)) && clock_seconds() < end) {
        (void)poll(NULL, 0, ASK_AGAIN_MS);
        ctl_survey_run(s, CTL_TIMEOUT_S);
    }
    return ctl_survey_check(s);
}

static bool knows_leader(const struct ctl_survey *s)
{
    return json_is_string(json_object_get(s->chosen->answer, "leader"));
}

enum ctl_exit ctl_leader(struct ctl_survey *s)
{
    const enum ctl_exit code = wait_for(s, knows_leader);
    if (code != CTL_OK)
        return code;
    if (s->arguments->options[OPTION_JSON])
        ctl_print_json(s->chosen->answer);
    else if (knows_leader(s))
        ctl_say("%s", ctl_text(s->chosen->answer, "leader"));
    else
        ctl_complain("no leader is known; 'musterctl why-not' says why");
    return knows_leader(s) ? CTL_OK : CTL_NO;
}

static bool is_asked(const struct ctl_survey *s, const struct ctl_exchange *x)
{
    return !s->arguments->options[OPTION_MEMBER] || x == s->chosen;
}

static bool is_ready(const struct ctl_exchange *x)
{
    return json_is_true(json_object_get(x->answer, "ready"));
}

static bool all_are_ready(const struct ctl_survey *s)
{
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++)
        if (is_asked(s, x) && !is_ready(x))
            return false;
    return true;
}

enum ctl_exit ctl_ready(struct ctl_survey *s)
{
    s->asks_stopped = true; /* or a member that has not started yet would be passed over */
    const enum ctl_exit code = wait_for(s, all_are_ready);
    if (code != CTL_OK)
        return code;
    for (const struct ctl_exchange *x = s->statuses; x < s->statuses + s->count; x++) {
        if (!is_asked(s, x) || ctl_report_trouble(x) != CTL_OK)
            continue;
        if (s->arguments->options[OPTION_JSON])
            ctl_print_json(x->answer);
        else
            ctl_say("%s: %s", ctl_text(x->answer, "member"),
                    is_ready(x) ? "ready" : ctl_text(x->answer, "not_ready"));
    }
    return all_are_ready(s) ? CTL_OK : CTL_NO;
}
