/* SPDX-License-Identifier: Apache-2.0 */
/* The commands of the leader's duty: see duty_commands.h. */
#include "config/daemon/duty_commands.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/fields.h"

#include <stdio.h>
#include <string.h>

/* ---- muster-lead ---- */

/* A copy of a mapping without one key. */
static struct muster_doc *copy_without(const struct muster_doc *mapping, const char *key,
                                       struct muster_memory *m)
{
    struct muster_doc *copy = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    copy->mark = mapping->mark;
    for (const struct muster_doc *one = mapping->first; one; one = one->next)
        if (strcmp(one->key, key) != 0)
            muster_doc_append(copy, one->key, one, m);
    return copy;
}

static struct muster_doc *with_quiet_log(const struct muster_doc *root, struct muster_memory *m)
{
    const struct muster_doc *log = muster_field_value(root, "log");
    struct muster_doc *result = copy_without(root, "log", m);
    if (log && (log->kind != MUSTER_NODE_MAPPING || muster_field_value(log, "level"))) {
        muster_doc_append(result, "log", log, m);
        return result;
    }
    struct muster_doc *quiet =
        log ? copy_without(log, "level", m) : muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append(quiet, "level", muster_doc_scalar("warning", false, m), m);
    muster_doc_append(result, "log", quiet, m);
    return result;
}

const struct muster_doc *muster_live_duty_for_lead(const struct muster_doc *root,
                                                   char *const *program, struct muster_memory *m)
{
    struct muster_doc *result = copy_without(with_quiet_log(root, m), "while_leading", m);
    struct muster_doc *command = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    muster_doc_append(command, NULL, muster_doc_scalar(program[0], true, m), m);
    muster_doc_append(result, "while_leading", command, m);
    const struct muster_doc *on_exit = muster_field_value(root, "on_exit");
    if (!on_exit || (on_exit->text && strcmp(on_exit->text, "stop") == 0)) {
        result = copy_without(result, "on_exit", m);
        muster_doc_append(result, "on_exit", muster_doc_scalar("once", false, m), m);
    }
    return result;
}

/* ---- the file ---- */

char **muster_live_duty_command(const struct muster_doc *list, const char *folder,
                                struct muster_memory *m)
{
    size_t count = 0;
    for (const struct muster_doc *one = list->first; one; one = one->next)
        count++;
    char **argument = muster_memory_take(m, (count + 1) * sizeof *argument), **next = argument;
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        const bool is_relative =
            one == list->first && one->text[0] != '/' && strchr(one->text, '/');
        const char *before = is_relative ? folder : "";
        const size_t size = strlen(before) + strlen(one->text) + 1;
        *next = muster_memory_take(m, size);
        (void)snprintf(*next++, size, "%s%s", before, one->text);
    }
    *next = NULL;
    return argument;
}
