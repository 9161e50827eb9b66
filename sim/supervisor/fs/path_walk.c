/* SPDX-License-Identifier: Apache-2.0 */
/* Resolves a path on a node, one component at a time, through its mounts and links. The real path
 * that results has no link before its last component, so the kernel cannot stray from it.
 *
 * In a private root, the places of directories are cached, also for the fast path. In a shared
 * root, the kernel resolves every path that does not start with a mount point. */
#include "sim/supervisor/differences.h"
#include "sim/supervisor/fs/damaged_files.h"
#include "sim/supervisor/fs/host_reads.h"
#include "sim/supervisor/kernel/kernel.h"

#include <assert.h>

#define LINKS_MAX 40

struct walk {
    struct sv_node *node;
    struct sv_place at;
    const char *path; /* as given */
    int links;
    bool is_barred;  /* `at` may not be searched */
    bool creates;    /* the walk has reached the last component of an open with O_CREAT */
    bool has_slash;  /* the path ends with a link whose target ends with a slash */
    bool saw_procfs; /* the result depends on the process */
    /* The directories above this name need no permission, because the thread has got there by its
     * working directory or a descriptor. Null: none do, because the supervisor is asking. */
    const char *start;
    bool is_closed, saw_closed; /* to the running thread's user: `at`, and any directory so far */
};

const char *sv_below(const char *path, const char *directory)
{
    const size_t size = strlen(directory);
    return strncmp(path, directory, size) == 0 && (!path[size] || path[size] == '/') ? path + size
                                                                                     : NULL;
}

static const char *copy_of(const char *text, size_t size)
{
    char *copy = memcpy(sv_scratch(size + 1), text, size);
    copy[size] = 0;
    return copy;
}

const char *sv_join(const char *directory, const char *entry)
{
    char *path = sv_scratch(strlen(directory) + strlen(entry) + 2);
    stpcpy(stpcpy(stpcpy(path, directory), "/"), entry);
    return path;
}

const char *sv_parent_of(const char *name)
{
    const char *slash = strrchr(name, '/');
    return slash ? copy_of(name, (size_t)(slash - name)) : "";
}

const char *sv_link_target(const char *real)
{
    char target[PATH_MAX];
    const ssize_t size = readlink(real, target, sizeof target);
    return size < 0 ? NULL : copy_of(target, (size_t)size);
}

uint64_t sv_view_of(const struct sv_node *n)
{
    const uint64_t view = sv.path_changes * MUSTER_SUPERVISOR_NODES_MAX + n->index + 1;
    if (!n->has_private_root || !sv_is_restricted(sv.current))
        return n->has_private_root ? view : 0;
    /* Each user's cache has only the directories that the user may search. */
    const struct sv_credentials *c = &sv.current->process->user;
    const uint64_t key[] = {view, c->uid.effective, c->gid.effective};
    const size_t size = c->groups.count * sizeof *c->groups.id;
    return sv_hash(sv_hash(0, key, sizeof key), c->groups.id, size) | 1;
}

void sv_paths_changed(void)
{
    sv.path_changes++;
    if (sv.current)
        sv_mounts_enter(sv.current->node);
}

/* ---- One component ---- */

/* A directory of the lower layer that the real user may not enter counts as empty. */
static void inspect(struct sv_place *p, const char *real)
{
    struct stat status;
    p->real = real;
    if (strlen(real) >= PATH_MAX)
        sv_report_difference(DIFFERS_DEEP_PATH);
    sv_note_read(real, SV_READS_ENTRY);
    const bool exists = lstat(real, &status) == 0;
    p->mode = exists ? status.st_mode : 0;
    if (!exists && errno != ENOENT && !(p->is_lower && errno == EACCES))
        sv_reject(errno);
    p->target = S_ISLNK(p->mode) ? sv_link_target(real) : NULL;
}

