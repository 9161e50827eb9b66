/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the config of `process: command`. */
#include "sim/hosts/command/command_process.h"

#include "config/yaml/fields.h"
#include "sim/hosts/command/config/command_image.h"
#include "sim/hosts/command/config/command_lifecycle.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/command/config/shell_operator.h"
#include "sim/hosts/command/config/stop_signals.h"
#include "sim/match/pattern.h"
#include "sim/scenario.h"

#include <string.h>

#define TEXT_MAX  255 /* of a path, a key or a name */
#define SPEED_MAX 100
#define WAIT_MAX  (3600 * MUSTER_SECOND)

static const char *const stores[] = {"fake", "real", NULL};
static const char *const protocols[] = {"plain", "maelstrom", NULL};
static const char *const tcp_models[] = {"ideal", "realistic", NULL};
static const char *const resolvers[] = {"hosts", "dns", NULL};
static const char *const slow_stops[] = {"fail", "warn", NULL};
static const char *const no_limit[] = {"any", NULL};
static const char *const timings[] = {"real", "virtual", NULL};

static const struct muster_field leads_fields[] = {
    FIELD("output", TEXT, "pattern of the line that a node prints when it becomes leader"),
    FIELD("until", TEXT, "pattern of the line that it prints when it steps down"),
    FIELD("url", TEXT, "the node leads while this path at its PORT answers with `status`"),
    FIELD("status", NUMBER, "the HTTP status for `url`", INTO(muster_service_config, leads.status),
          .usual = 200, .least = 100, .most = 599),
    FIELD("key", TEXT, "the node leads while it owns this string key in Redis database 0"),
    FIELD("term", NUMBER, "the capture group of `output` that holds the term",
          INTO(muster_service_config, leads.term), .least = 1, .most = TEXT_MAX, .otherwise = ""),
    FIELD("election", TEXT, "only nodes with the same name here compete with each other",
          .otherwise = "one for all groups"),
    FIELD("overlap", TIME,
          "how long two nodes may both lead, as with a lease; `brief_overlap` then replaces "
          "`one_leader`",
          INTO(muster_service_config, leads.overlap), .least = 1, .most = WAIT_MAX,
          .otherwise = "not at all", .by_code = true),
    FIELD("overlap", WORD, "… or no limit: `leads` then only aims faults", .words = no_limit),
    FIELD("grace", TIME,
          "the time to match `until` after a pause; if stated, it also replaces the 250ms that an "
          "overlap without a fault may last",
          INTO(muster_service_config, leads.grace), .otherwise = "1s", .least = 1,
          .most = WAIT_MAX),
    {0},
};

static const struct muster_field acts_fields[] = {
    FIELD("output", TEXT, "pattern of the line that reports a job; the first group is its name",
          .required = true, .example = "'job (\\S+) done'"),
    FIELD("after_lease", NUMBER,
          "only a leader does jobs, but this many may finish after its leadership has ended: "
          "usually 1 for each thread that does them",
          .most = 1000000, .otherwise = "any node may do jobs", .example = "1"),
    {0},
};

static const struct muster_field ready_fields[] = {
    FIELD("output", TEXT, "ready after a line with this pattern"),
    FIELD("port", NUMBER, "ready when this port accepts a connection at the node's address",
          INTO(muster_service_config, ready.port), .least = 1, .most = UINT16_MAX, .otherwise = ""),
    FIELD("loopback", BOOLEAN, "probe `port` at 127.0.0.1 instead",
          INTO(muster_service_config, ready.is_loopback)),
    FIELD("url", TEXT, "ready when this local HTTP URL answers with status 200 to 399"),
    FIELD("command", SCALAR, "ready when this command exits with 0", .form = MUSTER_FIELD_LIST),
    FIELD("exits", BOOLEAN, "ready when the program has exited with 0",
          INTO(muster_service_config, ready.exits)),
    FIELD("at_once", BOOLEAN, "ready when it starts, whatever its image says",
          INTO(muster_service_config, ready.at_once)),
    FIELD("every", TIME, "the interval between probes", INTO(muster_service_config, ready.every),
          .least = MUSTER_MILLISECOND, .most = WAIT_MAX, .otherwise = "50ms; `command`: 500ms"),
    FIELD("timeout", TIME, "the time limit of a probe", INTO(muster_service_config, ready.timeout),
          .least = MUSTER_MILLISECOND, .most = WAIT_MAX, .otherwise = "1s; `command`: 5s"),
    {0},
};

