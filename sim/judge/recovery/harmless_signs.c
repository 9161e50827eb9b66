/* SPDX-License-Identifier: Apache-2.0 */
/* See harmless_signs.h. */
#include "sim/judge/recovery/harmless_signs.h"

static uint32_t index_of(const struct harmless_signs *x, uint32_t key)
{
    uint32_t i = 0;
    while (i < x->count && x->at[i].key != key)
        i++;
    return i;
}

void harmless_signs_add(struct harmless_signs *x, struct harmless_sign sign)
{
    if (!x || harmless_signs_cover(x, sign))
        return;
    const uint32_t i = index_of(x, sign.key);
    if (i == HARMLESS_SIGNS_MAX)
        return;
    x->at[i] = sign;
    x->count += i == x->count;
}

bool harmless_signs_cover(const struct harmless_signs *x, struct harmless_sign sign)
{
    const uint32_t i = x ? index_of(x, sign.key) : 0;
    return x && i < x->count && sign.age <= x->at[i].age;
}
