/* SPDX-License-Identifier: Apache-2.0 */
/* See go_table.h. */
#include "sim/supervisor/symbols/go_table.h"

#include <string.h>

#define MODULE_TEXT     176 /* offsets in moduledata */
#define MODULE_TREES_18 304
#define MODULE_TREES_20 320
#define INLINED_TABLE   2 /* PCDATA_InlTreeIndex */
#define INLINE_TREE     3 /* FUNCDATA_InlTree */

static uint64_t number_at(const struct sv_section *s, uint64_t offset, size_t size)
{
    uint64_t number = 0;
    if (offset < s->size && size <= s->size - offset)
        memcpy(&number, s->data + offset, size);
    return number;
}

static uint32_t word_at(const struct sv_go_table *go, uint64_t offset, uint64_t index)
{
    return (uint32_t)number_at(&go->section, offset + 4 * index, 4);
}

static const char *string_at(const struct sv_go_table *go, uint64_t offset)
{
    const struct sv_section *s = &go->section;
    const bool is_valid = offset < s->size && memchr(s->data + offset, 0, s->size - offset);
    return is_valid ? (const char *)s->data + offset : "";
}

/* moduledata begins with the addresses of the table and of its names. */
static uint64_t module_field(const struct sv_go_table *go, uint64_t offset)
{
    const uint64_t start[] = {go->section.address, go->section.address + go->names};
    struct sv_section s = sv_elf_section(go->file, ".go.module"); /* since Go 1.26 */
    if (s.size)
        return number_at(&s, offset, 8);
    s = sv_elf_section(go->file, ".noptrdata");
    const uint8_t *found = s.size ? memmem(s.data, s.size, start, sizeof start) : NULL;
    return found ? number_at(&s, found - s.data + offset, 8) : 0;
}

static int version_at(const struct sv_section *s, uint64_t offset)
{
    switch (number_at(s, offset, 6)) {
    case 0xfffffffb:
        return 2;
    case 0xfffffffa:
        return 16;
    case 0xfffffff0:
        return 18;
    case 0xfffffff1:
        return 20;
    default:
        return 0;
    }
}

static struct sv_section find_table(const struct sv_elf *file)
{
    struct sv_section s = sv_elf_section(file, ".gopclntab");
    if (!s.size)
        s = sv_elf_section(file, ".data.rel.ro.gopclntab");
    if (s.size || !sv_elf_section(file, ".noptrdata").size)
        return s;
    s = sv_elf_section(file, ".data.rel.ro"); /* an external linker merges the sections */
    for (uint64_t at = 0; at < s.size; at += 8)
        if (version_at(&s, at) && number_at(&s, at + 7, 1) == sizeof(uint64_t))
            return (struct sv_section){s.data + at, s.address + at, s.size - at};
    return (struct sv_section){0};
}

bool sv_go_open(struct sv_go_table *go, const struct sv_elf *file)
{
    *go = (struct sv_go_table){.file = file, .section = find_table(file)};
    const struct sv_section *s = &go->section;
    go->version = version_at(s, 0);
    if (!go->version || word_at(go, 8, 0) > s->size / 8)
        return false;
    go->count = word_at(go, 8, 0);
    if (go->version == 2) {
        go->index = 16;
        go->units = word_at(go, go->index + UINT64_C(16) * go->count + 8, 0);
        return true;
    }
    const uint64_t offsets = go->version == 16 ? 24 : 32;
    go->names = number_at(s, offsets, 8);
    go->units = number_at(s, offsets + 8, 8);
    go->files = number_at(s, offsets + 16, 8);
    go->values = number_at(s, offsets + 24, 8);
    go->index = number_at(s, offsets + 32, 8);
    if (go->version >= 18)
        go->text = number_at(s, 24, 8) ? number_at(s, 24, 8) : module_field(go, MODULE_TEXT);
    return true;
}

static size_t address_bytes(const struct sv_go_table *go)
{
    return go->version >= 18 ? 4 : 8;
}

static uint64_t start_of(const struct sv_go_table *go, uint64_t index)
{
    const size_t size = address_bytes(go);
    return go->text + number_at(&go->section, go->index + 2 * size * index, size);
}

