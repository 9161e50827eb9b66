/* SPDX-License-Identifier: Apache-2.0 */
/* What muster knows about the code of an executable or library: its functions and lines, and where
 * breakpoints can go. A map is one block without pointers, so it can be mapped from a file.
 *
 * Strings are offsets in `text`. Element 0 of `text`, `functions` and `scopes` means "none". */
#ifndef MUSTER_SIM_SUPERVISOR_SYMBOLS_CODE_MAP_H
#define MUSTER_SIM_SUPERVISOR_SYMBOLS_CODE_MAP_H

#include <stddef.h>
#include <stdint.h>

struct sv_elf;

struct sv_code_function {
    uint32_t name, file, line;
    uint16_t is_user; /* of the user or a dependency, not of the language's runtime */
    uint16_t is_dependency;
};

/* One copy of a function's code. */
struct sv_code_scope {
    uint32_t function;
    uint32_t parent, file, line; /* where it is inlined, if it is */
};

/* Only a point with one of these can take a breakpoint. All are in the user's code. */
enum {
    POINT_ENTRY = 1, /* of its scope */
    POINT_LINE = 2,  /* a statement begins */
    POINT_PLACE = 4, /* see code/places.h */
    POINT_PLAIN = 8, /* a place that is neither a call nor atomic */
    POINT_LOOP = 16, /* a jump back to the first instruction of its function */
};

/* The last point at an address describes the code up to the next point. */
struct sv_code_point {
    uint32_t address; /* as linked */
    uint32_t scope, file;
    uint32_t line : 27, flags : 5;
};

struct sv_code_place {
    uint32_t point, line_rank, ordinal;
};

struct sv_code_map {
    const struct sv_code_counts {
        uint32_t format, functions, scopes, points, places, text;
        uint32_t go_start, go_end; /* the addresses of Go code */
        uint32_t has_lines;        /* for some of the user's code */
        uint32_t is_executable;
    } *count; /* the start of the block */
    const struct sv_code_function *functions;
    const struct sv_code_scope *scopes;
    const struct sv_code_point *points; /* by address */
    const struct sv_code_place *places; /* likewise */
    const char *text;
    size_t size; /* of the block */
    bool is_mapped;
};

#define SV_CODE_FORMAT 6 /* raise it when the same binary gets another map */

/* A position in the source. */
struct sv_code_frame {
    uint32_t scope, file, line;
};

/* Read a file, with its debug file unless that is zeroed. Of a language's runtime, only symbols are
 * read. */
struct sv_code_map sv_code_map_build(const struct sv_elf *file, const struct sv_elf *debug,
                                     bool is_runtime);
/* Set the other members of a map from `count`. */
void sv_code_map_lay_out(struct sv_code_map *m);
/* Map a saved one. False: it is missing or incomplete. */
bool sv_code_map_load(struct sv_code_map *m, const char *path);
bool sv_code_map_save(const struct sv_code_map *m, const char *path); /* atomically */
/* The map of the file at a real path, from $XDG_CACHE_HOME/muster/symbols if it is there. */
struct sv_code_map sv_code_map_of(const char *path, bool is_runtime);
/* Release a map from any of these functions. */
void sv_code_map_release(const struct sv_code_map *m);

/* The index of the first point at or after an address, or their count. */
uint32_t sv_code_point_from(const struct sv_code_map *m, uint64_t address);
struct sv_code_frame sv_code_frame_at(const struct sv_code_map *m, uint64_t address);
/* The position at which a frame is inlined; its scope is 0 if it is not. */
struct sv_code_frame sv_code_caller(const struct sv_code_map *m, struct sv_code_frame frame);
/* The innermost position of a point that is in the user's code. */
struct sv_code_frame sv_code_user_frame(const struct sv_code_map *m, uint32_t point);

static inline const struct sv_code_function *sv_code_function(const struct sv_code_map *m,
                                                              uint32_t scope)
{
    return &m->functions[m->scopes[scope].function];
}

#endif
