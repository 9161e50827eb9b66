/* SPDX-License-Identifier: Apache-2.0 */
/* Lets a parent tell a child that ran out of memory from one that crashed. */
#ifndef MUSTER_CONFIG_YAML_MEMORY_SHORTAGE_H
#define MUSTER_CONFIG_YAML_MEMORY_SHORTAGE_H

#include <stdbool.h>

/* If not null, muster_memory_short sets this flag, which belongs in shared memory. */
extern volatile bool *muster_memory_shortage;

#endif