struct sv_go_function sv_go_function(const struct sv_go_table *go, uint32_t index)
{
    enum { NAME, FRAME_SIZES = 3, FILES, LINES, TABLE_COUNT, UNIT, LINE };
    const size_t size = address_bytes(go);
    const uint64_t at = number_at(&go->section, go->index + 2 * size * index + size, size) +
                        (go->version == 2 ? 0 : go->index) + size;
    struct sv_go_function f = {.name = string_at(go, go->names + word_at(go, at, NAME)),
                               .start = start_of(go, index),
                               .size = start_of(go, index + 1) - start_of(go, index),
                               .frame_sizes = word_at(go, at, FRAME_SIZES),
                               .files = word_at(go, at, FILES),
                               .lines = word_at(go, at, LINES),
                               .unit = go->version >= 16 ? word_at(go, at, UNIT) : 0,
                               .line = go->version >= 20 ? word_at(go, at, LINE) : 0};
    const uint64_t tables = LINE + 1 + (go->version >= 20), count = word_at(go, at, TABLE_COUNT);
    const uint32_t data_count = word_at(go, at, tables - 1) >> 24;
    if (go->version >= 18 && count > INLINED_TABLE && data_count > INLINE_TREE) {
        f.inlined = word_at(go, at, tables + INLINED_TABLE);
        f.inline_tree = word_at(go, at, tables + count + INLINE_TREE);
    }
    return f;
}

struct sv_go_function sv_go_function_at(const struct sv_go_table *go, uint64_t address)
{
    for (uint32_t low = 0, high = go->count; low < high;) {
        const uint32_t middle = low + (high - low) / 2;
        if (address < start_of(go, middle))
            high = middle;
        else if (address >= start_of(go, middle + 1))
            low = middle + 1;
        else
            return sv_go_function(go, middle);
    }
    return (struct sv_go_function){.name = ""};
}

struct sv_go_values sv_go_values(const struct sv_go_table *go, uint32_t table)
{
    return (struct sv_go_values){.next = table ? go->values + table : UINT64_MAX, .value = -1};
}

static uint32_t read_varint(const struct sv_section *s, uint64_t *at)
{
    uint32_t number = 0;
    for (unsigned shift = 0; shift < 32 && *at < s->size; shift += 7) {
        const uint32_t byte = s->data[(*at)++];
        number |= (byte & 0x7f) << shift;
        if (byte < 0x80)
            break;
    }
    return number;
}

bool sv_go_next_value(const struct sv_go_table *go, struct sv_go_values *v)
{
    const uint32_t change = read_varint(&go->section, &v->next);
    if (v->next >= go->section.size || (change == 0 && v->end > 0))
        return false;
    const uint64_t instruction_unit = go->section.data[6];
    v->value = (int32_t)((uint32_t)v->value + (change & 1 ? ~(change >> 1) : change >> 1));
    v->end += read_varint(&go->section, &v->next) * instruction_unit;
    return true;
}

const char *sv_go_file(const struct sv_go_table *go, const struct sv_go_function *f, int32_t value)
{
    return value < 0 ? "" : string_at(go, go->files + word_at(go, go->units, f->unit + value));
}

uint64_t sv_go_inline_trees(const struct sv_go_table *go)
{
    if (go->version < 18)
        return 0;
    /* Since Go 1.26 they are inside the table, and releases insert fields before their address. */
    const struct sv_section module = sv_elf_section(go->file, ".go.module");
    for (uint64_t at = MODULE_TREES_20; at < module.size; at += 8)
        if (number_at(&module, at, 8) - go->section.address < go->section.size)
            return number_at(&module, at, 8);
    return module_field(go, go->version == 18 ? MODULE_TREES_18 : MODULE_TREES_20);
}

struct sv_go_call sv_go_inlined_call(const struct sv_go_table *go, uint64_t tree, uint32_t value)
{
    uint32_t word[6] = {0};
    const size_t size = go->version == 18 ? 20 : 16, name = go->version == 18 ? 3 : 1;
    const uint8_t *entry = sv_elf_bytes(go->file, tree + size * value, size);
    if (entry)
        memcpy(word, entry, size);
    /* A later Go may move the field of moduledata, so check that this is the start of a name. */
    const uint64_t at = go->names + word[name];
    if (!word[name] || at >= go->units || number_at(&go->section, at - 1, 1) != 0)
        return (struct sv_go_call){0};
    return (struct sv_go_call){string_at(go, at), word[name + 2], word[name + 1]};
}
