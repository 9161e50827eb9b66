/* SPDX-License-Identifier: Apache-2.0 */
/* Compose substitutes variables before it splits a command into words, so a secret may have lost
 * its quotes, or be spread over several words. */
#include "tools/muster/new/compose.h"

#include "tools/muster/new/outside_values.h"

#define WORD_MIN 3 /* a shorter word would match by accident */

struct split {
    const char **word;
    size_t count;
    bool is_cut; /* Compose drops an operator such as ";", and the rest of the command */
};

static struct split split_value(struct compose *c, const char *at)
{
    struct split s = {.word = muster_memory_take(&c->memory, (strlen(at) + 1) * sizeof *s.word)};
    char *to = TEXT(c, "%s", at), *start = to, quote = 0;
    for (;; at++) {
        if (!*at || (!quote && strchr(" \t\r\n;&|<>", *at))) {
            if (to > start)
                s.word[s.count++] = start;
            *to++ = 0;
            start = to;
            s.is_cut = *at && strchr(";&|<>", *at);
            if (!*at || s.is_cut)
                return s;
        } else if (*at == '\\' && quote != '\'' && at[1]) {
            *to++ = *++at;
        } else if (*at == quote) {
            quote = 0;
        } else if (!quote && strchr("'\"", *at)) {
            quote = *at;
        } else {
            *to++ = *at;
        }
    }
}

static const char *item(struct compose *c, const json_t *words, size_t index)
{
    return compose_unescape(c, json_string_value(json_array_get(words, index)));
}

static bool ends_with(const char *text, const char *end)
{
    return strlen(text) >= strlen(end) && strcmp(text + strlen(text) - strlen(end), end) == 0;
}

/* Whether the command has these words from `first` on. The outer ones may be joined to others. */
static bool is_at(struct compose *c, const struct split *s, const json_t *words, size_t first)
{
    for (size_t i = 0; i < s->count; i++) {
        const char *text = item(c, words, first + i);
        if (i == 0 ? !ends_with(text, s->word[0])
                   : strncmp(text, s->word[i], strlen(s->word[i]) + (i + 1 < s->count)) != 0)
            return false;
    }
    return true;
}

/* A list of options keeps their names and its harmless values; a passphrase keeps nothing. */
static const char *spell_part(struct compose *c, const char *name, const struct split *s, size_t i)
{
    const char *word = s->word[i];
    const size_t flag = word[0] == '-' ? strspn(word, "-abcdefghijklmnopqrstuvwxyz") : 0;
    const bool is_flag = flag > 0 && !word[flag] && (word[1] == '-' || flag == 2);
    if (s->word[0][0] == '-' && !strchr(word, '$') &&
        (is_flag || muster_new_is_harmless("", word, "")))
        return word;
    return compose_part_reference(c, name, TEXT(c, "WORD_%zu", i + 1), word);
}

/* Put the value back where Compose has made one other word of it. */
static const char *restore(struct compose *c, const char *text, const char *value,
                           const struct split *s, bool is_last)
{
    const char *word = s->word[0], *done = "";
    if (strlen(word) < WORD_MIN || strstr(text, value) || compose_occurs(c->source, word) ||
        (s->is_cut && !is_last))
        return text;
    for (const char *at; (at = strstr(text, word)); text = at + strlen(word))
        done = TEXT(c, "%s%.*s%s", done, (int)(at - text), text,
                    s->is_cut && at[strlen(word)] ? word : value);
    return TEXT(c, "%s%s", done, text);
}

const char *compose_word(struct compose *c, const json_t *words, size_t index)
{
    const char *text = item(c, words, index), *head = "", *tail = "";
    for (const struct compose_secret *secret = c->secrets; secret; secret = secret->next) {
        const struct split s = split_value(c, secret->value);
        if (s.count == 1)
            text = restore(c, text, secret->value, &s, index + 1 == json_array_size(words));
        for (size_t i = 0; s.count > 1 && i < s.count && i <= index; i++) {
            const size_t size = strlen(s.word[i]);
            if (size > strlen(text) || (i == 0 ? tail : head)[0] || !is_at(c, &s, words, index - i))
                continue;
            *(i == 0 ? &tail : &head) = spell_part(c, secret->name, &s, i);
            text = i == 0 ? TEXT(c, "%.*s", (int)(strlen(text) - size), text) : text + size;
        }
    }
    return compose_join(c, compose_join(c, head, compose_plain_text(c, text)), tail);
}
