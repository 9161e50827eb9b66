/* SPDX-License-Identifier: Apache-2.0 */
/* Names or keeps the files that a suite writes, such as its reports and coverage. They stay in the
 * simulation, so CI would upload those of an earlier run, or none.
 *
 * Collected files wait in an archive until the search is over, since later runs could see them. */
#include "tools/muster/test/test_command.h"

#include "config/yaml/inert_text.h"
#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/supervisor.h"

#include <ctype.h>
#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#ifndef __linux__
extern char **environ;
#endif

#define SHOWN_MAX 8

/* In the archive, the name and the content follow it. */
struct archived_file {
    uint64_t name_size, size;
};

/* What follows a directory in a path, from the slash on; null if the path is not below it. */
static const char *below(const char *path, const char *directory)
{
    const size_t size = strlen(directory);
    return strncmp(path, directory, size) == 0 && path[size] == '/' ? path + size : NULL;
}

/* ---- following the run ---- */

/* The index of the first path that does not precede this one. */
static size_t position_of(const struct test_files *files, const char *path)
{
    size_t low = 0;
    for (size_t high = files->count; low < high;) {
        const size_t middle = low + (high - low) / 2;
        if (strcmp(files->paths[middle], path) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static void add_path(struct test_files *files, const char *path)
{
    const size_t i = position_of(files, path);
    if (i < files->count && strcmp(files->paths[i], path) == 0)
        return;
    if (files->count == files->capacity) {
        files->capacity = 2 * files->capacity + 64;
        const char **larger = muster_memory_take(&files->memory, files->capacity * sizeof *larger);
        for (size_t k = 0; k < files->count; k++)
            larger[k] = files->paths[k];
        files->paths = larger;
    }
    memmove(files->paths + i + 1, files->paths + i, (files->count++ - i) * sizeof *files->paths);
    files->paths[i] = muster_memory_copy(&files->memory, path, strlen(path));
}

/* A directory takes its files along. */
static void add_renamed(struct test_files *files, const char *from, const char *to)
{
    struct muster_memory m = {0};
    add_path(files, to);
    for (size_t i = position_of(files, muster_text_joined(from, "/", &m));
         i < files->count && below(files->paths[i], from) && !below(to, from);) {
        const char *old = files->paths[i];
        add_path(files, muster_text_joined(to, below(old, from), &m));
        i = position_of(files, old) + 1;
    }
    muster_memory_free(&m);
}

void test_files_see(struct test_files *files, const struct muster_record *r)
{
    char path[2 * PATH_MAX];
    if (!muster_event_is_file(r->kind) || r->kind == MUSTER_EVENT_FILE_REMOVED)
        return;
    snprintf(path, sizeof path, "%.*s", (int)r->data.size, (const char *)r->data.at);
    const size_t target = r->file_renamed.old_length + strlen(" -> ");
    if (r->kind != MUSTER_EVENT_FILE_RENAMED) {
        add_path(files, path);
    } else if (target < strlen(path)) {
        path[r->file_renamed.old_length] = 0;
        add_renamed(files, path, path + target);
    }
}

/* ---- choosing files ---- */

static bool matches_any(const char *text, const char *const *patterns)
{
    while (*patterns && fnmatch(*patterns, text, 0) != 0)
        patterns++;
    return *patterns != NULL;
}

static bool is_in_cache(const char *path)
{
    static const char *const caches[] = {"*/__pycache__/*",  "*/.cache/*",      "*/.*_cache/*",
                                         "*/node_modules/*", "*/.hypothesis/*", "*/.git/*",
                                         "*/.gradle/*",      "*/.npm/*",        NULL};
    return matches_any(path, caches);
}

/* Whether a text has the start of a path as a name of its own, perhaps with a pattern like %p. */
static bool names_start_of(const char *text, const char *path)
{
    for (const char *at = text; (at = strchr(at, '/')); at++) {
        size_t size = 0;
        while (at[size] && at[size] == path[size])
            size++;
        const bool is_whole = strchr(" \t\n,;'\"", at[size]) &&
                              (strchr("/.", path[size]) || path[size - 1] == '/');
        if ((at == text || strchr(" =:>,'\"", at[-1])) && (is_whole || at[size] == '%') &&
            strncmp(path, "/tmp/", size) != 0)
            return true;
    }
    return false;
}

static bool is_named(const struct test_search *x, const char *path)
{
    static const char *const general[] = {"*HOME=*", "*PWD=*",    "*TMP*=*", "*TEMP*=*",
                                          "XDG_*",   "*CACHE*=*", "*ROOT=*", NULL};
    for (char *const *word = x->request.command + 1; *word; word++)
        if (names_start_of(*word, path))
            return true;
    for (char *const *variable = environ; *variable; variable++)
        if (names_start_of(*variable, path) && !matches_any(*variable, general))
            return true;
    return false;
}

/* A file's path on the host, relative if it is in the working directory. Null if it is in a cache,
 * or outside the project and named by no argument or variable. */
static const char *name_of(struct test_files *files, const struct test_search *x, const char *path)
{
    const char *rest = below(path, MUSTER_SUPERVISOR_PROJECT);
    if (rest)
        path = muster_text_joined(files->project, rest, &files->memory);
    if (is_in_cache(rest ? rest : path) || (!rest && !is_named(x, path)))
        return NULL;
    return below(path, x->directory) ? below(path, x->directory) + 1 : path;
}

/* ---- at the end of the run ---- */

/* Reports name sources by their paths on the node, where no later tool would find them. Returns
 * false if the file has such paths, but is not text. */
static bool copy_relocated(FILE *in, FILE *out, const char *project)
{
    const size_t prefix = strlen(MUSTER_SUPERVISOR_PROJECT);
    bool is_text = true, has_paths = false;
    char *part = NULL;
    size_t capacity = 0;
    for (ssize_t size; (size = getdelim(&part, &capacity, 0, in)) > 0;) {
        const char *rest = part;
        is_text &= part[size - 1] != 0;
        has_paths |= strstr(part, MUSTER_SUPERVISOR_PROJECT) != NULL;
        for (const char *at; is_text && (at = strstr(rest, MUSTER_SUPERVISOR_PROJECT));
             rest = at + prefix) {
            const bool is_whole = !(at > part && isalnum((unsigned char)at[-1])) &&
                                  !isalnum((unsigned char)at[prefix]);
            (void)fwrite(rest, 1, (size_t)(at - rest), out);
            fputs(is_whole ? project : MUSTER_SUPERVISOR_PROJECT, out);
        }
        (void)fwrite(rest, 1, (size_t)(part + size - rest), out);
    }
    free(part);
    return is_text || !has_paths;
}

/* Returns the result of copy_relocated. Until a file is whole, its size is beyond the archive. */
static bool archive(const struct test_search *x, const char *name, FILE *in, const char *project)
{
    FILE *out = x->collected;
    struct archived_file head = {strlen(name), INT64_MAX / 2};
    const off_t start = ftello(out);
    errno = EIO;
    (void)fwrite(&head, sizeof head, 1, out);
    fputs(name, out);
    const bool is_relocated = copy_relocated(in, out, project);
    head.size = (uint64_t)(ftello(out) - start) - sizeof head - head.name_size;
    if (!feof(in) || fflush(out) != 0 || ferror(out) ||
        pwrite(fileno(out), &head, sizeof head, start) != sizeof head)
        x->news->collect_error = errno;
    return is_relocated;
}

/* Several files below one directory are shown as that, so that they do not crowd out the others. */
static void print_names(const char *const *names, size_t count, FILE *out)
{
    size_t next = 0;
    for (int shown = 0; next < count && shown < SHOWN_MAX; shown++) {
        const size_t first = next++;
        const char *name = names[first];
        const char *slash = name[0] == '/' ? strrchr(name, '/') : strchr(name, '/');
        const int size = slash ? (int)(slash - name) + 1 : 0;
        while (size > 1 && count > SHOWN_MAX && next < count &&
               strncmp(names[next], name, (size_t)size) == 0)
            next++;
        fputs(shown > 0 ? ", " : "", out);
        if (next - first > 1)
            muster_inert_printf(out, "%zu files in %.*s", next - first, size, name);
        else
            muster_inert_printf(out, "%s", name);
    }
    if (next < count)
        fprintf(out, " and %zu more", count - next);
}

void test_files_finish(struct test_files *files, const struct test_search *x,
                       FILE *(*open_file)(int node, const char *path), FILE *notes)
{
    const char *unrelocated = NULL;
    size_t count = 0;
    for (size_t i = 0; files->project && i < files->count; i++) {
        const char *name = name_of(files, x, files->paths[i]);
        FILE *in = name ? open_file(0, files->paths[i]) : NULL;
        struct stat status;
        if (!in)
            continue;
        if (fstat(fileno(in), &status) == 0 && (status.st_size > 0 || x->collected)) {
            files->paths[count++] = name;
            if (x->collected && !archive(x, name, in, files->project))
                unrelocated = name;
        }
        (void)fclose(in);
    }
    if (count > 0) {
        fputs(x->collected ? "muster: note: collected " : "muster: note: discarded ", notes);
        print_names(files->paths, count, notes);
        fputs(x->collected ? "\n" : ", which the command wrote; '--collect .' keeps such files\n",
              notes);
    } else if (x->collected) {
        fputs("muster: note: the command left no files to collect\n", notes);
    }
    if (unrelocated)
        muster_inert_printf(notes, "  %s is binary, and calls your project %s; prefer a report in "
                                   "text, or relative paths\n",
                            unrelocated, MUSTER_SUPERVISOR_PROJECT);
    muster_memory_free(&files->memory);
    *files = (struct test_files){0};
}

/* ---- at the end of the search ---- */

static bool copy_bytes(FILE *in, FILE *out, uint64_t size)
{
    char block[BUFSIZ];
    for (size_t part; size > 0; size -= part) {
        part = fread(block, 1, size < sizeof block ? size : sizeof block, in);
        if (part == 0 || fwrite(block, 1, part, out) != part)
            return false;
    }
    return true;
}

/* Like the command itself, this keeps the mode and the links of a file that exists. */
static bool extract(FILE *in, uint64_t size, const char *path)
{
    muster_make_parents(path);
    FILE *out = muster_output_begin(path);
    if (!out)
        return false;
    const bool is_copied = copy_bytes(in, out, size);
    return muster_output_finish(out, path) && is_copied;
}

int test_files_save(struct test_search *x)
{
    char real[PATH_MAX];
    struct archived_file head;
    struct stat status;
    FILE *in = x->collected;
    if (!in)
        return 0;
    const char *directory = x->request.collect;
    const bool is_in_place = realpath(directory, real) && strcmp(real, x->directory) == 0;
    const int error = fstat(fileno(in), &status) == 0 ? x->news->collect_error : errno;
    int code = error ? MUSTER_EXIT_IO : 0;
    if (error)
        muster_options_say("cannot collect files in $TMPDIR or /tmp: %s", strerror(error));
    for (off_t at = 0; !error && fseeko(in, at, SEEK_SET) == 0 &&
                       fread(&head, sizeof head, 1, in) == 1;) {
        char *path = muster_memory_take(&x->memory, head.name_size + 1);
        at += (off_t)(sizeof head + head.name_size + head.size);
        if (at > status.st_size || fread(path, head.name_size, 1, in) != 1)
            break; /* the run was interrupted */
        path = is_in_place ? path : muster_tool_format(&x->memory, "%s/%s", directory, path);
        if (!extract(in, head.size, path)) {
            muster_options_say("cannot write '%s': %s", path, strerror(errno));
            code = MUSTER_EXIT_IO;
        }
    }
    return code;
}
