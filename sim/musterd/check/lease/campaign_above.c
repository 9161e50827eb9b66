/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a candidate asks for an epoch above every one that it has read of. */
#include "core/base/text.h"
#include "core/coordinator/redis_state.h"
#include "sim/musterd/check/check.h"

#define BEFORE_MEMBERS 4 /* in a poll's reply: the array, leader record, epoch, decision */
#define RECORD_ROOM    192

/* The last poll's reply is kept as it came, and looked at only by a campaign. */
struct process {
    size_t size;       /* 0: there was none, or it was too large */
    uint64_t identity; /* of its cluster; 0: it knows none yet */
};

static size_t reply_room(const struct muster_world *w)
{
    return (BEFORE_MEMBERS + muster_world_places(w)) * RECORD_ROOM;
}

static size_t room(const struct muster_world *w)
{
    return muster_world_places(w) * reply_room(w);
}

static uint8_t *reply_of(const struct muster_world *w, uint32_t process)
{
    return (uint8_t *)muster_room(w) + process * reply_room(w);
}

HANDLER(on_reply, struct process, p)
{
    if ((r->tag & 0xff) != MUSTER_ASK_POLL || r->status != MUSTER_STATUS_OK)
        return;
    p->size = r->data.size <= reply_room(w) ? r->data.size : 0;
    memcpy(reply_of(w, r->process), r->data.at, p->size);
}

HANDLER_DOES(on_identity, struct process, p, p->identity = r->cluster_identity.identity)

/* The highest epoch that another voter of its cluster says it knows, and who says so. */
static uint64_t find_highest(struct muster_bytes reply, const struct muster_place *place,
                             uint64_t identity, uint32_t *ret_voter)
{
    struct muster_flat_value v;
    struct muster_member_record record;
    uint64_t highest = 0;
    struct muster_flat_reader reader = muster_flat_reader_of(reply);
    for (uint32_t i = 0; muster_flat_next(&reader, &v) == 0; i++) {
        uint32_t member = i - BEFORE_MEMBERS;
        if (i < BEFORE_MEMBERS || member >= place->voters || member == place->index ||
            v.type != MUSTER_FLAT_BULK || muster_member_record_parse(&record, v.bytes) != 0 ||
            record.known <= highest || record.known > MUSTER_INTEGER_MAX ||
            (identity != 0 && record.identity != 0 && record.identity != identity))
            continue;
        highest = record.known;
        *ret_voter = member;
    }
    return highest;
}

HANDLER(on_campaign, const struct process, p)
{
    uint32_t voter = 0;
    uint64_t highest = find_highest((struct muster_bytes){reply_of(w, r->process), p->size},
                                    muster_world_place(w, r->process), p->identity, &voter);
    if (highest == 0)
        return;
    JUDGE(w, r, r->campaign.epoch >= highest,
          "campaigns for an epoch above " U64 ", and has read that %s knows of epoch " U64,
          r->campaign.epoch, muster_world_name(w, voter), highest);
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {NOTE(CAMPAIGN), on_campaign},
    {NOTE(CLUSTER_IDENTITY), on_identity},
    {EVENT(RESTART), muster_forget},
    {0},
};
static const uint8_t tags[] = {MUSTER_ASK_POLL, 0};

const struct muster_property muster_check_campaign_above = {
    .name = "campaign_above",
    .rule = "a candidate requests an epoch above every epoch it has read",
    .explain =
        "Redis counts epochs and may lose the counter. Voters remember, and reject any epoch not "
        "above their promises. A candidate therefore requests an epoch above all that they "
        "publish (rule R2), as a Raft candidate learns of higher terms. Checked against the last "
        "poll before the campaign. A violation means that losing the counter costs one attempt "
        "per lost epoch.",
    .by_default = true,
    .applies = muster_to_native_wire,
    .per_process = sizeof(struct process),
    .size = room,
    .tags = tags,
    .on = on,
};
