/* SPDX-License-Identifier: Apache-2.0 */
/* Steps on keys and values: remove keys, and simplify values. */
#include "sim/shrink/search_inside.h"
#include "sim/system.h"

#include <string.h>

#define NODES  4096 /* the most nodes of a document that the steps look at */
#define SECOND MUSTER_SECOND

/* The nodes of a document; each comes before its children. */
struct walk {
    const struct muster_doc *node[NODES];
    const struct muster_doc *item[NODES]; /* the fault that has it; set by collect_mild */
    uint32_t count;
};

/* An electorate stays whole, because other voters would be another change. */
static bool is_electorate(const struct muster_doc *node)
{
    return node->key && (strcmp(node->key, "next") == 0 || strcmp(node->key, "electorate") == 0) &&
           node->kind != MUSTER_NODE_SCALAR;
}

/* A change of luck stays whole, too: without its seed it would be a span. */
static bool stays_whole(const struct muster_doc *node)
{
    return is_electorate(node) ||
           (!node->key && node->kind == MUSTER_NODE_MAPPING && muster_doc_get(node, "seed"));
}

/* The config of a real program says what runs and how it is observed. */
static bool describes_program(const struct muster_doc *parent, const struct muster_doc *node)
{
    static const char *const keys[] = {"config", "configs", "groups", "commands", "secrets", NULL};
    return muster_word_is_one_of(node->key, keys) && shrink_runs_programs(parent);
}

/* What the members run is no detail: without it, the scenario is about other code. */
static bool is_process(const struct muster_doc *node)
{
    static const char *const keys[] = {"process", "script", "modules", NULL};
    return muster_word_is_one_of(node->key, keys) &&
           !(node->text && muster_system_named(node->text) == muster_default_system);
}

/* True for a key that gives the members more room, and for a section with one. The failing run may
 * end before it needs the room; without the bug it goes on. The date stays as well: without it,
 * an invalid certificate could fail the same property. */
static bool gives_room(const struct muster_doc *node)
{
    static const char *const keys[] = {"file_kib", "memory_kib", "date", NULL};
    bool gives = muster_word_is_one_of(node->key, keys);
    for (const struct muster_doc *child = node->first; child && !gives; child = child->next)
        gives = gives_room(child);
    return gives;
}

static void collect(struct walk *w, const struct muster_doc *node)
{
    for (const struct muster_doc *child = node->first; child && !stays_whole(node);
         child = child->next) {
        if (w->count == NODES)
            return;
        if (is_process(child) || describes_program(node, child))
            continue;
        w->node[w->count++] = child;
        collect(w, child);
    }
}

/* Collect the nodes that steps may remove or simplify. The named properties and expectations must
 * stay, because they fail. Another step removes entries. */
static void collect_removable(struct walk *w, const struct muster_doc *root)
{
    static const char *const kept[] = {"version",    "always",   "eventually", "expect",
                                       "events_max", "workload", "trace_payloads", "never",
                                       "finally",    "recovery", "strict", "tolerates", "prepare",
                                       "allow",      "recurs",   NULL};
    w->count = 0;
    for (const struct muster_doc *child = root->first; child; child = child->next) {
        bool whole = (strcmp(child->key, "timeline") != 0 || !child->first) &&
                     strcmp(child->key, "cluster") != 0 && strcmp(child->key, "duration") != 0;
        if (muster_word_is_one_of(child->key, kept))
            continue;
        if (whole && w->count < NODES)
            w->node[w->count++] = child;
        if (strcmp(child->key, "timeline") == 0) {
            for (const struct muster_doc *one = child->first; one; one = one->next)
                collect(w, one);
        } else {
            collect(w, child);
        }
    }
}

static void add_node(struct walk *w, const struct muster_doc *node, const struct muster_doc *item)
{
    if (!node || w->count == NODES)
        return;
    w->item[w->count] = item;
    w->node[w->count++] = node;
}

/* Other settings describe the user's system, and their defaults may be harsher. */
static void collect_surroundings(struct walk *w, const struct search *s)
{
    const struct muster_doc *luck = muster_doc_get(s->best.root, "schedule");
    const struct muster_doc *network = muster_doc_get(s->best.root, "network");
    const struct muster_doc *clocks = muster_doc_get(s->best.root, "clocks");
    const bool is_sampled = s->bounds.has_sampled_surroundings;
    add_node(w, luck, NULL);
    for (const struct muster_doc *one = muster_doc_child(luck, 0); one; one = one->next) {
        const struct muster_doc *step = muster_doc_child(muster_doc_get(one, "order"), 0);
        add_node(w, luck->children > 1 ? one : NULL, NULL);
        for (; step; step = step->next)
            add_node(w, step, NULL);
    }
    if (is_sampled || !muster_doc_child(network, 0))
        add_node(w, network, NULL);
    for (const struct muster_doc *one = muster_doc_child(network, 0); one; one = one->next)
        if (is_sampled || shrink_is_milder_without(one, NULL))
            add_node(w, one, NULL);
    add_node(w, clocks, NULL);
}

