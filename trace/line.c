/* SPDX-License-Identifier: Apache-2.0 */
/* Writes one record as one line of JSON. Formatted by hand, because a trace is written while the
 * simulation runs. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "trace/line.h"

#include "core/flat.h"
#include "trace/plain_bytes.h"

#include <assert.h>
#include <stdlib.h>

/* Room for all keys with their punctuation, the numbers and a status. */
#define FIXED_ROOM   640
#define TEN_TO_THE_8 100000000
#define ZEROS        (UINT64_C(0x0101010101010101) * '0')

const char *const muster_line_statuses[MUSTER_LINE_STATUSES] = {
    [MUSTER_STATUS_OK] = "ok",           [MUSTER_STATUS_REFUSED] = "refused",
    [MUSTER_STATUS_UNKNOWN] = "unknown", [MUSTER_STATUS_NOSPACE] = "nospace",
    [MUSTER_STATUS_IOERROR] = "ioerror",
};

static const char hex_digits[] = "0123456789abcdef";

/* The eight digits of a value below 10^8, the first in the lowest byte. The value is split into two
 * fours, four pairs and eight digits; each product and shift divides all parts at once. */
static inline uint64_t eight_digits(uint32_t value)
{
    const uint64_t fours = value / 10000 | (uint64_t)(value % 10000) << 32;
    const uint64_t hundreds = fours * 10486 >> 20 & UINT64_C(0x0000007f0000007f);
    const uint64_t pairs = hundreds | (fours - 100 * hundreds) << 16;
    const uint64_t tens = pairs * 103 >> 10 & UINT64_C(0x000f000f000f000f);
    return tens | (pairs - 10 * tens) << 8;
}

/* Write a value below 10^8, with leading zeros. */
static inline char *put_eight(char *at, uint32_t value)
{
    muster_word_put((uint8_t *)at, eight_digits(value) | ZEROS);
    return at + 8;
}

/* Write a value below 10^8, without them. */
static inline char *put_up_to_eight(char *at, uint32_t value)
{
    const uint64_t digits = eight_digits(value), last_digit = UINT64_C(1) << 56;
    const uint32_t zeros = (uint32_t)__builtin_ctzll(digits | last_digit) / 8;
    muster_word_put((uint8_t *)at, (digits | ZEROS) >> 8 * zeros);
    return at + 8 - zeros;
}

char *muster_line_decimal(char *at, uint64_t value)
{
    if (value < TEN_TO_THE_8)
        return put_up_to_eight(at, (uint32_t)value);
    const uint64_t high = value / TEN_TO_THE_8;
    if (high < TEN_TO_THE_8)
        at = put_up_to_eight(at, (uint32_t)high);
    else
        at = put_eight(put_up_to_eight(at, (uint32_t)(high / TEN_TO_THE_8)), high % TEN_TO_THE_8);
    return put_eight(at, value % TEN_TO_THE_8);
}

static char *put_hex(char *at, uint64_t value)
{
    int shift = value > 0 ? (63 - __builtin_clzll(value)) / 4 * 4 : 0;
    at = muster_line_put(at, "\"0x");
    for (; shift >= 0; shift -= 4)
        *at++ = hex_digits[value >> shift & 15];
    *at++ = '"';
    return at;
}

char *muster_line_number(char *at, uint64_t value)
{
    return value <= MUSTER_INTEGER_MAX ? muster_line_decimal(at, value) : put_hex(at, value);
}

char *muster_line_hash(char *at, uint64_t value)
{
    *at++ = '"';
    for (int shift = 60; shift >= 0; shift -= 4)
        *at++ = hex_digits[value >> shift & 15];
    *at++ = '"';
    return at;
}

/* Write a byte that is not plain. */
static char *put_escaped(char *at, uint8_t c)
{
    *at++ = '\\';
    if (c == '"' || c == '\\' || c == '\n') {
        *at++ = c == '\n' ? 'n' : (char)c;
        return at;
    }
    at = muster_line_put(at, "u00");
    *at++ = hex_digits[c >> 4];
    *at++ = hex_digits[c & 15];
    return at;
}

char *muster_line_text(char *at, struct muster_bytes text)
{
    *at++ = '"';
    for (size_t plain; (plain = muster_plain_copy(at, text)) < text.size;) {
        at = put_escaped(at + plain, text.at[plain]);
        text = (struct muster_bytes){text.at + plain + 1, text.size - plain - 1};
    }
    at[text.size] = '"';
    return at + text.size + 1;
}

