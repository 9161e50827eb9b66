/* SPDX-License-Identifier: Apache-2.0 */
/* See new_deployment.h. */
#include "tools/muster/new/new_deployment.h"

#include "config/daemon/scenario_variable.h"
#include "config/yaml/inert_text.h"
#include "sim/document/document_parts.h"
#include "sim/hosts/command/config/command_daemon.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/new/deployed_config.h"
#include "tools/muster/new/outside_values.h"
#include "tools/muster/new/program_draft.h"

#include <stdlib.h>
#include <string.h>

#define INDENT "      "

/* In seconds. A cluster elects its first leader a few seconds after one lease. */
#define ELECTION_SECONDS 5U
#define RECOVERY_SECONDS 25U /* for probes to fail and actions to run, besides the policy's times */
#define CALM_SECONDS     5U

enum deployment_part { SERVICE_ALONE, WITH_CHECK, WHOLE };

struct deployment {
    struct program_draft draft; /* for its path, the service, its listener and the comments */
    struct deployed_config config;
    const char *config_path;
    struct muster_doc *program; /* of the daemon, without its config */
    bool is_embedded;           /* that is the application, and there is no other service */
};

/* Returns false after an error. */
static bool split_daemon(struct deployment *x, const char *line)
{
    struct muster_memory *m = &x->draft.memory;
    x->program = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    if (!strstr(line, " --config")) {
        x->config_path = line;
        muster_doc_append_text(x->program, NULL, "musterd", m);
        return true;
    }
    char *rest = TEXT(&x->draft, "%s", line);
    for (const char *word; (word = strtok_r(NULL, " \t", &rest));) {
        if (strcmp(word, "--config") == 0)
            x->config_path = strtok_r(NULL, " \t", &rest);
        else if (strncmp(word, "--config=", strlen("--config=")) == 0)
            x->config_path = word + strlen("--config=");
        else
            muster_doc_append(x->program, NULL, muster_doc_scalar(word, true, m), m);
    }
    if (!x->config_path || !x->program->first)
        muster_options_say("'--daemon' takes a config file, or a command line such as "
                           "'./mydaemon --config FILE'");
    return x->config_path && x->program->first;
}

/* ---- the text ---- */

static void write_group_keys(FILE *out, struct deployment *x, const struct muster_doc *run)
{
    muster_new_write_key(out, INDENT, "run", run);
    muster_new_directory_key(out, x->draft.path);
    if (x->config.env->first)
        muster_new_write_raw(out, INDENT,
                             muster_doc_with(NULL, "env", x->config.env, &x->draft.memory));
}

static struct muster_doc *list_of(char *const *command, struct muster_memory *m)
{
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (char *const *word = command; *word; word++)
        muster_doc_append(list, NULL, muster_doc_scalar(*word, true, m), m);
    return list;
}

static void write_service(FILE *out, struct deployment *x)
{
    struct program_draft *d = &x->draft;
    fputs("    app:\n", out);
    muster_new_write_key(out, INDENT, "nodes", x->config.members);
    write_group_keys(out, x, list_of(d->command, &d->memory));
    if (d->listener.port)
        fprintf(out, INDENT "ready: {port: %u%s}\n", d->listener.port,
                d->listener.is_loopback ? ", loopback: true" : "");
    if (d->restarts)
        fputs(INDENT "restart_after: 2s  # as its init system does; an action may stop it\n", out);
}

static void write_daemon(FILE *out, struct deployment *x)
{
    fputs("    daemon:\n", out);
    if (x->draft.command)
        fputs(INDENT "machine: app\n", out);
    else
        muster_new_write_key(out, INDENT, "nodes", x->config.members);
    muster_new_write_key(out, INDENT, "daemon", x->config.overrides);
    write_group_keys(out, x, x->program);
    if (x->is_embedded)
        fputs(INDENT "embedded: true\n" INDENT
                     "# acts: {output: 'did job (\\S+)', after_lease: 1}  # a leader's jobs\n",
              out);
}

/* The daemon knows best which of its programs and files are missing. */
static void write_check(FILE *out, struct deployment *x, unsigned at)
{
    struct muster_memory *m = &x->draft.memory;
    struct muster_doc *run = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    const char *const words[] = {"--config", service_daemon_config_path(x->config_path, m),
                                 "--check", NULL};
    /* It must refuse what it would refuse in production. */
    const char *const as_deployed[] = {"env", "-u", MUSTER_SCENARIO_VARIABLE, NULL};
    for (const char *const *word = as_deployed; *word; word++)
        muster_doc_append(run, NULL, muster_doc_scalar(*word, true, m), m);
    for (const struct muster_doc *word = x->program->first; word; word = word->next)
        muster_doc_append(run, NULL, word, m);
    for (const char *const *word = words; *word; word++)
        muster_doc_append(run, NULL, muster_doc_scalar(*word, true, m), m);
    fprintf(out, "timeline:\n  - at: %us\n    exec: daemon\n", at);
    muster_new_write_key(out, "    ", "run", run);
}

static void write_tests(FILE *out, const struct deployment *x, unsigned from, unsigned until)
{
    const struct program_draft *d = &x->draft;
    if (d->client.write) {
        fputs("    client:\n", out);
        muster_new_client_keys(out, d->path, d->client);
        char keys[96];
        (void)snprintf(keys, sizeof keys, "  from: %us\n  every: 1s..3s\n  timeout: 5s\n", from);
        muster_new_durability_sections(out, d->client, "client", keys, NULL, NULL);
    }
    if (x->config.members->children >= 3)
        fprintf(out, "tolerates: {%sdaemon: 1}  # it must work again without one machine\n",
                d->command ? "app: 1, " : "");
    fprintf(out, "fuzz: {nodes: [%sdaemon], from: %us, until: %us}  # other groups get no faults\n",
            d->command ? "app, " : "", from, until);
}

