/* SPDX-License-Identifier: Apache-2.0 */
/* The table by which Raft is put into a world: its size, its config, what a person sees of it. */
#include "examples/raft/raft.h"

#include <inttypes.h>
#include <stdio.h>

static size_t size(const void *config, const struct muster_place *place)
{
    (void)config, (void)place;
    return sizeof(struct raft);
}

static void init(void *self, const void *config, const struct muster_place *place)
{
    struct raft *m = self;
    m->config = config;
    m->place = *place;
}

static void digest(const void *self, struct muster_digest *d)
{
    const struct raft *m = self;
    const uint64_t counts[] = {m->random.state, m->role, m->written - m->synced};
    const uint32_t words[] = {m->term, m->vote, m->leader, m->commit, m->applied, m->matched};
    muster_digest_bytes(d, counts, sizeof counts);
    muster_digest_bytes(d, words, sizeof words);
    muster_digest_bytes(d, m->log, (m->length + 1) * sizeof m->log[0]);
    muster_digest_bytes(d, &m->votes, sizeof m->votes);
    muster_digest_bytes(d, m->next, m->place.count * sizeof m->next[0]);
    muster_digest_bytes(d, m->match, m->place.count * sizeof m->match[0]);
    if (m->service.used)
        muster_digest_bytes(d, m->service.waiting, sizeof m->service.waiting);
    muster_digest_time(d, raft_deadline(m));
}

static int describe(const void *self, char *text, size_t room)
{
    static const char *const roles[] = {"loading", "follower", "candidate", "leader", "halted"};
    const struct raft *m = self;
    const char *leader = m->leader > 0 ? m->place.names[m->leader - 1] : "none";
    return snprintf(text, room,
                    "role=%s term=%" PRIu32 " leader=%s length=%" PRIu32 " commit=%" PRIu32
                    " applied=%" PRIu32,
                    roles[m->role], m->term, leader, m->length, m->commit, m->applied);
}

static int config_load(void *config, const struct muster_doc *mapping, struct muster_diagnostics *d)
{
    static const char *const keys[] = {"heartbeat", "election", "load", NULL};
    struct raft_config *c = config;
    muster_dur *value[] = {&c->heartbeat, &c->election, &c->load};
    int error = 0;
    *c = (struct raft_config){50 * MUSTER_MILLISECOND, 300 * MUSTER_MILLISECOND,
                              200 * MUSTER_MILLISECOND};
    if (mapping)
        muster_doc_keys(mapping, keys, d);
    for (int i = 0; mapping && keys[i]; i++) {
        const struct muster_doc *node = muster_doc_get(mapping, keys[i]);
        if (node)
            error |= muster_doc_duration(node, i < 2, 3600 * MUSTER_SECOND, false, value[i], d);
    }
    return error;
}

static const char *const message_names[] = {"vote_ask", "vote", "append", "appended",
                                            "mismatch", "news", NULL};
static const char *const note_names[] = {"raft_loaded",  "raft_elected",         "raft_logged",
                                         "raft_cut",     "raft_voted",           "raft_applied",
                                         "raft_refused", "raft_stopped_by_disk", NULL};

const struct muster_process raft_process = {
    .name = "raft",
    .summary = "a member of a small Raft (examples/raft)",
    .config_size = sizeof(struct raft_config),
    .config_load = config_load,
    .size = size,
    .init = init,
    .handle = raft_serve,
    .deadline = raft_deadline,
    .digest = digest,
    .describe = describe,
    .message_names = message_names,
    .note_names = note_names,
};
