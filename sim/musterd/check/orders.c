/* SPDX-License-Identifier: Apache-2.0 */
/* Actions, and what operators tell a process about them: see orders.h. */
#include "sim/musterd/check/orders.h"

#include "core/lease/voter_state.h"
#include "core/recovery/action_names.h"
#include "core/work/work_record.h"
#include "sim/scenario.h"
#include "sim/world.h"

#include <string.h>

const struct muster_intents_options *muster_check_options(const struct muster_config *c)
{
    return c->enhanced ? &c->enhanced->intents : c->intents;
}

struct muster_bytes muster_check_action_name(const struct muster_record *r)
{
    struct muster_flat_value v[2]; /* an array that begins with it */
    muster_check_values(r->data, v, 2);
    return v[1].bytes;
}

uint32_t muster_check_action(const struct muster_config *c, const struct muster_record *r)
{
    return muster_action_find(&c->recovery, muster_check_action_name(r));
}

bool muster_check_is_safe_mode(const struct muster_config *c, uint64_t action)
{
    return action < c->recovery.action_count &&
           (strcmp(c->recovery.action[action].name, "safe_mode") == 0 ||
            strcmp(c->recovery.action[action].name, "enter_safe_mode") == 0);
}

/* The newest word of any process counts. */
static bool is_paused(const struct muster_world *w)
{
    const struct muster_observed *newest = muster_world_observed(w, 0);
    for (uint32_t p = 1; p < muster_world_members(w); p++) {
        const struct muster_observed *o = muster_world_observed(w, p);
        newest = o->pause_at > newest->pause_at ? o : newest;
    }
    return newest->pauses;
}

muster_time muster_check_free_since(const struct muster_world *w, uint32_t process, uint32_t action)
{
    const struct muster_config *c = muster_check_config_of(w, process);
    const struct muster_observed *o = muster_world_observed(w, process);
    bool cluster = c->recovery.action[action].scope == MUSTER_SCOPE_CLUSTER;
    if (is_paused(w) || o->drains || o->refuses || !muster_is_up(w, process) ||
        (cluster && !muster_leads(w, process)))
        return MUSTER_NEVER;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (o->open[i].intent != 0)
            return MUSTER_NEVER;
    muster_time since = muster_time_max(o->last_end, muster_world_calm_since(w));
    since = muster_time_max(since, cluster ? o->led_since : 0);
    /* A new leader waits for a dead voter that has the only copy of the ledger. */
    const bool may_lack_ledger = cluster && c->hold_history && muster_config_trusts_store(c) &&
                                 !(muster_world_scenario(w)->assumptions & MUSTER_ASSUME_STORE);
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        since = muster_time_max(since, muster_world_observed(w, p)->resumed_at);
        if (may_lack_ledger && !muster_is_up(w, p))
            since = muster_time_max(since, muster_time_add(o->led_since, c->health_ttl));
    }
    return muster_time_max(since, o->up_since);
}

void muster_check_await_vote(const struct muster_world *w, const struct muster_record *r,
                             muster_time *until)
{
    const bool ends = r->kind == INPUT(COMMAND)
                          ? r->in_command.verb == MUSTER_VERB_DRY_RUN
                          : r->kind == NOTE(VOTER_UNFIT) || muster_check_shows_vote(r);
    const bool has_read = r->kind == INPUT(DISK) && r->in_disk.operation == MUSTER_DISK_READ &&
                          r->in_disk.file == MUSTER_VOTER_STATE_FILE;
    if (ends)
        *until = muster_time_min(*until, r->time);
    else if (has_read && *until == 0 && muster_check_needs_vote(w, r->process))
        *until = MUSTER_NEVER;
}

muster_dur muster_check_time_to_act(const struct muster_config *c)
{
    return muster_check_with_drift(c, 2 * MUSTER_CHAIN_PAUSE + c->lease_ttl + c->request_timeout);
}

muster_dur muster_check_time_to_hear(const struct muster_config *c)
{
    return muster_check_with_drift(c, 5 * c->heartbeat_every + 2 * c->poll_every +
                                          2 * c->request_timeout);
}

bool muster_check_is_obstacle(uint64_t result)
{
    return result == MUSTER_RESULT_SKIPPED_CONCURRENCY || result == MUSTER_RESULT_SKIPPED_PAUSED ||
           result == MUSTER_RESULT_SKIPPED_NOT_LEADER ||
           result == MUSTER_RESULT_SKIPPED_NO_QUORUM || result == MUSTER_RESULT_SKIPPED_STORE_LOST;
}

muster_dur muster_check_limit_window(enum muster_limit limit)
{
    return (limit == MUSTER_LIMIT_ACTIONS ? 3600 : 86400) * MUSTER_SECOND;
}

