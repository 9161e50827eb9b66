/* SPDX-License-Identifier: Apache-2.0 */
/* Text as editors save it: UTF-8, perhaps with a byte-order mark, and with any line ends. Other
 * encodings are not converted. */
#ifndef MUSTER_CONFIG_YAML_SAVED_TEXT_H
#define MUSTER_CONFIG_YAML_SAVED_TEXT_H

#include "core/types.h"

#define MUSTER_SAVED_TEXT_WIDE "this is UTF-16 or UTF-32; save it as UTF-8"

/* The bytes after the byte-order mark of UTF-8, or all of them if there is none. */
struct muster_bytes muster_saved_text_body(struct muster_bytes saved);

/* True if the bytes begin as UTF-16 and UTF-32 do. Refuse them with MUSTER_SAVED_TEXT_WIDE. */
bool muster_saved_text_is_wide(struct muster_bytes saved);

/* True if muster_saved_text_tidy would change nothing. */
bool muster_saved_text_is_plain(struct muster_bytes saved);

/* Remove the byte-order mark, and turn "\r\n" and "\r" into "\n", in place. Returns the new size.
 * If the text has become shorter, a 0 follows it. */
size_t muster_saved_text_tidy(char *text, size_t size);

#endif
