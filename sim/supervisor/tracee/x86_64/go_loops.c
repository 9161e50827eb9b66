/* SPDX-License-Identifier: Apache-2.0 */
/* Counts operations in Go code, for go_patches.c. */
#include "sim/supervisor/tracee/x86_64/stubs.h"

#define LOCK         0xf0
#define MOV_CONSTANT 0xb8 /* plus the register */
#define REX_R        4
#define LEA_BYTES    7
#define COMPARE      0x3b
#define PROLOGUE_MAX 32
#define STACK_CHECK  "\x10\x0f\x86" /* the end of cmp 16(%r14) or, in old Go, 16(%rcx); then jbe */
#define EPILOGUE     {0x41, 0x5b, 0x59, 0x58, 0xc3} /* pop %r11; pop %rcx; 1: pop %rax; ret */

/* It changes only the flags. Go has no red zone, and reserves stack for such small frames. */
struct __attribute__((packed)) counting_stub {
    uint8_t replaced[10]; /* does what the instruction under the call did */
    uint8_t load[3];      /* push %rax; mov $counter, %rax */
    uint64_t counter;
    uint8_t count[4]; /* decl (%rax); jns 1f */
    uint8_t yield[8]; /* push %rcx; push %r11; push $SYS_sched_yield; pop %rax; syscall */
    uint8_t epilogue[5];
};

static bool count_at(const struct sv_thread *t, uint64_t at, const uint8_t *replaced, size_t size)
{
    struct counting_stub stub = {.load = {0x50, 0x48, MOV_CONSTANT},
                                 .counter = IN_PROGRAM(&sv.shared->free_locks),
                                 .count = {0xff, 0x08, 0x79, 0x0b},
                                 .yield = {0x51, 0x41, 0x53, 0x6a, SYS_sched_yield, 0x58, 0x0f, 5},
                                 .epilogue = EPILOGUE};
    assert(size <= sizeof stub.replaced);
    memcpy(memset(stub.replaced, NOP, sizeof stub.replaced), replaced, size);
    return sv_call_stub(t, at, &stub, sizeof stub);
}

/* Replaces the jbe of the function's stack check, which is one byte longer than a call. */
void sv_count_go_calls(const struct sv_thread *t, uint64_t at, const uint8_t *code, size_t size)
{
    uint8_t branch[10] = {0x77, 8, 0x48, 0x81, 0x04, 0x24}; /* ja 1f; addq $distance, (%rsp); 1: */
    const uint8_t *check = memmem(code, MIN(size, PROLOGUE_MAX), STACK_CHECK, strlen(STACK_CHECK));
    if (!check || check < code + 2 || check[-2] != COMPARE || size < PROLOGUE_MAX + sizeof(int32_t))
        return;
    const uint8_t *distance = check + strlen(STACK_CHECK);
    const uint64_t call = at + (distance - code) - 1;
    memcpy(branch + sizeof branch - sizeof(int32_t), distance, sizeof(int32_t));
    if (count_at(t, call, branch, sizeof branch))
        sv_write_code(t, call - 1, &(uint8_t){NOP}, 1);
}

/* `lea global(%rip), %reg` */
static bool loads_address(const uint8_t *code)
{
    return (code[0] & ~REX_R) == 0x48 && code[1] == 0x8d && (code[2] & 0xc7) == 5;
}

/* The size of the mov before `end` in `mov $1, %reg; lock cmpxchg or xadd %reg, …`; 0 for other
 * code. That is an inlined Lock, RLock or atomic increment. Reads end[-6..-1] and lock[1..4]. */
static size_t mov_before(const uint8_t *end, const uint8_t *lock)
{
    const bool has_rex = (lock[1] & 0xf0) == 0x40, is_high = has_rex && (lock[1] & REX_R);
    const uint8_t *operation = lock + 1 + has_rex;
    const uint8_t mov[] = {0x41, MOV_CONSTANT + (operation[2] >> 3 & 7), 1, 0, 0, 0};
    const size_t size = JUMP_BYTES + is_high;
    const bool is_atomic = operation[0] == 0x0f && (operation[1] == 0xb1 || operation[1] == 0xc1);
    const bool is_ambiguous = !is_high && end[-JUMP_BYTES - 1] == mov[0];
    return is_atomic && !is_ambiguous && memcmp(end - size, mov + !is_high, size) == 0 ? size : 0;
}

void sv_count_go_atomics(const struct sv_thread *t, uint64_t at, const uint8_t *code, size_t size)
{
    const size_t margin = JUMP_BYTES + 1;
    if (size < 2 * margin)
        return;
    const uint8_t *last = code + size - margin;
    for (const uint8_t *lock = code + margin; (lock = memchr(lock, LOCK, last - lock)); lock++) {
        const bool is_global = lock >= code + margin + LEA_BYTES && loads_address(lock - LEA_BYTES);
        const uint8_t *end = is_global ? lock - LEA_BYTES : lock;
        const size_t moved = mov_before(end, lock); /* a call ignores the prefix that may remain */
        if (moved)
            count_at(t, at + (end - code) - JUMP_BYTES, end - moved, moved);
    }
}

/* Go ignores its preemption signal unless that finds the thread in Go code. */
void sv_return_to_go(struct sv_thread *t)
{
    static const uint8_t epilogue[] = EPILOGUE;
    const struct sv_process *p = t->process;
    struct user_regs_struct *r = &t->regs.user;
    const uint64_t offset = MIN(r->rip - p->stubs, r->rip - p->program_stubs);
    uint64_t saved[4];
    if (offset > sizeof sv.shared->stubs - sizeof epilogue ||
        memcmp(sv.shared->stubs + offset, epilogue, sizeof epilogue) != 0 ||
        sv_try_peek(t, r->rsp, saved, sizeof saved) != sizeof saved)
        return;
    r->r11 = saved[0], r->rcx = saved[1], r->rax = saved[2], r->rip = saved[3];
    r->rsp += sizeof saved;
}
