/* SPDX-License-Identifier: Apache-2.0 */
/* See command_matches.h. */
#include "sim/hosts/command/output/command_matches.h"

#include "config/yaml/fields.h"
#include "sim/document/document_parts.h"
#include "sim/hosts/command/output/forbidden_lines.h"
#include "sim/judge/expect/forbidden_events.h"
#include "sim/judge/verdict.h"
#include "sim/match/pattern.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"

#include <ctype.h>
#include <stdio.h>

#define GOAL_SIZE sizeof((struct muster_goal *)0)->text

void service_matches_see(struct service_matches *m, const struct muster_world *w, uint32_t node,
                         uint16_t kind)
{
    const uint32_t note = (uint32_t)kind - MUSTER_EVENT_NOTE - MUSTER_NOTE_CUSTOM;
    const struct muster_service_config *config = muster_service_config_of(w, node);
    uint32_t i = 0;
    while (muster_service_config_at(w->scenario, i) != config) {
        i++;
        assert(i < sizeof m->of / sizeof *m->of);
    }
    m->of[i].has_started |= kind == MUSTER_IN_START;
    m->of[i].has_led |= kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED;
    if (note < MUSTER_SERVICE_NOTES_MAX)
        m->of[i].notes[note / 8] |= (uint8_t)(1U << note % 8);
}

static bool has_note(const struct config_matches *m, uint32_t note)
{
    return m->notes[note / 8] >> note % 8 & 1;
}

/* A run that ends early says nothing about a pattern, unless it has failed for lack of a match. */
static bool was_due(const struct muster_world *w, const char *key, const char *name)
{
    const struct world_failure *f = judge_failure(w);
    const bool is_leads = strcmp(key, "leads") == 0;
    if (!f || muster_cause_traits(f->cause).code != MUSTER_RUN_UNMET)
        return !w->failed;
    const struct muster_evidence *e = &f->evidence;
    if (w->now >= w->end)
        return true;
    if (e->reason == MUSTER_REASON_EVENT_COUNT && e->record[0] == 0) /* not one too many */
        return strcmp(e->subject, *name ? name : is_leads ? "leader_elected" : "job_done") == 0;
    return is_leads && (e->reason == MUSTER_REASON_NO_LEADER || f->cause == MUSTER_CAUSE_TIMELINE);
}

static const struct muster_doc *pattern_of(const struct muster_service_config *c, const char *key,
                                           const char *name)
{
    if (strcmp(key, "events.") == 0)
        return c->events ? muster_field_value(c->events, name) : NULL;
    return muster_field_value(c->keys, *key ? key : name);
}

/* A pattern that a config inherits belongs to its group: one match in either is enough. */
static const struct muster_service_config *
owner_of(const struct muster_scenario *s, uint32_t config, const char *key, const char *name)
{
    const struct muster_service_config *own = muster_service_config_at(s, config), *c;
    const struct muster_doc *pattern = pattern_of(own, key, name);
    for (uint32_t i = 0; pattern && (c = muster_service_config_at(s, i)) != own; i++) {
        const struct muster_doc *other = c->group == own->group ? pattern_of(c, key, name) : NULL;
        if (muster_doc_equals(other, pattern))
            return c;
    }
    return own;
}

static void describe(const struct muster_scenario *s, uint32_t config, const char *key,
                     const char *name, char goal[GOAL_SIZE])
{
    char owner[64] = "";
    const struct muster_service_config *c = owner_of(s, config, key, name);
    const char *group = s->groups[c->group].name, *variant = s->config_names[c->variant];
    if (group && variant)
        (void)snprintf(owner, sizeof owner, " of config '%.20s' of '%.20s'", variant, group);
    else if (group || variant)
        (void)snprintf(owner, sizeof owner, " of %s '%.48s'", group ? "group" : "config",
                       group ? group : variant);
    (void)snprintf(goal, GOAL_SIZE, "`%.7s%.64s`%s" SERVICE_UNMATCHED, key, name, owner);
}

static void declare(struct muster_world *w, uint32_t config, const char *key, const char *name,
                    bool has_matched)
{
    char goal[GOAL_SIZE];
    describe(w->scenario, config, key, name, goal);
    if (has_matched || was_due(w, key, name))
        muster_pattern_goal(w, goal, has_matched);
}

static bool is_in_name(char c)
{
    return isalnum((unsigned char)c) || c == '_';
}

static uint32_t count_in(const char *text, const char *name)
{
    uint32_t count = 0;
    for (const char *at = text; (at = strstr(at, name)); at++)
        count += (at == text || !is_in_name(at[-1])) && !is_in_name(at[strlen(name)]);
    return count;
}

