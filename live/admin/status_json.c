/* SPDX-License-Identifier: Apache-2.0 */
/* The answers to questions, in JSON. */
#include "live/admin/status_json.h"

#include "core/version.h"
#include "live/admin/job_answers.h"
#include "live/admin/json_values.h"

static void put(json_t *object, const char *key, json_t *value)
{
    (void)json_object_set_new(object, key, value);
}

static void put_text(json_t *object, const char *key, const char *text)
{
    put(object, key, admin_json_text(text));
}

/* The time from `earlier` to `later`; null if either is 0. */
static void put_span(json_t *object, const char *key, muster_time earlier, muster_time later)
{
    const bool is_known = earlier != 0 && later != 0 && later != MUSTER_NEVER;
    put(object, key,
        is_known ? admin_json_seconds(muster_time_since(later, earlier)) : json_null());
}

/* Begin an answer with the member that gives it, and the leadership that it knows. */
static json_t *new_answer(const struct muster_node_report *r)
{
    json_t *answer = json_object();
    put_text(answer, "cluster", r->cluster);
    put_text(answer, "member", r->members[r->index].name);
    put_text(answer, "leader", r->leader);
    put(answer, "epoch", admin_json_count(r->epoch, r->epoch != 0));
    return answer;
}

/* ---- probes ---- */

static json_t *probe(const struct muster_node_report *r, const char *why_not, unsigned *ret_status)
{
    json_t *answer = json_object();
    put(answer, "ok", json_boolean(!why_not));
    put_text(answer, "member", r->members[r->index].name);
    put_text(answer, "reason", why_not);
    *ret_status = why_not ? 503 : 200;
    return answer;
}

static json_t *leader(const struct muster_node_report *r, unsigned *ret_status)
{
    const char *why_not = admin_why_not_leading(r);
    /* The whole process may have stood still since the snapshot. */
    if (!why_not && muster_live_clock() >= r->lease_until)
        why_not = "the lease has run out";
    json_t *answer = probe(r, why_not, ret_status);
    put_text(answer, "leader", r->leader);
    put(answer, "epoch", admin_json_count(r->epoch, r->epoch != 0));
    return answer;
}

/* ---- members ---- */

static const char *state_text(const struct muster_member_report *m)
{
    if (m->liveness != MUSTER_MEMBER_LIVE)
        return admin_liveness_text(m->liveness);
    return m->state == MUSTER_MEMBER_JOINING    ? "joining"
           : m->state == MUSTER_MEMBER_UNFIT    ? "unfit"
           : m->state == MUSTER_MEMBER_DRAINING ? "draining"
                                                : "live";
}

static json_t *member_health(const struct admin_snapshot *s, const struct muster_member_report *m)
{
    static const char *const classes[] = {"failed", "degraded", "healthy"};
    if (!s->has_health || !m->is_fresh || m->is_unchecked)
        return json_null();
    json_t *health = json_object();
    const bool is_unknown =
        m->failed_components == MUSTER_COUNT_UNKNOWN && m->score_ppm == MUSTER_PPM / 2;
    put_text(health, "class",
             is_unknown ? "unknown" : classes[muster_health_classify(m->score_ppm)]);
    put(health, "score", admin_json_share(m->score_ppm));
    put(health, "failed_components", admin_json_count(m->failed_components, true));
    return health;
}

static const char *role_text(const struct muster_node_report *r,
                             const struct muster_member_report *m)
{
    return strcmp(m->name, r->leader) == 0 ? "leader" : "follower";
}

static json_t *members(const struct admin_snapshot *s)
{
    const struct muster_node_report *r = &s->report;
    json_t *answer = new_answer(r), *list = json_array();
    for (const struct muster_member_report *m = r->members; m < r->members + r->member_count; m++) {
        json_t *one = json_object();
        put_text(one, "name", m->name);
        put_text(one, "role", role_text(r, m));
        put_text(one, "state", state_text(m));
        put(one, "voter", json_boolean(m->is_voter));
        put_span(one, "silent_seconds", m->heard_at, r->now);
        put(one, "health", member_health(s, m));
        put_text(one, "phase",
                 m->phase < r->recovery.phase_count ? r->recovery.phases[m->phase] : NULL);
        (void)json_array_append_new(list, one);
    }
    put(answer, "members", list);
    return answer;
}

/* ---- status ---- */

static json_t *program(const struct muster_node_report *r)
{
    const struct muster_leader_program *p = &r->program;
    const bool runs = p->state != MUSTER_PROGRAM_IDLE;
    if (!r->has_program)
        return json_null();
    json_t *answer = json_object();
    put_text(answer, "state", muster_program_state_text(p));
    put(answer, "epoch", admin_json_count(p->epoch, runs));
    put_span(answer, "running_seconds", runs ? p->started_at : 0, r->now);
    put(answer, "starts", admin_json_count(p->runs, true));
    put(answer, "failures", admin_json_count(p->failures, true));
    return answer;
}

