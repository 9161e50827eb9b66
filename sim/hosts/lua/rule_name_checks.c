/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the names in properties with those that can occur: see rule_names.h. */
#include "sim/hosts/lua/rule_names.h"

#include "sim/document/document_parts.h"
#include "sim/hosts/lua/event_table.h"
#include "sim/match/event_names.h"
#include "sim/scenario/load/scenario_inside.h"
#include "sim/world/observe/goals.h"
#include "trace/words.h"

#include <ctype.h>
#include <string.h>

#define NAMES_MAX  4096
#define WORDS_MAX  64 /* values of one argument that have a word */
#define LENGTH_MAX 64 /* of the part of a name that is compared */
#define NAME_BYTES "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

static const uint16_t kinds = MUSTER_EVENT_KINDS;

/* The real names among which one use is looked up. */
struct names {
    const struct muster_scenario *s;
    struct muster_memory memory;
    uint32_t count;
    const char *at[NAMES_MAX + 1];
};

static const struct rule_name *first_use(const struct muster_scenario *s)
{
    const struct muster_script_config *c = s->rules_script;
    if (!c && muster_process_is_script(s->process))
        c = s->config;
    return c && c->script ? c->script->names : NULL;
}

static bool compares(const struct rule_name *n, const char *field)
{
    return n->use == RULE_COMPARES && strcmp(n->field, field) == 0;
}

static bool same_property(const struct rule_name *n, const char *property)
{
    return strcmp(n->property, property) == 0;
}

/* ---- the real names ---- */

/* A duplicate only takes space, and looking for one is slow: the shrinker lints every try. */
static void add(struct names *x, const char *name)
{
    const bool has_space = x->count < NAMES_MAX / 2;
    if (name && (has_space || (x->count < NAMES_MAX && !muster_word_is_one_of(name, x->at))))
        x->at[x->count++] = name;
}

/* Without the suffix that says how to print it; null if the event has no such argument. */
static const char *argument_of(struct names *x, uint16_t kind, int index)
{
    const struct muster_event_type *type = muster_event_type(kind);
    const char *name = type ? type->arg[index] : "";
    return name[0] ? muster_memory_copy(&x->memory, name, strcspn(name, ":")) : NULL;
}

/* The scenario's own come first, and so win a tie for the nearest. */
static void add_events(struct names *x)
{
    for (const char *const *own = x->s->process->note_names; own && *own; own++) {
        add(x, *own);
        add(x, muster_text_joined("muster.", *own, &x->memory)); /* one that it hides */
    }
    add(x, "end");
    for (uint16_t kind = 1; kind < kinds; kind++)
        add(x, scenario_event_name(x->s, kind));
}

/* only: the kind whose arguments count; 0: all. */
static void add_fields(struct names *x, uint16_t only)
{
    for (const char *const *field = script_event_fields; *field; field++)
        add(x, *field);
    for (uint16_t kind = 1; kind < kinds; kind++)
        for (int i = 0; i < 4 && (!only || kind == only); i++)
            add(x, argument_of(x, kind, i));
}

static void add_words(struct names *x, const char *field)
{
    const struct muster_words none = {0};
    for (struct muster_record r = {.kind = 1}; r.kind < kinds; r.kind++) {
        const struct muster_event_type *type = muster_event_type(r.kind);
        for (int i = 0; type && i < 4; i++)
            for (uint64_t v = 0; v < WORDS_MAX && strcmp(type->arg[i], field) == 0; v++)
                add(x, muster_word_of(&r, field, v, &none));
    }
}

