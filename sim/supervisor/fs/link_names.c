/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the other paths that symbolic links give a file, for the path patterns of a scenario.
 *
 * A pattern must not change the run, so this avoids sv_find, which copies and creates directories.
 * It remembers the links that a node has made or followed, and reads one again before using it. */
#include "sim/supervisor/fs/file_system.h"

#include <assert.h>

#define CHAIN_MAX   3   /* links in one path */
#define PRUNE_AFTER 256 /* new links */

struct sv_known_link {
    struct sv_known_link *next;
    char *target, *destination; /* as stored and as an absolute path; both follow `name` */
    char name[];
};

/* Null if the name is not a link. */
static const char *current_target(const struct sv_node *n, const char *name)
{
    const struct sv_mount *m = sv_mount_of(n, name);
    if (m->kind == MOUNT_OVERLAY) {
        const char *upper = sv_upper_path(n, name), *target = sv_link_target(upper);
        if (target ? !sv_is_stub(target) : access(sv_parent_of(upper), F_OK) == 0)
            return target;
    } else if (m->kind != MOUNT_DIRECT && m->kind != MOUNT_MEMORY) {
        return NULL;
    }
    return sv_link_target(sv_source_path(m, name));
}

static bool is_current(const struct sv_node *n, const struct sv_known_link *link)
{
    const char *target = current_target(n, link->name);
    return target && strcmp(target, link->target) == 0;
}

static const char *destination_of(const char *name, const char *target)
{
    const char *path = target[0] == '/' ? "" : sv_parent_of(name);
    char *rest = sv_format("%s", target);
    for (const char *entry; (entry = strsep(&rest, "/"));) {
        if (strcmp(entry, "..") == 0)
            path = sv_parent_of(path);
        else if (entry[0] && strcmp(entry, ".") != 0)
            path = sv_join(path, entry);
    }
    return path;
}

static void prune(struct sv_node *n)
{
    for (struct sv_known_link **at = &n->links, *link; (link = *at);) {
        if (is_current(n, link)) {
            at = &link->next;
        } else {
            *at = link->next;
            sv_free(link);
        }
    }
}

void sv_remember_link(struct sv_node *n, const char *name, const char *target)
{
    assert(name[0] == '/');
    target = target ? target : current_target(n, name);
    if (!target)
        return;
    for (const struct sv_known_link *link = n->links; link; link = link->next)
        if (strcmp(link->name, name) == 0 && strcmp(link->target, target) == 0)
            return;
    if (++n->links_added % PRUNE_AFTER == 0)
        prune(n);
    const char *destination = destination_of(name, target);
    struct sv_known_link *link =
        sv_alloc(sizeof *link + strlen(name) + strlen(target) + strlen(destination) + 3);
    link->target = stpcpy(link->name, name) + 1;
    link->destination = stpcpy(link->target, target) + 1;
    stpcpy(link->destination, destination);
    link->next = n->links;
    n->links = link;
}

static bool selects(const struct sv_node *n, const struct muster_supervisor_files *files,
                    const char *path, bool follows, int depth)
{
    if (files->matches(files->cookie, path))
        return true;
    for (const struct sv_known_link *link = n->links; link && depth > 0; link = link->next) {
        const char *rest = sv_below(path, link->destination);
        if (rest && (rest[0] || follows) &&
            selects(n, files, sv_format("%s%s", link->name, rest), follows, depth - 1) &&
            is_current(n, link))
            return true;
    }
    return false;
}

bool muster_supervisor_selects(int node, const struct muster_supervisor_files *files,
                               const char *path, size_t size, bool follows)
{
    assert(node >= 0 && node < MUSTER_SUPERVISOR_NODES_MAX && sv_machine(node));
    return selects(sv_machine(node), files, sv_format("%.*s", (int)size, path), follows, CHAIN_MAX);
}
