/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the command line of a subcommand. */
#include "tools/muster/cli/options.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/utf8.h"
#include "reports/printed_text.h"
#include "sim/document/document_parts.h"
#include "tools/muster/cli/command_examples.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define OPTIONS_MAX 64

void muster_options_say(const char *format, ...)
{
    char *text = NULL;
    size_t size;
    FILE *line = open_memstream(&text, &size);
    FILE *out = line ? line : stderr; /* it may have to say that memory is short */
    va_list ap;
    va_start(ap, format);
    fputs("muster: ", out);
    muster_inert_vprintf(out, format, ap);
    fputc('\n', out);
    va_end(ap);
    if (line && fclose(line) == 0) {
        fputs(text, stderr);
        muster_printed_message(text);
    }
    free(text);
}

int muster_options_usage(const struct muster_options *o, const char *format, ...)
{
    va_list ap;
    va_start(ap, format);
    fprintf(stderr, "muster %s: ", o->command->name);
    muster_inert_vprintf(stderr, format, ap);
    fprintf(stderr, "\ntry 'muster help %s'\n", o->command->name);
    va_end(ap);
    return MUSTER_EXIT_USAGE;
}

int muster_options_invalid(const struct muster_options *o, int i, const char *value,
                           const char *expected)
{
    const struct muster_option *x = &o->command->options[i];
    return muster_options_usage(o, "invalid value '%s' for '%s': %s", value, x->name, expected);
}

static const char *suggestion(const struct muster_command *c, const char *word)
{
    const char *names[OPTIONS_MAX + 1] = {NULL};
    for (int i = 0; c->options[i].name; i++) {
        assert(i < OPTIONS_MAX);
        names[i] = c->options[i].name;
    }
    return muster_suggest(word, names);
}

static bool is_named(const char *word, const char *name)
{
    return name && strlen(name) == strcspn(word, "=") && strncmp(name, word, strlen(name)) == 0;
}

/* The index of the option that a word names, up to its '='; -1 if there is none. */
static int find_option(const struct muster_command *c, const char *word)
{
    for (int i = 0; c->options[i].name; i++)
        if (is_named(word, c->options[i].name))
            return i;
    return -1;
}

static int wrong_option(struct muster_options *o, const char *word)
{
    char name[64];
    snprintf(name, sizeof name, "%.*s", (int)strcspn(word, "="), word);
    const char *near = suggestion(o->command, name);
    if (near)
        muster_options_usage(o, "unknown option '%s', did you mean '%s'?", name, near);
    else
        muster_options_usage(o, "unknown option '%s'", name);
    return MUSTER_OPTION_WRONG;
}

/* The option with a letter, as "-j" of "--jobs"; -1 if there is none. */
static int find_letter(const struct muster_command *c, char letter)
{
    for (int i = 0; c->options[i].name; i++) {
        const struct muster_option *x = &c->options[i];
        if (x->letter && x->letter[1] == letter)
            return i;
    }
    return -1;
}

static int read_letter(struct muster_options *o, const char *at, const char **value)
{
    const char *word = o->argv[o->at - 1];
    int i = find_letter(o->command, *at);
    o->letters = NULL;
    if (i < 0)
        return wrong_option(o, word);
    const char *wanted = o->command->options[i].value;
    if (!wanted && at[1] == '=') {
        muster_options_usage(o, "option '-%c' takes no value", *at);
        return MUSTER_OPTION_WRONG;
    }
    if (!wanted) {
        o->letters = at[1] ? at + 1 : NULL;
        return i;
    }
    if (!at[1] && o->at == o->argc) {
        muster_options_usage(o, "option '-%c' needs a value: -%c %s", *at, *at, wanted);
        return MUSTER_OPTION_WRONG;
    }
    *value = at[1] ? at + 1 + (at[1] == '=') : o->argv[o->at++];
    return i;
}

int muster_options_next(struct muster_options *o, const char **value)
{
    *value = NULL;
    if (o->letters)
        return read_letter(o, o->letters, value);
    if (o->at == o->argc)
        return MUSTER_OPTION_END;
    const char *word = o->argv[o->at++];
    if (!o->operands_only && strcmp(word, "--") == 0) {
        o->operands_only = true;
        return muster_options_next(o, value);
    }
    if (o->operands_only || word[0] != '-' || word[1] == 0) {
        *value = word;
        return MUSTER_OPTION_OPERAND;
    }
    if (word[1] != '-')
        return read_letter(o, word + 1, value);
    int i = find_option(o->command, word);
    if (i < 0)
        return wrong_option(o, word);
    const char *inlined = strchr(word, '=');
    const struct muster_option *x = &o->command->options[i];
    const char *wanted = x->value;
    if (!wanted && inlined) {
        muster_options_usage(o, "option '%s' takes no value", x->name);
        return MUSTER_OPTION_WRONG;
    }
    if (!wanted)
        return i;
    if (!inlined && o->at == o->argc) {
        muster_options_usage(o, "option '%s' needs a value: %s %s", word, word, wanted);
        return MUSTER_OPTION_WRONG;
    }
    *value = inlined ? inlined + 1 : o->argv[o->at++];
    return i;
}

