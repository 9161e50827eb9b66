/* SPDX-License-Identifier: Apache-2.0 */
/* The executables and libraries that processes have mapped. All is read when it is first needed. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_MODULES_H
#define MUSTER_SIM_SUPERVISOR_CODE_MODULES_H

#include "sim/supervisor/symbols/code_map.h"
#include "sim/supervisor/tracee/tracee.h"

#include <elf.h>

/* One build of a file. It lasts as long as this process. */
struct sv_binary {
    struct sv_binary *next;
    uint64_t key; /* see sv_elf_key */
    char name[NAME_MAX + 1];
    bool is_runtime; /* it has none of the user's code */
    Elf64_Phdr segments[4]; /* the executable ones */
    struct sv_code_map map; /* see sv_module_map */
    TRAP_WORD *replaced;    /* by point: its code XOR TRAP_CODE; 0: it has never had a breakpoint */
    uint8_t *hits;          /* by point; see code_coverage.h. Null: it is not covered */
};

/* An executable mapping. It lasts for the run. */
struct sv_module {
    struct sv_module *next;
    uint64_t start, end;
    uint64_t bias; /* an address in the process, minus that in the file's symbols */
    struct sv_binary *binary;
    bool is_covered; /* it has got its breakpoints for coverage */
    char path[]; /* real */
};

/* The process has mapped code in this range; with an empty one, it may have unmapped some. */
void sv_modules_changed(struct sv_process *p, uint64_t start, uint64_t end);
struct sv_module *sv_modules(const struct sv_thread *t);
const struct sv_module *sv_module_at(const struct sv_thread *t, uint64_t address); /* or null */
/* Its path, or "" if another file has replaced it there. */
const char *sv_module_file(const struct sv_module *m);
const struct sv_code_map *sv_module_map(const struct sv_module *m);
/* Zeroed memory that outlasts the run. */
void *sv_keep(size_t size) __attribute__((returns_nonnull));

#endif
