/* SPDX-License-Identifier: Apache-2.0 */
/* Applies the world's faults to the supervisor's nodes and packets. */
#include "sim/hosts/native/native_run.h"

#include "sim/hosts/native/load/native_preparation.h"
#include "sim/hosts/native/watch/native_coverage.h"
#include "sim/hosts/native/watch/native_deployment.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/reply_faults.h"
#include "sim/supervisor/code/stacks.h"
#include "sim/supervisor/listeners.h"
#include "sim/supervisor/loops.h"
#include "sim/scenario/decrypted_nodes.h"
#include "sim/world/machines/network.h"

/* ---- packets ---- */

uint32_t native_endpoint_of(struct native_run *run, int node, int peer)
{
    const int members = (int)run->scenario->members;
    if (node == MUSTER_SUPERVISOR_DNS)
        return run->world->endpoints; /* see muster_world_endpoints */
    return node < members ? (uint32_t)node
                          : native_redis_endpoint(run, (uint32_t)peer, (uint32_t)(node - members));
}

bool native_is_cut(void *self, int from, int to)
{
    struct native_run *run = self;
    struct muster_world *w = run->world;
    const uint32_t a = native_endpoint_of(run, from, to), b = native_endpoint_of(run, to, from);
    const uint32_t loss = w->link[way(w, a, b)].loss_ppm;
    if (muster_outside_is_cut(w, a, b))
        return true;
    if (loss == 0 || a >= w->process_count || b >= w->process_count ||
        !muster_random_chance(&run->random[from], loss))
        return false;
    layers_observe(w, *network_layers(w, a, b), LAYER_BIT(LINK_LOSS), 0);
    return true;
}

int64_t native_latency(void *self, int from, int to, size_t size)
{
    struct native_run *run = self;
    return (int64_t)muster_outside_latency(run->world, native_endpoint_of(run, from, to),
                                           native_endpoint_of(run, to, from), size,
                                           &run->random[from]);
}

bool native_disturb_datagram(void *self, int from, int to, int64_t *ret_delay)
{
    struct native_run *run = self;
    struct muster_world *w = run->world;
    const uint32_t a = native_endpoint_of(run, from, to), b = native_endpoint_of(run, to, from);
    const struct muster_link_config *l = &w->link[way(w, a, b)];
    struct muster_random *r = &run->random[from];
    if (l->reorder_ppm > 0 && muster_random_chance(r, l->reorder_ppm)) {
        *ret_delay = (int64_t)(l->latency.min + muster_random_below(r, 10 * (l->latency.max + 1)));
        layers_observe(w, *network_layers(w, a, b), LAYER_BIT(LINK_REORDER), 0);
    }
    if (l->duplicate_ppm == 0 || !muster_random_chance(r, l->duplicate_ppm))
        return false;
    layers_observe(w, *network_layers(w, a, b), LAYER_BIT(LINK_DUPLICATE), 0);
    return true;
}

/* ---- streams ---- */

static const struct layer *layers_of(const struct native_run *run, int node)
{
    return (uint32_t)node < run->scenario->members ? run->world->process[node].layers : NULL;
}

bool native_has_short_reads(void *self, int node)
{
    struct native_run *run = self;
    layers_observe(run->world, layers_of(run, node), LAYER_BIT(NODE_SHORT_READS), 0);
    return layers_value(layers_of(run, node), NODE_SHORT_READS, false);
}

bool native_decrypts(void *self, int node)
{
    const struct muster_scenario *s = ((const struct native_run *)self)->scenario;
    return (uint32_t)node < s->members &&
           muster_member_set_has(muster_decrypted_nodes(s, NULL), (uint32_t)node);
}

int native_proxy_status(void *self, int node, const char *unsupported)
{
    struct native_run *run = self;
    const int status = (int)layers_value(layers_of(run, node), NODE_HTTP_STATUS, 0);
    if (status != 0 && unsupported && strcmp(unsupported, "TLS") == 0)
        service_warn(run->world, "`answer` cannot change requests to %s that use TLS; list it "
                                 "under `decrypt`, and let it read its key from a PEM file such as "
                                 "tls.key", run->node[node].name);
    else if (status != 0 && unsupported)
        service_warn(run->world, "`answer` cannot change requests to %s that use %s; let its "
                                 "clients use HTTP/1.1", run->node[node].name, unsupported);
    if (unsupported)
        return 0;
    layers_observe(run->world, layers_of(run, node), LAYER_BIT(NODE_HTTP_STATUS), 0);
    return status;
}

bool native_spoils_reply(void *self, uint32_t entry)
{
    struct native_run *run = self;
    return muster_outside_strikes(run->world, &run->scenario->timeline[entry], native_now());
}

