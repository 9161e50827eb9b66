/* SPDX-License-Identifier: Apache-2.0 */
/* See recent_activity.h. */
#include "sim/campaign/recent_activity.h"

#include "sim/match/event_names.h"

void muster_recent_activity_add(struct muster_recent_activity *x, const struct muster_record *r)
{
    if (r->process != MUSTER_NOBODY)
        x->at[x->count++ % MUSTER_RECENT_RECORDS] = (struct muster_activity){r->kind, r->process};
}

void muster_recent_activity_describe(const struct muster_recent_activity *x,
                                     const struct muster_scenario *s, struct muster_text *t)
{
    const uint64_t count = muster_time_min(x->count, MUSTER_RECENT_RECORDS);
    const struct muster_activity *commonest = NULL;
    uint64_t most = 0;
    for (const struct muster_activity *a = x->at; a < x->at + count; a++) {
        uint64_t same = 0;
        for (const struct muster_activity *b = x->at; b < x->at + count; b++)
            same += a->kind == b->kind && a->process == b->process;
        commonest = same > most ? a : commonest;
        most = muster_time_max(most, same);
    }
    if (!commonest)
        return;
    const char *name = scenario_event_name(s, commonest->kind);
    muster_text_add_number(t, "; ", most);
    muster_text_add_number(t, " of its last ", count);
    muster_text_add(t, " events are ");
    muster_text_add(t, name ? name : "unnamed");
    muster_text_add(t, " on ");
    muster_text_add(t, commonest->process < s->members ? s->names[commonest->process] : "a twin");
}
