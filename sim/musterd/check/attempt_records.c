/* SPDX-License-Identifier: Apache-2.0 */
/* Translates the records of delegated attempts: see attempt_records.h. */
#include "sim/musterd/check/attempt_records.h"

bool muster_to_delegating(const struct muster_world *w, uint32_t process)
{
    const struct muster_config *c = muster_check_config_of(w, process);
    return c && muster_config_delegates(c);
}

bool muster_check_is_granted(const struct muster_world *w, const struct muster_record *r)
{
    if (r->tag >= MUSTER_SEAL_TAG || !muster_to_delegating(w, r->process))
        return false;
    const struct muster_open_action *open = muster_world_observed(w, r->process)->open;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (open[i].intent == r->tag)
            return false;
    return true;
}

static void as_effect(const struct muster_record *r, struct muster_attempt_room *room)
{
    struct muster_bytes names = r->data;
    struct muster_flat_writer f = muster_flat_writer_in(room->data, sizeof room->data);
    muster_flat_array(&f, 2);
    for (uint32_t i = 0; i < 2; i++) {
        const struct muster_bytes name = muster_text_token(&names);
        muster_flat_bytes(&f, MUSTER_FLAT_BULK, name.at, name.size);
    }
    room->record.kind = EFFECT(ACTION);
    room->record.data = muster_flat_written(&f);
    room->record.out_action.epoch = r->action_delegated.epoch;
    room->record.out_action.attempt = r->action_delegated.attempt;
    room->record.out_action.not_after = r->action_delegated.not_after;
}

static void as_input(const struct muster_record *r, struct muster_record *in)
{
    in->kind = INPUT(ACTION);
    in->in_action.result = r->delegation_ended.result;
    in->in_action.attempt = r->delegation_ended.attempt;
    in->in_action.epoch = r->delegation_ended.epoch;
}

const struct muster_record *muster_check_attempt(const struct muster_world *w,
                                                 const struct muster_record *r,
                                                 struct muster_attempt_room *room)
{
    if (r->kind < MUSTER_EVENT_NOTE)
        return muster_check_is_granted(w, r) ? NULL : r;
    room->record = (struct muster_record){.number = r->number,
                                          .time = r->time,
                                          .process = r->process,
                                          .tag = r->action_delegated.intent};
    if (r->kind == NOTE(ACTION_DELEGATED))
        as_effect(r, room);
    else
        as_input(r, &room->record);
    return &room->record;
}
