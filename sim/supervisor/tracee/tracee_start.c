/* SPDX-License-Identifier: Apache-2.0 */
/* Starts programs under ptrace, and gives each new executable image the virtual clock. */
#include "sim/supervisor/code/breakpoints.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/needed_calls.h"
#include "sim/supervisor/tracee/elf_summary.h"
#include "sim/supervisor/tracee/program_mapping.h"
#include "sim/supervisor/tracee/tracee.h"

#include <elf.h>
#include <sched.h>
#include <stdatomic.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>

static const unsigned char vdso_image[] = {
#include <vdso_image.inc>
};
static_assert(sizeof vdso_image <= sizeof sv.shared->vdso, "the vDSO must fit its pages");

/* The caller's state, to be restored. */
static struct {
    bool is_saved;
    cpu_set_t processors;
    int is_subreaper;
} before;

/* ---- A new image ---- */

static void map_shared_memory(struct sv_thread *t)
{
    const uint64_t entry = PC_OF(t->regs);
    const long code = ptrace(PTRACE_PEEKTEXT, t->real_id, entry, 0);
    ptrace(PTRACE_POKETEXT, t->real_id, entry, (long)SYSCALL_CODE);
    PC_OF(t->regs) = entry + SYSCALL_BYTES;
    const long result =
        KERNEL(t, mmap, SHARED_ADDRESS, sizeof *sv.shared, PROT_READ | PROT_WRITE | PROT_EXEC,
               MAP_SHARED | MAP_FIXED_NOREPLACE, SHARED_FD);
    if (result != SHARED_ADDRESS)
        sv_fail_with(t, (int)-result,
                     sv_format("cannot map the virtual clock: %s; allow executable shared memory "
                               "(vm.memfd_noexec, SELinux) or use 'time: real'",
                               strerror((int)-result)));
    PC_OF(t->regs) = entry;
    ptrace(PTRACE_POKETEXT, t->real_id, entry, code);
}

static void rewrite_auxiliary_vector(struct sv_thread *t)
{
    uint64_t at = SP_OF(t->regs) + 8, word;
    for (int lists = 2; lists > 0; at += 8) { /* skip the arguments and the environment */
        PEEK(t, at, word);
        lists -= word == 0;
    }
    t->process->auxiliary_vector = at;
    for (Elf64_auxv_t entry; PEEK(t, at, entry), entry.a_type != AT_NULL; at += sizeof entry) {
        if (entry.a_type == AT_SYSINFO_EHDR)
            POKE(t, at, (Elf64_auxv_t){AT_SYSINFO_EHDR, {IN_PROGRAM(sv.shared->vdso)}});
        if (entry.a_type == AT_RANDOM) {
            char bytes[16];
            sv_fill_random(t->node, bytes, sizeof bytes);
            POKE(t, entry.a_un.a_val, bytes);
        }
    }
}

/* The kernel waits until we have reaped the other threads, and reports under the process's id. */
static bool run_execve(struct sv_thread *t)
{
    ptrace(PTRACE_SYSCALL, t->real_id, 0, 0);
    for (int status;;) {
        const pid_t id = TEMP_FAILURE_RETRY(waitpid(-t->process->real_group, &status, __WALL));
        if (id < 0 || (id == t->real_id && !WIFSTOPPED(status)))
            sv_fail_with(t, ENOMEM, "a process died in execve; check whether memory ran out");
        if (!WIFSTOPPED(status))
            continue;
        if (STOP_EVENT(status) == PTRACE_EVENT_EXEC || WSTOPSIG(status) == CALL_STOP)
            return STOP_EVENT(status) == PTRACE_EVENT_EXEC;
        ptrace(PTRACE_SYSCALL, id, 0, 0);
    }
}

static void redirect_execve(const struct sv_thread *t, const struct sv_exec_target *x)
{
    struct sv_registers r = t->regs;
    CALL_OF(r) = SYS_execve;
    sv_set_arguments(&r, (const uint64_t[6]){x->path, x->arguments, x->environment});
    sv_set_registers(t->real_id, &r);
}