/* Adds none if the field may have any value. */
static void add_values(struct names *x, const char *field)
{
    static const char *const enumerated[] = {"result",  "mode",    "reason",   "how", "cause",
                                             "outcome", "circuit", "decision", NULL};
    const struct muster_scenario *s = x->s;
    const struct muster_system *system = muster_system_of(s);
    if (strcmp(field, "event") == 0) {
        add_events(x);
    } else if (strcmp(field, "action") == 0 && system->action_name) {
        for (uint32_t c = 0; c < s->config_count; c++)
            for (uint32_t i = 0; system->action_name(s->configs[c], i); i++)
                add(x, system->action_name(s->configs[c], i));
    } else if (strcmp(field, "member") == 0) {
        uint32_t count;
        const char *const *all = muster_world_endpoints(s, &x->memory, &count);
        for (uint32_t i = 0; i < count; i++)
            add(x, all[i]);
    } else if (muster_word_is_one_of(field, enumerated)) {
        add_words(x, field);
    }
}

/* Whether a file of the scenario assigns to a name, or has it other than in a read. */
static bool may_be_set(const struct muster_scenario *s, const char *name)
{
    for (const struct muster_source *file = s->sources.first; file; file = file->next) {
        for (const char *at = file->text; (at = strpbrk(at, NAME_BYTES));) {
            const size_t length = strspn(at, NAME_BYTES);
            const char *next = at + length + strspn(at + length, " ");
            if (length == strlen(name) && memcmp(at, name, length) == 0 &&
                (strspn(next, "=") == 1 || (at > file->text && at[-1] != '.')))
                return true;
            at += length;
        }
    }
    return false;
}

/* ---- the nearest ---- */

/* The number of letters to insert and delete, which favors names that extend each other. */
static size_t distance(const char *a, const char *b)
{
    const size_t length = strnlen(b, LENGTH_MAX);
    size_t common[LENGTH_MAX + 1] = {0};
    for (const char *at = a; *at; at++) {
        for (size_t i = 1, diagonal = 0; i <= length; i++) {
            const size_t above = common[i];
            if (tolower((unsigned char)*at) == tolower((unsigned char)b[i - 1]))
                common[i] = diagonal + 1;
            else if (common[i - 1] > above)
                common[i] = common[i - 1];
            diagonal = above;
        }
    }
    return strlen(a) + length - 2 * common[length];
}

static const char *nearest(const struct names *x, const char *name)
{
    static const char *const synonyms[][2] = {
        {"node", "member"}, {"time", "at"},    {"type", "event"},        {"kind", "event"},
        {"name", "event"},  {"ok", "success"}, {"succeeded", "success"}, {"term", "epoch"}};
    const char *best = x->at[0];
    for (size_t i = 0; i < sizeof synonyms / sizeof *synonyms; i++)
        if (strcmp(name, synonyms[i][0]) == 0 && muster_word_is_one_of(synonyms[i][1], x->at))
            return synonyms[i][1];
    for (uint32_t i = 1; i < x->count; i++)
        if (distance(name, x->at[i]) < distance(name, best))
            best = x->at[i];
    return best;
}

/* ---- when the scenario loads ---- */

static void lint_value(struct names *x, const struct rule_name *n, struct muster_diagnostics *d)
{
    const uint16_t kind = compares(n, "event") ? scenario_event_kind(x->s, n->value) : 0;
    /* One rule may serve clusters of several sizes, and scenarios that declare other events. */
    const bool is_shared = n->is_in_module || (muster_doc_runs_programs(x->s->root) &&
                                               n->mark.source != x->s->sources.first);
    const bool is_guess = compares(n, "member") ||
                          (compares(n, "event") && is_shared && muster_host_of(x->s)->properties);
    add_values(x, n->field);
    if (x->count > 0 && !muster_word_is_one_of(n->value, x->at))
        muster_complain(d, is_guess ? MUSTER_SEVERITY_NOTE : MUSTER_SEVERITY_WARNING, n->mark,
                        "'%.40s' tests for the %s '%.60s', which cannot occur; did you mean '%s'?",
                        n->property, n->field, n->value, nearest(x, n->value));
    else if (kind && !scenario_event_reaches_properties(x->s, kind))
        muster_note_once(d, n->mark, "'%.40s' tests for the event '%s', which this process never "
                         "emits", n->property, n->value);
}

