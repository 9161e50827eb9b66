/* SPDX-License-Identifier: Apache-2.0 */
/* `muster docs` searches the manual and prints its pages, which messages cite by name. */
#include "config/yaml/memory.h"
#include "config/yaml/path_beside.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/embedded/docs_search.h"
#include "tools/muster/embedded/embedded_files.h"

#include <stdio.h>
#include <string.h>

#define BLANKS " \t\n"

/* Reduce a path or a link, such as "../reference/limits.md#sizes", to the name of its page. File
 * names are unique in the source tree. */
static const char *page_name(struct muster_memory *memory, const char *link)
{
    const char *file = muster_path_name(link);
    const size_t size = strcspn(file, ".#");
    return memcpy(muster_memory_take(memory, size + 1), file, size);
}

static void list_pages(struct muster_memory *memory)
{
    for (const struct muster_embedded_file *f = muster_embedded_docs; f->path; f++) {
        const char *heading = strstr(f->path, ".md") ? strstr(f->text, "# ") : NULL;
        const char *title = heading ? heading + 2 : muster_path_name(f->path);
        const int directory = strchr(f->path, '/') ? (int)strcspn(f->path, "/") : 0;
        printf("%-26s  %-10.*s  %.*s\n", page_name(memory, f->path), directory, f->path,
               (int)strcspn(title, "\n"), title);
    }
}

static bool print_page(struct muster_memory *memory, const char *link)
{
    const char *wanted = page_name(memory, link);
    for (const struct muster_embedded_file *f = muster_embedded_docs; f->path; f++) {
        if (strcmp(page_name(memory, f->path), wanted) == 0) {
            fputs(f->text, stdout);
            return true;
        }
    }
    return false;
}

static void report_no_match(struct muster_memory *memory, const char *const *words)
{
    size_t count = 0;
    while (muster_embedded_docs[count].path)
        count++;
    const char **names = muster_memory_take(memory, (count + 1) * sizeof *names);
    for (size_t i = 0; i < count; i++)
        names[i] = page_name(memory, muster_embedded_docs[i].path);
    const char *near = muster_suggest(page_name(memory, words[0]), names);
    if (words[1])
        muster_options_say("no section has all of these words; try fewer");
    else if (near)
        muster_options_say("no page mentions '%s', did you mean '%s'?", words[0], near);
    else
        muster_options_say("no page mentions '%s'; 'muster docs' lists the pages", words[0]);
}

/* The words of all operands, ending with null. Returns null if an operand has none. */
static const char **split_operands(struct muster_memory *memory, const struct muster_options *o)
{
    size_t most = 0;
    for (int i = 0; i < o->operand_count; i++)
        most += strlen(muster_options_operand(o, i));
    const char **words = muster_memory_take(memory, (most + 1) * sizeof *words), **next = words;
    for (int i = 0; i < o->operand_count; i++) {
        const char *at = muster_options_operand(o, i);
        if (!at[strspn(at, BLANKS)])
            return NULL;
        for (; *(at += strspn(at, BLANKS)); at += strcspn(at, BLANKS))
            *next++ = muster_memory_copy(memory, at, strcspn(at, BLANKS));
    }
    return words;
}

static int look_up(struct muster_memory *memory, const struct muster_options *o, bool only_search)
{
    const char **words = split_operands(memory, o);
    if (!words)
        return muster_options_usage(o, "cannot search for an empty word");
    if (!words[0])
        return muster_options_usage(o, "expected a word to search for");
    const char *phrase = o->operand_count == 1 && words[1] ? muster_options_operand(o, 0) : NULL;
    if (!only_search && !words[1]) {
        const char *example = strstr(words[0], "examples/");
        if (print_page(memory, words[0]))
            return 0;
        if (example) {
            muster_options_say("'%s' is not a page; try 'muster new --example %s'", words[0],
                               example);
            return MUSTER_EXIT_USAGE;
        }
    }
    if (muster_docs_search(memory, words, phrase))
        return 0;
    report_no_match(memory, words);
    return MUSTER_EXIT_USAGE;
}

static int run(struct muster_options *o, const struct muster_registry *)
{
    struct muster_memory memory = {0};
    bool only_search = false;
    int code = 0;
    if (muster_options_read(o, &only_search, NULL) != 0)
        return MUSTER_EXIT_USAGE;
    if (o->operand_count || only_search)
        code = look_up(&memory, o, only_search);
    else
        list_pages(&memory);
    muster_memory_free(&memory);
    return code;
}

static const struct muster_option options[] = {
    {"--search", NULL, "search even if the word names a page, as 'health' does",
     .type = MUSTER_OPTION_FLAG},
    {NULL, NULL, NULL},
};

const struct muster_command muster_command_docs = {
    .name = "docs",
    .operands = "[PAGE | WORD…]",
    .summary = "search the manual, print a page such as 'README', or list the pages",
    .options = options,
    .run = run,
};
