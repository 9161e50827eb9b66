/* SPDX-License-Identifier: Apache-2.0 */
/* Examines the files of the host that a project mounts. */
#include "tools/muster/new/compose.h"

#include <dirent.h>
#include <sys/stat.h>

#define ENTRIES_MAX    1000
#define TREE_BYTES_MAX (16 << 20)
#define FILE_BYTES_MAX (1 << 20) /* larger ones are no configuration */

struct tree {
    const char *path[ENTRIES_MAX + 1]; /* breadth first; if it is full, there may be more */
    size_t count;
    off_t bytes;
};

static int is_child(const struct dirent *e)
{
    return strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0;
}

static void list_tree(struct compose *c, const char *real, struct tree *t)
{
    *t = (struct tree){.path = {real}, .count = 1};
    for (size_t next = 0; next < t->count && t->count <= ENTRIES_MAX; next++) {
        const char *path = t->path[next];
        struct dirent **entries = NULL;
        struct stat status;
        if (lstat(path, &status) != 0)
            continue;
        t->bytes += status.st_size;
        const int count =
            S_ISDIR(status.st_mode) ? scandir(path, &entries, is_child, alphasort) : 0;
        for (int i = 0; i < count; free(entries[i++]))
            if (t->count <= ENTRIES_MAX)
                t->path[t->count++] = TEXT(c, "%s/%s", path, entries[i]->d_name);
        free(entries);
    }
}

bool compose_is_small(struct compose *c, const char *real)
{
    struct tree t;
    list_tree(c, real, &t);
    return t.count <= ENTRIES_MAX && t.bytes <= TREE_BYTES_MAX;
}

bool compose_has_mixed_owners(struct compose *c, const char *real)
{
    struct tree t;
    struct stat top, status;
    if (stat(real, &top) != 0)
        return false;
    list_tree(c, real, &t);
    for (size_t i = 1; i < t.count; i++)
        if (lstat(t.path[i], &status) == 0 &&
            (status.st_uid != top.st_uid || status.st_gid != top.st_gid))
            return true;
    return false;
}

static void search_file(struct compose *c, const char *path)
{
    struct muster_memory m = {0};
    struct stat status;
    /* Files of /proc have no size, and reading one may block. */
    if (lstat(path, &status) != 0 || !S_ISREG(status.st_mode) || status.st_size == 0 ||
        status.st_size > FILE_BYTES_MAX)
        return;
    const char *text = muster_tool_read(fopen(path, "re"), &m);
    for (struct compose_secret *s = c->secrets; text && s; s = s->next)
        if (s->value[0] && compose_occurs(text, s->value))
            s->file = path; /* the deepest says more than .env */
    muster_memory_free(&m);
}

void compose_search_secrets(struct compose *c, const char *real)
{
    struct tree t;
    if (!c->secrets)
        return;
    list_tree(c, real, &t);
    for (size_t i = 0; i < t.count; i++)
        search_file(c, t.path[i]);
}
