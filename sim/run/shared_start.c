/* SPDX-License-Identifier: Apache-2.0 */
/* See shared_start.h. */
#include "sim/run/shared_start.h"

#include "sim/history/workload.h"
#include "sim/luck.h"
#include "sim/run/kept_record.h"
#include "sim/world/scenario_hash.h"
#include "sim/world/world_inside.h"

struct shared_record {
    struct shared_record *next;
    struct muster_record record;
};

/* ---- keys ---- */

/* The end of the load and a stretch count only if they come before this time. */
static uint64_t mix_load(uint64_t key, const struct muster_scenario *s, muster_time until)
{
    if (muster_stretch_of(s->root).at < until)
        key = muster_hash_document(key, muster_doc_get(s->root, "stretch"));
    if (!s->workload)
        return key;
    const struct muster_doc *section = muster_doc_get(s->root, "workload");
    for (const struct muster_doc *one = section->first; one; one = one->next)
        if (strcmp(one->key, "until") != 0)
            key = muster_hash_document(key, one);
    return muster_hash_mix(key, "", muster_time_min(s->workload->until, until));
}

static bool is_replaced(const char *section)
{
    static const char *const names[] = {"name", "description", "tags", "seeds", "fuzz", "schedule",
                                        "timeline", "duration", "must_reach", "lenient", "finding",
                                        "stretch", "workload"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(section, names[i]) == 0)
            return true;
    return false;
}

/* The number of changes of the seed that a start until this time includes: 0 or 1. */
static uint32_t count_shared_changes(const struct muster_scenario *s, muster_time until)
{
    return s->change_count > 0 && s->changes[0].is_start_up &&
           s->changes[0].at + MUSTER_SHARED_MARGIN <= until;
}

uint64_t muster_shared_start_key(const struct muster_scenario *s, uint64_t seed, muster_time until)
{
    const struct muster_host *host = muster_host_of(s);
    const uint32_t changes = count_shared_changes(s, until);
    if (!host->freeze || until == 0 || until >= s->duration ||
        s->entry_count > MUSTER_SHARED_ENTRIES_MAX ||
        (s->change_count > changes && s->changes[changes].at < until))
        return 0;
    uint64_t key = muster_hash_mix(muster_hash_mix(seed, "", until), "", host->start_variant(s));
    key = muster_hash_mix(key, "", store_needs_image(s));
    if (changes > 0)
        key = muster_hash_mix(muster_hash_mix(key, "", s->changes[0].at), "", s->changes[0].seed);
    if (s->expect_count > 0) /* for their default times */
        key = muster_hash_mix(key, "", s->duration);
    key = mix_load(key, s, until);
    key = muster_hash_mix(key, "", muster_hash_sections(s->root, is_replaced));
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].at < until)
            key = muster_hash_entry(key, s, i);
    return key | 1;
}

uint64_t muster_shared_start_family(const struct muster_scenario *s)
{
    const struct muster_doc *cluster = muster_doc_get(s->root, "cluster");
    return muster_hash_document(muster_hash_document(0, muster_doc_get(cluster, "config")),
                                muster_doc_get(cluster, "groups"));
}

/* ---- the shared part ---- */

static void keep_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct muster_shared_start *x = cookie;
    struct shared_record *kept = muster_memory_take(&x->memory, sizeof *kept);
    if (x->watch) {
        x->watch(x->watch_cookie, w, r);
        x->watched++;
    }
    kept->record = muster_record_keep(&x->memory, r);
    *x->end = kept;
    x->end = &kept->next;
}

static void set_timeline(struct muster_shared_start *x, const struct muster_scenario *s)
{
    assert(s->entry_count <= MUSTER_SHARED_ENTRIES_MAX);
    for (uint32_t i = 0; i < s->entry_count; i++)
        x->timeline[i] = s->timeline[i];
    x->scenario.timeline = x->timeline;
}

void muster_shared_start_begin(struct muster_shared_start *x, struct muster_arena *a,
                               const struct muster_scenario *s, uint64_t seed, muster_time until)
{
    memset(x, 0, sizeof *x);
    x->arena = a;
    x->until = until;
    x->scenario = *s;
    if (s->workload) {
        x->workload = muster_memory_take(&x->memory, sizeof *x->workload);
        *x->workload = *s->workload;
        x->scenario.workload = x->workload;
    }
    x->end = &x->records;
    set_timeline(x, s);
    x->world = muster_world_start(a, 0, &x->scenario, seed, NULL, keep_record, x);
}

