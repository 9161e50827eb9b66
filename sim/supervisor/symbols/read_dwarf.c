/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the functions, inlined calls and lines of C, C++ and Rust for a code map, with libdw. */
#include "sim/supervisor/symbols/map_builder.h"

#include <dwarf.h>
#include <elfutils/libdw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DEPTH_MAX      256
#define REFERENCES_MAX 8

struct unnamed_scope {
    uint32_t scope;
    Dwarf_Die die;
};

struct function_symbol {
    const char *name;
    uint64_t size;
};

struct reader {
    struct sv_map_builder *b;
    ARRAY(struct unnamed_scope) unnamed; /* a declaration may come later than its code */
    ARRAY(struct function_symbol) symbols; /* BY_START has 1 + the index */
};

static uint32_t number_of(Dwarf_Die *die, unsigned name)
{
    Dwarf_Attribute attribute;
    Dwarf_Word number = 0;
    (void)dwarf_formudata(dwarf_attr_integrate(die, name, &attribute), &number);
    return (uint32_t)number;
}

static const char *directory_of(Dwarf_Die *unit)
{
    Dwarf_Attribute attribute;
    return dwarf_formstring(dwarf_attr_integrate(unit, DW_AT_comp_dir, &attribute));
}

/* Unlike dwarf_decl_file, this accepts the index 0 of DWARF 5. */
static uint32_t file_of(const struct reader *r, Dwarf_Die *die, unsigned name)
{
    Dwarf_Attribute attribute;
    Dwarf_Word index;
    Dwarf_Die unit;
    Dwarf_Files *files;
    if (dwarf_formudata(dwarf_attr_integrate(die, name, &attribute), &index) != 0 ||
        !dwarf_cu_die(attribute.cu, &unit, NULL, NULL, NULL, NULL, NULL, NULL) ||
        dwarf_getsrcfiles(&unit, &files, NULL) != 0)
        return 0;
    return sv_map_file(r->b, directory_of(&unit), dwarf_filesrc(files, index, NULL, NULL));
}

static Dwarf_Die declaration_of(Dwarf_Die die)
{
    Dwarf_Attribute link;
    Dwarf_Die next;
    for (int i = 0; i < REFERENCES_MAX; i++, die = next)
        if (!dwarf_formref_die(dwarf_attr(&die, DW_AT_abstract_origin, &link), &next) &&
            !dwarf_formref_die(dwarf_attr(&die, DW_AT_specification, &link), &next))
            break;
    return die;
}

static void qualify(const struct reader *r, uint32_t qualifier, Dwarf_Die *die,
                    char name[SV_NAME_BYTES])
{
    const char *own = dwarf_diename(die);
    (void)snprintf(name, SV_NAME_BYTES, "%s", r->b->text.at + qualifier);
    if (own)
        sv_name_append(name, own, strlen(own));
}

/* Returns 0 if the entry has no code. */
static uint32_t add_scope(struct reader *r, Dwarf_Die *die, uint32_t parent)
{
    struct sv_map_builder *b = r->b;
    const uint32_t scope = PUSH(b->scopes, .parent = parent);
    Dwarf_Addr base, start, end, entry = 0;
    for (ptrdiff_t next = 0; (next = dwarf_ranges(die, next, &base, &start, &end)) > 0;)
        if (sv_map_range(b, scope, start, end) && !entry)
            entry = start;
    if (!entry) {
        b->scopes.count--;
        return 0;
    }
    if (parent) {
        b->scopes.at[scope].file = file_of(r, die, DW_AT_call_file);
        b->scopes.at[scope].line = number_of(die, DW_AT_call_line);
    }
    PUSH(b->entries, (uint32_t)(dwarf_entrypc(die, &start) == 0 ? start : entry), scope);
    PUSH(r->unnamed, scope, *die);
    return scope;
}

static void read_children(struct reader *r, Dwarf_Die *parent, uint32_t scope, uint32_t qualifier,
                          int depth)
{
    char name[SV_NAME_BYTES];
    Dwarf_Die die;
    if (depth == DEPTH_MAX || dwarf_child(parent, &die) != 0)
        return;
    do {
        const int tag = dwarf_tag(&die);
        if (tag == DW_TAG_subprogram && qualifier)
            *sv_map_slot(r->b, BY_DIE, &die.addr, sizeof die.addr) = qualifier;
        if (tag == DW_TAG_lexical_block) {
            read_children(r, &die, scope, qualifier, depth + 1);
        } else if (tag == DW_TAG_inlined_subroutine && scope) {
            read_children(r, &die, add_scope(r, &die, scope), qualifier, depth + 1);
        } else if ((tag == DW_TAG_subprogram && !dwarf_hasattr(&die, DW_AT_declaration)) ||
                   tag == DW_TAG_namespace || tag == DW_TAG_structure_type ||
                   tag == DW_TAG_class_type || tag == DW_TAG_union_type ||
                   tag == DW_TAG_enumeration_type) {
            const uint32_t inner = tag == DW_TAG_subprogram ? add_scope(r, &die, 0) : 0;
            qualify(r, qualifier, &die, name);
            read_children(r, &die, inner, sv_map_text(r->b, name), depth + 1);
        }
    } while (dwarf_siblingof(&die, &die) == 0);
}

/* libdw sorts rows by address, so those of discarded functions, which begin at 0, can end up among
 * real code. Keep only those in the unit's own ranges, which are listed from `first` on. */
static bool is_in_unit(const struct sv_map_builder *b, uint32_t first, uint32_t *last_found,
                       uint64_t address)
{
    const uint32_t count = b->ranges.count - first;
    for (uint32_t i = 0; i < count; i++, *last_found = (*last_found + 1) % count) {
        const struct sv_code_range *range = &b->ranges.at[first + *last_found];
        if (address >= range->start && address < range->end)
            return true;
    }
    return false;
}

