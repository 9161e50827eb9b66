/* SPDX-License-Identifier: Apache-2.0 */
/* See native_facts.h. */
#include "sim/hosts/native/watch/native_facts.h"

#include "sim/history/op_recorder.h"
#include "sim/hosts/native/load/native_preparation.h"
#include "sim/hosts/native/nodes/native_lifecycle.h"
#include "sim/hosts/native/watch/native_deployment.h"
#include "sim/hosts/native/watch/native_log_files.h"
#include "sim/hosts/native/watch/native_loops.h"
#include "sim/hosts/native/watch/native_signs.h"
#include "sim/judge/programs/damage_signs.h"
#include "sim/judge/programs/readiness.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

/* ---- one node ---- */

static bool are_all_up(const struct native_run *run)
{
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->node[p].now.phase == NODE_IS_DOWN)
            return false;
    return true;
}

struct node_facts native_node_facts(const struct native_node *n)
{
    const struct native_run *run = n->run;
    const struct native_incarnation *x = &n->now;
    const struct native_node *blocker = n->was_ready ? nullptr : native_find_blocker(n);
    return (struct node_facts){
        .index = n->index,
        .name = n->name,
        .phase = x->phase,
        .is_test = n->config->is_test,
        .is_paused = x->is_paused,
        .will_restart = x->restart_at > 0,
        .has_launched = n->has_launched,
        .is_ready = x->is_ready,
        .was_ready = n->was_ready,
        .is_probed = n->config->ready.is_given && !n->config->ready.exits,
        .awaits_init = n->config->protocol == MUSTER_SERVICE_MAELSTROM && x->phase == NODE_RUNS,
        .has_met_disk_error = x->has_met_disk_error,
        .is_in_crash_loop = service_is_in_crash_loop(&n->incarnations, run->world),
        .open_hook = x->hook.program && !n->started_up ? n->hooks_done + 1 : 0,
        .started = n->incarnations.started,
        .first_startup = n->first_startup,
        .problem = x->readiness.problem,
        .problem_detail = x->readiness.failure,
        .problem_words = x->readiness.words,
        .blocker = {blocker ? blocker->name : nullptr,
                    blocker && blocker->was_ready && blocker->started_up,
                    blocker && blocker->now.phase == NODE_IS_DOWN},
        .now = native_now(),
        .saw_fault = run->saw_fault,
        .are_all_up = are_all_up(run)};
}

void native_judge_node(const struct native_node *n, enum judge_stage stage)
{
    const struct node_facts facts = native_node_facts(n);
    judge_programs(n->run->world, stage, nullptr, &facts);
}

void native_note_first_readiness(struct native_node *n)
{
    struct muster_world *w = n->run->world;
    n->first_startup = muster_time_since(native_now(), n->incarnations.started);
    if (!world_is_prolonged(w) || (w->scenario->lenient && n->run->saw_fault))
        return;
    if (w->recovery->is_demanded || w->scenario->lenient)
        w->recovery->waivers |= WAIVER_LATE_START;
    else
        service_warn(w, "%s was first ready after `duration`, so little was tested; raise that",
                     n->name);
}

void native_warn_of_lost_output(struct native_node *n)
{
    struct muster_world *w = n->run->world;
    if (n->now.channel.is_pending)
        service_warn(w, "assertions may be stuck in a buffer; flush ANTITHESIS_SDK_LOCAL_OUTPUT "
                        "after each line");
    if (service_matcher_is_stuck(&n->matcher, native_now()))
        service_warn(w, SERVICE_STUCK);
    for (size_t i = 0; i < SERVICE_UNFINISHED_MAX; i++) {
        const char *line = n->matcher.stream[i].unfinished;
        if (line && muster_history_is_report(w, n->index, line))
            service_warn(w, "an operation's report was ignored; end it with a newline, and flush");
    }
}

void native_note_going_down(struct native_node *n)
{
    if (n->now.phase != NODE_IS_DOWN)
        native_warn_of_lost_output(n);
}

/* ---- the whole run ---- */

void native_facts_begin(struct native_run *run)
{
    const struct muster_world *w = run->world;
    const uint32_t count = run->scenario->members;
    struct program_facts *f = &run->facts;
    f->symptoms = run->symptoms = muster_memory_take(&run->memory, count * sizeof *run->symptoms);
    native_loops_report(run);
    if (w->failed || w->now < w->end)
        return;
    native_signs_take(run);
    f->census = run->census;
    f->kin = run->kin;
    for (const struct native_node *n = run->node; n < run->node + count; n++)
        f->has_lost_node |= n->now.phase == NODE_IS_DOWN && !n->now.restart_at;
}

static void report(struct native_run *run)
{
    const uint32_t count = run->scenario->members;
    struct program_facts *f = &run->facts;
    struct node_facts *nodes = muster_memory_take(&run->memory, count * sizeof *nodes);
    for (const struct native_node *n = run->node; n < run->node + count; n++) {
        struct node_symptoms *x = &run->symptoms[n->index];
        nodes[n->index] = native_node_facts(n);
        f->has_program |= !n->config->is_idle;
        x->missing_feature = n->missing.feature[0] ? n->missing.feature : nullptr;
        x->has_ended_program = n->missing.has_ended_program;
        x->has_ended_command = n->missing.has_ended_command;
    }
    for (uint32_t p = 0; run->deployment && p < count; p++) {
        const struct native_machine *m = &run->deployment->machine[p];
        if (m->abandoned)
            run->symptoms[m->daemon->index].abandoned = m->abandoned;
        if (m->blocked)
            run->symptoms[m->daemon->index].blocked = m->blocked;
    }
    f->nodes = nodes;
    f->saw_fault = run->saw_fault;
    native_requests_report(run);
    native_log_files_report(run);
    native_preparation_report(run);
    native_singleton_report(run);
}

void native_judge_all(struct native_run *run)
{
    report(run);
    judge_programs(run->world, STAGE_CLOSING, &run->facts, nullptr);
    judge_programs(run->world, STAGE_CLOSED, &run->facts, nullptr);
}

const struct program_facts *native_facts(void *self)
{
    return &((const struct native_run *)self)->facts;
}

void native_fail_node(void *self, uint32_t node, const struct muster_evidence *e, const char *text)
{
    native_fail_with(&((struct native_run *)self)->node[node], e, "%s", text);
}

void native_observe(void *self, struct muster_question *q)
{
    struct native_run *run = self;
    if (q->topic == MUSTER_ASK_LOST_ITEMS) {
        *(struct item_loss *)q->data = run->facts.items;
    } else if (q->topic == MUSTER_ASK_LOOPS) {
        native_loops_observe(run, q->data);
    } else if (muster_topics[q->topic].is_about_signs) {
        struct sign_watch *watch = q->data;
        native_signs_take(run);
        if (!watch->has_restarted)
            watch->census = *run->census;
    }
}
