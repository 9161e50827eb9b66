/* SPDX-License-Identifier: Apache-2.0 */
/* muster-fence turns any command into a target that fences and deduplicates (R14). */
#include "core/version.h"
#include "live/disk/fence_file.h"
#include "live/os/clock.h"
#include "tools/fence/command.h"

#include <assert.h>
#include <fcntl.h>
#include <getopt.h>
#include <inttypes.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define WAIT_MAX (60 * MUSTER_SECOND) /* the longest wait for the lock */
#define TEXT_MAX 10240                /* room for a message with two paths */
#define TOLD_MAX 64                   /* a line on the result pipe */

static const char help[] =
    "usage: muster-fence --state FILE [--release] [--] COMMAND [ARGUMENT...]\n"
    "       muster-fence --state FILE --seal EPOCH\n"
    "       muster-fence --state FILE --show\n"
    "\n"
    "Run COMMAND at most once for each intent and attempt, never late, and never for\n"
    "a leader whose successor it has seen. For commands of musterd, which sets MUSTER_EPOCH,\n"
    "MUSTER_INTENT, MUSTER_ATTEMPT, MUSTER_NOT_AFTER and MUSTER_RESULT_FD.\n"
    "\n"
    "  --state FILE  store epochs and attempts; on a local disk, with FILE.lock beside it\n"
    "  --release     release the lock when COMMAND has ended by itself, even if it left\n"
    "                a daemon running [kept while a descendant has FILE.lock open]\n"
    "  --seal EPOCH  refuse nonzero epochs below EPOCH from now on; runs no command\n"
    "  --show        print the state\n"
    "  --help, --version\n"
    "\n"
    "exit codes: COMMAND's own, 128 + N when signal N killed it, and\n"
    "  64  invalid arguments or environment        70  the state is damaged\n"
    "  71  no process could be created             74  the state cannot be read or written\n"
    "  75  started before, outcome unknown; or the lock stayed taken too long\n"
    "  76  fenced: too late, or a later leader or attempt was seen\n"
    "With these COMMAND is not run. Unless fenced, the last 128 attempts repeat their status.\n";

struct options {
    const char *state;
    const char *seal; /* null: not given */
    bool show, release;
    char **command;
};

/* Print "muster-fence: TEXT" on standard error. */
static void say(const char *text)
{
    fprintf(stderr, "muster-fence: %s\n", text);
}

static int usage(const char *text)
{
    say(text);
    fputs("try 'muster-fence --help'\n", stderr);
    return MUSTER_FENCE_EXIT_USAGE;
}

/* Write a line to the result pipe. */
static void report(int result_fd, const char *key, const char *value)
{
    char line[TOLD_MAX];
    int size = snprintf(line, sizeof line, "%s=%s\n", key, value);
    assert(size > 0 && (size_t)size < sizeof line);
    if (result_fd >= 0 && write(result_fd, line, (size_t)size) != size)
        say("cannot write to the result pipe: its reader has gone");
}

static void report_epoch(int result_fd, uint64_t epoch)
{
    char value[TOLD_MAX / 2];
    snprintf(value, sizeof value, "%" PRIu64, epoch);
    report(result_fd, "epoch", value);
}

/* Find the result pipe that the environment names. False, after a message, if the descriptor is not
 * open for writing: a file that we open could get its number. */
static bool find_result_fd(int *ret_fd)
{
    const char *text = getenv("MUSTER_RESULT_FD");
    uint64_t number;
    if (text && muster_text_parse_u64(muster_text_bytes(text), &number) == 0 && number <= INT_MAX) {
        int flags = fcntl((int)number, F_GETFL);
        if (flags >= 0 && (flags & O_ACCMODE) != O_RDONLY) {
            *ret_fd = (int)number;
            return true;
        }
    }
    fprintf(stderr,
            "muster-fence: MUSTER_RESULT_FD%s%s; it is a descriptor that is open for writing\n",
            text ? "=" : " is not set", text ? text : "");
    return false;
}

/* The open files and the state while we handle an effect or a seal. */
struct session {
    const char *file;
    int result_fd; /* -1: none */
    int lock_fd;
    struct muster_fence fence;
};

