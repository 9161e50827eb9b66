/* SPDX-License-Identifier: Apache-2.0 */
/* See must_reach.h. Codes count from 1: first the entries, then the properties. */
#include "sim/judge/all_runs/must_reach.h"

#include "config/yaml/memory.h"
#include "sim/judge/all_runs/exercised.h"
#include "sim/verb.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

bool muster_entry_took_effect(const struct muster_scenario *s, uint32_t entry, uint8_t deeds)
{
    return (deeds & MUSTER_ENTRY_ACTED) ||
           ((deeds & MUSTER_ENTRY_FIRED) && !muster_entry_idle(s, entry, true) &&
            muster_verbs[s->timeline[entry].verb]->hits == MUSTER_HITS_ANY);
}

uint32_t muster_scenario_property_index(const struct muster_scenario *s, const char *name)
{
    for (uint32_t i = s->property_count; i-- > 0;) /* a user's comes after a built-in namesake */
        if (strcmp(s->properties[i].property->name, name) == 0)
            return i;
    return s->property_count;
}

/* The entry's own field does not tell, because `lenient` sets it, too. */
static bool says_optional(const struct muster_doc *item)
{
    struct muster_diagnostics unheard = {0};
    const struct muster_doc *node = muster_doc_get(item, "optional");
    bool optional = false;
    return node && muster_doc_boolean(node, &optional, &unheard) == 0 && optional;
}

static bool is_same_place(struct muster_mark a, struct muster_mark b)
{
    return a.source == b.source && a.line == b.line && a.column == b.column;
}

bool muster_entry_says_optional(const struct muster_scenario *s, const struct muster_entry *e)
{
    const struct muster_doc *timeline = muster_doc_get(s->root, "timeline");
    for (const struct muster_doc *item = timeline->first; item; item = item->next)
        if (is_same_place(item->mark, e->mark))
            return says_optional(item);
    return e->optional;
}

static uint32_t unreached_entry(const struct muster_scenario *s, const uint8_t *deeds)
{
    const struct muster_doc *timeline = muster_doc_get(s->root, "timeline");
    uint32_t code = 0, i = 0;
    for (const struct muster_doc *item = timeline ? timeline->first : NULL; item && code == 0;
         item = item->next) {
        const uint32_t first = i; /* an item may have become several entries */
        bool reached = false;
        for (; i < s->entry_count && is_same_place(s->timeline[i].mark, item->mark); i++)
            reached |= muster_entry_took_effect(s, i, deeds[i]);
        if (i > first && !reached && !says_optional(item))
            code = first + 1;
    }
    return code;
}

uint32_t muster_unreached_among(const struct muster_scenario *s, const uint8_t *deeds,
                                const uint64_t *exercised)
{
    const struct muster_doc *list = muster_doc_get(s->root, "must_reach");
    uint32_t code = 0;
    for (const struct muster_doc *one = list ? list->first : NULL; one && !code; one = one->next) {
        const uint32_t i = muster_scenario_property_index(s, one->text);
        if (i == s->property_count) /* the loader allows only `timeline` */
            code = unreached_entry(s, deeds);
        else if (!muster_exercised_has(exercised, i))
            code = s->entry_count + i + 1;
    }
    return code;
}

uint32_t muster_unreached(const struct muster_arena *a, const struct muster_scenario *s,
                          const struct muster_verdict *v)
{
    struct muster_memory memory = {0};
    if (!muster_doc_get(s->root, "must_reach"))
        return 0;
    uint8_t *deeds = muster_memory_take(&memory, s->entry_count + 1);
    muster_world_entries(a, deeds);
    const uint32_t code = muster_unreached_among(s, deeds, v->judged);
    muster_memory_free(&memory);
    return code;
}

void muster_unreached_describe(const struct muster_scenario *s, uint32_t code, char *text,
                               size_t size)
{
    assert(code > 0 && code <= s->entry_count + s->property_count);
    if (code <= s->entry_count)
        snprintf(text, size, "this entry never fired, or had no effect: %s",
                 s->timeline[code - 1].text);
    else
        snprintf(text, size, "%s was never exercised",
                 s->properties[code - 1 - s->entry_count].property->name);
}
