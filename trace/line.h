/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the pieces of a trace line; sim/trace reads them back.
 *
 * The functions do not check for room: the caller makes room first, by muster_line_bound() or the
 * constants below. They return the position after the last byte written.
 */
#ifndef MUSTER_TRACE_LINE_H
#define MUSTER_TRACE_LINE_H

#include "trace/record.h"
#include "trace/words.h"

#include <string.h>

#define MUSTER_LINE_ESCAPED 6  /* bytes that one byte of a text may take: \u00XX */
#define MUSTER_LINE_NUMBER  20 /* bytes that a number may take: "0x" + 16 digits, quoted */

/* The most bytes that a record's line may take, with its newline. */
size_t muster_line_bound(const struct muster_record *r, const char *name, const char *note);
/* Write the whole line, without newline. name: the process's; null: none. note: the name of a
 * custom note; null: none. */
char *muster_line_record(char *at, const struct muster_record *r, const char *name,
                         const char *note);
/* Insert the names behind the numbers of the record before the last brace, as `names`. */
#define MUSTER_LINE_NAMES 1024 /* the most bytes that they take */
char *muster_line_names(char *at, const struct muster_record *r, const struct muster_words *words);
/* Write a number of any size as decimal digits, at most 20. It needs room for at least 8. */
char *muster_line_decimal(char *at, uint64_t value);
/* Write a number up to 2^53-1 as such, a larger one as a string "0x…". */
char *muster_line_number(char *at, uint64_t value);
/* Write a hash: sixteen hexadecimal digits in quotes. */
char *muster_line_hash(char *at, uint64_t value);
/* Write a quoted JSON string; bytes outside printable ASCII become \u00XX. */
char *muster_line_text(char *at, struct muster_bytes text);
/* Write a text without quotes or escapes. */
static inline char *muster_line_put(char *at, const char *text)
{
    size_t n = strlen(text);
    memcpy(at, text, n);
    return at + n;
}

/* Write flat data as JSON. Null if the bytes are not exactly one flat value; the caller then
 * ignores what was written. */
char *muster_line_flat(char *at, struct muster_bytes data);

/* Copy the name of an argument from the table, or "arg1" to "arg4". size: more than its length. */
void muster_line_argument(const struct muster_event_type *type, uint32_t i, char *name,
                          size_t size);

/* The name of a custom note. notes: a list that ends with null, or null. Null if the note has no
 * name, or one that a built-in event has. */
const char *muster_line_note(const char *const *notes, uint16_t kind);

/* Write one record as a line, without newline. Returns the length, as snprintf does. name: the
 * process's; notes: as above. */
size_t muster_trace_line(char *line, size_t size, const struct muster_record *r, const char *name,
                         const char *const *notes);

/* Names of statuses, by enum muster_status. */
#define MUSTER_LINE_STATUSES 5
extern const char *const muster_line_statuses[MUSTER_LINE_STATUSES];

#endif
