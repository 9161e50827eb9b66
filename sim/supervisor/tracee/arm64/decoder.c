/* SPDX-License-Identifier: Apache-2.0 */
/* See symbols/decoder.h. */
#include "sim/supervisor/symbols/decoder.h"

#include "sim/supervisor/tracee/arm64/encodings.h"

#define FRAME_POINTER 29
#define SVC           0xd4000001

/* A step makes an exclusive store fail, so its loop would return to the breakpoint for ever. The
 * kernel or the supervisor may emulate reads of system registers other than the thread pointer.
 * The instructions that copy or fill memory take many steps. */
static bool is_unsafe(uint32_t code)
{
    return is_exception(code) || is_exclusive(code) ||
           (code >> 20 == 0xd53 && code - DATA_REGISTER(code) != 0xd53bd040) ||
           (code & 0x3b200c00) == 0x19000400;
}

static enum sv_instruction_kind kind_of(uint32_t code)
{
    if (is_unsafe(code))
        return INSTRUCTION_UNSAFE;
    if (code >> 26 == 0x25 || (code & 0xfefff000) == 0xd63f0000) /* bl, blr */
        return INSTRUCTION_CALL;
    if ((code & 0x7fe0ffe0) == 0x2a0003e0 && (code >> 16 & 31) != SP_OR_ZERO) /* mov */
        return INSTRUCTION_MOVE;
    if (!is_load_or_store(code) || is_literal_load(code) || code >> 22 == 0x3e6 /* prfm */)
        return INSTRUCTION_LOCAL;
    if (BASE_REGISTER(code) == SP_OR_ZERO || BASE_REGISTER(code) == FRAME_POINTER)
        return DATA_REGISTER(code) == SP_OR_ZERO ? INSTRUCTION_LOCAL : INSTRUCTION_MOVE;
    const bool is_ordered = (code & 0x3fa00000) == 0x08800000; /* ldar, stlr */
    return is_ordered || is_atomic_update(code) ? INSTRUCTION_ATOMIC : INSTRUCTION_ACCESS;
}

static int64_t target_of(uint32_t code)
{
    if ((code & 0x7c000000) == 0x14000000) /* b, bl */
        return distance_in(code, 0, 26);
    if (code >> 24 == 0x54 || (code & 0x7e000000) == 0x34000000) /* b.cond; cbz, cbnz */
        return distance_in(code, 5, 19);
    return (code & 0x7e000000) == 0x36000000 ? distance_in(code, 5, 14) : 0; /* tbz, tbnz */
}

struct sv_instruction sv_decode(const uint8_t *code, size_t size)
{
    if (size < WORD_BYTES)
        return (struct sv_instruction){0};
    const uint32_t word = word_at(code);
    struct sv_instruction x = {.kind = kind_of(word),
                               .size = WORD_BYTES,
                               .reserved = word == SVC ? WORD_BYTES : 0,
                               .target = target_of(word)};
    if (is_literal_load(word)) {
        x.literal = distance_in(word, 5, 19);
        x.literal_size = word >> 26 == 0x27 ? 16 : (word >> 30 & 1) ? 8 : 4;
    }
    /* The instruction before an exclusive load stands for that atomic operation. */
    if ((x.kind == INSTRUCTION_MOVE || x.kind == INSTRUCTION_LOCAL) && size >= 2 * WORD_BYTES &&
        is_exclusive_load(word_at(code + WORD_BYTES)))
        x.kind = INSTRUCTION_ATOMIC;
    return x;
}
