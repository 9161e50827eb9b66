/* SPDX-License-Identifier: Apache-2.0 */
/* Warnings: what loads, and yet does nothing. */
#include "sim/document/document_parts.h"
#include "sim/expected_window.h"
#include "sim/judge/all_runs/idle_checks.h"
#include "sim/scenario/load/scenario_inside.h"
#include "sim/secrets/redaction.h"
#include "sim/verb.h"

#include <string.h>

#define WARN(d, mark, ...) muster_complain(d, MUSTER_SEVERITY_WARNING, mark, __VA_ARGS__)

static bool same_item(const struct muster_selection *a, uint32_t i,
                      const struct muster_selection *b, uint32_t j)
{
    if (a->at[i].is_endpoint != b->at[j].is_endpoint)
        return false;
    if (a->at[i].is_endpoint)
        return a->at[i].endpoint.kind == b->at[j].endpoint.kind &&
               a->at[i].endpoint.index == b->at[j].endpoint.index;
    return a->at[i].selector.kind == b->at[j].selector.kind &&
           a->at[i].selector.index == b->at[j].selector.index;
}

bool selections_overlap(const struct muster_selection *a, const struct muster_selection *b)
{
    for (uint32_t i = 0; i < a->count; i++) {
        for (uint32_t j = 0; j < b->count; j++) {
            if (same_item(a, i, b, j))
                return true;
        }
    }
    return false;
}

static bool is_used(const struct muster_link_rule *rule)
{
    bool foreign = (rule->a.kind == MUSTER_AT_HEALTH && rule->b.kind == MUSTER_AT_MEMBER &&
                    rule->a.index != rule->b.index) ||
                   (rule->b.kind == MUSTER_AT_HEALTH && rule->a.kind == MUSTER_AT_MEMBER &&
                    rule->a.index != rule->b.index);
    bool member = rule->a.kind == MUSTER_AT_MEMBER || rule->b.kind == MUSTER_AT_MEMBER;
    return member && !foreign;
}

bool link_is_stream(const struct muster_link_rule *rule)
{
    return rule->a.kind != MUSTER_AT_MEMBER || rule->b.kind != MUSTER_AT_MEMBER;
}

void lint_link(const struct muster_link_rule *rule, struct muster_mark mark,
               struct muster_diagnostics *d)
{
    const struct muster_link_config *link = &rule->link;
    if (rule->a.kind == MUSTER_AT_STORE && rule->b.kind == MUSTER_AT_STORE)
        WARN(d, mark, "replication ignores this link: delay it with `lag`, or use a partition");
    else if (!is_used(rule))
        WARN(d, mark, "nothing ever travels over this link");
    else if (link_is_stream(rule) && (link->loss_ppm || link->duplicate_ppm || link->reorder_ppm))
        WARN(d, mark,
             "loss, duplicate and reorder do nothing to a stream; only node to node is datagrams");
}

static void lint_entry(const struct muster_scenario *s, uint32_t i, struct muster_diagnostics *d)
{
    const struct muster_entry *e = &s->timeline[i];
    if (e->when != 0 && muster_time_add(e->at, e->delay) >= s->duration)
        WARN(d, e->mark, "this entry can never fire: it is armed when the scenario ends");
    else if (e->at >= s->duration)
        WARN(d, e->mark, "this entry fires when the scenario ends");
    else if (e->when == 0 && e->count > 1 && e->at + (e->count - 1) * e->every >= s->duration)
        WARN(d, e->mark, "only %llu of %u times come before the end",
             (unsigned long long)((s->duration - e->at - 1) / e->every + 1), (unsigned)e->count);
    if (muster_verbs[e->verb]->warn && !e->optional)
        muster_verbs[e->verb]->warn(s, i, d);
}

/* Whether an action can ever be asked for: by a trigger, or as our own process is told of it. */
static bool is_run(const struct muster_scenario *s, const char *action)
{
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->verb == MUSTER_DO_TRIGGER && strcmp(e->order.text, action) == 0)
            return true;
        if (e->verb == MUSTER_DO_WORK && strcmp(e->work.action, action) == 0)
            return true;
    }
    return may_run_action(s, action) || strcmp(action, "default") == 0;
}