/* The kernel has described the redirected call, and the real user. */
static void hide_redirection(struct sv_thread *t, const struct sv_exec_target *x)
{
    uint64_t at = t->process->auxiliary_vector;
    for (Elf64_auxv_t entry; PEEK(t, at, entry), entry.a_type != AT_NULL; at += sizeof entry) {
        if (entry.a_type == AT_EXECFN)
            sv_poke(t, entry.a_un.a_val, x->given, strlen(x->given) + 1);
        if (entry.a_type >= AT_UID && entry.a_type <= AT_EGID)
            POKE(t, at, (Elf64_auxv_t){entry.a_type, {entry.a_type < AT_GID ? sv.uid : sv.gid}});
    }
}

/* Static programs and Go have the code that we patch far from the libraries' stubs. */
static void patch_image(struct sv_thread *t, const char *real)
{
    const uint64_t first = PC_OF(t->regs);
    uint64_t at = t->process->auxiliary_vector;
    t->process->program_stubs = 0;
    t->process->code = (struct sv_process_code){0};
    PC_OF(t->regs) = AFTER_GATE;
    sv_trap_signal_exec(t);
    for (Elf64_auxv_t entry; PEEK(t, at, entry), entry.a_type != AT_NULL; at += sizeof entry)
        if (entry.a_type == AT_ENTRY && (entry.a_un.a_val == first || sv_elf_of(real).is_go))
            sv_map_program_stubs(t, entry.a_un.a_val);
    PC_OF(t->regs) = first;
    sv_patch_program(t, real);
}

long sv_exec(struct sv_thread *t)
{
    char path[PATH_MAX] = "";
    const struct sv_exec_target target = sv_exec_find(t);
    if (target.path)
        redirect_execve(t, &target);
    t->call.has_left_kernel = true;
    if (!run_execve(t))
        return sv_kernel_result(t);
    t->real_id = t->process->real_pid;
    sv_finish_call(t);
    sv_get_registers(t->real_id, &t->regs);
    if (readlink(sv_format("/proc/%d/exe", t->real_id), path, sizeof path - 1) < 0)
        sv_fail(t, "cannot inspect a program; make its file readable, and mount /proc");
    if (!sv_is_64_bit(t))
        sv_fail(t, sv_format("'%s' is a 32-bit program; build it for %s or use 'time: real'", path,
                             ARCH_TITLE));
    map_shared_memory(t);
    t->process->code.hook = (struct sv_process_hook){0};
    t->process->go = (struct sv_go_runtime){0};
    memset(t->process->call_sites, 0, sizeof t->process->call_sites);
    const struct prctl_mm_map *layout = sv_layout_fix(t, target.program ? target.real : NULL);
    rewrite_auxiliary_vector(t);
    sv_prepare_processor(t);
    if (target.program) {
        sv_program_map(t, target.program, target.real);
        (void)snprintf(path, sizeof path, "%s", target.real);
    }
    if (target.path)
        hide_redirection(t, &target);
    const char *name = target.name ? target.name : sv_name_of_real(t->node, path);
    sv_free(t->process->executable);
    t->process->executable = sv_copy_text(name ? name : path);
    sv_layout_publish(t, layout);
    patch_image(t, target.program ? path : sv_real_proc(t, "exe"));
    const bool is_unnamed = strncmp(target.given, "/proc/", strlen("/proc/")) == 0 ||
                            strncmp(target.given, "/dev/fd/", strlen("/dev/fd/")) == 0;
    sv_notify_process(t->process, MUSTER_SV_EXECUTED,
                      sv_format("%s%s", basename(is_unnamed ? path : target.given), path));
    return 0;
}

/* ---- A new process ---- */

enum { NO_DIRECTORY = 1, NO_DESCRIPTORS, NO_SECCOMP }; /* exit codes of a failed set-up */

static void set_limit(int resource, rlim_t value)
{
    struct rlimit limit = {value, value};
    if (setrlimit(resource, &limit) == 0)
        return;
    getrlimit(resource, &limit);
    limit.rlim_cur = limit.rlim_max = MIN(value, limit.rlim_max);
    setrlimit(resource, &limit);
}

static bool open_as(const char *path, int flags, int number)
{
    const int fd = open(path, flags | O_CLOEXEC);
    return fd >= 0 && dup2(fd, number) >= 0;
}

