/* SPDX-License-Identifier: Apache-2.0 */
/* See check_trials.h. */
#include "tools/muster/check_trials.h"

#include "sim/control.h"
#include "sim/history/history_properties.h"
#include "sim/history/op_recorder.h"
#include "sim/history/workload.h"
#include "sim/hosts/command/command_process.h"
#include "sim/runner/budget.h"
#include "sim/runner/external_tool.h"
#include "sim/runner/run_judge.h"
#include "sim/scenario/document_parts.h"
#include "sim/trace/stored_failure.h"
#include "sim/world/recovery_wait.h"
#include "tools/muster/options.h"
#include "tools/muster/search_progress.h"

#include <string.h>

#define OPT_OUT "if that is right, write `fuzz: {try_checks: false}`"

enum trial { TRIAL_WIPE, TRIAL_DOWN, TRIALS };

struct final_result {
    bool has_run;
    struct muster_member_set failed_on; /* at the last attempt */
};

struct trials {
    const struct muster_scenario *s;
    const struct muster_registry *registry;
    struct muster_goals *notes;
    bool has_started, shows_progress;
    /* In the worker: */
    struct muster_runner runner;
    struct muster_memory memory;
    enum trial current;
    bool has_read; /* a final read has succeeded */
    struct final_result *finals[TRIALS];
    bool is_skipped[TRIALS];
};

static bool has_history(const struct muster_scenario *s)
{
    bool has_clients = false;
    for (uint32_t p = 0; s->workload && p < s->members; p++)
        has_clients |= s->workload->is_client[p];
    return has_clients && s->workload->model.kind != MUSTER_MODEL_MUTEX; /* that stores nothing */
}

static bool has_cluster(const struct muster_scenario *s)
{
    for (uint32_t p = 1; p < s->members; p++) {
        const uint32_t group = muster_group_of(s, p);
        if (group == muster_group_of(s, p - 1) && !muster_service_group_config(s, group)->is_idle)
            return true;
    }
    return false;
}

/* Servers that a command has made into a cluster stay out of service once they have lost their
 * disks, so no read could show what is missing. */
static bool is_formed_by_command(const struct muster_scenario *s)
{
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++)
        if (e->verb == MUSTER_DO_EXEC && muster_entry_role(s, e) == MUSTER_ROLE_COMMAND &&
            !e->exec.may_fail && e->at < s->duration / 2)
            return has_cluster(s);
    return s->step_count > 0 && has_cluster(s);
}

/* ---- the scenario of a trial ---- */

static bool runs_final_check(const struct muster_scenario *s, uint32_t node)
{
    for (uint32_t i = 0; i < s->final_count; i++) {
        for (uint32_t k = 0; k < s->finals[i].who.count; k++) {
            const struct muster_selector on = s->finals[i].who.at[k].selector;
            if ((on.kind == MUSTER_SELECT_MEMBER && on.index == node) ||
                (on.kind == MUSTER_SELECT_GROUP && on.index == muster_group_of(s, node)))
                return true;
        }
    }
    return false;
}

/* Clients must remember what they were told, so they only count if there is no other program. */
static struct muster_doc *servers_of(const struct muster_scenario *s, bool with_clients,
                                     struct muster_memory *m)
{
    struct muster_doc *names = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (uint32_t p = 0; p < s->members; p++) {
        const struct muster_service_config *c =
            muster_service_group_config(s, muster_group_of(s, p));
        const bool is_client = (s->workload && s->workload->is_client[p] && !s->workload->write) ||
                               (runs_final_check(s, p) && !c->ready.is_given);
        if (!c->is_idle && !c->is_test && (with_clients || !is_client))
            muster_doc_append_text(names, NULL, s->names[p], m);
    }
    return names->first || with_clients ? names : servers_of(s, true, m);
}

static struct muster_doc *entry_at(muster_time at, struct muster_memory *m)
{
    struct muster_doc *entry = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append(entry, "at", muster_doc_of_duration(at, m), m);
    return entry;
}

