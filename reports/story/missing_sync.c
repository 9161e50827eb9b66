/* SPDX-License-Identifier: Apache-2.0 */
/* See missing_sync.h. */
#include "reports/story/missing_sync.h"

#include "sim/runner/external_tool.h"

#include <string.h>

static bool is_below(const char *name, const char *directory)
{
    return strncmp(name, directory, strlen(directory)) == 0 && name[strlen(directory)] == '/';
}

const char *muster_missing_sync(const struct muster_trace *t, const struct muster_damaged_file *f,
                                struct muster_memory *m)
{
    const struct muster_damaged_files all = muster_damaged_files_of(t, MUSTER_NEVER, m);
    const char *directories = muster_tool_format(m, "the directory that holds `%s`", f->name);
    struct muster_blame blame = {0};
    bool is_directory = false;
    (void)muster_blame_recall(t, &blame);
    /* A new directory needs a sync of its parent, like any other name. */
    for (const struct muster_damaged_file *g = all.at; g < all.at + all.count; g++) {
        if (g->node != f->node || !g->of_name)
            continue;
        if (is_below(f->name, g->name))
            directories =
                muster_tool_format(m, "%s, and the one that holds `%s`", directories, g->name);
        is_directory |= is_below(g->name, f->name);
    }
    if (is_directory)
        directories = muster_tool_format(m, "%s, and `%s` itself", directories, f->name);
    const char *file = muster_tool_format(
        m, "%s `%s` %s", is_directory ? "the files in" : "the file", f->name,
        f->was_renamed ? "before the rename" : "after writing");
    const bool needs_directory = (blame.syncs & MUSTER_SYNC_OF_DIRECTORY) && f->of_name;
    const bool needs_file =
        (blame.syncs & MUSTER_SYNC_OF_FILE) && (f->of_content || needs_directory);
    if (needs_file && needs_directory)
        return muster_tool_format(m, "fix: sync %s, and then %s", file, directories);
    if (needs_directory)
        return muster_tool_format(m, "fix: after that change, sync %s", directories);
    return needs_file ? muster_tool_format(m, "fix: sync %s", file) : NULL;
}
