/* SPDX-License-Identifier: Apache-2.0 */
/* See declared_redis.h. */
#include "sim/scenario/declared_redis.h"

#include "config/yaml/fields.h"
#include "sim/document/document_parts.h"
#include "sim/document/mentioned_variables.h"

#include <stdio.h>
#include <string.h>

#define REDIS_PORT "6379"

static bool has_text(const struct muster_doc *node, const char *part)
{
    for (const struct muster_doc *one = node ? node->first : NULL; one; one = one->next)
        if (has_text(one, part))
            return true;
    return node && node->text && strstr(node->text, part);
}

static bool is_redis_image(const struct muster_doc *image)
{
    static const char *const names[] = {"redis", "redis-stack", "redis-stack-server",
                                        "valkey", "keydb", "dragonfly", NULL};
    const char *text = image && image->text ? image->text : "", *slash = strrchr(text, '/');
    const char *last = slash ? slash + 1 : text;
    char name[32];
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(last, ":@"), last);
    return muster_word_is_one_of(name, names);
}

static bool is_redis(const struct muster_doc *keys)
{
    static const char *const servers[] = {"redis-server", "valkey-server", "keydb-server", NULL};
    const struct muster_doc *port = muster_doc_get(muster_doc_get(keys, "ready"), "port");
    for (const char *const *server = servers; *server; server++)
        if (has_text(muster_doc_get(keys, "run"), *server))
            return true;
    return is_redis_image(muster_doc_get(keys, "image")) ||
           (port && port->text && strcmp(port->text, REDIS_PORT) == 0) ||
           has_text(muster_doc_get(keys, "aliases"), "localhost:" REDIS_PORT);
}

bool muster_cluster_declares_redis(const struct muster_doc *cluster)
{
    for (const struct muster_doc *group = muster_doc_child(muster_doc_get(cluster, "groups"), 0);
         group; group = group->next)
        if (is_redis(group))
            return true;
    return is_redis(muster_doc_get(cluster, "config"));
}

/* A shell's $REDIS_URL does not ask for the simulated Redis, because it may have a default. */
bool muster_program_gets_store_variable(const struct muster_doc *keys, const char *name,
                                        bool has_declared_redis)
{
    char plain[32], formatted[32];
    (void)snprintf(plain, sizeof plain, "$(%s)", name);
    (void)snprintf(formatted, sizeof formatted, "$(%s:", name);
    if (has_declared_redis)
        return has_text(keys, plain) || has_text(keys, formatted);
    const struct muster_doc *test = muster_field_value(keys, "test");
    bool is_test = false;
    if (test)
        (void)muster_doc_boolean(test, &is_test, &(struct muster_diagnostics){0});
    return !(is_test || muster_field_value(keys, "image")) || service_mentions_variable(keys, name);
}
