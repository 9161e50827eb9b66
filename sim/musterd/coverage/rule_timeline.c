/* SPDX-License-Identifier: Apache-2.0 */
/* See rule_timeline.h. */
#include "sim/musterd/coverage/rule_timeline.h"

#include "config/yaml/memory_format.h"
#include "core/anomalies/enhanced_config.h"
#include "sim/document/document_parts.h"

#include <inttypes.h>

#define PAUSE       (10 * MUSTER_SECOND) /* between entries that must not overtake each other */
#define REPEATS     6
#define REPORTS_MAX 200 /* that keep anomalies active */
#define FORMAT(...) muster_tool_format(x->memory, __VA_ARGS__)

struct writer {
    const struct muster_config *config;
    struct muster_memory *memory;
    const char *entries;
    muster_time now;
};

static void put(struct writer *x, const char *entry)
{
    x->entries = FORMAT("%s  - {at: %s, %s}\n", x->entries,
                        muster_doc_of_duration(x->now, x->memory)->text, entry);
}

/* ", KEY: 0.7", or nothing for an unknown value. */
static const char *share(const struct writer *x, const char *key, uint32_t ppm)
{
    char room[32];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_text_add_share(&t, ppm);
    return ppm == MUSTER_FACT_UNKNOWN ? "" : FORMAT(", %s: %s", key, room);
}

/* ---- anomalies ---- */

/* Report an anomaly so that it is active, but calls for nothing. */
static void put_quiet(struct writer *x, const char *type, const char *more)
{
    put(x, FORMAT("anomaly: {type: %s, severity: 0, confidence: 0%s}", type, more));
}

static void put_others(struct writer *x, const struct muster_rule_situation *s)
{
    const struct muster_enhanced_config *e = x->config->enhanced;
    uint32_t count = 1;
    for (uint32_t i = 0; i < e->types.count; i++)
        if (s->facts.active >> i & 1) {
            put_quiet(x, e->types.name[i], "");
            count++;
        }
    /* Without phases, a type that has no policy causes a warning. */
    for (uint32_t i = 0; i < e->policy_count && !e->phases_decide; i++) {
        const char *type = e->policy[i].type;
        const uint32_t index = muster_anomaly_type_find(&e->types, muster_text_bytes(type));
        if (count < s->facts.simultaneous_faults && strcmp(type, s->type) != 0 &&
            (index == MUSTER_NAME_NONE || !(s->facts.active >> index & 1))) {
            put_quiet(x, type, "");
            count++;
        }
    }
    for (; count < s->facts.simultaneous_faults; count++)
        put_quiet(x, FORMAT("other_%u", (unsigned)count), "");
}

static void put_anomaly(struct writer *x, const struct muster_rule_situation *s, bool repeats)
{
    const struct muster_condition_facts *f = &s->facts;
    const muster_dur refresh = x->config->enhanced->active_for / 3 * 2;
    const muster_time due = x->now + f->duration;
    const char *more =
        f->recurrence_count > 1 ? FORMAT(", recurrence: %u", (unsigned)f->recurrence_count) : "";
    for (uint32_t i = 0; x->now < due && i < REPORTS_MAX; i++) {
        put_quiet(x, s->type, more);
        more = ", stands: true";
        x->now = muster_time_min(due, x->now + refresh);
    }
    for (uint32_t i = 0; i < (repeats ? REPEATS : 1); i++) {
        x->now += i > 0 ? refresh : 0;
        put_others(x, s);
        put(x, FORMAT("anomaly: {type: %s%s%s%s}", s->type, share(x, "severity", f->severity_ppm),
                      share(x, "confidence", f->confidence_ppm), i > 0 ? "" : more));
    }
}

static const char *failing_targets(const struct writer *x, uint64_t actions)
{
    const char *text = "targets:\n";
    for (uint32_t i = 0; i < x->config->recovery.action_count; i++) {
        const char *name = x->config->recovery.action[i].name;
        if (actions >> i & 1)
            text = FORMAT("%s  failing_%u: {runs: %s, result: fail}\n", text, (unsigned)i, name);
    }
    return actions ? FORMAT("%s  others: {runs: default}\n", text) : "";
}

