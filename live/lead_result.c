/* SPDX-License-Identifier: Apache-2.0 */
/* The exit code of muster-lead: see lead_result.h. */
#include "live/lead_result.h"

#include "live/os/guard_protocol.h"

void muster_lead_result_see(struct muster_lead_result *result, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_DRAINING) {
        result->draining = true;
    } else if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_PROGRAM_STOPPING) {
        result->shutdown_stops = r->program_stopping.reason == MUSTER_STOP_SHUTDOWN;
    } else if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_PROGRAM_ENDED) {
        const bool is_lost = r->program_ended.how != MUSTER_END_EXITED && !result->shutdown_stops;
        result->has_code = r->program_ended.how != MUSTER_END_SKIPPED;
        result->code = is_lost ? MUSTER_LEAD_LEASE_LOST : (int)r->program_ended.code;
    } else if (r->kind < MUSTER_EVENT_EFFECT && !result->draining) {
        result->has_code = false; /* a further input: the member has gone on after that run */
    }
}

int muster_lead_result_code(const struct muster_lead_result *result, int signal)
{
    return result->has_code ? result->code : MUSTER_CODE_SIGNAL + signal;
}
