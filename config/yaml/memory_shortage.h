/* SPDX-License-Identifier: Apache-2.0 */
/* What happens when an allocation has failed. By default the program exits with code 70. */
#ifndef MUSTER_CONFIG_YAML_MEMORY_SHORTAGE_H
#define MUSTER_CONFIG_YAML_MEMORY_SHORTAGE_H

#include <stddef.h>

/* If not null, this flag is set before that exit. It belongs in shared memory, and lets a parent
 * tell a child that ran out of memory from one that crashed. */
extern volatile bool *muster_memory_shortage;

/* If not null, this is called first. It may return zeroed memory for free(), or leave by longjmp.
 * If it returns null, or size is 0 because no memory would help, the program exits. */
extern void *(*muster_memory_rescue)(size_t size);

/* Zeroed memory for free(), in place of an allocation that has failed. Never null. */
void *muster_memory_instead(size_t size);

#endif
