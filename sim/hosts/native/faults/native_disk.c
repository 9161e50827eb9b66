/* SPDX-License-Identifier: Apache-2.0 */
/* Applies crashes and the `disk` verb to the supervisor's disks. */
#include "sim/hosts/native/native_run.h"

#include "sim/scenario/spared_files.h"
#include "sim/supervisor/containers.h"
#include "sim/world/draws.h"
#include "sim/world/timeline/faults_end.h"

#include <errno.h>
#include <signal.h>
#include <sys/wait.h>

/* Time without faults after which an I/O error no longer explains an exit. */
#define EXCUSE_MAX (30 * MUSTER_SECOND)
#define REFUSALS                                                                                   \
    (LAYER_BIT(NODE_DISK_FULL) | LAYER_BIT(NODE_DISK_ERROR) | LAYER_BIT(NODE_DISK_READ_ONLY))

static bool covers(const struct muster_entry *e, int node, const char *path)
{
    return !e || !e->disk.files ||
           native_path_matches((uint32_t)node, e->disk.files, muster_text_bytes(path), true);
}

/* ---- lasting faults ---- */

static int error_of(const struct muster_entry *e, enum muster_supervisor_disk_operation operation)
{
    const enum muster_disk_fault fault = e->disk.fault;
    switch (operation) {
    case MUSTER_SV_READ:
        return fault == MUSTER_DISK_FAULT_ERROR && e->disk.fails != MUSTER_FAILS_SYNCS ? EIO : 0;
    case MUSTER_SV_SYNC:
        if (fault == MUSTER_DISK_FAULT_READ_ONLY)
            return EROFS;
        return fault == MUSTER_DISK_FAULT_ERROR && e->disk.fails != MUSTER_FAILS_READS ? EIO : 0;
    case MUSTER_SV_CHANGE:
        return fault == MUSTER_DISK_FAULT_READ_ONLY ? EROFS : 0;
    case MUSTER_SV_ALLOCATE:
        return fault == MUSTER_DISK_FAULT_FULL ? ENOSPC : 0;
    }
    return 0;
}

static int disk_error(void *self, int node, enum muster_supervisor_disk_operation operation,
                      const char *path)
{
    struct native_run *run = self;
    int error = 0;
    for (const struct layer *l = run->world->process[node].layers; l; l = l->above) {
        if (!(LAYER_BIT(l->sets.parameter) & REFUSALS))
            continue;
        const struct muster_entry *e = &run->scenario->timeline[l->by - 1];
        if (error_of(e, operation) && covers(e, node, path)) {
            error = error_of(e, operation);
            for (uint32_t p = (uint32_t)node; p < run->scenario->members; p++)
                run->node[p].now.has_met_disk_error |= run->node[p].machine == &run->node[node];
            muster_outside_acted(run->world, e);
        }
    }
    return error;
}

/* The end tells the repetitions of an entry apart. */
static uint64_t full_disk(void *self, int node, const char *path)
{
    const struct native_run *run = self;
    uint64_t fault = 0;
    for (const struct layer *l = run->world->process[node].layers; l; l = l->above)
        if (l->sets.parameter == NODE_DISK_FULL &&
            covers(&run->scenario->timeline[l->by - 1], node, path))
            fault = (uint64_t)l->ends << 16 ^ l->by;
    return fault;
}

static int64_t sync_time(void *self, int node, const char *path)
{
    struct native_run *run = self;
    struct process *x = &run->world->process[node];
    muster_dur delay = 0;
    for (const struct layer *l = x->layers; l && path; l = l->above) {
        if (l->sets.parameter != NODE_DISK_DELAY)
            continue;
        const struct muster_entry *e = &run->scenario->timeline[l->by - 1];
        if (covers(e, node, path)) {
            const bool hangs = e->disk.latency == MUSTER_NEVER;
            muster_outside_acted(run->world, e);
            if (hangs && l->ends == MUSTER_NEVER)
                return MUSTER_SUPERVISOR_HANGS;
            delay = hangs ? muster_time_since(l->ends, native_now()) : e->disk.latency;
            x->disk_free = muster_time_max(x->disk_free, native_now() + delay);
        }
    }
    return (int64_t)(world_draw(run->world, &run->scenario->disk, &x->disks) + delay);
}

static bool spares_file(void *self, int node, const char *name)
{
    const struct native_run *run = self;
    const struct muster_spared_files *x = run->scenario->spared;
    return x && muster_file_is_spared(x, (uint32_t)node, name, muster_world_now(run->world));
}

void native_disk_options(const struct muster_world *w, struct muster_supervisor_options *options)
{
    const struct muster_scenario *s = w->scenario;
    const enum muster_supervisor_disk_model models[] = {
        [MUSTER_MODEL_DURABLE] = MUSTER_SV_DURABLE,
        [MUSTER_MODEL_LINUX] = w->seed % 2 ? MUSTER_SV_XFS : MUSTER_SV_EXT4,
        [MUSTER_MODEL_EXT4] = MUSTER_SV_EXT4,
        [MUSTER_MODEL_XFS] = MUSTER_SV_XFS,
        [MUSTER_MODEL_POSIX] = MUSTER_SV_POSIX};
    options->disk_model = models[s->disk_model];
    options->callbacks.disk_error = disk_error;
    options->callbacks.full_disk = full_disk;
    options->callbacks.sync_time = s->disk_model == MUSTER_MODEL_DURABLE ? NULL : sync_time;
    options->callbacks.spares_file = spares_file; /* a branch of a snapshot may spare some */
    options->has_read_faults = native_has_read_faults(s);
}

bool native_has_read_faults(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_DISK && error_of(&s->timeline[i], MUSTER_SV_READ))
            return true;
    return false;
}

