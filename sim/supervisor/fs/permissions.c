/* SPDX-License-Identifier: Apache-2.0 */
/* File permissions. The kernel would check them for the real user, who may or may not be root, so
 * they are checked here. In a shared root, that is needed only for the real root's files.
 *
 * Without an image, the node's user owns every file, and the owner's bits decide. With one, a real
 * file always grants its owner full access, for the virtual root's sake. Programs see the mode that
 * they have set, and only writes are checked. access_rules.c adds the checks of owners. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"

#include <linux/capability.h>

#define WRITABLE   (S_IWUSR | S_IWGRP | S_IWOTH)
#define EXECUTABLE (S_IXUSR | S_IXGRP | S_IXOTH)

void sv_mode_changed(const struct sv_node *n, const char *resolved)
{
    const char *real = sv_below(resolved, "/proc") ? sv_link_target(resolved) : resolved;
    struct stat s;
    if (!n->has_private_root && stat(resolved, &s) == 0 && !S_ISSOCK(s.st_mode))
        sv.has_unreadable_files |= (~s.st_mode & (S_ISDIR(s.st_mode) ? 0500 : 0400)) != 0;
    if (!real || !sv_below(real, sv.directory) ||
        fstatat(AT_FDCWD, resolved, &s, real == resolved ? AT_SYMLINK_NOFOLLOW : 0) != 0)
        return;
    const mode_t full =
        S_ISDIR(s.st_mode) || (s.st_mode & EXECUTABLE) ? S_IRWXU : S_IRUSR | S_IWUSR;
    const mode_t missing = n->image ? full & ~s.st_mode : 0;
    if (missing)
        sv_require(chmod(resolved, s.st_mode | missing), "cannot change the mode of a file");
    sv_inode_hide_mode(&s, missing);
    if (sv.checks_owners && S_ISDIR(s.st_mode))
        sv_paths_changed();
    if (n->image || !n->has_private_root)
        return;
    /* The fast path checks nothing. */
    sv.has_unreadable_files |= !(s.st_mode & S_IRUSR) && !S_ISSOCK(s.st_mode);
    if (S_ISDIR(s.st_mode) && !(s.st_mode & S_IXUSR))
        sv_paths_changed();
}

void sv_set_permissions(const struct sv_node *n, const char *real, struct sv_owner owner,
                        mode_t mode)
{
    struct stat s;
    if (chmod(real, mode & ALLPERMS) != 0 || stat(real, &s) != 0)
        sv_reject(errno);
    sv_inode_set_owner(&s, owner);
    sv_mode_changed(n, real);
}

bool sv_may_access(const struct sv_thread *t, const char *resolved, int wanted)
{
    struct stat s;
    if (!(wanted & (t->node->image ? W_OK : ~0)) ||
        (t->process->user.effective >> CAP_DAC_OVERRIDE & 1))
        return true;
    if (t->node->has_private_root ? lstat(resolved, &s) != 0
                                  : !sv.is_root || stat(resolved, &s) != 0 || s.st_uid != 0)
        return true;
    if (t->node->image)
        return sv_inode_mode(&s) & WRITABLE;
    return !((mode_t)wanted * S_IXUSR & S_IRWXU & ~s.st_mode);
}

bool sv_is_unsearchable(const struct sv_node *n, const struct sv_place *p)
{
    return n->has_private_root && S_ISDIR(p->mode) && !(p->mode & S_IXUSR) && !p->is_lower;
}
