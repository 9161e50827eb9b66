/* SPDX-License-Identifier: Apache-2.0 */
/* Parses a pattern by recursive descent, and emits its steps. */
#include "sim/match/pattern.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define STEPS_MAX 131072 /* once every count is written out */
#define UNBOUNDED UINT32_MAX
#define LAST_CODE 0x10ffff
#define DIGITS    "0123456789"

#define TOO_LARGE "its counts are too large; use * or + instead of a large count"

struct parser {
    struct muster_pattern *p;
    const char *at, *error;
    uint32_t room, open_groups;
    bool ignores_case;
    uint32_t closed_groups; /* a bit for each that a backreference can name */
};

static bool take(struct parser *x, const char *text)
{
    const bool found = strncmp(x->at, text, strlen(text)) == 0;
    x->at += found ? strlen(text) : 0;
    return found;
}

static bool is_one_of(char c, const char *list)
{
    return c && strchr(list, c);
}

/* ---- steps ---- */

static void insert(struct parser *x, uint32_t at, struct pattern_step step)
{
    struct muster_pattern *p = x->p;
    assert(at <= p->steps);
    if (p->steps == x->room) {
        x->room = 2 * x->room + 32;
        struct pattern_step *larger = muster_memory_take(&p->memory, x->room * sizeof step);
        p->step = p->steps > 0 ? memcpy(larger, p->step, p->steps * sizeof step) : larger;
    }
    memmove(p->step + at + 1, p->step + at, (p->steps++ - at) * sizeof step);
    p->step[at] = step;
}

static void emit(struct parser *x, enum pattern_operation operation, uint32_t argument)
{
    insert(x, x->p->steps,
           (struct pattern_step){.operation = operation,
                                 .next = 1,
                                 .argument = argument,
                                 .is_captured = x->open_groups > 0});
}

static struct pattern_step branch(int enter, int leave, bool is_lazy)
{
    return (struct pattern_step){.operation = PATTERN_BRANCH,
                                 .next = is_lazy ? leave : enter,
                                 .other = is_lazy ? enter : leave};
}

/* ---- sets of characters ---- */

static void add_range(struct parser *x, struct pattern_set *set, uint32_t low, uint32_t high)
{
    for (uint32_t c = low; c <= high && c < PATTERN_ASCII_END; c++)
        set->begins[c] = true;
    if (high < PATTERN_ASCII_END)
        return;
    struct pattern_range *range = muster_memory_take(&x->p->memory, sizeof *range);
    *range = (struct pattern_range){set->ranges, low, high};
    set->ranges = range;
}

static const struct {
    const char *name;
    char letter;
    const char *ranges;
} classes[] = {
    {"[:digit:]", 'd', "09"},       {"[:word:]", 'w', "09AZaz__"}, {"[:space:]", 's', "\t\r  "},
    {"[:blank:]", 'h', "\t\t  "},   {"[:alpha:]", 0, "AZaz"},      {"[:alnum:]", 0, "09AZaz"},
    {"[:upper:]", 0, "AZ"},         {"[:lower:]", 0, "az"},        {"[:xdigit:]", 0, "09AFaf"},
    {"[:punct:]", 0, "!/:@[`{~"},   {"[:print:]", 0, " ~"},        {"[:graph:]", 0, "!~"},
    {"[:cntrl:]", 0, "\1\37\177\177"},
};

/* \w or \W, or within brackets also [:alpha:]. False if none of these is next. */
static bool read_class(struct parser *x, struct pattern_set *set, bool in_brackets)
{
    for (size_t i = 0; i < sizeof classes / sizeof *classes; i++) {
        const bool is_escape = x->at[0] == '\\' && (x->at[1] | 0x20) == classes[i].letter;
        const bool negates = is_escape && x->at[1] < 'a';
        if (!is_escape && !(in_brackets && take(x, classes[i].name)))
            continue;
        x->at += is_escape ? 2 : 0;
        for (int c = 0; c < PATTERN_ASCII_END; c++) {
            bool is_member = false;
            for (const char *range = classes[i].ranges; *range; range += 2)
                is_member |= c >= range[0] && c <= range[1];
            set->begins[c] |= is_member != negates;
        }
        if (negates)
            add_range(x, set, PATTERN_ASCII_END, LAST_CODE);
        return true;
    }
    return false;
}

