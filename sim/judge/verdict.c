/* SPDX-License-Identifier: Apache-2.0 */
/* Judges a run that has ended. Every command gets its verdicts from muster_world_finish: what a
 * search demands in addition, it writes into the scenario (sim/document/search_keys.h). */
#include "sim/history/history_properties.h"
#include "sim/history/op_recorder.h"
#include "sim/history/workload.h"
#include "sim/judge/exercised.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/judge/recovery/flood_guard.h"
#include "sim/judge/hidden_failures.h"
#include "sim/judge/machine_problems.h"
#include "sim/judge/merge_mistakes.h"
#include "sim/world/observe/private_traits.h"
#include "sim/judge/question.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/timeline/steering.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

static void end_property(struct muster_world *w, uint32_t i)
{
    const struct use *u = &w->use[i];
    w->judging = i;
    if (u->in_force && u->property->end)
        u->property->end(u->self, w);
}

bool steering_finish(struct muster_world *w, muster_time until)
{
    /* A prefix of a history can already violate linearizability. */
    for (uint32_t i = 0; w->recorder && until < w->end && i < w->use_count && !w->failed; i++) {
        w->now = until;
        if (w->use[i].property == &muster_history_properties[MUSTER_RULE_LINEARIZABLE])
            end_property(w, i);
    }
    for (uint32_t i = 0; until >= w->end && i < w->use_count && !w->failed; i++) {
        w->now = w->end;
        if (w->use[i].property->class == MUSTER_SAFETY)
            end_property(w, i);
    }
    return !w->failed;
}

bool world_check_history_so_far(struct muster_world *w, bool fails_run)
{
    const uint32_t judging = w->judging;
    bool is_violated = false;
    for (uint32_t i = 0; w->recorder && i < w->use_count && !w->failed && !is_violated; i++) {
        w->judging = i;
        is_violated = w->use[i].in_force && muster_history_check_so_far(w, fails_run);
    }
    w->judging = judging;
    return is_violated;
}

const char *muster_unexercised_reason(const struct muster_world *w, uint32_t property)
{
    const struct use *u = &w->use[property];
    if (u->property->traits & MUSTER_GIVES_EXCUSE)
        return u->self && *(const char *)u->self ? u->self : NULL;
    return u->property == &muster_workload_runs ? muster_workload_runs_unexercised(u->self)
                                                : recovery_wait_unexercised(w, u->property);
}

static void fail_unexercised(struct muster_world *w, const struct use *u)
{
    char text[sizeof w->verdict.text];
    const char *name = u->property->name;
    const char *reason = muster_unexercised_reason(w, (uint32_t)(u - w->use));
    const char *lack = u->in_force ? muster_history_unexercised(w, u->property) : "";
    const bool is_postponed = lack && lack[0] && world_is_disturbed(w);
    if (reason)
        (void)snprintf(text, sizeof text, "`%s` could not be checked: %s", name, reason);
    else
        (void)snprintf(text, sizeof text,
                       "%s is named by the scenario but was never exercised%s%s", name,
                       u->in_force ? lack : ": the scenario drops an assumption that it needs",
                       is_postponed ? "; final operations wait until every fault has ended" : "");
    world_fail(w, MUSTER_CAUSE_UNEXERCISED, name, text, (struct muster_mark){0});
}

const struct muster_evidence *world_failure_so_far(const struct muster_world *w)
{
    if (w->failed)
        return &w->verdict.evidence;
    return w->recovery && w->recovery->stage == RECOVERY_WAIT_CHECK_FAILED ? &w->recovery->evidence
                                                                           : NULL;
}

void world_blame(struct muster_world *w, enum muster_failure_cause cause, const char *property,
                 const char *problem, const struct muster_evidence *e)
{
    char text[4 * sizeof w->verdict.text]; /* world_fail_with marks the cut */
    const char *failed = w->verdict.property ? w->verdict.property : "the run";
    (void)snprintf(text, sizeof text, "%s. This may have caused the failure of %s: %s", problem,
                   w->failed ? failed : "a final check",
                   w->failed ? w->verdict.text : w->recovery->text);
    w->failed = false;
    world_fail_with(w, cause, property, e, text, (struct muster_mark){0});
}

