/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes the instruction at which a thread has stopped. See arch.h. */
#include "sim/supervisor/tracee/arm64/arm64_inside.h"

/* True for the usual instructions of a waiting loop, if they cannot write to memory. */
static bool only_reads(uint32_t code)
{
    if (is_branch_or_system(code)) /* of the system instructions, only hints and barriers */
        return code >> 24 != 0xd5 || is_hint(code) || code >> 12 == 0xd5033;
    if (is_load_or_store(code)) /* ldr with an offset; ldar; ldapr */
        return (code & 0x3b400000) == 0x39400000 || (code & 0x3fe00000) == 0x08c00000 ||
               (code & 0x3ffffc00) == 0x38bfc000;
    return (code & 0x1c000000) == 0x10000000 || (code & 0x0a000000) == 0x0a000000; /* arithmetic */
}

enum sv_step sv_classify_step(const struct sv_thread *t)
{
    struct user_regs_struct r = {0};
    GET_SET(t->real_id, NT_PRSTATUS, r);
    const uint32_t code = sv_instruction_at(t, r.pc);
    if (is_exception(code))
        return STEP_UNSAFE;
    if (is_exclusive_load(code))
        return STEP_LOADS_EXCLUSIVE;
    return only_reads(code) ? STEP_ONLY_READS : STEP_MAY_WRITE;
}

static uint64_t value_of(const struct user_regs_struct *r, unsigned number)
{
    return number == SP_OR_ZERO ? 0 : r->regs[number];
}

bool sv_store_exclusive(const struct sv_thread *t)
{
    struct user_regs_struct r = {0};
    GET_SET(t->real_id, NT_PRSTATUS, r);
    const uint32_t code = sv_instruction_at(t, r.pc), base = BASE_REGISTER(code);
    if (!is_exclusive(code) || is_exclusive_load(code))
        return false;
    const size_t size = (size_t)1 << (code >> 30), count = 1 + (code >> 21 & 1);
    uint64_t values[] = {value_of(&r, DATA_REGISTER(code)), value_of(&r, SECOND_REGISTER(code))};
    const struct iovec here[] = {{&values[0], size}, {&values[1], size}};
    const struct iovec there = {(void *)(base == SP_OR_ZERO ? r.sp : r.regs[base]), count * size};
    if (process_vm_writev(t->real_id, here, count, &there, 1, 0) < 0)
        return false;
    if (STATUS_REGISTER(code) != SP_OR_ZERO)
        r.regs[STATUS_REGISTER(code)] = 0;
    r.pc += WORD_BYTES;
    PUT_SET(t->real_id, NT_PRSTATUS, r);
    return true;
}
