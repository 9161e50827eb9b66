/* SPDX-License-Identifier: Apache-2.0 */
/* Evaluates the rows of a run, and makes its verdict: see verdict.h. */
#include "sim/judge/all_runs/exercised.h"
#include "sim/judge/end_of_properties.h"
#include "sim/judge/expect/expectations.h"
#include "sim/judge/judgment.h"
#include "sim/world/observe/mistakes.h"

#include <stdio.h>

bool judge_create(struct muster_world *w)
{
    w->judgment = muster_arena_reserve(w->arena, sizeof *w->judgment);
    return w->judgment;
}

struct judgment *judgment_of(struct muster_world *w)
{
    assert(w->judgment);
    if (!w->is_judging)
        w->judgment->state = (struct judgment_state){};
    w->is_judging = true;
    return w->judgment;
}

/* ---- outcomes ---- */

static uint32_t failed_rows(const struct muster_world *w)
{
    const bool has_report = w->failure.cause != MUSTER_CAUSE_NONE;
    return (w->is_judging ? w->judgment->state.failed : 0) | (uint32_t)has_report << ROW_RUN;
}

bool judge_has_found(const struct muster_world *w, enum judge_row row)
{
    return failed_rows(w) >> row & 1;
}

const struct world_failure *judge_failure(const struct muster_world *w)
{
    const enum judge_row row = judge_rank(failed_rows(w));
    return row == JUDGE_ROWS ? nullptr : row == ROW_RUN ? &w->failure : &w->judgment->outcome[row];
}

void judgment_keep(struct muster_world *w, enum judge_row row, const struct world_failure *f)
{
    struct judgment *j = judgment_of(w);
    if (judge_has_found(w, row))
        return;
    j->state.failed |= UINT32_C(1) << row;
    j->outcome[row] = *f;
    w->failed |= row <= LAST_ROW_THAT_STOPS;
}

void judge_report_trouble(struct muster_world *w, enum muster_failure_cause cause, const char *text)
{
    const bool is_of_machine = cause == MUSTER_CAUSE_MACHINE;
    struct world_failure f;
    assert(is_of_machine || cause == MUSTER_CAUSE_SUPERVISOR);
    world_describe_failure(w, cause, is_of_machine ? "machine" : "supervisor", EVIDENCE(NONE), text,
                           (struct muster_mark){}, &f);
    judgment_keep(w, is_of_machine ? ROW_HOST_TROUBLE : ROW_SUPERVISOR, &f);
}

void judge_explain(struct muster_world *w, const char *text, const char *quote)
{
    const enum judge_row row = judge_rank(failed_rows(w));
    assert(row < JUDGE_ROWS);
    struct world_failure *f = row == ROW_RUN ? &w->failure : &w->judgment->outcome[row], better;
    struct muster_evidence e = f->evidence;
    const size_t length = strlen(e.quote);
    if (quote)
        (void)snprintf(e.quote + length, sizeof e.quote - length, "%s%s", length ? "; " : "",
                       quote);
    world_describe_failure(w, f->cause, f->property, &e, text, f->mark, &better);
    f->evidence = better.evidence;
    memcpy(f->text, better.text, sizeof f->text);
}

/* ---- rows ---- */

static void take_notes(struct muster_world *w, const struct judge_note *note)
{
    for (; note; note = note->next)
        if (note->is_warning)
            (void)mistake_add(w, MUSTER_MISTAKE_UNSUPPORTED, note->text, 0);
        else if (note->kind == MUSTER_GOAL_CONDITION)
            muster_goal(w, note->text, note->is_reached);
        else if (note->kind == MUSTER_GOAL_FAILURE)
            muster_fail_unless(w, note->is_reached, "%s", note->text);
        else
            muster_remark(w, note->is_reached, "%s", note->text);
}

static void take_lessons(struct muster_world *w, const struct judge_result *r)
{
    struct judgment_state *x = &judgment_of(w)->state;
    x->is_expected |= r->is_expected;
    x->second_violation = r->second_violation ? r->second_violation : x->second_violation;
    if (r->caveat)
        (void)snprintf(x->caveat, sizeof x->caveat, "%s", r->caveat);
    if (r->identity)
        (void)snprintf(x->identity, sizeof x->identity, "%s", r->identity);
    w->shortcuts_taken |= r->shortcuts;
    if (!w->recovery)
        return;
    w->recovery->waivers |= r->waivers;
    for (uint32_t i = 0; r->spent_commands && i < MUSTER_WORKLOAD_COMMANDS_MAX; i++)
        w->recovery->majority.command[i].fails_without_faults |= r->spent_commands >> i & 1;
    struct census *usual = w->recovery->usual;
    if (r->usual && usual && usual->now == 0 && w->first_seed == w->scenario->seed_first)
        *usual = *r->usual;
    if (r->abstention && r->decision == JUDGE_PASS) {
        muster_warn_unless(w, false, "%s", r->abstention);
        (void)snprintf(w->recovery->abstention, sizeof w->recovery->abstention, "%s",
                       r->abstention);
    }
}