/* Nothing but its declaration names an event, and no `check` program reads the trace. */
static bool is_unused(const struct muster_scenario *s, const struct muster_doc *pattern,
                      const char *name)
{
    uint32_t mentions = 0;
    for (const struct muster_source *file = s->sources.first; file; file = file->next)
        mentions += count_in(file->text, name);
    return mentions == 1 + count_in(pattern->text, name) &&
           !muster_service_config_at(s, 0)->check.word[0];
}

/* An included file may offer an event that this scenario has no use for. */
static bool is_only_offered(const struct muster_scenario *s, const struct muster_doc *pattern,
                            const char *name)
{
    return pattern->mark.source != s->root->mark.source && is_unused(s, pattern, name);
}

static void note_if_unused(struct muster_world *w, const struct muster_doc *pattern)
{
    const struct muster_scenario *s = w->scenario;
    if (!s->lenient && pattern->mark.source == s->root->mark.source &&
        is_unused(s, pattern, pattern->key))
        muster_remark(w, false, "the event '%s' occurred, but no check uses it; `never: [%s]` "
                                "would forbid it", pattern->key, pattern->key);
}

static bool is_forbidden(const struct muster_scenario *s, uint32_t note)
{
    for (uint32_t i = 0; i < s->expect_count; i++) {
        const struct muster_expectation *e = &s->expect[i];
        if (e->kind == MUSTER_EXPECT_EVENT && e->max == 0 &&
            e->event == MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM + note)
            return true;
    }
    return muster_event_is_forbidden(s, (uint16_t)(MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM + note));
}

static void demand_one_line(struct muster_world *w, const struct muster_doc *pattern)
{
    struct muster_pattern compiled;
    if (!muster_pattern_compile(&compiled, pattern->text))
        muster_memory_short(); /* the loader has compiled it, too */
    if (muster_pattern_spans_lines(&compiled))
        muster_fail_unless(w, false,
                           "the event '%s' is forbidden, but cannot occur: its pattern needs a "
                           "line break, CR or NUL, and each line is matched alone, without them; "
                           "match only one line",
                           pattern->key);
    muster_pattern_free(&compiled);
}

void service_matches_declare(const struct service_matches *m, struct muster_world *w)
{
    const char *const *names = w->scenario->process->note_names;
    const struct muster_service_config *c;
    for (uint32_t i = 0; (c = muster_service_config_at(w->scenario, i)); i++) {
        const struct config_matches *seen = &m->of[i];
        if (!seen->has_started)
            continue;
        if (!w->failed)
            forbidden_lines_expect(w, c);
        if (muster_service_can_lead(c))
            declare(w, i, "leads", "", seen->has_led);
        if (c->acts)
            declare(w, i, "acts", "", has_note(seen, MUSTER_SERVICE_JOB_DONE - MUSTER_NOTE_CUSTOM));
        for (uint32_t note = 0; c->events && names[note]; note++) {
            const struct muster_doc *pattern = muster_field_value(c->events, names[note]);
            if (pattern && has_note(seen, note))
                note_if_unused(w, pattern);
            else if (pattern && is_forbidden(w->scenario, note))
                demand_one_line(w, pattern);
            /* A search drops `expect` and merges files, so the goal must count as reached. A
             * finding has the events of a whole scenario, but only the faults of one bug. */
            if (pattern)
                declare(w, i, "events.", names[note],
                        has_note(seen, note) || is_forbidden(w->scenario, note) ||
                            is_only_offered(w->scenario, pattern, names[note]) ||
                            (!w->failed && muster_doc_get(w->scenario->root, "finding")));
        }
    }
}

static const struct muster_doc *find_key(const struct muster_scenario *s, uint32_t config,
                                         const char *prefix, const struct muster_doc *mapping,
                                         const char *goal)
{
    for (const struct muster_doc *one = mapping ? mapping->first : NULL; one; one = one->next) {
        char text[GOAL_SIZE];
        describe(s, config, prefix, one->key, text);
        if (strncmp(text, goal, strlen(text)) == 0)
            return one;
    }
    return NULL;
}

static const struct muster_doc *find_pattern(const struct muster_scenario *s, const char *goal)
{
    const struct muster_service_config *c;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++) {
        const struct muster_doc *found = find_key(s, i, "", c->keys, goal);
        if (found || (found = find_key(s, i, "events.", c->events, goal)))
            return found;
    }
    return NULL;
}

struct muster_mark service_matches_locate(const struct muster_scenario *s, const char *goal)
{
    const struct muster_doc *pattern = find_pattern(s, goal);
    return pattern ? pattern->key_mark : s->root->mark;
}