static const struct muster_field alias_fields[] = {
    FIELD("all", TEXT, "a host name that resolves to all nodes"),
    FIELD("each", TEXT, "a prefix that, followed by its position from 1, names each node"),
    {0},
};

/* Of `cluster.config` and of groups. */
static const struct muster_field fields[] = {
    FIELD("run", SCALAR, "the program and its arguments", .form = MUSTER_FIELD_LIST,
          .example = "[node, worker.js]"),
    FIELD("image", TEXT, "a container image: a name, an OCI layout or an archive",
          .example = "redis:7"),
    FIELD("image_id", TEXT, "the image that a finding was recorded with"),
    FIELD("args", SCALAR, "replaces the image's command, and keeps its entrypoint",
          .form = MUSTER_FIELD_LIST),
    FIELD("user", SCALAR, "USER or USER:GROUP in the image"),
    FIELD("workdir", TEXT, "the working directory in the image"),
    FIELD("durable_start", BOOLEAN, "what an image writes until it is first ready is durable",
          INTO(muster_service_config, image.has_durable_start), .usual = 1),
    FIELD("recreate", BOOLEAN, "a change of the image discards the files outside volumes",
          INTO(muster_service_config, image.recreates), .otherwise = "they stay, with a warning"),
    FIELD("like_docker", BOOLEAN, "file owners apply, and names resolve only while the node runs",
          INTO(muster_service_config, image.is_like_docker)),
    FIELD("read_only", BOOLEAN, "the image's files cannot be changed, except in volumes",
          INTO(muster_service_config, image.is_read_only)),
    FIELD("group_add", SCALAR, "more groups for the user in the image", .form = MUSTER_FIELD_LIST),
    FIELD("unset_env", TEXT, "variables of the image to leave out", .form = MUSTER_FIELD_LIST),
    FIELD("domainname", TEXT, "with `image`: the domain of the node's name in its own /etc/hosts"),
    FIELD("post_start", MAPPING, "commands that run in order once the program has started",
          .form = MUSTER_FIELD_LIST, .fields = muster_service_hook_fields),
    FIELD("stdin_open", BOOLEAN, "standard input stays open, without data",
          INTO(muster_service_config, keeps_stdin_open)),
    FIELD("setup", SCALAR, "a command that prepares an empty state directory",
          .form = MUSTER_FIELD_LIST),
    FIELD("directory", TEXT,
          "the working directory (with `image`: the base of host paths), relative to this file",
          .otherwise = "`.`"),
    FIELD("root", TEXT, "the node's file system: `private`, `shared` or a directory; real time "
                        "needs `shared`",
          .otherwise = "`private`"),
    FIELD("mounts", MAPPING, "volumes and host files, by their path on the node",
          .form = MUSTER_FIELD_BY_NAME, .fields = muster_service_mount_fields),
    FIELD("ready", MAPPING, "how a node shows that it is ready", .fields = ready_fields,
          WITHIN(muster_service_config), .example = "{port: 5432}"),
    FIELD("test", BOOLEAN,
          "the program must exit, ending a run without `expect`, `finally` or `workload`; "
          "without `image`, it inherits your environment",
          INTO(muster_service_config, is_test)),
    FIELD("ignored_tests", TEXT, "with `test`: tests that may fail, named as in a finding",
          .form = MUSTER_FIELD_LIST),
    FIELD("protocol", WORD, "the protocol on standard input and output",
          INTO(muster_service_config, protocol), .words = protocols),
    FIELD("after", TEXT, "the groups that must be ready first", .form = MUSTER_FIELD_LIST,
          .otherwise = "in `config`: all groups"),
    FIELD("after", MAPPING, "… or only have started", .form = MUSTER_FIELD_LIST,
          .fields = muster_service_after_fields),
    FIELD("aliases", TEXT, "more host names for the first node, or `localhost:PORT`",
          .form = MUSTER_FIELD_LIST, .example = "[db.example.com]"),
    FIELD("aliases", MAPPING, "… or for all nodes", .form = MUSTER_FIELD_LIST,
          .fields = alias_fields),
    FIELD("events", TEXT, "patterns, by the event that they emit", .form = MUSTER_FIELD_BY_NAME),
    FIELD("env", ANY,
          "environment variables: a value, or values by node name and `default`; if all nodes are "
          "in groups, those of `config` go to every group",
          .form = MUSTER_FIELD_BY_NAME),
    FIELD("leads", MAPPING, "how a node shows that it leads", .fields = leads_fields,
          WITHIN(muster_service_config), .example = "{output: became leader, until: lost}"),
    FIELD("acts", MAPPING, "how a node shows that it has done a job", .fields = acts_fields,
          WITHIN(muster_service_config), .example = "{output: 'job (\\S+) done'}"),
    FIELD("files", TEXT, "template files, by the path that each is written to",
          .form = MUSTER_FIELD_BY_NAME, .example = "{/etc/app.conf: app.conf.in}"),
    FIELD("files", MAPPING, "… or inline templates", .form = MUSTER_FIELD_BY_NAME,
          .fields = muster_service_template_fields),
    FIELD("port", TEXT, "the value of PORT: a number, `auto` or `none`",
          .pattern = "[0-9]+|auto|none",
          .otherwise = "`auto` if the config uses PORT"),
    FIELD("stop_signal", WORD, "the signal that `stop` sends",
          INTO(muster_service_config, stop_signal), .words = service_stop_signals,
          .otherwise = "the image's, or `SIGTERM`"),
    FIELD("stop_timeout", TIME, "the time from that signal to SIGKILL",
          INTO(muster_service_config, stop_timeout), .usual = 10 * MUSTER_SECOND, .least = 1,
          .most = WAIT_MAX),
    FIELD("slow_stop", WORD, "whether that SIGKILL fails the run or causes a warning",
          INTO(muster_service_config, allows_slow_stop), .words = slow_stops, .usual = true),
    FIELD("restart", TEXT, "a Docker restart policy: `no`, `always` or `on-failure[:COUNT]`",
          .pattern = "no|always|unless-stopped|on-failure(:[0-9]+)?"),
    FIELD("server", BOOLEAN, "with `restart`: the program must keep running",
          INTO(muster_service_config, restart.is_server), .otherwise = "by its behavior"),
    FIELD("restart_after", TIME, "restart a program this long after it exits",
          INTO(muster_service_config, restart_after), .most = WAIT_MAX,
          .otherwise = "without `restart`, an unexpected exit fails the run"),
    {0},
};

