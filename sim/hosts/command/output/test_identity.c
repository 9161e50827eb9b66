/* SPDX-License-Identifier: Apache-2.0 */
/* See test_identity.h. */
#include "sim/hosts/command/output/test_identity.h"

#include "core/base/crc32c.h"
#include "sim/coverage/word_class.h"
#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/go_source.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#define LISTED_MAX   (TEST_IDENTITY_KEPT - 2) /* those that no order of the tests displaces */
#define LISTED_BYTES 600                      /* no further test is listed after so many */
#define WORDINGS     100000                   /* that an identity tells apart */

static uint32_t add_hash(uint32_t hash, const char *text)
{
    return muster_crc32c(hash, text, strlen(text) + 1);
}

static bool has_place(const struct identified_test *t)
{
    return t->first[0] || t->failures > 0;
}

static uint32_t add_wording(uint32_t hash, const struct test_failure *f)
{
    char digits[sizeof "ffffffffffffffff"];
    (void)snprintf(digits, sizeof digits, "%llx", (unsigned long long)f->wordings);
    return add_hash(hash, digits);
}

static void add_to_digest(struct test_digest *d, const struct identified_test *t)
{
    d->count++;
    d->names += t->name_hash;
    d->places += add_hash(add_hash(t->name_hash, t->first), t->last);
    for (const struct test_failure *f = t->failure; f < t->failure + t->failures; f++)
        d->places += add_wording(add_hash(t->name_hash, f->place), f);
    d->lacks_place |= !has_place(t);
}

static bool precedes(const struct identified_test *a, const struct identified_test *b)
{
    const int order = strcmp(a->name, b->name);
    return order != 0 ? order < 0 : a->name_hash < b->name_hash;
}

/* Drop a test without a result, preferably one without a place. If all have failed, the last by
 * name goes into the digest. */
static void make_space(struct test_identity *x)
{
    struct identified_test *end = x->at + x->count, *open = NULL, *last = x->at;
    for (struct identified_test *t = x->at; t < end; t++) {
        if (!t->has_failed && (!open || (has_place(open) && !has_place(t))))
            open = t;
        last = precedes(last, t) ? t : last;
    }
    if (!open)
        add_to_digest(&x->rest, last);
    if (!open && x->displaces)
        x->displaces(x->reader, last);
    struct identified_test *dropped = open ? open : last;
    memmove(dropped, dropped + 1, (size_t)(end - dropped - 1) * sizeof *dropped);
    x->count--;
}

static void enter(struct test_identity *x, const char *name, bool has_failed)
{
    const uint32_t hash = add_hash(0, name);
    uint32_t i = 0;
    while (i < x->count && x->at[i].name_hash != hash)
        i++;
    if (i == x->count) {
        if (x->count == TEST_IDENTITY_KEPT)
            make_space(x);
        i = x->count++;
        x->at[i] = (struct identified_test){.name_hash = hash};
        service_text_append(x->at[i].name, sizeof x->at[i].name, name);
    }
    x->at[i].has_failed |= has_failed;
    x->current = i + 1;
}

void test_identity_enter_nested(struct test_identity *x, const char *name, const char *short_name)
{
    const bool is_ignored = x->ignores && x->ignores(x->cookie, name, short_name);
    x->has_ignored |= is_ignored;
    enter(x, is_ignored ? name : short_name, !is_ignored);
}

void test_identity_enter(struct test_identity *x, const char *name, bool has_failed)
{
    if (has_failed)
        test_identity_enter_nested(x, name, name);
    else
        enter(x, name, false);
}

/* ---- stack frames ---- */

static bool is_in_library(const char *frame)
{
    static const char *const parts[] = {
        "-packages/",   "/lib/python",   "node_modules/", "node:internal",  "/src/testing/",
        "/src/runtime/", "/pkg/mod/",    "_testmain.go",  "/rustc/",        "java.base/",
        "java.lang.",   "sun.reflect.",  "org.junit.",    "junit.framework.", "org.opentest4j.",
        "org.hamcrest.", "org.assertj.", "org.gradle.",   "org.apache.maven."};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (strstr(frame, parts[i]))
            return true;
    return false;
}

