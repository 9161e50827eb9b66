/* SPDX-License-Identifier: Apache-2.0 */
/* Redirects a program's code to stubs in the shared memory.
 *
 * A call would overwrite the link register, so each site jumps to a stub of its own, which calls a
 * common routine. No register is free, so a stub takes 48 bytes of the thread's stack. There is no
 * red zone, except for Go's one word, and Go reserves stack for such small frames. */
#include "sim/supervisor/tracee/arm64/arm64_inside.h"

#define JUMP       0x14000000
#define CALL       0x94000000
#define PUSH_FRAME 0xa9bd7bf0 /* stp x16, x30, [sp, -48]! */
#define POP_FRAME  0xa8c37bf0 /* ldp x16, x30, [sp], 48 */
#define FRAME_BYTES 48
#define STUB_WORDS  8
#define PROBES_MAX  64

/* At the start of the stubs. Each literal directly follows the code that loads it. */
struct routines {
    uint32_t cancellable[2], fast[2];
    uint64_t fast_entry;
    uint32_t count[8], after_yield[2];
    uint64_t counter;
};

struct stub {
    uint32_t code[STUB_WORDS];
    uint64_t target[STUB_WORDS]; /* of a JUMP or CALL whose distance is to be filled in; else 0 */
};

static void write_shared(size_t offset, const void *code, size_t size)
{
    assert(offset + size <= sizeof sv.shared->stubs);
    char *to = memcpy(sv.shared->stubs + offset, code, size);
    __builtin___clear_cache(to, to + size);
}

static bool is_free(size_t offset)
{
    return word_at((const uint8_t *)sv.shared->stubs + offset) == 0;
}

static void write_routines(void)
{
    const struct routines routines = {
        .cancellable = {0xb24103de, 0xd503201f}, /* orr x30, x30, CANCELLABLE; nop */
        .fast = {0x58000050, 0xd61f0200},        /* ldr x16, fast_entry; br x16 */
        .fast_entry = IN_PROGRAM(sv.shared->vdso) + ((Elf64_Ehdr *)sv.shared->vdso)->e_entry,
        .count = {0xa90123e0, 0x58000130,        /* stp x0, x8, [sp, 16]; ldr x16, counter */
                  0xb9400200, 0x51000400,        /* ldr w0, [x16]; sub w0, w0, 1 */
                  0xb9000200, 0x36f80060,        /* str w0, [x16]; tbz w0, 31, after_yield */
                  0xd2800f88, SYSCALL_CODE},     /* mov x8, SYS_sched_yield; svc */
        .after_yield = {0xa94123e0, 0xd65f03c0}, /* ldp x0, x8, [sp, 16]; ret */
        .counter = IN_PROGRAM(&sv.shared->free_locks),
    };
    write_shared(0, &routines, sizeof routines);
}

static uint32_t distance(uint64_t from, uint64_t to)
{
    return (to - from) >> 2 & 0x3ffffff;
}

/* The slots are a hash table, so processes with the same code at the same address share a stub. */
static void redirect(const struct sv_thread *t, uint64_t site, uint64_t stubs, const struct stub *s)
{
    uint32_t code[STUB_WORDS];
    const size_t slots = (sizeof sv.shared->stubs - sizeof(struct routines)) / sizeof code;
    const uint64_t first = sv_hash(0, &site, sizeof site) % slots;
    if (!stubs)
        return;
    if (is_free(0))
        write_routines();
    for (uint64_t slot = first; slot < first + PROBES_MAX; slot++) {
        const size_t offset = sizeof(struct routines) + slot % slots * sizeof code;
        const uint64_t at = stubs + offset;
        for (size_t i = 0; i < STUB_WORDS; i++)
            code[i] = s->code[i] | (s->target[i] ? distance(at + i * WORD_BYTES, s->target[i]) : 0);
        if (is_free(offset))
            write_shared(offset, code, sizeof code);
        if (memcmp(sv.shared->stubs + offset, code, sizeof code) == 0) {
            sv_write_code(t, site, &(uint32_t){JUMP | distance(site, at)}, WORD_BYTES);
            return;
        }
    }
}

void sv_insert_fast_path(const struct sv_thread *t, uint64_t site, bool is_cancellable)
{
    const uint64_t stubs = sv_stubs_near(t->process, site), svc = site + WORD_BYTES;
    const size_t routine =
        is_cancellable ? offsetof(struct routines, cancellable) : offsetof(struct routines, fast);
    const struct stub s = {
        .code = {sv_instruction_at(t, site), PUSH_FRAME, CALL, JUMP | 3, /* to "declined" */
                 POP_FRAME, JUMP,                                        /* answered */
                 POP_FRAME, JUMP},                                       /* declined */
        .target = {[2] = stubs + routine, [5] = svc + SYSCALL_BYTES, [7] = svc}};
    if (is_movable(s.code[0]))
        redirect(t, site, stubs, &s);
}

void sv_insert_counter(const struct sv_thread *t, uint64_t site)
{
    const uint64_t stubs = sv_stubs_near(t->process, site);
    const struct stub s = {
        .code = {PUSH_FRAME, CALL, POP_FRAME, sv_instruction_at(t, site), JUMP},
        .target = {[1] = stubs + offsetof(struct routines, count), [4] = site + WORD_BYTES}};
    if (is_movable(s.code[3]))
        redirect(t, site, stubs, &s);
}

/* Go ignores its preemption signal unless that finds the thread in Go code, and outside an atomic
 * operation. So the thread goes back to the site, and passes it again with a new budget. */
void sv_return_to_go(struct sv_thread *t)
{
    struct user_regs_struct *r = &t->regs.user;
    const uint64_t stubs = r->pc - offsetof(struct routines, after_yield);
    const uint64_t jump_back = r->regs[30] + 2 * WORD_BYTES;
    uint64_t saved[4];
    if ((stubs != t->process->stubs && stubs != t->process->program_stubs) ||
        sv_try_peek(t, r->sp, saved, sizeof saved) != sizeof saved)
        return;
    r->pc = jump_back + distance_in(sv_instruction_at(t, jump_back), 0, 26) - WORD_BYTES;
    r->regs[16] = saved[0], r->regs[30] = saved[1], r->regs[0] = saved[2], r->regs[8] = saved[3];
    r->sp += FRAME_BYTES;
}
