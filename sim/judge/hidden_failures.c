/* SPDX-License-Identifier: Apache-2.0 */
/* See hidden_failures.h. */
#include "sim/judge/hidden_failures.h"

#include "sim/history/history_properties.h"
#include "sim/judge/all_runs/exercised.h"
#include "sim/judge/end_of_properties.h"
#include "sim/judge/judgment.h"

#include <stdio.h>

struct muster_hidden_failure judge_sought_failure(const struct muster_scenario *s)
{
    const struct muster_doc *finding = muster_doc_get(s->root, "finding");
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

bool judge_looks_past(const struct muster_scenario *s, const char *property, uint32_t index)
{
    const struct muster_hidden_failure x = judge_sought_failure(s);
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
    if (w->judgment->state.second_violation > 0)
        add_hidden(all, muster_recovery_property.name, w->judgment->state.second_violation + 1);
}

struct muster_hidden_failures muster_world_hidden_failures(struct muster_world *w,
                                                           struct muster_verdict *v)
{
    struct muster_hidden_failures found = {};
    struct world_failure failure;
    assert(w->stopped && w->failed);
    if (w->now < w->end)
        return found;
    w->sink = nullptr; /* its listeners are gone */
    for (uint32_t i = v->cannot_start ? 0 : property_index(w, v->property) + 1; i < w->use_count;
         i++) {
        const struct muster_property *p = w->use[i].property;
        if (v->cannot_start && p == &muster_history_properties[MUSTER_RULE_NO_LOST])
            continue; /* that is why `read` was rejected */
        if (property_fails_at_end(w, i, &failure))
            add_hidden(&found, p->name, 1);
    }
    if (w->recovery)
        add_unchecked(w, v->cannot_start, &found);
    muster_exercised_add(v->judged, w);
    return found;
}
