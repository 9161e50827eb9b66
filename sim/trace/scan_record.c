/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a record from a line that is spelled exactly as trace/line.c writes it: these keys in this
 * order, without blanks. That is many times faster than building a JSON tree.
 *
 * The scanner never reports an error. It gives up, and read_record.c reads the line. So whatever it
 * accepts must mean the same there.
 *
 * Each function takes a position in the line and returns the one behind what it has read; null: it
 * gives up. No token contains a newline, so none reads past the one that ends the line.
 */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/trace/reader.h"
#include "trace/plain_bytes.h"

#include <stdlib.h>

#define NAME_SIZE   48  /* of a name that is remembered, with its 0 */
#define NAME_PLACES 512 /* for kinds, and as many for processes */
#define KEY_SIZE    40
#define DIGITS_MAX  18 /* any number of so many digits fits into an int64_t */
#define NESTING_MAX 8  /* the limit of muster_flat_skip */

static_assert(NAME_SIZE <= MUSTER_LINE_PADDING && KEY_SIZE <= MUSTER_LINE_PADDING,
               "a comparison near the end of a line must stay within the buffer");

/* A name that a line had, and the number that it stands for. */
struct name {
    char text[NAME_SIZE];
    size_t size; /* 0: the place is free */
    uint16_t number;
};

/* How the key of an argument is spelled, such as `"epoch":`. */
struct key {
    char text[KEY_SIZE];
    uint32_t size;
};

struct kind {
    struct name name;
    struct key argument[4];
    enum muster_data_form form;
};

/* Both tables are by the hash of the name. */
struct muster_scanner {
    struct kind kind[NAME_PLACES];
    struct name process[NAME_PLACES];
};

struct muster_scanner *muster_scanner_new(void)
{
    return calloc(1, sizeof(struct muster_scanner));
}

/* ---- tokens ---- */

#define EACH_BYTE(value) (UINT64_C(0x0101010101010101) * (value))

static const uint32_t powers[] = {1, 10, 100, 1000, 10000, 100000, 1000000, 10000000, 100000000};

/* The position behind a literal text; null if the line does not go on with it, or if `at` is null.
 * Inline, so that the compiler knows the text. */
static inline __attribute__((always_inline)) const char *skip(const char *at, const char *literal)
{
    return at && memcmp(at, literal, strlen(literal)) == 0 ? at + strlen(literal) : NULL;
}

static uint64_t word_at(const char *at)
{
    return muster_word_get((const uint8_t *)at);
}

/* The first `size` bytes of a word, or all if it has no more. */
static uint64_t first_bytes(uint64_t word, size_t size)
{
    return size < sizeof word ? word & ((UINT64_C(1) << 8 * size) - 1) : word;
}

/* Like memcmp for short texts, but without a call. Reads both up to the end of their last word. */
static inline bool are_equal(const char *a, const char *b, size_t size)
{
    size_t i = 0;
    for (; size - i > sizeof(uint64_t); i += sizeof(uint64_t))
        if (word_at(a + i) != word_at(b + i))
            return false;
    return first_bytes(word_at(a + i) ^ word_at(b + i), size - i) == 0;
}

/* The digits that a word begins with, each as its value; the other bytes are 10 or more. */
static inline uint64_t values_at(const char *at)
{
    return word_at(at) ^ EACH_BYTE('0');
}

/* The high bit of the first byte that is no digit is set, and no bit before it. */
static inline uint64_t find_others(uint64_t values)
{
    return (values | (values + EACH_BYTE(0x80 - 10))) & EACH_BYTE(0x80);
}

/* The number that the first 1 to 8 values make. Zeros are put before them; then each product joins
 * neighbours: to pairs, to fours, and to all eight. */
static inline uint64_t join_digits(uint64_t values, uint32_t count)
{
    const uint64_t eight = values << 8 * (8 - count);
    const uint64_t pairs = eight * (10 << 8 | 1) >> 8 & UINT64_C(0x00ff00ff00ff00ff);
    const uint64_t fours = pairs * (100 << 16 | 1) >> 16 & UINT64_C(0x0000ffff0000ffff);
    return fours * (UINT64_C(10000) << 32 | 1) >> 32;
}

