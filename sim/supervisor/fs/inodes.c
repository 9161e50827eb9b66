/* SPDX-License-Identifier: Apache-2.0 */
/* File metadata that is the same in every run. Inodes are numbered in the order in which programs
 * see them. A file that a program changes gets the virtual time; a regular file from before the
 * run keeps its real modification time, on which caches such as Python's depend. The project's
 * files do not, because each checkout has other times. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/open_files.h"

#include <linux/magic.h>
#include <search.h>

#define ANONYMOUS_INODE 1 /* of links in /proc, whose real numbers are reused */
#define GENERATED_MAX   32
#define SWEEP_EVERY     1024 /* deletions */

struct inode {
    uint64_t real[2]; /* the key: device and number */
    uint64_t number;  /* 0: none yet */
    uint64_t birth;   /* tells successive files of one name apart */
    bool is_modified, is_deleted, has_time, is_open;
    int64_t modified, changed, accessed; /* reading does not change the last */
    off_t reserved;
    long file_system; /* the f_type of a generated file, whose descriptor has no name; else 0 */
    dev_t device;     /* likewise, and of a host file that several mounts may show */
    bool has_owner;
    struct sv_owner owner;
    mode_t hidden; /* bits that only the real mode has; see permissions.c */
};

struct sv_inode_copy {
    struct inode inode;
};

static void *inodes; /* a tree of tsearch */
static int64_t real_start;
static uint64_t births, generated, deletions;
static struct sv_bytes deleted; /* the keys of deleted files that may still be open */
static dev_t proc_device;
static int published; /* inodes, for the fast path */

static int64_t nanoseconds(struct timespec time)
{
    return time.tv_sec * SECOND + time.tv_nsec;
}

long sv_file_system_type(const struct sv_node *n, const char *name)
{
    const struct sv_mount *m = sv_mount_of(n, name);
    if (sv_below(name, "/sys/fs/cgroup"))
        return CGROUP2_SUPER_MAGIC;
    if (m->kind == MOUNT_PROCFS)
        return strcmp(m->name, "/proc") == 0 ? PROC_SUPER_MAGIC : SYSFS_MAGIC;
    return m->kind == MOUNT_MEMORY || strcmp(m->name, "/dev") == 0 ? TMPFS_MAGIC : EXT4_SUPER_MAGIC;
}

static dev_t device_of_name(const struct sv_node *n, const char *name)
{
    return sv_below(name, "/sys/fs/cgroup") ? CGROUP_DEVICE : sv_mount_of(n, name)->device;
}

static struct timespec timespec_of(int64_t time)
{
    const int64_t fraction = (time % SECOND + SECOND) % SECOND;
    return (struct timespec){(time - fraction) / SECOND, fraction};
}

static int compare(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(uint64_t[2]));
}

void sv_inodes_open(void)
{
    struct stat proc = {0};
    stat("/proc/self", &proc);
    proc_device = proc.st_dev;
    published = 0;
    births = generated = deletions = 0;
    deleted = (struct sv_bytes){0};
    sv.inodes = ANONYMOUS_INODE;
    real_start = sv_await_file_clock();
}

int64_t sv_await_file_clock(void)
{
    struct timespec now, coarse;
    clock_gettime(CLOCK_REALTIME, &now);
    while (clock_gettime(CLOCK_REALTIME_COARSE, &coarse) == 0 &&
           nanoseconds(coarse) <= nanoseconds(now))
        usleep(500);
    return nanoseconds(now);
}

void sv_inodes_close(void)
{
    tdestroy(inodes, sv_free);
    inodes = NULL;
}