static void judge_warnings(struct muster_world *w)
{
    const struct muster_mistakes *all = &w->verdict.mistakes;
    char text[sizeof w->verdict.text];
    for (uint32_t i = 0; w->scenario->strict && i < all->count; i++)
        if (muster_mistake_is_of_one_run(&all->at[i]))
            world_fail_with(w, MUSTER_CAUSE_UNMET, "strict",
                            EVIDENCE(WARNING, .quote = all->at[i].text),
                            muster_mistake_describe(&all->at[i], text, sizeof text),
                            (struct muster_mark){0});
}

/* With what the wait for recovery has found out about it. */
static void end_property_alone(struct muster_world *w, uint32_t i)
{
    end_property(w, i);
    if (w->recovery && w->recovery->deferred.property == w->use[i].property)
        recovery_wait_finish(w);
}

static struct muster_hidden_failure hidden_of(const struct muster_world *w)
{
    const struct muster_doc *finding = muster_doc_get(w->scenario->root, "finding");
    const struct muster_doc *from = muster_doc_get(finding, "hidden");
    struct muster_hidden_failure x = {""};
    uint64_t number = 0;
    if (!from || !from->text ||
        muster_text_parse_u64(muster_text_bytes(from->text), &number) != 0)
        return x;
    (void)snprintf(x.property, sizeof x.property, "%s", muster_doc_get(finding, "property")->text);
    x.from = (uint32_t)number;
    return x;
}

/* `use_count` if there is no such property. */
static uint32_t index_of(const struct muster_world *w, const char *name)
{
    uint32_t i = 0;
    while (i < w->use_count && strcmp(w->use[i].property->name, name) != 0)
        i++;
    return i;
}

bool world_looks_past(const struct muster_world *w, const char *property, uint32_t index)
{
    const struct muster_hidden_failure x = hidden_of(w);
    return x.from > 0 && (strcmp(x.property, property) != 0 || index + 1 < x.from);
}

static void add_hidden(struct muster_hidden_failures *all, const char *property, uint32_t from)
{
    if (all->count == MUSTER_HIDDEN_FAILURES_MAX)
        return;
    struct muster_hidden_failure *x = &all->at[all->count++];
    (void)snprintf(x->property, sizeof x->property, "%s", property);
    x->from = from;
}

/* A failed final check ends the run, and a rejected `read` the judging of requests. */
static void add_unchecked(const struct muster_world *w, bool was_rejected,
                          struct muster_hidden_failures *all)
{
    const struct recovery_wait *x = w->recovery;
    const bool has_ended_early = x->stage == RECOVERY_WAIT_CHECK_FAILED;
    if (has_ended_early && x->check.index + 1 < w->scenario->final_count)
        add_hidden(all, muster_finally_property.name, x->check.index + 2);
    if ((has_ended_early || was_rejected) && w->scenario->workload &&
        recovery_wait_has_had_fault(w))
        add_hidden(all, muster_recovery_property.name, 1);
    if (x->request_wait.second_violation > 0)
        add_hidden(all, muster_recovery_property.name, x->request_wait.second_violation + 1);
}

struct muster_hidden_failures muster_world_hidden_failures(struct muster_world *w,
                                                           struct muster_verdict *v)
{
    struct muster_hidden_failures found = {0};
    assert(w->stopped && w->failed);
    if (w->now < w->end)
        return found;
    const uint32_t failed = index_of(w, v->property);
    w->sink = NULL; /* its listeners are gone */
    for (uint32_t i = v->cannot_start ? 0 : failed + 1; i < w->use_count; i++) {
        const struct muster_property *p = w->use[i].property;
        if (v->cannot_start && p == &muster_history_properties[MUSTER_RULE_NO_LOST])
            continue; /* that is why `read` was rejected */
        w->failed = false;
        end_property_alone(w, i);
        if (w->failed)
            add_hidden(&found, p->name, 1);
    }
    if (w->recovery)
        add_unchecked(w, v->cannot_start, &found);
    w->failed = true;
    muster_exercised_add(v->judged, w);
    w->verdict = *v;
    return found;
}

