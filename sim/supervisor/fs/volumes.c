/* SPDX-License-Identifier: Apache-2.0 */
/* Fills volumes, and decides whose disk each is on: see volumes.h. */
#include "sim/supervisor/fs/volumes.h"

#include "sim/supervisor/containers.h"
#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/kernel/kernel.h"

#include <dirent.h>

#define WRITEBACK_TIME (30 * SECOND) /* older changes would survive on a disk, too */

#define FOR_EACH_MOUNT(i, m, real)                                                                 \
    for (int(i) = 0; (i) < sv.node_count; (i)++)                                                   \
        for (const struct sv_mount *(m) = sv.nodes[i]->mounts; (m); (m) = (m)->next)               \
            if ((m)->volume && strcmp((m)->source, real) == 0)

const char *sv_volume_path(const char *name)
{
    return sv_format("%s/.volumes/%s", sv.directory, name);
}

/* ---- The first content ---- */

/* In the order of names, because inode numbers follow the order of creation. */
static void copy_from_host(struct sv_node *n, const char *from, const char *to,
                           struct sv_owner owner)
{
    struct stat status = {0};
    sv_disk_require(lstat(from, &status) == 0, from);
    const mode_t mode = status.st_mode;
    if (S_ISCHR(mode) || S_ISBLK(mode))
        return;
    if (S_ISREG(mode)) {
        const int fd = open(from, O_RDONLY | O_CLOEXEC);
        if (fd < 0)
            sv_fail_with(NULL, errno,
                         sv_format("cannot copy '%s' to a volume: %s", from, strerror(errno)));
        close(sv_clone_file(fd, to));
        close(fd);
    } else {
        sv_create_entry(to, mode | (S_ISDIR(mode) ? S_IRWXU : 0), sv_link_target(from));
    }
    sv_inode_copied(NULL, NULL, to);
    sv_disk_require(lstat(to, &status) == 0, to);
    sv_inode_set_owner(&status, owner);
    sv_mode_changed(n, to);
    struct dirent **entries = NULL;
    const int count = S_ISDIR(mode) ? scandir(from, &entries, NULL, versionsort) : 0;
    for (int i = 0; i < count; free(entries[i++])) {
        const char *entry = entries[i]->d_name;
        if (strcmp(entry, ".") != 0 && strcmp(entry, "..") != 0)
            copy_from_host(n, sv_join(from, entry), sv_join(to, entry), owner);
    }
    free(entries);
}

static bool has_entries(const char *real)
{
    struct sv_bytes list = {0};
    sv_list_real(&list, real);
    sv_free(list.at);
    return list.size > 0;
}

/* As in Docker, an empty volume gets the image's directory, owners included. One that exists keeps
 * its own inode, which other nodes may have open. */
static void fill_from_image(struct sv_node *n, struct sv_place point, const char *real, bool exists)
{
    struct sv_bytes list = {0};
    if (!n->image || point.mount != n->mounts || !S_ISDIR(point.mode) ||
        sv_holds_mount(n, point.name) ||
        (exists && (has_entries(real) || !has_entries(point.real))))
        return;
    sv_prepare(n, &point, MOVES_ENTRY);
    sv_disk_release(n->disk, point.real);
    sv_make_directories(sv_parent_of(real), 0755);
    if (exists)
        sv_list_real(&list, point.real);
    else if (rename(point.real, real) != 0)
        sv_reject(errno);
    FOR_EACH_ENTRY (entry, list)
        if (rename(sv_join(point.real, entry), sv_join(real, entry)) != 0)
            sv_reject(errno);
    sv_free(list.at);
}

/* Compose creates all containers before it starts one, so a volume that no image has filled gets
 * its owner from a later image, unless a program has then changed that. */
static void take_owner_from_image(struct sv_node *n, struct sv_place point, const char *real)
{
    struct stat volume, directory;
    FOR_EACH_MOUNT (i, m, real) {
        if (m->volume->has_filled)
            return;
    }
    if (point.mount != n->mounts || !S_ISDIR(point.mode) || stat(real, &volume) != 0 ||
        stat(point.real, &directory) != 0)
        return;
    const struct sv_owner owner = sv_inode_owner(n, &volume);
    if (!owner.uid && !owner.gid && (sv_inode_mode(&volume) & ALLPERMS) == 0755)
        sv_set_permissions(n, real, sv_inode_owner(n, &directory), sv_inode_mode(&directory));
}

