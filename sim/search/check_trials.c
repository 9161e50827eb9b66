/* SPDX-License-Identifier: Apache-2.0 */
/* See check_trials.h. */
#include "sim/search/check_trials.h"

#include "sim/control.h"
#include "sim/document/document_parts.h"
#include "sim/history/op_recorder.h"
#include "sim/history/operations.h"
#include "sim/history/workload.h"
#include "sim/hosts.h"
#include "sim/os/external_tool.h"
#include "sim/runner/experiment.h"
#include "sim/runner/run_judge.h"
#include "sim/runner/snapshots.h"
#include "sim/scenario/stored/stored_finding.h"
#include "sim/trace/stored_failure.h"

#include <string.h>

#define OPT_OUT  "if that is right, set `try_checks: false` under `fuzz`"
#define WORKLOAD "the check of the workload "
#define ERASED   " when muster erased all disks to test it"

enum trial { TRIAL_WIPE, TRIAL_DOWN, TRIALS };

/* The data of a trial's observer. */
struct observations {
    const struct muster_scenario *s;
    enum muster_failure_cause cause; /* MUSTER_CAUSE_MACHINE if it could not run */
    uint64_t hash;                   /* of the run, for a comparison with one from a snapshot */
    bool has_read;                   /* a final read has succeeded */
    struct final_result {
        bool has_run;
        struct muster_member_set failed_on; /* at the last attempt */
    } finals[];
};