/* A link of the host may lead out of the project, which has moved, or into the hidden /tmp. */
static void keep_link_working(const struct sv_node *n, struct sv_place *p)
{
    char directory[PATH_MAX];
    if (p->mount->is_project && sv_below(p->target, "..") &&
        realpath(sv_join(sv_parent_of(p->real), sv_parent_of(p->target)), directory) &&
        !sv_below(directory, p->mount->source))
        p->target = sv_join(directory, basename(p->target));
    if (sv_below(p->target, "/tmp"))
        muster_supervisor_expose(n->index, p->target);
}

static void find_in_overlay(struct sv_node *n, struct sv_place *p, bool may_be_upper)
{
    if (may_be_upper) {
        inspect(p, sv_upper_path(n, p->name));
        if (p->mode ? !sv_is_stub(p->target) : strcmp(p->name, p->mount->name) != 0)
            return;
    }
    p->is_lower = true;
    p->target = NULL;
    if (p->mount->kind == MOUNT_GENERATED)
        sv_generated_find(sv_etc_files, p->name, p);
    else
        inspect(p, sv_source_path(p->mount, p->name));
    if (p->target)
        keep_link_working(n, p);
}

static bool leads_to_alias(const struct sv_node *n, const char *name)
{
    for (const struct sv_mount *m = n->mounts; m; m = m->next)
        if (m->kind == MOUNT_ALIAS && sv_below(m->name, name))
            return true;
    return false;
}

struct sv_place sv_find_child(struct sv_node *n, const struct sv_place *parent, const char *entry)
{
    struct sv_place p = {.name = sv_join(parent->name, entry)};
    p.mount = sv_mount_of(n, p.name);
    switch (p.mount->kind) {
    case MOUNT_OVERLAY:
    case MOUNT_GENERATED:
        find_in_overlay(n, &p, n->has_private_root && !parent->is_lower);
        break;
    case MOUNT_MEMORY: /* created at first use; a project may lie in the host's /dev/shm */
        if (p.mount != parent->mount && p.mount->mode)
            sv_tmpfs_create(n, p.mount);
        if (p.mount != parent->mount || leads_to_alias(n, p.name))
            sv_make_directories(sv_source_path(p.mount, p.name),
                                sv_below(p.name, "/dev") ? 01777 : 0755);
        inspect(&p, sv_source_path(p.mount, p.name));
        break;
    case MOUNT_DIRECT:
    case MOUNT_CHANNEL:
        inspect(&p, sv_source_path(p.mount, p.name));
        break;
    case MOUNT_PROCFS:
        sv_procfs_find(n, &p);
        break;
    case MOUNT_ALIAS:
        return sv_find(n, p.mount->source, true);
    case MOUNT_DENIED:
    case MOUNT_NONE:
        sv_reject(EACCES);
    }
    return p;
}

static bool host_has(const struct sv_node *n, const char *name)
{
    sv_note_read(sv_source_path(n->mounts, name), SV_READS_TARGET);
    return access(sv_source_path(n->mounts, name), F_OK) == 0;
}

static bool is_installed_service(const struct sv_node *n, const char *name)
{
    const char *script = sv_join("/etc/init.d", name),
               *unit = sv_format("/lib/systemd/system/%s.service", name),
               *of_scenario = sv_format("/etc/tmpfiles.d/%s.conf", name);
    return access(sv_upper_path(n, of_scenario), F_OK) == 0 || host_has(n, script) ||
           host_has(n, unit);
}

/* Servers expect the directories that an init system creates for their packages, such as
 * /run/postgresql. They appear, empty, when a program looks for them, even if the host has never
 * started the service. */
static void provide_runtime_directory(const struct sv_node *n, struct sv_place *p)
{
    struct stat status;
    if (p->mode || p->mount->kind != MOUNT_MEMORY || strcmp(sv_parent_of(p->name), "/run") != 0)
        return;
    sv_note_read(sv_source_path(n->mounts, p->name), SV_READS_ENTRY);
    if (is_installed_service(n, basename(p->name)))
        status.st_mode = 0755;
    else if (lstat(sv_source_path(n->mounts, p->name), &status) != 0 || !S_ISDIR(status.st_mode))
        return;
    sv_make_directories(p->real, (status.st_mode & 01777) | S_IRWXU);
    inspect(p, p->real);
}