/* Take the lock and read the state. Returns 0, or an exit code after a message. */
static int session_open(struct session *s, muster_time until)
{
    char room[TEXT_MAX];
    bool is_new;
    struct muster_text error = muster_text_in(room, sizeof room);
    int status = muster_fence_lock(s->file, until, &s->lock_fd, &error);
    if (status == 0)
        status = muster_fence_load(&s->fence, s->file, &is_new, &error);
    if (status != 0)
        say(room);
    return status;
}

/* Make the state durable. Returns 0, or an exit code after a message. */
static int session_save(const struct session *s)
{
    char room[TEXT_MAX];
    struct muster_text error = muster_text_in(room, sizeof room);
    int status = muster_fence_save(&s->fence, s->file, &error);
    if (status != 0)
        say(room);
    return status;
}

/* The timeout that musterd sets for the command; 0: none. */
static muster_dur find_timeout(void)
{
    const char *text = getenv("MUSTER_TIMEOUT_MS");
    uint64_t ms;
    bool good = text && muster_text_parse_u64(muster_text_bytes(text), &ms) == 0 && ms < UINT32_MAX;
    return good ? ms * MUSTER_MILLISECOND : 0;
}

/* Run the command of an effect that was admitted. Returns the exit code. */
static int run_admitted(struct session *s, const struct muster_fence_request *r,
                        const struct options *o)
{
    struct muster_fence_ending ending = {MUSTER_FENCE_EXIT_FENCED, true};
    int held = muster_fence_signal_pending();
    if (muster_fence_is_late(r, muster_live_clock())) /* writing the state may have taken long */
        say("fenced: it became too late while the state was written; the command is not run");
    else if (held != 0)
        ending.code = (uint32_t)(MUSTER_FENCE_EXIT_SIGNAL + held);
    else
        ending = muster_fence_command_run(o->command, find_timeout());
    muster_fence_end(&s->fence, r, ending.code);
    if (session_save(s) != 0)
        say("the command has ended, but its outcome could not be recorded; the exit code is valid");
    if (o->release && !ending.was_stopped)
        flock(s->lock_fd, LOCK_UN);
    return (int)ending.code;
}

/* Report an attempt that has started before. Returns the exit code. */
static int report_earlier_run(const struct session *s, uint32_t outcome)
{
    if (outcome != MUSTER_FENCE_BEGUN) {
        fprintf(stderr, "muster-fence: this attempt has run before; returning its exit code %u\n",
                outcome);
        return (int)outcome;
    }
    say("this attempt has started before, and its outcome is unknown; the command is not run");
    report(s->result_fd, "result", "unknown");
    return MUSTER_FENCE_EXIT_UNKNOWN;
}

static int admit_and_run(struct session *s, const struct muster_fence_request *r,
                         const struct options *o)
{
    uint64_t known = s->fence.highest;
    uint32_t outcome;
    enum muster_fence_verdict verdict =
        muster_fence_admit(&s->fence, r, muster_live_clock(), &outcome);
    muster_fence_signals_block();
    int status = 0;
    if (verdict == MUSTER_FENCE_RUN || s->fence.highest != known)
        status = session_save(s);
    if (status != 0) {
        say("the command is not run");
        return status;
    }
    report_epoch(s->result_fd, s->fence.highest);
    switch (verdict) {
    case MUSTER_FENCE_RUN:
        return run_admitted(s, r, o);
    case MUSTER_FENCE_REPEATED:
    case MUSTER_FENCE_INTERRUPTED:
        return report_earlier_run(s, outcome);
    case MUSTER_FENCE_LATE:
        say("fenced: too late; the command is not run");
        break;
    case MUSTER_FENCE_STALE:
        fprintf(stderr,
                "muster-fence: fenced: epoch %" PRIu64 " is below %" PRIu64
                "; the command is not run\n",
                r->epoch, s->fence.highest);
        break;
    case MUSTER_FENCE_OVERTAKEN:
        say("fenced: a later attempt of this intent has run; the command is not run");
        break;
    }
    return MUSTER_FENCE_EXIT_FENCED;
}

