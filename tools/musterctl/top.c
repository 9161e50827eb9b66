/* SPDX-License-Identifier: Apache-2.0 */
/* musterctl top: the cluster, again and again, with the changes that were seen meanwhile. */
#include "tools/musterctl/cluster_view.h"
#include "tools/musterctl/subcommands.h"
#include "tools/musterctl/terminal_text.h"

#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>

#define CHANGES_SHOWN 10
#define FACT_ROOM     128
#define ANSWER_WAIT_S 1 /* a member that stands still must not hold up the picture */
#define CLEAR_SCREEN  "\033[H\033[J"

struct top {
    struct ctl_survey *survey;
    bool is_terminal, reads_keys;
    struct termios saved;
    json_t *facts;   /* what was last seen, by subject */
    json_t *changes; /* lines, the oldest first */
};

static volatile sig_atomic_t is_interrupted;

static void on_signal(int)
{
    is_interrupted = 1;
}

/* ---- changes ---- */

/* The first fact about a subject is no change. */
static void note_fact(struct top *t, const char *subject, const char *fact)
{
    char clock[16];
    struct tm local;
    const time_t now = time(NULL);
    if (json_object_get(t->facts, subject) && strcmp(ctl_text(t->facts, subject), fact) != 0) {
        (void)strftime(clock, sizeof clock, "%H:%M:%S", localtime_r(&now, &local));
        (void)json_array_append_new(t->changes, json_sprintf("%s  %s: %s", clock, subject, fact));
        if (json_array_size(t->changes) > CHANGES_SHOWN)
            (void)json_array_remove(t->changes, 0);
    }
    (void)json_object_set_new(t->facts, subject, json_string(fact));
}

static void note_changes(struct top *t, const json_t *answer)
{
    char text[FACT_ROOM] = "none";
    const json_t *members = json_object_get(answer, "members");
    if (json_is_string(json_object_get(answer, "leader")))
        (void)snprintf(text, sizeof text, "%s, in epoch %s", ctl_text(answer, "leader"),
                       ctl_count(answer, "epoch").text);
    note_fact(t, "leader", text);
    for (size_t i = 0; i < json_array_size(members); i++) {
        const char *name = ctl_text(json_array_get(members, i), "name");
        const json_t *program = json_object_get(ctl_survey_status_of(t->survey, name), "program");
        (void)snprintf(text, sizeof text, "member %s", name);
        note_fact(t, text, ctl_text(json_array_get(members, i), "state"));
        (void)snprintf(text, sizeof text, "program on %s", name);
        if (json_is_object(program))
            note_fact(t, text, ctl_text(program, "state"));
        else if (json_object_get(t->facts, text))
            note_fact(t, text, "unknown, its member does not answer");
    }
}

/* ---- the picture ---- */

static void show_picture(struct top *t, const json_t *members)
{
    note_changes(t, members);
    ctl_show_members(t->survey, members);
    if (json_array_size(t->changes) > 0)
        (void)putchar('\n');
    for (size_t i = 0; i < json_array_size(t->changes); i++)
        ctl_say("%s", json_string_value(json_array_get(t->changes, i)));
    if (t->reads_keys)
        (void)fputs("\nq ends\n", stdout);
}

static enum ctl_exit refresh(struct top *t, bool is_first)
{
    struct ctl_survey *s = t->survey;
    const bool as_json = s->arguments->options[OPTION_JSON] != NULL;
    struct ctl_exchange x = {0};
    ctl_survey_run(s, is_first ? CTL_TIMEOUT_S : ANSWER_WAIT_S);
    if (s->chosen)
        x = ctl_survey_ask(s, "/members");
    if (!as_json && (t->is_terminal || !is_first))
        (void)fputs(t->is_terminal ? CLEAR_SCREEN : "\n", stdout);
    enum ctl_exit code = ctl_survey_check(s);
    if (code == CTL_OK)
        code = ctl_report_trouble(&x);
    if (code == CTL_OK && as_json)
        ctl_print_json(x.answer);
    else if (code == CTL_OK)
        show_picture(t, x.answer);
    json_decref(x.answer);
    is_interrupted |= fflush(stdout) != 0;
    return code;
}

/* ---- the terminal ---- */

static void take_terminal(struct top *t)
{
    const struct sigaction action = {.sa_handler = on_signal};
    (void)sigaction(SIGINT, &action, NULL);
    (void)sigaction(SIGTERM, &action, NULL);
    t->is_terminal = isatty(STDOUT_FILENO) && !t->survey->arguments->options[OPTION_JSON];
    t->reads_keys = t->is_terminal && tcgetpgrp(STDIN_FILENO) == getpgrp() &&
                    tcgetattr(STDIN_FILENO, &t->saved) == 0;
    if (!t->reads_keys)
        return;
    struct termios single_keys = t->saved;
    single_keys.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
    (void)tcsetattr(STDIN_FILENO, TCSANOW, &single_keys);
}

/* Any key but q refreshes at once. False: the user has had enough. */
static bool pause_for(const struct top *t, long seconds)
{
    struct pollfd keys = {.fd = STDIN_FILENO, .events = POLLIN};
    char key;
    if (!is_interrupted && poll(&keys, t->reads_keys, (int)seconds * 1000) > 0)
        return read(STDIN_FILENO, &key, 1) == 1 && key != 'q';
    return !is_interrupted;
}

enum ctl_exit ctl_top(struct ctl_survey *s)
{
    long interval_s = 1, count = LONG_MAX;
    if (!ctl_check_arguments(s->arguments, CTL_BIT(INTERVAL) | CTL_BIT(PICTURES), 0, 0, "") ||
        !ctl_number_option(s->arguments, OPTION_INTERVAL, 1, 3600, &interval_s) ||
        !ctl_number_option(s->arguments, OPTION_PICTURES, 1, INT_MAX, &count))
        return CTL_USAGE;
    struct top t = {.survey = s, .facts = json_object(), .changes = json_array()};
    take_terminal(&t);
    enum ctl_exit code = refresh(&t, true);
    /* Members may come and go later, but a wrong address or token shows at once. */
    const bool has_begun = code == CTL_OK;
    while (has_begun && --count > 0 && pause_for(&t, interval_s))
        code = refresh(&t, false);
    if (t.reads_keys)
        (void)tcsetattr(STDIN_FILENO, TCSANOW, &t.saved);
    json_decref(t.facts);
    json_decref(t.changes);
    return code;
}
