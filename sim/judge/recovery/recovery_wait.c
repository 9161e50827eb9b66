/* SPDX-License-Identifier: Apache-2.0 */
/* Waits for recovery after `duration`: see recovery_wait.h. */
#include "sim/judge/recovery/recovery_wait.h"

#include "sim/control.h"
#include "sim/history/workload.h"
#include "sim/judge/question.h"
#include "sim/judge/thresholds.h"
#include "sim/supervisor/wait_counts.h"
#include "sim/verb.h"
#include "sim/world/observe/goals.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"
#include "trace/failure_evidence.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

void recovery_report(struct recovery_status *status, enum recovery_level level,
                     const struct muster_evidence *e, const char *format, ...)
{
    va_list arguments;
    assert(level != RECOVERY_DONE);
    if (level <= status->level)
        return;
    assert(e || level == RECOVERY_UNCERTAIN);
    status->level = level;
    if (e)
        status->evidence = *e;
    va_start(arguments, format);
    (void)vsnprintf(status->text, sizeof status->text, format, arguments);
    va_end(arguments);
}

bool recovery_wait_create(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    const bool is_demanded = s->recovery == MUSTER_RECOVERY_REQUIRED || s->final_count > 0;
    const bool can_wait = is_demanded || w->host->check_recovery || w->host->script_suffix ||
                          s->rules || s->workload;
    if (!can_wait)
        return true;
    w->recovery = muster_arena_take(w->arena, sizeof *w->recovery);
    if (w->recovery)
        *w->recovery =
            (struct recovery_wait){.first_fault = MUSTER_NEVER, .is_demanded = is_demanded};
    return w->recovery;
}

void recovery_wait_for(struct muster_world *w, struct recovery_condition *c)
{
    assert(c->holds_at_end);
    if (!w->recovery || c->name)
        return;
    c->name = muster_world_judging(w)->name;
    c->property = w->judging;
    c->next = w->recovery->conditions;
    w->recovery->conditions = c;
}

void recovery_wait_watch(struct muster_world *w, bool (*keeps_watching)(struct muster_world *w))
{
    if (!w->recovery)
        w->recovery = muster_world_allocate(w, sizeof *w->recovery);
    if (!w->recovery)
        return; /* the run has failed for lack of memory */
    assert(!w->recovery->keeps_watching || w->recovery->watcher == w->judging);
    w->recovery->keeps_watching = keeps_watching;
    w->recovery->watcher = w->judging;
}

bool recovery_wait_has_condition(const struct muster_world *w)
{
    const struct recovery_condition *c = w->recovery->conditions;
    while (c && !c->is_recovery)
        c = c->next;
    return c;
}

struct load_demand recovery_wait_load_demand(const struct muster_world *w)
{
    const struct recovery_wait *x = w->recovery;
    if (!x)
        return (struct load_demand){};
    return (struct load_demand){majority_is_awaited(w), x->majority.judged_at,
                                x->request_wait.is_active && !x->request_wait.precedes_finals,
                                x->last_step > 0};
}

bool recovery_wait_has_had_fault(const struct muster_world *w)
{
    return w->recovery && w->recovery->first_fault != MUSTER_NEVER;
}

static muster_dur time_for_late_items(const struct muster_scenario *s)
{
    return s->workload ? s->workload->within : 0;
}

muster_dur recovery_wait_limit(const struct muster_scenario *s)
{
    return (s->recovery_within > 0 ? s->recovery_within : RECOVERY_TIME) +
           muster_stretch_of(s->root).by; /* a back-off grows with an outage */
}

muster_dur recovery_wait_patience(const struct muster_scenario *s)
{
    const struct muster_stretch stretch = muster_stretch_of(s->root);
    const muster_dur usual = PATIENCE_FACTOR * muster_stretch_undo(stretch, s->duration);
    return muster_time_min(muster_time_max(usual, PATIENCE) + stretch.by, recovery_wait_limit(s));
}

static muster_time start_of_wait(const struct muster_world *w, muster_time faults_end)
{
    return muster_time_max(muster_time_max(faults_end, w->scenario->duration),
                           w->recovery->repair.cooldown_ends);
}

