/* SPDX-License-Identifier: Apache-2.0 */
/* Refuses what Linux refuses on a read-only mount, and what it refuses a user because of a file's
 * owner and mode. The kernel can do neither, because mounts and users are virtual. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <linux/capability.h>
#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <sys/xattr.h>

#define OWN_FILES       "/muster" /* no part of the container, and open to all its users */
#define ACL_ENTRIES_MAX 512

struct permissions {
    struct sv_owner owner;
    mode_t mode; /* 0: owners do not apply to this file */
};

/* ---- Read-only mounts ---- */

bool sv_is_read_only(const struct sv_node *n, const char *name)
{
    const struct sv_mount *m = sv_mount_of(n, name);
    if (m != n->mounts && m->kind != MOUNT_GENERATED)
        return m->is_read_only;
    FOR_EACH_ENTRY (writable, n->container.writable)
        if (sv_below(name, writable))
            return false;
    return n->mounts->is_read_only && !sv_below(name, OWN_FILES);
}

static void require_writable_mount(const struct sv_thread *t, const char *name)
{
    if (!sv_is_read_only(t->node, name))
        return;
    sv_note_obstacle(t->node, sv_format("%s is mounted read-only", name[0] ? name : "/"));
    sv_reject(EROFS);
}

/* ---- Owners ---- */

/* A program gets its capabilities in its first execve, which root needs them for. */
static bool is_exempt(const struct sv_thread *t, int capability)
{
    const struct sv_process *p = t->process;
    return !t->node->container.is_like_docker ||
           (p->executable ? p->user.effective >> capability & 1 : p->user.uid.effective == 0);
}

bool sv_is_restricted(const struct sv_thread *t)
{
    return t && !is_exempt(t, CAP_DAC_OVERRIDE);
}

static struct permissions permissions_of(const struct sv_node *n, const struct sv_place *p)
{
    struct stat s;
    if (!p->mount || p->mount->kind == MOUNT_PROCFS || p->mount->kind == MOUNT_CHANNEL ||
        p->mount->is_collected || sv_below(p->name, OWN_FILES))
        return (struct permissions){0};
    if (p->generated)
        return (struct permissions){.mode = p->mode};
    if (!sv_subject_status((struct sv_subject){p->real, !p->target}, &s))
        return (struct permissions){0};
    const struct sv_owner owner = sv_inode_owner_at(n, &s, p->real);
    return (struct permissions){owner, sv_inode_mode(&s)};
}

/* Entrypoints use setfacl to let a server write. The kernel stores and inherits these lists. */
static bool acl_grants(const struct sv_credentials *c, const char *real, int wanted)
{
    struct {
        struct posix_acl_xattr_header header;
        struct posix_acl_xattr_entry entry[ACL_ENTRIES_MAX];
    } acl;
    const ssize_t size = getxattr(real, "system.posix_acl_access", &acl, sizeof acl);
    for (size_t i = 0; size > 0 && i < (size - sizeof acl.header) / sizeof *acl.entry; i++) {
        const struct posix_acl_xattr_entry *e = &acl.entry[i];
        const bool applies = e->e_tag == ACL_USER
                                 ? e->e_id == c->uid.effective
                                 : e->e_tag == ACL_GROUP && sv_is_in_group(c, e->e_id);
        if (applies && !(wanted & ~e->e_perm))
            return true;
    }
    return false;
}

bool sv_owner_grants(const struct sv_thread *t, const struct sv_place *p, int wanted)
{
    if (!wanted || !sv_is_restricted(t))
        return true;
    const struct sv_credentials *c = &t->process->user;
    const struct permissions x = permissions_of(t->node, p);
    const mode_t lacks = x.mode ? ~x.mode : 0;
    if (x.owner.uid == c->uid.effective)
        return !(lacks & wanted * S_IXUSR);
    const bool group_may = !(lacks & wanted * S_IXGRP); /* these bits are also an ACL's mask */
    if (sv_is_in_group(c, x.owner.gid))
        return group_may;
    return !(lacks & wanted * S_IXOTH) || (group_may && acl_grants(c, p->real, wanted));
}

static bool acts_as_owner(const struct sv_thread *t, const struct sv_place *p)
{
    if (is_exempt(t, CAP_FOWNER))
        return true;
    const struct permissions x = permissions_of(t->node, p);
    return !x.mode || x.owner.uid == t->process->user.uid.effective;
}

static void refuse(const struct sv_thread *t, const struct sv_place *p, const char *verb, int error)
{
    const struct permissions x = permissions_of(t->node, p);
    sv_note_obstacle(t->node, sv_format("user %u may not %s %s (owner %u:%u, mode %o)",
                                        t->process->user.uid.effective, verb,
                                        p->name[0] ? p->name : "/", x.owner.uid, x.owner.gid,
                                        x.mode & ALLPERMS));
    sv_reject(error);
}

