/* SPDX-License-Identifier: Apache-2.0 */
/* See goals.h. */
#include "sim/world/goals.h"

#include "sim/world/limit_reached.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

static void set_text(struct muster_goal *g, const char *text)
{
    if (snprintf(g->text, sizeof g->text, "%s", text) < (int)sizeof g->text)
        return;
    size_t kept = sizeof g->text - sizeof "…";
    while (kept > 0 && (text[kept] & 0xc0) == 0x80)
        kept--;
    memcpy(g->text + kept, "…", sizeof "…");
}

static void declare(struct muster_world *w, const char *text, bool reached, bool is_pattern)
{
    struct muster_digest digest = {0};
    struct muster_goal **g = &w->goals;
    uint32_t count = 0;
    muster_digest_bytes(&digest, text, strlen(text));
    for (; *g && (*g)->hash != (digest.hash | 1); g = &(*g)->next)
        count++;
    if (!*g) {
        if (count == MUSTER_GOALS_MAX || !(*g = muster_arena_take(w->arena, sizeof **g))) {
            muster_limit_reached(w, "no room for more than %u coverage goals", (unsigned)count);
            return;
        }
        (*g)->hash = digest.hash | 1;
        (*g)->is_pattern = is_pattern;
        set_text(*g, text);
    }
    (*g)->reached |= reached;
}

void muster_goal(struct muster_world *w, const char *text, bool reached)
{
    declare(w, text, reached, false);
}

void muster_pattern_goal(struct muster_world *w, const char *text, bool has_matched)
{
    declare(w, text, has_matched, true);
}

const struct muster_goal *muster_world_goals(const struct muster_world *w)
{
    return w->goals;
}

static void add_goal(struct muster_goals *all, const struct muster_goal *g)
{
    for (struct muster_goal *slot = all->at; slot < all->at + MUSTER_GOALS_MAX; slot++) {
        uint64_t hash = __atomic_load_n(&slot->hash, __ATOMIC_RELAXED);
        if (hash == 0 && __atomic_compare_exchange_n(&slot->hash, &hash, g->hash, false,
                                                     __ATOMIC_RELAXED, __ATOMIC_RELAXED))
            memcpy(slot->text, g->text, sizeof slot->text);
        else if (hash != g->hash)
            continue;
        if (g->is_pattern)
            __atomic_store_n(&slot->is_pattern, true, __ATOMIC_RELAXED);
        if (g->reached)
            __atomic_store_n(&slot->reached, true, __ATOMIC_RELAXED);
        return;
    }
    all->overflowed = true;
}

void muster_goals_add(struct muster_goals *all, const struct muster_arena *a)
{
    const struct muster_world *w = (const void *)a->base;
    for (const struct muster_goal *g = w->goals; g; g = g->next)
        add_goal(all, g);
}

const struct muster_goal *muster_goals_next_missed(const struct muster_goals *all,
                                                   const struct muster_goal *previous)
{
    const struct muster_goal *next = NULL;
    for (const struct muster_goal *g = all->at; g < all->at + MUSTER_GOALS_MAX && g->hash; g++)
        if (!g->reached && (!previous || strcmp(g->text, previous->text) > 0) &&
            (!next || strcmp(g->text, next->text) < 0))
            next = g;
    return next;
}