static bool set_descriptors(const struct sv_node *n, bool has_input)
{
    int output[2];
    if (dup2(sv.shared_fd, SHARED_FD) < 0 || dup2(sv.courier[1], COURIER_FD) < 0 ||
        !open_as(n->directory, O_PATH, DIRECTORY_FD) || !open_as("/dev/null", O_RDONLY, 0) ||
        pipe2(output, O_CLOEXEC) != 0 || dup2(output[1], 1) < 0 || dup2(output[1], 2) < 0 ||
        (has_input && dup2(output[0], 0) < 0))
        return false;
    if (syscall(SYS_close_range, 3, SHARED_FD - 1, 0) != 0 ||
        syscall(SYS_close_range, DIRECTORY_FD + 1, ~0U, 0) != 0)
        for (int fd = 3; fd < FDS_MAX; fd++)
            if (fd < SHARED_FD || fd > DIRECTORY_FD)
                close(fd);
    return true;
}

/* Leaves nothing of the caller's state to the program. */
static _Noreturn void become(const struct sv_node *n, const struct muster_supervisor_program *p)
{
    set_limit(RLIMIT_NOFILE, FDS_MAX);
    set_limit(RLIMIT_STACK, 8 << 20);
    set_limit(RLIMIT_CORE, 0);
    if (!set_descriptors(n, p->has_input))
        _exit(NO_DESCRIPTORS);
    if (chdir(p->directory ? p->directory : n->directory) != 0)
        _exit(NO_DIRECTORY);
    setsid();
    umask(022);
    for (int number = 1; number < NSIG; number++) /* libc would skip the signals that it uses */
        syscall(SYS_rt_sigaction, number, (uint64_t[4]){0}, NULL, sizeof(uint64_t));
    sigprocmask(SIG_SETMASK, &(sigset_t){0}, NULL);
    personality(ADDR_NO_RANDOMIZE);
    prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
    environ = (char **)p->environment;
    if (!sv_install_filter())
        _exit(NO_SECCOMP);
    syscall(SYS_getpid); /* the first stop */
    execvp(p->arguments[0], (char *const *)p->arguments);
    dprintf(2, "cannot execute '%s': %s\n", p->arguments[0], strerror(errno));
    _exit(127);
}

static void await_first_stop(pid_t pid, const char *directory)
{
    int status = 0;
    while (TEMP_FAILURE_RETRY(waitpid(pid, &status, __WALL)) > 0 && WIFSTOPPED(status)) {
        if (STOP_EVENT(status) == PTRACE_EVENT_SECCOMP)
            return;
        ptrace(PTRACE_CONT, pid, 0, STOP_EVENT(status) ? 0L : WSTOPSIG(status));
    }
    if (WEXITSTATUS(status) == NO_DIRECTORY)
        sv_fail(NULL,
                sv_format("cannot enter the directory '%s'; check that it exists", directory));
    if (WEXITSTATUS(status) == NO_SECCOMP)
        sv_fail_with(NULL, ENOSYS,
                     "cannot install a seccomp filter; use Linux 4.17 or later without CPU "
                     "emulation, or 'time: real'");
    sv_fail_with(NULL, EMFILE, "cannot set up a process; check that 'ulimit -Hn' is at least 1024");
}

pid_t sv_spawn(const struct sv_node *n, const struct muster_supervisor_program *program)
{
    sv_check_kernel();
    int gate[2]; /* the child proceeds once it is traced, and exits if we die before that */
    if (pipe2(gate, O_CLOEXEC) != 0)
        sv_fail_with(NULL, errno, sv_format("cannot create a pipe: %s", strerror(errno)));
    const pid_t pid = fork();
    if (pid == 0) {
        close(gate[1]);
        if (TEMP_FAILURE_RETRY(read(gate[0], &(char){0}, 1)) == 1)
            become(n, program);
        _exit(0);
    }
    const bool is_traced =
        pid > 0 && ptrace(PTRACE_SEIZE, pid, 0, TRACE_OPTIONS) == 0 && write(gate[1], "", 1) == 1;
    const char *cause = strerror(errno);
    close(gate[0]);
    close(gate[1]);
    if (pid < 0)
        sv_fail_with(NULL, EAGAIN,
                     sv_format("cannot start a process: %s; check 'ulimit -u'", cause));
    if (!is_traced) {
        sv_reap(pid);
        sv_fail_with(
            NULL, EPERM,
            sv_format(
                "virtual time needs ptrace, which is forbidden here (%s); run muster "
                "outside strace and debuggers, with kernel.yama.ptrace_scope 0 or 1; " DOCKER_REMEDY
                "; or use 'time: real'",
                cause));
    }
    await_first_stop(pid, program->directory ? program->directory : n->directory);
    return pid;
}

