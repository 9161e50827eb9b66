/* SPDX-License-Identifier: Apache-2.0 */
/* Learns what a program needs by running drafts of its scenario, until nothing new turns up. */
#include "tools/muster/new/program_draft.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "sim/document/mentioned_variables.h"
#include "tools/muster/cli/options.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define COMMENT_WIDTH 96
#define SLOW_START    (45 * MUSTER_SECOND) /* the longest preparation after readiness */
#define TIMEOUT_MAX    10 /* seconds */
#define TIMEOUT_FACTOR 4  /* over the slowest operation; a list grows with each write */
#define COSTLY_RUN    (10 * MUSTER_SECOND)      /* of CPU time */
#define SLOW_COMMAND  (40 * MUSTER_MILLISECOND) /* of CPU time; curl takes far less */

struct survey {
    struct program_draft draft;
    const struct muster_registry *registry;
    struct trial trial; /* the latest */
};

/* Also by the ports of AMQP, MQTT, NATS, Kafka, STOMP, Pulsar, NSQ and beanstalkd. */
static bool is_broker(const struct trial_address *a)
{
    static const uint16_t ports[] = {5671, 5672, 1883, 8883, 4222, 9092, 61613, 6650, 4150, 11300};
    for (size_t i = 0; i < sizeof ports / sizeof *ports; i++)
        if (a->port == ports[i])
            return true;
    return muster_new_suggests_queue(a->host);
}

static bool has_queue(const struct program_draft *d, const struct trial *t)
{
    bool has = t->uses_queue;
    for (uint32_t i = 0; i < t->misses; i++)
        has |= is_broker(&t->missed[i]);
    for (uint32_t i = 0; i < d->processes; i++)
        has |= muster_new_suggests_queue(d->process[i].group);
    return has;
}

/* The draft stops demanding that each id appears once if the trial shows a reason for that. */
static void try_draft(struct survey *x, struct trial *ret)
{
    char *text = draft_text(&x->draft);
    const struct trial_goal goal = {
        x->draft.shape == DRAFT_ALONE, muster_new_find_port(x->draft.client),
        .others = x->draft.processes > 0 ? x->draft.processes - 1 : 0, x->draft.shares_network,
        draft_database_port(&x->draft, DRAFT_POSTGRES),
        draft_database_port(&x->draft, DRAFT_MYSQL)};
    muster_trial_run(x->draft.path, text, x->registry, goal, ret);
    free(text);
    if (x->draft.client.why_twice)
        return;
    if (has_queue(&x->draft, ret))
        x->draft.client.why_twice = MUSTER_NEW_HAS_QUEUE;
    else if (ret->repeats_items)
        x->draft.client.why_twice = "`read` prints ids twice even without faults";
    if (ret->repeats_items)
        try_draft(x, ret);
}

/* ---- what it tries to reach ---- */

static const struct trial_address *find_unknown(const struct program_draft *d, const char *host)
{
    for (uint32_t i = 0; i < d->unknowns; i++)
        if (strcmp(d->unknown[i].host, host) == 0)
            return &d->unknown[i];
    return NULL;
}

/* A program shows the port that it wants only once the name resolves. */
static bool learn_remote_ports(struct survey *x)
{
    struct program_draft *d = &x->draft;
    struct trial t;
    bool has_added = false;
    d->has_stand_ins = true;
    try_draft(x, &t);
    d->has_stand_ins = false;
    for (const struct trial_address *a = t.missed; a < t.missed + t.misses; a++) {
        for (uint32_t i = 0; i < d->unknowns; i++) {
            if (strcmp(a->host, TEXT(d, STAND_IN, i)) != 0)
                continue;
            d->unknown[i].port = a->port;
            has_added |= draft_add_database(d, d->unknown[i].host, a->port);
        }
    }
    return has_added;
}

/* Returns whether the draft has changed. Each change happens once, so the survey ends. */
static bool learn_dependencies(struct survey *x)
{
    struct program_draft *d = &x->draft;
    const struct trial *t = &x->trial;
    const uint32_t unknowns = d->unknowns;
    bool has_changed = draft_learn_logins(d, t);
    for (const struct trial_address *a = t->missed; a < t->missed + t->misses; a++) {
        if (strcmp(a->host, "localhost") == 0)
            has_changed |= draft_add_database(d, a->host, a->port);
        else if (a->port == 0 && !find_unknown(d, a->host) && d->unknowns < TRIAL_LIST_MAX)
            d->unknown[d->unknowns++] = *a;
    }
    if (t->misses_postgres_socket && !d->database[DRAFT_POSTGRES].host) {
        d->needs_pghost = true;
        has_changed |= draft_add_database(d, "postgres", POSTGRES_PORT);
    }
    if (t->misses_mysql_socket)
        has_changed |= draft_add_database(d, "localhost", MYSQL_PORT);
    has_changed |= draft_learn_processes(d, t);
    return (d->unknowns > unknowns && learn_remote_ports(x)) || has_changed;
}

