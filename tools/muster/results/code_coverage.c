/* SPDX-License-Identifier: Apache-2.0 */
/* See code_coverage.h. */
#include "tools/muster/results/code_coverage.h"

#include "reports/code/covered_sources.h"
#include "reports/report_file.h"
#include "sim/os/atomic_file.h"
#include "sim/os/external_tool.h"
#include "tools/muster/cli/options.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

static const struct muster_coverage_source *host;

static struct coverage_request {
    const char *directory; /* null: the option is not given */
    bool accumulates, is_collected, has_hooks, is_damaged;
    struct muster_line_coverage lines;
    struct muster_memory memory;
} request;

void muster_code_coverage_use(const struct muster_coverage_source *source)
{
    host = source;
}

void muster_code_coverage_accumulate(void)
{
    request.accumulates = true;
}

static int cannot(const char *verb, const char *path)
{
    muster_options_say("cannot %s '%s': %s", verb, path, strerror(errno));
    return MUSTER_EXIT_IO;
}

/* ---- Collecting ---- */

static void read_output_of(void (*write)(FILE *out))
{
    char *text = NULL;
    size_t size = 0;
    FILE *stream = open_memstream(&text, &size);
    if (!stream)
        muster_memory_short();
    write(stream);
    fputc('\n', stream); /* fmemopen may refuse an empty text */
    if (fclose(stream) != 0 || !(stream = fmemopen(text, size, "r")))
        muster_memory_short();
    request.is_damaged |= muster_lcov_read(&request.lines, stream) != 0;
    (void)fclose(stream);
    free(text);
}

static void write_results(FILE *out)
{
    request.has_hooks = host->write(out);
}

/* A hook reports a file without items if the code that ran does not match it. */
static void drop_transformed(struct muster_line_coverage *c)
{
    const char *first = NULL;
    size_t kept = 0;
    for (size_t i = 0; i < c->count; i++) {
        if (c->files[i].count > 0)
            c->files[kept++] = c->files[i];
        else if (!first)
            first = c->files[i].path;
    }
    if (first)
        muster_options_say("warning: no coverage of '%s'%s, which a loader has transformed; "
                           "compile to JavaScript first",
                           first, c->count - kept > 1 ? " and other files" : "");
    c->count = kept;
}

/* Reading this again merges the files that turn out to be the same. */
static void write_located(FILE *out)
{
    muster_covered_sources_locate(&request.lines);
    muster_lcov_write(&request.lines, out);
    muster_line_coverage_free(&request.lines);
}

static void collect(void)
{
    if (request.is_collected)
        return;
    request.is_collected = true;
    if (request.directory) {
        read_output_of(write_results);
        drop_transformed(&request.lines);
    }
    read_output_of(write_located);
}

static void add_page(struct muster_html *html)
{
    collect();
    muster_covered_sources_show(&request.lines, html);
}

int muster_code_coverage_start(const char *directory)
{
    if (!host || request.directory || !directory[0]) {
        muster_options_say(host ? "'--code-coverage' takes one directory"
                                : "'--code-coverage' needs the program `muster` on Linux");
        return MUSTER_EXIT_USAGE;
    }
    char *path = (char *)muster_tool_format(&request.memory, "%s/", directory);
    for (char *slash = path; (slash = strchr(slash + 1, '/')); *slash = '/') {
        *slash = 0;
        if (mkdir(path, 0777) != 0 && errno != EEXIST)
            return cannot("create", path);
    }
    if (access(path, W_OK) != 0)
        return cannot("write coverage to", directory);
    if ((errno = host->start()) != 0)
        return cannot("create a directory in", "$TMPDIR");
    request.directory = directory;
    muster_html_add_to_all(add_page);
    return 0;
}

int muster_code_coverage_read(const char *path)
{
    FILE *in = fopen(path, "re");
    if (!in)
        return cannot("read", path);
    const size_t line = muster_lcov_read(&request.lines, in);
    (void)fclose(in);
    if (line)
        muster_options_say("%s:%zu: this is not valid lcov, or the file is cut off", path, line);
    muster_html_add_to_all(add_page);
    return line ? MUSTER_EXIT_INVALID : 0;
}

/* ---- Writing ---- */

static void print_summary(const char *page)
{
    size_t lines[MUSTER_LINE_WITHOUT_FAULT + 1] = {0};
    size_t functions[MUSTER_LINE_WITHOUT_FAULT + 1] = {0};
    bool has_lines = false;
    for (size_t i = 0; i < request.lines.count; i++) {
        const struct muster_covered_file *f = &request.lines.files[i];
        for (size_t k = 0; k < f->count; k++) {
            (f->items[k].function ? functions : lines)[f->items[k].reach]++;
            has_lines |= !f->items[k].function;
        }
    }
    const size_t *count = has_lines ? lines : functions;
    (void)fflush(stdout);
    if (request.lines.count > 0)
        muster_options_say("%zu %s reached without faults, %zu only after a fault, %zu never: %s",
                           count[MUSTER_LINE_WITHOUT_FAULT], has_lines ? "lines" : "functions",
                           count[MUSTER_LINE_AFTER_FAULT], count[MUSTER_LINE_NEVER], page);
    if (!has_lines)
        muster_options_say("warning: no lines to cover; that needs 'process: command' in virtual "
                           "time with Go, Python, Node, or C, C++ or Rust built with -g. For "
                           "musterd's core, run 'tools/coverage SCENARIO' in muster's source tree");
    if (request.is_damaged)
        muster_options_say("warning: a script's coverage is malformed, so the report is partial");
    if (request.has_hooks)
        muster_options_say("coverage of Java, Python and Node can change a run; to repeat one "
                           "exactly, "
                           "pass --code-coverage again");
}

static int write_files(void)
{
    const char *lcov = muster_tool_format(&request.memory, "%s/lcov.info", request.directory);
    const char *page = muster_tool_format(&request.memory, "%s/index.html", request.directory);
    int code = request.accumulates && access(lcov, F_OK) == 0 ? muster_code_coverage_read(lcov) : 0;
    if (code)
        return code;
    FILE *out = muster_atomic_open(lcov);
    if (out)
        muster_lcov_write(&request.lines, out);
    if (!muster_atomic_commit(out, lcov, false))
        return cannot("write", lcov);
    struct muster_report_file *report = muster_report_file_create(page, NULL, muster_options_say);
    code = report ? muster_report_file_close(report, NULL, NULL) : MUSTER_EXIT_IO;
    if (code == 0)
        print_summary(page);
    return code;
}

/* Shards may share the directory. Locks on NFS need a file that is open for writing. */
static int write_files_alone(void)
{
    const char *path = muster_tool_format(&request.memory, "%s/.lock", request.directory);
    const int lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (lock < 0)
        return cannot("create", path);
    while (flock(lock, LOCK_EX) != 0 && errno == EINTR)
        continue;
    const int code = write_files();
    close(lock);
    return code;
}

int muster_code_coverage_finish(int code)
{
    int own = 0;
    if (request.directory) {
        collect();
        host->stop();
        if (request.lines.count > 0 || code < MUSTER_EXIT_USAGE)
            own = request.accumulates ? write_files_alone() : write_files();
    }
    muster_html_add_to_all(NULL);
    muster_line_coverage_free(&request.lines);
    muster_memory_free(&request.memory);
    request = (struct coverage_request){0};
    return own;
}
