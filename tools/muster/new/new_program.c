/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the text of a first scenario: see new_program.h and program_draft.h. */
#include "tools/muster/new/program_draft.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/document_write.h"
#include "sim/document/document_parts.h"
#include "sim/history/workload.h"
#include "sim/os/external_tool.h"
#include "sim/scenario/stored/relocate.h"

#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define WORKER_SECONDS 60U
#define SERVER_SECONDS  11 /* after the preparation; the last four have no faults */
#define CLUSTER_SECONDS 15 /* likewise; an election takes a few */
/* From readiness to the end of the preparation, until a trial has shown that. */
#define SERVER_SETTLING  (2 * MUSTER_SECOND)
#define CLUSTER_SETTLING (7 * MUSTER_SECOND)

static const char head[] = "# %s\n"
                           "#\n"
                           "#   muster run FILE -v    run it, and show what happened\n"
                           "#   muster fuzz FILE      search for faults that break it\n"
                           "%s"
                           "version: 2\n"
                           "seeds: %s\n"
                           "duration: %us\n";

static const char worker_keys[] =
    "      nodes: [app1, app2, app3]\n"
    "      # Decide: when is it ready? Load starts then, and it must be ready again after faults.\n"
    "      # ready: {output: started}              # or by `port`, `url` or `command`\n"
    "      # env: {NAME: $(MUSTER_NODE)}           # variables also work in `run` and `files`\n"
    "      # If it elects a leader, adapt the patterns. Set `overlap` to the time of its lease.\n"
    "      # leads: {output: became leader, until: lost the lock, overlap: 30s}\n"
    "      # Only if no job may ever run twice; most queues repeat one after a crash:\n"
    "      # acts: {output: 'job (\\d+) done'}\n";

/* A leader that is paused or cut off believes that it leads until it hears otherwise. */
static const char cluster_keys[] =
    "      # To aim faults at the leader, adapt these patterns to its output.\n"
    "      # leads: {output: became leader, until: became follower, overlap: any}\n"
    "      #   If that line has a term, capture it, and write `term: 1` in place of `overlap`.\n";

static const char worker_faults[] =
    "fuzz: {nodes: [app1, app2, app3%s]}\n"
    "timeline:\n"
    "  - {at: 10s, crash: app1, for: 5s}     # with `leads`, try `crash: leader`\n"
    "  - {at: 25s, pause: app2, for: 15s}\n";

static const char *const load_scripts[] = {"load.sh", "load.py", "workload.sh", "workload.py", 0};
static const char *const check_scripts[] = {"check.sh", "check.py", "test_*.py", NULL};

static void write_indented(FILE *out, const char *indent, const struct muster_doc *node, bool raw)
{
    struct muster_memory m = {0};
    size_t size;
    const char *keys =
        muster_document_write(node, &(struct muster_document_style){.raw = raw}, &m, &size);
    for (const char *at = keys; *at; at++)
        fprintf(out, "%s%c", *at != '\n' && (at == keys || at[-1] == '\n') ? indent : "", *at);
    muster_memory_free(&m);
}

void muster_new_write_raw(FILE *out, const char *indent, const struct muster_doc *mapping)
{
    write_indented(out, indent, mapping, true);
}

void muster_new_write_key(FILE *out, const char *indent, const char *key,
                          const struct muster_doc *value)
{
    struct muster_memory m = {0};
    struct muster_doc *mapping = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
    muster_doc_append(mapping, key, value, &m);
    write_indented(out, indent, mapping, false);
    muster_memory_free(&m);
}

static void write_text(FILE *out, const char *indent, const char *key, const char *text)
{
    struct muster_memory m = {0};
    struct muster_doc *value = muster_doc_scalar(text, false, &m);
    value->quoted = muster_doc_is_null(value);
    muster_new_write_key(out, indent, key, value);
    muster_memory_free(&m);
}

void muster_new_directory_key(FILE *out, const char *path)
{
    struct muster_memory m = {0};
    char directory[PATH_MAX];
    if (strchr(path, '/') && getcwd(directory, sizeof directory))
        write_text(out, "      ", "directory", muster_path_from(path, directory, &m));
    muster_memory_free(&m);
}

