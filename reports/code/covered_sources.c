/* SPDX-License-Identifier: Apache-2.0 */
/* See covered_sources.h. */
#include "reports/code/covered_sources.h"

#include "reports/json_text.h"
#include "sim/runner/external_tool.h"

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

static void put_source(FILE *out, const char *path)
{
    FILE *in = is_file(path) ? fopen(path, "re") : NULL;
    if (!in)
        return;
    char *text = muster_memory_need(SOURCE_BYTES_MAX + 1);
    const size_t size = fread(text, 1, SOURCE_BYTES_MAX, in);
    text[size] = 0;
    if (feof(in) && strlen(text) == size) {
        fputs(",\"source\":", out);
        muster_json_text(out, text);
    }
    free(text);
    (void)fclose(in);
}

static void put_file(FILE *out, const struct muster_covered_file *f)
{
    char here[PATH_MAX];
    size_t i = 0;
    fputs("{\"path\":", out);
    muster_json_text(out, below(below(f->path, getcwd(here, sizeof here)), getenv("HOME")));
    fputs(",\"functions\":[", out);
    for (; i < f->count && f->items[i].function; i++) {
        fprintf(out, "%s[%" PRIu32 ",%d,", i ? "," : "", f->items[i].line, (int)f->items[i].reach);
        muster_json_text(out, f->items[i].function);
        fputc(']', out);
    }
    fputs("],\"lines\":[", out);
    for (const char *comma = ""; i < f->count; i++, comma = ",")
        fprintf(out, "%s[%" PRIu32 ",%d]", comma, f->items[i].line, (int)f->items[i].reach);
    fputc(']', out);
    if (has_lines(f))
        put_source(out, f->path);
    fputc('}', out);
}

void muster_covered_sources_show(const struct muster_line_coverage *c, struct muster_html *html)
{
    char *json = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&json, &size);
    if (!out)
        muster_memory_short();
    fputc('[', out);
    for (size_t i = 0; i < c->count; i++) {
        fputs(i ? "," : "", out);
        put_file(out, &c->files[i]);
    }
    fputc(']', out);
    if (fclose(out) != 0)
        muster_memory_short();
    /* Escape slashes, or the report would shorten the paths in source code. */
    out = muster_html_begin(html);
    for (char *rest = json; rest;) {
        fputs(strsep(&rest, "/"), out);
        fputs(rest ? "\\u002f" : "", out);
    }
    (void)muster_html_end(html, "code");
    free(json);
}
