/* SPDX-License-Identifier: Apache-2.0 */
/* `muster completion` prints what a shell needs to complete commands and options. It is made from
 * the tables that also read the command line, so it knows the commands of any program that is
 * linked with the library. */
#include "tools/muster/cli/options.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define NAME_MAX_PROGRAM 64

struct shell {
    const char *name;
    void (*write)(const char *program, const char *function);
};

/* ---- what can follow ---- */

enum operand { OPERAND_NONE, OPERAND_FILES, OPERAND_WORDS, OPERAND_PROPERTY };

/* The kind of a command's operands, by their text in the usage line: "PATH…", "scenario|config". */
static enum operand operand_of(const struct muster_command *c)
{
    if (c->operands[0] == 0)
        return OPERAND_NONE;
    if (strcmp(c->operands, "PROPERTY|FAULT") == 0)
        return OPERAND_PROPERTY;
    return islower((unsigned char)c->operands[0]) ? OPERAND_WORDS : OPERAND_FILES;
}

/* Whether the value of an option is the path of a file or folder. */
static bool takes_path(const struct muster_option *x)
{
    return strncmp(x->value, "FILE", 4) == 0 || strcmp(x->value, "DIR") == 0 ||
           strcmp(x->value, "PATH") == 0;
}

/* "a|b|c" as "a b c". */
static void write_words(const char *operands)
{
    for (; *operands; operands++)
        putchar(*operands == '|' ? ' ' : *operands);
}

static void write_commands(void)
{
    for (size_t i = 0; muster_command_at(i); i++)
        printf("%s ", muster_command_at(i)->name);
    printf("help");
}

/* Print a text for use between single quotes, with a backslash before each of some characters. */
static void write_quoted(const char *text, const char *special)
{
    for (; *text; text++) {
        if (*text == '\'')
            fputs("'\\''", stdout);
        else
            printf("%s%c", strchr(special, *text) ? "\\" : "", *text);
    }
}

/* ---- bash ---- */

/* The options whose values are paths, or those whose values are not, as patterns of a `case`. */
static void write_patterns(const struct muster_command *c, bool paths, const char *then)
{
    const char *before = "        ";
    for (const struct muster_option *x = c->options; x->name; x++) {
        if (!x->value || takes_path(x) != paths)
            continue;
        printf("%s%s%s%s", before, x->letter ? x->letter : "", x->letter ? " | " : "", x->name);
        before = " | ";
    }
    if (before[1] == '|')
        printf(") %s ;;\n", then);
}

static void write_bash_command(const struct muster_command *c)
{
    printf("    %s)\n        options='", c->name);
    for (const struct muster_option *x = c->options; x->name; x++)
        printf("%s%s%s ", x->letter ? x->letter : "", x->letter ? " " : "", x->name);
    printf("--help'\n");
    if (operand_of(c) == OPERAND_WORDS) {
        printf("        words='");
        write_words(c->operands);
        printf("'\n");
    } else if (operand_of(c) == OPERAND_PROPERTY) {
        printf(
            "        words=$(\"${COMP_WORDS[0]}\" list --properties --faults | cut -d ' ' -f 1)\n");
    }
    printf("        case $before in\n");
    write_patterns(c, true, "return");
    write_patterns(c, false, "compopt +o default && return");
    printf("        esac\n        ;;\n");
}

static void write_bash(const char *program, const char *function)
{
    printf("# Completion of %s for bash. Load it with: source <(%s completion bash)\n"
           "%s() {\n"
           "    local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}\n"
           "    local options='--help --version' words='' command=${COMP_WORDS[1]}\n"
           "    COMPREPLY=()\n"
           "    ((COMP_CWORD > 1)) || command=help\n"
           "    case $command in\n    help) words='",
           program, program, function);
    write_commands();
    printf("' ;;\n");
    for (size_t i = 0; muster_command_at(i); i++)
        write_bash_command(muster_command_at(i));
    printf("    esac\n"
           "    [[ $word == -* ]] && words=$options\n"
           "    [[ -z $words ]] || mapfile -t COMPREPLY < <(compgen -W \"$words\" -- \"$word\")\n"
           "}\ncomplete -o default -F %s %s\n",
           function, program);
}

/* ---- zsh ---- */

static void write_zsh_option(const struct muster_option *x)
{
    static const char special[] = "[]:\\";
    printf(" \\\n            ");
    if (x->letter)
        printf("'(%s %s)'{%s,%s}'[", x->letter, x->name, x->letter, x->name);
    else
        printf("'%s[", x->name);
    write_quoted(x->help, special);
    putchar(']');
    if (x->value) {
        putchar(':');
        write_quoted(x->value, special);
        printf(":%s", takes_path(x) ? "_files" : " ");
    }
    putchar('\'');
}