/* ---- A path ---- */

static struct sv_place root_of(const struct sv_node *n)
{
    return (struct sv_place){.name = "",
                             .real = n->has_private_root ? n->directory : "/",
                             .mount = n->mounts,
                             .mode = S_IFDIR};
}

static void require_directory(const struct walk *w)
{
    if (!w->at.mode)
        sv_damage_see_missing(w->node, &w->at);
    if (!S_ISDIR(w->at.mode))
        sv_reject(w->at.mode ? ENOTDIR : ENOENT);
}

static void require_searchable(const struct walk *w)
{
    if (w->is_barred)
        sv_reject(EACCES);
    if (!w->is_closed || !w->start)
        return;
    const char *rest = sv_below(w->start, w->at.name);
    if (!rest || !rest[0])
        sv_check_access(sv.current, &w->at, X_OK);
}

static void return_to_root(struct walk *w, const char *start)
{
    w->at = root_of(w->node);
    w->start = w->start ? start : NULL;
    w->is_closed = false;
}

static void walk(struct walk *w, const char *rest, bool follows)
{
    while (*(rest += strspn(rest, "/"))) {
        const char *entry = copy_of(rest, strcspn(rest, "/"));
        rest += strlen(entry);
        require_directory(w);
        if (strcmp(entry, ".") == 0)
            continue;
        require_searchable(w);
        if (w->creates && w->has_slash && !rest[strspn(rest, "/")])
            sv_reject(EISDIR);
        if (strcmp(entry, "..") == 0) {
            rest = sv_format("%s%s", sv_parent_of(w->at.name), rest);
            return_to_root(w, sv_parent_of(w->at.name));
            continue;
        }
        struct sv_place next = sv_find_child(w->node, &w->at, entry);
        const bool enters = follows || rest[0];
        w->saw_procfs |= next.mount->kind == MOUNT_PROCFS;
        if (!next.mode && (next.mount->kind == MOUNT_PROCFS || strcmp(w->at.name, "/dev") == 0))
            sv_note_obstacle(w->node, sv_format("%s does not exist", w->path));
        if (enters)
            provide_runtime_directory(w->node, &next);
        if (!enters || !next.target || next.is_opaque) {
            w->at = next;
            w->is_barred = sv_is_unsearchable(w->node, &next);
            w->is_closed = S_ISDIR(next.mode) && !sv_owner_grants(sv.current, &next, X_OK);
            w->saw_closed |= w->is_closed;
            continue;
        }
        if (++w->links > LINKS_MAX)
            sv_reject(ELOOP);
        if (next.mount->kind != MOUNT_PROCFS)
            sv_remember_link(w->node, next.name, next.target);
        if (next.target[0] == '/')
            return_to_root(w, next.mount->kind == MOUNT_PROCFS ? next.target : "");
        w->has_slash |= !rest[0] && !basename(next.target)[0];
        rest = sv_format("%s%s", next.target, rest);
    }
}

/* Walk to the directory path[0..end). */
static void walk_cached(struct walk *w, const char *path, const char *end)
{
    uint64_t key;
    struct sv_fast_directory *d =
        sv_fast_directory_of(&sv.shared->fast, sv_view_of(w->node), path, end, &key);
    if (d->key == key) {
        w->at = (struct sv_place){.name = copy_of(d->name, strlen(d->name)),
                                  .real = copy_of(d->real, strlen(d->real)),
                                  .mount = sv_mount_of(w->node, d->name),
                                  .mode = S_IFDIR,
                                  .is_lower = d->is_lower};
        return;
    }
    walk(w, copy_of(path, (size_t)(end - path)), true);
    if (w->saw_procfs || w->is_barred || w->saw_closed || !S_ISDIR(w->at.mode) ||
        strlen(w->at.name) >= sizeof d->name || strlen(w->at.real) >= sizeof d->real)
        return;
    d->key = key;
    d->is_lower = w->at.is_lower;
    stpcpy(d->name, w->at.name);
    stpcpy(d->real, w->at.real);
}

