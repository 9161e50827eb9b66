/* SPDX-License-Identifier: Apache-2.0 */
/* Finds test binaries that no longer match their project. A source that is not newer than the
 * binary is taken to be its own, and recorded. A newer one is compared with that record, because a
 * checkout renews all times. */
#include "sim/hosts/native/nodes/native_test_nodes.h"

#include "config/yaml/path_beside.h"
#include "sim/hosts/command/test_runners/cargo_layout.h"
#include "sim/hosts/native/nodes/build_record.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/symbols/code_map.h"

#include <dirent.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct binary {
    const char *directory, *path; /* the working directory, and the file on the host */
    struct timespec built;
    struct muster_memory *memory;
    struct build_record record;
    const char *changed, *newer; /* the first source that differs, and that may; null: none */
};

static const char *in_directory(const char *directory, const char *path, struct muster_memory *m)
{
    return path[0] == '/' ? path : muster_tool_format(m, "%s/%s", directory, path);
}

static bool is_later(struct timespec a, struct timespec b)
{
    return a.tv_sec != b.tv_sec ? a.tv_sec > b.tv_sec : a.tv_nsec > b.tv_nsec;
}

static bool is_newer(const char *path, struct timespec than)
{
    struct stat st;
    return stat(path, &st) == 0 && S_ISREG(st.st_mode) && is_later(st.st_mtim, than);
}

static void check_source(struct binary *b, const char *directory, const char *file)
{
    const char *path = in_directory(directory, file, b->memory);
    struct stat st;
    if (stat(path, &st) != 0 || !S_ISREG(st.st_mode))
        return;
    const enum source_state state = build_record_compare(&b->record, path);
    /* `cp -p` and tar give other content an old time of modification. */
    const bool is_replaced = state == SOURCE_CHANGED && is_later(st.st_ctim, b->built);
    if (!is_later(st.st_mtim, b->built) && !is_replaced) {
        build_record_add(&b->record, path);
        return;
    }
    if (state == SOURCE_CHANGED && !b->changed)
        b->changed = muster_memory_copy(b->memory, file, strlen(file));
    if (state == SOURCE_UNKNOWN && !b->newer)
        b->newer = muster_memory_copy(b->memory, file, strlen(file));
}

/* Build tools do not watch dependencies and system headers, so a rebuild might not help there. */
static void check_named_sources(struct binary *b)
{
    const struct sv_code_map map = sv_code_map_of(b->path, false);
    struct muster_buffer seen = {0};
    for (uint32_t i = 1; i < map.count->functions; i++) {
        const struct sv_code_function *f = &map.functions[i];
        const char *file = map.text + f->file;
        if (!f->is_user || f->is_dependency || strstr(file, "/usr/include/") ||
            (seen.used > 0 && memmem(seen.at, seen.used, &file, sizeof file)))
            continue;
        muster_buffer_append(&seen, &file, sizeof file);
        check_source(b, b->directory, file);
    }
    free(seen.at);
    sv_code_map_release(&map);
}

/* ---- Cargo ---- */

/* The sources in the rule that rustc writes beside a binary, the crate's root first; or "". */
static char *cargo_sources(const char *binary, struct muster_memory *m)
{
    char *rule = muster_tool_read(fopen(muster_tool_format(m, "%s.d", binary), "re"), m);
    const char *list = rule && strstr(rule, ": ") ? strstr(rule, ": ") + strlen(": ") : "";
    return muster_memory_copy(m, list, strcspn(list, "\n"));
}

/* This needs no debug information. Paths are relative to the workspace, a parent directory. */
static void check_cargo_sources(struct binary *b)
{
    char *list = cargo_sources(b->path, b->memory);
    char *root = muster_tool_format(b->memory, "%s", b->directory);
    while (root[0] && access(in_directory(root, "Cargo.lock", b->memory), F_OK) != 0)
        *strrchr(root, '/') = 0;
    for (const char *file; (file = strsep(&list, " "));)
        check_source(b, root, file);
}

