/* SPDX-License-Identifier: Apache-2.0 */
/* See out_of_memory.h. */
#include "sim/supervisor/out_of_memory.h"

#include <stdio.h>
#include <stdlib.h>

void (*muster_supervisor_on_memory_short)(void);

void sv_memory_short(void)
{
    if (muster_supervisor_on_memory_short)
        muster_supervisor_on_memory_short();
    (void)fputs("muster: out of memory\n", stderr);
    abort();
}