static void lint_field(struct names *x, const struct rule_name *n, struct muster_diagnostics *d)
{
    for (const struct rule_name *other = first_use(x->s); other; other = other->next) {
        if (!same_property(other, n->property) || !compares(other, "event"))
            continue;
        add_fields(x, scenario_event_kind(x->s, other->value));
        if (muster_word_is_one_of(n->field, x->at))
            return;
    }
    const bool names_events = x->count > 0;
    add_fields(x, 0);
    if (!muster_word_is_one_of(n->field, x->at))
        muster_complain(d, MUSTER_SEVERITY_WARNING, n->mark,
                        "'%.40s' reads the field '%.60s', which no event has; did you mean '%s', "
                        "or an argument such as e[1]?",
                        n->property, n->field, nearest(x, n->field));
    else if (names_events)
        muster_note_once(d, n->mark, "'%.40s' reads the field '%s', which the events that it "
                         "names do not have", n->property, n->field);
}

/* Only a note, because a script may compute its keys. One with a digit is often a node's name. */
static void lint_argument(struct names *x, const struct rule_name *n, struct muster_diagnostics *d)
{
    if (!strpbrk(n->field, "0123456789") && !may_be_set(x->s, n->field))
        muster_note_once(d, n->mark, "'%.40s' reads the field '%.60s', which nothing seems to set",
                         n->property, n->field);
}

static bool is_written(const struct muster_scenario *s, const char *field)
{
    for (const struct rule_name *n = first_use(s); n; n = n->next)
        if (n->use == RULE_WRITES && strcmp(n->field, field) == 0)
            return true;
    return false;
}

void rule_names_lint(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    /* Shrinking may remove what a finding's other rules name. */
    if (muster_doc_get(s->root, "finding"))
        return;
    for (const struct rule_name *n = first_use(s); n; n = n->next) {
        if (is_written(s, n->field))
            continue;
        struct names x = {.s = s};
        if (n->use == RULE_COMPARES)
            lint_value(&x, n, d);
        else if (n->use == RULE_READS)
            lint_field(&x, n, d);
        else if (n->use == RULE_LISTS_NODES)
            muster_complain(d, MUSTER_SEVERITY_WARNING, n->mark,
                            "'%.40s' takes the nodes for a list, which is always empty; did you "
                            "mean 'pairs'?", n->property);
        else
            lint_argument(&x, n, d);
        muster_memory_free(&x.memory);
    }
}

/* ---- during a run ---- */

/* Actions may share a bit, which only loses a note. */
static uint64_t bit_of(const char *action)
{
    struct muster_digest d = {0};
    muster_digest_bytes(&d, action, strlen(action));
    return UINT64_C(1) << d.hash % 64;
}

uint64_t rule_action_bits(const struct muster_world *w, const struct muster_record *r)
{
    const bool is_known = !r->action || muster_system_of(muster_world_scenario(w))->action_name;
    return is_known ? 0 : bit_of(r->action->name);
}

void rule_names_finish(struct muster_world *w, uint64_t actions)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    if (muster_system_of(s)->action_name)
        return;
    for (const struct rule_name *n = first_use(s); n; n = n->next) {
        const bool is_unknown_event = compares(n, "event") && !muster_host_of(s)->properties;
        if (!same_property(n, muster_world_judging(w)->name) ||
            !(is_unknown_event || compares(n, "action")))
            continue;
        const uint16_t kind = is_unknown_event ? scenario_event_kind(s, n->value) : 0;
        const bool has_occurred = is_unknown_event ? !kind || muster_world_has_emitted(w, kind)
                                                   : (actions & bit_of(n->value)) != 0;
        if (has_occurred || s->lenient) /* only a search tries enough to say "never" */
            muster_remark(w, has_occurred, "'%s' tests for the %s '%s', which no run had",
                          n->property, n->field, n->value);
    }
}
