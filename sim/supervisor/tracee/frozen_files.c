/* SPDX-License-Identifier: Apache-2.0 */
/* Gives the copy of a frozen process its own files, locks and shared memory. */
#include "sim/supervisor/fs/disk_state.h"
#include "sim/supervisor/fs/saved_files.h"
#include "sim/supervisor/tracee/frozen_process.h"

#include <sys/file.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/sysmacros.h>

struct frozen_descriptor {
    struct frozen_descriptor *next;
    int fd, replacement; /* the latter is ours */
    int flags;           /* O_CLOEXEC or 0 */
};

struct frozen_lock {
    struct frozen_lock *next;
    int fd, command; /* of fcntl; 0: flock */
    struct flock range;
};

struct frozen_mapping {
    struct frozen_mapping *next;
    uint64_t start, size, offset;
    int access;
    int advice;                 /* that keeps it from children, or 0 */
    struct sv_saved_file *file; /* if each branch maps its own */
    bool is_shared, may_write, is_swapped;
};

static FILE *open_proc(const struct sv_frozen_process *p, const char *name)
{
    FILE *file = fopen(sv_format("/proc/%d/%s", p->agent, name), "re");
    if (!file)
        sv_fail_with(NULL, errno, sv_format("/proc/PID/%s: %s", name, strerror(errno)));
    return file;
}

/* The text from the word with this index on. */
static const char *word_at(const char *text, int index)
{
    while (index-- > 0) {
        text += strcspn(text, " \t");
        text += strspn(text, " \t");
    }
    return text;
}

/* ---- Descriptors and locks ---- */

static void set_lock(pid_t id, const struct frozen_lock *l, short type)
{
    struct flock range = l->range;
    range.l_type = type;
    if (l->command)
        INJECT(id, fcntl, l->fd, l->command, sv_share(&range, sizeof range));
    else
        INJECT(id, flock, l->fd,
               LOCK_NB | (type == F_UNLCK ? LOCK_UN : type == F_WRLCK ? LOCK_EX : LOCK_SH));
}

/* "lock: 1: POSIX ADVISORY WRITE PID DEVICE:INODE START END" */
static void add_lock(struct sv_frozen_process *p, int fd, const char *line)
{
    struct frozen_lock *l = sv_alloc(sizeof *l);
    const char kind = *word_at(line, 2), *end = word_at(line, 8);
    const off_t start = strtol(word_at(line, 7), NULL, 10);
    *l = (struct frozen_lock){
        .next = p->locks,
        .fd = fd,
        .command = kind == 'F' ? 0 : kind == 'P' ? F_SETLK : F_OFD_SETLK,
        .range = {.l_type = *word_at(line, 4) == 'W' ? F_WRLCK : F_RDLCK,
                  .l_start = start,
                  .l_len = *end == 'E' ? 0 : strtol(end, NULL, 10) - start + 1}};
    p->locks = l;
}

static void freeze_descriptor(struct sv_frozen_process *p, int fd)
{
    const int replacement = sv_save_description(
        sv_extract_descriptor(p->agent, fd), fd < p->process->file_slots && p->process->files[fd]);
    if (replacement < 0)
        return;
    struct frozen_descriptor *d = sv_alloc(sizeof *d);
    *d = (struct frozen_descriptor){.next = p->descriptors, .fd = fd, .replacement = replacement};
    p->descriptors = d;
    FILE *info = open_proc(p, sv_format("fdinfo/%d", fd));
    for (char line[256]; fgets(line, sizeof line, info);) {
        if (strncmp(line, "flags:", strlen("flags:")) == 0)
            d->flags = (int)strtol(word_at(line, 1), NULL, 8) & O_CLOEXEC;
        if (strncmp(line, "lock:", strlen("lock:")) == 0)
            add_lock(p, fd, line);
    }
    (void)fclose(info);
}

void sv_freeze_descriptors(struct sv_frozen_process *p)
{
    struct sv_bytes list = {0};
    struct stat status;
    sv_require(stat(sv_format("/proc/%d/cwd", p->agent), &status), "the working directory");
    p->directory = sv_saved_file_of("", status.st_dev, status.st_ino);
    sv_list_real(&list, sv_format("/proc/%d/fd", p->agent));
    FOR_EACH_ENTRY (entry, list) {
        const int fd = (int)strtol(entry, NULL, 10);
        if (fd != SHARED_FD && fd != COURIER_FD)
            freeze_descriptor(p, fd);
    }
    sv_free(list.at);
    for (const struct frozen_lock *l = p->locks; l; l = l->next)
        set_lock(p->agent, l, F_UNLCK);
}