static inline const char *scan_decimal(const char *at, uint64_t *ret)
{
    const char *first = at;
    uint64_t value = 0, others;
    for (; (others = find_others(values_at(at))) == 0; at += 8)
        value = value * powers[8] + join_digits(values_at(at), 8);
    const uint32_t count = (uint32_t)__builtin_ctzll(others) / 8;
    *ret = count > 0 ? value * powers[count] + join_digits(values_at(at), count) : value;
    at += count;
    const size_t digits = (size_t)(at - first);
    return digits - 1 < (*first == '0' ? 1 : DIGITS_MAX) ? at : NULL;
}

static const char *scan_large_number(const char *at, uint64_t *ret)
{
    const char *first = skip(at, "\"0x");
    if (!first)
        return NULL;
    *ret = 0;
    for (at = first; muster_line_hex_value(*at) >= 0; at++)
        *ret = *ret << 4 | (uint64_t)muster_line_hex_value(*at);
    return at > first && at - first <= 16 ? skip(at, "\"") : NULL;
}

static inline const char *scan_number(const char *at, uint64_t *ret)
{
    return *at == '"' ? scan_large_number(at, ret) : scan_decimal(at, ret);
}

/* Read the number of a key, if the line goes on with that key. */
static inline __attribute__((always_inline)) const char *scan_optional(const char *at,
                                                                       const char *key,
                                                                       uint64_t *ret)
{
    const char *value = skip(at, key);
    return value ? scan_number(value, ret) : at;
}

static const char *scan_byte(const char *at, uint8_t *ret)
{
    const int high = muster_line_hex_value(at[0]), low = muster_line_hex_value(at[1]);
    if (high < 0 || low < 0)
        return NULL;
    *ret = (uint8_t)(high << 4 | low);
    return at + 2;
}

/* Read one character of a text, which may be escaped. */
static const char *scan_character(const char *at, uint8_t *ret)
{
    *ret = (uint8_t)*at;
    if (*at != '\\')
        return *ret >= 0x20 && *ret < 0x7f ? at + 1 : NULL;
    if (skip(at, "\\u00"))
        return scan_byte(at + 4, ret);
    *ret = at[1] == 'n' ? '\n' : (uint8_t)at[1];
    return at[1] == 'n' || at[1] == '"' || at[1] == '\\' ? at + 2 : NULL;
}

/* Read a quoted text to *to, which moves behind it. Up to a block more is overwritten there. */
static inline const char *scan_text(const char *at, uint8_t **to)
{
    uint8_t *end = *to;
    if (*at++ != '"')
        return NULL;
    do {
        size_t plain;
        while ((plain = muster_plain_in_block(at)) == MUSTER_PLAIN_BLOCK) {
            memcpy(end, at, MUSTER_PLAIN_BLOCK);
            at += MUSTER_PLAIN_BLOCK;
            end += MUSTER_PLAIN_BLOCK;
        }
        memcpy(end, at, MUSTER_PLAIN_BLOCK);
        at += plain;
        end += plain;
        if (*at == '"') {
            *to = end;
            return at + 1;
        }
    } while ((at = scan_character(at, end++)));
    return NULL;
}

static const char *scan_hexadecimal(const char *at, uint8_t **to)
{
    if (*at++ != '"')
        return NULL;
    while (at && *at != '"') {
        for (; word_at(at) == EACH_BYTE('0'); at += 8, *to += 4) /* most of a file on a disk */
            memset(*to, 0, 4);
        at = *at == '"' ? at : scan_byte(at, (*to)++);
    }
    return at ? at + 1 : NULL;
}

/* ---- flat values, as trace/flat_json.c writes them ---- */

static void put_head(uint8_t *head, enum muster_flat_type type, size_t length)
{
    head[0] = (uint8_t)type;
    muster_flat_put_u32(head + 1, (uint32_t)length);
}

static inline const char *scan_flat_text(const char *at, enum muster_flat_type type, uint8_t **to)
{
    uint8_t *head = *to;
    *to += MUSTER_FLAT_HEAD;
    at = scan_text(at, to);
    put_head(head, type, (size_t)(*to - head) - MUSTER_FLAT_HEAD);
    return at;
}

