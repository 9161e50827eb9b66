/* SPDX-License-Identifier: Apache-2.0 */
/* See native_preparation.h. */
#include "sim/hosts/native/load/native_preparation.h"

#include "sim/control.h"
#include "sim/coverage/event_order.h"
#include "sim/document/document_parts.h"
#include "sim/hosts/native/load/native_workload.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/os/external_tool.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"
#include "trace/clue_topics.h"

#include <jansson.h>

#define POLL (100 * MUSTER_MILLISECOND)
/* Each attempt costs real time, so pauses grow with the time already spent. */
#define PAUSE_MIN     (250 * MUSTER_MILLISECOND)
#define PAUSE_DIVISOR 4
/* How long the nodes must do nothing new. Replicas often wait 5 s before their first copy. */
#define QUIET         (2 * MUSTER_SECOND)
#define CLUSTER_QUIET (6 * MUSTER_SECOND)
#define SETTLING_MAX  (30 * MUSTER_SECOND) /* for programs whose log lines never repeat */
#define HUNG_AFTER    (5 * MUSTER_SECOND)  /* a fault that may have left a step without a reply */
#define ENDLESS_AFTER (5 * MUSTER_SECOND)  /* a workload command that runs so long is the load */

#define TEXT(run, ...) muster_tool_format(&(run)->memory, __VA_ARGS__)

/* One command on one node. */
struct step {
    struct step *next;
    struct muster_entry entry;
    uint32_t node, number;
};

/* In the run's memory. */
struct native_preparation {
    struct step *step; /* the current one; null: all have succeeded */
    uint32_t steps;
    bool is_running;
    bool is_interrupted;  /* a fault has hit this attempt … */
    bool was_interrupted; /* … or any of the current step */
    muster_time began;    /* the first attempt of that step, or else the current stage */
    muster_time next_attempt;
    const char *problem; /* of that step's latest attempt; null: none has failed */
    muster_time first_fault;
    struct muster_features seen; /* kinds of log line and file operation, by node */
    struct {
        muster_time at;
        uint32_t node;
        bool is_output;
        char text[72];
    } novelty; /* the latest */
};

static struct preparation *state_of(const struct native_run *run)
{
    return &run->world->preparation;
}

static const char *time_text(struct native_run *run, muster_time time)
{
    return TEXT(run, "%u.%03u s", (unsigned)(time / MUSTER_SECOND),
                (unsigned)(time % MUSTER_SECOND / MUSTER_MILLISECOND));
}

static void enter(struct native_run *run, enum preparation_stage stage)
{
    muster_outside_advance(run->world, native_now());
    state_of(run)->stage = stage;
    run->preparation->began = native_now();
    if (run->world->recorder && !preparation_holds_load(state_of(run)))
        muster_workload_resume(run->world);
    native_wake_at(run, 0);
}

/* ---- steps ---- */

static void add_step(struct native_run *run, const struct muster_entry *e, uint32_t node)
{
    struct step **end = &run->preparation->step;
    while (*end)
        end = &(*end)->next;
    *end = muster_memory_take(&run->memory, sizeof **end);
    **end = (struct step){.entry = *e, .node = node, .number = run->preparation->steps};
}

void native_preparation_open(struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    if (!s->steps)
        return;
    run->preparation = muster_memory_take(&run->memory, sizeof *run->preparation);
    state_of(run)->stage = PREPARATION_STEPS;
    for (const struct muster_entry *e = s->steps; e && e < s->steps + s->step_count; e++) {
        uint32_t nodes[SELECTION_MAX];
        const uint32_t count = select_processes(run->world, &e->who, nodes);
        run->preparation->steps++;
        for (uint32_t i = 0; i < count; i++)
            add_step(run, e, nodes[i]);
    }
}

bool native_preparation_adopts(struct native_run *run, uint32_t node, const struct muster_entry *e)
{
    const struct preparation *state = state_of(run);
    if (!state->is_disturbed || state->stage == PREPARATION_OVER ||
        state->stage == PREPARATION_SETTLING || e != run->entry || e->exec.may_fail)
        return false;
    run->preparation->steps++;
    add_step(run, e, node);
    muster_outside_acted(run->world, e);
    if (state->stage != PREPARATION_STEPS)
        enter(run, PREPARATION_STEPS);
    return true;
}

