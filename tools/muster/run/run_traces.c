/* SPDX-License-Identifier: Apache-2.0 */
/* See run_traces.h. */
#include "tools/muster/run/run_traces.h"

#include "tools/muster/results/repeat_run.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

char *muster_run_trace_path(const struct run *x, uint32_t scenario, uint64_t seed)
{
    char *path;
    int n = asprintf(&path, "%s/%s-%" PRIu64 ".jsonl", x->request.trace_dir,
                     x->suite.at[scenario].trace_name, seed);
    return n < 0 ? NULL : path;
}

bool muster_run_is_traced(const struct run *x, uint32_t scenario, uint64_t seed)
{
    if (!x->request.trace_dir || x->request.trace_failures)
        return false;
    return x->trace_all || seed == x->scenarios[scenario].seed_first;
}

void muster_run_trace_joint_failure(struct run *x, uint32_t i,
                                    struct muster_failure_request request)
{
    const struct muster_report_scenario *s = &x->scenarios[i];
    struct muster_report_failure *f = s->runs ? s->runs[seeds_of(s) - 1].failure : NULL;
    if (!x->request.trace_dir || !f || !f->of_all_seeds || s->real_traces || x->searches[i].found)
        return;
    const bool compact = x->request.trace_compact;
    for (const struct muster_report_run *r = s->runs; r < s->runs + seeds_of(s); r++) {
        const bool is_saved = muster_run_is_traced(x, i, r->seed);
        char *path = r->failure == f || (r->done && !r->failure && is_saved)
                         ? muster_run_trace_path(x, i, r->seed)
                         : NULL;
        int error = 0;
        if (path && r->failure)
            error = muster_failure_repeat(f, r->seed, &request, path, compact, NULL);
        if (path && !error)
            error = muster_repeat_mark_failed(request.scenario, path, compact, f);
        x->code = muster_more_severe(x->code, error);
        free(path);
    }
}

void muster_run_delete_empty_traces(const struct run *x, uint32_t i)
{
    const struct muster_report_scenario *s = &x->scenarios[i];
    for (uint64_t k = 0; s->runs && k < seeds_of(s); k++) {
        const struct muster_report_run *r = &s->runs[k];
        struct stat st;
        if (!muster_run_is_traced(x, i, r->seed) ||
            (r->done && (!r->failure || r->failure->trace[0])))
            continue;
        char *path = muster_run_trace_path(x, i, r->seed);
        if (path && lstat(path, &st) == 0 && S_ISREG(st.st_mode) && st.st_size == 0)
            unlink(path);
        free(path);
    }
}
