/* SPDX-License-Identifier: Apache-2.0 */
/* See command_lifecycle.h. */
#include "sim/hosts/command/config/command_lifecycle.h"

#include "config/yaml/fields.h"

#include <string.h>

#define LIMITED "on-failure:"

const struct muster_field muster_service_hook_fields[] = {
    FIELD("run", SCALAR, "the command and its arguments", .form = MUSTER_FIELD_LIST,
          .required = true, .example = "[./register.sh]"),
    FIELD("user", SCALAR, "USER or USER:GROUP in the image"),
    FIELD("workdir", TEXT, "an absolute working directory"),
    FIELD("env", SCALAR, "more environment variables", .form = MUSTER_FIELD_BY_NAME),
    {0},
};

const struct muster_field muster_service_after_fields[] = {
    FIELD("started", TEXT, "a group that must have started, but need not be ready",
          .required = true),
    {0},
};

const struct muster_doc *muster_service_awaited(const struct muster_doc *item)
{
    const struct muster_doc *group = item->children == 1 ? muster_doc_get(item, "started") : NULL;
    return group ? group : item;
}

static void load_restart(struct muster_service_config *c, const struct muster_doc *node,
                         struct muster_diagnostics *d)
{
    const char *text = node->text ? node->text : "";
    uint64_t attempts = 0;
    const bool is_limited =
        strncmp(text, LIMITED, strlen(LIMITED)) == 0 &&
        muster_text_parse_u64(muster_text_bytes(text + strlen(LIMITED)), &attempts) == 0 &&
        attempts <= UINT32_MAX;
    c->restart.attempts = (uint32_t)attempts;
    if (is_limited || strcmp(text, "on-failure") == 0)
        c->restart.policy = RESTART_ON_FAILURE;
    else if (strcmp(text, "always") == 0 || strcmp(text, "unless-stopped") == 0)
        c->restart.policy = RESTART_ALWAYS;
    else if (strcmp(text, "no") == 0)
        c->restart.policy = RESTART_NO;
    else
        muster_refuse(d, node->mark,
                      "'restart' is no, always, unless-stopped, on-failure or on-failure:COUNT");
    if (c->restart.policy == RESTART_NO && c->restart_after)
        muster_refuse(d, node->mark, "'restart: no' contradicts 'restart_after'; remove one");
}

static void check_hook(const struct muster_service_config *c, const struct muster_doc *hook,
                       struct muster_diagnostics *d)
{
    if (!muster_fields_read(muster_service_hook_fields, hook, "a hook such as {run: [./go.sh]}",
                            NULL, d))
        return;
    const struct muster_doc *env = muster_field_part(muster_service_hook_fields, hook, "env", d);
    const struct muster_doc *user = muster_field_value(hook, "user");
    const struct muster_doc *workdir = muster_field_value(hook, "workdir");
    (void)muster_service_command_check(muster_field_value(hook, "run"), d);
    if (user && (!user->text || !c->image.name))
        muster_refuse(d, user->mark, "'user' is USER or USER:GROUP, and needs 'image'");
    if (workdir && (!workdir->text || workdir->text[0] != '/'))
        muster_refuse(d, workdir->mark, "'workdir' is an absolute path");
    for (const struct muster_doc *one = env ? env->first : NULL; one; one = one->next)
        (void)muster_doc_expect(one, MUSTER_NODE_SCALAR, "a string or a number", d);
}

void muster_service_lifecycle_load(struct muster_service_config *c, struct muster_diagnostics *d)
{
    const struct muster_doc *restart = muster_field_value(c->keys, "restart");
    const struct muster_doc *server = muster_field_value(c->keys, "server");
    if (restart)
        load_restart(c, restart, d);
    else if (server && !c->restart.is_server)
        muster_refuse(d, server->key_mark, "'server: false' needs 'restart', such as restart: no");
    for (const struct muster_doc *h = c->post_start ? c->post_start->first : NULL; h; h = h->next)
        check_hook(c, h, d);
}
