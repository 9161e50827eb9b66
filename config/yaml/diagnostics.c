/* SPDX-License-Identifier: Apache-2.0 */
/* Complaints: kept with their positions, printed with source line and caret in the order of the
 * files. */
#include "config/diagnostics.h"
#include "config/yaml/inert_text.h"
#include "config/yaml/odd_characters.h"
#include "config/yaml/secrets.h"
#include "config/yaml/source_text.h"
#include "config/yaml/utf8.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#define LINE_SHOWN 200 /* bytes of a source line that are printed */
#define CHOICES_MAX 1024
#define SECRET_REACH 512 /* bytes on either side of a position that are searched for secrets */

/* Subjects come out of files: what could steer a terminal becomes '?'. */
static void make_plain(char *text)
{
    size_t size = strlen(text), to = 0;
    for (size_t from = 0; from < size;) {
        size_t length = muster_utf8_length(text + from, size - from);
        if (muster_inert_length(text + from, length) > 0) {
            memmove(text + to, text + from, length);
            to += length;
        } else {
            text[to++] = '?';
        }
        from += length;
    }
    text[to] = 0;
}

/* The byte of a line at which its character number `column` begins. */
static size_t byte_of_column(struct muster_bytes line, uint32_t column)
{
    size_t at = 0;
    for (uint32_t i = 1; i < column && at < line.size; i++)
        at += muster_utf8_length((const char *)line.at + at, line.size - at);
    return at;
}

static size_t indentation(struct muster_bytes line)
{
    return strspn((const char *)line.at, " \t");
}

/* True if the line before has a password's key, and this one is indented below it. */
static bool continues_secret(struct muster_mark mark, struct muster_bytes line)
{
    if (mark.line-- <= 1)
        return false;
    const struct muster_bytes before = muster_mark_line(mark);
    const char *text = (const char *)before.at, *end = text + before.size;
    /* A line without a key is the value, even if it is not indented as one. */
    const bool has_key = line.size > 0 && memchr(line.at, ':', line.size);
    if (before.size > SECRET_REACH || (has_key && indentation(line) <= indentation(before)))
        return false;
    const char *value = muster_secret_find(text, end).begin;
    return value && (value == end || *value == '|' || *value == '>');
}

/* The first secret of a mark's line that ends after byte `at`, and is near it. */
static struct muster_secret secret_from(struct muster_mark mark, struct muster_bytes line,
                                        size_t at)
{
    const char *text = (const char *)line.at;
    const char *end = text + (line.size - at > SECRET_REACH ? at + SECRET_REACH : line.size);
    struct muster_secret secret = {.end = text + (at > SECRET_REACH ? at - SECRET_REACH : 0)};
    if (continues_secret(mark, line))
        return (struct muster_secret){text + indentation(line), end};
    do
        secret = muster_secret_find(secret.end, end);
    while (secret.begin && (secret.end <= text + at || secret.begin == secret.end));
    return secret;
}

bool muster_mark_is_in_secret(struct muster_mark mark)
{
    if (!mark.source || mark.line == 0)
        return false;
    const struct muster_bytes line = muster_mark_line(mark);
    const size_t at = byte_of_column(line, mark.column);
    const struct muster_secret secret = secret_from(mark, line, at);
    return secret.begin && secret.begin <= (const char *)line.at + at;
}

/* The next complaint, with its text; null when there is no room for it. */
static struct muster_diagnostic *add(struct muster_diagnostics *d, enum muster_severity severity,
                                     struct muster_mark mark, const char *format, va_list args)
{
    d->errors += severity == MUSTER_SEVERITY_ERROR;
    d->warnings += severity == MUSTER_SEVERITY_WARNING;
    if (d->count == MUSTER_DIAGNOSTICS_MAX)
        return NULL;
    struct muster_diagnostic *one = &d->at[d->count++];
    *one = (struct muster_diagnostic){.severity = severity, .mark = mark};
    char text[sizeof one->text];
    vsnprintf(text, sizeof text, format, args);
    muster_secrets_mask(text, muster_mark_is_in_secret(mark), one->text, sizeof one->text);
    make_plain(one->text);
    return one;
}

void muster_complain(struct muster_diagnostics *d, enum muster_severity severity,
                     struct muster_mark mark, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    (void)add(d, severity, mark, format, args);
    va_end(args);
}

int muster_refuse(struct muster_diagnostics *d, struct muster_mark mark, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    (void)add(d, MUSTER_SEVERITY_ERROR, mark, format, args);
    va_end(args);
    return MUSTER_E_INVALID;
}

