/* SPDX-License-Identifier: Apache-2.0 */
/* Turns what programs do with files into inotify events, in the order in which Linux does. */
#include "sim/supervisor/fs/file_watches.h"

#include "sim/supervisor/fs/open_files.h"
#include "sim/supervisor/tracee/tracee.h"

#define DELETED " (deleted)"

/* A file under one of its names. An inode of 0 has no watches. */
struct entry {
    uint64_t inode, directory;
    const char *name;
    uint32_t flags; /* IN_ISDIR, and IN_EXCL_UNLINK if the name is gone */
};

struct sv_closing {
    struct sv_closing *next;
    struct entry entry;
    struct sv_file_position position;
    bool is_deleted;
};

static uint32_t type_flag(const struct stat *s)
{
    return S_ISDIR(s->st_mode) ? IN_ISDIR : 0;
}

/* `s` null: what the path names now. */
static struct entry entry_at(const char *real, const struct stat *s)
{
    struct stat own, parent;
    while (real[0] && real[strlen(real) - 1] == '/')
        real = sv_parent_of(real);
    struct entry e = {.name = basename(real)};
    if (s || lstat(real, &own) == 0) {
        e.inode = sv_inode_known_number(s ? s : &own);
        e.flags = type_flag(s ? s : &own);
    }
    if (real[0] == '/' && stat(sv_join(sv_parent_of(real), ""), &parent) == 0)
        e.directory = sv_inode_known_number(&parent);
    return e;
}

static struct entry entry_of(struct sv_subject x)
{
    struct stat s;
    const char *real = sv_subject_path(x);
    if (!real || !sv_subject_status(x, &s))
        return (struct entry){0};
    const int size = (int)strlen(real) - (int)strlen(DELETED);
    if (size <= 0 || strcmp(real + size, DELETED) != 0 || access(real, F_OK) == 0)
        return entry_at(real, &s);
    struct entry e = entry_at(sv_format("%.*s", size, real), &s);
    e.flags |= IN_EXCL_UNLINK;
    if (e.name[0] == '#') /* O_TMPFILE: the name is the real inode number */
        e.name = sv_format("#%lu", sv_inode_number(&s));
    return e;
}

static void report(const struct sv_node *n, const struct entry *e, uint32_t events)
{
    sv_watches_notify(n, e->directory, events | e->flags, e->name);
    sv_watches_notify(n, e->inode, events | e->flags, NULL);
}

void sv_report_use(const struct sv_node *n, struct sv_subject x, uint32_t events)
{
    if (!(sv.watched_events & events))
        return;
    const struct entry e = entry_of(x);
    report(n, &e, events);
}

long sv_report_read(struct sv_thread *t, long result)
{
    if (!(sv.watched_events & IN_ACCESS))
        return result;
    const struct entry e = entry_of(sv_subject_of(t));
    if (!sv_is_watched(t->node, e.inode) && !sv_is_watched(t->node, e.directory))
        return result;
    result = sv_execute(t, result);
    if (result > 0 || (result == 0 && (e.flags & IN_ISDIR)))
        report(t->node, &e, IN_ACCESS);
    return result;
}

/* ---- Names ---- */

void sv_report_creation(const struct sv_node *n, const char *entry)
{
    if (!sv.watches)
        return;
    const struct entry e = entry_at(entry, NULL);
    sv_watches_notify(n, e.inode, IN_ATTRIB, NULL); /* of a hard link: its count has changed */
    sv_watches_notify(n, e.directory, IN_CREATE | e.flags, e.name);
}

/* A file without names lives until its last descriptor is closed. */
static void report_deletion(const struct sv_node *n, uint64_t inode)
{
    if (!sv_is_watched(n, inode))
        return;
    if (sv_inode_is_open(n, inode))
        sv.watched_events |= IN_CLOSE;
    else
        sv_watches_notify(n, inode, IN_DELETE_SELF, NULL);
}

void sv_report_removal(const struct sv_node *n, const char *entry, const struct stat *old)
{
    if (!sv.watches)
        return;
    const struct entry e = entry_at(entry, old);
    if (!S_ISDIR(old->st_mode))
        sv_watches_notify(n, e.inode, IN_ATTRIB, NULL);
    if (!old->st_nlink)
        report_deletion(n, e.inode);
    sv_watches_notify(n, e.directory, IN_DELETE | e.flags, e.name);
}

void sv_report_move(const struct sv_node *n, const char *from, const char *to,
                    const struct stat *old)
{
    if (!sv.watches)
        return;
    const struct entry source = entry_at(from, NULL), e = entry_at(to, NULL);
    sv.move_cookie++;
    sv_watches_notify(n, source.directory, IN_MOVED_FROM | e.flags, source.name);
    sv_watches_notify(n, e.directory, IN_MOVED_TO | e.flags, e.name);
    if (old)
        sv_watches_notify(n, sv_inode_known_number(old), IN_ATTRIB | type_flag(old), NULL);
    sv_watches_notify(n, e.inode, IN_MOVE_SELF, NULL);
    if (old && !old->st_nlink)
        report_deletion(n, sv_inode_known_number(old));
}

/* ---- Closing ---- */

struct sv_closing *sv_before_close(const struct sv_process *p, unsigned first, unsigned last)
{
    struct sv_closing *list = NULL, **end = &list;
    if (!(sv.watched_events & IN_CLOSE) || p->node->is_off)
        return NULL;
    for (const struct sv_open_file *f = sv_open_files_of(p, first, last); f; f = f->next) {
        const struct entry e = entry_of((struct sv_subject){f->link, true});
        if (!sv_is_watched(p->node, e.inode) && !sv_is_watched(p->node, e.directory))
            continue;
        *end = sv_scratch(sizeof **end);
        **end = (struct sv_closing){.entry = e,
                                    .position = sv_position_of(f->real_pid, f->fd),
                                    .is_deleted = !f->status.st_nlink};
        (*end)->entry.inode = sv_inode_number(&f->status);
        end = &(*end)->next;
    }
    return list;
}

/* Only the last duplicate counts. Containers forbid kcmp, so equal offsets and flags must do. */
static bool has_duplicate(const struct sv_closing *c, const struct sv_open_file *f)
{
    for (; f; f = f->next) {
        if (sv_inode_known_number(&f->status) != c->entry.inode)
            continue;
        const struct sv_file_position other = sv_position_of(f->real_pid, f->fd);
        if (other.offset == c->position.offset && other.flags == c->position.flags)
            return true;
    }
    return false;
}

void sv_report_closes(const struct sv_node *n, const struct sv_closing *list)
{
    const struct sv_open_file *remaining = list ? sv_open_files_on(n) : NULL;
    for (const struct sv_closing *c = list; c; c = c->next) {
        const unsigned flags = c->position.flags;
        if (!(flags & O_PATH) && !has_duplicate(c, remaining))
            report(n, &c->entry, (flags & O_ACCMODE) ? IN_CLOSE_WRITE : IN_CLOSE_NOWRITE);
        if (c->is_deleted)
            report_deletion(n, c->entry.inode);
    }
}
