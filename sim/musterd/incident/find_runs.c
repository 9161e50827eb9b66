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

/* The sighting of a run's end; null: its member's recording ends first. */
static const struct sighting *end_of_run(const struct evidence *e, const struct sighting *start)
{
    const struct sighting *end = e->seen.at + e->seen.count;
    for (const struct sighting *s = start; s < end && s->at <= e->lives.at[start->life].end; s++)
        if (s->kind == SEEN_RUN_END && s->run.intent == start->run.intent)
            return s;
    return NULL;
}

static struct finding *crash_within(struct findings *f, uint16_t member, struct span within)
{
    for (size_t i = 0; i < f->timeline.count; i++) {
        struct finding *one = &f->timeline.at[i];
        if (one->is_crash && one->kind == FOUND_LASTING && one->member == member &&
            one->at >= within.from && one->at <= within.to && one->at < f->end)
            return one;
    }
    return NULL;
}

/* The crash that has interrupted a run: of its leader, or of the subject that ran its command. */
static struct finding *crash_during(struct findings *f, const struct sighting *start,
                                    const struct muster_action_config *action)
{
    const struct sighting *end = end_of_run(f->e, start);
    const muster_time last = f->e->lives.at[start->life].end;
    if (!end)
        return crash_within(f, start->member,
                            (struct span){last, last + findings_silence_limit(f)});
    if (action->runs_on == MUSTER_RUNS_ON_SUBJECT && end->run.result == MUSTER_RESULT_UNKNOWN)
        return crash_within(f, start->run.subject, (struct span){start->at, end->at});
    return NULL;
}

/* before: the start of the previous run of this action for this subject; 0: there is none. */
static void interrupt(struct findings *f, struct recorded_run *run, struct finding *crash,
                      const struct muster_action_config *action, muster_time before)
{
    struct evidence *e = f->e;
    /* Both lengths stay below the timeout, which would end the simulated run first. */
    const muster_dur timeout = action->timeout;
    run->killed_after =
        muster_time_max(muster_time_min(crash->at - run->at, timeout / 4 * 3), MUSTER_MILLISECOND);
    run->takes = muster_time_min(2 * run->killed_after + MUSTER_SECOND, timeout / 8 * 7);
    f->time_to_retry += muster_time_min(action->cooldown, RETRY_WAIT_MAX) + run->takes +
                        2 * findings_config(f)->recovery.poll_interval;
    evidence_remark(e, evidence_text(e,
                                     "%s crashes while it runs %s for %s. The scenario assumes "
                                     "that the action dies too (`on_crash`), and lasts long "
                                     "enough for a retry.",
                                     e->names[crash->member], run->action, e->names[run->subject]));
    if (crash->trigger)
        return;
    crash->trigger =
        evidence_text(e, "when: target_started, action: %s, subject: %s, then: %s", run->action,
                      e->names[run->subject], evidence_duration(e, run->killed_after));
    crash->not_before = before > 0 ? time_between(before, run->at) : 0;
}

/* The health of a member without a recording is missing, so only its crash can cause an action. */
static bool has_known_cause(struct findings *f, const struct sighting *start)
{
    for (size_t i = 0; i < f->e->lives.count; i++)
        if (f->e->lives.at[i].member == start->run.subject)
            return true;
    return crash_within(f, start->run.subject, (struct span){f->begin, start->at});
}

void find_runs(struct findings *f)
{
    const struct evidence *e = f->e;
    const struct muster_recovery_config *c = &findings_config(f)->recovery;
    for (size_t i = evidence_find(e, f->begin); i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->at >= f->end)
            return;
        f->accepted += s->kind == SEEN_ACCEPTED;
        if (s->kind != SEEN_RUN || !has_known_cause(f, s))
            continue;
        const struct recorded_run *last = last_like(f, s);
        const muster_time before = last ? last->at : 0;
        struct recorded_run *run = LIST_ADD(&f->runs);
        *run = (struct recorded_run){s->at, s->run.action, s->run.subject, before == 0};
        const uint32_t action = muster_action_find(c, muster_text_bytes(run->action));
        struct finding *crash =
            action < c->action_count ? crash_during(f, s, &c->action[action]) : NULL;
        if (crash)
            interrupt(f, run, crash, &c->action[action], before);
    }
}
