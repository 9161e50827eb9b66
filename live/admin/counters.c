/* SPDX-License-Identifier: Apache-2.0 */
/* Counts what a member does: see counters.h. */
#include "live/admin/counters.h"

#include "core/flat.h"
#include "core/recovery/unfinished_work.h"

const uint32_t admin_bucket_bounds_ms[ADMIN_HISTOGRAMS][ADMIN_BUCKETS] = {
    [ADMIN_RECOVERY_TIME] = {1000, 5000, 10000, 30000, 60000, 120000, 300000},
    [ADMIN_FAILOVER_TIME] = {1000, 2500, 5000, 10000, 20000, 30000, 60000},
    [ADMIN_DECISION_TIME] = {10, 25, 50, 100, 250, 1000, 5000},
    [ADMIN_RENEWAL_DELAY] = {1, 5, 25, 100, 250, 1000, 5000},
};

static void observe(struct admin_counters *c, enum admin_histogram_kind kind, muster_dur value)
{
    struct admin_histogram *h = &c->histograms[kind];
    for (uint32_t i = 0; i < ADMIN_BUCKETS; i++)
        h->at_most[i] += value <= admin_bucket_bounds_ms[kind][i] * MUSTER_MILLISECOND;
    h->count++;
    h->sum += value;
}

/* ---- actions ---- */

/* Intent 0 finds a free place. Null: there is none. */
static struct admin_open_intent *find_intent(struct admin_counters *c, uint64_t intent)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (c->intents[i].intent == intent)
            return &c->intents[i];
    return NULL;
}

/* ACTION_PREPARED and ACTION_STARTED have the same integers. */
static void open_intent(struct admin_counters *c, const struct muster_record *r)
{
    struct admin_open_intent *open = find_intent(c, r->action_started.intent);
    if (open)
        observe(c, ADMIN_DECISION_TIME, r->time - open->since);
    else
        open = find_intent(c, 0);
    if (open)
        *open = (struct admin_open_intent){r->action_started.intent,
                                           (uint32_t)r->action_started.action, r->time};
}

static void count_attempt(struct admin_counters *c, uint64_t intent, uint64_t result)
{
    const struct admin_open_intent *open = intent != 0 ? find_intent(c, intent) : NULL;
    if (!open)
        return; /* a seal, a work item, or the leader's action */
    c->actions[open->action].attempts_succeeded += result == MUSTER_RESULT_SUCCESS;
    c->actions[open->action].attempts_failed += result == MUSTER_RESULT_FAILED ||
                                                result == MUSTER_RESULT_TIMED_OUT ||
                                                result == MUSTER_RESULT_UNKNOWN;
}

static void count_result(struct admin_counters *c, uint64_t action, uint64_t result)
{
    if (action < MUSTER_ACTIONS_MAX && result < MUSTER_RESULT_COUNT)
        c->actions[action].results[result]++;
}

static void close_intent(struct admin_counters *c, const struct muster_record *r)
{
    struct admin_open_intent *open = find_intent(c, r->action_ended.intent);
    count_result(c, r->action_ended.action, r->action_ended.result);
    if (!open)
        return;
    if (r->action_ended.result == MUSTER_RESULT_SUCCESS)
        observe(c, ADMIN_RECOVERY_TIME, r->time - open->since);
    open->intent = 0;
}

/* ---- health ---- */

/* Null: there is no room for it. A component that has left the health file gives up its place. */
static struct admin_component *find_component(struct admin_counters *c, struct muster_bytes name,
                                              uint64_t in_last_sample)
{
    for (uint32_t i = 0; i < c->component_count; i++)
        if (muster_text_equal(name, c->components[i].name))
            return &c->components[i];
    uint32_t place = c->component_count < ADMIN_COMPONENTS_MAX ? c->component_count : 0;
    while (place < c->component_count &&
           (in_last_sample >> place & 1 || c->components[place].status != MUSTER_SYSTEM_UNKNOWN))
        place++;
    if (place == ADMIN_COMPONENTS_MAX || name.size >= ADMIN_COMPONENT_ROOM)
        return NULL;
    c->component_count += place == c->component_count;
    memset(&c->components[place], 0, sizeof c->components[place]);
    memcpy(c->components[place].name, name.at, name.size);
    return &c->components[place];
}

static void set_status(struct admin_component *component, struct muster_bytes word)
{
    component->status = muster_text_equal(word, "HEALTHY")    ? MUSTER_SYSTEM_HEALTHY
                        : muster_text_equal(word, "DEGRADED") ? MUSTER_SYSTEM_DEGRADED
                        : muster_text_equal(word, "FAILED")   ? MUSTER_SYSTEM_FAILED
                                                              : MUSTER_SYSTEM_UNKNOWN;
    if (component->status == MUSTER_SYSTEM_UNKNOWN || component->status == component->known)
        return;
    component->known = component->status;
    component->failures += component->status == MUSTER_SYSTEM_FAILED;
    component->degradations += component->status == MUSTER_SYSTEM_DEGRADED;
}