static void write_zsh_command(const struct muster_command *c)
{
    printf("    %s)\n        _arguments -s", c->name);
    for (const struct muster_option *x = c->options; x->name; x++)
        write_zsh_option(x);
    if (operand_of(c) == OPERAND_FILES)
        printf(" \\\n            '*:file:_files'");
    if (operand_of(c) == OPERAND_PROPERTY)
        printf(" \\\n            \"1:name:"
               "($($program list --properties --faults | cut -d ' ' -f 1))\"");
    if (operand_of(c) == OPERAND_WORDS) {
        printf(" \\\n            '1:word:(");
        write_words(c->operands);
        printf(")'");
    }
    printf("\n        ;;\n");
}

static void write_zsh(const char *program, const char *function)
{
    printf("#compdef %s\n# Completion of %s for zsh. Load it with: source <(%s completion zsh)\n"
           "%s() {\n    local program=$words[1] command=$words[2]\n"
           "    local -a commands=(\n",
           program, program, program, function);
    for (size_t i = 0; muster_command_at(i); i++) {
        printf("        '%s:", muster_command_at(i)->name);
        write_quoted(muster_command_at(i)->summary, ":\\");
        printf("'\n");
    }
    printf("        'help:describe a command'\n    )\n"
           "    if ((CURRENT == 2)) || [[ $command == help ]]; then\n"
           "        _describe command commands\n        return\n    fi\n"
           "    shift words\n    ((CURRENT--))\n    case $command in\n");
    for (size_t i = 0; muster_command_at(i); i++)
        write_zsh_command(muster_command_at(i));
    printf("    esac\n}\n"
           "if [[ $funcstack[1] == %s ]]; then\n    %s \"$@\"\nelse\n    compdef %s %s\nfi\n",
           function, function, function, program);
}

/* ---- fish ---- */

static void write_fish_option(const char *program, const struct muster_command *c,
                              const struct muster_option *x)
{
    printf("complete -c %s -n '__fish_seen_subcommand_from %s'", program, c->name);
    if (x->letter)
        printf(" -s %s", x->letter + 1);
    printf(" -l %s", x->name + 2);
    printf("%s -d '", !x->value ? "" : takes_path(x) ? " -r -F" : " -x");
    for (const char *at = x->help; *at; at++)
        printf("%s%c", *at == '\'' || *at == '\\' ? "\\" : "", *at);
    printf("'\n");
}

static void write_fish(const char *program, const char *)
{
    printf("# Completion of %s for fish. Load it with: %s completion fish | source\n", program,
           program);
    for (size_t i = 0; muster_command_at(i); i++) {
        const struct muster_command *c = muster_command_at(i);
        printf("complete -c %s -n __fish_use_subcommand -f -a %s -d '", program, c->name);
        for (const char *at = c->summary; *at; at++)
            printf("%s%c", *at == '\'' || *at == '\\' ? "\\" : "", *at);
        printf("'\n");
        if (operand_of(c) != OPERAND_FILES)
            printf("complete -c %s -n '__fish_seen_subcommand_from %s' -f", program, c->name);
        if (operand_of(c) == OPERAND_WORDS) {
            printf(" -a '");
            write_words(c->operands);
            putchar('\'');
        } else if (operand_of(c) == OPERAND_PROPERTY) {
            printf(" -a \"(%s list --properties --faults | string split -f 1 ' ')\"", program);
        }
        if (operand_of(c) != OPERAND_FILES)
            putchar('\n');
        for (const struct muster_option *x = c->options; x->name; x++)
            write_fish_option(program, c, x);
    }
}

/* ---- the command ---- */

static int run(struct muster_options *o, const struct muster_registry *)
{
    static const struct shell shells[] = {{"bash", write_bash},
                                          {"zsh", write_zsh},
                                          {"fish", write_fish}};
    const char *slash = strrchr(o->argv[0], '/'), *program = slash ? slash + 1 : o->argv[0];
    char function[NAME_MAX_PROGRAM + 2] = "_", *name;
    int count;
    if (!muster_options_operands(o, 1, 1, &name, &count))
        return MUSTER_EXIT_USAGE;
    for (size_t i = 0; i < NAME_MAX_PROGRAM && program[i]; i++)
        function[i + 1] = isalnum((unsigned char)program[i]) ? program[i] : '_';
    for (size_t i = 0; i < sizeof shells / sizeof *shells; i++) {
        if (strcmp(shells[i].name, name) == 0) {
            shells[i].write(program, function);
            return 0;
        }
    }
    return muster_options_usage(o, "no completion for '%s'; expected bash, zsh or fish", name);
}

static const struct muster_option options[] = {{NULL, NULL, NULL}};

const struct muster_command muster_command_completion = {
    .name = "completion",
    .operands = "bash|zsh|fish",
    .summary = "print a shell completion script",
    .options = options,
    .run = run,
};
