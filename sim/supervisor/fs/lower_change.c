/* SPDX-License-Identifier: Apache-2.0 */
/* Puts another lower layer under a node's disk, as in an upgrade to another image.
 *
 * What the node has created, edited or deleted stays so. Everything else comes from the new layer.
 * That includes copies with unchanged content: after `chown -R /app`, they would otherwise keep the
 * old version running. A container that is recreated first loses its changes. */
#include "sim/supervisor/containers.h"
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/fs/file_system.h"

#include <assert.h>

/* Real paths of one entry. A lower one is "" if that layer has no such directory. */
struct layers {
    const char *upper, *old, *next;
};

static mode_t type_of(const char *real)
{
    struct stat status;
    return lstat(real, &status) == 0 ? status.st_mode & S_IFMT : 0;
}

static const char *child_of(const char *real, const char *entry)
{
    return type_of(real) == S_IFDIR ? sv_join(real, entry) : "";
}

static bool have_same_bytes(int a, int b)
{
    static char left[1 << 16], right[sizeof left];
    for (;;) {
        const ssize_t size = read(a, left, sizeof left);
        if (size < 0 || read(b, right, sizeof right) != size || memcmp(left, right, size) != 0)
            return false;
        if (size == 0)
            return true;
    }
}

static bool have_same_content(const char *a, const char *b)
{
    const char *target = sv_link_target(a), *other = sv_link_target(b);
    if (target && other)
        return strcmp(target, other) == 0;
    if (type_of(a) != S_IFREG || type_of(b) != S_IFREG)
        return false;
    const int fds[] = {open(a, O_RDONLY | O_CLOEXEC), open(b, O_RDONLY | O_CLOEXEC)};
    const bool is_same = fds[0] >= 0 && fds[1] >= 0 && have_same_bytes(fds[0], fds[1]);
    for (size_t i = 0; i < COUNT(fds); i++)
        if (fds[i] >= 0)
            close(fds[i]);
    return is_same;
}

static void change_directory(const struct sv_node *n, struct layers directory);

static void change_entry(const struct sv_node *n, struct layers x)
{
    struct stat status;
    if (lstat(x.upper, &status) != 0) {
        if (!type_of(x.old) && type_of(x.next))
            sv_make_stub(x.upper);
        return;
    }
    bool is_outdated;
    if (S_ISDIR(status.st_mode)) {
        chmod(x.upper, status.st_mode | S_IRWXU);
        if (type_of(x.old) || type_of(x.next))
            change_directory(n, x);
        chmod(x.upper, status.st_mode);
        is_outdated = type_of(x.old) == S_IFDIR && type_of(x.next) != S_IFDIR;
    } else if (sv_is_stub(sv_link_target(x.upper))) {
        is_outdated = !type_of(x.next);
    } else {
        is_outdated = have_same_content(x.upper, x.old) && !have_same_content(x.old, x.next);
    }
    if (!is_outdated || remove(x.upper) != 0) /* a directory with the node's data stays */
        return;
    if (S_ISDIR(status.st_mode) || status.st_nlink == 1)
        sv_inode_forget(&status);
    if (type_of(x.next))
        sv_make_stub(x.upper);
}

static void change_directory(const struct sv_node *n, struct layers directory)
{
    struct sv_bytes list = {0}, offered = {0};
    sv_list_real(&list, directory.upper);
    if (type_of(directory.next) == S_IFDIR)
        sv_list_real(&offered, directory.next);
    FOR_EACH_ENTRY (entry, offered)
        if (!type_of(sv_join(directory.upper, entry)))
            sv_list_add(&list, entry);
    FOR_EACH_ENTRY (entry, list) {
        const struct layers x = {.upper = sv_join(directory.upper, entry),
                                 .old = child_of(directory.old, entry),
                                 .next = child_of(directory.next, entry)};
        if (sv_mount_of(n, sv_below(x.upper, n->directory)) == n->mounts)
            change_entry(n, x);
    }
    sv_free(offered.at);
    sv_free(list.at);
}

void sv_change_lower(const struct sv_node *n, const char *old, const char *next)
{
    change_directory(n, (struct layers){.upper = n->directory, .old = old, .next = next});
}

/* ---- The changes of a container ---- */

struct changes {
    struct sv_node *node;
    struct sv_bytes spared; /* a list of names */
    bool discards;
    const char *example; /* the first by name, whatever the order of the host's directories */
};

static bool is_temporary(const char *name)
{
    static const char *const places[] = {"/tmp", "/run", "/var/tmp", "/var/cache", "/var/log"};
    for (size_t i = 0; i < COUNT(places); i++)
        if (sv_below(name, places[i]))
            return true;
    return false;
}

static void visit_change(struct changes *x, const char *name)
{
    const struct sv_node *n = x->node;
    const struct sv_mount *m = sv_mount_of(n, name);
    const char *upper = sv_upper_path(n, name), *lower = sv_source_path(n->mounts, name);
    const mode_t type = type_of(upper);
    bool stays = sv_holds_mount(n, name); /* as a directory above something that is spared */
    struct sv_bytes list = {0};
    if ((m != n->mounts && m->kind != MOUNT_GENERATED) || sv_is_stub(sv_link_target(upper)))
        return;
    FOR_EACH_ENTRY (spared, x->spared) {
        if (sv_below(name, spared))
            return;
        stays |= sv_below(spared, name) != NULL;
    }
    if (type == S_IFREG && !is_temporary(name) && (!x->example || strcmp(name, x->example) < 0) &&
        !have_same_content(upper, lower))
        x->example = name;
    if (type == S_IFDIR)
        sv_list_real(&list, upper);
    FOR_EACH_ENTRY (entry, list)
        visit_change(x, sv_join(name, entry));
    sv_free(list.at);
    if (x->discards && (type != S_IFDIR || !stays))
        sv_remove_tree(upper);
    else if (x->discards && type_of(lower) == S_IFDIR)
        sv_fill_with_stubs(upper, lower);
}

/* A path that leads nowhere has nothing to spare. */
static void spare(struct changes *x, const char *path)
{
    if (setjmp(sv.on_rejection) == 0)
        sv_list_add(&x->spared, sv_find(x->node, path, true).name);
}

static const char *find_changes(struct sv_node *n, const char *const *spared, bool discards)
{
    struct changes x = {.node = n, .discards = discards};
    assert(n->image && (!discards || TAILQ_EMPTY(&n->processes)));
    spare(&x, MUSTER_SUPERVISOR_STATE);
    while (*spared)
        spare(&x, *spared++);
    if (discards)
        sv_disk_release(n->disk, n->directory);
    visit_change(&x, "");
    sv_free(x.spared.at);
    if (discards)
        sv_format_root(n);
    sv_paths_changed();
    return x.example;
}

const char *muster_supervisor_container_changes(int node, const char *const *spared, bool discards)
{
    if (sv.error[0])
        return NULL;
    if (setjmp(sv.on_error))
        return NULL;
    return find_changes(sv_machine(node), spared, discards);
}
