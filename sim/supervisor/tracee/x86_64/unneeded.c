/* SPDX-License-Identifier: Apache-2.0 */
/* The functions of arch.h that have nothing to do on x86-64. */
#include "sim/supervisor/tracee/arch.h"

void sv_check_kernel(void) {}

void sv_prepare_processor(struct sv_thread *)
{
}

void sv_complete_registers(pid_t real_id, struct sv_registers *r)
{
    (void)real_id, (void)r;
}

/* Handlers return to the C library, which has frame information for that. */
bool sv_unwind_signal(const struct sv_thread *t, struct sv_registers *r)
{
    (void)t, (void)r;
    return false;
}

bool sv_store_exclusive(const struct sv_thread *)
{
    return false;
}
