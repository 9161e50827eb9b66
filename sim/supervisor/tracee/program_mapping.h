/* SPDX-License-Identifier: Apache-2.0 */
/* Starts a program with its node's dynamic loader. The kernel would take the host's, so it executes
 * the node's loader instead, and the supervisor maps the program as the kernel would have. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_PROGRAM_MAPPING_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_PROGRAM_MAPPING_H

#include "sim/supervisor/supervisor_state.h"

#include <elf.h>

struct sv_program {
    Elf64_Ehdr header;
    Elf64_Phdr segments[64];
    char loader[PATH_MAX]; /* its path on the node; empty for a static program */
};

/* Returns false unless the file is a well-formed executable for this processor. */
bool sv_program_read(int fd, struct sv_program *p);
/* Map the file `real` into a process that has just executed its loader, and describe it in the
 * auxiliary vector. */
void sv_program_map(struct sv_thread *t, const struct sv_program *p, const char *real);

#endif
