/* SPDX-License-Identifier: Apache-2.0 */
/* See trial_run.h. */
#include "tools/muster/new/trial_run.h"

#include "sim/history/workload.h"
#include "sim/hosts.h"
#include "sim/hosts/command/command_process.h"
#include "sim/judge/programs/program_facts.h"
#include "sim/os/external_tool.h"
#include "sim/runner/budget.h"
#include "sim/runner/experiment.h"
#include "sim/runner/run_judge.h"
#include "sim/secrets/redaction.h"
#include "sim/shared_machines.h"
#include "sim/supervisor/http_status.h"
#include "sim/world/timeline/preparation.h"
#include "tools/muster/cli/options.h"

#include <ctype.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#define NAME_CHARS    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"
#define STEP          (50 * MUSTER_MILLISECOND)
#define LISTENER_WAIT (3 * MUSTER_SECOND)
#define CPU_TIME_MAX  (60 * MUSTER_SECOND)
#define REPORTS       6                         /* of progress, within that time */
#define MEASURE_EVERY (50 * MUSTER_MILLISECOND) /* of real time, because measuring is slow */
#define EPMD_PORT     4369                      /* Erlang starts that helper before any server */
#define EPHEMERAL_MIN 32768                     /* such a port differs in the next run */
#define REDIS_PORT    6379
#define PAYLOAD_MAX   512
#define OBSERVED      0 /* the node */

struct observer {
    struct trial_goal goal;
    struct trial trial;
    bool is_done;
    muster_time measured_at; /* in real time */
    muster_dur reported_at;  /* in CPU time */
    muster_time invoked[MUSTER_MEMBERS_MAX]; /* the latest operation of each client */
    muster_time fired;       /* the latest fault */
    muster_time others_changed;
    muster_dur ended;        /* the CPU time of all processes that have ended */
};

static muster_dur cpu_limit = CPU_TIME_MAX;

static bool (*get_listener)(int node, size_t index, struct muster_listener *ret);

void muster_trial_runs_use(bool (*listener)(int node, size_t index, struct muster_listener *ret))
{
    get_listener = listener;
}

void muster_trial_runs_limit(muster_dur cpu_time)
{
    cpu_limit = cpu_time;
}

/* ---- CPU time ---- */

static muster_dur cpu_of(int who)
{
    struct rusage u;
    if (getrusage(who, &u) != 0)
        return 0;
    return (muster_dur)(u.ru_utime.tv_sec + u.ru_stime.tv_sec) * MUSTER_SECOND +
           (muster_dur)(u.ru_utime.tv_usec + u.ru_stime.tv_usec) * (MUSTER_MILLISECOND / 1000);
}

static void measure(struct trial *t)
{
    t->cpu = muster_time_max(t->cpu, muster_budget_own_cpu());
    t->programs_cpu = muster_time_since(t->cpu, cpu_of(RUSAGE_SELF));
}

/* The kernel adds a process's CPU time to that of its parent's children once it has ended. */
static void see_exit(struct observer *x, bool is_command)
{
    const muster_dur ended = cpu_of(RUSAGE_CHILDREN);
    x->trial.commands_cpu += is_command ? ended - x->ended : 0;
    x->ended = ended;
}

static bool is_out_of_time(struct observer *x)
{
    struct trial *t = &x->trial;
    if (muster_runner_now() < x->measured_at + MEASURE_EVERY)
        return false;
    measure(t);
    x->measured_at = muster_runner_now();
    if (t->cpu >= x->reported_at + cpu_limit / REPORTS) {
        x->reported_at = t->cpu;
        muster_options_say("the trial run has simulated %.2f s in %.1f s of CPU time",
                           (double)t->reached / MUSTER_SECOND, (double)t->cpu / MUSTER_SECOND);
    }
    return t->cpu >= cpu_limit;
}

/* ---- what happens ---- */

/* Copy the name at `text` if `follows` comes after it; "" stands for the end of the string. */
static bool take_name(char name[static TRIAL_NAME_SIZE], const char *text, const char *follows)
{
    const size_t size = strspn(text, NAME_CHARS);
    if (size == 0 || size >= TRIAL_NAME_SIZE ||
        strncmp(text + size, follows, follows[0] ? strlen(follows) : 1) != 0)
        return false;
    (void)snprintf(name, TRIAL_NAME_SIZE, "%.*s", (int)size, text);
    return true;
}