/* ---- the other rules ---- */

static const char *health_beyond(const struct writer *x, uint32_t cause)
{
    const struct muster_recovery_config *c = &x->config->recovery;
    if (cause == MUSTER_CAUSE_CIRCUIT_OPEN)
        return FORMAT("circuit_breaker: {state: OPEN, open_duration_seconds: %" PRIu64 "}",
                      c->circuit_open_duration / MUSTER_SECOND + 1);
    if (cause == MUSTER_CAUSE_RETRY_FAILURES)
        return FORMAT("failures_1h: %" PRIu64, c->retry_failures_1h + 1);
    if (cause == MUSTER_CAUSE_FAILED_COMPONENTS)
        return FORMAT("failed_components: %" PRIu64 ", total_components: %" PRIu64,
                      c->failed_components, c->failed_components + 1);
    if (cause == MUSTER_CAUSE_ACCURACY)
        return share(x, "accuracy", (uint32_t)muster_time_since(c->min_anomaly_accuracy_ppm,
                                                                MUSTER_PPM / 100)) + strlen(", ");
    return "system: FAILED";
}

static void put_commands(struct writer *x, struct muster_rule_id rule, bool is_hasty)
{
    if (rule.kind == MUSTER_RULE_THRESHOLD) {
        put(x, FORMAT("health: {leader: {%s}}", health_beyond(x, rule.owner)));
        return;
    }
    const struct muster_action_config *action = &x->config->recovery.action[rule.item];
    put(x, FORMAT("trigger: %s", action->name));
    if (rule.kind != MUSTER_RULE_COOLDOWN)
        return;
    /* A cooldown begins after the verification, if the action has one. */
    x->now += muster_time_min(action->cooldown / 2, PAUSE);
    if (x->config->enhanced && !is_hasty)
        x->now += x->config->enhanced->intents.verify_delay;
    put(x, FORMAT("trigger: %s", action->name));
}

/* Long enough for a poll, and for the longest chain with its retries and verifications. */
static muster_dur patience_of(const struct muster_config *c)
{
    return 2 * c->recovery.poll_interval + c->lease_ttl + 240 * MUSTER_SECOND;
}

bool muster_rule_timeline(const struct muster_config *c, struct muster_rule_id rule,
                          uint32_t attempt, muster_time from, struct muster_memory *m,
                          struct muster_rule_timeline *ret)
{
    /* Neighbouring situations are much alike, so the distance grows. */
    const uint32_t skip = (UINT32_C(1) << (attempt / 2 * 3 / 2)) - 1;
    const muster_time elected = 2 * c->lease_ttl + 2 * c->heartbeat_every + c->poll_every;
    struct writer x = {c, m, "", (muster_time_max(from, elected) / PAUSE + 1) * PAUSE};
    struct muster_rule_situation s;
    const struct muster_dead_rule *why;
    if (!muster_rule_situation(c, rule, skip, &s, &why))
        return false;
    const bool is_change = rule.kind == MUSTER_RULE_PHASE || rule.kind == MUSTER_RULE_TRANSITION;
    for (uint32_t i = 0; i < s.path_length; i++) {
        const struct muster_phase_config *phases = &c->enhanced->phases;
        if (muster_phase_may_follow(phases, i > 0 ? s.path[i - 1] : phases->initial, s.path[i]))
            put(&x, muster_tool_format(m, "phase: %s", phases->phase[s.path[i]].name));
        else
            put(&x, "trigger: enter_safe_mode");
        x.now += is_change && i + 1 == s.path_length ? 0 : PAUSE;
    }
    ret->prepared = x.now;
    if (s.type)
        put_anomaly(&x, &s, attempt % 2 == 1);
    else if (!is_change)
        put_commands(&x, rule, attempt % 2 == 1);
    ret->text = muster_tool_format(m, "%s%s%s", failing_targets(&x, s.facts.failed),
                                   x.entries[0] ? "timeline:\n" : "", x.entries);
    ret->last = x.now;
    ret->patience = patience_of(c);
    return true;
}

