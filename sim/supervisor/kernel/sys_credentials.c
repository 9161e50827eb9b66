/* SPDX-License-Identifier: Apache-2.0 */
/* Virtual users, groups and capabilities. They decide which ids a process may take and give to
 * files. For file access, see fs/permissions.c.
 *
 * Linux keeps credentials per thread, and libraries repeat each change in all threads. Here they
 * belong to the process, so the repetitions change nothing. */
#include "sim/supervisor/differences.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <linux/capability.h>
#include <linux/securebits.h>
#include <sys/prctl.h>

#define UNCHANGED              UINT32_MAX
#define CONTAINER_CAPABILITIES 0xa80425fb /* Docker's default set */
#define LAST_CAPABILITY        40

static bool is_capable(const struct sv_credentials *c, int capability)
{
    return c->effective >> capability & 1;
}

static bool has_id(const struct sv_ids *ids, uint32_t id)
{
    return id == ids->real || id == ids->effective || id == ids->saved;
}

void sv_credentials_start(struct sv_process *p, const struct muster_supervisor_user *user)
{
    const uint32_t uid = user ? user->uid : p->node->uid, gid = user ? user->gid : p->node->gid;
    p->user = (struct sv_credentials){.uid = {uid, uid, uid},
                                      .gid = {gid, gid, gid},
                                      .bounding = CONTAINER_CAPABILITIES};
    if (user)
        p->user.groups = user->groups;
}

void sv_credentials_exec(struct sv_credentials *c)
{
    const bool is_root = !(c->secure_bits & SECBIT_NOROOT) && (!c->uid.real || !c->uid.effective);
    c->uid.saved = c->uid.effective;
    c->gid.saved = c->gid.effective;
    c->permitted = is_root ? c->bounding | c->inheritable : c->ambient;
    c->effective = c->uid.effective ? c->ambient : c->permitted;
    c->secure_bits &= ~SECBIT_KEEP_CAPS;
}

/* ---- Users and groups ---- */

static bool is_about_user(const struct sv_thread *t)
{
    const long n = t->call.number;
    return n == SYS_getuid || n == SYS_geteuid || n == SYS_getresuid || n == SYS_setuid ||
           n == SYS_setreuid || n == SYS_setresuid || n == SYS_setfsuid;
}

static struct sv_ids *ids_of(const struct sv_thread *t)
{
    return is_about_user(t) ? &t->process->user.uid : &t->process->user.gid;
}

static bool may_take_any_id(const struct sv_thread *t)
{
    return is_capable(&t->process->user, is_about_user(t) ? CAP_SETUID : CAP_SETGID);
}

static long call_get_real(struct sv_thread *t)
{
    return ids_of(t)->real;
}

static long call_get_effective(struct sv_thread *t)
{
    return ids_of(t)->effective;
}

static long call_getresid(struct sv_thread *t)
{
    const uint64_t real_at = t->arg[0], effective_at = t->arg[1], saved_at = t->arg[2];
    POKE(t, real_at, ids_of(t)->real);
    POKE(t, effective_at, ids_of(t)->effective);
    return POKE(t, saved_at, ids_of(t)->saved);
}

static long refuse_id(const struct sv_thread *t)
{
    return sv_refuse_probe(t, "another user or group", EPERM);
}

static uint32_t checked_id(const struct sv_thread *t, uint32_t wanted, uint32_t old)
{
    if (wanted != UNCHANGED && !has_id(ids_of(t), wanted) && !may_take_any_id(t))
        sv_reject((int)-refuse_id(t));
    return wanted == UNCHANGED ? old : wanted;
}

static long change_ids(struct sv_thread *t, uint32_t real, uint32_t effective, uint32_t saved)
{
    struct sv_credentials *c = &t->process->user;
    const struct sv_ids old = *ids_of(t), next = {.real = checked_id(t, real, old.real),
                                                  .effective =
                                                      checked_id(t, effective, old.effective),
                                                  .saved = checked_id(t, saved, old.saved)};
    *ids_of(t) = next;
    sv_mounts_enter(t->node);
    if (!is_about_user(t) || (c->secure_bits & SECBIT_NO_SETUID_FIXUP))
        return 0;
    if (has_id(&old, 0) && !has_id(&next, 0)) {
        c->ambient = 0;
        if (!(c->secure_bits & SECBIT_KEEP_CAPS))
            c->permitted = c->effective = 0;
    }
    if (!old.effective != !next.effective)
        c->effective = next.effective ? 0 : c->permitted;
    return 0;
}

static long call_setid(struct sv_thread *t)
{
    const uint32_t id = t->arg[0], others = may_take_any_id(t) ? id : UNCHANGED;
    return id == UNCHANGED ? -EINVAL : change_ids(t, others, id, others);
}

