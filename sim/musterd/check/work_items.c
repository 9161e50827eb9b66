/* SPDX-License-Identifier: Apache-2.0 */
/* The table of work items that properties keep: see check.h. */
#include "sim/musterd/check/check.h"
#include "sim/scenario.h"
#include "sim/world.h"
#include "sim/world/timeline/entry_reach.h"

#define WHENEVER_ROUNDS 64 /* how often an entry that fires each time is reckoned with */
#define ITEMS_MAX       (UINT64_C(1) << 18)

/* A power of two, at least twice as many as can be submitted; 1 where nothing is. */
static uint64_t places(const struct muster_world *w)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    uint64_t items = 0, size = 1;
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->verb != MUSTER_DO_WORK)
            continue;
        const uint64_t reach = muster_entry_reaches_one(e) && !e->whenever ? 1 : s->members;
        items += e->count * reach * (e->whenever ? WHENEVER_ROUNDS : 1);
    }
    while (size < 2 * items && size < ITEMS_MAX)
        size *= 2;
    return size;
}

size_t muster_check_items_size(const struct muster_world *w)
{
    return places(w) * (sizeof(struct muster_check_item) + sizeof(uint32_t));
}

void muster_check_items_init(void *self, const struct muster_world *w)
{
    struct muster_check_items *items = self;
    items->mask = (uint32_t)places(w) - 1;
    items->at = muster_room(w);
    items->index = (void *)(items->at + items->mask + 1);
}

struct muster_check_item *muster_check_items_take(struct muster_check_items *items, uint64_t intent)
{
    for (uint64_t i = 0; i <= items->mask; i++) {
        uint32_t *place = &items->index[(intent + i) & items->mask];
        if (*place == 0) {
            *place = ++items->count;
            items->at[*place - 1].intent = intent;
        }
        if (items->at[*place - 1].intent == intent)
            return &items->at[*place - 1];
    }
    return NULL;
}

muster_dur muster_check_ids_remembered(const struct muster_world *w)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    if (s->store.drift_ppm > (int64_t)muster_check_config(w)->max_clock_drift_ppm)
        return 0;
    muster_dur length = MUSTER_NEVER;
    for (uint32_t i = 0; i < s->config_count; i++)
        length =
            muster_time_min(length, ((const struct muster_config *)s->configs[i])->work_remembered);
    return length;
}

struct muster_bytes muster_check_refused_id(const struct muster_record *r)
{
    struct muster_bytes text = r->data, id = muster_text_token(&text);
    id.size -= id.size > 0; /* its colon; the id may contain others */
    return id;
}
