/* SPDX-License-Identifier: Apache-2.0 */
/* See command_junit.h. */
#include "sim/hosts/command/output/command_junit.h"

#include "sim/hosts/command/output/command_excerpt.h"
#include "sim/hosts/command/output/python_group.h"
#include "sim/hosts/command/output/test_outcome.h"

#include <stdio.h>
#include <stdlib.h>

#define NAME_SIZE (2 * (size_t)SERVICE_TEST_NAME_SIZE)

enum state { TEXT, TAG_NAME, TAG, VALUE, COMMENT, CDATA };
enum element { OTHER, SUITE, CASE, FAILURE };

static bool is_space(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

static void push(char *buffer, size_t size, char c)
{
    const size_t used = strlen(buffer);
    if (used + 1 < size && (used > 0 || !is_space(c))) {
        buffer[used] = c;
        buffer[used + 1] = 0;
    }
}

/* ---- characters ---- */

static void take_character(struct service_junit *j, char c)
{
    if (j->state != VALUE) {
        if (!j->in_failure)
            return;
        push(j->body, sizeof j->body, c);
        j->has_line |= c == '\n' || c == '\r';
        if (!j->has_line)
            push(j->line, sizeof j->line, c);
    } else if (j->element == CASE && strcmp(j->word, "name") == 0) {
        push(j->name, sizeof j->name, (char)(is_space(c) ? ' ' : c));
    } else if (j->element == CASE && strcmp(j->word, "classname") == 0) {
        push(j->class_name, sizeof j->class_name, (char)(is_space(c) ? ' ' : c));
    } else if (j->element == FAILURE && strcmp(j->word, "message") == 0) {
        push(j->message, sizeof j->message, c);
    }
}

/* The code point of a reference, or 0. */
static uint32_t decode(const char *entity)
{
    static const char *const names[] = {"&lt;", "&gt;", "&amp;", "&quot;", "&apos;"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(entity, names[i]) == 0)
            return (uint32_t)"<>&\"'"[i];
    if (entity[1] != '#')
        return 0;
    char *end;
    const bool is_hex = entity[2] == 'x';
    const unsigned long code = strtoul(entity + 2 + is_hex, &end, is_hex ? 16 : 10);
    return *end == ';' && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff) ? (uint32_t)code : 0;
}

/* What is no reference stays as it is. */
static void end_entity(struct service_junit *j)
{
    static const uint8_t first_bits[] = {0, 0xc0, 0xe0, 0xf0};
    const uint32_t code = j->entity[0] ? decode(j->entity) : 0;
    int more = (code >= 0x80) + (code >= 0x800) + (code >= 0x10000);
    for (const char *c = j->entity; !code && *c; c++)
        take_character(j, *c);
    if (code)
        take_character(j, (char)(first_bits[more] | code >> 6 * more));
    while (more-- > 0)
        take_character(j, (char)(0x80 | (code >> 6 * more & 0x3f)));
    j->entity[0] = 0;
}

static void take_escaped(struct service_junit *j, char c)
{
    if (c == '&' || strlen(j->entity) + 1 == sizeof j->entity)
        end_entity(j);
    if (c == '&' || j->entity[0])
        push(j->entity, sizeof j->entity, c);
    else
        take_character(j, c);
    if (c == ';')
        end_entity(j);
}

/* ---- elements ---- */

/* Add the lines of a text up to its stack trace. */
static void explain(struct service_test *test, const char *text)
{
    char plain[SERVICE_JUNIT_TEXT_SIZE] = "", *rest = plain;
    service_text_append(plain, sizeof plain, text);
    for (const char *line; (line = strsep(&rest, "\n"));) {
        const char *start = line + strspn(line, " \t");
        if (start > line && service_text_after(start, "at "))
            return;
        if (!service_text_after(start, "=== ") && !service_text_after(start, "--- FAIL"))
            service_test_explain(test, start);
    }
}

static const char *full_name(const struct service_junit *j, char name[static NAME_SIZE])
{
    name[0] = 0;
    if (!service_text_after(j->name, j->class_name)) { /* Jest repeats it */
        service_text_append(name, NAME_SIZE, j->class_name);
        service_text_append(name, NAME_SIZE, ".");
    }
    service_text_append(name, NAME_SIZE, j->name);
    return name;
}

static void end_line(struct service_junit *j, struct service_tests *tests)
{
    char name[NAME_SIZE];
    test_identity_enter(&tests->identity, full_name(j, name), true);
    const char *line = python_group_flatten(&j->in_group, j->line);
    if (!test_identity_add_frame(&tests->identity, line) && j->in_group && line[0] > ' ' &&
        strcmp(line, PYTHON_TRACEBACK) != 0)
        test_identity_end_failure(&tests->identity);
    tests->identity.current = 0;
    j->line[0] = 0;
    j->has_line = false;
}