static bool has_waited(struct muster_world *w, muster_time since, muster_dur limit)
{
    const uint8_t short_waits = w->shortcuts & MUSTER_SHORT_WAITS;
    limit = short_waits ? recovery_wait_patience(w->scenario) / SHORT_DIVISOR : limit;
    const bool is_over = w->now >= start_of_wait(w, since) + limit;
    w->shortcuts_taken |= is_over ? short_waits : 0;
    return is_over;
}

bool recovery_wait_is_overdue(struct muster_world *w, muster_time since)
{
    return has_waited(w, since, recovery_wait_limit(w->scenario));
}

bool recovery_wait_has_lost_patience(struct muster_world *w, muster_time since)
{
    return has_waited(w, since, recovery_wait_patience(w->scenario));
}

/* ---- what the scenario rules out ---- */

/* When the last `for` runs out; 0: none is running. */
static muster_time end_of_faults(struct muster_world *w)
{
    muster_time end = 0;
    for (uint32_t i = 0; w->active_faults > 0 && i < w->queue.count; i++) {
        const uint32_t slot = muster_queue_slot(w->queue.heap[i]);
        if (!(slot & MUSTER_QUEUE_TIMER) && world_at(w, slot)->type == EV_ENTRY_END)
            end = muster_time_max(end, w->queue.heap[i].time);
    }
    return end;
}

bool recovery_wait_is_impaired(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        for (enum node_parameter fault = NODE_DNS_DELAY; fault <= NODE_HTTP_STATUS; fault++)
            if (layers_value(w->process[p].layers, fault, 0))
                return true;
    for (uint32_t i = 0; i < w->endpoints * w->endpoints; i++)
        if (w->traffic[i].layers &&
            (w->link[i].loss_ppm >= BROKEN_LOSS_PPM || w->link[i].latency.min >= BROKEN_LATENCY))
            return true;
    return world_is_degraded(w);
}

static bool stays_down(const struct process *x)
{
    return !x->removed && layers_value(x->layers, NODE_DOWN, false);
}

/* Without a workload, nothing shows where the set-up ends. */
void recovery_wait_note_entry(struct muster_world *w, uint32_t entry)
{
    struct recovery_wait *x = w->recovery;
    if (!x)
        return;
    const struct muster_scenario *s = w->scenario;
    const enum muster_entry_role role = muster_entry_role(s, &s->timeline[entry]);
    const bool is_set_up =
        s->workload && role == MUSTER_ROLE_COMMAND &&
        requests_tally(w, (struct request_query){UINT64_MAX}).successes == 0;
    if (role == MUSTER_ROLE_NAME || is_set_up)
        return;
    x->first_fault = muster_time_min(x->first_fault, w->now);
    if (role == MUSTER_ROLE_COMMAND)
        x->late_command = entry + 1;
}

void recovery_wait_note_fault(struct muster_world *w, uint32_t entry)
{
    const struct muster_entry *e = &w->scenario->timeline[entry];
    const struct muster_timeline_verb *verb = muster_verbs[e->verb];
    const struct entry_state *state = &w->entry[entry];
    majority_note_fault(w, e);
    if (!w->recovery || !verb->breaks ||
        !(verb->breaks(w->scenario, e) & (MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE)))
        return;
    w->recovery->majority.may_be_corrupt |= state->count > 0 && !e->until_progress;
    for (uint32_t i = 0; i < state->count; i++)
        if (state->found[i] < w->process_count)
            muster_member_set_add(&w->recovery->damaged, w->process[state->found[i]].member);
}

/* Whether `recovery` is a list that has neither the node nor its group. */
static bool is_unlisted(const struct muster_scenario *s, uint32_t node)
{
    const struct muster_doc *list = muster_doc_get(s->root, "recovery");
    const char *group = "";
    if (!list || list->kind != MUSTER_NODE_SEQUENCE)
        return false;
    for (const struct muster_group *g = s->groups; g && g < s->groups + s->group_count; g++)
        group = node >= g->first && node < g->first + g->count ? g->name : group;
    for (const struct muster_doc *one = list->first; one; one = one->next)
        if (strcmp(one->text, s->names[node]) == 0 || strcmp(one->text, group) == 0)
            return false;
    return true;
}

