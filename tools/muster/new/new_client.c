/* SPDX-License-Identifier: Apache-2.0 */
/* See new_client.h. */
#include "tools/muster/new/new_client.h"

#include "config/yaml/memory_format.h"
#include "sim/document/document_parts.h"
#include "sim/history/http_request.h"
#include "sim/scenario/key_variable.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/new/outside_values.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define VARIABLE_CHARS "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
#define LOWER          "abcdefghijklmnopqrstuvwxyz"

bool muster_new_suggests_queue(const char *name)
{
    /* Each must begin or end a word. */
    static const char *const parts[] = {
        "mq",      "amqp",    "rabbit", "kafka",    "redpanda", "nats",  "mosquitto", "emqx",
        "artemis", "pulsar",  "nsq",    "beanstalk", "sqs",     "pubsub", "broker",   "queue",
        "worker",  "consumer", "celery", "sidekiq", "dramatiq", "resque", "temporal"};
    for (size_t i = 0; name && i < sizeof parts / sizeof *parts; i++)
        for (const char *at = name; (at = strcasestr(at, parts[i])); at++)
            if (at == name || !isalpha((unsigned char)at[-1]) ||
                !isalpha((unsigned char)at[strlen(parts[i])]))
                return true;
    return false;
}

static bool is_program(const char *name)
{
    struct muster_memory m = {0};
    const char *path = getenv("PATH");
    char *rest = muster_tool_format(&m, "%s", path ? path : "");
    bool is_found = false;
    for (const char *directory; !is_found && (directory = strsep(&rest, ":"));)
        is_found = access(muster_tool_format(&m, "%s/%s", directory, name), X_OK) == 0;
    muster_memory_free(&m);
    return is_found;
}

struct muster_request_line muster_new_request(const char *text, struct muster_memory *m)
{
    return muster_request_line_parse(text, is_program, m);
}

/* A request does not read the client's /etc/hosts, which sends a command to localhost. */
static const struct muster_doc *localize(const struct muster_doc *request, struct muster_memory *m)
{
    const struct muster_doc *url = muster_doc_get(request, "url");
    struct muster_url parts;
    if (muster_url_parse(&parts, url->text, m) || strcmp(parts.host, "app") != 0)
        return request;
    const char *text =
        muster_tool_format(m, "http://%s%slocalhost%s%s", parts.login ? parts.login : "",
                           parts.login ? "@" : "", parts.authority + strlen("app"), parts.target);
    const struct muster_doc_edit edit = {url, muster_doc_scalar(text, true, m)};
    return muster_doc_copy(request, &edit, 1, m);
}

const struct muster_doc *muster_new_command(const char *text, bool is_local,
                                            struct muster_memory *m)
{
    const struct muster_doc *request = muster_new_request(text, m).request;
    if (request)
        return is_local ? localize(request, m) : request;
    struct muster_doc *command = muster_doc_scalar(text, false, m);
    command->quoted = muster_doc_is_null(command);
    return command;
}

bool muster_new_uses_keys(struct muster_new_client client)
{
    struct muster_memory m = {0};
    const bool uses_keys = muster_commands_use_keys(muster_new_command(client.write, false, &m),
                                                    muster_new_command(client.read, false, &m));
    muster_memory_free(&m);
    return uses_keys;
}

uint32_t muster_new_count_steps(struct muster_new_client client)
{
    uint32_t count = 0;
    while (client.init[count])
        count++;
    return count;
}

bool muster_new_addresses_server(const char *text)
{
    static const char *const hosts[] = {"app:", "//app", "localhost", "127.0.0.1", NULL};
    struct muster_memory m = {0};
    bool is_found = muster_new_request(text, &m).request;
    for (const char *const *host = hosts; *host; host++)
        is_found |= strstr(text, *host) != NULL;
    muster_memory_free(&m);
    return is_found;
}

uint16_t muster_new_find_port(struct muster_new_client client)
{
    static const char *const hosts[] = {"app:", "localhost:", "127.0.0.1:", NULL};
    struct muster_memory m = {0};
    struct muster_url url;
    if (!client.write)
        return 0;
    const struct muster_doc *write = muster_new_command(client.write, false, &m);
    const char *text = write->text ? write->text : "";
    if (!write->text && !muster_url_parse(&url, muster_doc_get(write, "url")->text, &m))
        text = muster_tool_format(&m, "%s:%u", url.host, url.port);
    long port = 0;
    for (const char *const *host = hosts; *host && port == 0; host++)
        if (strstr(text, *host))
            port = strtol(strstr(text, *host) + strlen(*host), NULL, 10);
    muster_memory_free(&m);
    return port > 0 && port <= UINT16_MAX ? (uint16_t)port : 0;
}

/* ---- variables ---- */