static void end_failure(struct service_junit *j, struct service_tests *tests)
{
    char name[NAME_SIZE];
    end_line(j, tests);
    struct service_test *test = service_tests_get(tests, full_name(j, name));
    const bool has_message = j->message[0] && strcmp(j->message, "Failed") != 0; /* as for Go */
    if (!test->has_failed)
        explain(test, has_message ? j->message : j->body);
    test->has_failed = j->has_failed = true;
    /* Several runners write <failure> for any exception. */
    const char *message = has_message ? j->message : j->body;
    char line[SERVICE_JUNIT_TEXT_SIZE];
    (void)snprintf(line, sizeof line, "%.*s",
                   (int)(has_message ? strcspn(message, "\r\n") : strlen(message)), message);
    test_identity_enter(&tests->identity, name, true);
    test_identity_set_outcome(&tests->identity,
                              j->is_error ? TEST_ERROR : test_outcome_of_message(line),
                              test < tests->at + SERVICE_TESTS_MAX ? test->assertion : "");
    tests->identity.current = 0;
    tests->identity.named++;
}

static void end_element(struct service_junit *j, struct service_tests *tests)
{
    if (j->element == FAILURE && j->in_failure)
        end_failure(j, tests);
    if (j->element == CASE) {
        tests->totals.xml.ran += !j->is_skipped;
        tests->totals.xml.failed += j->has_failed;
        j->is_skipped = j->has_failed = false;
        j->name[0] = j->class_name[0] = 0;
    }
    tests->totals.xml.reports += j->element == SUITE && j->depth == 1;
    j->depth -= j->element == SUITE && j->depth > 0;
    j->in_failure &= j->element == OTHER;
    j->element = OTHER;
}

static void end_tag_name(struct service_junit *j, struct service_tests *tests)
{
    const char *name = j->word + (j->word[0] == '/');
    j->element = service_text_after(name, "testsuite")                        ? SUITE
                 : strcmp(name, "testcase") == 0                              ? CASE
                 : strcmp(name, "failure") == 0 || strcmp(name, "error") == 0 ? FAILURE
                                                                              : OTHER;
    j->is_skipped |= strcmp(j->word, "skipped") == 0;
    if (name > j->word) {
        end_element(j, tests);
    } else if (j->element == FAILURE) {
        j->in_failure = j->name[0] || j->class_name[0];
        j->is_error = strcmp(name, "error") == 0;
        j->message[0] = j->body[0] = 0;
    }
    j->depth += j->element == SUITE;
    j->word[0] = 0;
    j->state = TAG;
}

static void read_tag(struct service_junit *j, struct service_tests *tests, char c)
{
    if (c == '>') {
        if (j->recent[1] == '/')
            end_element(j, tests);
        j->state = TEXT;
    } else if (c == '"' || c == '\'') {
        j->quote = c;
        j->state = VALUE;
    } else if (c != '=' && !is_space(c)) {
        push(j->word, sizeof j->word, c);
    }
}

static void read_tag_name(struct service_junit *j, struct service_tests *tests, char c)
{
    if (is_space(c) || c == '>' || (c == '/' && j->word[0])) {
        end_tag_name(j, tests);
        read_tag(j, tests, c);
        return;
    }
    push(j->word, sizeof j->word, c);
    if (strcmp(j->word, "!--") == 0)
        j->state = COMMENT;
    else if (strcmp(j->word, "![CDATA[") == 0)
        j->state = CDATA;
}

static void read_cdata(struct service_junit *j, char c)
{
    if (c != '>' || memcmp(j->recent, "]]", 2) != 0) {
        take_character(j, c);
        return;
    }
    const size_t used = strlen(j->body);
    if (used >= 2 && strcmp(j->body + used - 2, "]]") == 0)
        j->body[used - 2] = 0;
    j->state = TEXT;
}

static void read_byte(struct service_junit *j, struct service_tests *tests, char c)
{
    switch ((enum state)j->state) {
    case TEXT:
    case VALUE:
        if (c != (j->state == TEXT ? '<' : j->quote)) {
            take_escaped(j, c);
            break;
        }
        end_entity(j);
        j->word[0] = 0;
        j->state = j->state == TEXT ? TAG_NAME : TAG;
        break;
    case TAG_NAME:
        read_tag_name(j, tests, c);
        break;
    case TAG:
        read_tag(j, tests, c);
        break;
    case COMMENT:
        if (c == '>' && memcmp(j->recent, "--", 2) == 0)
            j->state = TEXT;
        break;
    case CDATA:
        read_cdata(j, c);
        break;
    }
}

void service_junit_add(struct service_junit *j, struct service_tests *tests, const char *bytes,
                       size_t size)
{
    for (size_t i = 0; i < size; i++) {
        read_byte(j, tests, bytes[i]);
        if (j->has_line)
            end_line(j, tests);
        j->recent[0] = j->recent[1];
        j->recent[1] = bytes[i];
    }
}
