/* SPDX-License-Identifier: Apache-2.0 */
/* The seccomp filter, which decides whether a call stops or goes straight to the kernel. */
#include "sim/supervisor/tracee/tracee.h"

#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/prctl.h>

/* None of these waits, makes a socket or reveals the real time. */
/* clang-format off */
static const unsigned unsupervised[] = {
    /* memory */
    SYS_munmap, SYS_mprotect, SYS_mremap, SYS_brk, SYS_madvise, SYS_mlock,
    SYS_mlock2, SYS_munlock, SYS_munlockall, SYS_mincore, SYS_membarrier,
    SYS_memfd_create,
    /* the thread's own state */
    SYS_rt_sigprocmask, SYS_rt_sigreturn, SYS_sigaltstack, SYS_arch_prctl, SYS_set_robust_list,
    SYS_umask, SYS_sched_get_priority_max, SYS_sched_get_priority_min,
    /* files on disk */
    SYS_lseek, SYS_fchdir, SYS_fadvise64,
    SYS_readahead, SYS_fgetxattr, SYS_flistxattr,
};
/* clang-format on */

/* Containers refuse these with EPERM, which libnuma takes to mean that NUMA is available. The error
 * of our filter has precedence. */
static const unsigned refused[] = {SYS_get_mempolicy, SYS_set_mempolicy, SYS_mbind};

/* ---- A BPF assembler with labels ---- */

enum label { NEXT, CHECK_EXECUTABLE, CHECK_GATE, STOP, REFUSE, ALLOW, KILL, LABELS };

struct filter {
    struct sock_filter code[UINT8_MAX]; /* so every jump fits its byte */
    unsigned short size, places[LABELS];
};

/* Until resolve_labels, the targets of a jump are labels. */
static void emit(struct filter *f, uint16_t operation, uint32_t value, enum label yes,
                 enum label no)
{
    assert(f->size < COUNT(f->code));
    f->code[f->size++] = (struct sock_filter)BPF_JUMP(operation, value, yes, no);
}

#define FIELD(name)                 offsetof(struct seccomp_data, name)
#define LOAD(f, offset)             emit(f, BPF_LD | BPF_W | BPF_ABS, offset, NEXT, NEXT)
#define IF_EQUAL(f, value, yes, no) emit(f, BPF_JMP | BPF_JEQ, value, yes, no)
#define IF_SET(f, bits, yes, no)    emit(f, BPF_JMP | BPF_JSET, bits, yes, no)

static void place(struct filter *f, enum label label)
{
    assert(label != NEXT && !f->places[label]);
    f->places[label] = f->size;
}

static void place_return(struct filter *f, enum label label, uint32_t action)
{
    place(f, label);
    emit(f, BPF_RET, action, NEXT, NEXT);
}

static uint8_t distance(const struct filter *f, unsigned from, enum label to)
{
    assert(to == NEXT || f->places[to] > from); /* BPF jumps only forward */
    return to == NEXT ? 0 : f->places[to] - from - 1;
}

static void resolve_labels(struct filter *f)
{
    for (unsigned at = 0; at < f->size; at++) {
        f->code[at].jt = distance(f, at, f->code[at].jt);
        f->code[at].jf = distance(f, at, f->code[at].jf);
    }
}

/* ---- The filter ---- */

/* Only the mappings that call_mmap acts on stop. */
static void check_mmap(struct filter *f)
{
    LOAD(f, FIELD(args[3]));
    IF_SET(f, MAP_FIXED_NOREPLACE, CHECK_GATE, NEXT);
    IF_SET(f, MAP_ANONYMOUS, ALLOW, NEXT);
    IF_SET(f, MAP_SHARED, NEXT, CHECK_EXECUTABLE);
    LOAD(f, FIELD(args[2]));
    IF_SET(f, PROT_WRITE, CHECK_GATE, NEXT);
    place(f, CHECK_EXECUTABLE);
    LOAD(f, FIELD(args[2]));
    IF_SET(f, PROT_EXEC, CHECK_GATE, ALLOW);
}

static void build(struct filter *f)
{
    const enum label on_read = sv.options.has_read_faults ? CHECK_GATE : ALLOW;
    LOAD(f, FIELD(arch));
    IF_EQUAL(f, ARCH_AUDIT, NEXT, KILL);
    LOAD(f, FIELD(nr));
    for (size_t i = 0; i < COUNT(unsupervised); i++)
        IF_EQUAL(f, unsupervised[i], ALLOW, NEXT);
    for (size_t i = 0; i < COUNT(refused); i++)
        IF_EQUAL(f, refused[i], REFUSE, NEXT);
    IF_EQUAL(f, SYS_pread64, on_read, NEXT);
    IF_EQUAL(f, SYS_preadv, on_read, NEXT);
    IF_EQUAL(f, SYS_mmap, NEXT, CHECK_GATE);
    check_mmap(f);

    place(f, CHECK_GATE);
    LOAD(f, FIELD(instruction_pointer));
    IF_EQUAL(f, (uint32_t)AFTER_GATE, NEXT, STOP);
    LOAD(f, FIELD(instruction_pointer) + sizeof(uint32_t));
    IF_EQUAL(f, AFTER_GATE >> 32, ALLOW, STOP);

    place_return(f, STOP, SECCOMP_RET_TRACE);
    place_return(f, REFUSE, SECCOMP_RET_ERRNO | ENOSYS);
    place_return(f, ALLOW, SECCOMP_RET_ALLOW);
    place_return(f, KILL, SECCOMP_RET_KILL_PROCESS);
    resolve_labels(f);
}

bool sv_install_filter(void)
{
    struct filter f = {0};
    build(&f);
    /* SPEC_ALLOW: the filter is no sandbox, so programs keep the speed they have without it. */
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW,
                   &(struct sock_fprog){f.size, f.code}) == 0;
}