/* A whole service is costly to start. Once it runs, the trial with its client learns the rest. */
static bool has_started(const struct survey *x)
{
    return x->draft.processes > 0 && x->draft.shape == DRAFT_ALONE && !x->trial.failure[0] &&
           x->trial.listeners > 0;
}

static void settle(struct survey *x)
{
    do
        try_draft(x, &x->trial);
    while (!x->trial.is_slow && learn_dependencies(x) && !has_started(x));
}

/* ---- its port ---- */

long draft_find_port(char *const *command)
{
    static const char *const prefixes[] = {"--port=", "0.0.0.0:", "[::]:", NULL};
    for (; *command; command++) {
        const char *digits = strcmp(*command, "--port") == 0 ? command[1] : NULL;
        for (const char *const *prefix = prefixes; *prefix && !digits; prefix++) {
            digits = strstr(*command, *prefix);
            digits = digits ? digits + strlen(*prefix) : NULL;
        }
        const long port = digits ? strtol(digits, NULL, 10) : 0;
        if (port > 0 && port <= UINT16_MAX)
            return port;
    }
    return 0;
}

static bool has_number(const char *text, unsigned long number)
{
    for (const char *at = text; at && *at; at++)
        if (isdigit((unsigned char)*at) && (at == text || !isdigit((unsigned char)at[-1])) &&
            strtoul(at, NULL, 10) == number)
            return true;
    return false;
}

/* Higher for a listener that clients are more likely to use. The lowest port wins a tie. */
static long rank_listener(const struct program_draft *d, struct muster_listener l)
{
    bool is_argument = false;
    for (char *const *word = d->command; *word; word++)
        is_argument |= has_number(*word, l.port);
    const long rank = 16 * (l.port == muster_new_find_port(d->client)) +
                      8 * has_number(d->client.write, l.port) + 4 * is_argument +
                      2 * !l.is_ipv6_only + !l.is_loopback;
    return (rank << 16) - l.port;
}

void draft_choose_listener(struct program_draft *d, const struct trial *t)
{
    for (const struct trial_listener *l = t->listener; l < t->listener + t->listeners; l++) {
        if (l == t->listener || rank_listener(d, l->socket) > rank_listener(d, d->listener)) {
            d->listener = l->socket;
            d->ready = l->since;
        }
    }
}

static void choose_shape(struct program_draft *d, const struct trial *t)
{
    const uint16_t wanted = muster_new_find_port(d->client);
    draft_choose_listener(d, t);
    if ((t->failure[0] || t->is_slow) && wanted && wanted != d->listener.port) {
        d->listener = (struct muster_listener){wanted}; /* it has not come so far */
        d->ready = 0;
    } else if ((t->failure[0] || t->is_slow) && t->listeners == 0) {
        d->listener.port = (uint16_t)draft_find_port(d->command);
    }
    const bool is_cluster = d->nodes > 1;
    d->shape = d->listener.port || d->client.write || is_cluster || d->processes > 0
                   ? DRAFT_SERVER
                   : DRAFT_WORKER;
    d->client.is_local =
        !is_cluster && (d->listener.is_loopback || muster_new_find_localhost(d->client));
}

/* ---- its client ---- */

/* Commands that send nothing may use the program's files or its Unix socket. On a node of their
 * own they would fail, or test files that no fault touches. */
static void move_client_to_server(struct survey *x)
{
    struct program_draft *d = &x->draft;
    const struct muster_listener listener = d->listener;
    struct trial t;
    if (!d->client.write || !listener.port || !x->trial.ready || x->trial.has_sent ||
        x->trial.is_slow)
        return;
    d->listener = (struct muster_listener){0};
    try_draft(x, &t);
    if (t.has_written)
        x->trial = t;
    else
        d->listener = listener;
}

/* A request may need many round trips to a database, and so more than the default of a second. */
static void allow_slow_operations(struct survey *x)
{
    if (!x->trial.has_timed_out || !x->trial.failure[0])
        return;
    x->draft.timeout = TIMEOUT_MAX;
    settle(x);
}

/* A step that names no host may change the server's files, and so runs there. But the last ones may
 * instead leave a file for the client, such as a token. */
