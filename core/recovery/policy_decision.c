/* SPDX-License-Identifier: Apache-2.0 */
/* One decision of a policy: drafted twice, compared, then carried out or dropped. */
#include "core/recovery/policy_decision.h"

#include "core/notes.h"
#include "core/recovery/action_names.h"

#define STATE_NOTE_MAX 1024

struct request {
    bool is_made;
    uint8_t action; /* index in the config */
    char reason[MUSTER_HISTORY_TEXT_MAX + 1];
};

/* The result of one call of `decide`. It has only bytes, so memcmp can compare it. */
struct decision {
    struct muster_policy_state state;
    bool has_request, has_grant;
    uint8_t granted; /* the member */
    char params[MUSTER_PARAMS_MAX + 1];
    struct request request[MUSTER_MEMBERS_MAX]; /* the granted one, else the first refused one */
};

struct draft {
    struct muster_situation situation; /* first, so that a request can find the rest */
    const struct muster_intents *intents;
    const struct muster_turn *turn;
    struct decision *decision;
    const char *fault; /* why the decision is invalid; null: it is not */
    uint32_t action_count;
    uint8_t action[MUSTER_ACTIONS_MAX]; /* the config's index of each of the policy's actions */
    struct muster_policy_run history[MUSTER_RECENT_RUNS_MAX];
    struct muster_policy_member members[MUSTER_MEMBERS_MAX];
    struct muster_policy_values values;
};

/* ---- requests ---- */

static bool is_busy(const struct draft *d, uint32_t member)
{
    for (uint32_t i = 0; i < d->action_count; i++)
        if (muster_intents_runs(d->intents, d->action[i], member) != 0)
            return true;
    return false;
}

static struct request new_request(uint8_t action, const char *reason)
{
    struct request r = {.is_made = true, .action = action};
    const struct muster_bytes text = muster_text_bytes(reason ? reason : "");
    muster_history_copy_reason(r.reason, text);
    if (text.size > MUSTER_HISTORY_TEXT_MAX)
        memset(r.reason + MUSTER_HISTORY_TEXT_MAX - 3, '.', 3);
    return r;
}

bool muster_policy_request_with(struct muster_situation *s, uint32_t action, uint32_t member,
                                const char *reason, const char *params)
{
    struct draft *d = (struct draft *)s;
    struct decision *x = d->decision;
    if (action >= d->action_count)
        d->fault = "it requests an action that is not in its `actions`";
    else if (member >= d->intents->place->count)
        d->fault = "it requests an action for a member that does not exist";
    else if (params && strlen(params) > MUSTER_PARAMS_MAX)
        d->fault = "it requests an action with over 511 bytes of parameters";
    x->has_request = true;
    if (d->fault || x->has_grant || is_busy(d, member))
        return false;
    x->has_grant = muster_intents_ask(d->intents, d->turn, d->action[action], member).result ==
                   MUSTER_RESULT_SUCCESS;
    if (x->has_grant || !x->request[member].is_made)
        x->request[member] = new_request(d->action[action], reason);
    if (!x->has_grant)
        return false;
    x->granted = (uint8_t)member;
    if (params)
        memcpy(x->params, params, strlen(params) + 1);
    return true;
}

bool muster_policy_request(struct muster_situation *s, uint32_t action, uint32_t member,
                           const char *reason)
{
    return muster_policy_request_with(s, action, member, reason, NULL);
}

/* ---- the situation ---- */

static void list_members(struct draft *d, const struct muster_sight *sight)
{
    for (uint32_t i = 0; i < sight->count; i++) {
        const struct muster_member_status *known = &sight->status[i];
        d->members[i] = (struct muster_policy_member){
            .name = d->intents->place->names[i],
            .status = known->status,
            .status_for = known->status_for,
            .health = &known->health,
            .anomalies = known->anomaly,
            .anomaly_count = known->anomaly_count,
            .last = {MUSTER_NO_ACTION, i, false, MUSTER_RESULT_UNKNOWN, MUSTER_NEVER},
            .state = d->values.member[i]};
    }
}

/* A cancelled grant hides the real run before it. */
static bool is_hidden(const struct muster_recent_runs *recent, const struct muster_recent_run *run)
{
    for (const struct muster_recent_run *newer = recent->at; newer < run; newer++)
        if (newer->never_started && newer->action == run->action && newer->subject == run->subject)
            return true;
    return false;
}

