/* SPDX-License-Identifier: Apache-2.0 */
/* The facts that the supervisor needs about an executable or shared library. */
#ifndef MUSTER_SIM_SUPERVISOR_TRACEE_ELF_SUMMARY_H
#define MUSTER_SIM_SUPERVISOR_TRACEE_ELF_SUMMARY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SV_PATCH_BYTES 24 /* shorter functions are not reported */

struct sv_elf_summary {
    bool is_position_independent;
    bool has_sanitizer; /* MemorySanitizer or ThreadSanitizer */
    /* File offsets of functions; 0: not defined in this file. */
    uint64_t mutex_lock, random_device;
    /* The function table of Go 1.18 or later, which stripping keeps; `count` 0: there is none. */
    struct sv_go_table {
        uint64_t count, entries, names, code; /* the last three are file offsets */
    } go;
};

struct sv_function {
    const char *name;      /* points into the file */
    uint64_t offset, size; /* within the file */
};

/* Accepts any bytes. Whatever is missing or malformed is reported as zero. */
struct sv_elf_summary sv_elf_parse(const uint8_t *data, size_t size);
/* Likewise for the file at a real path. Results are cached until the file changes. */
struct sv_elf_summary sv_elf_of(const char *path);
/* A function of the Go program in data[0..size). If it is malformed, it is empty and named "". */
struct sv_function sv_go_function(const uint8_t *data, size_t size, const struct sv_go_table *go,
                                  uint64_t index);

#endif
