/* SPDX-License-Identifier: Apache-2.0 */
/* The first run of `muster test`, which tells how the suite starts, which of its tests fail anyway,
 * and what it misses from the host. */
#include "tools/muster/test/test_command.h"

#include "sim/hosts.h"
#include "sim/hosts/command/test_support.h"
#include "sim/os/external_tool.h"
#include "sim/os/temporary_file.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>

struct first_run {
    const struct test_search *search;
    FILE *notes;  /* null: the run is not shown */
    FILE *failed; /* a line for each report of a failed test */
    muster_time launched_at; /* real time */
    struct test_files files;
    struct test_ports ports;
};

/* ---- in the worker ---- */

static void on_launched(void *cookie, const char *project)
{
    struct first_run *f = cookie;
    f->files.project = muster_memory_copy(&f->files.memory, project, strlen(project));
    f->launched_at = muster_runner_now();
}

static void on_began(void *cookie, muster_time at)
{
    const struct first_run *f = cookie;
    f->search->news->began = at;
    f->search->news->start_up_wall = muster_runner_now() - f->launched_at;
}

static void on_failed(void *cookie, const char *test)
{
    fprintf(((struct first_run *)cookie)->failed, "%s\n", test);
}

static void on_explained(void *cookie)
{
    const struct first_run *f = cookie;
    f->search->news->is_explained = fflush(f->failed) == 0;
}

static void on_ran_nothing(void *cookie)
{
    ((struct first_run *)cookie)->search->news->ran_nothing = true;
}

static void on_ended(void *cookie, FILE *(*open_file)(int node, const char *path))
{
    struct first_run *f = cookie;
    if (!f->notes)
        return;
    test_files_finish(&f->files, f->search, open_file, f->notes);
    test_ports_report(&f->ports, f->notes);
    (void)fflush(f->notes);
}

static void on_record(void *cookie, const struct muster_world *, const struct muster_record *r)
{
    struct first_run *f = cookie;
    test_files_see(&f->files, r);
    test_ports_see(&f->ports, r);
}

/* ---- in the parent ---- */

/* The different lines of a text, as a list. */
static const struct muster_doc *list_names(char *text, struct muster_memory *m)
{
    struct muster_doc *names = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const char *line; (line = strsep(&text, "\n")) && text;) {
        const struct muster_doc *same = names->first;
        while (same && strcmp(same->text, line) != 0)
            same = same->next;
        if (!same)
            muster_doc_append(names, NULL, muster_doc_scalar(line, true, m), m);
    }
    return names;
}

static bool run_observed(struct test_search *x, uint64_t seed, struct first_run *f,
                         struct muster_run_result *result)
{
    const struct muster_test_observer observer = {
        f, on_launched, on_began, on_failed, on_explained, on_ended, on_ran_nothing};
    const struct test_audience shown = {stdout, stderr, on_record, f}, silent = {0};
    const struct muster_doc *root = test_scenario(x, x->cases, seed, &x->memory);
    struct muster_scenario *s = test_load(x, root);
    const struct muster_test_support *support = s ? muster_host_of(s)->tests : NULL;
    if (support)
        support->observe(&observer);
    const bool has_run = s && test_run_watched(x, root, test_start_seed(x, x->cases, seed),
                                               f->notes ? &shown : &silent, result);
    if (support)
        support->observe(NULL);
    if (support && f->notes && !test_is_temporary(x->request.command[0])) /* record its sources */
        (void)support->find_stale_binary(s, &(const char *){NULL}, &x->memory);
    muster_scenario_free(s);
    result->seed = seed;
    return has_run;
}

bool test_run_first(struct test_search *x, uint64_t seed, bool is_shown,
                    struct muster_run_result *result)
{
    struct first_run *f = muster_memory_take(&x->memory, sizeof *f);
    const bool collects = is_shown && x->request.collect;
    f->search = x;
    if (collects)
        x->collected = fdopen(muster_temporary_file_large_unnamed(), "w+");
    if ((collects && !x->collected) ||
        !(f->failed = fdopen(muster_temporary_file_unnamed(), "w+"))) {
        muster_options_say("cannot create a temporary file: %s", strerror(errno));
        return false;
    }
    if (is_shown) /* a copy, because the standard error of a worker is redirected */
        f->notes = fdopen(fcntl(fileno(stderr), F_DUPFD_CLOEXEC, 3), "w");
    const bool has_run = run_observed(x, seed, f, result);
    if (f->notes)
        (void)fclose(f->notes);
    (void)fseek(f->failed, 0, SEEK_SET);
    char *failed = muster_tool_read(f->failed, &x->memory);
    if (seed == TEST_PLAIN_SEED && !x->request.starts_afresh)
        x->shared_until = x->news->began;
    if (seed == TEST_PLAIN_SEED && x->request.keeps_going && x->news->is_explained && failed)
        x->ignored = list_names(failed, &x->memory);
    return has_run;
}
