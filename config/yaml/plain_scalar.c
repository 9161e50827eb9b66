/* SPDX-License-Identifier: Apache-2.0 */
/* Null, booleans and numbers in all their spellings: see plain_scalar.h. */
#include "config/yaml/plain_scalar.h"

#include <strings.h>

#define DIGITS "0123456789"

/* A word in the three cases that YAML allows: true, True, TRUE. */
static bool is_word(const struct muster_doc *node, const char *small, const char *first,
                    const char *all)
{
    return node->kind == MUSTER_NODE_SCALAR && !node->quoted &&
           (strcmp(node->text, small) == 0 || strcmp(node->text, first) == 0 ||
            strcmp(node->text, all) == 0);
}

bool muster_doc_is_null(const struct muster_doc *node)
{
    return is_word(node, "null", "Null", "NULL") || is_word(node, "", "~", "~");
}

const char *muster_doc_truth(const struct muster_doc *node)
{
    if (is_word(node, "true", "True", "TRUE"))
        return "true";
    return is_word(node, "false", "False", "FALSE") ? "false" : NULL;
}

bool muster_doc_write_number(const struct muster_doc *node, struct muster_text *t)
{
    if (node->kind != MUSTER_NODE_SCALAR || node->quoted)
        return false;
    const char *whole = node->text + (*node->text == '-' || *node->text == '+');
    const size_t digits = strspn(whole, DIGITS);
    const char *point = whole + digits;
    const size_t decimals = *point == '.' ? strspn(point + 1, DIGITS) : 0;
    const char *exponent = point + (*point == '.') + decimals, *end = exponent;
    if (*exponent == 'e' || *exponent == 'E') {
        const char *power = exponent + 1 + (exponent[1] == '-' || exponent[1] == '+');
        end = strspn(power, DIGITS) > 0 ? power + strspn(power, DIGITS) : exponent;
    }
    if (digits + decimals == 0 || *end || (digits > 1 && *whole == '0'))
        return false;
    muster_text_add(t, *node->text == '-' ? "-" : "");
    muster_text_add(t, digits == 0 ? "0" : "");
    muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)whole,
                                                   (size_t)(exponent - whole)});
    muster_text_add(t, *point == '.' && decimals == 0 ? "0" : "");
    muster_text_add(t, exponent);
    return true;
}

static bool is_one_of(const char *text, const char *const *words)
{
    while (*words && strcasecmp(text, *words) != 0)
        words++;
    return *words != NULL;
}

/* 007, 0x1f, 0o17, 1_000, .inf, .nan: JSON has none of these, and versions of YAML disagree. */
static bool looks_like_number(const char *text)
{
    static const char *const words[] = {".inf", ".nan", NULL};
    text += *text == '-' || *text == '+';
    if (text[0] == '0' && (text[1] == 'x' || text[1] == 'o'))
        return text[2] && !text[2 + strspn(text + 2, DIGITS "abcdefABCDEF")];
    return is_one_of(text, words) || (strspn(text, DIGITS) > 0 && !text[strspn(text, DIGITS "_")]);
}

void muster_doc_warn_of_text(const struct muster_doc *node, struct muster_diagnostics *d)
{
    static const char *const truths[] = {"yes", "no", "on", "off", NULL};
    struct muster_text nowhere = muster_text_in(NULL, 0);
    if (node->quoted || muster_doc_write_number(node, &nowhere))
        return;
    const bool is_truth = is_one_of(node->text, truths);
    if (is_truth || looks_like_number(node->text))
        muster_complain(d, MUSTER_SEVERITY_WARNING, node->mark,
                        "'%.40s' is passed on as a text; write %s, or put it in quotes", node->text,
                        is_truth ? "true or false" : "a plain decimal number");
}
