/* SPDX-License-Identifier: Apache-2.0 */
/* How to get from a frame to its caller's, by call frame information or Go's table. */
#ifndef MUSTER_SIM_SUPERVISOR_SYMBOLS_FRAME_RULES_H
#define MUSTER_SIM_SUPERVISOR_SYMBOLS_FRAME_RULES_H

#include "sim/supervisor/symbols/elf_file.h"

enum sv_frame_base : uint8_t { BASE_NONE, BASE_SP, BASE_FP, BASE_LR, BASE_CFA, FRAME_BASES };

/* A base plus an offset, or the word at that address. */
struct sv_frame_value {
    int32_t offset;
    enum sv_frame_base base;
    bool is_loaded;
};

/* The CFA is the caller's stack pointer. Without a base for it and for `pc`, the stack ends. */
struct sv_frame_rule {
    struct sv_frame_value cfa, fp, pc;
    struct sv_frame_value lr; /* the link register, which only an interrupted caller needs */
    bool is_signal; /* `pc` is an interrupted instruction, not a return address */
};

struct sv_frame_rule sv_frame_rule_at(const struct sv_elf *file, uint64_t address); /* as linked */

#endif
