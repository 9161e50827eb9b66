/* SPDX-License-Identifier: Apache-2.0 */
/* Makes entries from YAML: the timeline of a scenario, that of a corpus file, or a hook's text. */
#include "sim/fuzz/plan/plan_inside.h"

#include "sim/judge/all_runs/must_reach.h"
#include "sim/world/observe/event_filter.h"

#include <string.h>

static void read_timing(struct muster_plan_entry *e, const struct muster_entry *from)
{
    e->fault = (uint8_t)muster_fault_of(from);
    e->when.at = from->at;
    e->when.event = from->when;
    e->when.whenever = from->whenever;
    e->own = from->has_of;
    e->when.until = from->until;
    e->when.then = from->delay;
    e->when.nth = from->nth;
    e->lasts = from->lasts;
    e->every = from->every;
    e->count = from->count;
}

/* Express a trigger in terms of the frame's scenario, whose script may have changed since `s` was
 * written. False if it no longer has the event. */
static bool read_trigger(struct muster_plan_entry *e, const struct muster_plan *p,
                         const struct muster_scenario *s, const struct muster_entry *from)
{
    if (from->has_of && from->of.kind == MUSTER_SELECT_MEMBER && from->of.index < s->members) {
        e->when.of = (uint16_t)(from->of.index + 1);
        e->own = false;
    }
    if (e->when.event < NOTE(CUSTOM))
        return true;
    const char *name = s->process->note_names[e->when.event - NOTE(CUSTOM)];
    uint32_t i = 0;
    while (p->notes[i] && strcmp(p->notes[i], name) != 0)
        i++;
    e->when.event = (uint16_t)(NOTE(CUSTOM) + i);
    return p->notes[i] != NULL;
}

/* Whether this key of an entry is a filter that the trigger has taken. */
static bool read_filter(struct muster_entry_trigger *t, const struct muster_doc *node)
{
    uint64_t port;
    if (!t->event || !node->text || muster_doc_is_null(node))
        return false;
    if (strcmp(node->key, "path") == 0 && strlen(node->text) < sizeof t->path) {
        memcpy(t->path, node->text, strlen(node->text) + 1);
        return true;
    }
    if (strcmp(node->key, "stack") == 0 && strlen(node->text) < sizeof t->stack) {
        memcpy(t->stack, node->text, strlen(node->text) + 1);
        return true;
    }
    if (strcmp(node->key, "calls") == 0 && strlen(node->text) < sizeof t->calls) {
        memcpy(t->calls, node->text, strlen(node->text) + 1);
        return true;
    }
    if (strcmp(node->key, "action") == 0 && strlen(node->text) < sizeof t->action) {
        memcpy(t->action, node->text, strlen(node->text) + 1);
        return true;
    }
    if (strcmp(node->key, "port") != 0 ||
        muster_text_parse_u64(muster_text_bytes(node->text), &port) != 0)
        return false;
    t->port = (uint16_t)port;
    return true;
}

static bool read_keys(struct muster_plan_entry *e, const struct muster_doc *node)
{
    static const char *const timing[] = {"at",  "after", "when",  "whenever", "of",  "then",
                                         "for", "until", "every", "count",    "nth", NULL};
    for (const struct muster_doc *child = node->first; child; child = child->next)
        if (!muster_word_is_one_of(child->key, timing) && !read_filter(&e->when, child) &&
            !entry_add_doc(e, child))
            return false;
    return true;
}

/* How many entries the loader makes of one item of a timeline. */
static uint32_t loaded_count(const struct muster_doc *node)
{
    const struct muster_doc *health = muster_doc_get(node, "health");
    return health && health->children > 1 ? health->children : 1;
}

/* ---- the scenario's own ---- */

void plan_read_given(struct muster_plan *base, struct muster_plan_frame *f)
{
    const struct muster_doc *timeline = muster_doc_get(f->scenario->root, "timeline");
    if (!timeline)
        return;
    struct muster_plan_entry *all =
        muster_memory_take(&f->memory, timeline->children * sizeof *all);
    const struct muster_plan_entry **by_time =
        muster_memory_take(&f->memory, timeline->children * sizeof *by_time);
    uint32_t count = 0, loaded = 0;
    for (const struct muster_doc *node = timeline->first; node; node = node->next) {
        struct muster_plan_entry *e = &all[count];
        uint32_t at = count++;
        e->given = node;
        read_timing(e, &f->scenario->timeline[loaded]);
        loaded += loaded_count(node);
        for (; at > 0 && by_time[at - 1]->when.at > e->when.at; at--)
            by_time[at] = by_time[at - 1];
        by_time[at] = e;
    }
    base->given = (struct muster_plan_given){.entry = all, .by_time = by_time, .count = count};
}

