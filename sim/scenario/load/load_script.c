/* SPDX-License-Identifier: Apache-2.0 */
/* The script of the members: a file beside the scenario, or a text in it. */
#include "sim/scenario/load/scenario_inside.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/near_file.h"
#include "config/yaml/path_beside.h"
#include "config/yaml/source_text.h"
#include "sim/scenario/load/load_workload.h"
#include "sim/scenario/script_modules.h"

#include <string.h>

#define SCRIPT_SIZE_MAX ((size_t)2 << 20) /* the most that a finding can embed as one YAML text */

const char *script_process_name(const char *process)
{
    const struct muster_host *host = muster_host_named(process);
    return host->process ? host->process->name : process;
}

bool is_script_file(const char *process)
{
    return strcmp(script_process_name(process), process) != 0;
}

const char *near_script(struct loader *l, const struct muster_doc *process)
{
    const char *from = process->mark.source ? process->mark.source->path : "";
    if (l->sources->sealed)
        return NULL;
    const char *path = muster_path_beside(&l->memory, from, process->text);
    const char *near = NULL;
    for (const struct muster_host *const *h = muster_hosts; *h && !near; h++)
        near = (*h)->script_suffix ? muster_near_file(&l->memory, path, (*h)->script_suffix) : NULL;
    return near ? muster_path_beside(&l->memory, process->text, near) : NULL;
}

/* The text of a block behind '|' begins in the next line, every other in its own. */
static bool is_block(const struct muster_doc *node)
{
    return node->mark.source && node->mark.column > 0 && *muster_mark_character(node->mark) == '|';
}

/* Where the script stands; false after a complaint. */
static bool find_text(struct loader *l, const struct muster_doc *cluster,
                      struct muster_script_text *text)
{
    const struct muster_doc *process = muster_field_value(cluster, "process"),
                            *inside = muster_field_value(cluster, "script");
    assert(process || inside);
    if (process && process->text && is_script_file(process->text)) {
        const char *path =
            muster_path_beside(&l->memory, process->mark.source->path, process->text);
        if (inside)
            COMPLAIN(l, inside->key_mark, "'%.60s' is the script; 'script' needs 'process: lua'",
                     process->text);
        text->file = muster_source_open_text(l->sources, path, l->d, process->mark);
        const char *near = text->file ? NULL : near_script(l, process);
        if (near)
            muster_complain(l->d, MUSTER_SEVERITY_NOTE, process->mark, "did you mean '%.60s'?",
                            near);
        text->line = 1;
        text->text = text->file ? muster_source_tidy_text(text->file, &l->memory) : NULL;
        text->size = text->file ? strlen(text->text) : 0;
        return text->file && !inside;
    }
    if (!inside) {
        COMPLAIN(l, process->mark,
                 "where is the script? write process: FILE.lua, or 'script: |' "
                 "and the text beside 'process'");
        return false;
    }
    if (muster_doc_expect(inside, MUSTER_NODE_SCALAR, "the text of a script", l->d) != 0)
        return false;
    if (is_script_file(inside->text) && !strpbrk(inside->text, " \n=") && inside->text[0] != '-') {
        COMPLAIN(l, inside->mark, "'script' takes Lua code; for that file, write: require '%.*s'",
                 (int)(strrchr(inside->text, '.') - inside->text), inside->text);
        return false;
    }
    /* Of a text in quotes the lines are not those of the file. */
    bool is_folded = !is_block(inside) && strchr(inside->text, '\n');
    *text =
        (struct muster_script_text){.file = inside->mark.source,
                                    .name = is_folded ? "script" : NULL,
                                    .line = is_folded ? 1 : inside->mark.line + is_block(inside),
                                    .text = inside->text,
                                    .size = strlen(inside->text)};
    return true;
}

void load_script(struct loader *l, const struct muster_doc *cluster)
{
    const struct muster_host *host = muster_host_of(l->s);
    const struct muster_doc *script = muster_field_value(cluster, "script");
    struct muster_script_text text = {0};
    if (!host->load) /* real daemons are checked like the simulated core */
        host = muster_host_named("muster");
    const struct muster_doc *modules = muster_field_value(cluster, "modules");
    const bool has_script = script || host->script_suffix;
    if (modules && !has_script)
        COMPLAIN(l, modules->key_mark, "'modules' needs a Lua script");
    if (modules && muster_doc_expect(modules, MUSTER_NODE_MAPPING, "modules by name", l->d) == 0)
        for (const struct muster_doc *one = modules->first; one; one = one->next)
            muster_doc_expect(one, MUSTER_NODE_SCALAR, "the text of a module", l->d);
    if (!has_script || !find_text(l, cluster, &text))
        return;
    const char *path = text.file ? text.file->path : "";
    text.modules = muster_script_modules(text.text, path, modules, l->sources, &l->memory);
    size_t largest = text.size;
    for (const struct muster_script_module *one = text.modules; one; one = one->next)
        largest = one->size > largest ? one->size : largest;
    if (largest > SCRIPT_SIZE_MAX)
        COMPLAIN(l, cluster->mark, "a Lua file has more than 2 MiB; split it into modules");
    else
        host->load(l->s, &text, &l->memory, l->d);
}

/* ---- a scenario that needs no other file ---- */

static const struct muster_doc *inline_modules(const struct muster_doc *root, const char *script,
                                               const char *path, struct muster_sources *sources,
                                               struct muster_memory *m)
{
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    const struct muster_doc_edit old = {muster_doc_get(cluster, "modules"), NULL};
    const struct muster_script_module *one =
        muster_script_modules(script, path, old.at, sources, m);
    if (!one)
        return root;
    struct muster_doc *modules = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (; one; one = one->next)
        muster_doc_append(modules, one->name, muster_doc_scalar(one->text, true, m), m);
    struct muster_doc *with = (struct muster_doc *)(uintptr_t)muster_doc_copy(cluster, &old, 1, m);
    muster_doc_append(with, "modules", modules, m);
    return muster_doc_copy(root, &(struct muster_doc_edit){cluster, with}, 1, m);
}

const struct muster_doc *inline_script(const struct muster_doc *root,
                                       struct muster_sources *sources, struct muster_memory *m,
                                       struct muster_diagnostics *d)
{
    root = inline_model(root, sources, m, d);
    const struct muster_doc *cluster = muster_field_value(root, "cluster"),
                            *process = muster_field_value(cluster, "process");
    const struct muster_doc *script = muster_field_value(cluster, "script");
    if (script && script->text && script->mark.source)
        root = inline_modules(root, script->text, script->mark.source->path, sources, m);
    if (!process || process->kind != MUSTER_NODE_SCALAR)
        return root;
    const struct muster_host *host = muster_host_named(process->text);
    if (!is_script_file(process->text))
        return host->pin_paths ? host->pin_paths(root, m) : root;
    const char *path = muster_path_beside(m, process->mark.source->path, process->text);
    const struct muster_source *file = muster_source_open_text(sources, path, d, process->mark);
    if (!file)
        return root;
    struct muster_doc *kind = muster_doc_scalar(script_process_name(process->text), false, m);
    kind->mark = process->mark;
    const struct muster_doc_edit name = {process, kind};
    struct muster_doc *with = (struct muster_doc *)(uintptr_t)muster_doc_copy(cluster, &name, 1, m);
    const char *text = muster_source_tidy_text(file, m);
    muster_doc_append(with, "script", muster_doc_scalar(text, true, m), m);
    const struct muster_doc_edit whole = {cluster, with};
    return inline_modules(muster_doc_copy(root, &whole, 1, m), text, path, sources, m);
}
