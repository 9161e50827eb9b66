/* SPDX-License-Identifier: Apache-2.0 */
/* See census.h. */
#include "sim/judge/programs/census.h"

#include "sim/judge/thresholds.h"

const struct census_habit *census_find(const struct census *c, uint32_t node, uint32_t name)
{
    CENSUS_EACH (h, c)
        if (h->name == name && h->node == node)
            return h;
    return NULL;
}

uint32_t census_recent_calls(const struct census *c, const struct census_habit *h)
{
    const uint64_t passed = c->now / CENSUS_WINDOW - h->pulse.last / CENSUS_WINDOW;
    return passed <= 1 ? h->in_window[1 - passed] : 0;
}

bool census_is_overdue(struct census_pulse p, muster_time now)
{
    return p.last == 0 ||
           muster_time_since(now, p.last) > muster_time_max(2 * p.longest_gap, SILENCE_MIN);
}

bool census_is_regular(struct census_pulse p, muster_time now)
{
    return !census_is_overdue(p, now) && p.longest_gap <= PERIOD_MAX;
}
