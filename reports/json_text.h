/* SPDX-License-Identifier: Apache-2.0 */
/* Builds and prints the JSON of reports with jansson, for any text and without errors to check.
 * Every function that takes a json_t to add or print also takes over its reference. If memory is
 * short, they call muster_memory_short. */
#ifndef MUSTER_REPORTS_JSON_TEXT_H
#define MUSTER_REPORTS_JSON_TEXT_H

#include <jansson.h>
#include <stdint.h>
#include <stdio.h>

struct muster_output; /* reports/output_buffer.h */

/* Any text as a JSON string. Bytes that are not UTF-8 are read as Latin-1. */
json_t *muster_json_string(const char *text);
/* An integer, limited to the largest signed one of 64 bits. */
json_t *muster_json_integer(uint64_t value);
/* An array of the strings in a list that ends with null. */
json_t *muster_json_strings(const char *const *texts);

/* Add a value to an object under any key, or to an array if `key` is null. Returns the value, which
 * lives as long as the container. */
json_t *muster_json_put(json_t *container, const char *key, json_t *value);
void muster_json_put_text(json_t *container, const char *key, const char *text);
void muster_json_put_integer(json_t *container, const char *key, uint64_t value);
/* Like muster_json_put_text, but a null or empty text is left out. */
void muster_json_put_if_any(json_t *container, const char *key, const char *text);

/* A value in ASCII, without a final newline; the caller frees it. flags: those of json_dumps. */
char *muster_json_dump(json_t *value, size_t flags);
/* Print that text. Each line after the first begins with `depth` more blanks. */
void muster_json_print(FILE *out, json_t *value, size_t flags, int depth);

/* Print any text as a JSON string, for data that is too large to be built first. */
void muster_json_text(FILE *out, const char *text);
void muster_json_add_text(struct muster_output *o, const char *text);

#endif