/* The name in the next $NAME, ${NAME} or $(NAME) that muster does not set, or null. Moves *at. */
static const char *next_variable(const char **at, struct muster_memory *m)
{
    static const char *const own[] = {"ID", "KEY", "PORT", NULL};
    while ((*at = strchr(*at, '$'))) {
        *at += (*at)[1] == '{' || (*at)[1] == '(' ? 2 : 1;
        const char *name = muster_memory_copy(m, *at, strspn(*at, VARIABLE_CHARS));
        if (name[0] && !isdigit((unsigned char)name[0]) && !muster_word_is_one_of(name, own) &&
            strncmp(name, "MUSTER_", strlen("MUSTER_")) != 0)
            return name;
    }
    return NULL;
}

static void add_placeholders(struct muster_doc *env, const char *text, struct muster_memory *m)
{
    if (!text || !muster_new_request(text, m).request)
        return;
    for (const char *name; (name = next_variable(&text, m));)
        if (!muster_doc_get(env, name))
            muster_doc_append_text(env, name, "placeholder", m);
}

const struct muster_doc *muster_new_client_env(struct muster_new_client client,
                                               struct muster_memory *m)
{
    struct muster_doc *env = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    add_placeholders(env, client.write, m);
    add_placeholders(env, client.read, m);
    for (const char *const *step = client.init; *step; step++)
        add_placeholders(env, *step, m);
    for (const char *const *check = client.check; *check; check++)
        add_placeholders(env, *check, m);
    return env;
}

/* ---- mistakes ---- */

const char *muster_new_find_localhost(struct muster_new_client client)
{
    static const char *const names[] = {"localhost", "127.0.0.1", NULL};
    const char *at;
    for (const char *const *name = names; client.write && *name; name++)
        if ((at = strstr(client.write, *name)) || (at = strstr(client.read, *name)))
            return at + strlen(*name);
    return NULL;
}

/* Whether a command runs `tool` without the short option that makes errors show in its exit code.
 * In a pipeline, something else may check the reply. */
static bool hides_errors(const char *command, const char *tool, char option)
{
    if (strncmp(command, tool, strlen(tool)) != 0 || strstr(command, "--fail") ||
        strchr(command, '|'))
        return false;
    for (const char *at = command; (at = strstr(at, " -"));)
        for (at += strlen(" -"); isalpha((unsigned char)*at); at++)
            if (*at == option)
                return false;
    return true;
}

static void lint_command(const char *option, const char *command, struct muster_memory *m)
{
    const char *remedy = hides_errors(command, "curl ", 'f')        ? "curl -f"
                         : hides_errors(command, "redis-cli ", 'e') ? "redis-cli -e"
                                                                    : NULL;
    if (remedy)
        muster_options_say("warning: '%s' exits with 0 even if the server reports an error, which "
                           "would look like lost data; use `%s`", option, remedy);
    for (const char *at = command, *name; (name = next_variable(&at, m));)
        if (getenv(name) && !muster_new_is_harmless(name, getenv(name), " ") &&
            !strstr(command, muster_tool_format(m, "%s=", name)))
            muster_options_say("warning: '%s' does not get your shell's $%s; set it under the "
                               "client's `env`, and see `muster docs secrets`", option, name);
}

/* A name in lower case may be meant for the server, as $filter and $set are. */
static void lint_request(const char *option, const char *request)
{
    for (const char *at = request; (at = strchr(at, '$'));) {
        const int size = (int)strspn(++at, LOWER);
        if (size > 0)
            muster_options_say("note: '%s' sends $%.*s as it is; variables are in upper case",
                               option, size, at);
    }
}

static void lint_text(const char *option, const char *text, struct muster_memory *m)
{
    if (text && muster_new_request(text, m).request)
        lint_request(option, text);
    else if (text)
        lint_command(option, text, m);
}

void muster_new_client_lint(struct muster_new_client client)
{
    struct muster_memory m = {0};
    lint_text("--write", client.write, &m);
    lint_text("--read", client.read, &m);
    for (const char *const *step = client.init; *step; step++) {
        lint_text("--init", *step, &m);
        if (strstr(*step, "$ID") || strstr(*step, "$KEY"))
            muster_options_say("note: '--init' gets no item's $ID or $KEY; only '--write' and "
                               "'--read' do");
        if (strstr(*step, " | ") && !strstr(*step, "pipefail"))
            muster_options_say("note: '--init' has a pipe, of which only the last command can make "
                               "the step fail and be retried");
    }
    for (const char *const *check = client.check; *check; check++)
        lint_text("--check", *check, &m);
    for (const struct muster_doc *one = muster_new_client_env(client, &m)->first; one;
         one = one->next)
        muster_options_say("warning: $%s gets a placeholder under the client's `env`, because no "
                           "credential is copied from your shell; replace it there, or see `muster "
                           "docs secrets`", one->key);
    muster_memory_free(&m);
    if (client.write && !strstr(client.write, "ID"))
        muster_options_say("warning: '--write' has no $ID; unless it reads that variable itself, "
                           "put the command in single quotes, so that your shell leaves $ID alone");
}
