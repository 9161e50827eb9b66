/* SPDX-License-Identifier: Apache-2.0 */
/* The text that libyaml gets of a source, and the meaning of its errors. Only for config/yaml. */
#ifndef MUSTER_CONFIG_YAML_YAML_TEXT_H
#define MUSTER_CONFIG_YAML_YAML_TEXT_H

#include "config/diagnostics.h"
#include "config/yaml/memory.h"

#include <yaml.h>

#define MUSTER_YAML_COMMENT_ADVICE                                                                 \
    "a comment begins with '#' in YAML, and JSON has none; change or delete it"

/* Finds the byte of a position that libyaml names. Set `text`, which ends in a 0, and zero the
 * rest. Going forwards costs only the distance. */
struct muster_text_cursor {
    const char *text;
    size_t at, line, column;
};
const char *muster_text_cursor_seek(struct muster_text_cursor *c, const yaml_mark_t *mark);

/* muster_source_text, with each surrogate pair of JSON, such as "\ud83d\ude00", as one escape,
 * because libyaml refuses pairs. Lines and columns stay. It is the source's, or lives in *m. */
const char *muster_yaml_text(const struct muster_source *source, struct muster_memory *m);

/* Say why libyaml gave up on that text, in terms of what people do, and how to mend it. */
void muster_yaml_explain(const yaml_parser_t *parser, const struct muster_source *source,
                         const char *text, struct muster_diagnostics *d);

#endif
