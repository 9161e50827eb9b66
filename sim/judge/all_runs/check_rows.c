/* SPDX-License-Identifier: Apache-2.0 */
/* See check_rows.h. */
#include "sim/judge/all_runs/check_rows.h"

#include "config/yaml/fields.h"
#include "config/yaml/memory_format.h"
#include "sim/document/document_parts.h"
#include "sim/document/search_keys.h"
#include "sim/history/history_properties.h"
#include "sim/history/workload.h"
#include "sim/hosts.h"
#include "sim/judge/all_runs/idle_checks.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/judge/all_runs/vacuity.h"
#include "sim/judge/programs/program_facts.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/thresholds.h"
#include "sim/match/event_names.h"
#include "sim/secrets/redaction.h"
#include "sim/world/observe/event_filter.h"
#include "sim/world/observe/private_traits.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#define AS_WRITTEN "except in the scenario as written"

struct rows {
    struct muster_check_list *list;
    const struct muster_check_runs *runs;
    const struct muster_check_tally *tally;
    const struct muster_scenario *s;
    bool is_search, is_finding;
};

struct muster_check *muster_checks_add(struct muster_check_list *list,
                                       const struct muster_scenario *s,
                                       enum muster_check_state state, const char *name,
                                       const char *format, ...)
{
    struct muster_check *c = muster_memory_take(&list->memory, sizeof *c);
    va_list arguments;
    va_start(arguments, format);
    const size_t size = 1 + (size_t)vsnprintf(nullptr, 0, format, arguments);
    va_end(arguments);
    char *reason = muster_memory_take(&list->memory, size);
    va_start(arguments, format);
    (void)vsnprintf(reason, size, format, arguments);
    va_end(arguments);
    muster_redact_text(s->redaction, reason);
    *c = (struct muster_check){.name = name,
                               .state = state,
                               .reason = reason,
                               .warns = state == MUSTER_CHECK_UNEXERCISED,
                               .mark = s->root->mark};
    *(list->last ? &list->last->next : &list->first) = c;
    return list->last = c;
}

#define add(x, ...) muster_checks_add((x)->list, (x)->s, __VA_ARGS__)

static void point_at(struct muster_check *c, struct muster_mark mark, const char *item)
{
    c->mark = mark;
    c->entry = item;
    c->is_item = true;
}

static bool has_property(const struct muster_scenario *s, const char *name)
{
    return muster_scenario_property_index(s, name) < s->property_count;
}

/* ---- properties ---- */

/* Real time cannot check it, which is a limit of that mode, and only a warning. */
static bool states_recovery(const struct rows *x)
{
    if (!(muster_host_of(x->s)->capabilities & MUSTER_HOST_VIRTUAL_TIME))
        return false;
    return !x->is_search && !x->is_finding && muster_doc_get(x->s->root, "recovery") &&
           x->s->recovery == MUSTER_RECOVERY_REQUIRED && !muster_faults_are_generated(x->s->root);
}

/* Whether the user relies on a property, as opposed to a default one that may not apply. */
static bool is_expected(const struct rows *x, uint32_t i)
{
    const struct muster_property *p = x->s->properties[i].property;
    /* In a finding, the search wrote the key. */
    if (p == &muster_recovery_property && !x->s->properties[i].named)
        return x->is_search || states_recovery(x) || (!x->s->lenient && !x->is_finding);
    if (muster_property_is_stated(x->s, i) && !x->s->properties[i].named)
        return true;
    if (!x->is_search)
        return false; /* each seed has failed or warned by itself */
    for (uint32_t k = 0; p->traits & MUSTER_JUDGES_COMMANDS && k < x->s->entry_count; k++)
        if (x->s->timeline[k].verb == MUSTER_DO_EXEC && !x->s->timeline[k].exec.may_fail)
            return true;
    return x->s->properties[i].named || muster_exercised_has(x->tally->missed, i);
}

