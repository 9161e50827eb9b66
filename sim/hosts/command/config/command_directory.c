/* SPDX-License-Identifier: Apache-2.0 */
/* The directory in which a command runs. */
#include "sim/hosts/command/command_process.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/fields.h"
#include "config/yaml/path_beside.h"
#include "sim/scenario/stored/relocate.h"

#include <limits.h>
#include <stdlib.h>

const char *muster_service_file_of(const struct muster_doc *node)
{
    return node->mark.source ? muster_source_file(node->mark.source) : "";
}

const char *muster_service_directory(const struct muster_service_config *c,
                                     const struct muster_service_command *command,
                                     struct muster_memory *memory)
{
    if (c->directory)
        return muster_path_beside(memory, muster_service_file_of(c->directory), c->directory->text);
    const size_t size = (size_t)(muster_path_name(command->file) - command->file);
    return size == 0 ? "." : muster_memory_copy(memory, command->file, size - (size > 1));
}

/* The edit that gives a config an absolute `directory`; empty if it needs none. */
static struct muster_doc_edit pin(const struct muster_doc *config, bool inherits,
                                  struct muster_memory *m)
{
    const struct muster_doc *given = muster_field_value(config, "directory");
    const struct muster_doc *origin = given ? given : muster_field_value(config, "image");
    char path[PATH_MAX];
    if (!origin)
        origin = muster_field_value(config, "run");
    if (!origin)
        origin = muster_field_value(config, "check");
    if (!origin)
        origin = muster_field_value(config, "idle");
    if (!origin)
        origin = muster_field_value(config, "daemon");
    if (!origin || (given ? !given->text : inherits) ||
        !realpath(muster_path_beside(m, muster_service_file_of(origin), given ? given->text : "."),
                  path))
        return (struct muster_doc_edit){0};
    const struct muster_doc_edit old = {muster_doc_get(config, "directory"), NULL};
    struct muster_doc *with = (struct muster_doc *)(uintptr_t)muster_doc_copy(config, &old, 1, m);
    muster_doc_append(with, "directory", muster_doc_scalar(path, true, m), m);
    return (struct muster_doc_edit){config, with};
}

/* The same for a group, and for the configs inside it. */
static struct muster_doc_edit pin_group(const struct muster_doc *group, struct muster_memory *m)
{
    const struct muster_doc *configs = muster_field_value(group, "configs");
    const struct muster_doc_edit own = pin(group, false, m);
    struct muster_doc_edit edits[MUSTER_CONFIGS_MAX];
    size_t count = 0;
    if (!configs || configs->children > MUSTER_CONFIGS_MAX || !own.with)
        return own;
    for (const struct muster_doc *one = configs->first; one; one = one->next)
        edits[count++] = pin(one, muster_field_value(group, "directory"), m);
    const struct muster_doc_edit inner = {muster_doc_get(own.with, "configs"),
                                          muster_doc_copy(configs, edits, count, m)};
    return (struct muster_doc_edit){group, muster_doc_copy(own.with, &inner, 1, m)};
}

const struct muster_doc *muster_service_pin_paths(const struct muster_doc *root,
                                                  struct muster_memory *m)
{
    const struct muster_doc *cluster = muster_field_value(root, "cluster");
    const struct muster_doc *config = muster_field_value(cluster, "config");
    const struct muster_doc *configs = muster_field_value(cluster, "configs");
    const struct muster_doc *groups = muster_field_value(cluster, "groups");
    const size_t most = 1 + (configs ? configs->children : 0) + (groups ? groups->children : 0);
    struct muster_doc_edit *edits = muster_memory_take(m, most * sizeof *edits);
    size_t count = 0;
    edits[count++] = pin(config, false, m);
    for (const struct muster_doc *one = configs ? configs->first : NULL; one; one = one->next)
        edits[count++] = pin(one, muster_field_value(config, "directory"), m);
    for (const struct muster_doc *one = groups ? groups->first : NULL; one; one = one->next)
        edits[count++] = pin_group(one, m);
    return muster_doc_copy(root, edits, count, m);
}