/* Collect the keys of faults, or with `to_remove` the nodes without which the run is milder. */
static void collect_mild(struct walk *w, const struct search *s, bool to_remove)
{
    const struct muster_doc *timeline = shrink_timeline(s);
    w->count = 0;
    if (to_remove) {
        add_node(w, shrink_items(s) == 0 ? timeline : NULL, NULL);
        collect_surroundings(w, s);
    }
    for (const struct muster_doc *item = muster_doc_child(timeline, 0); item; item = item->next) {
        if (!shrink_may_edit(s, item))
            continue;
        for (const struct muster_doc *key = item->first; key; key = key->next) {
            if (!to_remove || shrink_is_milder_without(key, NULL))
                add_node(w, key, item);
            for (const struct muster_doc *one = key->first; one && to_remove; one = one->next)
                if (shrink_is_milder_without(key, one))
                    add_node(w, one, item);
        }
    }
}

static void collect_for(struct walk *w, const struct search *s, bool to_remove)
{
    if (s->goal.is_free)
        collect_removable(w, s->best.root);
    else
        collect_mild(w, s, to_remove);
}

bool shrink_fewer_keys(struct search *s)
{
    struct muster_memory m = {0};
    struct walk *w = muster_memory_take(&m, sizeof *w);
    bool took = false;
    for (uint32_t at = 0; !s->over;) {
        const struct muster_doc *cluster = muster_doc_get(s->best.root, "cluster");
        const struct muster_doc *nodes = muster_doc_get(cluster, "nodes");
        collect_for(w, s, true);
        if (at >= w->count)
            break;
        uint32_t index[AHEAD] = {0}, offered = 0, next = at;
        for (; next < w->count && offered < AHEAD; next++) {
            if (w->node[next] == nodes || gives_room(w->node[next]))
                continue;
            index[offered++] = next;
            shrink_offer_edit(s, w->node[next], NULL);
        }
        int found = shrink_take_first(s);
        took = took || found >= 0;
        at = found >= 0 ? index[found] : next;
    }
    muster_memory_free(&m);
    return took;
}

static bool remove_by_other_seeds(struct search *s, const struct muster_doc *node)
{
    const struct muster_doc_edit gone = {node, NULL};
    for (uint64_t seed = 1; seed <= shrink_other_seeds(s); seed++)
        shrink_offer(s, &gone, 1, seed);
    return shrink_take_first(s) >= 0;
}

/* Try to remove sections of the file, keys directly in them, and keys of the cluster's
 * configuration. */
bool shrink_fewer_keys_by_other_seeds(struct search *s)
{
    static const char *const sections[] = {"schedule", "network", "clocks", "store", "disk",
                                           "health", "targets", "config", NULL};
    const struct muster_doc *luck = muster_doc_get(s->best.root, "schedule");
    if (!s->goal.is_free)
        return luck && remove_by_other_seeds(s, luck);
    bool took = false;
    for (const char *const *key = sections; *key; key++) {
        for (uint32_t at = 0; !s->over;) {
            const struct muster_doc *root = s->best.root;
            bool whole = strcmp(*key, "config") != 0;
            const struct muster_doc *section =
                muster_doc_get(whole ? root : muster_doc_get(root, "cluster"), *key);
            const struct muster_doc *node = at == 0 ? section : muster_doc_child(section, at - 1);
            if (!node)
                break;
            bool gone = !gives_room(node) && remove_by_other_seeds(s, node);
            took = took || gone;
            at += !gone;
        }
    }
    return took;
}

/* ---- simpler values ---- */

/* The number of significant digits: 1 for "30s", 2 for "1.5s". */
static uint32_t digits_of(muster_dur t)
{
    uint32_t n = 0;
    while (t > 0 && t % 10 == 0)
        t /= 10;
    for (; t > 0; t /= 10)
        n++;
    return n;
}

static void offer_value(struct search *s, const struct muster_doc *node, const char *text)
{
    struct muster_memory m = {0};
    shrink_offer_edit(s, node, muster_doc_scalar(text, false, &m));
    muster_memory_free(&m);
}

static void offer_length(struct search *s, const struct muster_doc *node, muster_dur value)
{
    struct muster_memory m = {0};
    shrink_offer_edit(s, node, muster_doc_of_duration(value, &m));
    muster_memory_free(&m);
}

