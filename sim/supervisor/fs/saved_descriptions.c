/* SPDX-License-Identifier: Apache-2.0 */
/* Open file descriptions in a snapshot. A fork would share their offsets, flags and locks with the
 * frozen process, so each branch opens files again. The placeholders of sockets and pipes stay. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/saved_files.h"
#include "sim/supervisor/kernel/kernel.h"

struct description {
    struct description *next;
    int fd, flags;
    off_t offset;
    struct stat status;
    const struct sv_saved_file *file; /* null: it belongs to the host, or is no file */
    bool is_of_program, is_reopened;
};

static struct description *descriptions;

static const char *link_of(int fd)
{
    return sv_format("/proc/self/fd/%d", fd);
}

static struct description *add_description(int fd, bool is_served)
{
    struct description *d = sv_alloc(sizeof *d);
    const char *path = sv_link_target(link_of(fd));
    *d = (struct description){.next = descriptions,
                              .fd = fd,
                              .flags = fcntl(fd, F_GETFL),
                              .offset = lseek(fd, 0, SEEK_CUR)};
    descriptions = d;
    sv_require(path ? fstat(fd, &d->status) : -1, "a descriptor");
    d->is_reopened = !is_served && (S_ISREG(d->status.st_mode) || S_ISDIR(d->status.st_mode));
    d->file = d->is_reopened ? sv_saved_file_of(path, d->status.st_dev, d->status.st_ino) : NULL;
    if (d->file || is_served || !S_ISREG(d->status.st_mode))
        return d;
    if (d->status.st_nlink == 0)
        d->file = sv_save_nameless(path, &d->status, fd);
    else if ((d->flags & O_ACCMODE) != O_RDONLY)
        sv_fail(NULL, sv_format("a program writes to '%s' on the host", path));
    return d;
}

static void add_in_flight(void *, int fd)
{
    const struct description *d = descriptions;
    while (d && d->fd != fd)
        d = d->next;
    if (!d)
        add_description(fd, false);
}

void sv_files_save(void)
{
    struct sv_bytes list = {0};
    sv_tree_save();
    sv_list_real(&list, "/proc/self/fd");
    FOR_EACH_ENTRY (entry, list) {
        const int fd = (int)strtol(entry, NULL, 10);
        const char *path = sv_link_target(link_of(fd));
        if (path && sv_below(path, sv.directory))
            add_description(fd, false);
    }
    sv_free(list.at);
    for (int i = 0; i < sv.node_count; i++)
        sv_rights_visit(sv.nodes[i], add_in_flight, NULL);
}

/* Two descriptors share a description if they share its flags. Containers forbid kcmp. */
static bool is_same(const struct description *d, int fd)
{
    const int before = fcntl(fd, F_GETFL);
    fcntl(d->fd, F_SETFL, d->flags ^ O_NONBLOCK);
    const bool has_changed = fcntl(fd, F_GETFL) != before;
    fcntl(d->fd, F_SETFL, d->flags);
    return has_changed;
}

int sv_save_description(int fd, bool is_served)
{
    struct stat status;
    struct description *d = descriptions;
    sv_require(fstat(fd, &status), "a descriptor");
    while (d && !(d->status.st_ino == status.st_ino && is_same(d, fd)))
        d = d->next;
    if (d) {
        close(fd);
    } else {
        d = add_description(fd, is_served);
        d->is_of_program = true;
    }
    return d->is_reopened ? d->fd : -1;
}

void sv_files_reopen(void)
{
    sv_tree_enter();
    for (const struct description *d = descriptions; d; d = d->next) {
        if (!d->is_reopened) {
            fcntl(d->fd, F_SETFL, d->flags);
            continue;
        }
        const int fd = d->file ? sv_saved_file_open(d->file, d->flags)
                               : open(link_of(d->fd), (d->flags & ~O_NOFOLLOW) | O_CLOEXEC);
        sv_require(fd < 0 ? -1 : dup3(fd, d->fd, O_CLOEXEC), "a descriptor");
        close(fd);
        if (d->offset > 0)
            sv_require(lseek(d->fd, d->offset, SEEK_SET), "a file offset");
    }
}

void sv_files_release(void)
{
    for (const struct description *d = descriptions; d; d = d->next)
        if (d->is_of_program)
            close(d->fd);
    descriptions = NULL;
}