/* If `dot` begins the extension of a source file, and a line number follows, return that. */
static const char *line_number_after(const char *dot)
{
    static const char *const extensions[] = {".py", ".go",  ".rs",  ".java", ".kt",  ".scala",
                                             ".js", ".mjs", ".cjs", ".jsx",  ".groovy",
                                             ".ts", ".mts", ".cts", ".tsx"};
    for (size_t i = 0; i < sizeof extensions / sizeof *extensions; i++) {
        const char *at = service_text_after(dot, extensions[i]);
        at = !at ? NULL : *at == ':' ? at + 1 : service_text_after(at, "\", line ");
        if (at && *at >= '1' && *at <= '9')
            return at;
    }
    return NULL;
}

/* Messages and excerpts of the source may also mention a place. */
static bool is_frame(const char *text, const char *dot)
{
    return !memchr(text, ' ', (size_t)(dot - text)) || service_text_after(text, "at ") ||
           service_text_after(text, "❯ ") || service_text_after(text, "File \"") ||
           (text[strlen(text) - 1] == ')' && !strchr(dot, ' ') && !service_text_after(text, "E "));
}

static const char *find_extension(const char *text)
{
    const char *dot = strchr(text, '.');
    while (dot && !line_number_after(dot))
        dot = strchr(dot + 1, '.');
    return dot;
}

bool test_place_find(const char *text, char ret[static TEST_PLACE_SIZE])
{
    const char *dot = find_extension(text), *number = dot ? line_number_after(dot) : NULL;
    if (!number)
        return false;
    const char *end = dot + strcspn(dot, ":\""), *file = dot;
    /* Directories differ between machines. */
    while (file > text && !strchr("/ (\"", file[-1]) && end - file < TEST_PLACE_SIZE - 12)
        file--;
    (void)snprintf(ret, TEST_PLACE_SIZE, "%.*s:%.*s", (int)(end - file), file,
                   (int)strspn(number, "0123456789"), number);
    return true;
}

bool test_place_of_frame(const char *text, char ret[static TEST_PLACE_SIZE])
{
    const char *dot = find_extension(text);
    return dot && is_frame(text, dot) && !is_in_library(text) && test_place_find(text, ret);
}

static struct identified_test *current_of(struct test_identity *x)
{
    assert(x->current <= x->count);
    return x->current ? &x->at[x->current - 1] : NULL;
}

static void add_to_filter(uint64_t *filter, uint32_t hash)
{
    for (unsigned shift = 0; shift < 30; shift += 6)
        *filter |= UINT64_C(1) << (hash >> shift) % 64;
}

static void add_failure(struct identified_test *t, const char place[static TEST_PLACE_SIZE])
{
    uint32_t i = 0;
    while (i < t->failures && strcmp(t->failure[i].place, place) != 0)
        i++;
    if (i == TEST_FAILURES_KEPT)
        add_to_filter(&t->failure[--i].wordings, add_hash(0, place));
    else if (i == t->failures)
        memcpy(t->failure[t->failures++].place, place, TEST_PLACE_SIZE);
    t->latest = i;
}

void test_identity_end_failure(struct test_identity *x)
{
    struct identified_test *t = current_of(x);
    if (t && t->last[0])
        add_failure(t, t->last);
}

void test_identity_add_words(struct test_identity *x, const char *text)
{
    struct identified_test *t = current_of(x);
    uint32_t hash = 1;
    if (!t || t->failures == 0)
        return;
    for (const char *at = text, *end = text + strlen(text); at < end;) {
        const char *unit = service_text_after(at, "µs"); /* other units count as data */
        const struct muster_word word =
            muster_word_at((const uint8_t *)at, (size_t)(end - at), false);
        if (!unit && (word.class == MUSTER_WORD_FIXED || *at & 0x80))
            hash = muster_crc32c(hash, at, word.size);
        at = unit ? unit : at + word.size;
    }
    add_to_filter(&t->failure[t->latest].wordings, hash);
}

bool test_identity_add_frame(struct test_identity *x, const char *line)
{
    struct identified_test *t = current_of(x);
    const char *text = line + strspn(line, " \t"), *colon = strchr(text, ':');
    const char *message = colon ? colon + 1 + strspn(colon + 1, "0123456789") : "";
    char place[TEST_PLACE_SIZE] = "";
    if (!t || !test_place_of_frame(text, place))
        return false;
    if (strstr(place, ".go:") && *message == ':') {
        add_failure(t, place);
        test_identity_add_words(x, message);
        return true;
    }
    memcpy(t->last, place, sizeof place);
    if (!t->first[0])
        memcpy(t->first, place, sizeof place);
    return true;
}