static void note_symbol(void *reader, const char *name, const GElf_Sym *s)
{
    struct reader *r = reader;
    if (GELF_ST_TYPE(s->st_info) != STT_FUNC || s->st_shndx == SHN_UNDEF)
        return;
    PUSH(r->symbols, name, s->st_size);
    *sv_map_slot(r->b, BY_START, &s->st_value, sizeof s->st_value) = r->symbols.count;
}

/* With line tables only, Clang and Rust describe no function that is free of inlined calls. If a
 * symbol begins at this row of the user's code, add it as a function and return true. */
static bool add_undescribed(const struct reader *r, Dwarf_Die *unit, uint64_t address,
                            uint32_t file, uint32_t line)
{
    struct sv_map_builder *b = r->b;
    char name[SV_NAME_BYTES];
    if (!r->symbols.at || !sv_map_is_user_file(b, file))
        return false;
    const uint32_t number = *sv_map_slot(b, BY_START, &address, sizeof address);
    if (!number || dwarf_haspc(unit, address) != 1)
        return false;
    const struct function_symbol *symbol = &r->symbols.at[number - 1];
    sv_name_of_symbol(symbol->name, name);
    const uint32_t function = sv_map_function(b, name, file, line);
    const uint32_t scope = PUSH(b->scopes, function);
    if (!sv_map_range(b, scope, address, address + symbol->size))
        return false;
    PUSH(b->entries, (uint32_t)address, scope);
    return true;
}

static void read_lines(const struct reader *r, Dwarf_Die *unit, uint32_t first_range)
{
    struct sv_map_builder *b = r->b;
    const char *directory = directory_of(unit);
    Dwarf_Lines *lines;
    size_t count;
    uint32_t last_found = 0;
    if (dwarf_getsrclines(unit, &lines, &count) != 0)
        return;
    for (size_t i = 0; i < count; i++) {
        Dwarf_Line *row = dwarf_onesrcline(lines, i);
        Dwarf_Addr address;
        int line;
        bool is_end, is_statement;
        if (dwarf_lineaddr(row, &address) != 0 || dwarf_lineno(row, &line) != 0 ||
            dwarf_lineendsequence(row, &is_end) != 0 || is_end || line <= 0 ||
            dwarf_linebeginstatement(row, &is_statement) != 0)
            continue;
        const uint32_t file = sv_map_file(b, directory, dwarf_linesrc(row, NULL, NULL));
        if (!is_in_unit(b, first_range, &last_found, address) &&
            !add_undescribed(r, unit, address, file, (uint32_t)line))
            continue;
        const uint32_t order = b->rows.count;
        PUSH(b->rows, (uint32_t)address, order, file, (uint32_t)line, is_statement);
    }
}

/* Optimizing g++ marks no statement for many lines. There, any row that has code counts. */
static void add_statements(struct sv_map_builder *b, uint32_t first)
{
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t i = first; i < b->rows.count; i++) {
            struct sv_code_row *row = &b->rows.at[i];
            const uint32_t key[] = {row->file, row->line};
            uint32_t *has_statement = sv_map_slot(b, BY_LINE, key, sizeof key);
            if (pass == 0)
                *has_statement |= row->is_statement;
            else if (!*has_statement)
                row->is_statement = i + 1 == b->rows.count || row[1].address != row->address;
        }
    }
}

static uint32_t function_of(const struct reader *r, Dwarf_Die *die)
{
    char name[SV_NAME_BYTES];
    Dwarf_Die declaration = declaration_of(*die), unit;
    Dwarf_Addr base, start, end;
    uint32_t file = file_of(r, die, DW_AT_decl_file);
    int line = (int)number_of(die, DW_AT_decl_line);
    /* GCC's lambdas and Clang's -gline-tables-only have no position of their own. */
    if (!file && dwarf_diecu(die, &unit, NULL, NULL) &&
        dwarf_ranges(die, 0, &base, &start, &end) > 0) {
        Dwarf_Line *row = dwarf_getsrc_die(&unit, start);
        file = sv_map_file(r->b, directory_of(&unit), dwarf_linesrc(row, NULL, NULL));
        (void)dwarf_lineno(row, &line);
    }
    qualify(r, *sv_map_slot(r->b, BY_DIE, &declaration.addr, sizeof declaration.addr), die, name);
    return sv_map_function(r->b, name, file, (uint32_t)line);
}

void sv_map_read_dwarf(struct sv_map_builder *b, const struct sv_elf *file)
{
    struct reader r = {.b = b};
    Dwarf *dwarf = dwarf_begin_elf(file->elf, DWARF_C_READ, NULL);
    Dwarf_Die unit, split;
    const uint32_t first_row = b->rows.count;
    uint8_t type;
    if (!dwarf)
        return;
    sv_elf_symbols(file, note_symbol, &r);
    for (Dwarf_CU *cu = NULL; dwarf_get_units(dwarf, cu, &cu, NULL, &type, &unit, &split) == 0;) {
        const uint32_t first_range = b->ranges.count;
        if (!unit.addr || dwarf_srclang(&unit) == DW_LANG_Go)
            continue;
        read_children(&r, type == DW_UT_skeleton && split.addr ? &split : &unit, 0, 0, 0);
        read_lines(&r, &unit, first_range);
    }
    add_statements(b, first_row);
    for (uint32_t i = 0; i < r.unnamed.count; i++)
        b->scopes.at[r.unnamed.at[i].scope].function = function_of(&r, &r.unnamed.at[i].die);
    free(r.unnamed.at);
    free(r.symbols.at);
    dwarf_end(dwarf);
}
