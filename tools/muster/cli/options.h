/* SPDX-License-Identifier: Apache-2.0 */
/* Subcommands, their options, and messages about them. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_OPTIONS_H
#define MUSTER_TOOLS_MUSTER_CLI_OPTIONS_H

#include "sim/os/outcome.h"
#include "sim/process.h"

/* How muster_options_read stores a value. */
enum muster_option_type {
    MUSTER_OPTION_UNTYPED, /* `parse` reads it, or the command asks for it by name */
    MUSTER_OPTION_FLAG,    /* bool */
    MUSTER_OPTION_TEXT,    /* const char * */
    MUSTER_OPTION_TEXTS,   /* an array of them that ends with null; the option is repeatable */
    MUSTER_OPTION_NUMBER,  /* an integer of 16, 32 or 64 bits */
    MUSTER_OPTION_TIME,    /* muster_dur */
};

/* What a command does with the path in a value: see output_checks.h. */
enum muster_option_path {
    MUSTER_PATH_NONE,
    MUSTER_PATH_INPUT,
    MUSTER_PATH_REPORT,    /* replaces a file; "-" is standard output */
    MUSTER_PATH_FINDING,   /* likewise, and the trace beside it */
    MUSTER_PATH_STATE,     /* reads a file, and replaces it if it is valid */
    MUSTER_PATH_DIRECTORY, /* adds files */
};

struct muster_option {
    const char *name;  /* with its dashes */
    const char *value; /* name of its value in the help; null: it has none */
    const char *help;
    const char *letter; /* its short form, such as "-j"; null: it has none */
    enum muster_option_type type;
    enum muster_option_path path;
    bool is_shared;       /* its request is the struct muster_shared_options */
    size_t offset, size;  /* of its field in the request */
    uint64_t least, most; /* most: 0 is no limit */
    const char *expected; /* the message for an invalid value; null: one that suits the type */
    const char *(*parse)(void *request, const char *value); /* returns null, or such a message */
};

#define MUSTER_OPTION_INTO(kind, request, field)                                                   \
    .type = MUSTER_OPTION_##kind, .offset = offsetof(struct request, field),                       \
    .size = sizeof((struct request *)0)->field

struct muster_options;

struct muster_command {
    const char *name;
    const char *operands; /* as in the usage line */
    const char *summary;
    const struct muster_option *options; /* ends with a null name */
    int (*run)(struct muster_options *o, const struct muster_registry *registry);
    /* The names of the options that help shows first, ending with null. A name without a dash is
     * the heading of those that follow. Null: there are too few options to need several lists. */
    const char *const *common;
    bool has_one_operand; /* at most */
};

#define MUSTER_COMMON_OPTIONS(...) .common = (const char *const[]){__VA_ARGS__, NULL}

/* The command line of one subcommand, read front to back. */
struct muster_options {
    const struct muster_command *command;
    int argc, at;
    char **argv;
    bool operands_only;  /* after -- */
    const char *letters; /* the unread rest of a word such as -qv; null: there is none */
    /* Set by muster_options_read. */
    uint64_t given;      /* a bit for each option */
    const char *operand; /* the first; null: there is none */
    int operand_count;
};

enum { MUSTER_OPTION_END = -1, MUSTER_OPTION_OPERAND = -2, MUSTER_OPTION_WRONG = -3 };

/* Read the next option or operand. Returns the index of an option, with its value in *value;
 * OPERAND, with the word in *value; END; or WRONG, after a message. Values can be written as
 * "--jobs 2", "--jobs=2", "-j 2" and "-j2", and options without one together: "-qv". */
int muster_options_next(struct muster_options *o, const char **value);

/* Read all options into a command's request and into *shared, which have their defaults. Returns 0,
 * or an exit code after a message. */
struct muster_shared_options;
int muster_options_read(struct muster_options *o, void *request,
                        struct muster_shared_options *shared);
/* After that: whether the command has this option, and it was given. */
bool muster_options_has(const struct muster_options *o, const char *name);
/* The operand with this index, which is below o->operand_count. It belongs to argv. */
char *muster_options_operand(const struct muster_options *o, int index);
/* A reader at the start of the same command line. */
struct muster_options muster_options_again(const struct muster_options *o);
/* The next value of an option, or the next operand if `name` is null. Null after the last. */
const char *muster_options_next_of(struct muster_options *o, const char *name);

/* Print an error about the command line and where to find help. Returns the exit code. */
int muster_options_usage(const struct muster_options *o, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Print that the value of option i is invalid, and what was expected. Returns the exit code. */
int muster_options_invalid(const struct muster_options *o, int i, const char *value,
                           const char *expected);

/* Read the operands of a command without options. False, after a message, if there is an option or
 * if there are not min..max operands. */
bool muster_options_operands(struct muster_options *o, int min, int max, char **operands,
                             int *count);

/* Parse a whole word: a decimal number, or a range "A..B" with A <= B ("N" is N..N). False if it is
 * invalid. */
bool muster_options_number(const char *word, uint64_t min, uint64_t max, uint64_t *value);
bool muster_options_range(const char *word, uint64_t *first, uint64_t *last);
/* Parse a time: "15s", "250ms", "1.5s", or as reports print it: "3h00m", "9.0 s", "3 min". Without
 * a unit it is in seconds. */
bool muster_options_time(const char *word, muster_time *value);
/* Print a word of a command line, with quotes if a shell needs them. */
void muster_options_print_quoted(FILE *out, const char *word);

/* How many columns the lines of every help text have at most. */
#define MUSTER_HELP_WIDTH 80

/* Print a text with a newline at its end. The cursor is in column `indent` (from 0); further lines
 * begin there, too. */
void muster_options_wrap(const char *text, int indent);

void muster_options_help(const struct muster_command *c);

/* Print "muster: " and a message on standard error. */
void muster_options_say(const char *format, ...) __attribute__((format(printf, 1, 2)));

extern const struct muster_command muster_command_run, muster_command_replay, muster_command_diff,
    muster_command_lint, muster_command_list, muster_command_explain, muster_command_schema,
    muster_command_new, muster_command_fuzz, muster_command_shrink, muster_command_redis,
    muster_command_cache,
    muster_command_completion, muster_command_version, muster_command_export, muster_command_report,
    muster_command_explore, muster_command_check, muster_command_logs, muster_command_test;

/* The commands of this program, those of the library first; null behind the last one. */
const struct muster_command *muster_command_at(size_t i);

/* Like muster_main, with additional commands; `further` ends with null. */
int muster_main_with(int argc, char **argv, const struct muster_registry *registry,
                     const struct muster_command *const *further);

#endif
