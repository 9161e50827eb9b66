/* SPDX-License-Identifier: Apache-2.0 */
/* Masking an action's `params`: see action_secrets.h. */
#include "live/actions/action_secrets.h"

#include "live/actions/action_output.h"

#include <assert.h>
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#define SEPARATORS " \t\r\n\"'\\=:@,;&<>/?{}[]"
#define MASKED_MIN 4 /* bytes; a shorter string would match by accident */

struct masking {
    char original[MUSTER_LIVE_TAIL_MAX]; /* values may overlap */
    char *output;
    size_t size;
};

/* Mask the value if it stands at this offset. Backslashes do not count, because they may escape. */
static void mask_at(struct masking *x, size_t begin, const char *value, const char *end)
{
    size_t at = begin;
    for (; value < end; value++) {
        if (*value == '\\')
            continue;
        while (at > begin && at < x->size && x->original[at] == '\\')
            at++;
        if (at == x->size || x->original[at++] != *value)
            return;
    }
    memset(x->output + begin, '*', at - begin);
}

static void mask(struct masking *x, const char *value, size_t size)
{
    if (size < MASKED_MIN)
        return;
    for (size_t at = 0; at < x->size; at++)
        mask_at(x, at, value, value + size);
    for (size_t cut = 1; x->size == MUSTER_LIVE_TAIL_MAX && cut < size; cut++)
        mask_at(x, 0, value + cut, value + size);
}

static void mask_text(struct masking *x, const char *text)
{
    mask(x, text, strlen(text));
    for (const char *at = text; *(at += strspn(at, SEPARATORS)); at += strcspn(at, SEPARATORS))
        mask(x, at, strcspn(at, SEPARATORS));
}

static void mask_json(struct masking *x, json_t *node)
{
    char digits[32];
    if (json_is_string(node))
        mask_text(x, json_string_value(node));
    if (json_is_integer(node))
        mask(x, digits,
             (size_t)snprintf(digits, sizeof digits, "%lld", (long long)json_integer_value(node)));
    for (size_t i = 0; i < json_array_size(node); i++)
        mask_json(x, json_array_get(node, i));
    for (void *at = json_object_iter(node); at; at = json_object_iter_next(node, at))
        mask_json(x, json_object_iter_value(at));
}

void muster_live_mask_params(const char *params, char *output, size_t size)
{
    struct masking x = {.output = output, .size = size};
    assert(size <= sizeof x.original);
    memcpy(x.original, output, size);
    json_t *root = json_loads(params, 0, NULL);
    if (root)
        mask_json(&x, root);
    else
        mask_text(&x, params);
    json_decref(root);
}
