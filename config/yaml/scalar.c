/* SPDX-License-Identifier: Apache-2.0 */
/* Scalars to values: whole numbers, shares, durations, all exact and without floating point. */
#include "config/document.h"
#include "config/yaml/plain_scalar.h"
#include "core/base/text.h"

#include <inttypes.h>
#include <stdckdint.h>
#include <stdio.h>
#include <string.h>

#define DECIMALS_MAX 18
#define EXPONENT_MAX 1000000

static int refuse(const struct muster_doc *node, struct muster_diagnostics *d, const char *expected)
{
    return muster_refuse(d, node->mark, "'%.60s' is not %s", node->text, expected);
}

/* Refuse what should be a number; first say how people often write one, if it is written so. */
static int refuse_number(const struct muster_doc *node, struct muster_diagnostics *d,
                         const char *expected)
{
    const size_t digits = strspn(node->text, "+-0123456789");
    const char *rest = node->text + digits;
    if (digits > 0 && *rest && strchr(",_' ", *rest) && rest[1] >= '0' && rest[1] <= '9')
        return muster_refuse(
            d, node->mark,
            "'%.60s' has '%c' between its digits; write 1000 or 0.5, with nothing but a point",
            node->text, *rest);
    return refuse(node, d, expected);
}

static int refuse_range(const struct muster_doc *node, struct muster_diagnostics *d,
                        const char *lowest, const char *highest)
{
    return muster_refuse(d, node->mark, "'%.60s' is out of range; expected %s..%s", node->text,
                         lowest, highest);
}

/* [digits][.digits][e-3] at the front of a text: whole + fraction / 10^decimals. */
struct decimal {
    uint64_t whole, fraction, scale; /* scale = 10^decimals */
    bool huge;                       /* does not fit into the integers above */
};

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

/* Take "e-3" off the front of a text; 0 if it is not there. Beyond EXPONENT_MAX nothing fits. */
static int64_t take_exponent(const char **text)
{
    const char *at = *text;
    int64_t power = 0;
    if (*at != 'e' && *at != 'E')
        return 0;
    const bool minus = *++at == '-';
    at += *at == '-' || *at == '+';
    for (; is_digit(*at); *text = ++at)
        power = power > EXPONENT_MAX ? power : power * 10 + (*at - '0');
    return minus ? -power : power;
}

static void add_digit(uint64_t *value, uint64_t base, uint64_t digit, bool *huge)
{
    *huge |= ckd_mul(value, *value, base) || ckd_add(value, *value, digit);
}

/* Add a digit at a place: 1 for ones, 0 for tenths, -1 for hundredths. Places come in order. */
static void place_digit(struct decimal *n, int64_t place, uint64_t digit)
{
    uint64_t scale = 10;
    if (place > 0)
        add_digit(&n->whole, 10, digit, &n->huge);
    if (place > 0 || digit == 0)
        return;
    if (place <= -DECIMALS_MAX) {
        n->huge = true;
        return;
    }
    for (; place < 0; place++)
        scale *= 10;
    n->fraction = n->fraction * (scale / n->scale) + digit;
    n->scale = scale;
}

/* Returns what follows the number, or null when there is none. */
static const char *take_decimal(const char *text, struct decimal *ret_number)
{
    static const char digits[] = "0123456789";
    const size_t whole = strspn(text, digits);
    const size_t decimals = text[whole] == '.' ? strspn(text + whole + 1, digits) : 0;
    const char *end = text + whole + (text[whole] == '.') + decimals, *rest = end;
    if (whole + decimals == 0)
        return NULL;
    int64_t place = (int64_t)whole + take_exponent(&rest);
    *ret_number = (struct decimal){.scale = 1};
    for (; text < end; text++)
        if (*text != '.')
            place_digit(ret_number, place--, (uint64_t)(*text - '0'));
    while (place > 0 && ret_number->whole > 0 && !ret_number->huge)
        place_digit(ret_number, place--, 0);
    return rest;
}

static const char *skip_plus(const char *text)
{
    return text + (*text == '+');
}

static uint64_t greatest_divisor(uint64_t a, uint64_t b)
{
    while (b > 0) {
        uint64_t rest = a % b;
        a = b;
        b = rest;
    }
    return a;
}

/* number * unit, when that is a whole number. */
enum scaled { SCALED_OK, SCALED_HUGE, SCALED_FINE };
static enum scaled scale(const struct decimal *n, uint64_t unit, uint64_t *ret_value)
{
    uint64_t whole;
    if (n->huge || ckd_mul(&whole, n->whole, unit))
        return SCALED_HUGE;
    const uint64_t common = greatest_divisor(unit, n->scale);
    if (n->fraction % (n->scale / common) != 0)
        return SCALED_FINE;
    /* below the unit, because the fraction is below its scale */
    uint64_t rest = n->fraction / (n->scale / common) * (unit / common);
    return ckd_add(ret_value, whole, rest) ? SCALED_HUGE : SCALED_OK;
}

