/* SPDX-License-Identifier: Apache-2.0 */
/* See replay_differences.h. */
#include "tools/muster/replay/replay_differences.h"

#include "config/yaml/inert_text.h"
#include "sim/hosts/command/command_process.h"
#include "trace/host_machine.h"

#include <stdio.h>

#define EXECUTABLE (MUSTER_EVENT_NOTE + MUSTER_SERVICE_EXECUTABLE)

/* Empty for a trace from before 0.4.0. */
static const char *machine_of(const struct muster_trace *t)
{
    for (const struct muster_source *s = t->sources.first; s; s = s->next)
        if (strcmp(s->path, MUSTER_MACHINE_SOURCE) == 0)
            return s->text;
    return "";
}

static void compare_machines(FILE *out, const char *then, const char *now)
{
    static const char *const parts[] = {"kernel", "CPU"};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        const size_t then_size = strcspn(then, "\n"), now_size = strcspn(now, "\n");
        if (then_size && now_size && (then_size != now_size || memcmp(then, now, now_size) != 0))
            muster_inert_printf(out, "  %s: recorded on %.*s, replayed on %.*s\n", parts[i],
                                (int)then_size, then, (int)now_size, now);
        then += then_size + (then[then_size] != 0);
        now += now_size + (now[now_size] != 0);
    }
}

/* Such a record ends with a space and the hash of a file, or the id of an image. */
static size_t name_size(struct muster_bytes file)
{
    while (file.size > 0 && file.at[--file.size] != ' ')
        continue;
    return file.size;
}

/* Whether a trace has run files of this name, and none with this hash. */
static bool has_changed(const struct muster_trace *t, struct muster_bytes file)
{
    const struct muster_kinds kinds = muster_kinds_of(EXECUTABLE);
    bool has_name = false;
    for (size_t i = 0; (i = muster_trace_find(t, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->kind != EXECUTABLE || r->data.size != file.size)
            continue;
        if (memcmp(r->data.at, file.at, file.size) == 0)
            return false;
        has_name |= memcmp(r->data.at, file.at, name_size(file)) == 0;
    }
    return has_name;
}

static void compare_programs(FILE *out, const struct muster_trace *recorded,
                             const struct muster_trace *again)
{
    const struct muster_record *r;
    for (size_t i = 0; (r = muster_trace_at(recorded, i)); i++)
        if (r->kind == EXECUTABLE && name_size(r->data) > 0 && has_changed(again, r->data))
            muster_inert_printf(out, "  changed file: %.*s\n", (int)name_size(r->data),
                                (const char *)r->data.at);
}

static void compare_verdicts(FILE *out, const struct muster_trace *recorded,
                             const struct muster_trace *again)
{
    const char *then = recorded->property, *now = again->property;
    if (!then && !now)
        fputs("  the run still passes\n", out);
    else if (!now)
        muster_inert_printf(out,
                            "  the failure (%s) no longer occurs with this seed; that proves no "
                            "fix, so try other seeds\n",
                            then);
    else
        muster_inert_printf(out, "  %s (%s): %s\n",
                            !then                    ? "the recorded run passed, but this one fails"
                            : strcmp(then, now) == 0 ? "the same failure still occurs"
                                                     : "a different failure occurs",
                            now, again->text ? again->text : "");
}

char *muster_replay_differences(const struct muster_trace *recorded,
                                const struct muster_trace *again, bool has_diverged)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (!out)
        muster_memory_short();
    /* The real 0.2.0 had no virtual time, so its traces of programs do not get here. */
    if (strcmp(recorded->version, again->version) != 0)
        muster_inert_printf(out, "  muster: recorded by %s, replayed by %s\n",
                            strcmp(recorded->version, "0.2.0") == 0
                                ? "0.3.0 (which calls itself 0.2.0)"
                                : recorded->version,
                            again->version);
    compare_machines(out, machine_of(recorded), machine_of(again));
    if (has_diverged)
        compare_programs(out, recorded, again);
    if (has_diverged && recorded->complete && again->complete)
        compare_verdicts(out, recorded, again);
    if (fclose(out) != 0)
        muster_memory_short();
    return text;
}

void muster_replay_name_release(const struct muster_trace *t)
{
    const char *release = muster_trace_other_release(t);
    if (release)
        muster_inert_printf(stdout, "  replay this trace with muster %s, which recorded it\n",
                            release);
}
