/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the templates of `files` into the scenario, so that traces and findings contain them. */
#include "sim/hosts/command/command_process.h"

#include "config/yaml/base64.h"
#include "config/yaml/document_edit.h"
#include "config/yaml/fields.h"
#include "config/yaml/path_beside.h"

#include <string.h>

#define TEMPLATES_MAX 256

struct embedding {
    struct muster_sources *sources;
    struct muster_memory *memory;
    struct muster_diagnostics *d;
    struct muster_doc_edit edit[TEMPLATES_MAX];
    size_t count;
};

const struct muster_field muster_service_template_fields[] = {
    FIELD("text", TEXT, "the template itself"),
    FIELD("base64", TEXT, "… or the bytes of a binary file, in which no variable is replaced"),
    FIELD("uid", NUMBER, "in an image: the file's owner", INTO(muster_service_permissions, uid),
          .most = UINT32_MAX - 1),
    FIELD("gid", NUMBER, "… its group", INTO(muster_service_permissions, gid),
          .most = UINT32_MAX - 1),
    FIELD("mode", SCALAR, "… and its octal permissions", .otherwise = "644"),
    {0},
};

bool muster_service_template_permissions(const struct muster_doc *value,
                                         struct muster_service_permissions *ret)
{
    const int mode = muster_service_mode_of(value, NULL);
    struct muster_memory m = {0};
    struct muster_diagnostics *unused = muster_memory_take(&m, sizeof *unused);
    *ret = (struct muster_service_permissions){.mode = mode < 0 ? 0644 : (uint32_t)mode};
    (void)muster_fields_read(muster_service_template_fields, value, "", ret, unused);
    muster_memory_free(&m);
    return mode >= 0 || ret->uid || ret->gid;
}

/* The path is relative to the name under which a trace stores the naming file. */
static const struct muster_source *open_template(struct embedding *e, const struct muster_doc *name)
{
    const char *origin = name->mark.source ? name->mark.source->path : "";
    if (strncmp(origin, MUSTER_SOURCE_WITH, strlen(MUSTER_SOURCE_WITH)) == 0) {
        origin += strlen(MUSTER_SOURCE_WITH);
        origin = muster_scenario_is_assignment(origin) ? "" : origin;
    }
    return muster_source_open(e->sources, muster_path_beside(e->memory, origin, name->text), e->d,
                              name->mark);
}

static void embed_template(struct embedding *e, const struct muster_doc *name)
{
    const struct muster_source *source = open_template(e, name);
    if (!source)
        return;
    const struct muster_bytes bytes = {(const uint8_t *)source->text, source->size};
    const bool is_binary = strlen(source->text) != source->size;
    struct muster_doc *value = muster_doc_collection(MUSTER_NODE_MAPPING, e->memory);
    struct muster_doc *text = muster_doc_scalar(
        is_binary ? muster_base64_encode(bytes, e->memory) : source->text, true, e->memory);
    value->mark = text->mark = name->mark;
    value->key_mark = text->key_mark = name->key_mark;
    muster_doc_append(value, is_binary ? "base64" : "text", text, e->memory);
    assert(e->count < TEMPLATES_MAX);
    e->edit[e->count++] = (struct muster_doc_edit){name, value};
}

static void check_inline_template(const struct muster_doc *value, struct embedding *e)
{
    const struct muster_doc *text = muster_field_value(value, "text");
    const struct muster_doc *base64 = muster_field_value(value, "base64");
    const char *what = "a file name, or {text: …}";
    struct muster_service_permissions checked;
    (void)muster_service_mode_of(value, e->d);
    if (!muster_fields_read(muster_service_template_fields, value, what, &checked, e->d))
        return;
    if (!text == !base64)
        muster_refuse(e->d, value->mark, "a file needs either 'text' or 'base64'");
    else if (muster_doc_expect(text ? text : base64, MUSTER_NODE_SCALAR, "a string", e->d) == 0 &&
             base64 && !muster_base64_decode(base64->text, e->memory).at)
        muster_refuse(e->d, base64->mark, "this is not base64; name the file instead");
}

static void embed_config(struct embedding *e, const struct muster_doc *config)
{
    const struct muster_doc *files = muster_field_value(config, "files");
    const struct muster_doc *configs = muster_field_value(config, "configs"); /* of a group */
    for (const struct muster_doc *one = configs ? configs->first : NULL; one; one = one->next)
        embed_config(e, one);
    if (!files || files->kind != MUSTER_NODE_MAPPING)
        return;
    for (const struct muster_doc *one = files->first; one; one = one->next) {
        if (muster_doc_is_null(one))
            continue; /* it removes the file of an included scenario */
        if (one->kind != MUSTER_NODE_SCALAR)
            check_inline_template(one, e);
        else if (strchr(one->text, '\n'))
            muster_refuse(e->d, one->mark,
                          "expected the name of a template file; put inline text under 'text'");
        else if (e->count == TEMPLATES_MAX)
            muster_refuse(e->d, one->mark, "more than %d template files", TEMPLATES_MAX);
        else
            embed_template(e, one);
    }
}

const struct muster_doc *muster_service_embed_files(const struct muster_doc *root,
                                                    struct muster_sources *sources,
                                                    struct muster_memory *m,
                                                    struct muster_diagnostics *d)
{
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    const struct muster_doc *named[] = {muster_doc_get(cluster, "configs"),
                                        muster_doc_get(cluster, "groups")};
    struct embedding e = {.sources = sources, .memory = m, .d = d};
    embed_config(&e, muster_doc_get(cluster, "config"));
    for (size_t i = 0; i < sizeof named / sizeof *named; i++)
        for (const struct muster_doc *one = named[i] ? named[i]->first : NULL; one; one = one->next)
            embed_config(&e, one);
    return e.count > 0 ? muster_doc_copy(root, e.edit, e.count, m) : root;
}