/* All final checks come first, so that neither an unexercised property nor one that has reached a
 * limit hides a violation. */
static void finish_properties(struct muster_world *w)
{
    const bool had_failed = w->failed;
    const struct muster_hidden_failure first = hidden_of(w);
    const uint32_t hidden = first.from > 0 ? index_of(w, first.property) : w->use_count;
    if (hidden < w->use_count && !had_failed)
        end_property_alone(w, hidden);
    struct muster_verdict undecided = {0};
    for (uint32_t i = 0; i < w->use_count && !w->failed; i++) {
        if (i != hidden)
            end_property(w, i);
        if (w->failed && w->verdict.cause == MUSTER_CAUSE_LIMIT) {
            undecided = undecided.property ? undecided : w->verdict;
            w->failed = false;
        }
    }
    recovery_wait_finish(w);
    if (!w->failed && undecided.property) {
        w->verdict = undecided;
        w->failed = true;
    }
    if (w->failed && !had_failed)
        recovery_wait_add_caveat(w);
    for (uint32_t i = 0; i < w->use_count && !w->failed; i++) {
        const struct use *u = &w->use[i];
        const bool must_fail =
            u->property == w->scenario->expect_failure && !w->scenario->fails_sometimes;
        if ((u->named || must_fail) && u->judged == 0 && !w->scenario->lenient)
            fail_unexercised(w, u);
    }
}

/* With expect_failure the run passes only if the named property is violated first. */
static void judge_expected_failure(struct muster_world *w)
{
    const struct muster_property *expected = w->scenario->expect_failure;
    struct muster_verdict *v = &w->verdict;
    if (!expected)
        return;
    if (!w->failed && !w->scenario->fails_sometimes) {
        char text[160];
        snprintf(text, sizeof text, "%s was expected to fail, but was not violated",
                 expected->name);
        world_fail(w, MUSTER_CAUSE_NO_FAILURE, "expect_failure", text, (struct muster_mark){0});
    } else if (w->failed && !v->never_judged && v->property &&
               strcmp(v->property, expected->name) == 0 &&
               (v->code == MUSTER_RUN_SAFETY) == (expected->class == MUSTER_SAFETY)) {
        v->expected_failure = true;
        v->code = MUSTER_RUN_PASSED;
        v->cause = MUSTER_CAUSE_NONE;
    }
}

struct muster_question *muster_world_next_question(struct muster_world *w)
{
    if (!w->outside || w->stopped)
        return NULL;
    if (!w->is_closed)
        w->host->close(w->outside);
    w->is_closed = true;
    return w->host->conclude ? w->host->conclude(w->outside) : NULL;
}

enum muster_failure_cause muster_world_answer(struct muster_world *w, struct muster_question *q)
{
    struct muster_verdict v;
    assert(w->question == q && q->answer == MUSTER_OPEN);
    if (w->outside && q->observe)
        q->observe(w, q->data);
    w->failed = true; /* nothing else about this run needs checking */
    muster_world_finish(w, &v);
    q->answer = v.code == MUSTER_RUN_PASSED ? MUSTER_ANSWERED : MUSTER_UNFINISHED;
    (void)snprintf(q->problem, sizeof q->problem, "%.*s", (int)sizeof q->problem - 1, v.text);
    return v.cause;
}

void muster_world_finish(struct muster_world *w, struct muster_verdict *verdict)
{
    if (!w->stopped) {
        for (struct muster_question *q; (q = muster_world_next_question(w));)
            q->answer = MUSTER_SKIPPED;
        w->stopped = true;
        expect_finish(w); /* each of these does nothing if the run has failed */
        finish_properties(w);
        timeline_finish(w);
        judge_warnings(w);
        world_judge_machine(w);
        judge_expected_failure(w);
        for (uint32_t i = 0; i < w->use_count; i++)
            w->verdict.not_judged += w->use[i].in_force ? 0 : 1;
        muster_exercised_add(w->verdict.judged, w);
        w->verdict.hash = w->hash;
        w->verdict.events = w->events;
        w->verdict.records = w->numbers;
        w->verdict.ended = w->now;
        numbers_finish(w, &w->verdict.numbers);
    }
    *verdict = w->verdict;
}
