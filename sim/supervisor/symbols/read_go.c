/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the functions, inlined calls and lines of Go code for a code map. */
#include "sim/supervisor/symbols/go_table.h"
#include "sim/supervisor/symbols/map_builder.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define STACK_CHECK_MAX 80 /* bytes */
#define INLINE_DEPTH    64

/* A run of instructions with the same position. */
struct stretch {
    uint32_t start, end, file, line;
    int32_t call; /* in the inline tree; negative: none */
};

struct reader {
    struct sv_map_builder *b;
    struct sv_go_table go;
    uint64_t trees;
    struct sv_go_function f;
    uint32_t scope; /* of `f` */
    ARRAY(struct stretch) stretches;
    ARRAY(uint32_t) scope_of_call; /* 0: not made yet */
};

static bool advance(const struct reader *r, struct sv_go_values *v, uint64_t offset)
{
    while (v->end <= offset)
        if (!sv_go_next_value(&r->go, v))
            return false;
    return true;
}

static void list_stretches(struct reader *r)
{
    struct sv_go_values files = sv_go_values(&r->go, r->f.files);
    struct sv_go_values lines = sv_go_values(&r->go, r->f.lines);
    struct sv_go_values calls = sv_go_values(&r->go, r->trees ? r->f.inlined : 0);
    uint32_t file = 0;
    r->stretches.count = 0;
    for (uint32_t at = 0, end; at < r->f.size && advance(r, &lines, at); at = end) {
        const bool is_new_file = files.end <= at;
        if (!advance(r, &files, at))
            break;
        if (is_new_file)
            file = sv_map_file(r->b, NULL, sv_go_file(&r->go, &r->f, files.value));
        if (!advance(r, &calls, at))
            calls = (struct sv_go_values){.end = r->f.size, .value = -1};
        end = (uint32_t)MIN(MIN(files.end, lines.end), MIN(calls.end, r->f.size));
        PUSH(r->stretches, at, end, file, (uint32_t)MAX(lines.value, 0), calls.value);
    }
}

static int compare_offset(const void *offset, const void *stretch)
{
    const struct stretch *s = stretch;
    return *(const uint32_t *)offset < s->start ? -1 : *(const uint32_t *)offset >= s->end;
}

static uint32_t function_of(const struct reader *r, const char *symbol, uint32_t line,
                            const struct stretch *s)
{
    char name[SV_NAME_BYTES];
    sv_name_of_go(symbol, name);
    return sv_map_function(r->b, name, s->file, line ? line : s->line);
}

/* A scope that is new begins at the offset `entry`. */
static uint32_t scope_of(struct reader *r, const struct stretch *s, uint32_t entry, int depth)
{
    if (s->call < 0 || (uint64_t)s->call >= r->f.size || depth == INLINE_DEPTH)
        return r->scope;
    while (r->scope_of_call.count <= (uint32_t)s->call)
        PUSH(r->scope_of_call, 0);
    if (r->scope_of_call.at[s->call])
        return r->scope_of_call.at[s->call];
    const struct sv_go_call call = sv_go_inlined_call(&r->go, r->trees + r->f.inline_tree, s->call);
    const struct stretch *site =
        bsearch(&call.site, r->stretches.at, r->stretches.count, sizeof *s, compare_offset);
    if (!call.name || !site)
        return r->scope;
    const uint32_t parent = scope_of(r, site, entry, depth + 1);
    const uint32_t function = function_of(r, call.name, call.line, s);
    const uint32_t scope = PUSH(r->b->scopes, function, parent, site->file, site->line);
    PUSH(r->b->entries, (uint32_t)r->f.start + entry, scope);
    r->scope_of_call.at[s->call] = scope;
    return scope;
}

/* An offset in the instruction that makes the frame. The stack check before it can run twice. */
static uint32_t entry_offset(const struct reader *r)
{
    struct sv_go_values sizes = sv_go_values(&r->go, r->f.frame_sizes);
    const uint64_t end = sv_go_next_value(&r->go, &sizes) ? sizes.end : 0;
    return end && end <= STACK_CHECK_MAX && sv_go_next_value(&r->go, &sizes) ? end - 1 : 0;
}

static void read_function(struct reader *r)
{
    struct sv_map_builder *b = r->b;
    const uint32_t start = (uint32_t)r->f.start;
    list_stretches(r);
    if (r->stretches.count == 0)
        return;
    const struct stretch *own = r->stretches.at, *end = own + r->stretches.count;
    while (own + 1 < end && own->call >= 0)
        own++;
    const uint32_t function = function_of(r, r->f.name, r->f.line, own);
    r->scope = PUSH(b->scopes, function);
    r->scope_of_call.count = 0;
    if (!sv_map_range(b, r->scope, r->f.start, r->f.start + end[-1].end))
        return;
    PUSH(b->entries, start + entry_offset(r), r->scope);
    b->count.go_start = b->count.go_end ? b->count.go_start : start;
    b->count.go_end = start + end[-1].end;
    for (const struct stretch *s = r->stretches.at; s < end; s++) {
        const uint32_t scope = scope_of(r, s, s->start, 0), order = b->rows.count;
        if (scope != r->scope)
            (void)sv_map_range(b, scope, start + s->start, start + s->end);
        /* Without an inline tree, inlined code of the runtime stays on the line before it. */
        if (r->trees || s->file == own->file || sv_map_is_user_file(b, s->file))
            PUSH(b->rows, start + s->start, order, s->file, s->line, true);
    }
}

static void find_root(struct reader *r)
{
    r->b->go_root = "";
    for (uint32_t i = 0; i < r->go.count; i++) {
        r->f = sv_go_function(&r->go, i);
        struct sv_go_values files = sv_go_values(&r->go, r->f.files);
        if (strcmp(r->f.name, "runtime.main") != 0 || !sv_go_next_value(&r->go, &files))
            continue;
        r->b->go_root = sv_go_file(&r->go, &r->f, files.value);
        const char *end = strstr(r->b->go_root, "runtime/proc.go");
        r->b->go_root_size = end ? end - r->b->go_root : 0;
        return;
    }
}

void sv_map_read_go(struct sv_map_builder *b)
{
    struct reader r = {.b = b};
    if (!sv_go_open(&r.go, b->file))
        return;
    r.trees = sv_go_inline_trees(&r.go);
    find_root(&r);
    for (uint32_t i = 0; i < r.go.count; i++) {
        r.f = sv_go_function(&r.go, i);
        if (r.f.size < UINT32_MAX && sv_elf_bytes(b->file, r.f.start, r.f.size))
            read_function(&r);
    }
    b->go_root = NULL;
    free(r.stretches.at);
    free(r.scope_of_call.at);
}
