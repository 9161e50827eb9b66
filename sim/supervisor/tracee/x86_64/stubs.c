/* SPDX-License-Identifier: Apache-2.0 */
/* See stubs.h. */
#include "sim/supervisor/tracee/x86_64/stubs.h"

#define CALL       0xe8
#define JMP        0xe9
#define STUB_BYTES 48 /* of a slot; all programs share the slots */

static bool redirect(const struct sv_thread *t, uint64_t from, uint8_t opcode, const void *stub,
                     size_t size)
{
    assert(size <= STUB_BYTES && *(const char *)stub);
    const uint64_t stubs = sv_stubs_near(t->process, from);
    if (!stubs)
        return false;
    for (size_t at = 0; at + STUB_BYTES <= sizeof sv.shared->stubs; at += STUB_BYTES) {
        if (!sv.shared->stubs[at])
            memcpy(sv.shared->stubs + at, stub, size);
        if (memcmp(sv.shared->stubs + at, stub, size) == 0) {
            const uint64_t jump = (stubs + at - from - JUMP_BYTES) << 8 | opcode;
            sv_write_code(t, from, &jump, JUMP_BYTES);
            return true;
        }
    }
    return false;
}

bool sv_jump_to_stub(const struct sv_thread *t, uint64_t from, const void *stub, size_t size)
{
    return redirect(t, from, JMP, stub, size);
}

bool sv_call_stub(const struct sv_thread *t, uint64_t from, const void *stub, size_t size)
{
    return redirect(t, from, CALL, stub, size);
}
