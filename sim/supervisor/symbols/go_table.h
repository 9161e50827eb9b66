/* SPDX-License-Identifier: Apache-2.0 */
/* Go's table of functions and lines, which stripping keeps. See pcHeader, _func and moduledata in
 * Go's runtime/symtab.go. Whatever is malformed reads as zero or as an empty string. */
#ifndef MUSTER_SIM_SUPERVISOR_SYMBOLS_GO_TABLE_H
#define MUSTER_SIM_SUPERVISOR_SYMBOLS_GO_TABLE_H

#include "sim/supervisor/symbols/elf_file.h"

struct sv_go_table {
    const struct sv_elf *file;
    struct sv_section section;
    int version; /* the first Go 1.N with this layout: 2, 16, 18 or 20 */
    uint32_t count;
    uint64_t text;                               /* the address that functions are relative to */
    uint64_t names, units, files, values, index; /* offsets in the section */
};

struct sv_go_function {
    const char *name; /* points into the file */
    uint64_t start, size;
    uint32_t frame_sizes, files, lines, inlined; /* tables of values by address; 0: none */
    uint32_t unit, line;                         /* `line` is 0 before Go 1.20 */
    uint32_t inline_tree;                        /* see sv_go_inlined_call */
};

/* A position in such a table. `value` holds from the previous `end` up to this one. */
struct sv_go_values {
    uint64_t next, end; /* `end` is an offset in the function */
    int32_t value;
};

struct sv_go_call {
    const char *name; /* null: unknown */
    uint32_t line;    /* of the function, or 0 */
    uint32_t site;    /* the offset of an instruction that has the position of the call */
};

/* Returns false if this is no Go program. The file must outlive *go. */
bool sv_go_open(struct sv_go_table *go, const struct sv_elf *file);
struct sv_go_function sv_go_function(const struct sv_go_table *go, uint32_t index);
struct sv_go_function sv_go_function_at(const struct sv_go_table *go, uint64_t address);
struct sv_go_values sv_go_values(const struct sv_go_table *go, uint32_t table);
bool sv_go_next_value(const struct sv_go_table *go, struct sv_go_values *v); /* false: the end */
/* The path for a value of f->files. */
const char *sv_go_file(const struct sv_go_table *go, const struct sv_go_function *f, int32_t value);
/* The address that inline trees are relative to; 0 before Go 1.18. It searches the file's data. */
uint64_t sv_go_inline_trees(const struct sv_go_table *go);
/* The call for a value of f->inlined. `tree` is that address plus f->inline_tree. */
struct sv_go_call sv_go_inlined_call(const struct sv_go_table *go, uint64_t tree, uint32_t value);

#endif