static void list_history(struct draft *d)
{
    const struct muster_recent_runs recent = muster_intents_recent(d->intents, d->turn->now);
    const muster_time now = muster_recent_clock(&recent, d->turn->now);
    /* The ledger has the clock in whole ms, and no stored reading may be ahead of it. */
    d->situation.now = now - now % MUSTER_MILLISECOND;
    d->situation.history_span = muster_time_since(now, recent.horizon);
    for (const struct muster_recent_run *r = recent.at; r < recent.at + recent.count; r++) {
        const uint8_t *action = memchr(d->action, r->action, d->action_count);
        if (!action || is_hidden(&recent, r))
            continue;
        const struct muster_policy_run run = {
            .action = (uint32_t)(action - d->action),
            .member = r->subject,
            .running = muster_intents_runs(d->intents, r->action, r->subject) != 0,
            .result = (enum muster_result)r->result,
            .ago = muster_time_since(now, r->ended),
            .never_started = r->never_started};
        d->history[d->situation.history_count++] = run;
        if (d->members[run.member].last.action == MUSTER_NO_ACTION)
            d->members[run.member].last = run;
    }
}

/* Call the policy once. *decision is zeroed. Returns why the decision is invalid, or null. */
static const char *draft(const struct muster_intents *intents, const struct muster_turn *t,
                         const struct muster_sight *sight, struct decision *decision)
{
    const struct muster_policy *p = intents->policy;
    struct draft d; /* large, so only the parts in use are set */
    d.intents = intents;
    d.turn = t;
    d.decision = decision;
    d.fault = NULL;
    for (d.action_count = 0; p->actions[d.action_count]; d.action_count++) {
        const struct muster_bytes name = muster_text_bytes(p->actions[d.action_count]);
        d.action[d.action_count] = (uint8_t)muster_action_find(intents->cfg, name);
        assert(d.action[d.action_count] < intents->cfg->action_count);
    }
    (void)muster_policy_decode(p, intents->place, intents->policy_state.text, &d.values);
    d.situation = (struct muster_situation){.settings = intents->policy_settings,
                                            .members = d.members,
                                            .member_count = sight->count,
                                            .leader = intents->place->index,
                                            .history = d.history,
                                            .state = d.values.cluster,
                                            .state_lost = intents->policy_state.is_lost};
    list_members(&d, sight);
    list_history(&d);
    p->decide(&d.situation);
    decision->state.is_lost = d.situation.state_lost;
    if (d.fault)
        return d.fault;
    if (decision->state.is_lost && decision->has_request && muster_policy_has_state(p))
        return "it requests an action although its state is lost: restore safe values, and set "
               "`state_lost` to false";
    return muster_policy_encode(p, intents->place, &d.values, decision->state.text);
}

/* ---- carrying it out ---- */

static void change_state(struct muster_intents *intents, const struct muster_turn *t,
                         const struct muster_policy_state *state)
{
    char room[STATE_NOTE_MAX];
    struct muster_text text = muster_text_in(room, sizeof room);
    if (memcmp(&intents->policy_state, state, sizeof *state) == 0)
        return;
    intents->policy_state = *state;
    intents->news = true;
    muster_policy_describe(intents->policy, intents->place, state, &text);
    if (muster_text_is_cut(&text))
        memcpy(room + sizeof room - sizeof "...", "...", sizeof "...");
    muster_put_note_text(t->out, MUSTER_NOTE_POLICY_STATE, text.length > 0 ? room + 1 : "empty",
                         state->is_lost);
}

static void consider(struct muster_intents *intents, struct muster_turn *t,
                     const struct decision *x, uint32_t member, struct muster_why_not *block)
{
    const struct request *r = &x->request[member];
    const struct muster_trigger trigger = {.action = r->action,
                                           .subject = member,
                                           .is_true = r->is_made,
                                           .cause = MUSTER_CAUSE_POLICY,
                                           .text = r->reason,
                                           .params = x->params};
    const bool starts =
        muster_intents_consider(intents, t, &trigger, block) == MUSTER_RESULT_SUCCESS && r->is_made;
    assert(starts == (x->has_grant && x->granted == member)); /* as the policy was told */
}

void muster_policy_decide(struct muster_intents *intents, struct muster_turn *t,
                          const struct muster_sight *sight, struct muster_why_not *blocks)
{
    struct decision first = {0}, second = {0};
    assert(t->authority->leads && sight->status);
    const char *fault = draft(intents, t, sight, &first);
    if (!fault && (draft(intents, t, sight, &second) || memcmp(&first, &second, sizeof first) != 0))
        fault = "two calls with the same situation decide differently: it must not use static "
                "variables, clocks or random numbers";
    if (fault) {
        muster_put_note_text(t->out, MUSTER_NOTE_POLICY_FAULT, fault, 0);
        return;
    }
    /* The new state and the prepared action go into the same version of the ledger. The grant comes
     * last, because it changes what the rules say. */
    change_state(intents, t, &first.state);
    for (uint32_t i = 0; i < sight->count; i++)
        if (!first.has_grant || i != first.granted)
            consider(intents, t, &first, i, &blocks[i]);
    if (first.has_grant)
        consider(intents, t, &first, first.granted, &blocks[first.granted]);
}
