/* SPDX-License-Identifier: Apache-2.0 */
/* `muster logs` prints the output of a run's programs, merged with its faults. */
#include "config/yaml/inert_text.h"
#include "reports/logs/log_lines.h"
#include "tools/muster/baseline_run.h"
#include "tools/muster/growing_trace.h"
#include "tools/muster/run/run_real.h"
#include "tools/muster/scenario_file.h"
#include "tools/muster/standard_input.h"
#include "tools/muster/trace_file.h"

#include <fnmatch.h>
#include <stdlib.h>

#define UNSHOWN_PAYLOAD 64 /* bytes */

enum {
    OPT_NODE,
    OPT_FROM,
    OPT_UNTIL,
    OPT_UNUSUAL,
    OPT_NETWORK,
    OPT_FILES,
    OPT_SEED,
    OPT_WITH,
    OPT_TIME
};

static const struct muster_option options[] = {
    [OPT_NODE] = {"--node", "NAME", "show only this node, or a pattern such as 'db*'; repeatable"},
    [OPT_FROM] = {"--from", "TIME", "start at this virtual time, such as 52.3s"},
    [OPT_UNTIL] = {"--until", "TIME", "stop at this virtual time [the end]"},
    [OPT_UNUSUAL] = {"--unusual", NULL,
                     "run the programs without faults, and hide the messages that they print then"},
    [OPT_NETWORK] = {"--network", NULL, "add connections and messages"},
    [OPT_FILES] = {"--files", NULL, "add file operations"},
    [OPT_SEED] = {"--seed", "N", "run this seed of a scenario [its first]"},
    [OPT_WITH] = {"--with", "KEY=VALUE", "override a config key of a scenario"},
    [OPT_TIME] = {"--clock", "CLOCK",
                  "run a scenario's programs in 'virtual' time", .former = "--time"},
    {NULL, NULL, NULL},
};

struct request {
    struct muster_suite_item item;
    const char *time;
    const char *scenario_option; /* one that was given, and does not apply to a trace */
    const char *pattern[MUSTER_MEMBERS_MAX];
    uint32_t pattern_count;
    struct muster_member_set nodes;
    muster_time from, until;
    uint64_t seed;
    bool has_seed, unusual, network, files;
    size_t printed; /* records that have been dealt with */
    bool has_output, has_activity;
};

static int read_option(struct muster_options *o, struct request *q, int i, const char *value)
{
    if ((i == OPT_FROM || i == OPT_UNTIL) &&
        !muster_options_time(value, i == OPT_FROM ? &q->from : &q->until))
        return muster_options_invalid(o, i, value, "expected a time, such as 52.3s");
    if (i == OPT_SEED && !muster_options_number(value, 0, MUSTER_INTEGER_MAX, &q->seed))
        return muster_options_invalid(o, i, value, "expected a number, such as 7");
    if ((i == OPT_NODE && q->pattern_count == MUSTER_MEMBERS_MAX) ||
        (i == OPT_WITH && q->item.change) || (i == OPT_SEED && q->has_seed))
        return muster_options_usage(o, "too many '%s'", options[i].name);
    if (i == OPT_NODE)
        q->pattern[q->pattern_count++] = value;
    if (i == OPT_WITH)
        q->item.change = value;
    if (i >= OPT_SEED)
        q->scenario_option = options[i].name;
    q->has_seed |= i == OPT_SEED;
    q->unusual |= i == OPT_UNUSUAL;
    q->network |= i == OPT_NETWORK;
    q->files |= i == OPT_FILES;
    return i == OPT_TIME ? muster_require_virtual_time(o, value, &q->time) : 0;
}