static void move_steps_to_client(struct survey *x)
{
    struct program_draft *d = &x->draft;
    const struct trial on_server = x->trial;
    const uint32_t steps = d->nodes > 1 ? 0 : muster_new_count_steps(d->client);
    while (x->trial.is_unprepared && !x->trial.has_written && d->client_steps < steps)
        if (!muster_new_addresses_server(d->client.init[steps - ++d->client_steps]))
            settle(x);
    if (x->trial.is_unprepared && !x->trial.has_written) {
        d->client_steps = 0;
        x->trial = on_server;
    }
}

/* The first trial has allowed for a usual preparation. This one may just be slow. */
static void wait_for_preparation(struct survey *x)
{
    struct program_draft *d = &x->draft;
    struct trial t;
    if (!x->trial.is_unprepared)
        return;
    d->prepared = d->ready + SLOW_START;
    char *text = draft_text(d);
    muster_trial_run(d->path, text, x->registry, (struct trial_goal){.only_prepares = true}, &t);
    free(text);
    d->prepared = t.prepared;
    if (t.prepared)
        settle(x);
}

static void fit_client(struct survey *x)
{
    struct program_draft *d = &x->draft;
    settle(x);
    allow_slow_operations(x);
    move_steps_to_client(x);
    const unsigned status = x->trial.http_status;
    if (!x->trial.failure[0] || !x->trial.ready)
        return;
    if (!d->client.write && d->request == DRAFT_HTTP_SUCCESS && status < 500) {
        d->request = status && draft_find_program(d, "curl") ? DRAFT_HTTP_ANY : DRAFT_EMPTY_LINE;
        settle(x);
    } else if (d->client.write && !d->client.is_local && d->nodes <= 1) {
        /* The command may default to localhost, or the server may trust only that. */
        const struct trial remote = x->trial;
        d->client.is_local = true;
        settle(x);
        if (x->trial.failure[0] && !(x->trial.has_written && !remote.has_written)) {
            d->client.is_local = false;
            x->trial = remote;
        }
    }
}

/* Whether `read` prints many ids, and so might take them out of a queue. */
static bool reads_list(struct program_draft *d)
{
    return d->client.write && !muster_new_uses_keys(d->client) &&
           !service_mentions_variable(muster_new_command(d->client.read, false, &d->memory), "ID");
}

/* The trials so far have also read during the load. If ids were then missing, but are not when
 * all reads count together, `read` takes them out of a queue. */
static void fit_read(struct survey *x)
{
    struct program_draft *d = &x->draft;
    const bool has_read_early = d->reads_early;
    d->reads_early = false;
    if (!has_read_early || !x->trial.failure[0] || !x->trial.has_written)
        return;
    d->client.consumes = x->trial.lacks_items;
    try_draft(x, &x->trial);
    if (d->client.consumes && x->trial.failure[0]) {
        d->client.consumes = false;
        try_draft(x, &x->trial);
    }
}

/* A read of each item, or of a queue, is many commands. */
static void fit_timeout(struct program_draft *d, const struct trial *t)
{
    const bool is_one_read = reads_list(d) ? !d->client.consumes
                                           : d->client.write && muster_new_uses_keys(d->client);
    const muster_dur slowest = muster_time_max(t->slowest[false], is_one_read * t->slowest[true]);
    const muster_dur seconds = TIMEOUT_FACTOR * slowest / MUSTER_SECOND;
    if (is_one_read || d->timeout == 0)
        d->timeout = seconds > 0 ? (unsigned)muster_time_min(seconds + 1, TIMEOUT_MAX) : 0;
}

/* An HTTP server can also get the errors of a proxy, unless `write` takes them for success. */
static void try_proxy(struct survey *x)
{
    struct program_draft *d = &x->draft;
    struct trial t;
    if (!x->trial.has_written || !x->trial.prepared || !x->trial.http_status ||
        d->client.is_local || x->trial.is_slow)
        return;
    d->proxy = DRAFT_PROXIED;
    if (muster_new_request(d->client.write, &d->memory).request) /* muster checks the status */
        return;
    d->proxy = DRAFT_PROXY_REJECTS_ALL;
    try_draft(x, &t);
    d->proxy = t.has_written ? DRAFT_PROXY_IS_IGNORED : t.is_slow ? DRAFT_NO_PROXY : DRAFT_PROXIED;
}

/* ---- telling the user ---- */

void draft_note(const struct program_draft *d, const char *text)
{
    if (text)
        muster_inert_printf(stderr, "%s: note: %s\n", d->path, text);
}