static const char *harm_to(const struct muster_world *w, uint32_t p)
{
    if (stays_down(&w->process[p]))
        return "the timeline leaves a node down";
    return muster_member_set_has(w->recovery->damaged, w->process[p].member)
               ? "the timeline destroys synced data or duplicates a node"
               : NULL;
}

const char *recovery_wait_excuse(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (harm_to(w, p) && !is_unlisted(w->scenario, w->process[p].member))
            return harm_to(w, p);
    return w->scenario->recovery == MUSTER_RECOVERY_WAIVED ? "`recovery` is false" : NULL;
}

bool recovery_wait_is_pending(const struct muster_world *w)
{
    const struct recovery_wait *x = w->recovery;
    return x->is_demanded && x->stage == RECOVERY_WAIT_RECOVERING &&
           recovery_wait_has_had_fault(w) && !recovery_wait_excuse(w) &&
           !recovery_wait_is_impaired(w) && !world_is_disturbed(w);
}

bool recovery_wait_has_recovered(const struct muster_world *w)
{
    return recovery_wait_has_had_fault(w) && w->recovery->stage == RECOVERY_WAIT_PASSED &&
           !recovery_wait_excuse(w);
}

bool recovery_wait_spares(const struct muster_world *w, uint32_t node)
{
    if (is_unlisted(w->scenario, w->process[node].member))
        for (uint32_t p = 0; p < w->process_count; p++)
            if (harm_to(w, p))
                return true;
    return stays_down(&w->process[node]);
}

bool recovery_wait_has_all_nodes(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (recovery_wait_spares(w, p) || w->process[p].removed)
            return false;
    return true;
}

bool recovery_wait_is_restored(const struct muster_world *w)
{
    for (uint32_t i = 0; i < w->endpoints * w->endpoints; i++)
        if (w->traffic[i].layers)
            return false;
    return recovery_wait_has_all_nodes(w);
}

/* ---- waiting ---- */

static muster_time end_of_disturbance(const struct muster_world *w)
{
    return muster_time_max(muster_world_calm_since(w), w->recovery->majority.judged_at);
}

static void conclude(struct recovery_wait *x, enum recovery_wait_stage stage, const char *reason,
                     const char *detail)
{
    struct muster_text t = muster_text_in(x->text, sizeof x->text);
    muster_text_add(&t, reason);
    muster_text_add(&t, detail ? ", and " : "");
    muster_text_add(&t, detail ? detail : "");
    x->stage = stage;
}

static void give_up(struct muster_world *w, const struct recovery_status *status,
                    const char *excuse)
{
    const bool had_fault = w->recovery->first_fault != MUSTER_NEVER;
    char waited[64];
    (void)snprintf(waited, sizeof waited, "waited %" PRIu64 " s %s",
                   (w->now - muster_world_calm_since(w)) / MUSTER_SECOND,
                   had_fault ? "after the last fault" : "without any fault");
    conclude(w->recovery,
             excuse || status->level == RECOVERY_UNCERTAIN ? RECOVERY_WAIT_RULED_OUT
                                                           : RECOVERY_WAIT_NOT_RECOVERED,
             excuse ? excuse : waited, status->text);
    struct muster_evidence *e = &w->recovery->evidence;
    *e = status->evidence;
    if (!had_fault) /* or shrinking would take such a run for one that the faults have broken */
        (void)snprintf(e->detail, sizeof e->detail, "%.30s%swithout_faults",
                       status->evidence.detail, status->evidence.detail[0] ? "_" : "");
}

static bool holds(struct muster_world *w, struct recovery_condition *c)
{
    if (c->held && c->held_at >= muster_world_calm_since(w))
        return true;
    if (w->now < c->next_trial)
        return false;
    w->judging = c->property;
    if (c->holds_at_end(w->use[c->property].self, w))
        return true;
    c->next_trial = w->now + CONDITION_PAUSE;
    return false;
}

