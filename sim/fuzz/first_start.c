/* SPDX-License-Identifier: Apache-2.0 */
/* See first_start.h. */
#include "sim/fuzz/first_start.h"

#include "sim/coverage/operation_kinds.h"
#include "sim/document/document_parts.h"
#include "sim/history/workload.h"
#include "sim/world/observe/requests.h"

/* Other seeds may take longer, so faults leave the preparation a quarter more time. */
#define MARGIN_DIVISOR 4
#define ROUNDING       (100 * MUSTER_MILLISECOND)
#define FAULT_TIME_MIN MUSTER_SECOND

#define READ "\"f\":\"read\""

const uint16_t muster_start_kinds[MUSTER_START_KINDS] = {
    MUSTER_EVENT_FILE_SYNCED,  MUSTER_EVENT_FILE_CREATED,
    MUSTER_EVENT_FILE_WRITTEN, MUSTER_EVENT_FILE_TRUNCATED,
    MUSTER_EVENT_FILE_RENAMED, MUSTER_EVENT_FILE_REMOVED,
    MUSTER_EVENT_NET_OPENED,   MUSTER_EVENT_PRINTED};

static void count(struct muster_first_start *x, const struct muster_record *r)
{
    for (uint32_t i = 0; i < MUSTER_START_KINDS; i++)
        if (r->kind == muster_start_kinds[i] && x->count[r->process][i] < UINT16_MAX)
            x->count[r->process][i]++;
}

/* The source of a request that has just ended, as a set; 0 for any other record. A read may succeed
 * in a system that is not set up. */
static uint64_t source_of(const struct muster_scenario *s, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_WORKLOAD_SUCCEEDED || r->kind == MUSTER_EVENT_WORKLOAD_FAILED)
        return r->workload_failed.command < s->workload->command_count
                   ? REQUESTS_OF(r->workload_failed.command)
                   : 0;
    const bool is_result = r->kind > MUSTER_EVENT_OP_INVOKE && r->kind <= MUSTER_EVENT_OP_INFO;
    return is_result && !memmem(r->data.at, r->data.size, READ, strlen(READ))
               ? REQUESTS_OF(REQUEST_COMMANDS)
               : 0;
}

/* Whether this is the first success of a kind of request that has had to wait for a command. */
static bool shows_set_up(struct muster_first_start *x, const struct muster_scenario *s,
                         const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_EXEC_SUCCEEDED)
        x->has_command |= !s->timeline[r->exec_succeeded.entry].exec.may_fail;
    const uint64_t source = source_of(s, r) & ~x->succeeded;
    if (r->kind != MUSTER_EVENT_WORKLOAD_SUCCEEDED && r->kind != MUSTER_EVENT_OP_OK) {
        x->failed |= source;
        return false;
    }
    x->succeeded |= source;
    return source && x->has_command && ((x->failed & source) || s->workload->from >= x->commanded);
}

bool muster_first_start_record(struct muster_first_start *x, const struct muster_scenario *s,
                               muster_time until, const struct muster_record *r)
{
    if (x->commanded == 0 && x->works == 0 && r->process < s->members)
        count(x, r);
    if (x->commanded == 0 &&
        (r->kind == MUSTER_EVENT_STEP_STARTED || r->kind == MUSTER_EVENT_EXEC_STARTED))
        x->commanded = muster_time_max(r->time, MUSTER_MICROSECOND);
    if (r->kind == MUSTER_EVENT_PREPARE_WORKS)
        x->works = r->time;
    const bool is_done = r->kind == MUSTER_EVENT_PREPARE_DONE;
    if (!is_done && (s->steps || !s->workload || !shows_set_up(x, s, r)))
        return false;
    const muster_dur margin = is_done ? (r->time - x->began) / MARGIN_DIVISOR : 0;
    const muster_time from = ((r->time + margin) / ROUNDING + 1) * ROUNDING;
    const bool leaves_time = from + FAULT_TIME_MIN <= until;
    if (!is_done && (!leaves_time || muster_doc_get(s->root, "prepare")))
        return false; /* such a command is what the scenario tests, or it says `prepare: false` */
    x->settling = is_done ? r->prepare_done.settled - x->works : 0;
    x->ended = r->time;
    x->faults_from = leaves_time ? from : 0;
    return leaves_time;
}