static void take_failure(struct muster_world *w, enum judge_row row, const struct judge_result *r)
{
    struct world_failure f;
    if (r->node) {
        w->host->fail_node(w->outside, r->node->index, &r->evidence, r->text);
        return;
    }
    if (r->cannot_start)
        world_cannot_start(w);
    world_describe_failure(w, r->cause, r->property, &r->evidence, r->text, r->mark, &f);
    judgment_keep(w, row, &f);
}

/* Returns the question that the row's rule asks, in *m; null if it has decided. */
static const struct muster_question *evaluate(struct muster_world *w, enum judge_row row,
                                              struct judge_facts *f, struct muster_memory *m)
{
    struct judge_result r = {};
    f->is_stopped = w->failed;
    f->failure = judge_failure(w);
    f->shortcuts_taken = w->shortcuts_taken;
    f->has_open_failure = (f->failure && judge_rank(failed_rows(w)) != ROW_PROPERTY_LIMIT) ||
                          (f->wait && (f->wait->deferred.property ||
                                       (f->wait->majority.failure[0] &&
                                        !f->wait->majority.lacks_only_commands)));
    judge_rows[row].rule(&(struct judge_case){f, judgment_of(w)->state.answers, m, &r});
    if (r.decision == JUDGE_ASK)
        return r.question;
    take_notes(w, r.notes);
    take_lessons(w, &r);
    if (r.decision != JUDGE_PASS)
        take_failure(w, row, &r);
    return nullptr;
}

static void evaluate_stage(struct muster_world *w, enum judge_stage stage, struct judge_facts *f)
{
    struct muster_memory m = {};
    for (enum judge_row row = 0; row < JUDGE_ROWS; row++)
        if (judge_rows[row].stage == stage && evaluate(w, row, f, &m))
            assert(!"only the rows of STAGE_QUESTIONS may ask");
    muster_memory_free(&m);
}

void judge_programs(struct muster_world *w, enum judge_stage stage,
                    const struct program_facts *programs, const struct node_facts *node)
{
    struct judge_facts f = judge_facts_of(w);
    assert(stage >= STAGE_NODE_STOPS && stage <= STAGE_CLOSED);
    f.node = node;
    if (programs)
        judge_facts_add_programs(&f, w, programs);
    evaluate_stage(w, stage, &f);
}

static void end_checks(struct muster_world *w)
{
    struct judgment_state *x = &judgment_of(w)->state;
    if (x->has_ended_checks)
        return;
    x->has_ended_checks = true;
    expect_finish(w);
    properties_end(w);
}

/* ---- questions ---- */

struct muster_question *muster_world_next_question(struct muster_world *w)
{
    if (!w->outside || w->stopped)
        return nullptr;
    if (!w->is_closed)
        w->host->close(w->outside);
    w->is_closed = true;
    if (!w->host->facts)
        return nullptr;
    struct judgment_state *x = &judgment_of(w)->state;
    struct judge_facts f = judge_facts_of(w);
    judge_facts_add_programs(&f, w, w->host->facts(w->outside));
    for (; x->next_question < JUDGE_ROWS; x->next_question++) {
        if (x->next_question == ROW_LASTING_DAMAGE) /* a violation spares its other runs */
            end_checks(w);
        const struct muster_question *q = judge_rows[x->next_question].stage == STAGE_QUESTIONS
                                              ? evaluate(w, x->next_question, &f, &x->memory)
                                              : nullptr;
        if (q)
            return (struct muster_question *)(uintptr_t)(x->answers[q->topic] = q);
    }
    memset(x->answers, 0, sizeof x->answers);
    muster_memory_free(&x->memory);
    w->host->release(w->outside);
    w->outside = nullptr;
    return nullptr;
}

