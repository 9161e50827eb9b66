/* SPDX-License-Identifier: Apache-2.0 */
/* Merges the ranges, rows and instructions of each function into the points of a code map. */
#include "sim/supervisor/symbols/decoder.h"
#include "sim/supervisor/symbols/map_builder.h"
#include "sim/supervisor/tracee/arch.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* What is known about one byte of the current function. */
struct code_byte {
    uint32_t scope; /* an inlined one; 0: that of the function */
    uint8_t size;   /* of the instruction that begins here; 0: none is known to */
    enum sv_instruction_kind kind;
    bool is_loop;   /* see POINT_LOOP */
    bool is_data;
};

struct place_key {
    uint32_t name, line, index;
};

struct merger {
    struct sv_map_builder *b;
    struct sv_code_range range;
    ARRAY(struct code_byte) bytes;
    ARRAY(struct place_key) keys;
    uint32_t inlined, entry, row; /* the first of each that is not merged yet */
    struct sv_code_frame frame;   /* the current position */
};

static int compare_words(const void *left, const void *right)
{
    const uint32_t *a = left, *b = right;
    const int i = a[0] != b[0] ? 0 : a[1] != b[1] ? 1 : 2;
    return (a[i] > b[i]) - (a[i] < b[i]);
}

static void sort(void *array, size_t count, size_t size)
{
    size_t sorted = 1;
    for (const char *at = array; sorted < count && compare_words(at, at + size) <= 0; at += size)
        sorted++;
    if (sorted < count)
        qsort(array, count, size, compare_words);
}

static const struct sv_code_function *function_of(const struct sv_map_builder *b, uint32_t scope)
{
    return &b->functions.at[b->scopes.at[scope].function];
}

/* Several units may describe the same code, and only the first counts. */
static bool belongs(const struct merger *m, uint32_t scope)
{
    while (m->b->scopes.at[scope].parent)
        scope = m->b->scopes.at[scope].parent;
    return scope == m->range.scope;
}

/* Returns whether the function has any of the user's code. */
static bool mark_scopes(struct merger *m)
{
    const struct sv_map_builder *b = m->b;
    bool has_user_code = function_of(b, m->range.scope)->is_user;
    for (; m->inlined < b->inlined.count && b->inlined.at[m->inlined].start < m->range.end;
         m->inlined++) {
        const struct sv_code_range *r = &b->inlined.at[m->inlined];
        if (r->start < m->range.start || r->end > m->range.end || !belongs(m, r->scope))
            continue;
        has_user_code |= function_of(b, r->scope)->is_user;
        for (uint32_t i = r->start - m->range.start; i < r->end - m->range.start; i++)
            m->bytes.at[i].scope = MAX(m->bytes.at[i].scope, r->scope);
    }
    return has_user_code;
}

static bool is_private_helper(const struct sv_map_builder *b, int64_t address)
{
    uint32_t low = 0, high = b->ranges.count;
    while (high - low > 1) {
        const uint32_t middle = low + (high - low) / 2;
        *(b->ranges.at[middle].start <= address ? &low : &high) = middle;
    }
    const struct sv_code_function *f = function_of(b, b->ranges.at[low].scope);
    return !f->is_user && address >= b->ranges.at[low].start && address < b->ranges.at[low].end &&
           sv_is_private_helper(b->text.at + f->name);
}

static void mark_data(struct merger *m, uint64_t offset, unsigned size)
{
    for (; size > 0 && offset < m->range.end - m->range.start; size--, offset++) {
        m->bytes.at[offset].is_data = true;
        m->bytes.at[offset].kind = INSTRUCTION_UNSAFE;
    }
}

