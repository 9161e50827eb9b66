/* SPDX-License-Identifier: Apache-2.0 */
/* The program that runs under the supervisor: see virtual_daemons.h. */
#include "sim/musterd/real/virtual_daemons.h"

#include "sim/hosts/real/conductor.h"
#include "sim/judge/all_runs/check_tally.h"
#include "sim/supervisor/supervisor.h"
#include "sim/trace/trace.h"

#include <err.h>
#include <signal.h>
#include <stdlib.h>

struct inner_run {
    FILE *records;
    const struct muster_world *world;
};

static void write_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct inner_run *x = cookie;
    x->world = w;
    fwrite(r, sizeof *r, 1, x->records);
    if (r->data.size > 0)
        fwrite(r->data.at, r->data.size, 1, x->records);
}

static FILE *create(const char *path)
{
    FILE *file = fopen(path, "wbe");
    if (!file)
        err(1, "cannot create '%s'", path);
    return file;
}

static void finish(FILE *file)
{
    if (ferror(file) || fclose(file) != 0)
        err(1, "cannot write to $TMPDIR or /tmp");
}

static void write_result(const struct muster_real_request *request, const struct muster_world *w,
                         const struct muster_verdict *v)
{
    const struct muster_scenario *s = request->scenario;
    struct inner_result result = {.verdict = *v, .calm_since = w ? muster_world_calm_since(w) : 0};
    FILE *file = create(INNER_RESULT);
    uint32_t number = 1;
    (void)snprintf(result.property, sizeof result.property, "%s", v->property ? v->property : "");
    for (const struct muster_source *one = s->sources.first; one; one = one->next, number++)
        if (one == v->mark.source)
            result.source = number;
    for (uint32_t p = 0; w && p < s->members; p++)
        result.running[p] = muster_world_running(w, p);
    fwrite(&result, sizeof result, 1, file);
    fwrite(request->tally->deeds, 1, s->entry_count + s->expect_count, file);
    finish(file);
}

/* As in real time, nothing is freed. */
int muster_inner_run(const char *events_max, const char *expects_failure)
{
    static struct muster_diagnostics d;
    static struct muster_memory memory;
    struct muster_real_result result = {0};
    const struct muster_trace *t = muster_trace_read(INNER_SCENARIO, &d);
    struct muster_scenario *s = t ? muster_trace_scenario(t, &muster_registry_builtin, &d) : NULL;
    if (!s) {
        muster_diagnostics_print(&d, stderr);
        return 1;
    }
    s->events_max = strtoull(events_max, NULL, 10);
    if (expects_failure[0] == '0')
        s->expect_failure = NULL;
    struct inner_run x = {.records = create(INNER_RECORDS)};
    struct muster_check_tally *tally = muster_memory_take(&memory, muster_check_tally_size(s));
    tally->scenario = s;
    const struct muster_real_request request = {
        .scenario = s,
        .seed = t->seed,
        .tally = tally,
        .sink = write_record,
        .cookie = &x};
    (void)signal(SIGPIPE, SIG_IGN);
    conduct(&request, MUSTER_SUPERVISOR_DIRECTORY "/run", &result);
    finish(x.records);
    write_result(&request, x.world, &result.verdict);
    return 0;
}
