/* SPDX-License-Identifier: Apache-2.0 */
/* Reads one record of a trace with a JSON library, and says what is wrong with a line. */
#include "core/banned.h"

#include "sim/trace/reader.h"

#include <stdlib.h>

/* The most bytes of flat data for one byte of JSON: "0," becomes thirteen bytes. */
#define FLAT_GROWTH 7

/* A twin has the name of its member with ' appended. */
static bool is_twin_of_member(const struct muster_trace *t, const char *name)
{
    size_t length = strlen(name);
    while (length > 0 && name[length - 1] == '\'')
        length--;
    for (uint32_t i = 0; i < t->members && name[length]; i++)
        if (strlen(t->names[i]) == length && strncmp(t->names[i], name, length) == 0)
            return true;
    return false;
}

uint16_t muster_reader_process(const struct muster_trace *t, const char *name)
{
    for (uint32_t i = 0; i < t->name_count; i++)
        if (strcmp(t->names[i], name) == 0)
            return (uint16_t)i;
    return MUSTER_NOBODY;
}

static uint16_t read_process(struct muster_reader *r, const json_t *json)
{
    struct muster_trace *t = r->trace;
    const char *name = json_is_string(json) ? json_string_value(json) : "";
    const uint16_t known = muster_reader_process(t, name);
    if (known != MUSTER_NOBODY)
        return known;
    size_t size = strlen(name) + 1;
    if (r->ended || !is_twin_of_member(t, name) || t->name_count == MUSTER_PROCESSES_MAX) {
        muster_reader_fail(r, "unknown process '%.64s'", name);
        return MUSTER_NOBODY;
    }
    char *kept = muster_reader_keep(r, size);
    if (!kept)
        return MUSTER_NOBODY;
    t->names[t->name_count] = memcpy(kept, name, size);
    return (uint16_t)t->name_count++;
}

uint16_t muster_reader_kind(const struct muster_trace *t, const char *name)
{
    const uint16_t first = MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM;
    uint16_t kind = muster_event_by_name(name);
    const char *const *notes = (const char *const *)t->notes;
    for (uint16_t i = 0; kind == 0 && notes && notes[i]; i++)
        if (strcmp(notes[i], name) == 0)
            kind = (uint16_t)(first + i);
    if (kind == 0 && strncmp(name, "note.", 5) == 0 && name[5]) {
        char *end;
        unsigned long n = strtoul(name + 5, &end, 10);
        if (*end == 0 && n < (unsigned)(MUSTER_EVENT_KINDS - first))
            kind = (uint16_t)(first + n);
    }
    return kind;
}

static uint16_t read_kind(struct muster_reader *r, const json_t *json)
{
    const char *name = json_is_string(json) ? json_string_value(json) : "";
    const uint16_t kind = muster_reader_kind(r->trace, name);
    if (kind == 0) {
        const char *near = strlen(name) < 64 ? muster_suggest(name, muster_event_names()) : NULL;
        muster_reader_fail(r, "unknown kind '%.64s'%s%s%s", name, near ? ", did you mean '" : "",
                           near ? near : "", near ? "'?" : "");
    }
    return kind;
}

static uint16_t read_status(struct muster_reader *r, const json_t *json)
{
    uint64_t number;
    if (json_is_integer(json) && muster_line_read_number(json, &number) && number <= UINT16_MAX)
        return (uint16_t)number;
    for (uint16_t i = 0; i < MUSTER_LINE_STATUSES && json_is_string(json); i++)
        if (strcmp(json_string_value(json), muster_line_statuses[i]) == 0)
            return i;
    muster_reader_fail(r, "'status' has an unknown value");
    return 0;
}

