/* SPDX-License-Identifier: Apache-2.0 */
/* Properties: the default ones, those a scenario names, what it takes for granted. */
#include "sim/document/document_parts.h"
#include "sim/document/search_keys.h"
#include "sim/history/history_properties.h"
#include "sim/history/workload.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/judge/allowed.h"
#include "sim/judge/expect/forbidden_events.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/match/event_names.h"
#include "sim/scenario/load/scenario_inside.h"

#include <string.h>

/* Those that the members' script declares, or those of real programs; else null. */
static const struct muster_property *const *own_properties(const struct loader *l)
{
    const struct muster_host *host = muster_host_of(l->s);
    return host->properties ? host->properties(l->s) : l->s->rules;
}

/* A user's properties follow the built-in ones, and take their names. */
static const struct muster_property *find_in(const struct muster_property *const *p,
                                             const char *name)
{
    const struct muster_property *last = NULL;
    for (; p && *p; p++)
        last = strcmp((*p)->name, name) == 0 ? *p : last;
    return last;
}

static const struct muster_property *find_property(const struct loader *l, const char *name)
{
    const struct muster_property *own = find_in(own_properties(l), name);
    return own ? own : find_in(l->registry->properties, name);
}

static uint32_t count_properties(const struct loader *l)
{
    uint32_t n = 0;
    for (const struct muster_property *const *p = l->registry->properties; p && *p; p++)
        n++;
    for (const struct muster_property *const *p = own_properties(l); p && *p; p++)
        n++;
    return n;
}

/* False for a history property that the scenario's workload does not provide. */
static bool fits_workload(const struct loader *l, const struct muster_property *p)
{
    const struct muster_workload *load = l->s->workload;
    for (enum muster_history_rule rule = 0; rule < MUSTER_HISTORY_RULES; rule++)
        if (p == &muster_history_properties[rule])
            return load && muster_model_has_rule(load->model.kind, rule) &&
                   (rule != MUSTER_RULE_NO_DUPLICATE || !load->write || load->lists_once);
    return load || p != &muster_clients_progress;
}

static bool is_implicit(const char *name)
{
    static const char *const implicit[] = {"no_crash", "no_livelock", "determinism", NULL};
    return muster_word_is_one_of(name, implicit);
}

/* Append the names of those that may be listed for a class, or for any if it is null. */
static void offer(const struct loader *l, const struct muster_property *const *p,
                  const enum muster_property_class *class, const char **names, uint32_t *count)
{
    for (; p && *p; p++)
        if ((!class || (*p)->class == *class) && fits_workload(l, *p) &&
            find_property(l, (*p)->name) == *p)
            names[(*count)++] = (*p)->name;
}

/* class: that of the list in which the name stands; null if any will do. */
static const struct muster_property *load_name(struct loader *l, const struct muster_doc *node,
                                               const enum muster_property_class *class)
{
    if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "the name of a property", l->d) != 0)
        return NULL;
    const struct muster_property *found = find_property(l, node->text);
    if (found && !fits_workload(l, found))
        COMPLAIN(l, node->mark, "'%s' needs a 'workload' with a suitable model", found->name);
    if (found)
        return found;
    if (is_implicit(node->text)) {
        COMPLAIN(l, node->mark, "'%s' is checked in every run and is not named", node->text);
        return NULL;
    }
    uint32_t n = 0;
    const char **names = muster_memory_take(&l->memory, (count_properties(l) + 1) * sizeof *names);
    offer(l, own_properties(l), class, names, &n);
    offer(l, l->registry->properties, class, names, &n);
    complain_unknown(l, node, "property", names);
    return NULL;
}

static struct muster_property_use *use(struct loader *l, struct muster_property_use *all,
                                       const struct muster_property *property)
{
    for (uint32_t i = 0; i < l->s->property_count; i++) {
        if (all[i].property == property)
            return &all[i];
    }
    struct muster_property_use *new = &all[l->s->property_count++];
    new->property = property;
    return new;
}

static void load_list(struct loader *l, const struct muster_doc *root, const char *key,
                      enum muster_property_class class, struct muster_property_use *all)
{
    const struct muster_doc *list = muster_field_part(muster_scenario_fields, root, key, l->d);
    for (const struct muster_doc *one = list ? list->first : NULL; one; one = one->next) {
        const struct muster_property *p = load_name(l, one, &class);
        if (!p)
            continue;
        if (p->class != class)
            COMPLAIN(l, one->mark, "'%s' is %s; list it under '%s'", p->name,
                     p->class == MUSTER_SAFETY ? "a safety property" : "a liveness property",
                     p->class == MUSTER_SAFETY ? "always" : "eventually");
        if (allow_drops_rule(l->s, p->name))
            COMPLAIN(l, one->mark, "'allow' turns '%s' off; remove one of the two", p->name);
        use(l, all, p)->named = true;
    }
}