/* ---- resuming ---- */

/* Empty the queue. Returns the number of events that do not belong to the late entries. */
static uint32_t take_shared_events(struct muster_shared_start *x, struct muster_queue_entry *kept)
{
    struct muster_world *w = x->world;
    uint32_t count = 0;
    while (w->queue.count > 0) {
        kept[count] = muster_queue_pop(&w->queue);
        const uint32_t slot = muster_queue_slot(kept[count]);
        const struct event *e = world_at(w, slot);
        if (e->type == EV_LUCK || (e->type == EV_ENTRY && x->timeline[e->tag].at >= x->until))
            world_release(w, slot);
        else
            count++;
    }
    return count;
}

/* Everything else is equal, and the run compares some of it by address. */
static void replace_scenario(struct muster_shared_start *x, const struct muster_scenario *s)
{
    struct muster_scenario *to = &x->scenario;
    set_timeline(x, s);
    to->entry_count = s->entry_count;
    to->bindings = s->bindings;
    to->binding_count = s->binding_count;
    to->changes = s->changes;
    to->change_count = s->change_count;
    to->duration = x->world->end = s->duration;
    to->finals = s->finals; /* their timeouts depend on the duration */
    if (s->workload) {
        x->workload->until = s->workload->until;
        x->workload->settle = s->workload->settle;
        x->workload->stretch = s->workload->stretch;
    }
    to->events_max = s->events_max;
    to->spared = s->spared;
    to->lenient = s->lenient;
    to->strict = s->strict;
    to->name = s->name;
    to->path = s->path;
    to->root = s->root;
    to->sources = s->sources;
}

static struct muster_world *resume(struct muster_shared_start *x, const struct muster_scenario *s,
                                   muster_record_sink sink, void *cookie)
{
    struct muster_world *w = x->world;
    const struct entry_state *states = w->entry;
    const uint32_t common = (uint32_t)muster_time_min(s->entry_count, x->scenario.entry_count);
    assert(w->now < x->until && !w->failed);
    struct muster_queue_entry *events =
        muster_memory_take(&x->memory, (w->queue.count + 1) * sizeof *events);
    const uint32_t count = take_shared_events(x, events);
    replace_scenario(x, s);
    if (!timeline_create(w) || !store_fit_timeline(w, common))
        return NULL;
    memcpy(w->entry, states, common * sizeof *states); /* those of late entries are still zero */
    /* First, as in a new world, for they win a tie. */
    luck_plan_from(w, count_shared_changes(s, x->until), x->until);
    for (const struct muster_queue_entry *e = events; e < events + count; e++)
        world_push(w, e->time, e->order >> (MUSTER_QUEUE_SLOT_BITS + MUSTER_QUEUE_SEQUENCE_BITS),
                   muster_queue_slot(*e));
    x->watch = NULL;
    muster_world_sink(w, sink, cookie);
    w->host->resume(w->outside);
    const struct shared_record *records = x->records;
    x->records = NULL; /* a start that is extended keeps them again */
    x->end = &x->records;
    for (const struct shared_record *r = records; r && w->sink; r = r->next)
        w->sink(w->sink_cookie, w, &r->record);
    return w;
}

bool muster_shared_start_extend(struct muster_shared_start *x, const struct muster_scenario *s,
                                muster_time until)
{
    assert(x->until < until);
    const bool fits = resume(x, s, keep_record, x) != NULL;
    x->until = until;
    return fits;
}

struct muster_world *muster_world_start(struct muster_arena *a, uint8_t poison,
                                        const struct muster_scenario *s, uint64_t seed,
                                        struct muster_shared_start *start, muster_record_sink sink,
                                        void *cookie)
{
    assert(!start || (start->arena == a && start->world->first_seed == seed));
    if (start)
        return resume(start, s, sink, cookie);
    muster_arena_reset(a, poison);
    struct muster_world *w = muster_world_create(a, s, seed);
    if (w)
        muster_world_sink(w, sink, cookie);
    return w;
}