static const char *scan_flat_integer(const char *at, uint8_t **to)
{
    const bool negative = *at == '-';
    uint64_t value;
    struct muster_flat_writer w = muster_flat_writer_in(*to, MUSTER_FLAT_HEAD + sizeof value);
    at = scan_decimal(at + negative, &value);
    muster_flat_integer(&w, (int64_t)(negative ? 0 - value : value));
    *to += w.used;
    return at;
}

static const char *scan_flat(const char *at, uint32_t depth, uint8_t **to);

static const char *scan_flat_array(const char *at, uint32_t depth, uint8_t **to)
{
    uint8_t *head = *to;
    size_t count = 0;
    *to += MUSTER_FLAT_HEAD;
    if (depth + 1 == NESTING_MAX)
        return NULL;
    for (at++; at && *at != ']'; count++) {
        if (count > 0 && *at++ != ',')
            return NULL;
        /* Nearly all elements are texts, and need no call. */
        at = *at == '"' ? scan_flat_text(at, MUSTER_FLAT_BULK, to) : scan_flat(at, depth + 1, to);
    }
    put_head(head, MUSTER_FLAT_ARRAY, count);
    return at ? at + 1 : NULL;
}

static const char *scan_flat(const char *at, uint32_t depth, uint8_t **to)
{
    if (*at == '"')
        return scan_flat_text(at, MUSTER_FLAT_BULK, to);
    if (*at == '[')
        return scan_flat_array(at, depth, to);
    if (skip(at, "null")) {
        put_head(*to, MUSTER_FLAT_NIL, 0);
        *to += MUSTER_FLAT_HEAD;
        return skip(at, "null");
    }
    const char *status = skip(at, "{\"+\":"), *error = skip(at, "{\"-\":");
    if (status)
        return skip(scan_flat_text(status, MUSTER_FLAT_STATUS, to), "}");
    if (error)
        return skip(scan_flat_text(error, MUSTER_FLAT_ERROR, to), "}");
    return scan_flat_integer(at, to);
}

/* ---- names ---- */

/* Measure a name up to its closing quote. Returns its place in a table; *ret_size is 0 if it is
 * empty, too long, or has an escape. */
static inline uint32_t measure_name(const char *at, size_t *ret_size)
{
    size_t size = 0;
    for (size_t plain = MUSTER_PLAIN_BLOCK; plain == MUSTER_PLAIN_BLOCK; size += plain)
        plain = muster_plain_in_block(at + size);
    *ret_size = size < NAME_SIZE && at[size] == '"' ? size : 0;
    /* Names often differ only in their endings. */
    const uint64_t ending = size < 8 ? first_bytes(word_at(at), size) : word_at(at + size - 8);
    return (uint32_t)((ending + size) * UINT64_C(0x9e3779b97f4a7c15) >> 40) % NAME_PLACES;
}

static inline bool is_name(const struct name *name, const char *at, size_t size)
{
    return name->size == size && are_equal(name->text, at, size);
}

/* Write a text into a place. The place stays free until its size is set. */
static void set_text(struct name *name, const char *at, size_t size)
{
    memcpy(name->text, at, size);
    name->text[size] = 0;
    name->size = 0;
}

static const char *scan_process(struct muster_reader *r, const char *at, uint16_t *ret)
{
    size_t size;
    struct name *name = &r->scanner->process[measure_name(at, &size)];
    if (size == 0)
        return NULL;
    if (!is_name(name, at, size)) {
        set_text(name, at, size);
        name->number = muster_reader_process(r->trace, name->text);
        if (name->number == MUSTER_NOBODY)
            return NULL;
        name->size = size;
    }
    *ret = name->number;
    return at + size + 1;
}

static void spell_arguments(struct kind *kind)
{
    const struct muster_event_type *type = muster_event_type(kind->name.number);
    kind->form = type->form;
    for (uint32_t i = 0; i < 4; i++) {
        char name[KEY_SIZE - 4];
        struct key *key = &kind->argument[i];
        muster_line_argument(type, i, name, sizeof name);
        key->size = (uint32_t)snprintf(key->text, sizeof key->text, "\"%s\":", name);
    }
}

