/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a cluster has one identity, which binds only once the voters have stored it. */
#include "core/coordinator/memory_file.h"
#include "sim/musterd/check/check.h"

struct process {
    uint64_t proposal; /* the last one that it has asked its disk to store; 0: none */
};

struct state {
    uint64_t identity; /* the first that a member has used; 0: none */
};

HANDLER(on_disk, struct process, p)
{
    struct muster_cluster_memory memory = {0};
    if (r->out_disk.file != MUSTER_MEMORY_FILE || r->out_disk.operation != MUSTER_DISK_WRITE ||
        r->data.size < MUSTER_DURABLE_HEAD)
        return;
    struct muster_bytes text = {r->data.at + MUSTER_DURABLE_HEAD,
                                r->data.size - MUSTER_DURABLE_HEAD};
    while (text.size > 0) {
        struct muster_bytes key, value = muster_text_token(&text);
        if (muster_text_split(&value, '=', &key))
            (void)muster_cluster_memory_parse(&memory, muster_world_place(w, r->process), key,
                                              value);
    }
    p->proposal = memory.proposal != 0 ? memory.proposal : p->proposal;
}

HANDLER(on_identity, void, own)
{
    struct state *s = muster_shared(w);
    const uint64_t identity = r->cluster_identity.identity;
    const uint32_t voters = muster_world_place(w, r->process)->voters;
    uint32_t equal = 0, any = 0;
    for (uint32_t i = 0; i < voters; i++) {
        const struct process *voter = muster_state_of(w, i);
        equal += voter->proposal == identity;
        any += voter->proposal != 0;
    }
    if (s->identity != 0)
        JUDGE(w, r, identity == s->identity, "takes another identity than its cluster has");
    else
        JUDGE(w, r, 2 * equal > voters || (equal > 0 && any == voters),
              "takes an identity that only %u of %u voters have stored", (unsigned)equal,
              (unsigned)voters);
    s->identity = identity;
}

HANDLER(on_refusal, void, own)
{
    const struct state *s = muster_shared(w);
    JUDGE(w, r, r->wrong_cluster.other != s->identity, "takes its own cluster for another");
}

static const struct muster_on on[] = {
    {EFFECT(DISK), on_disk},
    {NOTE(CLUSTER_IDENTITY), on_identity},
    {NOTE(WRONG_CLUSTER), on_refusal},
    {0},
};

const struct muster_property muster_check_one_identity = {
    .name = "one_identity",
    .rule = "all members of a cluster take the same identity, and only once a majority of the "
            "voters has stored it",
    .explain =
        "Members refuse to work with those of another identity, which keeps two clusters in one "
        "Redis apart (rule R24). If the proposals have no majority, all voters must have stored "
        "one. Checked against what the voters write to their disks. A violation means that a "
        "cluster can split into parts that take each other for strangers.",
    .assumes = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_native_wire,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .on = on,
};