static struct inode *inode_of(const struct stat *real)
{
    static struct inode anonymous;
    if (real->st_dev == proc_device) {
        anonymous = (struct inode){.number = ANONYMOUS_INODE,
                                   .is_modified = true,
                                   .modified = sv.options.epoch,
                                   .changed = sv.options.epoch,
                                   .accessed = sv.options.epoch};
        return &anonymous;
    }
    const struct inode key = {{real->st_dev, real->st_ino}};
    struct inode **found = tsearch(&key, &inodes, compare);
    if (!found)
        sv_fail_with(NULL, ENOMEM, "out of memory");
    if (*found == &key)
        *found = memcpy(sv_alloc(sizeof key), &key, sizeof key);
    if ((*found)->is_deleted && real->st_nlink) /* the real number has been used again */
        **found = key;
    return *found;
}

uint64_t sv_inode_number(const struct stat *real)
{
    struct inode *i = inode_of(real);
    if (!i->number)
        i->number = ++sv.inodes;
    return i->number;
}

static struct inode *known_inode(const struct stat *real)
{
    struct inode **found = tfind((uint64_t[2]){real->st_dev, real->st_ino}, &inodes, compare);
    return found && !((*found)->is_deleted && real->st_nlink) ? *found : NULL;
}

uint64_t sv_inode_known_number(const struct stat *real)
{
    const struct inode *i = known_inode(real);
    return i ? i->number : 0;
}

dev_t sv_inode_device(const struct sv_node *n, const struct stat *real, const char *resolved)
{
    const struct inode *i = known_inode(real);
    if (real->st_dev == proc_device)
        return device_of_name(n, "/proc");
    if (i && i->device && (n->has_private_root || i->file_system))
        return i->device;
    const char *path = resolved;
    if (sv_below(resolved, "/proc")) /* in a shared root, a relative path may follow the link */
        path = n->has_private_root
                   ? sv_link_target(resolved)
                   : sv_subject_path((struct sv_subject){resolved, !S_ISLNK(real->st_mode)});
    const char *name = path && !strstr(path, "/memfd:") ? sv_name_of_real(n, path) : NULL;
    if (!n->has_private_root &&
        !(name && sv_below(path, sv.directory) && sv_mount_of(n, name)->kind == MOUNT_MEMORY))
        return real->st_dev;
    if (name)
        return device_of_name(n, name);
    return S_ISFIFO(real->st_mode)   ? PIPE_DEVICE
           : S_ISSOCK(real->st_mode) ? SOCKET_DEVICE
                                     : ANONYMOUS_DEVICE;
}

void sv_inode_forget(const struct stat *real)
{
    const struct inode key = {{real->st_dev, real->st_ino}};
    struct inode **found = tfind(&key, &inodes, compare);
    sv_fast_inode_of(&sv.shared->fast, real)->number = 0;
    if (found) {
        sv_free(*found);
        tdelete(&key, &inodes, compare);
    }
}

/* Forget the deleted files that nobody has open. tmpfs would never reuse their numbers. */
static void sweep(void)
{
    const struct sv_bytes keys = deleted;
    deleted = (struct sv_bytes){0};
    for (int node = 0; node < sv.node_count; node++)
        for (const struct sv_open_file *f = sv_open_files_on(sv.nodes[node]); f; f = f->next)
            if (!f->status.st_nlink)
                inode_of(&f->status)->is_open = true;
    for (int pass = 0; pass < 2; pass++) { /* a key may be listed twice */
        for (size_t at = 0; at < keys.size; at += sizeof(uint64_t[2])) {
            const uint64_t *key = (const void *)(keys.at + at);
            const struct stat real = {.st_dev = key[0], .st_ino = key[1]};
            struct inode *i = known_inode(&real);
            if (i && pass == 0 && i->is_deleted && !i->is_open) {
                sv_inode_forget(&real);
            } else if (i && pass == 1 && i->is_open) {
                i->is_open = false;
                sv_bytes_add(&deleted, key, sizeof i->real);
            }
        }
    }
    sv_free(keys.at);
}

void sv_inode_deleted(const struct stat *real)
{
    if (++deletions % SWEEP_EVERY == 0)
        sweep();
    sv_bytes_add(&deleted, inode_of(real)->real, sizeof(uint64_t[2]));
    sv_fast_inode_of(&sv.shared->fast, real)->number = 0;
    inode_of(real)->is_deleted = true;
}

