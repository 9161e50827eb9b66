/* SPDX-License-Identifier: Apache-2.0 */
/* An executable, shared library or debug file, read with libelf. It may hold any bytes. */
#ifndef MUSTER_SIM_SUPERVISOR_SYMBOLS_ELF_FILE_H
#define MUSTER_SIM_SUPERVISOR_SYMBOLS_ELF_FILE_H

#include <gelf.h>
#include <stdint.h>

struct sv_elf {
    const uint8_t *data;
    size_t size;
    Elf *elf;
    GElf_Ehdr header;
    bool is_mapped;
};

struct sv_section {
    const uint8_t *data;
    uint64_t address, size; /* size 0: it is missing, or not within the file */
};

/* Both return false and zero *f unless it is an ELF file for this processor. The memory must be
 * writable and outlive *f. */
bool sv_elf_open(struct sv_elf *f, const char *path);
bool sv_elf_open_memory(struct sv_elf *f, uint8_t *data, size_t size);
void sv_elf_close(struct sv_elf *f); /* accepts a zeroed one */

struct sv_section sv_elf_section(const struct sv_elf *f, const char *name);
/* The file's bytes for a range of linked addresses, or null. */
const uint8_t *sv_elf_bytes(const struct sv_elf *f, uint64_t address, uint64_t size);
bool sv_elf_is_executable(const struct sv_elf *f); /* rather than a library */
/* Call `visit` for each entry of the static and dynamic symbol tables. */
void sv_elf_symbols(const struct sv_elf *f,
                    void (*visit)(void *cookie, const char *name, const GElf_Sym *symbol),
                    void *cookie);
/* Open the separate debug file of the file at `path`: by build id under /usr/lib/debug, or by its
 * debug link beside it. No server is asked. */
bool sv_elf_open_debug(struct sv_elf *debug, const struct sv_elf *f, const char *path);
/* A hash of the build id and the size, which stripping changes; without an id, of all bytes. */
uint64_t sv_elf_key(const struct sv_elf *f);

#endif
