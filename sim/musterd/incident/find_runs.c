/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the runs of actions and the accepted commands, and ties a crash to the run that it has
 * interrupted. The simulator starts that run at another time, so a fixed time could miss it. */
#include "sim/musterd/incident/findings.h"

#include "core/recovery/action_names.h"

#define RETRY_WAIT_MAX (3600 * MUSTER_SECOND)

/* The newest run so far of this action for this subject; null: there is none. */
static const struct recorded_run *last_like(const struct findings *f, const struct sighting *s)
{
    for (size_t i = f->runs.count; i-- > 0;)
        if (f->runs.at[i].subject == s->run.subject &&
            strcmp(f->runs.at[i].action, s->run.action) == 0)
            return &f->runs.at[i];
    return NULL;
}

/* The crash that came while a run was open; null: none did. */
static struct finding *crash_during(struct findings *f, const struct sighting *start)
{
    const struct evidence *e = f->e;
    const struct life *life = &e->lives.at[start->life];
    const struct sighting *end = e->seen.at + e->seen.count;
    for (const struct sighting *s = start; s < end && s->at <= life->end; s++)
        if (s->kind == SEEN_RUN_END && s->run.intent == start->run.intent)
            return NULL;
    for (size_t i = 0; i < f->timeline.count; i++) {
        struct finding *one = &f->timeline.at[i];
        if (one->is_crash && one->member == start->member && one->at >= life->end &&
            one->at <= life->end + findings_silence_limit(f) && one->at < f->end)
            return one;
    }
    return NULL;
}

/* before: the start of the previous run of this action for this subject; 0: there is none. */
static void interrupt(struct findings *f, struct recorded_run *run, struct finding *crash,
                      muster_time before)
{
    struct evidence *e = f->e;
    const struct muster_recovery_config *c = &findings_config(f)->recovery;
    const uint32_t action = muster_action_find(c, muster_text_bytes(run->action));
    if (action >= c->action_count)
        return;
    /* Both lengths stay below the timeout, which would end the simulated run first. */
    const muster_dur timeout = c->action[action].timeout;
    run->killed_after =
        muster_time_max(muster_time_min(crash->at - run->at, timeout / 4 * 3), MUSTER_MILLISECOND);
    run->takes = muster_time_min(2 * run->killed_after + MUSTER_SECOND, timeout / 8 * 7);
    f->time_to_retry += muster_time_min(c->action[action].cooldown, RETRY_WAIT_MAX) + run->takes +
                        2 * c->poll_interval;
    evidence_remark(e, evidence_text(e,
                                     "%s crashes while it runs %s for %s. The scenario assumes "
                                     "that the action dies too (`on_crash`), and lasts long "
                                     "enough for a retry.",
                                     e->names[run->member], run->action, e->names[run->subject]));
    if (crash->trigger)
        return;
    crash->trigger =
        evidence_text(e, "when: target_started, action: %s, subject: %s, then: %s", run->action,
                      e->names[run->subject], evidence_duration(e, run->killed_after));
    crash->not_before = before > 0 ? time_between(before, run->at) : 0;
}

void find_runs(struct findings *f)
{
    const struct evidence *e = f->e;
    for (size_t i = evidence_find(e, f->begin); i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->at >= f->end)
            return;
        f->accepted += s->kind == SEEN_ACCEPTED;
        if (s->kind != SEEN_RUN)
            continue;
        const struct recorded_run *last = last_like(f, s);
        const muster_time before = last ? last->at : 0;
        struct recorded_run *run = LIST_ADD(&f->runs);
        *run = (struct recorded_run){s->at, s->run.action, s->member, s->run.subject, before == 0};
        struct finding *crash = crash_during(f, s);
        if (crash && crash->kind == FOUND_LASTING)
            interrupt(f, run, crash, before);
    }
}
