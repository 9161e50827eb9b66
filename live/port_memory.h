/* SPDX-License-Identifier: Apache-2.0 */
/* Memory for the ports and the tools. If there is none, a program of muster's own exits with code
 * 70, and an embedded member stops (live/reserve.h). */
#ifndef MUSTER_LIVE_PORT_MEMORY_H
#define MUSTER_LIVE_PORT_MEMORY_H

#include "config/yaml/memory.h"
#include "config/yaml/memory_shortage.h"

#include <stdlib.h>

/* Returns its argument, new memory. Null ends the program, so an embedded member may call this
 * only within live_memory_try. */
static inline void *live_need(void *memory)
{
    if (!memory)
        muster_memory_short();
    return memory;
}

/* Zeroed memory for free(). Never null. */
static inline void *live_alloc(size_t size)
{
    void *room = calloc(1, size > 0 ? size : 1);
    return room ? room : muster_memory_instead(size);
}

#endif
