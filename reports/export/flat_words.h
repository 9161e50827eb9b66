/* SPDX-License-Identifier: Apache-2.0 */
/* Commands and replies of Redis in one line. */
#ifndef MUSTER_REPORTS_EXPORT_FLAT_WORDS_H
#define MUSTER_REPORTS_EXPORT_FLAT_WORDS_H

#include "core/types.h"

/* Write flat data as words with blanks between them: "SET app:leader app1". What is not printable
 * ASCII becomes '?'. Returns the length, which is less than size. */
size_t muster_flat_words(struct muster_bytes flat, char *text, size_t size);

#endif
