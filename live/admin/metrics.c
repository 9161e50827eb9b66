/* SPDX-License-Identifier: Apache-2.0 */
/* The metrics that begin with muster_, and those of the process. */
#include "live/admin/metrics.h"

#include "core/version.h"
#include "live/admin/job_answers.h"
#include "live/admin/legacy_metrics.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <uv.h>

static void write_lost_leaderships(struct exposition *e, const struct admin_counters *c)
{
#define X(id, text) #id,
    static const char *const reasons[] = {MUSTER_LOST(X)};
#undef X
    exposition_family(e, "muster_leaderships_lost_total", "counter",
                      "Leaderships of this member that have ended.");
    for (uint32_t i = 0; i < MUSTER_LOST_COUNT; i++) {
        char reason[MUSTER_NAME_MAX + 1] = "";
        for (size_t k = 0; reasons[i][k] && k < MUSTER_NAME_MAX; k++)
            reason[k] = (char)tolower((unsigned char)reasons[i][k]);
        exposition_sample(e, LABELS("reason", reason), (double)c->leaderships_lost[i]);
    }
}

static void write_leadership(struct exposition *e, const struct admin_snapshot *s)
{
    const struct muster_node_report *r = &s->report;
    exposition_gauge(e, "muster_leader", "1 if this member has a valid lease.",
                     r->lease_until != 0);
    exposition_gauge(e, "muster_has_leader", "1 if this member knows a leader.", r->epoch != 0);
    exposition_gauge(e, "muster_epoch", "The last leadership that this member has known.",
                     (double)s->counters.epoch);
    exposition_counter(e, "muster_leader_changes_total",
                       "New leaderships that this member has seen after the first.",
                       s->counters.leader_changes);
    exposition_gauge(e, "muster_lease_remaining_seconds", "What is left of this member's lease.",
                     exposition_seconds(muster_time_since(r->lease_until, r->now)));
    exposition_histogram(e, "muster_renewal_delay_seconds",
                         "By how much a renewal of the lease was sent later than it was due.",
                         &s->counters, ADMIN_RENEWAL_DELAY);
    write_lost_leaderships(e, &s->counters);
    if (r->has_program)
        exposition_gauge(e, "muster_program_running",
                         "1 if the program of while_leading runs here.",
                         r->program.state != MUSTER_PROGRAM_IDLE);
}

static void write_members(struct exposition *e, const struct admin_snapshot *s)
{
    const struct muster_node_report *r = &s->report;
    const struct muster_member_report *self = &r->members[r->index];
    exposition_family(e, "muster_info", "gauge", "Always 1; the labels name this member.");
    exposition_sample(
        e, LABELS("cluster_name", r->cluster, "member", self->name, "version", MUSTER_VERSION), 1);
    exposition_gauge(e, "muster_ready", "1 if /readyz answers 200.", !admin_why_not_ready(r));
    exposition_gauge(e, "muster_voters", "Configured voters.", r->voter_count);
    exposition_gauge(e, "muster_voters_live", "Voters that are live and have a vote.",
                     admin_voters_live(r));
    exposition_gauge(e, "muster_voters_spare", "How many more voters can fail.",
                     admin_voters_spare(r));
    exposition_family(e, "muster_member_live", "gauge", "1 if this member hears that one.");
    for (const struct muster_member_report *m = r->members; m < r->members + r->member_count; m++)
        exposition_sample(e, LABELS("member", m->name), m->liveness == MUSTER_MEMBER_LIVE);
    if (s->has_health)
        exposition_gauge(e, "muster_health_score", "The health of this member, from 0 to 1.",
                         (double)self->score_ppm / MUSTER_PPM);
    exposition_counter(e, "muster_disk_failures_total", "Operations that the disk has refused.",
                       s->counters.disk_failures);
    if (!r->has_store)
        return;
    exposition_gauge(e, "muster_store_up", "0 if Redis has been unreadable for a renew_deadline.",
                     !r->is_stale);
    exposition_counter(e, "muster_store_requests_total", "Requests to Redis that have ended.",
                       s->counters.store_requests);
    exposition_counter(e, "muster_store_failures_total", "Requests to Redis that had no answer.",
                       s->counters.store_failures);
}

static void write_recovery(struct exposition *e, const struct admin_snapshot *s)
{
    const struct muster_recovery_report *r = &s->report.recovery;
    exposition_gauge(e, "muster_paused", "1 if an operator has paused recovery.",
                     s->report.standing.paused);
    exposition_gauge(e, "muster_dry_run", "1 if actions are recorded and not run.", r->dry_run);
    exposition_gauge(e, "muster_storm", "1 if a storm blocks recovery.",
                     r->storm == MUSTER_STORM_ON || r->storm == MUSTER_STORM_OVER);
    exposition_family(e, "muster_fallback_mode", "gauge", "1 for the mode in force.");
    for (uint32_t mode = MUSTER_MODE_PRIMARY; mode <= MUSTER_MODE_SAFE; mode++)
        exposition_sample(e, LABELS("mode", muster_mode_text(mode)), mode == r->mode);
    exposition_family(e, "muster_actions_running", "gauge", "Actions that have not ended.");
    for (uint32_t i = 0; i < r->action_count; i++)
        exposition_sample(e, LABELS("action", r->actions[i].name), r->actions[i].under_way);
    exposition_family(e, "muster_action_results_total", "counter",
                      "How actions ended, and the rules that were logged as stopping them.");
    for (uint32_t i = 0; i < r->action_count; i++) {
        const uint64_t *results = s->counters.actions[i].results;
        /* Ends are there from the start, or increase() would miss the first failure. */
        for (uint32_t k = 0; k < MUSTER_RESULT_COUNT; k++)
            if (k <= MUSTER_RESULT_UNKNOWN || results[k] > 0)
                exposition_sample(e,
                                  LABELS("action", r->actions[i].name, "result",
                                         muster_result_text(k)),
                                  (double)results[k]);
    }
}