static long call_setreid(struct sv_thread *t)
{
    const uint32_t real = t->arg[0], effective = t->arg[1];
    const bool saves =
        real != UNCHANGED || (effective != UNCHANGED && effective != ids_of(t)->real);
    return change_ids(t, real, effective,
                      saves ? checked_id(t, effective, ids_of(t)->effective) : UNCHANGED);
}

static long call_setresid(struct sv_thread *t)
{
    const uint32_t real = t->arg[0], effective = t->arg[1], saved = t->arg[2];
    return change_ids(t, real, effective, saved);
}

static long call_getgroups(struct sv_thread *t)
{
    const int capacity = (int)t->arg[0];
    const uint64_t list_at = t->arg[1];
    const struct muster_supervisor_groups *groups = &t->process->user.groups;
    if (capacity && capacity < (int)groups->count)
        return -EINVAL;
    if (capacity && groups->count)
        sv_poke(t, list_at, groups->id, groups->count * sizeof *groups->id);
    return groups->count;
}

static long call_setgroups(struct sv_thread *t)
{
    struct muster_supervisor_groups groups = {.count = t->arg[0]};
    const uint64_t list_at = t->arg[1];
    if (!is_capable(&t->process->user, CAP_SETGID))
        return refuse_id(t);
    if (groups.count > COUNT(groups.id))
        return sv_unsupported(t, "more than 64 groups", EINVAL);
    if (groups.count)
        sv_peek(t, list_at, groups.id, groups.count * sizeof *groups.id);
    t->process->user.groups = groups;
    return 0;
}

/* ---- Files ---- */

bool sv_is_in_group(const struct sv_credentials *c, uint32_t gid)
{
    for (uint32_t i = 0; i < c->groups.count; i++)
        if (c->groups.id[i] == gid)
            return true;
    return gid == c->gid.effective;
}

/* In a private root without an image, this succeeds without effect, because the node's user stands
 * for all users but root. */
static long change_owner(struct sv_thread *t)
{
    uint64_t *ids = &t->arg[t->call.number == SYS_fchownat ? 2 : 1];
    const uint32_t uid = ids[0], gid = ids[1];
    const int fd = (int)t->arg[0];
    const bool has_path = t->call.number != SYS_fchown && sv_path(0)[0];
    const struct sv_credentials *c = &t->process->user;
    struct stat status;
    if (t->call.number == SYS_fchown)
        sv_prepare_descriptor(t, fd);
    ids[0] = ids[1] = UNCHANGED;
    const long result = FORWARD(t); /* for its errors, and to clear the setuid bit */
    if (result < 0 || (has_path ? sv_place(0)->file : sv_file_of(t, fd)))
        return result;
    if (t->node->has_private_root && !t->node->image && uid != 0 && gid != 0) {
        if ((uid != UNCHANGED && uid != sv.uid) || (gid != UNCHANGED && gid != sv.gid))
            sv_report_difference(DIFFERS_OWNER);
        return 0;
    }
    if (has_path ? lstat(sv_place(0)->real, &status) : stat(sv_descriptor_link(t, fd), &status))
        return -errno;
    const struct sv_owner old = t->node->image
                                    ? sv_inode_owner(t->node, &status)
                                    : (struct sv_owner){.uid = t->node->uid, .gid = t->node->gid};
    const struct sv_owner next = {.uid = uid == UNCHANGED ? old.uid : uid,
                                  .gid = gid == UNCHANGED ? old.gid : gid};
    const bool is_own_change = old.uid == c->uid.effective && next.uid == old.uid &&
                               (next.gid == old.gid || sv_is_in_group(c, next.gid));
    if ((uid != UNCHANGED || gid != UNCHANGED) && !is_own_change && !is_capable(c, CAP_CHOWN))
        return refuse_id(t);
    if (t->node->image)
        sv_inode_set_owner(&status, next);
    if (sv.checks_owners && S_ISDIR(status.st_mode))
        sv_paths_changed();
    return 0;
}

static long call_chown(struct sv_thread *t)
{
    return sv_after_change(t, change_owner(t), IN_ATTRIB);
}

/* Some entrypoints drop privileges with `chroot --userspec=USER /`. */
static long call_chroot(struct sv_thread *t)
{
    const char *path = sv_peek_path(t, t->arg[0]);
    return is_capable(&t->process->user, CAP_SYS_CHROOT) && strcmp(path, "/") == 0
               ? 0
               : sv_unsupported(t, NULL, ENOSYS);
}

/* ---- Capabilities: all that a process can have are in the first word ---- */

