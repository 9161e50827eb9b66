/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the records that say what the orchestrator has decided. */
#include "core/base/crc32c.h"
#include "core/health/health.h"
#include "reports/story/teller.h"

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

void decisions_begin(struct decisions *d)
{
    static const uint16_t kinds[] = {
        NOTE(POLICY_STATE), NOTE(POLICY_REFUSED), NOTE(ANOMALY),          NOTE(ANOMALY_FORWARDED),
        NOTE(PHASE),        NOTE(PHASE_REFUSED),  NOTE(CONSENSUS_APPLIED)};
    *d = (struct decisions){
        .circuit = MUSTER_CIRCUIT_CLOSED, .mode = MUSTER_MODE_PRIMARY, .phase = UINT64_MAX};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        muster_kinds_add(&d->kinds, kinds[i]);
}

/* Each member repeats a decision of the cluster, and a standing anomaly is decided again. */
static bool is_news(struct decisions *d, const struct muster_record *r)
{
    const struct decisions before = *d;
    switch (r->kind) {
    case NOTE(CONSENSUS_APPLIED):
        d->circuit = r->consensus_applied.circuit;
        d->mode = r->consensus_applied.mode;
        return d->circuit != before.circuit || d->mode != before.mode;
    case NOTE(PHASE):
        d->phase = muster_crc32c(0, r->data.at, r->data.size); /* a daemon's log has no index */
        return d->phase != before.phase;
    case NOTE(PHASE_REFUSED):
        d->refused_at = r->time + 1;
        return d->refused_at != before.refused_at;
    default:
        return true;
    }
}

/* The action's own step names the anomaly. */
static bool leads_to_action(const struct teller *t, const struct muster_record *r)
{
    for (size_t i = 0; i < t->job_count; i++)
        if (t->job[i].process == r->process && t->job[i].from == r->time)
            return r->kind == NOTE(ANOMALY) || r->kind == NOTE(ANOMALY_FORWARDED);
    return false;
}

size_t decisions_next(struct decisions *d, const struct teller *t, size_t from)
{
    size_t i = from;
    for (; (i = muster_trace_find(t->trace, &d->kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        if (is_news(d, r) && !leads_to_action(t, r))
            break;
    }
    return i;
}
