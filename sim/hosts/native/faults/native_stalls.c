/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which threads the `stall` entries delay. At system calls, it is one at a time. */
#include "sim/hosts/native/native_run.h"

#include "sim/hosts/native/faults/native_place_stalls.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/timeline/stall_places.h"
#include "sim/world/world_inside.h"

static void update_watch(const struct native_node *n)
{
    unsigned calls = 0;
    for (const struct native_trap *trap = n->traps; trap; trap = trap->next)
        if (native_now() < trap->until)
            calls |= trap->entry->stall.call ? 1U << trap->entry->stall.call : ~0U;
    muster_supervisor_watch_calls((int)n->index, calls);
}

void native_stall(void *self, uint32_t node, const struct muster_entry *e)
{
    struct native_run *run = self;
    struct native_node *n = &run->node[node];
    struct native_trap **place = &n->traps;
    assert(e->verb == MUSTER_DO_STALL && (e->lasts > 0 || e->stall.by > 0));
    if (muster_stalls_at_places(e)) {
        native_place_stalls_arm(n, e);
        return;
    }
    while (*place && (*place)->entry != e)
        place = &(*place)->next;
    if (!*place)
        *place = muster_memory_take(&run->memory, sizeof **place);
    const bool follows_thread =
        e->stall.call == 0 && e->delay == 0 && run->trigger == n->last_call.record;
    **place = (struct native_trap){.next = (*place)->next,
                                   .entry = e,
                                   .fired = run->world->because,
                                   .until = e->lasts ? run->world->now + e->lasts : MUSTER_NEVER,
                                   .thread = follows_thread ? n->last_call.thread : 0};
    update_watch(n);
}

static bool is_file(int node, const char *glob, const char *path)
{
    return path && native_path_matches((uint32_t)node, glob, muster_text_bytes(path), true);
}

static bool catches(const struct native_trap *trap, const struct muster_supervisor_site *site)
{
    const struct muster_entry *e = trap->entry;
    return native_now() < trap->until && (!trap->thread || trap->thread == site->thread) &&
           (e->stall.call == 0 || e->stall.call == site->call) &&
           (e->stall.point != 0) == site->is_after &&
           (!e->stall.file || is_file(site->node, e->stall.file, site->path[0]) ||
            is_file(site->node, e->stall.file, site->path[1]));
}

int64_t native_stall_delay(void *self, const struct muster_supervisor_site *site)
{
    struct native_node *n = &((struct native_run *)self)->node[site->node];
    const bool is_spared = n->now.stall.trap || world_is_prolonged(n->run->world);
    struct native_trap *trap = is_spared ? NULL : n->traps;
    while (trap && !catches(trap, site))
        trap = trap->next;
    if (!trap)
        return 0;
    const muster_dur by = trap->entry->stall.by, left = trap->until - native_now();
    const muster_dur delay = by ? muster_time_min(by, left) : left;
    n->now.stall.trap = trap;
    n->now.stall.until = native_now() + delay;
    if (!trap->entry->lasts)
        trap->until = 0;
    return (int64_t)delay;
}

void native_stalled(struct native_node *n, const struct muster_supervisor_event *e)
{
    struct muster_world *w = n->run->world;
    const struct native_trap *trap = n->now.stall.trap;
    struct muster_record r = {.kind = MUSTER_EVENT_THREAD_STALLED,
                              .thread = (uint64_t)e->thread,
                              .thread_stalled.delay = n->now.stall.until - (muster_time)e->time,
                              .data = {(const uint8_t *)e->data, e->size},
                              .stack = e->stack};
    native_place_stalls_describe(n, &r);
    if (!trap)
        return; /* an earlier event of this step has ended the incarnation */
    r.cause = trap->fired;
    muster_outside_acted(w, trap->entry);
    world_fault_lasts(w, n->now.stall.until);
    n->run->leaders.node[n->index].is_waking = true; /* this thread may be the one to step down */
    if (n->now.kill_at)
        n->now.kill_at += r.thread_stalled.delay;
    native_wake_at(n->run, n->now.stall.until);
    (void)native_record(n, r);
}

bool native_stall_tick(struct native_node *n)
{
    const struct native_trap *trap = n->now.stall.trap;
    update_watch(n);
    if (!trap)
        return false;
    if (native_now() < n->now.stall.until) {
        native_wake_at(n->run, n->now.stall.until);
        return false;
    }
    n->now.stall.trap = NULL;
    (void)native_record(n, (struct muster_record){.kind = MUSTER_EVENT_THREAD_RESUMED,
                                                  .cause = trap->fired});
    return true;
}