static void note_attempt(struct trial *t, uint32_t node, const char *host, uint64_t port,
                         bool has_failed)
{
    struct trial_address *a = t->missed, *end = a + t->misses;
    while (a < end && (a->port != port || strcmp(a->host, host) != 0))
        a++;
    if (a < end && !has_failed) {
        *a = t->missed[--t->misses];
    } else if (a == end && has_failed && t->misses < TRIAL_LIST_MAX) {
        *a = (struct trial_address){.port = (uint16_t)port, .callers = 1U << node};
        t->misses += take_name(a->host, host, "");
    } else if (a < end) {
        a->callers |= 1U << node;
    }
}

static bool takes_from_queue(const char *payload)
{
    static const char *const commands[] = {"\nBLPOP\r",  "\nBRPOP",   "\nBLMOVE\r",   "\nBLMPOP\r",
                                           "\nBZPOPMIN", "\nRPOPLPUSH", "\nLMOVE\r",  "\nXREAD",
                                           "SKIP LOCKED"};
    char text[PAYLOAD_MAX];
    for (size_t i = 0; i < sizeof text; i++)
        text[i] = (char)toupper((unsigned char)payload[i]);
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
        if (memmem(text, sizeof text, commands[i], strlen(commands[i])))
            return true;
    return false;
}

/* Take the first name that follows one of the server's marks, in which '|' stands for a zero. */
static void see_login(char name[static TRIAL_NAME_SIZE], const struct muster_doc *mark,
                      const char *data)
{
    char text[PAYLOAD_MAX + 1] = "";
    for (size_t i = 0; i < PAYLOAD_MAX; i++)
        text[i] = data[i] ? data[i] : '|';
    for (; mark && !name[0]; mark = mark->next) {
        const char *at = strstr(text, mark->text);
        at = at ? at + strlen(mark->text) : "";
        (void)snprintf(name, TRIAL_NAME_SIZE, "%.*s", (int)strspn(at, NAME_CHARS), at);
    }
}

/* `data` is a payload with zeros after it. */
static void see_payload(struct observer *x, const struct muster_record *r, const char *data)
{
    struct trial *t = &x->trial;
    t->uses_queue = t->uses_queue || takes_from_queue(data);
    if (r->process == OBSERVED && http_status_of(data, PAYLOAD_MAX))
        t->http_status = http_status_of(data, PAYLOAD_MAX);
    for (size_t i = 0; i < TRIAL_SERVERS_MAX && x->goal.server[i].kind; i++) {
        const uint16_t port = x->goal.server[i].port;
        if (r->net_sent.local_port != port && r->net_sent.peer_port != port)
            continue;
        for (enum known_login part = KNOWN_USER; part < KNOWN_LOGINS; part++)
            see_login(t->login[i][part],
                      known_first(x->goal.server[i].kind, known_login_key(part), "follows"), data);
    }
}

static void see_known_words(struct trial *t, const struct known_servers *known, const char *line)
{
    for (uint32_t i = 0; known && i < known->count; i++) {
        const char *socket = known_text(&known->at[i], "socket", "output");
        const struct muster_doc *v = known_first(&known->at[i], "variables", NULL);
        t->printed[i].socket |= socket[0] && strstr(line, socket);
        for (uint32_t bit = 1; v; v = v->next, bit <<= 1)
            t->printed[i].variables |= strstr(line, v->key) ? bit : 0;
    }
}

/* Take a line that may be from the log of a daemon. */
static void see_probe(struct trial *t, const char *line)
{
    static const char failure[] = "\"event\":\"probe_failed\",\"text\":\"";
    const char *text = strstr(line, failure);
    if (text)
        (void)snprintf(t->probe_error, sizeof t->probe_error, "%.*s",
                       (int)strcspn(text + strlen(failure), "\""), text + strlen(failure));
    else if (strstr(line, "\"event\":\"health\"") && strstr(line, "\"class\":\"healthy\""))
        t->probe_error[0] = 0;
}

/* A daemon's last line is a check that has passed, or the caret under a quoted key. */
static void see_config_error(struct trial *t, const char *line)
{
    static const char wrong[] = "wrong ", error[] = ": error: ";
    const char *text = strstr(line, ".yaml:") ? strstr(line, error) : NULL;
    if (strncmp(line, wrong, strlen(wrong)) == 0)
        text = line + strlen(wrong);
    else if (text)
        text += strlen(error);
    if (text)
        (void)snprintf(t->config_error, sizeof t->config_error, "%.*s",
                       (int)sizeof t->config_error - 1, text + strspn(text, " "));
}

static void see_operation(struct observer *x, const struct muster_record *r, const char *data)
{
    struct trial *t = &x->trial;
    const bool reads = strstr(data, "\"read\"");
    muster_time *invoked = &x->invoked[r->op_invoke.client % MUSTER_MEMBERS_MAX]; /* of any op_… */
    if (r->kind == MUSTER_EVENT_OP_INVOKE) {
        t->operations++;
        *invoked = r->time;
    } else if (r->kind == MUSTER_EVENT_OP_OK) {
        t->has_written |= !reads && *invoked >= x->fired;
        t->slowest[reads] = muster_time_max(t->slowest[reads], r->time - *invoked);
    } else if (r->kind == MUSTER_EVENT_OP_INFO) {
        t->has_timed_out |= strstr(data, "`workload.timeout`") != NULL;
    }
}

