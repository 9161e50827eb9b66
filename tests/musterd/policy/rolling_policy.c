/* SPDX-License-Identifier: Apache-2.0 */
/* A rolling restart, one zone at a time. A higher `revision` or the message `start` begins it. */
#include "core/banned.h"

#include "core/recovery/policy.h"

#include <string.h>

enum { RESTART };           /* actions */
enum { ZONE };              /* labels */
enum { START, ABORT, SKIP }; /* messages */

enum stage { DONE, DUE, RESTARTING };

struct settings {
    uint32_t revision;
    muster_dur soak;
};

struct rollout {
    uint32_t revision;
};

struct node {
    enum stage stage;
};

static enum stage *stage(const struct muster_situation *s, uint32_t i)
{
    return &((struct node *)s->members[i].state)->stage;
}

static bool is_any(const struct muster_situation *s, enum stage wanted)
{
    for (uint32_t i = 0; i < s->member_count; i++)
        if (*stage(s, i) == wanted)
            return true;
    return false;
}

static void move_all(struct muster_situation *s, enum stage from, enum stage to)
{
    for (uint32_t i = 0; i < s->member_count; i++)
        if (*stage(s, i) == from && s->members[i].role != MUSTER_MEMBER_WITNESS)
            *stage(s, i) = to;
}

static bool is_other_zone_restarting(const struct muster_situation *s, uint32_t member)
{
    for (uint32_t i = 0; i < s->member_count; i++)
        if (*stage(s, i) == RESTARTING &&
            strcmp(s->members[i].labels[ZONE], s->members[member].labels[ZONE]) != 0)
            return true;
    return false;
}

static void restart(struct muster_situation *s, uint32_t i, const char *reason)
{
    if (muster_policy_request_with(s, RESTART, i, reason, s->members[i].labels[ZONE]))
        *stage(s, i) = RESTARTING;
}

/* A sample from before the restart would still say that the member is healthy. */
static void watch_restart(struct muster_situation *s, uint32_t i)
{
    const struct settings *settings = s->settings;
    const struct muster_policy_member *m = &s->members[i];
    if (m->last.running)
        return;
    const bool has_soaked = m->last.ago >= muster_time_add(m->published_ago, settings->soak);
    if (m->last.result != MUSTER_RESULT_SUCCESS)
        restart(s, i, "not known to be restarted");
    else if (has_soaked && m->status == MUSTER_IS_HEALTHY)
        *stage(s, i) = DONE;
}

static void obey(struct muster_situation *s, const struct muster_policy_command *c)
{
    if (c->action == RESTART && is_other_zone_restarting(s, c->member)) {
        muster_policy_refuse(s, "another zone is restarting");
    } else if (c->action == RESTART) {
        restart(s, c->member, c->text);
    } else if (c->message == START && (is_any(s, DUE) || is_any(s, RESTARTING))) {
        muster_policy_refuse(s, "a rollout is under way");
    } else if (c->message == START) {
        move_all(s, DONE, DUE);
        muster_policy_accept(s);
    } else if (c->message == ABORT) {
        move_all(s, DUE, DONE);
        muster_policy_accept(s);
    } else if (c->message == SKIP && *stage(s, c->member) == DUE) {
        *stage(s, c->member) = DONE;
        muster_policy_accept(s);
    }
}

static void decide(struct muster_situation *s)
{
    const struct settings *settings = s->settings;
    struct rollout *rollout = s->state;
    if (s->state_lost) /* an operator can start again */
        rollout->revision = settings->revision;
    s->state_lost = false;
    for (uint32_t i = 0; i < s->member_count; i++)
        if (*stage(s, i) == RESTARTING)
            watch_restart(s, i);
    if (s->command)
        obey(s, s->command);
    /* Members reload one by one, so the next leader may still have a lower revision. */
    if (settings->revision > rollout->revision && !is_any(s, RESTARTING)) {
        rollout->revision = settings->revision;
        move_all(s, DONE, DUE);
    }
    for (uint32_t i = 0; i < s->member_count; i++)
        if (*stage(s, i) == DUE && !is_other_zone_restarting(s, i))
            restart(s, i, "rollout");
}

const struct muster_policy rolling_policy = {
    .name = "rolling",
    .actions = (const char *const[]){"restart", NULL},
    .labels = (const char *const[]){"zone", NULL},
    .requests = (const char *const[]){"restart", NULL},
    .messages = (const struct muster_policy_message[]){
        {"start"}, {"abort", .has_text = true}, {"skip", .has_member = true}, {0}},
    .settings = (const struct muster_field[]){
        FIELD("revision", NUMBER, "raise it to restart all members", INTO(settings, revision)),
        FIELD("soak", TIME, "from a restart to the sample that counts", INTO(settings, soak),
              .usual = 5 * MUSTER_SECOND),
        {0}},
    .state = (const struct muster_field[]){
        FIELD("revision", NUMBER, "the last one that began a rollout", INTO(rollout, revision)),
        {0}},
    .member_state = (const struct muster_field[]){
        FIELD("stage", WORD, "its progress", INTO(node, stage),
              .words = (const char *const[]){"done", "due", "restarting", NULL}),
        {0}},
    .unfinished = (const char *const[]){"stage", NULL},
    .decide = decide,
};
