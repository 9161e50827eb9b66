/* SPDX-License-Identifier: Apache-2.0 */
/* `muster replay` executes traces again. */
#include "config/yaml/inert_text.h"
#include "reports/report.h"
#include "sim/os/subprocess.h"
#include "sim/trace/masked_trace.h"
#include "sim/trace/trace.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/shared_options.h"
#include "tools/muster/cli/standard_input.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/replay/replay_differences.h"
#include "tools/muster/replay/replay_options.h"
#include "tools/muster/replay/replay_rerun.h"
#include "tools/muster/replay/replay_source.h"
#include "tools/muster/results/code_coverage.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

/* The result of a trace that has no record within --from, --until and --node. The command fails
 * only if that is true of all its traces: the files of a recording each have a part of its time. */
#define NOTHING_COMPARED 100
#define NOT_SIMULATED    101

struct replay_trace {
    muster_time from, until;
    const char *node;
    const struct muster_registry *registry;
    int name_width;
    struct muster_replay_wish travel;
    struct muster_inspect_options inspect;
    bool inspects;
    bool travels, compares; /* travels: show states; compares: compare records */
};

#define OWN(kind, field) MUSTER_OPTION_INTO(kind, replay_trace, field)

static const char *parse_signal(void *request, const char *value)
{
    struct replay_trace *x = request;
    x->inspect.signal = muster_replay_signal(value);
    return x->inspect.signal ? NULL : "expected a signal, such as QUIT or 3";
}

static const struct muster_option options[] = {
    {"--until", "TIME", "compare a model's records up to this virtual time, such as 52.3s",
     OWN(TIME, until)},
    {"--from", "TIME", "compare a model's records from this virtual time on", OWN(TIME, from)},
    {"--node", "NAME", "compare only this process of a model, or inspect this node",
     OWN(TEXT, node)},
    {"--at", "INSTANT",
     "stop at a time (12.5s), after a record (812) or at a real program's 'crash'; a program also "
     "needs --exec or the like",
     OWN(TEXT, travel.at)},
    {"--state", "NAMES", "print the states of these model nodes (n1,n2); 'all' is all [all]",
     OWN(TEXT, travel.state)},
    {"--step", NULL, "step through a model's records, back and forth; 'h' shows help",
     OWN(FLAG, travel.step)},
    {"--exec", "COMMAND", "stop a real program, and run this with its $PID",
     OWN(TEXT, inspect.command)},
    {"--gdb", NULL, "stop it, and attach gdb", OWN(FLAG, inspect.gdb)},
    {"--signal", "NAME", "send it a signal (QUIT), and print a second of output",
     .parse = parse_signal},
    {"--copy", "DIR", "copy the files that its node has written to a new directory",
     OWN(TEXT, inspect.copy)},
    {"--pid", "N", "inspect this process of the node [the failing one, or the largest]",
     OWN(NUMBER, inspect.pid), .least = 1, .most = INT32_MAX,
     .expected = "expected a pid, such as 5000001"},
    {"--seed", "N", "inspect this seed of a scenario [its first]", OWN(NUMBER, inspect.seed),
     .most = UINT64_MAX, .expected = "expected a seed, such as 7"},
    MUSTER_CODE_COVERAGE_OPTION,
    {NULL},
};

static int find_node(const struct muster_trace *t, const char *name, uint16_t *node)
{
    char problem[256];
    *node = MUSTER_NOBODY;
    if (!name || muster_replay_process(t, name, node, problem, sizeof problem))
        return 0;
    muster_options_say("%s", problem);
    return MUSTER_EXIT_USAGE;
}

static void print_divergence(const struct muster_trace *t, const struct muster_divergence *d)
{
    muster_inert_printf(stdout, "DIVERGED   %s\n  %s\n", t->path, d->text);
    if (!d->expected[0] && !d->actual[0])
        return;
    if (d->cause[0])
        muster_inert_printf(stdout, "  input:  %s\n", d->cause);
    muster_inert_printf(stdout, "  trace:  %s\n", d->expected[0] ? d->expected : "(nothing)");
    muster_inert_printf(stdout, "  replay: %s\n", d->actual[0] ? d->actual : "(nothing)");
}

static void say_nothing_compared(const struct replay_trace *x, const struct muster_trace *t)
{
    char first[32], last[32];
    if (t->count == 0) {
        muster_options_say("nothing to compare: %s has no records", t->path);
        return;
    }
    muster_report_instant(muster_trace_at(t, 0)->time, first, sizeof first);
    muster_report_instant(muster_trace_at(t, t->count - 1)->time, last, sizeof last);
    muster_options_say("nothing to compare: %s has no input or effect%s%s%s; its records are from "
                       "%s to %s",
                       t->path, x->node ? " of " : "", x->node ? x->node : "",
                       x->from > 0 || x->until != MUSTER_NEVER ? " in that time" : "", first, last);
}

