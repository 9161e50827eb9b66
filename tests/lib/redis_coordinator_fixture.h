/* SPDX-License-Identifier: Apache-2.0 */
/* The Redis coordinator inside the node `n`: a test can call its table, and decide when each poll
 * is answered. For one program file each. */
#ifndef MUSTER_TESTS_LIB_REDIS_COORDINATOR_FIXTURE_H
#define MUSTER_TESTS_LIB_REDIS_COORDINATOR_FIXTURE_H

#include <stdio.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

#define MILLIS(count) ((muster_dur)(count)*MUSTER_MILLISECOND)

#define KEY(name)   "{muster:muster}:" name
#define POLL        "MGET " KEY("leader")
#define SET_RECORD  "SET " KEY("node:")
#define MESSAGE     "PUBLISH " KEY("state ")
#define OWN_LIFE    "00000000776f72300000000000001234"
#define LOWER_LIFE  "00000000000000050000000000000006"
#define HIGHER_LIFE "00000000990000000000000000000006"

static const struct muster_coordinator_kind *const table = &muster_coordinator_redis;
static void *coordinator;

/* The coordinator reads the test's config, so a change of n->config is a reload. */
static inline void init_coordinator(void *self, const struct muster_config *cfg,
                                    const struct muster_place *place)
{
    coordinator = self;
    table->init(self, &n->config, place);
}

/* n has not started. The other members promise and echo what they read. */
static inline void open_member(uint32_t index, uint32_t members, uint32_t voters)
{
    static struct muster_coordinator_kind kind;
    kind = *table;
    kind.init = init_coordinator;
    n = node_open(&(struct node_options){index, members, voters, .peers_vote = true});
    n->parts.coordinator = &kind;
}

static inline int unstarted(void **state)
{
    open_member(0, 3, 3);
    return 0;
}

static inline struct muster_standing standing(void)
{
    return table->standing(coordinator, n->now);
}

/* ---- time ---- */

/* Let everything happen that is due at the next instant. */
static inline void run_one_instant(void)
{
    muster_time next = muster_node_deadline(n->node);
    for (uint32_t i = 0; i < NODE_PENDING; i++)
        if (n->pending[i].used)
            next = muster_time_min(next, n->pending[i].due);
    assert_true(next < NODE_START + S(600));
    node_run(n, next);
}

/* Both stop at the instant of the first such entry since node_mark. */
static inline const struct node_entry *run_until_note(enum muster_note note)
{
    while (!node_note(n, note))
        run_one_instant();
    return node_note(n, note);
}

static inline const struct node_entry *run_until_request(const char *begin)
{
    while (!node_request(n, begin))
        run_one_instant();
    return node_request(n, begin);
}

/* The time between the next two requests of a kind. */
static inline muster_dur time_between(const char *begin)
{
    node_mark(n);
    const muster_time first = run_until_request(begin)->at;
    node_mark(n);
    return run_until_request(begin)->at - first;
}

/* n founds the cluster, and is elected at this instant. */
static inline void start_and_lead(void)
{
    node_start(n, true);
    run_until_note(MUSTER_NOTE_LEADER_ELECTED);
}

/* n founds the cluster, and joins it at this instant. Nobody leads yet. */
static inline void start_and_join(void)
{
    node_start(n, true);
    run_until_note(MUSTER_NOTE_JOINED);
}

/* ---- the store ---- */

/* From now on a poll is answered only by answer_poll_at. One is sent at this instant. */
static inline void delay_polls(void)
{
    n->answer[MUSTER_ASK_POLL] = NODE_HANG;
    node_mark(n);
    run_until_request(POLL);
}

static inline void answer_poll_at(muster_time at)
{
    node_run(n, at);
    node_release(n, MUSTER_ASK_POLL, NODE_NORMAL);
}

/* Applies to every request but the subscription. */
static inline void store_answers(enum node_answer how)
{
    static const enum muster_request_kind kinds[] = {
        MUSTER_ASK_POLL,       MUSTER_ASK_SCRIPT,       MUSTER_ASK_RECORD,
        MUSTER_ASK_HEALTH,     MUSTER_ASK_DECISION,     MUSTER_ASK_WAKE,
        MUSTER_ASK_STATE,      MUSTER_ASK_TWIN,         MUSTER_ASK_LEDGER_SET,
        MUSTER_ASK_LEDGER_GET, MUSTER_ASK_SETTINGS_SET, MUSTER_ASK_SETTINGS_GET,
        MUSTER_ASK_STRANGER};
    n->error = "LOADING Redis is loading the dataset in memory";
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
        n->answer[kinds[i]] = how;
}

static inline uint32_t disk_effects(uint64_t file, enum muster_disk_operation operation)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < n->logged; i++) {
        const struct muster_effect *e = &n->log[i].effect;
        count +=
            e->kind == MUSTER_OUT_DISK && e->disk.file == file && e->disk.operation == operation;
    }
    return count;
}

/* ---- the other members ---- */

static struct muster_member_settings peer_settings[MUSTER_VOTERS_MAX];

static inline const char *write_peer_settings(const struct scripted_node *node, uint32_t voter)
{
    static char room[MUSTER_SETTINGS_MAX];
    if (voter == node->place.index)
        return "";
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_member_settings_write(&peer_settings[voter], &node->place, &t);
    return room;
}

/* Before the start: members exchange settings, and the other voters have the same ones as n. */
static inline void exchange_settings(void)
{
    n->settings_of = write_peer_settings;
    for (uint32_t i = 0; i < n->place.voters; i++)
        peer_settings[i] = (struct muster_member_settings){.incarnation = {100 + i, 1},
                                                           .lease_ttl = n->config.lease_ttl,
                                                           .longest = n->config.lease_ttl,
                                                           .trusts_store = n->config.authority ==
                                                                           MUSTER_AUTHORITY_STORE,
                                                           .hold_history = n->config.hold_history,
                                                           .uses = MUSTER_USES_STATED};
}

/* n2 leads with this pair for some seconds, and renews its record in each. */
static inline void n2_leads(uint64_t epoch, uint64_t attempt, uint32_t seconds)
{
    for (uint32_t i = 0; i < seconds; i++) {
        node_foreign_leader(n, epoch, attempt, n->now / S(1));
        node_wait(n, S(1));
    }
}

#endif