/* Undo the percent-encoding of live/health/health_json.c. A name that is too long fills the
 * room. */
static struct muster_bytes decode_name(struct muster_bytes name, uint8_t room[ADMIN_COMPONENT_ROOM])
{
    size_t size = 0;
    for (size_t i = 0; i < name.size && size < ADMIN_COMPONENT_ROOM; i++) {
        uint64_t byte = name.at[i];
        if (byte == '%' && i + 2 < name.size &&
            muster_text_parse_hex((struct muster_bytes){name.at + i + 1, 2}, &byte) == 0)
            i += 2;
        room[size++] = (uint8_t)byte;
    }
    return (struct muster_bytes){room, size};
}

/* The core only counts components, so their names come from the text of the sample. */
static void count_components(struct admin_counters *c, const struct muster_record *r)
{
    struct muster_flat_value sample;
    struct muster_flat_reader reader = muster_flat_reader_of(r->data);
    struct muster_bytes value, name, prefix;
    uint64_t in_last_sample = 0;
    for (uint32_t i = 0; i < c->component_count; i++) {
        in_last_sample |= (uint64_t)(c->components[i].status != MUSTER_SYSTEM_UNKNOWN) << i;
        c->components[i].status = MUSTER_SYSTEM_UNKNOWN;
    }
    if (r->status != MUSTER_STATUS_OK || muster_flat_next(&reader, &sample) != 0 ||
        !muster_flat_is_text(&sample))
        return;
    while ((value = muster_text_token(&sample.bytes)).size > 0) {
        if (!muster_text_split(&value, '=', &name) || !muster_text_split(&name, '.', &prefix) ||
            !muster_text_equal(prefix, "component") || muster_text_equal(name, "?"))
            continue;
        uint8_t room[ADMIN_COMPONENT_ROOM];
        struct admin_component *component =
            find_component(c, decode_name(name, room), in_last_sample);
        if (component)
            set_status(component, value);
    }
}

/* The text of the note is the type alone, or the type, a colon or a comma, a blank, and more. */
static void count_anomaly(struct admin_counters *c, const struct muster_record *r)
{
    struct muster_bytes rest = r->data, type;
    if (muster_text_split(&rest, ' ', &type) && type.size > 0)
        type.size--;
    uint32_t i = 0;
    while (i < c->anomaly_count && !muster_text_equal(type, c->anomalies[i].type))
        i++;
    if (i >= ADMIN_ANOMALY_TYPES_MAX) {
        type = muster_text_bytes("(other types)"); /* no type has a blank */
        i = ADMIN_ANOMALY_TYPES_MAX;
    }
    if (i == c->anomaly_count) {
        struct muster_text t = muster_text_in(c->anomalies[i].type, sizeof c->anomalies[i].type);
        muster_text_add_bytes(&t, type);
        c->anomaly_count++;
    }
    const uint64_t severity = r->anomaly.severity;
    c->anomalies[i].by_level[severity <= MUSTER_PPM ? muster_level_of((uint32_t)severity)
                                                    : MUSTER_LEVEL_COUNT]++;
}

/* ---- records ---- */

/* A lease ends a fixed time after its renewal was sent, so two ends are as far apart as the two
 * renewals. */
static void count_renewal(struct admin_counters *c, const struct muster_record *r)
{
    if (c->renewed_until != 0 && r->lease_extended.counter > c->renewal) {
        const muster_dur planned = (r->lease_extended.counter - c->renewal) * c->renew_every;
        observe(c, ADMIN_RENEWAL_DELAY,
                muster_time_since(r->lease_extended.until, c->renewed_until + planned));
    }
    c->renewed_until = r->lease_extended.until;
    c->renewal = r->lease_extended.counter;
}

static void count_note(struct admin_counters *c, const struct muster_record *r, uint32_t note)
{
    c->notes[note]++;
    switch (note) {
    case MUSTER_NOTE_CAMPAIGN:
        c->has_first_epoch |= r->campaign.epoch == 0;
        break;
    case MUSTER_NOTE_LEASE_EXTENDED:
        count_renewal(c, r);
        break;
    case MUSTER_NOTE_LEADER_LOST:
        c->leaderships_lost[r->leader_lost.reason]++;
        c->renewed_until = 0;
        break;
    case MUSTER_NOTE_ACTION_PREPARED:
        open_intent(c, r);
        break;
    case MUSTER_NOTE_ACTION_STARTED:
        open_intent(c, r);
        c->actions[r->action_started.action].started++;
        break;
    case MUSTER_NOTE_ACTION_ENDED:
        close_intent(c, r);
        break;
    case MUSTER_NOTE_DELEGATION_ENDED:
        count_attempt(c, r->delegation_ended.intent, r->delegation_ended.result);
        break;
    case MUSTER_NOTE_ACTION_SKIPPED:
        count_result(c, r->action_skipped.action, r->action_skipped.result);
        break;
    case MUSTER_NOTE_WORK_ENDED:
        if (!r->work_ended.restated && r->work_ended.result < MUSTER_RESULT_COUNT)
            c->work_results[r->work_ended.result]++;
        break;
    case MUSTER_NOTE_ANOMALY:
        count_anomaly(c, r);
        break;
    case MUSTER_NOTE_CONSENSUS_APPLIED:
        c->applied =
            (struct muster_agreement){r->consensus_applied.epoch, r->consensus_applied.sequence,
                                      (enum muster_circuit_state)r->consensus_applied.circuit,
                                      (enum muster_fallback_mode)r->consensus_applied.mode};
        c->applied_at = r->time;
        break;
    default:
        break;
    }
}

