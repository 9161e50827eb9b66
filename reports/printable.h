/* SPDX-License-Identifier: Apache-2.0 */
/* Puts the bytes of a record into a text for people. */
#ifndef MUSTER_REPORTS_PRINTABLE_H
#define MUSTER_REPORTS_PRINTABLE_H

#include "core/base/text.h"

/* Append bytes to a text, without color codes, and with `other` for each that is not printable
 * UTF-8. */
void muster_printable_add(struct muster_text *t, struct muster_bytes bytes, char other);
/* Append a number in decimal, with its sign. */
void muster_printable_add_integer(struct muster_text *t, int64_t value);

#endif
