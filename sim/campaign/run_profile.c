/* SPDX-License-Identifier: Apache-2.0 */
/* See run_profile.h. */
#include "sim/campaign/run_profile.h"

#include "sim/judge/recovery/recovery_wait.h"
#include "sim/runner/run_scenario.h"
#include "sim/scenario/group_changes.h"
#include "sim/world/world_inside.h"

static muster_time time_of(uint32_t step)
{
    return MUSTER_MILLISECOND << step;
}

static void note_start(struct muster_run_profile *p, const struct muster_scenario *s,
                       const struct muster_record *r)
{
    const struct muster_doc *setup =
        muster_doc_get(muster_group_keys(s, muster_group_of(s, r->process)), "setup");
    p->is_set_up = !setup || !setup->first || muster_member_set_has(p->has_started, r->process);
    p->setup_end = p->is_set_up && muster_member_set_count(p->has_started) > 0 ? r->time : 0;
    muster_member_set_add(&p->has_started, r->process);
}

void muster_run_profile_record(struct muster_run_profile *p, const struct muster_world *w,
                               const struct muster_record *r)
{
    const muster_time now = muster_runner_now();
    p->began = p->began > 0 ? p->began : now;
    for (uint32_t i = 0; i < MUSTER_PROFILE_STEPS; i++)
        if (r->time < time_of(i))
            p->spent[i] = now - p->began;
    if (!p->is_set_up && r->kind == MUSTER_EVENT_PROCESS_STARTED && r->process_started.parent == 0)
        note_start(p, w->scenario, r);
    muster_setup_record(&p->setups, w->scenario, r);
    p->has_host_checks |= w->recovery && w->recovery->awaits_host;
    const bool has_words = r->kind >= MUSTER_EVENT_NOTE || muster_event_is_file(r->kind);
    const uint32_t feature = r->kind + (has_words ? muster_wording_of(r->data) : 0);
    if (r->time < w->scenario->duration && !muster_features_has(&p->seen, feature))
        p->last_novelty = r->time;
    muster_features_add(&p->seen, feature);
}

muster_time muster_run_profile_best_snapshot(const struct muster_run_profile *p, muster_time from,
                                             muster_time to)
{
    muster_time best = from;
    uint64_t most = 0;
    for (uint32_t i = 0; i < MUSTER_PROFILE_STEPS && time_of(i) < to; i++) {
        const muster_time at = muster_time_max(time_of(i), from);
        const uint64_t saved =
            p->spent[i] / MUSTER_MICROSECOND * (muster_time_since(to, at) / MUSTER_MILLISECOND);
        if (saved > most) {
            most = saved;
            best = at;
        }
    }
    return best;
}