static int run(const struct options *o)
{
    struct session s = {.file = o->state};
    struct muster_fence_request r;
    char room[TEXT_MAX];
    struct muster_text error = muster_text_in(room, sizeof room);
    if (!muster_fence_request_read(&r, &error)) {
        say(room);
        return MUSTER_FENCE_EXIT_USAGE;
    }
    if (!find_result_fd(&s.result_fd))
        return MUSTER_FENCE_EXIT_USAGE;
    muster_time until = muster_time_add(muster_live_clock(), WAIT_MAX);
    int status = session_open(&s, muster_time_min(until, r.not_after));
    if (status == 0)
        return admit_and_run(&s, &r, o);
    say("the command is not run");
    bool late =
        status == MUSTER_FENCE_EXIT_UNKNOWN && muster_fence_is_late(&r, muster_live_clock());
    return late ? MUSTER_FENCE_EXIT_FENCED : status;
}

static int seal(const struct options *o)
{
    struct session s = {.file = o->state, .result_fd = -1};
    uint64_t epoch, known;
    if (!muster_fence_parse_epoch(o->seal, &epoch) || epoch == 0)
        return usage("--seal needs an epoch: a decimal number, 1..9007199254740991");
    if (getenv("MUSTER_RESULT_FD") && !find_result_fd(&s.result_fd))
        return MUSTER_FENCE_EXIT_USAGE;
    int status = session_open(&s, muster_time_add(muster_live_clock(), WAIT_MAX));
    if (status != 0)
        return status;
    known = s.fence.highest;
    bool raised = muster_fence_seal(&s.fence, epoch);
    if (s.fence.highest != known)
        status = session_save(&s);
    if (status != 0)
        return status;
    report_epoch(s.result_fd, s.fence.highest);
    if (raised)
        return 0;
    fprintf(stderr, "muster-fence: fenced: epoch %" PRIu64 " is below %" PRIu64 "\n", epoch, known);
    return MUSTER_FENCE_EXIT_FENCED;
}

static int show(const struct options *o)
{
    struct muster_fence fence;
    char room[TEXT_MAX];
    bool is_new;
    struct muster_text error = muster_text_in(room, sizeof room);
    int status = muster_fence_load(&fence, o->state, &is_new, &error);
    if (status != 0) {
        say(room);
        return status;
    }
    if (is_new)
        printf("no state yet: '%s' does not exist\n", o->state);
    else
        printf("highest epoch %" PRIu64 "\n", fence.highest);
    for (uint32_t i = 0; i < fence.count; i++) {
        const struct muster_fence_entry *e = &fence.entry[i];
        printf("intent %" PRIu64 " attempt %" PRIu64 ": ", e->intent, e->attempt);
        if (e->outcome == MUSTER_FENCE_BEGUN)
            printf("begun, no end recorded\n");
        else
            printf("exit code %u\n", e->outcome);
    }
    return 0;
}

/* Read the command line. Returns 0; -1 if there is nothing left to do; or an exit code after a
 * message. */
static int parse(struct options *o, int argc, char **argv)
{
    static const struct option known[] = {
        {"state", required_argument, NULL, 'f'},
        {"seal", required_argument, NULL, 'e'},
        {"show", no_argument, NULL, 's'},
        {"release", no_argument, NULL, 'r'},
        {"help", no_argument, NULL, 'h'},
        {"version", no_argument, NULL, 'v'},
        {NULL, 0, NULL, 0},
    };
    int c;
    while ((c = getopt_long(argc, argv, "+h", known, NULL)) != -1) {
        if (c == 'f')
            o->state = optarg;
        else if (c == 'e')
            o->seal = optarg;
        else if (c == 's')
            o->show = true;
        else if (c == 'r')
            o->release = true;
        else if (c == 'h')
            return fputs(help, stdout), -1;
        else if (c == 'v')
            return puts("muster-fence " MUSTER_VERSION), -1;
        else
            return usage("invalid option");
    }
    o->command = argv + optind;
    if (!o->state || !*o->state)
        return usage("--state FILE is missing");
    int verbs = (o->command[0] != NULL) + (o->seal != NULL) + o->show;
    if (verbs == 0)
        return usage("a COMMAND is missing");
    if (verbs > 1)
        return usage("give either a COMMAND, or --seal, or --show");
    return 0;
}

int main(int argc, char **argv)
{
    struct options o = {0};
    int status = parse(&o, argc, argv);
    if (status != 0)
        return status < 0 ? 0 : status;
    signal(SIGPIPE, SIG_IGN); /* a closed result pipe must not end us */
    if (o.show)
        return show(&o);
    return o.seal ? seal(&o) : run(&o);
}
