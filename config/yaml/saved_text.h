/* SPDX-License-Identifier: Apache-2.0 */
/* Text as editors and shells save it. Every reader of files begins here: scenarios, configs,
 * scripts, traces and health files. */
#ifndef MUSTER_CONFIG_YAML_SAVED_TEXT_H
#define MUSTER_CONFIG_YAML_SAVED_TEXT_H

#include "core/types.h"

/* True if muster_saved_text_copy would return the bytes as they are. */
bool muster_saved_text_is_plain(struct muster_bytes saved);

/* Copy a text as UTF-8, without a byte-order mark, and with "\n" for "\r\n" and "\r". UTF-16 and
 * UTF-32 are known by their mark, or by the zeros of a first character that is ASCII. Other bytes
 * stay as they are, and so does all of a text that is neither in spite of its beginning.
 * The result is from the heap and never null; it ends in a 0 that *ret_size does not count. */
char *muster_saved_text_copy(struct muster_bytes saved, size_t *ret_size);

/* Overwrite what editors allow in JSON with blanks: comments of both kinds that C has, and a comma
 * before a closing bracket. Lines and columns stay. */
void muster_saved_text_blank_json_extras(char *json, size_t size);

#endif
