/* SPDX-License-Identifier: Apache-2.0 */
/* Writes an example: see new_example.h. */
#include "config/yaml/inert_text.h"
#include "config/yaml/memory.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/new/new_example.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct muster_embedded_file *examples;

void muster_new_examples_use(const struct muster_embedded_file *table)
{
    examples = table;
}

const struct muster_embedded_file *muster_new_examples(void)
{
    return examples;
}

/* ---- which files ---- */

/* Resolve a reference that starts with "../" in the file `from`. False if it leaves examples/. */
static bool resolve(const char *from, const char *reference, char ret[PATH_MAX])
{
    const char *end = strrchr(from, '/');
    int size = end ? (int)(end - from) + 1 : 0;
    for (; strncmp(reference, "../", 3) == 0; reference += 3) {
        if (size == 0)
            return false;
        for (size--; size > 0 && from[size - 1] != '/';)
            size--;
    }
    const int length = (int)strcspn(reference, " \t\r\n\"'`,;:)]}<*$");
    return snprintf(ret, PATH_MAX, "%.*s%.*s", size, from, length, reference) < PATH_MAX;
}

/* Mark the files at or below `name`, and those that they need. False if there are none. */
static bool select_files(const char *name, bool *selected)
{
    const size_t size = strlen(name) - muster_ends_with(name, "/");
    bool is_found = false;
    for (size_t i = 0; examples[i].path; i++) {
        const struct muster_embedded_file *f = &examples[i];
        if (strncmp(f->path, name, size) != 0 || (f->path[size] && f->path[size] != '/'))
            continue;
        const bool follows = !selected[i] && !muster_ends_with(f->path, ".md");
        selected[i] = is_found = true;
        for (const char *at = f->text; follows && (at = strstr(at, "../"));) {
            char needed[PATH_MAX];
            if (resolve(f->path, at, needed))
                (void)select_files(needed, selected);
            at += strspn(at, "./");
        }
    }
    return is_found;
}

static int report_unknown(const char *name)
{
    muster_options_say("unknown example '%s'; choose one of these, or a path inside it:", name);
    const char *last = "";
    for (const struct muster_embedded_file *f = examples; f->path; last = f->path, f++) {
        const size_t size = strcspn(f->path, "/");
        if (strncmp(f->path, last, size + 1) != 0)
            fprintf(stderr, "  %.*s\n", (int)size, f->path);
    }
    return MUSTER_EXIT_USAGE;
}

/* ---- writing ---- */

static bool has_text(const char *path, const char *text)
{
    FILE *in = fopen(path, "re");
    if (!in)
        return false;
    int byte;
    while ((byte = getc(in)) != EOF && *text && byte == (unsigned char)*text)
        text++;
    const bool is_equal = !*text && byte == EOF;
    (void)fclose(in);
    return is_equal;
}

static int check_file(char *path, const struct muster_embedded_file *f)
{
    struct stat st;
    if (lstat(path, &st) != 0 || (S_ISREG(st.st_mode) && has_text(path, f->text)))
        return 0;
    muster_options_say("'%s' exists and differs from the example; move it, or name another "
                       "directory",
                       path);
    return MUSTER_EXIT_IO;
}

static int cannot_create(const char *path)
{
    muster_options_say("cannot create '%s': %s", path, strerror(errno));
    return MUSTER_EXIT_IO;
}

static int create_file(char *path, const struct muster_embedded_file *f)
{
    for (char *slash = path; (slash = strchr(slash + 1, '/')); *slash = '/') {
        *slash = '\0';
        if (mkdir(path, 0777) != 0 && errno != EEXIST)
            return cannot_create(path);
    }
    const mode_t mode = f->is_executable ? 0777 : 0666;
    const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (fd < 0 && errno == EEXIST) {
        muster_inert_printf(stdout, "unchanged %s\n", path);
        return 0;
    }
    if (fd < 0)
        return cannot_create(path);
    FILE *out = fdopen(fd, "w");
    if (!out)
        muster_memory_short();
    fputs(f->text, out);
    const int code = muster_output_close(out, path);
    if (code == 0)
        muster_inert_printf(stdout, "created %s\n", path);
    else
        (void)unlink(path);
    return code;
}

static int for_each_file(const char *directory, const bool *selected,
                         int (*step)(char *path, const struct muster_embedded_file *f))
{
    const char *slash = muster_ends_with(directory, "/") ? "" : "/";
    int code = 0;
    for (size_t i = 0; examples[i].path && code == 0; i++) {
        char *path;
        if (!selected[i])
            continue;
        if (asprintf(&path, "%s%s%s", directory, slash, examples[i].path) < 0)
            muster_memory_short();
        code = step(path, &examples[i]);
        free(path);
    }
    return code;
}

int muster_new_example(const char *name, const char *directory)
{
    static const char top[] = "examples/"; /* as the manual spells their paths */
    if (!examples) {
        muster_options_say("only the program 'muster' has the examples");
        return MUSTER_EXIT_USAGE;
    }
    if (!directory[0] || strcmp(directory, "-") == 0) {
        muster_options_say("'--example' needs a directory to write to, not '%s'", directory);
        return MUSTER_EXIT_USAGE;
    }
    size_t count = 0;
    while (examples[count].path)
        count++;
    struct muster_memory memory = {0};
    bool *selected = muster_memory_take(&memory, (count + 1) * sizeof *selected);
    const size_t skipped = strncmp(name, top, strlen(top)) == 0 ? strlen(top) : 0;
    int code = select_files(name + skipped, selected) ? 0 : report_unknown(name);
    if (code == 0)
        code = for_each_file(directory, selected, check_file);
    if (code == 0)
        code = for_each_file(directory, selected, create_file);
    muster_memory_free(&memory);
    return code;
}