void admin_count_record(struct admin_counters *c, const struct muster_record *r)
{
    if (r->kind >= MUSTER_EVENT_NOTE && r->kind < MUSTER_EVENT_NOTE + MUSTER_NOTE_COUNT) {
        count_note(c, r, (uint32_t)(r->kind - MUSTER_EVENT_NOTE));
    } else if (r->kind == MUSTER_IN_ACTION) {
        count_attempt(c, r->tag, r->in_action.result);
    } else if (r->kind == MUSTER_IN_DISK) {
        c->disk_failures += r->status != MUSTER_STATUS_OK;
    } else if (r->kind == MUSTER_IN_REPLY && r->in_reply.endpoint == MUSTER_ENDPOINT_HEALTH) {
        count_components(c, r);
    } else if (r->kind == MUSTER_IN_REPLY) {
        c->store_requests++;
        c->store_failures += r->status != MUSTER_STATUS_OK;
    }
}

/* ---- reports ---- */

static void follow_circuit(struct admin_circuit_counts *circuit, enum muster_circuit_state state)
{
    if (state == MUSTER_CIRCUIT_UNKNOWN)
        return;
    circuit->recoveries += circuit->is_tripped && state == MUSTER_CIRCUIT_CLOSED;
    circuit->is_tripped = state != MUSTER_CIRCUIT_CLOSED;
}

/* A leader that has died still counts until its lease is over; it was lost when it fell silent. */
static muster_time last_sign_of_leader(const struct admin_counters *c,
                                       const struct muster_node_report *r)
{
    const struct muster_member_report *m = muster_report_member(r, c->leader);
    return m && !m->is_fresh ? muster_time_max(m->heard_at, c->leader_since) : r->now;
}

static void follow_leader(struct admin_counters *c, const struct muster_node_report *r)
{
    if (c->epoch != 0 && r->epoch != c->epoch && c->leaderless_since == 0)
        c->leaderless_since = last_sign_of_leader(c, r);
    if (r->epoch == 0)
        return;
    if (r->epoch != c->epoch) {
        if (c->epoch != 0)
            observe(c, ADMIN_FAILOVER_TIME, muster_time_since(r->now, c->leaderless_since));
        c->leader_changes += c->epoch != 0;
        c->epoch = r->epoch;
        c->leader_since = r->now;
        memcpy(c->leader, r->leader, sizeof c->leader);
    }
    c->leaderless_since = 0;
}

static void follow_unfinished_work(struct admin_counters *c, const struct muster_node_report *r)
{
    const struct muster_policy *p = r->policy.policy;
    struct muster_policy_values values;
    if (!p || !p->unfinished || strcmp(c->policy_state.text, r->policy.state.text) == 0)
        return;
    c->policy_state = r->policy.state;
    muster_report_policy_values(r, &values);
    for (uint32_t i = 0; i <= r->member_count; i++) {
        if (!muster_unfinished_covers_any(p->unfinished, i == 0 ? p->state : p->member_state,
                                          i == 0 ? values.cluster : values.member[i - 1]))
            c->unfinished_since[i] = 0;
        else if (c->unfinished_since[i] == 0)
            c->unfinished_since[i] = r->now;
    }
}

void admin_count_changes(struct admin_counters *c, const struct muster_node_report *r)
{
    const enum muster_circuit_state state = r->health.circuit;
    c->renew_every = r->renew_every;
    follow_leader(c, r);
    follow_unfinished_work(c, r);
    c->circuit_trips += state == MUSTER_CIRCUIT_OPEN && c->circuit_state != MUSTER_CIRCUIT_OPEN;
    c->circuit_state = state == MUSTER_CIRCUIT_UNKNOWN ? c->circuit_state : state;
    follow_circuit(&c->circuit, state);
    for (uint32_t i = 0; i < r->recovery.action_count; i++)
        if (r->recovery.actions[i].has_breaker)
            follow_circuit(&c->actions[i].circuit, r->recovery.actions[i].breaker.state);
}
