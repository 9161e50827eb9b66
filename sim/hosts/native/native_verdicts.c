/* SPDX-License-Identifier: Apache-2.0 */
/* Judges what an incarnation of a node has left undone: becoming ready, and flushing its output. */
#include "sim/hosts/native/native_run.h"

#include "sim/history/op_recorder.h"
#include "sim/hosts/command/command_recovery.h"
#include "sim/hosts/native/native_lifecycle.h"
#include "sim/world/calm.h"
#include "sim/world/world_inside.h"

/* Recovery may take twice as long as the first start, and this much more. */
#define RECOVERY_SUSPECT MUSTER_SECOND
#define RECOVERY_MAX     (10 * MUSTER_SECOND)
#define STARTUP_TIME     (500 * MUSTER_MILLISECOND) /* of a program without `ready` */

static bool is_overdue(const struct native_node *n, muster_time since, muster_dur allowance)
{
    since = muster_time_max(since, n->incarnations.started);
    return n->now.phase >= NATIVE_SETTING_UP && !n->now.is_ready && !n->now.is_paused &&
           muster_time_since(native_now(), since) > 2 * n->first_startup + allowance;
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

bool native_skips_readiness(const struct native_run *run)
{
    return run->saw_fault && run->scenario->recovery != MUSTER_RECOVERY_UNSTATED;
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

static void judge_recovery(struct native_node *n)
{
    const struct native_run *run = n->run;
    const char *problem = n->now.readiness.problem;
    char text[512];
    if (!service_checks_recovery(run->scenario) || !service_had_time_to_recover(run->world))
        return;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->node[p].now.phase == NATIVE_DOWN && !run->node[p].now.restart_at)
            return;
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        if (native_is_backing_off(&run->node[p])) {
            service_warn(run->world, "the restart back-off of %s left no time to recover; add "
                                     "`recovery: true`", run->node[p].name);
            return;
        }
    }
    if (service_is_in_crash_loop(&n->incarnations, run->world))
        (void)snprintf(text, sizeof text, "%s is still in a crash loop after the faults", n->name);
    else if (n->was_ready && native_owes_probe(n))
        (void)snprintf(text, sizeof text, "%s is still unhealthy after the faults%s", n->name,
                       problem[0] ? problem : "; its probe did not finish");
    else
        return;
    (void)native_record(n, (struct muster_record){.kind = MUSTER_EVENT_NOTE + MUSTER_SERVICE_FAILED,
                                                  .arg = {SERVICE_NOT_RECOVERED},
                                                  .data = muster_text_bytes(text)});
}

void native_judge_last_incarnation(struct native_node *n)
{
    struct muster_world *w = n->run->world;
    const bool is_down = n->now.phase == NATIVE_DOWN;
    if (!w->overtime)
        judge_recovery(n);
    if (!native_skips_readiness(n->run))
        service_incarnations_finish(&n->incarnations, w, n->index);
    if (!is_down)
        warn_of_lost_output(n);
    if (native_skips_readiness(n->run))
        return;
    if (!n->was_ready) {
        if (is_down && n->now.restart_at && !n->now.has_met_disk_error)
            native_fail(n, "%s never became ready: it exited first", n->name);
        else if (is_down && n->has_launched)
            service_warn(w, "%s went down and had never been ready; check `ready`", n->name);
    } else if (is_overdue(n, world_undisturbed_since(w), RECOVERY_MAX) && are_all_up(n->run)) {
        native_fail(n, "%s never became ready after its restart%s; if it needs longer to recover, "
                       "raise `duration`", n->name, n->now.readiness.problem);
    } else if (is_overdue(n, 0, RECOVERY_SUSPECT)) {
        service_warn(w, "%s is not ready after its restart; end all faults, or raise `duration`",
                     n->name);
    }
}