static const struct muster_field cluster_fields[] = {
    FIELD("time", WORD, "the clock that programs run on", INTO(muster_service_config, timing),
          .words = timings, .usual = MUSTER_SERVICE_VIRTUAL_TIME),
    FIELD("resolver", WORD, "names resolve through /etc/hosts or a simulated DNS server",
          INTO(muster_service_config, has_dns), .words = resolvers, .usual = true),
    FIELD("tcp", WORD, "`realistic` splits and coalesces writes between nodes, and has TIME_WAIT",
          INTO(muster_service_config, realistic_tcp), .words = tcp_models, .usual = true),
    FIELD("check", SCALAR, "a program that checks the trace", .form = MUSTER_FIELD_LIST),
    FIELD("check_timeout", TIME, "the real time that `check` may take",
          INTO(muster_service_config, check_timeout), .usual = 60 * MUSTER_SECOND,
          .least = MUSTER_MILLISECOND, .most = WAIT_MAX),
    FIELD("redis", WORD, "in real time: muster's own Redis, or a redis-server",
          INTO(muster_service_config, redis), .words = stores),
    FIELD("speed", NUMBER, "in real time: run clocks this many times faster",
          INTO(muster_service_config, speed), .usual = 1, .least = 1, .most = SPEED_MAX),
    {0},
};

