/* SPDX-License-Identifier: Apache-2.0 */
/* See open_files.h. */
#include "sim/supervisor/fs/open_files.h"

#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/tracee/tracee.h"

/* Returns the new end of the list. */
static struct sv_open_file **append(struct sv_open_file **end, const struct sv_process *p,
                                    unsigned first, unsigned last)
{
    struct sv_bytes list = {0};
    if (p->has_ended || !p->executable) /* before its execve, it has the supervisor's files */
        return end;
    if (first == last)
        sv_list_add(&list, sv_format("%u", first));
    else
        sv_list_real(&list, sv_format("/proc/%d/fd", p->real_pid));
    FOR_EACH_ENTRY (entry, list) {
        const long fd = strtol(entry, NULL, 10);
        if (fd < first || fd > last || (fd < p->file_slots && p->files[fd]) ||
            (fd >= SHARED_FD && fd <= DIRECTORY_FD))
            continue;
        struct sv_open_file f = {.real_pid = p->real_pid,
                                 .fd = (int)fd,
                                 .link = sv_format("/proc/%d/fd/%ld", p->real_pid, fd)};
        if (stat(f.link, &f.status) == 0) {
            *end = memcpy(sv_scratch(sizeof f), &f, sizeof f);
            end = &(*end)->next;
        }
    }
    sv_free(list.at);
    return end;
}

struct sv_open_file *sv_open_files_of(const struct sv_process *p, unsigned first, unsigned last)
{
    struct sv_open_file *files = NULL;
    append(&files, p, first, last);
    return files;
}

struct sv_open_file *sv_open_files_on(const struct sv_node *n)
{
    struct sv_open_file *files = NULL, **end = &files;
    const struct sv_process *p;
    TAILQ_FOREACH (p, &n->processes, in_node)
        end = append(end, p, 0, UINT_MAX);
    return files;
}

bool sv_inode_is_open(const struct sv_node *n, uint64_t number)
{
    const struct sv_open_file *f = sv_open_files_on(n);
    while (f && sv_inode_known_number(&f->status) != number)
        f = f->next;
    return f != NULL;
}

struct sv_file_position sv_position_of(pid_t real_id, int fd)
{
    char text[128] = "", *rest;
    const int info = open(sv_format("/proc/%d/fdinfo/%d", real_id, fd), O_RDONLY | O_CLOEXEC);
    sv_require(info < 0 ? -1 : read(info, text, sizeof text - 1), "cannot read /proc/PID/fdinfo");
    close(info);
    const off_t offset = strtol(text + strlen("pos:"), &rest, 10);
    const unsigned flags = (unsigned)strtoul(rest + strlen("\nflags:"), NULL, 8);
    return (struct sv_file_position){.offset = offset, .flags = flags & ~O_CLOEXEC};
}