void draft_warn(struct program_draft *d, const char *text)
{
    char *rest = TEXT(d, "Warning: %s", text);
    muster_inert_printf(stderr, "%s: warning: %s\n", d->path, text);
    muster_inert_comment(rest);
    while (*rest) {
        size_t size = strcspn(rest, " \n");
        while (rest[size] == ' ' && size + 1 + strcspn(rest + size + 1, " \n") <= COMMENT_WIDTH)
            size += 1 + strcspn(rest + size + 1, " \n");
        d->comments = TEXT(d, "%s# %.*s\n", d->comments, (int)size, rest);
        rest += size + (rest[size] != 0);
    }
}

const char *draft_describe_stop(struct program_draft *d, const struct trial *t)
{
    return TEXT(d, "the trial run was stopped after %.1f s of CPU time, at %.2f s of virtual time, "
                   "so this file may be incomplete; `muster new --cpu-time T` allows more",
                (double)t->cpu / MUSTER_SECOND, (double)t->reached / MUSTER_SECOND);
}

char *draft_keep_if_valid(const struct program_draft *d, char *text,
                          const struct muster_registry *registry)
{
    struct muster_memory m = {0};
    struct muster_diagnostics *errors = muster_memory_take(&m, sizeof *errors);
    struct muster_sources sources = {0};
    muster_source_add(&sources, d->path, text, strlen(text));
    muster_scenario_free(muster_scenario_load(d->path, &sources, registry, errors));
    if (errors->errors > 0) {
        muster_diagnostics_print(errors, stderr);
        muster_inert_printf(stderr, "%s: error: it would not load, so it is not written; change "
                                    "the arguments that these lines come from\n", d->path);
        free(text);
        text = NULL;
    }
    muster_sources_free(&sources);
    muster_memory_free(&m);
    return text;
}

/* Commands that are most of the programs' work leave a campaign few inputs. */
static void offer_connected_client(struct program_draft *d, const struct trial *t)
{
    if (!d->client.write || !d->listener.port || d->client.consumes || t->operations == 0 ||
        t->commands_cpu <= t->programs_cpu / 2 || t->commands_cpu / t->operations < SLOW_COMMAND)
        return;
    draft_note(
        d, TEXT(d, "starting `write` and `read` is most of a run: %" PRIu64 " ms of CPU time for "
                   "each operation. A client that stays connected starts once. `muster new "
                   "--example client .` writes one to adapt; then run a file beside this one "
                   "that has:\n"
                   "    include: %s\n"
                   "    cluster: {groups: {client: {idle: false, run: [python3, "
                   "client/client.py, '%s:%u']}}}\n"
                   "    workload: {write: null, read: null, %s}",
                t->commands_cpu / t->operations / MUSTER_MILLISECOND,
                strcmp(d->path, "-") == 0 ? "FILE" : muster_path_name(d->path),
                d->client.is_local || d->nodes > 1 ? "localhost" : "app", d->listener.port,
                muster_new_uses_keys(d->client) ? "operations: {read: 1, write: 1}"
                                                : "within: null, overlap: null"));
}

static void report_dependencies(struct program_draft *d, const struct trial *t)
{
    for (enum draft_database i = DRAFT_POSTGRES; i < DRAFT_DATABASES; i++)
        draft_note(d, draft_describe_database(d, i));
    for (uint32_t i = 0; i < t->misses; i++) {
        if (t->is_slow && t->missed[i].port) /* that server may just not have started yet */
            continue;
        const struct trial_address *name = find_unknown(d, t->missed[i].host);
        const struct trial_address *a = name ? name : &t->missed[i];
        if (draft_has_database(d, a->host, a->port))
            continue;
        const char *key = strcmp(a->host, "localhost") == 0 ? "network: app"
                          : t->missed[i].port ? TEXT(d, "network: %s", a->host)
                                              : TEXT(d, "aliases: [%s]", a->host);
        draft_warn(d,
                   TEXT(d, "%s tries to reach %s%s, which is not in the simulation. If it needs "
                           "that server, add a group: `other: {run: [PROGRAM], %s}`",
                        d->processes > 1 ? "a process" : "app", a->host,
                        a->port ? TEXT(d, ":%u", a->port) : "", key));
    }
    if (t->misses_postgres_socket || t->misses_mysql_socket)
        draft_warn(d,
                   "app looks for its database at a Unix socket, which nodes do not share; make it "
                   "connect over TCP");
}

