/* SPDX-License-Identifier: Apache-2.0 */
/* Says what a syntax error means: see yaml_text.h. libyaml tells which token it did not expect,
 * often a line after the cause. */
#include "config/yaml/odd_characters.h"
#include "config/yaml/source_text.h"
#include "config/yaml/utf8.h"
#include "config/yaml/yaml_text.h"

#include <string.h>

/* A position that libyaml names. */
struct spot {
    struct muster_mark mark;
    const char *line, *at;
};

static struct spot find_spot(const struct muster_source *source, const char *text, yaml_mark_t mark)
{
    struct muster_text_cursor cursor = {.text = text};
    const yaml_mark_t line_start = {.line = mark.line};
    struct spot s = {{source, (uint32_t)mark.line + 1, (uint32_t)mark.column + 1}};
    s.line = muster_text_cursor_seek(&cursor, &line_start);
    s.at = muster_text_cursor_seek(&cursor, &mark);
    return s;
}

static bool begins_with(const char *text, const char *front)
{
    return strncmp(text, front, strlen(front)) == 0;
}

/* True if a text stands in the line before the spot. */
static bool comes_before(const struct spot *s, const char *text)
{
    return memmem(s->line, (size_t)(s->at - s->line), text, strlen(text)) != NULL;
}

static void explain_bytes(const yaml_parser_t *p, const struct muster_source *source,
                          struct muster_diagnostics *d)
{
    const char *text = muster_source_text(source);
    uint32_t character = 0, size = 0;
    size_t at = 0;
    while (text[at] && (size = muster_utf8_decode(text + at, &character)) > 0 &&
           at < p->problem_offset)
        at += size;
    const struct muster_mark mark = muster_mark_of_offset(source, at);
    if (size == 0)
        muster_refuse(d, mark, "this is not UTF-8, but perhaps Latin-1; save the file as UTF-8");
    else
        muster_refuse(d, mark, "a control character (U+%04X); delete it", (unsigned)character);
}

/* The mistake in a line, wherever in it the parser stopped; null: no known one. */
static const char *explain_line(const struct spot *s)
{
    const char *first = s->line + strspn(s->line, " \t");
    if (begins_with(first, "```"))
        return "a fence of Markdown; delete this line";
    if (begins_with(first, "<<<<<<<") || begins_with(first, "======="))
        return "a conflict of a merge that is not resolved";
    if (begins_with(first, "//") || begins_with(first, "/*") || comes_before(s, " // ") ||
        comes_before(s, " /* ") || begins_with(s->at, "//") || begins_with(s->at, "/*"))
        return MUSTER_YAML_COMMENT_ADVICE;
    return NULL;
}

/* The cause of an error at the very spot; null: none that is known. */
static const char *explain_spot(const char *problem, const struct spot *s)
{
    if (*s->at == '\t')
        return "a tab; indent with blanks";
    if (begins_with(problem, "mapping values are not allowed"))
        return comes_before(s, ": ")
                   ? "a second ': ' in this line; put a text that has one in quotes: \"a: b\""
                   : "a key cannot begin here; indent it as the key above, and see that the line "
                     "above has ': ' behind its key";
    if (begins_with(problem, "found unknown escape") || strstr(problem, "expected hex"))
        return "a '\\' in double quotes begins an escape; write '\\\\', or use single quotes";
    if (begins_with(problem, "found invalid Unicode"))
        return "this escape is no character; \\ud800 to \\udfff come in pairs: \\ud83d\\ude00";
    if (*s->at == '{' && s->at > s->line && s->at[-1] == '$')
        return "within {…} and […] a variable needs quotes: \"${NAME}\"";
    if (begins_with(problem, "found character that cannot start"))
        return "a value cannot begin with this character; put it in quotes";
    return NULL;
}

/* True if it has complained. */
static bool refuse_odd_blank(const struct spot *s, struct muster_diagnostics *d)
{
    const struct muster_odd_character odd = muster_odd_character_in(s->line);
    if (odd.size == 0 || odd.kind != MUSTER_ODD_BLANK)
        return false;
    muster_refuse(d, (struct muster_mark){s->mark.source, s->mark.line, odd.column}, "%s",
                  odd.advice);
    return true;
}

void muster_yaml_explain(const yaml_parser_t *parser, const struct muster_source *source,
                         const char *text, struct muster_diagnostics *d)
{
    const char *problem = parser->problem ? parser->problem : "not YAML";
    if (parser->error == YAML_MEMORY_ERROR)
        muster_memory_short();
    if (parser->error == YAML_READER_ERROR) {
        explain_bytes(parser, source, d);
        return;
    }
    /* A line without ': ' is a text that goes on, so the error shows in a later line. */
    const struct spot here = find_spot(source, text, parser->problem_mark);
    const bool of_key = parser->context && strstr(parser->context, "simple key");
    const bool goes_on = begins_with(problem, "mapping values") && !comes_before(&here, ": ");
    const yaml_mark_t above = {.line = parser->problem_mark.line - (goes_on && here.mark.line > 1)};
    const struct spot before = find_spot(source, text, of_key ? parser->context_mark : above);
    const char *cause = NULL;
    if (refuse_odd_blank(&before, d) || refuse_odd_blank(&here, d))
        return;
    const struct spot first = find_spot(source, text, (yaml_mark_t){0});
    if (begins_with(first.at, "//") || begins_with(first.at, "/*"))
        muster_refuse(d, first.mark, MUSTER_YAML_COMMENT_ADVICE);
    else if ((cause = explain_line(&before)))
        muster_refuse(d, before.mark, "%s", cause);
    else if ((cause = explain_line(&here)) || (cause = explain_spot(problem, &here)))
        muster_refuse(d, here.mark, "%s", cause);
    else if (of_key)
        muster_refuse(d, before.mark,
                      "this line has no key; write 'key: value', with a blank "
                      "behind the ':'");
    else if (parser->context)
        muster_refuse(d, here.mark, "%s %s, which begins in line %u", problem, parser->context,
                      (unsigned)parser->context_mark.line + 1);
    else
        muster_refuse(d, here.mark, "%s", problem);
}
