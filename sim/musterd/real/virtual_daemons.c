/* SPDX-License-Identifier: Apache-2.0 */
/* The host that starts an inner run and takes over its outcome: see virtual_daemons.h. */
#include "sim/musterd/real/virtual_daemons.h"

#include "sim/hosts/command/child.h"
#include "sim/hosts/command/guard.h"
#include "sim/hosts/real/playable.h"
#include "sim/judge/all_runs/check_tally.h"
#include "sim/judge/expect/expectations.h"
#include "sim/judge/verdict.h"
#include "sim/redis/server/resp.h"
#include "sim/run/kept_record.h"
#include "sim/scenario/time_option.h"
#include "sim/supervisor/supervisor.h"
#include "sim/trace/trace.h"
#include "sim/world/machines/action_labels.h"
#include "sim/world/observe/mistakes.h"
#include "sim/world/outside.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#define NODE     "machine"
#define LONGEST_WAIT (600 * MUSTER_SECOND) /* the inner run gives up sooner by itself */

struct outer_run {
    struct muster_world *world;
    struct muster_real_folder folder;
    char path[PATH_MAX + 64];
    char last_line[160];
    bool has_ended;
    int status;
};

static FILE *call_log;

static void give_up(struct outer_run *x, const char *what, const char *why)
{
    char text[512];
    (void)snprintf(text, sizeof text, "%s: %s", what, why);
    muster_outside_fail(x->world, MUSTER_CAUSE_MACHINE, "machine", text);
}

/* Valid until the next call. */
static const char *path_of(struct outer_run *x, const char *name)
{
    (void)snprintf(x->path, sizeof x->path, "%s/" NODE "/%s", x->folder.path, name);
    return x->path;
}

/* ---- the inner run ---- */

static void on_event(void *self, const struct muster_supervisor_event *e)
{
    struct outer_run *x = self;
    if (e->kind == MUSTER_SV_PRINTED) {
        (void)snprintf(x->last_line, sizeof x->last_line, "%s", e->data);
    } else if (e->kind == MUSTER_SV_WARNED) {
        (void)mistake_add(x->world, MUSTER_MISTAKE_UNSUPPORTED, e->data, 0);
    } else if (e->kind == MUSTER_SV_EXITED && e->process.id == e->process.program) {
        x->has_ended = true;
        x->status = e->process.status;
    }
}

static void start_inner(struct outer_run *x)
{
    const struct muster_scenario *s = x->world->scenario;
    const int node = muster_supervisor_add_node(NODE);
    const char *environment[4] = {"LSAN_OPTIONS=detect_leaks=0"}; /* which needs ptrace itself */
    char self[PATH_MAX], events[24];
    size_t count = 1;
    for (char **one = environ; *one && count < 3; one++)
        if (strstr(*one, "PATH=") == *one || strstr(*one, "LD_LIBRARY_PATH=") == *one)
            environment[count++] = *one;
    struct muster_trace_writer *t =
        muster_trace_create(path_of(x, INNER_SCENARIO), s, x->world->seed);
    if (!t || muster_trace_writer_close(t, NULL) != 0 || !realpath("/proc/self/exe", self)) {
        give_up(x, "cannot prepare the run", strerror(errno));
        return;
    }
    (void)snprintf(events, sizeof events, "%" PRIu64, s->events_max);
    const char *words[] = {self, MUSTER_INNER_RUN_OPTION, events, s->expect_failure ? "1" : "0",
                           NULL};
    (void)muster_supervisor_start(node, &(struct muster_supervisor_program){words, environment});
}

static void supervise(struct outer_run *x)
{
    struct muster_world *w = x->world;
    const int64_t limit = (int64_t)(w->end + LONGEST_WAIT);
    char how[CHILD_END_ROOM];
    const struct muster_supervisor_options options = {.callbacks = {.event = on_event},
                                                      .cookie = x,
                                                      .seed = w->seed,
                                                      .directory = x->folder.path,
                                                      .call_log = call_log};
    if (muster_supervisor_open(&options))
        start_inner(x);
    while (!w->failed && !x->has_ended && muster_supervisor_now() < limit &&
           muster_supervisor_step(limit))
        continue;
    if (muster_supervisor_error())
        muster_outside_fail(w, MUSTER_CAUSE_SUPERVISOR, "supervisor", muster_supervisor_error());
    else if (!x->has_ended || x->status != 0)
        give_up(x, x->has_ended ? child_end(x->status, how) : "the run hangs", x->last_line);
    (void)muster_supervisor_close();
}

