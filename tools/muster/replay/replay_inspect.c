/* SPDX-License-Identifier: Apache-2.0 */
/* See replay_inspect.h. */
#include "tools/muster/replay/replay_inspect.h"

#include "config/yaml/inert_text.h"
#include "reports/report.h"
#include "sim/hosts/command/command_process.h"
#include "sim/hosts/command/inspection.h"
#include "sim/os/subprocess.h"
#include "sim/runner/run_scenario.h"
#include "sim/runner/watchdog.h"
#include "sim/secrets/redaction.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/replay/replay_differences.h"
#include "tools/muster/replay/replay_options.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define SIGNAL_MAX 64
/* A crash at most so long before the failure is the default instant. A wrapper exits later. */
#define CRASH_TO_FAILURE (100 * MUSTER_MILLISECOND)

struct session {
    struct muster_inspection wanted; /* first, so that one pointer serves for both */
    const struct muster_inspect_options *options;
    const struct muster_trace *trace;
    const struct muster_redaction *redaction;
    bool has_printed;
    int code;
};

int muster_replay_signal(const char *word)
{
    /* In the order of Linux on x86-64, where the programs run. */
    static const char *const names[] = {"HUP",  "INT",    "QUIT", "ILL",  "TRAP",   "ABRT", "BUS",
                                        "FPE",  "KILL",   "USR1", "SEGV", "USR2",   "PIPE", "ALRM",
                                        "TERM", "STKFLT", "CHLD", "CONT", "STOP",   "TSTP", "TTIN",
                                        "TTOU", "URG",    "XCPU", "XFSZ", "VTALRM", "PROF", "WINCH",
                                        "IO",   "PWR",    "SYS"};
    const char *name = strncasecmp(word, "SIG", 3) == 0 ? word + 3 : word;
    uint64_t number;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcasecmp(name, names[i]) == 0)
            return (int)i + 1;
    return muster_options_number(word, 1, SIGNAL_MAX, &number) ? (int)number : 0;
}

/* ---- choosing the node and the instant ---- */

/* Other signals, such as SIGPIPE, are routine unless they end the run. */
static bool is_crash(const struct muster_trace *t, const struct muster_record *r)
{
    const int n = r->kind == MUSTER_EVENT_PROCESS_EXITED ? (int)r->process_exited.signal : 0;
    return n == SIGSEGV || n == SIGBUS || n == SIGILL || n == SIGFPE || n == SIGABRT ||
           n == SIGTRAP || (n && n != SIGKILL && t->property && r->time == t->failed_at);
}

struct muster_record muster_replay_last_crash(const struct muster_trace *t, uint16_t node, int pid)
{
    struct muster_record last = {0};
    const struct muster_record *r;
    for (size_t i = 0; (r = muster_trace_at(t, i)); i++)
        if (is_crash(t, r) && (node == MUSTER_NOBODY || r->process == node) &&
            (!pid || (int)r->process_exited.pid == pid))
            last = *r;
    return last;
}

/* When the process that ends in this record started, if its pid had been used before; else 0. */
static muster_time reuse_of_pid(const struct muster_trace *t, const struct muster_record *end)
{
    const struct muster_record *r;
    muster_time time = 0;
    for (size_t i = 0, uses = 0; (r = muster_trace_at(t, i)) && r->number < end->number; i++)
        if (r->kind == MUSTER_EVENT_PROCESS_STARTED &&
            r->process_started.pid == end->process_exited.pid && uses++ > 0)
            time = r->time;
    return time;
}

/* Stop after the last `crash` fault: the disk has lost its data, and nothing has restarted. */
static bool choose_crash_fault(const struct muster_trace *t, struct muster_inspection *w)
{
    const struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_CRASH);
    for (size_t i = t->count; (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (w->pid || (w->node != MUSTER_NOBODY && r->process != w->node))
            continue;
        w->node = r->process;
        w->record = r->number;
        return true;
    }
    muster_options_say("'--at crash': no such process dies of a signal or a `crash` in this run");
    return false;
}

static bool choose_instant(struct session *x, const struct muster_scenario *s)
{
    const struct muster_trace *t = x->trace;
    const char *at = x->options->at;
    struct muster_inspection *w = &x->wanted;
    const struct muster_record crash = muster_replay_last_crash(t, (uint16_t)w->node, w->pid);
    const muster_time last = t->count > 0 ? muster_trace_at(t, t->count - 1)->time : 0;
    const muster_time end = t->property ? t->failed_at : muster_time_max(s->duration, last);
    uint64_t record;
    char text[32];
    if (at ? strcmp(at, "crash") == 0
           : crash.number && t->property && crash.time + CRASH_TO_FAILURE >= end) {
        if (!crash.number)
            return choose_crash_fault(t, w);
        w->at_death = true;
        w->born = reuse_of_pid(t, &crash);
        w->node = crash.process;
        w->pid = (int)crash.process_exited.pid;
        return true;
    }
    if (!at)
        return true;
    if (muster_options_number(at, 0, UINT64_MAX, &record)) {
        w->record = record;
    } else if (!muster_options_time(at, &w->time)) {
        muster_options_say("'%s' is not a time (12.5s), the number of a record or 'crash'", at);
        return false;
    }
    if (w->record <= t->count || w->time <= end)
        return true;
    muster_report_instant(end, text, sizeof text);
    muster_options_say("%s is after the end: the run ends with record %zu at %s", at, t->count,
                       text);
    return false;
}

