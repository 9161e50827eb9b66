/* SPDX-License-Identifier: Apache-2.0 */
/* See command_image.h. */
#include "sim/hosts/command/config/command_image.h"

#include "config/yaml/fields.h"

#include <string.h>

#define DOMAIN_BYTES 64
#define DOMAIN_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."

static const struct muster_doc *load_scalar(const struct muster_doc *mapping, const char *key,
                                            const char *what, struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_field_value(mapping, key);
    return node && muster_doc_expect(node, MUSTER_NODE_SCALAR, what, d) == 0 ? node : NULL;
}

/* Returns the first item, or null. */
static const struct muster_doc *load_names(const struct muster_doc *mapping, const char *key,
                                           struct muster_diagnostics *d)
{
    const struct muster_doc *list = muster_field_value(mapping, key);
    if (!list || muster_doc_expect(list, MUSTER_NODE_SEQUENCE, "a list of names", d) != 0)
        return NULL;
    for (const struct muster_doc *one = list->first; one; one = one->next)
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "a name", d) == 0 &&
            (!one->text[0] || strchr(one->text, '=')))
            muster_refuse(d, one->mark, "'%s' takes names, and '%.60s' is none", key, one->text);
    return list->first;
}

static const struct muster_doc *load_domain(const struct muster_doc *mapping,
                                            struct muster_diagnostics *d)
{
    const struct muster_doc *name = load_scalar(mapping, "domainname", "a domain", d);
    const size_t size = name ? strspn(name->text, DOMAIN_CHARS) : 0;
    if (name && (size == 0 || size > DOMAIN_BYTES || name->text[size]))
        muster_refuse(d, name->mark, "'domainname' is a domain such as example.com, of at most %d "
                                     "characters", DOMAIN_BYTES);
    return name;
}

static void refuse_file_permissions(const struct muster_doc *files, struct muster_diagnostics *d)
{
    for (const struct muster_doc *file = files ? files->first : NULL; file; file = file->next)
        if (muster_field_value(file, "uid") || muster_field_value(file, "gid") ||
            muster_field_value(file, "mode"))
            muster_refuse(d, file->mark, "'uid', 'gid' and 'mode' of a file need 'image'");
}

void muster_service_image_load(struct muster_service_config *c, const struct muster_doc *mapping,
                               struct muster_diagnostics *d)
{
    static const char *const dependent[] = {
        "image_id",    "args",      "user",      "workdir",   "durable_start", "recreate",
        "like_docker", "read_only", "group_add", "unset_env", "domainname",    NULL};
    const struct muster_doc *name = load_scalar(mapping, "image", "a name or a path", d);
    const struct muster_doc *args = muster_field_value(mapping, "args");
    for (const char *const *key = dependent; *key && !muster_field_value(mapping, "image"); key++)
        if (muster_field_value(mapping, *key))
            muster_refuse(d, muster_field_value(mapping, *key)->key_mark, "'%s' needs 'image'",
                          *key);
    if (!name) {
        refuse_file_permissions(muster_field_value(mapping, "files"), d);
        return;
    }
    c->image.name = name;
    c->image.id = load_scalar(mapping, "image_id", "a digest", d);
    c->image.user = load_scalar(mapping, "user", "USER or USER:GROUP", d);
    c->image.workdir = load_scalar(mapping, "workdir", "a path", d);
    c->image.domain = load_domain(mapping, d);
    c->image.added_groups = load_names(mapping, "group_add", d);
    c->image.unset = load_names(mapping, "unset_env", d);
    c->run.file = muster_service_file_of(name);
    if (!name->text[0] || name->text[0] == '-')
        muster_refuse(d, name->mark, "'image' is a name such as redis:7, or a path: ./redis.tar");
    if (muster_field_value(mapping, "root"))
        muster_refuse(d, name->key_mark, "the image is the node's root; remove 'root'");
    if (c->image.workdir && c->image.workdir->text[0] != '/')
        muster_refuse(d, c->image.workdir->mark, "'workdir' is an absolute path in the image");
    if (args && (args->kind != MUSTER_NODE_SEQUENCE || args->first))
        (void)muster_service_command_check(args, d);
}
