/* SPDX-License-Identifier: Apache-2.0 */
/* See symptom.h. */
#include "sim/shrink/symptom.h"

#include "config/yaml/inert_text.h"
#include "core/base/crc32c.h"
#include "sim/coverage/word_class.h"

#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

#define SPACES     " \t\r\n"
#define SEPARATORS " ,.:;-+/_'\"" /* between the items of a list, or the parts of an id */
#define DIGITS     "0123456789"

#define IDENTITY_SHOWN 160 /* bytes; a hash stands for a longer one */

/* A part of a message. */
struct piece {
    size_t size;
    const char *mask; /* stands for it; null: it stays */
};

static size_t name_at(const char *text, const char *name)
{
    return muster_name_at((const uint8_t *)text, strlen(text), name);
}

static struct piece node_at(const char *text, const char *const *names,
                            const struct muster_scenario *s)
{
    struct piece longest = {0};
    for (uint32_t i = 0; names && names[i]; i++) {
        const size_t size = names[i][0] == text[0] ? name_at(text, names[i]) : 0;
        if (size <= longest.size)
            continue;
        longest = (struct piece){size, "NODE"};
        for (uint32_t g = 0; s && g < s->group_count; g++)
            if (i >= s->groups[g].first && i < s->groups[g].first + s->groups[g].count)
                longest.mask = s->groups[g].name;
    }
    return longest;
}

/* Such as "1.5s" or "20 ms". Returns its size, or 0. */
static size_t duration_at(const char *text)
{
    static const char *const units[] = {"ns", "us", "ms", "s", "m", "h"};
    size_t n = strspn(text, DIGITS) > 0 ? strspn(text, DIGITS ".") : 0;
    n += n > 0 && text[n] == ' ';
    for (size_t i = 0; n > 0 && i < sizeof units / sizeof *units; i++)
        if (name_at(text + n, units[i]))
            return n + strlen(units[i]);
    return 0;
}

/* Whether the text around `at`, up to white space, has `part`. */
static bool token_has(const char *message, const char *at, const char *part)
{
    while (at > message && !strchr(SPACES, at[-1]))
        at--;
    const char *found = strstr(at, part);
    return found && found < at + strcspn(at, SPACES);
}

static struct piece word_at(const char *message, const char *at)
{
    const bool in_path = token_has(message, at, "tmp/") || token_has(message, at, "tmp.");
    const uint8_t *bytes = (const uint8_t *)at;
    struct muster_word word = muster_word_at(bytes, strlen(at), in_path);
    /* test_utf8 is not test_utf16. Test runners also name temporary directories after tests. */
    if (!in_path && (strncmp(at, "test", 4) == 0 || strncmp(at, "Test", 4) == 0))
        return (struct piece){word.size, NULL};
    const size_t stem = strcspn(at, "_");
    if (word.class == MUSTER_WORD_DATA && stem < word.size) /* order_17 is not invoice_17 */
        word = muster_word_at(bytes, stem > 0 ? stem : 1, in_path);
    const bool varies = word.class == MUSTER_WORD_DATA || word.class == MUSTER_WORD_TEMPORARY;
    return (struct piece){word.size, varies ? "#" : NULL};
}

static struct piece piece_at(const char *message, const char *at, const char *const *names,
                             const struct muster_scenario *s)
{
    if (strchr(SPACES, *at))
        return (struct piece){strspn(at, SPACES), " "};
    /* A line of a script, which moves between files. */
    if (token_has(message, at, ".yaml:") || token_has(message, at, ".yml:") ||
        token_has(message, at, ".lua:") || (name_at(at, "script") && at[strlen("script")] == ':'))
        return (struct piece){strcspn(at, SPACES), "FILE:"};
    if (strchr("-+", *at) && strspn(at + 1, DIGITS) > 0 &&
        (at == message || strchr(SPACES "([{=:,<>'\"", at[-1]))) { /* a sign is part of the data */
        const struct piece number = piece_at(message, at + 1, names, s);
        return (struct piece){1 + number.size, number.mask};
    }
    const struct piece node = node_at(at, names, s);
    if (node.size > 0)
        return node;
    const size_t duration = duration_at(at);
    return duration > 0 ? (struct piece){duration, "#s"} : word_at(message, at);
}

void muster_message_mask(const char *message, const char *const *names,
                         const struct muster_scenario *s, struct muster_text *t)
{
    for (const char *at = message + strspn(message, SPACES); at[strspn(at, SPACES)];) {
        const struct piece piece = piece_at(message, at, names, s);
        if (piece.mask)
            muster_text_add(t, piece.mask);
        else
            muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)at, piece.size});
        at += piece.size;
        while (piece.mask && piece.mask[0] != ' ' && at[strspn(at, SEPARATORS)]) {
            const char *item = at + strspn(at, SEPARATORS);
            const struct piece next = piece_at(message, item, names, s);
            if (!next.mask || strcmp(next.mask, piece.mask) != 0)
                break;
            at = item + next.size;
        }
    }
}

