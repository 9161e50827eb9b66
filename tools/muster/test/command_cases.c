/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a test binary into its tests. Stalls happen at the first passes of a place, which a
 * suite's first test would use up. A finding of one test is also faster, and outlives new tests. */
#include "tools/muster/test/test_command.h"

#include "sim/hosts/command/test_runners/cargo_layout.h"
#include "sim/os/external_tool.h"
#include "sim/os/temporary_file.h"
#include "tools/muster/cli/scenario_file.h"

#include <string.h>

#define GO_RUN      "-test.run"
#define RUST_SUFFIX ": test"

/* The argument that lists the selected tests of a Go binary; null: they cannot be listed. */
static const char *go_listing(char *const *command, struct muster_memory *m)
{
    const char *pattern = "";
    for (char *const *word = command + 1; *word; word++) {
        const char *flag = *word + (strncmp(*word, "--", 2) == 0);
        if (strcmp(flag, GO_RUN) == 0 && word[1])
            pattern = *++word;
        else if (strncmp(flag, GO_RUN "=", strlen(GO_RUN "=")) == 0)
            pattern = flag + strlen(GO_RUN "=");
    }
    if (strchr(pattern, '/')) /* it selects subtests */
        return NULL;
    return muster_text_joined("-test.list=", pattern[0] ? pattern : ".", m);
}

static const char *rust_listing(char *const *command)
{
    for (char *const *word = command + 1; *word; word++)
        if (strcmp(*word, "--exact") == 0) /* it may not be given twice */
            return NULL;
    return cargo_layout_of(command[0]) != CARGO_NONE ? "--list" : NULL;
}

/* These return a case without a name if the line of the listing names no test. */
static struct test_case go_case(const char *line, struct muster_memory *m)
{
    static const char *const kinds[] = {"Test", "Example", "Fuzz"};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (strncmp(line, kinds[i], strlen(kinds[i])) == 0 && !strpbrk(line, " :."))
            return (struct test_case){.name = line,
                                      .arguments = {muster_tool_format(m, GO_RUN "=^%s$", line)}};
    return (struct test_case){0};
}

static struct test_case rust_case(const char *line, struct muster_memory *m)
{
    if (!muster_ends_with(line, RUST_SUFFIX))
        return (struct test_case){0};
    const char *name = muster_memory_copy(m, line, strlen(line) - strlen(RUST_SUFFIX));
    return (struct test_case){.name = name, .arguments = {"--exact", name}};
}

/* The output of the command with another argument, or null. It runs in the simulation, because
 * even a listing executes the suite's set-up code. */
static char *output_with(struct test_search *x, const char *argument)
{
    const struct test_case listing = {.arguments = {argument}};
    struct muster_run_result result;
    FILE *file = fdopen(muster_temporary_file_unnamed(), "w+");
    const bool has_passed = file &&
                            test_run(x, test_scenario(x, &listing, TEST_PLAIN_SEED, &x->memory),
                                     TEST_PLAIN_SEED, file, NULL, &result) &&
                            result.code == MUSTER_REPORT_PASSED && fseek(file, 0, SEEK_SET) == 0;
    char *text = muster_tool_read(file, &x->memory);
    return has_passed ? text : NULL;
}

static bool is_ignored(const struct test_search *x, const char *test)
{
    const struct muster_doc *name = muster_doc_child(x->ignored, 0);
    while (name && strcmp(name->text, test) != 0)
        name = name->next;
    return name != NULL;
}

bool test_has_cases(struct test_search *x)
{
    char *const *command = x->request.command;
    return muster_ends_with(command[0], ".test") ? go_listing(command, &x->memory)
                                                 : rust_listing(command);
}

void test_add_cases(struct test_search *x)
{
    char *const *command = x->request.command;
    const bool is_go = muster_ends_with(command[0], ".test");
    const char *argument = is_go ? go_listing(command, &x->memory) : rust_listing(command);
    char *text = argument ? output_with(x, argument) : NULL;
    size_t lines = 1;
    for (const char *at = text; at && *at; at++)
        lines += *at == '\n';
    struct test_case *cases = muster_memory_take(&x->memory, (1 + lines) * sizeof *cases);
    cases[0] = x->cases[0];
    x->cases = cases;
    for (const char *line; (line = strsep(&text, "\n"));) {
        cases[x->case_count] = (is_go ? go_case : rust_case)(line, &x->memory);
        x->case_count += cases[x->case_count].name && !is_ignored(x, cases[x->case_count].name);
    }
    if (x->case_count == 2 && !x->ignored) /* the whole command is that test */
        cases[0].name = cases[--x->case_count].name;
}