/* Resolve the patterns. False after a message. */
static bool select_nodes(struct request *q, const char *process, const char *const *names,
                         uint32_t count)
{
    char room[1024];
    struct muster_text list = muster_text_in(room, sizeof room);
    if (strcmp(process, muster_process_command.name) != 0) {
        muster_options_say("%s has no logs, because it does not use `process: command`; see its "
                           "events with 'muster run --html' or 'muster report'",
                           q->item.path);
        return false;
    }
    for (uint32_t p = 0; p < count; p++) {
        muster_text_add(&list, p > 0 ? ", " : "");
        muster_text_add(&list, names[p]);
    }
    for (uint32_t i = 0; i < q->pattern_count; i++) {
        bool matches = false;
        for (uint32_t p = 0; p < count; p++) {
            if (fnmatch(q->pattern[i], names[p], 0) != 0)
                continue;
            muster_member_set_add(&q->nodes, p);
            matches = true;
        }
        if (!matches) {
            muster_options_say("no node matches '%s'; there are %s", q->pattern[i], room);
            return false;
        }
    }
    return true;
}

static bool is_selected(const struct request *q, uint64_t node)
{
    return q->pattern_count == 0 ||
           (node < MUSTER_MEMBERS_MAX && muster_member_set_has(q->nodes, (uint32_t)node));
}

static bool is_wanted(const struct request *q, const struct muster_story *s,
                      const struct muster_record *r)
{
    const bool is_own = is_selected(q, r->process);
    if (r->kind == MUSTER_LOG_LINE)
        return is_own && (!q->unusual || muster_line_is_unusual(s->baseline, s->trace, r));
    if (muster_log_is_file_operation(r) || r->kind == MUSTER_EVENT_DISK_DAMAGED)
        return is_own && q->files;
    if (muster_log_is_traffic(s->trace, r))
        return q->network &&
               (is_own || (r->kind == MUSTER_EVENT_NET_SENT && is_selected(q, r->net_sent.peer)));
    return muster_log_is_landmark(s->trace, r) && (is_own || r->process == MUSTER_NOBODY);
}

/* Go on up to the record with the index `end`. */
static void print_records(struct request *q, const struct muster_story *s, size_t end)
{
    const struct muster_trace *t = s->trace;
    if (q->printed == 0 && q->from > 0)
        q->printed = muster_trace_until(t, q->from - 1);
    for (; q->printed < end; q->printed++) {
        const struct muster_record *r = muster_trace_at(t, q->printed);
        if (r->time > q->until)
            break;
        if (r->time < q->from || !is_wanted(q, s, r))
            continue;
        q->has_output |= r->kind == MUSTER_LOG_LINE;
        q->has_activity |= muster_event_is_file(r->kind) || muster_log_is_traffic(t, r);
        muster_log_print(stdout, s, q->printed);
        putchar('\n');
    }
}

/* The words for a fault depend on the records that follow it in the same instant. */
static void print_so_far(void *request, const struct muster_trace *t)
{
    struct request *q = request;
    if (q->unusual) /* its baseline depends on when the run ends */
        return;
    struct muster_story *s = muster_story_tell(t);
    size_t end = t->count;
    while (end > 0 && muster_trace_at(t, end - 1)->time == s->ended &&
           muster_trace_at(t, end - 1)->kind != MUSTER_LOG_LINE)
        end--;
    print_records(q, s, end);
    fflush(stdout);
    muster_story_free(s);
}

/* scenario: for --unusual. Returns an exit code. */
static int print_log(struct request *q, const struct muster_trace *t,
                     const struct muster_scenario *scenario)
{
    struct muster_wordings *baseline = q->unusual ? muster_baseline_run(scenario, t) : NULL;
    if (q->unusual && !baseline) {
        muster_options_say("'--unusual' needs a run with faults, and one without that completes");
        return MUSTER_EXIT_USAGE;
    }
    struct muster_story *s = muster_story_tell(t);
    s->baseline = baseline;
    print_records(q, s, t->count);
    if (t->property && s->ended >= q->from && s->ended <= q->until) {
        muster_log_print_time(stdout, s->ended);
        muster_inert_printf(stdout, "-- %s failed: %s\n", t->property, t->text);
    }
    fflush(stdout);
    if (q->network || q->files ? !q->has_activity : !q->has_output) {
        char ended[32];
        muster_report_instant(s->ended, ended, sizeof ended);
        muster_options_say("this selection has no %s; the last record is at %s",
                           q->network || q->files ? "network or file records" : "output", ended);
    }
    muster_story_free(s);
    free(baseline);
    return 0;
}

