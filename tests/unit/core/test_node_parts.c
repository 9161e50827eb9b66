/* SPDX-License-Identifier: Apache-2.0 */
/* A node and its parts: before they are there, and those that come from outside the core. */
#include <stdlib.h>
#include <string.h>

#include "tests/lib/node_fixture.h"

/* ---- a coordinator from outside ---- */

static size_t follower_size(const struct muster_place *place)
{
    return sizeof(uint64_t);
}

static void follower_init(void *self, const struct muster_config *cfg,
                          const struct muster_place *place)
{
}

static void follower_handle(void *self, const struct muster_input *in, struct muster_effects *out)
{
    uint64_t *inputs = self;
    ++*inputs;
}

static bool follower_owns(const void *self, uint64_t tag)
{
    return tag == 7;
}

static void follower_vote(void *self, const struct muster_self *vote)
{
}

static void follower_heard(void *self, muster_time now, uint64_t epoch, struct muster_effects *out)
{
}

static void follower_stalled(void *self, muster_time now)
{
}

static void follower_drain(void *self)
{
}

static void follower_step(void *self, muster_time now, struct muster_effects *out)
{
}

static muster_time follower_deadline(const void *self)
{
    return MUSTER_NEVER;
}

static struct muster_standing follower_standing(const void *self, muster_time now)
{
    return (struct muster_standing){.refusal = MUSTER_RESULT_SKIPPED_NO_QUORUM};
}

static struct muster_member_view follower_member(const void *self, muster_time now, uint32_t index)
{
    return (struct muster_member_view){false, MUSTER_COUNT_UNKNOWN};
}

static bool follower_decision(void *self, struct muster_agreement *ret_agreement)
{
    return false;
}

static void follower_describe(const void *self, struct muster_text *t)
{
    const uint64_t *inputs = self;
    muster_text_add(t, "follower inputs=");
    muster_text_add_u64(t, *inputs);
}

static const struct muster_coordinator_kind follower = {
    .name = "follower",
    .size = follower_size,
    .init = follower_init,
    .handle = follower_handle,
    .owns = follower_owns,
    .vote = follower_vote,
    .heard = follower_heard,
    .stalled = follower_stalled,
    .drain = follower_drain,
    .leave = follower_step,
    .advance = follower_step,
    .deadline = follower_deadline,
    .standing = follower_standing,
    .member = follower_member,
    .decision = follower_decision,
    .describe = follower_describe,
};

TEST_IN(set_up, coordinator_from_outside_is_plugged_in)
{
    n->parts.coordinator = &follower;
    node_start(n, false);
    assert_true(node_says(n, "follower inputs=1 "));
    struct muster_input in = {.kind = MUSTER_IN_REPLY, .tag = 7};
    node_input(n, &in);
    in.tag = 8; /* nobody's */
    node_input(n, &in);
    assert_true(node_says(n, "follower inputs=2 "));
    node_wait(n, S(1)); /* until the local ledger is read */
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_int_equal(node_note(n, MUSTER_NOTE_ACTION_SKIPPED)->effect.arg[0],
                     MUSTER_RESULT_SKIPPED_NO_QUORUM);
    node_command(n, MUSTER_VERB_TRIGGER, "circuit_restart");
    assert_non_null(node_effect(n, MUSTER_OUT_ACTION)); /* a local action needs no lease */
}

/* ---- an orchestrator from outside ---- */

/* It decides nothing, and remembers what it was asked. No time of its own: `advance` and `deadline`
 * are null. */
struct watcher {
    muster_time next;
    uint64_t cycles, samples, failed, intent_base, ended, lost, agreed;
    uint64_t verb;
    char text[32];
    bool busy, drains;
    uint64_t counts[MUSTER_RESULT_COUNT];
};

static size_t watcher_size(const struct muster_config *cfg, const struct muster_place *place)
{
    return sizeof(struct watcher);
}

static void watcher_init(void *self, const struct muster_config *cfg,
                         const struct muster_place *place, uint64_t intent_base)
{
    struct watcher *w = self;
    w->intent_base = intent_base;
    w->next = NODE_START + 3 * MUSTER_SECOND;
    w->busy = true;
}

static muster_time watcher_sample_at(const void *self)
{
    const struct watcher *w = self;
    return w->next;
}

static bool watcher_poll(void *self, muster_time now)
{
    struct watcher *w = self;
    if (now < w->next)
        return false;
    w->next = MUSTER_NEVER;
    return true;
}

static void watcher_cycle(void *self, struct muster_turn *t, const struct muster_sight *sight)
{
    struct watcher *w = self;
    w->cycles++;
    w->failed = sight->own->failed_components;
}

static enum muster_fallback_mode watcher_observe(void *self, struct muster_turn *t,
                                                 const struct muster_sight *sight)
{
    struct watcher *w = self;
    w->samples++;
    return MUSTER_MODE_SAFE;
}

static void watcher_event(void *self, struct muster_turn *t, uint64_t verb,
                          struct muster_bytes text)
{
    struct watcher *w = self;
    w->verb = verb;
    struct muster_text copy = muster_text_in(w->text, sizeof w->text);
    muster_text_add_bytes(&copy, text);
    w->busy = false;
}