/* ---- Mappings ---- */

/* Save a file that only mappings refer to. Reading a page of anonymous memory would allocate it. */
static void save_pages(const struct sv_frozen_process *p, const struct frozen_mapping *m)
{
    const bool skips_absent = !m->is_swapped && strcmp(m->file->path, "/dev/zero (deleted)") == 0;
    const uint64_t batch = sizeof sv.shared->buffer * PAGE_BYTES;
    const int to = (int)sv_require(open(m->file->content, O_WRONLY | O_CLOEXEC), "shared memory");
    FILE *memory = open_proc(p, "mem");
    char page[PAGE_BYTES];
    for (uint64_t at = 0; at < m->size; at += PAGE_BYTES) {
        if (skips_absent && at % batch == 0)
            INJECT(p->agent, mincore, m->start + at, MIN(m->size - at, batch),
                   IN_PROGRAM(sv.shared->buffer));
        if (skips_absent && !(sv.shared->buffer[at % batch / HOST_PAGE_BYTES] & 1))
            continue;
        if (pread(fileno(memory), page, sizeof page, (off_t)(m->start + at)) != sizeof page)
            break; /* the end of the file */
        if (!is_zero(page, sizeof page))
            sv_require(pwrite(to, page, sizeof page, (off_t)(m->offset + at)), "shared memory");
    }
    (void)fclose(memory);
    close(to);
}

static void save_shared(const struct sv_frozen_process *p, struct frozen_mapping *m,
                        const char *path, const struct stat *status)
{
    if (!m->file && strstr(path, " (deleted)"))
        m->file = sv_save_nameless(path, status, -1);
    if (!m->file && m->may_write)
        sv_fail(NULL, sv_format("a program writes to '%s' on the host", path));
    if (!m->file || m->file->saved.st_blksize) /* its status is real, and so is its content */
        return;
    struct stat *saved = &m->file->saved;
    const off_t start = (off_t)m->offset, end = start + (off_t)m->size;
    if (end > m->file->filled)
        save_pages(p, m);
    if (start <= m->file->filled)
        m->file->filled = MAX(m->file->filled, end);
    saved->st_size = MAX(saved->st_size, end);
}

/* head: "START-END rwxp OFFSET MAJOR:MINOR INODE PATH"; flags: the line of VmFlags */
static void freeze_mapping(struct sv_frozen_process *p, const char *head, const char *flags,
                           bool is_swapped, const struct sv_mapping *all)
{
    char *rest;
    const char *mode = word_at(head, 1), *path = word_at(head, 5);
    const uint64_t start = strtoull(head, &rest, 16), end = strtoull(rest + 1, NULL, 16);
    const unsigned long major = strtoul(word_at(head, 3), &rest, 16);
    const struct stat status = {.st_dev = makedev(major, strtoul(rest + 1, NULL, 16)),
                                .st_ino = strtoull(word_at(head, 4), NULL, 10),
                                .st_mode = S_IFREG | 0700};
    struct frozen_mapping m = {
        .next = p->mappings,
        .start = start,
        .size = end - start,
        .offset = strtoull(word_at(head, 2), NULL, 16),
        .access = (mode[0] == 'r' ? PROT_READ : 0) | (mode[1] == 'w' ? PROT_WRITE : 0) |
                  (mode[2] == 'x' ? PROT_EXEC : 0),
        .advice = strstr(flags, " dc") ? MADV_DONTFORK : strstr(flags, " wf") ? MADV_WIPEONFORK : 0,
        .is_shared = mode[3] == 's',
        .may_write = mode[3] == 's' && strstr(flags, " mw"),
        .is_swapped = is_swapped};
    if (strcmp(path, "/memfd:clock (deleted)") == 0)
        return;
    if (m.is_shared || sv_below(path, sv.directory))
        m.file = sv_saved_file_of(path, status.st_dev, status.st_ino);
    if (m.file) /* no branch may change the inode that the frozen process maps */
        m.file->first_name->is_changed = true;
    if (m.is_shared)
        save_shared(p, &m, path, &status);
    else if (m.file && (!S_ISREG(m.file->saved.st_mode) || sv_maps_code(all, path)))
        m.file = NULL;
    if (m.next && !m.file && !m.next->file && m.next->advice == m.advice &&
        m.next->start + m.next->size == start)
        m.next->size += m.size;
    else if (m.advice || m.file)
        p->mappings = memcpy(sv_alloc(sizeof m), &m, sizeof m);
}