static void spoil_reply(const struct native_run *run, const struct muster_entry *e)
{
    static const struct muster_supervisor_reply ways[] = {
#define X(id, word, moment, ending, ...)                                                           \
    [MUSTER_REPLY_##id] = {MUSTER_SV_##moment, MUSTER_SV_BY_##ending},
        MUSTER_REPLY_FAULTS(X)
#undef X
    };
    const uint32_t entry = (uint32_t)(e - run->scenario->timeline);
    const struct muster_outside_write call = muster_outside_write_of(run->world, entry);
    muster_supervisor_spoil_reply(call.connection, call.offset, ways[e->reset.reply], entry);
}

/* ---- entries ---- */

/* A fault that is spent on `setup` leaves the program untested. */
static void warn_if_setting_up(const struct native_run *run, uint32_t node)
{
    const struct muster_entry *e = run->entry;
    if (e && !e->optional && !e->whenever && e->count <= 1 &&
        native_is_setting_up(&run->node[node]))
        service_warn(run->world, "the fault in line %u hit a node's setup, not its program; "
                                 "%s, or add `optional: true`",
                     e->mark.line, e->when ? "use `after: setup`" : "make it later");
}

void native_locate_fault(struct native_node *n)
{
    const struct native_run *run = n->run;
    if (!run->entry)
        n->fault_stack = NULL;
    else if (run->trigger && run->trigger == n->last_call.record && !run->entry->delay)
        n->fault_stack = n->last_call.stack;
    else
        n->fault_stack = muster_supervisor_busy_stack((int)n->index);
}

const char *native_fault_stack(void *self, uint32_t node)
{
    return ((struct native_run *)self)->node[node].fault_stack;
}

void native_kill(void *self, uint32_t node, enum muster_disk_crash disk)
{
    struct native_run *run = self;
    warn_if_setting_up(run, node);
    native_locate_fault(&run->node[node]);
    if (run->entry)
        native_repairs_forget(&run->node[node]);
    native_crash(&run->node[node], disk);
}

void native_slow(void *self, uint32_t node, muster_dur delay)
{
    struct native_run *run = self;
    muster_supervisor_slow((int)node, (int64_t)delay);
    if (delay > 0 && run->node[node].now.phase != NODE_IS_DOWN && run->entry)
        muster_outside_acted(run->world, run->entry);
}

void native_change_clock(void *, uint32_t node, enum muster_clock_which which, int64_t step,
                         int32_t drift_ppm)
{
    if (which == MUSTER_CLOCK_WALL) {
        muster_supervisor_step_clock((int)node, step);
        return;
    }
    muster_supervisor_step_monotonic((int)node, step);
    muster_supervisor_drift((int)node, drift_ppm);
}

bool native_reset(void *self, uint32_t node, const struct muster_entry *e)
{
    struct native_run *run = self;
    if (e->verb == MUSTER_DO_STORE)
        return e->store.fault == MUSTER_STORE_RESET && native_redis_reset(run, node);
    if (e->reset.reply) {
        spoil_reply(run, e);
        return false;
    }
    if (e->reset.connection || e->reset.endpoint.kind == MUSTER_AT_STORE)
        return native_redis_reset(run, node);
    const int other = e->reset.endpoint.index == MUSTER_ANY ? MUSTER_SUPERVISOR_REMOTE
                                                            : (int)e->reset.endpoint.index;
    return (e->reset.silent ? muster_supervisor_silence : muster_supervisor_reset)((int)node,
                                                                                   other) > 0;
}

void native_faults_open(struct native_run *run)
{
    native_coverage_open();
    native_deployment_open(run);
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        if (muster_machine_of(run->scenario, p) != p)
            continue;
        muster_supervisor_step_clock((int)p, run->scenario->clock[p].wall_offset);
        muster_supervisor_step_monotonic((int)p, (int64_t)run->scenario->clock[p].offset);
        muster_supervisor_drift((int)p, run->scenario->clock[p].drift_ppm);
    }
}

void native_faults_settle(struct native_run *run)
{
    if (run->entry && run->entry->verb == MUSTER_DO_STORE)
        native_redis_follow(run);
    run->entry = NULL;
}

static void release_syncs(const struct native_run *run, uint32_t entry)
{
    const struct entry_state *state = &run->world->entry[entry];
    for (uint32_t i = 0; i < state->count; i++)
        muster_supervisor_release_syncs(state->found[i]);
}

static void note_disturbance(struct native_run *run)
{
    for (struct native_node *n = run->node; n < run->node + run->scenario->members; n++)
        n->now.disturbed = muster_time_min(n->now.disturbed, native_now());
}

void native_on_record(void *self, const struct muster_record *r)
{
    struct native_run *run = self;
    if (r->kind == MUSTER_EVENT_FIRED || r->kind == MUSTER_EVENT_ENDED) {
        native_faults_settle(run);
        run->entry = &run->scenario->timeline[r->fired.entry];
        run->trigger = r->cause;
        for (uint32_t p = 0; r->cause && !run->entry->delay && p < run->scenario->members; p++)
            if (run->node[p].last_call.record == r->cause && run->entry->verb != MUSTER_DO_NAME &&
                run->entry->verb != MUSTER_DO_EXEC)
                warn_if_setting_up(run, p);
        if (r->kind == MUSTER_EVENT_ENDED && muster_fault_of(run->entry) == MUSTER_FAULT_NO_REPLY)
            muster_supervisor_release_replies((uint32_t)r->fired.entry);
        if (r->kind == MUSTER_EVENT_ENDED && majority_hangs_disk(run->entry))
            release_syncs(run, (uint32_t)r->fired.entry);
        native_actions_review(run, true);
        native_coverage_fired(run->entry);
        native_preparation_note_entry(run, run->entry);
        if (r->kind == MUSTER_EVENT_FIRED && muster_fault_of(run->entry) != MUSTER_FAULT_NONE)
            note_disturbance(run);
        run->saw_fault = recovery_wait_has_had_fault(run->world);
        muster_supervisor_hurry_retries();
    }
}
