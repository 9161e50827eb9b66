/* SPDX-License-Identifier: Apache-2.0 */
/* Reports changes of files: see file_events.h. */
#include "sim/supervisor/fs/file_events.h"

#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/volumes.h"

#include <assert.h>
#include <libgen.h>

const char *sv_event_path(const struct sv_node *n, const char *real)
{
    const char *name = real && sv_below(real, sv.directory) ? sv_name_of_real(n, real) : NULL;
    if (!name || sv_mount_of(n, name)->kind == MOUNT_MEMORY ||
        sv_below(sv_below(real, sv.directory), MUSTER_SUPERVISOR_OUTPUT))
        return NULL;
    /* The kernel names a file of O_TMPFILE after its real inode, so deleted files have none. */
    if (strstr(real, " (deleted)") && lstat(real, &(struct stat){0}) != 0)
        return NULL;
    return name[0] ? name : "/";
}

/* The entry itself may be gone, or be a link, so only its directory is looked up. */
static const char *canonical_entry(const char *resolved)
{
    char directory[PATH_MAX];
    if (!realpath(dirname(sv_format("%s", resolved)), directory))
        return NULL;
    return sv_format("%s/%s", directory, basename(sv_format("%s", resolved)));
}

const char *sv_entry_of_argument(const struct sv_thread *t, int index)
{
    return canonical_entry(sv_resolve_argument(t, index));
}

const char *sv_event_path_of_entry(const struct sv_thread *t, const char *resolved)
{
    return sv_event_path(t->node, canonical_entry(resolved));
}

const char *sv_event_path_of_descriptor(const struct sv_thread *t, int fd)
{
    return sv_event_path(t->node, sv_link_target(sv_descriptor_link(t, fd)));
}

static const char *argument_path(const struct sv_thread *t, int index)
{
    return sv_event_path(t->node, sv_entry_of_argument(t, index));
}

static void notify(const struct sv_thread *t, enum muster_supervisor_event_kind kind,
                   const char *text, const char *path, uint64_t size)
{
    assert(kind >= MUSTER_SV_CREATED && kind <= MUSTER_SV_DISK_REFUSED);
    /* Sockets and lock files come and go, but hold no data. */
    if (kind == MUSTER_SV_WRITTEN || kind == MUSTER_SV_TRUNCATED || kind == MUSTER_SV_RENAMED)
        sv_volume_note_change(t->node, path);
    sv_notify((struct muster_supervisor_event){.kind = kind,
                                               .node = t->node->index,
                                               .thread = t->id,
                                               .data = text,
                                               .size = strlen(text),
                                               .file = {size, path}});
}

void sv_notify_path(const struct sv_thread *t, enum muster_supervisor_event_kind kind,
                    const char *path, uint64_t size)
{
    if (path)
        notify(t, kind, path, path, size);
}

void sv_notify_file(const struct sv_thread *t, enum muster_supervisor_event_kind kind, int fd)
{
    sv_notify_path(t, kind, sv_event_path_of_descriptor(t, fd), 0);
}

void sv_notify_entry(const struct sv_thread *t, bool existed)
{
    const char *path = argument_path(t, sv_syscall_of(t)->paths[1] != 0);
    if (path)
        sv_remember_link(t->node, path, NULL);
    if (sv_syscall_of(t)->kind != CALL_RENAME) {
        sv_notify_path(t, existed ? MUSTER_SV_REMOVED : MUSTER_SV_CREATED, path, 0);
        return;
    }
    const char *old = argument_path(t, 0);
    if (old && path)
        notify(t, MUSTER_SV_RENAMED, sv_format("%s -> %s", old, path), path, strlen(old));
    else /* it has left or entered the run's directory */
        sv_notify_path(t, old ? MUSTER_SV_REMOVED : MUSTER_SV_CREATED, old ? old : path, 0);
}