/* Returns whether the property needs no other row. */
static bool add_if_off(const struct rows *x, uint32_t i)
{
#define X(id, name, what) name,
    static const char *const assumptions[] = {MUSTER_ASSUMPTIONS(X)};
#undef X
    const struct muster_property *p = x->s->properties[i].property;
    const char *reason = muster_property_why_off(x->s, p);
    const uint32_t dropped = p->assumes & ~x->s->assumptions;
    const bool is_demanded = x->s->properties[i].named && !x->s->lenient;
    if (p == muster_host_of(x->s)->token_property && dropped && !x->tally->has_token)
        return true;
    if (reason) {
        add(x, MUSTER_CHECK_OFF, p->name, "because %s", reason);
    } else if (dropped) {
        add(x, MUSTER_CHECK_OFF, p->name, "because the scenario drops an assumption: `%s`",
            assumptions[__builtin_ctz(dropped)]);
        return !is_demanded;
    } else if (x->runs->scope == MUSTER_CHECKS_OF_ORDERS && p->class == MUSTER_LIVENESS) {
        add(x, MUSTER_CHECK_OFF, p->name, AS_WRITTEN ": model checking covers only safety");
        return !is_demanded || muster_exercised_has(x->tally->exercised, i);
    }
    return reason != NULL;
}

/* Other rows give the other reasons. */
static void add_unused_tolerance(const struct rows *x)
{
    if (!x->runs->has_failed && !x->is_finding && x->s->recovery != MUSTER_RECOVERY_WAIVED &&
        !(x->tally->waivers & (WAIVER_NO_MAJORITY | WAIVER_SPENT_COMMAND)))
        add(x, MUSTER_CHECK_OFF, muster_majority_property.name,
            "because no node stayed away (`until_progress`) in a run with a leader or a workload");
}

/* Any other scenario may well be about a fault that never ends. */
static bool relies_on_recovery(const struct rows *x)
{
    const struct muster_scenario *s = x->s;
    return x->is_search || states_recovery(x) || s->final_count > 0 || s->workload || s->tolerance;
}

static void add_property(const struct rows *x, uint32_t i)
{
    const struct muster_property *p = x->s->properties[i].property;
    const bool in_any_run = muster_exercised_has(x->tally->exercised, i);
    const bool is_exercised = x->is_search ? x->runs->exercised[i] > 0 : in_any_run;
    const char *reason = x->tally->reason[i];
    if (p == &muster_majority_property && !in_any_run && !is_expected(x, i))
        add_unused_tolerance(x);
    if (add_if_off(x, i))
        return;
    const bool gives_excuse = p->traits & MUSTER_GIVES_EXCUSE;
    if (gives_excuse && reason[0] && !is_expected(x, i) && !(x->is_search && is_exercised))
        add(x, MUSTER_CHECK_OFF, p->name, "%sbecause %s", in_any_run ? "in some runs, " : "",
            reason);
    if (p->traits & MUSTER_IS_CALLED && !in_any_run && !is_expected(x, i) &&
        !x->runs->has_failed && !x->is_finding)
        add(x, MUSTER_CHECK_OFF, p->name, "which no property has called");
    const bool is_missed = is_expected(x, i) ? p == &muster_recovery_property
                                             : x->s->properties[i].named && !x->is_finding;
    if (is_missed && !is_exercised && x->tally->failed_as_expected) {
        add(x, MUSTER_CHECK_OFF, p->name, "because the expected failure ends the run");
        return;
    }
    if (!is_exercised && !is_expected(x, i))
        return;
    if (!is_exercised && p == &muster_recovery_property && reason[0] && !relies_on_recovery(x)) {
        add(x, MUSTER_CHECK_OFF, p->name, "because %s", reason);
        return;
    }
    if (!in_any_run && muster_property_is_stated(x->s, i) && !x->s->properties[i].named) {
        if (x->runs->has_fewer_seeds)
            add(x, MUSTER_CHECK_OFF, p->name, "because not all of the scenario's seeds ran");
        else if (!x->runs->has_failed)
            add(x, MUSTER_CHECK_UNEXERCISED, p->name,
                "%s was never exercised: %s; to allow that, add `lenient: true`",
                p->name,
                p->traits & MUSTER_IS_CALLED ? "no property has called it"
                : p->class == MUSTER_SAFETY  ? "check its event names, and return true if it holds"
                                             : "it needs the faults to end")
                ->fails = MUSTER_CAUSE_UNEXERCISED;
        return;
    }
    struct muster_check *c =
        is_exercised ? add(x, MUSTER_CHECK_EXERCISED, p->name, "exercised")
        : reason[0]  ? add(x, MUSTER_CHECK_UNEXERCISED, p->name, "`%s` could not be checked: %s",
                           p->name, reason)
                     : add(x, MUSTER_CHECK_UNEXERCISED, p->name, "%s was never exercised%s",
                           p->name, in_any_run ? " by the search" : "");
    c->runs = x->runs->exercised[i];
    c->is_counted = x->is_search && x->runs->scope != MUSTER_CHECKS_OF_ORDERS;
    c->is_minor = !is_expected(x, i) && !gives_excuse;
    c->property = p;
    if (p == &muster_recovery_property)
        c->entry = "end all faults, or list the nodes that must recover under `recovery`";
    c->warns &= x->is_search || !x->runs->has_failed;
    /* The scenario relies on these even if it is lenient. */
    const bool is_basic = p == &muster_finally_property || p == &muster_workload_runs ||
                          (p == &muster_recovery_property && states_recovery(x));
    if (!is_exercised && (is_basic || (x->s->properties[i].named && !x->s->lenient && !in_any_run)))
        c->fails = MUSTER_CAUSE_UNEXERCISED;
}

