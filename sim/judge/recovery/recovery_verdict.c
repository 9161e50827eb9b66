/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the end of the wait into a verdict, and defines `recovery`: see recovery_wait.h. */
#include "sim/judge/recovery/recovery_wait.h"

#include "sim/world/observe/goals.h"
#include "sim/world/observe/mistakes.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

static void violate(struct muster_world *w, const struct muster_property *p,
                    const struct muster_evidence *e, const char *text)
{
    world_fail_with(w, p->class == MUSTER_SAFETY ? MUSTER_CAUSE_VIOLATION : MUSTER_CAUSE_UNMET,
                    p->name, e, text, (struct muster_mark){0});
}

void recovery_wait_defer(struct muster_world *w, const struct muster_property *p,
                         const struct muster_evidence *e, const char *text)
{
    struct recovery_wait *x = w->recovery;
    if (x->deferred.property)
        return;
    x->deferred.property = p;
    x->deferred.evidence = *e;
    (void)snprintf(x->deferred.text, sizeof x->deferred.text, "%s", text);
}

void recovery_wait_finish(struct muster_world *w)
{
    const struct recovery_wait *x = w->recovery;
    if (!x)
        return;
    /* The expected bug may well be the cause of this, too. */
    const struct muster_property *expected = w->scenario->expect_failure;
    if (x->stage == RECOVERY_WAIT_CHECK_FAILED && expected && expected != &muster_finally_property)
        muster_remark(w, false, "final check %u failed, which `expect_failure` does not name",
                      x->check.index + 1);
    if (x->stage == RECOVERY_WAIT_NOT_RECOVERED)
        violate(w, &muster_recovery_property, &x->evidence, x->text);
    if (x->deferred.property)
        violate(w, x->deferred.property, &x->deferred.evidence, x->deferred.text);
    /* The author may have meant `duration` as a deadline. */
    if (!w->failed && !x->is_demanded && !w->scenario->lenient && x->was_late)
        (void)mistake_add(w, MUSTER_MISTAKE_UNSUPPORTED,
                          "a liveness property held only after `duration`; `recovery: true` "
                          "allows that, and `false` forbids it", 0);
}

void recovery_wait_add_caveat(struct muster_world *w)
{
    char text[RECOVERY_TEXT_SIZE];
    assert(w->failed);
    if (!w->recovery || !w->recovery->caveat[0])
        return;
    (void)snprintf(text, sizeof text, "%s; %s", w->verdict.text, w->recovery->caveat);
    w->failed = false;
    world_fail_with(w, w->verdict.cause, w->verdict.property, &w->verdict.evidence, text,
                    w->verdict.mark);
}

const char *recovery_wait_unexercised(const struct muster_world *w, const struct muster_property *p)
{
    const bool is_ours = p == &muster_recovery_property || p == &muster_finally_property;
    return is_ours && w->recovery ? w->recovery->text : NULL;
}

static void judge_recovery(void *self, struct muster_world *w)
{
    (void)self;
    struct recovery_wait *x = w->recovery;
    if (!x)
        return;
    if (x->is_demanded && x->is_deserted && x->stage == RECOVERY_WAIT_PASSED) {
        (void)snprintf(x->text, sizeof x->text, "the timeline leaves no node up that must recover");
    } else if (x->is_demanded && x->stage >= RECOVERY_WAIT_NOT_RECOVERED) {
        muster_judged(w);
        x->waivers |= x->lacks_node ? WAIVER_NODE_DOWN : 0;
    }
    if (x->stage == RECOVERY_WAIT_NOT_RECOVERED)
        muster_violated_with(w, &x->evidence, "%s", x->text);
}

const struct muster_property muster_recovery_property = {
    .name = "recovery",
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN,
    .rule = "after the faults, nodes are ready, none is in a crash loop, and requests succeed "
            "as they do without faults",
    .explain = "Checked by searches, and by scenarios with `recovery: true` or `finally`; any "
               "other run checks only nodes that end it unready, in a crash loop or in a tight "
               "loop. Before it fails, the run continues for four times its `duration`, and at "
               "least two minutes. Requests to programs that idle cheaply get nine minutes more. "
               "If your system needs longer, raise `duration`. A fault that never ends, or that "
               "destroys synced data, excuses the system. `recovery: false` turns the check off.",
    .class = MUSTER_LIVENESS,
    .kinds = (const uint16_t[]){0},
    .end = judge_recovery,
};