struct sv_inode_copy *sv_inode_save(const struct stat *real)
{
    struct sv_inode_copy *copy = sv_alloc(sizeof *copy);
    copy->inode = *inode_of(real);
    return copy;
}

void sv_inode_restore(const struct sv_inode_copy *copy, const char *path)
{
    struct stat real;
    if (lstat(path, &real) != 0)
        return;
    sv_inode_forget(&real);
    struct inode *i = inode_of(&real);
    *i = copy->inode;
    i->real[0] = real.st_dev;
    i->real[1] = real.st_ino;
}

off_t *sv_inode_reserved(const struct stat *real)
{
    return &inode_of(real)->reserved;
}

void sv_inodes_move(const struct sv_inode_move *moves, size_t count)
{
    struct inode *slow = sv_scratch(count * sizeof *slow);
    struct sv_fast_inode *fast = sv_scratch(count * sizeof *fast);
    for (size_t i = 0; i < count; i++) {
        slow[i] = *inode_of(moves[i].from);
        fast[i] = *sv_fast_inode_of(&sv.shared->fast, moves[i].from);
        sv_inode_forget(moves[i].from);
    }
    for (size_t i = 0; i < count; i++) {
        slow[i].real[0] = fast[i].real[0] = moves[i].to->st_dev;
        slow[i].real[1] = fast[i].real[1] = moves[i].to->st_ino;
        sv_inode_forget(moves[i].to);
        *inode_of(moves[i].to) = slow[i];
        if (fast[i].number)
            *sv_fast_inode_of(&sv.shared->fast, moves[i].to) = fast[i];
    }
}

struct sv_owner sv_inode_owner(const struct sv_node *n, const struct stat *real)
{
    const struct inode *i = inode_of(real);
    const struct muster_supervisor_owner *listed =
        !i->has_owner && n->image && n->image->count
            ? bsearch(i->real, n->image->owners, n->image->count, sizeof *listed, compare)
            : NULL;
    return listed ? (struct sv_owner){.uid = listed->uid, .gid = listed->gid} : i->owner;
}

void sv_inode_set_owner(const struct stat *real, struct sv_owner owner)
{
    struct inode *i = inode_of(real);
    i->has_owner = true;
    i->owner = sv_fast_inode_of(&sv.shared->fast, real)->owner = owner;
}

mode_t sv_inode_mode(const struct stat *real)
{
    return real->st_mode & ~inode_of(real)->hidden;
}

void sv_inode_hide_mode(const struct stat *real, mode_t bits)
{
    inode_of(real)->hidden = bits;
    if (bits)
        sv_fast_inode_of(&sv.shared->fast, real)->number = 0;
}

/* Above all counted numbers, and exact as a JavaScript number. */
static uint64_t hashed_number(uint64_t birth, const char *name)
{
    return sv_hash(birth, name, strlen(name)) >> 12 | UINT64_C(1) << 52;
}

uint64_t sv_inode_number_by_name(const char *name)
{
    return hashed_number(0, name);
}

uint64_t sv_inode_listed(const struct stat *real, const char *name)
{
    struct inode *i = inode_of(real);
    if (!i->number)
        i->number = hashed_number(i->birth, name);
    return i->number;
}

/* Python would compile a module again if its time differed from the one in its cache. */
static bool hides_time(const struct sv_node *n, const char *resolved)
{
    const char *real = sv_below(resolved, "/proc") ? sv_link_target(resolved) : resolved;
    const char *name = real ? sv_name_of_real(n, real) : NULL;
    const struct sv_mount *m = name ? sv_mount_of(n, name) : n->mounts;
    const char *extension = name ? strrchr(name, '.') : NULL;
    return m->kind == MOUNT_OVERLAY && m != n->mounts && !m->is_unlisted &&
           !(extension && strcmp(extension, ".py") == 0) &&
           !(extension && n->shows_jar_times && strcmp(extension, ".jar") == 0);
}

