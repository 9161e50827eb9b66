/* SPDX-License-Identifier: Apache-2.0 */
/* See event_names.h. */
#include "sim/match/event_names.h"

#include "sim/hosts.h"
#include "sim/system.h"

#include <string.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

uint16_t scenario_event_kind(const struct muster_scenario *s, const char *name)
{
    uint16_t kind = muster_event_by_name(name);
    const char *const *own = s->process ? s->process->note_names : NULL;
    for (uint16_t i = 0; own && own[i]; i++)
        if (strcmp(own[i], name) == 0)
            kind = (uint16_t)(NOTE(CUSTOM) + i);
    return kind;
}

const char *scenario_event_name(const struct muster_scenario *s, uint16_t kind)
{
    const char *const *own = s->process->note_names;
    for (uint16_t i = 0; own && own[i]; i++)
        if (kind == NOTE(CUSTOM) + i)
            return own[i];
    const struct muster_event_type *type = muster_event_type(kind);
    return type ? type->name : NULL;
}

bool scenario_event_can_occur(const struct muster_scenario *s, uint16_t kind)
{
    const struct muster_host *host = muster_host_of(s);
    switch (kind) {
    case MUSTER_EVENT_CUT: /* only in files */
    case MUSTER_EVENT_STATE:
    case MUSTER_EVENT_PROPERTY_PRINT:
    case MUSTER_EVENT_DISK_DONE:
    case MUSTER_EVENT_FINAL_STARTED: /* after every expectation has ended */
    case MUSTER_EVENT_FINAL_SUCCEEDED:
    case MUSTER_EVENT_FINAL_FAILED:
        return false;
    case MUSTER_EVENT_EXEC_STARTED:
    case MUSTER_EVENT_EXEC_SUCCEEDED:
    case MUSTER_EVENT_EXEC_FAILED:
    case MUSTER_EVENT_WORKLOAD_STARTED:
    case MUSTER_EVENT_WORKLOAD_SUCCEEDED:
    case MUSTER_EVENT_WORKLOAD_FAILED:
    case MUSTER_EVENT_FAULTS_PAUSED:
    case MUSTER_EVENT_OBSTACLE:
        return host->exec != NULL;
    case MUSTER_EVENT_STEP_STARTED:
    case MUSTER_EVENT_STEP_SUCCEEDED:
    case MUSTER_EVENT_STEP_FAILED:
    case MUSTER_EVENT_PREPARE_WORKS:
    case MUSTER_EVENT_PREPARE_DONE:
        return s->steps != NULL;
    case MUSTER_EVENT_THREAD_STALLED:
    case MUSTER_EVENT_THREAD_RESUMED:
        return host->stall != NULL;
    case MUSTER_EVENT_DISK_REFUSED:
    case MUSTER_EVENT_DISK_DAMAGED:
        return s->disk_model != MUSTER_MODEL_DURABLE;
    case MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND:
    case MUSTER_EVENT_INPUT + MUSTER_IN_MESSAGE:
    case MUSTER_EVENT_LOST:
        return muster_system_of(s) != muster_default_system &&
               (!host->emits || host->emits(s, MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND));
    case MUSTER_EVENT_INPUT + MUSTER_IN_DISK:
    case MUSTER_EVENT_DURABLE:
        return scenario_event_can_occur(s, MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK);
    case MUSTER_EVENT_INPUT + MUSTER_IN_ACTION:
        return scenario_event_can_occur(s, MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION);
    case MUSTER_EVENT_KEY_EXPIRED:
        return host->records_expiry;
    case MUSTER_EVENT_TARGET_SEALED:
        return !host->emits || host->emits(s, NOTE(ACTION_STARTED));
    case MUSTER_EVENT_INPUT + MUSTER_IN_PROGRAM:
    case MUSTER_EVENT_PROGRAM_UP:
    case MUSTER_EVENT_PROGRAM_TERM:
    case MUSTER_EVENT_PROGRAM_DOWN:
        return !host->emits || host->emits(s, MUSTER_EVENT_EFFECT + MUSTER_OUT_PROGRAM);
    default:
        break;
    }
    const bool is_effect = kind >= MUSTER_EVENT_EFFECT && kind < MUSTER_EVENT_WORLD;
    const bool is_note = kind >= MUSTER_EVENT_NOTE && kind < NOTE(CUSTOM);
    return !host->emits || !(is_effect || is_note) || host->emits(s, kind);
}

bool scenario_event_reaches_properties(const struct muster_scenario *s, uint16_t kind)
{
    return (kind >= MUSTER_EVENT_FINAL_STARTED && kind <= MUSTER_EVENT_FINAL_FAILED) ||
           scenario_event_can_occur(s, kind);
}
