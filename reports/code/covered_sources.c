/* SPDX-License-Identifier: Apache-2.0 */
/* See covered_sources.h. */
#include "reports/code/covered_sources.h"

#include "reports/json_text.h"
#include "sim/os/external_tool.h"

#include <glob.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SOURCE_BYTES_MAX (4 << 20)

static bool is_file(const char *path)
{
    struct stat s;
    return stat(path, &s) == 0 && S_ISREG(s.st_mode);
}

/* Otherwise the path is the name of a program without line information. */
static bool has_lines(const struct muster_covered_file *f)
{
    return f->count > 0 && !f->items[f->count - 1].function;
}

/* ---- Locating ---- */

/* The files from `first` on that share `size` bytes of its path: how many are in the working
 * directory? A common name such as main.go proves little, so it is 0 unless half of them are. */
static size_t count_present(const struct muster_line_coverage *c, size_t first, size_t size)
{
    size_t present = 0, i = first;
    for (; i < c->count && strncmp(c->files[i].path, c->files[first].path, size) == 0; i++)
        present += !is_file(c->files[i].path) && is_file(c->files[i].path + size);
    return 2 * present >= i - first ? present : 0;
}

/* The directory of the build that corresponds to the working directory, or "". */
static const char *find_build_root(struct muster_line_coverage *c)
{
    const char *root = "";
    size_t most = 0;
    for (size_t i = 0; i < c->count; i++) {
        const char *path = c->files[i].path;
        for (const char *end = path; (end = strchr(end, '/'));) {
            const size_t size = (size_t)(++end - path);
            const bool is_new = i == 0 || strncmp(c->files[i - 1].path, path, size) != 0;
            const size_t present = is_new ? count_present(c, i, size) : 0;
            if (present > most) {
                most = present;
                root = muster_memory_copy(&c->memory, path, size);
            }
        }
    }
    return root;
}

static const char *in_module_cache(struct muster_memory *m, const char *path)
{
    const char *cache = getenv("GOMODCACHE"), *go = getenv("GOPATH"), *home = getenv("HOME");
    const char *inside = strstr(path, "/pkg/mod/");
    path = inside ? inside + strlen("/pkg/mod/") : path;
    if (cache)
        return muster_tool_format(m, "%s/%s", cache, path);
    return go ? muster_tool_format(m, "%s/pkg/mod/%s", go, path)
              : muster_tool_format(m, "%s/go/pkg/mod/%s", home ? home : "", path);
}

/* A class knows only its package and the name of its file. Returns `path` if that is not found. */
static const char *in_source_roots(struct muster_memory *m, const glob_t *roots, const char *path)
{
    for (size_t i = 0; i < roots->gl_pathc && path[0] != '/'; i++) {
        const char *root = roots->gl_pathv[i];
        char candidate[PATH_MAX];
        if (root[strlen(root) - 1] == '/' &&
            snprintf(candidate, sizeof candidate, "%s%s", root, path) < PATH_MAX &&
            is_file(candidate))
            return muster_memory_copy(m, candidate, strlen(candidate));
    }
    return path;
}

void muster_covered_sources_locate(struct muster_line_coverage *c)
{
    const char *root = find_build_root(c);
    static const char *const layouts[] = {"src", "src/*/*", "*/src/*/*", "*/*/src/*/*"};
    char real[PATH_MAX];
    glob_t roots = {0};
    for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++)
        (void)glob(layouts[i], GLOB_MARK | (i > 0 ? GLOB_APPEND : 0), NULL, &roots);
    for (size_t i = 0; i < c->count; i++) {
        const char *path = c->files[i].path;
        if (!is_file(path) && strstr(path, "@v"))
            path = in_module_cache(&c->memory, path);
        else if (!is_file(path) && strncmp(path, root, strlen(root)) == 0)
            path += strlen(root);
        if (!is_file(path))
            path = in_source_roots(&c->memory, &roots, path);
        if (has_lines(&c->files[i]) && is_file(path) && realpath(path, real))
            c->files[i].path = muster_memory_copy(&c->memory, real, strlen(real));
    }
    globfree(&roots);
}

/* ---- The page ---- */

static const char *below(const char *path, const char *directory)
{
    const size_t size = directory ? strlen(directory) : 0;
    const bool is_inside = size && strncmp(path, directory, size) == 0 && path[size] == '/';
    return is_inside ? path + size + 1 : path;
}

static void put_source(json_t *file, const char *path)
{
    FILE *in = is_file(path) ? fopen(path, "re") : NULL;
    if (!in)
        return;
    char *text = muster_memory_need(SOURCE_BYTES_MAX + 1);
    const size_t size = fread(text, 1, SOURCE_BYTES_MAX, in);
    text[size] = 0;
    if (feof(in) && strlen(text) == size)
        muster_json_put_text(file, "source", text);
    free(text);
    (void)fclose(in);
}

static json_t *file_json(const struct muster_covered_file *f)
{
    char here[PATH_MAX];
    json_t *file = json_object();
    muster_json_put_text(file, "path",
                         below(below(f->path, getcwd(here, sizeof here)), getenv("HOME")));
    json_t *functions = muster_json_put(file, "functions", json_array());
    json_t *lines = muster_json_put(file, "lines", json_array());
    for (size_t i = 0; i < f->count; i++) {
        const char *function = f->items[i].function;
        json_t *item = muster_json_put(function ? functions : lines, NULL, json_array());
        muster_json_put_integer(item, NULL, f->items[i].line);
        muster_json_put(item, NULL, json_integer((int)f->items[i].reach));
        if (function)
            muster_json_put_text(item, NULL, function);
    }
    if (has_lines(f))
        put_source(file, f->path);
    return file;
}

void muster_covered_sources_show(const struct muster_line_coverage *c, struct muster_html *html)
{
    json_t *files = json_array();
    for (size_t i = 0; i < c->count; i++)
        muster_json_put(files, NULL, file_json(&c->files[i]));
    char *json = muster_json_dump(files, JSON_COMPACT);
    /* Escape slashes, or the report would shorten the paths in source code. */
    FILE *out = muster_html_begin(html);
    for (char *rest = json; rest;) {
        fputs(strsep(&rest, "/"), out);
        fputs(rest ? "\\u002f" : "", out);
    }
    (void)muster_html_end(html, "code");
    free(json);
}