static int hex_digit(char c)
{
    return c >= '0' && c <= '9' ? c - '0' : is_one_of(c, "abcdefABCDEF") ? (c & 7) + 9 : -1;
}

/* In POSIX a backslash within brackets is itself, as in [/\]. It stays so where it can. */
static bool escapes_in_brackets(const char *after)
{
    if (*after != ']')
        return is_one_of(*after, "\\[^-");
    for (after++; *after && *after != '[' && *after != ']'; after++)
        after += after[0] == '\\' && after[1];
    return *after == ']';
}

/* The byte of an escape such as \x41, or -1 if that is not at the front of the text. */
static int hex_escape(const char *at)
{
    if (at[0] != '\\' || at[1] != 'x' || hex_digit(at[2]) < 0 || hex_digit(at[3]) < 0)
        return -1;
    return hex_digit(at[2]) * 16 + hex_digit(at[3]);
}

static bool names_high_byte(const char *at)
{
    while (*at && hex_escape(at) < PATTERN_ASCII_END)
        at += 1 + (at[0] == '\\' && at[1]);
    return *at;
}

static uint32_t read_literal(struct parser *x)
{
    uint32_t c;
    x->at += pattern_decode(x->p, x->at, &c);
    return c;
}

static uint32_t read_character(struct parser *x, bool in_brackets)
{
    static const char letters[] = "tnrfve", controls[] = "\t\n\r\f\v\033";
    assert(*x->at);
    const int byte = hex_escape(x->at);
    x->at += byte >= 0 ? strlen("\\x41") : 0;
    if (byte >= 0)
        return (uint32_t)byte;
    if (!take(x, "\\"))
        return read_literal(x);
    if (is_one_of(*x->at, letters))
        return (uint8_t)controls[strchr(letters, *x->at++) - letters];
    if (!*x->at)
        x->error = "it ends with a backslash";
    else if (is_one_of(*x->at, "pP") && x->at[1] == '{')
        x->error = "Unicode classes are not supported; use \\S or a negated set";
    else if (hex_digit(*x->at) >= 0 || ((*x->at | 0x20) >= 'a' && (*x->at | 0x20) <= 'z'))
        x->error = "this escape is not supported; write the character itself, \\x41, or \\\\ for a "
                   "backslash";
    if (x->error || (in_brackets && !escapes_in_brackets(x->at)))
        return '\\';
    return read_literal(x);
}

/* In POSIX, [.a.] and [=a=] are other ways to write a character within brackets. */
static uint32_t read_member(struct parser *x)
{
    const char *at = x->at;
    if (at[0] != '[' || !is_one_of(at[1], ":.="))
        return read_character(x, true);
    if (at[1] != ':' && at[2] && at[3] == at[1] && at[4] == ']')
        x->at += strlen("[.a.]");
    else
        x->error = "expected a class such as [:digit:], or one ASCII character as in [.-.]";
    return (uint8_t)at[2];
}

static void read_brackets(struct parser *x, struct pattern_set *set)
{
    for (bool is_first = true; !x->error && (is_first || !take(x, "]")); is_first = false) {
        if (!*x->at) {
            x->error = "a [ is not closed";
        } else if (!read_class(x, set, true)) {
            const uint32_t low = read_member(x);
            const bool is_range = !x->error && x->at[0] == '-' && x->at[1] && x->at[1] != ']';
            x->at += is_range;
            const uint32_t high = is_range ? read_member(x) : low;
            if (!x->error && high < low)
                x->error = "a range ends before it starts";
            add_range(x, set, low, high);
        }
    }
}