uint32_t native_step_number(const struct native_run *run, const struct muster_entry *e)
{
    const struct step *step = run->preparation ? run->preparation->step : NULL;
    return step && e == &step->entry ? step->number : 0;
}

void native_step_ended(struct native_run *run, const char *problem)
{
    struct native_preparation *x = run->preparation;
    assert(x->is_running);
    x->is_running = x->is_interrupted = false;
    x->problem = problem ? TEXT(run, "%s", problem) : NULL;
    if (problem) {
        const muster_dur spent = native_now() - x->began;
        x->next_attempt = native_now() + muster_time_max(PAUSE_MIN, spent / PAUSE_DIVISOR);
    } else {
        x->step = x->step->next;
        x->was_interrupted = false;
    }
    native_wake_at(run, 0);
}

/* A node that the steps wait for, or null. The timeline may leave one down for good. */
static const struct native_node *find_unready(const struct native_run *run)
{
    for (const struct native_node *n = run->node; n < run->node + run->scenario->members; n++) {
        const bool is_done = n->now.is_ready || n->config->is_test ||
                             (n->was_ready && (n->config->ready.exits || n->restarts.finished));
        if (!is_done && !layers_value(run->world->process[n->index].layers, NODE_DOWN, false))
            return n;
    }
    return NULL;
}

static void advance_steps(struct native_run *run)
{
    struct native_preparation *x = run->preparation;
    if (x->is_running && !native_exec_has(&run->node[x->step->node], &x->step->entry))
        native_step_ended(run, TEXT(run, "%s went down", run->node[x->step->node].name));
    if (x->is_interrupted && run->world->active_faults == 0 &&
        native_now() >= muster_world_calm_since(run->world) + HUNG_AFTER)
        native_exec_kill(&run->node[x->step->node], &x->step->entry, "did not end after a fault");
    if (x->is_running || native_now() < x->next_attempt)
        return;
    if (!x->step) {
        if (!find_unready(run) || state_of(run)->is_disturbed)
            enter(run, PREPARATION_REQUESTS);
        return;
    }
    if (find_unready(run) || run->world->active_faults > 0 ||
        run->node[x->step->node].now.phase < NODE_RUNS)
        return;
    x->began = x->problem ? x->began : native_now();
    x->is_running = true;
    native_exec(run, x->step->node, &x->step->entry);
}

static const char *describe_steps(struct native_run *run)
{
    const struct native_preparation *x = run->preparation;
    const struct native_node *n = find_unready(run);
    if (x->problem)
        return TEXT(run, "step %u of `prepare` still fails: %s", x->step->number, x->problem);
    if (x->is_running)
        return TEXT(run, "step %u of `prepare` has not ended: %s", x->step->number,
                    x->step->entry.text);
    if (n)
        return TEXT(run, "%s is not ready%s%s", n->name, n->now.readiness.problem,
                    x->step ? ", and steps wait for every node" : "");
    return "a step of `prepare` waits for its node, or for the end of a fault";
}

/* ---- requests ---- */

static const char *describe_failure(struct native_run *run, const char *name, uint64_t sources)
{
    const struct request_tally t = requests_tally(run->world, (struct request_query){sources});
    if (!t.error)
        return TEXT(run, "no %s has %s", name, t.requests > 0 ? "succeeded" : "ended");
    json_t *quoted = json_loads(t.error, JSON_DECODE_ANY, NULL); /* as a history has it */
    const char *text = TEXT(run, "no %s has succeeded: %s", name,
                            json_is_string(quoted) ? json_string_value(quoted) : t.error);
    json_decref(quoted);
    return text;
}

