/* SPDX-License-Identifier: Apache-2.0 */
/* Counts operations in Go code, for go_patches.c. A moved instruction must not fault, because Go
 * turns a fault into a panic only in its own code. */
#include "sim/supervisor/tracee/arm64/arm64_inside.h"

#define STACK_CHECK  0xf9400b80 /* ldr xN, [x28, 16] */
#define LOADS_ONE    0xb24003e0 /* orr xN, xzr, 1 */
#define MOVES_ONE    0xd2800020 /* movz xN, 1 */
#define OPERANDS_MAX (7 * WORD_BYTES) /* the code between that and the atomic instruction */

static uint32_t operation_at(const uint8_t *code)
{
    return word_at(code) - DATA_REGISTER(word_at(code));
}

void sv_count_go_calls(const struct sv_thread *t, uint64_t at, const uint8_t *code, size_t size)
{
    if (size >= WORD_BYTES && operation_at(code) == STACK_CHECK)
        sv_insert_counter(t, at);
}

/* Go has code for processors with and without atomic instructions. Only one of them needs stubs. */
static bool has_atomic(const uint8_t *code, size_t size)
{
    const bool uses_updates = getauxval(AT_HWCAP) & HWCAP_ATOMICS;
    for (size_t i = 0; i + WORD_BYTES <= size; i += WORD_BYTES) {
        const uint32_t word = word_at(code + i);
        if (is_atomic_update(word) || is_exclusive(word))
            return uses_updates ? is_atomic_update(word) : is_exclusive_load(word);
    }
    return false;
}

/* An inlined Lock, RLock or atomic increment begins by loading the constant 1. */
void sv_count_go_atomics(const struct sv_thread *t, uint64_t at, const uint8_t *code, size_t size)
{
    for (size_t i = 0; i + WORD_BYTES <= size; i += WORD_BYTES) {
        const uint32_t operation = operation_at(code + i);
        if ((operation == LOADS_ONE || operation == MOVES_ONE) &&
            has_atomic(code + i, MIN(size - i, OPERANDS_MAX + 2 * WORD_BYTES)))
            sv_insert_counter(t, at + i);
    }
}
