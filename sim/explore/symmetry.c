/* SPDX-License-Identifier: Apache-2.0 */
/* Renamings of members: see symmetry.h. */
#include "sim/explore/symmetry.h"

#include <assert.h>

static bool clocks_are_equal(const struct muster_scenario *s)
{
    for (const struct muster_clock_config *c = s->clock; c < s->clock + s->members; c++)
        if (c->offset != s->clock->offset || c->wall_offset != s->clock->wall_offset ||
            c->drift_ppm != s->clock->drift_ppm)
            return false;
    return true;
}

static bool has_healing_target(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->target_count; i++)
        if (s->target[i].heals != MUSTER_ANY || s->target[i].harms || s->target[i].sets ||
            s->selects_subject)
            return true;
    return false;
}

const char *muster_symmetry_obstacle(const struct muster_scenario *s)
{
    if (!s->process->digest || !s->process->digest_renamed)
        return "the process needs both `digest` and `digest_renamed`";
    if (s->members > MUSTER_SYMMETRY_MEMBERS_MAX)
        return "there are more than five";
    if (s->entry_count > 0)
        return "the scenario has a timeline";
    if (s->workload)
        return "the scenario has a workload";
    if (s->link_count > 0)
        return "the scenario names links";
    if (s->health_count > 0 || has_healing_target(s))
        return "the scenario changes their health";
    if (s->voters != s->members || s->has_next)
        return "not all of them vote";
    return clocks_are_equal(s) ? NULL : "their clocks differ";
}

struct muster_renaming muster_renaming_first(uint32_t members)
{
    struct muster_renaming r = {.count = members};
    assert(members > 0 && members <= MUSTER_SYMMETRY_MEMBERS_MAX);
    for (uint32_t i = 0; i < members; i++)
        r.renamed[i] = r.original[i] = i;
    return r;
}

static void exchange(struct muster_renaming *r, uint32_t a, uint32_t b)
{
    const uint32_t kept = r->renamed[a];
    r->renamed[a] = r->renamed[b];
    r->renamed[b] = kept;
    r->original[r->renamed[a]] = a;
    r->original[r->renamed[b]] = b;
}

/* In lexicographic order (Knuth, algorithm 7.2.1.2 L). */
bool muster_renaming_next(struct muster_renaming *r)
{
    uint32_t tail = r->count - 1, larger = r->count - 1;
    while (tail > 0 && r->renamed[tail - 1] > r->renamed[tail])
        tail--;
    if (tail == 0)
        return false;
    while (r->renamed[larger] < r->renamed[tail - 1])
        larger--;
    exchange(r, tail - 1, larger);
    for (uint32_t last = r->count - 1; tail < last; tail++, last--)
        exchange(r, tail, last);
    return true;
}