bool muster_options_operands(struct muster_options *o, int min, int max, char **operands,
                             int *count)
{
    assert(!o->command->options[0].name);
    if (muster_options_read(o, NULL, NULL) != 0)
        return false;
    if (o->operand_count > max) {
        muster_options_usage(o, "one operand too many: '%s'", muster_options_operand(o, max));
        return false;
    }
    for (*count = 0; *count < o->operand_count; ++*count)
        operands[*count] = muster_options_operand(o, *count);
    if (*count < min) {
        muster_options_usage(o, "missing operand: %s", o->command->operands);
        return false;
    }
    return true;
}

bool muster_options_number(const char *word, uint64_t min, uint64_t max, uint64_t *value)
{
    uint64_t sum = 0;
    if (!*word)
        return false;
    for (; *word; word++) {
        uint64_t digit = (uint64_t)(*word - '0');
        if (*word < '0' || *word > '9' || ckd_mul(&sum, sum, 10) || ckd_add(&sum, sum, digit))
            return false;
    }
    *value = sum;
    return sum >= min && sum <= max;
}

bool muster_options_range(const char *word, uint64_t *first, uint64_t *last)
{
    char low[32];
    const char *dots = strstr(word, "..");
    size_t length = dots ? (size_t)(dots - word) : strlen(word);
    if (length >= sizeof low)
        return false;
    memcpy(low, word, length);
    low[length] = 0;
    return muster_options_number(low, 0, MUSTER_INTEGER_MAX, first) &&
           muster_options_number(dots ? dots + 2 : low, *first, MUSTER_INTEGER_MAX, last);
}

bool muster_options_time(const char *word, muster_time *value)
{
    struct muster_diagnostics d = {0};
    const struct muster_doc node = {.kind = MUSTER_NODE_SCALAR, .text = word};
    return muster_doc_duration(&node, 0, MUSTER_NEVER - 1, true, value, &d) == 0;
}

void muster_options_print_quoted(FILE *out, const char *word)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_@%+=:,./-";
    if (*word && strspn(word, plain) == strlen(word)) {
        fputs(word, out);
        return;
    }
    fputc('\'', out);
    for (; *word; word++) {
        if (*word == '\'')
            fputs("'\\''", out);
        else
            fputc(*word, out);
    }
    fputc('\'', out);
}

/* ---- typed options ---- */

static int store_number(const struct muster_options *o, int i, const char *value, void *field)
{
    const struct muster_option *x = &o->command->options[i];
    const bool is_time = x->type == MUSTER_OPTION_TIME;
    char range[64];
    uint64_t n;
    if (is_time ? muster_options_time(value, &n) && n >= x->least && (!x->most || n <= x->most)
                : muster_options_number(value, x->least, x->most ? x->most : MUSTER_INTEGER_MAX,
                                        &n)) {
        assert(x->size == sizeof n || n >> 8 * x->size == 0);
        if (x->size == sizeof n)
            *(uint64_t *)field = n;
        else if (x->size == sizeof(uint32_t))
            *(uint32_t *)field = (uint32_t)n;
        else
            *(uint16_t *)field = (uint16_t)n;
        return 0;
    }
    if (x->most)
        snprintf(range, sizeof range, "expected %" PRIu64 " to %" PRIu64, x->least, x->most);
    else
        snprintf(range, sizeof range, "expected a number from %" PRIu64, x->least);
    const char *usual = !is_time   ? range
                        : x->least ? "expected a duration, such as 60s"
                                   : "expected a time, such as 52.3s";
    return muster_options_invalid(o, i, value, x->expected ? x->expected : usual);
}

static int store(const struct muster_options *o, int i, const char *value, void *request)
{
    const struct muster_option *x = &o->command->options[i];
    assert((request || x->type == MUSTER_OPTION_UNTYPED) && (value || !x->path));
    void *field = (char *)request + x->offset;
    const char *expected = x->parse ? x->parse(request, value) : NULL;
    size_t count = 0;
    if (expected || (x->path && !value[0]))
        return muster_options_invalid(o, i, value, expected ? expected : "expected a path");
    switch (x->type) {
    case MUSTER_OPTION_UNTYPED:
        break;
    case MUSTER_OPTION_FLAG:
        *(bool *)field = true;
        break;
    case MUSTER_OPTION_TEXT:
        *(const char **)field = value;
        break;
    case MUSTER_OPTION_TEXTS:
        while (((const char **)field)[count])
            count++;
        if (count + 1 == x->size / sizeof value)
            return muster_options_usage(o, "more than %zu '%s'", count, x->name);
        *((const char **)field + count) = value;
        break;
    case MUSTER_OPTION_NUMBER:
    case MUSTER_OPTION_TIME:
        return store_number(o, i, value, field);
    }
    return 0;
}

