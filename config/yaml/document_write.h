/* SPDX-License-Identifier: Apache-2.0 */
/* The writer of YAML. A whole document is laid out for people: the outermost mapping in block
 * style, its values in flow style if they fit into 100 columns, lists of mappings an entry a line.
 *
 * Keys and entries keep their order. What is written reads back as the same tree, but for two
 * things: a key's empty value becomes `~`, and a bare text that YAML would misread comes back
 * quoted. A text that is not UTF-8 is written as `!!binary`.
 */
#ifndef MUSTER_CONFIG_YAML_DOCUMENT_WRITE_H
#define MUSTER_CONFIG_YAML_DOCUMENT_WRITE_H

#include "config/document.h"
#include "config/yaml/memory.h"
#include "core/base/text.h"

#ifdef __cplusplus
extern "C" {
#endif

struct muster_document_style {
    bool raw;         /* ${…} stays as it stands; else it is written so that it is read as text */
    const char *head; /* lines of a comment above it all, without '#'; may be null */
    /* What to say beside a value of a list or a mapping in block style; null: nothing. Several
     * lines stand above the value. May be null itself. */
    const char *(*comment)(void *cookie, const struct muster_doc *node);
    void *cookie;
};

/* The text, which ends in a 0 that *ret_size does not count; it lives in *m. */
const char *muster_document_write(const struct muster_doc *root,
                                  const struct muster_document_style *style,
                                  struct muster_memory *m, size_t *ret_size);

/* Append a value in flow style, as one line without its end, after "KEY: " unless `key` is null. */
void muster_document_write_line(struct muster_text *t, const char *key,
                                const struct muster_doc *node);
/* Append a text so that it is read back as the same string, in any place. */
void muster_document_write_string(struct muster_text *t, const char *text);
/* The same as a text of its own, in *m. */
const char *muster_document_string(const char *text, struct muster_memory *m);

/* A value as one line for messages, in *m. muster_document_parse_raw reads its texts back, but
 * quotes depend only on their characters. */
const char *muster_document_summary(const struct muster_doc *node, struct muster_memory *m);

#ifdef __cplusplus
}
#endif

#endif
