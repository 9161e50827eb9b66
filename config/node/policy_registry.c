/* SPDX-License-Identifier: Apache-2.0 */
/* Validates and keeps the program's policies. */
#include "config/node/policy_registry.h"

#include "config/node/action_fields.h"
#include "core/node/node.h"
#include "core/recovery/unfinished_work.h"
#include "core/recovery/policy_commands.h"

#include <stdio.h>

#define POLICIES_MAX 32
#define FIELDS_MAX   64
#define ACTIONS_MAX  (MUSTER_ACTIONS_MAX - MUSTER_ACTION_SAFE_MODE - 1)
#define NAME_RULE    "needs a name with 1 to 31 of a-z, 0-9 and _"

static const struct muster_policy *registered[POLICIES_MAX + 1];

const struct muster_policy *const *muster_registered_policies(void)
{
    return registered;
}

/* Returns false. item: the name of the part at fault, or null. */
static bool refuse(const struct muster_policy *p, const char *item, const char *problem)
{
    fprintf(stderr, "error: policy '%s'%s%s%s %s\n", p->name ? p->name : "", item ? ": '" : "",
            item ? item : "", item ? "'" : "", problem);
    return false;
}

static bool check_names(const struct muster_policy *p, const char *const *names)
{
    for (const char *const *name = names; name && *name; name++) {
        if (!fields_is_name(*name))
            return refuse(p, *name, NAME_RULE);
        if (names == p->actions && strcmp(*name, "default") == 0)
            return refuse(p, *name, "stands for all other actions in a config");
        for (const char *const *earlier = names; earlier < name; earlier++)
            if (strcmp(*earlier, *name) == 0)
                return refuse(p, *name, "is listed twice");
    }
    return true;
}

/* ---- numbers, labels and commands ---- */

static bool check_numbers(const struct muster_policy *p)
{
    const char *names[MUSTER_HEALTH_NUMBERS_MAX + 1] = {NULL};
    for (uint32_t i = 0; p->numbers && p->numbers[i].name; i++) {
        if (i == MUSTER_HEALTH_NUMBERS_MAX)
            return refuse(p, NULL, "has more than 8 `numbers`");
        names[i] = p->numbers[i].name;
        if (p->numbers[i].fuzz_max > MUSTER_INTEGER_MAX)
            return refuse(p, names[i], "needs a `fuzz_max` of at most MUSTER_INTEGER_MAX");
    }
    return check_names(p, names);
}

static bool check_labels(const struct muster_policy *p)
{
    for (uint32_t i = 0; p->labels && p->labels[i]; i++)
        if (i == MUSTER_POLICY_LABELS_MAX)
            return refuse(p, NULL, "has more than 4 `labels`");
    return check_names(p, p->labels);
}

static bool check_commands(const struct muster_policy *p)
{
    const char *names[ACTIONS_MAX + 1] = {NULL};
    for (uint32_t i = 0; p->messages && p->messages[i].name; i++) {
        if (i == ACTIONS_MAX)
            return refuse(p, NULL, "has more than 29 `messages`");
        names[i] = p->messages[i].name;
    }
    for (const char *const *name = p->requests; name && *name; name++)
        if (!muster_policy_reserves(p, muster_text_bytes(*name)))
            return refuse(p, *name, "is in `requests`, but not in `actions`");
    return check_names(p, names) && check_names(p, p->requests);
}

static bool check_inputs(const struct muster_policy *p)
{
    if (!p->decide && (p->numbers || p->labels || p->requests || p->messages))
        return refuse(p, NULL, "has numbers, labels or commands, which only `decide` can use");
    return check_numbers(p) && check_labels(p) && check_commands(p);
}

/* ---- settings and state ---- */

