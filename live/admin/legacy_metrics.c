/* SPDX-License-Identifier: Apache-2.0 */
/* The metrics that the AstraGuard package had: see legacy_metrics.h. */
#include "live/admin/legacy_metrics.h"

#include <math.h>

/* ---- circuits: that of the health file, and one for each action ---- */

enum { STATE, OPEN_SECONDS, FAILURES, SUCCESSES, FAILURE_RATIO, TRIPS, RECOVERIES, FIGURES };

static const struct {
    const char *name, *type, *help;
} circuit_families[FIGURES] = {
    {"astraguard_circuit_state", "gauge", "0 closed, 1 open, 2 half open."},
    {"astraguard_circuit_open_duration_seconds", "gauge", "For how long the circuit is open."},
    {"astraguard_circuit_failures_total", "counter", "Attempts of the action that failed."},
    {"astraguard_circuit_successes_total", "counter", "Attempts of the action that succeeded."},
    {"astraguard_circuit_failure_ratio", "gauge", "Share of the attempts that failed."},
    {"astraguard_circuit_trips_total", "counter", "How often the circuit has opened."},
    {"astraguard_circuit_recoveries_total", "counter", "How often the circuit has closed again."},
};

struct circuit {
    char name[sizeof "action:" + MUSTER_NAME_MAX];
    double figures[FIGURES]; /* NAN: not known */
};

static double state_number(enum muster_circuit_state state)
{
    static const double numbers[] = {[MUSTER_CIRCUIT_UNKNOWN] = NAN,
                                     [MUSTER_CIRCUIT_CLOSED] = 0,
                                     [MUSTER_CIRCUIT_OPEN] = 1,
                                     [MUSTER_CIRCUIT_HALF_OPEN] = 2};
    return numbers[state];
}

static struct circuit health_circuit(const struct admin_snapshot *s)
{
    const struct muster_health *h = &s->report.health;
    return (struct circuit){"health",
                            {[STATE] = state_number(h->circuit),
                             [OPEN_SECONDS] = h->open_duration == MUSTER_NEVER
                                                  ? NAN
                                                  : exposition_seconds(h->open_duration),
                             [FAILURES] = NAN,
                             [SUCCESSES] = NAN,
                             [FAILURE_RATIO] = NAN,
                             [TRIPS] = (double)s->counters.circuit_trips,
                             [RECOVERIES] = (double)s->counters.circuit.recoveries}};
}

/* An action without a breaker counts as one whose breaker stays closed. */
static struct circuit action_circuit(const struct admin_snapshot *s, uint32_t action)
{
    const struct muster_action_report *a = &s->report.recovery.actions[action];
    const struct admin_action_counts *counts = &s->counters.actions[action];
    const double failed = (double)counts->attempts_failed;
    const double succeeded = (double)counts->attempts_succeeded;
    struct circuit c = {
        .figures = {[FAILURES] = failed,
                    [SUCCESSES] = succeeded,
                    [FAILURE_RATIO] = failed > 0 ? failed / (failed + succeeded) : 0,
                    [RECOVERIES] = (double)counts->circuit.recoveries}};
    (void)snprintf(c.name, sizeof c.name, "action:%s", a->name);
    if (!a->has_breaker)
        return c;
    c.figures[STATE] = state_number(a->breaker.state);
    c.figures[TRIPS] = (double)a->breaker.opened;
    if (a->breaker.state == MUSTER_CIRCUIT_OPEN)
        c.figures[OPEN_SECONDS] =
            exposition_seconds(muster_time_since(s->report.now, a->breaker.since));
    return c;
}

static void write_circuits(struct exposition *e, const struct admin_snapshot *s)
{
    struct circuit circuits[1 + MUSTER_ACTIONS_MAX] = {health_circuit(s)};
    const uint32_t count = 1 + s->report.recovery.action_count;
    for (uint32_t i = 1; i < count; i++)
        circuits[i] = action_circuit(s, i - 1);
    for (uint32_t f = 0; f < FIGURES; f++) {
        exposition_family(e, circuit_families[f].name, circuit_families[f].type,
                          circuit_families[f].help);
        for (const struct circuit *c = circuits; c < circuits + count; c++)
            if (!isnan(c->figures[f]))
                exposition_sample(e, LABELS("circuit_name", c->name), c->figures[f]);
    }
}

/* ---- health and anomalies ---- */

