/* SPDX-License-Identifier: Apache-2.0 */
/* See map_builder.h. */
#include "sim/supervisor/symbols/map_builder.h"

#include "sim/supervisor/out_of_memory.h"
#include "sim/supervisor/supervisor_state.h"

#define FUNCTION_BYTES_MAX (16 << 20)

enum { RUNTIME_FILE, OWN_FILE, DEPENDENCY_FILE };

/* Only the hash of a key is kept. */
struct sv_map_slot {
    uint64_t hash;
    uint32_t value;
};

static void *need(void *memory)
{
    if (!memory)
        sv_memory_short();
    return memory;
}

void *sv_array_reserve(void *at, uint32_t *capacity, uint64_t count, size_t size)
{
    if (at && count <= *capacity)
        return at;
    *capacity = (uint32_t)(2 * count + 1);
    return need(count < INT32_MAX ? realloc(at, *capacity * size) : NULL);
}

static struct sv_map_slot *find_slot(const struct sv_map_builder *b, uint64_t hash)
{
    for (uint64_t i = hash >> 1;; i++) {
        struct sv_map_slot *slot = &b->slots[i & (b->slot_count - 1)];
        if (!slot->hash || slot->hash == hash)
            return slot;
    }
}

uint32_t *sv_map_slot(struct sv_map_builder *b, enum sv_map_table table, const void *key,
                      size_t size)
{
    if (b->slots_used >= b->slot_count / 2) {
        struct sv_map_slot *old = b->slots;
        const uint32_t count = b->slot_count;
        b->slot_count = MAX(256, 2 * count);
        b->slots = need(calloc(b->slot_count, sizeof *old));
        for (uint32_t i = 0; i < count; i++)
            if (old[i].hash)
                *find_slot(b, old[i].hash) = old[i];
        free(old);
    }
    const uint64_t hash = sv_hash(table * UINT64_C(0x9e3779b97f4a7c15), key, size) | 1;
    struct sv_map_slot *slot = find_slot(b, hash);
    b->slots_used += !slot->hash;
    slot->hash = hash;
    return &slot->value;
}

uint32_t sv_map_text(struct sv_map_builder *b, const char *text)
{
    const size_t size = strlen(text) + 1;
    uint32_t *known = sv_map_slot(b, BY_TEXT, text, size);
    if (!*known && text[0]) {
        *known = b->text.count;
        b->text.at = sv_array_reserve(b->text.at, &b->text.capacity, *known + size, 1);
        memcpy(b->text.at + *known, text, size);
        b->text.count += size;
    }
    return *known;
}

/* Remove "./" and "NAME/../", so that a header has one name. */
static void normalize(char *path)
{
    char *const start = path + (path[0] == '/'), *to = start;
    unsigned depth = 0;
    for (const char *from = start; *from;) {
        const size_t size = strcspn(from, "/"), whole = size + (from[size] == '/');
        const bool is_parent = strncmp(from, "../", 3) == 0;
        if (is_parent && depth > 0) {
            for (depth--, to--; to > start && to[-1] != '/';)
                to--;
        } else if (size > 1 || (size == 1 && from[0] != '.')) {
            to = (char *)memmove(to, from, whole) + whole;
            depth += !is_parent;
        }
        from += whole;
    }
    *to = 0;
}

uint32_t sv_map_file(struct sv_map_builder *b, const char *directory, const char *path)
{
    char whole[PATH_MAX];
    const uint32_t known = *sv_map_slot(b, BY_POINTER, &path, sizeof path);
    if (known || !path)
        return known;
    const size_t size = directory ? strlen(directory) : 0;
    if (size && path[0] != '/' && (strncmp(path, directory, size) != 0 || path[size] != '/'))
        (void)snprintf(whole, sizeof whole, "%s/%s", directory, path);
    else
        (void)snprintf(whole, sizeof whole, "%s", path);
    normalize(whole);
    const uint32_t first_new = b->text.count, file = sv_map_text(b, whole);
    if (file == first_new && !sv_is_runtime_source(whole) &&
        !(b->go_root && sv_is_go_runtime_source(path, b->go_root, b->go_root_size)))
        *sv_map_slot(b, BY_FILE, &file, sizeof file) =
            sv_is_dependency_source(whole) ? DEPENDENCY_FILE : OWN_FILE;
    *sv_map_slot(b, BY_POINTER, &path, sizeof path) = file;
    return file;
}

bool sv_map_is_user_file(struct sv_map_builder *b, uint32_t file)
{
    return *sv_map_slot(b, BY_FILE, &file, sizeof file) != RUNTIME_FILE;
}

