/* SPDX-License-Identifier: Apache-2.0 */
/* See readiness.h. */
#include "sim/judge/programs/readiness.h"

#include "sim/document/search_keys.h"
#include "sim/judge/rows.h"
#include "sim/judge/thresholds.h"

static bool is_starting(const struct node_facts *n)
{
    return n->phase >= NODE_SETS_UP && !n->is_ready && !n->is_paused;
}

/* A node may rightly wait for a peer that is down. */
bool readiness_is_hung(const struct node_facts *n)
{
    return is_starting(n) && n->are_all_up;
}

/* Whether the wait for recovery has settled the question. An excuse leaves it open, unless the
 * faults are generated ones. */
static bool is_settled(const struct judge_facts *f, const struct node_facts *n)
{
    const struct muster_scenario *s = f->scenario;
    if (s->recovery == MUSTER_RECOVERY_REQUIRED && !muster_faults_are_generated(s->root) &&
        f->wait->stage == RECOVERY_WAIT_RULED_OUT)
        return false;
    return n->saw_fault && s->recovery != MUSTER_RECOVERY_UNSTATED;
}

/* A test service is never ready when its tests fail, but it has started. */
bool readiness_has_not_begun(const struct node_facts *n)
{
    const bool has_started =
        n->is_probed
            ? n->was_ready
            : n->phase >= NODE_RUNS && muster_time_since(n->now, n->started) > STARTUP_TIME;
    return !n->saw_fault && !has_started && !n->is_test;
}

/* ---- the end of a run ---- */

void rule_start_hook(const struct judge_case *c)
{
    const struct node_facts *n = c->facts->node;
    if (n->open_hook > 0 && !is_settled(c->facts, n))
        judge_fail_node(
            c, n, EVIDENCE(NOT_READY, .detail = "hook"),
            JUDGE_TEXT(c, "`post_start` hook %u of %s did not finish", n->open_hook, n->name));
}

void rule_restart(const struct judge_case *c)
{
    const struct node_facts *n = c->facts->node;
    const bool is_down = n->phase == NODE_IS_DOWN;
    const bool has_failed = c->facts->wait->stage == RECOVERY_WAIT_NOT_RECOVERED;
    if (is_settled(c->facts, n))
        return;
    if (n->is_in_crash_loop && !has_failed)
        judge_warn(c, JUDGE_TEXT(c, "%s ends the run in a crash loop; `muster run -v` shows its "
                                    "output", n->name));
    if (!n->was_ready) {
        if (is_down && n->will_restart && !n->has_met_disk_error)
            judge_fail_node(c, n, EVIDENCE(NOT_READY, .detail = "exited"),
                            JUDGE_TEXT(c, "%s never became ready: it exited first", n->name));
        else if (is_down && n->has_launched)
            judge_warn(c, JUDGE_TEXT(c, "%s went down and had never been ready; check `ready`",
                                     n->name));
    } else if (is_starting(n) && !has_failed &&
               muster_time_since(n->now, n->started) > 2 * n->first_startup + RESTART_SUSPECT) {
        judge_warn(c, JUDGE_TEXT(c, "%s is not ready after its restart; end all faults, or list it "
                                    "under `recovery`", n->name));
    }
}

void rule_first_start(const struct judge_case *c)
{
    const struct node_facts *n = c->facts->node;
    const bool runs = n->phase == NODE_RUNS;
    if (n->was_ready || n->phase == NODE_IS_DOWN || is_settled(c->facts, n))
        return;
    if (n->awaits_init)
        judge_fail_node(c, n, EVIDENCE(NOT_READY, .detail = "init"),
                        JUDGE_TEXT(c, "%s did not answer `init` or `topology`; does it flush its "
                                      "output?", n->name));
    else if (!n->blocker.name || n->blocker.has_started)
        judge_fail_node(
            c, n,
            EVIDENCE(NOT_READY, .detail = runs ? "start" : "setup", .quote = n->problem_words),
            JUDGE_TEXT(c, "%s never became ready: %s%s%s", n->name,
                       runs              ? "its `ready` condition was not met"
                       : n->blocker.name ? "the run ended before its start"
                                         : "its setup did not finish",
                       n->problem, n->saw_fault ? "; if faults delayed it, raise `duration`" : ""));
    else if (n->blocker.is_down)
        judge_fail(c, MUSTER_CAUSE_TIMELINE, "timeline", EVIDENCE(NONE),
                   JUDGE_TEXT(c, "%s never started, because %s went down before it was ready",
                              n->name, n->blocker.name));
}

/* After a fault, a crash loop is for the wait for recovery to judge. */
void rule_singleton(const struct judge_case *c)
{
    const struct program_facts *p = c->facts->programs;
    const struct singleton_facts *x = &p->singleton;
    if (!x->has_failed || !c->facts->is_complete || c->facts->is_stopped)
        return;
    if (!x->has_run && x->failed_early && (x->is_looping || x->is_down))
        judge_fail_node(
            c, &p->nodes[x->daemon], EVIDENCE(NEVER_WORKS, .subject = "while_leading"),
            JUDGE_TEXT(c, "the program of `while_leading` never kept running: %s", x->last_exit));
    else if (x->is_looping && !p->saw_fault)
        judge_fail_node(
            c, &p->nodes[x->daemon], EVIDENCE(CRASH_LOOP, .subject = "while_leading"),
            JUDGE_TEXT(c, "the program of `while_leading` is in a crash loop: %s", x->last_exit));
}
