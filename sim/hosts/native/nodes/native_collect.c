/* SPDX-License-Identifier: Apache-2.0 */
/* Stops programs gracefully once a run is over, and saves their `collect` mounts. */
#include "sim/hosts/native/native_run.h"

#include "sim/hosts/command/collection.h"
#include "sim/world/world_inside.h"

#include <errno.h>
#include <ftw.h>
#include <sys/wait.h>
#include <unistd.h>

#define OPEN_DIRECTORIES 16

static struct muster_collection *wanted;

void native_collect(struct muster_collection *collection)
{
    wanted = collection;
}

static void warn(const struct native_node *n, const char *text)
{
    wanted->warn(wanted, n->name, text);
}

/* ---- the supervisor's callbacks, without faults and records ---- */

static bool is_never_cut(void *self, int from, int to)
{
    (void)self, (void)from, (void)to;
    return false;
}

static int64_t fixed_latency(void *self, int from, int to, size_t size)
{
    (void)self, (void)from, (void)to, (void)size;
    return MUSTER_MILLISECOND;
}

static int no_disk_error(void *self, int node, enum muster_supervisor_disk_operation operation,
                         const char *path)
{
    (void)self, (void)node, (void)operation, (void)path;
    return 0;
}

static int64_t no_stall(void *self, const struct muster_supervisor_site *site)
{
    (void)self, (void)site;
    return 0;
}

static void on_event(void *self, const struct muster_supervisor_event *e)
{
    struct native_run *run = self;
    if (e->kind != MUSTER_SV_EXITED)
        return;
    struct native_node *n = &run->node[e->node];
    if (e->process.id == n->now.program && service_is_fatal(e->process.status))
        warn(n, "crashed during the final stop, so files may be missing");
}

/* ---- stopping ---- */

/* Nodes without such a mount keep running, because the others may need them to shut down. */
static void begin_stop(struct native_node *n)
{
    const int node = (int)n->index;
    muster_supervisor_pause(node, false);
    muster_supervisor_slow(node, 0);
    if (!n->collects)
        return;
    if (!n->now.kill_at && n->now.program)
        muster_supervisor_signal(node, n->now.program, muster_service_stop_signal(n->config));
    n->now.kill_at = muster_time_max(native_now(), n->now.stall.until) + n->config->stop_timeout;
}

/* Kill the programs that are overdue. Returns the next deadline, or MUSTER_NEVER. */
static muster_time check_stops(struct native_run *run)
{
    muster_time next = MUSTER_NEVER;
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        const struct native_node *n = &run->node[p];
        if (!n->collects || !muster_supervisor_program_runs((int)p, n->now.program))
            continue;
        if (native_now() < n->now.kill_at) {
            next = muster_time_min(next, n->now.kill_at);
        } else {
            warn(n, "was killed after stop_timeout, so files may be missing; check stop_signal");
            muster_supervisor_kill((int)p, false);
        }
    }
    return next;
}

void native_collect_stop(struct native_run *run)
{
    if (!wanted)
        return;
    const struct muster_service_config *config = run->scenario->config;
    muster_outside_fail(run->world, MUSTER_CAUSE_INTERNAL, "collected", ""); /* ends all checks */
    run->is_collecting = true;
    muster_supervisor_set_callbacks(&(struct muster_supervisor_callbacks){
        .is_cut = is_never_cut,
        .latency = fixed_latency,
        .event = on_event,
        .disk_error = no_disk_error,
        .dns_fault = config->has_dns ? native_no_dns_fault : NULL,
        .stall = no_stall});
    for (uint32_t p = 0; p < run->scenario->members; p++)
        begin_stop(&run->node[p]);
    for (muster_time next; (next = check_stops(run)) != MUSTER_NEVER;) {
        run->world->now = muster_time_max(run->world->now, native_now()); /* the clock of Redis */
        if (run->due <= native_now()) {
            run->due = MUSTER_NEVER;
            native_redis_tick(run);
        }
        if (!muster_supervisor_step((int64_t)muster_time_min(next, run->due))) {
            wanted->warn(wanted, "the final stop failed:", muster_supervisor_error());
            return;
        }
    }
}

/* ---- saving ---- */

static int is_file(const char *path, const struct stat *status, int type, struct FTW *position)
{
    (void)path, (void)status, (void)position;
    return type != FTW_D;
}

/* cp prints the reason for a failure. */
static bool copy_tree(const char *from, const char *to)
{
    int status = -1;
    const pid_t pid = fork();
    if (pid == 0) {
        execlp("cp", "cp", "-RP", "--", from, to, (char *)NULL);
        perror("cp");
        _exit(127);
    }
    while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR)
        continue;
    return status == 0;
}

void native_collect_save(const struct native_run *run)
{
    char all[PATH_MAX + sizeof MUSTER_SUPERVISOR_OUTPUT], own[sizeof all + NAME_MAX + 1];
    if (!wanted)
        return;
    assert(run->is_collecting);
    (void)snprintf(all, sizeof all, "%s" MUSTER_SUPERVISOR_OUTPUT, run->folder.path);
    for (uint32_t p = 0; p < run->scenario->members; p++) {
        const struct native_node *n = &run->node[p];
        (void)snprintf(own, sizeof own, "%s/%s", all, n->name);
        if (n->collects && n->now.program && nftw(own, is_file, OPEN_DIRECTORIES, FTW_PHYS) == 0)
            warn(n, "left no files to collect; does it exit normally on its stop_signal?");
    }
    wanted->is_saved = access(all, F_OK) != 0 || copy_tree(all, wanted->directory);
}
