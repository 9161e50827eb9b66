/* SPDX-License-Identifier: Apache-2.0 */
/* The digest of a state: see state_digest.h. A step changes few members and properties, so their
 * digests are kept until a record or a step makes them stale. */
#include "sim/explore/state_digest.h"

#include "sim/explore/world_digest.h"
#include "sim/explore/zero_blocks.h"
#include "sim/world/digest_words.h"
#include "sim/world/observe/audience.h"

#define BLOCK 8 /* words of a member's memory that are looked at together */
static_assert(BLOCK * sizeof(uint64_t) <= GUARD, "the last block may reach into the guard");

/* In the arena. */
struct parts {
    struct judges stale_properties;
    uint64_t property[MUSTER_JUDGED_MAX]; /* of those without a `digest` */
    struct member_part {
        bool fresh;
        uint64_t state;    /* its disk, and its memory if it has no `digest` */
        uint64_t observed; /* what properties are told of it */
    } member[];
};

struct muster_digester {
    struct muster_world *w;
    struct muster_memory *memory;
    struct parts *parts;
    bool renames;
    uint64_t blank[MUSTER_JUDGED_MAX]; /* digest of each property before any record */
    /* By config and electorate: the bits of a member that hold state; made on demand. */
    uint64_t *mask[1 + MUSTER_CONFIGS_MAX][2];
    uint64_t *masked; /* room for the memory of a member */
    struct digest_room room;
};

bool muster_digester_knows(const struct muster_process *process)
{
    const struct muster_system *system = muster_system_named(process->name);
    return process->digest || (system->mark_state && system->process == process);
}

/* ---- members without a `digest` ---- */

static size_t blocks_of(const struct process *x)
{
    return (x->size + BLOCK * sizeof(uint64_t) - 1) / (BLOCK * sizeof(uint64_t));
}

static uint64_t *make_mask(struct muster_digester *g, const struct process *x)
{
    uint64_t *mask = muster_memory_take(g->memory, blocks_of(x) * BLOCK * sizeof *mask);
    g->w->system->mark_state(x->self, (uint8_t *)mask, x->size);
    return mask;
}

/* Most of the memory is room that was never used. Only blocks with state that is not 0 count, each
 * with its number. */
static void digest_node(struct muster_digester *g, struct muster_digest *d, const struct process *x)
{
    if (!g->mask[x->config][x->electorate])
        g->mask[x->config][x->electorate] = make_mask(g, x);
    const uint64_t *at = x->self, *mask = g->mask[x->config][x->electorate];
    const size_t blocks = blocks_of(x);
    uint64_t *end = g->masked;
    for (size_t i = 0; i < blocks; i++, at += BLOCK, mask += BLOCK) {
        uint64_t kept[BLOCK];
        if (memory_is_zero(at, sizeof kept))
            continue;
        for (size_t k = 0; k < BLOCK; k++)
            kept[k] = at[k] & mask[k];
        memcpy(end, kept, sizeof kept);
        end[BLOCK] = i;
        end += memory_is_zero(kept, sizeof kept) ? 0 : BLOCK + 1;
    }
    digest_memory(d, g->masked, (size_t)(end - g->masked) * sizeof *end);
}

/* ---- parts that are kept ---- */

static uint64_t digest_property_bytes(const struct muster_world *w, uint32_t i)
{
    return XXH3_64bits(w->use[i].self, muster_property_size(w->use[i].property, w));
}

/* The digest of a property; that of its bytes has to be fresh. */
static uint64_t digest_property(const struct muster_digester *g, uint32_t i)
{
    struct muster_world *w = g->w;
    struct muster_digest d = {.now = w->now};
    if (!w->use[i].property->digest)
        return g->parts->property[i];
    w->judging = i;
    if (w->use[i].in_force)
        w->use[i].property->digest(w->use[i].self, w, &d);
    return d.hash;
}

static void refresh_member(struct muster_digester *g, const struct process *x,
                           struct member_part *part)
{
    struct muster_digest d = {0};
    if (!g->w->scenario->process->digest && x->running && x->begun)
        digest_node(g, &d, x);
    digest_disk(&d, &x->disk);
    if (x->backup)
        digest_disk(&d, x->backup);
    *part = (struct member_part){true, d.hash, XXH3_64bits(&x->observed, sizeof x->observed)};
}

void muster_digester_refresh(struct muster_digester *g)
{
    const struct muster_world *w = g->w;
    struct parts *parts = g->parts;
    for (uint32_t p = 0; p < w->process_count; p++)
        if (!parts->member[p].fresh)
            refresh_member(g, &w->process[p], &parts->member[p]);
    for (uint32_t i = 0; i < w->use_count; i++)
        if ((parts->stale_properties.bits[i / 64] >> i % 64 & 1) && !w->use[i].property->digest)
            parts->property[i] = digest_property_bytes(w, i);
    parts->stale_properties = (struct judges){0};
}

struct muster_digester *muster_digester_create(struct muster_world *w, bool renames,
                                               struct muster_memory *memory)
{
    struct muster_digester *g = muster_memory_take(memory, sizeof *g);
    assert(muster_digester_knows(w->scenario->process));
    g->w = w;
    g->renames = renames;
    g->memory = g->room.memory = memory;
    g->masked =
        muster_memory_take(memory, (blocks_of(w->process) + 1) * (BLOCK + 1) * sizeof *g->masked);
    g->parts = muster_arena_take(w->arena,
                                 sizeof *g->parts + w->process_capacity * sizeof *g->parts->member);
    if (!g->parts)
        return NULL;
    for (uint32_t i = 0; i < w->use_count; i++) {
        if (!w->use[i].property->digest)
            g->parts->property[i] = digest_property_bytes(w, i);
        g->blank[i] = digest_property(g, i);
    }
    return g;
}

