/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of the arm64 port share. They are one mechanism. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_ARM64_ARM64_INSIDE_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_ARM64_ARM64_INSIDE_H

#include "sim/supervisor/tracee/arm64/encodings.h"
#include "sim/supervisor/tracee/tracee.h"

#include <elf.h>
#include <sys/auxv.h>
#include <sys/uio.h>

#define PROGRAM_FLAGS UINT64_C(0xf0000000) /* N, Z, C and V */

#define GET_SET(id, set, x) ptrace(PTRACE_GETREGSET, id, set, &(struct iovec){&(x), sizeof(x)})
#define PUT_SET(id, set, x)                                                                        \
    ptrace(PTRACE_SETREGSET, id, set, &(struct iovec){(void *)&(x), sizeof(x)})

/* 0, which is undefined, if the address is not mapped. It need not be readable. */
static inline uint32_t sv_instruction_at(const struct sv_thread *t, uint64_t at)
{
    const long pair = ptrace(PTRACE_PEEKTEXT, t->real_id, at - at % sizeof pair, 0);
    return pair == -1 ? 0 : (uint32_t)((uint64_t)pair >> (at % sizeof pair * CHAR_BIT));
}

/* ---- stubs.c: nothing happens if the instruction at `site` is not movable, or if the stubs are
 * out of reach or full ---- */

/* Try the fast path between that instruction and the svc behind it. See CANCELLABLE. */
void sv_insert_fast_path(const struct sv_thread *t, uint64_t site, bool is_cancellable);
/* Count each pass in `free_locks`, and yield when those are used up. */
void sv_insert_counter(const struct sv_thread *t, uint64_t site);

/* ---- hardware_reads.c ---- */

bool sv_kernel_traps_counter(void);
/* Make the reads of the counter and of random numbers in a new executable mapping fault. */
void sv_trap_hardware_reads(const struct sv_thread *t, const struct sv_mapping *m);

#endif