/* An inode has one owner for all nodes, so the mounts of all count. */
static void take_owner_of_mount(struct inode *i, const char *resolved)
{
    const char *real = NULL;
    for (int node = 0; node < sv.node_count; node++) {
        for (const struct sv_mount *m = sv.nodes[node]->mounts; m && !i->has_owner; m = m->next) {
            if (!m->owner.uid && !m->owner.gid)
                continue;
            if (!real)
                real = sv_below(resolved, "/proc") ? sv_link_target(resolved) : resolved;
            i->has_owner = real && sv_below(real, m->source);
            if (i->has_owner)
                i->owner = m->owner;
        }
    }
}

static int64_t time_of(const struct sv_node *n, const struct stat *real, const char *resolved)
{
    struct inode *i = inode_of(real);
    if (!i->is_modified && !i->has_time) {
        const bool is_old = S_ISREG(real->st_mode) && nanoseconds(real->st_ctim) <= real_start;
        i->modified = is_old && !(n->has_private_root && hides_time(n, resolved))
                          ? nanoseconds(real->st_mtim)
                          : sv.options.epoch;
        i->changed = i->accessed = i->modified;
        i->has_time = true;
        take_owner_of_mount(i, resolved);
    }
    return i->modified;
}

struct sv_owner sv_inode_owner_at(const struct sv_node *n, const struct stat *real,
                                  const char *resolved)
{
    (void)time_of(n, real, resolved); /* the first look also finds the owner of its mount */
    return sv_inode_owner(n, real);
}

static struct inode *inode_new(const struct stat *real, int64_t time)
{
    sv_inode_forget(real);
    struct inode *i = inode_of(real);
    i->birth = ++births;
    i->is_modified = true;
    i->modified = i->changed = i->accessed = time;
    return i;
}

struct sv_inode_facts sv_inode_export(const struct stat *real)
{
    struct inode i = *inode_of(real);
    if (!i.is_modified && !i.has_time)
        i.modified = i.changed = i.accessed = sv.options.epoch;
    return (struct sv_inode_facts){i.modified, i.changed,   i.accessed,  i.reserved,
                                   i.device,   i.owner.uid, i.owner.gid, i.hidden};
}

void sv_inode_import(const char *path, const struct sv_inode_facts *f)
{
    struct stat real;
    sv_require(lstat(path, &real), path);
    struct inode *i = inode_new(&real, f->modified);
    i->changed = f->changed;
    i->accessed = f->accessed;
    i->reserved = f->reserved;
    i->device = f->device;
    i->hidden = f->hidden;
    sv_inode_set_owner(&real, (struct sv_owner){f->uid, f->gid});
}

void sv_inode_copied(const struct sv_node *n, const char *lower, const char *copy)
{
    struct stat from, to;
    if (lstat(copy, &to) != 0)
        return;
    struct inode *i = inode_new(&to, sv.options.epoch);
    if (lower && lstat(lower, &from) == 0) {
        i->number = sv_inode_number(&from);
        if (S_ISREG(from.st_mode) && major(inode_of(&from)->device) && sv_below(copy, n->directory))
            i->device = inode_of(&from)->device;
        i->modified = i->changed = i->accessed = time_of(n, &from, lower);
        sv_inode_set_owner(&to, sv_inode_owner(n, &from));
        if (n->image)
            sv_mode_changed(n, copy);
    }
}

/* Each open makes a real inode, so only the latest are remembered. */
void sv_inode_generated(int fd, const char *name)
{
    static struct stat latest[GENERATED_MAX];
    struct stat *real = &latest[generated++ % GENERATED_MAX];
    if (generated > GENERATED_MAX)
        sv_inode_forget(real);
    /* Addresses change during a run, and Go reloads this file only if its time does, too. */
    const int64_t time = strcmp(name, "/etc/hosts") == 0
                             ? sv_read_clock(sv.current->node, CLOCK_REALTIME) / SECOND * SECOND
                             : sv.options.epoch;
    if (fstat(fd, real) != 0)
        return;
    struct inode *i = inode_new(real, time);
    i->number = sv_inode_number_by_name(name);
    i->file_system = sv_file_system_type(sv.current->node, name);
    i->device = device_of_name(sv.current->node, name);
}