/* Those that a user would assume, but that other keys keep out of the scenario. */
static void add_absent_properties(const struct rows *x)
{
    const struct muster_scenario *s = x->s;
    const struct muster_host *host = muster_host_of(s);
    const char *other_failure = "because the scenario is about another failure; list it under "
                                "`always`";
    for (uint32_t rule = 0; s->workload && rule < MUSTER_HISTORY_RULES; rule++)
        if (muster_model_has_rule(s->workload->model.kind, rule) &&
            !has_property(s, muster_history_properties[rule].name) &&
            (rule != MUSTER_RULE_NO_DUPLICATE || !s->workload->write || s->workload->lists_once))
            add(x, MUSTER_CHECK_OFF, muster_history_properties[rule].name,
                "because `allow` covers it");
    if (!has_property(s, "one_leader")) {
        if (host->implies_one_leader && host->implies_one_leader(s))
            add(x, MUSTER_CHECK_OFF, "one_leader", "%s", other_failure);
        else if (host->token_property && x->tally->has_leader)
            add(x, MUSTER_CHECK_OFF, "one_leader", "which a model must list under `always`");
    }
    if (host->token_property && x->tally->has_token && !has_property(s, host->token_property->name))
        add(x, MUSTER_CHECK_OFF, host->token_property->name, "%s", other_failure);
    if (s->recovery == MUSTER_RECOVERY_WAIVED)
        add(x, MUSTER_CHECK_OFF, "recovery", "which is false");
    if (s->recovery == MUSTER_RECOVERY_WAIVED && s->tolerance)
        add(x, MUSTER_CHECK_OFF, muster_majority_property.name, "because `recovery` is false");
}

