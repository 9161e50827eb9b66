/* SPDX-License-Identifier: Apache-2.0 */
/* See frame_rules.h. Unlike libdw's own unwinder, such rules can be cached across processes. */
#include "sim/supervisor/symbols/frame_rules.h"

#include "sim/supervisor/symbols/go_table.h"
#include "sim/supervisor/tracee/arch.h"

#include <dwarf.h>
#include <elfutils/libdw.h>
#include <stdlib.h>
#include <string.h>

#define GO_SIGNAL_BYTES 16 /* in which Go saves the link register before it simulates a call */

static struct sv_frame_rule go_frame(int32_t size, bool is_signal)
{
    struct sv_frame_rule rule = {.cfa = {size + CALL_PUSHES, BASE_SP},
                                 .pc = {-CALL_PUSHES, BASE_CFA, true},
                                 .is_signal = is_signal};
    if (CALL_PUSHES)
        return rule;
    rule.pc = (struct sv_frame_value){0, size ? BASE_SP : BASE_LR, size != 0};
    if (is_signal) {
        rule.lr = (struct sv_frame_value){size, BASE_SP, true};
        rule.cfa.offset += GO_SIGNAL_BYTES;
    }
    return rule;
}

static struct sv_frame_rule go_rule(const struct sv_go_table *go, const struct sv_go_function *f,
                                    uint64_t address)
{
    /* These begin a stack, or switch to another. */
    static const char *const outermost[] = {
        "runtime.goexit", "runtime.mstart",    "runtime.rt0_go",      "runtime.mcall",
        "runtime.clone",  "runtime.morestack", "runtime.systemstack", "runtime.asmcgocall"};
    for (size_t i = 0; i < sizeof outermost / sizeof *outermost; i++)
        if (strcmp(f->name, outermost[i]) == 0)
            return (struct sv_frame_rule){0};
    for (struct sv_go_values v = sv_go_values(go, f->frame_sizes); sv_go_next_value(go, &v);)
        if (address - f->start < v.end && v.value >= 0 && v.value < INT32_MAX - GO_SIGNAL_BYTES)
            return go_frame(v.value, strcmp(f->name, "runtime.sigpanic") == 0);
    return (struct sv_frame_rule){0};
}

static struct sv_frame_value register_plus(uint64_t number, uint64_t offset)
{
    const uint8_t base = number == DWARF_SP   ? BASE_SP
                         : number == DWARF_FP ? BASE_FP
                         : number == DWARF_LR ? BASE_LR
                                              : BASE_NONE;
    return (struct sv_frame_value){(int32_t)offset, base};
}

/* Reads the expressions of ordinary frames, realigned stacks and signal trampolines. */
static struct sv_frame_value simplify(const Dwarf_Op *ops, size_t count, bool is_location)
{
    struct sv_frame_value v = {0};
    for (size_t i = 0; i < count; i++) {
        const Dwarf_Op *op = &ops[i];
        if (op->atom == DW_OP_call_frame_cfa)
            v.base = BASE_CFA;
        else if (op->atom == DW_OP_bregx)
            v = register_plus(op->number, op->number2);
        else if (op->atom >= DW_OP_breg0 && op->atom <= DW_OP_breg31)
            v = register_plus(op->atom - DW_OP_breg0, op->number);
        else if (op->atom == DW_OP_plus_uconst)
            v.offset = (int32_t)(op->number + v.offset);
        else if (op->atom == DW_OP_deref && !is_location && i + 1 == count)
            is_location = true;
        else
            return (struct sv_frame_value){0};
    }
    v.is_loaded = is_location;
    return v;
}

static struct sv_frame_value saved_register(Dwarf_Frame *frame, int number)
{
    Dwarf_Op space[3], *ops = NULL;
    size_t count = 0;
    if (dwarf_frame_register(frame, number, space, &ops, &count) != 0 || count == 0)
        return register_plus(number, 0);
    return simplify(ops, count, true);
}

static struct sv_frame_rule dwarf_rule(const struct sv_elf *file, uint64_t address)
{
    struct sv_frame_rule rule = {0};
    Dwarf_CFI *cfi = dwarf_getcfi_elf(file->elf);
    Dwarf_Frame *frame = NULL;
    Dwarf_Op *ops;
    size_t count;
    if (dwarf_cfi_addrframe(cfi, address, &frame) == 0 &&
        dwarf_frame_cfa(frame, &ops, &count) == 0) {
        rule.cfa = simplify(ops, count, false);
        rule.fp = saved_register(frame, DWARF_FP);
        rule.pc = saved_register(frame, dwarf_frame_info(frame, NULL, NULL, &rule.is_signal));
    }
    free(frame);
    dwarf_cfi_end(cfi);
    return rule;
}

struct sv_frame_rule sv_frame_rule_at(const struct sv_elf *file, uint64_t address)
{
    struct sv_go_table go;
    struct sv_go_function f = {0};
    if (sv_go_open(&go, file))
        f = sv_go_function_at(&go, address);
    return f.frame_sizes ? go_rule(&go, &f, address) : dwarf_rule(file, address);
}