static bool decode(struct muster_reader *r, const json_t *json, enum muster_data_form form,
                   size_t *size)
{
    struct muster_flat_writer w;
    switch (form) {
    case MUSTER_DATA_FLAT:
        w = muster_flat_writer_in(r->scratch, r->scratch_size);
        if (!muster_line_read_flat(json, &w))
            return false;
        *size = w.used;
        return true;
    case MUSTER_DATA_BYTES:
        return muster_line_read_hex(json, r->scratch, size);
    case MUSTER_DATA_TEXT:
        return muster_line_read_text(json, r->scratch, size);
    case MUSTER_DATA_NONE:
        break;
    }
    return false;
}

static void read_data(struct muster_reader *r, const json_t *json, const char *key,
                      enum muster_data_form form, struct muster_record_line *line)
{
    size_t size = 0;
    if (!decode(r, json, form, &size)) {
        muster_reader_fail(r, "'%s' does not have the form that this kind needs", key);
        return;
    }
    uint8_t *kept = size > 0 ? muster_reader_take(r, line->data, size) : NULL;
    if (kept)
        line->record->data = (struct muster_bytes){memcpy(kept, r->scratch, size), size};
}

const char *muster_reader_text(struct muster_reader *r, struct muster_record_line *line,
                               size_t size)
{
    char *kept = muster_reader_take(r, line->data, size + 1);
    if (!kept)
        return NULL;
    kept[size] = 0;
    return memcpy(kept, r->scratch, size);
}

static void read_label(struct muster_reader *r, struct muster_record_line *line, const char *key,
                       const json_t *json)
{
    size_t size = 0;
    if (!decode(r, json, MUSTER_DATA_TEXT, &size)) {
        muster_reader_fail(r, "'%s' is not a string", key);
        return;
    }
    struct muster_action_label *label = muster_reader_take(r, line->data, sizeof *label + size + 1);
    if (!label)
        return;
    char *text = memcpy(label + 1, r->scratch, size);
    text[size] = 0;
    *label = line->record->action ? *line->record->action : (struct muster_action_label){"", ""};
    *(strcmp(key, "action") == 0 ? &label->name : &label->subject) = text;
    line->record->action = label;
}

/* The number with this key; null if the key is not one of a number. Arguments may have the names of
 * fields that only inputs have. */
static uint64_t *number_at(struct muster_record *record, const char *key)
{
    bool input = record->kind < MUSTER_EVENT_EFFECT;
    if (strcmp(key, "i") == 0)
        return &record->number;
    if (strcmp(key, "t") == 0)
        return &record->time;
    if (strcmp(key, "m") == 0)
        return &record->message;
    if (strcmp(key, "c") == 0)
        return &record->cause;
    if (strcmp(key, "tag") == 0)
        return &record->tag;
    if (!input && strcmp(key, "ends") == 0)
        return &record->ends;
    if (input && strcmp(key, "clock") == 0)
        return &record->clock;
    if (input && strcmp(key, "wall") == 0)
        return &record->wall;
    if (muster_event_is_activity(record->kind) && strcmp(key, "connection") == 0)
        return &record->connection;
    if (muster_event_is_activity(record->kind) && strcmp(key, "offset") == 0)
        return &record->offset;
    if (muster_event_is_activity(record->kind) && strcmp(key, "thread") == 0)
        return &record->thread;
    for (uint32_t i = 0; i < 4; i++) {
        char name[32];
        muster_line_argument(muster_event_type(record->kind), i, name, sizeof name);
        if (strcmp(key, name) == 0)
            return &record->arg[i];
    }
    return NULL;
}