static void add_waivers(const struct rows *x)
{
    static const struct {
        enum recovery_wait_waiver waiver;
        const char *name, *reason;
    } all[] = {
        {WAIVER_SPARED_FOLLOWERS, "final operations of followers",
         "because `recovers_when` says what they owe"},
        {WAIVER_SPENT_COMMAND, "recovery of a workload command",
         "because it also stops succeeding without a fault"},
        {WAIVER_EXCUSED_COMMAND, "recovery of workload commands",
         "where the timeline leaves a node down or damaged; list the others under `recovery`"},
        {WAIVER_NODE_DOWN, "recovery of a node", "where the timeline leaves it down"},
        {WAIVER_OPTIONAL_COMMAND, "recovery of a workload command", "because `allow` covers it"},
        {WAIVER_NO_MAJORITY, "progress of a majority",
         "where too many nodes or voters are away, or the others are impaired or not started"},
        {WAIVER_LATE_START, "first start within duration", "because the run waits for recovery"},
        {WAIVER_LATE_EXEC, "end of exec within duration", "because the run waits for recovery"},
    };
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        if (x->tally->waivers & all[i].waiver)
            add(x, MUSTER_CHECK_OFF, all[i].name, "%s", all[i].reason);
}

/* ---- keys ---- */

static bool has_other_checks(const struct rows *x)
{
    for (uint32_t i = 0; i < x->s->property_count; i++) {
        const struct muster_property *p = x->s->properties[i].property;
        if (x->runs->exercised[i] > 0 && p != &muster_recovery_property &&
            !(p->traits & MUSTER_ONLY_RUNS))
            return true;
    }
    return false;
}

static void add_expectations(const struct rows *x)
{
    const struct muster_scenario *s = x->s;
    const enum muster_check_scope scope = x->runs->scope;
    for (uint32_t i = 0; i < s->expect_count && !x->runs->has_failed; i++) {
        char idle[MUSTER_IDLE_CHECK_SIZE];
        const uint8_t bits = x->tally->deeds[s->entry_count + i];
        const bool is_idle = muster_expectation_why_idle(s, &s->expect[i], idle);
        const char *text = is_idle ? idle : muster_vacuity_warning(bits);
        if (!text)
            continue;
        const bool fails = is_idle || muster_vacuity_fails(bits);
        struct muster_check *c = add(x, MUSTER_CHECK_UNEXERCISED, "expect", "%s%s%s", text,
                                     fails ? ": " : "", fails ? s->expect[i].text : "");
        point_at(c, s->expect[i].mark, s->expect[i].text);
        c->fails = fails ? MUSTER_CAUSE_UNEXERCISED : MUSTER_CAUSE_NONE;
    }
    if (s->expect_count == 0)
        return;
    if (scope == MUSTER_CHECKS_OF_FUZZING || scope == MUSTER_CHECKS_OF_ORDERS)
        add(x, MUSTER_CHECK_OFF, "expect", AS_WRITTEN ": added faults may break it");
    if (x->runs->has_late_crashes)
        add(x, MUSTER_CHECK_OFF, "expect", "after a crash in the last fifth of `duration`");
    if (scope == MUSTER_CHECKS_OF_FUZZING && !has_other_checks(x) && !x->runs->has_failed)
        add(x, MUSTER_CHECK_UNEXERCISED, "expect",
            "`expect` is its only check, and runs with added faults drop it; write a property or "
            "`finally` instead");
}

/* The loader has warned of these. */
static void add_impossible_events(const struct rows *x)
{
    const struct muster_doc *list = muster_doc_get(x->s->root, "never");
    for (const struct muster_doc *one = muster_doc_child(list, 0); one; one = one->next) {
        const uint16_t kind = scenario_event_kind(x->s, one->text);
        if (kind == 0 || scenario_event_reaches_properties(x->s, kind))
            continue;
        struct muster_check *c =
            add(x, MUSTER_CHECK_UNEXERCISED, "never",
                "`never` cannot fail for '%s', which this process never emits", one->text);
        c->fails = MUSTER_CAUSE_UNEXERCISED;
        c->warns = false;
    }
}

