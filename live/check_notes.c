/* SPDX-License-Identifier: Apache-2.0 */
/* The notes of `musterd --check`: see check_notes.h. */
#include "live/check_notes.h"

#include "core/node/node.h"

/* Only the shipped orchestrators put the periods of cron jobs into the ledger. */
static bool keeps_periods(const struct muster_config *c)
{
    const struct muster_orchestrator_kind *own =
        c->policy && c->policy->parts ? c->policy->parts->orchestrator : NULL;
    return c->hold_history && (!own || own->init == muster_orchestrator_recovery.init ||
                               own->init == muster_orchestrator_enhanced.init);
}

void muster_check_notes_print(const struct muster_live_config *c, FILE *out)
{
    const bool is_sole_voter = !c->core.local && c->place.voters == 1 && c->place.index == 0;
    const struct {
        bool applies;
        const char *what, *text;
    } notes[] = {
        {c->core.recovery.action[MUSTER_ACTION_SAFE_MODE].runs_on == MUSTER_RUNS_ON_SELF, "action",
         "runs_on: safe_mode does not start for another member's failed components; to allow "
         "that, give it 'runs_on: subject' or 'runs_on: leader'"},
        {c->core.work_items > 0 && !c->core.local && !keeps_periods(&c->core), "cron",
         "hold_history: 'musterctl once' starts no job, and exits with 78; it needs "
         "'hold_history: true' on the voters, and no custom orchestrator"},
        {is_sole_voter && !muster_config_trusts_store(&c->core) &&
             c->core.bootstrap == MUSTER_BOOTSTRAP_DEFAULT,
         "lease",
         "bootstrap: if this sole voter loses its disk and Redis's data, it repeats epochs and "
         "cron jobs; with 'bootstrap: false' it waits for 'musterctl voter-init' instead"},
    };
    for (size_t i = 0; i < sizeof notes / sizeof *notes; i++)
        if (notes[i].applies)
            fprintf(out, "note   %-7s  %s\n", notes[i].what, notes[i].text);
}
