/* SPDX-License-Identifier: Apache-2.0 */
/* Output for people. What a daemon says may come from anybody, so no control character of it
 * reaches the terminal. */
#ifndef MUSTER_TOOLS_MUSTERCTL_TERMINAL_TEXT_H
#define MUSTER_TOOLS_MUSTERCTL_TERMINAL_TEXT_H

#include <jansson.h>
#include <stdio.h>

/* Print a line to standard output; "musterctl: " and a line to standard error. */
void ctl_say(const char *format, ...) __attribute__((format(printf, 1, 2)));
void ctl_complain(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Print JSON as one line of ASCII. */
void ctl_print_json(const json_t *json);

/* The string under a key, valid as long as the object, which may be null; "-" if there is none. */
const char *ctl_text(const json_t *object, const char *key);

struct ctl_word {
    char text[32];
};
/* The whole number, or the seconds ("0.4s", "12s", "3m05s", "2h10m", "3d04h"), under a key; "-" if
 * there is none. The text lives until the end of the expression. */
struct ctl_word ctl_count(const json_t *object, const char *key);
struct ctl_word ctl_duration(const json_t *object, const char *key);

/* Columns as wide as their contents. All 0: empty. */
struct ctl_table {
    json_t *rows;
};
/* Copy a row of strings; all rows have the same number, at most 12. */
#define ctl_table_add(table, ...) ctl_table_add_row(table, (const char *const[]){__VA_ARGS__, NULL})
void ctl_table_add_row(struct ctl_table *t, const char *const *cells);
/* Print and empty it. The first row has the headings; a column with only "-" below is left out. */
void ctl_table_print(struct ctl_table *t);

#endif
