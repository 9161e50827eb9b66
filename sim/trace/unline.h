/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the parts of a trace line from JSON. Private to sim/trace.
 *
 * Each function returns false if the JSON is not what its counterpart in trace/line.h writes.
 */
#ifndef MUSTER_SIM_TRACE_UNLINE_H
#define MUSTER_SIM_TRACE_UNLINE_H

#include "core/flat.h"
#include "trace/line.h"

#include <jansson.h>

/* The value of a hexadecimal digit in lower case; -1 for any other character. */
static inline int muster_line_hex_value(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    if (c >= 'a' && c <= 'f')
        return c - 'a' + 10;
    return -1;
}

bool muster_line_read_number(const json_t *json, uint64_t *value);
/* *size gets the number of bytes written to room, which must be as large as the JSON string. */
bool muster_line_read_text(const json_t *json, uint8_t *room, size_t *size);
bool muster_line_read_hex(const json_t *json, uint8_t *room, size_t *size);
bool muster_line_read_flat(const json_t *json, struct muster_flat_writer *w);

#endif