static void print_identical(const struct replay_trace *x, const struct muster_trace *t,
                            uint64_t compared)
{
    const char *word = t->complete ? "identical" : "truncated";
    muster_inert_printf(stdout, "%s  %-*s  ", word, x->name_width, t->path);
    if (x->compares)
        printf("%" PRIu64 " of ", compared);
    printf("%zu records", t->count);
    if (t->complete)
        printf("  %016" PRIx64 "\n", t->hash);
    else
        printf(", identical as far as it goes: the last line is missing\n");
}

static int replay_trace(const struct replay_trace *x, const struct muster_trace *t,
                        struct muster_diagnostics *d)
{
    struct muster_divergence divergence = {0};
    uint16_t node;
    /* A twin is known only when its first record has been read. */
    if (x->node && strchr(x->node, '\'') && !muster_trace_verify(t, d))
        return muster_trace_file_code(d);
    int code = find_node(t, x->node, &node);
    if (code)
        return code;
    struct muster_player *player = muster_replay_open(t, x->registry, d);
    if (!player)
        return muster_trace_file_code(d);
    muster_player_compare(player, x->from, x->until, node);
    int error = muster_player_play(player, t, &divergence);
    const uint64_t compared = muster_player_compared(player);
    muster_replay_close(player);
    if (!muster_trace_verify(t, d))
        return muster_trace_file_code(d);
    if (error && !divergence.found) {
        muster_options_say("%s: out of memory", t->path);
        return MUSTER_EXIT_INTERNAL;
    }
    if (divergence.found) {
        print_divergence(t, &divergence);
        return MUSTER_REPORT_DIVERGED;
    }
    if (t->count == 0 || (x->compares && compared == 0)) {
        say_nothing_compared(x, t);
        return NOTHING_COMPARED;
    }
    print_identical(x, t, compared);
    return 0;
}

/* Returns NOT_SIMULATED for the trace of real daemons, which no new run repeats. */
static int rerun_trace(const struct replay_trace *x, const struct muster_trace *t,
                       struct muster_diagnostics *d)
{
    struct muster_divergence divergence = {0};
    const bool has_options = x->travels || x->compares;
    if (has_options && muster_replay_needs_rerun(t)) {
        muster_options_say("%s is a trace of real programs, which is replayed whole and without "
                           "options; `muster report` shows its records, and '--gdb' or '--exec' "
                           "stops at an instant",
                           t->path);
        return MUSTER_EXIT_USAGE;
    }
    char *differences = NULL;
    const int code = muster_replay_rerun(t, x->registry, &divergence, &differences, d);
    if (divergence.found && divergence.number == 1 && !muster_replay_needs_rerun(t)) {
        free(differences);
        return NOT_SIMULATED;
    }
    if (divergence.found)
        print_divergence(t, &divergence);
    else if (code == 0 && !has_options)
        print_identical(x, t, t->count);
    fputs(differences ? differences : "", stdout);
    free(differences);
    return divergence.found ? MUSTER_REPORT_DIVERGED : code;
}

static int replay_opened(const struct replay_trace *x, const struct muster_trace *t,
                         struct muster_diagnostics *d)
{
    const bool reruns = muster_replay_needs_rerun(t) || muster_replay_has_masks(t, x->registry);
    int code = reruns ? rerun_trace(x, t, d) : 0;
    if (code == NOT_SIMULATED || (code == 0 && (!reruns || x->travels || x->compares))) {
        struct muster_trace *whole =
            reruns && code == 0 ? muster_replay_unmasked(t, x->registry) : NULL;
        const struct muster_trace *played = whole ? whole : t;
        code = x->travels ? muster_replay_run(&x->travel, played, x->registry, d)
                          : replay_trace(x, played, d);
        muster_trace_free(whole);
    }
    muster_diagnostics_print(d, stderr);
    return code;
}

/* Replay in a child process: the inputs in a trace may be new to this version and crash it. */
static int replay_in_child(const struct replay_trace *x, const struct muster_trace *t,
                           struct muster_diagnostics *d)
{
    char death[96];
    struct termios terminal;
    bool is_terminal = tcgetattr(STDIN_FILENO, &terminal) == 0;
    pid_t pid = muster_subprocess_fork(false);
    if (pid == 0) {
        int code = replay_opened(x, t, d);
        exit(fflush(stdout) == 0 && !ferror(stdout) ? code
                                                    : muster_more_severe(code, MUSTER_EXIT_IO));
    }
    if (pid < 0) {
        muster_options_say("cannot start a process: %s", strerror(errno));
        return MUSTER_EXIT_INTERNAL;
    }
    const int status = muster_subprocess_wait(pid);
    if (WIFEXITED(status))
        return WEXITSTATUS(status);
    if (is_terminal)
        tcsetattr(STDIN_FILENO, TCSANOW, &terminal); /* the child may have died in --step */
    muster_subprocess_death(status, death, sizeof death);
    muster_inert_printf(stdout, "CRASHED    %s\n  the code under test died of %s\n", t->path,
                        death);
    return MUSTER_REPORT_DIVERGED;
}