bool native_disk_is_failing(const struct native_node *n)
{
    const struct layer *l = n->run->world->process[n->machine->index].layers;
    while (l && !(LAYER_BIT(l->sets.parameter) & REFUSALS))
        l = l->above;
    return l != NULL;
}

bool native_disk_excuses(const struct native_node *n, int status)
{
    const bool aborts = WIFSIGNALED(status) ? WTERMSIG(status) == SIGABRT
                                            : WEXITSTATUS(status) == 128 + SIGABRT;
    const bool is_recent = native_now() <= world_undisturbed_since(n->run->world) + EXCUSE_MAX;
    const bool is_damaged = n->machine->disk.is_damaged && status != 0;
    return ((n->now.has_met_disk_error && is_recent) || is_damaged) &&
           (aborts || !service_is_fatal(status));
}

/* ---- faults that change the content ---- */

struct altered_files {
    int node;
    const struct muster_entry *entry, *dump;
};

static bool both_cover(const void *cookie, const char *path)
{
    const struct altered_files *x = cookie;
    return covers(x->entry, x->node, path) && covers(x->dump, x->node, path);
}

/* `e` may be null. */
static void alter(struct native_node *n, enum muster_supervisor_alteration how,
                  const struct muster_entry *e)
{
    const struct muster_entry *dump = how == MUSTER_SV_RESTORE ? n->disk.dump : NULL;
    const struct altered_files altered = {.node = (int)n->index, .entry = e, .dump = dump};
    const struct muster_supervisor_files files = {.matches = both_cover, .cookie = &altered};
    const bool is_partial = (e && e->disk.files) || (dump && dump->disk.files);
    if (!muster_supervisor_alter_disk((int)n->index, how, is_partial ? &files : NULL))
        return;
    if (e)
        muster_outside_acted(n->run->world, e);
    if (dump)
        muster_outside_acted(n->run->world, dump);
    n->disk.is_damaged = is_partial || how == MUSTER_SV_ROT || (dump && n->disk.was_damaged);
    if (!is_partial && how != MUSTER_SV_ROT) {
        n->is_set_up = dump && n->disk.was_set_up;
        n->is_initialized = n->is_committed = dump != NULL;
        if (n->image && !n->disk.dump)
            muster_supervisor_discard_volumes((int)n->index);
        n->rendered = dump ? n->disk.was_rendered : NULL;
    }
}

static void replace_disk(struct native_node *n)
{
    const uint32_t *index = (const void *)n->disk.waiting.at;
    for (size_t i = 0; i < n->disk.waiting.used / sizeof *index; i++) {
        const struct muster_entry *e = &n->run->scenario->timeline[index[i]];
        alter(n, e->disk.fault == MUSTER_DISK_FAULT_LOST ? MUSTER_SV_ERASE : MUSTER_SV_RESTORE, e);
    }
    n->disk.waiting.used = 0;
}

static bool has_running_neighbor(const struct native_node *n)
{
    for (const struct native_node *x = n + 1; x < n->run->node + n->run->scenario->members; x++)
        if (x->machine == n && x->now.phase > NODE_WAITS)
            return true;
    return false;
}

void native_alter_disk(void *self, uint32_t node, const struct muster_entry *e)
{
    struct native_node *n = &((struct native_run *)self)->node[node];
    const uint32_t index = (uint32_t)(e - n->run->scenario->timeline);
    if (e->disk.fault == MUSTER_DISK_FAULT_ROT) {
        alter(n, MUSTER_SV_ROT, e);
    } else if (e->disk.fault == MUSTER_DISK_FAULT_DUMP) {
        (void)muster_supervisor_alter_disk((int)node, MUSTER_SV_DUMP, NULL);
        n->disk.dump = e;
        n->disk.was_set_up = n->is_set_up;
        n->disk.was_damaged = n->disk.is_damaged;
        n->disk.was_rendered = n->rendered;
    } else {
        muster_buffer_append(&n->disk.waiting, &index, sizeof index);
        if (n->now.phase <= NODE_WAITS && !has_running_neighbor(n))
            replace_disk(n);
    }
}

bool native_is_setting_up(const struct native_node *n)
{
    return n->now.phase == NODE_SETS_UP ||
           (n->now.phase == NODE_RUNS && native_is_initializing(n) && !n->is_committed);
}

static void lose_unsynced(const struct native_node *n, bool is_torn)
{
    const struct muster_entry *e = n->run->entry;
    const struct muster_spared_files *x = n->run->scenario->spared;
    const enum muster_supervisor_survivors of_tear =
        e && e->verb == MUSTER_DO_CRASH && e->crash.keeps_metadata ? MUSTER_SV_KEEP_METADATA
                                                                   : MUSTER_SV_KEEP_RANDOM;
    muster_supervisor_lose_unsynced((int)n->index, is_torn ? of_tear : MUSTER_SV_KEEP_SYNCED,
                                    x && x->part == MUSTER_SPARE_CONTENTS,
                                    x && x->part == MUSTER_SPARE_NAMES);
}

void native_disk_crash(struct native_node *n, enum muster_disk_crash how)
{
    const char *spared = muster_supervisor_spared_volume((int)n->index);
    if (spared && how != MUSTER_DISK_CACHED)
        service_warn(n->run->world, "a crash spared the volume '%.24s', which has other mounts; to "
                                    "accept that: `shared: true`", spared);
    if (how == MUSTER_DISK_CACHED && has_running_neighbor(n))
        return;
    if (how == MUSTER_DISK_GONE || native_is_setting_up(n))
        alter(n, MUSTER_SV_ERASE, NULL);
    else if (how == MUSTER_DISK_KEPT || how == MUSTER_DISK_TORN)
        lose_unsynced(n, how == MUSTER_DISK_TORN);
    replace_disk(n);
}