bool muster_check_may_damage_ledger(const struct muster_record *r)
{
    const uint64_t what = r->disk_fault.what;
    return what != MUSTER_DISK_FAULT_GOOD && what != MUSTER_DISK_FAULT_SLOW &&
           what != MUSTER_DISK_FAULT_FULL && what != MUSTER_DISK_FAULT_READ_ONLY;
}

bool muster_check_keeps(const struct muster_world *w)
{
    const uint32_t needed = MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE;
    return (needed & ~muster_world_scenario(w)->assumptions) == 0;
}

/* As the history and notes can take it. */
static bool is_type(struct muster_bytes text)
{
    for (size_t i = 0; i < text.size; i++)
        if (text.at[i] <= ' ' || text.at[i] > '~' || text.at[i] == '"' || text.at[i] == '\\')
            return false;
    return text.size > 0 && text.size <= MUSTER_NAME_MAX;
}

struct muster_check_report muster_check_read_report(struct muster_bytes text)
{
    struct muster_check_report report = {.type = muster_text_bytes(MUSTER_ANOMALY_UNKNOWN),
                                         .severity_ppm = MUSTER_FACT_UNKNOWN,
                                         .confidence_ppm = MUSTER_FACT_UNKNOWN};
    const uint8_t *end = text.at + text.size;
    struct muster_bytes value, key;
    uint64_t number;
    while ((value = muster_text_token(&text)).size > 0) {
        if (!muster_text_split(&value, '=', &key))
            continue;
        bool good = muster_text_parse_u64(value, &number) == 0 && number <= MUSTER_PPM;
        if (muster_text_equal(key, "type") && is_type(value)) {
            report.type = value;
        } else if (muster_text_equal(key, "severity_ppm")) {
            report.severity_ppm = good ? (uint32_t)number : MUSTER_FACT_UNKNOWN;
        } else if (muster_text_equal(key, "confidence_ppm")) {
            report.confidence_ppm = good ? (uint32_t)number : MUSTER_FACT_UNKNOWN;
        } else if (muster_text_equal(key, "stands")) {
            report.stands = muster_text_equal(value, "yes");
        } else if (muster_text_equal(key, "recurrence")) {
            report.counted = true;
        } else if (muster_text_equal(key, "metadata")) { /* the rest is its */
            if (end - value.at <= MUSTER_METADATA_MAX)
                report.metadata = (struct muster_bytes){value.at, (size_t)(end - value.at)};
            break;
        }
    }
    return report;
}

const struct muster_chain_policy *muster_check_policy(const struct muster_enhanced_config *e,
                                                      const char *type)
{
    const struct muster_chain_policy *other = NULL;
    for (uint32_t i = 0; i < e->policy_count; i++) {
        if (strcmp(e->policy[i].type, type) == 0)
            return &e->policy[i];
        if (strcmp(e->policy[i].type, MUSTER_ANOMALY_UNKNOWN) == 0)
            other = &e->policy[i];
    }
    return other;
}

bool muster_check_contains(struct muster_bytes text, const char *part)
{
    const size_t size = strlen(part);
    for (size_t i = 0; i + size <= text.size; i++)
        if (memcmp(text.at + i, part, size) == 0)
            return true;
    return false;
}

struct muster_bytes muster_check_anomaly_in(struct muster_bytes reason)
{
    const struct muster_bytes type = muster_text_token(&reason);
    const struct muster_bytes second = muster_text_token(&reason);
    bool is_one = second.size == 0
                      ? !muster_text_equal(type, "manual")
                      : muster_text_equal(second, "of") &&
                            muster_text_equal(muster_text_token(&reason), "severity") &&
                            !muster_text_equal(type, "manual:");
    return is_one ? type : (struct muster_bytes){NULL, 0};
}

bool muster_check_names(struct muster_bytes text, const char *type)
{
    size_t size = strlen(type);
    for (size_t i = 0; size > 0 && i + size <= text.size; i++) {
        bool begins = i == 0 || text.at[i - 1] == '(';
        bool ends = i + size == text.size || text.at[i + size] == ' ' || text.at[i + size] == ')' ||
                    text.at[i + size] == ',';
        if (begins && ends && memcmp(text.at + i, type, size) == 0)
            return true;
    }
    return false;
}

bool muster_check_is_own(const struct muster_world *w, const struct muster_record *r)
{
    return r->action_started.subject == muster_world_place(w, r->process)->index;
}

bool muster_check_answers(const struct muster_world *w, const struct muster_record *r,
                          const char *type)
{
    return muster_check_names(r->data, type) && muster_check_is_own(w, r);
}
