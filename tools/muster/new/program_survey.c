/* SPDX-License-Identifier: Apache-2.0 */
/* Learns what a program needs by running drafts of its scenario, until nothing new turns up. */
#include "tools/muster/new/program_draft.h"

#include "sim/document/mentioned_variables.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/new/outside_values.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define SLOW_START    (45 * MUSTER_SECOND) /* the longest preparation after readiness */
#define TIMEOUT_MAX    10 /* seconds */
#define TIMEOUT_FACTOR 4  /* over the slowest operation; a list grows with each write */
#define PROCESS_START (10 * MUSTER_SECOND) /* until a process listens */

struct survey {
    struct program_draft draft;
    const struct muster_registry *registry;
    struct trial trial; /* the latest */
    uint16_t sought[TRIAL_LIST_MAX]; /* ports that the processes have been started for */
    uint32_t searches;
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
    for (uint32_t i = 0; i < d->servers; i++)
        has |= d->server[i].kind->is_queue;
    for (uint32_t i = 0; i < d->processes; i++)
        has |= muster_new_suggests_queue(d->process[i].group);
    return has;
}

/* The draft stops demanding that each id appears once if the trial shows a reason for that. */
static void try_draft(struct survey *x, struct trial *ret)
{
    char *text = draft_text(&x->draft);
    struct trial_goal goal = {
        x->draft.shape == DRAFT_ALONE, muster_new_find_port(x->draft.client),
        .others = x->draft.processes > 0 ? x->draft.processes - 1 : 0, x->draft.shares_network,
        x->draft.omits_app ? PROCESS_START : 0, &x->draft.known};
    for (uint32_t i = 0; i < x->draft.servers; i++) {
        goal.server[i].kind = x->draft.server[i].kind;
        goal.server[i].port = x->draft.server[i].port;
    }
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

const struct trial_address *draft_find_unknown(const struct program_draft *d, const char *host)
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
            has_added |= draft_add_server_at(d, d->unknown[i].host, a->port);
        }
    }
    return has_added;
}

/* Returns whether the draft has changed. Each change happens once, so the survey ends. */
static bool learn_from(struct survey *x, const struct trial *t)
{
    struct program_draft *d = &x->draft;
    const uint32_t unknowns = d->unknowns;
    bool has_changed = draft_learn_listeners(d, t);
    if (t->failure[0] || !t->ready || d->omits_app)
        has_changed |= draft_learn_order(d, t);
    for (const struct trial_address *a = t->missed; a < t->missed + t->misses; a++) {
        if (strcmp(a->host, "localhost") == 0 && draft_process_at(d, a) == d->processes)
            has_changed |= draft_add_server_at(d, a->host, a->port);
        else if (a->port == 0 && !draft_find_unknown(d, a->host) && d->unknowns < TRIAL_LIST_MAX)
            d->unknown[d->unknowns++] = *a;
    }
    has_changed |= draft_learn_servers(d, t);
    return (d->unknowns > unknowns && learn_remote_ports(x)) || has_changed;
}

/* Start the other processes without app, whose failure would end the trial, until one listens at
 * this address. They may first need each other, or servers. */
static bool search_processes(struct survey *x, const struct trial_address *a)
{
    struct program_draft *d = &x->draft;
    const enum draft_shape shape = d->shape;
    bool has_changed = false, goes_on = true;
    struct trial t;
    d->shape = DRAFT_ALONE;
    d->omits_app = true;
    while (goes_on && draft_process_at(d, a) == d->processes) {
        try_draft(x, &t);
        goes_on = learn_from(x, &t);
        has_changed |= goes_on;
        goes_on &= !t.is_slow && !draft_kind_at(d, a->port);
    }
    d->omits_app = false;
    d->shape = shape;
    return has_changed;
}

/* Whether a port of localhost may be that of a process which has not had the time to listen. The
 * first search would have found a known server. */
static bool is_worth_a_search(struct survey *x, const struct trial_address *a)
{
    struct program_draft *d = &x->draft;
    bool is_worth = d->processes > 1 && strcmp(a->host, "localhost") == 0 &&
                    draft_process_at(d, a) == d->processes && x->searches < TRIAL_LIST_MAX &&
                    (x->searches == 0 || !draft_kind_at(d, a->port));
    for (uint32_t i = 0; i < x->searches; i++)
        is_worth &= x->sought[i] != a->port;
    return is_worth;
}

static bool learn_dependencies(struct survey *x)
{
    const struct trial *t = &x->trial;
    bool has_changed = draft_learn_listeners(&x->draft, t);
    for (uint32_t i = 0; i < t->misses && (t->failure[0] || !t->ready); i++) {
        if (!is_worth_a_search(x, &t->missed[i]))
            continue;
        x->sought[x->searches++] = t->missed[i].port;
        has_changed |= search_processes(x, &t->missed[i]);
    }
    return learn_from(x, t) || has_changed;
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

/* A process that does not listen at $PORT may still insist on that variable. */
static void omit_ports(struct survey *x)
{
    struct program_draft *d = &x->draft;
    d->omits_ports = d->processes > 1;
    settle(x);
    if (!d->omits_ports || !x->trial.has_exited)
        return;
    d->omits_ports = false;
    settle(x);
}

static void fit_client(struct survey *x)
{
    struct program_draft *d = &x->draft;
    omit_ports(x);
    allow_slow_operations(x);
    move_steps_to_client(x);
    const unsigned status = x->trial.http_status;
    if (!x->trial.failure[0] || !x->trial.ready)
        return;
    if (!d->client.write && d->request == DRAFT_HTTP_SUCCESS && status < 500) {
        d->request = status && draft_path_of(d, "curl") ? DRAFT_HTTP_ANY : DRAFT_EMPTY_LINE;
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

/* ---- the whole survey ---- */

/* Returns the text, or null after an error. */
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
    draft_report(d, &x->trial);
    d->restarts = draft_server_list(d)[0] || x->trial.uses_store || d->processes > 0;
    return draft_keep_if_valid(d, draft_text(d), x->registry);
}

/* Nodes do not inherit NODE_OPTIONS, without which a program may not even load. */
static void copy_node_options(struct program_draft *d)
{
    static const char name[] = "NODE_OPTIONS";
    const char *value = getenv(name);
    if (!value || !value[0] || muster_doc_get(d->env, name))
        return;
    if (!muster_new_is_harmless(name, value, " ")) {
        draft_warn(d, TEXT(d, "your shell's %s may have a credential, so it is left out; if the "
                              "program needs it, set it under `cluster.config.env`", name));
        return;
    }
    draft_offer_variable(d, name, value);
    draft_note(d, TEXT(d, "the scenario has your shell's %s", name));
}

int muster_new_program(const char *path, struct muster_new_input input,
                       struct muster_new_client client, const struct muster_registry *registry,
                       char **ret_text)
{
    struct survey x = {{path, input.command, client, input.nodes, .comments = ""}, registry};
    int code = known_servers_load(&x.draft.known, input.servers, &x.draft.memory);
    if (code == 0 && input.procfile)
        code = draft_read_procfile(&x.draft, input.procfile, input.stubs);
    if (code == 0)
        copy_node_options(&x.draft);
    if (code == 0 && !(*ret_text = survey(&x)))
        code = MUSTER_EXIT_INVALID;
    muster_memory_free(&x.draft.memory);
    return code;
}
