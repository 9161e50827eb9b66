/* SPDX-License-Identifier: Apache-2.0 */
/* Finds scenarios in folders, in an order that does not depend on the file system. */
#include "reports/report.h"
#include "sim/os/atomic_file.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/standard_input.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define DEPTH_MAX 32

static bool has_path(const struct muster_paths *p, size_t among, const char *path)
{
    for (size_t i = 0; i < among; i++)
        if (strcmp(p->at[i], path) == 0)
            return true;
    return false;
}

static int out_of_memory(void)
{
    muster_options_say("out of memory");
    return MUSTER_EXIT_INTERNAL;
}

/* Add a path to the list, which then owns it, unless it is among the first so many. */
static int append_unless_among(struct muster_paths *p, size_t among, char *path)
{
    if (!path)
        return out_of_memory();
    if (has_path(p, among, path)) {
        free(path);
        return 0;
    }
    if (p->count == p->capacity) {
        size_t larger = p->capacity ? 2 * p->capacity : 64;
        char **moved = realloc(p->at, larger * sizeof *moved);
        if (!moved) {
            free(path);
            return out_of_memory();
        }
        p->at = moved;
        p->capacity = larger;
    }
    p->at[p->count++] = path;
    return 0;
}

static int append(struct muster_paths *p, char *path)
{
    return append_unless_among(p, p->count, path);
}

static char *join(const char *folder, const char *name)
{
    char *path;
    const char *slash = muster_ends_with(folder, "/") ? "" : "/";
    return asprintf(&path, "%s%s%s", folder, slash, name) < 0 ? NULL : path;
}

/* What a folder has. */
struct found {
    struct muster_paths scenarios, others;
    struct muster_paths links;   /* to folders */
    struct muster_paths visited; /* the real paths of folders */
    bool configs;
};

static int add_files(struct found *found, const char *folder, int depth);

static int add_entry(struct found *found, char *path, int depth)
{
    struct stat st;
    if (lstat(path, &st) == 0 && S_ISDIR(st.st_mode)) {
        int error = add_files(found, path, depth + 1);
        free(path);
        return error;
    }
    if (stat(path, &st) == 0 && S_ISDIR(st.st_mode))
        return append(&found->links, path);
    if (!muster_may_be_scenario(path)) {
        free(path);
        return 0;
    }
    if (muster_is_scenario_file(path, found->configs))
        return append_unless_among(&found->scenarios, 0, path);
    return append(&found->others, path);
}

static int add_files(struct found *found, const char *folder, int depth)
{
    DIR *dir = depth < DEPTH_MAX ? opendir(folder) : NULL;
    if (!dir) {
        muster_options_say("cannot read directory '%s': %s", folder,
                           depth < DEPTH_MAX ? strerror(errno) : "the tree is nested too deeply");
        return MUSTER_EXIT_IO;
    }
    const size_t visited = found->visited.count;
    int error = append(&found->visited, realpath(folder, NULL));
    const bool is_new = found->visited.count > visited;
    const struct dirent *entry;
    while (is_new && (entry = readdir(dir))) {
        if (entry->d_name[0] == '.')
            continue;
        char *path = join(folder, entry->d_name);
        error = muster_more_severe(error, path ? add_entry(found, path, depth) : out_of_memory());
    }
    closedir(dir);
    return error;
}

static int compare(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static void sort(struct muster_paths *p)
{
    if (p->count > 0)
        qsort(p->at, p->count, sizeof *p->at, compare);
}

/* Whether a link leads to a folder that contains `top`, a real path. */
static bool leads_above(const char *link, const char *top)
{
    char *target = realpath(link, NULL);
    const size_t size = target ? strlen(target) : 0;
    const bool above = target && strncmp(target, top, size) == 0 && (size == 1 || top[size] == '/');
    free(target);
    return above;
}

/* Links come last and in order, so that a folder with several names always gets the same one. */
static int add_linked(struct found *found)
{
    struct muster_paths *links = &found->links;
    int error = 0;
    for (size_t i = 0; i < links->count; i++) {
        qsort(links->at + i, links->count - i, sizeof *links->at, compare);
        if (leads_above(links->at[i], found->visited.at[0]))
            muster_options_say("'%s' is skipped: it links to a parent directory", links->at[i]);
        else
            error = muster_more_severe(error, add_files(found, links->at[i], 0));
    }
    muster_paths_free(links);
    muster_paths_free(&found->visited);
    return error;
}

/* Say which files are left alone. */
static void name_others(struct muster_paths *others)
{
    sort(others);
    if (others->count == 1)
        muster_options_say("'%s' is skipped: a scenario needs 'version' and 'duration'",
                           others->at[0]);
    if (others->count > 1)
        muster_options_say("'%s' and %zu more are skipped: a scenario needs "
                           "'version' and 'duration'",
                           others->at[0], others->count - 1);
}

/* Add the scenarios in a folder. some: it is an error if there are none. */
static int add_folder(struct muster_paths *p, const char *path, bool some)
{
    struct found found = {.configs = p->configs};
    int error = add_files(&found, path, 0);
    error = muster_more_severe(error, add_linked(&found));
    if (some)
        name_others(&found.others);
    if (!error && found.scenarios.count == 0 && some) {
        muster_options_say("no scenarios in directory '%s' (looked for *.yaml, *.yml and *.json)",
                           path);
        error = MUSTER_EXIT_USAGE;
    }
    sort(&found.scenarios);
    const size_t earlier = p->count; /* its own files differ, and a merge has very many */
    for (size_t i = 0; i < found.scenarios.count; i++) {
        int failed = append_unless_among(p, earlier, found.scenarios.at[i]);
        error = muster_more_severe(error, failed);
    }
    free(found.scenarios.at);
    muster_paths_free(&found.others);
    return error;
}

int muster_paths_add_some(struct muster_paths *p, const char *folder)
{
    return add_folder(p, folder, false);
}

int muster_paths_add(struct muster_paths *p, const char *path)
{
    struct stat st;
    if (muster_input_is(path))
        return append(p, strdup(path));
    if (stat(path, &st) != 0) {
        muster_options_say("cannot read '%s': %s", path, strerror(errno));
        return MUSTER_EXIT_IO;
    }
    if (!S_ISDIR(st.st_mode)) {
        if (!muster_ends_with(path, ".inc.yaml"))
            return append(p, strdup(path));
        muster_options_say("'%s' can only be included by scenarios, not run by itself", path);
        return MUSTER_EXIT_USAGE;
    }
    return add_folder(p, path, true);
}

void muster_paths_free(struct muster_paths *p)
{
    for (size_t i = 0; i < p->count; i++)
        free(p->at[i]);
    free(p->at);
    *p = (struct muster_paths){.at = NULL};
}

bool muster_is_same_file(const char *a, const char *b)
{
    struct stat x, y;
    return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

FILE *muster_output_open(const char *path)
{
    FILE *out = strcmp(path, "-") == 0 ? stdout : muster_output_begin(path);
    if (!out)
        muster_options_say("cannot write '%s': %s", path, strerror(errno));
    return out;
}

int muster_output_close(FILE *out, const char *path)
{
    if (out == stdout)
        return 0; /* muster_main checks standard output */
    if (muster_output_finish(out, path))
        return 0;
    muster_options_say("cannot write '%s': %s", path, strerror(errno));
    return MUSTER_EXIT_IO;
}
