/* SPDX-License-Identifier: Apache-2.0 */
/* The rules that apply to any run, once its properties have ended: see rows.h. */
#include "sim/judge/all_runs/merge_mistakes.h"
#include "sim/judge/rows.h"

void rule_not_recovered(const struct judge_case *c)
{
    const struct recovery_wait *x = c->facts->wait;
    const struct muster_property *expected = c->facts->scenario->expect_failure;
    /* The expected bug may well be the cause of this, too. */
    if (x && x->stage == RECOVERY_WAIT_CHECK_FAILED && expected &&
        expected != &muster_finally_property)
        judge_note(c, MUSTER_GOAL_NOTE, false,
                   JUDGE_TEXT(c, "final check %u failed, which `expect_failure` does not name",
                              x->check.index + 1));
    if (x && x->stage == RECOVERY_WAIT_NOT_RECOVERED && !c->facts->is_stopped)
        judge_fail(c, MUSTER_CAUSE_UNMET, muster_recovery_property.name, &x->evidence, x->text);
}

void rule_deferred(const struct judge_case *c)
{
    const struct recovery_wait *x = c->facts->wait;
    const struct muster_property *p = x ? x->deferred.property : nullptr;
    if (p && !c->facts->is_stopped)
        judge_fail(c, p->class == MUSTER_SAFETY ? MUSTER_CAUSE_VIOLATION : MUSTER_CAUSE_UNMET,
                   p->name, &x->deferred.evidence, x->deferred.text);
}

static bool has_passed_so_far(const struct judge_facts *f)
{
    return !f->is_stopped && !f->failure;
}

static const char *describe_unexercised(const struct judge_case *c, const struct property_facts *p)
{
    const char *name = p->property->name;
    if (p->reason)
        return JUDGE_TEXT(c, "`%s` could not be checked: %s", name, p->reason);
    const bool is_postponed = p->is_in_force && p->lack[0] && c->facts->is_disturbed;
    return JUDGE_TEXT(c, "%s is named by the scenario but was never exercised%s%s", name,
                      p->is_in_force ? p->lack : ": the scenario drops an assumption that it needs",
                      is_postponed ? "; final operations wait until every fault has ended" : "");
}

void rule_unexercised(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    const struct muster_scenario *s = f->scenario;
    for (uint32_t i = 0; i < f->property_count && has_passed_so_far(f) && !s->lenient; i++) {
        const struct property_facts *p = &f->properties[i];
        const bool must_fail = p->property == s->expect_failure && !s->fails_sometimes;
        if ((p->is_named || must_fail) && !p->was_judged)
            judge_fail(c, MUSTER_CAUSE_UNEXERCISED, p->property->name, EVIDENCE(NONE),
                       describe_unexercised(c, p));
    }
}

void rule_timeline(const struct judge_case *c)
{
    const struct muster_scenario *s = c->facts->scenario;
    for (uint32_t i = 0; i < s->entry_count && has_passed_so_far(c->facts); i++) {
        const struct muster_entry *e = &s->timeline[i];
        const struct entry_state *state = &c->facts->entries[i];
        if ((e->when == 0 && !state->postponed) || e->whenever || e->optional || state->fired)
            continue;
        const char *seen = state->postponed ? " (the test template held it back)"
                           : state->matches < e->nth
                               ? JUDGE_TEXT(c, " (matching events: %u)", state->matches)
                               : "";
        if (judge_fail(c, MUSTER_CAUSE_TIMELINE, "timeline", EVIDENCE(NONE),
                       JUDGE_TEXT(c, "this entry never fired%s; say `optional: true` if that may "
                                     "be: %s", seen, e->text)))
            c->result->mark = e->mark;
    }
}

void rule_strict(const struct judge_case *c)
{
    const struct muster_mistakes *all = c->facts->mistakes;
    if (!c->facts->scenario->strict || !has_passed_so_far(c->facts))
        return;
    for (const struct muster_mistake *m = all->at; m < all->at + all->count; m++) {
        char *text = muster_memory_take(c->memory, FAILURE_TEXT_SIZE);
        if (muster_mistake_is_of_one_run(m))
            judge_fail(c, MUSTER_CAUSE_UNMET, "strict", EVIDENCE(WARNING, .quote = m->text),
                       muster_mistake_describe(m, text, FAILURE_TEXT_SIZE));
    }
}

/* A run that has passed could do without what the machine lacks. */
void rule_machine_problem(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    if (f->machine_problem && !f->failure)
        judge_note(c, MUSTER_GOAL_NOTE, false, f->machine_problem);
    else if (f->machine_problem && f->failure->cause != MUSTER_CAUSE_MACHINE)
        judge_fail(c, MUSTER_CAUSE_MACHINE, "machine", EVIDENCE(NONE),
                   judge_blame(c, f->machine_problem, f->failure->property, f->failure->text));
}

/* With `expect_failure`, a run passes only if the named property is what it fails for. */
void rule_expected_failure(const struct judge_case *c)
{
    const struct muster_scenario *s = c->facts->scenario;
    const struct muster_property *expected = s->expect_failure;
    const struct world_failure *failure = c->facts->failure;
    if (expected && has_passed_so_far(c->facts) && !s->fails_sometimes)
        judge_fail(c, MUSTER_CAUSE_NO_FAILURE, "expect_failure", EVIDENCE(NONE),
                   JUDGE_TEXT(c, "%s was expected to fail, but was not violated", expected->name));
    if (!expected || !failure || failure->cause == MUSTER_CAUSE_UNEXERCISED)
        return;
    const bool is_of_safety = muster_cause_traits(failure->cause).code == MUSTER_RUN_SAFETY;
    c->result->is_expected = strcmp(failure->property, expected->name) == 0 &&
                             is_of_safety == (expected->class == MUSTER_SAFETY);
}
