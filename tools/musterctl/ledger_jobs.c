/* SPDX-License-Identifier: Apache-2.0 */
/* `musterctl jobs` and `musterctl forget`: the entries that `once` has left in the ledger. */
#include "tools/musterctl/subcommands.h"
#include "tools/musterctl/terminal_text.h"

#include <fnmatch.h>
#include <limits.h>
#include <string.h>

/* The caller releases *ret_answer in any case. */
static enum ctl_exit ask_for_jobs(struct ctl_survey *s, json_t **ret_answer)
{
    *ret_answer = NULL;
    ctl_survey_run(s, CTL_TIMEOUT_S);
    enum ctl_exit code = ctl_survey_check(s);
    if (code != CTL_OK)
        return code;
    const struct ctl_exchange x = ctl_survey_ask(s, "/jobs");
    *ret_answer = x.answer;
    code = ctl_report_trouble(&x);
    if (code != CTL_OK || json_is_array(json_object_get(x.answer, "jobs")))
        return code;
    const char *member = ctl_text(x.answer, "member"), *leader = ctl_text(x.answer, "leader");
    if (json_is_string(json_object_get(x.answer, "leader")) && strcmp(member, leader) != 0)
        ctl_complain("%s does not lead, so it knows no jobs; ask %s", member, leader);
    else
        ctl_complain("%s knows no jobs: it does not lead yet, or has no ledger", member);
    return CTL_NO;
}

static void show_job(struct ctl_table *t, const json_t *job)
{
    char merged[64];
    (void)snprintf(merged, sizeof merged, "(%s merged jobs)", ctl_count(job, "merged_jobs").text);
    ctl_table_add(t, ctl_text(job, "key"),
                  json_is_integer(json_object_get(job, "merged_jobs")) ? merged
                                                                       : ctl_text(job, "name"),
                  ctl_duration(job, "period_seconds").text, ctl_duration(job, "kept_seconds").text);
}

enum ctl_exit ctl_jobs(struct ctl_survey *s)
{
    json_t *answer;
    if (!ctl_check_arguments(s->arguments, 0, 0, 0, ""))
        return CTL_USAGE;
    const enum ctl_exit code = ask_for_jobs(s, &answer);
    const json_t *jobs = json_object_get(answer, "jobs");
    if (code == CTL_OK && s->arguments->options[OPTION_JSON]) {
        ctl_print_json(answer);
    } else if (code == CTL_OK) {
        struct ctl_table t = {0};
        if (json_array_size(jobs) > 0)
            ctl_table_add(&t, "KEY", "JOB", "PERIOD", "KEPT FOR");
        for (size_t i = 0; i < json_array_size(jobs); i++)
            show_job(&t, json_array_get(jobs, i));
        ctl_table_print(&t);
        ctl_say("%zu of %s places are taken", json_array_size(jobs),
                ctl_count(answer, "places").text);
    }
    json_decref(answer);
    return code;
}

/* A pattern never matches a key. Only `*` is sure to match an entry without a name. */
static bool is_named(const json_t *job, const char *operand)
{
    const char *name = json_string_value(json_object_get(job, "name"));
    return strcmp(ctl_text(job, "key"), operand) == 0 || strcmp(operand, "*") == 0 ||
           (name && fnmatch(operand, name, 0) == 0);
}

static bool is_chosen(const json_t *job, const struct ctl_arguments *a)
{
    for (int k = 0; k < a->operand_count; k++)
        if (is_named(job, a->operands[k]))
            return true;
    return false;
}

/* Returns whether an entry without a name stays, after a message. */
static bool report_nameless(const json_t *jobs, const struct ctl_arguments *a, const char *operand)
{
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(jobs); i++)
        count += !json_is_string(json_object_get(json_array_get(jobs, i), "name")) &&
                 !is_chosen(json_array_get(jobs, i), a);
    if (count > 0)
        ctl_complain("%zu merged or nameless %s may also match '%s' and %s; 'musterctl jobs' lists "
                     "the keys by which you can remove them",
                     count, count == 1 ? "entry" : "entries", operand,
                     count == 1 ? "stays" : "stay");
    return count > 0;
}

/* Nothing is removed unless every operand names a job. */
static bool are_all_found(const json_t *jobs, const struct ctl_arguments *a)
{
    for (int k = 0; k < a->operand_count; k++) {
        size_t i = 0;
        while (i < json_array_size(jobs) && !is_named(json_array_get(jobs, i), a->operands[k]))
            i++;
        if (i == json_array_size(jobs)) {
            ctl_complain("the ledger has no job '%s'; 'musterctl jobs' lists them", a->operands[k]);
            (void)report_nameless(jobs, a, a->operands[k]);
            return false;
        }
    }
    return true;
}

static enum ctl_exit forget_job(const struct ctl_survey *s, const json_t *job, long wait_s)
{
    char path[64], body[64];
    struct ctl_exchange x = *s->chosen;
    (void)snprintf(path, sizeof path, "/forget?wait=%ld", wait_s);
    (void)snprintf(body, sizeof body, "{\"key\": \"%.16s\"}", ctl_text(job, "key"));
    ctl_send(&(struct ctl_request){path, body, s->token.text, wait_s + CTL_TIMEOUT_S}, &x, 1);
    const enum ctl_exit code = ctl_show_outcome(&x, s->arguments->options[OPTION_JSON]);
    json_decref(x.answer);
    return code;
}

enum ctl_exit ctl_forget(struct ctl_survey *s)
{
    const struct ctl_arguments *a = s->arguments;
    long wait_s = CTL_WAIT_USUAL_S;
    json_t *answer;
    if (!ctl_check_arguments(a, CTL_BIT(WAIT), 1, INT_MAX, "JOB|PATTERN|KEY…") ||
        !ctl_number_option(a, OPTION_WAIT, 1, CTL_WAIT_MOST_S, &wait_s))
        return CTL_USAGE;
    enum ctl_exit code = ask_for_jobs(s, &answer);
    const json_t *jobs = json_object_get(answer, "jobs");
    if (code == CTL_OK && !are_all_found(jobs, a))
        code = CTL_NO;
    for (size_t i = 0; code == CTL_OK && i < json_array_size(jobs); i++)
        if (is_chosen(json_array_get(jobs, i), a))
            code = forget_job(s, json_array_get(jobs, i), wait_s);
    for (int k = 0; code == CTL_OK && k < a->operand_count; k++)
        if (strpbrk(a->operands[k], "*?[") && report_nameless(jobs, a, a->operands[k]))
            code = CTL_NO;
    json_decref(answer);
    return code;
}
