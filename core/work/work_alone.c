/* SPDX-License-Identifier: Apache-2.0 */
/* Work without a store: see work_alone.h. */
#include "core/work/work_alone.h"

#include "core/work/work_assignment.h"
#include "core/work/work_submitter.h"

void work_step_alone(struct muster_work *w, struct muster_work_turn *t)
{
    struct work_starts starts;
    starts.count = 0;
    for (uint32_t i = 0; i < w->cfg->work_items; i++) {
        struct muster_work_entry *e = &w->entry[i];
        if (e->state == MUSTER_WORK_ENTRY_ENDED)
            work_compare(w, t, e, NULL);
        if (e->state != MUSTER_WORK_ENTRY_OPEN || e->dirty || t->now < e->offer_from)
            continue;
        struct muster_work_record next;
        if (work_run(w, t, &e->record, &starts, &next) ||
            (t->leads && !t->dry_run && work_assign(w, t, &e->record, &next)))
            work_compare(w, t, e, &next);
    }
    work_begin_runs(w, t, &starts);
}