static char *deployment_text(struct deployment *x, enum deployment_part part)
{
    const unsigned lease = (unsigned)(x->config.lease / MUSTER_SECOND);
    const unsigned from = (unsigned)(x->draft.ready / MUSTER_SECOND) + lease + ELECTION_SECONDS;
    const unsigned until =
        from + lease + (unsigned)(x->config.policy_time / MUSTER_SECOND) + RECOVERY_SECONDS;
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (!out)
        muster_memory_short();
    fprintf(out,
            "# Runs the daemons as they are deployed. `muster fuzz FILE` searches for faults that "
            "break them.\n%sversion: 2\nduration: %us\ncluster:\n  process: command\n  groups:\n",
            x->draft.comments, (part == WHOLE ? until : from + CALM_SECONDS) + CALM_SECONDS);
    if (x->draft.command)
        write_service(out, x);
    if (part != SERVICE_ALONE) {
        write_daemon(out, x);
        write_tests(out, x, from, part == WHOLE ? until : from + CALM_SECONDS);
    }
    if (part == WITH_CHECK && !x->is_embedded) /* whose start is as strict as in production */
        write_check(out, x, from + CALM_SECONDS);
    if (x->config.placeholders->first) {
        fputs("# Placeholders for values of the shell. Traces and findings contain what you write "
              "here.\n", out);
        muster_new_write_key(out, "", "env", x->config.placeholders);
    }
    if (fclose(out) != 0)
        muster_memory_short();
    return text;
}

/* ---- trials ---- */

static void try_part(struct deployment *x, enum deployment_part part,
                     const struct muster_registry *registry, struct trial *ret)
{
    char *text = deployment_text(x, part);
    muster_trial_run(x->draft.path, text, registry,
                     (struct trial_goal){.only_starts = part == SERVICE_ALONE}, ret);
    free(text);
}

static void warn_of_host(struct program_draft *d, const char *machine, const char *host)
{
    draft_warn(d, TEXT(d, "%s looks up %s, which is not in the simulation; add a group with "
                          "`aliases: [%s]`, and list it under `fuzz.nodes`", machine, host, host));
}

static void report_placeholders(struct deployment *x)
{
    struct program_draft *d = &x->draft;
    for (const struct muster_doc *one = x->config.placeholders->first; one; one = one->next)
        muster_inert_printf(stderr, "%s: note: %s gets a placeholder under `env`.\n", d->path,
                            one->key);
    if (x->config.placeholders->first)
        muster_inert_printf(stderr, "%s: note: %s\n", d->path,
                            muster_new_placeholder_advice(d->path, &d->memory));
}

static void report(struct deployment *x, const struct trial *t)
{
    struct program_draft *d = &x->draft;
    const char *machine = x->config.members->first->text;
    for (const struct muster_doc *one = x->config.env->first; one; one = one->next)
        if (!one->text[0])
            draft_warn(d, TEXT(d, "the config needs a value for %s; set it in `env`", one->key));
    const char *unknown = t->unknown_host;
    for (const struct trial_address *a = t->missed; a < t->missed + t->misses; a++) {
        if (a->port == 0)
            warn_of_host(d, machine, a->host);
        else if (!x->config.has_program || strcmp(a->host, "localhost") != 0) /* a follower's */
            draft_warn(d, TEXT(d, "%s tries to reach %s:%u, where nothing listens", machine,
                               a->host, a->port));
        unknown = strcmp(a->host, unknown) == 0 ? "" : unknown;
    }
    if (unknown[0])
        warn_of_host(d, "another machine", unknown);
    if (t->probe_error[0])
        draft_warn(d, TEXT(d, "the health probe fails without any fault: %s", t->probe_error));
    if (t->is_slow)
        draft_warn(d, draft_describe_stop(d, t));
    else if (t->failure[0] && t->config_error[0])
        draft_warn(d, TEXT(d, "the daemon's config is wrong: %s", t->config_error));
    else if (t->failure[0])
        draft_warn(d, TEXT(d, "the deployment does not work yet: %s", t->failure));
    else if (!t->has_leader)
        draft_warn(d, "no daemon became the leader; `muster logs FILE` shows their output");
    if (x->is_embedded)
        muster_inert_printf(stderr, "%s: note: to check that only the leader works, fill in "
                                    "`acts`\n", d->path);
    if (!d->client.write)
        muster_inert_printf(stderr, "%s: note: to check what clients see, add --write and --read\n",
                            d->path);
}

char *muster_new_deployment(const char *path, const char *daemon, char *const *service,
                            bool is_embedded, struct muster_new_client client,
                            const struct muster_registry *registry)
{
    struct deployment x = {
        {.path = path, .command = is_embedded ? NULL : service, .client = client, .comments = ""},
        .is_embedded = is_embedded};
    struct trial t;
    char *text = NULL;
    if (split_daemon(&x, daemon) &&
        deployed_config_read(&x.config, x.config_path, &x.draft.memory)) {
        report_placeholders(&x);
        if (is_embedded) {
            x.program = list_of(service, &x.draft.memory);
        } else if (service) {
            try_part(&x, SERVICE_ALONE, registry, &t);
            draft_choose_listener(&x.draft, &t);
        }
        try_part(&x, WITH_CHECK, registry, &t);
        report(&x, &t);
        x.draft.restarts = true;
        text = draft_keep_if_valid(&x.draft, deployment_text(&x, WHOLE), registry);
    }
    muster_memory_free(&x.draft.memory);
    return text;
}
