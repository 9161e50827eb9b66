/* SPDX-License-Identifier: Apache-2.0 */
/* Builds a code map: readers list scopes, ranges and rows in any order, and code_points.c merges
 * them with the instructions. These files are one mechanism. They abort if memory runs out. */
#ifndef MUSTER_SIM_SUPERVISOR_SYMBOLS_MAP_BUILDER_H
#define MUSTER_SIM_SUPERVISOR_SYMBOLS_MAP_BUILDER_H

#include "sim/supervisor/symbols/code_map.h"
#include "sim/supervisor/symbols/code_names.h"
#include "sim/supervisor/symbols/elf_file.h"

/* A growing array. The initializer must not use the array. */
#define ARRAY(type)                                                                                \
    struct {                                                                                       \
        type *at;                                                                                  \
        uint32_t count, capacity;                                                                  \
    }
#define PUSH(array, ...)                                                                           \
    ((array).at = sv_array_reserve((array).at, &(array).capacity, (array).count + UINT64_C(1),     \
                                   sizeof *(array).at),                                            \
     (array).at[(array).count] = (__typeof__(*(array).at)){__VA_ARGS__}, (array).count++)

/* Both sort by their first three members. */
struct sv_code_range {
    uint32_t start, scope, end;
};
struct sv_code_row {
    uint32_t address, order, file, line;
    bool is_statement;
};

struct sv_map_builder {
    const struct sv_elf *file;
    struct sv_code_counts count;
    ARRAY(char) text;
    ARRAY(struct sv_code_function) functions;
    ARRAY(struct sv_code_scope) scopes; /* parents come first */
    ARRAY(struct sv_code_range) ranges, inlined, entries; /* the last have no `end` */
    ARRAY(struct sv_code_row) rows;
    ARRAY(struct sv_code_point) points;
    ARRAY(struct sv_code_place) places;
    struct sv_map_slot *slots;
    uint32_t slot_count, slots_used;
    const char *go_root; /* see sv_is_go_runtime_source; null outside Go's table */
    size_t go_root_size;
};

void *sv_array_reserve(void *at, uint32_t *capacity, uint64_t count, size_t size)
    __attribute__((returns_nonnull));
/* The value for a key in the builder's hash table, at first 0. Valid until the next call. */
enum sv_map_table { BY_TEXT, BY_FILE, BY_FUNCTION, BY_LINE, BY_PART, BY_DIE, BY_POINTER, BY_START };
uint32_t *sv_map_slot(struct sv_map_builder *b, enum sv_map_table table, const void *key,
                      size_t size);
uint32_t sv_map_text(struct sv_map_builder *b, const char *text);
/* The text of a path, which may be null. `directory` is for a relative one, and may be null too.
 * The result is remembered by the path's address. */
uint32_t sv_map_file(struct sv_map_builder *b, const char *directory, const char *path);
bool sv_map_is_user_file(struct sv_map_builder *b, uint32_t file);
uint32_t sv_map_function(struct sv_map_builder *b, const char *name, uint32_t file, uint32_t line);
/* Add code to a scope. Returns false, and does nothing, if the file has no such code. */
bool sv_map_range(struct sv_map_builder *b, uint32_t scope, uint64_t start, uint64_t end);

void sv_map_read_go(struct sv_map_builder *b);
void sv_map_read_dwarf(struct sv_map_builder *b, const struct sv_elf *file);
void sv_map_find_points(struct sv_map_builder *b);

#endif
