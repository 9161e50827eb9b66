/* SPDX-License-Identifier: Apache-2.0 */
/* Prepares the scenario for the search, and writes the result: removes keys that do not affect the
 * run before, and adds comments, a name and an order of the keys after. */
#include "sim/shrink/search_inside.h"

#include "config/yaml/document_write.h"
#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "core/base/text.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/shrink/failure_rate.h"
#include "sim/trace/stored_failure.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define WIDTH       96
#define DEFENDS_MAX 88
#define HEAD_SIZE   4096
#define HIT_SIZE    96 /* bytes for the names of the processes that an entry hit */

/* ---- before the search ---- */

static const struct muster_property *find_property(const struct search *s)
{
    const struct muster_property *const *all = s->request->registry->properties;
    for (; all && *all; all++) {
        if (strcmp((*all)->name, s->goal.property) == 0)
            return *all;
    }
    return NULL;
}

static const struct muster_doc *list_of_one(const struct muster_doc *item, struct muster_memory *m)
{
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    muster_doc_append(list, NULL, item, m);
    return list;
}

const struct muster_doc *shrink_strip(struct search *s, struct muster_memory *m)
{
    static const char *const not_run[] = {"name", "description", "tags", "seeds", "expect",
                                          "must_reach", "finding", NULL};
    /* A model may lose nodes or inputs that these depend on. */
    static const char *const of_model[] = {"fuzz", "always", "eventually", NULL};
    const bool is_model =
        s->goal.is_free || !shrink_runs_programs(muster_doc_get(s->best.root, "cluster"));
    const struct muster_property *p = find_property(s);
    const struct muster_doc *expect = muster_doc_get(s->best.root, "expect");
    struct muster_doc *root = muster_doc_without(s->best.root, not_run, m);
    const struct muster_doc *failed = muster_doc_child(expect, s->outcome.expectation);
    const struct muster_doc *name = muster_doc_scalar(s->goal.property, false, m);
    if (is_model)
        root = muster_doc_without(root, of_model, m);
    if (is_model && p && !p->by_default)
        muster_doc_append(root, p->class == MUSTER_SAFETY ? "always" : "eventually",
                          list_of_one(name, m), m);
    for (const char *const *key = of_model + 1; is_model && !p && *key; key++) /* a script's own */
        if (muster_entry_is_among(name, muster_doc_get(s->best.root, *key)))
            muster_doc_append(root, *key, list_of_one(name, m), m);
    if (s->goal.expectation && failed)
        muster_doc_append(root, "expect", list_of_one(failed, m), m);
    return root;
}

/* ---- the heading ---- */

struct head {
    char text[HEAD_SIZE];
    size_t used, line;
    bool whole; /* lines are not wrapped, because a command must be easy to copy */
};

/* Append text, wrapped into lines. */
static void put_words(struct head *h, const char *text)
{
    while (*text) {
        size_t word = strcspn(text, " \n"), room = sizeof h->text - 2;
        bool full = h->used - h->line + 1 + word > WIDTH && !h->whole;
        if (h->used > h->line && full && h->used < room) {
            h->text[h->used++] = '\n';
            h->line = h->used;
        } else if (h->used > h->line && h->used < room) {
            h->text[h->used++] = ' ';
        }
        word = word < room - h->used ? word : room - h->used;
        for (size_t i = 0; i < word; i++)
            h->text[h->used++] = text[i];
        text += strcspn(text, " \n");
        text += strspn(text, " \n");
    }
    h->text[h->used] = 0;
}

