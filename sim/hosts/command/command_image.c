/* SPDX-License-Identifier: Apache-2.0 */
/* See command_image.h. */
#include "sim/hosts/command/command_image.h"

#include "config/yaml/fields.h"

static const struct muster_doc *load_scalar(const struct muster_doc *mapping, const char *key,
                                            const char *what, struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_field_value(mapping, key);
    return node && muster_doc_expect(node, MUSTER_NODE_SCALAR, what, d) == 0 ? node : NULL;
}

void muster_service_image_load(struct muster_service_config *c, const struct muster_doc *mapping,
                               struct muster_diagnostics *d)
{
    static const char *const dependent[] = {"image_id",      "args",     "user", "workdir",
                                            "durable_start", "recreate", NULL};
    const struct muster_doc *name = load_scalar(mapping, "image", "a name or a path", d);
    const struct muster_doc *args = muster_field_value(mapping, "args");
    for (const char *const *key = dependent; *key && !muster_field_value(mapping, "image"); key++)
        if (muster_field_value(mapping, *key))
            muster_refuse(d, muster_field_value(mapping, *key)->key_mark, "'%s' needs 'image'",
                          *key);
    if (!name)
        return;
    c->image.name = name;
    c->image.id = load_scalar(mapping, "image_id", "a digest", d);
    c->image.user = load_scalar(mapping, "user", "USER or USER:GROUP", d);
    c->image.workdir = load_scalar(mapping, "workdir", "a path", d);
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