/* ---- Whose disk it is on ---- */

bool sv_is_own_volume(const struct sv_mount *m)
{
    return m->volume && m->volume->is_own;
}

/* Returns whether any of the other mounts is in use. */
static bool take_from_others(const char *real, const struct sv_volume_use *use)
{
    bool is_used = false;
    FOR_EACH_MOUNT (i, m, real) {
        if (m->volume == use)
            continue;
        if (m->volume->is_own)
            sv_disk_release(sv.nodes[i]->disk, real);
        m->volume->is_own = false;
        m->volume->origin = VOLUME_MIXED;
        is_used |= !m->volume->is_released;
    }
    return is_used;
}

static void give_to_last_user(const char *real)
{
    struct sv_volume_use *last = NULL;
    int users = 0;
    FOR_EACH_MOUNT (i, m, real) {
        if (m->volume->is_shared)
            return;
        users += !m->volume->is_released;
        last = m->volume->is_released ? last : m->volume;
    }
    if (last && users == 1)
        last->is_own = true;
}

struct sv_volume_use *sv_volume_open(struct sv_node *n, struct sv_place point,
                                     const struct muster_supervisor_source *source)
{
    const char *real = sv_volume_path(source->volume);
    const bool exists = access(real, F_OK) == 0;
    struct sv_volume_use *use = point.mount->volume;
    const bool is_first = !use || strcmp(point.mount->name, point.name) != 0 ||
                          strcmp(point.mount->source, real) != 0;
    if (is_first)
        use = sv_alloc(sizeof *use);
    const bool is_used = take_from_others(real, source->is_shared ? NULL : use);
    use->is_released = false;
    use->is_shared = source->is_shared;
    if (!source->host) {
        const bool was_empty = is_first && !(exists && has_entries(real));
        if (n->container.is_like_docker)
            take_owner_from_image(n, point, real);
        fill_from_image(n, point, real, exists);
        sv_make_directories(real, 0755);
        use->has_filled |= was_empty && has_entries(real);
    } else if (!exists) {
        sv_make_directories(sv_parent_of(real), 0755);
        copy_from_host(n, source->host, real, (struct sv_owner){source->uid, source->gid});
        use->origin = VOLUME_OF_HOST;
    }
    if (is_first && exists) {
        use->origin = is_used ? VOLUME_MIXED : VOLUME_PREPARED;
        if (!is_used)
            sv_volume_save(n, real);
    }
    return use;
}

void sv_volume_mounted(const struct sv_mount *m)
{
    assert(m->volume && !m->volume->is_released);
    give_to_last_user(m->source);
}

void muster_supervisor_release_volumes(int node)
{
    const struct sv_node *n = sv_machine(node);
    if (!TAILQ_EMPTY(&n->processes))
        return;
    bool has_changed = false;
    for (const struct sv_mount *m = n->mounts; m; m = m->next) {
        if (m->volume && !m->volume->is_released)
            has_changed = m->volume->is_released = true;
    }
    for (const struct sv_mount *m = n->mounts; m && has_changed; m = m->next)
        if (m->volume)
            give_to_last_user(m->source);
}

void muster_supervisor_discard_volumes(int node)
{
    for (struct sv_mount **at = &sv_machine(node)->mounts; *at;) {
        if (sv_is_own_volume(*at) && (*at)->volume->origin == VOLUME_NEW) {
            sv_remove_tree((*at)->source);
            *at = (*at)->next;
        } else {
            at = &(*at)->next;
        }
    }
}

/* ---- What sharing hides ---- */

void sv_volume_note_change(const struct sv_node *n, const char *name)
{
    struct sv_volume_use *use = sv_mount_of(n, name)->volume;
    if (use && n->disk->is_logging)
        use->changed_at = sv_now();
}

static bool is_declared_shared(const char *real)
{
    FOR_EACH_MOUNT (i, m, real) {
        if (m->volume->is_shared)
            return true;
    }
    return false;
}

const char *muster_supervisor_spared_volume(int node)
{
    for (const struct sv_mount *m = sv_machine(node)->mounts; m; m = m->next) {
        const struct sv_volume_use *use = m->volume;
        if (use && !use->is_own && !use->is_released && use->changed_at &&
            sv_now() < use->changed_at + WRITEBACK_TIME && !is_declared_shared(m->source))
            return basename(m->source);
    }
    return NULL;
}
