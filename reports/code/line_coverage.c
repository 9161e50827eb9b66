/* SPDX-License-Identifier: Apache-2.0 */
/* See line_coverage.h. */
#include "reports/code/line_coverage.h"

#include "core/base/crc32c.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS "0123456789"
#define BOM    "\xef\xbb\xbf"

/* The latest FN with a name in a file. */
struct function_slot {
    const char *path, *name; /* null: the slot is free. A file has one address for its path. */
    size_t item;
};

struct lcov_reader {
    struct muster_line_coverage *coverage;
    struct muster_covered_file *file; /* null: no record is open */
    enum muster_line_reach reach;     /* of a hit */
    struct function_slot *slots;      /* a hash table that is at most half full */
    size_t slot_count, function_count;
};

static void *with_space(void *array, size_t count, size_t *capacity, size_t size)
{
    if (count < *capacity)
        return array;
    *capacity = 2 * count + 8;
    void *larger = realloc(array, *capacity * size);
    if (!larger)
        muster_memory_short();
    return larger;
}

static struct muster_covered_file *find_file(struct muster_line_coverage *c, const char *path)
{
    size_t low = 0;
    for (size_t high = c->count; low < high;) {
        const size_t middle = low + (high - low) / 2;
        const int order = strcmp(c->files[middle].path, path);
        if (order == 0)
            return &c->files[middle];
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    c->files = with_space(c->files, c->count, &c->capacity, sizeof *c->files);
    memmove(c->files + low + 1, c->files + low, (c->count++ - low) * sizeof *c->files);
    c->files[low] =
        (struct muster_covered_file){muster_memory_copy(&c->memory, path, strlen(path))};
    return &c->files[low];
}

static void add_item(struct muster_covered_file *f, struct muster_covered_item item)
{
    f->items = with_space(f->items, f->count, &f->capacity, sizeof item);
    f->items[f->count++] = item;
}

/* Returns what follows "NUMBER,", or null. */
static const char *read_number(const char *text, uint32_t *number)
{
    const size_t digits = strspn(text, DIGITS);
    if (digits == 0 || text[digits] != ',')
        return NULL;
    const unsigned long long value = strtoull(text, NULL, 10);
    *number = value < UINT32_MAX ? (uint32_t)value : UINT32_MAX;
    return text + digits + 1;
}

static struct function_slot *find_slot(const struct lcov_reader *r, const char *path,
                                       const char *name)
{
    size_t i = muster_crc32c(muster_crc32c(0, path, strlen(path)), name, strlen(name));
    for (;; i++) {
        struct function_slot *slot = &r->slots[i % r->slot_count];
        if (!slot->name || (slot->path == path && strcmp(slot->name, name) == 0))
            return slot;
    }
}

static void grow_index(struct lcov_reader *r)
{
    struct function_slot *old = r->slots;
    const size_t old_count = r->slot_count;
    r->slot_count = 2 * old_count + 61;
    r->slots = calloc(r->slot_count, sizeof *old);
    if (!r->slots)
        muster_memory_short();
    for (size_t i = 0; i < old_count; i++)
        if (old[i].name)
            *find_slot(r, old[i].path, old[i].name) = old[i];
    free(old);
}

/* The function becomes the next item of the open record. */
static void index_function(struct lcov_reader *r, const char *name)
{
    if (2 * r->function_count >= r->slot_count)
        grow_index(r);
    struct function_slot *slot = find_slot(r, r->file->path, name);
    r->function_count += !slot->name;
    *slot = (struct function_slot){r->file->path, name, r->file->count};
}

static bool read_function_hit(const struct lcov_reader *r, const char *name, bool is_hit)
{
    const struct function_slot *slot = r->slots ? find_slot(r, r->file->path, name) : NULL;
    if (!slot || !slot->name)
        return false;
    struct muster_covered_item *item = &r->file->items[slot->item];
    if (is_hit && r->reach > item->reach)
        item->reach = r->reach;
    return true;
}

static bool read_item(struct lcov_reader *r, const char *key, const char *value)
{
    uint32_t number = 0, last_line;
    const char *rest = read_number(value, &number);
    if (!r->file || !rest || !rest[0])
        return false;
    if (strcmp(key, "FNDA") == 0)
        return read_function_hit(r, rest, number > 0);
    struct muster_covered_item item = {.line = number};
    if (strcmp(key, "FN") == 0) {
        const char *name = read_number(rest, &last_line); /* which lcov 2 adds */
        name = name ? name : rest;
        if (!name[0] || read_number(name, &last_line))
            return false;
        item.function = muster_memory_copy(&r->coverage->memory, name, strlen(name));
        index_function(r, item.function);
    } else if (!strchr(DIGITS, rest[0])) {
        return false;
    } else if (strspn(rest, "0") < strspn(rest, DIGITS)) {
        item.reach = r->reach;
    }
    add_item(r->file, item);
    return true;
}

static bool read_line(struct lcov_reader *r, char *line)
{
    line[strcspn(line, "\r\n")] = 0;
    const bool is_end = strcmp(line, "end_of_record") == 0;
    char *value = line + strspn(line, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    if (is_end)
        r->file = NULL;
    if (*value != ':')
        return is_end || !line[0] || line[0] == '#';
    *value++ = 0;
    if (strcmp(line, "TN") == 0)
        r->reach = strcmp(value, "after_fault") == 0 ? MUSTER_LINE_AFTER_FAULT
                                                     : MUSTER_LINE_WITHOUT_FAULT;
    else if (strcmp(line, "SF") == 0)
        r->file = find_file(r->coverage, value);
    else if (strcmp(line, "DA") == 0 || strcmp(line, "FN") == 0 || strcmp(line, "FNDA") == 0)
        return read_item(r, line, value);
    return true; /* totals and branches */
}

/* lcov tells functions apart by name, so overloads are written as NAME@LINE. */
static int name_length(const struct muster_covered_item *item)
{
    return (int)strcspn(item->function + 1, "@") + 1;
}

static int compare_names(const struct muster_covered_item *a, const struct muster_covered_item *b)
{
    if (!a->function || !b->function)
        return !a->function - !b->function;
    const int left = name_length(a), right = name_length(b);
    const int order = memcmp(a->function, b->function, left < right ? left : right);
    return order ? order : left - right;
}

static int compare_items(const void *left, const void *right)
{
    const struct muster_covered_item *a = left, *b = right;
    const int order = compare_names(a, b);
    return order ? order : (a->line > b->line) - (a->line < b->line);
}

static void merge_items(struct muster_covered_file *f)
{
    if (f->count == 0)
        return;
    qsort(f->items, f->count, sizeof *f->items, compare_items);
    struct muster_covered_item *last = f->items;
    for (const struct muster_covered_item *item = last + 1; item < f->items + f->count; item++) {
        if (compare_items(last, item) != 0)
            *++last = *item;
        else if (item->reach > last->reach)
            last->reach = item->reach;
    }
    f->count = (size_t)(last - f->items) + 1;
}

size_t muster_lcov_read(struct muster_line_coverage *c, FILE *in)
{
    struct lcov_reader r = {.coverage = c, .reach = MUSTER_LINE_WITHOUT_FAULT};
    char *line = NULL;
    size_t size = 0, number = 0;
    bool is_valid = true;
    for (; is_valid && getline(&line, &size, in) > 0; number++)
        is_valid = read_line(&r, line + (strncmp(line, BOM, strlen(BOM)) == 0 ? strlen(BOM) : 0));
    free(line);
    free(r.slots);
    for (size_t i = 0; i < c->count; i++)
        merge_items(&c->files[i]);
    return !is_valid ? number : r.file || ferror(in) ? number + 1 : 0;
}

static void write_function(const struct muster_covered_file *f, size_t i, bool is_hit, FILE *out)
{
    const struct muster_covered_item *item = &f->items[i];
    char suffix[16] = "";
    if (i > 0 && compare_names(item - 1, item) == 0)
        (void)snprintf(suffix, sizeof suffix, "@%" PRIu32, item->line);
    fprintf(out, "FN:%" PRIu32 ",%.*s%s\nFNDA:%d,%.*s%s\n", item->line, name_length(item),
            item->function, suffix, is_hit, name_length(item), item->function, suffix);
}

/* A file's last record has all hits, for tools that do not add records up. */
static void write_record(const struct muster_covered_file *f, enum muster_line_reach least,
                         FILE *out)
{
    size_t known[2] = {0}, hit[2] = {0};
    fprintf(out, "TN:%s\nSF:%s\n", least == MUSTER_LINE_AFTER_FAULT ? "after_fault" : "no_fault",
            f->path);
    for (size_t i = 0; i < f->count; i++) {
        const struct muster_covered_item *item = &f->items[i];
        known[!item->function]++;
        hit[!item->function] += item->reach >= least;
        if (item->function)
            write_function(f, i, item->reach >= least, out);
        else
            fprintf(out, "DA:%" PRIu32 ",%d\n", item->line, item->reach >= least);
    }
    fprintf(out, "FNF:%zu\nFNH:%zu\nLF:%zu\nLH:%zu\nend_of_record\n", known[0], hit[0], known[1],
            hit[1]);
}

void muster_lcov_write(const struct muster_line_coverage *c, FILE *out)
{
    for (size_t i = 0; i < c->count; i++) {
        const struct muster_covered_file *f = &c->files[i];
        bool needs_fault = false;
        for (size_t k = 0; k < f->count; k++)
            needs_fault |= f->items[k].reach == MUSTER_LINE_AFTER_FAULT;
        write_record(f, MUSTER_LINE_WITHOUT_FAULT, out);
        if (needs_fault)
            write_record(f, MUSTER_LINE_AFTER_FAULT, out);
    }
}

void muster_line_coverage_free(struct muster_line_coverage *c)
{
    for (size_t i = 0; i < c->count; i++)
        free(c->files[i].items);
    free(c->files);
    muster_memory_free(&c->memory);
    *c = (struct muster_line_coverage){0};
}