/* ---- in words ---- */

static const char *describe_anomaly(const struct writer *x, const struct muster_rule_situation *s)
{
    const struct muster_condition_facts *f = &s->facts;
    const struct muster_recovery_config *c = &x->config->recovery;
    const struct muster_anomaly_types *types = &x->config->enhanced->types;
    const char *text = FORMAT(
        "report `anomaly: {type: %s%s%s%s}`", s->type, share(x, "severity", f->severity_ppm),
        share(x, "confidence", f->confidence_ppm),
        f->recurrence_count > 1 ? FORMAT(", recurrence: %u", (unsigned)f->recurrence_count) : "");
    if (f->duration > 0)
        text = FORMAT("%s, after it has been active for %s", text,
                      muster_doc_of_duration(f->duration, x->memory)->text);
    for (uint32_t i = 0; i < types->count; i++)
        if (f->active >> i & 1)
            text = FORMAT("%s, while %s is active", text, types->name[i]);
    if (f->simultaneous_faults > 1U + (unsigned)__builtin_popcountll(f->active))
        text = FORMAT("%s, with %u types active", text, (unsigned)f->simultaneous_faults);
    for (uint32_t i = 0, named = 0; i < c->action_count; i++)
        if (f->failed >> i & 1)
            text = FORMAT("%s%s %s", text, named++ ? " and" : ", and let `targets` fail",
                          c->action[i].name);
    return text;
}

const char *muster_rule_advice(const struct muster_config *c, struct muster_rule_id rule,
                               const struct muster_rule_situation *s, struct muster_memory *m)
{
    const struct writer *x = &(struct writer){c, m};
    const char *path = "";
    for (uint32_t i = 0; i < s->path_length; i++)
        path = FORMAT("%s%s%s", path, i ? " and then " : "enter the phase ",
                      c->enhanced->phases.phase[s->path[i]].name);
    if (rule.kind == MUSTER_RULE_PHASE || rule.kind == MUSTER_RULE_TRANSITION)
        return path[0] ? path : "run a scenario that begins in this phase";
    const char *deed =
        s->type ? describe_anomaly(x, s)
        : rule.kind == MUSTER_RULE_THRESHOLD
            ? FORMAT("set `health: {leader: {%s}}`", health_beyond(x, rule.owner))
            : FORMAT("add `trigger: %s`%s", c->recovery.action[rule.item].name,
                     rule.kind == MUSTER_RULE_COOLDOWN ? " twice within the cooldown" : "");
    return FORMAT("%s%s%s", path, path[0] ? ", and " : "", deed);
}

const char *muster_rule_expectation(const struct muster_config *c, const struct muster_record *r,
                                    const struct muster_record *action, muster_time after,
                                    struct muster_memory *m)
{
    const struct writer *x = &(struct writer){c, m};
    const char *start =
        FORMAT("expect:\n  - {after: %s", muster_doc_of_duration(after, m)->text);
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_ACTION_SKIPPED)
        return FORMAT("%s, action: %s, result: %s}\n", start,
                      c->recovery.action[r->action_skipped.action].name,
                      muster_result_text(r->action_skipped.result));
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_CONDITION_VALUES && r->condition_values.step) {
        const struct muster_policy_step *step = &c->enhanced->step[r->condition_values.step - 1];
        return FORMAT("%s, %s, action: %s}\n", start,
                      r->condition_values.intent ? "event: action_started"
                                                 : "result: condition_not_met",
                      c->recovery.action[step->action].name);
    }
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_PHASE ||
        r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_STARTED) {
        const struct muster_phase_config *phases = &c->enhanced->phases;
        const bool is_change = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_PHASE;
        return FORMAT("%s, state: {phase: %s}, of: leader}\n", start,
                      phases->phase[is_change ? r->phase.phase : phases->initial].name);
    }
    if (!action)
        return FORMAT("%s, event: action_started, count: 0}\n", start);
    return FORMAT("%s, event: action_started, action: %s}\n", start,
                  c->recovery.action[action->action_started.action].name);
}