static void load_assumptions(struct loader *l, const struct muster_doc *root)
{
#define X(id, name, what) name,
    static const char *const names[] = {MUSTER_ASSUMPTIONS(X) NULL};
#undef X
    for (uint32_t i = 0; names[i]; i++)
        l->s->assumptions |= UINT32_C(1) << i;
    const struct muster_doc *mapping =
        muster_field_part(muster_scenario_fields, root, "assumptions", l->d);
    if (!mapping)
        return;
    for (uint32_t i = 0; names[i]; i++) {
        bool holds = true;
        const struct muster_doc *node = muster_field_value(mapping, names[i]);
        if (node)
            muster_doc_boolean(node, &holds, l->d);
        if (!holds)
            l->s->assumptions &= ~(UINT32_C(1) << i);
    }
}

/* muster's own properties ask for epochs and leases, which a lock in a script need not have: those
 * of the script are judged instead, and what the scenario names. */
static void use_defaults(struct loader *l, struct muster_property_use *all)
{
    const struct muster_property *errors = muster_host_of(l->s)->error_property;
    const bool own = muster_host_of(l->s)->properties && own_properties(l);
    for (const struct muster_property *const *p = l->registry->properties; p && *p; p++) {
        if (own ? *p == errors : (*p)->by_default)
            use(l, all, *p);
    }
    for (const struct muster_property *const *p = own_properties(l); p && *p; p++)
        if ((*p)->by_default)
            use(l, all, *p);
}

/* Real programs that tell what they believe are judged by `one_leader`. A file that expects a
 * failure is not: two leaders would end its runs before that failure. */
static void use_one_leader(struct loader *l, struct muster_property_use *all)
{
    const struct muster_host *host = muster_host_of(l->s);
    if (!host->implies_one_leader || l->s->expect_failure)
        return;
    const struct muster_property *one_leader = find_property(l, "one_leader");
    if (one_leader && host->implies_one_leader(l->s))
        use(l, all, one_leader);
}

/* The same holds for the fencing tokens of a model, and for a finding of another property. */
static void use_tokens(struct loader *l, const struct muster_doc *root,
                       struct muster_property_use *all)
{
    const struct muster_property *p = muster_host_of(l->s)->token_property;
    const struct muster_doc *found = muster_doc_get(muster_doc_get(root, "finding"), "property");
    if (p && !l->s->expect_failure && (!found || (found->text && !strcmp(found->text, p->name))) &&
        muster_scenario_property_index(l->s, p->name) == l->s->property_count)
        use(l, all, p);
}

/* PROPERTY, or {PROPERTY: sometimes}. */
static void load_expected_failure(struct loader *l, const struct muster_doc *root,
                                  struct muster_property_use *all)
{
    static const char *const words[] = {"always", "sometimes", NULL};
    const struct muster_doc *failure = muster_field_value(root, "expect_failure");
    if (!failure)
        return;
    struct muster_doc name = *failure;
    if (failure->kind == MUSTER_NODE_MAPPING && failure->children == 1) {
        uint32_t word = 0;
        name = (struct muster_doc){.text = failure->first->key, .mark = failure->first->key_mark};
        muster_doc_word(failure->first, words, &word, l->d);
        l->s->fails_sometimes = word == 1;
    }
    if ((l->s->expect_failure = load_name(l, &name, NULL)))
        use(l, all, l->s->expect_failure);
}

static void warn_of_shadowing(struct loader *l, const struct muster_doc *root)
{
    static const char *const verdicts[] = {"no_crash",       "no_livelock", "determinism",
                                           "limits",         "events_max",  "expect",
                                           "expect_failure", "timeline",    NULL};
    const struct muster_doc *process = muster_doc_get(muster_doc_get(root, "cluster"), "process");
    for (const struct muster_property *const *p = own_properties(l); p && *p; p++) {
        const struct muster_property *other = find_in(l->registry->properties, (*p)->name);
        bool shadows = other && other != *p && fits_workload(l, other);
        for (const char *const *name = verdicts; *name; name++)
            shadows |= strcmp(*name, (*p)->name) == 0;
        if (shadows)
            muster_complain(
                l->d, MUSTER_SEVERITY_WARNING, (process ? process : root)->mark,
                "the script's property '%s' hides the built-in check of that name: rename it",
                (*p)->name);
    }
}