static void offer_rounded(struct search *s, const struct muster_doc *node, muster_dur value)
{
    static const muster_dur units[] = {10 * SECOND, SECOND, SECOND / 10, SECOND / 100,
                                       MUSTER_MILLISECOND};
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        muster_dur below = value / units[i] * units[i], above = below + units[i];
        bool nearer_above = above - value < value - below;
        muster_dur first = nearer_above ? above : below, second = nearer_above ? below : above;
        if (first > 0 && digits_of(first) < digits_of(value))
            offer_length(s, node, first);
        if (second > 0 && digits_of(second) < digits_of(value))
            offer_length(s, node, second);
    }
}

static void offer_shorter(struct search *s, const struct muster_doc *node, muster_dur value)
{
    static const muster_dur steps[] = {1, 2, 5, 10, 20, 50, 100, 200, 500, 1000};
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        if (steps[i] * SECOND < value && steps[i] * SECOND >= s->bounds.shortest)
            offer_length(s, node, steps[i] * SECOND);
    }
}

/* Try each end of a range instead of the range. */
static void offer_ends(struct search *s, const struct muster_doc *node, const char *dots)
{
    struct muster_memory m = {0};
    size_t size = (size_t)(dots - node->text);
    while (size > 0 && node->text[size - 1] == ' ')
        size--;
    offer_value(s, node, muster_memory_copy(&m, node->text, size));
    offer_value(s, node, dots + 2 + strspn(dots + 2, " "));
    muster_memory_free(&m);
}

static void offer_smaller_count(struct search *s, const struct muster_doc *node,
                                const struct muster_doc *)
{
    if (!node->key || strcmp(node->key, "count") != 0)
        return;
    struct muster_diagnostics unheard = {0};
    struct muster_memory m = {0};
    uint64_t value = 0;
    struct muster_doc unplaced = *node; /* a complaint reads the source, which may be freed */
    unplaced.mark.source = NULL;
    if (muster_doc_integer(&unplaced, 2, MUSTER_INTEGER_MAX, &value, &unheard) != 0)
        return;
    for (uint64_t less = 1; less < value && !shrink_is_full(s); less *= 2)
        shrink_offer_edit(s, node, muster_doc_of_number(less, &m));
    muster_memory_free(&m);
}

/* Round down only: no fault gets longer or stronger, or ends later. */
static void offer_milder(struct search *s, const struct muster_doc *node,
                         const struct muster_doc *item)
{
    static const char *const keys[] = {"at", "after", "until", "then", "for", "by", "latency",
                                       NULL};
    muster_dur value = 0, least = 1, last = 0;
    if (!node->key || !muster_word_is_one_of(node->key, keys) ||
        !shrink_read_duration(node, &value))
        return;
    if (strcmp(node->key, "at") == 0 || strcmp(node->key, "after") == 0)
        least = shrink_earliest(s, item, value);
    if (strcmp(node->key, "for") == 0) {
        least = s->bounds.shortest;
        offer_shorter(s, node, value);
    }
    for (muster_dur unit = SECOND; unit >= MUSTER_MILLISECOND; unit /= 10) {
        const muster_dur below = value / unit * unit;
        if (below > last && below >= least && below < value)
            offer_length(s, node, below);
        last = below;
    }
}

static void offer_simpler(struct search *s, const struct muster_doc *node,
                          const struct muster_doc *item)
{
    muster_dur value = 0;
    const char *key = node->key ? node->key : "";
    if (node->kind != MUSTER_NODE_SCALAR || !node->text)
        return;
    const char *dots = strstr(node->text, "..");
    if (item) {
        offer_milder(s, node, item);
    } else if (dots) {
        offer_ends(s, node, dots);
    } else if (strcmp(key, "store") == 0 && strcmp(node->text, "restore") == 0) {
        offer_value(s, node, "flushall"); /* flushall needs no dump before it … */
    } else if (strcmp(key, "disk") == 0 && strcmp(node->text, "restore") == 0) {
        offer_value(s, node, "lost"); /* … and lost none */
    } else if (shrink_read_duration(node, &value)) {
        if (strcmp(key, "for") == 0)
            offer_shorter(s, node, value);
        offer_rounded(s, node, value);
    }
}

/* For each value, take the first try that `offer` makes of it and that still fails. */
static bool replace_values(struct search *s,
                           void (*offer)(struct search *, const struct muster_doc *node,
                                         const struct muster_doc *item))
{
    struct muster_memory m = {0};
    struct walk *w = muster_memory_take(&m, sizeof *w);
    bool took = false;
    collect_for(w, s, false);
    for (uint32_t i = 0; i < w->count && !s->over; i++) {
        offer(s, w->node[i], w->item[i]);
        if (shrink_take_first(s) < 0)
            continue;
        took = true;
        collect_for(w, s, false); /* the shape has not changed, only a value */
    }
    muster_memory_free(&m);
    return took;
}

/* Fewer repetitions also make the later runs faster. */
bool shrink_smaller_counts(struct search *s)
{
    return replace_values(s, offer_smaller_count);
}

bool shrink_simpler_values(struct search *s)
{
    return replace_values(s, offer_simpler);
}
