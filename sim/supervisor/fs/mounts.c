/* SPDX-License-Identifier: Apache-2.0 */
/* Each node's mount table, and the functions by which the caller builds a private root.
 *
 * In the run's directory, NAME is a node's disk: the upper layer of its overlays or, with a shared
 * root, its state directory. .memory-INDEX holds its /run and /dev/shm, .proc-INDEX empty stand-ins
 * for the directories of /proc and /sys, and .volumes the volumes. */
#include "sim/supervisor/containers.h"
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/volumes.h"
#include "sim/supervisor/kernel/kernel.h"

#include <assert.h>

#define NOBODY     65534
#define DISK_MAJOR 8
#define SHM_BYTES  (64 << 20) /* Docker's default */

static const struct standard_mount {
    const char *name;
    enum sv_mount_kind in_shared, in_private;
} standard_mounts[] = {
#define X(name, in_shared, in_private) {name, MOUNT_##in_shared, MOUNT_##in_private},
    SV_STANDARD_MOUNTS(X)
#undef X
};

/* ---- The table ---- */

const struct sv_mount *sv_mount_of(const struct sv_node *n, const char *name)
{
    const struct sv_mount *best = n->mounts;
    for (const struct sv_mount *m = best->next; m && name[0]; m = m->next)
        if (m->name[1] == name[1] && strlen(m->name) > strlen(best->name) &&
            (m->kind == MOUNT_DENIED ? strncmp(name, m->name, strlen(m->name)) == 0
                                     : sv_below(name, m->name) != NULL))
            best = m;
    return best;
}

bool sv_holds_mount(const struct sv_node *n, const char *name)
{
    for (const struct sv_mount *m = n->mounts; m; m = m->next)
        if (sv_below(m->name, name))
            return true;
    return false;
}

const char *sv_source_path(const struct sv_mount *m, const char *name)
{
    const char *rest = sv_below(name, m->name);
    assert(rest);
    return rest[0] ? sv_join(m->source, rest + 1) : m->source[0] ? m->source : "/";
}

/* A directory that several mounts show gets its name from the one with the highest rank. Overlays
 * rank low, because a copy can give their directories a real path of their own. In a tie, a
 * writable mount wins, but the project does not stand in for a mount with access rules. */
static size_t rank_of(const struct sv_node *n, const struct sv_mount *m)
{
    const size_t tie = m->is_project && n->container.is_like_docker ? 0 : m->is_read_only ? 1 : 2;
    return 3 * (strlen(m->source) + (m->kind == MOUNT_OVERLAY ? 0 : PATH_MAX)) + tie;
}

const char *sv_name_of_real(const struct sv_node *n, const char *real)
{
    const struct sv_mount *best = NULL;
    if (n->has_private_root && sv_below(real, n->directory))
        return sv_below(real, n->directory);
    if (strcmp(real, "/") == 0)
        real = "";
    for (const struct sv_mount *m = n->mounts; m; m = m->next)
        if (m->kind != MOUNT_ALIAS && m->source && sv_below(real, m->source) &&
            (!best || rank_of(n, m) > rank_of(n, best)))
            best = m;
    if (!best || (sv_below(real, sv.directory) && !sv_below(best->source, sv.directory)))
        return NULL;
    return sv_format("%s%s", best->name, sv_below(real, best->source));
}

static dev_t device_for(const struct sv_node *n, const struct sv_mount *m)
{
    dev_t last = CGROUP_DEVICE;
    if (m == n->mounts || (m->kind != MOUNT_DIRECT && m->kind != MOUNT_MEMORY &&
                           m->kind != MOUNT_PROCFS && strcmp(m->name, "/dev") != 0))
        return ROOT_DEVICE;
    for (const struct sv_mount *other = n->mounts; other; other = other->next)
        last = major(other->device) ? last : MAX(last, other->device);
    return m->device > ROOT_DEVICE && !major(m->device) ? m->device : last + 1;
}

