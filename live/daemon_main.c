/* SPDX-License-Identifier: Apache-2.0 */
/* The command line of musterd: see daemon_main.h. */
#include "live/daemon_main.h"

#include "core/version.h"
#include "live/check_notes.h"
#include "live/daemon.h"
#include "live/os/inherited.h"
#include "live/reload_report.h"

#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define EXIT_USAGE   64
#define EXIT_INVALID 65

static const char usage[] =
    "usage: musterd --config FILE [--check] [--local]\n"
    "       musterd --reload PID\n\n"
    "run a member of a muster cluster: leader election and recovery\n\n"
    "  --config FILE  read the name, Redis, health and actions (muster docs deployment)\n"
    "  --check        check the file and what it names, except arguments, then exit\n"
    "  --local        run as a cluster of one member, without Redis\n"
    "  --reload PID   send SIGHUP, and wait for the result in the file $MUSTER_RELOAD_RESULT\n"
    "  --version      print the version\n\n"
    "SIGTERM drains, releases the lease and stops; a second one stops at once. SIGHUP reloads the\n"
    "file. The log is JSON, one line for each event. It goes to standard output, or to the file\n"
    "under 'log', which SIGUSR1 opens again.\n\n"
    "exit: 0 graceful stop, 1 stopped at once, 64 usage, 65 invalid file, 70 internal error,\n"
    "      74 state folder, recording, log file or something else cannot be used\n";

struct arguments {
    const char *config;
    bool check, local;
};

static int read_arguments(int argc, char **argv, struct arguments *a)
{
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--config") == 0 && i + 1 < argc) {
            a->config = argv[++i];
        } else if (strncmp(argv[i], "--config=", 9) == 0) {
            a->config = argv[i] + 9;
        } else if (strcmp(argv[i], "--check") == 0) {
            a->check = true;
        } else if (strcmp(argv[i], "--local") == 0) {
            a->local = true;
        } else {
            fprintf(stderr, "musterd: %s '%s'; 'musterd --help' lists the options\n",
                    strcmp(argv[i], "--config") == 0 ? "expected a file after" : "unknown option",
                    argv[i]);
            return EXIT_USAGE;
        }
    }
    if (!a->config)
        fprintf(stderr, "musterd: no file given: musterd --config FILE\n");
    return a->config ? 0 : EXIT_USAGE;
}

/* The journal needs a priority before each line. */
static void print_diagnostics(const struct muster_diagnostics *d)
{
    char *text = NULL, *rest;
    size_t size;
    FILE *lines = muster_live_is_journal(STDERR_FILENO) ? open_memstream(&text, &size) : NULL;
    muster_diagnostics_print(d, lines ? lines : stderr);
    if (lines && fclose(lines) == 0)
        for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
            fprintf(stderr, "%s%s\n", d->errors > 0 ? "<3>" : "<4>", line);
    free(text);
}

static int reload(const char *word)
{
    uint64_t pid;
    if (muster_text_parse_u64(muster_text_bytes(word), &pid) == 0 && pid > 0 && pid <= INT_MAX)
        return muster_reload_request((pid_t)pid);
    fprintf(stderr, "musterd: expected only a process id after '--reload'\n");
    return EXIT_USAGE;
}

static int run(const struct arguments *a)
{
    struct muster_live_config config;
    struct muster_sources sources = {0};
    struct muster_diagnostics *d = calloc(1, sizeof *d);
    if (!d)
        return MUSTER_DAEMON_INTERNAL;
    int code = 0;
    if (muster_live_config_load(&config, a->config, a->local, &sources, d) != 0)
        code = d->io ? MUSTER_DAEMON_IO : EXIT_INVALID;
    print_diagnostics(d);
    if (code == 0)
        code = a->check ? muster_daemon_check(&config, stdout)
                        : muster_daemon_run(&config, STDOUT_FILENO);
    if (a->check)
        muster_check_notes_print(&config, stdout);
    muster_live_config_free(&config);
    muster_sources_free(&sources);
    free(d);
    return code;
}

/* SIGHUP and SIGUSR1 would end the daemon while it starts. Let them wait for its loop. */
static void hold_signals(void)
{
    sigset_t waiting;
    sigemptyset(&waiting);
    sigaddset(&waiting, SIGHUP);
    sigaddset(&waiting, SIGUSR1);
    sigprocmask(SIG_BLOCK, &waiting, NULL);
}

int muster_daemon_main(int argc, char **argv)
{
    struct arguments a = {0};
    muster_live_tidy_inherited();
    hold_signals();
    if (argc == 2 && (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0)) {
        fputs(usage, stdout);
        return 0;
    }
    if (argc == 2 && strcmp(argv[1], "--version") == 0) {
        puts("musterd " MUSTER_VERSION);
        return 0;
    }
    if (argc >= 2 && strcmp(argv[1], "--reload") == 0)
        return reload(argc == 3 ? argv[2] : "");
    int code = read_arguments(argc, argv, &a);
    return code ? code : run(&a);
}
