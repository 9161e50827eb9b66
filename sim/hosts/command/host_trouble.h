/* SPDX-License-Identifier: Apache-2.0 */
/* A run on a host that lacked a resource says nothing about the program. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_HOST_TROUBLE_H
#define MUSTER_SIM_HOSTS_COMMAND_HOST_TROUBLE_H

#include "sim/world.h"

/* At the end of a run, replace its verdict by the internal failure `machine` if `error` is not null
 * or the disk of its temporary `directory` is full. That also explains what no system call reports,
 * such as SIGBUS in a mapped file. */
void host_trouble_check(struct muster_world *w, const char *directory, const char *error);

#endif