uint32_t sv_map_function(struct sv_map_builder *b, const char *name, uint32_t file, uint32_t line)
{
    /* Go has no overloads, and its older tables lack the line of an inlined function. */
    const uint32_t key[] = {sv_map_text(b, name), file, b->go_root ? 0 : line};
    const uint32_t origin = *sv_map_slot(b, BY_FILE, &file, sizeof file);
    const bool is_user = name[0] && origin != RUNTIME_FILE;
    uint32_t *known = sv_map_slot(b, BY_FUNCTION, key, sizeof key);
    if (!*known)
        *known = PUSH(b->functions, key[0], file, line, is_user, origin == DEPENDENCY_FILE);
    b->functions.at[*known].line = MIN(b->functions.at[*known].line, line);
    b->count.has_lines |= is_user;
    return *known;
}

bool sv_map_range(struct sv_map_builder *b, uint32_t scope, uint64_t start, uint64_t end)
{
    /* Linkers move the debug information of discarded code to address 0 or 1. */
    if (start < sizeof b->file->header || start >= end || end > UINT32_MAX ||
        end - start > FUNCTION_BYTES_MAX)
        return false;
    if (b->scopes.at[scope].parent)
        PUSH(b->inlined, (uint32_t)start, scope, (uint32_t)end);
    else if (sv_elf_bytes(b->file, start, end - start))
        PUSH(b->ranges, (uint32_t)start, scope, (uint32_t)end);
    else
        return false;
    return true;
}

/* Where a symbol repeats what a reader has listed, code_points.c ignores it. */
static void add_symbol(void *builder, const char *symbol, const GElf_Sym *s)
{
    struct sv_map_builder *b = builder;
    char name[SV_NAME_BYTES];
    if (GELF_ST_TYPE(s->st_info) != STT_FUNC || s->st_shndx == SHN_UNDEF ||
        (s->st_value >= b->count.go_start && s->st_value < b->count.go_end))
        return;
    sv_name_of_symbol(symbol, name);
    const uint32_t function = sv_map_function(b, name, 0, 0), scope = PUSH(b->scopes, function);
    const uint32_t start = (uint32_t)s->st_value;
    if (sv_map_range(b, scope, s->st_value, s->st_value + s->st_size))
        PUSH(b->entries, start, scope);
    if (strstr(symbol, ".cold") || strstr(symbol, ".part."))
        *sv_map_slot(b, BY_PART, &start, sizeof start) = true;
}

static char *move_array(char *to, void *from, size_t size)
{
    if (from)
        memcpy(to, from, size);
    free(from);
    return to + size;
}

#define BYTES(array) ((array).count * sizeof *(array).at)

static struct sv_code_map finish(struct sv_map_builder *b)
{
    b->count.functions = b->functions.count;
    b->count.scopes = b->scopes.count;
    b->count.points = b->points.count;
    b->count.places = b->places.count;
    b->count.text = b->text.count;
    free(b->ranges.at);
    free(b->inlined.at);
    free(b->entries.at);
    free(b->rows.at);
    free(b->slots);
    char *at = need(malloc(sizeof b->count + BYTES(b->functions) + BYTES(b->scopes) +
                           BYTES(b->points) + BYTES(b->places) + BYTES(b->text)));
    struct sv_code_map m = {.count = memcpy(at, &b->count, sizeof b->count)};
    at = move_array(at + sizeof b->count, b->functions.at, BYTES(b->functions));
    at = move_array(at, b->scopes.at, BYTES(b->scopes));
    at = move_array(at, b->points.at, BYTES(b->points));
    at = move_array(at, b->places.at, BYTES(b->places));
    (void)move_array(at, b->text.at, BYTES(b->text));
    sv_code_map_lay_out(&m);
    return m;
}

struct sv_code_map sv_code_map_build(const struct sv_elf *file, const struct sv_elf *debug,
                                     bool is_runtime)
{
    struct sv_map_builder b = {
        .file = file,
        .count = {.format = SV_CODE_FORMAT, .is_executable = sv_elf_is_executable(file)}};
    PUSH(b.text, 0);
    PUSH(b.functions, 0);
    PUSH(b.scopes, 0);
    sv_map_read_go(&b);
    const bool has_c = !b.count.go_end || sv_elf_section(file, ".eh_frame").size;
    if (file->elf && has_c && !is_runtime)
        sv_map_read_dwarf(&b, debug->elf ? debug : file);
    sv_elf_symbols(debug->elf ? debug : file, add_symbol, &b);
    /* Beside code with lines, code without them is a statically linked runtime. */
    for (uint32_t i = 1; i < b.functions.count && !b.count.has_lines && !is_runtime; i++) {
        struct sv_code_function *f = &b.functions.at[i];
        f->is_user = f->name && !f->file && !sv_is_runtime_function(b.text.at + f->name);
    }
    sv_map_find_points(&b);
    return finish(&b);
}
