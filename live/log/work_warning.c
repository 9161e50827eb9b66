/* SPDX-License-Identifier: Apache-2.0 */
/* The restrictions that a work item bypasses: see work_warning.h. */
#include "live/log/work_warning.h"

#include "core/work/work_claim.h"

const char *muster_work_warning(const struct muster_config *config,
                                const struct muster_node_report *r, struct muster_bytes action)
{
    bool is_disabled = false, is_forbidden = false;
    if (muster_text_equal(action, MUSTER_WORK_CLAIM))
        return NULL; /* it runs no action */
    for (uint32_t i = 0; i < r->recovery.action_count; i++) {
        if (!muster_text_equal(action, r->recovery.actions[i].name))
            continue;
        is_disabled = !config->recovery.enabled || !config->recovery.action[i].enabled;
        is_forbidden =
            r->recovery.actions[i].why_not.result == MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION;
    }
    if (is_disabled)
        return "work items run despite 'enabled: false'";
    if (r->standing.paused)
        return "work items run despite the pause";
    return is_forbidden ? "work items run despite the phase's restrictions" : NULL;
}