static void write_health_numbers(struct exposition *e, const struct muster_node_report *r)
{
    const struct muster_policy_number *read = r->policy.policy ? r->policy.policy->numbers : NULL;
    exposition_family(e, "muster_health_number", "gauge",
                      "The health numbers that the policy reads, where they are known.");
    for (const struct muster_member_report *m = r->members; m < r->members + r->member_count; m++)
        for (uint32_t i = 0; read && read[i].name; i++)
            if (m->is_fresh && m->numbers[i].known)
                exposition_sample(e, LABELS("member", m->name, "name", read[i].name),
                                  (double)m->numbers[i].value);
}

/* A member without Redis would go on reporting work that the others have finished. */
static void write_unfinished_work(struct exposition *e, const struct admin_snapshot *s)
{
    const struct muster_node_report *r = &s->report;
    exposition_family(e, "muster_policy_unfinished_seconds", "gauge",
                      "The age of the policy's unfinished work for a member, or for the cluster.");
    if (!r->policy.knows_state || !r->policy.policy->unfinished || r->is_stale)
        return;
    for (uint32_t i = 0; i <= r->member_count; i++) {
        const muster_time since = s->counters.unfinished_since[i];
        exposition_sample(e, LABELS("member", i == 0 ? "" : r->members[i - 1].name),
                          since == 0 ? 0 : exposition_seconds(r->now - since));
    }
}

static void write_work(struct exposition *e, const struct admin_counters *c)
{
    exposition_family(e, "muster_work_results_total", "counter",
                      "Final results of the work items that were submitted to this member.");
    for (uint32_t k = 0; k < MUSTER_RESULT_COUNT; k++)
        if (k <= MUSTER_RESULT_UNKNOWN || c->work_results[k] > 0)
            exposition_sample(e, LABELS("result", muster_result_text(k)),
                              (double)c->work_results[k]);
}

static void write_events(struct exposition *e, const struct admin_counters *c)
{
    exposition_family(e, "muster_events_total", "counter",
                      "Events of this member, by their names in the log.");
    for (uint32_t note = 1; note < MUSTER_NOTE_COUNT; note++)
        exposition_sample(e,
                          LABELS("event",
                                 muster_event_type((uint16_t)(MUSTER_EVENT_NOTE + note))->name),
                          (double)c->notes[note]);
}

static void write_server(struct exposition *e, const struct admin_http_counts *http)
{
    exposition_gauge(e, "muster_api_connections", "Open connections to the API.",
                     http->connections);
    exposition_family(e, "muster_api_requests_total", "counter", "Answers of the API, by status.");
    for (unsigned status = 0; status < ADMIN_HTTP_STATUSES; status++) {
        char code[4];
        if (http->answers[status] == 0 && status != 401) /* an alert rule watches 401 */
            continue;
        (void)snprintf(code, sizeof code, "%u", status);
        exposition_sample(e, LABELS("code", code), (double)http->answers[status]);
    }
}

static void write_process(struct exposition *e, const struct admin_snapshot *s)
{
    struct timespec cpu;
    size_t resident;
    exposition_gauge(e, "process_start_time_seconds", "When the daemon started, since 1970.",
                     (double)s->started_wall / 1000);
    if (uv_resident_set_memory(&resident) == 0)
        exposition_gauge(e, "process_resident_memory_bytes",
                         "Resident memory, with shared libraries.", (double)resident);
    if (clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &cpu) != 0)
        return;
    exposition_family(e, "process_cpu_seconds_total", "counter", "Time on a processor.");
    exposition_sample(e, NULL, (double)cpu.tv_sec + exposition_seconds((muster_dur)cpu.tv_nsec));
}

struct buffer {
    char *text;
    size_t size;
};

/* open_memstream would not report a failure to grow. */
static ssize_t append(void *buffer, const char *bytes, size_t size)
{
    struct buffer *b = buffer;
    char *larger = realloc(b->text, b->size + size + 1);
    if (!larger)
        return 0;
    memcpy(larger + b->size, bytes, size);
    *b = (struct buffer){larger, b->size + size};
    b->text[b->size] = 0;
    return (ssize_t)size;
}

char *admin_metrics_text(const struct admin_snapshot *s, const struct admin_http_counts *http)
{
    struct buffer b = {0};
    char room[BUFSIZ];
    struct exposition e = {fopencookie(&b, "w", (cookie_io_functions_t){.write = append})};
    if (!e.out)
        return NULL;
    (void)setvbuf(e.out, room, _IOFBF, sizeof room);
    write_leadership(&e, s);
    write_members(&e, s);
    write_recovery(&e, s);
    write_health_numbers(&e, &s->report);
    write_unfinished_work(&e, s);
    write_work(&e, &s->counters);
    admin_write_job_metrics(&e, s);
    write_events(&e, &s->counters);
    if (http)
        write_server(&e, http);
    write_process(&e, s);
    admin_write_legacy_metrics(&e, s);
    const bool has_failed = ferror(e.out);
    if (fclose(e.out) != 0 || has_failed)
        return free(b.text), NULL;
    return b.text;
}