void sv_inode_touch(const struct sv_thread *t, const struct stat *real, const char *resolved,
                    bool is_modified)
{
    const int64_t old = time_of(t->node, real, resolved);
    struct inode *i = inode_of(real);
    sv_fast_inode_of(&sv.shared->fast, real)->number = 0;
    i->is_modified = true;
    i->changed = sv_read_clock(t->node, CLOCK_REALTIME);
    i->modified = is_modified ? i->changed : old;
}

void sv_touch(const struct sv_thread *t, struct sv_subject x, bool is_modified)
{
    struct stat real;
    if (sv_subject_status(x, &real))
        sv_inode_touch(t, &real, x.real, is_modified);
}

void sv_inode_created(const struct sv_thread *t, const char *resolved)
{
    struct sv_owner owner = {.uid = sv.uid, .gid = sv.gid};
    struct stat real, parent;
    if (lstat(resolved, &real) != 0)
        return;
    inode_new(&real, sv_read_clock(t->node, CLOCK_REALTIME));
    if (t->node->image && stat(sv_parent_of(resolved), &parent) == 0 && (parent.st_mode & S_ISGID))
        owner.gid = sv_inode_owner(t->node, &parent).gid;
    sv_inode_set_owner(&real, owner);
    if (t->node->image || (real.st_mode & S_IRWXU) != (S_ISDIR(real.st_mode) ? 0700 : 0600))
        sv_mode_changed(t->node, resolved);
}

static void publish(const struct stat *real, const struct inode *i, struct sv_owner owner)
{
    struct sv_fast_inode *slot = sv_fast_inode_of(&sv.shared->fast, real);
    if (slot->number || published == FAST_INODES / 2)
        return;
    *slot = (struct sv_fast_inode){{real->st_dev, real->st_ino}, i->number, i->modified, owner,
                                   i->device ? i->device : ROOT_DEVICE};
    published++;
}

void sv_inode_virtualize(const struct sv_node *n, struct stat *s, const char *resolved,
                         const struct sv_file *f)
{
    struct inode *i = f ? NULL : inode_of(s);
    const int64_t time = f ? sv.options.epoch : time_of(n, s, resolved);
    const uint64_t number = f ? f->inode : sv_inode_number(s);
    const struct sv_owner owner =
        f ? (struct sv_owner){.uid = sv.uid, .gid = sv.gid} : sv_inode_owner(n, s);
    const dev_t device = f && f->device ? f->device : sv_inode_device(n, s, resolved);
    const bool is_in_overlay = n->has_private_root && (device == ROOT_DEVICE || major(device));
    if (i && !i->is_modified && is_in_overlay) /* the fast path knows one device for all nodes */
        i->device = device;
    if (i && i->hidden)
        s->st_mode &= ~i->hidden;
    else if (i && !i->is_modified && s->st_nlink && (S_ISREG(s->st_mode) || S_ISDIR(s->st_mode)) &&
             (is_in_overlay || !n->has_private_root))
        publish(s, i, owner);
    sv_virtualize_stat(&sv.shared->fast, s, number, time, owner);
    s->st_dev = device;
    if (i) {
        s->st_atim = timespec_of(i->accessed);
        s->st_mtim = timespec_of(i->modified);
        s->st_ctim = timespec_of(i->changed);
    }
}

long sv_inode_file_system(const struct stat *real)
{
    return inode_of(real)->file_system;
}

void sv_inode_set_times(const struct stat *real, const struct timespec times[2])
{
    struct inode *i = inode_of(real);
    int64_t *const fields[] = {&i->accessed, &i->modified};
    for (size_t k = 0; k < COUNT(fields); k++)
        if (times[k].tv_nsec != UTIME_OMIT)
            *fields[k] = times[k].tv_nsec == UTIME_NOW ? i->changed : nanoseconds(times[k]);
}
