/* SPDX-License-Identifier: Apache-2.0 */
/* Rewrites code as it is loaded, in the process's memory only. */
#include "sim/supervisor/tracee/arm64/arm64_inside.h"
#include "sim/supervisor/tracee/elf_summary.h"

#include <sys/mman.h>

/* A loop that polls under a mutex and counts its attempts never repeats a state, so spin_loops.c
 * cannot preempt it. Yielding after a fixed number of locks can, at the same point in every run. */
static void count_locks(const struct sv_thread *t, uint64_t function)
{
    for (uint64_t at = function; at < function + SV_PATCH_BYTES; at += WORD_BYTES) {
        const uint32_t code = sv_instruction_at(t, at);
        if (is_exclusive(code) || (is_branch_or_system(code) && !is_hint(code)))
            return;
        if (is_movable(code)) {
            sv_insert_counter(t, at);
            return;
        }
    }
}

void sv_patch_code(const struct sv_thread *t, const struct sv_mapping *m)
{
    if (!(m->access & PROT_EXEC))
        return;
    const struct sv_elf_summary elf = sv_elf_of(m->name);
    if (elf.mutex_lock > m->offset &&
        elf.mutex_lock - m->offset + SV_PATCH_BYTES <= m->end - m->start)
        count_locks(t, m->start + elf.mutex_lock - m->offset);
    if (elf.is_go)
        sv_patch_go(t, m);
    sv_trap_hardware_reads(t, m);
}

void sv_patch_program(const struct sv_thread *t, const char *)
{
    for (const struct sv_mapping *m = sv_mappings(t); m; m = m->next)
        if (m->name[0] == '/')
            sv_patch_code(t, m);
}
