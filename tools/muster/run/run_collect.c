/* SPDX-License-Identifier: Apache-2.0 */
/* See run_collect.h. */
#include "tools/muster/run/run_collect.h"

#include "sim/hosts.h"
#include "sim/hosts/command/collection.h"
#include "sim/hosts/command/command_process.h"
#include "tools/muster/cli/options.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

struct collector {
    struct muster_collection collection; /* first, so that one pointer serves for both */
    struct muster_mistakes *warnings;
};

static bool collects(const struct muster_scenario *s)
{
    const struct muster_service_config *c;
    if (!muster_host_of(s)->collect)
        return false;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++)
        for (uint32_t k = 0; k < c->root.mount_count; k++)
            if (c->root.mount[k].is_collected)
                return true;
    return false;
}

/* Returns 0 or an errno. Files of an earlier command would be merged into the report. */
static int make_empty_directory(const char *path)
{
    if (mkdir(path, 0777) == 0)
        return 0;
    DIR *directory = errno == EEXIST ? opendir(path) : NULL;
    if (!directory)
        return errno;
    int error = 0;
    for (const struct dirent *e; !error && (e = readdir(directory));)
        if (strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0)
            error = ENOTEMPTY;
    closedir(directory);
    return error;
}

int muster_collect_prepare(const char *directory, const struct muster_suite *suite)
{
    uint32_t without = 0;
    for (uint32_t i = 0; i < suite->count; i++)
        if (suite->at[i].scenario && !collects(suite->at[i].scenario) && without++ == 0)
            muster_options_say("%s has nothing to collect; a program needs a mount such as "
                               "/coverage: {collect: true}",
                               suite->at[i].path);
    if (without > 1)
        muster_options_say("%" PRIu32 " scenarios in all have no such mount", without);
    if (without == suite->count)
        return MUSTER_EXIT_USAGE;
    const int error = make_empty_directory(directory);
    if (error)
        muster_options_say("cannot use '%s': %s; '--collect' needs a new or empty directory",
                           directory, strerror(error));
    return error ? MUSTER_EXIT_IO : 0;
}

static void add_warning(struct muster_collection *self, const char *subject, const char *text)
{
    struct muster_mistakes *all = ((struct collector *)self)->warnings;
    if (all->count == MUSTER_MISTAKES_MAX) {
        muster_options_say("%s: %s %s", self->directory, subject, text);
        return;
    }
    struct muster_mistake *m = &all->at[all->count++];
    *m = (struct muster_mistake){.kind = MUSTER_MISTAKE_UNSUPPORTED, .count = 1};
    (void)snprintf(m->text, sizeof m->text, "%s %s", subject, text);
}

void muster_collect_run(const char *directory, const struct muster_suite *suite,
                        struct muster_arena *arena, struct muster_run_result *result)
{
    const struct muster_scenario *s = suite->at[result->scenario].scenario;
    const char *name = suite->at[result->scenario].trace_name;
    struct muster_verdict unused;
    char *path;
    if (!collects(s) || result->hung)
        return;
    if (!name || asprintf(&path, "%s/%s-%" PRIu64, directory, name, result->seed) < 0)
        muster_memory_short();
    struct collector x = {{.directory = path, .warn = add_warning}, &result->mistakes};
    muster_host_of(s)->collect(&x.collection);
    (void)muster_runner_once(arena, s, result->seed, NULL, NULL, &unused);
    muster_host_of(s)->collect(NULL);
    if (!x.collection.is_saved && result->code == MUSTER_REPORT_PASSED)
        muster_run_result_fail(result, MUSTER_CAUSE_IO, "collect", "cannot save the files");
    else if (!x.collection.is_saved) /* keep the failure of the run itself */
        add_warning(&x.collection, "cannot save", "the collected files");
    free(path);
}
