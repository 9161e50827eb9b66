/* SPDX-License-Identifier: Apache-2.0 */
/* See native_coverage.h. */
#include "sim/hosts/native/watch/native_coverage.h"

#include "sim/coverage/reached_lines.h"
#include "sim/hosts/command/coverage_source.h"
#include "sim/hosts/native/faults/native_place_stalls.h"
#include "sim/hosts/native/native.h"
#include "sim/hosts/native/native_java.h"
#include "sim/hosts/native/native_python.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/code/covered_code.h"
#include "sim/supervisor/code/covered_scripts.h"
#include "sim/supervisor/code/places.h"
#include "sim/supervisor/code/start_arguments.h"
#include "sim/supervisor/symbols/code_map.h"
#include "sim/supervisor/tracee/elf_summary.h"

#include <dirent.h>
#include <string.h>

#define NODE_HOOK "coverage.cjs"

static const char python_hook[] = {
#embed "sim/hosts/native/python/muster_coverage.py" suffix(, 0)
};
static const char node_hook[] = {
#embed "sim/hosts/native/node/node_coverage.js" suffix(, 0)
};

static struct muster_real_folder results;
static bool is_on;

bool native_coverage_is_on(void)
{
    return is_on;
}

void native_coverage_open(void)
{
    if (is_on)
        muster_supervisor_cover(results.path, false);
}

void native_coverage_fired(const struct muster_entry *e)
{
    if (is_on && e->verb != MUSTER_DO_NAME && e->verb != MUSTER_DO_EXEC)
        muster_supervisor_cover(results.path, true);
}

void native_coverage_executed(struct native_node *n, const struct muster_supervisor_event *e)
{
    char option[PATH_MAX];
    native_java_executed(n, e, is_on);
    native_python_executed(n, e);
    if (!is_on)
        return;
    const struct sv_elf_summary elf = sv_elf_of(strchrnul(e->data, '/'));
    if (elf.is_python) {
        const char *directory = native_python_install(n, "muster_coverage", python_hook);
        muster_supervisor_prepend_variable(e->node, e->process.id, "PYTHONPATH", directory, ':');
    } else if (elf.is_node) {
        (void)snprintf(option, sizeof option, "--require=%s/" NODE_HOOK,
                       native_write_hook(n, NODE_HOOK, node_hook));
        muster_supervisor_prepend_variable(e->node, e->process.id, "NODE_OPTIONS", option, ' ');
    }
}

/* ---- The lines of one run ---- */

static bool wants_line(void *watch, const struct muster_supervisor_place *p)
{
    return muster_lines_wants(watch, p->id);
}

static void reach_line(void *watch, int node, const struct muster_supervisor_place *p)
{
    muster_lines_add(watch, p->id, p->file, p->line, (uint32_t)node, native_now());
}

void native_watch_lines(uint32_t node, struct muster_line_watch *watch)
{
    muster_supervisor_watch_lines(
        (int)node, (struct muster_supervisor_line_callbacks){watch, wants_line, reach_line});
}

/* ---- Results ---- */

/* The first pass lists all points, and the second those that were reached after a fault. */
static void write_points(FILE *out, const struct sv_code_map *map, const char *name, FILE *hits,
                         int phase)
{
    uint32_t file = UINT32_MAX;
    fprintf(out, "TN:%s\n", phase == REACHED_AFTER_FAULT ? "after_fault" : "");
    (void)fseek(hits, 0, SEEK_SET);
    for (const struct sv_code_point *p = map->points; p < map->points + map->count->points; p++) {
        const int byte = getc_unlocked(hits);
        const bool is_hit = byte != EOF && (byte & phase);
        if (!(p->flags & (POINT_ENTRY | POINT_LINE)) || (phase == REACHED_AFTER_FAULT && !is_hit))
            continue;
        const char *function = map->text + sv_code_function(map, p->scope)->name;
        const char *path = p->file ? map->text + p->file : name;
        if (p->file != file)
            fprintf(out, "SF:%.*s\n", (int)strcspn(path, "\n"), path);
        file = p->file;
        if (p->flags & POINT_ENTRY)
            fprintf(out, "FN:%d,%s\nFNDA:%d,%s\n", p->line ? (int)p->line : 1, function, is_hit,
                    function);
        if (p->flags & POINT_LINE)
            fprintf(out, "DA:%d,%d\n", (int)p->line, is_hit);
    }
    fputs("end_of_record\n", out);
}

static void write_binary(FILE *out, const char *file, struct muster_memory *m)
{
    const char *dash = strchr(file, '-'), *suffix = strrchr(file, '.');
    struct sv_code_map map;
    if (!dash || !suffix || strcmp(suffix, ".map") != 0 ||
        !sv_code_map_load(&map, muster_tool_format(m, "%s/%s", results.path, file)))
        return;
    const char *stem = muster_memory_copy(m, file, suffix - file), *name = stem + (dash - file) + 1;
    FILE *hits = fopen(muster_tool_format(m, "%s/%s.hits", results.path, stem), "re");
    if (hits) {
        write_points(out, &map, name, hits, REACHED_WITHOUT_FAULT);
        write_points(out, &map, name, hits, REACHED_AFTER_FAULT);
        (void)fclose(hits);
    }
    sv_code_map_release(&map);
}

static bool write_lcov(FILE *out)
{
    struct muster_memory m = {0};
    char block[BUFSIZ];
    DIR *list = opendir(results.path);
    if (!list)
        return false;
    for (const struct dirent *e; (e = readdir(list));)
        write_binary(out, e->d_name, &m);
    closedir(list);
    const char *path = muster_tool_format(&m, "%s/" MUSTER_SUPERVISOR_SCRIPT_LCOV, results.path);
    FILE *scripts = fopen(path, "re");
    muster_memory_free(&m);
    if (!scripts)
        return false;
    while (!feof(scripts) && !ferror(scripts))
        (void)fwrite(block, 1, fread(block, 1, sizeof block, scripts), out);
    (void)fclose(scripts);
    return true;
}

static int start(void)
{
    const int error = -guard_open_folder(&results);
    is_on = error == 0;
    return error;
}

static void stop(void)
{
    guard_close_folder(&results);
    is_on = false;
}

const struct muster_coverage_source muster_native_coverage = {start, write_lcov, stop};