/* Callers may join lists that overlap. A list that is too long for `room` stays as it is. */
static const char *const *without_repeats(const char *const *choices, const char *room[CHOICES_MAX])
{
    size_t n = 0;
    for (const char *const *one = choices; *one; one++) {
        if (n + 1 == CHOICES_MAX)
            return choices;
        size_t same = 0;
        while (same < n && strcmp(room[same], *one) != 0)
            same++;
        if (same == n)
            room[n++] = *one;
    }
    room[n] = NULL;
    return room;
}

/* Write "a, b, c" behind the stored lists, without keeping it yet. Null if there is no room. */
static const char *join_choices(struct muster_diagnostics *d, const char *const *choices)
{
    char *list = d->choices + d->choices_used;
    const size_t room = sizeof d->choices - d->choices_used;
    size_t used = 0;
    for (const char *const *one = choices; *one && used < room; one++)
        used += (size_t)snprintf(list + used, room - used, "%s%s", used > 0 ? ", " : "", *one);
    if (used >= room)
        return NULL;
    make_plain(list);
    return list;
}

/* Returns where the list from join_choices is stored. */
static uint16_t keep_choices(struct muster_diagnostics *d, const char *list)
{
    const char *same = d->choices;
    while (strcmp(same, list) != 0)
        same += strlen(same) + 1;
    if (same == list)
        d->choices_used += (uint32_t)strlen(list) + 1;
    return (uint16_t)(same - d->choices);
}

void muster_complain_of_word(struct muster_diagnostics *d, enum muster_severity severity,
                             struct muster_mark mark, const char *word, const char *const *choices,
                             const char *format, ...)
{
    char hint[MUSTER_SUGGEST_TEXT_MAX];
    va_list args;
    va_start(args, format);
    struct muster_diagnostic *one = add(d, severity, mark, format, args);
    va_end(args);
    if (!one || !choices[0])
        return;
    const char *room[CHOICES_MAX];
    choices = without_repeats(choices, room);
    const size_t size = strlen(one->text);
    char text[sizeof one->text + sizeof hint];
    snprintf(text, sizeof text, "%s%s", one->text, muster_suggest_text(word, choices, hint));
    muster_secrets_mask(text, muster_mark_is_in_secret(mark), one->text, sizeof one->text);
    make_plain(one->text);
    /* A guess may be wrong, so it does not replace the list. */
    const bool has_guess = muster_suggest(word, choices);
    const char *list = has_guess && !choices[1] ? NULL : join_choices(d, choices);
    if (!list || (!has_guess && strstr(one->text, list)))
        return;
    one->abridged_at = (uint16_t)(has_guess ? strlen(one->text) : size);
    one->choices_at = keep_choices(d, list);
}

int muster_refuse_word(struct muster_diagnostics *d, struct muster_mark mark, const char *what,
                       const char *word, const char *const *choices)
{
    muster_complain_of_word(d, MUSTER_SEVERITY_ERROR, mark, word, choices, "unknown %s '%.60s'",
                            what, word);
    return MUSTER_E_INVALID;
}

void muster_note_once(struct muster_diagnostics *d, struct muster_mark mark, const char *format,
                      ...)
{
    va_list args;
    va_start(args, format);
    struct muster_diagnostic *one = add(d, MUSTER_SEVERITY_NOTE, mark, format, args);
    va_end(args);
    for (const struct muster_diagnostic *said = d->at; one && said < one; said++) {
        if (strcmp(said->text, one->text) == 0) {
            d->count--;
            return;
        }
    }
}

void muster_complain_of(struct muster_diagnostics *d, enum muster_severity severity,
                        const char *path, uint64_t line, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    struct muster_diagnostic *one = add(d, severity, (struct muster_mark){0}, format, args);
    va_end(args);
    if (!one)
        return;
    int size = sizeof one->place;
    if (line > 0)
        snprintf(one->place, (size_t)size, "%.*s:%llu", size - 24, path, (unsigned long long)line);
    else
        snprintf(one->place, (size_t)size, "%s", path);
    make_plain(one->place);
}

