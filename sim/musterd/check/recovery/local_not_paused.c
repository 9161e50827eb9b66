/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member that takes part does not refuse its own actions as if it was paused. */
#include "core/lease/voter_state.h"
#include "core/orders/orders_file.h"
#include "sim/musterd/check/orders.h"

/* Of its present life. */
struct process {
    bool orders_read; /* its disk has told what operators told it before, … */
    muster_time read_at; /* … at this true time */
    bool written;     /* a voter's state is in its file, and durable with the next sync: … */
    bool stated;      /* … as it is now */
};

HANDLER(on_disk, struct process, p)
{
    struct muster_durable_view view;
    uint64_t operation = r->in_disk.operation;
    if (r->status != MUSTER_STATUS_OK) {
        p->written &= r->in_disk.file != MUSTER_VOTER_STATE_FILE; /* it has to be written again */
        return;
    }
    if (!p->orders_read && operation == MUSTER_DISK_READ && r->in_disk.file == MUSTER_ORDERS_FILE) {
        p->orders_read = true;
        p->read_at = r->time;
    }
    if (r->in_disk.file != MUSTER_VOTER_STATE_FILE)
        return;
    if (operation == MUSTER_DISK_READ) {
        muster_durable_parse(&view, r->data, MUSTER_VOTER_STATE_PLACE);
        p->written = view.sequence[0] != 0;
    }
    p->written |= operation == MUSTER_DISK_WRITE;
    p->stated |= operation == MUSTER_DISK_SYNC && p->written;
}

HANDLER(on_skipped, const struct process, p)
{
    const struct muster_observed *o = muster_world_observed(w, r->process);
    const struct muster_recovery_config *c = &config_of(w, r)->recovery;
    const struct muster_place *place = muster_world_place(w, r->process);
    uint64_t action = r->action_skipped.action;
    if (action >= c->action_count || c->action[action].scope != MUSTER_SCOPE_LOCAL || !o->joined ||
        o->drains || o->refuses || !p->orders_read || (place->index < place->voters && !p->stated))
        return;
    if (r->time - p->read_at <=
        muster_check_with_drift(config_of(w, r), config_of(w, r)->heartbeat_every))
        return; /* it may be waiting for the cluster's phase */
    JUDGE(w, r, r->action_skipped.result != MUSTER_RESULT_SKIPPED_PAUSED,
          "refuses %s, which concerns itself alone, as paused: nothing pauses it",
          c->action[action].name);
}

static const struct muster_on on[] = {
    {INPUT(DISK), on_disk},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {INPUT(START), muster_forget},
    {0},
};

const struct muster_property muster_check_local_not_paused = {
    .name = "local_not_paused",
    .rule = "a member that has joined and has read its disk refuses none of its own local actions "
            "as paused, until it shuts down",
    .explain =
        "A pause applies to cluster actions; local actions continue with or without a leader. "
        "They wait only for phase and dry run to load from disk, at most one heartbeat_every for "
        "the cluster's phase, and for a new voter's initial "
        "state. Checked against refusals, disk replies and whether the member is a voter. A "
        "violation means that a member keeps waiting for something that will never arrive.",
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
