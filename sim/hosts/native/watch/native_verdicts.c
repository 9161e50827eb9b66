/* SPDX-License-Identifier: Apache-2.0 */
/* Judges what an incarnation of a node has left undone: becoming ready, and flushing its output. */
#include "sim/hosts/native/native_run.h"

#include "sim/history/op_recorder.h"
#include "sim/document/search_keys.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"

/* Recovery may take twice as long as the first start, and this much more. */
#define RECOVERY_SUSPECT MUSTER_SECOND
#define RECOVERY_MAX     (10 * MUSTER_SECOND)
#define STARTUP_TIME     (500 * MUSTER_MILLISECOND) /* of a program without `ready` */

static bool is_overdue(const struct native_node *n, muster_time since, muster_dur allowance)
{
    const muster_time now = muster_time_min(native_now(), n->run->scenario->duration);
    since = muster_time_max(since, n->incarnations.started);
    return n->now.phase >= NATIVE_SETTING_UP && !n->now.is_ready && !n->now.is_paused &&
           muster_time_since(now, since) > 2 * n->first_startup + allowance;
}

/* A node may rightly wait for a peer that is down. */
static bool are_all_up(const struct native_run *run)
{
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->node[p].now.phase == NATIVE_DOWN)
            return false;
    return true;
}

static void warn_of_lost_output(struct native_node *n)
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

bool native_is_hung(const struct native_node *n)
{
    return is_overdue(n, world_undisturbed_since(n->run->world), RECOVERY_MAX) &&
           are_all_up(n->run);
}

/* An excuse lifts only what `recovery` has added, unless the faults are generated ones. */
bool native_skips_readiness(const struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    if (s->recovery == MUSTER_RECOVERY_REQUIRED && !muster_faults_are_generated(s->root) &&
        run->world->recovery->stage == RECOVERY_WAIT_RULED_OUT)
        return false;
    return run->saw_fault && s->recovery != MUSTER_RECOVERY_UNSTATED;
}

void native_judge_start(struct native_node *n)
{
    const muster_dur age = muster_time_since(native_now(), n->incarnations.started);
    /* A test service is never ready when its tests fail, but it has started. */
    const bool has_started = n->config->ready.is_given && !n->config->ready.exits
                                 ? n->was_ready
                                 : n->now.phase >= NATIVE_RUNNING && age > STARTUP_TIME;
    if (!n->run->world->failed && !n->run->saw_fault && !has_started && !n->config->is_test)
        n->run->world->verdict.cannot_start = true;
}

void native_judge_first_readiness(struct native_node *n)
{
    struct muster_world *w = n->run->world;
    n->first_startup = muster_time_since(native_now(), n->incarnations.started);
    if (!recovery_wait_has_begun(w) || (w->scenario->lenient && n->run->saw_fault))
        return;
    if (w->recovery->is_demanded || w->scenario->lenient)
        w->recovery->waivers |= WAIVER_LATE_START;
    else
        service_warn(w, "%s was first ready after `duration`, so little was tested; raise that",
                     n->name);
}

void native_judge_incarnation(struct native_node *n)
{
    if (n->now.phase == NATIVE_DOWN)
        return;
    warn_of_lost_output(n);
    if (is_overdue(n, 0, RECOVERY_MAX) && !native_skips_readiness(n->run))
        service_warn(n->run->world,
                     "%s went down without becoming ready; `muster run -v` shows its output",
                     n->name);
}

void native_judge_last_incarnation(struct native_node *n)
{
    struct muster_world *w = n->run->world;
    const bool is_down = n->now.phase == NATIVE_DOWN;
    const bool has_failed = w->recovery->stage == RECOVERY_WAIT_NOT_RECOVERED;
    if (!native_skips_readiness(n->run) && !has_failed)
        service_incarnations_finish(&n->incarnations, w, n->index);
    if (!is_down)
        warn_of_lost_output(n);
    if (native_skips_readiness(n->run))
        return;
    if (!n->was_ready) {
        if (is_down && n->now.restart_at && !n->now.has_met_disk_error)
            native_fail_with(n, EVIDENCE(NOT_READY, .detail = "exited"),
                             "%s never became ready: it exited first", n->name);
        else if (is_down && n->has_launched)
            service_warn(w, "%s went down and had never been ready; check `ready`", n->name);
    } else if (native_is_hung(n)) {
        native_fail_with(n,
                         EVIDENCE(NOT_READY, .detail = n->now.readiness.failure,
                                  .quote = n->now.readiness.words),
                         "%s never became ready after its restart%s; if it needs longer to "
                         "recover, raise `duration`", n->name, n->now.readiness.problem);
    } else if (is_overdue(n, 0, RECOVERY_SUSPECT) && !has_failed) {
        service_warn(w, "%s is not ready after its restart; end all faults, or list it under "
                        "`recovery`", n->name);
    }
}
