/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes the instruction at which a thread has stopped. See arch.h. */
#include "sim/supervisor/tracee/tracee.h"

#define RDTSC_CODE  0x310f
#define RDTSCP_CODE 0xf9010f
#define TRAP_FLAG   0x100

/* The time stamp counter runs at 1 GHz. */
bool sv_emulate_instruction(const struct sv_thread *t)
{
    struct user_regs_struct r;
    ptrace(PTRACE_GETREGS, t->real_id, 0, &r);
    const long code = ptrace(PTRACE_PEEKTEXT, t->real_id, r.rip, 0);
    const bool is_rdtscp = (code & 0xffffff) == RDTSCP_CODE;
    if (!is_rdtscp && (code & 0xffff) != RDTSC_CODE)
        return false;
    sv.shared->now += READING_COST;
    const uint64_t reading = sv_read_clock(t->node, CLOCK_MONOTONIC);
    r.rax = (uint32_t)reading;
    r.rdx = reading >> 32;
    r.rcx = is_rdtscp ? 0 : r.rcx;
    r.rip += is_rdtscp ? 3 : 2;
    ptrace(PTRACE_SETREGS, t->real_id, 0, &r);
    return true;
}

static const uint8_t *skip_prefixes(const uint8_t *code)
{
    while ((*code & 0xf0) == 0x40 ||
           (*code && strchr("\x26\x2e\x36\x3e\x64\x65\x66\x67\xf2\xf3", *code)))
        code++;
    return code;
}

/* pushf, popf and iret would leave the trap flag of a step in the program. The traps of int3, int
 * and int1 would be taken for that of the step. */
static bool can_step(uint8_t opcode, uint8_t next)
{
    return (opcode | next << 8) != SYSCALL_CODE && !memchr("\x9c\x9d\xcf\xcc\xcd\xf1", opcode, 6);
}

/* True for the usual instructions of a waiting loop, if they cannot write to memory. */
static bool only_reads(uint8_t opcode, uint8_t next)
{
    const bool is_register = next >= 0xc0;
    if (opcode == 0x0f) /* jcc; nop; movzx, movsx */
        return (next & 0xf0) == 0x80 || next == 0x1f || (next & 0xf6) == 0xb6;
    if (opcode < 0x40 && (opcode & 7) < 6) /* arithmetic; 0x38 is cmp */
        return (opcode & 7) >= 2 || opcode >= 0x38 || is_register;
    if (opcode == 0x80 || opcode == 0x81 || opcode == 0x83) /* the same with a constant */
        return (next & 0x38) == 0x38 || is_register;
    if (opcode == 0x88 || opcode == 0x89) /* mov */
        return is_register;
    /* jcc; loads, lea, test, pause, jmp */
    return (opcode & 0xf0) == 0x70 ||
           memchr("\x63\x8a\x8b\x8d\x84\x85\xa8\xa9\x90\xe9\xeb", opcode, 11);
}

enum sv_step sv_classify_step(const struct sv_thread *t)
{
    struct user_regs_struct r;
    uint8_t bytes[17] = {0}; /* the longest instruction, and an end for skip_prefixes */
    ptrace(PTRACE_GETREGS, t->real_id, 0, &r);
    if ((long)r.orig_rax >= 0 || (r.eflags & TRAP_FLAG) ||
        !sv_try_peek(t, r.rip, bytes, sizeof bytes - 2))
        return STEP_UNSAFE;
    const uint8_t *code = skip_prefixes(bytes);
    if (!can_step(code[0], code[1]))
        return STEP_UNSAFE;
    return only_reads(code[0], code[1]) ? STEP_ONLY_READS : STEP_MAY_WRITE;
}
