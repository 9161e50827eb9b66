/* SPDX-License-Identifier: Apache-2.0 */
/* See end_of_properties.h. */
#include "sim/judge/end_of_properties.h"

#include "sim/history/history_properties.h"
#include "sim/judge/hidden_failures.h"
#include "sim/judge/judgment.h"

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

bool judge_history_so_far(struct muster_world *w, bool fails_run)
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

uint32_t property_index(const struct muster_world *w, const char *name)
{
    uint32_t i = 0;
    while (i < w->use_count && strcmp(w->use[i].property->name, name) != 0)
        i++;
    return i;
}

static bool end_aside(struct muster_world *w, uint32_t index, struct world_failure *ret)
{
    ret->cause = MUSTER_CAUSE_NONE;
    w->aside = ret;
    end_property(w, index);
    w->aside = nullptr;
    return ret->cause != MUSTER_CAUSE_NONE;
}

bool property_fails_at_end(struct muster_world *w, uint32_t index, struct world_failure *ret)
{
    const struct muster_property *p = w->use[index].property;
    const struct recovery_wait *x = w->recovery;
    if (end_aside(w, index, ret))
        return true;
    if (x && x->deferred.property == p) {
        world_describe_failure(
            w, p->class == MUSTER_SAFETY ? MUSTER_CAUSE_VIOLATION : MUSTER_CAUSE_UNMET, p->name,
            &x->deferred.evidence, x->deferred.text, (struct muster_mark){}, ret);
        return true;
    }
    for (enum judge_row row = ROW_REQUESTS; row <= ROW_LASTING_DAMAGE; row++)
        if (judge_has_found(w, row) && w->judgment->outcome[row].property == p->name) {
            *ret = w->judgment->outcome[row];
            return true;
        }
    return false;
}

static void keep(struct muster_world *w, const struct world_failure *f)
{
    judgment_keep(w, f->cause == MUSTER_CAUSE_LIMIT ? ROW_PROPERTY_LIMIT : ROW_PROPERTY, f);
}

void properties_end(struct muster_world *w)
{
    const struct muster_hidden_failure hidden = judge_sought_failure(w->scenario);
    const uint32_t first = hidden.from > 0 ? property_index(w, hidden.property) : w->use_count;
    struct world_failure f;
    if (first < w->use_count && !w->failed && property_fails_at_end(w, first, &f))
        keep(w, &f);
    for (uint32_t i = 0; i < w->use_count && !w->failed; i++)
        if (i != first && end_aside(w, i, &f))
            keep(w, &f);
}
