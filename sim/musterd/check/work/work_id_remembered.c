/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an item does not run within work_remembered of another one with its id. */
#include "core/lease/voter_state.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/world.h"

/* Far fewer than the 1024 ids that Redis keeps. */
#define ITEMS_KEPT 128

/* Times are true time; 0: it has not happened. */
struct item {
    uint64_t intent, id; /* id: its hash */
    muster_time started; /* its first run */
    muster_time succeeded;
};

struct cluster {
    uint64_t verbs;
    RING(struct item, ITEMS_KEPT) items;
};

static bool remembers(const struct muster_world *w, uint32_t process)
{
    return muster_to_native_wire(w, process) && muster_check_ids_remembered(w) > 0;
}

static size_t size(const struct muster_world *w)
{
    return remembers(w, MUSTER_NOBODY) ? sizeof(struct cluster) : 0;
}

static struct item *find_item(struct cluster *x, uint64_t intent)
{
    for (uint64_t i = 0; i < RING_KEPT(&x->items); i++)
        if (RING_NEWEST(&x->items, i)->intent == intent)
            return RING_NEWEST(&x->items, i);
    return NULL;
}

HANDLER(on_accepted, struct cluster, x)
{
    const uint64_t id =
        muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, r->data.at, r->data.size);
    if (!r->work_accepted.restated)
        *RING_ADD(&x->items) = (struct item){.intent = r->work_accepted.intent, .id = id};
}

HANDLER(on_ended, struct cluster, x)
{
    struct item *item = find_item(x, r->work_ended.intent);
    if (item && item->succeeded == 0 && r->work_ended.result == MUSTER_RESULT_SUCCESS)
        item->succeeded = r->time;
}

/* Redis counts from the end of the earlier item, which is after its start. */
HANDLER(on_started, struct cluster, x)
{
    struct item *item = find_item(x, r->work_started.intent);
    if (!item || item->started > 0 || (x->verbs & (VERB(STORE) | VERB(CLOCK))))
        return;
    item->started = r->time;
    for (uint64_t i = 0; i < RING_KEPT(&x->items); i++) {
        const struct item *other = &x->items.at[i];
        if (other == item || other->id != item->id || other->started == 0 || other->succeeded == 0)
            continue;
        const muster_dur age = r->time - other->started;
        JUDGE(w, r, muster_check_with_drift(config_of(w, r), age) >= muster_check_ids_remembered(w),
              "runs item " X64 " " SECONDS " after item " X64 " with the same id", item->intent,
              SECONDS_OF(age), other->intent);
    }
}

/* Records of no process come whether the property applies or not. */
HANDLER(on_fired, struct cluster, x)
{
    if (remembers(w, MUSTER_NOBODY))
        x->verbs |= muster_check_verbs(w, r);
}

static const struct muster_on on[] = {
    {NOTE(WORK_ACCEPTED), on_accepted},
    {NOTE(WORK_STARTED), on_started},
    {NOTE(WORK_ENDED), on_ended},
    {EVENT(FIRED), on_fired},
    {0},
};

const struct muster_property muster_check_work_id_remembered = {
    .name = "work_id_remembered",
    .rule = "an item does not run within work_remembered of another one with its id that has "
            "succeeded",
    .explain =
        "Several servers may submit the same item, each by its own clock. Redis remembers the id "
        "of an ended item, and a later item with that id ends as cancelled. Checked for the "
        "newest 128 items, from the start of the earlier one, until a fault affects the store or "
        "a clock. A violation means that the id is not written down, or not looked up.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = remembers,
    .size = size,
    .on = on,
};
