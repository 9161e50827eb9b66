/* SPDX-License-Identifier: Apache-2.0 */
/* See census.h. */
#include "sim/judge/programs/census.h"

const struct census_habit *census_find(const struct census *c, uint32_t node, uint32_t name)
{
    for (const struct census_habit *h = c->habit; h < c->habit + c->habit_count; h++)
        if (h->name == name && h->node == node)
            return h;
    return NULL;
}

uint32_t census_recent_calls(const struct census *c, const struct census_habit *h)
{
    const uint64_t passed = c->now / CENSUS_WINDOW - h->last / CENSUS_WINDOW;
    return passed <= 1 ? h->in_window[1 - passed] : 0;
}
