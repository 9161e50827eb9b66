/* SPDX-License-Identifier: Apache-2.0 */
/* See missing_sync.h. */
#include "reports/story/missing_sync.h"

#include "reports/logs/wording.h"
#include "sim/runner/external_tool.h"

#include <string.h>

#define SYNC_TIME (10 * MUSTER_MILLISECOND) /* after a write, its sync may take this long */

static bool is_below(const char *name, const char *directory)
{
    return strncmp(name, directory, strlen(directory)) == 0 && name[strlen(directory)] == '/';
}

/* An event has the whole path, and `name` may be its end. */
static bool is_about(const struct muster_record *r, const char *name)
{
    const size_t size = strlen(name);
    if (!muster_event_is_file(r->kind) || r->data.size < size)
        return false;
    const uint8_t *end = r->data.at + r->data.size - size;
    return memcmp(end, name, size) == 0 && (end == r->data.at || end[-1] == '/');
}

/* A sync helps only if the program has gone on after an unsynced write, for example to a reply. */
static bool had_no_chance(const struct muster_trace *t, const struct muster_damaged_file *f)
{
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_NET_SENT);
    bool has_written = false, has_gone_on = false;
    muster_kinds_add(&kinds, MUSTER_LOG_LINE);
    for (uint16_t kind = MUSTER_EVENT_FILE_CREATED; muster_event_is_file(kind); kind++)
        muster_kinds_add(&kinds, kind);
    for (size_t i = muster_trace_until(t, f->damaged);
         (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->process != f->node)
            continue;
        if (!is_about(r, f->name))
            has_gone_on = true;
        else if (r->kind == MUSTER_EVENT_FILE_SYNCED)
            break;
        else if (has_gone_on || (!has_written && f->damaged - r->time > SYNC_TIME))
            return false;
        else
            has_written = true;
    }
    return has_written;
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
    if (needs_file && !f->was_renamed && had_no_chance(t, f))
        return muster_tool_format(m, "fix: no sync helps, because the crash came right after the "
                                  "write; replace `%s` by renaming a synced copy, or recover from "
                                  "a partial write", f->name);
    if (needs_file && needs_directory)
        return muster_tool_format(m, "fix: sync %s, and then %s", file, directories);
    if (needs_directory)
        return muster_tool_format(m, "fix: after that change, sync %s", directories);
    return needs_file ? muster_tool_format(m, "fix: sync %s", file) : NULL;
}
