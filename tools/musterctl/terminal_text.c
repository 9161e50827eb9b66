/* SPDX-License-Identifier: Apache-2.0 */
/* Output for people: see terminal_text.h. */
#include "tools/musterctl/terminal_text.h"

#include <stdarg.h>
#include <string.h>

#define LINE_ROOM   4096
#define COLUMNS_MAX 12
#define GAP         2

/* Controls are the bytes below the blank, DEL, and U+0080 to U+009F. */
static void put_text(FILE *out, const char *text)
{
    for (const unsigned char *at = (const unsigned char *)text; *at; at++) {
        const bool is_c1 = at[0] == 0xc2 && at[1] >= 0x80 && at[1] <= 0x9f;
        (void)fputc(is_c1 || *at < ' ' || *at == 0x7f ? '?' : *at, out);
        at += is_c1;
    }
}

__attribute__((format(printf, 2, 0))) static void put_line(FILE *out, const char *format,
                                                           va_list arguments)
{
    char line[LINE_ROOM];
    (void)vsnprintf(line, sizeof line, format, arguments);
    put_text(out, line);
    (void)fputc('\n', out);
}

void ctl_say(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    put_line(stdout, format, arguments);
    va_end(arguments);
}

void ctl_complain(const char *format, ...)
{
    va_list arguments;
    (void)fflush(stdout);
    (void)fputs("musterctl: ", stderr);
    va_start(arguments, format);
    put_line(stderr, format, arguments);
    va_end(arguments);
}

void ctl_print_json(const json_t *json)
{
    (void)json_dumpf(json, stdout, JSON_COMPACT | JSON_ENSURE_ASCII | JSON_REAL_PRECISION(15));
    (void)putchar('\n');
}

const char *ctl_text(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text ? text : "-";
}

struct ctl_word ctl_count(const json_t *object, const char *key)
{
    struct ctl_word w = {"-"};
    const json_t *value = json_object_get(object, key);
    if (json_is_integer(value))
        (void)snprintf(w.text, sizeof w.text, "%lld", (long long)json_integer_value(value));
    return w;
}

struct ctl_word ctl_duration(const json_t *object, const char *key)
{
    struct ctl_word w = {"-"};
    const json_t *value = json_object_get(object, key);
    const double seconds = json_number_value(value);
    if (!json_is_number(value) || seconds < 0 || seconds > 4e9)
        return w;
    const unsigned s = (unsigned)seconds;
    if (s < 60)
        (void)snprintf(w.text, sizeof w.text, "%.*fs", s < 10, seconds);
    else if (s < 3600)
        (void)snprintf(w.text, sizeof w.text, "%um%02us", s / 60, s % 60);
    else if (s < 86400)
        (void)snprintf(w.text, sizeof w.text, "%uh%02um", s / 3600, s / 60 % 60);
    else
        (void)snprintf(w.text, sizeof w.text, "%ud%02uh", s / 86400, s / 3600 % 24);
    return w;
}

void ctl_table_add_row(struct ctl_table *t, const char *const *cells)
{
    json_t *row = json_array();
    for (size_t i = 0; i < COLUMNS_MAX && cells[i]; i++)
        (void)json_array_append_new(row, json_string_nocheck(cells[i]));
    if (!t->rows)
        t->rows = json_array();
    (void)json_array_append_new(t->rows, row);
}

static const char *cell(const struct ctl_table *t, size_t row, size_t column)
{
    const char *text = json_string_value(json_array_get(json_array_get(t->rows, row), column));
    return text ? text : "-";
}

/* 0: the column has nothing to show. */
static size_t column_width(const struct ctl_table *t, size_t column)
{
    size_t width = 0;
    bool is_used = false;
    for (size_t row = 0; row < json_array_size(t->rows); row++) {
        const char *text = cell(t, row, column);
        width = strlen(text) > width ? strlen(text) : width;
        is_used = is_used || (row > 0 && strcmp(text, "-") != 0);
    }
    return is_used ? width : 0;
}

void ctl_table_print(struct ctl_table *t)
{
    size_t widths[COLUMNS_MAX];
    for (size_t column = 0; column < COLUMNS_MAX; column++)
        widths[column] = column_width(t, column);
    for (size_t row = 0; row < json_array_size(t->rows); row++) {
        size_t blanks = 0;
        for (size_t column = 0; column < COLUMNS_MAX; column++) {
            if (widths[column] == 0)
                continue;
            (void)printf("%*s", (int)blanks, "");
            put_text(stdout, cell(t, row, column));
            blanks = widths[column] - strlen(cell(t, row, column)) + GAP;
        }
        (void)putchar('\n');
    }
    json_decref(t->rows);
    t->rows = NULL;
}