/* A model's rules count as named, so a run that does not exercise them fails. */
static void use_model(struct loader *l, struct muster_property_use *all)
{
    for (size_t rule = 0; rule < MUSTER_HISTORY_RULES; rule++) {
        const struct muster_property *p = &muster_history_properties[rule];
        if (fits_workload(l, p) && !allow_drops_rule(l->s, p->name))
            use(l, all, p)->named = true;
    }
}

/* These come last, so that they hide no more specific failure. Naming `recovery` turns it on. */
static void use_final_checks(struct loader *l, const struct muster_doc *root,
                             struct muster_property_use *all)
{
    struct muster_scenario *s = l->s;
    for (uint32_t i = 0; i < s->property_count; i++)
        if (all[i].property == &muster_recovery_property && muster_recovery_applies(root) &&
            s->recovery == MUSTER_RECOVERY_UNSTATED)
            s->recovery = MUSTER_RECOVERY_REQUIRED;
    if (s->recovery == MUSTER_RECOVERY_REQUIRED)
        use(l, all, &muster_recovery_property);
    if (s->tolerance)
        use(l, all, &muster_majority_property);
    if (s->final_count > 0)
        use(l, all, &muster_finally_property)->named = true;
    if (s->workload && s->workload->command_count > 0)
        use(l, all, &muster_workload_runs)->named = true;
}

static void use_forbidden_events(struct loader *l, const struct muster_doc *root,
                                 struct muster_property_use *all)
{
    const struct muster_doc *list = muster_field_part(muster_scenario_fields, root, "never", l->d);
    for (const struct muster_doc *one = list ? list->first : NULL; one; one = one->next) {
        const uint16_t kind = load_event(l, one);
        if (l->d->errors == 0 && !scenario_event_reaches_properties(l->s, kind))
            muster_complain(l->d, MUSTER_SEVERITY_WARNING, one->mark,
                            "'never' cannot fail for '%s', which this process never emits",
                            one->text);
        use(l, all, &muster_no_forbidden_event);
    }
}

static const char *const *list_reachable(struct loader *l)
{
    const char **names = muster_memory_take(&l->memory, (l->s->property_count + 2) * sizeof *names);
    uint32_t n = 0;
    names[n++] = "timeline";
    for (uint32_t i = 0; i < l->s->property_count; i++)
        if (find_property(l, l->s->properties[i].property->name))
            names[n++] = l->s->properties[i].property->name;
    return names;
}

static void check_must_reach(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *list =
        muster_field_part(muster_scenario_fields, root, "must_reach", l->d);
    for (const struct muster_doc *one = list ? list->first : NULL; one; one = one->next) {
        const bool is_name = one->kind == MUSTER_NODE_SCALAR;
        if (is_name && strcmp(one->text, "timeline") == 0)
            continue;
        if (is_name && !find_property(l, one->text) && !is_implicit(one->text))
            complain_unknown(l, one, "property", list_reachable(l));
        else if (load_name(l, one, NULL) &&
                 muster_scenario_property_index(l->s, one->text) == l->s->property_count)
            COMPLAIN(l, one->mark, "'%s' is not checked; list it under 'always' or 'eventually'",
                     one->text);
    }
}

void load_properties(struct loader *l, const struct muster_doc *root)
{
    const size_t implied = MUSTER_HISTORY_RULES + 5; /* a registry need not list these */
    struct muster_property_use *all =
        muster_memory_take(&l->memory, (count_properties(l) + implied) * sizeof *all);
    l->s->properties = all;
    if (muster_host_of(l->s)->script_suffix || !muster_host_of(l->s)->properties)
        warn_of_shadowing(l, root);
    use_defaults(l, all);
    load_list(l, root, "always", MUSTER_SAFETY, all);
    use_forbidden_events(l, root, all);
    use_model(l, all);
    load_list(l, root, "eventually", MUSTER_LIVENESS, all);
    load_assumptions(l, root);
    load_expected_failure(l, root, all);
    use_one_leader(l, all);
    use_tokens(l, root, all);
    use_final_checks(l, root, all);
    check_must_reach(l, root);
    if (l->s->property_count > MUSTER_JUDGED_MAX)
        COMPLAIN(l, root->mark,
                 "%u properties would be checked, and %d is the most: name fewer, or "
                 "have fewer by default in this program",
                 (unsigned)l->s->property_count, MUSTER_JUDGED_MAX);
}
