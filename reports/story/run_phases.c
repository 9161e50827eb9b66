/* SPDX-License-Identifier: Apache-2.0 */
/* Divides a run into start-up, faults, recovery and final checks. They follow from the records, so
 * the traces of every release have them. */
#include "reports/story/teller.h"

#include <string.h>

#define FINAL_FLAG "\"final\":true"

const char *const muster_run_phase_names[MUSTER_RUN_PHASES] = {"start-up", "faults", "recovery",
                                                               "final checks"};

bool is_final_operation(const struct muster_record *r)
{
    return r->data.size > 0 && memmem(r->data.at, r->data.size, FINAL_FLAG, strlen(FINAL_FLAG));
}

/* Final reads are retried during recovery, so only one that succeeds shows that it is over. */
static muster_time find_final_checks(const struct teller *t, muster_time from)
{
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_FINAL_STARTED);
    muster_kinds_add(&kinds, MUSTER_EVENT_OP_OK);
    for (size_t i = 0; (i = muster_trace_find(t->trace, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        if (r->time >= from && (r->kind == MUSTER_EVENT_FINAL_STARTED || is_final_operation(r)))
            return r->time;
    }
    return MUSTER_NEVER;
}

void find_phases(struct teller *t)
{
    muster_time *begins = t->story->phase_begins, first = MUSTER_NEVER, last = 0;
    for (size_t i = 0; i < t->fault_count; i++) {
        const struct fault *f = &t->fault[i];
        if (strcmp(f->verb, "name") == 0 || strcmp(f->verb, "work") == 0 ||
            strcmp(f->verb, "exec") == 0)
            continue;
        first = muster_time_min(first, f->from);
        last = muster_time_max(last, f->is_active ? MUSTER_NEVER : f->to);
    }
    begins[MUSTER_RUN_START_UP] = t->story->began;
    begins[MUSTER_RUN_FAULTS] = first;
    begins[MUSTER_RUN_RECOVERY] = first <= last && last < t->story->ended ? last : MUSTER_NEVER;
    begins[MUSTER_RUN_FINAL_CHECKS] = find_final_checks(t, last);
}

muster_time muster_story_phase_end(const struct muster_story *s, enum muster_run_phase phase)
{
    muster_time end = s->ended;
    while (++phase < MUSTER_RUN_PHASES)
        end = muster_time_min(end, s->phase_begins[phase]);
    return end;
}

bool muster_story_has_phases(const struct muster_story *s)
{
    return s->phase_begins[MUSTER_RUN_FAULTS] != MUSTER_NEVER ||
           s->phase_begins[MUSTER_RUN_FINAL_CHECKS] != MUSTER_NEVER;
}
