/* SPDX-License-Identifier: Apache-2.0 */
/* The timeline: when an entry fires, how long it lasts, what it binds, and which verb reads the
 * rest (sim/verb.h). */
#include "config/yaml/document_write.h"
#include "sim/scenario/fault_keys.h"
#include "sim/scenario/load/load_filter.h"
#include "sim/scenario/load/scenario_inside.h"
#include "sim/verb.h"

#include "config/node/member_names.h"
#include "core/base/text.h"

#include <assert.h>
#include <string.h>

#define KEYS_MAX    96     /* verbs, and the keys of entries */
#define REPEATS_MAX 100000 /* of one entry */

static const char *const after_words[] = {"setup", NULL};

const struct muster_field muster_entry_fields[] = {
    FIELD("at", RANGE, "when it happens; the seed samples a time from a range",
          .example = "30s..33s"),
    FIELD("when", TEXT, "fires on the first occurrence of this event",
          .example = "leader_elected"),
    FIELD("whenever", TEXT, "fires on every occurrence of this event, except during its `for`"),
    FIELD("of", WHO, "with an event: one selector for whom it is about"),
    FILTER_FIELDS,
    FIELD("nth", NUMBER, "with an event: skip the matches before this one, counted from `after`",
          INTO(muster_entry, nth), .least = 1, .most = UINT32_MAX, .otherwise = "1"),
    FIELD("after", TIME, "with an event: not before this time"),
    FIELD("after", WORD, "… or not during a node's `setup` or its image's first start",
          .words = after_words),
    FIELD("until", TIME,
          "with an event: waited for up to this time; with `every` and `at`: repeated as often as "
          "fits from the latest `at` to then",
          .otherwise = "the end"),
    FIELD("then", TIME, "with an event: this long after it", INTO(muster_entry, delay)),
    FIELD("for", TIME, "duration, after which it is undone", INTO(muster_entry, lasts), .least = 1,
          .otherwise = "permanently"),
    FIELD("until_progress", BOOLEAN,
          "instead of `for`: it ends after `duration`, once `majority_works` is checked; with "
          "`whenever`, also at its next firing",
          INTO(muster_entry, until_progress)),
    FIELD("every", TIME, "repeat at this interval", INTO(muster_entry, every),
          .least = 1, .otherwise = "once", .example = "10s"),
    FIELD("count", NUMBER, "with `every`: this many times", INTO(muster_entry, count), .least = 1,
          .most = REPEATS_MAX, .otherwise = "1, or up to `until`"),
    FIELD("as", TEXT,
          "names the first process of its latest firing, for other entries; of a `partition`, the "
          "first on the side with the fewest nodes"),
    FIELD("optional", BOOLEAN,
          "ignore an unmatched selector, a missing event or a lack of effect",
          INTO(muster_entry, optional)),
    {0},
};

/* ---- bindings ---- */