/* `sometimes` is a claim about the file's seeds. */
static void add_expected_failure(const struct rows *x)
{
    const struct muster_doc *key = muster_field_value(x->s->root, "expect_failure");
    const struct muster_property *p = x->s->expect_failure;
    if (key && !p)
        add(x, MUSTER_CHECK_OFF, key->key, "because '--with' or '--process' changes the scenario");
    if (!key || !p || !x->s->fails_sometimes || x->runs->has_failed)
        return;
    if (x->runs->lacks_own_seeds) {
        if (!x->tally->failed_as_expected)
            add(x, MUSTER_CHECK_OFF, key->key, "because not all of the scenario's seeds ran");
    } else if (!x->tally->failed_as_expected) {
        add(x, MUSTER_CHECK_UNEXERCISED, key->key,
            "%s was expected to fail in some runs, but no run violated it", p->name)
            ->fails = MUSTER_CAUSE_NO_FAILURE;
    } else if (!x->tally->passed && !x->is_search && x->runs->count >= ALWAYS_MIN &&
               muster_host_of(x->s)->capabilities & MUSTER_HOST_VIRTUAL_TIME) {
        point_at(add(x, MUSTER_CHECK_UNEXERCISED, key->key,
                     "the property fails in every run, not `sometimes`; add seeds, or write:"),
                 key->mark, muster_text_joined("expect_failure: ", p->name, &x->list->memory));
    }
}

static void add_must_reach(const struct rows *x)
{
    const struct muster_scenario *s = x->s;
    const uint32_t in_all_runs = muster_unreached_among(s, x->tally->deeds, x->tally->exercised);
    const uint32_t code = x->is_search ? in_all_runs : x->runs->unreached;
    char missed[384];
    if (code == 0 || x->runs->has_failed)
        return;
    muster_unreached_describe(s, code, missed, sizeof missed);
    /* A fix may remove the place in the code, or the file operation, that a finding aims at. */
    if (x->is_finding && code <= s->entry_count &&
        (x->is_search || x->runs->was_searched || muster_event_is_file(s->timeline[code - 1].when)))
        add(x, MUSTER_CHECK_OFF, "must_reach", "so the replay tests nothing: %s", missed);
    else if (x->runs->has_fewer_seeds || x->runs->is_resumed)
        add(x, MUSTER_CHECK_OFF, "must_reach", "because only a part of the runs took place; %s",
            missed);
    else
        add(x, MUSTER_CHECK_UNEXERCISED, "must_reach", "no %s under `must_reach`; %s%s",
            x->is_search ? "run reached an item" : "seed reached everything",
            x->is_search ? "" : "in one, ", missed)
            ->fails = MUSTER_CAUSE_UNEXERCISED;
}

static void add_idle_servers(const struct rows *x)
{
    if (!x->runs->has_failed)
        add(x, MUSTER_CHECK_UNEXERCISED, "workload",
            "nothing was tested: `write` and `read` sent no request; if they use a program's "
            "files, name its node under `clients`, as `muster docs workloads` shows")
            ->fails = MUSTER_CAUSE_UNEXERCISED;
}

/* A valid history means little if hardly anything has succeeded. */
static void add_operations(const struct rows *x)
{
    if (x->tally->most_operations == 0 || x->runs->has_failed || x->is_finding ||
        x->runs->is_resumed || x->runs->scope == MUSTER_CHECKS_OF_ORDERS)
        return;
    const uint32_t fewest = x->tally->fewest_operations - 1, most = x->tally->most_operations - 1;
    const char *from = fewest < most ? muster_tool_format(&x->list->memory, "%u to ", fewest) : "";
    const bool is_enough = most >= OPERATIONS_MIN;
    struct muster_check *c = add(
        x, MUSTER_CHECK_NOTE, "operations", "%s%u operation%s succeeded%s%s", from, most,
        fewest == 1 && most == 1 ? "" : "s", x->runs->count > 1 || x->is_search ? " per run" : "",
        is_enough ? "" : ", too few to test much; send them more often, or raise `duration`");
    c->is_fact = c->is_detail = is_enough;
}

/* The path of an input that shows a note; "" if there is none. */
static const char *find_example(const struct muster_goals *all, const struct muster_goal *g)
{
    for (uint32_t i = 0; i < MUSTER_EXAMPLES_MAX; i++)
        if (all->example[i].hash == g->hash)
            return all->example[i].path;
    return "";
}