void muster_new_client_keys(FILE *out, const char *path, struct muster_new_client client)
{
    struct muster_memory m = {0};
    const struct muster_doc *env = muster_new_client_env(client, &m);
    fputs("      idle: true\n", out);
    muster_new_directory_key(out, path);
    if (env->first) {
        fputs("      # Replace these, encoded as needed. For secrets, see `muster docs secrets`.\n",
              out);
        muster_new_write_key(out, "      ", "env", env);
    }
    muster_memory_free(&m);
}

void muster_new_durability_sections(FILE *out, struct muster_new_client client, const char *node,
                                    const char *keys, const struct muster_doc *loads,
                                    const struct muster_doc *checks)
{
    struct muster_memory m = {0};
    const bool has_keys = muster_new_uses_keys(client);
    const char *model =
        has_keys          ? "kv"
        : client.consumes ? "queue"
        : client.why_twice
            ? muster_tool_format(&m, "set  # not " MUSTER_EXACTLY_ONCE ", because %s",
                                 client.why_twice)
            : MUSTER_EXACTLY_ONCE "  # `set` would allow an id to appear twice";
    fprintf(out, "workload:  # %s\n  model: %s\n",
            has_keys ? "`read` must print the $ID that was last stored under $KEY"
                     : "after the faults, `read` must print each $ID that `write` has stored",
            model);
    muster_new_write_key(out, "  ", "write", muster_new_command(client.write, client.is_local, &m));
    muster_new_write_key(out, "  ", "read", muster_new_command(client.read, client.is_local, &m));
    muster_memory_free(&m);
    if (!has_keys)
        fputs("  within: 1m  # a worker may handle an item later, or a queue deliver it again\n",
              out);
    fprintf(out, "  clients: [%s]\n%s", node, keys);
    if (loads && loads->first)
        muster_new_write_key(out, "  ", "commands", loads);
    if (checks && checks->first)
        muster_new_write_key(out, "", "finally", checks);
}

void muster_new_prepare_section(FILE *out, struct muster_new_client client, const char *sender,
                                const char *node, uint32_t sent)
{
    struct muster_memory m = {0};
    struct muster_doc *steps = muster_doc_collection(MUSTER_NODE_SEQUENCE, &m);
    for (const char *const *text = client.init; *text; text++) {
        struct muster_doc *step = muster_doc_collection(MUSTER_NODE_MAPPING, &m);
        struct muster_doc *words = muster_doc_collection(MUSTER_NODE_SEQUENCE, &m);
        const struct muster_doc *command = muster_new_command(*text, client.is_local, &m);
        muster_doc_append_text(words, NULL, "sh", &m);
        muster_doc_append_text(words, NULL, "-ec", &m);
        muster_doc_append(words, NULL, muster_doc_scalar(*text, true, &m), &m);
        const bool is_sent = muster_new_addresses_server(*text) ||
                             steps->children + sent >= muster_new_count_steps(client);
        muster_doc_append_text(step, "on", is_sent ? sender : node, &m);
        muster_doc_append(step, "run", command->text ? words : command, &m);
        muster_doc_append(steps, NULL, step, &m);
    }
    if (steps->first) {
        fputs("# The load and the faults wait for these steps, each retried until it succeeds.\n",
              out);
        muster_new_write_key(out, "", "prepare", steps);
    } else {
        fputs("prepare: true  # faults begin once requests work and the system has settled\n", out);
    }
    muster_memory_free(&m);
}

void muster_new_test_sections(FILE *out, const struct muster_doc *loads,
                              const struct muster_doc *checks, const char *node)
{
    if (node[strspn(node, NAME_CHARS)])
        node = "NODE";
    fputs("# Decide: what should clients do during the faults? It runs repeatedly, and may fail.\n"
          "# Let it append what was acknowledged to a file, for the final check.\n", out);
    if (loads->first) {
        fputs("workload:\n", out);
        muster_new_write_key(out, "  ", "commands", loads);
    } else {
        fprintf(out, "# workload: {commands: [{on: %s, run: [sh, load.sh]}]}\n", node);
    }
    fputs("# Decide: what must hold once the system has recovered? `within: 20s` allows retries.\n",
          out);
    if (checks->first)
        muster_new_write_key(out, "", "finally", checks);
    else
        fprintf(out, "# finally: [{on: %s, run: [sh, check.sh]}]\n", node);
}