/* ---- its outcome; each function returns false if its file is incomplete ---- */

static bool take_records(struct muster_world *w, FILE *file)
{
    struct muster_buffer data = {0};
    struct muster_record r;
    while (fread(&r, sizeof r, 1, file) == 1) {
        muster_buffer_reserve(&data, r.data.size + 1);
        if (fread(data.at, 1, r.data.size, file) != r.data.size)
            break;
        r.data.at = data.at;
        const bool has_whole_entry = r.whole_entry;
        muster_record_drop_labels(&r); /* they pointed into the inner run */
        if (has_whole_entry)
            r.whole_entry = w->scenario->timeline[r.fired.entry].whole_text;
        if (muster_event_is_action_step(r.kind) ||
            r.kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION)
            action_labels_apply(w, &r);
        w->now = r.time;
        w->numbers = r.number;
        if (w->sink)
            w->sink(w->sink_cookie, w, &r);
    }
    free(data.at);
    return !ferror(file);
}

/* The inverse of muster_world_entries and muster_vacuity_add. */
static bool take_deeds(struct muster_world *w, FILE *file)
{
    const struct muster_scenario *s = w->scenario;
    for (uint32_t i = 0; i < s->entry_count + s->expect_count; i++) {
        const int bits = getc(file);
        if (bits == EOF)
            return false;
        if (i < s->entry_count)
            w->entry[i] =
                (struct entry_state){.fired = bits & MUSTER_ENTRY_FIRED,
                                     .has_matched = bits & MUSTER_ENTRY_MATCHED,
                                     .acted = bits & MUSTER_ENTRY_ACTED,
                                     .cut_short = bits & MUSTER_ENTRY_CUT_SHORT,
                                     .skipped = bits & MUSTER_ENTRY_SKIPPED,
                                     .rounds = bits & MUSTER_ENTRY_REPEATED ? UINT32_MAX : 0};
        else
            w->expect->at[i - s->entry_count] =
                (struct expect_state){.done = true, .vacuity = (uint8_t)bits};
    }
    return true;
}

static bool take_result(struct muster_world *w, FILE *file)
{
    struct inner_result *result = muster_arena_take(w->arena, sizeof *result);
    if (!result || fread(result, sizeof *result, 1, file) != 1 || !take_deeds(w, file))
        return false;
    const struct muster_source *source = result->source ? w->scenario->sources.first : NULL;
    for (uint32_t i = 1; source && i < result->source; i++)
        source = source->next;
    result->verdict.mark.source = source;
    result->verdict.property = result->property[0] ? result->property : NULL;
    for (uint32_t p = 0; p < w->scenario->members; p++)
        w->process[p].running = result->running[p];
    w->faults_end = result->calm_since;
    judge_adopt(w, &result->verdict);
    return true;
}

static void take(struct outer_run *x, const char *name, bool (*from)(struct muster_world *, FILE *))
{
    FILE *file = x->world->failed ? NULL : fopen(path_of(x, name), "rbe");
    if (!file || !from(x->world, file))
        give_up(x, "cannot read a file of the run", name);
    if (file)
        (void)fclose(file);
}

/* ---- the table ---- */

static void open_run(struct muster_world *w)
{
    struct outer_run x = {.world = w};
    char why[256];
    if (!real_can_play(w->scenario, why, sizeof why)) {
        muster_outside_fail(w, MUSTER_CAUSE_TIMELINE, "timeline", why);
        return;
    }
    const int error = guard_open_folder(&x.folder);
    if (error) {
        give_up(&x, "cannot create a directory in $TMPDIR or /tmp", strerror(-error));
        return;
    }
    muster_outside_attach(w, w->host, w);
    supervise(&x);
    take(&x, INNER_RECORDS, take_records);
    take(&x, INNER_RESULT, take_result);
    guard_close_folder(&x.folder);
}

/* open_run has done it all. */
static void run_until(void *self, muster_time until)
{
    (void)self, (void)until;
}

static void close_run(void *self)
{
    ((struct muster_world *)self)->outside = NULL;
}

static bool runs(const struct muster_scenario *s)
{
    return s->process == &muster_process_node && muster_runs_daemons(s);
}

static void log_calls(FILE *file)
{
    call_log = file;
}

void muster_virtual_daemons_register(void)
{
    static const struct muster_host host = {.runs = runs,
                                            .capabilities = MUSTER_HOST_VIRTUAL_TIME,
                                            .open = open_run,
                                            .run = run_until,
                                            .close = close_run,
                                            .log_calls = log_calls};
    muster_host_register(&host);
}
