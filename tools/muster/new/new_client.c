/* SPDX-License-Identifier: Apache-2.0 */
/* See new_client.h. */
#include "tools/muster/new/new_client.h"

#include "tools/muster/options.h"

#include <ctype.h>
#include <string.h>

const struct muster_doc *muster_new_request(const char *command, struct muster_memory *m)
{
    const size_t method = strspn(command, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    const char *url = command + method + strspn(command + method, " ");
    const size_t size = strcspn(url, " ");
    const char *body = url + size + strspn(url + size, " ");
    if (method == 0 || url == command + method || strncmp(url, "http", strlen("http")) != 0)
        return NULL;
    struct muster_doc *request = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    const char *name = muster_memory_copy(m, command, method);
    if (strcmp(name, body[0] ? "POST" : "GET") != 0)
        muster_doc_append(request, "method", muster_doc_scalar(name, false, m), m);
    muster_doc_append(request, "url", muster_doc_scalar(muster_memory_copy(m, url, size), true, m),
                      m);
    if (body[0])
        muster_doc_append(request, "body", muster_doc_scalar(body, true, m), m);
    return request;
}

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

static void lint_command(const char *name, const char *command)
{
    const char *remedy = hides_errors(command, "curl ", 'f')        ? "curl -f"
                         : hides_errors(command, "redis-cli ", 'e') ? "redis-cli -e"
                                                                    : NULL;
    if (remedy)
        muster_options_say("warning: '%s' exits with 0 even if the server reports an error, which "
                           "would look like lost data; use `%s`", name, remedy);
}

void muster_new_client_lint(struct muster_new_client client)
{
    if (!client.write)
        return;
    lint_command("--write", client.write);
    lint_command("--read", client.read);
    if (!strstr(client.write, "ID"))
        muster_options_say("warning: '--write' has no $ID; unless it reads that variable itself, "
                           "put the command in single quotes, so that your shell leaves $ID alone");
}
