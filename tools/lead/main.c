/* SPDX-License-Identifier: Apache-2.0 */
/* muster-lead is a member that runs the program of its command line while it leads. */
#include "core/version.h"
#include "live/daemon.h"
#include "live/os/guard_protocol.h"
#include "live/os/inherited.h"
#include "live/os/program_path.h"
#include "live/port_memory.h"

#include <getopt.h>
#include <stdio.h>
#include <unistd.h>

#define EXIT_USAGE   64
#define EXIT_INVALID 65
#define GO_ON        (-1)

static const char usage[] =
    "usage: muster-lead --config FILE [--local] [--] PROGRAM [ARGUMENT...]\n\n"
    "join a muster cluster, run PROGRAM while leading, and exit when PROGRAM does\n\n"
    "  --config FILE  read the name, Redis and timing, as for musterd "
    "(muster docs singleton-services)\n"
    "  --local        run as a cluster of one member, without Redis\n"
    "  --version      print the version\n\n"
    "PROGRAM gets standard input and output, and MUSTER_EPOCH. It is stopped, TERM then KILL,\n"
    "before the lease can be another's. It starts only once, unless the file has 'on_exit:\n"
    "restart'. SIGTERM and SIGINT stop it and release the lease. The log goes to standard error\n"
    "by default.\n\n"
    "exit: PROGRAM's own code, 128 + N if signal N ended it or the wait for it,\n"
    "      1 stopped at once, 64 usage, 65 invalid file, 70 internal error,\n"
    "      74 something cannot be used, 75 the lease was lost while PROGRAM ran,\n"
    "      126 or 127 PROGRAM cannot be started\n";

struct arguments {
    const char *config;
    bool local;
    char *const *program;
};

static int refuse(const char *what, const char *word)
{
    fprintf(stderr, "muster-lead: %s%s; 'muster-lead --help' says how it is used\n", what, word);
    return EXIT_USAGE;
}

/* Returns GO_ON, or the exit code. */
static int read_arguments(int argc, char **argv, struct arguments *a)
{
    static const struct option options[] = {{"config", required_argument, NULL, 'c'},
                                            {"local", no_argument, NULL, 'l'},
                                            {"help", no_argument, NULL, 'h'},
                                            {"version", no_argument, NULL, 'v'},
                                            {0}};
    int option;
    while ((option = getopt_long(argc, argv, "+:h", options, NULL)) != -1) {
        if (option == 'c')
            a->config = optarg;
        else if (option == 'l')
            a->local = true;
        else if (option == 'h')
            return fputs(usage, stdout) < 0;
        else if (option == 'v')
            return puts("muster-lead " MUSTER_VERSION) < 0;
        else
            return refuse(option == ':' ? "expected a file after " : "unknown option ",
                          argv[optind - 1]);
    }
    a->program = argv + optind;
    if (!a->config)
        return refuse("no file given with --config", "");
    return optind < argc ? GO_ON : refuse("no program given", "");
}

static int run(const struct arguments *a)
{
    struct muster_live_config config;
    struct muster_sources sources = {0};
    struct muster_diagnostics *d = live_alloc(sizeof *d);
    int code = 0;
    if (muster_live_config_load_lead(&config, a->config, a->local, a->program, &sources, d) != 0)
        code = d->io ? MUSTER_DAEMON_IO : EXIT_INVALID;
    muster_diagnostics_print(d, stderr);
    if (code == 0)
        code = muster_daemon_run(&config, STDERR_FILENO);
    muster_live_config_free(&config);
    muster_sources_free(&sources);
    free(d);
    return code;
}

int main(int argc, char **argv)
{
    struct arguments a = {0};
    muster_live_tidy_inherited();
    const int code = read_arguments(argc, argv, &a);
    if (code != GO_ON)
        return code;
    if (muster_live_is_program(a.program[0]))
        return run(&a);
    fprintf(stderr, "muster-lead: '%s' is no program that can be started\n", a.program[0]);
    return MUSTER_CODE_NOT_FOUND;
}