static const struct muster_doc *timeline_of(struct trials *x, const struct muster_doc *written)
{
    const struct muster_scenario *s = x->s;
    struct muster_memory *m = &x->memory;
    const bool wipes = x->current == TRIAL_WIPE;
    /* Later writes could replace what was lost. */
    const muster_time end = wipes && has_history(s) ? s->workload->until : s->duration;
    const muster_time at = muster_time_since(end, MUSTER_MILLISECOND);
    struct muster_doc *timeline = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    const struct muster_doc *servers = servers_of(s, false, m);
    struct muster_doc *crash = entry_at(at, m), *flush = entry_at(at, m);
    for (const struct muster_doc *e = muster_doc_child(written, 0); e; e = e->next)
        muster_doc_append(timeline, NULL, e, m);
    /* After a crash, even a useless check would fail, because its connection would hang. */
    muster_doc_append(crash, wipes ? "crash" : "stop", servers, m);
    if (wipes) {
        muster_doc_append_text(crash, "disk", "lost", m);
        muster_doc_append_text(crash, "for", "100ms", m);
    }
    if (servers->first)
        muster_doc_append(timeline, NULL, crash, m);
    muster_doc_append_text(flush, "store", "flushall", m);
    muster_doc_append(timeline, NULL, flush, m);
    return timeline;
}

/* Only the history may end a trial. Retries cannot help while the servers are down. */
static void relax(struct muster_scenario *s, enum trial trial, struct muster_memory *m)
{
    struct muster_entry *finals = muster_memory_take(m, (s->final_count + 1) * sizeof *finals);
    struct muster_property_use *rules = muster_memory_take(m, MUSTER_HISTORY_RULES * sizeof *rules);
    uint32_t count = 0;
    for (uint32_t i = 0; i < s->final_count; i++) {
        finals[i] = s->finals[i];
        finals[i].lasts = trial == TRIAL_DOWN ? 0 : finals[i].lasts;
    }
    for (uint32_t i = 0; i < s->property_count && trial == TRIAL_WIPE; i++)
        for (uint32_t rule = 0; rule < MUSTER_HISTORY_RULES; rule++)
            if (s->properties[i].property == &muster_history_properties[rule])
                rules[count++] = s->properties[i];
    s->finals = finals;
    s->properties = rules;
    s->property_count = count;
    s->assumptions = UINT32_MAX;
}

/* Null if the scenario cannot take these faults, as with `disk: {model: durable}`. */
static struct muster_scenario *load_trial(struct trials *x)
{
    static const char *const dropped[] = {"expect", "timeline", "lenient", "strict", NULL};
    struct muster_memory *m = &x->memory;
    struct muster_diagnostics *ignored = muster_memory_take(m, sizeof *ignored);
    struct muster_sources sources = {.sealed = true};
    struct muster_sources own = x->s->sources; /* it has every file, so none is added */
    const struct muster_doc *whole = muster_scenario_resolve(x->s->path, &own, m, ignored);
    if (!whole)
        return NULL;
    struct muster_doc *root = muster_doc_without(whole, dropped, m);
    muster_doc_append_text(root, "lenient", "true", m);
    muster_doc_append(root, "timeline", timeline_of(x, muster_doc_get(whole, "timeline")), m);
    const char *text = muster_doc_yaml(root, m);
    muster_source_add(&sources, x->s->path, text, strlen(text));
    muster_source_add(&sources, RECOVERY_TRIAL, "", 0);
    struct muster_scenario *s = muster_scenario_load(x->s->path, &sources, x->registry, ignored);
    muster_sources_free(&sources);
    return s;
}

/* ---- running it ---- */

static bool has_final_read(const struct muster_op_history *h)
{
    for (uint32_t i = 0; i < h->count; i++)
        if (h->op[i].final && h->op[i].type == MUSTER_OP_OK)
            return true;
    return false;
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct trials *x = cookie;
    const struct muster_workload *load = x->s->workload;
    if (r->kind == MUSTER_EVENT_OP_OK && load && load->write && r->time >= load->until)
        x->has_read |= has_final_read(muster_history_of(w));
    if (r->kind != MUSTER_EVENT_FINAL_SUCCEEDED && r->kind != MUSTER_EVENT_FINAL_FAILED)
        return;
    assert(r->final_started.check < x->s->final_count);
    struct final_result *result = &x->finals[x->current][r->final_started.check];
    result->has_run = true;
    if (r->kind == MUSTER_EVENT_FINAL_FAILED)
        muster_member_set_add(&result->failed_on, r->process);
    else
        muster_member_set_remove(&result->failed_on, r->process);
}

