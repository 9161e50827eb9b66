/* SPDX-License-Identifier: Apache-2.0 */
/* See debugger.h. */
#include "sim/supervisor/debugger.h"

#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <ftw.h>
#include <sys/mman.h>

#define COMMAND_SHOWN    60
#define OPEN_DIRECTORIES 16

static pid_t dying;

void muster_supervisor_stop_before_death(int pid)
{
    dying = pid;
}

void sv_before_fatal_signal(const struct sv_thread *t, int number)
{
    const uint64_t marker = SIGNAL_BIT(SIGTRAP) & ~t->process->actions.caught; /* trap_signal.c */
    /* Only the kernel knows whether a fault has reset the handler. */
    if (t->process->id == dying &&
        !(strtoull(sv_real_status(t->real_id, "SigCgt"), NULL, 16) & SIGNAL_BIT(number) & ~marker))
        sv_fail(t, "a process is about to die of a signal");
}

static long size_of(const struct sv_process *p)
{
    return strtol(sv_real_status(p->real_pid, "VmData"), NULL, 10);
}

static const struct sv_thread *choose_thread(const struct sv_node *n, pid_t pid)
{
    const struct sv_thread *t, *best = NULL;
    TAILQ_FOREACH (t, &n->threads, in_node) {
        if (pid ? t->process->id != pid : !t->process->auxiliary_vector)
            continue;
        if (t == sv.current)
            return t;
        if (!best || (t->process != best->process && size_of(t->process) > size_of(best->process)))
            best = t;
    }
    return best;
}

int muster_supervisor_choose_process(int node, int pid)
{
    const struct sv_thread *t = choose_thread(sv_machine(node), pid);
    return t ? t->process->id : 0;
}

static const char *command_of(const struct sv_process *p)
{
    char text[COMMAND_SHOWN];
    const int fd = open(sv_format("/proc/%d/cmdline", p->real_pid), O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return "";
    ssize_t size = read(fd, text, sizeof text);
    close(fd);
    while (size > 0 && !text[size - 1])
        size--;
    for (ssize_t i = 0; i < size; i++)
        if (!text[i] || text[i] == '\n')
            text[i] = ' ';
    return sv_format("%.*s", (int)MAX(size, 0), text);
}

static int remove_stub(const char *real, const struct stat *status, int type, struct FTW *place)
{
    (void)status, (void)place;
    if (type == FTW_SL && sv_is_stub(sv_link_target(real)))
        unlink(real);
    return 0;
}

/* Turn the node's directory into an ordinary tree of what it has written, its volumes included. */
static void export_files(const struct sv_node *n)
{
    setenv("FILES", n->directory, 1);
    setenv("MUSTER_STATE", sv_upper_path(n, n->has_private_root ? MUSTER_SUPERVISOR_STATE : ""), 1);
    if (!n->has_private_root)
        return;
    nftw(n->directory, remove_stub, OPEN_DIRECTORIES, FTW_PHYS);
    for (const struct sv_mount *m = n->mounts; m; m = m->next) {
        const char *to = sv_upper_path(n, m->name);
        if ((m->kind != MOUNT_MEMORY && m->kind != MOUNT_DIRECT) ||
            !sv_below(m->source, sv.directory) || access(m->source, F_OK) != 0)
            continue;
        sv_make_directories(sv_parent_of(to), 0755);
        if (rename(m->source, to) != 0)
            sv_fail_with(NULL, errno,
                         sv_format("cannot collect '%s': %s", m->name, strerror(errno)));
    }
}

static void export_threads(const struct sv_node *n)
{
    const char *path = sv_format("%s/.threads", sv.directory);
    const struct sv_thread *t;
    FILE *out = fopen(path, "we");
    if (!out)
        sv_fail_with(NULL, errno, sv_format("cannot create '%s': %s", path, strerror(errno)));
    TAILQ_FOREACH (t, &n->threads, in_node) {
        const char *call = t->in_call ? sv_syscall_of(t)->name : NULL;
        fprintf(out, "%d %d %d %s", t->process->real_pid, t->real_id, t->id,
                call ? call : "running");
        if (t->timeout.slot)
            fprintf(out, " %.6fs", (double)sv_event_remaining(&t->timeout) / SECOND);
        fputc('\n', out);
    }
    (void)fclose(out);
    setenv("THREADS", path, 1);
}

/* The loader knows libraries by their paths on the node, which a debugger cannot open. */
static const char *library_directories(const struct sv_thread *t)
{
    char *list = sv_format(":");
    for (const struct sv_mapping *m = sv_mappings(t); m; m = m->next) {
        if (!(m->access & PROT_EXEC) || m->name[0] != '/' || strrchr(m->name, '/') == m->name)
            continue;
        const char *entry = sv_format(":%.*s:", (int)(strrchr(m->name, '/') - m->name), m->name);
        if (!strstr(list, entry))
            list = sv_format("%s%s", list, entry + 1);
    }
    list[strlen(list) - 1] = 0;
    return list + (list[0] == ':');
}

static const char *program_file(const struct sv_process *p)
{
    const struct sv_mount *m = sv_mount_of(p->node, p->executable);
    const char *upper = sv_upper_path(p->node, p->executable);
    return access(upper, F_OK) == 0 || !m->source ? upper : sv_source_path(m, p->executable);
}

static void export_process(const struct sv_thread *chosen)
{
    const struct sv_process *p = chosen->process;
    int number = 1; /* gdb counts in the order of creation, from the main thread */
    for (const struct sv_thread *t = TAILQ_FIRST(&p->node->threads);; t = TAILQ_NEXT(t, in_node)) {
        number += t->process == p && t->real_id != p->real_pid;
        if (t == chosen)
            break;
    }
    setenv("PID", sv_format("%d", p->real_pid), 1);
    setenv("TID", sv_format("%d", chosen->real_id), 1);
    setenv("GDB_THREAD", sv_format("%d", number), 1);
    /* The absolute links of an image would lead to the host's libraries. So its sysroot has only
     * the node's own files, and a debugger finds the rest in LIBRARIES. */
    const bool has_own_loader = p->node->image != NULL;
    setenv("SYSROOT", has_own_loader ? p->node->directory : "/", 1);
    setenv("EXE", has_own_loader ? program_file(p) : sv_real_proc(chosen, "exe"), 1);
    setenv("LIBRARIES", library_directories(chosen), 1);
}

static const char *hand_over(struct sv_node *n, pid_t pid)
{
    const struct sv_thread *chosen = choose_thread(n, pid);
    const char *lines = "";
    struct sv_process *p;
    export_files(n);
    export_threads(n);
    TAILQ_FOREACH (p, &n->processes, in_node) {
        if (p->has_ended)
            continue;
        const bool is_chosen = chosen && chosen->process == p, is_detached = sv_detach(p);
        if (is_chosen && is_detached)
            export_process(chosen);
        lines = sv_format("%s%c pid %d (real %d): %s\n", lines, is_chosen ? '*' : ' ', p->id,
                          p->real_pid, is_detached ? command_of(p) : "busy starting a program");
    }
    return lines;
}

const char *muster_supervisor_hand_over(int node, int pid)
{
    unsetenv("PID");
    unsetenv("TID");
    sv_tsc_untrap();
    sv_watchdog_close();
    sv.error[0] = 0;
    if (setjmp(sv.on_error))
        return sv_format("%s\n", sv.error);
    return hand_over(sv_machine(node), pid);
}