static const char *scan_kind(struct muster_reader *r, const char *at, const struct kind **ret)
{
    size_t size;
    struct kind *kind = &r->scanner->kind[measure_name(at, &size)];
    if (size == 0)
        return NULL;
    if (!is_name(&kind->name, at, size)) {
        set_text(&kind->name, at, size);
        kind->name.number = muster_reader_kind(r->trace, kind->name.text);
        if (kind->name.number == 0)
            return NULL;
        kind->name.size = size;
        spell_arguments(kind);
    }
    *ret = kind;
    return at + size + 1;
}

/* ---- the parts of a line ---- */

static const char *scan_status(const char *at, uint16_t *ret)
{
    for (uint16_t i = 0; i < MUSTER_LINE_STATUSES; i++) {
        const size_t size = strlen(muster_line_statuses[i]);
        *ret = i;
        if (memcmp(at, muster_line_statuses[i], size) == 0 && at[size] == '"')
            return at + size + 1;
    }
    return NULL;
}

/* Read from `m` to `status`. */
static const char *scan_fields(const char *at, struct muster_record_line *line)
{
    struct muster_record *record = line->record;
    const bool is_input = record->kind < MUSTER_EVENT_EFFECT;
    at = scan_optional(at, ",\"m\":", &record->message);
    at = scan_optional(at, ",\"c\":", &record->cause);
    line->has_clock = is_input && skip(at, ",\"clock\":");
    at = is_input ? scan_optional(at, ",\"clock\":", &record->clock) : at;
    line->has_wall = is_input && skip(at, ",\"wall\":");
    at = is_input ? scan_optional(at, ",\"wall\":", &record->wall) : at;
    if (muster_event_is_activity(record->kind)) {
        at = scan_optional(at, ",\"connection\":", &record->connection);
        at = scan_optional(at, ",\"offset\":", &record->offset);
        at = scan_optional(at, ",\"thread\":", &record->thread);
    }
    at = scan_optional(at, ",\"tag\":", &record->tag);
    if (is_input && skip(at, ",\"status\":\""))
        at = scan_status(skip(at, ",\"status\":\""), &record->status);
    return at;
}

/* True if the line goes on with a separator and the key. */
static inline bool has_key(const char *at, char separator, const struct key *key)
{
    /* Most keys differ in their first letters. */
    return at[2] == key->text[1] && at[0] == separator && are_equal(at + 1, key->text, key->size);
}

static const char *scan_arguments(const char *at, const struct kind *kind,
                                  struct muster_record *record)
{
    for (uint32_t i = 0; i < 4 && at && *at == ','; i++)
        if (has_key(at, ',', &kind->argument[i]))
            at = scan_number(at + 1 + kind->argument[i].size, &record->arg[i]);
    return at;
}

static const char *scan_data(struct muster_reader *r, const char *at, enum muster_data_form form,
                             struct muster_record_line *line)
{
    const char *data = skip(at, ",\"data\":"), *text = skip(at, ",\"text\":");
    uint8_t *end = r->scratch;
    if (text || (data && form == MUSTER_DATA_TEXT))
        at = scan_text(text ? text : data, &end);
    else if (data && form == MUSTER_DATA_FLAT)
        at = scan_flat(data, 0, &end);
    else if (data && form == MUSTER_DATA_BYTES)
        at = scan_hexadecimal(data, &end);
    const size_t size = (size_t)(end - r->scratch);
    if (!at || size == 0)
        return at;
    uint8_t *kept = muster_reader_take(r, line->data, size);
    if (kept)
        line->record->data = (struct muster_bytes){memcpy(kept, r->scratch, size), size};
    return kept ? at : NULL;
}

/* Read an offset and a text, and write the text there. */
static const char *scan_edit(const struct muster_reader *r, const char *at, uint8_t *data,
                             size_t size)
{
    uint64_t offset;
    uint8_t *end = r->scratch;
    at = scan_decimal(at, &offset);
    at = at && *at == ',' ? scan_text(at + 1, &end) : NULL;
    const size_t changed = (size_t)(end - r->scratch);
    if (!at || offset > size || changed > size - offset)
        return NULL;
    memcpy(data + offset, r->scratch, changed);
    return at;
}

