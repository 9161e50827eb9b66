/* SPDX-License-Identifier: Apache-2.0 */
/* Lines and columns of a source: see source_text.h. */
#include "config/yaml/source_text.h"

#include "config/yaml/saved_text.h"
#include "config/yaml/utf8.h"

#include <string.h>

static struct muster_bytes bytes_of(const struct muster_source *source)
{
    return (struct muster_bytes){(const uint8_t *)source->text, source->size};
}

const char *muster_source_text(const struct muster_source *source)
{
    return (const char *)muster_saved_text_body(bytes_of(source)).at;
}

const char *muster_source_tidy_text(const struct muster_source *source, struct muster_memory *m)
{
    char *text = muster_memory_copy(m, source->text, source->size);
    (void)muster_saved_text_tidy(text, source->size);
    return text;
}

bool muster_source_expect_text(const struct muster_source *source, struct muster_diagnostics *d)
{
    if (muster_saved_text_is_wide(bytes_of(source)))
        muster_refuse(d, (struct muster_mark){source, 0, 0}, MUSTER_SAVED_TEXT_WIDE);
    else if (strlen(source->text) < source->size)
        muster_refuse(d, muster_mark_of_offset(source, SIZE_MAX),
                      "a NUL byte; this is no text file");
    else
        return true;
    return false;
}

const struct muster_source *muster_source_open_text(struct muster_sources *s, const char *path,
                                                    struct muster_diagnostics *d,
                                                    struct muster_mark from)
{
    const struct muster_source *source = muster_source_open(s, path, d, from);
    return source && muster_source_expect_text(source, d) ? source : NULL;
}

size_t muster_line_end_size(const char *text)
{
    switch ((uint8_t)text[0]) {
    case '\n':
        return 1;
    case '\r':
        return text[1] == '\n' ? 2 : 1;
    case 0xc2:
        return text[1] == '\x85' ? 2 : 0;
    case 0xe2:
        return text[1] == '\x80' && (text[2] == '\xa8' || text[2] == '\xa9') ? 3 : 0;
    default:
        return 0;
    }
}

static const char *find_line_end(const char *at)
{
    while (*(at += strcspn(at, "\n\r\xc2\xe2")) && muster_line_end_size(at) == 0)
        at++;
    return at;
}

struct muster_bytes muster_mark_line(struct muster_mark mark)
{
    const char *at = muster_source_text(mark.source), *end = find_line_end(at);
    for (uint32_t line = 1; line < mark.line && *at; line++) {
        at = end + muster_line_end_size(end);
        end = find_line_end(at);
    }
    return (struct muster_bytes){(const uint8_t *)at, (size_t)(end - at)};
}

const char *muster_mark_character(struct muster_mark mark)
{
    const struct muster_bytes line = muster_mark_line(mark);
    const char *at = (const char *)line.at, *end = at + line.size;
    for (uint32_t column = 1; column < mark.column && at < end; column++)
        at += muster_utf8_length(at, (size_t)(end - at));
    return at;
}

struct muster_mark muster_mark_of_offset(const struct muster_source *source, size_t offset)
{
    struct muster_mark mark = {source, 1, 1};
    const char *at = muster_source_text(source), *end = at + strnlen(at, offset);
    while (at < end) {
        const size_t line_end = muster_line_end_size(at);
        mark.line += line_end > 0;
        mark.column = line_end > 0 ? 1 : mark.column + 1;
        at += line_end > 0 ? line_end : muster_utf8_length(at, (size_t)(end - at));
    }
    return mark;
}
