/* SPDX-License-Identifier: Apache-2.0 */
/* Redirects a program's code to stubs in the shared memory. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_X86_64_STUBS_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_X86_64_STUBS_H

#include "sim/supervisor/tracee/tracee.h"

#define JUMP_BYTES 5
#define NOP        0x90

/* Overwrite code with a jump to a copy of `stub`, which must work at any address. Returns false if
 * the stubs are out of reach or full. */
bool sv_jump_to_stub(const struct sv_thread *t, uint64_t from, const void *stub, size_t size);
/* Likewise with a call, so that many places can share a stub. It uses the thread's stack. */
bool sv_call_stub(const struct sv_thread *t, uint64_t from, const void *stub, size_t size);

#endif
