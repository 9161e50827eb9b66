/* SPDX-License-Identifier: Apache-2.0 */
/* See copy_up_readers.h. */
#include "sim/supervisor/fs/copy_up_readers.h"

#include "sim/supervisor/differences.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/open_files.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/frozen_process.h"

/* A change that a process has yet to make. */
struct sv_move {
    struct sv_move *next;
    int copy;                  /* our descriptor */
    int fd;                    /* to replace, or AT_FDCWD; unused for a mapping */
    struct sv_mapping mapping; /* its pointers are invalid; `end` is 0 for a descriptor */
};

/* An open file description of the lower layer, and its replacement. Both descriptors are ours. */
struct description {
    struct description *next;
    int old, copy;
};

struct copy_up {
    struct sv_node *node;
    const char *lower, *upper;
    enum sv_copy_kind kind;
    struct stat status; /* of `lower` */
    struct description *descriptions; /* scratch memory */
    struct sv_open_paths *seen;       /* gets each path that is compared; may be null */
};

/* Sets the two bits of a path. Returns whether both were set before. */
static bool add_path(struct sv_open_paths *paths, const char *real)
{
    const uint64_t hash = sv_hash(0, real, strlen(real));
    bool has_both = true;
    for (uint32_t shift = 0; shift < 64; shift += 32) {
        const uint64_t bit = (hash >> shift) % (64 * COUNT(paths->bits));
        has_both &= paths->bits[bit / 64] >> bit % 64 & 1;
        paths->bits[bit / 64] |= UINT64_C(1) << bit % 64;
    }
    return has_both;
}

/* Whether this real path is the copied entry. If it is another hard link of a file that is about to
 * change, its reader will miss that, so this warns. */
static bool is_copied(const struct copy_up *c, const char *real)
{
    struct stat other;
    if (c->seen)
        (void)add_path(c->seen, real);
    if (strcmp(real, c->lower) == 0)
        return true;
    if (c->kind == COPY_FOR_WRITING && c->status.st_nlink > 1 && real[0] == '/' &&
        stat(real, &other) == 0 && other.st_ino == c->status.st_ino &&
        other.st_dev == c->status.st_dev)
        sv_report_difference(DIFFERS_LINKED_READER);
    return false;
}

static bool is_reader(const struct copy_up *c, const char *link)
{
    const char *real = sv_link_target(link);
    return real && is_copied(c, real);
}

/* ---- Open file descriptions ---- */

/* Two descriptors share a description if they share its flags. Containers forbid kcmp. */
static bool shares_description(int ours, pid_t real_pid, int fd)
{
    const int flags = fcntl(ours, F_GETFL);
    const unsigned before = sv_position_of(real_pid, fd).flags;
    fcntl(ours, F_SETFL, flags ^ O_NONBLOCK);
    const bool has_changed = sv_position_of(real_pid, fd).flags != before;
    fcntl(ours, F_SETFL, flags);
    return has_changed;
}

/* Returns a new descriptor of ours that replaces this one, or -1. `old` is our duplicate of it, or
 * -1 if there is none; it passes to `c`. */
static int replacement_for(struct copy_up *c, pid_t real_pid, int fd, int old)
{
    for (const struct description *d = c->descriptions; d; d = d->next) {
        if (!shares_description(d->old, real_pid, fd))
            continue;
        if (old >= 0)
            close(old);
        return fcntl(d->copy, F_DUPFD_CLOEXEC, 0);
    }
    const struct sv_file_position at = sv_position_of(real_pid, fd);
    const int copy = open(c->upper, (int)at.flags | O_CLOEXEC);
    if (copy >= 0)
        lseek(copy, at.offset, SEEK_SET);
    if (old < 0)
        return copy;
    const struct description d = {.next = c->descriptions, .old = old, .copy = copy};
    c->descriptions = memcpy(sv_scratch(sizeof d), &d, sizeof d);
    return fcntl(copy, F_DUPFD_CLOEXEC, 0);
}

/* A descriptor that is in flight in a Unix socket is ours. */
static void move_in_flight(void *cookie, int fd)
{
    struct copy_up *c = cookie;
    if (!is_reader(c, sv_format("/proc/self/fd/%d", fd)))
        return;
    const int copy = replacement_for(c, getpid(), fd, fcntl(fd, F_DUPFD_CLOEXEC, 0));
    if (copy < 0 || dup3(copy, fd, O_CLOEXEC) < 0)
        sv_report_difference(DIFFERS_STALE_READER);
    if (copy >= 0)
        close(copy);
}

/* ---- Changing a process ---- */

static bool replace(pid_t id, const struct sv_move *m, int copy)
{
    if (m->mapping.end)
        return sv_remap(id, &m->mapping, copy);
    if (m->fd == AT_FDCWD)
        return TRY_INJECT(id, fchdir, copy) == 0;
    const bool closes_on_exec = TRY_INJECT(id, fcntl, m->fd, F_GETFD) & FD_CLOEXEC;
    return TRY_INJECT(id, dup3, copy, m->fd, closes_on_exec ? O_CLOEXEC : 0) >= 0;
}

/* The thread must be borrowed. */
static void apply_moves(const struct sv_thread *t)
{
    for (const struct sv_move *m = t->process->moves; m; m = m->next) {
        const int copy = sv_inject_descriptor(t->real_id, m->copy);
        if (copy < 0 || !replace(t->real_id, m, copy))
            sv_report_difference(DIFFERS_STALE_READER);
        if (copy >= 0)
            INJECT(t->real_id, close, copy);
    }
    sv_cancel_moves(t->process);
}