/* A function that does not decode to its end may contain data, so only its start is safe. */
static void mark_instructions(struct merger *m)
{
    const uint32_t size = m->range.end - m->range.start;
    const uint8_t *code = sv_elf_bytes(m->b->file, m->range.start, size);
    uint32_t at = 0;
    for (struct sv_instruction x; at < size && (x = sv_decode(code + at, size - at)).size;) {
        if (m->bytes.at[at].is_data)
            x = (struct sv_instruction){INSTRUCTION_UNSAFE, x.size};
        mark_data(m, at + x.literal, x.literal_size);
        const bool is_call = x.kind == INSTRUCTION_CALL;
        m->bytes.at[at].is_loop = !is_call && x.target && x.target + at == 0;
        if (is_call && x.target && is_private_helper(m->b, x.target + m->range.start + at))
            x.kind = INSTRUCTION_LOCAL;
        m->bytes.at[at].size = (uint8_t)x.size;
        m->bytes.at[at].kind = (uint8_t)x.kind;
        for (uint32_t i = at - MIN(at, x.reserved); i < at; i++)
            m->bytes.at[i].kind = INSTRUCTION_UNSAFE;
        at += x.size;
    }
    for (uint32_t i = 1; at < size && i < at; i++)
        m->bytes.at[i].kind = INSTRUCTION_UNSAFE;
}

/* Add the current position, or add flags to it if it is the last point. */
static void add_point(struct merger *m, uint32_t address, unsigned flags)
{
    struct sv_map_builder *b = m->b;
    struct sv_code_point *last = b->points.count ? &b->points.at[b->points.count - 1] : NULL;
    const bool is_same = last && last->scope == m->frame.scope && last->file == m->frame.file &&
                         last->line == m->frame.line;
    if (is_same && (last->address == address || !flags))
        last->flags |= flags;
    else
        PUSH(b->points, address, m->frame.scope, m->frame.file, m->frame.line, flags);
}

static bool is_go(const struct merger *m)
{
    return m->range.start >= m->b->count.go_start && m->range.start < m->b->count.go_end;
}

/* Go's table marks no statements, and a spill has the line that needs its value, not the line that
 * runs. So a row that only moves registers does not count. */
static bool is_spill(const struct merger *m, uint32_t address)
{
    const struct sv_map_builder *b = m->b;
    const uint32_t next = m->row + 1 < b->rows.count ? b->rows.at[m->row + 1].address : UINT32_MAX;
    const uint32_t end = MIN(next, m->range.end) - m->range.start;
    uint32_t at = address - m->range.start;
    while (at < end && m->bytes.at[at].kind == INSTRUCTION_MOVE)
        at += m->bytes.at[at].size;
    return at >= end && is_go(m);
}

static void add_entries(struct merger *m, uint32_t address, uint32_t end, bool is_safe)
{
    struct sv_map_builder *b = m->b;
    for (; m->entry < b->entries.count && b->entries.at[m->entry].start < end; m->entry++) {
        const struct sv_code_range *e = &b->entries.at[m->entry];
        const struct sv_code_function *f = function_of(b, e->scope);
        /* GCC splits functions, and may inline the second part into the first again. */
        const struct sv_code_scope *s = &b->scopes.at[e->scope];
        const bool is_part = s->parent ? f == function_of(b, s->parent) && s->line == f->line
                                       : *sv_map_slot(b, BY_PART, &e->start, sizeof e->start) != 0;
        if (is_safe && e->start >= address && f->is_user && !is_part && belongs(m, e->scope))
            PUSH(b->points, address, e->scope, f->file, f->line,
                 is_go(m) ? POINT_ENTRY | POINT_LINE : POINT_ENTRY);
    }
}

static void add_rows(struct merger *m, uint32_t address, bool is_safe)
{
    struct sv_map_builder *b = m->b;
    for (; m->row < b->rows.count && b->rows.at[m->row].address <= address; m->row++) {
        const struct sv_code_row *row = &b->rows.at[m->row];
        if (row->address < address)
            continue;
        m->frame.file = row->file;
        m->frame.line = row->line;
        if (is_safe && row->is_statement && row->line && sv_map_is_user_file(b, row->file) &&
            !is_spill(m, address))
            add_point(m, address, POINT_LINE);
    }
}

