/* SPDX-License-Identifier: Apache-2.0 */
/* Names the files that a suite writes, such as its reports and coverage. They stay in the
 * simulation, so CI would upload those of an earlier run, or none. */
#include "tools/muster/test/test_command.h"

#include "config/yaml/inert_text.h"
#include "sim/supervisor/supervisor.h"

#include <limits.h>
#include <string.h>

#define KEPT_MAX  1000
#define SHOWN_MAX 5

struct test_file {
    struct test_file *next;
    const char *name;
};

static bool is_in_cache(const char *path)
{
    const char *word = strstr(path, "cache");
    return word && strchr(word, '/');
}

/* Null unless the file is in the project, outside a cache, or the command names it. */
static const char *name_of(const struct test_search *x, const char *path)
{
    const size_t size = strlen(MUSTER_SUPERVISOR_PROJECT);
    if (strncmp(path, MUSTER_SUPERVISOR_PROJECT, size) == 0 && path[size] == '/')
        return is_in_cache(path + size) ? NULL : path + size + 1;
    for (char *const *word = x->request.command + 1; *word; word++)
        if (strstr(*word, path))
            return path;
    return NULL;
}

/* Returns whether the file was listed. */
static bool set_listed(struct test_files *files, const char *name, bool is_listed)
{
    struct test_file **at = &files->first;
    size_t count = 0;
    if (!name)
        return false;
    for (; *at && strcmp((*at)->name, name) != 0; at = &(*at)->next)
        count++;
    const bool was_listed = *at != NULL;
    if (was_listed && !is_listed)
        *at = (*at)->next;
    if (!was_listed && is_listed && count < KEPT_MAX) {
        *at = muster_memory_take(&files->memory, sizeof **at);
        (*at)->name = muster_memory_copy(&files->memory, name, strlen(name));
    }
    return was_listed;
}

void test_files_see(struct test_files *files, const struct test_search *x,
                    const struct muster_record *r)
{
    char path[2 * PATH_MAX];
    if (r->kind != MUSTER_EVENT_FILE_WRITTEN && r->kind != MUSTER_EVENT_FILE_RENAMED &&
        r->kind != MUSTER_EVENT_FILE_REMOVED)
        return;
    snprintf(path, sizeof path, "%.*s", (int)r->data.size, (const char *)r->data.at);
    const size_t target = r->file_renamed.old_length + strlen(" -> ");
    if (r->kind != MUSTER_EVENT_FILE_RENAMED) {
        (void)set_listed(files, name_of(x, path), r->kind == MUSTER_EVENT_FILE_WRITTEN);
    } else if (target < strlen(path)) {
        path[r->file_renamed.old_length] = 0;
        if (set_listed(files, name_of(x, path), false) || !name_of(x, path))
            (void)set_listed(files, name_of(x, path + target), true);
    }
}

void test_files_report(struct test_files *files, FILE *out)
{
    size_t count = 0;
    const struct test_file *f = files->first;
    for (; f && count < SHOWN_MAX; f = f->next)
        muster_inert_printf(out, "%s%s", count++ > 0 ? ", " : "muster: note: discarded ", f->name);
    if (count > 0)
        fprintf(out, "%s, which the command wrote; run it without muster to keep its files\n",
                f ? " and more" : "");
    (void)fflush(out);
    muster_memory_free(&files->memory);
    files->first = NULL;
}