/* A finding has only the faults of one bug, so its runs say little about the scenario's checks. */
static void add_unrefuted(const struct rows *x, const struct muster_goal *g)
{
    if (x->is_finding && !x->is_search)
        return;
    struct muster_check *c = add(x, MUSTER_CHECK_UNEXERCISED, "checks", "%s", g->text);
    c->entry = ""; /* the text has its remedy, and a warning without an entry is not printed */
    if (g->kind == MUSTER_GOAL_FAILURE && !x->runs->is_resumed)
        c->fails = MUSTER_CAUSE_UNEXERCISED;
}

/* A failure may be why a goal was missed, but a pattern that never matched may be its cause.
 * A finding has the goals of a whole campaign, but only the faults of one bug. */
static void add_goals(const struct rows *x)
{
    const struct muster_goals *all = &x->tally->goals;
    for (const struct muster_goal *g = NULL; (g = muster_goals_next_missed(all, g));) {
        const bool is_pattern = g->kind == MUSTER_GOAL_PATTERN;
        if (g->kind >= MUSTER_GOAL_WARNING) {
            add_unrefuted(x, g);
            continue;
        }
        if (g->kind >= MUSTER_GOAL_NOTE) {
            const char *path = find_example(all, g);
            struct muster_check *note = add(x, MUSTER_CHECK_NOTE, "note", "%s%s%s", g->text,
                                            path[0] ? "; see " : "", path);
            note->is_fact = g->kind >= MUSTER_GOAL_FACT;
            note->is_detail = g->kind == MUSTER_GOAL_DETAIL;
            continue;
        }
        if (!is_pattern && !x->is_search && (x->runs->has_failed || x->is_finding))
            continue;
        if (strcmp(g->text, SERVICE_REQUEST_GOAL) == 0) {
            add_idle_servers(x);
            continue;
        }
        struct muster_check *c =
            add(x, MUSTER_CHECK_UNEXERCISED, g->text,
                is_pattern ? "%s; `muster run -v` shows the output"
                           : "no run reached the goal '%s'",
                g->text);
        c->is_pattern = is_pattern;
        c->entry = "check the condition, or add seeds or faults";
    }
    if (all->overflowed)
        add(x, MUSTER_CHECK_UNEXERCISED, "goals",
            "there are more than %d goals; the others were not checked", MUSTER_GOALS_MAX)
            ->entry = "use fixed names";
}

/* ---- faults ---- */

/* What an item of the file has done, which may have become several entries. */
static uint8_t deeds_of_item(const struct rows *x, struct muster_mark item)
{
    uint8_t all = 0;
    for (uint32_t i = 0; i < x->s->entry_count; i++) {
        const struct muster_mark mark = x->s->timeline[i].mark;
        if (mark.source == item.source && mark.line == item.line && mark.column == item.column)
            all |= x->tally->deeds[i];
    }
    return all;
}

/* An expected failure ends the run, but should not come before every fault. */
static bool fails_unprovoked(const struct rows *x)
{
    for (uint32_t i = 0; i < x->s->entry_count; i++)
        if (x->tally->deeds[i] & MUSTER_ENTRY_FIRED && x->s->timeline[i].verb != MUSTER_DO_NAME)
            return false;
    return x->s->expect_failure;
}

