/* SPDX-License-Identifier: Apache-2.0 */
/* Steps on stalls at places in the code. A sample or a list of lines fits only one build, so it is
 * replaced by an entry for each stall that happened, which names its place. */
#include "sim/shrink/search_inside.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define OTHER_SEEDS 4
#define SHORTEST    (100 * MUSTER_MICROSECOND) /* about the slack of timers */

/* A line of the outcome's `stalls`. */
struct stall {
    uint64_t item, node, delay, pass;
    const char *place;
};

static struct stall read_stall(const char *line, struct muster_memory *m)
{
    struct stall x;
    char *at;
    x.item = strtoull(line, &at, 10);
    x.node = strtoull(at, &at, 10);
    x.delay = strtoull(at, &at, 10);
    x.pass = strtoull(at, &at, 10);
    x.place = muster_memory_copy(m, at + 1, strcspn(at + 1, "\n"));
    return x;
}

static const struct muster_doc *named_entry(const struct search *s, const struct muster_doc *item,
                                            struct stall x, struct muster_memory *m)
{
    static const char *const replaced[] = {"stall", "place", "pass", "places", "draw", "by", NULL};
    const char *who = muster_doc_get(item, "stall")->text;
    struct muster_doc *entry = muster_doc_without(item, replaced, m);
    assert(x.node < MUSTER_PROCESSES_MAX);
    muster_doc_append_text(entry, "stall",
                           who && strcmp(who, "leader") == 0 ? who : s->outcome.name[x.node], m);
    muster_doc_append(entry, "place", muster_doc_scalar(x.place, true, m), m);
    if (x.pass > 1)
        muster_doc_append(entry, "pass", muster_doc_of_number(x.pass, m), m);
    if (muster_doc_get(item, "by"))
        muster_doc_append(entry, "by", muster_doc_of_duration(x.delay, m), m);
    return entry;
}

static bool has_several(const struct muster_doc *item)
{
    return muster_doc_get(item, "places") || muster_doc_child(muster_doc_get(item, "place"), 0);
}

static bool name_places(struct search *s)
{
    struct muster_memory m = {0};
    struct muster_doc *timeline = muster_doc_collection(MUSTER_NODE_SEQUENCE, &m);
    const uint32_t warnings = s->goal.warnings;
    for (uint32_t i = 0; i < shrink_items(s); i++) {
        const struct muster_doc *item = muster_doc_child(shrink_timeline(s), i);
        if (!has_several(item) || !shrink_may_edit(s, item)) {
            muster_doc_append(timeline, NULL, item, &m);
            continue;
        }
        for (const char *line = s->outcome.stalls; *line; line += strcspn(line, "\n") + 1) {
            const struct stall x = read_stall(line, &m);
            if (x.item == i)
                muster_doc_append(timeline, NULL, named_entry(s, item, x, &m), &m);
        }
    }
    shrink_offer_edit(s, shrink_timeline(s), timeline);
    muster_memory_free(&m);
    s->goal.warnings = UINT32_MAX; /* each copy of an entry has its warnings */
    if (shrink_take_first(s) >= 0)
        return true;
    s->goal.warnings = warnings;
    return false;
}

static bool is_named_stall(const struct search *s, const struct muster_doc *item)
{
    return muster_doc_get(item, "place") && shrink_may_edit(s, item);
}

/* Any stall changes the rest of the schedule, so with one seed most of them seem to be needed. */
static bool remove_with_other_seeds(struct search *s, uint32_t first, uint32_t size)
{
    struct muster_doc_edit edits[MUSTER_SHRINK_ITEMS_MAX];
    size_t count = 0;
    for (uint32_t i = first; i < first + size && count < MUSTER_SHRINK_ITEMS_MAX; i++) {
        const struct muster_doc *item = muster_doc_child(shrink_timeline(s), i);
        if (is_named_stall(s, item))
            edits[count++] = (struct muster_doc_edit){item, NULL};
    }
    for (uint64_t i = 0; count > 0 && count < shrink_items(s) && i <= OTHER_SEEDS; i++)
        shrink_offer(s, edits, count, (s->best.try.seed + i) % MUSTER_INTEGER_MAX);
    return shrink_take_first(s) >= 0;
}

static void remove_stalls(struct search *s)
{
    for (uint32_t before = UINT32_MAX; shrink_items(s) < before && !s->over;) {
        before = shrink_items(s);
        for (uint32_t size = before / 2; size > 0; size /= 2)
            for (uint32_t at = 0; at < shrink_items(s) && !s->over;)
                at += remove_with_other_seeds(s, at, size) ? 0 : size;
    }
}

/* The delay that a failure needs tells a race from a timeout. */
static void shorten_stalls(struct search *s)
{
    struct muster_memory m = {0};
    for (uint32_t i = 0; i < shrink_items(s) && !s->over; i++) {
        const struct muster_doc *item = muster_doc_child(shrink_timeline(s), i);
        const muster_dur delay = is_named_stall(s, item) ? shrink_duration_of(item, "by") : 0;
        for (muster_dur less = SHORTEST, step = 0; less < delay; less *= step++ % 2 ? 2 : 5)
            shrink_offer_edit(s, muster_doc_get(item, "by"), muster_doc_of_duration(less, &m));
        (void)shrink_take_first(s);
    }
    muster_memory_free(&m);
}

void shrink_sampled_stalls(struct search *s, struct muster_memory *m)
{
    if (!s->outcome.stalls[0] || !name_places(s))
        return;
    if (s->stats.entries_before < shrink_items(s))
        s->stats.entries_before = shrink_items(s);
    remove_stalls(s);
    s->stage[0] = NULL; /* a higher rate is no reason to go back to the sample */
    s->stage[1] = muster_doc_copy(s->best.root, NULL, 0, m);
    shorten_stalls(s);
}
