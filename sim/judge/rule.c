/* SPDX-License-Identifier: Apache-2.0 */
/* What rules build their results with: see rule.h. */
#include "sim/judge/rule.h"

#include <assert.h>

const struct muster_question *judge_ask(const struct judge_case *c, const struct muster_question *q)
{
    if (c->answers[q->topic]) {
        assert(c->answers[q->topic]->answer != MUSTER_OPEN);
        return c->answers[q->topic];
    }
    struct muster_question *open = muster_memory_take(c->memory, sizeof *open);
    *open = *q;
    open->data = muster_memory_take(c->memory, q->size);
    if (q->data)
        memcpy(open->data, q->data, q->size);
    c->result->decision = JUDGE_ASK;
    c->result->question = open;
    return nullptr;
}

bool judge_fail(const struct judge_case *c, enum muster_failure_cause cause, const char *property,
                const struct muster_evidence *e, const char *text)
{
    struct judge_result *r = c->result;
    if (r->decision != JUDGE_PASS)
        return false;
    r->decision = muster_cause_is_failed_check(cause) ? JUDGE_FAIL : JUDGE_NOT_JUDGED;
    r->cause = cause;
    r->property = property;
    r->evidence = *e;
    r->text = text;
    return true;
}

void judge_fail_node(const struct judge_case *c, const struct node_facts *n,
                     const struct muster_evidence *e, const char *text)
{
    if (judge_fail(c, MUSTER_CAUSE_VIOLATION, "service_runs", e, text))
        c->result->node = n;
}

void judge_reject(const struct judge_case *c, const char *property, const struct muster_evidence *e,
                  const char *text, struct muster_mark mark)
{
    if (!judge_fail(c, MUSTER_CAUSE_UNMET, property, e, text))
        return;
    c->result->mark = mark;
    c->result->cannot_start = true;
}

const char *judge_blame(const struct judge_case *c, const char *problem, const char *failed,
                        const char *text)
{
    return JUDGE_TEXT(c, "%s. This may have caused the failure of %s: %s", problem, failed, text);
}

static void add_note(const struct judge_case *c, struct judge_note note)
{
    struct judge_note **end = &c->result->notes;
    while (*end)
        end = &(*end)->next;
    *end = muster_memory_take(c->memory, sizeof note);
    **end = note;
}

void judge_note(const struct judge_case *c, enum muster_goal_kind kind, bool is_reached,
                const char *text)
{
    add_note(c, (struct judge_note){.kind = kind, .is_reached = is_reached, .text = text});
}

void judge_warn(const struct judge_case *c, const char *text)
{
    add_note(c, (struct judge_note){.is_warning = true, .text = text});
}

void judge_abstain(const struct judge_case *c, const char *text)
{
    c->result->abstention = text;
}
