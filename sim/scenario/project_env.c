/* SPDX-License-Identifier: Apache-2.0 */
/* See project_env.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "sim/scenario/project_env.h"

#include "config/yaml/saved_text.h"
#include "sim/document/document_parts.h"
#include "sim/hosts.h"
#include "sim/scenario/env_file.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct reading {
    struct muster_doc *variables, *directories; /* the latter are keys, and have been read */
    struct muster_memory *memory;
};

static void add_variables(struct reading *x, const char *text)
{
    for (const struct muster_env_variable *v = muster_env_file_parse(text, x->memory); v;
         v = v->next)
        muster_doc_append(x->variables, v->name ? v->name : "",
                          muster_doc_scalar(v->value, true, x->memory), x->memory);
}

/* The first word of a line, without the quotes and escapes that a shell removes. */
static const char *shell_word(const char *at, struct muster_memory *m)
{
    char *word = muster_memory_take(m, strlen(at) + 1), *to = word;
    for (char quote = 0; *at && (quote || !strchr(" \t;", *at)); at++) {
        if (quote ? *at == quote : strchr("'\"", *at) != NULL) {
            quote = quote ? 0 : *at;
            continue;
        }
        at += *at == '\\' && at[1] && (!quote || (quote == '"' && strchr("\"\\$`", at[1])));
        *to++ = *at;
    }
    return word;
}

/* A shell that sources the file reads other values than a library does, and an assignment that was
 * commented out still has its secret. */
static void add_other_readings(struct reading *x, const char *text)
{
    static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
    for (const char *next = text; *(next += strspn(next, " \t\r\n"));) {
        const char *line = muster_memory_copy(x->memory, next, strcspn(next, "\r\n"));
        const char *name = line + strspn(line, "# \t");
        next += strlen(line);
        if (strncmp(name, "export ", strlen("export ")) == 0)
            name += strlen("export") + strspn(name + strlen("export"), " \t");
        const size_t size = strspn(name, letters);
        if (size == 0 || name[size + strspn(name + size, " \t")] != '=')
            continue;
        if (*line == '#')
            add_variables(x, name);
        if (name[size] == '=' && strpbrk(name, "'\"\\"))
            muster_doc_append(
                x->variables, muster_memory_copy(x->memory, name, size),
                muster_doc_scalar(shell_word(name + size + 1, x->memory), true, x->memory),
                x->memory);
    }
}

static void read_file(struct reading *x, const char *path)
{
    struct muster_sources sources = {0};
    struct muster_source *file = muster_source_open(&sources, path, &(struct muster_diagnostics){0},
                                                    (struct muster_mark){0});
    if (file) {
        (void)muster_saved_text_tidy(file->text, file->size);
        add_variables(x, file->text);
        add_other_readings(x, file->text);
    }
    muster_sources_free(&sources);
}

static int is_wanted(const struct dirent *entry)
{
    return strncmp(entry->d_name, ".env", strlen(".env")) == 0 ||
           (entry->d_name[0] != '.' && (entry->d_type == DT_DIR || entry->d_type == DT_UNKNOWN));
}

/* The order of the values shows in their masks, so it must not depend on the file system. */
static int by_name(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

/* directory: ends with a slash. */
static void read_directory(struct reading *x, const char *directory, bool descends)
{
    struct dirent **entries = NULL;
    const int count = scandir(directory, &entries, is_wanted, by_name);
    for (int i = 0; i < count; i++) {
        const char *path = muster_text_joined(directory, entries[i]->d_name, x->memory);
        if (entries[i]->d_name[0] == '.')
            read_file(x, path);
        else if (descends)
            read_directory(x, muster_text_joined(path, "/", x->memory), false);
        free(entries[i]);
    }
    free(entries);
}

/* Read the directories above the first `size` bytes of a path, if one of them, or that directory
 * itself, is the top of a checkout. Returns whether it is so. */
static bool read_parents(struct reading *x, const char *path, size_t size)
{
    const char *directory = muster_memory_copy(x->memory, path, size);
    if (access(muster_text_joined(directory, "/.git", x->memory), F_OK) == 0)
        return true;
    const char *slash = strrchr(directory, '/');
    if (!slash || !read_parents(x, path, (size_t)(slash - directory)))
        return false;
    read_directory(x, muster_memory_copy(x->memory, path, (size_t)(slash + 1 - directory)), false);
    return true;
}

static void read_for(struct reading *x, const struct muster_doc *node)
{
    if (node->key && strcmp(node->key, "directory") == 0 && node->text && node->text[0] == '/' &&
        !muster_doc_get(x->directories, node->text)) {
        muster_doc_append(x->directories, node->text, node, x->memory);
        read_directory(x, muster_text_joined(node->text, "/", x->memory), true);
        (void)read_parents(x, node->text, strlen(node->text));
    }
    for (const struct muster_doc *one = node->first; one; one = one->next)
        read_for(x, one);
}

const struct muster_doc *muster_project_env(const struct muster_doc *root, struct muster_memory *m)
{
    struct reading x = {muster_doc_collection(MUSTER_NODE_MAPPING, m),
                        muster_doc_collection(MUSTER_NODE_MAPPING, m), m};
    const struct muster_host *host = muster_host_named("command");
    if (host->pin_paths)
        read_for(&x, muster_doc_get(host->pin_paths(root, m), "cluster"));
    return x.variables;
}