void sv_finish_moves(struct sv_thread *t)
{
    if (!t->process->executable)
        return;
    const struct sv_borrowed *saved = sv_borrow_thread(t);
    apply_moves(t);
    sv_return_thread(t, saved);
}

void sv_cancel_moves(struct sv_process *p)
{
    for (struct sv_move *m; (m = p->moves); sv_free(m)) {
        p->moves = m->next;
        close(m->copy);
    }
}

/* ---- Finding the readers ---- */

static void add_move(struct sv_process *p, struct sv_move m)
{
    if (m.copy < 0) {
        sv_report_difference(DIFFERS_STALE_READER);
        return;
    }
    m.next = p->moves;
    p->moves = memcpy(sv_alloc(sizeof m), &m, sizeof m);
}

/* Code stays as it was loaded: Linux refuses to overwrite a running program, and breakpoints and
 * patches are at the offsets of the old file. */
static void find_mappings(const struct copy_up *c, const struct sv_thread *t)
{
    const struct sv_mapping *all = sv_mappings(t);
    if (sv_maps_code(all, c->lower)) {
        c->seen->is_known = false; /* its other mappings are not looked at */
        const char *name = sv_name_of_real(c->node, c->upper);
        if (c->kind == COPY_FOR_WRITING && strcmp(name, t->process->executable) != 0)
            sv_report_difference(DIFFERS_LOADED_LIBRARY);
        return;
    }
    for (const struct sv_mapping *m = all; m; m = m->next) {
        if (is_copied(c, m->name))
            add_move(t->process,
                     (struct sv_move){.copy = open(c->upper, O_RDONLY | O_CLOEXEC), .mapping = *m});
    }
}

/* A thread in vfork waits inside the kernel, and a process without an image lacks the gate. */
static bool can_borrow(const struct sv_thread *t)
{
    return t->process->executable && !(t->in_call && t->call.child);
}

static void move_process(struct copy_up *c, struct sv_thread *t)
{
    struct sv_process *p = t->process;
    const struct sv_borrowed *saved = NULL;
    struct sv_bytes list = {0};
    if (c->kind == COPY_OF_DIRECTORY && is_reader(c, sv_descriptor_link(t, AT_FDCWD)))
        add_move(p, (struct sv_move){.copy = open(c->upper, O_PATH | O_CLOEXEC), .fd = AT_FDCWD});
    if (!p->executable) /* it still has the supervisor's files */
        return;
    if (c->kind != COPY_OF_DIRECTORY)
        find_mappings(c, t);
    sv_list_real(&list, sv_real_proc(t, "fd"));
    FOR_EACH_ENTRY (entry, list) {
        const int fd = (int)strtol(entry, NULL, 10);
        if ((fd < p->file_slots && p->files[fd]) || (fd >= SHARED_FD && fd <= DIRECTORY_FD) ||
            !is_reader(c, sv_descriptor_link(t, fd)))
            continue;
        if (!saved && can_borrow(t))
            saved = sv_borrow_thread(t);
        const int old = saved ? sv_extract_descriptor(t->real_id, fd) : -1;
        add_move(p, (struct sv_move){.copy = replacement_for(c, t->real_id, fd, old), .fd = fd});
    }
    sv_free(list.at);
    if (!saved && p->moves && can_borrow(t))
        saved = sv_borrow_thread(t);
    if (saved) {
        apply_moves(t);
        sv_return_thread(t, saved);
    }
}

/* Reading /proc is slow, and the files of a process stay the same while it does not run. So each
 * search records them, and one that cannot find the path is skipped. */
static void search_process(struct copy_up *c, struct sv_thread *t)
{
    struct sv_process *p = t->process;
    struct sv_open_paths known = p->open_paths;
    if (c->kind == COPY_OF_DIRECTORY) {
        move_process(c, t);
        return;
    }
    if (known.is_known && c->status.st_nlink == 1 && !add_path(&known, c->lower))
        return;
    p->open_paths = (struct sv_open_paths){
        .is_known = can_borrow(t) && !p->vforked_by && !(sv.current && sv.current->process == p)};
    c->seen = &p->open_paths;
    move_process(c, t);
    c->seen = NULL;
}

/* A thread of the process, if possible one that can be borrowed; null if it has ended. */
static struct sv_thread *agent_of(const struct sv_process *p)
{
    struct sv_thread *t, *agent = NULL;
    TAILQ_FOREACH (t, &p->node->threads, in_node)
        if (t->process == p && (!agent || !can_borrow(agent)))
            agent = t;
    return agent;
}

void sv_move_readers(struct sv_node *n, const char *lower, const char *upper,
                     enum sv_copy_kind kind)
{
    struct copy_up c = {.node = n, .lower = lower, .upper = upper, .kind = kind};
    const struct sv_process *p;
    assert(sv_below(upper, n->directory));
    sv_require(stat(lower, &c.status), lower);
    sv_rights_visit(n, move_in_flight, &c);
    /* Only a borrowed thread can hand us a description, to which the rest are then compared. */
    for (int pass = 0; pass < 2; pass++) {
        TAILQ_FOREACH (p, &n->processes, in_node) {
            struct sv_thread *t = agent_of(p);
            if (t && can_borrow(t) == (pass == 0))
                search_process(&c, t);
        }
    }
    for (const struct description *d = c.descriptions; d; d = d->next) {
        close(d->old);
        if (d->copy >= 0)
            close(d->copy);
    }
}
