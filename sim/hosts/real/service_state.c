/* SPDX-License-Identifier: Apache-2.0 */
/* Tells the world what a program of the user's believes. */
#include "sim/hosts/real/service_state.h"

void service_note(struct service_member *m, uint16_t note, struct muster_bytes text)
{
    struct muster_record r = {.kind = (uint16_t)(MUSTER_EVENT_NOTE + note),
                              .process = (uint16_t)m->index,
                              .data = text};
    (void)run_record(m->service->run, &r);
}

void service_believes(struct service_member *m, bool leads)
{
    if (leads == m->life.leads)
        return;
    m->life.leads = leads;
    struct muster_record r = service_leader_record(leads, m->life.term);
    r.process = (uint16_t)m->index;
    (void)run_record(m->service->run, &r);
}

/* `one_leader` lets a member take one step after a pause. To the world a step begins with an input
 * and ends with the next, so there are two. */
void service_is_awake(struct service_member *m)
{
    if (!m->life.is_waking || m->service->run->member[m->index].paused)
        return;
    m->life.is_waking = false;
    for (int i = 0; i < 2; i++) {
        struct muster_record r = {.kind = MUSTER_IN_TIMER, .process = (uint16_t)m->index};
        (void)run_record(m->service->run, &r);
    }
}