static void read_field(struct muster_reader *r, struct muster_record_line *line, const char *key,
                       const json_t *value)
{
    struct muster_record *record = line->record;
    uint64_t *number;
    if (strcmp(key, "k") == 0 || strcmp(key, "names") == 0)
        return; /* read before, because the names of the others depend on it; for people */
    if (r->trace->format != MUSTER_TRACE_FORMAT &&
        (strcmp(key, "as") == 0 || strcmp(key, "edits") == 0))
        return; /* read afterwards */
    if (strcmp(key, "p") == 0) {
        record->process = read_process(r, value);
    } else if (record->kind < MUSTER_EVENT_EFFECT && strcmp(key, "status") == 0) {
        record->status = read_status(r, value);
    } else if (strcmp(key, "data") == 0) {
        read_data(r, value, key, muster_event_type(record->kind)->form, line);
    } else if (strcmp(key, "text") == 0) {
        read_data(r, value, key, MUSTER_DATA_TEXT, line);
    } else if (strcmp(key, "stack") == 0 || strcmp(key, "call") == 0 ||
               strcmp(key, "whole_entry") == 0) {
        const char **text = strcmp(key, "call") == 0    ? &record->call
                            : strcmp(key, "stack") == 0 ? &record->stack
                                                        : &record->whole_entry;
        size_t size = 0;
        if (decode(r, value, MUSTER_DATA_TEXT, &size))
            *text = muster_reader_text(r, line, size);
        else
            muster_reader_fail(r, "'%s' is not a string", key);
    } else if (muster_event_is_action_step(record->kind) &&
               (strcmp(key, "action") == 0 || strcmp(key, "subject") == 0)) {
        read_label(r, line, key, value);
    } else if ((number = number_at(record, key))) {
        if (!muster_line_read_number(value, number))
            muster_reader_fail(r, "'%s' is not a number", key);
    } else {
        muster_reader_fail(r, "unknown key '%.64s' of %s", key,
                           muster_event_type(record->kind)->name);
    }
}

/* Make the data of a line that tells only how it differs from that of an earlier record. */
static void read_repeated(struct muster_reader *r, const json_t *as, const json_t *edits,
                          struct muster_record_line *line)
{
    uint64_t number, at;
    size_t size;
    uint8_t *made =
        muster_line_read_number(as, &number) ? muster_reader_repeat(r, line, number) : NULL;
    if (!made) {
        muster_reader_fail(r, "'as' does not name an earlier record with data");
        return;
    }
    const size_t whole = line->record->data.size;
    for (size_t i = 0; i < json_array_size(edits); i += 2) {
        const json_t *text = json_array_get(edits, i + 1);
        if (!muster_line_read_number(json_array_get(edits, i), &at) || !json_is_string(text) ||
            !muster_line_read_text(text, r->scratch, &size) || at > whole || size > whole - at) {
            muster_reader_fail(r, "'edits' does not fit the data of record %llu",
                               (unsigned long long)number);
            return;
        }
        memcpy(made + at, r->scratch, size);
    }
}

/* Read a record, or the last line. The record's kind stays 0 if it is the last line. */
static void read_json(struct muster_reader *r, json_t *json, void *cookie)
{
    struct muster_record_line *line = cookie;
    const json_t *as = json_object_get(json, "as");
    const char *key;
    json_t *value;
    if (json_object_get(json, "end")) {
        if (!r->ended && line->before == r->trace->count)
            muster_reader_last_line(r, json, line->text);
        return;
    }
    line->record->kind = read_kind(r, json_object_get(json, "k"));
    if (r->failed)
        return;
    json_object_foreach(json, key, value)
    {
        read_field(r, line, key, value);
    }
    line->has_process = json_object_get(json, "p") != NULL;
    line->has_clock = json_object_get(json, "clock") != NULL;
    line->has_wall = json_object_get(json, "wall") != NULL;
    if (as && !r->failed)
        read_repeated(r, as, json_object_get(json, "edits"), line);
}

bool muster_reader_record(struct muster_reader *r, struct muster_record_line *line)
{
    static const struct muster_record empty = {.process = MUSTER_NOBODY};
    /* Enough scratch memory for any value of the line, as flat data. */
    if (!muster_reader_scratch(r, FLAT_GROWTH * line->text.size + MUSTER_LINE_PADDING))
        return false;
    *line->record = empty;
    if (muster_scanner_record(r, line))
        return true;
    *line->record = empty;
    if (!r->failed)
        muster_reader_parse(r, line->text, read_json, line);
    return line->record->kind != 0 && !r->failed;
}