/* As with bind mounts, all views of one host directory have the same device, on every node. */
static dev_t device_of_view(const struct sv_mount *view)
{
    unsigned last = 0;
    for (int i = 0; i < sv.node_count; i++) {
        for (const struct sv_mount *m = sv.nodes[i]->mounts; m; m = m->next) {
            if (m != view && m->kind == MOUNT_OVERLAY && strcmp(m->source, view->source) == 0)
                return m->device;
            last = major(m->device) ? MAX(last, minor(m->device)) : last;
        }
    }
    return makedev(DISK_MAJOR, last + 1);
}

/* Replaces a mount of the same name. */
static struct sv_mount *add_mount(struct sv_node *n, enum sv_mount_kind kind, const char *name,
                                  const char *source)
{
    struct sv_mount **at = &n->mounts;
    while (*at && strcmp((*at)->name, name) != 0)
        at = &(*at)->next;
    if (!*at) {
        *at = sv_alloc(sizeof **at);
        (*at)->name = sv_copy_text(name);
    }
    (*at)->kind = kind;
    (*at)->device = device_for(n, *at);
    if (source && (!(*at)->source || strcmp((*at)->source, source) != 0))
        (*at)->source = strcmp(source, "/") == 0 ? "" : sv_copy_text(source);
    return *at;
}

static bool comes_from_image(const char *name)
{
    return strcmp(name, "/run") == 0 || strcmp(name, "/etc/passwd") == 0 ||
           strcmp(name, "/etc/ld.so.cache") == 0;
}

static void add_standard_mounts(struct sv_node *n)
{
    for (size_t i = 0; i < COUNT(standard_mounts); i++) {
        const struct standard_mount *m = &standard_mounts[i];
        const enum sv_mount_kind kind = n->has_private_root ? m->in_private : m->in_shared;
        const char *source = kind == MOUNT_DIRECT || kind == MOUNT_OVERLAY ? m->name : NULL;
        if (kind == MOUNT_MEMORY || kind == MOUNT_PROCFS)
            source = sv_format("%s/.%s-%d%s", sv.directory,
                               kind == MOUNT_MEMORY ? "memory" : "proc", n->index, m->name);
        if (kind != MOUNT_NONE && !(n->image && comes_from_image(m->name)))
            add_mount(n, kind, m->name, kind == MOUNT_CHANNEL ? sv.channel : source)->is_unlisted =
                kind == MOUNT_DENIED;
    }
}

void sv_mounts_open(struct sv_node *n)
{
    add_mount(n, MOUNT_DIRECT, "", "/");
    add_standard_mounts(n);
    add_mount(n, MOUNT_DIRECT, MUSTER_SUPERVISOR_DIRECTORY, n->directory)->is_unlisted = true;
    n->uid = sv.is_root ? NOBODY : geteuid();
    n->gid = sv.is_root ? NOBODY : getegid();
}

void sv_mounts_enter(const struct sv_node *n)
{
    assert(sv.current && sv.current->node == n);
    sv.uid = sv.current->process->user.uid.effective;
    sv.gid = sv.current->process->user.gid.effective;
    sv.shared->fast.view = sv_view_of(n);
    sv.shared->fast.root_owner = sv.is_root || n->has_private_root ? n->uid : 0;
}

/* ---- Real directories ---- */

void sv_make_directories(const char *real, mode_t mode)
{
    if (access(real, F_OK) == 0)
        return;
    sv_make_directories(sv_parent_of(real), 0755);
    if (mkdir(real, mode) != 0 || chmod(real, mode) != 0)
        sv_fail_with(NULL, errno, sv_format("cannot create '%s': %s", real, strerror(errno)));
    sv_inode_copied(NULL, NULL, real);
}

void sv_remove_tree(const char *real)
{
    struct sv_bytes list = {0};
    assert(sv_below(real, sv.directory));
    if (unlink(real) == 0 || errno != EISDIR)
        return;
    chmod(real, S_IRWXU);
    sv_list_real(&list, real);
    FOR_EACH_ENTRY (entry, list)
        sv_remove_tree(sv_join(real, entry));
    sv_free(list.at);
    rmdir(real);
}

void sv_mounts_power_off(struct sv_node *n)
{
    for (const struct sv_mount *m = n->mounts; m; m = m->next)
        if (m->kind == MOUNT_MEMORY)
            sv_remove_tree(m->source);
    sv_paths_changed();
}