/* ---- Calls: the order of the checks is Linux's ---- */

void sv_check_access(const struct sv_thread *t, const struct sv_place *p, int wanted)
{
    const char *verb = (wanted & W_OK)    ? "write to"
                       : (wanted & R_OK)  ? "read"
                       : S_ISDIR(p->mode) ? "enter"
                                          : "execute";
    if (!sv_owner_grants(t, p, wanted))
        refuse(t, p, verb, EACCES);
    if (p->mount && (wanted & W_OK) && (S_ISREG(p->mode) || S_ISDIR(p->mode)))
        require_writable_mount(t, p->name);
}

static void check_directory_change(const struct sv_thread *t, const struct sv_place *p,
                                   enum sv_use use)
{
    require_writable_mount(t, sv_parent_of(p->name));
    if (!sv_is_restricted(t) || (!p->mode && use < WRITES_ENTRY))
        return;
    const struct sv_place parent = sv_find(t->node, sv_parent_of(p->name), true);
    sv_check_access(t, &parent, W_OK);
    if (p->mode && (parent.mode & S_ISVTX) && !acts_as_owner(t, &parent) && !acts_as_owner(t, p))
        refuse(t, p, "remove", EPERM);
}

static bool sets_current_time(const struct sv_thread *t)
{
    const uint64_t times_at = t->arg[sv_syscall_of(t)->paths[0]];
    struct timespec times[2];
    if (!times_at || t->call.number != SYS_utimensat)
        return !times_at;
    sv_peek(t, times_at, times, sizeof times);
    return times[0].tv_nsec == UTIME_NOW && times[1].tv_nsec == UTIME_NOW;
}

/* clang-format off */
static void check_metadata_change(const struct sv_thread *t, const struct sv_place *p)
{
    bool is_for_writers = false;
    require_writable_mount(t, p->name);
    if (acts_as_owner(t, p))
        return;
    switch (t->call.number) {
    case SYS_chown: case SYS_lchown: case SYS_fchown: case SYS_fchownat:
        return; /* their handler decides */
    case SYS_utime: case SYS_utimes: case SYS_futimesat: case SYS_utimensat:
        is_for_writers = sets_current_time(t);
        break;
    case SYS_setxattr: case SYS_lsetxattr: case SYS_fsetxattr:
    case SYS_removexattr: case SYS_lremovexattr: case SYS_fremovexattr:
        is_for_writers = strncmp(sv_peek_path(t, t->arg[1]), "user.", strlen("user.")) == 0;
        break;
    default:
        break;
    }
    if (!is_for_writers)
        refuse(t, p, "change the attributes of", EPERM);
    sv_check_access(t, p, W_OK);
}
/* clang-format on */

static bool has_rules(const struct sv_node *n)
{
    const struct sv_mount *m = n->mounts;
    while (m && !m->is_read_only)
        m = m->next;
    return m || n->container.is_like_docker;
}

void sv_check_use(const struct sv_thread *t, const struct sv_place *p, enum sv_use use, int wanted)
{
    const enum sv_call_kind kind = sv_syscall_of(t)->kind;
    /* sv_prepare gives ENOENT and EEXIST. */
    if (!p->mount || !has_rules(t->node) || (p->mode ? use == CREATES_ENTRY : use <= CHANGES_ENTRY))
        return;
    if (!p->mode || (use > CHANGES_ENTRY && use != WRITES_ENTRY))
        check_directory_change(t, p, use);
    else if (use == CHANGES_ENTRY && kind == CALL_OTHER)
        check_metadata_change(t, p);
    else if (kind == CALL_LINK && p->mount->is_read_only && p->mount != sv_place(1)->mount)
        sv_reject(EXDEV); /* a mounted file has the device of the root */
    else if (kind == CALL_OPEN && (wanted & W_OK) &&
             (S_ISDIR(p->mode) || (S_ISREG(p->mode) && (sv_open_flags(t) & O_TRUNC))))
        require_writable_mount(t, p->name);
    if (p->mode)
        sv_check_access(t, p, wanted);
}

void sv_prepare_descriptor(struct sv_thread *t, int fd)
{
    const char *name = has_rules(t->node) ? sv_name_of_descriptor(t, fd) : NULL;
    if (name && sv_syscall_of(t)->kind == CALL_OTHER)
        check_metadata_change(t, &(struct sv_place){.name = name,
                                                    .real = sv_descriptor_link(t, fd),
                                                    .mount = sv_mount_of(t->node, name)});
    sv_own_descriptor(t, fd);
}