static void read_set(struct parser *x)
{
    struct pattern_set *set = muster_memory_take(&x->p->memory, sizeof *set);
    bool *begins = set->begins;
    set->ignores_case = x->ignores_case;
    set->negates = take(x, "[^");
    if (set->negates || take(x, "[")) {
        read_brackets(x, set);
    } else if (take(x, ".")) {
        set->negates = true;
    } else if (!read_class(x, set, false)) {
        const uint32_t c = read_character(x, false);
        add_range(x, set, c, c);
    }
    for (int c = 'a'; x->ignores_case && c <= 'z'; c++)
        begins[c] = begins[c - 0x20] = begins[c] || begins[c - 0x20];
    for (int c = 0; (set->negates || set->ranges) && c <= UINT8_MAX; c++)
        begins[c] = c >= PATTERN_ASCII_END || begins[c] != set->negates;
    emit(x, PATTERN_SET, 0);
    x->p->step[x->p->steps - 1].set = set;
}

/* ---- repetition ---- */

/* Repeat the steps from `start` on. */
static void repeat(struct parser *x, uint32_t start, uint32_t min, uint32_t max, bool is_lazy)
{
    struct muster_pattern *p = x->p;
    const uint32_t size = p->steps - start, copies = max != UNBOUNDED ? max : min > 0 ? min : 1;
    if (start + (uint64_t)copies * (size + 1) > STEPS_MAX)
        x->error = TOO_LARGE;
    if (x->error || size == 0)
        return;
    struct muster_memory scratch = {0};
    struct pattern_step *body = muster_memory_take(&scratch, size * sizeof *body);
    memcpy(body, p->step + start, size * sizeof *body);
    p->steps = start;
    /* Like glibc, prefer more repetitions of a group to longer ones: x{0,2} is (x?x)?. */
    const bool counts_first = size > 1 && max != UNBOUNDED && !is_lazy;
    for (uint32_t i = 0; i < copies; i++) {
        const uint32_t rest = (copies - i) * (size + 1) + (max == UNBOUNDED);
        for (uint32_t k = copies - i; counts_first && i == min && k > 0; k--)
            insert(x, p->steps, branch(1, (int)(k * (size + 1)), false));
        if (i >= min && !counts_first)
            insert(x, p->steps, branch(1, (int)rest, is_lazy));
        for (uint32_t k = 0; k < size; k++)
            insert(x, p->steps, body[k]);
    }
    if (max == UNBOUNDED)
        insert(x, p->steps, branch(-(int)size, 1, is_lazy));
    muster_memory_free(&scratch);
}

static uint32_t read_count(struct parser *x, uint32_t absent)
{
    const char *start = x->at;
    uint32_t count = 0;
    for (; *x->at >= '0' && *x->at <= '9' && count <= UINT16_MAX; x->at++)
        count = 10 * count + (uint32_t)(*x->at - '0');
    return x->at > start ? count : absent;
}

/* A brace that starts no count is itself, as in a pattern for JSON. */
static bool is_quantifier(const char *at)
{
    return is_one_of(at[0], "*+?") || (at[0] == '{' && is_one_of(at[1], DIGITS ","));
}

static void read_quantifier(struct parser *x, uint32_t start)
{
    const char kind = *x->at++;
    uint32_t min = kind == '+', max = kind == '?' ? 1 : UNBOUNDED;
    if (kind == '{') {
        min = read_count(x, 0);
        max = take(x, ",") ? read_count(x, UNBOUNDED) : min;
        if (!take(x, "}"))
            x->error = is_one_of(*x->at, DIGITS) ? TOO_LARGE : "expected a count such as {2,5}";
        else if (max < min)
            x->error = "the minimum of a count exceeds its maximum";
    }
    /* A fixed count has nothing to be lazy about, so x{2}? is optional, as in POSIX. */
    const bool is_lazy = min != max && take(x, "?");
    x->p->is_lazy |= is_lazy;
    if (!x->error)
        repeat(x, start, min, max, is_lazy);
}

/* ---- expressions ---- */

static void read_alternatives(struct parser *x, bool in_group);