struct trials {
    const struct muster_scenario *s;
    struct muster_goals *notes;
    struct muster_experiment experiment; /* what both trials have in common */
    enum muster_jobs_end end;
    struct muster_run_result result; /* of the latest; it only fails if its worker has died */
    struct muster_memory memory;
    struct observations *seen[TRIALS];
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
    for (uint32_t p = 1; p < s->members; p++)
        if (muster_group_of(s, p) == muster_group_of(s, p - 1) &&
            !muster_host_of(s)->program_traits(s, p).is_idle)
            return true;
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
        const struct muster_program_traits c = muster_host_of(s)->program_traits(s, p);
        const bool is_client = (s->workload && s->workload->is_client[p] && !s->workload->write) ||
                               (runs_final_check(s, p) && !c.has_readiness);
        if (!c.is_idle && !c.is_test && (with_clients || !is_client))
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

/* Later writes could replace what was lost. */
static muster_time time_of_faults(const struct muster_scenario *s, enum trial trial)
{
    const bool ends_load = trial == TRIAL_WIPE && has_history(s);
    return muster_time_since(ends_load ? s->workload->until : s->duration, MUSTER_MILLISECOND);
}

static const struct muster_doc *timeline_of(struct trials *x, enum trial trial,
                                            const struct muster_doc *written)
{
    const struct muster_scenario *s = x->s;
    struct muster_memory *m = &x->memory;
    const bool wipes = trial == TRIAL_WIPE;
    const muster_time at = time_of_faults(s, trial);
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

/* Null if the scenario does not resolve. */
static const char *text_of(struct trials *x, enum trial trial)
{
    static const char *const dropped[] = {"expect", "timeline", "lenient", "strict", "fuzz", NULL};
    struct muster_memory *m = &x->memory;
    struct muster_diagnostics *ignored = muster_memory_take(m, sizeof *ignored);
    struct muster_sources own = x->s->sources; /* it has every file, so none is added */
    const struct muster_doc *whole = muster_scenario_resolve(x->s->path, &own, m, ignored);
    if (!whole)
        return NULL;
    struct muster_doc *root = muster_doc_without(whole, dropped, m);
    struct muster_doc *fuzz = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append_text(root, "lenient", "true", m);
    /* This marks the faults as generated, so the system need not survive them (search_keys.h). */
    muster_doc_append_text(fuzz, "until", "1ms", m);
    muster_doc_append(root, "fuzz", fuzz, m);
    muster_doc_append(root, "timeline", timeline_of(x, trial, muster_doc_get(whole, "timeline")),
                      m);
    return muster_doc_yaml(root, m);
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
    struct observations *x = cookie;
    const struct muster_workload *load = x->s->workload;
    if (r->kind == MUSTER_EVENT_OP_OK && load && load->write && r->time >= load->until)
        x->has_read |= has_final_read(muster_history_of(w));
    if (r->kind != MUSTER_EVENT_FINAL_SUCCEEDED && r->kind != MUSTER_EVENT_FINAL_FAILED)
        return;
    assert(r->final_started.check < x->s->final_count);
    struct final_result *result = &x->finals[r->final_started.check];
    result->has_run = true;
    if (r->kind == MUSTER_EVENT_FINAL_FAILED)
        muster_member_set_add(&result->failed_on, r->process);
    else
        muster_member_set_remove(&result->failed_on, r->process);
}

/* The verdict is no result of the worker, for which trouble with the host would end the command. */
static void observe(void *data, struct muster_run_order *order, struct muster_run_result *)
{
    struct observations *x = data;
    struct muster_verdict verdict = {.cause = MUSTER_CAUSE_MACHINE};
    (void)muster_judge_run(order, &verdict);
    x->cause = verdict.cause;
    x->hash = verdict.hash;
}

static bool has_stopped(const struct trials *x)
{
    return x->end != MUSTER_JOBS_DONE || x->result.code != 0;
}

/* Nothing runs if the scenario cannot take the faults, as with `disk: {model: durable}`. */
static void run_trial(struct trials *x, enum trial trial, bool is_wanted)
{
    const size_t size = sizeof **x->seen + x->s->final_count * sizeof(struct final_result);
    struct muster_experiment e = x->experiment;
    x->seen[trial] = muster_memory_take(&x->memory, size);
    x->seen[trial]->s = x->s;
    x->seen[trial]->cause = MUSTER_CAUSE_MACHINE;
    x->is_skipped[trial] = !is_wanted;
    e.snapshot.text = is_wanted && !has_stopped(x) ? text_of(x, trial) : NULL;
    if (!e.snapshot.text)
        return;
    struct muster_scenario *s =
        muster_scenario_of_text(x->s->path, e.snapshot.text, e.snapshot.registry, NULL);
    e.scenario = s;
    e.options.trial = trial == TRIAL_WIPE ? MUSTER_TRIAL_LOST_DISKS : MUSTER_TRIAL_STOPPED_SERVERS;
    e.observer = (struct muster_observer){on_record, x->seen[trial], size, observe};
    e.snapshot.at = time_of_faults(x->s, trial);
    if (s)
        x->end = muster_experiment_run(&e, &x->result);
    muster_scenario_free(s);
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
        const struct final_result *r = &x->seen[trial]->finals[i];
        const bool has_failed = muster_member_set_count(r->failed_on) > 0;
        verbs[trial] = has_failed             ? "failed"
                       : r->has_run           ? "passed"
                       : x->is_skipped[trial] ? "was not tried"
                                              : "could not run";
        has_run |= r->has_run;
        has_noticed |= has_failed;
    }
    const bool is_suspect = has_run && !has_noticed;
    muster_goals_remark(x->notes, is_suspect ? MUSTER_GOAL_NOTE : MUSTER_GOAL_DETAIL, false,
                        "final check %u (%s) %s when muster erased all disks to test it, and %s "
                        "when it stopped all servers%s",
                        i + 1, name_of(&x->s->finals[i], &x->memory), verbs[TRIAL_WIPE],
                        verbs[TRIAL_DOWN],
                        is_suspect ? ", so muster has not seen it fail; " OPT_OUT : "");
}

static void doubt_history(struct muster_goals *notes, bool is_refuted)
{
    muster_goals_remark(notes, MUSTER_GOAL_NOTE, is_refuted,
                        WORKLOAD "passed" ERASED ", so muster has not seen it fail; a read of "
                        "missing data must be `ok`, not `fail`; " OPT_OUT);
}

void muster_check_trials_see_finding(struct muster_check_tally *tally, const char *property)
{
    const enum muster_failure_subject subject = muster_stored_failure_of(property).subject;
    if (subject == MUSTER_ABOUT_HISTORY || subject == MUSTER_ABOUT_LOST_ITEMS)
        doubt_history(&tally->goals, true);
}

static void report_history(struct trials *x)
{
    const enum muster_failure_cause cause = x->seen[TRIAL_WIPE]->cause;
    /* Unlike a client program, a `read` cannot answer `fail`: if it never succeeds, runs fail. */
    if (cause == MUSTER_CAUSE_NONE && (x->seen[TRIAL_WIPE]->has_read || !x->s->workload->write))
        doubt_history(x->notes, false);
    else
        muster_goals_remark(x->notes, MUSTER_GOAL_DETAIL, false,
                            WORKLOAD "%s" ERASED "%s",
                            cause == MUSTER_CAUSE_VIOLATION ? "failed" : "could not run",
                            cause == MUSTER_CAUSE_VIOLATION ? ", as it should" : "");
}

static bool have_all_noticed(const struct trials *x, enum trial trial)
{
    for (uint32_t i = 0; i < x->s->final_count; i++)
        if (muster_member_set_count(x->seen[trial]->finals[i].failed_on) == 0)
            return false;
    return true;
}

static void report(struct trials *x)
{
    if (has_history(x->s) && is_formed_by_command(x->s))
        muster_goals_remark(x->notes, MUSTER_GOAL_DETAIL, false,
                            WORKLOAD "was not tested by erasing all disks, because a command forms "
                                     "the cluster");
    else if (has_history(x->s))
        report_history(x);
    for (uint32_t i = 0; i < x->s->final_count; i++)
        report_final(x, i);
}

static bool applies(const struct muster_check_tally *tally)
{
    const struct muster_scenario *s = tally->scenario;
    const struct muster_doc *key = muster_doc_get(muster_doc_get(s->root, "fuzz"), "try_checks");
    struct muster_diagnostics ignored = {0};
    bool is_wanted = true;
    if (key)
        (void)muster_doc_boolean(key, &is_wanted, &ignored);
    return is_wanted && tally->passed && !s->expect_failure && muster_host_of(s)->program_traits &&
           (s->final_count > 0 || has_history(s));
}

uint32_t muster_check_trials_count(const struct muster_check_tally *tally)
{
    const struct muster_scenario *s = tally->scenario;
    return applies(tally) ? (uint32_t)!is_formed_by_command(s) + (s->final_count > 0) : 0;
}

void muster_check_trials_abandon(struct muster_check_tally *tally, const char *why)
{
    if (muster_check_trials_count(tally) > 0)
        muster_goals_remark(&tally->goals, MUSTER_GOAL_FACT, false, "%s", why);
}

enum muster_jobs_end muster_check_trials_run(struct muster_check_tally *tally,
                                             const struct muster_registry *registry,
                                             muster_message_sink say, void (*tick)(void *tally))
{
    const struct muster_scenario *s = tally->scenario;
    const uint32_t count = muster_check_trials_count(tally);
    if (!applies(tally))
        return MUSTER_JOBS_DONE;
    /* No control is needed, because the scenario has passed as it is written. */
    struct trials x = {s, &tally->goals,
                       {NULL, s->seed_first, MUSTER_FOR_BASELINE, .shortcuts = MUSTER_NO_OTHER_RUNS,
                        .snapshot.registry = registry, .say = say, .tick = tick, .cookie = tally}};
    /* Without a history, both trials are the same run until their faults. */
    const bool has_opened =
        count == TRIALS && !has_history(s) && muster_snapshots_open_quietly(registry, say);
    run_trial(&x, TRIAL_DOWN, s->final_count > 0);
    /* A final check is only doubted after both trials. */
    run_trial(&x, TRIAL_WIPE, !is_formed_by_command(s) || !have_all_noticed(&x, TRIAL_DOWN));
    if (has_opened)
        muster_snapshots_close();
    if (!has_stopped(&x))
        report(&x);
    else if (x.end == MUSTER_JOBS_DONE)
        muster_goals_remark(x.notes, MUSTER_GOAL_NOTE, false, "the checks could not be tried: %s",
                            x.result.text);
    muster_memory_free(&x.memory);
    return x.end;
}
