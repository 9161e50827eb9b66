/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the subcommand that the command line names. */
#include "config/node/policy_registry.h"
#include "core/version.h"
#include "reports/report.h"
#include "sim/document/document_parts.h"
#include "sim/os/crash_site.h"
#include "sim/runner/run_judge.h"
#include "tools/muster/cli/lost_reader.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/results/code_coverage.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct muster_command *const commands[] = {
    &muster_command_run,        &muster_command_fuzz,       &muster_command_explore,
    &muster_command_shrink,     &muster_command_logs,       &muster_command_replay,
    &muster_command_diff,       &muster_command_report,     &muster_command_export,
    &muster_command_check,      &muster_command_lint,       &muster_command_list,
    &muster_command_explain,    &muster_command_new,        &muster_command_schema,
    &muster_command_completion, &muster_command_version,
};
#define COMMANDS      (sizeof commands / sizeof *commands)
#define COMMANDS_MORE 4
#define NAME_WIDTH    10 /* of the longest name */

/* The further commands of the program; ends with null. */
static const struct muster_command *const *more;

const struct muster_command *muster_command_at(size_t i)
{
    return i < COMMANDS ? commands[i] : more[i - COMMANDS];
}

static const struct muster_command *find_command(const char *name)
{
    for (size_t i = 0; muster_command_at(i); i++)
        if (strcmp(muster_command_at(i)->name, name) == 0)
            return muster_command_at(i);
    return NULL;
}

/* Help lists commands in the order in which a new user needs them. */
static const struct {
    const char *title, *names[6];
} groups[] = {
    {"find bugs", {"test", "new", "fuzz", "run"}},
    {"understand a failure", {"logs", "report", "replay", "shrink", "explain"}},
};
#define GROUPS (sizeof groups / sizeof *groups)

static void print_command(const struct muster_command *c)
{
    if (!c) /* a program that is linked with the library lacks some */
        return;
    printf("  %-*s  ", NAME_WIDTH, c->name);
    muster_options_wrap(c->summary, NAME_WIDTH + 4);
}

static void print_help(void)
{
    printf("usage: muster COMMAND [options] PATH…\n\n"
           "test distributed systems on a simulated clock, network and disk\n");
    if (find_command("test"))
        printf("\nstart with the guide, which 'muster docs README' lists, or:\n"
               "  1. describe your service, with a request that writes and one that reads\n"
               "       muster new --write 'POST http://app:8000/$ID' \\\n"
               "                  --read 'GET http://app:8000/' -- ./server\n"
               "  2. look for faults that make it lose a write\n"
               "       muster fuzz scenario.yaml\n"
               "  3. keep the findings as regression tests\n"
               "       muster run findings\n");
    for (size_t i = 0; i < GROUPS; i++) {
        printf("\n%s:\n", groups[i].title);
        for (const char *const *name = groups[i].names; *name; name++)
            print_command(find_command(*name));
    }
    printf("\nmore commands:\n");
    for (size_t i = 0; muster_command_at(i); i++) {
        bool is_listed = false;
        for (size_t k = 0; k < GROUPS; k++)
            is_listed |= muster_word_is_one_of(muster_command_at(i)->name, groups[k].names);
        if (!is_listed)
            print_command(muster_command_at(i));
    }
    printf("\n'muster help COMMAND' describes a command, 'muster help --all' all of them;\n"
           "defaults are in [brackets]\n\n"
           "exit: 0 passed, 1 a safety property was violated, 2 an expectation was not met,\n"
           "      3 not deterministic or a trace diverged (test: no verdict), 64 usage,\n"
           "      65 invalid input, 70 internal error, 74 I/O failed, 130 interrupted\n");
}

static int report_unknown(const char *name)
{
    const char *names[COMMANDS + COMMANDS_MORE + 2] = {"help"};
    for (size_t i = 0; i < COMMANDS + COMMANDS_MORE && muster_command_at(i); i++)
        names[i + 1] = muster_command_at(i)->name;
    const char *near = muster_suggest(name, names);
    if (near)
        muster_options_say("unknown command '%s', did you mean '%s'?", name, near);
    else
        muster_options_say("unknown command '%s'; 'muster help' lists them", name);
    return MUSTER_EXIT_USAGE;
}