static int print_trace(struct request *q, const struct muster_registry *registry)
{
    static struct muster_diagnostics d;
    struct muster_trace *t = muster_trace_file_verified(q->item.path, &d);
    struct muster_scenario *s = t && q->unusual ? muster_trace_scenario(t, registry, &d) : NULL;
    int code = MUSTER_EXIT_USAGE;
    if (!t || (q->unusual && !s))
        code = muster_trace_file_code(&d);
    else if (select_nodes(q, t->process, t->names, t->members) &&
             !(s && muster_host_lacks(s, MUSTER_HOST_VIRTUAL_TIME)))
        code = print_log(q, t, s);
    if (t && !muster_trace_verify(t, &d))
        code = muster_trace_file_code(&d);
    else if (t)
        muster_trace_file_warn_of_cut(t, &d);
    muster_diagnostics_print(&d, stderr);
    muster_scenario_free(s);
    muster_trace_free(t);
    return code;
}

static int run_and_print(struct request *q, const struct muster_scenario *s)
{
    if (!select_nodes(q, s->process->name, s->names, s->members) ||
        muster_host_lacks(s, MUSTER_HOST_VIRTUAL_TIME))
        return MUSTER_EXIT_USAGE;
    struct muster_scenario traced = *s;
    if (!q->network) /* under heavy traffic, payloads cost far more than the run */
        traced.trace_payloads = (uint32_t)muster_time_min(s->trace_payloads, UNSHOWN_PAYLOAD);
    struct muster_trace *t = muster_growing_trace(&traced, q->has_seed ? q->seed : s->seed_first,
                                                  q->until, print_so_far, q);
    int code = t ? print_log(q, t, s) : 0;
    if (!t || (!t->complete && muster_trace_until(t, q->until) == t->count)) {
        muster_options_say("the run did not complete; try 'muster run --logs'");
        code = MUSTER_EXIT_INTERNAL;
    }
    muster_trace_free(t);
    return code;
}

static int print_scenario(struct request *q, const struct muster_registry *registry)
{
    struct muster_suite suite = {0};
    const struct muster_suite_request load = {
        .registry = registry, .time = q->time, .items = &q->item, .item_count = 1};
    muster_suite_load(&suite, &load);
    const struct muster_scenario *s = suite.count > 0 ? suite.at[0].scenario : NULL;
    const int code =
        s ? run_and_print(q, s) : muster_report_graver(suite.code, MUSTER_EXIT_INVALID);
    muster_suite_free(&suite);
    return code;
}

static bool is_scenario(const char *path)
{
    if (muster_input_is(path))
        return !muster_input_has_trace();
    return muster_ends_with(path, ".yaml") || muster_ends_with(path, ".yml") ||
           (muster_ends_with(path, ".json") && muster_is_scenario_file(path, false));
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct request q = {.until = MUSTER_NEVER};
    const char *value;
    for (int i; (i = muster_options_next(o, &value)) != MUSTER_OPTION_END;) {
        if (i == MUSTER_OPTION_OPERAND && q.item.path)
            return muster_options_usage(o, "one operand too many: '%s'", value);
        if (i == MUSTER_OPTION_OPERAND)
            q.item.path = value;
        else if (i == MUSTER_OPTION_WRONG || read_option(o, &q, i, value) != 0)
            return MUSTER_EXIT_USAGE;
    }
    if (!q.item.path)
        return muster_options_usage(o, "no scenario or trace given");
    if (q.from > q.until)
        return muster_options_usage(o, "'--from' is after '--until'");
    if (is_scenario(q.item.path))
        return print_scenario(&q, registry);
    if (q.scenario_option)
        return muster_options_usage(o, "'%s' needs a scenario, not a trace", q.scenario_option);
    return print_trace(&q, registry);
}

const struct muster_command muster_command_logs = {
    .name = "logs",
    .operands = "SCENARIO|TRACE",
    .summary = "print the output of a run's programs, merged with its faults",
    .options = options,
    .run = run,
};