static void report(struct program_draft *d, const struct trial *t)
{
    if (d->ready > 0 && !d->listener.port)
        draft_note(d, "the commands do not use the network, so they run on app's own node");
    else if (d->ready > 0)
        draft_note(
            d, TEXT(d, "app listens on port %u after %" PRIu64 " ms", d->listener.port,
                    d->ready / MUSTER_MILLISECOND));
    else if (t->is_slow && !d->listener.port)
        draft_warn(d, "app had not opened a TCP port when the trial run was stopped. If it is a "
                      "server, name its port in '--write', as in app:8000, or allow more time");
    else if (!t->failure[0] && !t->is_slow)
        draft_note(
            d, d->shape == DRAFT_WORKER
                   ? "app opens no TCP port, so the scenario runs three copies as workers"
               : d->client.write ? "app opens no TCP port, so the commands run on its own node"
                                 : "app opens no TCP port, so it gets no requests");
    if (t->prepared)
        draft_note(
            d, TEXT(d, "it is prepared after %.1f s: %s", (double)t->prepared / MUSTER_SECOND,
                    t->waited_for));
    if (d->client.consumes)
        draft_note(d, "`read` takes the ids away, so the model is `queue`");
    if (d->listener.is_ipv6_only)
        draft_warn(d,
                   "app listens only on IPv6, which `ready.port` cannot probe; make it listen on "
                   "0.0.0.0");
    else if (d->client.is_local && d->listener.port)
        draft_note(
            d, "the client connects over localhost, where there are no network faults. For those, "
               "make app serve other hosts on 0.0.0.0, and address it as 'app'");
    if (d->shares_network)
        draft_note(d, "a process listens only on localhost, so all share one address, and there "
                      "are no network faults between them. For those, make it listen on 0.0.0.0");
    report_dependencies(d, t);
    if (d->proxy == DRAFT_PROXY_IS_IGNORED)
        draft_warn(d,
                   "`write` exits with 0 even if it gets HTTP status 503, so an error would look "
                   "like lost data; make it fail, as `curl -f` does");
    if (t->is_slow)
        draft_warn(d, draft_describe_stop(d, t));
    else if (t->cpu >= COSTLY_RUN)
        draft_note(
            d, TEXT(d, "a run takes %" PRIu64 " s of CPU time, so a campaign of a minute tries "
                       "few faults; give `muster fuzz` more --cpu-time", t->cpu / MUSTER_SECOND));
    offer_connected_client(d, t);
    if (t->failure[0])
        draft_warn(d, TEXT(d, "the scenario does not pass yet: %s", t->failure));
    if (t->failure[0] && !t->ready)
        draft_note(
            d, "the program must stay in the foreground, and gets your shell's variables only if "
               "you set them under `env`");
    if (d->shape == DRAFT_SERVER && !d->client.write)
        draft_note(d, "to check that acknowledged data survives faults, add --write and --read");
}

/* Returns the text, as muster_new_program does. */
static char *survey(struct survey *x)
{
    struct program_draft *d = &x->draft;
    settle(x);
    choose_shape(d, &x->trial);
    if (d->shape == DRAFT_SERVER && !x->trial.failure[0] && !x->trial.is_slow) {
        d->reads_early = reads_list(d);
        fit_client(x);
        if (d->nodes <= 1)
            move_client_to_server(x);
        wait_for_preparation(x);
        fit_read(x);
    }
    if (d->listener.port && x->trial.ready)
        d->ready = x->trial.ready;
    d->prepared = x->trial.prepared;
    fit_timeout(d, &x->trial);
    if (d->nodes <= 1)
        try_proxy(x);
    report(d, &x->trial);
    d->restarts = draft_database_list(d)[0] || x->trial.uses_store || d->processes > 0;
    return draft_keep_if_valid(d, draft_text(d), x->registry);
}

char *muster_new_program(const char *path, char *const *command, struct muster_new_client client,
                         uint32_t nodes, const struct muster_registry *registry)
{
    struct survey x = {{path, command, client, nodes, .comments = ""}, registry};
    char *text = survey(&x);
    muster_memory_free(&x.draft.memory);
    return text;
}

int muster_new_procfile(const char *path, const char *procfile, const char *const *stubs,
                        struct muster_new_client client, const struct muster_registry *registry,
                        char **ret_text)
{
    struct survey x = {{path, NULL, client, .comments = ""}, registry};
    int code = draft_read_procfile(&x.draft, procfile, stubs);
    if (code == 0 && !(*ret_text = survey(&x)))
        code = MUSTER_EXIT_INVALID;
    muster_memory_free(&x.draft.memory);
    return code;
}
