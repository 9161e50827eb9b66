/* SPDX-License-Identifier: Apache-2.0 */
/* Restart policies, with the back-off of Docker's restart manager. */
#include "sim/hosts/native/nodes/native_lifecycle.h"

#include "config/yaml/fields.h"
#include "sim/hosts/command/config/command_daemon.h"
#include "sim/stretch.h"

#define BACKOFF_MIN (100 * MUSTER_MILLISECOND)
#define BACKOFF_MAX (60 * MUSTER_SECOND)
#define STABLE_TIME (10 * MUSTER_SECOND) /* a program that has run so long gets the minimum again */

bool native_restarts(const struct native_node *n, int status)
{
    const uint32_t attempts = n->config->restart.attempts;
    switch (n->config->restart.policy) {
    case RESTART_UNSTATED:
        return service_restarts_after(n->config, status);
    case RESTART_ON_FAILURE:
        return status != 0 && (attempts == 0 || n->restarts.count < attempts);
    case RESTART_ALWAYS:
        return true;
    case RESTART_NO:
        break;
    }
    return false;
}

muster_dur native_restart_delay(struct native_node *n)
{
    assert(n->incarnations.started != MUSTER_NEVER);
    const bool was_stable = native_now() >= n->incarnations.started + STABLE_TIME;
    n->restarts.backoff = n->restarts.count++ == 0 || was_stable
                              ? BACKOFF_MIN
                              : muster_time_min(2 * n->restarts.backoff, BACKOFF_MAX);
    const muster_dur delay =
        n->config->restart_after ? n->config->restart_after : n->restarts.backoff;
    return muster_stretch_pause(muster_stretch_of(n->run->scenario->root), native_now(), delay);
}

/* A migration often runs in the image of its server, so that image's health check and ports make a
 * server only of a node that has lived up to them. */
bool native_is_job(const struct native_node *n)
{
    const struct muster_service_config *c = n->config;
    if (n->restarts.finished == c)
        return true;
    if (c->restart.policy == RESTART_UNSTATED)
        return false;
    if (c->ready.exits || muster_field_value(c->keys, "server"))
        return c->ready.exits || !c->restart.is_server;
    if (muster_field_value(c->keys, "ready") && !c->ready.at_once)
        return false;
    return !n->has_listened && !(c->ready.command.word[0] && n->passed_at);
}

bool native_may_finish(const struct native_node *n)
{
    return native_is_job(n) && !native_restarts(n, 0);
}

bool native_quits_early(const struct native_node *n)
{
    return n->config->restart.policy != RESTART_UNSTATED && !native_is_job(n) &&
           native_now() < n->incarnations.started + STABLE_TIME;
}

void native_restarts_finish(struct native_node *n)
{
    if (n->config->restart.policy != RESTART_UNSTATED && !n->run->saw_fault &&
        service_is_in_crash_loop(&n->incarnations, n->run->world))
        native_fail_with(n, &n->crash_loop, "%s is in a crash loop without a fault: it %s",
                         n->name, n->last_exit);
}
