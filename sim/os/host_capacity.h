/* SPDX-License-Identifier: Apache-2.0 */
/* The part of the machine that this process may use, as a container or a batch job limits it. */
#ifndef MUSTER_SIM_OS_HOST_CAPACITY_H
#define MUSTER_SIM_OS_HOST_CAPACITY_H

#include <stdint.h>

struct muster_host_capacity {
    uint32_t processors; /* by affinity and cgroup quota, rounded up; at least 1 */
    uint64_t memory;     /* bytes: what is available, or the cgroup's limit; UINT64_MAX: unknown */
};

/* root: the directory that has proc and sys; "" except in tests. A missing file sets no limit. */
struct muster_host_capacity muster_host_capacity(const char *root);

/* The peak memory in bytes of the largest descendant that has ended. */
uint64_t muster_largest_child_memory(void);

#endif