static long call_capabilities(struct sv_thread *t)
{
    const uint64_t header_at = t->arg[0], data_at = t->arg[1];
    struct __user_cap_header_struct header;
    PEEK(t, header_at, header);
    const bool is_short = header.version == _LINUX_CAPABILITY_VERSION_1;
    if (!is_short && header.version != _LINUX_CAPABILITY_VERSION_2 &&
        header.version != _LINUX_CAPABILITY_VERSION_3) {
        POKE(t, header_at, (uint32_t){_LINUX_CAPABILITY_VERSION_3});
        return data_at ? -EINVAL : 0;
    }
    const struct sv_thread *subject = header.pid ? sv_thread_of(t->node, header.pid) : t;
    if (!subject)
        return -ESRCH;
    struct sv_credentials *c = &subject->process->user;
    struct __user_cap_data_struct sets[2] = {
        {.effective = c->effective, .permitted = c->permitted, .inheritable = c->inheritable}};
    const size_t size = is_short ? sizeof *sets : sizeof sets;
    if (t->call.number == SYS_capget)
        return sv_poke(t, data_at, sets, size);
    sv_peek(t, data_at, sets, size);
    if (subject->process != t->process || (sets->permitted & ~c->permitted) || sets[1].permitted ||
        (sets->effective & ~sets->permitted) ||
        (sets->inheritable & ~(c->inheritable | c->permitted)))
        return sv_refuse_probe(t, "a capability", EPERM);
    c->effective = sets->effective;
    c->permitted = sets->permitted;
    c->inheritable = sets->inheritable;
    c->ambient &= c->permitted & c->inheritable;
    return 0;
}

static uint64_t bit_of(uint64_t capability)
{
    if (capability > LAST_CAPABILITY)
        sv_reject(EINVAL);
    return UINT64_C(1) << capability;
}

static long control_ambient(struct sv_credentials *c, uint64_t operation, uint64_t bit)
{
    switch (operation) {
    case PR_CAP_AMBIENT_IS_SET:
        return (c->ambient & bit) != 0;
    case PR_CAP_AMBIENT_RAISE:
        c->ambient |= c->permitted & c->inheritable & bit;
        return (c->ambient & bit) ? 0 : -EPERM;
    case PR_CAP_AMBIENT_LOWER:
    case PR_CAP_AMBIENT_CLEAR_ALL:
        c->ambient &= operation == PR_CAP_AMBIENT_LOWER ? ~bit : 0;
        return 0;
    default:
        return -EINVAL;
    }
}

long sv_credentials_prctl(struct sv_thread *t)
{
    const int option = (int)t->arg[0];
    const uint64_t value = t->arg[1], capability = t->arg[2];
    struct sv_credentials *c = &t->process->user;
    if ((option == PR_CAPBSET_DROP || option == PR_SET_SECUREBITS) && !is_capable(c, CAP_SETPCAP))
        return -EPERM;
    switch (option) {
    case PR_GET_KEEPCAPS:
        return (c->secure_bits & SECBIT_KEEP_CAPS) != 0;
    case PR_SET_KEEPCAPS:
        c->secure_bits = (c->secure_bits & ~SECBIT_KEEP_CAPS) | (value ? SECBIT_KEEP_CAPS : 0);
        return 0;
    case PR_GET_SECUREBITS:
        return c->secure_bits;
    case PR_SET_SECUREBITS:
        c->secure_bits = value;
        return 0;
    case PR_CAPBSET_READ:
        return (c->bounding & bit_of(value)) != 0;
    case PR_CAPBSET_DROP:
        c->bounding &= ~bit_of(value);
        return 0;
    case PR_CAP_AMBIENT:
        return control_ambient(c, value, bit_of(capability));
    default:
        return NATIVE;
    }
}

const struct sv_syscall sv_credential_calls[] = {
    {SYS(getuid), call_get_real, FREE},
    {SYS(getgid), call_get_real, FREE},
    {SYS(geteuid), call_get_effective, FREE},
    {SYS(getegid), call_get_effective, FREE},
    {SYS(setfsuid), call_get_effective}, /* this is how Linux declines */
    {SYS(setfsgid), call_get_effective},
    {SYS(getresuid), call_getresid},
    {SYS(getresgid), call_getresid},
    {SYS(setuid), call_setid},
    {SYS(setgid), call_setid},
    {SYS(setreuid), call_setreid},
    {SYS(setregid), call_setreid},
    {SYS(setresuid), call_setresid},
    {SYS(setresgid), call_setresid},
    {SYS(getgroups), call_getgroups},
    {SYS(setgroups), call_setgroups},
    {SYS(chown), call_chown, FREE, {1}},
    {SYS(lchown), call_chown, FREE, {1}},
    {SYS(fchown), call_chown, FREE},
    {SYS(fchownat), call_chown, FREE | AT, {2}},
    {SYS(chroot), call_chroot},
    {SYS(capget), call_capabilities, FREE},
    {SYS(capset), call_capabilities, FREE},
    {0},
};
