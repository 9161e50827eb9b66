/* SPDX-License-Identifier: Apache-2.0 */
/* See leader_tracker.h. */
#include "sim/hosts/command/leader_tracker.h"

#include "sim/hosts/command/output/command_output.h"
#include "sim/supervisor/http_status.h"
#include "sim/world/outside.h"
#include "sim/world/world_inside.h"

#include <stdlib.h>

static void record(struct leader_tracker *t, uint32_t node, struct muster_record r)
{
    r.process = (uint16_t)node;
    service_matches_see(&t->matches, t->world, node, r.kind);
    muster_outside_advance(t->world, t->now(t->cookie));
    (void)muster_outside_record(t->world, &r);
}

static bool is_polled(const struct leader_tracker *t, uint32_t node)
{
    return muster_service_config_of(t->world, node)->leads.url != NULL;
}

void leader_set(struct leader_tracker *t, uint32_t node, bool leads, uint64_t term)
{
    struct leader_belief *b = &t->node[node];
    if (leads == b->leads && (!leads || term == b->term))
        return;
    b->leads = leads;
    b->term = leads ? term : b->term;
    record(t, node, service_leader_record(leads, b->term));
}

/* `one_leader` allows one step after a pause. A step lasts from one input to the next. */
void leader_set_awake(struct leader_tracker *t, uint32_t node)
{
    if (!t->node[node].is_waking || t->world->process[node].paused)
        return;
    t->node[node].is_waking = false;
    for (int i = 0; i < 2; i++)
        record(t, node, (struct muster_record){.kind = MUSTER_IN_TIMER});
}

void leader_forget(struct leader_tracker *t, uint32_t node)
{
    t->node[node] = (struct leader_belief){0};
}

void leader_take_match(struct leader_tracker *t, uint32_t node, const struct muster_record *r)
{
    const int note = r->kind - MUSTER_EVENT_NOTE;
    assert(note >= 0 && note < MUSTER_NOTE_CUSTOM + MUSTER_SERVICE_NOTES_MAX);
    t->has_matched.leads |= note == MUSTER_NOTE_LEADER_ELECTED;
    t->has_matched.until |= note == MUSTER_NOTE_LEADER_LOST;
    t->has_matched.acts |= note == MUSTER_SERVICE_JOB_DONE;
    if (note == MUSTER_NOTE_LEADER_ELECTED || note == MUSTER_NOTE_LEADER_LOST)
        leader_set(t, node, note == MUSTER_NOTE_LEADER_ELECTED, r->leader_elected.epoch);
    else
        record(t, node, *r);
    if (note == MUSTER_SERVICE_JOB_DONE && !is_polled(t, node))
        leader_set_awake(t, node);
}

/* A handover between two polls must not look like two leaders. So a new leader counts only once
 * every other has said no, or has said yes again after the new one's first yes. */
static bool is_confirmed(const struct leader_tracker *t, uint32_t node)
{
    for (uint32_t p = 0; p < t->world->scenario->members; p++) {
        const struct leader_belief *other = &t->node[p];
        if (p != node && other->leads && is_polled(t, p) && !other->is_waking &&
            other->yes_asked < t->node[node].first_yes && service_are_rivals(t->world, p, node))
            return false;
    }
    return true;
}

void leader_take_answer(struct leader_tracker *t, uint32_t node, const char *response,
                        muster_time asked)
{
    struct leader_belief *b = &t->node[node];
    const uint32_t status = muster_service_config_of(t->world, node)->leads.status;
    const bool yes = http_status_of(response, strlen(response)) == status;
    if (!yes || b->first_yes == 0)
        b->first_yes = yes ? t->now(t->cookie) : 0;
    if (yes)
        b->yes_asked = asked;
    if (!yes || is_confirmed(t, node))
        leader_set(t, node, yes, 0);
    leader_set_awake(t, node);
}
