/* SPDX-License-Identifier: Apache-2.0 */
/* See native_log_files.h. */
#include "sim/hosts/native/watch/native_log_files.h"

#include "sim/os/external_tool.h"
#include "sim/supervisor/node_files.h"
#include "sim/world/outside.h"

#include <fnmatch.h>
#include <string.h>

#define FILES_MAX 64 /* of a node; a program opens its log early */

/* What the program of one node has written, in all its incarnations. */
struct native_log_files {
    bool has_printed;
    uint32_t count;
    struct {
        const char *path;
        uint64_t written; /* bytes */
    } file[FILES_MAX];
};

static bool is_log(const char *path)
{
    static const char *const patterns[] = {"*[./_-]log",   "*[./_-]log[._-]*", "*/logfile*",
                                           "*/log/*",      "*/logs/*",         "*.out",
                                           "*.err"};
    for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
        if (fnmatch(patterns[i], path, FNM_CASEFOLD) == 0)
            return true;
    return false;
}

void native_log_files_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    if ((e->kind != MUSTER_SV_PRINTED && e->kind != MUSTER_SV_WRITTEN) ||
        (uint32_t)e->node >= run->scenario->members)
        return;
    struct native_node *n = &run->node[e->node];
    const bool has_printed = n->log_files && n->log_files->has_printed;
    if (n->now.phase != NODE_RUNS ||
        (has_printed && (e->kind == MUSTER_SV_PRINTED || !is_log(e->file.path))) ||
        !forbidden_lines_apply(run->scenario, n->config))
        return;
    if (!n->log_files)
        n->log_files = muster_memory_take(&run->memory, sizeof *n->log_files);
    struct native_log_files *x = n->log_files;
    if (e->kind == MUSTER_SV_PRINTED) {
        x->has_printed = e->output.program == n->now.program;
        return;
    }
    if (muster_supervisor_program_of(e->node, e->thread) != n->now.program)
        return;
    uint32_t i = 0;
    while (i < x->count && strcmp(x->file[i].path, e->file.path) != 0)
        i++;
    if (i == FILES_MAX)
        return;
    if (i == x->count)
        x->file[x->count++].path = muster_tool_format(&run->memory, "%s", e->file.path);
    x->file[i].written += e->file.size;
}

/* A log may have lines from before the run, so this reads only as much as was written. */
static const char *find_event(const struct native_node *n, const char *path, uint64_t written)
{
    FILE *in = muster_supervisor_open_file((int)n->index, path);
    if (!in)
        return NULL;
    if (fseeko(in, -(off_t)written, SEEK_END) != 0)
        rewind(in);
    const char *event = forbidden_lines_find(n->run->scenario, n->config, in);
    (void)fclose(in);
    return event;
}

void native_log_files_report(struct native_run *run)
{
    for (const struct native_node *n = run->node; n < run->node + run->scenario->members; n++) {
        const struct native_log_files *x = muster_outside_has_failed(run->world) ? NULL
                                                                                 : n->log_files;
        struct node_symptoms *found = &run->symptoms[n->index];
        for (uint32_t i = 0; x && !found->logged_event && i < x->count; i++) {
            if (x->has_printed && !is_log(x->file[i].path))
                continue;
            found->logged_event = find_event(n, x->file[i].path, x->file[i].written);
            found->log_file = x->file[i].path;
        }
    }
}