/* ---- durations ---- */

/* Take a unit off the front of a text, with the blank that reports put before it; 0 if none. */
static uint64_t take_unit(const char **text)
{
    static const struct {
        const char *word;
        uint64_t unit;
    } units[] = {
        {"ns", 1},
        {"us", MUSTER_MICROSECOND},
        {"µs", MUSTER_MICROSECOND},
        {"ms", MUSTER_MILLISECOND},
        {"s", MUSTER_SECOND},
        {"min", 60 * MUSTER_SECOND},
        {"m", 60 * MUSTER_SECOND}, /* after the words that begin with it */
        {"h", 3600 * MUSTER_SECOND},
        {"d", 86400 * MUSTER_SECOND},
    };
    const char *at = *text + (**text == ' ');
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (strncmp(at, units[i].word, strlen(units[i].word)) == 0) {
            *text = at + strlen(units[i].word);
            return units[i].unit;
        }
    }
    return 0;
}

/* A sum of parts with falling units, such as 14m50s. */
static int read_duration(const struct muster_doc *node, const char *text, bool bare_seconds,
                         muster_dur *value, struct muster_diagnostics *d)
{
    struct decimal n;
    const char *rest = take_decimal(text, &n);
    const bool bare = rest && !*rest;
    if (bare && (!bare_seconds || node->quoted))
        return muster_refuse(d, node->mark,
                             "'%.60s' needs a unit (ns, us, ms, s, m, h, d), such as %.20ss or "
                             "%.20sms",
                             node->text, node->text, node->text);
    for (uint64_t sum = 0, previous = UINT64_MAX; rest; rest = take_decimal(rest, &n)) {
        uint64_t part = 0;
        const uint64_t unit = bare ? MUSTER_SECOND : take_unit(&rest);
        if (unit == 0 || unit >= previous)
            break;
        const enum scaled scaled = scale(&n, unit, &part);
        if (scaled == SCALED_FINE)
            return refuse(node, d, "a whole number of nanoseconds");
        if (scaled == SCALED_HUGE || ckd_add(&sum, sum, part))
            return refuse(node, d, "a duration that fits; the longest is 584 years");
        previous = unit;
        if (!*rest) {
            *value = sum;
            return 0;
        }
    }
    return refuse_number(node, d,
                         "a duration; write a number and ns, us, ms, s, m, h or d, such as 15s");
}

static void show_duration(muster_dur value, char *text, size_t size)
{
    struct muster_text t = muster_text_in(text, size);
    muster_text_add_duration(&t, value);
}

int muster_doc_duration(const struct muster_doc *node, muster_dur min, muster_dur max,
                        bool bare_seconds, muster_dur *value, struct muster_diagnostics *d)
{
    muster_dur read = 0;
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a duration such as 15s or 250ms", d) != 0 ||
        read_duration(node, skip_plus(node->text), bare_seconds, &read, d) != 0)
        return MUSTER_E_INVALID;
    if (read < min || read > max) {
        char low[32], high[32];
        show_duration(min, low, sizeof low);
        show_duration(max, high, sizeof high);
        return refuse_range(node, d, low, high);
    }
    *value = read;
    return 0;
}

static const char *take_sign(const char *text, bool *ret_minus)
{
    *ret_minus = *text == '-';
    return *text == '-' || *text == '+' ? text + 1 : text;
}

int muster_doc_signed_duration(const struct muster_doc *node, int64_t *value,
                               struct muster_diagnostics *d)
{
    bool minus;
    muster_dur read = 0;
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a duration such as +1h or -250ms", d) != 0 ||
        read_duration(node, take_sign(node->text, &minus), false, &read, d) != 0)
        return MUSTER_E_INVALID;
    if (read > MUSTER_INTEGER_MAX)
        return refuse_range(node, d, "-104d", "+104d");
    *value = minus ? -(int64_t)read : (int64_t)read;
    return 0;
}

/* ---- numbers ---- */

/* 0x1f or 0o17. Returns what follows, or null when it is neither. */
static const char *take_other_base(const char *text, struct decimal *ret_number)
{
    static const char digits[] = "0123456789abcdefABCDEF";
    const uint64_t base = text[0] != '0' ? 0 : text[1] == 'x' ? 16 : text[1] == 'o' ? 8 : 0;
    const size_t count = base == 0 ? 0 : strspn(text + 2, base == 16 ? digits : "01234567");
    *ret_number = (struct decimal){.scale = 1};
    for (size_t i = 0; i < count; i++) {
        const uint64_t digit = (uint64_t)(strchr(digits, text[2 + i]) - digits);
        add_digit(&ret_number->whole, base, digit < 16 ? digit : digit - 6, &ret_number->huge);
    }
    return count > 0 ? text + 2 + count : NULL;
}