static void add_place(struct merger *m, uint32_t address, bool is_plain)
{
    struct sv_map_builder *b = m->b;
    uint32_t scope = m->frame.scope, line = m->frame.line;
    for (; scope && !function_of(b, scope)->is_user; scope = b->scopes.at[scope].parent)
        line = b->scopes.at[scope].line;
    if (!scope)
        return;
    add_point(m, address, is_plain ? POINT_PLACE | POINT_PLAIN : POINT_PLACE);
    const uint32_t index = PUSH(b->places, b->points.count - 1);
    PUSH(m->keys, function_of(b, scope)->name, line, index);
}

static void rank_places(const struct merger *m)
{
    sort(m->keys.at, m->keys.count, sizeof *m->keys.at);
    for (uint32_t i = 1; i < m->keys.count; i++) {
        const struct place_key *key = &m->keys.at[i];
        const struct sv_code_place *before = &m->b->places.at[key[-1].index];
        struct sv_code_place *place = &m->b->places.at[key->index];
        if (key->name != key[-1].name)
            continue;
        place->line_rank = before->line_rank + (key->line != key[-1].line);
        place->ordinal = key->line == key[-1].line ? before->ordinal + 1 : 0;
    }
}

/* The address behind Go's stack check, or the start of other code. */
static uint32_t body_of(const struct merger *m)
{
    const struct sv_map_builder *b = m->b;
    for (uint32_t i = m->entry; i < b->entries.count && b->entries.at[i].start < m->range.end; i++)
        if (b->entries.at[i].scope == m->range.scope)
            return b->entries.at[i].start;
    return m->range.start;
}

static void merge_function(struct merger *m)
{
    const uint32_t size = m->range.end - m->range.start, body = body_of(m);
    /* A library without lines is most likely the system's. */
    const bool has_places = m->b->count.has_lines || m->b->count.is_executable;
    m->bytes.at = sv_array_reserve(m->bytes.at, &m->bytes.capacity, size, sizeof *m->bytes.at);
    memset(m->bytes.at, 0, size * sizeof *m->bytes.at);
    const bool has_user_code = mark_scopes(m);
    if (has_user_code && m->range.start % alignof(TRAP_WORD) == 0)
        mark_instructions(m);
    for (uint32_t address = m->range.start, next; address < m->range.end; address = next) {
        const struct code_byte *x = &m->bytes.at[address - m->range.start];
        next = has_user_code || m->b->rows.count ? address + MAX(x->size, 1) : m->range.end;
        m->frame.scope = x->scope ? x->scope : m->range.scope;
        add_entries(m, address, next, x->kind != INSTRUCTION_UNSAFE);
        add_rows(m, address, x->kind != INSTRUCTION_UNSAFE);
        if (has_places && x->kind > INSTRUCTION_LOCAL && next > body)
            add_place(m, address, x->kind == INSTRUCTION_ACCESS);
        const bool loops = x->is_loop && x->kind != INSTRUCTION_UNSAFE && body == m->range.start;
        add_point(m, address, loops ? POINT_LOOP : 0);
    }
    m->frame = (struct sv_code_frame){0};
    add_point(m, m->range.end, 0);
}

void sv_map_find_points(struct sv_map_builder *b)
{
    struct merger m = {.b = b};
    sort(b->ranges.at, b->ranges.count, sizeof *b->ranges.at);
    sort(b->inlined.at, b->inlined.count, sizeof *b->inlined.at);
    sort(b->entries.at, b->entries.count, sizeof *b->entries.at);
    sort(b->rows.at, b->rows.count, sizeof *b->rows.at);
    for (uint32_t i = 0; i < b->ranges.count; i++) {
        if (b->ranges.at[i].start < m.range.end)
            continue;
        m.range = b->ranges.at[i];
        merge_function(&m);
    }
    rank_places(&m);
    free(m.keys.at);
    free(m.bytes.at);
}
