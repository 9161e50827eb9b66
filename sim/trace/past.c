/* SPDX-License-Identifier: Apache-2.0 */
/* The past of a process in a trace: see past.h. */
#include "core/banned.h"

#include "sim/trace/past.h"

#include <assert.h>

bool muster_record_ends_process(const struct muster_record *r)
{
    return r->process != MUSTER_NOBODY &&
           (r->kind == MUSTER_EVENT_CRASH || r->kind == MUSTER_EVENT_CODE_CRASHED ||
            r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_STOPPED);
}

static void open_effect(struct muster_process_past *past, const struct muster_record *r,
                        uint16_t ended_by)
{
    if (past->open_count == MUSTER_PAST_OPEN_MAX)
        past->unlisted++;
    else
        past->open[past->open_count++] =
            (struct muster_open_effect){r->number, r->message, r->tag, ended_by};
}

/* In a recording of the daemon messages have no numbers, so tags are compared. */
static bool is_end_of(const struct muster_record *r, const struct muster_open_effect *effect)
{
    return r->kind == effect->ended_by &&
           (r->message != 0 ? r->message == effect->message : r->tag == effect->tag);
}

static void end_effects(struct muster_process_past *past, const struct muster_record *r)
{
    uint32_t left = 0;
    for (uint32_t i = 0; i < past->open_count; i++)
        if (!is_end_of(r, &past->open[i]))
            past->open[left++] = past->open[i];
    if (left == past->open_count && past->unlisted > 0)
        past->unlisted--;
    past->open_count = left;
}

void muster_process_past_add(struct muster_process_past *past, const struct muster_record *r)
{
    assert(r->process != MUSTER_NOBODY);
    if (r->kind == MUSTER_IN_START || r->kind == MUSTER_EVENT_STATE ||
        muster_record_ends_process(r)) {
        past->started_or_ended = r->number;
        past->open_count = 0;
        past->unlisted = 0;
    }
    switch (r->kind) {
    case MUSTER_IN_REPLY:
    case MUSTER_IN_DISK:
    case MUSTER_IN_ACTION:
        end_effects(past, r);
        break;
    case MUSTER_EVENT_EFFECT + MUSTER_OUT_REQUEST:
        if (r->out_request.timeout > 0) /* else it is a subscription, which stays open */
            open_effect(past, r, MUSTER_IN_REPLY);
        break;
    case MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK:
        open_effect(past, r, MUSTER_IN_DISK);
        break;
    case MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION:
        open_effect(past, r, MUSTER_IN_ACTION);
        break;
    case MUSTER_EVENT_PAUSE:
    case MUSTER_EVENT_RESUME:
    case MUSTER_EVENT_CRASH:
        past->paused = r->kind == MUSTER_EVENT_PAUSE;
        break;
    case MUSTER_EVENT_DURABLE:
        if (r->durable.file < MUSTER_DISK_FILES)
            past->durable[r->durable.file] = r->number;
        break;
    default:
        break;
    }
}