static const struct muster_field group_fields[] = {
    FIELD("nodes", NUMBER,
          "number of nodes, named GROUP1, GROUP2, …; at most 249 in the cluster",
          .least = 1, .most = MUSTER_MEMBERS_MAX,
          .otherwise = "one, named GROUP; with `machine`, one for each"),
    FIELD("nodes", TEXT, "their names", .form = MUSTER_FIELD_LIST, .least = 1),
    FIELD("idle", BOOLEAN, "its nodes start no program, and only run commands",
          INTO(muster_service_config, is_idle)),
    FIELD("network", TEXT, "a group whose first node shares its address and localhost with these"),
    FIELD("machine", TEXT,
          "another group: each node runs on the machine of one of its nodes, in order, and "
          "shares its address, disk, clock and power"),
    FIELD("daemon", ANY,
          "its nodes run musterd, or the daemon in `run`, with this config: `include` and any "
          "keys that replace the file's",
          .form = MUSTER_FIELD_BY_NAME, .example = "{include: musterd.yaml}"),
    FIELD("embedded", BOOLEAN,
          "with `daemon`: `run` is an application that embeds a member, and gets no `--config`"),
    FIELD("configs", MAPPING, "named overrides of the group's keys, for `restart`",
          .form = MUSTER_FIELD_BY_NAME, .fields = fields),
    {0},
};

const struct muster_field_tables muster_service_config_keys = {{fields, cluster_fields}};
const struct muster_field_tables muster_service_group_keys = {{fields, group_fields}};

/* The text of a key; null if it is absent, or after a complaint. */
static const char *load_text(const struct muster_doc *mapping, const char *key,
                             struct muster_diagnostics *d)
{
    char text[TEXT_MAX + 1];
    const struct muster_doc *node = muster_field_value(mapping, key);
    return node && muster_doc_text(node, text, sizeof text, d) == 0 ? node->text : NULL;
}

static const char *load_pattern(const struct muster_doc *mapping, const char *key,
                                struct muster_diagnostics *d)
{
    struct muster_pattern compiled;
    char pattern[MUSTER_PATTERN_MAX + 1];
    const struct muster_doc *node = muster_field_value(mapping, key);
    if (!node || muster_doc_text(node, pattern, sizeof pattern, d) != 0)
        return NULL;
    if (muster_pattern_compile(&compiled, pattern)) {
        muster_pattern_free(&compiled);
        return node->text;
    }
    muster_refuse(d, node->mark, "'%.60s' is not a valid regular expression: %s", pattern,
                  compiled.error);
    return NULL;
}

bool muster_service_command_check(const struct muster_doc *list, struct muster_diagnostics *d)
{
    if (!list || muster_doc_expect(list, MUSTER_NODE_SEQUENCE,
                                   "a program and its arguments, such as [node, worker.js]", d))
        return false;
    bool is_valid = list->children > 0;
    if (!is_valid)
        muster_refuse(d, list->mark, "'%s' needs a program", list->key);
    for (const struct muster_doc *one = list->first; one; one = one->next)
        is_valid &= muster_doc_expect(one, MUSTER_NODE_SCALAR, "an argument", d) == 0;
    if (is_valid)
        shell_operator_note(list, d);
    return is_valid;
}