/* Quotes do not count, because writing may add them. */
static bool is_same(const struct muster_doc *a, const struct muster_doc *b)
{
    if (a->kind != b->kind || a->children != b->children)
        return false;
    if (a->text)
        return strcmp(a->text, b->text) == 0 || (muster_doc_is_null(a) && muster_doc_is_null(b));
    for (a = a->first, b = b->first; a; a = a->next, b = b->next)
        if ((a->key && strcmp(a->key, b->key) != 0) || !is_same(a, b))
            return false;
    return true;
}

/* Whether this is one of the given entries, of which `seen` precede it. */
static bool match_given(struct muster_plan_given *given, uint32_t seen,
                        const struct muster_doc *node)
{
    for (uint32_t i = 0; seen < given->count && i < given->count; i++) {
        if (is_same(given->entry[(seen + i) % given->count].given, node)) {
            given->is_sorted |= i > 0;
            return true;
        }
    }
    return false;
}

/* ---- generated ones ---- */

static bool read_generated(struct muster_plan *p, const struct muster_scenario *s,
                           const struct muster_doc *node, const struct muster_entry *from,
                           uint32_t given_after)
{
    struct muster_plan_entry e = {.given_after = given_after};
    /* muster_plan_mutate may change the event, which its filter would not fit. */
    const bool has_filter = from->filter && (!from->filter->action || from->filter->has_subject);
    if (!plan_runs_programs(p) && (has_filter || from->nth > 0))
        return false;
    read_timing(&e, from);
    e.early = e.when.at < muster_time_min(p->first, PLAN_FIRST);
    if (!read_keys(&e, node) || (p->scenario && !read_trigger(&e, p, s, from)))
        return false;
    if (plan_is_tail(p, &e))
        return true; /* checked first, because a full plan has such entries, too */
    if (plan_room(p) == 0)
        return false;
    p->entry[p->count++] = e;
    return true;
}

bool plan_read_entries(struct muster_plan *p, const struct muster_scenario *s)
{
    uint32_t loaded = 0, seen = 0;
    for (const struct muster_doc *node = muster_doc_child(muster_doc_get(s->root, "timeline"), 0);
         node; node = node->next) {
        if (match_given(&p->given, seen, node))
            seen++;
        else if (!read_generated(p, s, node, &s->timeline[loaded], p->given.count - seen))
            return false;
        loaded += loaded_count(node);
    }
    return seen == p->given.count;
}

uint64_t muster_plan_effective(const struct muster_plan *p, const struct muster_scenario *s,
                               const struct muster_arena *a)
{
    struct muster_memory m = {0};
    uint8_t *deeds = muster_memory_take(&m, s->entry_count + 1);
    const struct muster_doc *node = muster_doc_child(muster_doc_get(s->root, "timeline"), 0);
    uint64_t effective = 0;
    muster_world_entries(a, deeds);
    for (uint32_t i = 0, position = 0, loaded = 0; i < p->count; position++, node = node->next) {
        assert(node && loaded < s->entry_count);
        if (plan_position(p, i) == position)
            effective |= (uint64_t)muster_entry_took_effect(s, loaded, deeds[loaded]) << i++;
        loaded += loaded_count(node);
    }
    muster_memory_free(&m);
    return effective;
}

/* A text that is not YAML becomes an unknown key, so that the campaign reports it. */
static bool parse_keys(struct muster_plan_entry *e, const char *text)
{
    struct muster_memory m = {0};
    struct muster_sources sources = {.sealed = true};
    struct muster_document doc;
    const struct plan_scalar mapping = plan_format("{%s}", text);
    bool fits = strlen(mapping.text) == strlen(text) + 2;
    if (muster_document_parse(&doc,
                              muster_source_add(&sources, "add_faults", mapping.text,
                                                strlen(mapping.text)),
                              NULL, muster_memory_take(&m, sizeof(struct muster_diagnostics))) == 0)
        for (const struct muster_doc *node = doc.root->first; node; node = node->next)
            fits &= entry_add_doc(e, node);
    if (e->keys.size == 0)
        fits &= ENTRY_SET(e, WORD(text, ""));
    muster_document_free(&doc);
    muster_sources_free(&sources);
    muster_memory_free(&m);
    return fits;
}

bool muster_plan_add_fault(struct muster_plan *p, enum muster_fault kind, muster_time at,
                           muster_dur duration, const char *text)
{
    struct muster_plan_entry e = {.fault = (uint8_t)kind, .when.at = at, .lasts = duration};
    if (plan_room(p) == 0 || !(p->allowed >> kind & 1) || !parse_keys(&e, text))
        return false;
    p->entry[p->count++] = e;
    return true;
}
