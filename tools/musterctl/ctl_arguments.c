/* SPDX-License-Identifier: Apache-2.0 */
/* The command line of musterctl. */
#include "tools/musterctl/ctl_arguments.h"

#include "tools/musterctl/terminal_text.h"

#include <getopt.h>
#include <stdlib.h>
#include <string.h>

#define COMMON (CTL_BIT(API) | CTL_BIT(TOKEN_FILE) | CTL_BIT(MEMBER) | CTL_BIT(JSON))

#define X(id, name, value) {name, value, NULL, OPTION_##id},
static const struct option options[] = {CTL_OPTIONS(X){0}};
#undef X

const char *ctl_option_name(enum ctl_option option)
{
    return options[option].name;
}

bool ctl_read_arguments(struct ctl_arguments *a, int argc, char **argv)
{
    *a = (struct ctl_arguments){0};
    int literal = 0; /* words after the first "--" */
    for (int i = argc - 1; i > 0; i--)
        if (strcmp(argv[i], "--") == 0)
            literal = argc - 1 - i;
    opterr = 0;
    for (int found; (found = getopt_long(argc, argv, ":h", options, NULL)) != -1;) {
        if (found == '?' || found == ':') {
            ctl_complain("%s '%s'; 'musterctl --help' lists the options",
                         found == ':' ? "expected a value after" : "unknown option",
                         argv[optind - 1]);
            return false;
        }
        const int option = found == 'h' ? OPTION_HELP : found;
        if (a->options[option] && optarg) {
            ctl_complain("--%s is given twice%s", options[option].name,
                         option == OPTION_API ? "; put commas between the addresses" : "");
            return false;
        }
        a->options[option] = optarg ? optarg : "";
    }
    if (optind < argc) {
        a->command = argv[optind];
        a->operands = argv + optind + 1;
        a->operand_count = argc - optind - 1;
    }
    if (a->command && strcmp(a->command, "once") == 0 && a->operand_count - literal > 2) {
        ctl_complain("put '--' before the command: musterctl once JOB PERIOD -- COMMAND…");
        return false;
    }
    return true;
}

bool ctl_check_arguments(const struct ctl_arguments *a, unsigned allowed, int least, int most,
                         const char *form)
{
    for (int i = 0; i < CTL_OPTION_COUNT; i++) {
        if (a->options[i] && !((allowed | COMMON) >> i & 1)) {
            ctl_complain("'%s' does not take --%s", a->command, options[i].name);
            return false;
        }
    }
    const bool fits = a->operand_count >= least && a->operand_count <= most;
    if (!fits)
        ctl_complain("usage: musterctl %s%s%s", a->command, form[0] ? " " : "", form);
    return fits;
}

bool ctl_number_option(const struct ctl_arguments *a, enum ctl_option option, long least, long most,
                       long *value)
{
    const char *text = a->options[option];
    const bool is_time = option == OPTION_WAIT || option == OPTION_INTERVAL;
    char *end;
    if (!text)
        return true;
    *value = strtol(text, &end, 10);
    if (end != text && (!*end || (is_time && strcmp(end, "s") == 0)) && *value >= least &&
        *value <= most)
        return true;
    ctl_complain("--%s must be a whole number%s from %ld to %ld, not '%s'", options[option].name,
                 is_time ? " of seconds" : "", least, most, text);
    return false;
}