/* The sources of a kind of request that has yet to succeed; 0: there is none. */
static uint64_t find_failing_requests(const struct native_run *run)
{
    const struct muster_world *w = run->world;
    const struct muster_workload *load = run->scenario->workload;
    if (!load)
        return 0;
    const muster_time began = muster_time_max(run->preparation->began, load->from);
    for (uint32_t i = 0; i < load->command_count; i++) {
        const struct request_tally t = requests_tally(w, (struct request_query){REQUESTS_OF(i)});
        const bool is_endless = t.requests == 0 && native_now() >= began + ENDLESS_AFTER;
        if (t.successes == 0 && !load->commands[i].may_fail && !is_endless)
            return REQUESTS_OF(i);
    }
    if (!memchr(load->is_client, 1, run->scenario->members))
        return 0;
    const uint64_t reads = requests_reads(w), update = REQUESTS_OF(requests_main_update(w, w->now));
    if (requests_tally(w, (struct request_query){update}).successes == 0)
        return update;
    if (load->weight[MUSTER_F_READ] > 0 &&
        requests_tally(w, (struct request_query){reads}).successes == 0)
        return reads ? reads : REQUESTS_OF(REQUEST_OTHER);
    return 0;
}

static const char *describe_requests(struct native_run *run)
{
    const uint64_t sources = find_failing_requests(run);
    assert(sources != 0);
    const uint32_t source = (uint32_t)__builtin_ctzll(sources);
    const struct request_table *table = &run->world->requests;
    const char *name = "operation";
    if (source < REQUEST_COMMANDS)
        name = TEXT(run, "run of workload command %u", source + 1);
    else if (source < REQUEST_OTHER && run->scenario->workload->write)
        name = sources == requests_reads(run->world) ? "read" : "write";
    else if (source < REQUEST_OTHER)
        name = TEXT(run, "'%s'", table->function[source - REQUEST_COMMANDS]);
    return describe_failure(run, name, sources);
}

/* ---- settling ---- */

void native_preparation_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    struct native_preparation *x = run->preparation;
    const bool is_of_file = e->kind >= MUSTER_SV_CREATED && e->kind <= MUSTER_SV_REMOVED;
    if (!x || state_of(run)->stage == PREPARATION_OVER ||
        !(is_of_file || e->kind == MUSTER_SV_PRINTED) || run->node[e->node].config->is_idle)
        return;
    const struct muster_bytes text = {(const uint8_t *)e->data, e->size};
    const uint32_t kind = muster_wording_of(text) + 257U * e->kind + 8191U * (uint32_t)e->node;
    if (muster_features_has(&x->seen, kind))
        return;
    muster_features_add(&x->seen, kind);
    x->novelty.at = (muster_time)e->time;
    x->novelty.node = (uint32_t)e->node;
    x->novelty.is_output = !is_of_file;
    (void)snprintf(x->novelty.text, sizeof x->novelty.text, "%s", e->data);
}

static muster_dur quiet_time(const struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    for (uint32_t p = 0; p < s->members; p++)
        if (!run->node[p].config->is_idle && s->groups[muster_group_of(s, p)].count > 1)
            return CLUSTER_QUIET;
    return s->tolerance ? CLUSTER_QUIET : QUIET;
}

static const char *describe_settling(struct native_run *run)
{
    const struct native_preparation *x = run->preparation;
    if (x->novelty.at <= x->began)
        return TEXT(run, "requests have worked since %s", time_text(run, x->began));
    return TEXT(run, "requests have worked since %s, and at %s %s first %s '%s'",
                time_text(run, x->began), time_text(run, x->novelty.at),
                run->node[x->novelty.node].name, x->novelty.is_output ? "printed" : "changed",
                x->novelty.text);
}

static void advance_settling(struct native_run *run)
{
    struct native_preparation *x = run->preparation;
    const muster_time settled = muster_time_max(x->began, x->novelty.at);
    const bool is_quiet = native_now() >= settled + quiet_time(run);
    if ((!is_quiet && native_now() < x->began + SETTLING_MAX) || run->world->active_faults > 0)
        return;
    if (!is_quiet)
        muster_remark(run->world, false, "the system did not settle in %u s, because it keeps "
                                         "printing new kinds of line or changing new files",
                      (unsigned)(SETTLING_MAX / MUSTER_SECOND));
    const char *text = describe_settling(run);
    for (uint32_t p = 0; p < run->scenario->members; p++)
        muster_supervisor_write_back((int)p);
    state_of(run)->ended = native_now();
    enter(run, PREPARATION_OVER);
    (void)native_record(run->node, (struct muster_record){.kind = MUSTER_EVENT_PREPARE_DONE,
                                                          .prepare_done.settled = settled,
                                                          .data = muster_text_bytes(text)});
}

