/* SPDX-License-Identifier: Apache-2.0 */
/* Care for storage servers, for bench/planted-policies. Written by a language model.
 *
 * A disk that is above `limit` for `patience` is compacted. A member is evacuated after two failed
 * compactions in a row, or when it has FAILED for `grace`. At most one is out, until an operator
 * says `readmit`. `snooze MEMBER` leaves a member alone for a while. */
#include "core/recovery/policy.h"

enum { COMPACT, EVACUATE, ADMIT };
enum { SNOOZE, READMIT };
enum stage { SERVING, COMPACTING, EVACUATING, OUT, RETURNING, ADMITTING };

struct settings {
    muster_dur patience, grace, snooze;
    uint64_t limit;
};

struct server {
    enum stage stage;
    uint32_t failures;
    muster_time full_since, ill_since, quiet_until;
};

static const char *obey(struct muster_situation *s, const struct muster_policy_command *command)
{
    const struct settings *settings = s->settings;
    struct server *x = s->members[command->member].state;
    if (command->message == READMIT && x->stage != OUT)
        return "it is not out";
    if (command->message == READMIT)
        x->stage = RETURNING;
    else
        x->quiet_until = s->now + settings->snooze;
    return NULL;
}

static void take_result(const struct muster_policy_member *m)
{
    struct server *x = m->state;
    const bool succeeded = m->last.result == MUSTER_RESULT_SUCCESS;
    if (x->stage == COMPACTING) {
        x->stage = SERVING;
        x->failures += !succeeded && !m->last.never_started;
        if (succeeded)
            x->full_since = x->failures = 0;
    } else if (x->stage == EVACUATING && succeeded) {
        x->stage = OUT;
    } else if (x->stage == ADMITTING && succeeded) {
        *x = (struct server){.quiet_until = x->quiet_until};
    }
}

static bool is_above_limit(const struct muster_situation *s, const struct muster_policy_member *m)
{
    const struct settings *settings = s->settings;
    return m->numbers[0].value > settings->limit;
}

static void run_timers(struct muster_situation *s, const struct muster_policy_member *m)
{
    struct server *x = m->state;
    if (is_above_limit(s, m))
        x->full_since = x->full_since ? x->full_since : s->now;
    else
        x->full_since = 0;
    const bool is_ill = m->status == MUSTER_IS_FAILED || m->status == MUSTER_IS_DEGRADED;
    x->ill_since = !is_ill ? 0 : x->ill_since ? x->ill_since : s->now;
}

static bool is_anybody_out(const struct muster_situation *s)
{
    for (uint32_t i = 0; i < s->member_count; i++) {
        const enum stage stage = ((const struct server *)s->members[i].state)->stage;
        if (stage >= EVACUATING)
            return true;
    }
    return false;
}

static void tend(struct muster_situation *s, uint32_t i)
{
    const struct settings *settings = s->settings;
    const struct muster_policy_member *m = &s->members[i];
    struct server *x = m->state;
    const bool has_failed = m->status == MUSTER_IS_FAILED && m->status_for >= settings->grace;
    const bool is_full = is_above_limit(s, m) && s->now >= x->full_since + settings->patience;
    if (x->stage == EVACUATING) {
        muster_policy_request(s, EVACUATE, i, "again");
    } else if (x->stage >= RETURNING) {
        if (muster_policy_request(s, ADMIT, i, "operator"))
            x->stage = ADMITTING;
    } else if (x->stage == SERVING && (has_failed || x->failures >= 2) && !is_anybody_out(s)) {
        if (muster_policy_request(s, EVACUATE, i, has_failed ? "it is down" : "no space"))
            x->stage = EVACUATING;
    } else if (x->stage == SERVING && is_full && muster_policy_request(s, COMPACT, i, "full")) {
        x->stage = COMPACTING;
    }
}

static void decide(struct muster_situation *s)
{
    s->state_lost = false;
    for (uint32_t i = 0; i < s->member_count; i++) {
        if (!s->members[i].last.running)
            take_result(&s->members[i]);
        run_timers(s, &s->members[i]);
    }
    const char *refusal = s->command ? obey(s, s->command) : NULL;
    if (refusal)
        muster_policy_refuse(s, refusal);
    else if (s->command)
        muster_policy_accept(s);
    for (uint32_t i = 0; i < s->member_count; i++)
        if (s->now >= ((const struct server *)s->members[i].state)->quiet_until)
            tend(s, i);
}

const struct muster_policy caretaker_policy = {
    .name = "caretaker",
    .actions = (const char *const[]){"compact", "evacuate", "admit", NULL},
    .numbers = (const struct muster_policy_number[]){{"used", .fuzz_max = 100}, {0}},
    .requests = (const char *const[]){NULL},
    .messages = (const struct muster_policy_message[]){
        {"snooze", .has_member = true}, {"readmit", .has_member = true}, {0}},
    .settings = (const struct muster_field[]){
        FIELD("patience", TIME, "how long a disk may be full", INTO(settings, patience),
              .usual = 12 * MUSTER_SECOND),
        FIELD("grace", TIME, "how long a member may have failed", INTO(settings, grace),
              .usual = 10 * MUSTER_SECOND),
        FIELD("snooze", TIME, "how long that message lasts", INTO(settings, snooze),
              .usual = 20 * MUSTER_SECOND),
        FIELD("limit", NUMBER, "in percent of a disk", INTO(settings, limit), .usual = 80),
        {0}},
    .member_state = (const struct muster_field[]){
        FIELD("stage", WORD, "what is done to it", INTO(server, stage),
              .words = (const char *const[]){"serving", "compacting", "evacuating", "out",
                                             "returning", "admitting", NULL}),
        FIELD("failures", NUMBER, "of compactions, in a row", INTO(server, failures)),
        FIELD("full_since", TIME, "its disk is above the limit", INTO(server, full_since)),
        FIELD("ill_since", TIME, "it is not healthy", INTO(server, ill_since)),
        FIELD("quiet_until", TIME, "the end of a snooze", INTO(server, quiet_until)),
        {0}},
    .decide = decide,
};
