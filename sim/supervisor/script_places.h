/* SPDX-License-Identifier: Apache-2.0 */
/* Places in interpreted code, which a hook in the interpreter reports before it executes them:
 *
 *     prctl(0x6d757374, "IS_DEPENDENCY LINE_RANK LINE FUNCTION\tFILE")
 *
 * They go to the callback `reached` of places.h. The call takes no time and is not hashed. In its
 * result, bit 0 is set, bit 1 asks for the next pass too, and the rest is a delay in µs. The hook
 * sleeps for that long itself, because it must release the interpreter's lock meanwhile.
 *
 * A null place says that tests begin (test_machine.h). Bit 1 then tells whether the seed of the run
 * has changed. */
#ifndef MUSTER_SIM_SUPERVISOR_SCRIPT_PLACES_H
#define MUSTER_SIM_SUPERVISOR_SCRIPT_PLACES_H

#include "sim/supervisor/code/places.h"

struct sv_thread;
/* The result of the thread's current call if it is such a report; else 0. */
long sv_serve_script_place(const struct sv_thread *t);

#endif