/* A program, its tests and its library's tests share one name. Their root files differ, and the
 * fingerprints of tests have a prefix. */
static bool has_same_tests(const struct binary *b, const char *other)
{
    struct muster_memory *m = b->memory;
    const char *ours = cargo_sources(b->path, m), *theirs = cargo_sources(other, m);
    const char *pattern = muster_tool_format(m, "../.fingerprint/*%s/bin-*", strrchr(other, '-'));
    glob_t found = {0};
    const bool is_program = glob(muster_path_beside(m, other, pattern), 0, NULL, &found) == 0;
    globfree(&found);
    return !is_program && strncmp(ours, theirs, strcspn(ours, " ")) == 0;
}

/* Returns the hash of the latest build of the same tests, if that is another. */
static const char *find_cargo_successor(const struct binary *b, bool is_apart)
{
    struct muster_memory *m = b->memory;
    const char *name = muster_path_name(b->path), *found = NULL;
    const char *target = muster_memory_copy(m, name, strlen(name) - strlen(CARGO_HASH));
    const char *builds = muster_path_beside(m, b->path, is_apart ? "../.." : ".");
    const char *pattern = muster_tool_format(m, "%s" CARGO_HASH, is_apart ? "" : target);
    struct stat latest = {.st_mtim = b->built};
    DIR *list = opendir(builds);
    if (!list)
        return NULL;
    for (const struct dirent *e; (e = readdir(list));) {
        const char *other = muster_tool_format(m, "%s/%s", builds, e->d_name);
        if (is_apart)
            other = muster_tool_format(m, "%s/out/%s%s", other, target, e->d_name);
        if (fnmatch(pattern, e->d_name, 0) == 0 && is_newer(other, latest.st_mtim) &&
            has_same_tests(b, other) && stat(other, &latest) == 0)
            found = strrchr(other, '-') + 1;
    }
    closedir(list);
    return found;
}

/* ---- commands ---- */

static const char *check_word(const char *directory, const char *word, const char **ret_doubt,
                              struct muster_memory *m)
{
    struct binary b = {directory, in_directory(directory, word, m), .memory = m};
    struct stat status;
    if (stat(b.path, &status) != 0 || !S_ISREG(status.st_mode) || !(status.st_mode & S_IXUSR))
        return NULL;
    b.built = status.st_mtim;
    const enum cargo_layout layout = cargo_layout_of(b.path);
    const bool is_cargo = layout != CARGO_NONE;
    const char *successor = is_cargo ? find_cargo_successor(&b, layout == CARGO_APART) : NULL;
    if (successor)
        return muster_tool_format(m, "the test binary %s is stale: Cargo has since built it with "
                                     "the hash %s; use that hash throughout `run`",
                                  muster_path_name(word), successor);
    b.record = build_record_open(b.path, m);
    if (is_cargo)
        check_cargo_sources(&b);
    check_named_sources(&b);
    build_record_close(&b.record);
    if (b.changed)
        return muster_tool_format(m, "the test binary %s is stale: %s has changed; rebuild it",
                                  muster_path_name(word), b.changed);
    if (b.newer)
        *ret_doubt = muster_tool_format(m, "%s is newer than the test binary %s; if it has "
                                           "changed, rebuild that",
                                        b.newer, muster_path_name(word));
    return NULL;
}

const char *native_find_stale_binary(const struct muster_scenario *s, const char **ret_doubt,
                                     struct muster_memory *m)
{
    const struct muster_service_config *c;
    const char *problem = NULL;
    char directory[PATH_MAX];
    *ret_doubt = NULL;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++) {
        if (!c->is_test || c->image.name ||
            !realpath(muster_service_directory(c, &c->run, m), directory))
            continue;
        for (const char *const *word = c->run.word; *word && !problem; word++)
            problem = check_word(directory, *word, ret_doubt, m); /* it may follow `env` */
    }
    return problem;
}