static const char *type_problem(const struct muster_field *f)
{
    if (f->form != MUSTER_FIELD_ONE || f->size == 0 || f->by_code || f->late)
        return "needs INTO, and must have a single value";
    if (f->type == MUSTER_FIELD_BOOLEAN)
        return f->size == sizeof(bool) ? NULL : "needs a bool";
    if (f->type >= MUSTER_FIELD_TIME && f->type <= MUSTER_FIELD_DAYS)
        return f->size == sizeof(muster_dur) ? NULL : "needs a muster_dur or muster_time";
    if (f->type == MUSTER_FIELD_WORD && (!f->words || !f->words[0]))
        return "needs `words`";
    return f->type == MUSTER_FIELD_TEXT || f->size == 4 || f->size == 8
               ? NULL
               : "needs a uint32_t, a uint64_t or an enum";
}

static const char *setting_problem(const struct muster_field *f)
{
    uint64_t words = 0;
    if (f->type > MUSTER_FIELD_SHARE && f->type != MUSTER_FIELD_WORD &&
        f->type != MUSTER_FIELD_TEXT)
        return "must be BOOLEAN, NUMBER, TIME, SECONDS, DAYS, SHARE, WORD or TEXT";
    if (strcmp(f->key, "name") == 0 || strcmp(f->key, "version") == 0)
        return "selects the policy, so it cannot be a setting";
    if (f->at + f->size > MUSTER_POLICY_SETTINGS_MAX)
        return "ends beyond the 256 bytes of the settings";
    while (f->words && f->words[words])
        words++;
    const uint64_t most = f->type == MUSTER_FIELD_BOOLEAN ? 1
                          : f->type == MUSTER_FIELD_TEXT  ? 0
                          : words > 0                     ? f->least + words - 1
                                                          : muster_field_most(f);
    if (f->usual > most || (f->usual < f->least && !f->required))
        return "has a default (`usual`) outside of its range: change it, or set `required`";
    return NULL;
}

static const char *state_problem(const struct muster_field *f)
{
    if (f->type > MUSTER_FIELD_TIME && f->type != MUSTER_FIELD_WORD)
        return "must be BOOLEAN, NUMBER, TIME or WORD";
    if (f->usual != 0 || f->least != 0)
        return "starts at 0, so it can have no `usual` or `least`";
    return f->at + f->size > MUSTER_POLICY_STATE_MAX ? "ends beyond the 64 bytes of a state" : NULL;
}

static bool check_fields(const struct muster_policy *p, const struct muster_field *fields,
                         const char *(*problem_of)(const struct muster_field *f))
{
    for (const struct muster_field *f = fields; f && f->key; f++) {
        const char *problem = !fields_is_name(f->key)    ? NAME_RULE
                              : f - fields == FIELDS_MAX ? "comes after 64 other fields"
                              : problem_of(f)            ? problem_of(f)
                                                         : type_problem(f);
        for (const struct muster_field *g = fields; g < f && !problem; g++)
            if (strcmp(g->key, f->key) == 0 || (g->at < f->at + f->size && f->at < g->at + g->size))
                problem = "has the key or the struct member of an earlier field";
        if (problem)
            return refuse(p, f->key, problem);
    }
    return true;
}

static bool can_be_unfinished(const struct muster_field *fields, const char *item)
{
    for (const struct muster_field *f = fields; f && f->key; f++)
        for (uint64_t v = 0; f->type == MUSTER_FIELD_WORD ? f->words[v] != NULL : v <= 1; v++)
            if (muster_unfinished_covers(item, f, v))
                return true;
    return false;
}

/* The field that an item such as "stage=fencing" names; null if there is none. */
static const struct muster_field *field_of_item(const struct muster_field *fields, const char *item)
{
    const struct muster_bytes key = {(const uint8_t *)item, strcspn(item, "=")};
    for (const struct muster_field *f = fields; f && f->key; f++)
        if (muster_text_equal(key, f->key))
            return f;
    return NULL;
}

