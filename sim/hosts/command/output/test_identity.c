/* SPDX-License-Identifier: Apache-2.0 */
/* See test_identity.h. */
#include "sim/hosts/command/output/test_identity.h"

#include "core/base/crc32c.h"
#include "sim/hosts/command/output/command_excerpt.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#define LISTED_MAX   (TEST_IDENTITY_KEPT - 2) /* those that no order of the tests displaces */
#define LISTED_BYTES 600                      /* no further test is listed after so many */

static uint32_t add_hash(uint32_t hash, const char *text)
{
    return muster_crc32c(hash, text, strlen(text) + 1);
}

static uint32_t line_of(const char *place)
{
    const char *colon = strrchr(place, ':');
    return colon ? (uint32_t)strtoul(colon + 1, NULL, 10) : 0;
}

/* Whether `first` and `last` lack the line of a message. */
static bool is_inner_message(const struct identified_test *t, size_t i)
{
    const uint32_t line = t->message_line[i];
    return line > 0 && line != line_of(t->first) && line != line_of(t->last);
}

static void add_to_digest(struct test_digest *d, const struct identified_test *t)
{
    d->count++;
    d->names += t->name_hash;
    d->places += add_hash(add_hash(t->name_hash, t->first), t->last);
    for (size_t i = 0; i < TEST_MESSAGES_KEPT; i++)
        d->places += is_inner_message(t, i) ? t->message_line[i] * (t->name_hash | 1) : 0;
    d->lacks_place |= !t->first[0];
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
        if (!t->has_failed && (!open || (open->first[0] && !t->first[0])))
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

static void add_message(struct identified_test *t, uint32_t line)
{
    size_t i = 0;
    while (i < TEST_MESSAGES_KEPT - 1 && t->message_line[i] && t->message_line[i] != line)
        i++;
    t->message_line[i] = i == TEST_MESSAGES_KEPT - 1 ? t->message_line[i] + line : line;
}

bool test_identity_add_frame(struct test_identity *x, const char *line)
{
    assert(x->current <= x->count);
    struct identified_test *t = x->current ? &x->at[x->current - 1] : NULL;
    const char *text = line + strspn(line, " \t"), *colon = strchr(text, ':');
    if (!t || !test_place_of_frame(text, t->last))
        return false;
    if (strstr(t->last, ".go:") && colon && colon[1 + strspn(colon + 1, "0123456789")] == ':')
        add_message(t, line_of(t->last));
    if (!t->first[0])
        memcpy(t->first, t->last, sizeof t->first);
    return true;
}

void test_identity_set_outcome(struct test_identity *x, enum test_outcome outcome,
                               const char *message)
{
    struct identified_test *t = x->current ? &x->at[x->current - 1] : NULL;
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
    return test->first[0] ? test->has_failed : test_identity_is_innermost(x, test);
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

static void write_test(const struct identified_test *test, struct muster_text *t)
{
    muster_text_add(t, test->name);
    if (add_hash(0, test->name) != test->name_hash)
        muster_text_add_number(t, "#", test->name_hash);
    muster_text_add(t, test->first[0] ? " at " : "");
    muster_text_add(t, test->first);
    for (size_t i = 0; i < TEST_MESSAGES_KEPT; i++)
        if (is_inner_message(test, i))
            muster_text_add_number(t, "+", test->message_line[i]);
    if (strcmp(test->first, test->last) != 0) {
        muster_text_add(t, ", ");
        muster_text_add(t, test->last);
    }
}

bool test_identity_write(const struct test_identity *x, struct muster_text *t)
{
    struct test_digest rest = x->rest;
    uint32_t listed = 0;
    for (const struct identified_test *test = NULL; (test = next_failed(x, test));) {
        rest.lacks_place |= !test->first[0];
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