/* Whether a directory of the lower layer cannot serve as an open or working directory: the real
 * user may not enter it, or its real path would give it the name that it has in another mount. */
static bool needs_copy(const struct sv_node *n, const struct sv_place *p)
{
    const char *name = p->is_lower && S_ISDIR(p->mode) ? sv_name_of_real(n, p->real) : NULL;
    return name && (strcmp(name, p->name) != 0 || (!(p->mode & S_IXOTH) && access(p->real, X_OK)));
}

/* A directory of /proc or /sys needs a real one that programs can open. */
static void make_stand_in(const struct sv_place *p)
{
    struct stat status;
    sv_make_directories(p->real, 0755);
    if (stat(p->real, &status) == 0) {
        sv_inode_forget(&status);
        sv_inode_listed(&status, p->name);
    }
}

/* `start`: as in struct walk. */
static struct sv_place find_from(struct sv_node *n, const char *start, const char *path,
                                 bool follows)
{
    assert(path[0] == '/' || !path[0]);
    struct walk w = {.node = n, .at = root_of(n), .path = path, .start = start};
    const char *last = n->has_private_root && path[0] ? strrchr(path, '/') : path;
    if (last != path)
        walk_cached(&w, path, last);
    w.has_slash = false;
    w.creates = sv.current && sv_syscall_of(sv.current)->kind == CALL_OPEN &&
                (sv_open_flags(sv.current) & O_CREAT);
    walk(&w, last, follows);
    if (w.has_slash && sv.current)
        require_directory(&w);
    if (w.at.mode == S_IFDIR) /* the root or a cached directory: its permissions are missing */
        inspect(&w.at, w.at.real);
    if (needs_copy(n, &w.at))
        sv_prepare(n, &w.at, CHANGES_ENTRY);
    if (w.at.mount->kind == MOUNT_PROCFS && S_ISDIR(w.at.mode))
        make_stand_in(&w.at);
    return w.at;
}

struct sv_place sv_find(struct sv_node *n, const char *path, bool follows)
{
    return find_from(n, NULL, path, follows);
}

const char *sv_name_of_descriptor(const struct sv_thread *t, int fd)
{
    const char *real = sv_link_target(sv_descriptor_link(t, fd));
    return real ? sv_name_of_real(t->node, real) : NULL;
}

struct sv_place sv_find_at(const struct sv_thread *t, int directory_fd, const char *path,
                           bool follows)
{
    struct sv_node *n = t->node;
    const char *absolute = path, *start = "";
    if (!path[0])
        return (struct sv_place){.real = sv_descriptor_link(t, directory_fd)};
    if (path[0] != '/') {
        start = sv_name_of_descriptor(t, directory_fd);
        if (!start && (n->has_private_root || !sv_is_open(t, directory_fd)))
            sv_reject(sv_is_open(t, directory_fd) ? ENOTDIR : EBADF);
        if (start && sv_mount_of(n, start)->kind == MOUNT_PROCFS)
            return sv_find(n, sv_join(start, path), follows);
        if (start && n->has_private_root && sv_below(path, "..") && strstr(start, " (deleted)"))
            return sv_find(n, sv_join(sv_parent_of(start), sv_below(path, "..")), follows);
        /* With a shared root, the directory may be in the host's own /dev/shm. */
        const bool is_ours = start && (n->has_private_root || !sv_below(start, "/dev/shm"));
        absolute = is_ours ? sv_join(start, path) : "";
    }
    const char *in_state = sv_below(absolute, MUSTER_SUPERVISOR_DIRECTORY);
    if (n->has_private_root || (!in_state && sv_mount_of(n, absolute) != n->mounts))
        return find_from(n, start, absolute, follows);
    if (path[0] != '/')
        return (struct sv_place){.real = sv_join(sv_descriptor_link(t, directory_fd), path)};
    return (struct sv_place){.real = in_state ? sv_upper_path(n, in_state) : path};
}