/* ---- Building a private root ---- */

void sv_format_root(const struct sv_node *n)
{
    chmod(n->directory, 0755);
    sv_make_directories(sv_upper_path(n, MUSTER_SUPERVISOR_STATE), 0700);
    if (!n->mounts->source[0] || access(sv_source_path(n->mounts, "/tmp"), F_OK) != 0)
        sv_make_directories(sv_upper_path(n, "/tmp"), 01777);
    sv_fill_with_stubs(n->directory, sv_source_path(n->mounts, ""));
}

void muster_supervisor_set_root(int node, const char *lower,
                                const struct muster_supervisor_image *image)
{
    struct sv_node *n = sv_machine(node);
    if (sv.error[0])
        return;
    if (setjmp(sv.on_error))
        return;
    if (!n->has_private_root)
        n->mounts = NULL;
    n->has_private_root = true;
    n->image = image;
    n->uid = n->gid = image ? 0 : NOBODY;
    const char *old = n->mounts ? sv_source_path(n->mounts, "") : lower;
    if (!add_mount(n, MOUNT_OVERLAY, "", lower)->next)
        add_standard_mounts(n);
    if (access(sv_upper_path(n, "/muster"), F_OK) != 0) { /* the disk is new, or was lost */
        sv_format_root(n);
    } else if (strcmp(old, lower) != 0) {
        sv_disk_release(n->disk, n->directory);
        sv_change_lower(n, old, lower);
    }
    sv_paths_changed();
}

void muster_supervisor_expose(int node, const char *path)
{
    struct sv_node *n = sv_machine(node);
    const char *rest = sv_below(path, "/tmp") ? sv_below(path, "/tmp") : sv_below(path, "/run");
    if (!n->has_private_root || n->mounts->source[0] || !rest || !rest[0] || !rest[1] ||
        access(path, F_OK) != 0)
        return;
    const char *top = sv_format("%.*s", (int)(strchrnul(rest + 1, '/') - path), path);
    if (strcmp(sv_mount_of(n, top)->name, top) != 0)
        add_mount(n, MOUNT_OVERLAY, top, top)->is_unlisted = true;
}

const char *muster_supervisor_mount_project(int node, const char *real)
{
    struct sv_node *n = sv_machine(node);
    int count = 0;
    for (const struct sv_mount *m = n->mounts; m; m = m->next) {
        if (m->is_project && sv_below(real, m->source))
            return sv_format("%s%s", m->name, sv_below(real, m->source));
        count += m->is_project;
    }
    const char *name =
        count ? sv_format(MUSTER_SUPERVISOR_PROJECT "-%d", count + 1) : MUSTER_SUPERVISOR_PROJECT;
    add_mount(n, MOUNT_OVERLAY, name, real)->is_project = true;
    /* Virtual environments and build trees contain their own absolute paths. */
    if (!n->mounts->source[0] && real[1] && strcmp(real, "/tmp") != 0 && !sv_holds_mount(n, real)) {
        add_mount(n, MOUNT_ALIAS, real, name)->is_unlisted = true;
        muster_supervisor_expose(node, real);
    }
    sv_paths_changed();
    return name;
}

/* Like mkdir -p on the node, for the directory that holds `path`. */
void sv_make_parents(struct sv_node *n, const char *path)
{
    for (const char *slash = path; (slash = strchr(slash + 1, '/'));) {
        struct sv_place p = sv_find(n, sv_format("%.*s", (int)(slash - path), path), true);
        if (!p.mode) {
            sv_prepare(n, &p, CREATES_ENTRY);
            sv_make_directories(p.real, 0755);
        }
    }
}

int muster_supervisor_make_directory(int node, const char *path)
{
    if (sv.error[0])
        return EIO;
    if (setjmp(sv.on_error))
        return EIO;
    if (setjmp(sv.on_rejection))
        return sv.rejection;
    sv_make_parents(sv_machine(node), sv_join(path, ""));
    return 0;
}

/* Docker gives a tmpfs the mode of the image's directory that it hides, but not its owner.
 * Returns 0 if there are no permissions to record. */