static bool choose(struct session *x, const struct muster_scenario *s)
{
    char problem[256];
    uint16_t node = s->members == 1 ? 0 : MUSTER_NOBODY;
    struct muster_trace named = *x->trace;
    named.path = "this run"; /* the file may be a temporary one */
    if (x->options->node &&
        !muster_replay_process(&named, x->options->node, &node, problem, sizeof problem)) {
        muster_options_say("%s", problem);
        return false;
    }
    x->wanted.node = node;
    if (!choose_instant(x, s))
        return false;
    if (x->wanted.node >= s->members)
        muster_options_say("choose a node that runs a program, such as '--node %s'", s->names[0]);
    return x->wanted.node < s->members;
}

/* ---- the run ---- */

/* `argument` is $1, and may be null. Ctrl-C belongs to the command, which may be a debugger. */
static int run_shell(const char *command, const char *argument)
{
    struct sigaction before;
    sigaction(SIGINT, &(struct sigaction){.sa_handler = SIG_IGN}, &before);
    const pid_t child = muster_subprocess_fork(false);
    if (child == 0) {
        (void)signal(SIGINT, SIG_DFL);
        (void)signal(SIGPIPE, SIG_DFL);
        execl("/bin/sh", "sh", "-c", command, "sh", argument, (char *)NULL);
        _exit(127);
    }
    if (child < 0)
        muster_options_say("cannot start a process: %s", strerror(errno));
    const int status = muster_subprocess_wait(child);
    sigaction(SIGINT, &before, NULL);
    if (child < 0)
        return MUSTER_EXIT_INTERNAL;
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

static bool copy_files(const char *to)
{
    if (mkdir(to, 0777) == 0)
        return run_shell("cp -RP -- \"${FILES:?}/.\" \"$1\"", to) == 0;
    muster_options_say("cannot create '%s': %s; '--copy' needs a new directory", to,
                       strerror(errno));
    return false;
}

static int run_commands(const struct session *x)
{
    const struct muster_inspect_options *o = x->options;
    if (o->signal && !x->wanted.has_signalled) {
        muster_options_say("no process can take the signal then; change '--at' or '--pid'");
        return MUSTER_EXIT_USAGE;
    }
    if (o->signal && !x->has_printed)
        muster_options_say("the node printed nothing after the signal");
    if (o->copy && !copy_files(o->copy))
        return MUSTER_EXIT_IO;
    if ((o->gdb || (o->pid && !o->signal)) && !getenv("PID")) {
        muster_options_say("no such process runs then; change '--at' or '--pid'");
        return MUSTER_EXIT_USAGE;
    }
    const char *command = o->gdb ? "exec " MUSTER_REPLAY_GDB : o->command;
    return command ? run_shell(command, NULL) : 0;
}

static void look(struct muster_inspection *self, muster_time now, const char *processes)
{
    struct session *x = (struct session *)self;
    char time[32];
    muster_watchdog_end();
    muster_report_instant(now, time, sizeof time);
    (void)fflush(stdout);
    muster_inert_printf(stderr, "%s is stopped at %s%s\n", x->trace->names[self->node], time,
                        !processes[0]    ? ", and has no process"
                        : self->at_death ? ", just before the crash"
                                         : "");
    struct muster_memory m = {0};
    for (const char *end; (end = strchr(processes, '\n')); processes = end + 1) {
        char *line = muster_memory_copy(&m, processes, (size_t)(end - processes));
        muster_redact_text(x->redaction, line);
        muster_inert_printf(stderr, "%s\n", line);
    }
    muster_memory_free(&m);
    x->code = run_commands(x);
}

/* Compares the records with the trace's until the signal, and prints the node's lines after it. */
static void follow_record(struct session *x, const struct muster_record *r)
{
    if (x->wanted.is_over)
        return;
    if (x->wanted.has_signalled) {
        if (r->kind != MUSTER_EVENT_NOTE + MUSTER_SERVICE_PRINTED || r->process != x->wanted.node)
            return;
        muster_inert_printf(stdout, "%.*s\n", (int)r->data.size,
                            r->data.size ? (const char *)r->data.at : "");
        x->has_printed = true;
        return;
    }
    const struct muster_record *old = muster_trace_at(x->trace, r->number - 1);
    if (!old || muster_record_hash(0, old) == muster_record_hash(0, r))
        return;
    muster_options_say("a new run differs at record %" PRIu64 ", so nothing was inspected; if the "
                       "program or muster has changed, name the scenario in place of the trace",
                       r->number);
    x->wanted.is_over = true;
    x->code = MUSTER_REPORT_DIVERGED;
    muster_replay_name_release(x->trace);
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    static struct muster_redacted_streams streams;
    struct muster_memory m = {0};
    const struct muster_record traced =
        muster_redact_record(muster_world_scenario(w)->redaction, &streams, r, &m);
    follow_record(cookie, &traced);
    muster_memory_free(&m);
}

int muster_replay_inspect(const struct muster_inspect_options *o, const struct muster_trace *t,
                          const struct muster_scenario *s)
{
    struct session x = {.wanted = {.pid = o->pid,
                                   .time = MUSTER_NEVER,
                                   .record = UINT64_MAX,
                                   .signal = o->signal,
                                   .look = look},
                        .options = o,
                        .redaction = s->redaction,
                        .trace = t,
                        .code = MUSTER_EXIT_INTERNAL};
    struct muster_arena arena;
    struct muster_verdict verdict;
    if (!choose(&x, s))
        return MUSTER_EXIT_USAGE;
    if (muster_arena_map(&arena, MUSTER_RUNNER_ARENA, NULL) == 0) {
        muster_host_of(s)->inspect(&x.wanted);
        (void)muster_runner_once(&arena, s, t->seed, on_record, &x, &verdict);
        muster_host_of(s)->inspect(NULL);
        muster_arena_unmap(&arena);
    }
    if (!x.wanted.is_over)
        muster_options_say("cannot start the run; `muster run` says why");
    return x.code;
}