/* ---- The run ---- */

static void create_shared_memory(void)
{
    void *memory = MAP_FAILED;
    sv.shared_fd = memfd_create("clock", MFD_CLOEXEC);
    if (sv.shared_fd >= 0 && ftruncate(sv.shared_fd, sizeof *sv.shared) == 0 &&
        socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, sv.courier) == 0)
        memory = mmap(NULL, sizeof *sv.shared, PROT_READ | PROT_WRITE, MAP_SHARED, sv.shared_fd, 0);
    if (memory == MAP_FAILED)
        sv_fail_with(NULL, errno,
                     sv_format("cannot create the virtual clock: %s", strerror(errno)));
    sv.shared = memory;
    memcpy(sv.shared->vdso, vdso_image, sizeof vdso_image);
    memcpy(sv.shared->gate, GATE_CODE, sizeof GATE_CODE);
    __builtin___clear_cache(sv.shared->vdso, sv.shared->stubs);
}

void sv_tracing_open(void)
{
    create_shared_memory();
    const int persona = personality(ADDR_NO_RANDOMIZE);
    sv.has_aslr = persona < 0;
    if (persona >= 0)
        personality(persona);
    sv.reserved_bytes = sv_layout_reserved_bytes();
    before.is_saved = true;
    prctl(PR_GET_CHILD_SUBREAPER, &before.is_subreaper);
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    sched_getaffinity(0, sizeof before.processors, &before.processors);
    sv_pin_to_processor();
}

/* By CPU: which of a command's processes has pinned a run to it. Null without memory. */
static _Atomic pid_t *claims;
static int claimed;
static pid_t claimant; /* this process or an ancestor, while it is pinned */

/* Before any worker is forked. */
__attribute__((constructor)) static void share_claims(void)
{
    void *at = mmap(NULL, CPU_SETSIZE * sizeof *claims, PROT_READ | PROT_WRITE,
                    MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    claims = at == MAP_FAILED ? NULL : at;
}

/* A branch of a snapshot inherits the claim of its origin, which only waits. */
static bool is_ours(pid_t owner)
{
    return owner == getpid() || owner == claimant;
}

/* A worker often wakes on a busy CPU, and the kernel cannot move it once it is pinned. */
static int claim_processor(int current)
{
    for (int i = 0; claims && i < CPU_SETSIZE; i++) {
        const int cpu = (current + i) % CPU_SETSIZE;
        pid_t owner = claims[cpu];
        if (CPU_ISSET(cpu, &before.processors) &&
            (owner == 0 || is_ours(owner) || kill(owner, 0) != 0) &&
            atomic_compare_exchange_strong(&claims[cpu], &owner, getpid()))
            return claimed = cpu;
    }
    return current;
}

void sv_pin_to_processor(void)
{
    cpu_set_t one; /* one thread runs at a time, and a stop then wakes no other CPU */
    const int current = sched_getcpu(), cpu = claim_processor(MAX(current, 0));
    claimant = getpid();
    CPU_ZERO(&one);
    CPU_SET(cpu, &one);
    sched_setaffinity(0, sizeof one, &one);
}

void sv_unpin_from_processor(void)
{
    if (claims && is_ours(claims[claimed]))
        claims[claimed] = 0;
    claimant = 0;
    sched_setaffinity(0, sizeof before.processors, &before.processors);
}

void sv_tracing_disown(void)
{
    claims = NULL;
}

void sv_tracing_close(void)
{
    if (before.is_saved) {
        sv_unpin_from_processor();
        prctl(PR_SET_CHILD_SUBREAPER, before.is_subreaper);
        munmap(sv.shared, sizeof *sv.shared);
    }
    before.is_saved = false;
    close(sv.shared_fd);
    close(sv.courier[0]);
    close(sv.courier[1]);
}