static void print_line(struct muster_mark mark, FILE *out)
{
    struct muster_bytes line = muster_mark_line(mark);
    const char *text = (const char *)line.at;
    size_t caret = byte_of_column(line, mark.column), begin = 0, end = line.size;
    if (line.size > LINE_SHOWN) {
        begin = caret > LINE_SHOWN / 2 ? caret - LINE_SHOWN / 2 : 0;
        end = line.size - begin > LINE_SHOWN ? begin + LINE_SHOWN : line.size;
    }
    char shown[LINE_SHOWN * sizeof MUSTER_SECRET_MASK] = "";
    size_t width = 0, used = 0;
    struct muster_secret secret = secret_from(mark, line, begin);
    for (size_t at = begin; at < end;) {
        if (secret.begin && secret.begin <= text + at) {
            memcpy(shown + used, MUSTER_SECRET_MASK, sizeof MUSTER_SECRET_MASK);
            used += strlen(MUSTER_SECRET_MASK);
            at = (size_t)(secret.end - text);
            width += at <= caret ? strlen(MUSTER_SECRET_MASK) : 0;
            secret = secret_from(mark, line, at);
            continue;
        }
        const size_t length = muster_odd_character_at(text + at).size > 0
                                  ? 0
                                  : muster_inert_length(text + at, end - at);
        shown[used] = text[at] == '\t' ? ' ' : '?';
        memcpy(shown + used, text + at, length);
        used += length > 0 ? length : 1;
        width += at < caret;
        at += muster_utf8_length(text + at, line.size - at);
    }
    muster_inert_printf(out, "%.*s\n%*s^\n", (int)used, shown, (int)width, "");
}

/* An error may be a riddle as long as its line seems to be right. */
static void print_odd_character(const struct muster_diagnostic *one, FILE *out)
{
    const struct muster_odd_character odd =
        muster_odd_character_in((const char *)muster_mark_line(one->mark).at);
    if (odd.size > 0 && !strstr(one->text, odd.advice))
        muster_inert_printf(out, "%s:%u:%u: note: here is %s\n", one->mark.source->path,
                            (unsigned)one->mark.line, (unsigned)odd.column, odd.advice);
}

static void print_one(const struct muster_diagnostics *d, const struct muster_diagnostic *one,
                      FILE *out)
{
    static const char *const names[] = {"note", "warning", "error"};
    if (one->mark.source)
        muster_inert_printf(out, "%s:", one->mark.source->path);
    if (one->mark.source && one->mark.line > 0)
        fprintf(out, "%u:%u:", (unsigned)one->mark.line, (unsigned)one->mark.column);
    if (one->place[0])
        fprintf(out, "%s:", one->place);
    bool placed = one->mark.source || one->place[0];
    const int size = one->abridged_at > 0 ? one->abridged_at : (int)sizeof one->text;
    muster_inert_printf(out, "%s%s: %.*s\n", placed ? " " : "", names[one->severity], size,
                        one->text);
    const bool is_quoted = one->mark.source && one->mark.line > 0 && !one->mark.source->is_secret &&
                           (one->severity != MUSTER_SEVERITY_NOTE || d->errors > 0);
    if (is_quoted)
        print_line(one->mark, out);
    if (one->abridged_at > 0)
        fprintf(out, "  note: expected one of %s\n", d->choices + one->choices_at);
    if (is_quoted && one->severity != MUSTER_SEVERITY_NOTE)
        print_odd_character(one, out);
}

/* Rank of a diagnostic's file: where the file is first complained of. */
static uint32_t rank_of(const struct muster_diagnostics *d, uint32_t i)
{
    uint32_t rank = 0;
    while (d->at[rank].mark.source != d->at[i].mark.source)
        rank++;
    return rank;
}

static bool comes_after(const struct muster_diagnostics *d, uint32_t a, uint32_t b)
{
    const struct muster_mark *left = &d->at[a].mark, *right = &d->at[b].mark;
    uint32_t rank_left = rank_of(d, a), rank_right = rank_of(d, b);
    if (rank_left != rank_right)
        return rank_left > rank_right;
    if (left->line != right->line)
        return left->line > right->line;
    return left->column > right->column;
}

void muster_diagnostics_print(const struct muster_diagnostics *d, FILE *out)
{
    uint32_t order[MUSTER_DIAGNOSTICS_MAX];
    const uint32_t count = d->count;
    assert(count <= MUSTER_DIAGNOSTICS_MAX);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t to = i;
        while (to > 0 && comes_after(d, order[to - 1], i)) {
            order[to] = order[to - 1];
            to--;
        }
        order[to] = i;
    }
    uint32_t shown = 0;
    for (uint32_t i = 0; i < count; i++) {
        print_one(d, &d->at[order[i]], out);
        shown += d->at[order[i]].severity != MUSTER_SEVERITY_NOTE;
    }
    if (d->errors + d->warnings > shown)
        fprintf(out, "and %u more\n", (unsigned)(d->errors + d->warnings - shown));
}