static void add_entry(const struct rows *x, uint32_t i)
{
    const struct muster_entry *e = &x->s->timeline[i];
    const uint8_t deed = deeds_of_item(x, e->mark);
    const bool fired = deed & MUSTER_ENTRY_FIRED;
    const char *why = muster_entry_idle(x->s, i, fired), *less = muster_entry_shortfall(e, deed);
    const uint64_t runs = x->runs->count;
    struct muster_check *c = NULL;
    if (fired && (e->verb == MUSTER_DO_PARTITION || e->verb == MUSTER_DO_LINK) &&
        !(muster_host_of(x->s)->capabilities & MUSTER_HOST_VIRTUAL_TIME))
        why = "it affected no Redis traffic, and muster cannot affect other traffic of real "
              "processes";
    /* Each seed demands this by itself, but a search makes all entries optional. */
    if (x->is_search && !(deed & MUSTER_ENTRY_MATCHED) && !x->s->expect_failure &&
        (fired || (e->when && !e->whenever))) {
        c = add(x, MUSTER_CHECK_UNEXERCISED, "timeline",
                "this entry never %s; say `optional: true` if that may be: %s",
                fired ? "found anything to act on" : "fired", e->text);
        c->mark = e->mark;
        c->fails = x->runs->is_resumed ? MUSTER_CAUSE_NONE : MUSTER_CAUSE_TIMELINE;
        return;
    }
    if (less)
        c = add(x, MUSTER_CHECK_UNEXERCISED, "timeline", "%s", less);
    else if (why && !(deed & MUSTER_ENTRY_ACTED) && (fired || e->when || fails_unprovoked(x)))
        c = add(x, MUSTER_CHECK_UNEXERCISED, "timeline", "no effect in %s%" PRIu64 " %s: %s",
                runs == 1 ? "" : "any of ", runs, runs == 1 ? "run" : "runs", why);
    else
        c = add(x, MUSTER_CHECK_EXERCISED, "timeline", "exercised");
    point_at(c, e->mark, e->text);
}

/* A fix may rename a call. Only a finding that was shrunk has `must_reach` to say so. */
static void add_missing_call(const struct rows *x, uint32_t i)
{
    const struct muster_entry *e = &x->s->timeline[i];
    if (x->is_finding && !x->is_search && e->filter && e->filter->calls &&
        !(x->tally->deeds[i] & MUSTER_ENTRY_FIRED) && !muster_entry_says_optional(x->s, e) &&
        !muster_doc_get(x->s->root, "must_reach"))
        add(x, MUSTER_CHECK_OFF, "timeline",
            "because this entry never fired; its call may have another name now: %s", e->text);
}

void muster_checks_collect(struct muster_check_list *list, const struct muster_check_runs *runs)
{
    const struct muster_scenario *s = runs->tally->scenario;
    const struct rows x = {.list = list,
                           .runs = runs,
                           .tally = runs->tally,
                           .s = s,
                           .is_search = runs->scope != MUSTER_CHECKS_OF_SEEDS,
                           .is_finding = muster_doc_get(s->root, "finding")};
    assert(!list->first);
    add_expected_failure(&x);
    for (uint32_t i = 0; i < s->property_count; i++)
        add_property(&x, i);
    add_absent_properties(&x);
    add_waivers(&x);
    if (runs->out_of_reach)
        add(&x, MUSTER_CHECK_OFF, runs->out_of_reach,
            "which this finding no longer exercises, although its scenario does");
    for (uint32_t i = 0; i < s->entry_count && !runs->has_failed; i++)
        if (!s->timeline[i].optional)
            add_entry(&x, i);
        else
            add_missing_call(&x, i);
    add_expectations(&x);
    add_impossible_events(&x);
    add_must_reach(&x);
    add_goals(&x);
    add_operations(&x);
    if (x.is_search && runs->lacks_own_seeds && !runs->has_failed)
        add(&x, MUSTER_CHECK_OFF, "seeds", "of which only some ran as written");
    if (runs->is_idle) {
        struct muster_check *c =
            add(&x, MUSTER_CHECK_UNEXERCISED, "always",
                "no run of the search checked a property under `always` or `eventually`");
        c->fails = MUSTER_CAUSE_UNEXERCISED;
        c->warns = false;
    }
}

const struct muster_check *muster_checks_find_failure(const struct muster_check_list *list,
                                                      const struct muster_check_runs *runs)
{
    const struct muster_check *c = runs->is_complete && !runs->has_failed ? list->first : nullptr;
    while (c && !c->fails)
        c = c->next;
    return c;
}
