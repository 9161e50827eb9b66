/* SPDX-License-Identifier: Apache-2.0 */
/* Policies that use the parts of the API which examples/policy leaves out. */
#include "core/banned.h"

#include "core/recovery/policy.h"

#include <string.h>

#define NAMES(...)  ((const char *const[]){__VA_ARGS__, NULL})
#define FIELDS(...) ((const struct muster_field[]){__VA_ARGS__, {0}})

/* ---- budget: reboots failed or silent members, but only so often; then it pages once ---- */

enum { REBOOT, PAGE };

struct budget_settings {
    uint32_t reboots;
    muster_dur window;
};

struct budget {
    uint32_t used;
    bool paged;
    muster_time since;
};

static void spend_budget(struct muster_situation *s)
{
    const struct budget_settings *limit = s->settings;
    struct budget *b = s->state;
    if (s->state_lost) {
        b->used = limit->reboots;
        b->since = s->now;
        s->state_lost = false;
    }
    if (s->now - b->since >= limit->window)
        memset(b, 0, sizeof *b);
    for (uint32_t i = 0; i < s->member_count; i++) {
        if (s->members[i].status != MUSTER_IS_FAILED && s->members[i].status != MUSTER_IS_SILENT)
            continue;
        if (b->used >= limit->reboots)
            b->paged = b->paged || muster_policy_request(s, PAGE, i, NULL);
        else if (muster_policy_request(s, REBOOT, i, "it has failed, or has not been heard from"))
            b->since = b->used++ == 0 ? s->now : b->since;
    }
}

static const struct muster_field budget_settings[] = {
    FIELD("reboots", NUMBER, "per window", INTO(budget_settings, reboots), .usual = 2, .least = 1,
          .most = 100),
    FIELD("window", TIME, "from the first reboot", INTO(budget_settings, window),
          .usual = 3600 * MUSTER_SECOND),
    {0},
};

#define USED  FIELD("used", NUMBER, "reboots", INTO(budget, used))
#define PAGED FIELD("paged", BOOLEAN, "a person knows", INTO(budget, paged))
#define SINCE FIELD("since", TIME, "start of the window", INTO(budget, since))

const struct muster_policy budget_policy = {.name = "budget",
                                            .version = 1,
                                            .actions = NAMES("reboot", "page"),
                                            .settings = budget_settings,
                                            .state = FIELDS(USED, PAGED, SINCE),
                                            .decide = spend_budget};

const struct muster_policy budget_policy_2 = {.name = "budget",
                                              .version = 2,
                                              .actions = NAMES("reboot", "page"),
                                              .settings = budget_settings,
                                              .state = FIELDS(SINCE, PAGED, USED),
                                              .decide = spend_budget};

/* ---- responder: throttles a member that overheats, and evacuates it if that did not help ---- */

enum { THROTTLE, EVACUATE };

struct responder_settings {
    uint32_t severity;
    char zone[16];
};

static bool was_throttled(const struct muster_situation *s, uint32_t member, muster_dur within)
{
    for (const struct muster_policy_run *r = s->history; r < s->history + s->history_count; r++)
        if (r->action == THROTTLE && r->member == member)
            return r->result == MUSTER_RESULT_SUCCESS && r->ago < within;
    return false;
}

static void respond(struct muster_situation *s)
{
    const struct responder_settings *settings = s->settings;
    for (uint32_t i = 0; i < s->member_count; i++) {
        const struct muster_policy_member *m = &s->members[i];
        for (uint32_t k = 0; k < m->anomaly_count; k++) {
            const struct muster_active_anomaly *a = &m->anomalies[k];
            if (strcmp(a->type, "overheating") != 0 || a->severity_ppm < settings->severity)
                continue;
            if (!was_throttled(s, i, a->active_for))
                muster_policy_request_with(s, THROTTLE, i, a->type, a->metadata);
            else if (a->reported_ago < m->last.ago)
                muster_policy_request_with(s, EVACUATE, i, "still hot", settings->zone);
        }
    }
}

const struct muster_policy responder_policy = {
    .name = "responder",
    .actions = NAMES("throttle", "evacuate"),
    .anomalies = NAMES("overheating"),
    .settings = FIELDS(FIELD("severity", SHARE, "the least that counts",
                             INTO(responder_settings, severity), .usual = 500000),
                       FIELD("zone", TEXT, "where the load goes", INTO(responder_settings, zone),
                             .required = true)),
    .decide = respond};

/* ---- faulty: makes a valid request, and then the mistake that its config names ---- */

enum mistake { NONE, ACTION, MEMBER, PARAMS, STATIC, RANGE, UNLISTED, OVERSIZE };

struct faulty_settings {
    enum mistake mistake;
};

struct faulty_state {
    uint32_t stage, unlisted;
    uint64_t large;
};

static void make_mistake(struct muster_situation *s)
{
    static uint32_t calls;
    const enum mistake mistake = ((const struct faulty_settings *)s->settings)->mistake;
    struct faulty_state *state = s->members[0].state;
    char params[MUSTER_PARAMS_MAX + 2] = "";
    muster_policy_request(s, 0, mistake == STATIC ? calls++ % 2 : 0, "valid");
    memset(params, 'x', MUSTER_PARAMS_MAX + (mistake == PARAMS));
    muster_policy_request_with(s, mistake == ACTION, mistake == MEMBER ? s->member_count : 0, NULL,
                               params);
    state->stage = mistake == RANGE ? 2 : 1;
    state->unlisted = mistake == UNLISTED;
    for (uint32_t i = 0; mistake == OVERSIZE && i < s->member_count; i++)
        ((struct faulty_state *)s->members[i].state)->large = UINT64_MAX;
}

const struct muster_policy faulty_policy = {
    .name = "faulty",
    .actions = NAMES("poke"),
    .settings = FIELDS(FIELD("mistake", WORD, "which one", INTO(faulty_settings, mistake),
                             .words = NAMES("none", "action", "member", "params", "static", "range",
                                            "unlisted", "oversize"))),
    .member_state = FIELDS(FIELD("stage", WORD, "how far it is", INTO(faulty_state, stage),
                                 .words = NAMES("idle", "poked")),
                           FIELD("large", NUMBER, "fills the ledger", INTO(faulty_state, large))),
    .decide = make_mistake};