static json_t *recovery(const struct muster_node_report *report)
{
    static const char *const storms[] = {"none", "on", "over", "acknowledged"};
    const struct muster_recovery_report *r = &report->recovery;
    json_t *answer = json_object(), *running = json_array(), *besides = json_array();
    put_text(answer, "orchestrator",
             r->is_enhanced ? "enhanced" : r->action_count > 0 ? "basic" : "custom");
    put(answer, "paused", json_boolean(report->standing.paused));
    put(answer, "dry_run", json_boolean(r->dry_run));
    put_text(answer, "phase", r->phase_count > 0 ? r->phases[r->phase] : NULL);
    for (uint32_t i = 0; i < r->phase_count; i++)
        if (r->besides >> i & 1)
            (void)json_array_append_new(besides, admin_json_text(r->phases[i]));
    put(answer, "besides", besides);
    put(answer, "shares_phase", json_boolean(r->shares_phase));
    put_text(answer, "mode", muster_mode_text(r->mode));
    put_text(answer, "storm", storms[r->storm]);
    for (uint32_t i = 0; i < r->action_count; i++)
        if (r->actions[i].under_way > 0)
            (void)json_array_append_new(running, admin_json_text(r->actions[i].name));
    put(answer, "running", running);
    return answer;
}

/* A time becomes its age in seconds, or null if it was never set. */
static json_t *policy_fields(const struct muster_field *fields, const void *values, muster_time now)
{
    json_t *answer = json_object();
    for (const struct muster_field *f = fields; f && f->key; f++) {
        const uint64_t value = muster_field_get(f, values);
        const int64_t age_ms = (int64_t)(now - value) / 1000000;
        if (f->type == MUSTER_FIELD_TIME)
            put(answer, f->key, value == 0 ? json_null() : json_real((double)age_ms / 1000));
        else if (f->type == MUSTER_FIELD_WORD)
            put_text(answer, f->key, f->words[value]);
        else if (f->type == MUSTER_FIELD_BOOLEAN)
            put(answer, f->key, json_boolean(value));
        else
            put(answer, f->key, json_integer((json_int_t)value));
    }
    return answer;
}

static json_t *policy_state(const struct muster_node_report *r)
{
    const struct muster_policy_report *p = &r->policy;
    struct muster_policy_values values;
    muster_report_policy_values(r, &values);
    json_t *answer = json_object(), *by_member = json_object();
    put(answer, "lost", json_boolean(p->state.is_lost));
    put(answer, "cluster", policy_fields(p->policy->state, values.cluster, p->now));
    for (uint32_t i = 0; i < r->member_count && p->policy->member_state; i++)
        put(by_member, r->members[i].name,
            policy_fields(p->policy->member_state, values.member[i], p->now));
    put(answer, "members", by_member);
    return answer;
}

/* The numbers of a member, as the policy would see them here. */
static json_t *policy_numbers(const struct muster_policy *p, const struct muster_member_report *m)
{
    json_t *answer = json_object();
    for (uint32_t i = 0; p->numbers[i].name; i++)
        put(answer, p->numbers[i].name, admin_json_count(m->numbers[i].value, m->numbers[i].known));
    return answer;
}

static json_t *policy_messages(const struct muster_policy *p)
{
    json_t *answer = json_object();
    for (const struct muster_policy_message *m = p->messages; m && m->name; m++)
        put(answer, m->name, json_pack("{sb sb}", "member", m->has_member, "text", m->has_text));
    return answer;
}

static json_t *policy(const struct admin_snapshot *s)
{
    const struct muster_node_report *r = &s->report;
    if (!r->policy.policy)
        return json_null();
    json_t *answer = json_object(), *differing = json_array();
    put_text(answer, "name", r->policy.policy->name);
    put(answer, "version", json_integer(r->policy.policy->version));
    put(answer, "faults", admin_json_count(s->counters.notes[MUSTER_NOTE_POLICY_FAULT], true));
    for (const struct muster_member_report *m = r->members; m < r->members + r->member_count; m++)
        if (m->policy_differs)
            (void)json_array_append_new(differing, admin_json_text(m->name));
    put(answer, "differs_at", differing);
    json_t *numbers = json_object();
    for (uint32_t i = 0; i < r->member_count && r->policy.policy->numbers; i++)
        put(numbers, r->members[i].name, policy_numbers(r->policy.policy, &r->members[i]));
    put(answer, "numbers", numbers);
    put(answer, "messages", policy_messages(r->policy.policy));
    put(answer, "state", r->policy.knows_state ? policy_state(r) : json_null());
    return answer;
}

