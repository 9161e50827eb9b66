/* SPDX-License-Identifier: Apache-2.0 */
/* See output_checks.h. */
#include "tools/muster/cli/output_checks.h"

#include "config/yaml/path_beside.h"
#include "sim/campaign/finding_file.h"
#include "sim/os/atomic_file.h"
#include "sim/scenario/stored/relocate.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/cli/scenario_file.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEAD_SIZE 8192 /* bytes of a file that tell what it is */

struct named_path {
    struct named_path *next;
    const char *path;
    enum muster_option_path kind;
    int option;
};

/* Of a repeated output, only the last one is written. */
static const struct named_path *list_paths(const struct muster_options *o, struct muster_memory *m)
{
    struct muster_options rest = muster_options_again(o);
    struct named_path *all = NULL;
    const char *value;
    for (int i; (i = muster_options_next(&rest, &value)) != MUSTER_OPTION_END;) {
        enum muster_option_path kind = i < 0 ? MUSTER_PATH_INPUT : o->command->options[i].path;
        for (struct named_path *p = all; p && kind != MUSTER_PATH_INPUT; p = p->next)
            p->kind = p->option == i ? MUSTER_PATH_NONE : p->kind;
        /* The words of a command are checked as part of its scenario. */
        if (!kind || strcmp(value, "-") == 0 || (i < 0 && o->command->operands[0] == '-'))
            continue;
        struct named_path *added = muster_memory_take(m, 2 * sizeof *added);
        struct stat status;
        const bool has_trace =
            kind == MUSTER_PATH_FINDING && (stat(value, &status) != 0 || S_ISREG(status.st_mode));
        added[0] = (struct named_path){has_trace ? &added[1] : all, value, kind, i};
        added[1] =
            (struct named_path){all, muster_finding_trace_path(value, m), MUSTER_PATH_STATE, i};
        all = added;
    }
    return all;
}

static bool is_replaced(const struct named_path *p)
{
    struct stat status;
    return p->kind >= MUSTER_PATH_REPORT && p->kind != MUSTER_PATH_DIRECTORY &&
           (stat(p->path, &status) != 0 || S_ISREG(status.st_mode)); /* unlike /dev/null */
}

/* Neither needs to exist. */
static bool is_same_place(const char *a, const char *b, struct muster_memory *m)
{
    return muster_is_same_file(a, b) ||
           (strcmp(muster_path_name(a), muster_path_name(b)) == 0 &&
            muster_is_same_file(muster_path_beside(m, a, "."), muster_path_beside(m, b, ".")));
}

/* Empty if the file cannot be read. */
static const char *head_of(const char *path, struct muster_memory *m)
{
    char *text = muster_memory_take(m, HEAD_SIZE);
    FILE *in = fopen(path, "re");
    if (in) {
        text[fread(text, 1, HEAD_SIZE - 1, in)] = 0;
        (void)fclose(in);
    }
    return text;
}

static bool is_earlier_finding(const struct named_path *p, const char *head)
{
    return p->kind == MUSTER_PATH_FINDING &&
           (strstr(head, "\nfinding:") || strstr(head, "# Fails: ") == head ||
            strstr(head, "# Found by ") == head || muster_ends_with(p->path, "-shrunk.yaml"));
}

static bool replaces_scenario(const struct named_path *p, struct muster_memory *m)
{
    const char *head = head_of(p->path, m);
    char target[PATH_MAX];
    if (!head[0] || p->kind == MUSTER_PATH_STATE || is_earlier_finding(p, head) ||
        !realpath(p->path, target))
        return false;
    return muster_may_be_scenario(target)
               ? muster_is_scenario_file(target, false)
               : strstr(muster_path_name(target), ".inc.") || strstr(head, "\nduration:");
}

static int check_conflicts(const struct muster_options *o, const struct named_path *p,
                           const struct named_path *all, struct muster_memory *m)
{
    const struct muster_option *x = &o->command->options[p->option];
    const bool is_scenario = replaces_scenario(p, m);
    if (is_scenario && p->kind == MUSTER_PATH_REPORT)
        return muster_options_usage(o, "'%s' is a scenario: name another file for the report",
                                    p->path);
    for (const struct named_path *other = all; other; other = other->next) {
        if (other == p || !other->kind || !is_same_place(p->path, other->path, m))
            continue;
        if (other->kind != MUSTER_PATH_INPUT)
            return muster_options_usage(o, "'%s' and '%s' would both write '%s'",
                                        o->command->options[other->option].name, x->name, p->path);
        if (x->path != MUSTER_PATH_STATE)
            return muster_options_usage(o, "'%s' is the %s itself: name another file", p->path,
                                        other->option >= 0                ? "input"
                                        : muster_may_be_scenario(p->path) ? "scenario"
                                                                          : "trace");
    }
    if (is_scenario)
        return muster_options_usage(o, "'%s' is a scenario, not a finding: name another file",
                                    p->path);
    return 0;
}