static bool is_spoken_of(const struct muster_scenario *s, uint32_t binding)
{
    for (uint32_t i = 0; i < s->expect_count; i++) {
        const struct muster_expectation *x = &s->expect[i];
        if (x->has_who && x->who.kind == MUSTER_SELECT_NAMED && x->who.index == binding)
            return true;
        if (x->window && x->window->has_who && x->window->who.kind == MUSTER_SELECT_NAMED &&
            x->window->who.index == binding)
            return true;
        for (uint32_t j = 0; j < x->leader_count; j++)
            if (x->leaders[j].kind == MUSTER_SELECT_NAMED && x->leaders[j].index == binding)
                return true;
    }
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        bool of = e->has_of && e->of.kind == MUSTER_SELECT_NAMED && e->of.index == binding;
        struct muster_selected named = {.selector = {MUSTER_SELECT_NAMED, binding}};
        const struct muster_selection one = {&named, 1};
        bool there = selections_overlap(&e->who, &one);
        for (uint32_t j = 0; e->verb == MUSTER_DO_PARTITION && j < e->partition.sides; j++)
            there = there || selections_overlap(&e->partition.side[j], &one);
        for (uint32_t j = 0; e->verb == MUSTER_DO_LINK && e->ends && j < 2; j++)
            there = there || selections_overlap(&e->ends[j], &one);
        if (e->verb == MUSTER_DO_STORE)
            there = there || selections_overlap(&e->store.stay, &one);
        if (e->verb == MUSTER_DO_SWITCHOVER)
            there = there || selections_overlap(&e->switchover.to, &one);
        if (e->verb == MUSTER_DO_REQUEST || e->verb == MUSTER_DO_TELL)
            there = there || selections_overlap(&e->order.member, &one);
        if (of || there)
            return true;
    }
    return false;
}

static bool is_variable_read(const struct muster_scenario *s, const char *name)
{
    const size_t size = strlen(name);
    for (const struct muster_source *file = s->sources.first; file; file = file->next)
        for (const char *at = file->text; (at = strstr(at, "${")); at += 2)
            if (strncmp(at + 2, name, size) == 0 && (at[2 + size] == '}' || at[2 + size] == ':'))
                return true;
    return false;
}

/* A fragment may define variables for other scenarios, so only the file's own count. */
static void lint_variables(const struct muster_scenario *s, const char *key,
                           struct muster_diagnostics *d)
{
    const struct muster_doc *all = muster_doc_get(s->root, key);
    for (const struct muster_doc *v = all ? all->first : NULL; v; v = v->next)
        if (v->key_mark.source == s->sources.first && !is_variable_read(s, v->key))
            WARN(d, v->key_mark, "this variable is unused: no file reads ${%s}", v->key);
}

/* After these edits, a finding would pass although its bug is still there. */
static void lint_finding(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    const struct muster_doc *one = muster_doc_child(muster_doc_get(s->root, "must_reach"), 0);
    for (; one && s->entry_count == 0; one = one->next)
        if (strcmp(one->text, "timeline") == 0)
            WARN(d, one->mark, "'must_reach' lists the %s, but it has no entries", one->text);

    const char *names[MUSTER_JUDGED_MAX + 1] = {NULL};
    for (uint32_t i = 0; i < s->property_count; i++)
        names[i] = s->properties[i].property->name;
    one = muster_doc_get(muster_doc_get(s->root, "finding"), "property");
    /* Not every failure is a property's, so only a near miss is suspect. */
    const char *near =
        one && !muster_word_is_one_of(one->text, names) ? muster_suggest(one->text, names) : NULL;
    if (near)
        WARN(d, one->mark, "the scenario does not check '%.60s', did you mean '%s'?", one->text,
             near);
}

void muster_scenario_lint(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    struct muster_mark whole = {s->sources.first, 0, 0};
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        lint_entry(s, i, d);
        if (e->binding != MUSTER_ANY && !is_spoken_of(s, e->binding))
            WARN(d, e->mark, "nothing refers to '%s', which is bound here",
                 s->bindings[e->binding]);
    }
    for (uint32_t i = 0; i < s->link_count; i++)
        lint_link(&s->links[i], whole, d);
    for (uint32_t i = 0; i < s->target_count; i++) {
        if (!is_run(s, s->target[i].runs))
            WARN(d, whole, "target '%s' waits for action '%s', which nothing runs",
                 s->target[i].name, s->target[i].runs);
    }
    for (uint32_t i = 0; i < s->health_count; i++) {
        if (s->health[i].at >= s->duration)
            WARN(d, whole, "health of %s changes after the end", s->names[s->health[i].member]);
    }
    for (uint32_t i = 0; i < s->expect_count; i++)
        lint_expectation(s, &s->expect[i], d);
    lint_variables(s, "env", d);
    lint_variables(s, "parameters", d);
    lint_keys(s, d);
    lint_assumptions(s, d);
    lint_finding(s, d);
    if (muster_host_of(s)->lint)
        muster_host_of(s)->lint(s, d);
    if (muster_system_of(s)->lint)
        muster_system_of(s)->lint(s, d);
    for (uint32_t i = 0; i < d->count; i++)
        muster_redact_text(s->redaction, d->at[i].text);
}