/* Returns whether nothing but the final operations of a history is missing. */
static bool check_system(struct muster_world *w, struct recovery_status *status)
{
    for (uint32_t p = 0; p < w->process_count; p++) {
        if (recovery_wait_spares(w, p))
            w->recovery->lacks_node |= !is_unlisted(w->scenario, w->process[p].member);
        else if (w->outside)
            w->host->check_recovery(w->outside, p, status);
        else
            status->has_program = true;
    }
    w->recovery->is_deserted = !status->has_program && recovery_wait_excuse(w);
    if (!w->recovery->is_demanded)
        return false;
    for (struct recovery_condition *c = w->recovery->conditions; c; c = c->next)
        if (c->is_recovery && !holds(w, c))
            recovery_report(status, RECOVERY_STUCK,
                            EVIDENCE(VIOLATED, .subject = c->name,
                                     .quote = c->reason + strspn(c->reason, ": ")),
                            "%s does not hold%s", c->name, c->reason);
    const bool is_up = status->level == RECOVERY_DONE;
    if (w->recorder)
        final_operations_check(w, status);
    return is_up;
}

static bool awaits_requests(struct muster_world *w, bool precedes_finals)
{
    const bool waits = request_wait_advance(w, precedes_finals);
    if (waits && w->recorder && request_wait_runs_load(w))
        muster_workload_wake_due(w);
    return waits;
}

/* A server may acknowledge the writes after the last fault, and keep none of them. */
static bool awaits_reads(struct muster_world *w)
{
    const struct request_wait *x = &w->recovery->request_wait;
    return w->recorder && x->ended > 0 && !x->precedes_finals &&
           w->now < x->ended + recovery_wait_limit(w->scenario) && final_operations_read_again(w);
}

/* Final checks may need the effect of a request. So may a final read, if an empty store refuses it.
 * is_read: the final operations have succeeded. */
static bool finals_need_load(const struct muster_world *w, bool is_read)
{
    if (is_read)
        return w->scenario->final_count > 0;
    const uint64_t updates = REQUESTS_OF_HISTORY & ~requests_reads(w) & ~REQUESTS_OF(REQUEST_OTHER);
    return requests_tally(w, (struct request_query){updates}).successes == 0;
}

static bool has_waited_in_vain(struct muster_world *w, const struct recovery_status *status,
                               const char *excuse)
{
    const struct muster_scenario *s = w->scenario;
    struct recovery_wait *x = w->recovery;
    const muster_time faults_end = end_of_disturbance(w), start = start_of_wait(w, faults_end);
    if (!excuse && status->level >= RECOVERY_STUCK) {
        x->stuck_at = w->now;
        return recovery_wait_is_overdue(w, faults_end);
    }
    return (excuse && s->final_count == 0) || w->now >= start + recovery_wait_limit(s) ||
           w->now >= muster_time_max(start, x->stuck_at) + recovery_wait_patience(s);
}

static void await_recovery(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    struct recovery_wait *x = w->recovery;
    const muster_time heals = end_of_faults(w);
    const muster_time faults_end = end_of_disturbance(w);
    struct recovery_status status = {0};
    if (x->is_demanded && heals > 0 &&
        heals <= muster_time_max(s->duration, x->majority.judged_at) + recovery_wait_limit(s))
        return;
    if (majority_advance(w) || repair_is_awaited(w) || majority_release(w) ||
        request_wait_sustains_load(w))
        return;
    const char *lasting =
        !recovery_wait_is_impaired(w) && !world_is_disturbed(w) ? NULL
        : heals > 0 ? "a fault outlasts the run; shorten its `for`, or raise `recovery`"
                    : "a fault never ends; give it a `for`";
    if (lasting && (x->is_demanded || world_is_disturbed(w))) {
        conclude(x, RECOVERY_WAIT_RULED_OUT, lasting, NULL);
        return;
    }
    if ((x->is_demanded && w->now < faults_end + QUIET_MIN) ||
        (x->request_wait.is_active && awaits_requests(w, true)))
        return;
    const bool is_up = check_system(w, &status);
    const char *excuse = status.is_inexcusable ? NULL : lasting ? lasting : recovery_wait_excuse(w);
    if (w->scenario->is_trial && status.level != RECOVERY_DONE &&
        w->now < faults_end + TRIAL_WAIT + 2 * time_for_late_items(s))
        return;
    if (is_up && !excuse && finals_need_load(w, status.level == RECOVERY_DONE) &&
        awaits_requests(w, true))
        return;
    if (w->scenario->is_trial || status.level == RECOVERY_DONE)
        x->stage = RECOVERY_WAIT_CHECKING;
    else if (has_waited_in_vain(w, &status, excuse))
        give_up(w, &status, excuse);
}