static bool is_node(const struct muster_scenario *s, const char *name)
{
    for (uint32_t node = 0; node < s->members; node++)
        if (strcmp(s->names[node], name) == 0)
            return true;
    return false;
}

/* Take a record of one of the observed nodes. */
static void see_needs(struct observer *x, const struct muster_scenario *s,
                      const struct muster_record *r, const char *data)
{
    struct trial *t = &x->trial;
    char name[TRIAL_NAME_SIZE];
    if (r->kind == MUSTER_EVENT_NET_REFUSED || r->kind == MUSTER_EVENT_NET_OPENED) {
        const uint64_t peer = r->net_refused.peer;
        const bool is_local = x->goal.shares_network ? peer <= x->goal.others : peer == r->process;
        t->uses_store |= peer >= s->members && r->net_refused.peer_port == REDIS_PORT;
        if (peer < s->members && r->net_refused.peer_port != 0) /* 0 stands for a lookup */
            note_attempt(t, r->process, is_local ? "localhost" : s->names[peer],
                         r->net_refused.peer_port, r->kind == MUSTER_EVENT_NET_REFUSED);
    } else if (r->kind == MUSTER_EVENT_DNS_LOOKUP && take_name(name, data, " A: ")) {
        note_attempt(t, r->process, name, 0, r->dns_lookup.addresses == 0);
    } else if (r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED) {
        see_known_words(t, x->goal.known, data);
    }
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct trial *t = &((struct observer *)cookie)->trial;
    const struct muster_scenario *s = muster_world_scenario(w);
    char data[PAYLOAD_MAX + 1] = "", name[TRIAL_NAME_SIZE];
    struct muster_memory m = {0};
    /* Names are taken from payloads, and the other records are quoted. */
    const struct muster_redaction *secrets = muster_event_is_net(r->kind) ? NULL : s->redaction;
    const struct muster_bytes shown = muster_redact_record(secrets, NULL, r, &m).data;
    if (shown.size > 0)
        memcpy(data, shown.at, shown.size < PAYLOAD_MAX ? shown.size : PAYLOAD_MAX);
    muster_memory_free(&m);
    if (r->kind == MUSTER_EVENT_NET_SENT)
        see_payload(cookie, r, data);
    const bool is_client =
        s->workload && r->process < s->members && s->workload->is_client[r->process];
    t->has_sent |= r->kind == MUSTER_EVENT_NET_SENT && is_client;
    if (is_client)
        see_operation(cookie, r, data);
    if (r->kind == MUSTER_EVENT_FIRED) {
        t->has_written = false;
        ((struct observer *)cookie)->fired = r->time;
    }
    if (r->kind == MUSTER_EVENT_PREPARE_DONE) {
        t->prepared = r->time;
        (void)snprintf(t->waited_for, sizeof t->waited_for, "%.199s", data);
    }
    if (r->kind == MUSTER_EVENT_PROCESS_EXITED)
        see_exit(cookie, is_client);
    t->has_leader |= r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED;
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED &&
        muster_machine_of(s, r->process) == OBSERVED)
        see_probe(t, data);
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED && !t->config_error[0])
        see_config_error(t, data);
    if (r->process == OBSERVED && r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_READY && !t->ready)
        t->ready = r->time;
    if (r->process <= ((struct observer *)cookie)->goal.others)
        see_needs(cookie, s, r, data);
    else if (r->kind == MUSTER_EVENT_DNS_LOOKUP && r->dns_lookup.addresses == 0 &&
             take_name(name, data, " A: ") && !is_node(s, name))
        memcpy(t->unknown_host, name, sizeof name);
}

/* Listeners that have closed are dropped: some programs only try whether a port is free. Returns
 * when the latest was opened. */
static muster_time update_listeners(struct trial *t, muster_time now)
{
    struct trial_listener open[TRIAL_LIST_MAX];
    muster_time latest = 0;
    uint32_t n = 0;
    for (size_t at = 0; n < TRIAL_LIST_MAX && get_listener(OBSERVED, at, &open[n].socket); at++) {
        if (open[n].socket.port == EPMD_PORT)
            continue;
        open[n].since = now;
        for (uint32_t i = 0; i < t->listeners; i++)
            if (t->listener[i].socket.port == open[n].socket.port)
                open[n].since = t->listener[i].since;
        latest = muster_time_max(latest, open[n++].since);
    }
    memcpy(t->listener, open, n * sizeof *open);
    t->listeners = n;
    return n > 0 ? latest : now;
}

