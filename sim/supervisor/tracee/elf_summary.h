/* SPDX-License-Identifier: Apache-2.0 */
/* The facts that the supervisor needs about an executable or shared library. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_ELF_SUMMARY_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_ELF_SUMMARY_H

#include <stddef.h>
#include <stdint.h>

#define SV_PATCH_BYTES 24 /* shorter functions are not reported */

struct sv_elf_summary {
    bool is_position_independent;
    bool has_sanitizer; /* MemorySanitizer or ThreadSanitizer */
    /* File offsets of functions; 0: not defined in this file. */
    uint64_t mutex_lock, random_device;
    bool is_go;
    bool is_python, is_node; /* it has or calls the main function of that interpreter */
};

struct sv_elf;
/* Whatever is missing or malformed is reported as zero. */
struct sv_elf_summary sv_elf_summarize(const struct sv_elf *file);
/* Likewise for the file at a real path. Results are cached until the file changes. */
struct sv_elf_summary sv_elf_of(const char *path);

#endif
