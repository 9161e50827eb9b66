/* SPDX-License-Identifier: Apache-2.0 */
/* See named_id.h. */
#include "reports/story/named_id.h"

#include "config/yaml/utf8.h"
#include "core/base/text.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define DIGITS   "0123456789"
#define ID_BYTES DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-"

#define WORD_MIN   4 /* characters of an id that is no number */
#define NOUN_MIN   3
#define GAP_MAX    4 /* bytes between a noun and its number, as in `"id": "17"` */
#define UNIQUE_MIN 6 /* an id of so many bytes counts even if a letter touches it */

static bool is_among(struct muster_bytes word, const char *const *words)
{
    for (; *words; words++)
        if (word.size == strlen(*words) &&
            strncasecmp((const char *)word.at, *words, word.size) == 0)
            return true;
    return false;
}

/* The bytes of the letter at the front of a text; 0 if there is none. Beyond ASCII, everything
 * counts but the common blocks of punctuation, symbols and emoji. */
static size_t letter_size(const char *text)
{
    static const uint32_t signs[][2] = {
        {0x80, 0xbf},     {0xd7, 0xd7},     {0xf7, 0xf7},     {0x2000, 0x2bff}, {0x3000, 0x3004},
        {0x3008, 0x3020}, {0xfe00, 0xfe6f}, {0xff00, 0xff0f}, {0xff1a, 0xff20}, {0xff5b, 0xff65},
        {0xffe0, 0xffff}, {0x1f000, 0x1ffff}};
    uint32_t c;
    const size_t size = muster_utf8_decode(text, &c);
    if (size <= 1)
        return size == 1 && isalpha((int)c);
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        if (c >= signs[i][0] && c <= signs[i][1])
            return 0;
    return size;
}

static struct muster_bytes letters_before(const char *text, const char *end)
{
    const char *begin = end;
    for (const char *at = end; at > text;) {
        if ((*--at & 0xc0) == 0x80)
            continue;
        if (at + letter_size(at) != begin)
            break;
        begin = at;
    }
    return (struct muster_bytes){(const uint8_t *)begin, (size_t)(end - begin)};
}

static bool is_id_word(struct muster_bytes word)
{
    return is_among(word, (const char *const[]){"id", NULL});
}

/* The noun of "order_id=17" is "order". Empty if there is none. */
static struct muster_bytes noun_before(const char *text, const char *number)
{
    const char *end = number;
    while (end > text && number - end < GAP_MAX && strchr(" #=:/'\"(", end[-1]))
        end--;
    const struct muster_bytes noun = letters_before(text, end);
    const char *begin = (const char *)noun.at;
    if (!is_id_word(noun) || begin == text || !strchr(" _.-", begin[-1]))
        return noun;
    const struct muster_bytes owner = letters_before(text, begin - 1);
    return owner.size >= NOUN_MIN ? owner : noun;
}

/* It may be a part of a time, an address or a fraction. */
static bool is_part_of_number(const char *text, const char *at, const char *end)
{
    return (at - text >= 2 && strchr(".:", at[-1]) && isdigit((unsigned char)at[-2])) ||
           (end[0] && strchr(".:", end[0]) && isdigit((unsigned char)end[1]));
}

static bool names_things(struct muster_bytes noun)
{
    static const char *const others[] = {
        "after", "and",   "are",    "assert", "attempt", "but",      "code",   "count", "errno",
        "error", "exit",  "expected", "for",  "found",   "from",     "got",    "has",   "have",
        "http",  "line",  "not",    "only",   "port",    "returned", "signal", "size",  "status",
        "than",  "the",   "total",  "version", "was",    "were",     "with",   NULL};
    return is_id_word(noun) || (noun.size >= NOUN_MIN && !is_among(noun, others));
}

static bool is_quantity(const char *word)
{
    static const char *const units[] = {"ns", "us", "ms", "s", "min", "kb", "mb", "th", NULL};
    return is_among(muster_text_bytes(word + strspn(word, DIGITS)), units);
}

/* The bytes of the word at the front of a text. */
static size_t word_size(const char *text)
{
    size_t size = 0;
    for (size_t more = 1; more > 0; size += more) {
        size += strspn(text + size, ID_BYTES);
        more = letter_size(text + size);
    }
    return size;
}

static size_t count_characters(const char *word)
{
    size_t count = 0;
    for (; *word; word++)
        count += (*word & 0xc0) != 0x80;
    return count;
}

/* Whether so many bytes at `begin` are an id. */
static bool take_id(const char *text, const char *begin, size_t size, struct muster_named_id *ret,
                    struct muster_memory *m)
{
    const char *word = muster_memory_copy(m, begin, size);
    *ret = (struct muster_named_id){word};
    if (!strpbrk(word, DIGITS) || is_part_of_number(text, begin, begin + size))
        return false;
    if (strspn(word, DIGITS "-") < size)
        return count_characters(word) >= WORD_MIN && !is_quantity(word);
    const struct muster_bytes noun = noun_before(text, begin);
    ret->noun = muster_memory_copy(m, (const char *)noun.at, noun.size);
    return names_things(noun);
}

bool muster_id_next(const char *text, struct muster_id_cursor *c, struct muster_named_id *ret,
                    struct muster_memory *m)
{
    while (text[c->at]) {
        const char *begin = text + c->at;
        const size_t ascii = strspn(begin, ID_BYTES);
        const size_t whole = c->at >= c->word_end ? word_size(begin) : 0;
        if (whole > ascii)
            c->word_end = c->at + whole;
        else
            c->at += ascii > 0 ? ascii : 1;
        const size_t size = whole > ascii ? whole : ascii;
        if (size > 0 && take_id(text, begin, size, ret, m))
            return true;
    }
    return false;
}

/* One may be longer, as "orders" and "orderId" are. */
static bool follows_noun(const char *wanted, const char *text, const char *number)
{
    const struct muster_bytes noun = noun_before(text, number);
    const size_t size = noun.size < strlen(wanted) ? noun.size : strlen(wanted);
    return is_id_word(noun) ||
           (size >= NOUN_MIN && strncasecmp((const char *)noun.at, wanted, size) == 0);
}

const char *muster_id_find(const struct muster_named_id *id, const char *text)
{
    const size_t size = strlen(id->text);
    int (*const continues)(int) = size < UNIQUE_MIN || id->noun ? isalnum : isdigit;
    for (const char *at = text; size > 0 && (at = strstr(at, id->text)); at++) {
        const bool may_precede = size >= UNIQUE_MIN && !isdigit((unsigned char)at[0]);
        if ((at > text && !may_precede && continues((unsigned char)at[-1])) ||
            continues((unsigned char)at[size]))
            continue;
        if (!id->noun ||
            (follows_noun(id->noun, text, at) && !is_part_of_number(text, at, at + size)))
            return at;
    }
    return NULL;
}
