/* SPDX-License-Identifier: Apache-2.0 */
/* See setup_progress.h. */
#include "sim/coverage/setup_progress.h"

#include "sim/run/shared_start.h"
#include "sim/scenario/group_changes.h"

static bool has_setup(const struct muster_scenario *s, uint32_t node)
{
    const struct muster_doc *setup =
        muster_doc_get(muster_group_keys(s, muster_group_of(s, node)), "setup");
    return setup && setup->first;
}

uint32_t muster_setup_count(const struct muster_scenario *s)
{
    uint32_t count = 0;
    for (uint32_t node = 0; node < s->members; node++)
        count += has_setup(s, node);
    return count;
}

/* The second program that a node starts follows its setup. */
void muster_setup_record(struct muster_setup_progress *p, const struct muster_scenario *s,
                         const struct muster_record *r)
{
    if (p->done > 0 || r->kind != MUSTER_EVENT_PROCESS_STARTED || r->process_started.parent != 0 ||
        r->process >= s->members || !has_setup(s, r->process))
        return;
    if (muster_member_set_has(p->has_begun, r->process))
        muster_member_set_add(&p->has_ended, r->process);
    muster_member_set_add(&p->has_begun, r->process);
    if (muster_member_set_count(p->has_ended) == muster_setup_count(s))
        p->done = (r->time / MUSTER_MILLISECOND + 1) * MUSTER_MILLISECOND + MUSTER_SHARED_MARGIN;
}
