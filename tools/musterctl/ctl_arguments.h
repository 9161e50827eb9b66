/* SPDX-License-Identifier: Apache-2.0 */
/* The command line of musterctl. */
#ifndef MUSTER_TOOLS_MUSTERCTL_CTL_ARGUMENTS_H
#define MUSTER_TOOLS_MUSTERCTL_CTL_ARGUMENTS_H

enum ctl_exit {
    CTL_OK = 0,
    CTL_NO = 1,      /* refused or failed; no leader; not ready */
    CTL_PENDING = 2, /* the member has taken the command, and its outcome is not known yet */
    CTL_UNKNOWN = 3, /* the command may have been applied, and no answer will say so */
    CTL_USAGE = 64,
    CTL_UNREACHABLE = 69,
    CTL_UNDECIDED = 75, /* once: no caller is known to have the period */
    CTL_FORBIDDEN = 77,
    CTL_CONFIG = 78,          /* once: the config of the member does not allow the claim */
    CTL_NOT_EXECUTABLE = 126, /* once: as in a shell */
    CTL_NOT_FOUND = 127,
};

#define CTL_OPTIONS(X)                                                                             \
    X(API, "api", required_argument)                                                               \
    X(TOKEN_FILE, "token-file", required_argument)                                                 \
    X(MEMBER, "member", required_argument)                                                         \
    X(JSON, "json", no_argument)                                                                   \
    X(HELP, "help", no_argument)                                                                   \
    X(VERSION, "version", no_argument)                                                             \
    X(WAIT, "wait", required_argument)                                                             \
    X(LIMIT, "limit", required_argument)                                                           \
    X(KIND, "kind", required_argument)                                                             \
    X(ACTION, "action", required_argument)                                                         \
    X(INTERVAL, "interval", required_argument)                                                     \
    X(PICTURES, "count", required_argument)                                                        \
    X(SEVERITY, "severity", required_argument)                                                     \
    X(CONFIDENCE, "confidence", required_argument)                                                 \
    X(METADATA, "metadata", required_argument)                                                     \
    X(IDEMPOTENT, "idempotent", no_argument)

enum ctl_option {
#define X(id, name, value) OPTION_##id,
    CTL_OPTIONS(X)
#undef X
        CTL_OPTION_COUNT
};
#define CTL_BIT(id) (1u << OPTION_##id)

struct ctl_arguments {
    const char *command; /* null: there is none */
    char **operands;
    int operand_count;
    const char *options[CTL_OPTION_COUNT]; /* null: not given; "": given without a value */
};

/* Options may stand anywhere before "--". False after a message. */
bool ctl_read_arguments(struct ctl_arguments *a, int argc, char **argv);

/* Check that only the common options and those in `allowed` (CTL_BIT) are given, and between least
 * and most operands. form: the operands as the help shows them. False after a message. */
bool ctl_check_arguments(const struct ctl_arguments *a, unsigned allowed, int least, int most,
                         const char *form);

/* Read an option with a whole number from least to most, which may end in "s" if it is a time.
 * *value stays if the option is not given. False after a message. */
bool ctl_number_option(const struct ctl_arguments *a, enum ctl_option option, long least, long most,
                       long *value);

const char *ctl_option_name(enum ctl_option option);

#endif