static int replay_file(const struct replay_trace *x, const char *path)
{
    struct muster_diagnostics *d = calloc(1, sizeof *d);
    if (!d)
        return MUSTER_EXIT_INTERNAL;
    struct muster_trace *t = muster_trace_file_unmasked(path, d);
    if (t && muster_replay_needs_rerun(t)) /* a player needs the real inputs */
        t = muster_trace_mask(t, d);
    const int code = t ? replay_in_child(x, t, d) : muster_trace_file_code(d);
    if (!t)
        muster_diagnostics_print(d, stderr);
    else if (code == MUSTER_REPORT_DIVERGED || /* or it is intact, but its model cannot start */
             (code == MUSTER_EXIT_INVALID && !muster_replay_needs_rerun(t) &&
              muster_trace_verify(t, d)))
        muster_replay_name_release(t);
    muster_trace_free(t);
    free(d);
    return code;
}

static int replay_all(const struct replay_trace *x, const struct muster_options *o)
{
    const int count = o->operand_count;
    int code = 0, empty = 0;
    for (int k = 0; code != MUSTER_EXIT_USAGE && k < count; k++) {
        const int result = replay_file(x, muster_options_operand(o, k));
        if (result == NOTHING_COMPARED)
            empty++;
        else
            code = muster_more_severe(code, result);
    }
    return empty == count ? MUSTER_EXIT_USAGE : code;
}

static int check_inspect_options(const struct muster_options *o, const struct replay_trace *x,
                                 int count)
{
    if (count > 1)
        return muster_options_usage(o, "inspecting a node needs exactly one trace or scenario");
    if (x->from > 0 || x->until != MUSTER_NEVER || x->travel.state || x->travel.step)
        return muster_options_usage(
            o, "to inspect a node, leave out '--from', '--until', '--state' and '--step'");
    if (x->inspect.gdb && x->inspect.command)
        return muster_options_usage(o, "choose either '--gdb' or '--exec'");
    if (x->inspect.signal && (!x->inspect.at || strcmp(x->inspect.at, "crash") == 0))
        return muster_options_usage(o, "'--signal' needs '--at' with a time or a record");
    return 0;
}

/* Check that the options fit together. */
static int check_options(const struct muster_options *o, const struct replay_trace *x, int count)
{
    if (count == 0)
        return muster_options_usage(o, "no trace given");
    if (x->inspect.has_seed && !(x->inspects && muster_may_be_scenario(o->operand)))
        return muster_options_usage(o, "'--seed' needs a scenario, and '--copy' or the like");
    if (x->inspects)
        return check_inspect_options(o, x, count);
    if (x->travels && x->compares)
        return muster_options_usage(
            o, "'--at', '--state' and '--step' always compare everything: leave out "
               "'--from', '--until' and '--node'");
    if (x->from > x->until)
        return muster_options_usage(o, "'--from' is after '--until'");
    if (x->travel.step && count > 1)
        return muster_options_usage(o, "'--step' needs exactly one trace");
    if (x->travel.step && muster_input_is(o->operand))
        return muster_options_usage(o, "'--step' reads keys from standard input: name a file");
    return 0;
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct replay_trace x = {.until = MUSTER_NEVER, .registry = registry};
    if (muster_options_read(o, &x, NULL) != 0)
        return MUSTER_EXIT_USAGE;
    x.inspect.node = x.node;
    x.inspect.at = x.travel.at;
    x.inspect.has_seed = muster_options_has(o, "--seed");
    x.travels = x.travel.at || x.travel.state || x.travel.step;
    x.compares = x.node || muster_options_has(o, "--from") || muster_options_has(o, "--until");
    x.inspects =
        x.inspect.command || x.inspect.gdb || x.inspect.signal || x.inspect.copy || x.inspect.pid;
    int code = check_options(o, &x, o->operand_count);
    if (code || (code = muster_shared_options_start(o, &(struct muster_shared_options){0})))
        return code;
    for (int k = 0; k < o->operand_count; k++) {
        int width = (int)strlen(muster_options_operand(o, k));
        x.name_width = width > x.name_width && width <= 80 ? width : x.name_width;
    }
    return x.inspects ? muster_replay_inspect_file(&x.inspect, o->operand, registry)
                      : replay_all(&x, o);
}

const struct muster_command muster_command_replay = {
    .name = "replay",
    .operands = "TRACE…",
    .summary = "execute traces again and compare every effect",
    .options = options,
    .run = run,
};