struct muster_service_command muster_service_command_of(const struct muster_doc *list,
                                                        struct muster_memory *m)
{
    const char **words = muster_memory_take(m, ((list ? list->children : 0) + 1) * sizeof *words);
    size_t count = 0;
    for (const struct muster_doc *one = list ? list->first : NULL; one; one = one->next)
        words[count++] = one->text;
    return (struct muster_service_command){.word = words,
                                           .file = list ? muster_service_file_of(list) : NULL};
}

static struct muster_service_command load_command(const struct muster_doc *mapping, const char *key,
                                                  struct muster_memory *m,
                                                  struct muster_diagnostics *d)
{
    const struct muster_doc *list = muster_field_value(mapping, key);
    return muster_service_command_of(muster_service_command_check(list, d) ? list : NULL, m);
}

static void load_run(struct muster_service_config *c, const struct muster_doc *mapping,
                     struct muster_memory *m, struct muster_diagnostics *d)
{
    static const char *const of_programs[] = {"ready",    "leads",      "acts",
                                              "protocol", "post_start", NULL};
    const struct muster_doc *idle = muster_field_value(mapping, "idle");
    c->run = load_command(mapping, "run", m, d);
    if (c->is_idle && !c->run.file)
        c->run.file = muster_service_file_of(idle);
    for (const char *const *key = of_programs; *key && c->is_idle; key++)
        if (muster_field_value(mapping, *key))
            muster_refuse(d, idle->mark, "an idle group starts no program; remove '%s'", *key);
}

static void load_env(const struct muster_doc *env, struct muster_service_config *c,
                     struct muster_memory *m, struct muster_diagnostics *d)
{
    if (!env || muster_doc_expect(env, MUSTER_NODE_MAPPING, "variables such as {TTL: 3000}", d))
        return;
    c->env = muster_memory_take(m, (env->children + 1) * sizeof *c->env);
    for (const struct muster_doc *one = env->first; one; one = one->next) {
        if (!one->key[0] || strchr(one->key, '='))
            muster_refuse(d, one->key_mark, "'%.60s' is no name of a variable", one->key);
        else if (one->kind == MUSTER_NODE_MAPPING || /* checked when the nodes are known */
                 muster_doc_expect(one, MUSTER_NODE_SCALAR, "a text or a number", d) == 0) {
            c->env[c->env_count].name = one->key;
            c->env[c->env_count++].value = one;
        }
    }
}

static size_t count_captures(const char *pattern)
{
    struct muster_pattern compiled;
    if (!pattern || !muster_pattern_compile(&compiled, pattern))
        return 0;
    const size_t count = compiled.groups;
    muster_pattern_free(&compiled);
    return count;
}

static void load_leads(const struct muster_doc *leads, struct muster_service_config *c,
                       struct muster_diagnostics *d)
{
    if (!leads || leads->kind != MUSTER_NODE_MAPPING)
        return;
    const bool output = muster_field_value(leads, "output"), url = muster_field_value(leads, "url"),
               key = muster_field_value(leads, "key");
    c->leads.output = load_pattern(leads, "output", d);
    c->leads.until = load_pattern(leads, "until", d);
    c->leads.url = load_text(leads, "url", d);
    c->leads.key = load_text(leads, "key", d);
    const char *election = load_text(leads, "election", d);
    c->leads.election = election ? election : "";
    const struct muster_doc *overlap = muster_field_value(leads, "overlap");
    if (overlap && overlap->text && overlap->text[0] >= 'A') /* a word */
        c->leads.overlap = muster_doc_word(overlap, no_limit, &(uint32_t){0}, d) ? 0 : MUSTER_NEVER;
    else if (overlap)
        (void)muster_doc_duration(overlap, 1, WAIT_MAX, false, &c->leads.overlap, d);
    if (output + url + key != 1)
        muster_refuse(d, leads->mark, "'leads' needs exactly one of 'output', 'url' and 'key'");
    else if (!output && muster_field_value(leads, "until"))
        muster_refuse(d, leads->mark, "'until' belongs to 'output'");
    else if (!url && muster_field_value(leads, "status"))
        muster_refuse(d, leads->mark, "'status' belongs to 'url'");
    else if (key && overlap)
        muster_refuse(d, leads->mark, "a key has one owner, so 'overlap' needs 'output' or 'url'");
    if (c->leads.term > count_captures(c->leads.output))
        muster_refuse(d, muster_field_value(leads, "term")->mark,
                      "'term' is the number of a capture group in 'output', as in "
                      "{output: 'leader at term (\\d+)', term: 1}");
    if (c->leads.url && (c->leads.url[0] != '/' || strpbrk(c->leads.url, " \t\r\n")))
        muster_refuse(d, muster_field_value(leads, "url")->mark,
                      "'url' is a path at the member's PORT, such as /leader");
}

