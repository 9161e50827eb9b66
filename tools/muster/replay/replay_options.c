/* SPDX-License-Identifier: Apache-2.0 */
/* Handles `muster replay --at` and `--state`: finds the point of the trace and the processes to
 * show. */
#include "reports/report.h"
#include "sim/runner/watchdog.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/replay/replay_options.h"

#include <string.h>

/* An instant as the user names it: behind a record, or behind all records up to a time. */
struct instant {
    uint64_t record;  /* UINT64_MAX: it is a time */
    muster_time time; /* MUSTER_NEVER: it is a record */
};

static muster_time time_of(const struct muster_trace *t, size_t index)
{
    const struct muster_record *r = muster_trace_at(t, index);
    return r ? r->time : 0;
}

static bool parse_instant(const struct muster_trace *t, const char *word, struct instant *ret)
{
    const bool relative = word[0] == '+';
    *ret = (struct instant){UINT64_MAX, MUSTER_NEVER};
    if (muster_options_number(word, 0, UINT64_MAX, &ret->record))
        return true;
    ret->record = UINT64_MAX;
    if (!muster_options_time(word + relative, &ret->time))
        return false;
    if (relative)
        ret->time = muster_time_add(time_of(t, 0), ret->time);
    return true;
}

/* The time at which the run ended, which may be later than its last record. Of a recording, and of
 * a trace that was cut, nothing is known after the last record. */
static muster_time end_of_run(const struct muster_replay_view *x)
{
    const struct muster_trace *t = x->trace;
    const struct muster_record *last = t->count > 0 ? muster_trace_at(t, t->count - 1) : NULL;
    if (!last)
        return 0;
    if (!t->complete || last->kind == MUSTER_EVENT_CUT || strcmp(t->verdict, "recorded") == 0)
        return last->time;
    const muster_dur duration = muster_player_scenario(x->player)->duration;
    return muster_time_max(last->time, t->property ? t->failed_at : duration);
}

bool muster_replay_position(const struct muster_replay_view *x, const char *word, size_t *position,
                            char *problem, size_t size)
{
    const struct muster_trace *t = x->trace;
    const muster_time ended = end_of_run(x);
    struct instant at;
    char begin[32], end[32];
    const muster_time first = time_of(t, 0), last = t->count > 0 ? time_of(t, t->count - 1) : 0;
    muster_report_instant(first, begin, sizeof begin);
    muster_report_instant(last, end, sizeof end);
    if (!parse_instant(t, word, &at)) {
        snprintf(problem, size, "'%s' is neither a time, such as 12.5s, nor the number of a record",
                 word);
    } else if (at.time == MUSTER_NEVER && at.record > t->count) {
        snprintf(problem, size, "no record %s: the trace ends with record %zu at %s", word,
                 t->count, end);
    } else if (at.time == MUSTER_NEVER) {
        *position = (size_t)at.record;
        return true;
    } else if (at.time < first) {
        snprintf(problem, size, "%s is before the first record at %s; '+%s' counts from there",
                 word, begin, word);
    } else if (at.time > ended && ended > last) {
        muster_report_instant(ended, end, sizeof end);
        snprintf(problem, size, "%s is after the end: the run ends at %s", word, end);
    } else if (at.time > ended) {
        snprintf(problem, size, "%s is after the end: the trace ends with record %zu at %s", word,
                 t->count, end);
    } else {
        *position = muster_trace_until(t, at.time);
        return true;
    }
    return false;
}

bool muster_replay_process(const struct muster_trace *t, const char *name, uint16_t *process,
                           char *problem, size_t size)
{
    const char *names[MUSTER_PROCESSES_MAX + 1] = {NULL};
    for (uint32_t i = 0; i < t->name_count; i++) {
        names[i] = t->names[i];
        if (strcmp(names[i], name) == 0) {
            *process = (uint16_t)i;
            return true;
        }
    }
    const char *near = muster_suggest(name, names);
    snprintf(problem, size, "%s has no process '%s'%s%s%s", t->path, name,
             near ? ", did you mean '" : "", near ? near : "", near ? "'?" : "");
    return false;
}