static mode_t default_tmpfs_mode(struct sv_node *n, const char *path, const char *source,
                                 struct sv_owner owner)
{
    if (!n->container.is_like_docker)
        return owner.uid || owner.gid ? S_IFDIR | 01777 : 0;
    const struct sv_mount *old = n->mounts; /* a lookup would create it with its former mode */
    while (old && !(old->kind == MOUNT_MEMORY && strcmp(old->source, source) == 0))
        old = old->next;
    sv_make_parents(n, path);
    const char *name = old ? old->name : sv_find(n, path, true).name;
    struct stat hidden;
    const bool is_in_image = name[0] && sv_mount_of(n, sv_parent_of(name)) == n->mounts &&
                             lstat(sv_source_path(n->mounts, name), &hidden) == 0 &&
                             S_ISDIR(hidden.st_mode);
    return S_IFDIR | (is_in_image ? hidden.st_mode & ALLPERMS : 01777);
}

/* Docker has to create a missing mount point, and cannot change the type of another. */
static void check_mount_point(const struct sv_node *n, const struct sv_place *point,
                              const char *host)
{
    const bool is_directory = !host || access(sv_join(host, ""), F_OK) == 0;
    if (!point->mode && point->mount != n->mounts && point->mount->is_read_only)
        sv_reject(EROFS);
    if (point->mode && S_ISDIR(point->mode) != is_directory)
        sv_reject(is_directory ? ENOTDIR : EISDIR);
}

static int mount_at(struct sv_node *n, const char *path, const struct muster_supervisor_source *s)
{
    assert(n->has_private_root && path[0] == '/');
    const char *source = s->host;
    struct sv_volume_use *volume = NULL;
    mode_t mode = s->mode;
    const struct sv_owner owner = {.uid = s->uid, .gid = s->gid};
    enum sv_mount_kind kind = s->kind == MUSTER_MOUNT_COPY ? MOUNT_OVERLAY : MOUNT_DIRECT;
    if (s->kind == MUSTER_MOUNT_TMPFS) { /* first, or the lookup would choose the mode */
        kind = MOUNT_MEMORY;
        source = sv_format("%s/.memory-%d/%016lx", sv.directory, n->index,
                           sv_hash(0, path, strlen(path)));
        if (!mode)
            mode = default_tmpfs_mode(n, path, source, owner);
        sv_tmpfs_create(n, &(struct sv_mount){.source = source, .owner = owner, .mode = mode});
    }
    sv_make_parents(n, path);
    const struct sv_place point = sv_find(n, path, true);
    if (!point.name[0] || point.mount->kind == MOUNT_PROCFS)
        return EBUSY;
    if (n->container.is_like_docker)
        check_mount_point(n, &point, s->host);
    /* The fast path would not notice a mount point in a directory of the lower layer. */
    struct sv_place parent = sv_find(n, sv_join(sv_parent_of(point.name), ""), true);
    sv_prepare(n, &parent, CHANGES_ENTRY);
    if (s->kind == MUSTER_MOUNT_VOLUME) {
        source = sv_volume_path(s->volume);
        volume = sv_volume_open(n, point, s);
    } else if (s->kind == MUSTER_MOUNT_OUTPUT) {
        source = sv_format("%s" MUSTER_SUPERVISOR_OUTPUT "/%s%s", sv.directory, n->name,
                           point.name);
        sv_make_directories(source, 0755);
    }
    if (strcmp(point.name, point.mount->name) != 0 && !sv_holds_mount(n, point.name))
        rmdir(sv_upper_path(n, point.name)); /* such as the empty /tmp */
    const dev_t old = strcmp(point.name, point.mount->name) == 0 ? point.mount->device : 0;
    struct sv_mount *m = add_mount(n, kind, point.name, source);
    if (kind == MOUNT_OVERLAY && access(sv_join(source, ""), F_OK) == 0) /* a directory */
        m->device = major(old) ? old : device_of_view(m);
    m->is_unlisted = false;
    m->owner = owner;
    m->mode = mode;
    m->is_read_only = s->is_read_only;
    m->is_collected = s->kind == MUSTER_MOUNT_OUTPUT;
    sv_tmpfs_set_size(m, (off_t)s->size);
    m->volume = volume;
    if (volume)
        sv_volume_mounted(m);
    sv_paths_changed();
    return 0;
}

