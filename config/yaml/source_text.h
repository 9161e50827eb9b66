/* SPDX-License-Identifier: Apache-2.0 */
/* A source as text. It keeps the bytes of its file, so a byte-order mark may begin it, and its
 * lines end as those of YAML do: in "\n", "\r\n", "\r", NEL, LS or PS. */
#ifndef MUSTER_CONFIG_YAML_SOURCE_TEXT_H
#define MUSTER_CONFIG_YAML_SOURCE_TEXT_H

#include "config/diagnostics.h"
#include "config/yaml/memory.h"

/* The text after any byte-order mark. It belongs to the source, and ends in a 0. */
const char *muster_source_text(const struct muster_source *source);

/* A copy of that text, in *m, in which "\n" stands for "\r\n" and "\r". */
const char *muster_source_tidy_text(const struct muster_source *source, struct muster_memory *m);

/* True if the source has no NUL byte. Otherwise, it adds an error that names the cause. */
bool muster_source_expect_text(const struct muster_source *source, struct muster_diagnostics *d);

/* Like muster_source_open, but it also returns null, after an error, if the file is not text. */
const struct muster_source *muster_source_open_text(struct muster_sources *s, const char *path,
                                                    struct muster_diagnostics *d,
                                                    struct muster_mark from);

/* The size of the line end at the front of a text that ends in a 0, or 0 if there is none. */
size_t muster_line_end_size(const char *text);

/* The line of a mark, without its end. It is empty if the source has fewer lines. */
struct muster_bytes muster_mark_line(struct muster_mark mark);
/* The character at a mark, within its source's text; the end of its line if that is too short. */
const char *muster_mark_character(struct muster_mark mark);
/* The position of the character that is `offset` bytes into muster_source_text. */
struct muster_mark muster_mark_of_offset(const struct muster_source *source, size_t offset);

#endif
