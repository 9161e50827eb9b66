/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action that answers an anomaly gets the metadata of its report. */
#include "core/lease/voter_state.h"
#include "sim/musterd/check/orders.h"

struct report {
    uint64_t type, metadata; /* hashes of the texts */
};

struct process {
    RING(struct report, 16) reports;
};

static uint64_t hash_of(struct muster_bytes text)
{
    return muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, text.at, text.size);
}

HANDLER(on_command, struct process, p)
{
    if (r->in_command.verb != MUSTER_VERB_ANOMALY)
        return;
    const struct muster_check_report report = muster_check_read_report(r->data);
    *RING_ADD(&p->reports) = (struct report){hash_of(report.type), hash_of(report.metadata)};
}

HANDLER(on_handed_out, const struct process, p)
{
    enum { ARRAY, ACTION, SUBJECT, REASON, PARAMETERS, METADATA, VALUES };
    struct muster_flat_value v[VALUES];
    if (!muster_check_is_action(r))
        return;
    muster_check_values(r->data, v, VALUES);
    for (uint32_t i = 0; i < muster_world_members(w); i++) /* it may have been forwarded */
        if (i != muster_world_place(w, r->process)->index &&
            muster_text_equal(v[SUBJECT].bytes, muster_world_name(w, i)))
            p = muster_state_of(w, i);
    struct muster_bytes reason = v[REASON].bytes, metadata = v[METADATA].bytes;
    uint64_t type = hash_of(muster_text_token(&reason)); /* the first word */
    bool known = false;
    for (uint64_t i = 0; i < RING_KEPT(&p->reports); i++) {
        const struct report *report = &p->reports.at[i];
        known |= report->type == type;
        if (report->type == type && report->metadata == hash_of(metadata)) {
            muster_judged(w);
            return;
        }
    }
    if (!known || RING_FORGETS(&p->reports))
        return; /* it answers no report, or one that is forgotten here */
    muster_judged(w);
    VIOLATED(w, r,
             "handed intent " U64 " out with metadata '%.*s', which no report of its anomaly had",
             r->tag, (int)metadata.size, metadata.size > 0 ? (const char *)metadata.at : "");
}

/* The leader may still answer a report that it has from the previous incarnation. */
HANDLER(on_restart, void, own)
{
    if (!config_of(w, r)->enhanced->forward_anomalies)
        muster_forget(own, w, r);
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {EFFECT(ACTION), on_handed_out},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_metadata_passed_on = {
    .name = "metadata_passed_on",
    .rule = "an action that answers an anomaly gets the metadata of a report of it",
    .explain =
        "The repair command needs the detector's details, such as which bus or sensor failed "
        "(`metadata`). Checked at every attempt against the reports that the process received. A "
        "violation means that metadata was lost or passed to another anomaly's action.",
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
