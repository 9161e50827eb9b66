/* SPDX-License-Identifier: Apache-2.0 */
/* A scenario with another script in place of its process, changed where the name stands: all lines
 * keep their numbers, and a trace has the change in it. */
#include "sim/scenario/load/scenario_inside.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/path_beside.h"
#include "config/yaml/source_text.h"
#include "sim/scenario/script_modules.h"

#include <stdio.h>
#include <string.h>

/* Bytes of a name as it is written, with its quotes. */
static size_t written_length(const char *at)
{
    if (*at != '\'' && *at != '"')
        return strcspn(at, " ,}#\r\n");
    const char *end = strchr(at + 1, *at);
    return end ? (size_t)(end - at) + 1 : strlen(at);
}

/* The file that says which process it is, with another name in it. */
static void write_name(struct muster_sources *to, const struct muster_doc *process,
                       const char *name, struct muster_memory *m)
{
    const struct muster_source *from = process->mark.source;
    const size_t at = (size_t)(muster_mark_character(process->mark) - from->text);
    const size_t old = written_length(from->text + at);
    const size_t size = from->size - old + strlen(name) + 2;
    char *text = muster_memory_take(m, size + 1);
    snprintf(text, size + 1, "%.*s'%s'%s", (int)at, from->text, name, from->text + at + old);
    muster_source_add(to, from->path, text, size);
}

/* Keep where the script came from, for reports of a trace. */
static void add_option(struct muster_sources *sources, const char *script, struct muster_memory *m)
{
    const size_t size = sizeof MUSTER_SOURCE_PROCESS + strlen(script);
    char *name = muster_memory_take(m, size);
    snprintf(name, size, MUSTER_SOURCE_PROCESS "%s", script);
    muster_source_add(sources, name, "", 0);
}

bool process_is_replaced(const struct muster_sources *sources)
{
    for (const struct muster_source *one = sources->first; one; one = one->next)
        if (strncmp(one->path, MUSTER_SOURCE_PROCESS, strlen(MUSTER_SOURCE_PROCESS)) == 0)
            return true;
    return false;
}

const struct muster_doc *drop_replaced_script(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    const struct muster_doc_edit edits[] = {{muster_doc_get(cluster, "script"), NULL},
                                            {muster_doc_get(cluster, "modules"), NULL}};
    if (!edits[0].at || !process_is_replaced(l->sources))
        return root;
    return muster_doc_copy(root, edits, 2, &l->memory);
}

bool muster_scenario_replace_process(const char *path, const char *script,
                                     struct muster_sources *sources, struct muster_diagnostics *d)
{
    const struct muster_mark nowhere = {0};
    struct muster_sources read = {0}, scripts = {0};
    struct muster_memory memory = {0};
    struct loader *l = muster_memory_take(&memory, sizeof *l);
    const struct muster_diagnostics before = *d;
    *l = (struct loader){.d = d};
    const struct muster_doc *root = read_files(l, path, &read);
    const struct muster_doc *process =
        root ? muster_field_value(muster_field_value(root, "cluster"), "process") : NULL;
    const struct muster_source *text = muster_source_open_text(&scripts, script, d, nowhere);
    const char *name = muster_path_name(script);
    if (root && (!process || process->kind != MUSTER_NODE_SCALAR))
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, path, 0,
                           "names no process that a script could replace");
    bool good = process && process->kind == MUSTER_NODE_SCALAR && text;
    if (good) {
        const char *beside = muster_path_beside(&memory, process->mark.source->path, name);
        write_name(sources, process, name, &memory);
        muster_source_add(sources, beside, text->text, text->size);
        for (const struct muster_script_module *m =
                 muster_script_modules(text->text, script, NULL, &scripts, &memory);
             m; m = m->next)
            muster_source_add(sources, muster_path_beside(&memory, beside, m->path), m->text,
                              m->size);
        add_option(sources, script, &memory);
        *d = before; /* they would point into `read`; the load repeats those that still apply */
    }
    muster_memory_join(&memory, &l->memory);
    if (good)
        muster_sources_free(&read);
    else
        *sources = read; /* complaints point into them */
    muster_sources_free(&scripts);
    muster_memory_free(&memory);
    return good;
}
