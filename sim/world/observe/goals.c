/* SPDX-License-Identifier: Apache-2.0 */
/* See goals.h. */
#include "sim/world/observe/goals.h"

#include "sim/secrets/redaction.h"
#include "sim/world/limit_reached.h"
#include "sim/world/world_inside.h"

#include <stdarg.h>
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

/* Null if there is no room. */
static struct muster_goal *declare(struct muster_world *w, const char *text, bool reached,
                                   enum muster_goal_kind kind)
{
    struct muster_digest digest = {0};
    struct muster_goal **g = &w->goals;
    uint32_t count = 0;
    muster_digest_bytes(&digest, text, strlen(text));
    for (; *g && (*g)->hash != (digest.hash | 1); g = &(*g)->next)
        count++;
    if (!*g) {
        if (count == MUSTER_GOALS_MAX || !(*g = muster_arena_take(w->arena, sizeof **g))) {
            if (kind != MUSTER_GOAL_NOTE)
                muster_limit_reached(w, "no room for more than %u coverage goals", count);
            return NULL;
        }
        (*g)->hash = digest.hash | 1;
        (*g)->kind = (uint8_t)kind;
        set_text(*g, text);
    }
    (*g)->reached |= reached;
    return *g;
}

void muster_goal(struct muster_world *w, const char *text, bool reached)
{
    (void)declare(w, text, reached, MUSTER_GOAL_CONDITION);
}

void muster_pattern_goal(struct muster_world *w, const char *text, bool has_matched)
{
    (void)declare(w, text, has_matched, MUSTER_GOAL_PATTERN);
}

__attribute__((format(printf, 4, 0))) static struct muster_goal *
say(struct muster_world *w, enum muster_goal_kind kind, bool is_refuted, const char *format,
    va_list arguments)
{
    char text[1024];
    (void)vsnprintf(text, sizeof text, format, arguments);
    muster_redact_text(w->scenario->redaction, text); /* before a secret can be cut in half */
    return declare(w, text, is_refuted, kind);
}

void muster_remark(struct muster_world *w, bool is_refuted, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)say(w, MUSTER_GOAL_NOTE, is_refuted, format, arguments);
    va_end(arguments);
}

void muster_remark_shown(struct muster_world *w, bool is_refuted, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    struct muster_goal *g = say(w, MUSTER_GOAL_NOTE, is_refuted, format, arguments);
    va_end(arguments);
    if (g)
        g->is_shown = true;
}

void muster_warn_unless(struct muster_world *w, bool is_refuted, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)say(w, MUSTER_GOAL_WARNING, is_refuted, format, arguments);
    va_end(arguments);
}

void muster_fail_unless(struct muster_world *w, bool is_refuted, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)say(w, MUSTER_GOAL_FAILURE, is_refuted, format, arguments);
    va_end(arguments);
}

bool muster_world_has_emitted(const struct muster_world *w, uint16_t kind)
{
    return w->has_emitted[kind % EMITTED_KINDS];
}

const struct muster_goal *muster_world_goals(const struct muster_world *w)
{
    return w->goals;
}

void muster_goals_add_one(struct muster_goals *all, const struct muster_goal *g)
{
    for (struct muster_goal *slot = all->at; slot < all->at + MUSTER_GOALS_MAX; slot++) {
        uint64_t hash = __atomic_load_n(&slot->hash, __ATOMIC_RELAXED);
        if (hash == 0 && __atomic_compare_exchange_n(&slot->hash, &hash, g->hash, false,
                                                     __ATOMIC_RELAXED, __ATOMIC_RELAXED))
            memcpy(slot->text, g->text, sizeof slot->text);
        else if (hash != g->hash)
            continue;
        if (g->kind != MUSTER_GOAL_CONDITION)
            __atomic_store_n(&slot->kind, g->kind, __ATOMIC_RELAXED);
        if (g->reached)
            __atomic_store_n(&slot->reached, true, __ATOMIC_RELAXED);
        return;
    }
    if (g->kind < MUSTER_GOAL_NOTE || g->kind >= MUSTER_GOAL_WARNING)
        all->overflowed = true;
}

void muster_goals_add(struct muster_goals *all, const struct muster_arena *a)
{
    const struct muster_world *w = (const void *)a->base;
    for (const struct muster_goal *g = w->goals; g; g = g->next)
        muster_goals_add_one(all, g);
}

void muster_goals_remark(struct muster_goals *all, enum muster_goal_kind kind, bool is_refuted,
                         const char *format, ...)
{
    struct muster_digest digest = {0};
    char text[1024];
    va_list arguments;
    assert(kind >= MUSTER_GOAL_NOTE);
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    muster_digest_bytes(&digest, text, strlen(text));
    struct muster_goal g = {.hash = digest.hash | 1, .reached = is_refuted, .kind = (uint8_t)kind};
    set_text(&g, text);
    muster_goals_add_one(all, &g);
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