/* Accepts "/path" and "http://HOST[:PORT][/path]", where HOST is the node itself. */
static bool parse_ready_url(const char *url, struct muster_service_config *c)
{
    static const char *const origins[] = {"http://localhost", "http://127.0.0.1",
                                          "http://$(MUSTER_NODE)", "http://$(MUSTER_ADDRESS)", ""};
    const char *const *origin = origins;
    while (strncmp(url, *origin, strlen(*origin)) != 0)
        origin++;
    uint64_t port = **origin ? 80 : 0;
    url += strlen(*origin);
    if (**origin && *url == ':') {
        const struct muster_bytes digits = {(const uint8_t *)url + 1, strcspn(url + 1, "/")};
        if (muster_text_equal(digits, "$(PORT)"))
            port = 0;
        else if (muster_text_parse_u64(digits, &port) != 0 || port == 0 || port > UINT16_MAX)
            return false;
        url += 1 + digits.size;
    }
    c->ready.is_loopback = **origin && !strchr(*origin, '$');
    c->ready.port = (uint32_t)port;
    c->ready.path = *url ? url : "/";
    return c->ready.path[0] == '/' && !strpbrk(url, " \t\r\n") && !strstr(url, "$(");
}

static void load_ready(const struct muster_doc *ready, struct muster_service_config *c,
                       struct muster_diagnostics *d)
{
    if (!ready || ready->kind != MUSTER_NODE_MAPPING)
        return;
    const struct muster_doc *command = muster_field_value(ready, "command"),
                            *url = muster_field_value(ready, "url");
    const int probes = !!command + !!url + !!muster_field_value(ready, "port");
    c->ready.is_given = !c->ready.at_once;
    c->ready.output = load_pattern(ready, "output", d);
    c->ready.command.file = c->run.file; /* it runs where the program does */
    if (url && load_text(ready, "url", d) && !parse_ready_url(url->text, c))
        muster_refuse(d, url->mark,
                      "'url' is plain HTTP on the node itself, such as "
                      "http://localhost:8080/health; for anything else, use 'command'");
    if (probes + !!muster_field_value(ready, "output") + c->ready.exits + c->ready.at_once != 1)
        muster_refuse(d, ready->mark,
                      "'ready' needs exactly one of 'output', 'port', 'url', 'command', 'exits' "
                      "and 'at_once'");
    else if (probes == 0 && (c->ready.every || c->ready.timeout))
        muster_refuse(d, ready->mark, "'every' and 'timeout' belong to 'port', 'url' or 'command'");
    if (muster_field_value(ready, "loopback") && !muster_field_value(ready, "port"))
        muster_refuse(d, ready->mark, "'loopback' belongs to 'port'");
    if (!c->ready.every) /* starting a program costs much more CPU time than a request */
        c->ready.every = command ? MUSTER_SERVICE_COMMAND_EVERY : 50 * MUSTER_MILLISECOND;
    if (!c->ready.timeout)
        c->ready.timeout = (command ? 5 : 1) * MUSTER_SECOND;
}