static json_t *status(const struct admin_snapshot *s)
{
    const struct muster_node_report *r = &s->report;
    const struct muster_member_report *self = &r->members[r->index];
    json_t *answer = new_answer(r);
    put_text(answer, "role", role_text(r, self));
    put_span(answer, "leader_seconds", r->epoch != 0 ? s->counters.leader_since : 0, r->now);
    put_span(answer, "lease_seconds", r->now, r->lease_until);
    put(answer, "ready", json_boolean(!admin_why_not_ready(r)));
    put_text(answer, "not_ready", admin_why_not_ready(r));
    put_text(answer, "warning", admin_start_warning(s));
    put(answer, "voters", json_integer(r->voter_count));
    put(answer, "voters_live", json_integer(admin_voters_live(r)));
    put(answer, "voters_spare", json_integer(admin_voters_spare(r)));
    put(answer, "witness", json_boolean(self->is_witness));
    const char *store = r->standing.is_stranger ? "foreign" : r->is_stale ? "lost" : "up";
    put_text(answer, "store", r->has_store ? store : "none");
    put(answer, "health", member_health(s, self));
    put(answer, "program", program(r));
    put(answer, "recovery", recovery(r));
    put(answer, "policy", policy(s));
    put_text(answer, "log_level", s->log_level);
    put_text(answer, "version", MUSTER_VERSION);
    put_span(answer, "uptime_seconds", s->started_at, r->now);
    return answer;
}

/* ---- consensus ---- */

static json_t *put_choice(json_t *object, enum muster_circuit_state circuit,
                          enum muster_fallback_mode mode)
{
    put_text(object, "circuit", muster_circuit_text(circuit));
    put_text(object, "mode", muster_mode_text(mode));
    return object;
}

static json_t *applied(const struct admin_snapshot *s)
{
    const struct muster_agreement *a = &s->counters.applied;
    if (s->counters.applied_at == 0)
        return json_null();
    json_t *answer = put_choice(json_object(), a->circuit, a->mode);
    put(answer, "epoch", admin_json_count(a->epoch, a->epoch != 0));
    put(answer, "sequence", admin_json_count(a->sequence, true));
    put_span(answer, "age_seconds", s->counters.applied_at, s->report.now);
    return answer;
}

static json_t *consensus(const struct admin_snapshot *s)
{
    const struct muster_node_report *r = &s->report;
    json_t *answer = new_answer(r), *votes = json_array();
    put_text(answer, "outcome", admin_outcome_text(r->votes.outcome));
    (void)put_choice(answer, r->votes.circuit, r->votes.mode);
    put(answer, "voting", json_integer(r->votes.voting));
    put(answer, "needed", json_integer(r->votes.needed));
    put(answer, "agreement", admin_json_share(r->votes.strength_ppm));
    for (const struct muster_member_report *m = r->members; m < r->members + r->member_count; m++) {
        if (!m->is_voter)
            continue;
        const struct muster_reported_vote *v = &r->votes.of[json_array_size(votes)];
        json_t *vote = json_object();
        put_text(vote, "name", m->name);
        put(vote, "counts", json_boolean(v->counts));
        (void)json_array_append_new(votes, put_choice(vote, v->circuit, v->mode));
    }
    put(answer, "votes", votes);
    put(answer, "applied", applied(s));
    return answer;
}

/* ---- why not ---- */

static json_t *why_not(const struct muster_node_report *r)
{
    json_t *answer = new_answer(r), *list = json_array();
    put_text(answer, "not_leading", admin_why_not_leading(r));
    for (uint32_t i = 0; i < r->recovery.action_count; i++) {
        const struct muster_action_report *a = &r->recovery.actions[i];
        const bool is_blocked = a->why_not.result != MUSTER_RESULT_SUCCESS;
        json_t *one = json_object();
        put_text(one, "name", a->name);
        put_text(one, "scope", a->scope == MUSTER_SCOPE_CLUSTER ? "cluster" : "local");
        put(one, "running", json_boolean(a->under_way > 0));
        put_text(one, "blocked_by", is_blocked ? muster_result_text(a->why_not.result) : NULL);
        put_text(one, "cleared_by", is_blocked ? a->remedy : NULL);
        put_span(one, "clears_in_seconds", r->now, a->why_not.until);
        (void)json_array_append_new(list, one);
    }
    put(answer, "actions", list);
    return answer;
}

static json_t *jobs(const struct admin_snapshot *s)
{
    json_t *answer = new_answer(&s->report);
    put(answer, "places", json_integer(MUSTER_PERIODS_MAX));
    put(answer, "jobs", admin_jobs_json(s));
    return answer;
}

json_t *admin_status_json(enum admin_route route, const struct admin_snapshot *s,
                          unsigned *ret_status)
{
    *ret_status = 200;
    switch (route) {
    case ADMIN_LIVEZ: /* the snapshot shows that the member's loop runs */
        return probe(&s->report, NULL, ret_status);
    case ADMIN_READYZ:
        return probe(&s->report, admin_why_not_ready(&s->report), ret_status);
    case ADMIN_LEADER:
        return leader(&s->report, ret_status);
    case ADMIN_MEMBERS:
        return members(s);
    case ADMIN_CONSENSUS:
        return consensus(s);
    case ADMIN_JOBS:
        return jobs(s);
    case ADMIN_WHY_NOT:
        return why_not(&s->report);
    default:
        assert(route == ADMIN_STATUS);
        return status(s);
    }
}
