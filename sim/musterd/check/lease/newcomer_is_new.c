/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a voter gets its vote without an operator only on the first disk that it had. */
#include "core/coordinator/redis_state.h"
#include "core/records/member_settings.h"
#include "sim/musterd/check/check.h"

struct process {
    uint64_t disk; /* as it has published in this life; 0: none yet */
};

struct state {
    RING(uint64_t, 32) first_disks; /* that a voter has published as another voter's first */
};

static bool is_first_disk(const struct state *s, uint64_t disk)
{
    for (uint64_t i = 0; i < RING_KEPT(&s->first_disks); i++)
        if (s->first_disks.at[i] == disk)
            return true;
    return false;
}

HANDLER(on_request, struct process, p)
{
    struct state *s = muster_shared(w);
    const struct muster_place *place = muster_world_place(w, r->process);
    struct muster_member_settings settings;
    if (muster_member_settings_parse(&settings, place, muster_check_set_value(r->data)) != 0)
        return;
    p->disk = settings.memory.disk;
    for (uint32_t i = 0; i < place->voters; i++) {
        const uint64_t disk = settings.memory.voter[i];
        if (i != place->index && disk != 0 && !is_first_disk(s, disk))
            *RING_ADD(&s->first_disks) = disk;
    }
}

HANDLER(on_admitted, const struct process, p)
{
    const struct state *s = muster_shared(w);
    if (p->disk == 0 || RING_FORGETS(&s->first_disks))
        return;
    JUDGE(w, r, is_first_disk(s, p->disk),
          "gets a vote as a new member, but no other voter remembers its disk as its first");
}

static const struct muster_on on[] = {
    {EFFECT(REQUEST), on_request},
    {NOTE(VOTER_ADMITTED), on_admitted},
    {EVENT(RESTART), muster_forget},
    {0},
};
static const uint8_t tags[] = {MUSTER_ASK_SETTINGS_SET, 0};

const struct muster_property muster_check_newcomer_is_new = {
    .name = "newcomer_is_new",
    .rule = "a voter without state is admitted automatically only if another voter remembers its "
            "disk as its first",
    .explain =
        "A voter that never had a vote has promised nothing, and may begin alone. One that lost "
        "its disk looks the same to itself, but may have promised anything, and needs an operator "
        "(rule R7). Only the others can tell the two apart: they remember the first disk of each "
        "voter, and publish it with their settings. A violation means that an epoch can be "
        "promised twice as soon as the voters that know it are away.",
    .assumes = MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_native_wire,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