/* Returns when the latest of them has changed. */
static muster_time update_others(struct observer *x, muster_time now)
{
    for (uint32_t node = 1; node <= x->goal.others; node++) {
        struct muster_listener l, *lowest = &x->trial.other[node];
        for (size_t at = 0; get_listener((int)node, at, &l); at++) {
            if (l.port == EPMD_PORT || l.port >= EPHEMERAL_MIN || l.is_ipv6_only ||
                (lowest->port != 0 && lowest->port <= l.port))
                continue;
            *lowest = l;
            x->others_changed = now;
        }
    }
    return x->others_changed;
}

static bool has_port(const struct trial *t, uint16_t port)
{
    for (uint32_t i = 0; i < t->listeners; i++)
        if (t->listener[i].socket.port == port)
            return true;
    return false;
}

static bool has_seen_enough(void *cookie, muster_time now)
{
    struct observer *x = cookie;
    x->trial.reached = now;
    if (now % STEP == 0) {
        const muster_time latest =
            muster_time_max(update_listeners(&x->trial, now), update_others(x, now));
        x->is_done = latest + LISTENER_WAIT <= now && x->goal.only_starts &&
                     (!x->goal.port || has_port(&x->trial, x->goal.port));
    }
    x->is_done |= x->goal.only_prepares && x->trial.prepared > 0;
    x->is_done |= x->goal.until > 0 && now >= x->goal.until;
    return x->is_done || is_out_of_time(x);
}

static void observe(void *data, struct muster_run_order *order, struct muster_run_result *)
{
    static struct muster_diagnostics d;
    struct observer *x = data;
    struct trial *t = &x->trial;
    struct muster_scenario s = *order->scenario;
    struct muster_verdict verdict;
    if (!muster_host_prepare(&s, &d) || !get_listener) {
        (void)snprintf(t->failure, sizeof t->failure, "%s",
                       d.errors ? d.at[0].text : "this build has no virtual time for programs");
        return;
    }
    s.trace_payloads = PAYLOAD_MAX;
    struct muster_run_order watched = *order;
    watched.scenario = &s;
    watched.patience = MUSTER_NEVER / 2;
    watched.is_enough = has_seen_enough;
    const struct muster_run_end end = muster_judge_run(&watched, &verdict);
    if (!end.world)
        muster_memory_short();
    t->is_slow = end.is_cut_short && !x->is_done;
    if (!end.is_cut_short && verdict.code != MUSTER_RUN_PASSED)
        (void)snprintf(t->failure, sizeof t->failure, "%s", verdict.text);
    t->is_unprepared = t->failure[0] && strcmp(verdict.property, MUSTER_UNPREPARED) == 0;
    const enum muster_reason reason = t->failure[0] ? verdict.evidence.reason : MUSTER_REASON_NONE;
    t->has_exited = reason == MUSTER_REASON_EXITED || reason == MUSTER_REASON_UNCAUGHT_ERROR;
    t->repeats_items = reason == MUSTER_REASON_DUPLICATE_ITEMS ||
                       (reason == MUSTER_REASON_UNUSABLE_READ &&
                        strcmp(verdict.evidence.detail, ITEMS_REPEATED) == 0);
    t->lacks_items = reason == MUSTER_REASON_LOST_ITEMS || reason == MUSTER_REASON_FAILED_READ ||
                     (reason == MUSTER_REASON_UNUSABLE_READ &&
                      strcmp(verdict.evidence.subject, "read") == 0);
}

void muster_trial_run(const char *path, const char *text, const struct muster_registry *registry,
                      struct trial_goal goal, struct trial *ret)
{
    static struct muster_diagnostics d;
    struct observer x = {goal};
    struct muster_run_result result;
    d = (struct muster_diagnostics){0};
    struct muster_sources sources = {0}; /* not sealed, so that the date suits the certificates */
    muster_source_add(&sources, path, text, strlen(text));
    struct muster_scenario *s = muster_scenario_load(path, &sources, registry, &d);
    muster_sources_free(&sources);
    const struct muster_experiment e = {s, s ? s->seed_first : 0,
                                        .observer = {on_record, &x, sizeof x, observe}};
    if (!s || muster_experiment_run(&e, &result) != MUSTER_JOBS_DONE || result.code != 0)
        (void)snprintf(x.trial.failure, sizeof x.trial.failure, "%s",
                       s ? "muster could not complete the trial run" : d.at[0].text);
    *ret = x.trial;
    muster_scenario_free(s);
}