int muster_options_read(struct muster_options *o, void *request,
                        struct muster_shared_options *shared)
{
    const char *value;
    for (int i; (i = muster_options_next(o, &value)) != MUSTER_OPTION_END;) {
        if (i == MUSTER_OPTION_OPERAND) {
            if (!o->command->operands[0] || (o->operand && o->command->has_one_operand))
                return muster_options_usage(o, "one operand too many: '%s'", value);
            o->operand = o->operand ? o->operand : value;
            o->operand_count++;
            continue;
        }
        if (i == MUSTER_OPTION_WRONG ||
            store(o, i, value, o->command->options[i].is_shared ? shared : request) != 0)
            return MUSTER_EXIT_USAGE;
        assert(i < OPTIONS_MAX);
        o->given |= UINT64_C(1) << i;
    }
    return 0;
}

bool muster_options_has(const struct muster_options *o, const char *name)
{
    const int i = find_option(o->command, name);
    return i >= 0 && (o->given >> i & 1);
}

struct muster_options muster_options_again(const struct muster_options *o)
{
    return (struct muster_options){o->command, o->argc, .at = 2, .argv = o->argv};
}

const char *muster_options_next_of(struct muster_options *o, const char *name)
{
    const int wanted = name ? find_option(o->command, name) : MUSTER_OPTION_OPERAND;
    const char *value;
    for (int i; (i = muster_options_next(o, &value)) != MUSTER_OPTION_END;)
        if (i == wanted)
            return value;
    return NULL;
}

char *muster_options_operand(const struct muster_options *o, int index)
{
    struct muster_options rest = muster_options_again(o);
    assert(index < o->operand_count);
    for (int i = 0; i <= index; i++)
        (void)muster_options_next_of(&rest, NULL);
    return o->argv[rest.at - 1];
}

/* ---- help ---- */

/* The number of columns that the first `size` bytes of a text take. */
static int columns_of(const char *text, size_t size)
{
    int columns = 0;
    for (size_t at = 0; at < size; at += muster_utf8_length(text + at, size - at))
        columns++;
    return columns;
}

void muster_options_wrap(const char *text, int indent)
{
    int column = indent;
    while (*text) {
        size_t length = strcspn(text, " ");
        int columns = columns_of(text, length);
        if (column > indent && column + 1 + columns > MUSTER_HELP_WIDTH) {
            printf("\n%*s", indent, "");
            column = indent;
        }
        printf("%s%.*s", column > indent ? " " : "", (int)length, text);
        column += columns + (column > indent);
        text += length + (text[length] == ' ');
    }
    putchar('\n');
}

/* Write "-j, --jobs N", and return its columns. letters: some option of the command has a short
 * form, so the long names stand below one another. */
static int write_option(const struct muster_option *x, bool letters, char left[64])
{
    const char *before = letters ? "    " : "";
    snprintf(left, 64, "%s%s%s%s%s", x->letter ? x->letter : before, x->letter ? ", " : "", x->name,
             x->value ? " " : "", x->value ? x->value : "");
    return columns_of(left, strlen(left));
}

static void print_option(const struct muster_option *x, bool letters, int width)
{
    char left[64];
    const int columns = write_option(x, letters, left);
    printf("  %s%*s", left, width + 2 - columns, "");
    muster_options_wrap(x->help, width + 4);
}

void muster_options_help(const struct muster_command *c)
{
    char left[64];
    int width = 0;
    bool letters = false;
    printf("usage: muster %s [options] %s\n\n", c->name, c->operands);
    muster_options_wrap(c->summary, 0);
    if (c->options[0].name)
        printf("\noptions:\n");
    for (int i = 0; c->options[i].name; i++)
        letters |= c->options[i].letter != NULL;
    for (int i = 0; c->options[i].name; i++) {
        int columns = write_option(&c->options[i], letters, left);
        width = columns > width ? columns : width;
    }
    for (const char *const *name = c->common; name && *name; name++) {
        if (**name != '-') {
            printf("\n%s:\n", *name);
            continue;
        }
        const int i = find_option(c, *name);
        assert(i >= 0);
        print_option(&c->options[i], letters, width);
    }
    const char *heading = c->common ? "\nmore options:\n" : "";
    for (const struct muster_option *x = c->options; x->name; x++) {
        if (c->common && muster_word_is_one_of(x->name, c->common))
            continue;
        fputs(heading, stdout);
        heading = "";
        print_option(x, letters, width);
    }
    muster_command_examples_print(c->name);
}