static void put_line(struct head *h, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void put_line(struct head *h, const char *format, ...)
{
    char text[1400];
    va_list ap;
    va_start(ap, format);
    vsnprintf(text, sizeof text, format, ap);
    va_end(ap);
    if (h->used > 0 && h->used < sizeof h->text - 2) {
        h->text[h->used++] = '\n';
        h->line = h->used;
    }
    put_words(h, text);
}

/* The rule that the run violates, without a full stop. */
static const char *rule_of(const struct search *s, struct muster_memory *m)
{
    const char *own = muster_stored_failure_of(s->goal.property).rule;
    const struct muster_property *p = find_property(s);
    if (own && !s->outcome.is_property)
        return own;
    size_t size = p ? strlen(p->rule) : 0;
    return muster_memory_copy(m, p ? p->rule : "", size - (size > 0 && p->rule[size - 1] == '.'));
}

static void put_heading(const struct search *s, struct head *h, struct muster_memory *m)
{
    const struct muster_shrink_outcome *o = &s->outcome;
    const struct muster_shrink_stats *n = &s->stats;
    const char *output = s->request->output ? s->request->output : "this file";
    const char *program = s->request->program ? s->request->program : "muster";
    muster_time t = o->failed_at;
    const char *rule = rule_of(s, m);
    put_line(h, "Fails: %s%s%s.", s->goal.property, rule[0] ? ". Rule: " : "", rule);
    put_line(h, "Why: %s (at %" PRIu64 ".%03" PRIu64 " s)", o->text, t / MUSTER_SECOND,
             t / MUSTER_MILLISECOND % 1000);
    put_line(h, "From %s, seed %" PRIu64 ": nodes %u -> %u, entries %u -> %u.", s->request->path,
             s->request->seed, (unsigned)n->nodes_before, (unsigned)n->nodes,
             (unsigned)n->entries_before, (unsigned)n->entries);
    if (s->goal.expectation && !s->goal.needs_fault && n->entries > 0)
        put_line(h, "All entries stay, because the expectation may demand a reaction to them.");
    if (s->needs_first_start)
        put_line(h, "It " MUSTER_NEEDS_FIRST_START ".");
    char rate[MUSTER_RATE_TEXT_SIZE];
    muster_rate_describe(&s->rate, rate);
    if (rate[0])
        put_line(h, "Rate: %s.", rate);
    h->whole = true;
    const char *quote = s->request->output && strchr(output, ' ') ? "'" : "";
    put_line(h, "Again: %s run %s%s%s --seed %" PRIu64, muster_path_name(program), quote, output,
             quote, s->best.try.seed);
}

/* ---- comments on entries ---- */

struct remarks {
    const struct search *search;
    const struct muster_doc *timeline;
    char text[48 + sizeof ", " + HIT_SIZE];
};

/* Whether an entry names a role instead of a member. */
static bool is_by_role(const struct muster_doc *item)
{
    static const char *const roles[] = {"leader",   "follower", "followers", "any",
                                        "minority", "majority", "busiest",   "standby", NULL};
    for (const struct muster_doc *child = item->first; child; child = child->next)
        if (muster_word_is_one_of(child->text, roles))
            return true;
    return false;
}

/* Write "hits n1, n2". If there are many names, write the first ones and the number of the others.
 * Empty if the entry hit no process. */
static void write_hit(const struct muster_shrink_outcome *o, uint32_t item, char text[HIT_SIZE])
{
    const size_t room = HIT_SIZE - sizeof ", and 4294967295 more";
    size_t used = 0;
    uint32_t more = 0;
    text[0] = 0;
    for (uint32_t p = 0; p < MUSTER_PROCESSES_MAX; p++) {
        if (!(o->item[item].hit[p / 64] >> p % 64 & 1))
            continue;
        if (more > 0 || used + strlen(o->name[p]) + 5 >= room)
            more++;
        else
            used += (size_t)snprintf(text + used, room - used, "%s%s", used > 0 ? ", " : "hits ",
                                     o->name[p]);
    }
    if (more > 0)
        snprintf(text + used, HIT_SIZE - used, " and %u more", (unsigned)more);
}

static const char *comment_on(void *cookie, const struct muster_doc *node)
{
    struct remarks *x = cookie;
    const struct muster_shrink_outcome *o = &x->search->outcome;
    uint32_t i = 0;
    const struct muster_doc *item = x->timeline ? x->timeline->first : NULL;
    while (item && item != node) {
        item = item->next;
        i++;
    }
    if (!item || i >= MUSTER_SHRINK_ITEMS_MAX || o->item[i].at == MUSTER_NEVER)
        return NULL;
    bool waits = shrink_waits(item);
    char hit[HIT_SIZE] = "";
    if (is_by_role(item))
        write_hit(o, i, hit);
    muster_time t = o->item[i].at;
    char when[48] = "";
    if (waits)
        snprintf(when, sizeof when, "at %" PRIu64 ".%03" PRIu64 " s", t / MUSTER_SECOND,
                 t / MUSTER_MILLISECOND % 1000);
    snprintf(x->text, sizeof x->text, "%s%s%s", when, waits && hit[0] ? ", " : "", hit);
    return x->text[0] ? x->text : NULL;
}

/* ---- after the search ---- */

static const char *make_name(const struct search *s, const char *suffix, struct muster_memory *m)
{
    static const char good[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-";
    char name[100];
    const struct muster_doc *own = muster_doc_get(s->request->root, "name");
    const char *from = own && own->text ? own->text : muster_path_name(s->request->path);
    snprintf(name, sizeof name - 8, "%s", from);
    if (!own && strstr(name, ".yaml"))
        *strstr(name, ".yaml") = 0;
    for (char *c = name; *c; c++)
        *c = strchr(good, *c) ? *c : '_';
    strncat(name, suffix, sizeof name - strlen(name) - 1);
    return muster_memory_copy(m, name, strlen(name));
}

/* The text of `description`. A rule that is too long is only in the heading. */
static const char *make_defends(const struct search *s, struct muster_memory *m)
{
    char text[400];
    const struct muster_doc *own = muster_doc_get(s->request->root, "description");
    if (s->goal.expectation && own && own->text)
        return own->text;
    int size = snprintf(text, sizeof text, "%s, %s", s->goal.property, rule_of(s, m));
    if (size > DEFENDS_MAX || !rule_of(s, m)[0])
        snprintf(text, sizeof text, "%s", s->goal.property);
    return muster_memory_copy(m, text, strlen(text));
}

/* Sort keys by a given order. Other keys come last. */
static const struct muster_doc *sort_keys(const struct muster_doc *mapping,
                                          const char *const *order, struct muster_memory *m)
{
    struct muster_doc *all = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (const char *const *key = order; *key; key++) {
        const struct muster_doc *one = muster_doc_get(mapping, *key);
        if (one)
            muster_doc_append(all, *key, one, m);
    }
    for (const struct muster_doc *one = mapping->first; one; one = one->next) {
        if (!muster_doc_get(all, one->key))
            muster_doc_append(all, one->key, one, m);
    }
    return all;
}

/* Without the bug the run is another one: an entry may find no leader or wait for its event in
 * vain, and a named property may never be put to the test. That must not fail the scenario. */
static bool needs_leniency(const struct search *s)
{
    return s->rate.seeds > 0 || shrink_timeline(s) || muster_doc_get(s->best.root, "always") ||
           muster_doc_get(s->best.root, "eventually");
}

/* The seed that is known to fail comes first. */
static const struct muster_doc *make_seeds(const struct search *s, struct muster_memory *m)
{
    char text[48];
    const uint64_t first = s->best.try.seed, last = first + s->rate.seeds - 1;
    if (s->rate.seeds <= 1)
        return muster_doc_of_number(first, m);
    snprintf(text, sizeof text, "%" PRIu64 "..%" PRIu64, first,
             last < MUSTER_INTEGER_MAX ? last : MUSTER_INTEGER_MAX);
    return muster_doc_scalar(text, false, m);
}

static void append_must_reach(const struct search *s, struct muster_doc *root,
                              struct muster_memory *m)
{
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    if (s->outcome.is_property)
        muster_doc_append_text(list, NULL, s->goal.property, m);
    if (shrink_items(s) > 0)
        muster_doc_append_text(list, NULL, "timeline", m);
    if (list->first)
        muster_doc_append(root, "must_reach", list, m);
}

/* Give the result a name and its seed, and sort its keys as people write them. None of this changes
 * the run, so it needs no try, for which there may be no time left. */
static const struct muster_doc *sort_result(const struct search *s, struct muster_memory *m)
{
    static const char *const order[] = {"duration",    "stretch",    "cluster",  "network",
                                        "clocks",      "store",      "disk",     "health",
                                        "targets",     "assumptions", "events_max", "workload",
                                        "fuzz",        "timeline",   "expect",   NULL};
    static const char *const of_cluster[] = {"process",    "nodes", "voters",
                                             "electorate", "next",  NULL};
    static const char *const replaced[] = {"version", "name", "description", "seeds", "lenient",
                                           "tags", "must_reach", NULL};
    const struct muster_doc *best = sort_keys(s->best.root, order, m);
    struct muster_doc *root = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append(root, "version", muster_doc_get(best, "version"), m);
    muster_doc_append_text(root, "name", make_name(s, "-shrunk", m), m);
    muster_doc_append_text(root, "description", make_defends(s, m), m);
    muster_doc_append(root, "seeds", make_seeds(s, m), m);
    if (needs_leniency(s))
        muster_doc_append_text(root, "lenient", "true", m);
    if (s->rate.seeds > 0)
        append_must_reach(s, root, m);
    for (const struct muster_doc *one = best->first; one; one = one->next) {
        const bool is_cluster = strcmp(one->key, "cluster") == 0;
        if (!muster_word_is_one_of(one->key, replaced))
            muster_doc_append(root, one->key, is_cluster ? sort_keys(one, of_cluster, m) : one, m);
    }
    return root;
}

static bool is_loaded(const void *, const struct muster_shrink_outcome *o)
{
    return o->loaded;
}

/* A script's words may name a line of the try's file. Copy them with the result's path instead. */
static void relocate(char *to, size_t room, const char *from, const char *output)
{
    const char *at = strstr(from, MUSTER_SHRINK_PATH ":");
    struct muster_text text = muster_text_in(to, room);
    if (at) {
        size_t before = (size_t)(at - from);
        muster_text_add_bytes(&text, (struct muster_bytes){(const uint8_t *)from, before});
        muster_text_add(&text, output);
        from = at + strlen(MUSTER_SHRINK_PATH);
    }
    muster_text_add(&text, from);
}

/* A verdict may name a line of the script in the scenario. Run the file as it was written, with its
 * heading, and take the line from there. False if the verdict was right already. */
static bool correct_line(struct search *s, const struct muster_shrink_result *ret)
{
    const struct muster_shrink_ops *ops = s->request->ops;
    const char *output = s->request->output ? s->request->output : MUSTER_SHRINK_PATH;
    struct muster_shrink_try try = s->best.try;
    struct muster_shrink_outcome o;
    char quote[sizeof o.evidence.quote];
    try.text = ret->text;
    try.size = ret->size;
    if (ops->run(ops->cookie, &try, 1, is_loaded, NULL, &o, &s->stats.runs) != 0)
        return false;
    relocate(quote, sizeof quote, o.evidence.quote, output);
    if (!muster_shrink_fails(&o) || strcmp(quote, s->outcome.evidence.quote) == 0)
        return false;
    memcpy(s->outcome.evidence.quote, quote, sizeof quote);
    relocate(s->outcome.text, sizeof s->outcome.text, o.text, output);
    return true;
}

static void set_identity(struct search *s)
{
    struct muster_finding f = muster_finding_of(s->request->root);
    f.scenario = f.scenario ? f.scenario : make_name(s, "", &s->best.memory);
    f.property = s->goal.property;
    f.identity = s->outcome.identity;
    f.message = s->outcome.text;
    f.evidence = s->outcome.evidence;
    s->best.root = muster_finding_set(s->best.root, &f, s->bounds.own_entries, &s->best.memory);
}

static void write_result(struct search *s, struct muster_memory *m,
                         struct muster_shrink_result *ret)
{
    set_identity(s);
    struct head head = {.used = 0};
    struct remarks x = {.search = s, .timeline = shrink_timeline(s)};
    const struct muster_document_style style = {.head = head.text,
                                                .comment = comment_on,
                                                .cookie = &x};
    put_heading(s, &head, m);
    muster_inert_comment(head.text);
    ret->text = muster_document_write(s->best.root, &style, m, &ret->size);
    ret->seed = s->best.try.seed;
}

void shrink_describe(const struct search *s, struct muster_shrink_result *ret)
{
    ret->outcome = s->outcome;
    ret->shortcuts = s->best.try.shortcuts;
    ret->needs_first_start = s->needs_first_start;
    ret->rate = s->rate;
    ret->stats = s->stats;
}

void shrink_finish(struct search *s, struct muster_memory *m, struct muster_shrink_result *ret)
{
    s->best.root = sort_result(s, &s->best.memory);
    const bool names_line = strstr(s->outcome.evidence.quote, MUSTER_SHRINK_PATH ":");
    write_result(s, m, ret);
    for (uint32_t i = 0; names_line && i < 3 && correct_line(s, ret); i++)
        write_result(s, m, ret); /* a longer heading moves the line again */
    shrink_describe(s, ret);
}
