/* SPDX-License-Identifier: Apache-2.0 */
/* See replay_rerun.h. */
#include "tools/muster/replay/replay_rerun.h"

#include "sim/hosts/command/command_process.h"
#include "sim/os/temporary_file.h"
#include "sim/runner/changed_files.h"
#include "sim/system.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/replay/replay_differences.h"
#include "tools/muster/results/repeat_run.h"
#include "tools/muster/run/run_real.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

bool muster_replay_needs_rerun(const struct muster_trace *t)
{
    return !(muster_host_named(t->process)->capabilities & MUSTER_HOST_REPLAY);
}

bool muster_replay_has_masks(const struct muster_trace *t, const struct muster_registry *registry)
{
    if (strcmp(t->process, muster_default_system->process->name) != 0 ||
        muster_trace_is_recording(t) || muster_trace_other_release(t))
        return false;
    struct muster_scenario *s = muster_trace_scenario(t, registry, &(struct muster_diagnostics){0});
    const bool has_masks = s && s->redaction;
    muster_scenario_free(s);
    return has_masks;
}

struct muster_trace *muster_replay_unmasked(const struct muster_trace *t,
                                            const struct muster_registry *registry)
{
    struct muster_scenario *s = muster_trace_scenario(t, registry, &(struct muster_diagnostics){0});
    if (!s)
        return NULL;
    s->redaction = NULL;
    struct muster_trace *whole = muster_host_prepare(s, &(struct muster_diagnostics){0})
                                     ? muster_repeat_trace(s, t->seed, MUSTER_NEVER)
                                     : NULL;
    muster_scenario_free(s);
    if (!whole)
        return NULL;
    muster_sources_free(&whole->sources); /* the files are found from the place of `t` */
    for (const struct muster_source *one = t->sources.first; one; one = one->next)
        muster_source_add(&whole->sources, one->path, one->text, one->size);
    free(whole->path);
    whole->path = strdup(t->path);
    if (!whole->path)
        muster_memory_short();
    return whole;
}

static void compare(const struct muster_trace *t, const struct muster_trace *again,
                    struct muster_divergence *divergence)
{
    muster_trace_diff(t, again, divergence);
    const struct muster_record *r = muster_trace_at(t, divergence->number - 1);
    if ((!r || r->kind == MUSTER_EVENT_CUT) && !t->complete)
        divergence->found = false;
    if (divergence->found && strcmp(t->version, again->version) != 0)
        (void)snprintf(divergence->text, sizeof divergence->text,
                       "another version of muster recorded this trace; runs of real programs "
                       "repeat exactly only within one version");
    else if (r && r->kind == MUSTER_EVENT_NOTE + MUSTER_SERVICE_EXECUTABLE)
        (void)snprintf(
            divergence->text, sizeof divergence->text,
            "a program has changed or is missing; replay needs the same files, in the same "
            "place relative to the trace");
    else if (r)
        (void)snprintf(divergence->text, sizeof divergence->text,
                       "a new run of the seed differs at record %llu",
                       (unsigned long long)r->number);
}

/* Run once more, and append the host files in use that are newer than the trace. */
static void add_changed_files(const struct muster_trace *t, const struct muster_scenario *s,
                              const char *scratch_trace, char **differences)
{
    const struct muster_host *host = muster_host_of(s);
    char *before = *differences;
    size_t size;
    struct timespec recorded;
    FILE *log = host->log_files && muster_change_time(t->path, &recorded) ? tmpfile() : NULL;
    if (!log)
        return;
    host->log_files(log);
    (void)muster_repeat_save(s, t->seed, scratch_trace, true);
    host->log_files(NULL);
    FILE *out = open_memstream(differences, &size);
    if (!out)
        muster_memory_short();
    fputs(before, out);
    muster_changed_files_print(out, "  ", log, recorded);
    if (fclose(out) != 0)
        muster_memory_short();
    (void)fclose(log);
    free(before);
}

static int rerun(const struct muster_trace *t, const struct muster_scenario *s,
                 struct muster_divergence *divergence, char **ret_differences,
                 struct muster_diagnostics *d)
{
    struct muster_temporary_file file;
    if (muster_host_lacks(s, MUSTER_HOST_VIRTUAL_TIME))
        return MUSTER_EXIT_INVALID;
    if (!muster_temporary_file_open_large(&file)) {
        muster_options_say("cannot create a temporary file: %s", strerror(errno));
        return MUSTER_EXIT_IO;
    }
    const bool is_lost = muster_repeat_save(s, t->seed, file.path, true) == MUSTER_TRACE_LOST;
    struct muster_trace *again = is_lost ? NULL : muster_trace_file_verified(file.path, d);
    const int code = again ? 0 : is_lost ? MUSTER_EXIT_IO : MUSTER_EXIT_INTERNAL;
    if (again) {
        compare(t, again, divergence);
        *ret_differences = muster_replay_differences(t, again, divergence->found);
    }
    muster_trace_free(again);
    if (code == 0 && divergence->found)
        add_changed_files(t, s, file.path, ret_differences);
    muster_temporary_file_close(&file);
    return code;
}

int muster_replay_rerun(const struct muster_trace *t, const struct muster_registry *registry,
                        struct muster_divergence *divergence, char **ret_differences,
                        struct muster_diagnostics *d)
{
    struct muster_scenario *s =
        muster_trace_verify(t, d) ? muster_trace_scenario(t, registry, d) : NULL;
    const int code = s && muster_host_prepare(s, d) ? rerun(t, s, divergence, ret_differences, d)
                                                    : muster_trace_file_code(d);
    for (uint32_t i = 0; s && i < d->count; i++) /* its sources end with the scenario */
        d->at[i].mark = (struct muster_mark){0};
    muster_scenario_free(s);
    return code;
}