static bool is_bindable(struct loader *l, const struct muster_doc *as)
{
    bool taken = muster_member_names_reserved(as->text) ||
                 find_member(l->s, as->text) != MUSTER_ANY ||
                 find_target(l, as->text) != MUSTER_ANY;
    size_t good =
        strspn(as->text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
    if (taken)
        COMPLAIN(l, as->mark, "'%.40s' means something else already; bind another name", as->text);
    else if (good == 0 || good > MUSTER_NAME_MAX || as->text[good])
        COMPLAIN(l, as->mark, "'%.40s' is no name to bind: 1 to 31 letters, digits and '_'",
                 as->text);
    else
        return true;
    return false;
}

static uint32_t find_binding(const struct loader *l, const char *name)
{
    for (uint32_t i = 0; i < l->bindings; i++) {
        if (strcmp(l->binding[i], name) == 0)
            return i;
    }
    return MUSTER_ANY;
}

/* Before anything else of the timeline, as a name may be used above the entry that binds it. */
void load_bindings(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *timeline = muster_field_value(root, "timeline");
    for (const struct muster_doc *one = timeline ? timeline->first : NULL; one; one = one->next) {
        const struct muster_doc *as = muster_field_value(one, "as");
        if (!as || muster_doc_expect(as, MUSTER_NODE_SCALAR, "a name", l->d) != 0 ||
            !is_bindable(l, as) || find_binding(l, as->text) != MUSTER_ANY)
            continue;
        if (l->bindings == BINDINGS_MAX) {
            COMPLAIN(l, as->mark, "more than %d names are bound", BINDINGS_MAX);
            return;
        }
        l->binding[l->bindings++] = as->text;
    }
}

/* ---- when ---- */

/* `at: 30s` or `at: 30s..33s`. Entries with the same text are told apart by their order, so that
 * the time which a seed draws for one does not depend on other entries. */
static void load_instant(struct loader *l, const struct muster_doc *at, struct muster_entry *e)
{
    muster_time last = 0;
    if (!load_times(l, at, TIME_MAX, &e->at, &last))
        return;
    check_end(l, at, last);
    e->spread = last - e->at;
    for (uint32_t i = 0; e->spread > 0 && i < l->s->entry_count; i++)
        e->same +=
            strcmp(muster_entry_unmasked(&l->s->timeline[i]), muster_entry_unmasked(e)) == 0;
}

static void load_event_trigger(struct loader *l, const struct muster_doc *node,
                               const struct muster_doc *event, struct muster_entry *e)
{
    const struct muster_doc *after = muster_field_value(node, "after"),
                            *at = muster_field_value(node, "at");
    e->when = load_event(l, event);
    e->filter = load_filter(l, node, e->when);
    if (at)
        COMPLAIN(l, at->key_mark,
                 "'at' is a time of its own; an event is waited for from 'after: T' on");
    e->skips_setup = after && after->text && strcmp(after->text, after_words[0]) == 0;
    if (e->skips_setup && !muster_host_of(l->s)->is_setting_up)
        COMPLAIN(l, after->mark, "'after: setup' needs 'process: command' in virtual time");
    if (after && !e->skips_setup &&
        muster_doc_duration(after, 0, TIME_MAX, false, &e->at, l->d) == 0)
        check_end(l, after, e->at);
    const struct muster_doc *until = muster_field_value(node, "until");
    if (until && muster_doc_duration(until, 1, TIME_MAX, false, &e->until, l->d) == 0) {
        check_end(l, until, e->until);
        if (e->until < e->at)
            COMPLAIN(l, until->mark, "'until' is before 'after'");
    }
}

static void load_timing(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    const struct muster_doc *at = muster_field_value(node, "at"),
                            *when = muster_field_value(node, "when");
    const struct muster_doc *whenever = muster_field_value(node, "whenever");
    static const char *const only_events[] = {"after", "then", "peer", "port", "path", "nth",
                                              "function", "line", "stack", "action", "subject",
                                              "calls"};
    if (when && whenever)
        COMPLAIN(l, whenever->key_mark, "'when' and 'whenever' exclude each other");
    if (when || whenever) {
        e->whenever = whenever != NULL;
        load_event_trigger(l, node, whenever ? whenever : when, e);
        return;
    }
    for (size_t i = 0; i < sizeof only_events / sizeof only_events[0]; i++) {
        const struct muster_doc *stray = muster_field_value(node, only_events[i]);
        const bool selects_files = stray && strcmp(stray->key, "path") == 0 &&
                                   muster_doc_get(node, "disk") && !muster_doc_get(node, "crash") &&
                                   !muster_doc_get(node, "files");
        if (stray && !selects_files)
            COMPLAIN(l, stray->key_mark, "'%s' needs 'when: EVENT' or 'whenever: EVENT'",
                     stray->key);
    }
    const struct muster_doc *until = muster_field_value(node, "until");
    if (until && !muster_field_value(node, "every"))
        COMPLAIN(l, until->key_mark,
                 "'until' needs 'when: EVENT' or 'whenever: EVENT', or 'every: T' to repeat the "
                 "entry up to then");
    if (at)
        load_instant(l, at, e);
    else
        COMPLAIN(l, node->mark,
                 "an entry needs 'at: T', or 'when: EVENT' with or without 'after: T'");
}

/* ---- how often ---- */

/* How often an entry happens from `at` to `until`. */
static uint32_t count_until(struct loader *l, const struct muster_doc *until,
                            const struct muster_entry *e)
{
    muster_time end = 0;
    if (muster_doc_duration(until, 1, TIME_MAX, false, &end, l->d) != 0)
        return 1;
    check_end(l, until, end);
    const muster_time at = e->at + e->spread;
    if (end < at)
        COMPLAIN(l, until->mark, "'until' is before 'at'");
    uint64_t times = end < at || e->every == 0 ? 1 : 1 + (end - at) / e->every;
    if (times > REPEATS_MAX)
        COMPLAIN(l, until->mark, "that is more than %d times", REPEATS_MAX);
    return times > REPEATS_MAX ? REPEATS_MAX : (uint32_t)times;
}

/* `every` with `count`, or with `until`. Reports and work items could be repeated before other
 * entries could: what their `every` was allowed to mean then, it means still. */
static void load_repetition(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    const struct muster_doc *every = muster_field_value(node, "every"),
                            *count = muster_field_value(node, "count"),
                            *until = muster_field_value(node, "until");
    bool old = e->verb == MUSTER_DO_ANOMALY || e->verb == MUSTER_DO_WORK;
    if (!count)
        e->count = every && until && e->when == 0 ? count_until(l, until, e) : 1;
    else if (until && every && e->when == 0)
        COMPLAIN(l, until->key_mark, "'count' and 'until' both say when it ends; leave one out");
    if (!every && e->count > 1)
        COMPLAIN(l, node->mark, "'count' needs 'every', such as every: 50ms");
    if (!every)
        return;
    if (!count && !(until && e->when == 0))
        muster_complain(l->d, old ? MUSTER_SEVERITY_WARNING : MUSTER_SEVERITY_ERROR,
                        every->key_mark, "'every' needs an end: say how often, as in count: 20%s%s",
                        e->when == 0 ? ", or up to when, as in until: 60s" : "",
                        old ? "; this happens once" : "");
    if (!old && e->whenever)
        COMPLAIN(l, every->key_mark,
                 "'whenever' happens again by itself; repeat something after 'when' or 'at'");
    if (!old && e->lasts > 0 && e->lasts >= e->every && e->count > 1)
        COMPLAIN(l, every->mark, "the next one begins before 'for' has ended this one");
}

/* ---- what ---- */

static bool has_key(const struct muster_timeline_verb *v, const char *key)
{
    return v->fields && muster_field_find(&(struct muster_field_tables){{v->fields}}, key);
}

/* The verb of an entry; `disk` is both a verb and a key of `crash`, and keys give way. Null: it has
 * none, or, after a complaint, two. */
static const struct muster_timeline_verb *find_verb(struct loader *l, const struct muster_doc *node,
                                                    enum muster_verb_kind *ret_kind)
{
    const struct muster_timeline_verb *found = NULL;
    for (uint32_t i = 0; i < MUSTER_VERB_COUNT; i++) {
        const char *name = muster_verbs[i]->field.key;
        const struct muster_doc *value = muster_doc_get(node, name);
        if (!value || (found && has_key(found, name)))
            continue;
        if (found) {
            COMPLAIN(l, value->key_mark, "'%s' and '%s' in one entry; make two of it",
                     found->field.key, name);
            return NULL;
        }
        found = muster_verbs[i];
        *ret_kind = (enum muster_verb_kind)i;
    }
    return found;
}

static bool is_entry_key(const char *key)
{
    return muster_field_find(&(struct muster_field_tables){{muster_entry_fields}}, key);
}

/* List the verbs that take a key, or all verbs if it is null. Returns how many there are. */
static size_t list_verbs(const char *key, const char *verbs[KEYS_MAX])
{
    size_t n = 0;
    for (uint32_t i = 0; i < MUSTER_VERB_COUNT; i++)
        if (!key || has_key(muster_verbs[i], key))
            verbs[n++] = muster_verbs[i]->field.key;
    verbs[n] = NULL;
    return n;
}

/* A key of an entry without a verb is a misspelt key of all entries, or else meant as the verb. */
static void complain_of_stray_key(struct loader *l, const struct muster_doc *child)
{
    const char *known[KEYS_MAX];
    size_t n = list_verbs(NULL, known);
    const size_t verbs = n;
    for (const struct muster_field *f = muster_entry_fields; f->key; f++) {
        assert(n + 1 < KEYS_MAX);
        known[n++] = f->key;
    }
    known[n] = NULL;
    if (!muster_suggest(child->key, known))
        known[verbs] = NULL;
    struct muster_doc alone = *child;
    alone.next = NULL;
    muster_doc_keys(
        &(struct muster_doc){.kind = MUSTER_NODE_MAPPING, .children = 1, .first = &alone}, known,
        l->d);
}

static void complain_of_verb(struct loader *l, const struct muster_doc *node)
{
    const char *verbs[KEYS_MAX];
    const struct muster_doc *clue = NULL; /* the key that the fewest verbs take */
    const uint32_t errors = l->d->errors;
    size_t fewest = MUSTER_VERB_COUNT;
    for (const struct muster_doc *child = node->first; child; child = child->next) {
        if (is_entry_key(child->key))
            continue;
        const size_t count = list_verbs(child->key, verbs);
        if (count == 0) {
            complain_of_stray_key(l, child);
        } else if (count < fewest) {
            fewest = count;
            clue = child;
        }
    }
    if (l->d->errors > errors)
        return;
    list_verbs(clue ? clue->key : NULL, verbs);
    if (!clue) {
        muster_complain_of_word(l->d, MUSTER_SEVERITY_ERROR, node->mark, "", verbs,
                                "an entry needs a verb, such as crash: leader or partition: "
                                "[[n1], [n2]]");
        return;
    }
    if (fewest > 1) {
        muster_complain_of_word(l->d, MUSTER_SEVERITY_ERROR, clue->key_mark, "", verbs,
                                "'%s' needs a verb", clue->key);
        return;
    }
    const struct muster_timeline_verb *const *verb = muster_verbs;
    while (!has_key(*verb, clue->key))
        verb++;
    const struct muster_field *f = &(*verb)->field;
    if (f->example)
        COMPLAIN(l, clue->key_mark, "'%s' needs the verb '%s', as in %s: %s", clue->key, f->key,
                 f->key, f->example);
    else
        COMPLAIN(l, clue->key_mark, "'%s' needs the verb '%s'", clue->key, f->key);
}

/* Of most verbs `of` belongs to the event; faults of disks and of the store use it without one. */
static void load_of(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    const struct muster_doc *of = muster_field_value(node, "of");
    bool owners = e->verb == MUSTER_DO_STORE || e->verb == MUSTER_DO_DISK;
    if (muster_field_value(node, "when") || muster_field_value(node, "whenever"))
        e->has_of = of && load_selector(l, of, &e->of);
    else if (of && !owners)
        COMPLAIN(l, of->key_mark, "'of' needs 'when: EVENT' or 'whenever: EVENT'");
}

static bool is_text(const struct muster_doc *node, const char *text)
{
    return node && node->kind == MUSTER_NODE_SCALAR && strcmp(node->text, text) == 0;
}

/* Whether a value is "store" or "redis", and no member or binding has that name. */
static bool means_store(const struct loader *l, const struct muster_doc *value)
{
    return (is_text(value, "store") || is_text(value, "redis")) &&
           find_member(l->s, value->text) == MUSTER_ANY &&
           find_binding(l, value->text) == MUSTER_ANY;
}

/* Propose `store: restart` for `redis: restart` and `restart: store`. True after a complaint. */
static bool complain_of_store_fault(struct loader *l, const struct muster_doc *node)
{
    for (const struct muster_doc *one = node->first; one; one = one->next) {
        const bool is_fault = strcmp(one->key, "restart") == 0 || strcmp(one->key, "crash") == 0;
        if (is_fault && means_store(l, one)) {
            COMPLAIN(l, one->mark, "'%s' is for members; did you mean 'store: %s'?", one->key,
                     one->key);
            return true;
        }
        if (strcmp(one->key, "redis") == 0) {
            const char *const *faults = muster_verbs[MUSTER_DO_STORE]->field.words;
            const char *near = one->text ? muster_suggest(one->text, faults) : NULL;
            if (near)
                COMPLAIN(l, one->key_mark, "unknown key 'redis', did you mean 'store: %s'?", near);
            else
                muster_complain_of_word(l->d, MUSTER_SEVERITY_ERROR, one->key_mark, "", faults,
                                        "unknown key 'redis'; write 'store' and a fault, such as "
                                        "store: crash");
            return true;
        }
    }
    return false;
}

static uint32_t load_verb(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    if (complain_of_store_fault(l, node))
        return 1;
    uint32_t errors = l->d->errors;
    const struct muster_timeline_verb *v = find_verb(l, node, &e->verb);
    if (!v) {
        if (l->d->errors == errors)
            complain_of_verb(l, node);
        return 1;
    }
    const struct muster_field verb[] = {v->field, {0}};
    const struct muster_field_tables tables = {{verb, muster_entry_fields, v->fields}};
    const struct muster_doc *value = muster_doc_get(node, v->field.key);
    muster_fields_check(&tables, node, l->d);
    load_of(l, node, e);
    load_repetition(l, node, e);
    if (v->read)
        return v->read(l, node, value, e);
    if (v->fields)
        muster_fields_load(v->fields, node, e, l->d);
    load_selection(l, value, false, &e->who);
    return 1;
}

static uint32_t load_entry(struct loader *l, const struct muster_doc *node, struct muster_entry *e)
{
    if (muster_doc_expect(node, MUSTER_NODE_MAPPING, "an entry such as {at: 30s, crash: leader}",
                          l->d) != 0)
        return 0;
    e->mark = node->mark;
    e->text = render(l, node);
    e->unmasked_text = l->s->redaction ? render_unmasked(l, node) : NULL;
    e->whole_text = muster_document_summary(masked(l, node), &l->memory);
    e->binding = MUSTER_ANY;
    e->optional = l->s->lenient;
    muster_fields_load(muster_entry_fields, node, e, l->d);
    load_timing(l, node, e);
    const struct muster_doc *as = muster_field_value(node, "as");
    if (as && as->kind == MUSTER_NODE_SCALAR)
        e->binding = find_binding(l, as->text);
    const uint32_t count = load_verb(l, node, e);
    if (l->d->errors == 0)
        muster_fault_keys_check(l->s, e, node, l->d);
    return count;
}

/* How many entries a mapping of the timeline becomes: health has one a member. */
static uint32_t count_entries(const struct muster_doc *node)
{
    const struct muster_doc *health = muster_field_value(node, "health");
    return health && health->children > 1 ? health->children : 1;
}

void load_timeline(struct loader *l, const struct muster_doc *root)
{
    uint64_t most = 0;
    const struct muster_doc *timeline =
        muster_field_part(muster_scenario_fields, root, "timeline", l->d);
    for (const struct muster_doc *one = timeline ? timeline->first : NULL; one; one = one->next)
        most += count_entries(one);
    if (most > ENTRIES_MAX) {
        COMPLAIN(l, timeline->mark, "more than %d entries", ENTRIES_MAX);
        return;
    }
    struct muster_entry *entries =
        muster_memory_take(&l->memory, ((size_t)most + 1) * sizeof *entries);
    l->s->timeline = entries;
    for (const struct muster_doc *one = timeline ? timeline->first : NULL; one; one = one->next)
        l->s->entry_count += load_entry(l, one, &entries[l->s->entry_count]);
    /* Records of the faults of `luck` have the index behind the last entry. Properties look their
     * entry up, and find a fault that strikes a member. */
    entries[l->s->entry_count] = (struct muster_entry){
        .text = "luck", .whole_text = "luck", .verb = MUSTER_DO_CRASH, .binding = MUSTER_ANY};
}
