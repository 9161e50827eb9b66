/* SPDX-License-Identifier: Apache-2.0 */
/* A canary rollout for bench/planted-policies. Written by a language model.
 *
 * `start MEMBER` upgrades that member. After `soak` with few errors, and an operator's `approve`,
 * the others follow one at a time. Too many errors or `abort` roll all of them back. Nothing is
 * upgraded between `hold` and `resume`. */
#include "core/recovery/policy.h"

enum { UPGRADE, ROLLBACK };
enum { START, APPROVE, ABORT, HOLD, RESUME };
enum phase { IDLE, CANARY, SOAKING, ROLLING, REVERTING };
enum stage { OLD, UPGRADING, NEW, ROLLING_BACK };

struct settings {
    muster_dur soak;
    uint64_t max_errors;
};

struct cluster {
    enum phase phase;
    uint32_t canary;
    bool is_approved, is_held;
    muster_time good_since;
};

struct host {
    enum stage stage;
};

static enum stage *stage(const struct muster_situation *s, uint32_t i)
{
    return &((struct host *)s->members[i].state)->stage;
}

static const char *obey(struct muster_situation *s, const struct muster_policy_command *command)
{
    struct cluster *c = s->state;
    const bool is_active = c->phase != IDLE && c->phase != REVERTING;
    if (command->message == HOLD || command->message == RESUME) {
        c->is_held = command->message == HOLD;
    } else if (command->message == START) {
        if (c->phase != IDLE)
            return "a rollout is under way";
        c->phase = CANARY;
        c->canary = command->member;
    } else if (!is_active) {
        return "no rollout is under way";
    } else if (command->message == APPROVE) {
        c->is_approved = true;
    } else {
        c->phase = REVERTING;
        c->is_approved = false; /* aborted */
    }
    return NULL;
}

static void take_result(struct muster_situation *s, uint32_t i)
{
    const struct muster_policy_run *last = &s->members[i].last;
    const bool succeeded = last->result == MUSTER_RESULT_SUCCESS;
    if (*stage(s, i) == UPGRADING && succeeded)
        *stage(s, i) = NEW;
    else if (*stage(s, i) == ROLLING_BACK && succeeded)
        *stage(s, i) = OLD;
}

static void upgrade(struct muster_situation *s, uint32_t i)
{
    const struct cluster *c = s->state;
    for (uint32_t k = 0; k < s->member_count; k++)
        if (k != i && s->members[k].status != MUSTER_IS_HEALTHY)
            return;
    if (!c->is_held && muster_policy_request(s, UPGRADE, i, "rollout"))
        *stage(s, i) = UPGRADING;
}

static void finish(struct muster_situation *s)
{
    struct cluster *c = s->state;
    c->is_approved &= c->phase == REVERTING; /* whoever reverts has decided on the approval */
    c->phase = IDLE;
    c->canary = 0;
    c->good_since = 0;
    for (uint32_t i = 0; i < s->member_count; i++)
        *stage(s, i) = OLD;
}

/* The first member that is not in this stage; member_count if all are. */
static uint32_t find_other(const struct muster_situation *s, enum stage wanted)
{
    uint32_t i = 0;
    while (i < s->member_count && *stage(s, i) == wanted)
        i++;
    return i;
}

static void watch_canary(struct muster_situation *s)
{
    const struct settings *settings = s->settings;
    struct cluster *c = s->state;
    const struct muster_health_number errors = s->members[c->canary].numbers[0];
    const uint32_t next = find_other(s, NEW);
    if (next == s->member_count) {
        finish(s);
    } else if (errors.value > settings->max_errors) {
        c->phase = REVERTING;
        c->is_approved = false;
    } else if (!errors.known) {
        c->good_since = 0;
    } else if (c->phase == ROLLING) {
        upgrade(s, next);
    } else if (c->good_since == 0) {
        c->good_since = s->now;
    } else if (s->now >= c->good_since + settings->soak && c->is_approved) {
        c->phase = ROLLING;
    }
}

static void decide(struct muster_situation *s)
{
    struct cluster *c = s->state;
    s->state_lost = false;
    for (uint32_t i = 0; i < s->member_count; i++)
        if (!s->members[i].last.running)
            take_result(s, i);
    const char *refusal = s->command ? obey(s, s->command) : NULL;
    if (refusal)
        muster_policy_refuse(s, refusal);
    else if (s->command)
        muster_policy_accept(s);
    const uint32_t touched = find_other(s, OLD);
    if (c->phase == CANARY && *stage(s, c->canary) == NEW)
        c->phase = SOAKING;
    else if (c->phase == CANARY)
        upgrade(s, c->canary);
    else if (c->phase == SOAKING || c->phase == ROLLING)
        watch_canary(s);
    else if (c->phase == REVERTING && touched == s->member_count)
        finish(s);
    else if (c->phase == REVERTING && muster_policy_request(s, ROLLBACK, touched, "revert"))
        *stage(s, touched) = ROLLING_BACK;
}

const struct muster_policy rollout_policy = {
    .name = "rollout",
    .actions = (const char *const[]){"upgrade", "rollback", NULL},
    .numbers = (const struct muster_policy_number[]){{"errors", .fuzz_max = 100}, {0}},
    .requests = (const char *const[]){NULL},
    .messages = (const struct muster_policy_message[]){
        {"start", .has_member = true}, {"approve"}, {"abort"}, {"hold"}, {"resume"}, {0}},
    .settings = (const struct muster_field[]){
        FIELD("soak", TIME, "how long the canary runs alone", INTO(settings, soak),
              .usual = 15 * MUSTER_SECOND),
        FIELD("max_errors", NUMBER, "of the canary", INTO(settings, max_errors), .usual = 20),
        {0}},
    .state = (const struct muster_field[]){
        FIELD("phase", WORD, "of the rollout", INTO(cluster, phase),
              .words = (const char *const[]){"idle", "canary", "soaking", "rolling", "reverting",
                                             NULL}),
        FIELD("canary", NUMBER, "its index", INTO(cluster, canary)),
        FIELD("approved", BOOLEAN, "the others may follow", INTO(cluster, is_approved)),
        FIELD("held", BOOLEAN, "nothing may be upgraded", INTO(cluster, is_held)),
        FIELD("good_since", TIME, "the start of the soak", INTO(cluster, good_since)),
        {0}},
    .member_state = (const struct muster_field[]){
        FIELD("stage", WORD, "its version", INTO(host, stage),
              .words = (const char *const[]){"old", "upgrading", "new", "rolling_back", NULL}),
        {0}},
    .decide = decide,
};
