/* SPDX-License-Identifier: Apache-2.0 */
/* One run in a child process: see trial.h. */
#include "sim/musterd/incident/trial.h"

#include "sim/runner/experiment.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define PATH  "incident.yaml"
#define STEPS 256 /* of a run; between two of them it can be given up */

struct watcher {
    struct trial_outcome *o;
    const struct muster_scenario *scenario;
    muster_time campaign[MUSTER_PROCESSES_MAX];
    bool is_lost; /* an election is not as the scenario expects */
};

struct muster_scenario *trial_load(const char *text, const struct muster_registry *registry,
                                   struct muster_diagnostic *ret_error)
{
    struct muster_sources sources = {0};
    struct muster_diagnostics *d = muster_memory_need(sizeof *d);
    memset(d, 0, sizeof *d);
    muster_source_add(&sources, PATH, text, strlen(text));
    struct muster_scenario *s = muster_scenario_load(PATH, &sources, registry, d);
    uint32_t first = 0;
    while (first + 1 < d->count && d->at[first].severity != MUSTER_SEVERITY_ERROR)
        first++;
    if (!s && ret_error) {
        *ret_error = d->at[first];
        ret_error->mark.source = NULL;
    }
    muster_sources_free(&sources);
    free(d);
    return s;
}

/* The member of a process. The name of a twin begins with that of its member. */
static uint16_t member_of(const struct muster_world *w, const struct muster_scenario *s,
                          uint16_t process)
{
    const char *name = muster_world_name(w, process);
    for (uint16_t i = (uint16_t)s->members; process >= s->members && i-- > 0;)
        if (strncmp(name, s->names[i], strlen(s->names[i])) == 0)
            return i;
    return process;
}

/* True if an expectation lists the leaders from the start on, and rules this election out. */
static bool is_unlisted(const struct muster_scenario *s, uint32_t index, struct trial_election one)
{
    for (uint32_t i = 0; i < s->expect_count; i++) {
        const struct muster_expectation *x = &s->expect[i];
        if (x->kind == MUSTER_EXPECT_LEADERS && x->from == 0 && one.at <= x->at &&
            (index >= x->leader_count || (x->leaders[index].kind == MUSTER_SELECT_MEMBER &&
                                          x->leaders[index].index != one.member)))
            return true;
    }
    return false;
}

static void note_step(struct trial_outcome *o, const struct muster_record *r)
{
    const bool starts = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED && r->action;
    if ((!starts && r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_POLICY_ACCEPTED) ||
        o->steps == TRIAL_STEPS_MAX)
        return;
    struct trial_step *step = &o->step[o->steps++];
    step->at = r->time;
    step->subject = starts ? (uint16_t)r->action_started.subject : 0;
    snprintf(step->action, sizeof step->action, "%s", starts ? r->action->name : "");
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct watcher *x = cookie;
    struct trial_outcome *o = x->o;
    o->ended = r->time;
    note_step(o, r);
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_CAMPAIGN)
        x->campaign[r->process] = r->time;
    if (r->kind == MUSTER_IN_ACTION && r->in_action.attempt > 0)
        o->results[r->in_action.result % MUSTER_RESULT_COUNT]++;
    if (r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED ||
        o->elections == TRIAL_ELECTIONS_MAX)
        return;
    const muster_time campaign = x->campaign[r->process] > 0 ? x->campaign[r->process] : r->time;
    const struct trial_election one = {r->time, campaign, member_of(w, x->scenario, r->process)};
    x->is_lost |= is_unlisted(x->scenario, o->elections, one);
    o->election[o->elections++] = one;
}

static void watch(void *data, struct muster_run_order *order, struct muster_run_result *)
{
    const struct muster_scenario *s = order->scenario;
    struct trial_outcome *o = data;
    struct watcher x = {.o = o, .scenario = s};
    struct muster_verdict v;
    struct muster_world *w = muster_world_create(order->arena, s, order->seed);
    if (!w)
        return;
    muster_world_sink(w, on_record, &x);
    for (muster_time until = 0; !x.is_lost && muster_world_run(w, until);)
        until += s->duration / STEPS + 1;
    muster_world_finish(w, &v);
    muster_world_entries(order->arena, o->deeds);
    o->passed = v.code == MUSTER_RUN_PASSED;
    o->events = v.events;
    o->leaderless_longest = v.numbers.value[MUSTER_NUMBER_LEADERLESS_LONGEST];
    snprintf(o->property, sizeof o->property, "%s", v.property ? v.property : "");
    snprintf(o->text, sizeof o->text, "%s", v.text);
}

const struct trial_outcome *trial_run(struct trials *t, const struct muster_scenario *s,
                                      uint64_t seed)
{
    assert(s->entry_count <= TRIAL_ENTRIES_MAX);
    /* It is quiet, because `muster run` shows a failed assert. */
    const struct muster_experiment e = {s, seed, .is_quiet = true,
                                        .observer = {NULL, &t->last, sizeof t->last, watch}};
    t->last = (struct trial_outcome){.property = "no_crash", .text = "the run crashed"};
    if (muster_experiment_run(&e, NULL) == MUSTER_JOBS_FAILED)
        t->error = errno;
    t->runs++;
    t->events += t->last.events;
    return &t->last;
}