static bool is_help(const char *word)
{
    return strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0;
}

static int help(int argc, char **argv)
{
    if (argc < 3) {
        print_help();
        return 0;
    }
    if (strcmp(argv[2], "--all") == 0) { /* the manual page is made of this */
        print_help();
        for (size_t i = 0; muster_command_at(i); i++) {
            putchar('\n');
            muster_options_help(muster_command_at(i));
        }
        return 0;
    }
    const struct muster_command *c = find_command(argv[2]);
    if (!c)
        return report_unknown(argv[2]);
    muster_options_help(c);
    return 0;
}

static size_t length_of(const void *const *list)
{
    size_t n = 0;
    while (list && list[n])
        n++;
    return n;
}

/* Join two lists that end with null. Null when memory is short. */
static void *join_lists(const void *const *a, const void *const *b)
{
    const void **both = calloc(length_of(a) + length_of(b) + 1, sizeof *both), **end = both;
    for (; both && a && *a; a++)
        *end++ = *a;
    for (; both && b && *b; b++)
        *end++ = *b;
    return both;
}

static int dispatch(const struct muster_command *c, int argc, char **argv,
                    const struct muster_registry *own)
{
    struct muster_options o = {.command = c, .argc = argc, .at = 2, .argv = argv};
    for (int i = 2; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (is_help(argv[i])) {
            muster_options_help(c);
            return 0;
        }
    }
    const struct muster_registry none = {NULL, NULL};
    const struct muster_registry *added = own ? own : &none;
    const struct muster_registry *built = &muster_registry_builtin;
    struct muster_registry all = {join_lists((const void *const *)built->processes,
                                             (const void *const *)added->processes),
                                  join_lists((const void *const *)built->properties,
                                             (const void *const *)added->properties)};
    int code = MUSTER_EXIT_INTERNAL;
    muster_judge_open();
    if (all.processes && all.properties)
        code = c->run(&o, &all);
    else
        muster_options_say("out of memory");
    const int error = muster_code_coverage_finish(code);
    code = error ? muster_more_severe(code, error) : code;
    free((void *)(uintptr_t)all.processes);
    free((void *)(uintptr_t)all.properties);
    return code;
}

static int print_version(struct muster_options *o, const struct muster_registry *registry)
{
    (void)o, (void)registry;
    printf("muster %s\n", MUSTER_VERSION);
    return 0;
}

static const struct muster_option no_options[] = {{NULL, NULL, NULL}};

const struct muster_command muster_command_version = {
    .name = "version",
    .operands = "",
    .summary = "print the version",
    .options = no_options,
    .run = print_version,
};

/* Return an error if the output could not be written: a full disk must not look like success. */
static int flush_output(int code)
{
    errno = 0;
    if (fflush(stdout) == 0 && !ferror(stdout))
        return code;
    if (muster_reader_has_gone())
        muster_end_unread();
    muster_options_say("cannot write to standard output: %s",
                       errno ? strerror(errno) : "write error");
    return muster_more_severe(code, MUSTER_EXIT_IO);
}

int muster_main_with(int argc, char **argv, const struct muster_registry *registry,
                     const struct muster_command *const *further)
{
    more = further;
    if (argc < 2) {
        fprintf(stderr,
                "usage: muster COMMAND [options] PATH…\n'muster help' lists the commands\n");
        return MUSTER_EXIT_USAGE;
    }
    int code;
    const struct muster_command *c = find_command(argv[1]);
    if (c) {
        code = dispatch(c, argc, argv, registry);
    } else if (is_help(argv[1]) || strcmp(argv[1], "help") == 0) {
        code = help(argc, argv);
    } else if (strcmp(argv[1], "--version") == 0) {
        code = print_version(NULL, NULL);
    } else {
        code = report_unknown(argv[1]);
    }
    return flush_output(code);
}

int muster_main(int argc, char **argv, const struct muster_registry *registry)
{
    static const struct muster_command *const none = NULL;
    if (muster_registered_policies()[0])
        muster_crash_site_watch();
    return muster_main_with(argc, argv, registry, &none);
}