int muster_replay_go(struct muster_replay_view *x, size_t position)
{
    struct muster_divergence d;
    int error = muster_player_seek(x->player, position, &d);
    if (!error)
        return 0;
    if (!d.found) {
        muster_options_say("out of memory");
        return MUSTER_EXIT_INTERNAL;
    }
    printf("DIVERGED   %s\n  %s\n  only the states before this record can be shown\n",
           x->trace->path, d.text);
    return MUSTER_REPORT_DIVERGED;
}

/* Choose the processes to show. names: "n1,n3" or "all". */
static bool choose_processes(struct muster_replay_view *x, const char *names, char *problem,
                             size_t size)
{
    const struct muster_trace *t = x->trace;
    bool all = strcmp(names, "all") == 0;
    for (uint32_t i = 0; i < t->name_count && all; i++)
        x->shown[i] = true;
    while (!all && *names) {
        char name[64];
        uint16_t process;
        size_t length = strcspn(names, ",");
        size_t kept = length < sizeof name ? length : sizeof name - 1;
        memcpy(name, names, kept);
        name[kept] = 0;
        if (!muster_replay_process(t, name, &process, problem, size))
            return false;
        x->shown[process] = true;
        names += length + (names[length] == ',');
    }
    return true;
}

static int print_instant(struct muster_replay_view *x, const char *state)
{
    muster_instant_record(x);
    for (uint16_t i = 0; i < x->trace->name_count; i++)
        if (x->shown[i])
            muster_instant_process(x, i);
    if (!state) {
        muster_instant_world(x);
        muster_instant_store(x);
    }
    return 0;
}

/* Replay towards the wanted instant while the trace is read for the first time, which spares
 * reading it twice. Whatever is wrong with the instant or on the way shows again afterwards. */
static void go_ahead(struct muster_replay_view *x, const struct muster_replay_wish *wanted)
{
    struct muster_divergence ignored;
    struct instant at = {UINT64_MAX, MUSTER_NEVER};
    if (wanted->at ? parse_instant(x->trace, wanted->at, &at) : !wanted->step)
        (void)muster_player_advance(x->player, at.record < SIZE_MAX ? (size_t)at.record : SIZE_MAX,
                                    at.time, &ignored);
}

static int go_and_print(struct muster_replay_view *x, const struct muster_replay_wish *wanted)
{
    const struct muster_trace *t = x->trace;
    const char *state = wanted->state ? wanted->state : wanted->step ? "" : "all";
    size_t position = wanted->step ? 0 : t->count;
    char problem[256];
    if (!choose_processes(x, state, problem, sizeof problem) ||
        (wanted->at &&
         !muster_replay_position(x, wanted->at, &position, problem, sizeof problem))) {
        muster_options_say("%s", problem);
        return MUSTER_EXIT_USAGE;
    }
    int code = muster_replay_go(x, position);
    if (code == 0 || code == MUSTER_REPORT_DIVERGED)
        code = muster_more_severe(code, wanted->step ? muster_replay_step(x)
                                                     : print_instant(x, wanted->state));
    return code;
}

struct muster_player *muster_replay_open(const struct muster_trace *t,
                                         const struct muster_registry *registry,
                                         struct muster_diagnostics *d)
{
    muster_watchdog_load(t->path);
    struct muster_player *player = muster_player_open(t, registry, d);
    muster_watchdog_end();
    if (player)
        muster_watchdog_play(player);
    return player;
}

void muster_replay_close(struct muster_player *player)
{
    muster_watchdog_end();
    muster_player_close(player);
}

int muster_replay_run(const struct muster_replay_wish *wanted, const struct muster_trace *t,
                      const struct muster_registry *registry, struct muster_diagnostics *d)
{
    struct muster_replay_view x = {.trace = t,
                                   .player = muster_replay_open(t, registry, d),
                                   .walks = wanted->step};
    if (!x.player)
        return muster_trace_file_code(d);
    if (!x.walks)
        muster_player_keep_no_checkpoints(x.player);
    go_ahead(&x, wanted);
    int code = muster_trace_verify(t, d) ? go_and_print(&x, wanted) : 0;
    if (!muster_trace_verify(t, d))
        code = muster_trace_file_code(d);
    else
        muster_trace_file_warn_of_cut(t, d);
    muster_replay_rerun_free(x.rerun);
    muster_replay_close(x.player);
    return code;
}