/* The options of a #! line matter: without -e, a failed check may exit with 0. */
static void add_interpreter(struct muster_doc *run, const char *script, struct muster_memory *m)
{
    const char *text = muster_tool_read(fopen(script, "re"), m);
    const char *line = strncmp(script, "test_", 5) == 0      ? "pytest"
                       : text && strncmp(text, "#!", 2) == 0 ? text + 2
                       : strstr(script, ".sh")               ? "bash"
                                                             : "python3";
    char *rest = muster_memory_copy(m, line, strcspn(line, "\r\n"));
    for (const char *word; (word = strsep(&rest, " \t"));)
        if (word[0])
            muster_doc_append_text(run, NULL, word, m);
}

/* True if the argument, which may be a path or a shell's command line, has the whole file name. */
static bool names_file(const char *argument, const char *name)
{
    static const char separators[] = "/=;&|()<>'\" \t\n";
    for (const char *at = argument; (at = strstr(at, name)); at++)
        if ((at == argument || strchr(separators, at[-1])) && strchr(separators, at[strlen(name)]))
            return true;
    return false;
}

/* A command for each matching script in the current directory, other than the program itself. */
static struct muster_doc *find_scripts(const char *const *patterns, char *const *command,
                                       const char *node, struct muster_memory *m)
{
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    glob_t found = {0};
    for (; *patterns; patterns++) /* musl has no GLOB_BRACE */
        (void)glob(*patterns, found.gl_pathv ? GLOB_APPEND : 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const char *name = muster_memory_copy(m, found.gl_pathv[i], strlen(found.gl_pathv[i]));
        char *const *word = command;
        while (*word && !names_file(*word, name))
            word++;
        if (*word)
            continue;
        struct muster_doc *item = muster_doc_collection(MUSTER_NODE_MAPPING, m);
        struct muster_doc *run = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
        add_interpreter(run, name, m);
        muster_doc_append_text(run, NULL, name, m);
        muster_doc_append_text(item, "on", node, m);
        muster_doc_append(item, "run", run, m);
        muster_doc_append(list, NULL, item, m);
    }
    globfree(&found);
    return list;
}

const struct muster_doc *draft_word_list(struct program_draft *d, char *const *command)
{
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, &d->memory);
    for (char *const *word = command; *word; word++)
        muster_doc_append(list, NULL, muster_doc_scalar(*word, true, &d->memory), &d->memory);
    return list;
}

/* Those of `--check`. If there is no check at all, the scripts that look like one. */
static const struct muster_doc *final_checks(struct program_draft *d, const char *node)
{
    struct muster_memory *m = &d->memory;
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const char *const *text = d->client.check; *text; text++) {
        struct muster_doc *item = muster_doc_collection(MUSTER_NODE_MAPPING, m);
        const struct muster_doc *run = muster_new_command(*text, d->client.is_local, m);
        muster_doc_append_text(item, "on", node, m);
        muster_doc_append(item, "run", run->text ? draft_word_list(d, draft_words(d, *text)) : run,
                          m);
        muster_doc_append_text(item, "within", "1m", m); /* for work in the background */
        muster_doc_append(list, NULL, item, m);
    }
    return list->first || d->client.write ? list : find_scripts(check_scripts, d->command, node, m);
}

static void write_worker_tests(FILE *out, struct program_draft *d)
{
    fputs("    tests:  # runs the load and the final checks\n      idle: true\n", out);
    muster_new_directory_key(out, d->path);
    if (d->client.init[0])
        muster_new_prepare_section(out, d->client, "tests", "tests", 0);
    muster_new_test_sections(out, find_scripts(load_scripts, d->command, "tests", &d->memory),
                             final_checks(d, "tests"), "tests");
    fprintf(out, worker_faults, draft_server_list(d));
}

