/* SPDX-License-Identifier: Apache-2.0 */
/* Says why an action did not run as expected, or why a mode is not the expected one. */
#include "core/health/health.h"
#include "reports/story/teller.h"

#include <string.h>

#define NOTE(id)      (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)
#define ACTION_MARGIN (30 * MUSTER_SECOND) /* faults so long before an action may explain it */

/* The last record of a kind before an index; NONE: there is none. */
static size_t last_of(const struct teller *t, uint16_t kind, size_t before)
{
    const struct muster_kinds kinds = muster_kinds_of(kind);
    return muster_trace_find_back(t->trace, &kinds, before);
}

/* Add a step for each time that the action was prepared. Returns whether it ever ran, and in *from
 * when it was first prepared. */
static bool add_preparations(struct teller *t, const char *action, muster_time *from)
{
    bool ran = false;
    for (size_t i = 0; i < t->job_count; i++) {
        const struct job *x = &t->job[i];
        if (strcmp(action_name(t, x->action), action) != 0)
            continue;
        ran |= x->ran;
        *from = x->from < *from ? x->from : *from;
        add_step(t, x->record, tell(t, "%s prepares %s", member_name(t, x->process), action),
                 x->ran ? tell(t, "for %s", member_name(t, x->subject)) : "it never starts");
    }
    return ran;
}

/* Add the last refusal to run the action, and who led then, and make it the reason. */
static void add_refusal(struct teller *t, const struct refusal *x, const char *action, bool ran,
                        muster_time *from)
{
    const muster_time at = time_of_record(t, x->record);
    const char *member = member_name(t, x->process), *reason = result_words(x->result);
    const char *until = x->until > at ? tell(t, " until %s", tell_time(t, x->until)) : "";
    for (size_t i = 0; i < t->lead_count; i++)
        if (t->lead[i].process == x->process && t->lead[i].from > *from &&
            t->lead[i].record < x->record)
            add_lead_step(t, &t->lead[i], "and goes on with the list of actions");
    *from = at < *from ? at : *from;
    add_step(t, x->record, tell(t, "%s does not run %s", member, action),
             tell(t, "%s%s", reason, until))
        ->hot = true;
    t->story->why = tell(t, "%s did not run it: %s%s%s.", member, reason, until,
                         ran ? "" : ", though it never ran");
}

/* follow.c passes over the refusals that every follower repeats. They explain a failure if there is
 * no other. False: there is none either. */
static bool find_routine_refusal(struct teller *t, const char *action, struct refusal *ret)
{
    for (size_t i = t->trace->count; (i = last_of(t, NOTE(ACTION_SKIPPED), i)) != NONE;) {
        const struct muster_record *r = muster_trace_at(t->trace, i);
        *ret = (struct refusal){
            .process = r->process, .result = r->action_skipped.result, .record = i};
        if (strcmp(action_name(t, r->action_skipped.action), action) == 0)
            return true;
    }
    return false;
}

/* The last decision on an anomaly, of the member's own or a forwarded one; NONE: there is none. */
static size_t last_anomaly(const struct teller *t)
{
    struct muster_kinds kinds = muster_kinds_of(NOTE(ANOMALY));
    muster_kinds_add(&kinds, NOTE(ANOMALY_FORWARDED));
    return muster_trace_find_back(t->trace, &kinds, t->trace->count);
}

/* For an action of which no record tells. A record of work does not name the item's action. */
static const char *why_not_chosen(struct teller *t, muster_time *from)
{
    const size_t ended = last_of(t, NOTE(WORK_ENDED), t->trace->count), anomaly = last_anomaly(t);
    const size_t refused = last_of(t, NOTE(WORK_REFUSED), t->trace->count);
    const size_t work = refused != NONE ? refused : ended, record = work != NONE ? work : anomaly;
    if (record == NONE)
        return "No node started it.";
    *from = time_of_record(t, record);
    const char *words = add_record_step(t, record)->words;
    return tell(t, "%s At %s, %s.",
                work != NONE ? "No recovery chose it; `muster logs` shows each work item."
                             : "No node started it.",
                tell_time(t, *from), words);
}

void explain_action(struct teller *t, const char *action)
{
    const struct refusal *refusal = NULL;
    struct refusal routine;
    muster_time from = t->story->ended;
    for (size_t i = 0; i < t->refusal_count; i++)
        if (strcmp(action_name(t, t->refusal[i].action), action) == 0)
            refusal = &t->refusal[i];
    const bool ran = add_preparations(t, action, &from) || t->trace->evidence.record[0] > 0;
    const bool was_chosen = from < t->story->ended;
    const bool has_work = last_of(t, NOTE(WORK_STARTED), t->trace->count) != NONE;
    if (!refusal && !ran && find_routine_refusal(t, action, &routine))
        refusal = &routine;
    t->story->title =
        tell(t, ran || has_work ? "%s did not run as expected" : "%s never ran", action);
    if (refusal)
        add_refusal(t, refusal, action, ran || has_work || refusal == &routine, &from);
    else if (!ran && !was_chosen)
        t->story->why = why_not_chosen(t, &from);
    const size_t anomaly = last_anomaly(t);
    if (refusal && refusal->result == MUSTER_RESULT_SKIPPED_NOT_LEADER && anomaly != NONE &&
        muster_trace_at(t->trace, anomaly)->process == refusal->process)
        t->story->why = tell(t, "%s The leader learns of another member's anomaly only with "
                                "`forward_anomalies: true`.", t->story->why);
    for (size_t i = 0; i < t->fault_count; i++)
        if (t->fault[i].from + ACTION_MARGIN > from && t->fault[i].from <= t->story->ended)
            add_step(t, t->fault[i].record, t->fault[i].words, fault_more(t, &t->fault[i]));
}

void explain_decision(struct teller *t)
{
    const size_t count = last_of(t, NOTE(CONSENSUS), t->trace->count);
    const size_t applied = last_of(t, NOTE(CONSENSUS_APPLIED), t->trace->count);
    const size_t mode = last_of(t, NOTE(FALLBACK), t->trace->count);
    const size_t vote = last_of(t, NOTE(MODE_VOTE), t->trace->count);
    if (vote != NONE)
        add_record_step(t, vote);
    if (count != NONE)
        add_record_step(t, count);
    if (applied != NONE)
        add_record_step(t, applied);
    if (mode != NONE && muster_trace_at(t->trace, mode)->fallback.from != MUSTER_MODE_UNKNOWN)
        add_record_step(t, mode);
}