/* ---- the whole ---- */

static void reject(struct native_run *run, const char *text)
{
    struct muster_world *w = run->world;
    world_cannot_start(w);
    world_fail_with(w, MUSTER_CAUSE_UNMET, MUSTER_UNPREPARED, EVIDENCE(UNPREPARED), text,
                    muster_doc_get(run->scenario->root, "prepare")->key_mark);
}

static void give_up(struct native_run *run)
{
    const enum preparation_stage stage = state_of(run)->stage;
    const unsigned quiet = (unsigned)(quiet_time(run) / MUSTER_SECOND);
    const char *reason = stage == PREPARATION_STEPS      ? describe_steps(run)
                         : stage == PREPARATION_REQUESTS ? describe_requests(run)
                         : TEXT(run, "the nodes must do nothing new for %u s, but %s", quiet,
                                describe_settling(run));
    const struct native_node *unready = find_unready(run);
    if (unready)
        native_record_obstacles(&run->node[unready->index]);
    muster_outside_advance(run->world, native_now());
    const bool follows_steps = stage == PREPARATION_REQUESTS && run->preparation->steps > 0;
    reject(run, TEXT(run, "the system was not prepared after %u s: %s; %sif it is only slow, raise "
                          "`duration`", (unsigned)((native_now() + POLL) / MUSTER_SECOND), reason,
                     follows_steps ? "check what the steps do, and on which node; " : ""));
}

void native_preparation_tick(struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    const struct preparation *state = state_of(run);
    if (state->stage == PREPARATION_STEPS)
        advance_steps(run);
    if (state->stage == PREPARATION_REQUESTS && !find_failing_requests(run)) {
        enter(run, PREPARATION_SETTLING);
        (void)native_record(run->node, (struct muster_record){.kind = MUSTER_EVENT_PREPARE_WORKS});
    }
    if (state->stage == PREPARATION_SETTLING)
        advance_settling(run);
    if (state->stage == PREPARATION_OVER)
        return;
    const muster_time end = s->workload && s->workload->until ? s->workload->until : s->duration;
    if (!state->is_disturbed && native_now() + POLL >= end)
        give_up(run);
    native_wake_at(run, (native_now() / POLL + 1) * POLL);
}

void native_preparation_note_entry(struct native_run *run, const struct muster_entry *e)
{
    struct native_preparation *x = run->preparation;
    struct preparation *state = state_of(run);
    /* What holds from the start and never ends is the system's environment. */
    if (state->stage == PREPARATION_OVER || (run->world->now == 0 && e->lasts == 0) ||
        muster_entry_role(run->scenario, e) != MUSTER_ROLE_FAULT)
        return;
    x->is_interrupted |= x->is_running;
    x->was_interrupted |= x->is_running;
    if (state->is_disturbed)
        return;
    x->first_fault = run->world->now;
    state->is_disturbed = true;
    if (run->world->recorder && state->stage == PREPARATION_SETTLING)
        muster_workload_resume(run->world);
}

void native_preparation_check_recovery(const struct native_run *run, struct recovery_status *status)
{
    if (run->preparation && run->preparation->step)
        recovery_report(status, RECOVERY_STUCK, EVIDENCE(NO_PROGRESS, .detail = "preparation"),
                        "%s", describe_steps(run->node->run));
}

void native_preparation_finish(struct native_run *run)
{
    if (state_of(run)->is_disturbed)
        native_clue(run->node, MUSTER_CLUE_FIRST_START,
                    TEXT(run, "a fault came at %s, during the first start, before the system was "
                              "prepared", time_text(run, run->preparation->first_fault)));
}

void native_preparation_report(struct native_run *run)
{
    const struct native_preparation *x = run->preparation;
    if (!x || !x->step)
        return;
    run->facts.preparation.has_open_step = true;
    run->facts.preparation.was_interrupted = x->was_interrupted && x->problem && !find_unready(run);
    run->facts.preparation.obstacle = describe_steps(run);
}
