/* SPDX-License-Identifier: Apache-2.0 */
/* Classifies machine instructions. The directory of each architecture implements this. */
#ifndef MUSTER_SIM_SUPERVISOR_SYMBOLS_DECODER_H
#define MUSTER_SIM_SUPERVISOR_SYMBOLS_DECODER_H

#include <stddef.h>
#include <stdint.h>

enum sv_instruction_kind : uint8_t {
    INSTRUCTION_UNSAFE, /* it cannot take a breakpoint, because a single step would go wrong */
    INSTRUCTION_MOVE,   /* it copies a register to another, to the stack or from it */
    INSTRUCTION_LOCAL,  /* it uses only registers, the stack and thread-local memory */
    INSTRUCTION_ACCESS,
    INSTRUCTION_ATOMIC,
    INSTRUCTION_CALL,
};

struct sv_instruction {
    enum sv_instruction_kind kind;
    unsigned size;     /* 0: it is invalid, or longer than the bytes given */
    unsigned reserved; /* the bytes before it that the fast path may read and move */
    int64_t target;    /* of a direct call or jump, relative to its start; else 0 */
    int64_t literal;   /* likewise, of a constant that it loads from among the code */
    unsigned literal_size;
};

struct sv_instruction sv_decode(const uint8_t *code, size_t size);

#endif