int muster_doc_integer(const struct muster_doc *node, uint64_t min, uint64_t max, uint64_t *value,
                       struct muster_diagnostics *d)
{
    struct decimal n;
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a whole number", d) != 0)
        return MUSTER_E_INVALID;
    const char *rest = take_other_base(node->text, &n);
    rest = rest ? rest : take_decimal(skip_plus(node->text), &n);
    if (!rest || *rest || n.fraction > 0)
        return refuse_number(node, d, "a whole number");
    if (node->quoted)
        return refuse(node, d, "a whole number (it is in quotes)");
    const uint64_t read = n.whole;
    if (n.huge || read < min || read > max)
        return muster_refuse(d, node->mark,
                             "'%.60s' is out of range; expected %" PRIu64 "..%" PRIu64, node->text,
                             min, max);
    *value = read;
    return 0;
}

static int read_ppm(const struct muster_doc *node, const char *text, uint64_t *value,
                    struct muster_diagnostics *d)
{
    struct decimal n;
    const char *rest = take_decimal(text, &n);
    uint64_t unit = 0;
    if (rest && !*rest && !node->quoted)
        unit = MUSTER_PPM;
    else if (rest && strcmp(rest, "%") == 0)
        unit = MUSTER_PPM / 100;
    else if (rest && strcmp(rest, "ppm") == 0)
        unit = 1;
    if (unit == 0)
        return refuse_number(node, d,
                             rest && !*rest ? "a share (it is in quotes)"
                                            : "a share; write it as 0.05, 5% or 50000ppm");
    switch (scale(&n, unit, value)) {
    case SCALED_OK:
        return 0;
    case SCALED_FINE:
        return refuse(node, d, "a whole number of parts per million (0.000001)");
    case SCALED_HUGE:
        break;
    }
    return refuse(node, d, "a share that fits");
}

/* A share as a person writes it: 1, 0.5, 0.000001. */
static void show_ppm(uint32_t value, char *text, size_t size)
{
    snprintf(text, size, "%" PRIu32 ".%06" PRIu32, value / MUSTER_PPM, value % MUSTER_PPM);
    size_t end = strlen(text);
    while (text[end - 1] == '0')
        text[--end] = 0;
    if (text[end - 1] == '.')
        text[end - 1] = 0;
}

int muster_doc_ppm(const struct muster_doc *node, uint32_t min, uint32_t max, uint32_t *value,
                   struct muster_diagnostics *d)
{
    uint64_t read = 0;
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a share such as 0.05 or 5%", d) != 0 ||
        read_ppm(node, skip_plus(node->text), &read, d) != 0)
        return MUSTER_E_INVALID;
    if (read < min || read > max) {
        char low[32], high[32];
        show_ppm(min, low, sizeof low);
        show_ppm(max, high, sizeof high);
        return refuse_range(node, d, low, high);
    }
    *value = (uint32_t)read;
    return 0;
}

int muster_doc_signed_ppm(const struct muster_doc *node, int32_t *value,
                          struct muster_diagnostics *d)
{
    bool minus;
    uint64_t read = 0;
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a drift such as 300ppm or -300ppm", d) != 0 ||
        read_ppm(node, take_sign(node->text, &minus), &read, d) != 0)
        return MUSTER_E_INVALID;
    if (read > MUSTER_PPM / 2)
        return refuse_range(node, d, "-500000ppm", "500000ppm");
    *value = minus ? -(int32_t)read : (int32_t)read;
    return 0;
}

/* ---- words ---- */

int muster_doc_boolean(const struct muster_doc *node, bool *value, struct muster_diagnostics *d)
{
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "true or false", d) != 0)
        return MUSTER_E_INVALID;
    const char *truth = muster_doc_truth(node);
    if (!truth)
        return refuse(node, d, node->quoted ? "true or false (it is in quotes)" : "true or false");
    *value = strcmp(truth, "true") == 0;
    return 0;
}

int muster_doc_word(const struct muster_doc *node, const char *const *words, uint32_t *index,
                    struct muster_diagnostics *d)
{
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a word", d) != 0)
        return MUSTER_E_INVALID;
    const char *truth = muster_doc_truth(node);
    for (uint32_t i = 0; words[i]; i++) {
        if (strcmp(words[i], truth ? truth : node->text) == 0) {
            *index = i;
            return 0;
        }
    }
    return muster_refuse_word(d, node->mark, "word", node->text, words);
}

int muster_doc_text(const struct muster_doc *node, char *text, size_t size,
                    struct muster_diagnostics *d)
{
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a text", d) != 0)
        return MUSTER_E_INVALID;
    size_t length = strlen(node->text);
    if (length == 0 || length >= size)
        return muster_refuse(d, node->mark, "expected a text of 1 to %zu bytes, not %zu", size - 1,
                             length);
    memcpy(text, node->text, length + 1);
    return 0;
}