/* The load of a server that is only known by its port. */
static const struct muster_doc *default_request(struct program_draft *d)
{
    struct muster_memory *m = &d->memory;
    struct muster_doc *item = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *words = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    const bool is_http = d->request != DRAFT_EMPTY_LINE;
    muster_doc_append_text(words, NULL, "bash", m);
    muster_doc_append_text(words, NULL, "-c", m);
    muster_doc_append_text(
        words, NULL,
        TEXT(d, is_http ? "curl -sSo /dev/null -w %%{http_code} app:%u/ | grep ^[234]"
                        : "echo >/dev/tcp/app/%u", d->listener.port), m);
    const char *request = TEXT(d, "GET http://app:%u/", d->listener.port);
    const struct muster_doc *run = d->request == DRAFT_HTTP_SUCCESS
                                       ? muster_new_command(request, d->client.is_local, m)
                                       : words;
    muster_doc_append_text(item, "on", "client", m);
    muster_doc_append(item, "run", run, m);
    muster_doc_append_text(item, "concurrency", "2", m);
    muster_doc_append_text(item, "timeout", "2s", m);
    return item;
}

/* When faults begin, in whole seconds, with the margin that a campaign leaves for other seeds. */
static unsigned start_seconds(const struct program_draft *d)
{
    const muster_time expected = d->ready + (d->nodes > 1 ? CLUSTER_SETTLING : SERVER_SETTLING);
    const muster_time prepared = d->prepared ? d->prepared : expected;
    return (unsigned)((prepared + prepared / 4) / MUSTER_SECOND) + 1;
}

/* A client of a cluster shares its server's side of a partition, but outlives the server. */
static void write_client_group(FILE *out, struct program_draft *d)
{
    const char *files = "";
    fputs("    client:\n", out);
    muster_new_client_keys(out, d->path, d->client);
    fputs(d->nodes > 1 ? "      machine: app  # one beside each server, at localhost\n"
                               : "      after: [app]\n", out);
    if (d->client.is_local) {
        fputs("      network: app  # shares its localhost, so network faults do not apply\n", out);
        files = ", /etc/hosts: {text: \"127.0.0.1 localhost app\\n\"}";
    }
    if (draft_has_distant_env(d))
        files = TEXT(d, "%s, .env: null, %s: *dotenv", files,
                     muster_document_string(d->env_path, &d->memory));
    if (files[0])
        fprintf(out, "      files: {%s}\n", files + strlen(", "));
}

/* Commands that send nothing run on the server's node. */
static bool has_client_group(struct program_draft *d)
{
    return d->listener.port || !d->client.write ||
           muster_new_client_env(d->client, &d->memory)->first;
}

/* A list with a command that reads during the load, and so takes items away from a queue. */
static const struct muster_doc *early_reads(struct program_draft *d, const char *node)
{
    struct muster_memory *m = &d->memory;
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    struct muster_doc *item = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *words = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    const struct muster_doc *read = muster_new_command(d->client.read, d->client.is_local, m);
    muster_doc_append_text(words, NULL, "sh", m);
    muster_doc_append_text(words, NULL, "-c", m);
    muster_doc_append(words, NULL, read, m);
    muster_doc_append_text(item, "on", node, m);
    muster_doc_append(item, "run", read->text ? words : read, m);
    muster_doc_append_text(item, "concurrency", "1", m);
    muster_doc_append_text(item, "every", "3s", m);
    muster_doc_append_text(item, "timeout", "1s", m);
    muster_doc_append(list, NULL, item, m);
    return list;
}