static void read_group(struct parser *x)
{
    const bool ignored_case = x->ignores_case, folds = take(x, "?i:");
    const bool captures = !folds && !take(x, "?:");
    x->ignores_case |= folds;
    if (*x->at == '?')
        x->error = "lookaround, named groups and flags other than (?i) are not supported; use "
                   "(...) or (?:...)";
    x->p->groups += captures;
    const uint32_t slot = 2 * (uint32_t)x->p->groups;
    emit(x, captures ? PATTERN_SAVE : PATTERN_JUMP, slot);
    x->open_groups += captures;
    read_alternatives(x, true);
    x->open_groups -= captures;
    emit(x, captures ? PATTERN_SAVE : PATTERN_JUMP, slot + 1);
    if (captures && slot / 2 <= PATTERN_REFERENCE_MAX)
        x->closed_groups |= 1U << slot / 2;
    x->ignores_case = ignored_case;
    if (!x->error && !take(x, ")"))
        x->error = "a ( is not closed";
}

static void read_backreference(struct parser *x)
{
    const uint32_t group = (uint32_t)(x->at[1] - '0');
    x->at += 2;
    if (!(x->closed_groups >> group & 1))
        x->error = "a backreference such as \\1 must come after a group with that number";
    else if (is_one_of(*x->at, DIGITS) && 10 * group + (uint32_t)(*x->at - '0') <= x->p->groups)
        x->error = "a backreference can only name the first nine groups; use (?:...) for others";
    x->p->referenced |= 1U << group;
    emit(x, x->ignores_case ? PATTERN_AGAIN_ANY_CASE : PATTERN_AGAIN, 2 * group);
}

static void read_repeated_atom(struct parser *x)
{
    const uint32_t start = x->p->steps;
    if (x->at[0] == '\\' && x->at[1] >= '1' && x->at[1] <= '9')
        read_backreference(x);
    else
        (take(x, "(") ? read_group : read_set)(x);
    while (!x->error && is_quantifier(x->at))
        read_quantifier(x, start);
}

static void read_piece(struct parser *x)
{
    static const char escapes[] = "bB<>`'AzZ", assertions[] = "bB<>^$^$$";
    if (is_quantifier(x->at)) {
        x->error = "a quantifier has nothing to repeat";
    } else if (take(x, "(?i)")) {
        x->ignores_case = true;
    } else if (is_one_of(*x->at, "^$")) {
        emit(x, PATTERN_ASSERT, (uint8_t)*x->at++);
    } else if (x->at[0] == '\\' && is_one_of(x->at[1], escapes)) {
        emit(x, PATTERN_ASSERT, (uint8_t)assertions[strchr(escapes, x->at[1]) - escapes]);
        x->at += 2;
    } else {
        read_repeated_atom(x);
    }
}

static void read_alternatives(struct parser *x, bool in_group)
{
    struct muster_pattern *p = x->p;
    const uint32_t start = x->p->steps;
    while (!x->error && *x->at && *x->at != '|' && !(in_group && *x->at == ')'))
        read_piece(x);
    if (x->error || !take(x, "|"))
        return;
    insert(x, start, branch(1, (int)(p->steps - start) + 2, false));
    emit(x, PATTERN_JUMP, 0);
    const uint32_t jump = p->steps - 1;
    read_alternatives(x, in_group);
    p->step[jump].next = (int)(p->steps - jump);
}

bool muster_pattern_compile(struct muster_pattern *p, const char *text)
{
    struct parser x = {.p = p, .at = text};
    assert(strlen(text) <= MUSTER_PATTERN_MAX);
    *p = (struct muster_pattern){.is_bytewise = names_high_byte(text)};
    read_alternatives(&x, false);
    emit(&x, PATTERN_MATCH, 0);
    if (x.error) {
        size_t column = 1;
        for (const char *at = text; at < x.at; at += muster_utf8_length(at, (size_t)(x.at - at)))
            column++;
        (void)snprintf(p->error, sizeof p->error, "near character %zu, %s", column, x.error);
        muster_memory_free(&p->memory);
        return false;
    }
    for (uint32_t i = 0; i < p->steps; i++)
        if (p->step[i].operation == PATTERN_BRANCH)
            p->step[i].argument = p->branches++;
    p->group = muster_memory_take(&p->memory, (p->groups + 2) * sizeof *p->group);
    p->slot = muster_memory_take(&p->memory, 2 * (p->groups + 2) * sizeof *p->slot);
    return true;
}

void muster_pattern_free(struct muster_pattern *p)
{
    muster_memory_free(&p->line_memory);
    muster_memory_free(&p->memory);
}
