/* SPDX-License-Identifier: Apache-2.0 */
/* Defines the property `recovery`, and keeps failures for the end of a run: see recovery_wait.h. */
#include "sim/judge/recovery/recovery_wait.h"

#include "sim/world/world_inside.h"

#include <stdio.h>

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

static void append(char *text, size_t size, const char *more)
{
    const size_t length = strlen(text);
    (void)snprintf(text + length, size - length, "%s%s", length > 0 ? "; " : "", more);
}

void recovery_wait_explain(struct muster_world *w, const char *clause, const char *quote)
{
    append(w->recovery->text, sizeof w->recovery->text, clause);
    append(w->recovery->evidence.quote, sizeof w->recovery->evidence.quote, quote);
}

const char *recovery_wait_unexercised(const struct muster_world *w, const struct muster_property *p)
{
    const bool is_ours = p == &muster_recovery_property || p == &muster_finally_property;
    return is_ours && w->recovery ? w->recovery->text : NULL;
}

static void judge_recovery(void *, struct muster_world *w)
{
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
    .explain = "Checked in every run of programs in virtual time, and of a workload with clients. "
               "Once the faults and `duration` are over, the system has ten minutes, or the time "
               "that the key `recovery` states. A fault that never ends, or that destroys synced "
               "data, excuses the system. `recovery: false` turns the check off.",
    .class = MUSTER_LIVENESS,
    .kinds = (const uint16_t[]){0},
    .end = judge_recovery,
};