static char *put_string(char *at, const char *text)
{
    return muster_line_text(at, (struct muster_bytes){(const uint8_t *)text, strlen(text)});
}

/* Write a name from one of our tables, which needs no escapes. */
static char *put_name(char *at, const char *name, size_t length)
{
    *at++ = '"';
    memcpy(at, name, length);
    at += length;
    *at++ = '"';
    return at;
}

static char *put_bytes(char *at, struct muster_bytes data)
{
    *at++ = '"';
    for (size_t i = 0; i < data.size; i++) {
        *at++ = hex_digits[data.at[i] >> 4];
        *at++ = hex_digits[data.at[i] & 15];
    }
    *at++ = '"';
    return at;
}

static char *put_status(char *at, uint16_t status)
{
    at = muster_line_put(at, ",\"status\":");
    if (status < MUSTER_LINE_STATUSES)
        return put_name(at, muster_line_statuses[status], strlen(muster_line_statuses[status]));
    return muster_line_number(at, status);
}

/* The name of an argument, with its length: from the table up to a ':', else "arg1" to "arg4". */
static const char *argument_name(const struct muster_event_type *type, uint32_t i, size_t *length)
{
    static const char unnamed[4][5] = {"arg1", "arg2", "arg3", "arg4"};
    assert(i < 4);
    *length = strcspn(type->arg[i], ":");
    if (*length > 0)
        return type->arg[i];
    *length = 4;
    return unnamed[i];
}

void muster_line_argument(const struct muster_event_type *type, uint32_t i, char *name, size_t size)
{
    size_t length;
    const char *own = argument_name(type, i, &length);
    assert(length < size);
    memcpy(name, own, length);
    name[length] = 0;
}

static char *put_arguments(char *at, const struct muster_event_type *type,
                           const struct muster_record *r)
{
    for (uint32_t i = 0; i < 4; i++) {
        if (r->arg[i] == 0)
            continue;
        size_t length;
        const char *name = argument_name(type, i, &length);
        bool hex = name[length] == ':';
        *at++ = ',';
        at = put_name(at, name, length);
        *at++ = ':';
        at = hex ? put_hex(at, r->arg[i]) : muster_line_number(at, r->arg[i]);
    }
    return at;
}

/* Write the data under the key `data`, in the form that the kind of record prescribes. Data that
 * does not have that form goes under `text`. */
static char *put_data(char *at, enum muster_data_form form, struct muster_bytes data)
{
    static const char key[] = ",\"data\":";
    char *end;
    switch (form) {
    case MUSTER_DATA_FLAT:
        end = muster_line_flat(muster_line_put(at, key), data);
        if (end)
            return end;
        break;
    case MUSTER_DATA_BYTES:
        return put_bytes(muster_line_put(at, key), data);
    case MUSTER_DATA_TEXT:
        return muster_line_text(muster_line_put(at, key), data);
    case MUSTER_DATA_NONE:
        break;
    }
    return muster_line_text(muster_line_put(at, ",\"text\":"), data);
}

static char *put_kind(char *at, const struct muster_record *r, const struct muster_event_type *type,
                      const char *note)
{
    at = muster_line_put(at, ",\"k\":");
    if (r->kind < MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM)
        return put_name(at, type->name, strlen(type->name));
    if (note)
        return put_string(at, note);
    at = muster_line_put(at, "\"note.");
    at = muster_line_decimal(at, r->kind - MUSTER_EVENT_NOTE - MUSTER_NOTE_CUSTOM);
    *at++ = '"';
    return at;
}

size_t muster_line_bound(const struct muster_record *r, const char *name, const char *note)
{
    size_t texts = r->data.size + (name ? strlen(name) : 0) + (note ? strlen(note) : 0);
    texts += r->stack ? strlen(r->stack) + sizeof "stack" : 0;
    texts += r->whole_entry ? strlen(r->whole_entry) + sizeof "whole_entry" : 0;
    texts += r->call ? strlen(r->call) + sizeof "call" : 0;
    texts += r->action ? strlen(r->action->name) + strlen(r->action->subject) + sizeof "action" : 0;
    return FIXED_ROOM + MUSTER_LINE_ESCAPED * texts;
}

/* Write a key and its number unless that is zero. Inline, so that the compiler knows the key's
 * length. */