int muster_output_directory(const char *path)
{
    struct stat status;
    muster_make_parents(path);
    const int error = mkdir(path, 0777) == 0 ? 0 : errno;
    if (stat(path, &status) != 0 || !S_ISDIR(status.st_mode))
        muster_options_say("cannot create directory '%s': %s", path, strerror(error));
    else if (access(path, W_OK | X_OK) != 0)
        muster_options_say("cannot write into directory '%s': %s", path, strerror(errno));
    else
        return 0;
    return MUSTER_EXIT_IO;
}

static int check_writable(const char *path, struct muster_memory *m)
{
    struct stat status;
    muster_make_parents(path);
    const bool exists = stat(path, &status) == 0;
    errno = EISDIR;
    if (!(exists && S_ISDIR(status.st_mode)) &&
        access(exists ? path : muster_path_beside(m, path, "."), W_OK) == 0)
        return 0;
    muster_options_say("cannot write '%s': %s", path, strerror(errno));
    return MUSTER_EXIT_IO;
}

int muster_outputs_check(const struct muster_options *o)
{
    struct muster_memory m = {0};
    const struct named_path *all = list_paths(o, &m);
    int code = 0;
    for (const struct named_path *p = all; p && code == 0; p = p->next) {
        if (p->kind >= MUSTER_PATH_REPORT)
            code = p->kind == MUSTER_PATH_DIRECTORY ? muster_output_directory(p->path)
                                                    : check_writable(p->path, &m);
        if (code == 0 && is_replaced(p))
            code = check_conflicts(o, p, all, &m);
    }
    muster_memory_free(&m);
    return code;
}

/* ---- the files of a scenario ---- */

static bool has_source(const struct muster_sources *sources, const char *path)
{
    for (const struct muster_source *one = sources->first; one; one = one->next)
        if (muster_is_same_file(muster_source_file(one), path))
            return true;
    return false;
}

static bool names_file(const struct muster_doc *node, const char *path, struct muster_memory *m)
{
    bool found =
        node->text && node->mark.source &&
        muster_is_same_file(muster_path_beside(m, node->mark.source->path, node->text), path);
    for (const struct muster_doc *one = node->first; one && !found; one = one->next)
        found = names_file(one, path, m);
    return found;
}

/* `--process` and `--with` take names out of the loaded scenario, but its file still needs them. */
static bool names_file_as_written(const struct muster_scenario *s, const char *path,
                                  struct muster_memory *m)
{
    struct muster_sources sources = {0};
    struct muster_diagnostics *ignored = muster_memory_take(m, sizeof *ignored);
    struct stat status;
    if (stat(s->path, &status) != 0 || !S_ISREG(status.st_mode))
        return false; /* a pipe cannot be read again */
    const struct muster_doc *root = muster_scenario_resolve(s->path, &sources, m, ignored);
    const bool found = root && (has_source(&sources, path) || names_file(root, path, m));
    muster_sources_free(&sources);
    return found;
}

static bool is_used(const struct muster_scenario *s, const struct named_path *p,
                    struct muster_memory *m)
{
    if (has_source(&s->sources, p->path))
        return true;
    /* Any word may name a program's file, but also a report that the program writes itself. */
    const char *head = head_of(p->path, m);
    return !strchr("<{", head[0]) && !is_earlier_finding(p, head) &&
           (names_file(s->root, p->path, m) || names_file_as_written(s, p->path, m));
}

int muster_outputs_spare(const struct muster_options *o, const struct muster_scenario *s)
{
    struct muster_memory m = {0};
    const struct named_path *p = s ? list_paths(o, &m) : NULL;
    while (p && !(p->kind != MUSTER_PATH_STATE && is_replaced(p) && is_used(s, p, &m)))
        p = p->next;
    const int code = p ? muster_options_usage(o, "'%s' would replace '%s', which the run needs",
                                              o->command->options[p->option].name, p->path)
                       : 0;
    muster_memory_free(&m);
    return code;
}
