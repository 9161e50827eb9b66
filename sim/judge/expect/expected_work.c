/* SPDX-License-Identifier: Apache-2.0 */
/* Follows work items from their submission, because the record of an item's end names no action. */
#include "sim/judge/expect/expectations.h"

#include "core/base/text.h"

struct work_item {
    struct work_item *earlier;
    uint32_t member; /* the submitter */
    uint64_t intent; /* 0: it has not been accepted */
    uint64_t ended;  /* the number of the first record of its end; 0: there is none */
    char id[MUSTER_NAME_MAX + 1], action[MUSTER_NAME_MAX + 1];
};

static void take_value(struct muster_bytes pair, const char *key, char value[MUSTER_NAME_MAX + 1])
{
    const size_t size = strlen(key);
    if (pair.size < size || memcmp(pair.at, key, size) != 0 || value[0])
        return;
    struct muster_text t = muster_text_in(value, MUSTER_NAME_MAX + 1);
    muster_text_add_bytes(&t, (struct muster_bytes){pair.at + size, pair.size - size});
}

static void submit(struct muster_world *w, const struct muster_record *r)
{
    struct work_item *item = muster_world_allocate(w, sizeof *item);
    if (!item)
        return;
    item->earlier = w->expect->work;
    item->member = w->process[r->process].member;
    w->expect->work = item;
    for (struct muster_bytes rest = r->data, pair; (pair = muster_text_token(&rest)).size > 0;) {
        take_value(pair, "id=", item->id);
        take_value(pair, "action=", item->action);
    }
}

/* The latest item with this intent and the id of the record; null: there is none. */
static struct work_item *find(const struct muster_world *w, const struct muster_record *r,
                              uint64_t intent)
{
    struct work_item *item = w->expect->work;
    while (item && (item->intent != intent || item->member != w->process[r->process].member ||
                    !muster_text_equal(r->data, item->id)))
        item = item->earlier;
    return item;
}

const char *expect_work_follow(struct muster_world *w, const struct muster_record *r)
{
    const bool ends = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_WORK_ENDED;
    if (r->kind == MUSTER_IN_COMMAND && r->in_command.verb == MUSTER_VERB_WORK)
        submit(w, r);
    if (!ends && r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_WORK_ACCEPTED)
        return NULL;
    struct work_item *item = find(w, r, r->work_ended.intent);
    item = item ? item : find(w, r, 0);
    if (!item)
        return NULL;
    item->intent = r->work_ended.intent;
    if (!ends || item->ended > 0) /* a restarted submitter repeats what its journal has */
        return NULL;
    item->ended = r->number;
    return item->action;
}
