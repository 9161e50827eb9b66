/* SPDX-License-Identifier: Apache-2.0 */
/* Ends the process when the supervisor cannot allocate memory. */
#ifndef MUSTER_SIM_SUPERVISOR_OUT_OF_MEMORY_H
#define MUSTER_SIM_SUPERVISOR_OUT_OF_MEMORY_H

/* The caller's way to do that, which must not return. Null: print a message, and abort. */
extern void (*muster_supervisor_on_memory_short)(void);

_Noreturn void sv_memory_short(void);

#endif