/* Returns the cause of its failure; MUSTER_CAUSE_MACHINE if it could not run. */
static enum muster_failure_cause run_trial(struct trials *x, enum trial trial)
{
    struct muster_verdict verdict = {.cause = MUSTER_CAUSE_MACHINE};
    x->current = trial;
    struct muster_scenario *loaded = load_trial(x);
    if (loaded) {
        struct muster_scenario s = *loaded;
        relax(&s, trial, &x->memory);
        /* The scenario as it is written has passed, which is control enough. */
        const struct muster_run_order order = {&s, x->s->seed_first, &x->runner.first,
                                               .sink = on_record, .cookie = x,
                                               .purpose = MUSTER_FOR_BASELINE,
                                               .skipped = UINT32_MAX};
        (void)muster_judge_run(&order, &verdict);
    }
    muster_scenario_free(loaded);
    return verdict.cause;
}

/* ---- the results ---- */

static const char *name_of(const struct muster_entry *check, struct muster_memory *m)
{
    const char *text = "";
    for (const struct muster_doc *word = muster_doc_child(check->exec.words, 0); word;
         word = word->next) {
        if (strlen(text) + strlen(word->text) > 40 || strchr(word->text, '\n'))
            return muster_text_joined(text, text[0] ? " …" : "…", m);
        text = muster_tool_format(m, "%s%s%s", text, text[0] ? " " : "", word->text);
    }
    return text[0] ? text : "its node's program";
}

static void report_final(struct trials *x, uint32_t i)
{
    const char *verbs[TRIALS];
    bool has_run = false, has_noticed = false;
    for (enum trial trial = 0; trial < TRIALS; trial++) {
        const struct final_result *r = &x->finals[trial][i];
        const bool has_failed = muster_member_set_count(r->failed_on) > 0;
        verbs[trial] = has_failed             ? "noticed"
                       : r->has_run           ? "missed"
                       : x->is_skipped[trial] ? "was not tried with"
                                              : "could not run with";
        has_run |= r->has_run;
        has_noticed |= has_failed;
    }
    const bool is_suspect = has_run && !has_noticed;
    muster_goals_remark(x->notes, is_suspect ? MUSTER_GOAL_NOTE : MUSTER_GOAL_FACT, false,
                        "final check %u (%s) %s " MUSTER_TRIAL_RESULT ", and %s stopped servers%s",
                        i + 1, name_of(&x->s->finals[i], &x->memory), verbs[TRIAL_WIPE],
                        verbs[TRIAL_DOWN],
                        is_suspect ? ", so it may be unable to fail; " OPT_OUT : "");
}

static void doubt_history(struct muster_goals *notes, bool is_refuted)
{
    muster_goals_remark(notes, MUSTER_GOAL_NOTE, is_refuted,
                        "the history missed lost disks, so it may be unable to fail; a read of "
                        "missing data must be `ok`, not `fail`; " OPT_OUT);
}

void muster_check_trials_see_finding(const struct muster_written_run *written, const char *property)
{
    const enum muster_failure_subject subject = muster_stored_failure_of(property).subject;
    if (subject == MUSTER_ABOUT_HISTORY || subject == MUSTER_ABOUT_LOST_ITEMS)
        doubt_history(&written->tally->goals, true);
}

static void report_history(struct trials *x, enum muster_failure_cause cause)
{
    /* Unlike a client program, a `read` cannot answer `fail`: if it never succeeds, runs fail. */
    if (cause == MUSTER_CAUSE_NONE && (x->has_read || !x->s->workload->write))
        doubt_history(x->notes, false);
    else
        muster_goals_remark(x->notes, MUSTER_GOAL_FACT, false,
                            "the history %s " MUSTER_TRIAL_RESULT,
                            cause == MUSTER_CAUSE_VIOLATION ? "noticed" : "was not checked with");
}

static bool open_worker(void *cookie)
{
    return muster_runner_open(&((struct trials *)cookie)->runner);
}

static bool have_all_noticed(const struct trials *x, enum trial trial)
{
    for (uint32_t i = 0; i < x->s->final_count; i++)
        if (muster_member_set_count(x->finals[trial][i].failed_on) == 0)
            return false;
    return true;
}

