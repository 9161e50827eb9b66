/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for a program that spins or loops after a fault, and does not without faults. */
#include "sim/control.h"
#include "sim/judge/rows.h"
#include "sim/judge/thresholds.h"

#include <inttypes.h>

static bool may_blame_faults(const struct judge_facts *f)
{
    return f->programs->saw_fault && muster_has_faults(f->scenario);
}

/* Null while the question is open. */
static const struct control_loops *ask_control(const struct judge_case *c, muster_time until)
{
    struct muster_question ask = {MUSTER_ASK_LOOPS,
                                  muster_without_faults(c->facts->scenario, c->memory),
                                  .size = sizeof(struct control_loops)};
    ask.scenario.duration = muster_time_max(ask.scenario.duration, until);
    const struct muster_question *q = judge_ask(c, &ask);
    return q ? q->data : nullptr;
}

/* A spin ends the run as a failure of the supervisor. With any other, the machine may be at fault.
 */
void rule_spin(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    const struct muster_scenario *s = f->scenario;
    for (uint32_t p = 0; p < s->members && may_blame_faults(f); p++) {
        const char *place = f->programs->symptoms[p].spin;
        const struct control_loops *control = place ? ask_control(c, f->now) : nullptr;
        if (!control || control->has_spun || !f->failure ||
            f->failure->cause != MUSTER_CAUSE_SUPERVISOR)
            continue;
        const char *group = s->groups[muster_group_of(s, p)].name;
        c->result->identity = JUDGE_TEXT(c, "%s spins", group ? group : "a node");
        judge_fail(c, MUSTER_CAUSE_UNMET, muster_recovery_property.name,
                   EVIDENCE(BUSY_LOOP, .detail = "spin"),
                   JUDGE_TEXT(c, "after a fault, a thread of %s spins without a system call, %s",
                              f->programs->nodes[p].name, place));
    }
}

void rule_endless_loop(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    for (uint32_t p = 0; p < f->scenario->members && !f->is_stopped && may_blame_faults(f); p++) {
        const char *name = f->programs->nodes[p].name;
        const char *loop = f->programs->symptoms[p].endless_loop;
        if (!loop)
            continue;
        const struct control_loops *control = ask_control(c, f->wait->loops_since + LOOP_ONSET);
        if (!control)
            return;
        if (!muster_member_set_has(control->loops, p))
            judge_fail(c, MUSTER_CAUSE_UNMET, muster_recovery_property.name,
                       EVIDENCE(BUSY_LOOP, .node = name),
                       JUDGE_TEXT(c, "waited %" PRIu64 " s after the last fault, and %s still %s",
                                  (f->now - f->faults.ended) / MUSTER_SECOND, name, loop));
    }
}
