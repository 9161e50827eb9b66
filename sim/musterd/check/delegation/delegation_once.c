/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a delegated attempt starts at most once, and only as the leader has asked. */
#include "core/base/crc32c.h"
#include "sim/musterd/check/attempt_records.h"

#define STARTED UINT64_MAX

struct state {
    struct muster_check_table attempts; /* by intent and attempt: its fingerprint, or STARTED */
};

static uint64_t fingerprint(struct muster_bytes action, struct muster_bytes subject)
{
    const uint32_t crc = muster_crc32c(0, action.at, action.size);
    return UINT64_C(1) + muster_crc32c(crc, subject.at, subject.size);
}

HANDLER(on_delegated, struct state, s)
{
    struct muster_bytes names = r->data;
    const struct muster_bytes action = muster_text_token(&names);
    muster_check_put(w, &s->attempts, r->action_delegated.intent, r->action_delegated.attempt,
                     fingerprint(action, muster_text_token(&names)));
}

HANDLER(on_started, struct state, s)
{
    if (!muster_check_is_granted(w, r))
        return;
    const struct muster_place *place = muster_world_place(w, r->process);
    const uint64_t attempt = r->out_action.attempt;
    const uint64_t asked = muster_check_get(&s->attempts, r->tag, attempt);
    struct muster_flat_value v[2]; /* an array that begins with the action */
    muster_check_values(r->data, v, 2);
    JUDGE(w, r, asked == fingerprint(v[1].bytes, muster_text_bytes(place->names[place->index])),
          "starts attempt " U64 " of intent " U64 ", which %s", attempt, r->tag,
          asked == STARTED ? "has started before" : "no leader has delegated to it");
    muster_check_put(w, &s->attempts, r->tag, attempt, STARTED);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_DELEGATED), on_delegated},
    {EFFECT(ACTION), on_started},
    {0},
};

const struct muster_property muster_check_delegation_once = {
    .name = "delegation_once",
    .rule = "an attempt with `runs_on: subject` starts at most once, and only on its subject",
    .explain =
        "The leader repeats its grant, and every process with the subject's name hears it. A grant "
        "therefore names one ticket, which only one process has in its memory (rule R23). This "
        "needs no assumption: it holds with duplicate nodes, restored disks and targets that do "
        "not deduplicate. A violation means that one decision can take effect twice, or on the "
        "wrong machine.",
    .by_default = true,
    .applies = muster_to_delegating,
    .shared = sizeof(struct state),
    .on = on,
};