static void watcher_ended(void *self, struct muster_turn *t, const struct muster_input *in)
{
    struct watcher *w = self;
    w->ended = in->tag;
}

static void watcher_lost(void *self, struct muster_turn *t)
{
    struct watcher *w = self;
    w->lost++;
}

static bool watcher_agreed(void *self, struct muster_turn *t, enum muster_fallback_mode mode)
{
    struct watcher *w = self;
    w->agreed = mode;
    return true;
}

static void watcher_drain(void *self, struct muster_turn *t)
{
    struct watcher *w = self;
    w->drains = true;
}

static bool watcher_is_free(const void *self)
{
    const struct watcher *w = self;
    return !w->busy;
}

static void watcher_disk(void *self, const struct muster_input *in, struct muster_effects *out)
{
}

static bool watcher_owns(const void *self, uint64_t tag)
{
    return false;
}

static void watcher_describe(const void *self, struct muster_text *t)
{
    const struct watcher *w = self;
    muster_text_add(t, "watcher cycles=");
    muster_text_add_u64(t, w->cycles);
    muster_text_add(t, " failed=");
    muster_text_add_u64(t, w->failed);
    muster_text_add(t, " text=");
    muster_text_add(t, w->text);
    muster_text_add(t, " ended=");
    muster_text_add_u64(t, w->ended);
    muster_text_add(t, " lost=");
    muster_text_add_u64(t, w->lost);
    muster_text_add(t, w->drains ? " draining" : " on");
}

static const uint64_t *watcher_metrics(const void *self)
{
    const struct watcher *w = self;
    return w->counts;
}

static const struct muster_orchestrator_kind watcher = {
    .name = "watcher",
    .size = watcher_size,
    .init = watcher_init,
    .sample_at = watcher_sample_at,
    .poll = watcher_poll,
    .cycle = watcher_cycle,
    .observe = watcher_observe,
    .event = watcher_event,
    .ended = watcher_ended,
    .lost = watcher_lost,
    .agreed = watcher_agreed,
    .drain = watcher_drain,
    .idle = watcher_is_free,
    .drained = watcher_is_free,
    .saved = watcher_is_free,
    .disk = watcher_disk,
    .owns = watcher_owns,
    .describe = watcher_describe,
    .metrics = watcher_metrics,
};

TEST_IN(set_up, orchestrator_from_outside_is_plugged_in)
{
    n->parts.orchestrator = &watcher;
    n->health = "system=DEGRADED failed=2 circuit=CLOSED failures_1h=0";
    node_start(n, true);
    node_run(n, NODE_START + 3 * MUSTER_SECOND - 1);
    assert_true(node_says(n, " watcher cycles=0 "));
    node_wait(n, NODE_ROUND_TRIP + 1);
    assert_true(node_says(n, "watcher cycles=1 failed=2 "));
    node_command(n, MUSTER_VERB_TRIGGER, "safe_mode");
    assert_true(node_says(n, "text=safe_mode "));
    assert_null(node_effect(n, MUSTER_OUT_ACTION));
    node_end_action(n, 77, 1, MUSTER_RESULT_SUCCESS, 0);
    assert_true(node_says(n, "ended=77 "));
}

TEST_IN(set_up, orchestrator_from_outside_hears_of_the_lease_and_of_the_shutdown)
{
    n->parts.orchestrator = &watcher;
    node_start(n, true);
    node_wait(n, 20 * MUSTER_SECOND);
    assert_true(node_says(n, "lease=leading"));
    /* It is busy until it is told otherwise: a handover waits for it, a shutdown as well. */
    node_command(n, MUSTER_VERB_SWITCHOVER, "n2");
    node_wait(n, MUSTER_SECOND);
    assert_true(node_says(n, "lost=0 "));
    node_command(n, MUSTER_VERB_TRIGGER, "be free");
    assert_true(node_says(n, "lost=1 on"));
    assert_int_equal(node_note(n, MUSTER_NOTE_LEADER_LOST)->effect.arg[2], MUSTER_LOST_SWITCHOVER);
    node_command(n, MUSTER_VERB_SHUTDOWN, "");
    assert_true(node_says(n, " draining"));
    node_wait(n, MUSTER_SECOND);
    assert_non_null(node_note(n, MUSTER_NOTE_STOPPED));
}

TEST_IN(set_up, member_that_has_not_started_says_so_much_of_its_lease_as_there_is)
{
    char text[512];
    size_t size = (muster_node_size(&n->config, &n->place, NULL) + 15) / 16 * 16;
    n->memory = aligned_alloc(16, size);
    assert_non_null(n->memory);
    memset(n->memory, 0, size);
    n->node = n->memory;
    muster_node_init(n->node, &n->config, &n->place, NULL);
    int length = muster_node_describe(n->node, text, sizeof text);
    assert_int_equal(length, strlen(text));
    assert_non_null(strstr(text, "life=loading lease=idle"));
    assert_null(strstr(text, "running="));
    assert_true(muster_node_deadline(n->node) == MUSTER_NEVER);
}

TEST_IN(set_up, member_with_a_part_from_outside_has_no_state_text)
{
    char room[64];
    n->parts.orchestrator = &watcher;
    node_start(n, true);
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_node_write_state(n->node, &t);
    assert_int_equal(t.length, 0);
}
