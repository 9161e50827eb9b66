/* SPDX-License-Identifier: Apache-2.0 */
/* The classes of A64 instructions, and their fields. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_ARM64_ENCODINGS_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_ARM64_ENCODINGS_H

#include <stdint.h>
#include <string.h>

#define WORD_BYTES 4L
#define SP_OR_ZERO 31 /* as a base it is the stack pointer, as data the zero register */

#define DATA_REGISTER(code)   ((code) & 31)
#define BASE_REGISTER(code)   ((code) >> 5 & 31)
#define SECOND_REGISTER(code) ((code) >> 10 & 31) /* of a pair */
#define STATUS_REGISTER(code) ((code) >> 16 & 31) /* of an exclusive store */

static inline uint32_t word_at(const uint8_t *code)
{
    uint32_t word;
    memcpy(&word, code, sizeof word);
    return word;
}

/* A signed field that counts instructions, in bytes. */
static inline int64_t distance_in(uint32_t code, unsigned lowest_bit, unsigned bits)
{
    const int64_t sign = INT64_C(1) << (bits - 1), field = code >> lowest_bit & (2 * sign - 1);
    return ((field ^ sign) - sign) * WORD_BYTES;
}

/* udf; svc, brk and their like */
static inline bool is_exception(uint32_t code)
{
    return code >> 16 == 0 || code >> 24 == 0xd4;
}

static inline bool is_branch_or_system(uint32_t code)
{
    return (code & 0x1c000000) == 0x14000000;
}

/* nop, yield, bti, paciasp and their like */
static inline bool is_hint(uint32_t code)
{
    return code >> 12 == 0xd5032;
}

static inline bool is_load_or_store(uint32_t code)
{
    return (code & 0x0a000000) == 0x08000000;
}

static inline bool is_literal_load(uint32_t code)
{
    return (code & 0x3b000000) == 0x18000000;
}

/* ldxr, stxr; ldxp, stxp */
static inline bool is_exclusive(uint32_t code)
{
    return (code & 0x3fa00000) == 0x08000000 || (code & 0xbfa00000) == 0x88200000;
}

static inline bool is_exclusive_load(uint32_t code)
{
    return is_exclusive(code) && (code >> 22 & 1);
}

/* cas; casp; ldadd, swp and their like */
static inline bool is_atomic_update(uint32_t code)
{
    return (code & 0x3fa07c00) == 0x08a07c00 || (code & 0xbfa07c00) == 0x08207c00 ||
           ((code & 0x3f200c00) == 0x38200000 && (code & 0xf000) <= 0x8000);
}

/* Whether it does the same at any address, and continues with the next instruction. */
static inline bool is_movable(uint32_t code)
{
    return !is_exception(code) && !is_branch_or_system(code) && !is_literal_load(code) &&
           !is_exclusive(code) && (code & 0x1f000000) != 0x10000000 /* adr, adrp */;
}

#endif
