/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a record as a line for people, with names for numbers and times in seconds. */
#include "core/flat.h"
#include "reports/printable.h"
#include "reports/report.h"
#include "sim/hosts/lua/script.h"
#include "trace/words.h"

#include <stdarg.h>
#include <string.h>

/* A text in the caller's room. `length` counts what did not fit, too, as snprintf does. */
struct sentence {
    char *at;
    size_t size, length;
};

static void append(struct sentence *s, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void append(struct sentence *s, const char *format, ...)
{
    size_t used = s->length < s->size ? s->length : s->size;
    va_list ap;
    va_start(ap, format);
    int n = vsnprintf(s->at + used, s->size - used, format, ap);
    va_end(ap);
    s->length += n > 0 ? (size_t)n : 0;
}

static void append_argument(struct sentence *line, const struct muster_record *r,
                            const char *argument, uint64_t value, const struct muster_scenario *s)
{
    const struct muster_words words = {.members = s->names,
                                       .member_count = s->members,
                                       .message_names = s->process->message_names};
    const char *word = muster_word_of(r, argument, value, &words);
    int length = (int)strcspn(argument, ":");
    const char *sign = muster_word_is_signed(argument) && value > INT64_MAX ? "-" : "";
    value = *sign ? 0 - value : value;
    char time[32];
    if (word) {
        append(line, strchr(word, ' ') ? " %.*s='%s'" : " %.*s=%s", length, argument, word);
    } else if (muster_word_is_time(argument)) {
        muster_report_instant(value, time, sizeof time);
        append(line, " %.*s=%s%s", length, argument, sign, time);
    } else if (argument[length] == ':' || value > MUSTER_INTEGER_MAX) {
        append(line, " %.*s=0x%llx", length, argument, (unsigned long long)value);
    } else {
        append(line, " %.*s=%s%llu", length, argument, sign, (unsigned long long)value);
    }
}

static void append_bytes(struct sentence *line, struct muster_bytes data)
{
    char room[160 + 1];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_printable_add(&t, data, '?');
    append(line, "%s%s", room, muster_text_is_cut(&t) ? "…" : "");
}

/* Append the texts in flat data. */
static void append_flat(struct sentence *line, struct muster_bytes data)
{
    struct muster_flat_value v;
    struct muster_flat_reader reader = muster_flat_reader_of(data);
    while (muster_flat_next(&reader, &v) == 0) {
        append(line, " ");
        if (v.type == MUSTER_FLAT_INTEGER)
            append(line, "%lld", (long long)v.integer);
        else if (v.type == MUSTER_FLAT_NIL)
            append(line, "nil");
        else
            append_bytes(line, v.bytes);
    }
}

static const char *kind_name(const struct muster_record *r, const struct muster_scenario *s)
{
    const char *const *own = s->process->note_names;
    uint32_t wanted = (uint32_t)r->kind - MUSTER_EVENT_NOTE - MUSTER_NOTE_CUSTOM;
    if (r->kind >= MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM && own)
        for (uint32_t i = 0; own[i]; i++)
            if (i == wanted)
                return own[i];
    return muster_event_type(r->kind)->name;
}

size_t muster_report_record(char *line, size_t size, const struct muster_record *r,
                            const char *name, const struct muster_scenario *s)
{
    const struct muster_event_type *type = muster_event_type(r->kind);
    struct sentence out = {line, size, 0};
    char time[32];
    muster_report_instant(r->time, time, sizeof time);
    append(&out, "%14s  %-5s %s", time, name ? name : "-", kind_name(r, s));
    /* Custom notes and scripts seldom use all arguments: leave out those that are 0. */
    bool brief =
        r->kind >= MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM || muster_process_is_script(s->process);
    for (uint32_t i = 0; i < 4; i++)
        if (type->arg[i][0] && (r->arg[i] != 0 || !brief))
            append_argument(&out, r, type->arg[i], r->arg[i], s);
    if (r->data.size > 0 && type->form == MUSTER_DATA_FLAT) {
        append_flat(&out, r->data);
    } else if (r->data.size > 0 && type->form == MUSTER_DATA_TEXT) {
        append(&out, " ");
        append_bytes(&out, r->data);
    }
    return out.length;
}