/* Read the value of `as`, and `edits`. */
static const char *scan_repeated(struct muster_reader *r, const char *at,
                                 struct muster_record_line *line)
{
    uint64_t number;
    at = scan_decimal(at, &number);
    uint8_t *data = at ? muster_reader_repeat(r, line, number) : NULL;
    if (!data)
        return NULL;
    if (!skip(at, ",\"edits\":["))
        return at;
    at = scan_edit(r, skip(at, ",\"edits\":["), data, line->record->data.size);
    while (at && *at == ',')
        at = scan_edit(r, at + 1, data, line->record->data.size);
    return skip(at, "]");
}

/* Pass over the value of `names`, which is for people. */
static const char *scan_names(const struct muster_reader *r, const char *at,
                              const struct kind *kind)
{
    char separator = '{';
    for (uint32_t i = 0; i < 4 && at; i++) {
        uint8_t *unused = r->scratch;
        if (!has_key(at, separator, &kind->argument[i]))
            continue;
        at = scan_text(at + 1 + kind->argument[i].size, &unused);
        separator = ',';
    }
    return separator == ',' ? skip(at, "}") : NULL;
}

/* Read the text of a key into the page's memory, if the line goes on with that key. */
static inline __attribute__((always_inline)) const char *scan_kept_text(
    struct muster_reader *r, const char *at, const char *key, struct muster_record_line *line,
    const char **ret)
{
    uint8_t *end = r->scratch;
    const char *text = skip(at, key);
    if (!text)
        return at;
    at = scan_text(text, &end);
    *ret = muster_reader_text(r, line, (size_t)(end - r->scratch));
    return *ret ? at : NULL;
}

static const char *scan_label(struct muster_reader *r, const char *at,
                              struct muster_record_line *line)
{
    struct muster_action_label *label = muster_reader_take(r, line->data, sizeof *label);
    if (!label)
        return NULL;
    *label = (struct muster_action_label){"", ""};
    line->record->action = label;
    at = scan_kept_text(r, at, ",\"action\":", line, &label->name);
    return scan_kept_text(r, at, ",\"subject\":", line, &label->subject);
}

/* Read from the brace to `k`. */
static const char *scan_beginning(struct muster_reader *r, struct muster_record_line *line,
                                  const struct kind **ret_kind)
{
    const char *at = skip(line->text.at, "{\"i\":");
    at = at ? scan_number(at, &line->record->number) : NULL;
    at = scan_optional(at, ",\"t\":", &line->record->time);
    line->has_process = skip(at, ",\"p\":\"");
    if (line->has_process)
        at = scan_process(r, skip(at, ",\"p\":\""), &line->record->process);
    return skip(at, ",\"k\":\"") ? scan_kind(r, skip(at, ",\"k\":\""), ret_kind) : NULL;
}

bool muster_scanner_record(struct muster_reader *r, struct muster_record_line *line)
{
    const struct kind *found = NULL;
    const char *at = scan_beginning(r, line, &found);
    if (!at)
        return false;
    line->record->kind = found->name.number;
    at = scan_arguments(scan_fields(at, line), found, line->record);
    at = at ? scan_data(r, at, found->form, line) : NULL;
    if (line->record->kind >= MUSTER_EVENT_EFFECT)
        at = scan_optional(at, ",\"ends\":", &line->record->ends);
    at = scan_kept_text(r, at, ",\"stack\":", line, &line->record->stack);
    at = scan_kept_text(r, at, ",\"call\":", line, &line->record->call);
    at = scan_kept_text(r, at, ",\"whole_entry\":", line, &line->record->whole_entry);
    if (muster_event_is_action_step(line->record->kind) && skip(at, ",\"action\":"))
        at = scan_label(r, at, line);
    if (r->trace->format != MUSTER_TRACE_FORMAT && skip(at, ",\"as\":"))
        at = scan_repeated(r, skip(at, ",\"as\":"), line);
    /* Reading an earlier line for `as` may have given the place to another kind. */
    if (found->name.number == line->record->kind && skip(at, ",\"names\":"))
        at = scan_names(r, skip(at, ",\"names\":"), found);
    return at && *at == '}' && at + 1 == line->text.at + line->text.size;
}