void sv_freeze_mappings(struct sv_frozen_process *p, const struct sv_thread *t)
{
    const struct sv_mapping *all = sv_mappings(t);
    FILE *maps = open_proc(p, "smaps");
    const char *head = "";
    bool is_swapped = false;
    for (char line[5 * PATH_MAX]; fgets(line, sizeof line, maps);) {
        line[strcspn(line, "\n")] = 0;
        if (line[0] < 'A' || line[0] > 'Z')
            head = sv_format("%s", line);
        else if (strncmp(line, "Swap:", strlen("Swap:")) == 0)
            is_swapped = *word_at(line, 1) != '0';
        else if (strncmp(line, "VmFlags:", strlen("VmFlags:")) == 0)
            freeze_mapping(p, head, line, is_swapped, all);
    }
    (void)fclose(maps);
    for (const struct frozen_mapping *m = p->mappings; m; m = m->next)
        if (m->advice) /* V8 keeps its heap from children */
            INJECT(p->agent, madvise, m->start, m->size,
                   m->advice == MADV_DONTFORK ? MADV_DOFORK : MADV_KEEPONFORK);
}

/* ---- In a branch ---- */

static void thaw_mapping(const struct sv_frozen_process *p, const struct frozen_mapping *m)
{
    if (m->file) {
        const int ours = sv_saved_file_open(m->file, m->may_write ? O_RDWR : O_RDONLY);
        const int fd = sv_inject_descriptor(p->copy, ours);
        close(ours);
        const struct sv_mapping place = {.start = m->start,
                                         .end = m->start + m->size,
                                         .offset = m->offset,
                                         .access = m->access,
                                         .is_shared = m->is_shared};
        sv_require(sv_remap(p->copy, &place, fd) ? 0 : -1, "mmap");
        INJECT(p->copy, close, fd);
    }
    if (m->advice)
        INJECT(p->copy, madvise, m->start, m->size, m->advice);
}

/* The node's directory has no offset, and mostly outlasts a branch. Its descriptor is out of reach
 * of dup3 if the program has lowered its hard limit. */
static bool can_stay(const struct sv_frozen_process *p, const struct frozen_descriptor *d)
{
    struct stat its, ours;
    return d->fd == DIRECTORY_FD && stat(sv_format("/proc/%d/fd/%d", p->copy, d->fd), &its) == 0 &&
           fstat(d->replacement, &ours) == 0 && its.st_dev == ours.st_dev &&
           its.st_ino == ours.st_ino;
}

void sv_thaw_files(const struct sv_frozen_process *p)
{
    struct rlimit limit; /* the program may have descriptors above the soft one, or no spare */
    sv_require(prlimit(p->copy, RLIMIT_NOFILE, NULL, &limit), "prlimit");
    prlimit(p->copy, RLIMIT_NOFILE, &(struct rlimit){limit.rlim_max, limit.rlim_max}, NULL);
    for (const struct frozen_descriptor *d = p->descriptors; d; d = d->next) {
        if (can_stay(p, d))
            continue;
        const int fd = sv_inject_descriptor(p->copy, d->replacement);
        INJECT(p->copy, dup3, fd, d->fd, d->flags);
        INJECT(p->copy, close, fd);
    }
    for (const struct frozen_mapping *m = p->mappings; m; m = m->next)
        thaw_mapping(p, m);
    prlimit(p->copy, RLIMIT_NOFILE, &limit, NULL);
    for (const struct frozen_lock *l = p->locks; l; l = l->next) /* any close releases them */
        set_lock(p->copy, l, l->range.l_type);
    if (p->directory)
        INJECT(p->copy, chdir, sv_share(p->directory->path, strlen(p->directory->path) + 1));
}