static void load_test(const struct muster_doc *mapping, struct muster_service_config *c,
                      struct muster_diagnostics *d)
{
    c->ignored_tests = muster_field_part(fields, mapping, "ignored_tests", d);
    for (const struct muster_doc *name = c->ignored_tests ? c->ignored_tests->first : NULL; name;
         name = name->next)
        (void)muster_doc_expect(name, MUSTER_NODE_SCALAR, "the name of a test", d);
    if (c->ignored_tests && !c->is_test)
        muster_refuse(d, c->ignored_tests->key_mark, "'ignored_tests' needs 'test: true'");
    if (!c->is_test)
        return;
    if (muster_field_value(mapping, "ready") || c->restart_after ||
        muster_field_value(mapping, "restart"))
        muster_refuse(d, mapping->mark, "a 'test' runs once; remove 'ready' and any restarts");
    c->ready.is_given = c->ready.exits = true;
}

/* After `leads` and `ready`, whose paths ask for a port. */
static void load_port(const struct muster_doc *mapping, struct muster_service_config *c,
                      struct muster_diagnostics *d)
{
    const struct muster_doc *port = muster_field_value(mapping, "port");
    const char *text = port && port->text ? port->text : "";
    const bool is_probed = c->leads.url || (c->ready.path && !c->ready.port);
    uint64_t number = 0;
    c->sets_port = port ? strcmp(text, "none") != 0
                        : is_probed || service_mentions_variable(mapping, "PORT");
    if (port && c->sets_port && strcmp(text, "auto") != 0 &&
        (muster_text_parse_u64(muster_text_bytes(text), &number) != 0 || number == 0 ||
         number > UINT16_MAX))
        muster_refuse(d, port->mark, "'port' is a number from 1 to 65535, 'auto' or 'none'");
    if (port && !c->sets_port && is_probed)
        muster_refuse(d, port->mark, "a 'url' that is a path needs a port");
    c->port = (uint32_t)number;
}

/* more: the keys that the mapping may have besides `fields`. */
static void load_program(struct muster_service_config *c, const struct muster_doc *mapping,
                         const struct muster_field *more, struct muster_memory *m,
                         struct muster_diagnostics *d)
{
    const struct muster_doc *acts = muster_field_value(mapping, "acts");
    const struct muster_doc *ready = muster_field_value(mapping, "ready");
    const struct muster_doc *directory = muster_field_value(mapping, "directory");
    muster_fields_default(fields, c);
    muster_fields_default(more, c);
    muster_fields_check(&(struct muster_field_tables){{fields, more}}, mapping, d);
    muster_fields_load(fields, mapping, c, d);
    muster_fields_load(more, mapping, c, d);
    load_run(c, mapping, m, d);
    c->setup = load_command(mapping, "setup", m, d);
    c->check = load_command(mapping, "check", m, d);
    c->ready.command = load_command(ready, "command", m, d);
    load_env(muster_field_value(mapping, "env"), c, m, d);
    muster_service_root_load(&c->root, mapping, m, d);
    c->network = muster_field_value(mapping, "network");
    muster_service_image_load(c, mapping, d);
    load_leads(muster_field_value(mapping, "leads"), c, d);
    if (acts && acts->kind == MUSTER_NODE_MAPPING)
        c->acts = load_pattern(acts, "output", d);
    if (acts && c->acts && count_captures(c->acts) == 0)
        muster_complain(d, MUSTER_SEVERITY_NOTE, acts->mark,
                        "no_job_twice is not checked: 'acts' has no capture group that names the "
                        "job, as in 'job (\\d+) done'");
    if (ready && c->protocol == MUSTER_SERVICE_MAELSTROM)
        muster_refuse(d, ready->key_mark,
                      "a Maelstrom node is ready after init_ok; remove 'ready'");
    load_ready(ready, c, d);
    load_test(mapping, c, d);
    load_port(mapping, c, d);
    c->files = muster_field_part(fields, mapping, "files", d);
    if (directory && muster_doc_expect(directory, MUSTER_NODE_SCALAR, "a path", d) == 0)
        c->directory = directory;
    c->after = muster_field_part(fields, mapping, "after", d);
    c->post_start = muster_field_part(fields, mapping, "post_start", d);
    muster_service_lifecycle_load(c, d);
    c->aliases = muster_field_part(fields, mapping, "aliases", d);
    c->events = muster_field_part(fields, mapping, "events", d);
    for (const struct muster_doc *e = c->events ? c->events->first : NULL; e; e = e->next)
        (void)load_pattern(c->events, e->key, d);
}

