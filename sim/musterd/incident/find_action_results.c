/* SPDX-License-Identifier: Apache-2.0 */
/* Finds how the target of each action behaved, and who did not reach it. */
#include "sim/musterd/incident/findings.h"

#define TAKES_FACTOR 4 /* an action that takes so many times longer or shorter makes an entry */

struct behaviour {
    const char *result; /* as a scenario says it; null: the attempt tells nothing of the target */
    muster_dur takes;
};

static struct behaviour behaviour_of(const struct sighting *s)
{
    const enum muster_result result = s->action.result;
    if (s->action.is_seal)
        return (struct behaviour){0};
    if (result == MUSTER_RESULT_TIMED_OUT)
        return (struct behaviour){"hang", 0};
    if (result != MUSTER_RESULT_SUCCESS && result != MUSTER_RESULT_FAILED)
        return (struct behaviour){0};
    return (struct behaviour){result == MUSTER_RESULT_SUCCESS ? "success" : "fail",
                              muster_time_max(s->at - s->since, MUSTER_MILLISECOND)};
}

static bool differs(const struct findings *f, struct behaviour a, struct behaviour b)
{
    const muster_dur shorter = muster_time_min(a.takes, b.takes);
    const muster_dur longer = muster_time_max(a.takes, b.takes);
    return strcmp(a.result, b.result) != 0 ||
           (longer > TAKES_FACTOR * shorter && longer > findings_config(f)->lease_ttl / 3);
}

static const char *write_behaviour(struct evidence *e, struct behaviour b)
{
    if (b.takes == 0)
        return evidence_text(e, "result: %s", b.result);
    return evidence_text(e, "result: %s, takes: %s", b.result, evidence_duration(e, b.takes));
}

/* The target of an action has the action's name. Null: the scenario has room for no more. */
static struct seen_target *target_of(struct findings *f, const char *action)
{
    for (size_t i = 0; i < f->targets.count; i++)
        if (strcmp(f->targets.at[i].action, action) == 0)
            return &f->targets.at[i];
    if (f->targets.count == MUSTER_TARGETS_MAX) {
        evidence_remark(f->e, "More actions ran than a scenario has targets; the others succeed.");
        return NULL;
    }
    struct seen_target *t = LIST_ADD(&f->targets);
    *t = (struct seen_target){action, "result: success"};
    return t;
}

static bool is_of_incident(const struct findings *f, const struct sighting *s)
{
    const struct muster_recovery_config *c = &findings_config(f)->recovery;
    if (s->kind != SEEN_ACTION || s->since < f->begin || s->at > f->end)
        return false;
    for (uint32_t i = 0; i < c->action_count; i++)
        if (strcmp(c->action[i].name, s->action.name) == 0)
            return true;
    return false;
}

/* The run that a sighting starts, if a crash has interrupted it; else null. */
static const struct recorded_run *interrupted_run(const struct findings *f,
                                                  const struct sighting *s)
{
    for (size_t i = 0; s->kind == SEEN_RUN && i < f->runs.count; i++) {
        const struct recorded_run *run = &f->runs.at[i];
        if (run->killed_after > 0 && run->at == s->at && run->action == s->run.action)
            return run;
    }
    return NULL;
}

static void follow_target(struct findings *f, const char *action)
{
    struct evidence *e = f->e;
    struct behaviour present = {0};
    muster_time last = 0; /* the start of the attempt before */
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        const struct recorded_run *killed = interrupted_run(f, s);
        if ((!killed && !is_of_incident(f, s)) ||
            strcmp(killed ? killed->action : s->action.name, action) != 0)
            continue;
        const struct behaviour b =
            killed ? (struct behaviour){"success", killed->takes} : behaviour_of(s);
        struct seen_target *t = b.result ? target_of(f, action) : NULL;
        if (!t)
            continue;
        const bool changes = !present.result || differs(f, present, b) ||
                             (killed && present.takes < b.takes);
        const char *end = killed ? "is interrupted by a crash"
                                 : evidence_text(e, "ends as %s",
                                                 muster_result_text(s->action.result));
        t->dies |= killed != NULL;
        if (!present.result)
            t->behaviour = write_behaviour(e, b);
        else if (changes)
            findings_add_instant(f, time_between(last, s->since),
                                 evidence_text(e, "target: %s, %s", action, write_behaviour(e, b)),
                                 evidence_text(e, "The attempt that %s starts at %s %s.",
                                               e->names[s->member],
                                               evidence_time(e, s->since, false), end));
        present = changes ? b : present;
        last = s->since;
    }
}

static bool is_unanswered(const struct sighting *s)
{
    return s->action.result == MUSTER_RESULT_TIMED_OUT || s->action.result == MUSTER_RESULT_UNKNOWN;
}

static void add_unreachable(struct findings *f, const struct sighting *first, muster_time until)
{
    struct evidence *e = f->e;
    const struct span when = {muster_time_since(first->since, findings_config(f)->renew_every),
                              until};
    if (target_of(f, first->action.name))
        findings_add(f, FOUND_LASTING, when,
                     evidence_text(e, "partition: [[%s], [%s]]", e->names[first->member],
                                   first->action.name),
                     evidence_text(e, "From %s the target of %s does not answer the seals of %s.",
                                   evidence_time(e, first->since, false), first->action.name,
                                   e->names[first->member]));
}

/* A seal only tells a target the epoch, so one without an answer has not reached it. */
static void follow_seals(struct findings *f, const char *action)
{
    const struct evidence *e = f->e;
    const struct sighting *first[MUSTER_MEMBERS_MAX] = {0}, *last[MUSTER_MEMBERS_MAX] = {0};
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (!is_of_incident(f, s) || strcmp(s->action.name, action) != 0)
            continue;
        if (s->action.is_seal && is_unanswered(s)) {
            first[s->member] = first[s->member] ? first[s->member] : s;
            last[s->member] = s;
        } else if (first[s->member] && !is_unanswered(s)) {
            add_unreachable(f, first[s->member], time_between(last[s->member]->at, s->since));
            first[s->member] = NULL;
        }
    }
    for (uint32_t member = 0; member < e->members; member++)
        if (first[member])
            add_unreachable(f, first[member], MUSTER_NEVER);
}

void find_action_results(struct findings *f)
{
    const struct muster_recovery_config *c = &findings_config(f)->recovery;
    for (uint32_t i = 0; i < c->action_count; i++) {
        follow_target(f, c->action[i].name);
        follow_seals(f, c->action[i].name);
    }
    for (size_t i = 0; i < f->e->seen.count; i++) {
        const struct sighting *s = &f->e->seen.at[i];
        if (is_of_incident(f, s) && !s->action.is_seal)
            f->results[s->action.result]++;
    }
}