void muster_digester_on_record(struct muster_digester *g, const struct muster_record *r)
{
    const struct property_call *call = audience_calls(g->w, audience_of(g->w, r->process), r);
    for (; call->record; call++)
        g->parts->stale_properties.bits[call->use / 64] |= UINT64_C(1) << call->use % 64;
    if (r->process != MUSTER_NOBODY && r->kind != MUSTER_EVENT_EXECUTED)
        g->parts->member[r->process].fresh = false;
}

void muster_digester_on_step(struct muster_digester *g, uint32_t process)
{
    for (uint32_t p = 0; p < g->w->process_count; p++)
        if (p == process || process == MUSTER_NOBODY)
            g->parts->member[p].fresh = false;
}

/* ---- the whole ---- */

/* Returns whether a property without a `digest` remembers something, which may be a time. */
static bool digest_properties(struct muster_digester *g, struct muster_digest *d)
{
    struct muster_world *w = g->w;
    bool remembers = false;
    digest_memory(d, g->parts->property, w->use_count * sizeof *g->blank);
    for (uint32_t i = 0; i < w->use_count; i++) {
        if (w->use[i].property->digest)
            DIGEST_WORDS(d, digest_property(g, i));
        else
            remembers |= g->parts->property[i] != g->blank[i];
    }
    return remembers;
}

static void digest_members(const struct muster_digester *g, const struct muster_renaming *r,
                           struct muster_digest *d)
{
    const struct muster_world *w = g->w;
    const struct muster_process *process = w->scenario->process;
    for (uint32_t i = 0; i < w->process_count; i++) {
        const uint32_t p = muster_original(r, i);
        const struct process *x = &w->process[p];
        struct muster_digest own = {.now = muster_clock_read(&x->lease, w->now)};
        if (x->running && r)
            process->digest_renamed(x->self, r->renamed, &own);
        else if (x->running && process->digest)
            process->digest(x->self, &own);
        DIGEST_WORDS(d, g->parts->member[p].state, own.hash);
    }
}

/* The time itself, and the times that properties can ask the world for. */
static void digest_times(const struct muster_digester *g, const struct muster_renaming *r,
                         struct muster_digest *d)
{
    const struct muster_world *w = g->w;
    DIGEST_WORDS(d, w->now, store_wall_ms(w, 0), muster_world_calm_since(w),
                 muster_time_max(w->faults_end, w->now));
    for (uint32_t i = 0; i < w->process_count; i++) {
        const uint32_t p = muster_original(r, i);
        DIGEST_WORDS(d, muster_world_clock(w, p), g->parts->member[p].observed);
    }
}

/* ---- with members exchanged ---- */

static bool judges_a_member(const struct muster_world *w, uint32_t i)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (w->process[p].audience->judges.bits[i / 64] >> i % 64 & 1)
            return true;
    return false;
}

/* Digest the properties that have no `digest_renamed`. False if one of them may know who is who: it
 * judges members, and remembers something. */
static bool digest_nameless_properties(struct muster_digester *g, struct muster_digest *d,
                                       bool *ret_remembers)
{
    const struct muster_world *w = g->w;
    for (uint32_t i = 0; i < w->use_count; i++) {
        const struct muster_property *property = w->use[i].property;
        const uint64_t hash = property->digest_renamed ? g->blank[i] : digest_property(g, i);
        if (hash == g->blank[i])
            continue;
        if (judges_a_member(w, i))
            return false;
        DIGEST_WORDS(d, i, hash);
        *ret_remembers |= !property->digest;
    }
    return true;
}

static void digest_renamed_properties(struct muster_world *w, const struct muster_renaming *r,
                                      struct muster_digest *d)
{
    for (uint32_t i = 0; i < w->use_count; i++) {
        if (!w->use[i].property->digest_renamed || !w->use[i].in_force)
            continue;
        w->judging = i;
        w->use[i].property->digest_renamed(w->use[i].self, w, r->renamed, d);
    }
}

/* The least digest among those of all renamings. False if the state cannot be renamed. */
static bool digest_without_names(struct muster_digester *g, uint64_t *ret)
{
    struct muster_world *w = g->w;
    struct muster_digest common = {.hash = 1, .now = w->now};
    struct muster_renaming r = muster_renaming_first(w->process_count);
    bool has_times = false;
    if (w->connections > 0) /* Redis knows its clients, and their keys may have names */
        return false;
    if (!digest_nameless_properties(g, &common, &has_times))
        return false;
    *ret = UINT64_MAX;
    do {
        struct muster_digest d = common;
        digest_world(&d, w, &r, &g->room);
        digest_members(g, &r, &d);
        digest_renamed_properties(w, &r, &d);
        if (has_times)
            digest_times(g, &r, &d);
        *ret = d.hash < *ret ? d.hash : *ret;
    } while (muster_renaming_next(&r));
    return true;
}

uint64_t muster_digester_digest(struct muster_digester *g)
{
    const struct muster_world *w = g->w;
    struct muster_digest d = {.now = w->now};
    muster_digester_refresh(g);
    if (g->renames && digest_without_names(g, &d.hash))
        return d.hash;
    digest_world(&d, w, NULL, &g->room);
    digest_members(g, NULL, &d);
    if (digest_properties(g, &d) || !w->scenario->process->digest)
        digest_times(g, NULL, &d);
    return d.hash;
}