static void work(void *cookie, uint64_t seed, struct muster_run_result *result)
{
    struct trials *x = cookie;
    const bool is_formed = is_formed_by_command(x->s);
    for (enum trial trial = 0; trial < TRIALS; trial++)
        x->finals[trial] =
            muster_memory_take(&x->memory, (x->s->final_count + 1) * sizeof **x->finals);
    if (x->s->final_count > 0)
        (void)run_trial(x, TRIAL_DOWN);
    /* A final check is only doubted after both trials. */
    x->is_skipped[TRIAL_WIPE] = is_formed && have_all_noticed(x, TRIAL_DOWN);
    const enum muster_failure_cause cause =
        x->is_skipped[TRIAL_WIPE] ? MUSTER_CAUSE_NONE : run_trial(x, TRIAL_WIPE);
    if (has_history(x->s) && is_formed)
        muster_goals_remark(x->notes, MUSTER_GOAL_FACT, false,
                            "the history was not checked with " MUSTER_TRIAL_RESULT
                            ", because a command forms the cluster");
    else if (has_history(x->s))
        report_history(x, cause);
    for (uint32_t i = 0; i < x->s->final_count; i++)
        report_final(x, i);
    muster_memory_free(&x->memory);
    *result = (struct muster_run_result){.seed = seed};
}

/* ---- in the parent ---- */

static bool next(void *cookie, uint32_t busy, struct muster_jobs_range *range)
{
    struct trials *x = cookie;
    (void)busy;
    if (x->has_started)
        return false;
    x->has_started = true;
    *range = (struct muster_jobs_range){.first = 1, .last = 1};
    return true;
}

static void done(void *cookie, const struct muster_run_result *result)
{
    const struct trials *x = cookie;
    if (result->code != 0)
        muster_goals_remark(x->notes, MUSTER_GOAL_NOTE, false, "the checks could not be tried: %s",
                            result->text);
}

static void tick(void *cookie)
{
    const struct trials *x = cookie;
    if (x->shows_progress)
        muster_search_progress_step("trying whether the checks of %s can fail", x->s->name);
}

static bool applies(const struct muster_written_run *written)
{
    const struct muster_scenario *s = written->tally->scenario;
    const struct muster_doc *key = muster_doc_get(muster_doc_get(s->root, "fuzz"), "try_checks");
    struct muster_diagnostics ignored = {0};
    bool is_wanted = true;
    if (key)
        (void)muster_doc_boolean(key, &is_wanted, &ignored);
    return is_wanted && written->tally->passed && written->failure.code == 0 &&
           !s->expect_failure && muster_service_is_virtual(s) &&
           (s->final_count > 0 || has_history(s));
}

uint32_t muster_check_trials_count(const struct muster_written_run *written)
{
    const struct muster_scenario *s = written->tally->scenario;
    return applies(written) ? (uint32_t)!is_formed_by_command(s) + (s->final_count > 0) : 0;
}

void muster_check_trials_abandon(const struct muster_written_run *written)
{
    if (muster_check_trials_count(written) > 0)
        muster_goals_remark(&written->tally->goals, MUSTER_GOAL_FACT, false,
                            "the campaign was interrupted before it could try the checks");
}

enum muster_jobs_end muster_check_trials_run(const struct muster_written_run *written,
                                             const struct muster_registry *registry,
                                             bool shows_progress)
{
    if (!applies(written))
        return MUSTER_JOBS_DONE;
    struct trials x = {.s = written->tally->scenario,
                       .registry = registry,
                       .notes = &written->tally->goals,
                       .shows_progress = shows_progress};
    if (muster_check_trials_count(written) > 0 && muster_budget_is_half_spent()) {
        muster_goals_remark(x.notes, MUSTER_GOAL_FACT, false, "no time was left to try the checks");
        return MUSTER_JOBS_DONE;
    }
    const struct muster_jobs jobs = {.workers = 1,
                                     .say = muster_options_say,
                                     .cookie = &x,
                                     .open = open_worker,
                                     .work = work,
                                     .next = next,
                                     .done = done,
                                     .tick = tick};
    const enum muster_jobs_end end = muster_jobs_run(&jobs);
    muster_search_progress_clear();
    return end;
}
