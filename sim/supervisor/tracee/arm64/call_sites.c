/* SPDX-License-Identifier: Apache-2.0 */
/* Diverts system calls to the fast path, by moving the instruction before the svc to a stub. */
#include "sim/supervisor/tracee/arm64/arm64_inside.h"

#define GLIBC_SYSCALL 0xaa0703e6 /* mov x6, x7 */

/* As on x86-64, a C library's read and epoll_pwait remain points where threads switch, unlike those
 * that go through the general wrappers of Go and glibc. */
void sv_divert_call(const struct sv_thread *t)
{
    const struct sv_process *p = t->process;
    const uint64_t site = sv_call_address(t) - WORD_BYTES;
    const bool is_go =
        (p->actions.caught & SIGNAL_BIT(SIGURG)) && sv_stubs_near(p, site) == p->program_stubs;
    sv_insert_fast_path(t, site, !is_go && sv_instruction_at(t, site) != GLIBC_SYSCALL);
}