/* Find "function: Assertion". If there is none, return the text. */
static const char *assertion_in(const char *text)
{
    const char *said = strstr(text, ": Assertion");
    while (said && said > text && !(said - text > 1 && said[-1] == ' ' && said[-2] == ':'))
        said--;
    return said ? said : text;
}

/* The base name and line of a place such as "src/f.c:12" that ends just before `end`, or null. */
static const char *place_before(const char *text, const char *end)
{
    const char *at = end;
    while (at > text && strchr(DIGITS, at[-1]))
        at--;
    if (at == end || at == text || at[-1] != ':')
        return NULL;
    while (at > text && !strchr(" /", at[-1]))
        at--;
    return at;
}

void muster_crash_identify(const char *words, char identity[static MUSTER_IDENTITY_SIZE])
{
    const char *found = NULL;
    if (strstr(words, ": Assertion")) {
        const char *function = assertion_in(words);
        found = function > words ? place_before(words, function - strlen(": ")) : NULL;
    } else if (name_at(words, "in") && place_before(words, words + strlen(words))) {
        found = words; /* see crash_site.h */
    }
    snprintf(identity, MUSTER_IDENTITY_SIZE, "%s", found ? found : "");
}

/* A word between the parts keeps them from being masked as one list. */
static void add_fact(struct muster_text *t, const char *label, const char *value)
{
    if (!value[0])
        return;
    muster_text_add(t, t->length > 0 ? " " : "");
    muster_text_add(t, label);
    muster_text_add(t, value);
}

const char *muster_evidence_facts(const struct muster_evidence *e,
                                  char facts[static MUSTER_FACTS_SIZE])
{
    struct muster_text t = muster_text_in(facts, MUSTER_FACTS_SIZE);
    const struct muster_reason_traits reason = muster_reason_traits(e->reason);
    const int signal = muster_evidence_signal(e);
    add_fact(&t, "", e->reason == MUSTER_REASON_VIOLATED ? "" : reason.name);
    add_fact(&t, "", e->detail);
    add_fact(&t, "", signal ? strsignal(signal) : "");
    add_fact(&t, "on ", e->node);
    add_fact(&t, "of ", reason.has_example ? "" : e->subject);
    add_fact(&t, t.length > 0 ? "saying " : "",
             e->reason == MUSTER_REASON_CRASHED ? assertion_in(e->quote) : e->quote);
    return facts;
}

bool muster_identity_is_whole(const char *identity)
{
    const size_t size = identity ? strlen(identity) : 0, mark = strlen(MUSTER_IDENTITY_PARTIAL);
    return size > 0 &&
           (size < mark || strcmp(identity + size - mark, MUSTER_IDENTITY_PARTIAL) != 0);
}

void muster_symptom_write(const struct muster_scenario *s, struct muster_failure f,
                          char symptom[static MUSTER_SYMPTOM_SIZE])
{
    char copy[MUSTER_IDENTITY_SIZE];
    struct muster_text t = muster_text_in(symptom, MUSTER_SYMPTOM_SIZE);
    muster_text_add(&t, f.property);
    muster_text_add(&t, " ");
    snprintf(copy, sizeof copy, "%s", f.identity ? f.identity : "");
    muster_inert_comment(copy); /* as a finding stores it */
    const bool is_whole = muster_identity_is_whole(copy);
    if (is_whole && strlen(copy) <= IDENTITY_SHOWN)
        muster_text_add(&t, copy);
    else if (copy[0])
        muster_text_add_number(&t, "#", muster_crc32c(0, copy, strlen(copy)));
    if (is_whole || f.cause == MUSTER_CAUSE_DIVERGED)
        return;
    if (f.evidence->has_status && !muster_evidence_signal(f.evidence)) { /* no data, so no mask */
        muster_text_add_number(&t, "status ", (uint64_t)WEXITSTATUS(f.evidence->status));
        muster_text_add(&t, ": ");
    }
    char facts[MUSTER_FACTS_SIZE];
    muster_evidence_facts(f.evidence, facts);
    muster_inert_comment(facts);
    s = f.cause == MUSTER_CAUSE_CRASH ? NULL : s; /* a dead worker leaves no scenario behind */
    muster_message_mask(facts, s ? s->names : NULL, s, &t);
}