static void observe(const struct muster_world *w, struct muster_question *q)
{
    const struct request_survey *survey = w->recovery ? w->recovery->request_wait.survey : nullptr;
    if (q->topic == MUSTER_ASK_PREPARATION)
        *(bool *)q->data = w->failed && strcmp(judge_failure(w)->property, MUSTER_UNPREPARED) == 0;
    else if (muster_topics[q->topic].repeats_survey && survey)
        memcpy(q->data, survey, sizeof *survey);
    else
        w->host->observe(w->outside, q);
}

enum muster_failure_cause muster_world_answer(struct muster_world *w, struct muster_question *q)
{
    struct muster_verdict v;
    assert(w->question == q && q->answer == MUSTER_OPEN);
    if (w->outside)
        observe(w, q);
    w->failed = true; /* nothing else about this run needs checking */
    muster_world_finish(w, &v);
    q->answer = v.code == MUSTER_RUN_PASSED ? MUSTER_ANSWERED : MUSTER_UNFINISHED;
    (void)snprintf(q->problem, sizeof q->problem, "%.*s", (int)sizeof q->problem - 1, v.text);
    return v.cause;
}

/* ---- the verdict ---- */

static void describe_failure(struct muster_world *w, struct muster_verdict *v)
{
    const struct judgment_state *x = &w->judgment->state;
    const enum judge_row row = judge_rank(failed_rows(w));
    const struct world_failure *f = judge_failure(w);
    const struct muster_cause_traits traits = muster_cause_traits(f->cause);
    if (x->caveat[0] && row >= ROW_PROPERTY && row <= ROW_PROPERTY_LIMIT) {
        char text[FAILURE_TEXT_SIZE + sizeof x->caveat + 2];
        (void)snprintf(text, sizeof text, "%s; %s", f->text, x->caveat);
        judge_explain(w, text, nullptr);
    }
    v->expected_failure = x->is_expected;
    v->code = x->is_expected ? MUSTER_RUN_PASSED : (enum muster_outcome_code)traits.code;
    v->cause = x->is_expected ? MUSTER_CAUSE_NONE : f->cause;
    v->never_judged = f->cause == MUSTER_CAUSE_UNEXERCISED;
    v->property = f->property;
    v->mark = f->mark;
    v->evidence = f->evidence;
    v->failed_at = f->at;
    v->failed_record = f->record;
    memcpy(v->text, f->text, sizeof v->text);
    if (row == ROW_SPIN)
        memcpy(v->identity, x->identity, sizeof x->identity);
    else if (traits.is_bug && (!w->identified || w->identified->name == f->property))
        memcpy(v->identity, w->identity, sizeof v->identity);
}

static void decide(struct muster_world *w)
{
    struct property_facts properties[MUSTER_JUDGED_MAX];
    for (struct muster_question *q; (q = muster_world_next_question(w));)
        q->answer = MUSTER_SKIPPED;
    w->stopped = true;
    end_checks(w);
    struct judge_facts f = judge_facts_of(w);
    judge_facts_add_end(&f, w, properties);
    evaluate_stage(w, STAGE_END, &f);
    evaluate_stage(w, STAGE_LAST, &f);

    struct muster_verdict *v = &w->judgment->verdict;
    *v = (struct muster_verdict){.hash = w->hash,
                                 .events = w->events,
                                 .records = w->numbers,
                                 .ended = w->now,
                                 .mistakes = w->mistakes,
                                 .cannot_start = w->cannot_start};
    if (judge_failure(w)) {
        w->failed = true;
        describe_failure(w, v);
    }
    for (uint32_t i = 0; i < w->use_count; i++)
        v->not_judged += !w->use[i].in_force;
    muster_exercised_add(v->judged, w);
    numbers_finish(w, &v->numbers);
}

void judge_adopt(struct muster_world *w, const struct muster_verdict *v)
{
    judgment_of(w)->verdict = *v;
    w->judgment->verdict.mistakes = w->mistakes;
    w->hash = v->hash;
    w->now = v->ended;
    w->failed |= v->property != nullptr;
    w->stopped = true;
}

const struct muster_verdict *judge_verdict(const struct muster_world *w)
{
    assert(w->stopped);
    return &w->judgment->verdict;
}

void muster_world_finish(struct muster_world *w, struct muster_verdict *verdict)
{
    if (!w->stopped)
        decide(w);
    *verdict = *judge_verdict(w);
}

const char *judge_abstention(const struct muster_world *w)
{
    return w->recovery ? w->recovery->abstention : "";
}
