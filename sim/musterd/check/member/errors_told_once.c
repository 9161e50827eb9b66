/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member logs an error of Redis once, and again only after it was over. */
#include "core/lease/voter_state.h"
#include "core/node/store_errors.h"
#include "sim/musterd/check/check.h"

struct process {
    RING(uint64_t, MUSTER_STORE_ERRORS_MAX) told; /* hashes of the texts; 0: that error is over */
};

static uint64_t hash_of(struct muster_bytes text)
{
    return muster_voter_state_hash(MUSTER_VOTER_STATE_HASH_START, text.at, text.size) | 1;
}

static uint64_t *find_told(struct process *p, struct muster_bytes text)
{
    const uint64_t hash = hash_of(text);
    for (uint64_t i = 0; i < RING_KEPT(&p->told); i++)
        if (p->told.at[i] == hash)
            return &p->told.at[i];
    return NULL;
}

/* NOSCRIPT is mended at once, so each one is another error. */
HANDLER(on_error, struct process, p)
{
    if (r->store_error.reaction == MUSTER_REACTION_LOAD_SCRIPT)
        return;
    JUDGE(w, r, !find_told(p, r->data), "logs an error of Redis again that was not over: %.*s",
          (int)r->data.size, (const char *)r->data.at);
    *RING_ADD(&p->told) = hash_of(r->data);
}

HANDLER(on_over, struct process, p)
{
    uint64_t *told = find_told(p, r->data);
    if (told)
        *told = 0;
}

static const struct muster_on on[] = {
    {NOTE(STORE_ERROR), on_error},
    {NOTE(STORE_ERROR_OVER), on_over},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_errors_told_once = {
    .name = "errors_told_once",
    .rule =
        "a member logs a Redis error once, and again only after logging its end",
    .explain =
        "A Redis that rejects writes fails every heartbeat, perhaps for hours, and logging each "
        "would bury the first (rule R10). Checked on store_error and store_error_over within one "
        "incarnation, for the latest four errors. A violation means that a member forgets what it "
        "has logged.",
    .by_default = true,
    .applies = muster_to_clustered,
    .per_process = sizeof(struct process),
    .on = on,
};
