/* SPDX-License-Identifier: Apache-2.0 */
/* `muster docs` prints the pages of the manual, which messages cite by name. */
#include "config/yaml/memory.h"
#include "config/yaml/path_beside.h"
#include "tools/muster/embedded/embedded_files.h"
#include "tools/muster/options.h"

#include <stdio.h>
#include <string.h>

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

static int print_page(struct muster_memory *memory, const char *link)
{
    size_t count = 0;
    while (muster_embedded_docs[count].path)
        count++;
    const char **names = muster_memory_take(memory, (count + 1) * sizeof *names);
    const char *wanted = page_name(memory, link);
    for (size_t i = 0; i < count; i++) {
        names[i] = page_name(memory, muster_embedded_docs[i].path);
        if (strcmp(names[i], wanted) == 0) {
            fputs(muster_embedded_docs[i].text, stdout);
            return 0;
        }
    }
    const char *near = muster_suggest(wanted, names);
    const char *example = strstr(link, "examples/");
    if (example)
        muster_options_say("'%s' is not a page; try 'muster new --example %s'", link, example);
    else if (near)
        muster_options_say("unknown page '%s', did you mean '%s'?", link, near);
    else
        muster_options_say("unknown page '%s'; 'muster docs' lists them", link);
    return MUSTER_EXIT_USAGE;
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct muster_memory memory = {0};
    char *page = NULL;
    int count = 0, code = 0;
    (void)registry;
    if (!muster_options_operands(o, 0, 1, &page, &count))
        return MUSTER_EXIT_USAGE;
    if (page)
        code = print_page(&memory, page);
    else
        list_pages(&memory);
    muster_memory_free(&memory);
    return code;
}

static const struct muster_option no_options[] = {{NULL, NULL, NULL}};

const struct muster_command muster_command_docs = {
    .name = "docs",
    .operands = "[PAGE]",
    .summary = "print a page of the manual, such as 'tutorial', or list the pages",
    .options = no_options,
    .run = run,
};