static inline __attribute__((always_inline)) char *put_nonzero(char *at, const char *key,
                                                               uint64_t value)
{
    return value == 0 ? at : muster_line_number(muster_line_put(at, key), value);
}

char *muster_line_record(char *at, const struct muster_record *r, const char *name,
                         const char *note)
{
    const struct muster_event_type *type = muster_event_type(r->kind);
    assert(type);
    at = muster_line_number(muster_line_put(at, "{\"i\":"), r->number);
    at = muster_line_number(muster_line_put(at, ",\"t\":"), r->time);
    if (name)
        at = put_string(muster_line_put(at, ",\"p\":"), name);
    at = put_kind(at, r, type, note);
    at = put_nonzero(at, ",\"m\":", r->message);
    at = put_nonzero(at, ",\"c\":", r->cause);
    if (r->kind < MUSTER_EVENT_EFFECT) {
        at = put_nonzero(at, ",\"clock\":", r->clock);
        at = put_nonzero(at, ",\"wall\":", r->wall);
        at = put_nonzero(at, ",\"tag\":", r->tag);
        if (r->status != 0)
            at = put_status(at, r->status);
    } else if (muster_event_is_activity(r->kind)) {
        at = put_nonzero(at, ",\"connection\":", r->connection);
        at = put_nonzero(at, ",\"offset\":", r->offset);
        at = put_nonzero(at, ",\"thread\":", r->thread);
    } else {
        /* Only inputs have these three. Other kinds may have arguments called clock or status. */
        assert(r->clock == 0);
        assert(r->wall == 0);
        assert(r->status == 0);
        at = put_nonzero(at, ",\"tag\":", r->tag);
    }
    at = put_arguments(at, type, r);
    if (r->data.size > 0)
        at = put_data(at, type->form, r->data);
    at = put_nonzero(at, ",\"ends\":", r->ends);
    if (r->stack)
        at = put_string(muster_line_put(at, ",\"stack\":"), r->stack);
    if (r->call)
        at = put_string(muster_line_put(at, ",\"call\":"), r->call);
    if (r->whole_entry)
        at = put_string(muster_line_put(at, ",\"whole_entry\":"), r->whole_entry);
    if (r->action && muster_event_is_action_step(r->kind)) { /* notes have them as numbers */
        at = put_string(muster_line_put(at, ",\"action\":"), r->action->name);
        at = put_string(muster_line_put(at, ",\"subject\":"), r->action->subject);
    }
    *at++ = '}';
    return at;
}

char *muster_line_names(char *at, const struct muster_record *r, const struct muster_words *words)
{
    const struct muster_event_type *type = muster_event_type(r->kind);
    char *const end = at, *const most = at + MUSTER_LINE_NAMES;
    bool any = false;
    if (r->kind < MUSTER_EVENT_WORLD)
        return at;
    at--; /* the brace */
    for (uint32_t i = 0; i < 4 && type->arg[i][0]; i++) {
        const char *word = muster_word_of(r, type->arg[i], r->arg[i], words);
        if (!word)
            continue;
        size_t length;
        const char *name = argument_name(type, i, &length);
        if (at + length + MUSTER_LINE_ESCAPED * strlen(word) + 16 > most)
            continue;
        at = muster_line_put(at, any ? "," : ",\"names\":{");
        at = put_name(at, name, length);
        *at++ = ':';
        at = put_string(at, word);
        any = true;
    }
    return any ? muster_line_put(at, "}}") : end;
}

const char *muster_line_note(const char *const *notes, uint16_t kind)
{
    if (kind < MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM || !notes)
        return NULL;
    uint32_t wanted = kind - MUSTER_EVENT_NOTE - MUSTER_NOTE_CUSTOM;
    for (uint32_t i = 0; notes[i]; i++)
        if (i == wanted)
            return muster_event_by_name(notes[i]) ? NULL : notes[i];
    return NULL;
}

size_t muster_trace_line(char *line, size_t size, const struct muster_record *r, const char *name,
                         const char *const *notes)
{
    const char *note = muster_line_note(notes, r->kind);
    char *whole = malloc(muster_line_bound(r, name, note));
    if (!whole) {
        if (size > 0)
            line[0] = 0;
        return 0;
    }
    size_t length = (size_t)(muster_line_record(whole, r, name, note) - whole);
    if (size > 0) {
        size_t kept = length < size ? length : size - 1;
        memcpy(line, whole, kept);
        line[kept] = 0;
    }
    free(whole);
    return length;
}