static void write_components(struct exposition *e, const struct admin_counters *counters)
{
    const struct admin_component *first = counters->components;
    const struct admin_component *end = first + counters->component_count;
    exposition_family(e, "astraguard_component_health_status", "gauge",
                      "0 healthy, 1 degraded, 2 failed, as the health file says.");
    for (const struct admin_component *c = first; c < end; c++)
        if (c->status != MUSTER_SYSTEM_UNKNOWN)
            exposition_sample(e, LABELS("component_name", c->name),
                              c->status - MUSTER_SYSTEM_HEALTHY);
    exposition_family(e, "astraguard_component_error_count_total", "counter",
                      "How often the component has become failed.");
    for (const struct admin_component *c = first; c < end; c++)
        exposition_sample(e, LABELS("component_name", c->name), (double)c->failures);
    exposition_family(e, "astraguard_component_warning_count_total", "counter",
                      "How often the component has become degraded.");
    for (const struct admin_component *c = first; c < end; c++)
        exposition_sample(e, LABELS("component_name", c->name), (double)c->degradations);
}

static void write_anomalies(struct exposition *e, const struct admin_snapshot *s)
{
    const struct muster_recovery_report *r = &s->report.recovery;
    exposition_family(e, "astraguard_mission_phase", "gauge", "1 for the phase in force.");
    for (uint32_t i = 0; i < r->phase_count; i++)
        exposition_sample(e, LABELS("phase", r->phases[i]), i == r->phase);
    exposition_family(e, "astraguard_anomalies_by_type_total", "counter",
                      "Reports of anomalies that were answered.");
    for (uint32_t i = 0; i < s->counters.anomaly_count; i++) {
        const struct admin_anomaly_counts *a = &s->counters.anomalies[i];
        for (uint32_t level = 0; level <= MUSTER_LEVEL_COUNT; level++) {
            const char *severity =
                level < MUSTER_LEVEL_COUNT ? muster_level_text(level) : "UNKNOWN";
            if (a->by_level[level] > 0)
                exposition_sample(e, LABELS("type", a->type, "severity", severity),
                                  (double)a->by_level[level]);
        }
    }
}

/* ---- recovery and coordination ---- */

static void write_recovery(struct exposition *e, const struct admin_snapshot *s)
{
    uint64_t succeeded = 0, failed = 0;
    exposition_family(e, "astraguard_recovery_actions_total", "counter", "Actions that started.");
    for (uint32_t i = 0; i < s->report.recovery.action_count; i++) {
        const struct admin_action_counts *a = &s->counters.actions[i];
        exposition_sample(e, LABELS("action", s->report.recovery.actions[i].name),
                          (double)a->started);
        succeeded += a->results[MUSTER_RESULT_SUCCESS];
        failed += a->results[MUSTER_RESULT_FAILED] + a->results[MUSTER_RESULT_TIMED_OUT] +
                  a->results[MUSTER_RESULT_UNVERIFIED] + a->results[MUSTER_RESULT_UNKNOWN];
    }
    exposition_gauge(e, "astraguard_recovery_success_rate",
                     "Share of the actions that succeeded since the start; 1 before the first.",
                     failed > 0 ? (double)succeeded / (double)(succeeded + failed) : 1);
    exposition_histogram(e, "astraguard_mttr_seconds",
                         "From the start of an action to its success.", &s->counters,
                         ADMIN_RECOVERY_TIME);
}

static void write_coordination(struct exposition *e, const struct admin_snapshot *s)
{
    const struct admin_counters *c = &s->counters;
    exposition_gauge(e, "astraguard_consensus_rate", "Share of the voters that agree.",
                     (double)s->report.votes.strength_ppm / MUSTER_PPM);
    /* Counters, but Prometheus allows that type only for names that end in _total. */
    exposition_family(e, "astraguard_partition_detected", "untyped",
                      "How often this member has lost Redis.");
    exposition_sample(e, NULL, (double)c->notes[MUSTER_NOTE_STORE_LOST]);
    exposition_family(e, "astraguard_partition_healed", "untyped",
                      "How often Redis has answered again.");
    exposition_sample(e, NULL, (double)c->notes[MUSTER_NOTE_STORE_BACK]);
    exposition_histogram(e, "astraguard_leader_failover_time_seconds",
                         "From the last sign of a leader until this member knew the next one.", c,
                         ADMIN_FAILOVER_TIME);
    exposition_histogram(e, "astraguard_decision_latency_seconds",
                         "From the decision for a cluster action until the voters had stored it.",
                         c, ADMIN_DECISION_TIME);
}

void admin_write_legacy_metrics(struct exposition *e, const struct admin_snapshot *s)
{
    write_circuits(e, s);
    write_components(e, &s->counters);
    write_anomalies(e, s);
    write_recovery(e, s);
    write_coordination(e, s);
}