static void write_server_tests(FILE *out, struct program_draft *d)
{
    const char *node = has_client_group(d) ? "client" : "app";
    if (has_client_group(d))
        write_client_group(out, d);
    const char *sender = d->nodes > 1 ? TEXT(d, "%s1", node) : node;
    muster_new_prepare_section(out, d->client, sender, d->nodes > 1 ? "app1" : "app",
                               d->client_steps);
    if (d->client.write) {
        const char *keys = d->timeout ? TEXT(d, "  timeout: %us  # of each command\n", d->timeout)
                                      : "";
        /* A cluster has several clients anyway. Commands that send nothing may share files. */
        if (d->nodes <= 1 && d->listener.port && !muster_new_uses_keys(d->client))
            keys = TEXT(d, MUSTER_NEW_OVERLAP "%s", keys);
        muster_new_durability_sections(out, d->client, node, keys,
                                       d->reads_early ? early_reads(d, node) : NULL,
                                       final_checks(d, sender));
        if (d->reads_early)
            fputs("allow: [{reason: requests_fail, about: workload command},\n"
                  "        {reason: mostly_fails, about: workload command}]\n", out);
    } else {
        struct muster_doc *loads = find_scripts(load_scripts, d->command, "client", &d->memory);
        const bool has_default = !loads->first && d->listener.port;
        if (has_default)
            muster_doc_append(loads, NULL, default_request(d), &d->memory);
        muster_new_test_sections(out, loads, final_checks(d, "client"), "client");
        if (has_default && d->request == DRAFT_HTTP_ANY)
            fputs("allow:  # the command accepts a rejection, and itself fails on a 5xx\n"
                  "  - {reason: error_replies, about: '^workload command 1$'}\n", out);
    }
    const char *proxied = TEXT(d, "%s%s", d->proxy == DRAFT_PROXIED ? ", app" : "",
                               draft_process_list(d, DRAFT_STUBS));
    fprintf(out, "fuzz: {nodes: [app%s%s]%s}\n", draft_process_list(d, DRAFT_OWN),
            draft_server_list(d),
            proxied[0] ? TEXT(d, ", proxied: [%s]", proxied + strlen(", ")) : "");
    if (d->proxy == DRAFT_PROXY_REJECTS_ALL)
        fputs("timeline: [{when: prepare.works, answer: app, error: 503}]\n", out);
    if (d->nodes >= 3)
        fputs("tolerates: {app: minority}  # the others must go on without those\n", out);
}

void draft_write_ready(FILE *out, struct muster_listener listener)
{
    if (listener.port)
        fprintf(out, "      ready: {port: %u%s}\n", listener.port,
                listener.is_loopback ? ", loopback: true" : "");
}

static void write_app(FILE *out, struct program_draft *d)
{
    if (d->nodes > 1)
        fprintf(out, "      nodes: %u\n", d->nodes);
    muster_new_write_key(out, "      ", "run", draft_word_list(d, d->command));
    if (d->processes > 0)
        draft_write_process_keys(out, d, 0);
    else
        muster_new_directory_key(out, d->path);
    if (d->nodes > 1)
        fputs(cluster_keys, out);
    if (d->shape == DRAFT_WORKER)
        fputs(worker_keys, out);
    draft_write_ready(out, d->listener);
    if (d->restarts)
        fputs("      restart_after: 1s  # as in production, if it exits without its database\n",
              out);
    draft_write_after(out, d, 0);
}

static void write_groups(FILE *out, struct program_draft *d)
{
    draft_write_placeholders(out, d);
    fputs("cluster:\n  process: command\n", out);
    draft_write_shared_keys(out, d);
    fputs("  groups:\n    app:\n", out);
    if (d->omits_app)
        fputs("      idle: true\n", out);
    else
        write_app(out, d);
    draft_write_processes(out, d);
    draft_write_servers(out, d);
    for (uint32_t i = 0; d->has_stand_ins && i < d->unknowns; i++)
        if (d->unknown[i].port == 0)
            fprintf(out, "    " STAND_IN ": {idle: true, aliases: [%s]}\n", i, d->unknown[i].host);
}

char *draft_text(struct program_draft *d)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (!out)
        muster_memory_short();
    if (d->nodes > 1)
        fprintf(out, head, "Runs a cluster and its clients in virtual time.", d->comments, "1",
                start_seconds(d) + CLUSTER_SECONDS);
    else if (d->shape == DRAFT_SERVER)
        fprintf(out, head,
                d->processes > 0 ? "Runs the processes of a Procfile and a client in virtual time."
                                 : "Runs a server and a client in virtual time.",
                d->comments, "1", start_seconds(d) + SERVER_SECONDS);
    else
        fprintf(out, head,
                "Runs three copies of a program in virtual time. Each finds Redis at $REDIS_URL.",
                d->comments, "1..3", WORKER_SECONDS);
    write_groups(out, d);
    if (d->shape == DRAFT_WORKER)
        write_worker_tests(out, d);
    else if (d->shape == DRAFT_SERVER)
        write_server_tests(out, d);
    if (fclose(out) != 0)
        muster_memory_short();
    return text;
}
