/* SPDX-License-Identifier: Apache-2.0 */
/* The rules for an application with an embedded member: see rows.h. */
#include "sim/judge/allowed.h"
#include "sim/judge/rows.h"

#include <inttypes.h>

/* Returns whether it fails the run. */
static bool judge_action(const struct judge_case *c, const char *node,
                         const struct abandoned_action *a)
{
    const struct muster_scenario *s = c->facts->scenario;
    const struct muster_evidence *e =
        EVIDENCE(LATE_JOB, .node = node, .subject = a->name, .detail = "ignored_cancel");
    if (allow_covers(s, e))
        return false;
    judge_fail(c, MUSTER_CAUSE_VIOLATION, "service_runs", e,
               JUDGE_TEXT(c, "%s went on with the action '%s' at %" PRIu64 " s, 1 s after its "
                             "cancellation; finish a task once muster_task_is_cancelled says so%s",
                          node, a->name, a->at / MUSTER_SECOND, allow_advice(s, e).text));
    return true;
}

/* No run can be sure to see the harm, which needs another leader to repeat the action meanwhile. */
void rule_ignored_cancel(const struct judge_case *c)
{
    const struct program_facts *all = c->facts->programs;
    for (uint32_t p = 0; p < c->facts->scenario->members && !c->facts->is_stopped; p++)
        for (const struct abandoned_action *a = all->symptoms[p].abandoned; a; a = a->next)
            if (judge_action(c, all->nodes[p].name, a))
                return;
}

void rule_blocked_member(const struct judge_case *c)
{
    const struct muster_scenario *s = c->facts->scenario;
    const struct program_facts *all = c->facts->programs;
    for (uint32_t p = 0; p < s->members && !c->facts->is_stopped; p++) {
        const struct blocked_member *b = all->symptoms[p].blocked;
        if (!b)
            continue;
        const char *node = all->nodes[p].name;
        const struct muster_evidence *e =
            EVIDENCE(BLOCKED_MEMBER, .node = node, .subject = b->action);
        if (allow_covers(s, e))
            continue;
        judge_fail(c, MUSTER_CAUSE_VIOLATION, "service_runs", e,
                   JUDGE_TEXT(c, "%s blocked its member for %" PRIu64 " ms from %" PRIu64 " s on"
                                 "%s%s%s, which can cost a leader its lease; do slow work outside "
                                 "of the member's callbacks and event loop%s",
                              node, b->length / MUSTER_MILLISECOND, b->from / MUSTER_SECOND,
                              b->action[0] ? ", during the action '" : "", b->action,
                              b->action[0] ? "'" : "", allow_advice(s, e).text));
        return;
    }
}
