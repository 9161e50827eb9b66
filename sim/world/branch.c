/* SPDX-License-Identifier: Apache-2.0 */
/* Changes of luck, and the branches that begin at them: see branch.h. */
#include "sim/world/branch.h"

#include "config/document.h"
#include "sim/luck.h"
#include "sim/world/entry_reach.h"
#include "sim/world/world_inside.h"

/* ---- changes of luck ---- */

void luck_plan_from(struct muster_world *w, uint32_t change, muster_time from)
{
    const struct muster_scenario *s = w->scenario;
    const muster_time until = change < s->change_count ? s->changes[change].at : MUSTER_NEVER;
    timeline_schedule(w, from, until);
    if (until == MUSTER_NEVER)
        return;
    const uint32_t slot = world_event(w, EV_LUCK, MUSTER_NOBODY);
    world_at(w, slot)->tag = change;
    world_push(w, until, MUSTER_CLASS_FAULT, slot);
}

void luck_change(struct muster_world *w, uint32_t change)
{
    w->seed = muster_random_named(w->seed, "luck", w->scenario->changes[change].seed).state;
    for (uint32_t p = 0; p < w->process_count; p++)
        process_seed(w, &w->process[p]);
    luck_plan_from(w, change + 1, w->now);
}

/* ---- what fits ---- */

muster_time muster_branch_point(const struct muster_scenario *s)
{
    return s->change_count > 0 ? s->changes[s->change_count - 1].at - 1 : 0;
}

static bool same_text(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) == 0 : a == b;
}

static bool same_document(const struct muster_doc *a, const struct muster_doc *b)
{
    if (!b || a->kind != b->kind || a->quoted != b->quoted || a->children != b->children ||
        !same_text(a->key, b->key) || !same_text(a->text, b->text))
        return false;
    for (a = a->first, b = b->first; a; a = a->next, b = b->next)
        if (!same_document(a, b))
            return false;
    return true;
}

static bool may_differ(const char *key)
{
    return strcmp(key, "name") == 0 || strcmp(key, "timeline") == 0 || strcmp(key, "luck") == 0;
}

static bool has_sections_of(const struct muster_scenario *s, const struct muster_scenario *other)
{
    for (const struct muster_doc *one = other->root->first; one; one = one->next)
        if (!may_differ(one->key) && !same_document(one, muster_doc_get(s->root, one->key)))
            return false;
    return true;
}

static bool same_changes(const struct muster_scenario *a, const struct muster_scenario *b)
{
    if (a->change_count == 0 || a->change_count != b->change_count)
        return false;
    for (uint32_t i = 0; i + 1 < a->change_count; i++)
        if (a->changes[i].at != b->changes[i].at || a->changes[i].seed != b->changes[i].seed)
            return false;
    return muster_branch_point(a) == muster_branch_point(b);
}

/* Whether `s` has every entry of `other` up to the branch point. Records have the index of an
 * entry, so it must be the same. */
static bool has_beginning_of(const struct muster_scenario *s, const struct muster_scenario *other)
{
    for (uint32_t i = 0; i < other->entry_count; i++) {
        const struct muster_entry *e = &other->timeline[i];
        if (e->at <= muster_branch_point(other) &&
            (i >= s->entry_count || strcmp(e->text, s->timeline[i].text) != 0))
            return false;
    }
    return true;
}

/* The facts of a whole timeline by which a world and its properties are laid out. */
struct room {
    uint64_t twins, items, items_of_one, items_whenever;
    uint64_t store_restarts, store_dumps; /* 0 or 1 */
    uint64_t target_changes;
};

static struct room room_of(const struct muster_scenario *s)
{
    struct room room = {.twins = world_twins(s)};
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++) {
        if (e->verb == MUSTER_DO_WORK && e->whenever)
            room.items_whenever += e->count;
        else if (e->verb == MUSTER_DO_WORK)
            *(muster_entry_reaches_one(e) ? &room.items_of_one : &room.items) += e->count;
        if (e->verb == MUSTER_DO_TARGET &&
            (!e->target.config.fences || e->target.config.busy == MUSTER_BUSY_NEVER))
            room.target_changes |= UINT64_C(1) << e->target.index;
        if (e->verb != MUSTER_DO_STORE)
            continue;
        const enum muster_store_fault fault = e->store.fault;
        room.store_restarts |= fault == MUSTER_STORE_RESTART || fault == MUSTER_STORE_CRASH;
        room.store_dumps |= fault == MUSTER_STORE_DUMP || fault == MUSTER_STORE_RESTORE;
    }
    return room;
}

bool muster_branch_fits(const struct muster_scenario *trunk, const struct muster_scenario *branch)
{
    const struct room has = room_of(trunk), needs = room_of(branch);
    return trunk->luck_count == 0 && branch->luck_count == 0 && same_changes(trunk, branch) &&
           memcmp(&has, &needs, sizeof has) == 0 && has_beginning_of(trunk, branch) &&
           has_beginning_of(branch, trunk) && has_sections_of(trunk, branch) &&
           has_sections_of(branch, trunk);
}

/* ---- going on ---- */

bool muster_world_branch(struct muster_world *w, const struct muster_scenario *branch)
{
    const struct entry_state *before = w->entry;
    const uint32_t count = w->scenario->entry_count;
    assert(w->now == muster_branch_point(branch));
    w->scenario = branch;
    if (!timeline_create(w))
        return false;
    /* Entries behind the branch point have no state yet. */
    memcpy(w->entry, before,
           (count < branch->entry_count ? count : branch->entry_count) * sizeof *before);
    return true;
}
