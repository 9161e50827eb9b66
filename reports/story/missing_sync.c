/* SPDX-License-Identifier: Apache-2.0 */
/* See missing_sync.h. */
#include "reports/story/missing_sync.h"

#include "config/yaml/path_beside.h"
#include "reports/logs/wording.h"
#include "sim/os/external_tool.h"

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
    muster_kinds_add(&kinds, MUSTER_EVENT_OP_OK);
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

/* What a renamed file was called before, or null. The text of an undone rename says so. */
static const char *find_old_name(const struct muster_trace *t, const struct muster_damaged_file *f,
                                 struct muster_memory *m)
{
    const struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_FILE_RENAMED);
    const char *end = strstr(f->text, "` was renamed to `");
    if (end && f->text[0] == '`')
        return muster_memory_copy(m, f->text + 1, (size_t)(end - f->text - 1));
    for (size_t i = muster_trace_until(t, f->damaged);
         (i = muster_trace_find_back(t, &kinds, i)) != MUSTER_NO_RECORD;) {
        const struct muster_record *r = muster_trace_at(t, i);
        const size_t old_size = r->file_renamed.old_length, new_at = old_size + strlen(" -> ");
        if (r->process != f->node || !is_about(r, f->name) || old_size >= r->data.size ||
            new_at + strlen(f->name) > r->data.size)
            continue;
        /* Leave out the same directory as the new name does. */
        const char *old = muster_memory_copy(m, (const char *)r->data.at, old_size);
        const size_t skipped = r->data.size - new_at - strlen(f->name);
        return strncmp(old, (const char *)r->data.at + new_at, skipped) == 0 ? old + skipped : old;
    }
    return NULL;
}

/* What was lost below a name, if that is a directory. */
struct contents {
    bool has_names, has_renamed, has_directories;
};

static struct contents find_contents(struct muster_damaged_files all,
                                     const struct muster_damaged_file *f)
{
    struct contents c = {0};
    for (const struct muster_damaged_file *g = all.at; g < all.at + all.count; g++) {
        if (g->node != f->node || !g->of_name || !is_below(g->name, f->name))
            continue;
        c.has_names = true;
        c.has_renamed |= g->was_renamed;
        c.has_directories |= strchr(g->name + strlen(f->name) + 1, '/') != NULL;
    }
    return c;
}

static const char *describe_file(const struct muster_trace *t, const struct muster_damaged_file *f,
                                 struct contents c, struct muster_memory *m)
{
    const char *what = c.has_names ? "the files in" : "the file";
    if (!f->was_renamed && c.has_renamed)
        return muster_tool_format(m, "each file of `%s` after writing and before any rename",
                                  f->name);
    if (!f->was_renamed)
        return muster_tool_format(m, "%s `%s` after writing", what, f->name);
    const char *old = find_old_name(t, f, m);
    return old ? muster_tool_format(m, "%s `%s` before the rename", what, old)
               : muster_tool_format(m, "%s before the rename to `%s`",
                                    c.has_names ? "the files" : what, f->name);
}

static const char *parent_of(const char *name, struct muster_memory *m)
{
    const size_t size = (size_t)(muster_path_name(name) - name);
    return size == 0 ? "." : muster_memory_copy(m, name, size > 1 ? size - 1 : size);
}

static bool has_lost_name(struct muster_damaged_files all, uint32_t node, const char *name)
{
    const struct muster_damaged_file *f =
        muster_damaged_files_find(all, &(struct muster_damaged_file){node, name});
    return f && f->of_name;
}

/* The innermost comes first. A new directory needs a sync of its parent, like any other name. */
static const char *list_directories(struct muster_damaged_files all,
                                    const struct muster_damaged_file *f, struct contents c,
                                    struct muster_memory *m)
{
    const char *earlier = c.has_names ? muster_tool_format(m, "`%s`", f->name) : NULL;
    const char *last = parent_of(f->name, m);
    for (const char *name = last; strcmp(name, ".") != 0 && strcmp(name, "/") != 0;
         name = parent_of(name, m)) {
        if (!has_lost_name(all, f->node, name))
            continue;
        earlier = earlier ? muster_tool_format(m, "%s, `%s`", earlier, last)
                          : muster_tool_format(m, "`%s`", last);
        last = parent_of(name, m);
    }
    if (c.has_directories)
        return muster_tool_format(m, "the directories %s and `%s`, and those below `%s`", earlier,
                                  last, f->name);
    return earlier ? muster_tool_format(m, "the directories %s and `%s`", earlier, last)
                   : muster_tool_format(m, "the directory `%s`", last);
}

const char *muster_missing_sync(const struct muster_trace *t, const struct muster_damaged_file *f,
                                struct muster_memory *m)
{
    const struct muster_damaged_files all = muster_damaged_files_of(t, MUSTER_NEVER, m);
    struct muster_blame blame = {0};
    (void)muster_blame_recall(t, &blame);
    const struct contents c = find_contents(all, f);
    const char *directories = list_directories(all, f, c, m);
    const char *file = describe_file(t, f, c, m);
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
