/* SPDX-License-Identifier: Apache-2.0 */
/* See script_modules.h. */
#include "sim/scenario/script_modules.h"

#include "config/yaml/path_beside.h"
#include "config/yaml/source_text.h"

#include <string.h>

#define NAME_BYTES "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./"

struct finder {
    const char *path;
    struct muster_sources *sources;
    struct muster_memory *memory;
    const struct muster_script_module *first, **end;
};

/* "a.b" is in a/b.lua. No dot is left, so the path cannot lead to a parent directory. */
static const char *path_of(const char *name, struct muster_memory *m)
{
    const size_t size = strlen(name);
    char *path = muster_memory_take(m, size + sizeof ".lua");
    for (size_t i = 0; i < size; i++)
        path[i] = (char)(name[i] == '.' ? '/' : name[i]);
    memcpy(path + size, ".lua", sizeof ".lua");
    return path;
}

static void add(struct finder *f, const char *name, const char *text, size_t size)
{
    struct muster_script_module *m = muster_memory_take(f->memory, sizeof *m);
    *m = (struct muster_script_module){NULL, name, path_of(name, f->memory), text, size};
    *f->end = m;
    f->end = &m->next;
}

static void add_file(struct finder *f, const char *name)
{
    for (const struct muster_script_module *m = f->first; m; m = m->next)
        if (strcmp(m->name, name) == 0)
            return;
    struct muster_diagnostics ignored = {0};
    const char *path = muster_path_beside(f->memory, f->path, path_of(name, f->memory));
    const struct muster_source *file =
        muster_source_open_text(f->sources, path, &ignored, (struct muster_mark){0});
    const char *text = file ? muster_source_tidy_text(file, f->memory) : NULL;
    if (text)
        add(f, name, text, strlen(text));
}

static void scan(struct finder *f, const char *at)
{
    while ((at = strstr(at, "require"))) {
        at += strlen("require");
        at += strspn(at, " \t\r\n(,"); /* the comma is for pcall(require, "name") */
        const size_t size = *at == '"' || *at == '\'' ? strspn(at + 1, NAME_BYTES) : 0;
        if (size > 0 && at[size + 1] == *at && at[1] != '.' && at[1] != '/')
            add_file(f, muster_memory_copy(f->memory, at + 1, size));
    }
}

const struct muster_script_module *muster_script_modules(const char *script, const char *path,
                                                         const struct muster_doc *embedded,
                                                         struct muster_sources *sources,
                                                         struct muster_memory *m)
{
    struct finder f = {path, sources, m, NULL, &f.first};
    for (const struct muster_doc *one = embedded ? embedded->first : NULL; one; one = one->next)
        if (one->key && one->text)
            add(&f, one->key, one->text, strlen(one->text));
    scan(&f, script);
    for (const struct muster_script_module *one = f.first; one; one = one->next)
        scan(&f, one->text);
    return f.first;
}