void test_identity_set_outcome(struct test_identity *x, enum test_outcome outcome,
                               const char *message)
{
    struct identified_test *t = current_of(x);
    if (!t)
        return;
    t->outcome = outcome;
    t->message[0] = 0;
    service_text_append(t->message, sizeof t->message, message);
}

/* ---- the result ---- */

/* A Go test fails along with its subtest, "NAME/SUBTEST". */
bool test_identity_is_innermost(const struct test_identity *x, const struct identified_test *test)
{
    for (const struct identified_test *t = x->at; t < x->at + x->count; t++) {
        const char *rest = service_text_after(t->name, test->name);
        if (t->has_failed && rest && *rest == '/')
            return false;
    }
    return test->has_failed;
}

static bool has_own_failure(const struct test_identity *x, const struct identified_test *test)
{
    return has_place(test) ? test->has_failed : test_identity_is_innermost(x, test);
}

static const struct identified_test *next_failed(const struct test_identity *x,
                                                 const struct identified_test *previous)
{
    const struct identified_test *next = NULL;
    for (const struct identified_test *t = x->at; t < x->at + x->count; t++)
        if (has_own_failure(x, t) && (!previous || precedes(previous, t)) &&
            (!next || precedes(t, next)))
            next = t;
    return next;
}

/* Drop the messages that only log, and sort the others. */
static void settle_failures(struct identified_test *t, const char *sources)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < t->failures; i++) {
        const struct test_failure f = t->failure[i];
        if (sources && f.wordings && go_source_only_logs(sources, t->name, f.place))
            continue;
        uint32_t at = kept++;
        for (; at > 0 && strverscmp(t->failure[at - 1].place, f.place) > 0; at--)
            t->failure[at] = t->failure[at - 1];
        t->failure[at] = f;
    }
    t->failures = kept;
}

static void write_test(const struct identified_test *test, struct muster_text *t)
{
    const char *previous = test->last;
    uint32_t wording = 0;
    muster_text_add(t, test->name);
    if (add_hash(0, test->name) != test->name_hash)
        muster_text_add_number(t, "#", test->name_hash);
    muster_text_add(t, has_place(test) ? " at " : "");
    muster_text_add(t, test->first);
    if (strcmp(test->first, test->last) != 0) {
        muster_text_add(t, ", ");
        muster_text_add(t, test->last);
    }
    for (const struct test_failure *f = test->failure; f < test->failure + test->failures; f++) {
        const size_t file = strcspn(f->place, ":") + 1;
        const bool follows = strncmp(previous, f->place, file) == 0;
        wording = f->wordings ? add_wording(wording, f) : wording;
        if (strcmp(f->place, test->last) == 0)
            continue;
        muster_text_add(t, follows ? "+" : previous[0] ? ", " : "");
        muster_text_add(t, f->place + (follows ? file : 0));
        previous = f->place;
    }
    if (wording != 0)
        muster_text_add_number(t, "~", wording % WORDINGS);
}

bool test_identity_write(const struct test_identity *x, const char *sources, struct muster_text *t)
{
    struct test_identity own = *x;
    struct test_digest rest = x->rest;
    uint32_t listed = 0;
    for (struct identified_test *test = own.at; test < own.at + own.count; test++)
        settle_failures(test, test->has_failed ? sources : NULL);
    for (const struct identified_test *test = NULL; (test = next_failed(&own, test));) {
        rest.lacks_place |= !has_place(test);
        if (listed == LISTED_MAX || t->length > LISTED_BYTES) {
            add_to_digest(&rest, test);
            continue;
        }
        muster_text_add(t, listed++ > 0 ? "; " : "");
        write_test(test, t);
    }
    if (rest.count > 0) { /* an edit changes only what follows the colon, as in a place */
        muster_text_add_number(t, "; more tests #", rest.names);
        muster_text_add_number(t, ":", rest.places);
    }
    return !rest.lacks_place;
}
