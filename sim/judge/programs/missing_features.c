/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a feature that the simulation lacks from being blamed on a program. If a program exits soon
 * after it has met such a feature, and the run fails for that exit, the run is not judged. */
#include "sim/judge/rows.h"

static bool explains(const struct node_facts *n, const struct node_symptoms *x,
                     const struct muster_evidence *e)
{
    if (!x->missing_feature || (e->node[0] && strcmp(e->node, n->name) != 0))
        return false;
    if (e->reason == MUSTER_REASON_EXITED || e->reason == MUSTER_REASON_CRASH_LOOP ||
        e->reason == MUSTER_REASON_UNCAUGHT_ERROR)
        return x->has_ended_program;
    if (e->reason == MUSTER_REASON_NOT_READY)
        return !n->was_ready && !n->saw_fault;
    const bool is_of_command = e->reason == MUSTER_REASON_COMMAND_FAILED ||
                               e->reason == MUSTER_REASON_BROKEN_INVARIANT ||
                               e->reason == MUSTER_REASON_UNPREPARED;
    return is_of_command && x->has_ended_command;
}

void rule_missing_feature(const struct judge_case *c)
{
    const struct judge_facts *f = c->facts;
    const struct world_failure *failure = f->failure;
    if (!failure && (f->is_stopped || f->wait->stage != RECOVERY_WAIT_CHECK_FAILED))
        return;
    for (uint32_t p = 0; p < f->scenario->members; p++) {
        const struct node_facts *n = &f->programs->nodes[p];
        const char *feature = f->programs->symptoms[p].missing_feature;
        if (explains(n, &f->programs->symptoms[p],
                     failure ? &failure->evidence : &f->wait->evidence))
            judge_fail(c, MUSTER_CAUSE_SUPERVISOR, "supervisor",
                       EVIDENCE(UNSUPPORTED, .node = n->name, .subject = feature),
                       judge_blame(c, feature, failure ? failure->property : "a final check",
                                   failure ? failure->text : f->wait->text));
    }
}