static bool awaits_end_of_loops(struct muster_world *w)
{
    struct recovery_wait *x = w->recovery;
    const bool loops = w->waits && w->now < w->waits->loops_until && !recovery_wait_is_impaired(w);
    if (!loops || x->loops_since == 0)
        x->loops_since = loops ? w->now : 0;
    x->has_endless_loop = loops && recovery_wait_is_overdue(w, x->loops_since);
    return loops && !x->has_endless_loop;
}

/* Step 3. Its conditions report their own failures, when the run ends. */
static bool awaits_progress(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    struct recovery_wait *x = w->recovery;
    if (s->recovery == MUSTER_RECOVERY_WAIVED || world_is_disturbed(w) || w->now < s->duration)
        return false;
    if (s->luck_count > 0)
        return false; /* a counterexample must end where the model checker's run did */
    x->last_step = x->last_step ? x->last_step : w->now;
    const bool must_work = x->stage == RECOVERY_WAIT_PASSED && !recovery_wait_excuse(w);
    const bool loops = must_work && !w->scenario->is_trial && awaits_end_of_loops(w);
    const bool awaits = (must_work && (awaits_requests(w, false) || awaits_reads(w))) || loops;
    bool waits = false;
    for (struct recovery_condition *c = x->conditions; c; c = c->next) {
        if ((c->is_recovery && x->is_demanded) ||
            w->use[c->property].property == s->expect_failure || holds(w, c))
            continue;
        if (recovery_wait_is_overdue(w, x->last_step))
            return awaits;
        waits = true;
        if (c->is_recovery && w->recorder) /* this repeats the final operations */
            final_operations_check(w, &(struct recovery_status){RECOVERY_STUCK});
    }
    return waits || awaits;
}

static bool is_watched(struct muster_world *w)
{
    if (!w->recovery->keeps_watching || w->scenario->luck_count > 0 ||
        w->now < w->scenario->duration)
        return false;
    w->judging = w->recovery->watcher;
    return w->recovery->keeps_watching(w);
}

/* Steps 3 and 4. Trials are costly, so those that have passed are repeated only at the very end. */
static bool awaits_properties(struct muster_world *w)
{
    struct recovery_wait *x = w->recovery;
    x->only_watches = x->only_watches && is_watched(w);
    if (x->only_watches || awaits_progress(w))
        return true;
    x->only_watches = is_watched(w);
    return x->only_watches;
}

static bool keeps_waiting(struct muster_world *w)
{
    struct recovery_wait *x = w->recovery;
    assert(w->now == w->end && !w->failed);
    if (w->outside && !w->host->check_recovery) {
        conclude(x, RECOVERY_WAIT_RULED_OUT, "it needs virtual time", NULL);
        return false;
    }
    if (x->awaits_host &&
        !world_is_prolonged(w)) /* a test template expects all faults to end */
        timeline_keep_quiet(w, MUSTER_NEVER);
    x->request_wait.faults_end = end_of_disturbance(w);
    if (request_wait_sustains_load(w) && !request_wait_advance(w, false))
        return false;
    if (x->stage == RECOVERY_WAIT_RECOVERING)
        await_recovery(w);
    if (x->stage == RECOVERY_WAIT_CHECKING)
        final_checks_advance(w);
    if (x->stage == RECOVERY_WAIT_PASSED || x->stage == RECOVERY_WAIT_RULED_OUT)
        return awaits_properties(w);
    return x->stage != RECOVERY_WAIT_NOT_RECOVERED && x->stage != RECOVERY_WAIT_CHECK_FAILED;
}

bool recovery_wait_extend(struct muster_world *w)
{
    const struct muster_question *q = w->question;
    if (w->recovery->is_prolonged || !keeps_waiting(w)) {
        w->recovery->is_prolonged = q && muster_topics[q->topic].is_about_signs &&
                                    w->host->watch_signs(w->outside, q->data);
        if (!w->recovery->is_prolonged)
            return false;
        if (w->recorder && request_wait_runs_load(w))
            muster_workload_wake_due(w);
    }
    w->end += WAIT_STEP;
    return true;
}
