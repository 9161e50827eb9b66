/* SPDX-License-Identifier: Apache-2.0 */
/* Freezes a run and branches it: see snapshot.h. */
#include "sim/supervisor/snapshot.h"

#include "sim/supervisor/code/breakpoints.h"
#include "sim/supervisor/fs/saved_files.h"
#include "sim/supervisor/tracee/frozen_process.h"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>

static void *saved_shared; /* a copy of sv.shared, without its alignment */

bool muster_supervisor_can_freeze(void)
{
    const struct sv_thread *t;
    for (int i = 0; i < sv.node_count; i++)
        TAILQ_FOREACH (t, &sv.nodes[i]->threads, in_node)
            if (t->delivering.si_signo || (t->in_call && t->call.child) || !t->process->executable)
                return false;
    return !sv.suspended && !sv.error[0];
}

bool muster_supervisor_freeze(void)
{
    struct rlimit descriptors; /* we hold a duplicate of each that a program has */
    assert(muster_supervisor_can_freeze());
    if (setjmp(sv.on_error))
        return false;
    if (getrlimit(RLIMIT_NOFILE, &descriptors) == 0)
        setrlimit(RLIMIT_NOFILE, &(struct rlimit){descriptors.rlim_max, descriptors.rlim_max});
    sv_watchdog_close();
    saved_shared = memcpy(sv_alloc(sizeof *sv.shared), sv.shared, sizeof *sv.shared);
    sv_files_save();
    sv_processes_freeze();
    sv_collect(false);
    return true;
}

static _Noreturn void become_branch(pid_t parent, void (*run)(void *cookie), void *cookie)
{
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    if (getppid() != parent)
        _exit(1);
    if (setjmp(sv.on_error)) {
        stpcpy(sv.shared->path[0], sv.error);
        _exit(2);
    }
    sv_files_reopen();
    sv_processes_thaw();
    sv_files_release();
    sv_tree_release();
    sv_watchdog_open();
    run(cookie);
    _exit(0);
}

static void run_branch(void (*run)(void *cookie), void *cookie, uint64_t *cpu)
{
    const pid_t parent = getpid();
    int status = 0;
    memcpy(sv.shared, saved_shared, sizeof *sv.shared);
    while (recv(sv.courier[1], NULL, 0, 0) == 0) /* what a failed program has not picked up */
        continue;
    sv_files_roll_back();
    sv_pin_to_processor();
    sv_breakpoints_prune();
    sv_processes_fork();
    const pid_t branch = (pid_t)sv_require(fork(), "fork");
    if (branch == 0)
        become_branch(parent, run, cookie);
    TEMP_FAILURE_RETRY(waitpid(branch, &status, 0));
    *cpu += sv_processes_reap();
    while (waitpid(-1, NULL, WNOHANG | __WALL) > 0) /* orphans of the copies */
        continue;
    sv_unpin_from_processor();
    if (status != 0)
        sv_fail(NULL, status == 2 << 8 ? sv.shared->path[0] : "a restored run crashed");
    sv_collect(false);
}

bool muster_supervisor_branch(void (*run)(void *cookie), void *cookie, uint64_t *cpu)
{
    assert(!sv.error[0]);
    if (setjmp(sv.on_error) == 0)
        run_branch(run, cookie, cpu);
    return !sv.error[0];
}