int muster_supervisor_mount(int node, const char *path, const struct muster_supervisor_source *s)
{
    if (sv.error[0])
        return EIO;
    if (setjmp(sv.on_error))
        return EIO;
    if (setjmp(sv.on_rejection))
        return sv.rejection;
    return mount_at(sv_machine(node), path, s);
}

static void set_container(struct sv_node *n, const struct muster_supervisor_container *c)
{
    assert(n->image);
    n->container.is_like_docker = c->is_like_docker;
    sv.checks_owners |= c->is_like_docker;
    sv_free(n->container.domain);
    n->container.domain = c->domain ? sv_copy_text(c->domain) : NULL;
    n->mounts->is_read_only = c->is_read_only;
    n->container.writable.size = 0;
    for (const char *const *path = c->writable; c->is_read_only && *path; path++)
        if (**path == '/')
            sv_list_add(&n->container.writable, sv_find(n, *path, true).name);
    for (struct sv_mount *m = n->mounts; m && c->is_like_docker; m = m->next)
        if (strcmp(m->name, "/dev/shm") == 0)
            sv_tmpfs_set_size(m, SHM_BYTES);
}

int muster_supervisor_set_container(int node, const struct muster_supervisor_container *c)
{
    if (sv.error[0])
        return EIO;
    if (setjmp(sv.on_error))
        return EIO;
    if (setjmp(sv.on_rejection))
        return sv.rejection;
    set_container(sv_machine(node), c);
    return 0;
}

static void set_permissions(struct sv_node *n, const char *path, uid_t uid, gid_t gid, mode_t mode)
{
    struct sv_place p = sv_find(n, path, true);
    sv_prepare(n, &p, CHANGES_ENTRY);
    sv_set_permissions(n, p.real, (struct sv_owner){uid, gid}, mode);
}

int muster_supervisor_set_permissions(int node, const char *path, uint32_t uid, uint32_t gid,
                                      uint32_t mode)
{
    if (sv.error[0])
        return EIO;
    if (setjmp(sv.on_error))
        return EIO;
    if (setjmp(sv.on_rejection))
        return sv.rejection;
    set_permissions(sv_machine(node), path, uid, gid, mode);
    return 0;
}

static int write_file(struct sv_node *n, const char *path, const void *data, size_t size,
                      bool replace)
{
    const char *in_state = n->has_private_root ? NULL : sv_below(path, MUSTER_SUPERVISOR_DIRECTORY);
    struct sv_place p = {0};
    if (in_state) {
        p.real = sv_upper_path(n, in_state);
        p.mode = access(p.real, F_OK) == 0 ? S_IFREG | 0644 : 0;
        sv_make_directories(sv_parent_of(p.real), 0755);
    } else {
        sv_make_parents(n, path);
        p = sv_find(n, path, true);
    }
    if (p.mode && !p.is_lower && !replace)
        return 0;
    if (p.mode && !S_ISREG(p.mode))
        return S_ISDIR(p.mode) ? EISDIR : EINVAL;
    sv_prepare(n, &p, WRITES_ENTRY);
    if (p.mode && replace) /* the undo log may hold its former content */
        sv_disk_clear(n->disk);
    FILE *out = fopen(p.real, "we");
    if (!out)
        return errno;
    if (!p.mode) {
        chmod(p.real, 0644);
        sv_inode_copied(NULL, NULL, p.real);
    }
    const bool is_written = fwrite(data, 1, size, out) == size;
    return fclose(out) == 0 && is_written ? 0 : errno;
}

int muster_supervisor_write_file(int node, const char *path, const void *data, size_t size,
                                 bool replace)
{
    if (sv.error[0])
        return EIO;
    if (setjmp(sv.on_error))
        return EIO;
    if (setjmp(sv.on_rejection))
        return sv.rejection;
    return write_file(sv_machine(node), path, data, size, replace);
}
