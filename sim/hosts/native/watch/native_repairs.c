/* SPDX-License-Identifier: Apache-2.0 */
/* Judges what the daemons do about a service that hangs until something kills it: see
 * native_deployment.h and sim/judge/recovery/repair_wait.h.
 *
 * A probe must notice the hang. The service must work again if the config promises that, or if an
 * action has tried it. Otherwise the deployment may only be meant to fail over, and the repair is
 * not judged. */
#include "sim/hosts/native/watch/native_deployment.h"

#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/observe/goals.h"

#include <inttypes.h>

#define SLOW_PROBE (60 * MUSTER_SECOND) /* one of a port fails once its backlog is full */

/* Null unless the node is a service beside a daemon. */
static struct native_hang *hang_of(const struct native_run *run, uint32_t node)
{
    struct native_machine *m =
        run->deployment && node < run->scenario->members ? &run->deployment->machine[node] : NULL;
    return m && m->daemon && m->daemon->index != node ? &m->hang : NULL;
}

void native_repairs_forget(struct native_node *n)
{
    struct native_hang *h = hang_of(n->run, n->index);
    if (h)
        *h = (struct native_hang){0};
}

void native_repairs_pause(struct native_node *n, bool paused)
{
    struct native_run *run = n->run;
    struct native_hang *h = hang_of(run, n->index);
    native_repairs_forget(n);
    if (!h || !paused || !repair_is_kept_paused(run->world, n->index))
        return;
    h->since = native_now();
    h->is_of_primary = run->deployment->has_replicas &&
                       native_find_service(run, MUSTER_SERVICE_BUSIEST) == n->index;
}

/* As opposed to those that pass by themselves. */
static bool needs_operator(enum muster_result rule)
{
    return rule != MUSTER_RESULT_SKIPPED_NOT_LEADER && rule != MUSTER_RESULT_SKIPPED_COOLDOWN &&
           rule != MUSTER_RESULT_SKIPPED_CONCURRENCY && rule != MUSTER_RESULT_SKIPPED_NO_QUORUM &&
           rule != MUSTER_RESULT_SKIPPED_STORE_LOST;
}

void native_repairs_take(struct native_run *run, const struct native_action_line *line,
                         const struct native_node *stopped)
{
    struct native_hang *h = hang_of(run, line->subject);
    if (!h || h->since == 0)
        return;
    if (!h->is_noticed && native_now() > h->since + SLOW_PROBE)
        muster_remark_shown(run->world, false, "health takes more than a minute to show that a "
                                               "service hangs");
    h->is_noticed = true;
    if (line->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_STARTED)
        (void)snprintf(h->action, sizeof h->action, "%s", line->name);
    else if (line->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_SKIPPED)
        h->is_blocked = line->result == MUSTER_RESULT_SKIPPED_NOT_LEADER
                            ? h->is_blocked
                            : needs_operator(line->result);
    if (line->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_ENDED && h->action[0]) {
        h->has_result = true;
        h->result = line->result;
    }
    if (stopped && !h->stopped && !run->node[line->subject].now.is_paused)
        repair_note_progress(run->world);
    h->stopped = stopped ? stopped : h->stopped;
}

/* A daemon or a store that is paused may keep any action from running. */
static bool can_repair(const struct native_run *run)
{
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (run->node[p].now.is_paused && !hang_of(run, p))
            return false;
    return true;
}

static bool is_owed(const struct native_deployment *x, const struct native_machine *m)
{
    const struct native_hang *h = &m->hang;
    if (x->has_probe && !h->has_shown)
        return true;
    if (h->is_of_primary)
        return false;
    if (h->stopped)
        return true;
    if (x->uses_systemctl || (h->is_blocked && !h->action[0]))
        return false;
    return x->repairs_subject && (x->has_probe || !native_machine_is_healthy(m));
}

static void explain(const struct native_node *n, const struct native_machine *m, char *text,
                    size_t size)
{
    const struct native_hang *h = &m->hang;
    if (!n->now.is_paused)
        (void)snprintf(text, size, "it was killed, but is not healthy again");
    else if (h->stopped && h->stopped != n)
        (void)snprintf(text, size, "'%s' stops the service on %s instead; give it `runs_on: "
                                   "subject`", h->action, h->stopped->name);
    else if (h->has_result && h->result == MUSTER_RESULT_TIMED_OUT)
        (void)snprintf(text, size, "it still hangs, and '%s' has reached its `timeout`", h->action);
    else if (h->stopped)
        (void)snprintf(text, size, "it still hangs, and does not react to the signal of '%s'; send "
                                   "SIGKILL", h->action);
    else if (h->action[0])
        (void)snprintf(text, size, "it still hangs, although '%s' has run for it. If that is "
                                   "only meant to fail over, give it `runs_on: leader`", h->action);
    else if (native_machine_is_healthy(m))
        (void)snprintf(text, size, "it still hangs, and its health probe does not notice that; "
                                   "probe something that needs an answer from the service");
    else
        (void)snprintf(text, size, "it still hangs, and no action has started for it%s",
                       n->run->deployment->has_probe ? "" : "; a stale health file starts none");
}

static const char *why_not_repaired(const struct native_deployment *x,
                                    const struct native_machine *m)
{
    if (m->hang.is_of_primary)
        return "it is the busiest of its peers, and a primary need only be replaced";
    if (m->hang.action[0] && x->uses_systemctl)
        return "its action needs systemd";
    if (m->hang.action[0])
        return "the config promises only a failover";
    if (m->hang.is_blocked)
        return "a rule of the config holds back its action";
    return native_machine_is_healthy(m) ? "its health does not show the hang"
                                        : "no action starts for it";
}

static void check(const struct native_node *n, struct recovery_status *status)
{
    const struct native_deployment *x = n->run->deployment;
    struct native_machine *m = &n->run->deployment->machine[n->index];
    struct native_hang *h = &m->hang;
    char reason[256];
    h->has_shown |= h->is_noticed || !native_machine_is_healthy(m);
    if (!n->now.is_paused && native_machine_is_healthy(m)) {
        repair_note_outcome(n->run->world, NULL);
    } else if (is_owed(x, m)) {
        explain(n, m, reason, sizeof reason);
        recovery_report(status, RECOVERY_STUCK, EVIDENCE(NOT_REPAIRED, .node = n->name),
                        "waited %" PRIu64 " s for the repair of %s: %s",
                        (native_now() - h->since) / MUSTER_SECOND, n->name, reason);
    } else if (h->is_of_primary && !x->repairs_subject) {
        repair_note_outcome(n->run->world, why_not_repaired(x, m));
    } else if (x->has_health_action && !native_machine_is_healthy(m) && !h->has_result &&
               !h->is_blocked) {
        repair_note_outcome(n->run->world, why_not_repaired(x, m));
        recovery_report(status, RECOVERY_UNCERTAIN, NULL, "no action has ended for %s", n->name);
    } else if (n->now.is_paused) {
        repair_note_outcome(n->run->world, why_not_repaired(x, m));
        muster_remark_shown(n->run->world, false,
                            "the repair of a service that hangs was not judged: %s",
                            why_not_repaired(x, m));
    }
}

void native_check_repairs(void *self, struct recovery_status *status)
{
    const struct native_run *run = self;
    for (uint32_t p = 0; run->deployment && p < run->scenario->members; p++) {
        const struct native_hang *h = hang_of(run, p);
        if (h && h->since > 0 && can_repair(run))
            check(&run->node[p], status);
    }
}