static const char *why_never_unfinished(const struct muster_policy *p, const char *item)
{
    const struct muster_field *f = field_of_item(p->state, item);
    f = f ? f : field_of_item(p->member_state, item);
    if (!f)
        return "is in `unfinished`, but not in `state` or `member_state`";
    if (f->type == MUSTER_FIELD_WORD)
        return "is in `unfinished`, but matches none of the field's `words`";
    return "is in `unfinished`, but only a WORD takes a value; list the key alone for any value "
           "but 0, or make the field a WORD";
}

static bool check_unfinished(const struct muster_policy *p)
{
    if (p->unfinished && !p->decide)
        return refuse(p, NULL, "has `unfinished`, which needs `decide`");
    for (const char *const *key = p->unfinished; key && *key; key++)
        if (!can_be_unfinished(p->state, *key) && !can_be_unfinished(p->member_state, *key))
            return refuse(p, *key, why_never_unfinished(p, *key));
    return true;
}

/* ---- replaced parts ---- */

#define NEEDS(callback) !k->callback ? #callback:

/* The first callback that must not be null, but is. */
static const char *missing_in_coordinator(const struct muster_coordinator_kind *k)
{
    return NEEDS(size) NEEDS(init) NEEDS(handle) NEEDS(owns) NEEDS(vote) NEEDS(heard) NEEDS(stalled)
        NEEDS(drain) NEEDS(leave) NEEDS(advance) NEEDS(deadline) NEEDS(standing) NEEDS(member)
        NEEDS(decision) NEEDS(describe) NULL;
}

static const char *missing_in_orchestrator(const struct muster_orchestrator_kind *k)
{
    return NEEDS(size) NEEDS(init) NEEDS(sample_at) NEEDS(poll) NEEDS(cycle) NEEDS(observe)
        NEEDS(event) NEEDS(ended) NEEDS(lost) NEEDS(agreed) NEEDS(drain) NEEDS(idle) NEEDS(drained)
        NEEDS(saved) NEEDS(disk) NEEDS(owns) NEEDS(describe) NULL;
}

static bool check_parts(const struct muster_policy *p)
{
    const struct muster_coordinator_kind *c = p->parts->coordinator;
    const struct muster_orchestrator_kind *o = p->parts->orchestrator;
    if (c && missing_in_coordinator(c))
        return refuse(p, missing_in_coordinator(c), "is missing in its coordinator");
    if (o && missing_in_orchestrator(o))
        return refuse(p, missing_in_orchestrator(o), "is missing in its orchestrator");
    if (p->decide && o)
        return refuse(p, NULL, "has `decide`, which its own orchestrator would never call");
    if (p->decide && c && (!c->ledger || !c->store_ledger))
        return refuse(p, NULL, "has `decide`, so its coordinator needs a ledger");
    return true;
}

bool muster_policy_register(const struct muster_policy *policy)
{
    uint32_t count = 0, actions = 0;
    if (!policy->name || !fields_is_name(policy->name))
        return refuse(policy, NULL, NAME_RULE);
    for (; registered[count]; count++)
        if (strcmp(registered[count]->name, policy->name) == 0 &&
            registered[count]->version == policy->version)
            return refuse(policy, NULL, "is already registered with this version");
    while (policy->actions && policy->actions[actions])
        actions++;
    if (count == POLICIES_MAX || actions > ACTIONS_MAX)
        return refuse(policy, NULL, "exceeds a limit: 32 policies, with 29 actions each");
    if (policy->decide ? actions == 0 : !policy->parts)
        return refuse(policy, NULL, "needs `decide` and `actions`, or `parts`");
    if (!policy->decide && (policy->state || policy->member_state))
        return refuse(policy, NULL, "has a state, which only `decide` can use");
    if (!check_names(policy, policy->actions) || !check_names(policy, policy->anomalies) ||
        !check_fields(policy, policy->settings, setting_problem) || !check_inputs(policy) ||
        !check_fields(policy, policy->state, state_problem) ||
        !check_fields(policy, policy->member_state, state_problem) || !check_unfinished(policy) ||
        (policy->parts && !check_parts(policy)))
        return false;
    registered[count] = policy;
    return true;
}