/* Real time has no other choice for these keys, but a scenario may state it. It must state
 * `root`, because the default keeps programs from the user's files. */
static bool holds_in_real_time(const struct muster_service_config *c, const char *key)
{
    return (strcmp(key, "root") == 0 && !c->root.lower) ||
           (strcmp(key, "tcp") == 0 && !c->realistic_tcp) ||
           (strcmp(key, "resolver") == 0 && !c->has_dns);
}

static void check_timing(const struct muster_service_config *c, const struct muster_doc *mapping,
                         struct muster_diagnostics *d)
{
    static const char *const virtual_only[] = {"setup", "ready", "after", "protocol", "test",
                                               "files", "tcp", "resolver", "aliases",
                                               "restart", "post_start", "stdin_open",
                                               "root", "mounts", "image", NULL};
    const bool is_virtual = c->timing == MUSTER_SERVICE_VIRTUAL_TIME;
    for (const char *const *key = virtual_only; *key && !is_virtual; key++)
        if (muster_field_value(mapping, *key) && !holds_in_real_time(c, *key))
            muster_refuse(d, muster_field_value(mapping, *key)->key_mark,
                          "'%s' needs 'time: virtual'", *key);
    if (!is_virtual && muster_field_value(mapping, "run") && !muster_field_value(mapping, "root"))
        muster_refuse(d, muster_field_value(mapping, "run")->key_mark,
                      "in real time, programs write this machine's files; to allow that, add "
                      "'root: shared' here, or run with '--with root=shared'");
    if (!is_virtual && c->port)
        muster_refuse(d, muster_field_value(mapping, "port")->mark,
                      "in real time all nodes share this machine's ports; write 'port: auto'");
    if (is_virtual && c->redis == MUSTER_SERVICE_REAL_REDIS)
        muster_refuse(d, muster_field_value(mapping, "redis")->mark,
                      "in virtual time a redis-server is a group: leave out 'redis: real', and "
                      "include the file from `muster new --example servers/redis.inc.yaml`");
    else if (c->speed > 1 && c->redis == MUSTER_SERVICE_REAL_REDIS)
        muster_refuse(d, muster_field_value(mapping, "speed")->mark,
                      "a redis-server goes by the real time; leave out 'speed' or 'redis: real'");
}

void muster_service_group_load(struct muster_service_config *c, bool has_name,
                               struct muster_memory *m, struct muster_diagnostics *d)
{
    load_program(c, c->keys, has_name ? group_fields : cluster_fields, m, d);
    if (!has_name)
        check_timing(c, c->keys, d);
}

int muster_service_config_load(void *config, const struct muster_doc *mapping,
                               struct muster_diagnostics *d)
{
    struct muster_service_config *c = config;
    if (!mapping)
        return muster_refuse(d, (struct muster_mark){0},
                             "'process: command' needs a program, such as "
                             "config: {run: [node, worker.js]}");
    if (muster_doc_expect(mapping, MUSTER_NODE_MAPPING,
                          "a mapping such as {run: [node, worker.js]}", d))
        return MUSTER_E_INVALID;
    c->keys = mapping;
    return 0;
}
